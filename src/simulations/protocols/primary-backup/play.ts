// Free play: Ann writes and reloads at either server, while the user crashes, pauses and cuts off the servers.
import {
  describeObstacles,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  subjectIs,
} from "../lab-kit";
import { primariesIn } from "./ending";
import { type BackupTypes, items, lacking, type Request, servers, servesReads, showsTimeline } from "./state";

type Facts = PlayView<BackupTypes>;

const ask = (type: Request["type"], at: NodeId): Move<Request> => requestMove("Ann", { type, at });

function withoutPrimary(view: Facts): Outlook<Request> {
  const { stateOf, down, settings } = view;
  const { winner, until } = stateOf("Arbiter");
  const outlook = {
    headline: "There is no primary.",
    tone: "warning",
    offer: repairOf(view),
    isUnfinished: true,
  } as const;
  if (settings.design === "replica")
    return { ...outlook, detail: "This design has no failover, so writes must wait for A to restart." };
  const survivor = servers.find((node) => stateOf(node).role === "alone");
  if (survivor)
    return {
      ...outlook,
      detail: "The only server with every write is down.",
      offer: { kind: "restart", node: survivor },
    };
  if (down.includes("B") || stateOf("B").role === "halted" || winner === "A")
    return {
      ...outlook,
      detail: "Both servers have failed, and a pair survives only one failure.",
      offer: undefined,
      isOver: true,
    };
  const awaited = winner && view.now < until ? "A's lease has expired" : "A's silence has been noticed";
  const obstacles = describeObstacles(view, "B", ["B", "Arbiter"]);
  const offer = obstacles ? outlook.offer : undefined;
  return { ...outlook, detail: `B can take over once ${awaited}.${obstacles}`, offer };
}

const isAwaitingFlag = (node: NodeId, { stateOf, down }: Facts): boolean =>
  stateOf(node).dead.length > 0 && !down.includes(node) && ["primary", "backup"].includes(stateOf(node).role ?? "");

function describeFence({ settings, rules }: Facts): string {
  if (settings.design !== "vmware") return `B ${rules.fencing ? "refuses" : "accepts"} copies from an older epoch.`;
  return rules.testAndSet
    ? "B has set the flag on the shared disk, so A will halt when it tries to go live."
    : "Without the test-and-set, nothing chooses between them.";
}

export function situation(view: Facts): Outlook<Request> {
  const { stateOf, settings, paused } = view;
  const [primary, second] = primariesIn(view);
  if (primary === undefined) return withoutPrimary(view);
  const contenders = servers.filter((node) => isAwaitingFlag(node, view));
  if (contenders.length > 0 && second === undefined && stateOf(primary).role === "primary")
    return {
      headline: `${subjectIs(contenders)} waiting for the test-and-set on the shared disk.`,
      detail: "A server that has given the other up for dead goes live only if it is the first to set the flag.",
      tone: "warning",
      offer: repairOf(view),
      isUnfinished: true,
    };
  const canAdd = stateOf("Ann").adds < items.length - 1;
  const request = canAdd ? ask("add", primary) : servesReads(settings.design) ? ask("reload", primary) : undefined;
  const offer = showsTimeline(settings, view) ? undefined : request;
  if (second !== undefined) {
    const isUnaware = stateOf("A").role === "primary";
    return {
      headline: isUnaware
        ? "B has taken over, but A still believes that it is the primary."
        : "There are two primaries.",
      detail: describeFence(view),
      tone: "warning",
      offer: paused.includes("A") ? repairOf(view) : offer,
    };
  }
  const { list, saved, role } = stateOf(primary);
  const unconfirmed = lacking(saved, list);
  const obstacles = describeObstacles(view, primary, servers);
  if (unconfirmed.length > 0)
    return {
      headline: `A is waiting for B to confirm the ${joinList(unconfirmed)}.`,
      detail: `A holds its reply until B has the write, or has been declared dead.${obstacles}`,
      offer: repairOf(view),
      isUnfinished: true,
    };
  const limit = canAdd || !view.isAtRest ? "" : " Ann has no more items to add in this simulation.";
  const detail = `${primary} has ${joinList(list)}.${obstacles}${limit}`;
  if (paused.includes(primary)) return { headline: `${primary} is paused.`, tone: "warning", offer: repairOf(view) };
  const headline = role === "alone" ? `${primary} is the primary, and has no backup.` : "A is the primary.";
  return { headline, detail, tone: "good", offer, isOver: role === "alone" && !offer };
}

const hasTakenOver = ({ stateOf }: Facts): boolean => stateOf("B").role === "alone";

const addFirstItem = [ask("add", "A")];

export const play: FreePlay<BackupTypes> = {
  from: "failover#0",
  values: { requests: 99 },
  settings: ["design"],
  requests: (_, run) => (showsTimeline(run.settings, run) ? [] : undefined),
  faults: (node) => (servers.includes(node) ? ["crash", "pause", "isolate", "cut", "delay"] : ["cut", "delay"]),
  alwaysConnected: ["Ann"],
  label: (move) =>
    move.kind === "request" ? `${move.request.type === "add" ? "Add" : "Reload"} at ${move.request.at}` : undefined,
  countdown: (timer, node, view) => {
    if (timer === "lease") return timer;
    return servers.includes(timer) && !view.connected(timer, node) ? `gives up on ${timer}` : undefined;
  },
  challenges: {
    "two-primaries": {
      title: "Make both servers think they are primary",
      hint: "Cut the line between A and the arbiter, and wait for the timeout.",
      opening: addFirstItem,
      applies: ({ design }) => design === "arbiter",
      reached: (view) => primariesIn(view).length === 2,
      won: (view) => ({
        title: "A still thinks it is primary",
        text: `B has been promoted, but A has not stepped down. ${describeFence(view)}`,
        on: ["A"],
      }),
      showMe: [{ kind: "isolate", node: "A" }],
    },
    "lost-write": {
      title: "Lose a write that Ann was told is saved",
      hint: "Add an item at A, and hold its copy on the way to B. Give A a few seconds to answer Ann, and then crash it.",
      guards: ["output"],
      applies: ({ design }) => design === "arbiter",
      pausesAt: ({ arriving }) => arriving.some(({ message }) => message.type === "Copy"),
      reached: ({ violated }) => violated.includes("durable"),
      showMe: [
        ask("add", "A"),
        ({ inFlight }) => {
          const copy = inFlight.find(({ message }) => message.type === "Copy");
          return copy && { kind: "hold", id: copy.id };
        },
        ({ stateOf }) => (stateOf("Ann").saved.length > 1 ? { kind: "crash", node: "A" } : undefined),
      ],
    },
    stalled: {
      title: "Stall both servers without a crash",
      hint: "Cut both lines to the shared disk, and then the line between A and B.",
      from: "replayed#0",
      applies: ({ design }) => design === "vmware",
      opening: addFirstItem,
      reached: (view) =>
        view.stateOf("Arbiter").winner === null &&
        servers.every((node) => isAwaitingFlag(node, view) && !view.connected(node, "Arbiter")),
      won: () => ({
        title: "Both wait for the disk",
        text: "A and B have each given the other up for dead, but neither can reach the shared disk to set its flag.",
        on: servers,
      }),
      showMe: [
        { kind: "cut", links: [["A", "Arbiter"]] },
        { kind: "cut", links: [["B", "Arbiter"]] },
        { kind: "cut", links: [["A", "B"]] },
      ],
    },
    "old-lease": {
      title: "Get a stale answer from a lease holder",
      hint: "The arbiter no longer waits for A's lease. Isolate A, write through B, and quickly reload from A.",
      from: "lease#granted",
      without: ["lease"],
      applies: ({ design }) => design === "lease",
      pausesAt: (view) =>
        hasTakenOver(view) &&
        view.now < view.stateOf("A").until &&
        view.arriving.every(({ from, to }) => from !== "Ann" && to !== "Ann"),
      reached: ({ violated }) => violated.includes("fresh"),
      showMe: [
        { kind: "isolate", node: "A" },
        (view) => (hasTakenOver(view) ? ask("add", "B") : undefined),
        ({ stateOf }) => (stateOf("Ann").saved.length > 1 ? ask("reload", "A") : undefined),
      ],
    },
  },
};
