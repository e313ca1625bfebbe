// Free play: the user grows the cluster, looks up keys and sends traffic, and may crash a server.
import {
  describeObstacles,
  formatCount,
  type FreePlay,
  joinList,
  type Move,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  subjectIs,
  type WinReport,
} from "../lab-kit";
import { fanOuts, sampleSize, slowCount } from "./hashing";
import { misplacedKeys } from "./properties";
import { allKeys, capacity, grownCount, hotKey, type Request, serverName, servers, type ShardTypes } from "./state";

type ShardView = PlayView<ShardTypes>;

const ask = (request: Request): Move<Request> => requestMove("Router", request);
const grow = ask({ type: "grow" });
const findHotKey = ask({ type: "find", key: hotKey });
const evenTraffic = ask({ type: "traffic", isSkewed: false });
const skewedTraffic = ask({ type: "traffic", isSkewed: true });

function ofFanOut({ stateOf }: ShardView): Outlook<Request> {
  const { samples } = stateOf("Router");
  const latest = samples.at(-1);
  const next = fanOuts.find((one) => samples.every(({ fanOut }) => fanOut !== one));
  const headline = latest
    ? `At a fan-out of ${latest.fanOut}, ${slowCount(latest.latencies)} in ${sampleSize} requests were slow.`
    : "No request has been sampled yet.";
  const offer = next === undefined ? undefined : ask({ type: "fan out", fanOut: next });
  return { headline, detail: "A request is as slow as the slowest server that it asks.", offer, isOver: !offer };
}

function ofTraffic({ stateOf }: ShardView, canGrow: boolean): Outlook<Request> {
  const behind = servers.filter((node) => stateOf(node).queued > 0);
  if (behind.length === 0) return { headline: "No request is waiting.", tone: "good", offer: skewedTraffic };
  const waits = behind.map((node) => `${stateOf(node).queued / capacity} s at ${serverName(node)}`);
  return {
    headline: `${subjectIs(behind.map(serverName))} behind.`,
    detail: `New requests wait ${joinList(waits)}, whichever key they ask for.`,
    tone: "warning",
    offer: canGrow ? grow : evenTraffic,
  };
}

export function situation(view: ShardView): Outlook<Request> {
  const { stateOf, settings, inFlight, recent } = view;
  const { count, isLoaded } = stateOf("Router");
  const members = ["Router", ...servers.slice(0, settings.mode === "tail" ? 0 : count)];
  const obstacles = describeObstacles(view, "Router", members)
    .trim()
    .replace(/\bS\d\b/g, serverName);
  if (obstacles !== "") {
    const detail = `${obstacles} Nothing is replicated, so no other node can stand in.`;
    return {
      headline: "Part of the store is unavailable.",
      detail,
      tone: "warning",
      offer: repairOf(view),
      isUnfinished: true,
    };
  }
  if (settings.mode === "tail") return ofFanOut(view);
  if (!isLoaded) return { headline: "The store is empty.", offer: ask({ type: "load" }) };
  const canGrow = count < grownCount(settings.mode);
  const misplaced = misplacedKeys(view).length;
  const lookup = stateOf(recent.findLast(({ message }) => message?.type === "Get")?.node ?? "Router").lookup;
  const answer = lookup ? `The lookup ${lookup.isFound ? "found" : "missed"} ${lookup.key}'s record.` : "";
  if (misplaced > 0) {
    const detail = `The router would miss ${formatCount(misplaced, "key")} now. ${answer}`.trim();
    if (inFlight.length > 0)
      return lookup?.isFound === false
        ? { headline: answer, detail: "The keys are not yet all in place.", tone: "warning", offer: repairOf(view) }
        : { headline: "The keys are not yet all in place.", detail, offer: repairOf(view) };
    return { headline: "Some keys are in the wrong place.", detail, tone: "warning" };
  }
  if (settings.mode === "hot") return ofTraffic(view, canGrow);
  const sizes = servers.slice(0, count).map((node) => `${stateOf(node).keys.length}`);
  return {
    headline: answer || `All ${allKeys.length} keys are where the router will look for them.`,
    detail: count === 1 ? "One server holds every key." : `The servers hold ${joinList(sizes)} keys.`,
    tone: lookup?.isFound === false ? "warning" : "good",
    offer: canGrow ? grow : findHotKey,
  };
}

const moveOfHotKey = ({ inFlight }: ShardView) =>
  inFlight.find(({ message }) => message.type === "Move" && message.keys.includes(hotKey));

const areKeysMoving = ({ arriving, held }: ShardView): boolean =>
  held.length === 0 && arriving.length > 0 && arriving.every(({ message }) => message.type === "Move");

function holdHotKey(view: ShardView): Move<Request> | undefined {
  const moving = areKeysMoving(view) ? moveOfHotKey(view) : undefined;
  return moving && { kind: "hold", id: moving.id };
}

function describeMiss({ played }: ShardView): WinReport | undefined {
  const step = played.at(-1);
  if (step?.node === undefined) return undefined;
  const key = step.stateOf(step.node).lookup?.key;
  return {
    title: `${key}'s record is not found`,
    text: `The router sent the lookup to ${serverName(step.node)}, which does not have ${key}'s record at this moment.`,
    on: [step.node],
  };
}

export const play: FreePlay<ShardTypes> = {
  from: "modulo#0",
  values: { requests: 99 },
  settings: ["mode"],
  faults: (node) => (node === "Router" ? [] : ["crash"]),
  label: (move) =>
    move.kind === "request" && move.request.type === "traffic"
      ? `${move.request.isSkewed ? "Viral" : "Even"} traffic`
      : undefined,
  challenges: {
    miss: {
      title: "Make a lookup miss a key that exists",
      hint: `Grow the cluster, hold ${hotKey}'s record on its way to the new server, and look her up.`,
      from: "modulo#stored",
      opening: [ask({ type: "find", key: "Ann" }), findHotKey],
      applies: ({ mode }) => mode !== "hot" && mode !== "tail",
      pausesAt: areKeysMoving,
      reached: ({ played }) =>
        played.some(({ message, node = "", stateOf }) => message?.type === "Get" && !stateOf(node).lookup?.isFound),
      won: describeMiss,
      showMe: [grow, holdHotKey, () => findHotKey],
    },
    overload: {
      title: "Overload the server that was added to help",
      hint: "Grow the cluster, and send viral traffic again.",
      from: "hot-key#0",
      opening: [evenTraffic, skewedTraffic],
      applies: ({ mode }) => mode !== "tail",
      reached: ({ stateOf }) => stateOf("S4").queued > 0,
      won: ({ stateOf }) => ({
        title: "The new server is overloaded",
        text: `${serverName("S4")} was added to help, but new requests now wait ${stateOf("S4").queued / capacity} s there.`,
        on: ["S4"],
      }),
      showMe: [grow, skewedTraffic],
    },
  },
};
