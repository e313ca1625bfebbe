// Free play: people read and write, while the user decides which replicas fall behind.
import {
  describeObstacles,
  type FirstMoves,
  type FreePlay,
  joinList,
  majority,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairAmong,
  repairOf,
  requestMove,
  type Run,
  type Step,
  type WinReport,
} from "../lab-kit";
import { enabledRequests } from "./protocol";
import {
  clientNames,
  laterVersion,
  type Replica,
  replicas,
  type Request,
  type StoreTypes,
  type StoreWorld,
  stories,
  toDisplayText,
} from "./state";

type Facts = PlayView<StoreTypes>;

const benReads = (at: NodeId): Move<Request> => requestMove("Ben", { type: "read", at });

/** Every write gets a fresh value, and where the policy allows any replica, the reader chooses one. */
function requests(node: NodeId, run: Run<StoreTypes> & StoreWorld): readonly Request[] {
  const { story, reads } = run.settings;
  const count = run.operations.filter(({ kind }) => kind === "write").length;
  const value =
    stories[story].values[count] ?? (story === "law" ? `${count + 8}% tax on olives` : `update ${count + 1}`);
  const all = enabledRequests(run.stateOf(node), node, run).flatMap((request): readonly Request[] => {
    if (request.type === "write") return [{ type: "write", value }];
    const mayChoose = request.type === "read" && (reads === "another" || reads === "session");
    return mayChoose ? replicas.map((at) => ({ type: "read", at })) : [request];
  });
  // Ann's buttons are for writing, and Ben's for reading.
  return node === "Ann" ? all.toSorted((a, b) => Number(a.type === "read") - Number(b.type === "read")) : all;
}

function annWrites(view: Facts): Move<Request> | undefined {
  const request = requests("Ann", view).find(({ type }) => type === "write" || type === "take");
  return request && requestMove("Ann", request);
}

const replicasIn = ({ states }: StoreWorld): readonly (Replica & { readonly id: NodeId })[] =>
  Object.entries(states).flatMap(([id, state]) => (state.role === "replica" ? [{ ...state, id }] : []));

/** If a step completes a read, returns the version number that it got, and the highest that its client had read. */
function readIn({ node = "", message, recorded, before }: Step<StoreTypes>) {
  const client = before[node];
  if (recorded.length === 0 || message?.type !== "Answer" || client?.role !== "person" || client.open?.kind !== "read")
    return undefined;
  const { number } = [...client.open.heard, message.version].reduce(laterVersion);
  return { node, number, earlier: client.session.read?.number ?? 0 };
}

function goesBackInTime(step: Step<StoreTypes>): boolean {
  const read = readIn(step);
  return read !== undefined && read.number < read.earlier;
}

/** Describes a step in which a read returns an older version than its client knew of when it asked. */
function describeRegression(step: Step<StoreTypes>, { steps }: Facts): string | undefined {
  const read = readIn(step);
  if (!read) return undefined;
  const { node, number, earlier } = read;
  if (number < earlier) return `${node} went back in time, from version ${earlier} to version ${number}.`;
  const call = steps.findLast((one) => one.index < step.index && one.node === node && one.recorded.length > 0);
  const caller = call?.stateOf(node);
  const known = caller?.role === "person" ? caller.seen : 0;
  return number < known ? `${node} knew of version ${known}, but read version ${number}.` : undefined;
}

/** Marks a wait that has not ended by itself. With a majority, resending lost messages may end it. */
function blockingOf(view: Facts): Partial<Outlook<Request>> {
  if (!view.isAtRest) return {};
  const hasMajority = replicas.some((id) => reachableFrom(view, id, replicas).length >= majority(replicas));
  const settings = hasMajority && !view.settings.retries ? { retries: true } : undefined;
  return { tone: "warning", isUnfinished: true, section: "§2.4", settings };
}

function describeWait(client: NodeId, view: Facts): Outlook<Request> {
  const offer = repairOf(view);
  for (const { id, early, pending, copy } of replicasIn(view)) {
    if (!view.connected(client, id)) continue;
    const obstacles = describeObstacles(view, id, replicas);
    const held = early.find((one) => one.client === client);
    if (held)
      return {
        headline: `${client} knows of version ${held.after}, so ${id} holds the read until it has caught up.`,
        detail: `${id} has version ${copy.number}.${obstacles}`,
        tone: "warning",
        offer,
      };
    if (pending.some((one) => one.client === client))
      return {
        headline: `${id} needs a second replica's acknowledgement before it answers ${client}.`,
        detail: obstacles.trim(),
        offer,
      };
  }
  const obstacles = describeObstacles(view, client, replicas).trim();
  const detail =
    obstacles && `${obstacles} This simulation has no failover: a request only ever goes to the same replicas.`;
  return { headline: `${client} is waiting for a reply.`, detail, offer };
}

export function situation(view: Facts): Outlook<Request> {
  const regression = view.recent
    .map((step) => describeRegression(step, view))
    .findLast((sentence) => sentence !== undefined);
  if (regression)
    return {
      headline: regression,
      detail: "The reply came from a replica that was behind.",
      tone: "bad",
      offer: repairOf(view),
    };
  const waiting = view.operations.findLast(({ returned }) => returned === undefined);
  if (waiting)
    return {
      ...describeWait(waiting.process, view),
      ...(view.connected(waiting.process, waiting.process) && blockingOf(view)),
    };
  const all = replicasIn(view);
  const newest = all.map(({ copy }) => copy).reduce(laterVersion);
  const stale = all.filter(({ copy }) => laterVersion(copy, newest) !== copy).map(({ id }) => id);
  const client = view.recent.findLast(({ recorded }) => recorded.length > 0)?.node ?? "";
  const state = view.states[client];
  const screen = state?.role === "person" ? `${client}'s screen says: “${toDisplayText(state.screen)}”` : "";
  const caveat = state?.role === "person" && state.seen < newest.number ? " That reply is now out of date." : "";
  const detail = `${screen}${caveat}${describeObstacles(view, replicas[0], replicas)}`.trim();
  if (stale[0] !== undefined)
    return {
      headline: `The newest version has not reached ${joinList(stale, "or")}.`,
      detail,
      tone: "warning",
      offer: repairAmong(view, [stale[0]]) ?? benReads(stale[0]),
      ...(stale.some((id) => view.connected(id, id)) && blockingOf(view)),
    };
  const headline = newest.number === 0 ? "Nothing has been written yet." : "All three replicas hold the same version.";
  return { headline, detail, tone: "good", offer: annWrites(view) };
}

const cutOffR3: Move<Request> = { kind: "cut", links: [["R1", "R3"]] };

function describeHeldRead(view: Facts): WinReport | undefined {
  const replica = replicasIn(view).find(({ early }) => early.some(({ client }) => client === "Ben"));
  if (!replica) return undefined;
  const known = replica.early.find(({ client }) => client === "Ben")?.after;
  return {
    title: `${replica.id} makes Ben wait`,
    text: `Ben has seen version ${known}, and ${replica.id} has only version ${replica.copy.number}. It holds his read until it has caught up.`,
    on: [replica.id],
    told: [{ who: "Ben", face: "short hair", text: `is waiting for version ${known}`, isWaiting: true }],
  };
}

/** Returns whether a version that replaces another is on its way to both followers. */
const isUpdateSpreading = (view: Facts): boolean =>
  replicasIn(view).some(({ copy }) => copy.number > 1) &&
  view.arriving.filter(({ message }) => message.type === "Copy").length === replicas.length - 1;

function laggards(world: StoreWorld): readonly NodeId[] {
  const all = replicasIn(world);
  const newest = Math.max(...all.map(({ copy }) => copy.number));
  return all.filter(({ copy }) => copy.number < newest).map(({ id }) => id);
}

/** Returns the replica that lacks a write, and is cut off from R1, although every request has been answered. */
const strandedReplica = (world: StoreWorld): NodeId | undefined =>
  world.operations.every(({ returned }) => returned !== undefined)
    ? laggards(world).find((id) => !world.connected("R1", id))
    : undefined;

const firstMoves: FirstMoves<StoreTypes> = [
  (view) => {
    const move = view.isAtRest && view.down.length + view.paused.length === 0 && annWrites(view);
    return (
      move && {
        title: "Three replicas of one value",
        text: "Ann's write goes to R1, which copies it to the other two.",
        move,
      }
    );
  },
  (view) =>
    !repairOf(view) &&
    view.recent[0]?.request?.type === "write" &&
    view.arriving.some(({ to, message }) => to === "R3" && message.type === "Copy") && {
      title: "What if one copy does not get through?",
      text: "R1 has the write, and R3's copy is still on its way.",
      move: cutOffR3,
    },
  (view) => {
    const id = strandedReplica(view);
    const move = repairOf(view);
    return (
      id !== undefined &&
      move && {
        title: `The write is saved, but ${id} lacks it`,
        text: `The store did not wait for ${id}. Until it catches up, what a reader sees depends on which replica answers.`,
        move,
      }
    );
  },
  (view) =>
    laggards(view).length === 0 &&
    view.played.some((step) => strandedReplica(step) !== undefined) && {
      title: "The replicas agree, eventually",
      text: "Eventual consistency promises only that replicas agree once writes stop. Stronger models also limit what a read may return meanwhile, so a request may have to wait.",
    },
];

export const play: FreePlay<StoreTypes> = {
  requests,
  from: "your-turn#0",
  values: { operations: 2000, retries: true },
  settings: ["reads", "story", "pace"],
  losesMessages: ({ settings }) => settings.retries,
  faults: (node, { settings }) => [
    ...(replicas.some((id) => id === node) ? (["crash", "isolate", "cut", "pause"] as const) : []),
    ...(settings.retries ? (["drop"] as const) : []),
    "delay",
  ],
  alwaysConnected: clientNames,
  label: (move) => (move.kind === "request" && move.request.type === "write" ? `Let ${move.node} write` : undefined),
  firstMoves,
  challenges: {
    "back-in-time": {
      title: "Send a reader back in time",
      hint: "Cut the line between R1 and R3, and let Ann write. Then let Ben read from R1, and after that from R3.",
      settings: { story: "price" },
      opening: [annWrites],
      pausesAt: isUpdateSpreading,
      reached: ({ played }) => played.some(goesBackInTime),
      showMe: [cutOffR3, annWrites, benReads("R1"), benReads("R3")],
    },
    "made-to-wait": {
      title: "Make a stale replica keep Ben waiting",
      hint: "Cut the line between R1 and R3, and let Ann write. Then let Ben read from R1, and after that from R3.",
      settings: { story: "price", reads: "session" },
      opening: [annWrites],
      pausesAt: isUpdateSpreading,
      reached: (view) => replicasIn(view).some(({ early }) => early.some(({ client }) => client === "Ben")),
      won: describeHeldRead,
      showMe: [cutOffR3, annWrites, benReads("R1"), benReads("R3")],
    },
  },
};
