// The handlers of the router and the servers.
import { type Context, type Definition, type Handlers, type NodeId, type Run, sum } from "../lab-kit";
import { fanOuts, ownerOf, repliesTo } from "./hashing";
import {
  allKeys,
  capacity,
  firstCount,
  grownCount,
  hotKey,
  hotRate,
  type Keys,
  type Request,
  servers,
  type ShardTypes,
  type State,
  usualRate,
} from "./state";

type Here = Context<ShardTypes>;

/** The keys that the user can look up. A menu of all twenty would be too long. */
const offeredKeys: Keys = [hotKey, "Ann", "Sam"];

/** Sends every key that belongs elsewhere to its owner, and returns the rest. */
function handOff(keys: Keys, count: number, type: "Store" | "Move", here: Here): Keys {
  const keysOf = (server: NodeId): Keys =>
    keys.filter((key) => ownerOf(key, count, here.settings.mode) === server).toSorted();
  for (const server of here.peers) {
    const theirs = keysOf(server);
    if (theirs.length > 0) here.send(server, { type, keys: theirs, count });
  }
  return keysOf(here.self);
}

/** Takes in new keys and the sender's count of servers, whichever of the two arrives first. */
function accept(state: State, arrived: Keys, senderCount: number, here: Here): State {
  const count = Math.max(senderCount, state.count);
  const keys = [...new Set([...state.keys, ...arrived])];
  // A server hands over the keys that now belong elsewhere, and keeps the rest. Without the rule, it keeps them all.
  const kept = here.rules.rebalance ? handOff(keys, count, "Move", here) : keys;
  return { ...state, count, keys: kept };
}

function init(self: NodeId, { settings: { mode } }: Run<ShardTypes>): State {
  const count = firstCount(mode);
  const isLoaded = mode === "hot";
  const keys = isLoaded ? allKeys.filter((key) => ownerOf(key, count, mode) === self) : [];
  return { count, keys, load: [], queued: 0, lookup: null, isLoaded, asked: 0, samples: [], hasMisled: false };
}

function requests(state: State, self: NodeId, { settings }: Run<ShardTypes>): readonly Request[] {
  const { mode } = settings;
  if (self !== "Router" || state.asked >= settings.requests) return [];
  if (mode === "tail")
    return fanOuts
      .filter((fanOut) => state.samples.every((sample) => sample.fanOut !== fanOut))
      .map((fanOut) => ({ type: "fan out", fanOut }));
  if (!state.isLoaded) return [{ type: "load" }];
  const uses: readonly Request[] =
    mode === "hot"
      ? [false, true].map((isSkewed) => ({ type: "traffic", isSkewed }))
      : offeredKeys.map((key) => ({ type: "find", key }));
  return state.count < grownCount(mode) ? [{ type: "grow" }, ...uses] : uses;
}

function onRequest(state: State, request: Request, here: Here): State {
  const { mode } = here.settings;
  const next = { ...state, asked: state.asked + 1 };
  switch (request.type) {
    case "load":
      handOff(allKeys, state.count, "Store", here);
      return { ...next, isLoaded: true };
    case "grow": {
      const count = grownCount(mode);
      for (const server of servers.slice(0, count)) here.send(server, { type: "Resize", count });
      return { ...next, count };
    }
    case "find":
      here.send(ownerOf(request.key, state.count, mode), { type: "Get", key: request.key });
      return next;
    case "traffic": {
      const rates = allKeys.map((key) => ({ key, rate: request.isSkewed && key === hotKey ? hotRate : usualRate }));
      for (const server of servers.slice(0, state.count)) {
        const load = rates.filter(({ key }) => ownerOf(key, state.count, mode) === server);
        here.send(server, { type: "Traffic", load: load.toSorted((a, b) => a.rate - b.rate) });
      }
      return next;
    }
    case "fan out":
      here.send(here.self, { type: "Sample", fanOut: request.fanOut });
      return next;
  }
}

const onMessage: Definition<ShardTypes>["onMessage"] = {
  Store: (state, { keys, count }, _, here) => accept(state, keys, count, here),
  Move: (state, { keys, count }, _, here) => accept(state, keys, count, here),
  Resize: (state, { count }, _, here) => accept(state, [], count, here),
  Get: (state, { key }) => ({ ...state, lookup: { key, isFound: state.keys.includes(key) } }),
  Traffic: (state, { load }) => {
    const queued = Math.max(state.queued + sum(load.map(({ rate }) => rate)) - capacity, 0);
    return { ...state, load, queued };
  },
  Sample: (state, { fanOut }) => {
    const latencies = repliesTo(fanOut).map((replies) => Math.max(...replies));
    return { ...state, samples: [...state.samples.filter((one) => one.fanOut !== fanOut), { fanOut, latencies }] };
  },
};

export const handlers: Handlers<ShardTypes> = {
  init,
  requests,
  onRequest,
  onMessage,
};
