// Chooses the picture's callout: a violation if there is one, and otherwise what the leader's last entry teaches.
import {
  type BoardArrow,
  type BoardFocus,
  findAnomaly,
  joinList,
  type NodeId,
  type Operation,
  type View,
  type World,
} from "../lab-kit";
import { commandName, isCommand, isSameEntry, isUpToDate, lastPosition, termTint } from "./log";
import { isQuorum } from "./members";
import { findIncompleteLeader, findLogMismatch, repeatedCommand } from "./properties";
import { leadersIn, type NamedServer, serversIn } from "./servers";
import type { Entry, RaftTypes } from "./state";
import { describeStaleRead } from "./violations";

export const entryId = (server: NodeId, index: number): string => `${server} entry ${index}`;

/** Ignores the writes that stand for the initial logs. */
export const latestOperation = ({ operations }: World<RaftTypes>): Operation | undefined =>
  operations.findLast(({ process }) => !process.startsWith("earlier "));

const nameOf = (entry: Entry): string => (isCommand(entry) ? `“${commandName(entry.command)}”` : "this entry");

export function focusOf(view: View<RaftTypes>, client: string): BoardFocus | undefined {
  const servers = serversIn(view);
  const conflict = servers.flatMap((a) => servers.flatMap((b) => (a === b ? [] : (conflictOf(a, b, view) ?? []))))[0];
  if (conflict) return conflict;
  for (const server of servers) {
    const repeated = repeatedCommand(server);
    if (!repeated) continue;
    const on = server.executed.flatMap(({ serial }, at) =>
      serial === repeated.serial ? entryId(server.id, at + 1) : [],
    );
    return {
      on,
      title: `${nameOf(repeated)} was executed twice`,
      text: "The client asked only once.",
      violation: "fault",
    };
  }
  if (
    latestOperation(view)?.kind === "read" &&
    describeStaleRead(undefined, view) &&
    findAnomaly(view.operations, "linearizable").length > 0
  )
    return { on: [client], title: "A stale read", text: "A newer value was already committed.", violation: "fault" };
  const [leader] = leadersIn(view).toSorted((a, b) => b.term - a.term);
  return leader && lessonOf(leader, servers, view);
}

/** Returns the servers whose votes a leader has received in its term, beginning with itself. */
export const votersOf = ({ id, term }: NamedServer, { steps }: View<RaftTypes>): readonly NodeId[] => [
  ...new Set([
    id,
    ...steps.flatMap(({ envelope, message }) =>
      envelope?.to === id && message?.type === "Vote" && message.granted && message.term === term ? envelope.from : [],
    ),
  ]),
];

/** Returns the leaders that share their term with another. */
export const rivalsIn = (view: View<RaftTypes>): readonly NamedServer[] =>
  leadersIn(view).filter((leader, _, all) => all.some(({ id, term }) => id !== leader.id && term === leader.term));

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

function describeRivals(a: NamedServer, b: NamedServer, view: View<RaftTypes>): string {
  const shared = votersOf(a, view).filter((voter) => votersOf(b, view).includes(voter));
  if (shared.includes(a.id) && shared.includes(b.id))
    return "Each voted for itself and again for the other, so both have a majority.";
  return shared.length > 0
    ? `${joinList(shared)} voted twice, so both counted a majority.`
    : "Their majorities have no server in common.";
}

function conflictOf(a: NamedServer, b: NamedServer, view: View<RaftTypes>): BoardFocus | undefined {
  const atIndex = (index: number): readonly string[] => [entryId(a.id, index), entryId(b.id, index)];
  if (a.role === "leader" && b.role === "leader" && a.term === b.term)
    return {
      on: [a.id, b.id],
      title: "One election, two leaders",
      text: describeRivals(a, b, view),
      violation: "fault",
    };
  const lost = findIncompleteLeader([a, b]);
  if (lost?.leader === a) {
    const text = `${b.id} applied it, but the leader, ${a.id}, lacks it.`;
    return {
      on: atIndex(lost.index),
      title: `Committed ${nameOf(lost.entry)} is lost`,
      text,
      violation: "fault",
    };
  }
  if (!findLogMismatch([a, b])) return undefined;
  const index = a.log.findIndex((entry, at) => !isSameEntry(entry, b.log[at])) + 1;
  return { on: atIndex(index), title: "The logs differ", text: "Yet a later entry matches.", violation: "conflict" };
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
