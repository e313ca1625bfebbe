import { commandName, type RaftTypes, type Server } from "#simulations/protocols/raft/state";
import { type Claim, type Facts, namesIn } from "../../play/claims";

type Raft = Facts<RaftTypes>;

const ids = ({ nodes }: Raft): readonly string[] => nodes.filter((id) => id !== "C");
const server = (facts: Raft, id: string): Server => facts.stateOf(id) as Server;
const leaders = (facts: Raft): readonly string[] => ids(facts).filter((id) => server(facts, id).role === "leader");
const holders = (facts: Raft, name: string, list: "log" | "executed" = "log"): readonly string[] =>
  ids(facts).filter((id) => server(facts, id)[list].some(({ command }) => command && commandName(command) === name));
const isAnswered = ({ operations }: Raft, name: string): boolean =>
  operations.some(({ input, returned }) => commandName(String(input)) === name && returned !== undefined);

function reachesMajority(facts: Raft, id: string): boolean {
  const groups = server(facts, id).log.findLast(({ members }) => members)?.members;
  return (groups ?? [ids(facts).slice(0, facts.settings.members)]).every(
    (group) => group.filter((other) => facts.connected(id, other)).length > group.length / 2,
  );
}

export const claims: readonly Claim<RaftTypes>[] = [
  [/(S\d) (?:leads|still thinks|took over|has won|commits|has yet)/, (facts, id) => leaders(facts).includes(id)],
  [/There is no leader/, (facts) => leaders(facts).length === 0],
  [/Two leaders/, (facts) => leaders(facts).length === 2],
  [/(S\d) (?:can commit|carries on|took over)/, reachesMajority],
  [/(S\d) [^.]*cannot reach a majority/, (facts, id) => !reachesMajority(facts, id)],
  [/Without a majority/, (facts) => !ids(facts).some((id) => reachesMajority(facts, id))],
  [/(S\d) carries on without ([^.]+)/, (facts, id, list) => !namesIn(list).some((other) => facts.connected(id, other))],
  [
    /^(.+) (?:stands for election[ ,](?:in|.but)|compete)/,
    (facts, list) => namesIn(list).every((id) => server(facts, id).role === "candidate"),
  ],
  [
    /(S\d) (?:stands for election in|has won|has moved on to) term (\d+)/,
    (facts, id, term) => server(facts, id).currentTerm === Number(term),
  ],
  [/(x=\d+) is committed/, (facts, name) => holders(facts, name, "executed").length > 0],
  // The retrying client's commands, from x=50 on, may be in several entries.
  [/(x=\d)\b.* It is on (?:all )?(\d)/, (facts, name, count) => holders(facts, name).length === Number(count)],
  [/(x=\d+).* has its reply/, isAnswered],
  [/(x=\d+).* (?:no promise was broken|does not know yet)/, (facts, name) => !isAnswered(facts, name)],
  [/(x=\d+) (?:has disappeared|.* (?:it is|they are) gone)/, (facts, name) => holders(facts, name).length === 0],
  [
    /(S\d) (?:took over, and|has stored|holds|has inherited) (x=\d+)/,
    (facts, id, name) => holders(facts, name).includes(id),
  ],
  [/but its log is behind/, ({ rules }) => rules.upToDate, { seed: 11 }],
  [
    /which is stale|(?:it is|they are) gone|leads without|both lead/,
    ({ rules }) => Object.values(rules).includes(false),
  ],
  [/^(S\d): (?:.* \| )?(leader|candidate)\b/, ({ stateOf }, id, role) => stateOf(id).role === role, { picture: true }],
];
