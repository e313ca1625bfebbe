// Fast Paxos from top to bottom: the clients, a column for each acceptor with a row for each round, and the votes that
// Lead has heard. A run with one client and one round is drawn as a comparison instead.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type BoardMessage,
  clamp,
  draw,
  type GridRow,
  type MarkList,
  type NodeId,
  type NodeMark,
  sends,
  type Trace,
  type View,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { isCollision, learnedValue } from "./properties";
import { quorumSize } from "./protocol";
import {
  classicQuorum,
  clients,
  type Config,
  coordinator,
  type FastPaxos,
  type FastPaxosNode,
  fastQuorum,
  isFastRound,
  type Message,
  nameOf,
  proposalOf,
  type Vote,
} from "./state";

const ROUND_ROWS_MAX = 3;

const rowCount = (states: World<FastPaxos>["states"]): number => talliesIn(states).length;

export function picture(states: World<FastPaxos>["states"], view: View<FastPaxos>): Board<Message> {
  const { nodes } = view;
  const count = clamp(view.peak(rowCount), 1, ROUND_ROWS_MAX);
  const all = talliesIn(states);
  const isChosen = (tally: Tally): boolean => winnerOf(tally, view) !== undefined;
  const kept = all
    .toReversed()
    .toSorted((a, b) => Number(isChosen(b)) - Number(isChosen(a)))
    .slice(0, count);
  const tallies = all.filter((tally) => kept.includes(tally));
  const heard = heardByLead(view);
  const callout = calloutOf(tallies, heard, view);
  if (!view.live && view.settings.clients === 1 && count === 1) return comparison(tallies[0], heard, callout, view);
  const rows = Array.from({ length: count }, (_, at): GridRow => {
    const tally = tallies[at];
    return tally ? roundRow(tally, view) : { size: "medium", cells: [] };
  });
  const proposers = clients.filter((id) => id in states);
  const top = proposers.map((id) => clientOf(id, view.stateOf(id)));
  const guess = guessIn(tallies, heard, view);
  const lead = leadOf(heard, guess, view);
  // Lead stands between two rounds, because what it hears of the first decides the second.
  const root = draw.column(
    [
      draw.row([draw.space(), ...top]),
      view.live && draw.space(3),
      draw.grid(count === 2 ? [rows[0], draw.space(0), lead, draw.space(0), rows[1]] : rows, {
        heads: nodes.map((id) => draw.server(id, { role: "voter" })),
      }),
      count !== 2 && draw.space(view.live ? 2.4 : 1.4),
      count !== 2 && lead,
      draw.callout(callout),
    ],
    { gap: "tight" },
  );
  const last = tallies.at(-1);
  const hasVoted = (id: NodeId, value: string | null): boolean => all[0]?.votes.get(id) === value;
  return draw.board(root, {
    description: tallies.map((tally) => `Round ${tally.round}: ${outcomeOf(tally, view)}.`).join(" "),
    capsules: tallies.map((tally) => {
      const value = winnerOf(tally, view);
      const voters = nodes.filter((id) => tally.votes.get(id) === value);
      return value !== undefined && { id: quorumId(tally), cells: voters.map((id) => voteId(tally, id)), tint: value };
    }),
    arrows: [
      // In free play, the arrows of delivered proposals would be mistaken for messages that can still be held.
      ...(view.live ? [] : proposers).map((id): BoardArrow | false => {
        const client = view.stateOf(id);
        const value = client.role === "client" ? client.proposed : null;
        const to = nodes.filter((acceptor) => hasVoted(acceptor, value));
        return (
          isFastRound(1, view) &&
          value !== null &&
          to.length > 0 && { id: `proposal ${id}`, from: id, to, tint: value, route: "flow" }
        );
      }),
      ...leadArrows(count === 2 ? tallies : tallies.slice(-1), heard, guess, view),
    ],
    message: (message, from, to) => ({
      ...routeOf(message, from, to, last, callout, view.violation !== undefined),
      ...(view.live && { text: undefined }),
    }),
  });
}

/** Follows the votes of these rounds into Lead, and a guess out to the votes that it won. */
function leadArrows(
  tallies: readonly Tally[],
  heard: Heard,
  guess: string | undefined,
  run: Config,
): MarkList<BoardArrow> {
  const reports = [...heard].map(([id, vote]): BoardArrow | undefined => {
    const source = tallies.findLast(({ round }) => round === vote?.round);
    return (
      source && { id: `report ${id}`, from: voteId(source, id), to: `heard ${id}`, tint: vote?.value, route: "flow" }
    );
  });
  const won = tallies.find((tally) => guess !== undefined && winnerOf(tally, run) === guess);
  const to = won && [...won.votes.keys()].map((id) => voteId(won, id));
  return [...reports, to && { id: "guess", from: coordinator, to, route: "fan", tint: guess }];
}

function clientOf(id: NodeId, state: FastPaxosNode): NodeMark {
  const value = state.role === "client" ? state.proposed : null;
  const click = { label: `Let ${id} propose`, prompt: "Propose", node: id, requests: [proposalOf(id)] };
  return draw.person(
    id,
    value === null ? { role: "client", click } : { role: `proposes ${nameOf(value)}`, tint: value },
  );
}

function outcomeOf(tally: Tally, run: Config): string {
  const winner = winnerOf(tally, run);
  if (winner !== undefined) return `${nameOf(winner)} is chosen`;
  if (hasSplit(tally, run)) return "collision";
  return `${isFastRound(tally.round, run) ? "fast" : "classic"}, needs\u00a0${quorumSize(tally.round, run)}`;
}

function roundRow(tally: Tally, run: Config): GridRow {
  const winner = winnerOf(tally, run);
  return {
    head: draw.label(`round ${tally.id}`, `Round ${tally.round}`, { detail: outcomeOf(tally, run), tint: winner }),
    size: "medium",
    cells: run.nodes.map((id) => {
      const value = tally.votes.get(id);
      const state = value === winner ? "final" : "pending";
      const detail = tally.isRepeat ? "again" : "voted";
      return draw.cell(
        voteId(tally, id),
        value === undefined ? { state: "empty" } : { text: nameOf(value), tint: value, detail, state },
      );
    }),
  };
}

/** Lead has a place under each acceptor for what it has heard from it. */
function leadOf(heard: Heard, guess: string | undefined, view: View<FastPaxos>): NodeMark {
  const learned = learnedValue(view) ?? undefined;
  const slots = view.nodes.map((id) => {
    const vote = heard.get(id);
    const look = vote
      ? ({
          text: `${id}: ${nameOf(vote.value)}`,
          short: nameOf(vote.value),
          tint: vote.value,
          state: vote.value === learned ? "final" : "context",
        } as const)
      : ({
          text: vote === null ? `${id}: –` : guess ? `${id}: not heard` : "",
          short: vote === null ? "–" : guess && "?",
          state: "empty",
        } as const);
    return draw.cell(`heard ${id}`, { ...look, size: "small", shape: "pill" });
  });
  const role = guess ? `guesses ${nameOf(guess)}` : "counts";
  return draw.server(coordinator, {
    role: view.down.includes(coordinator) ? "down" : role,
    leads: true,
    icon: "crown",
    tint: learned,
    holds: draw.row(slots, { gap: "tight" }),
  });
}

function routeOf(
  message: Message,
  from: NodeId,
  to: NodeId,
  last: Tally | undefined,
  callout: BoardFocus | undefined,
  isViolated: boolean,
): BoardMessage | undefined {
  // Messages start and end in the latest round's row, so that they cross no votes.
  const portOf = (acceptor: NodeId): string => (last ? voteId(last, acceptor) : acceptor);
  if ("round" in message && message.round !== last?.round) return { quiet: true };
  switch (message.type) {
    case "Propose":
      return to === coordinator
        ? { route: "around", text: nameOf(message.value) }
        : { route: "flow", text: nameOf(message.value) };
    case "Chosen":
      return { route: "around" };
    case "Vote":
      if (isViolated) return { hidden: true };
      if (to !== coordinator) return { quiet: true };
      return {
        from: portOf(from),
        to: `heard ${from}`,
        route: "flow",
        text: nameOf(message.value),
        quiet: callout !== undefined,
      };
    case "Accept":
    case "Prepare":
      return {
        to: portOf(to),
        route: "flow",
        text: message.type === "Accept" ? `${nameOf(message.value)}?` : "join?",
      };
    case "Promise":
      return { from: portOf(from), to: `heard ${from}`, route: "flow", text: nameOf(message.vote?.value ?? "none") };
  }
}

// The votes of each round as the picture shows them, and the callout that explains them.

/** The votes of one round. Without the rule `oneVote`, second votes form a tally of their own. */
export interface Tally {
  readonly id: string;
  readonly round: number;
  readonly isRepeat: boolean;
  readonly votes: ReadonlyMap<NodeId, string>;
}

/** The vote that each acceptor has reported to the coordinator (Lead) in the latest exchange, or null for none. */
type Heard = ReadonlyMap<NodeId, Vote | null>;

const voteId = ({ id }: Tally, acceptor: NodeId): string => `vote ${id} ${acceptor}`;
const quorumId = ({ id }: Tally): string => `quorum ${id}`;

/** Returns the rounds that have votes, and the one that Lead is running. */
export function talliesIn(states: World<FastPaxos>["states"]): readonly Tally[] {
  const casts = Object.entries(states).flatMap(([id, state]) =>
    state.role === "acceptor" ? [{ id, cast: state.cast }] : [],
  );
  const lead = states[coordinator];
  const rounds = [
    lead?.role === "coordinator" ? lead.round : 1,
    ...casts.flatMap(({ cast }) => cast.map(({ round }) => round)),
  ];
  return [...new Set(rounds)]
    .sort((a, b) => a - b)
    .flatMap((round) => {
      const values = casts.map(({ id, cast }) => ({
        id,
        own: cast.filter((vote) => vote.round === round).map(({ value }) => value),
      }));
      const tallyOf = (id: string, isRepeat: boolean, pick: (own: readonly string[]) => string | undefined): Tally => ({
        id,
        round,
        isRepeat,
        votes: new Map(
          values.flatMap(({ id: voter, own }) =>
            own.filter((value) => value === pick(own)).map((value) => [voter, value] as const),
          ),
        ),
      });
      const contested = values.find(({ own }) => own.length > 1)?.own;
      if (!contested) return [tallyOf(`${round}`, false, ([value]) => value)];
      return contested.map((value, at) => tallyOf(at === 0 ? `${round}` : `${round} again ${at}`, at > 0, () => value));
    });
}

export function winnerOf({ round, votes }: Tally, run: Config): string | undefined {
  const values = [...votes.values()];
  return values.find((value) => values.filter((other) => other === value).length >= quorumSize(round, run));
}

export const hasSplit = ({ round, votes }: Tally, run: Config): boolean =>
  isCollision([...votes.values()], run.nodes.length, quorumSize(round, run)) === true;

/** Reads the replies from the steps, because Lead discards them once it has acted. */
function heardByLead({ steps }: Trace<FastPaxos>): Heard {
  const heard = new Map<NodeId, Vote | null>();
  let exchange = "";
  for (const { node, message, envelope, before, states } of steps) {
    if (node !== coordinator || !envelope || before[node] === states[node]) continue;
    if (message?.type !== "Vote" && message?.type !== "Promise") continue;
    if (exchange !== `${message.type} ${message.round}`) heard.clear();
    exchange = `${message.type} ${message.round}`;
    heard.set(envelope.from, message.type === "Promise" ? message.vote : message);
  }
  return heard;
}

/** Returns the two votes of an acceptor that voted differently in two tallies, if there is one. */
function contrast(one: Tally, other: Tally, nodes: readonly NodeId[]): readonly string[] {
  const voter = nodes.find(
    (id) => one.votes.has(id) && other.votes.has(id) && one.votes.get(id) !== other.votes.get(id),
  );
  return voter === undefined ? [] : [voteId(one, voter), voteId(other, voter)];
}

/** Returns the value that Lead picked from conflicting reports, while those are still the last that it has heard. */
function guessIn(tallies: readonly Tally[], heard: Heard, view: Config): string | undefined {
  const [first, second] = tallies.flatMap((tally) => winnerOf(tally, view) ?? []);
  const reported = new Set([...heard.values()].flatMap((vote) => vote?.value ?? []));
  return view.rules.oneVote && view.rules.choice && reported.size > 1 && second !== first ? second : undefined;
}

/** Returns the callout and the marks that show two chosen values, or a vote against the chosen one. */
export function evidenceIn(view: Violation<FastPaxos>): Omit<ViolationReport, "sentence"> | undefined {
  const { nodes, rules } = view;
  const tallies = talliesIn(view.states);
  const heard = heardByLead(view);
  const [first, ...others] = tallies.filter((tally) => winnerOf(tally, view) !== undefined);
  const chosen = first && winnerOf(first, view);
  const chosenName = nameOf(chosen ?? "");
  const cause = !rules.oneVote
    ? "The voters voted twice in one round."
    : !rules.choice
      ? `Lead did not check that ${chosenName} might have been chosen.`
      : `With only ${quorumSize(1, view)} votes needed, Lead could not tell which value had won, and guessed.`;
  const rival = others.find((tally) => winnerOf(tally, view) !== chosen);
  const guess = guessIn(tallies, heard, view);
  if (first && guess !== undefined)
    return {
      on: [...(rival ? [quorumId(rival)] : []), quorumId(first)],
      callout: {
        title: `Both ${chosenName} and ${nameOf(guess)} are chosen`,
        text: `Round ${first.round} should need ${fastQuorum(nodes.length)} votes, not ${quorumSize(1, view)}. Lead could not tell who had won it, and guessed wrong.`,
      },
    };
  if (first && rival)
    return {
      on: [...contrast(rival, first, nodes), quorumId(rival), quorumId(first)],
      callout: { title: "Two values are chosen", text: cause },
      conflict: true,
    };
  for (const tally of tallies) {
    const voter = nodes.find((id) => (tally.votes.get(id) ?? chosen) !== chosen);
    if (first && tally.round > first.round && voter !== undefined)
      return {
        on: [voteId(tally, voter), quorumId(first)],
        callout: { title: `${voter} votes against the chosen ${chosenName}`, text: cause },
        conflict: true,
      };
  }
  return undefined;
}

function calloutOf(tallies: readonly Tally[], heard: Heard, view: View<FastPaxos>): BoardFocus | undefined {
  const { nodes } = view;
  const first = tallies.find((tally) => winnerOf(tally, view) !== undefined);
  const chosen = first && winnerOf(first, view);
  const [opening, next] = tallies;
  if (!opening) return undefined;
  const needed = quorumSize(opening.round, view);
  if (hasSplit(opening, view) && !first)
    return {
      on: [next && heard.size > 0 ? coordinator : `round ${opening.id}`],
      title: "The proposals collide",
      text: `Neither can get ${needed} votes, so round ${opening.round + 1} may choose either.`,
    };
  const client = clients.find((id) => {
    const state = view.states[id];
    return state?.role === "client" && state.proposed === chosen;
  });
  if (first !== opening || next || client === undefined || learnedValue(view) === null) return undefined;
  const votes = `${needed} votes out of ${nodes.length}`;
  const on = [coordinator];
  return isFastRound(opening.round, view)
    ? { on, title: "Going straight to the voters saves a hop", text: `But it needs ${votes}.` }
    : { on, title: `${client} goes through Lead`, text: `That takes three hops, but only ${votes}.` };
}

// A fast round beside a classic one. The kind that is running shows the run, and the other is a grey outline of what
// the same proposal would have needed.

const [ann] = clients;
/** In a classic round Lead appears twice. This is the mark that forwards the proposal. */
const RELAY = "relay";
const SAVING = "saving";

function panel(kind: "classic" | "fast", tally: Tally | undefined, heard: Heard, view: View<FastPaxos>) {
  const { nodes, rules } = view;
  const isLive = kind === view.settings.first;
  const isClassic = kind === "classic";
  const idOf = (id: string): string => (isLive ? id : `${id} if ${kind}`);
  const client = view.stateOf(ann);
  const value = (client.role === "client" && client.proposed) || undefined;
  const tint = isLive ? value : undefined;
  const needed = isClassic || !rules.fastQuorum ? classicQuorum(nodes.length) : fastQuorum(nodes.length);
  const counted = isLive ? [...heard.keys()] : nodes.slice(0, needed);
  const isDone = !isLive || learnedValue(view) !== null;
  const middle = (nodes.length - 1) / 2;
  const level = isClassic ? 2 : 1;
  const leadAt = (y: number, id: string, text: string, isLit: boolean) =>
    draw.pin(
      middle,
      y,
      draw.cell(idOf(id), {
        text,
        short: coordinator,
        icon: "crown",
        size: "small",
        tint,
        state: isLive && isLit ? "final" : "empty",
      }),
    );
  const isRelayed = !isLive || view.steps.some(sends("Accept"));
  const plot = draw.plot(
    kind,
    [
      draw.pin(
        middle,
        0,
        draw.cell(idOf(ann), {
          text: value ? `${ann}: ${nameOf(value)}` : ann,
          icon: "person",
          size: "small",
          tint,
          state: tint ? "final" : "empty",
        }),
      ),
      isClassic && leadAt(1, RELAY, coordinator, isRelayed),
      ...nodes.map((id, at) => {
        const state = isLive && tally?.votes.has(id) ? "final" : "empty";
        return draw.pin(at, level, draw.cell(idOf(id), { text: id, size: "tiny", shape: "disc", tint, state }));
      }),
      draw.pin(0.2, level - 0.55, draw.label(`${kind} voters`, `${nodes.length} servers`)),
      leadAt(level + 1, coordinator, `${coordinator} needs ${needed} votes`, isDone),
      isLive &&
        isDone &&
        !isClassic &&
        draw.pin(middle, 3, draw.label(SAVING, "done one hop sooner", { tone: "good" })),
    ],
    { x: [-0.5, nodes.length - 0.5], y: [-0.2, 3.2], width: 270, height: 370 },
  );
  const hop = (number: number, from: string, to: readonly string[]): BoardArrow | false =>
    to.length > 0 && { id: `${kind} hop ${number} ${from}`, from: idOf(from), to: to.map(idOf), tint, route: "fan" };
  const isProposed = !isLive || value !== undefined;
  const named = (arrow: BoardArrow | false, number: number) => arrow && { ...arrow, text: `hop ${number}` };
  const arrows: MarkList<BoardArrow> = [
    isProposed && named(hop(1, ann, isClassic ? [RELAY] : nodes), 1),
    isClassic && isRelayed && named(hop(2, RELAY, nodes), 2),
    ...counted.map((id, at) => (at === 0 ? named(hop(0, id, [coordinator]), level + 1) : hop(0, id, [coordinator]))),
  ];
  const title = `${isClassic ? "Classic" : "Fast"} Paxos: ${level + 1} hops`;
  return { mark: draw.column([plot], { title, tint }), arrows };
}

function comparison(
  tally: Tally | undefined,
  heard: Heard,
  callout: BoardFocus | undefined,
  view: View<FastPaxos>,
): Board<Message> {
  const panels = [panel("classic", tally, heard, view), panel("fast", tally, heard, view)];
  const entrance = view.settings.first === "classic" && learnedValue(view) === null ? RELAY : coordinator;
  return draw.board(
    draw.column(
      [
        draw.row(
          panels.map(({ mark }) => mark),
          { gap: "tight" },
        ),
        draw.callout(
          callout?.on[0] === coordinator && view.settings.first === "fast" && learnedValue(view) !== null
            ? { ...callout, on: [SAVING] }
            : callout,
        ),
      ],
      { gap: "tight" },
    ),
    {
      description: `In a ${view.settings.first} round, ${tally?.votes.size ?? 0} of ${view.nodes.length} have voted.`,
      arrows: panels.flatMap(({ arrows }) => arrows),
      message: (message, _, to) => {
        if (message.type === "Accept") return { from: RELAY, route: "fan", quiet: true };
        if (message.type === "Propose" && to === coordinator)
          return { to: entrance, route: "around", text: `${nameOf(message.value)}?` };
        return message.type === "Chosen" ? { route: "around" } : { route: "fan", quiet: true };
      },
    },
  );
}
