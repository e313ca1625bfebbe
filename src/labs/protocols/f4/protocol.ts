// Initialises each of f4's nodes, and dispatches events to the handlers for its role.
import type { Definition, NodeId } from "../lab-kit";
import {
  enabledFailures,
  failComponent,
  initialCell,
  mergeIntoXorVolume,
  onRead,
  startCell,
  startRebuild,
  storeRebuiltBlock,
  storeVolume,
} from "./cell";
import {
  acknowledgeMigration,
  appendBlob,
  destroyKey,
  enabledRequests,
  handleRequest,
  onKeyDestroyed,
  onTimer,
  readFromHaystack,
  receiveBytes,
  receiveKey,
  receiveLocation,
  retryDeletion,
  storedKey,
} from "./router";
import type { Context, F4Node, F4Types, Request } from "./state";
import { blobNames, blobRange, type Config, encryptionKey, nodeIds } from "./volume";
import { collectBlock, receiveOperand, startDecode, startXorRecovery } from "./worker";

function initialState(self: NodeId, config: Config): F4Node {
  switch (self) {
    case nodeIds.router:
      return {
        role: "router",
        memory: null,
        disk: {
          home: config.settings.coming > 0 ? nodeIds.haystack : nodeIds.a,
          nth: 0,
          deleting: null,
          deleted: [],
          last: null,
          resurrected: false,
        },
        deletions: { requested: [], read: null },
      };
    case nodeIds.haystack:
      return { role: "haystack", memory: null, disk: { coming: config.settings.coming, awaited: 2 } };
    case nodeIds.a:
    case nodeIds.b:
    case nodeIds.x:
      return initialCell(self, config);
    case nodeIds.geo:
      return { role: "geo", memory: null, disk: null };
    case nodeIds.backoffA:
    case nodeIds.backoffB:
    case nodeIds.backoffX:
    case nodeIds.rebuilder:
      return { role: "worker", memory: null, disk: null, excess: 0 };
    default: {
      const holdsKeys = config.rules.keysLikeData || self === config.nodes[0];
      return {
        role: "keys",
        memory: null,
        disk: {
          keys: holdsKeys ? Object.fromEntries(blobNames.map((blob) => [blob, encryptionKey(blob)])) : {},
          lost: false,
        },
        wiped: [],
      };
    }
  }
}

function requests(state: F4Node, config: Config): readonly Request[] {
  switch (state.role) {
    case "router":
      return enabledRequests(state, config);
    case "cell":
      return enabledFailures(state, config);
    case "keys":
      return state.disk.lost || config.settings.failures === 0 ? [] : [{ type: "lose" }];
    case "haystack":
    case "worker":
    case "geo":
      return [];
  }
}

function onRequest(state: F4Node, request: Request, here: Context): F4Node {
  if (state.role === "router") return handleRequest(state, request, here);
  if (state.role === "keys") return { ...state, disk: { keys: {}, lost: true } };
  if (state.role !== "cell") return state;
  return request.type === "fail"
    ? failComponent(state, request.what, request.block, here)
    : { ...state, disk: { ...state.disk, away: [] } };
}

export const handlers = {
  init: initialState,
  onStart: (state, here) =>
    state.role === "cell" ? startCell(state, here) : state.role === "router" ? retryDeletion(state, here) : state,
  requests: (state, _, config) => requests(state, config),
  onRequest,
  onTimer: (state, timer, here) => {
    if (state.role === "router") return timer === "delete" ? retryDeletion(state, here) : onTimer(state, here);
    return state.role === "cell" ? startRebuild(state, here) : state;
  },
  onMessage: {
    Locate: (state, message, from, here) => {
      // The Index API returns a BLOB's location, but not its bytes.
      if (state.role === "cell") here.send(from, { type: "At", nth: message.nth, range: blobRange(message.blob) });
      return state.role === "haystack" ? readFromHaystack(state, message, from, here) : state;
    },
    At: (state, message, from, here) => (state.role === "router" ? receiveLocation(state, message, from, here) : state),
    Read: (state, message, from, here) => (state.role === "cell" ? onRead(state, message, from, here) : state),
    Bytes: (state, message, _, here) => {
      if (state.role === "router") return receiveBytes(state, message, here);
      if (state.role === "worker") return collectBlock(state, message, here);
      return state.role === "geo" ? receiveOperand(state, message, here) : state;
    },
    Decode: (state, message, from, here) => {
      if (state.role === "worker") return startDecode(state, message, from, here);
      return state.role === "geo" ? startXorRecovery(state, message, from, here) : state;
    },
    Decoded: (state, message, _, here) => {
      if (state.role === "router") return receiveBytes(state, message, here);
      if (state.role === "cell") return storeRebuiltBlock(state, message, here);
      return state.role === "geo" ? receiveOperand(state, message, here) : state;
    },
    Key: (state, { nth, blob }, from, here) => {
      if (state.role === "keys") here.send(from, { type: "KeyIs", nth, key: storedKey(state, blob) });
    },
    KeyIs: (state, message, _, here) => (state.role === "router" ? receiveKey(state, message, here) : state),
    Destroy: (state, { blob }, from, here) => (state.role === "keys" ? destroyKey(state, blob, from, here) : state),
    Destroyed: (state, message, from, here) =>
      state.role === "router" ? onKeyDestroyed(state, message, from, here) : state,
    Write: (state, _, __, here) => (state.role === "haystack" ? appendBlob(state, here) : state),
    Volume: (state, message, from, here) => (state.role === "cell" ? storeVolume(state, message, from, here) : state),
    Mirror: (state, message, _, here) => (state.role === "cell" ? mergeIntoXorVolume(state, message, here) : state),
    Kept: (state, _, __, here) => (state.role === "haystack" ? acknowledgeMigration(state, here) : state),
    Moved: (state) => (state.role === "router" ? { ...state, disk: { ...state.disk, home: nodeIds.a } } : state),
  },
} satisfies Partial<Definition<F4Types>>;
