// The picture's marks, and its callout about what the leader's last entry teaches.
import type { BoardArrow, BoardFocus, NodeId, Operation, Trace, View, World } from "../lab-kit";
import { commandName, isCommand, isUpToDate, lastPosition, termTint } from "./log";
import { isQuorum } from "./members";
import { leadersIn, type NamedServer, type RaftWorld, serversIn } from "./servers";
import { clientId, type Entry, type RaftTypes } from "./state";

/** Longer logs show only their latest entries. */
export const columnsMax = 12;
export const longestLog = (states: RaftWorld["states"]): number =>
  Math.max(...serversIn({ states }).map(({ log }) => log.length));

export const clientMark = ({ states }: RaftWorld): string => (clientId in states ? clientId : "client");

/** Returns the cell of a log entry if it is sure to be drawn, and otherwise its server. */
export const entryMark = (server: NodeId, index: number, { states }: RaftWorld): string =>
  index <= longestLog(states) && index > longestLog(states) - columnsMax ? entryId(server, index) : server;

export const entryId = (server: NodeId, index: number): string => `${server} entry ${index}`;

/** Ignores the writes that stand for the initial logs. */
export const latestOperation = ({ operations }: World<RaftTypes>): Operation | undefined =>
  operations.findLast(({ process }) => !process.startsWith("earlier "));

export const nameOf = (entry: Entry): string => (isCommand(entry) ? `“${commandName(entry.command)}”` : "this entry");

export function focusOf(view: View<RaftTypes>): BoardFocus | undefined {
  const [leader] = leadersIn(view).toSorted((a, b) => b.term - a.term);
  return leader && lessonOf(leader, serversIn(view), view);
}

/** Returns the servers whose votes a leader has received in its term, beginning with itself. */
export const votersOf = ({ id, term }: NamedServer, { steps }: Trace<RaftTypes>): readonly NodeId[] => [
  ...new Set([
    id,
    ...steps.flatMap(({ envelope, message }) =>
      envelope?.to === id && message?.type === "Vote" && message.granted && message.term === term ? envelope.from : [],
    ),
  ]),
];

/** Returns the leaders that the violation of Election Safety marks. */
export const rivalsIn = (view: View<RaftTypes>): readonly NamedServer[] =>
  leadersIn(view).filter(({ id }) => view.violation?.invariant === "electionSafety" && view.violation.on.includes(id));

const COPIED = "The same log on every server";

/** Draws the copies that the closing callout speaks of. */
export function copyArrows(view: View<RaftTypes>, focus: BoardFocus | undefined): readonly BoardArrow[] {
  const [leader] = leadersIn(view);
  if (!leader || focus?.title !== COPIED || view.nodes.length > 3) return [];
  const look = { from: leader.id, text: "copied", tint: termTint(leader.term) };
  return view.nodes.filter((to) => to !== leader.id).map((to) => ({ id: `copy to ${to}`, to, ...look }));
}

/** Draws the votes that have elected two leaders in one term. */
export function rivalVotes(view: View<RaftTypes>): readonly BoardArrow[] {
  return rivalsIn(view).flatMap((leader) =>
    votersOf(leader, view)
      .slice(1)
      .map((from) => ({
        id: `${from} elects ${leader.id}`,
        from,
        to: leader.id,
        // Two rivals' arrows lie side by side, so one label serves both.
        text: !rivalsIn(view).some(({ id }) => id === from) ? "vote" : from < leader.id ? "2nd votes" : undefined,
        tint: termTint(leader.term),
      })),
  );
}

function lessonOf(leader: NamedServer, servers: readonly NamedServer[], view: View<RaftTypes>): BoardFocus | undefined {
  const { index, term } = lastPosition(leader.log);
  const entry = leader.log[index - 1];
  const holders = servers.filter(({ log }) => log[index - 1]?.term === term).map(({ id }) => id);
  if (!entry || !isQuorum(holders, leader, view)) return undefined;
  const on = [entryId(leader.id, index)];
  if (index <= leader.executed.length) {
    const before = view.step?.before[leader.id];
    const isNew = before?.role === "leader" && before.executed.length < index;
    const isEverywhere = servers.every(({ executed }) => executed.length === index);
    if (
      !isNew &&
      isEverywhere &&
      term === leader.term &&
      isCommand(entry) &&
      view.steps.every(({ kind }) => kind !== "crash")
    )
      return {
        on,
        title: COPIED,
        text: `The leader copied ${nameOf(entry)} to all, and answered once a majority had it.`,
      };
    return isNew
      ? {
          on,
          title: "On a majority, so committed",
          text: `${holders.length} of ${servers.length} servers have stored ${nameOf(entry)}, and that is enough.`,
        }
      : undefined;
  }
  // Figure 8: an entry on a majority is not safe while a server that lacks it can still be elected.
  const votersFor = ({ log }: NamedServer): readonly NodeId[] =>
    servers.filter((voter) => isUpToDate(lastPosition(log), lastPosition(voter.log))).map(({ id }) => id);
  const rival = servers.find((server) => !holders.includes(server.id) && isQuorum(votersFor(server), server, view));
  if (term === leader.term || !rival) return undefined;
  const text = `It is from term ${term}. ${rival.id} can still win and overwrite it.`;
  return { on: [...on, entryId(rival.id, index)], title: "On a majority, yet not committed", text };
}
