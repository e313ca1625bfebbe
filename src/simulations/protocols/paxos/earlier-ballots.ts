// Ballots that the user has typed as a run's past, such as "tea Oslo / coffee Rome Lima". Each is given a number and a
// quorum with which the protocol could have run it, so the initial state is one that the Synod can reach.
import { joinList, type NodeId, oncePerRun, type Run } from "../lab-kit";
import { subsets } from "./quorums";
import { casts, type Decree, newPriest, type Priest, type Settings, type Synod, type Vote } from "./state";

/** Typed ballots are validated for this many servers. Further servers have no votes, so they only add quorums. */
export const TYPED_SERVERS = 5;
/** The picture has room for this many, and one more. */
const BALLOTS_MAX = 4;
const servers: readonly NodeId[] = casts.plain.priests.slice(0, TYPED_SERVERS);
const drinks: readonly Decree[] = [...casts.plain.decrees, "cocoa"];

interface TypedBallot {
  readonly decree: Decree;
  /** The first is the president, which votes as it proposes. */
  readonly voters: readonly NodeId[];
}

interface EarlierBallot extends TypedBallot, Vote {
  readonly president: NodeId;
  /** The members of its quorum, each with the last vote that it reported. */
  readonly replies: ReadonlyMap<NodeId, Vote | null>;
}

const parse = (text: string): readonly TypedBallot[] =>
  text.split("/").map((part) => {
    const [decree = "", ...names] = part.match(/[^\s,:]+/g) ?? [];
    const voters = names.map((name) => servers.find((id) => id.toLowerCase() === name.toLowerCase()) ?? name);
    return { decree: decree.toLowerCase(), voters: [...new Set(voters)] };
  });

const votesBy = (id: NodeId, ballots: readonly EarlierBallot[]): readonly Vote[] =>
  ballots.filter(({ voters }) => voters.includes(id)).map(({ ballot, decree }) => ({ ballot, decree }));

/** Stops before the first ballot whose decree no quorum would allow under B3. */
function reconstruct(typed: readonly TypedBallot[], nodes: readonly NodeId[]): readonly EarlierBallot[] {
  const ballots: EarlierBallot[] = [];
  for (const { decree, voters } of typed) {
    const [president = ""] = voters;
    const quorum = subsets(nodes, Math.floor(nodes.length / 2) + 1).find((members) => {
      const latest = ballots.findLast((one) => one.voters.some((id) => members.includes(id)));
      return voters.every((id) => members.includes(id)) && (latest?.decree ?? decree) === decree;
    });
    if (!quorum) break;
    let ballot = nodes.indexOf(president) + 1;
    while (ballot <= (ballots.at(-1)?.ballot ?? 0)) ballot += nodes.length;
    const replies = new Map(quorum.map((id) => [id, votesBy(id, ballots).at(-1) ?? null]));
    ballots.push({ ballot, decree, president, voters, replies });
  }
  return ballots;
}

export function problemWithBallots(text: string): string | undefined {
  const typed = parse(text);
  if (typed.length > BALLOTS_MAX) return `Type at most ${BALLOTS_MAX} ballots.`;
  for (const { decree, voters } of typed) {
    if (!drinks.includes(decree)) return "Begin each ballot with tea, coffee or cocoa.";
    const stranger = voters.find((id) => !servers.includes(id));
    if (stranger !== undefined) return `There is no server “${stranger}”. The servers are ${joinList(servers)}.`;
    if (voters.length === 0) return `Name a server that voted for ${decree}.`;
    if (voters.length > 3) return "A leader asks only its quorum to vote, so a ballot has at most three voters.";
  }
  const impossible = typed[reconstruct(typed, servers).length];
  return (
    impossible &&
    `${joinList(impossible.voters)} cannot have voted for ${impossible.decree}: in every possible quorum, the latest earlier vote is for another drink.`
  );
}

export const allowsEarlierBallots = ({ names, quorums }: Settings): boolean =>
  names === "plain" && quorums === "majority";

export const hasEarlierBallots = (settings: Settings): boolean =>
  settings.earlier !== "none" && allowsEarlierBallots(settings);

export const earlierBallots = oncePerRun(({ nodes, settings }: Run<Synod>): readonly EarlierBallot[] =>
  hasEarlierBallots(settings) ? reconstruct(parse(settings.earlier), nodes) : [],
);

/** Returns a priest as the earlier ballots have left it. Their presidents have given up, and announced nothing. */
export function initialPriest(self: NodeId, run: Run<Synod>): Priest {
  const ballots = earlierBallots(run);
  const led = ballots.filter(({ president }) => president === self);
  const votes = votesBy(self, ballots);
  const begun = led.map(({ ballot, decree, replies }) => {
    const opened = [...replies.keys()];
    return { ballot, decree, opened, passing: [opened] };
  });
  return {
    ...newPriest,
    ledger: {
      outcome: null,
      lastTried: led.at(-1)?.ballot ?? 0,
      prevBal: votes.at(-1)?.ballot ?? 0,
      prevDec: votes.at(-1)?.decree ?? null,
      nextBal: ballots.findLast(({ replies }) => replies.has(self))?.ballot ?? 0,
    },
    chronicle: { asked: [...new Set(led.map(({ decree }) => decree))].sort(), begun, votes },
  };
}
