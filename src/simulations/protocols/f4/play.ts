// Free play: the challenges, and what the current situation says and suggests.
import {
  allRulesOn,
  type Challenge,
  formatCount,
  type FreePlay,
  joinList,
  type Move,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  runningNodes,
  type Step,
  type Strategy,
  type WinReport,
} from "../lab-kit";
import { holdsMoonKey } from "./key-store";
import { blockId } from "./picture";
import { diskRepairs, enabledFailures, enabledRequests, volumeLocation } from "./protocol";
import {
  canSupplyPhoto,
  type F4Types,
  failureCount,
  nameOf,
  nodeIds,
  readableBlocks,
  type ReadResult,
  type Request,
  routerIn,
  type Volume,
  volumesOf,
} from "./state";
import { blocksLeft, blocksOnDisk, cannotSupply, isPhotoLost } from "./supply";

type F4View = PlayView<F4Types>;
type Case = Outlook<Request> | undefined;

export const read: Move<Request> = requestMove(nodeIds.router, { type: "read", blob: "moon" });

const keyHolders = (view: F4View): readonly string[] => view.nodes.filter((id) => holdsMoonKey(id, view));

function failDisk(view: F4View, volume: Volume = "A"): Move<Request> | undefined {
  const [block] = blocksLeft(view, volume);
  const { cell } = volumeLocation(volume, view);
  return block === undefined ? undefined : requestMove(cell, { type: "fail", what: "disk", block });
}

/** Returns the read that has finished since the latest move, if any. `around` says that it turned to the XOR. */
export function finishedRead(view: F4View): (ReadResult & { readonly around: boolean }) | undefined {
  const router = routerIn(view);
  const pending = view.recent.flatMap((step) => routerIn(step)?.memory ?? []).at(-1);
  return pending && router?.disk.last && !router.memory ? { ...router.disk.last, around: pending.around } : undefined;
}

/** Returns whether a volume's cell can read or decode its share of the photo. */
function supplies(view: F4View, volume: Volume): boolean {
  const { cell, backoff } = volumeLocation(volume, view);
  const left = blocksLeft(view, volume);
  const client = volume === "A" ? nodeIds.router : nodeIds.geo;
  const decodes = view.connected(client, backoff) && view.connected(backoff, cell) && canSupplyPhoto(left, view);
  return view.connected(client, cell) && (left.includes(0) || decodes);
}

function repair(view: F4View): Move<Request> | undefined {
  const [node] =
    Object.entries(view.states).find(([, state]) => state.role === "cell" && state.disk.away.length > 0) ?? [];
  return repairOf(view) ?? (node === undefined ? undefined : requestMove(node, { type: "return" }));
}

function requestInProgress(view: F4View): Case {
  const router = routerIn(view);
  if (!router || !view.connected(nodeIds.router, nodeIds.router))
    return { headline: "The user's router is not running.", tone: "warning", offer: repairOf(view) };
  const { memory: pending, disk } = router;
  if (disk.deleting)
    return {
      headline: "The deletion is waiting for the key stores.",
      detail: `${joinList(disk.deleting.left.map(nameOf))} must still confirm that the key is destroyed.`,
      offer: repairOf(view),
    };
  if (!pending) return undefined;
  if (pending.around)
    return {
      headline: "The read falls back on the XOR.",
      detail: "Volume B and the XOR of A and B together give back A.",
    };
  const isDecoding = view.steps.some(
    ({ node, message }) => node === nodeIds.backoffA && message?.type === "Decode" && message.nth === disk.nth,
  );
  if (!isDecoding) return { headline: "The user asks for the photo.", detail: "The read tries its own disk first." };
  return {
    headline: "The decoder asks for the other blocks.",
    detail: view.rules.anyTen
      ? `Any ${view.settings.data} will do.`
      : "Only a plain copy of the photo's block will do.",
  };
}

const failures = {
  "no key": "Its key is gone, so its bytes cannot be decrypted.",
  "too few blocks": "Too few blocks were left to rebuild the photo.",
  "no answer": "A machine that the read depends on did not answer in time.",
};

function readResult(view: F4View): Case {
  const result = finishedRead(view);
  if (!result) return undefined;
  const { why, around, blocks } = result;
  if (why !== "") {
    const offer = why === "no key" ? undefined : (repair(view) ?? (why === "no answer" ? read : undefined));
    return { headline: "The read has failed.", detail: failures[why], tone: "bad", offer, isOver: !offer };
  }
  const cost = formatCount(blocks, "block");
  if (around)
    return {
      headline: "The photo was restored through the XOR.",
      detail: `That took ${cost} and a trip between datacentres.`,
      tone: "good",
      offer: repair(view),
    };
  return {
    headline: `The photo was ${blocks > 1 ? "rebuilt" : "read"} from ${cost}.`,
    detail: "The read never left its datacentre.",
    tone: "good",
    offer: failDisk(view),
  };
}

function keys(view: F4View): Case {
  const holders = keyHolders(view);
  const warning = { tone: "warning", offer: read } as const;
  if (holders.length === 0)
    return {
      headline: "No copy of the photo's key is left.",
      detail: "Nobody can read the photo, however many blocks survive.",
      ...warning,
    };
  const reachable = holders.filter((id) => view.connected(nodeIds.router, id)).length;
  if (reachable === 0) return { headline: "The photo's key is out of reach, so it cannot be decrypted.", ...warning };
  return view.nodes.includes(view.recent[0]?.node ?? "")
    ? {
        headline: `The key survives in ${formatCount(holders.length, "key store")}${reachable < holders.length ? `, but only ${reachable} can be reached` : ""}.`,
        detail: "A read needs only one to answer.",
        offer: read,
      }
    : undefined;
}

function blocks(view: F4View): Outlook<Request> {
  const left = blocksLeft(view);
  const { data } = view.settings;
  const count = `${formatCount(left.length, "block")} ${left.length === 1 ? "is" : "are"} left`;
  if (supplies(view, "A")) {
    const good = { tone: "good", offer: read } as const;
    if (left.includes(0))
      return {
        headline: "The photo's disk is working, so a read needs just one block.",
        detail: `${count} in Datacentre A.`,
        ...good,
      };
    return {
      headline: `${count}, and ${view.rules.anyTen ? `any ${data} can rebuild` : "they include a copy of"} the photo.`,
      ...good,
    };
  }
  const headline = `The photo is ${isPhotoLost(view, blocksOnDisk) ? "lost" : "unavailable"}.`;
  if (!view.settings.fallback) return { headline, detail: `${count}.`, tone: "bad", offer: repair(view) ?? read };
  if (!supplies(view, "B") || !supplies(view, "A⊕B"))
    return {
      headline,
      detail: `Datacentre A cannot supply it, and ${supplies(view, "B") ? "the XOR" : "volume B, which the XOR needs,"} cannot be read either.`,
      tone: "bad",
      offer: repair(view) ?? read,
    };
  return {
    headline: canSupplyPhoto(left, view)
      ? "Datacentre A cannot supply the photo for now."
      : `${count}, and Datacentre A can no longer rebuild the photo.`,
    detail: `A read now needs ${view.rules.thirdDatacentre ? "both other datacentres" : "the XOR and volume B"}.`,
    tone: "warning",
    offer: read,
  };
}

function migration(view: F4View): Case {
  const haystack = view.states[nodeIds.haystack];
  if (haystack?.role !== "haystack" || routerIn(view)?.disk.home !== nodeIds.haystack) return undefined;
  const headline = "Reads still go to Haystack.";
  return haystack.disk.coming > 0
    ? {
        headline,
        detail: "The volume moves to f4 once it is full.",
        offer: requestMove(nodeIds.router, { type: "write" }),
      }
    : { headline, detail: "The volume is locked, but its move to f4 has not been confirmed.", offer: read };
}

/** Whether a request, a migration or a rebuild is unfinished. f4 would retry each of them elsewhere. */
const isUnfinished = (view: F4View): boolean =>
  runningNodes(view).some(([id, state]) => {
    if (state.role === "router") return state.memory !== null || state.disk.deleting !== null;
    if (state.role === "haystack") return state.disk.awaited > 0;
    const hasLostBlock = state.role === "cell" && Object.values(state.disk.volumes).flat().includes(null);
    return hasLostBlock && view.settings.repair && !view.connected(id, nodeIds.rebuilder);
  });

export const situation = (view: F4View): Outlook<Request> => ({
  ...(requestInProgress(view) ?? readResult(view) ?? keys(view) ?? migration(view) ?? blocks(view)),
  isUnfinished: isUnfinished(view),
});

/** Fails disks until `spare` blocks more than the minimum are left, and then reads. */
const readWith =
  (spare: number): Strategy<F4Types> =>
  (view) => {
    const excess = blocksLeft(view).length - view.settings.data - spare;
    if (excess < 0 || keyHolders(view).length === 0) return undefined;
    return repairOf(view) ?? (excess === 0 ? read : failDisk(view));
  };

/** Returns the blocks that Cell A could read at each matching step of the latest read. */
function blocksDuringRead(view: PlayView<F4Types>, matches: (step: Step<F4Types>) => boolean) {
  const start = view.steps.findLastIndex(({ request }) => request?.type === "read");
  return view.steps.slice(start).flatMap((step) => {
    const cell = step.stateOf(nodeIds.a);
    return cell.role === "cell" && matches(step) ? [readableBlocks(cell, "A")] : [];
  });
}

const servesDecoder = ({ node, sent }: Step<F4Types>): boolean =>
  node === nodeIds.a && sent.some(({ to }) => to === nodeIds.backoffA);

const turnsToXor = (step: Step<F4Types>): boolean =>
  routerIn(step)?.memory?.around === true && !routerIn(step.previous)?.memory?.around;

const hasFailedDisk = ({ played }: PlayView<F4Types>): boolean =>
  played.some(({ request }) => request?.type === "fail" && request.what === "disk");

/** Counts the failures that have not been repaired. */
const failuresIn = ({ states }: F4View): number =>
  Object.values(states).reduce((count, state) => count + (state.role === "cell" ? failureCount(state) : 0), 0);

/** The fewest failures that lose the photo: one more than the parity covers, in each datacentre that has to fail. */
const fewestFailures = ({ settings: { parity, fallback } }: F4View): number => (parity + 1) * (fallback ? 2 : 1);

const user = { who: "User", face: "long hair" } as const;

function describeLoss(view: F4View): WinReport {
  const { data, fallback } = view.settings;
  const isAway = !isPhotoLost(view, blocksOnDisk);
  const blocksOf = isAway ? blocksLeft : blocksOnDisk;
  const other = cannotSupply(view, "B", blocksOf) ? "B" : "A⊕B";
  const abroad = fallback
    ? ` The XOR cannot help, with only ${blocksOf(view, other).length} left of ${other === "B" ? "volume B" : "its own stripe"}.`
    : "";
  const need = view.rules.anyTen ? `rebuilding it takes ${data}` : "none is a copy of it";
  const isFewest = allRulesOn(view.rules) && failuresIn(view) === fewestFailures(view);
  const fewest = isFewest ? ` Losing the photo takes at least ${fewestFailures(view)} disk failures.` : "";
  // A read that has already collected enough blocks still succeeds.
  const hasRead = view.played.some(({ request }) => request?.type === "read");
  const harm = isAway ? "cannot read it" : "cannot get it back";
  return {
    title: isAway ? "The photo is out of reach" : "The photo is lost",
    text: `The photo's own block ${isAway ? "cannot be read" : "is gone"}. Its stripe has ${formatCount(blocksOf(view, "A").length, "block")} left, and ${need}.${abroad}${fewest}`,
    on: [blockId(nodeIds.a, 0)],
    told: [
      { ...user, text: "has stored a photo" },
      { ...user, text: hasRead ? "cannot read it again" : harm, isWrong: true },
    ],
  };
}

const loseThePhoto = {
  reached: (view) => isPhotoLost(view) && failuresIn(view) <= fewestFailures(view),
  status: (view) =>
    isPhotoLost(view) &&
    failuresIn(view) > fewestFailures(view) &&
    `The photo is ${isPhotoLost(view, blocksOnDisk) ? "lost" : "out of reach"}, but that took ${failuresIn(view)} failures, and fewer would do. Click a failed disk to repair it.`,
  won: describeLoss,
  showMe: (view) => failDisk(view, cannotSupply(view, "A") ? "B" : "A"),
} satisfies Partial<Challenge<F4Types>>;

const hasKeyInReach = (view: F4View): boolean => keyHolders(view).some((id) => view.connected(nodeIds.router, id));

const isReadable = (view: F4View): boolean =>
  hasKeyInReach(view) &&
  (supplies(view, "A") || (view.settings.fallback && supplies(view, "B") && supplies(view, "A⊕B")));

function describeUntouchedLoss(view: F4View): WinReport {
  const isWiped = keyHolders(view).length === 0;
  const stores = isWiped ? `none of the ${view.nodes.length} key stores has` : "no key store can supply";
  const cause = hasKeyInReach(view)
    ? "too few datacentres are running to supply the photo"
    : `${stores} the photo's key, so its bytes cannot be decrypted`;
  return {
    title: hasKeyInReach(view) ? "The photo is out of reach" : "No key, no photo",
    text: `No disk has failed, but ${cause}.`,
    on: ["photo"],
    told: [
      { ...user, text: "has stored a photo" },
      { ...user, text: isWiped ? "gets only noise" : "cannot read it", isWrong: true },
    ],
  };
}

export const isServing = (view: F4View): boolean =>
  !requestInProgress(view) && hasKeyInReach(view) && supplies(view, "A");

function describeFault(request: Request, node: string, view: F4View): string | undefined {
  const cell = view.stateOf(node);
  if (request.type !== "fail" || cell.role !== "cell") return undefined;
  const { what, block } = request;
  const [volume] = volumesOf(cell);
  if (volume === undefined || readableBlocks(cell, volume).includes(block)) return undefined;
  return what === "disk" ? `Disk ${block + 1} has failed.` : `The ${what} of disk ${block + 1} is down.`;
}

export const play: FreePlay<F4Types> = {
  from: "one-read#0",
  values: { failures: 14, anyBlock: true },
  requests: (node, run) => {
    const state = run.stateOf(node);
    if (state.role === "cell") return [...enabledFailures(state, run), ...diskRepairs(state)];
    if (state.role !== "router") return undefined;
    return enabledRequests(state, { settings: { ...run.settings, operations: Infinity, blobs: 1 } });
  },
  faults: (node, { settings }) =>
    !settings.fallback ? [] : node === nodeIds.router ? ["drop", "delay"] : ["crash", "drop", "delay"],
  losesMessages: true,
  isMinor: ({ from, to, message: { type } }) =>
    type === "Key" ||
    type === "KeyIs" ||
    ((type === "Read" || type === "Bytes") && ![from, to].includes(nodeIds.router)),
  describeFault,
  gesture: { thing: "a disk", verb: "fail or repair" },
  settings: ["data", "parity", "repair"],
  countdown: (timer, _, view) => (timer === "answer" && view.arriving.length === 0 ? "timeout" : undefined),
  challenges: {
    alone: {
      title: "Lose the photo by failing the fewest disks",
      premise: "Any ten of the fourteen blocks rebuild the moon. Which disks must fail before a read finds nothing?",
      hint: "Fail the photo's own disk, and then as many others as there are parity blocks. Click any other failed disk to repair it.",
      from: "one-cell#0",
      ...loseThePhoto,
    },
    everywhere: {
      title: "Lose the photo despite two more datacentres",
      premise:
        "Now the XOR can stand in for a lost stripe. But it needs both of the other datacentres, and their disks can fail too.",
      hint: "Fail disks in Datacentre A until its decoder is one block short. Do the same in just one of the other two, including its top left disk. Click any other failed disk to repair it.",
      from: "one-read",
      settings: { shows: "datacentres" },
      opening: [requestMove(nodeIds.a, { type: "fail", what: "disk", block: 0 }), read],
      ...loseThePhoto,
    },
    edge: {
      title: "Rebuild the photo with no block to spare",
      premise: "Take the stripe to the very edge, with the moon's own disk among the failures, and then read.",
      hint: "Click disks to fail as many as you can spare, including the photo's. Then read. The key stores only hold its encryption key.",
      reached: (view) => {
        const result = view.played.some(({ request }) => request?.type === "read") ? finishedRead(view) : undefined;
        const { data } = view.settings;
        if (result?.why !== "" || result.around || result.blocks !== data) return false;
        return blocksDuringRead(view, servesDecoder).every(({ length }) => length <= data);
      },
      won: ({ settings: { data, parity } }) => ({
        title: `Rebuilt from exactly ${data}`,
        text: `With ${parity} of the ${data + parity} blocks out of reach, the decoder rebuilt the photo from the other ${data}. It had none to spare.`,
        on: ["photo"],
      }),
      showMe: readWith(0),
    },
    abroad: {
      title: "Lose enough blocks to need another datacentre",
      premise: "A read leaves its datacentre only as a last resort. Give it a reason to.",
      hint: "Leave Datacentre A running, and read when it has too few blocks left.",
      reached: (view) =>
        finishedRead(view)?.why === "" &&
        blocksDuringRead(view, turnsToXor).some((left) => !canSupplyPhoto(left, view)),
      won: (view) => ({
        title: "Restored through the XOR",
        text: `Datacentre A had too few blocks to rebuild the photo, so the read combined volume B with the XOR. That took ${formatCount(finishedRead(view)?.blocks ?? 0, "block")}.`,
        on: ["photo"],
      }),
      showMe: readWith(-1),
    },
    keyless: {
      title: "Lose the photo without touching a disk",
      premise:
        "Every photo is stored encrypted, and its key is kept apart, in *key stores*. No parity block protects those.",
      hint: "The photo is stored encrypted. Wipe the keys in every key store, and then read.",
      from: "one-read",
      settings: { shows: "keys" },
      reached: (view) => Boolean(finishedRead(view)?.why) && !isReadable(view) && !hasFailedDisk(view),
      won: describeUntouchedLoss,
      showMe: (view) => {
        const [node] = keyHolders(view);
        return repairOf(view) ?? (node === undefined ? read : requestMove(node, { type: "lose" }));
      },
    },
  },
};
