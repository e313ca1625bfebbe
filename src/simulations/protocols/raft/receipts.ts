// The client's receipts: what the run has promised it, and which of those promises the cluster has failed to honour.
import { draw, type Mark, type NodeId, type Notice, type Operation, type View, type World } from "../lab-kit";
import { returnsOverwritten } from "./properties";
import { isClientOf } from "./protocol";
import {
  clientId,
  commandName,
  initialCommitIndex,
  isCommand,
  isInitialWrite,
  leadersIn,
  type RaftTypes,
  type RaftWorld,
  type Server,
  serversIn,
} from "./state";

type RaftView = View<RaftTypes>;

/** Older operations are not checked for broken promises, so that a long game stays quick to draw. */
const RECEIPTS_CHECKED = 12;
/** A receipt's share of the client's row. A broken promise gets more, for its explanation. */
const WIDTH = 130;

/** Returns how the cluster has failed an acknowledged write, if it has. */
export function breachOf({ input }: Operation, view: RaftWorld): string | undefined {
  const servers = serversIn(view);
  const hasWrite = ({ log }: Server): boolean => log.some(({ command }) => command === input);
  const [leader] = leadersIn(view).toSorted((one, other) => other.currentTerm - one.currentTerm);
  const term = Math.min(
    ...servers.flatMap(({ commits }) => commits.flatMap((one) => (one.entry.command === input ? one.term : []))),
  );
  if (leader && leader.currentTerm >= term && !hasWrite(leader)) return `${leader.id} leads without it`;
  const twice = servers.find(
    ({ executed }) => executed.filter((one) => one.command === input && !one.skipped).length > 1,
  );
  if (twice) return "run twice";
  const index = Math.max(...servers.map(({ executed }) => executed.findIndex(({ command }) => command === input)));
  const other = servers.find(({ executed }) => {
    const entry = executed[index];
    return entry !== undefined && isCommand(entry) && entry.command !== input;
  });
  if (other) return `${other.id} skips it`;
  return servers.some(hasWrite) ? undefined : "no server has it";
}

/** Returns whether a read has missed a write that was confirmed before it began. */
export function isStale(read: Operation, operations: readonly Operation[]): boolean {
  if (read.output !== null) return returnsOverwritten(read, operations);
  return operations.some(({ kind, returned = Infinity }) => kind === "write" && returned < read.invoked);
}

const serverOf = ({ process }: Operation, { nodes }: RaftView): NodeId | undefined =>
  nodes.find((id) => isClientOf(id, process));

function readNotice(read: Operation, view: RaftView): Notice {
  const server = serverOf(read, view);
  if (read.returned === undefined) return { sign: "waiting", text: "Read x", detail: "waiting" };
  const wrong = isStale(read, view.operations);
  const text = read.output === null ? "Read: no x" : `Read ${commandName(String(read.output))}`;
  return { icon: "eye", text, detail: wrong ? `stale, from ${server}` : `from ${server}`, wrong };
}

function writeNotice(write: Operation, view: RaftView): Notice {
  const name = commandName(String(write.input));
  const server = serverOf(write, view);
  const wrong = breachOf(write, view) !== undefined;
  const broken = { sign: "failure", detail: "promise broken", wrong } as const;
  if (write.returned !== undefined)
    return { text: `${name} saved`, sign: "success", detail: server && `says ${server}`, ...(wrong && broken) };
  // A leader replies only for its own term's commands, but committing an inherited one makes the same promise.
  const hasCommitted = ({ commits, reigns }: Server): boolean =>
    commits.some(({ entry, term }) => entry.command === write.input && reigns.some((reign) => reign.term === term));
  if (write.process !== clientId && serversIn(view).some(hasCommitted))
    return { text: `${name} committed`, sign: "success", ...(wrong && broken) };
  return { sign: "waiting", text: name, detail: server ? `sent to ${server}` : "no reply yet" };
}

/** Returns the operations that belong to a run's story. Of the initial logs, only Figure 8's have a client. */
export function operationsOf({ operations }: World<RaftTypes>, view: RaftView): readonly Operation[] {
  const settled = serversIn(view.initial)[0]?.log.slice(0, initialCommitIndex(view)) ?? [];
  const isOpen = ({ input }: Operation): boolean =>
    view.settings.logs === "figure 8" && settled.every(({ command }) => command !== input);
  return operations.filter((operation) => !isInitialWrite(operation) || isOpen(operation));
}

/** Draws the latest receipts in a row of `slots` places. A broken promise is the last to be pushed out. */
export function receipts(slots: number, view: RaftView): readonly Mark[] {
  const all = operationsOf(view, view).map((operation, at) => ({ operation, id: `receipt ${at + 1}` }));
  const drawn = all.slice(-RECEIPTS_CHECKED).map(({ operation, id }) => {
    const notice = (operation.kind === "write" ? writeNotice : readNotice)(operation, view);
    return draw.message(id, {
      ...notice,
      width: notice.wrong && !view.live ? 1.45 * WIDTH : WIDTH,
      short: /x=\S+|no x|Read(?= x$)/.exec(notice.text)?.[0],
    });
  });
  const kept = drawn.toSorted((a, b) => Number(a.wrong === true) - Number(b.wrong === true)).slice(-slots);
  const shown = drawn.filter((one) => kept.includes(one));
  return Array.from({ length: slots }, (_, at) => shown[at] ?? draw.sign(`no receipt ${at + 1}`, { width: WIDTH }));
}
