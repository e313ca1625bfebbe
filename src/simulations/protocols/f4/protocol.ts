// Muralidhar et al., “f4: Facebook’s Warm BLOB Storage System”, OSDI 2014, §4 and §5.2 to §5.5. A cell's name node,
// storage nodes and coordinator are modelled as one node.
import { type Definition, type NodeId, oncePerRun } from "../lab-kit";
import { why } from "./reasons";
import { encodeParity, reconstructBlock, type ReedSolomonCode, reedSolomonCode } from "./reed-solomon";
import {
  blobNames,
  blobRange,
  blockBytes,
  blockLength,
  type BlockSlice,
  bytesOf,
  type Cell,
  type Config,
  dataBlocks,
  type DecodeWorker,
  decrypt,
  duplicatedBlock,
  encryptionKey,
  type F4Node,
  type F4Types,
  failureCount,
  type FailureDomain,
  type GeoBackoffNode,
  type Haystack,
  type Here,
  type KeyStore,
  type MessageOf,
  nodeIds,
  type PendingRead,
  readableBlocks,
  type ReadResult,
  type Request,
  type Router,
  sliceBytes,
  type StripeDecode,
  toHex,
  type Volume,
  volumesOf,
  xorHex,
  type XorRecovery,
} from "./state";

// §4: Haystack holds a volume until it is full, and then migrates it to f4.

/** Serves a read from Haystack in a single step, because its index is in memory (§4.1). */
function readFromHaystack(haystack: Haystack, { nth, blob }: MessageOf<"Locate">, from: NodeId, here: Here): F4Node {
  const range = blobRange(blob);
  here.send(from, {
    type: "Bytes",
    nth,
    volume: "A",
    block: range.block,
    bytes: sliceBytes(dataBlocks("A", here)[range.block] ?? "", range),
  });
  return haystack;
}

/** Appends a BLOB. The last one locks the volume and starts its migration. */
function appendBlob(haystack: Haystack, here: Here): F4Node {
  const coming = Math.max(0, haystack.disk.coming - 1);
  const next: Haystack = { ...haystack, disk: { ...haystack.disk, coming } };
  if (coming > 0 || haystack.disk.coming === 0) return next;
  here.send(nodeIds.a, { type: "Volume", blocks: dataBlocks("A", here) });
  why.locksVolume(here);
  return next;
}

/** Redirects reads to f4 once both cells have acknowledged the migration. */
function acknowledgeMigration(haystack: Haystack, here: Here): F4Node {
  const awaited = haystack.disk.awaited - 1;
  if (awaited === 0) {
    here.send(nodeIds.router, { type: "Moved" });
    why.redirectsReads(here);
  }
  return { ...haystack, disk: { ...haystack.disk, awaited } };
}

/** Erasure-codes a locked volume from Haystack, and forwards the stripe to the cell that stores the XOR. */
function storeVolume(cell: Cell, { blocks }: MessageOf<"Volume">, from: string, here: Here): F4Node {
  const stripe = encodeStripe(blocks, here);
  const next: Cell = { ...cell, disk: { ...cell.disk, volumes: { ...cell.disk.volumes, A: stripe } } };
  const isRemote = xorCell(here) !== here.self;
  const mirror = { type: "Mirror", blocks: stripe } as const;
  if (isRemote) here.send(xorCell(here), mirror);
  const stored = isRemote ? next : mergeIntoXorVolume(next, mirror, here);
  here.send(from, { type: "Kept" });
  why.storesStripe(blocks, stripe, here);
  return stored;
}

// §5.3: the erasure code.

const code = ({ settings: { data, parity } }: Pick<Config, "settings">): ReedSolomonCode =>
  reedSolomonCode(data, parity);

function encodeStripe(data: readonly string[], config: Config): readonly string[] {
  // §5.3: each Reed–Solomon parity block blends all the data blocks, so any ten blocks of a stripe can rebuild the
  // rest. Without the rule, the extra blocks are plain copies of some data blocks.
  const extra = config.rules.anyTen ? parityBlocks(data, config) : copiedBlocks(data, config);
  return [...data, ...extra];
}

const parityBlocks = (data: readonly string[], config: Config): readonly string[] =>
  encodeParity(code(config), data.map(bytesOf)).map(toHex);

const copiedBlocks = (data: readonly string[], { settings }: Config): readonly string[] =>
  Array.from({ length: settings.parity }, (_, copy) => data[duplicatedBlock(data.length + copy, settings)] ?? "");

/** XORs two stripes block by block. The code is linear, so the result is itself a valid stripe. */
const xorStripes = (a: readonly string[], b: readonly string[]): readonly string[] =>
  a.map((block, index) => xorHex(block, b[index] ?? ""));

/** The fully encoded stripes of all three volumes. */
export const stripes = oncePerRun((config: Config) => {
  const a = encodeStripe(dataBlocks("A", config), config);
  const b = encodeStripe(dataBlocks("B", config), config);
  return { A: a, B: b, "A⊕B": xorStripes(a, b) } satisfies Readonly<Record<Volume, readonly string[]>>;
});

/** Decodes a range of a block from the same range of others. Returns undefined if they do not determine it yet. */
function decodeRange(others: readonly BlockSlice[], missingBlock: number, config: Config): string | undefined {
  const { settings } = config;
  if (!config.rules.anyTen)
    return others.find(([block]) => duplicatedBlock(block, settings) === duplicatedBlock(missingBlock, settings))?.[1];
  if (others.length < settings.data) return undefined;
  return toHex(
    reconstructBlock(
      code(config),
      others.map(([index, bytes]) => ({ index, bytes: bytesOf(bytes) })),
      missingBlock,
    ),
  );
}

// §5.3: reads, and deletion by destroying the key.

/** The timeouts for a local request and for a reconstruction or remote request, in milliseconds. */
const timeouts = { near: 30, far: 600 } as const;
/** The interval between retries of a deletion, in milliseconds. */
const retryInterval = 200;

export function enabledRequests(
  { memory, disk }: Router,
  { settings: { operations, coming, blobs: count } }: Pick<Config, "settings">,
): readonly Request[] {
  if (memory || disk.deleting || disk.nth >= operations) return [];
  const blobs = blobNames.slice(0, count);
  return [
    ...blobs.map((blob) => ({ type: "read", blob }) as const),
    ...blobs.filter((blob) => !disk.deleted.includes(blob)).map((blob) => ({ type: "delete", blob }) as const),
    ...(coming > 0 && disk.home === nodeIds.haystack ? [{ type: "write" } as const] : []),
  ];
}

/** Starts an upload, a deletion or a read. A read asks for the location and the key in parallel. */
function handleRequest(router: Router, request: Request, here: Here): F4Node {
  const disk = { ...router.disk, nth: router.disk.nth + 1 };
  if (request.type === "write") {
    here.send(nodeIds.haystack, { type: "Write" });
    return { ...router, disk };
  }
  if (request.type === "delete") {
    const { blob } = request;
    why.deletes(here);
    return retryDeletion({ ...router, disk: { ...disk, deleting: { blob, left: here.nodes } } }, here);
  }
  if (request.type !== "read") return router;
  const { blob } = request;
  const pendingRead: PendingRead = {
    blob,
    at: disk.home,
    sealed: null,
    key: null,
    around: false,
    silent: here.nodes.length,
    blocks: 0,
    bytes: 0,
    late: disk.deleted.includes(blob),
  };
  here.send(disk.home, { type: "Locate", nth: disk.nth, blob });
  for (const copy of here.nodes) here.send(copy, { type: "Key", nth: disk.nth, blob });
  here.setTimer("answer", timeouts.near);
  why.startsRead(here);
  return { ...router, disk, memory: pendingRead };
}

/** Returns the pending read, or undefined if `nth` belongs to an earlier request. */
const currentRead = ({ memory, disk }: Router, nth: number): PendingRead | undefined =>
  memory && nth === disk.nth ? memory : undefined;

/** Reads the BLOB's bytes from the storage node or, after a failure, through the geo-backoff node. */
function receiveLocation(router: Router, { nth, range }: MessageOf<"At">, from: NodeId, here: Here): F4Node {
  const reading = currentRead(router, nth);
  if (!reading || reading.sealed !== null || reading.at !== from) return router;
  if (reading.around) {
    here.send(nodeIds.geo, { type: "Decode", nth, volume: "A⊕B", range });
    here.setTimer("answer", timeouts.far);
    return router;
  }
  here.send(from, { type: "Read", nth, volume: "A", range });
  here.setTimer("answer", timeouts.near);
  why.readsRange(range, here);
  return router;
}

/** The Data API: a storage node returns a range of one block. */
function serveRead(cell: Cell, { nth, volume, range }: MessageOf<"Read">, from: string, here: Here): F4Node {
  const bytes = blockBytes(cell, volume, range.block);
  here.resend(from, {
    type: "Bytes",
    nth,
    volume,
    block: range.block,
    bytes: bytes === null ? null : sliceBytes(bytes, range),
  });
  return cell;
}

/** Takes the bytes, or falls back on the backoff node and then on the other datacentres. */
function receiveBytes(router: Router, message: MessageOf<"Bytes" | "Decoded">, here: Here): F4Node {
  const reading = currentRead(router, message.nth);
  if (!reading || reading.sealed !== null) return router;
  const { bytes: sealed } = message;
  if (message.type === "Bytes") {
    if (sealed !== null)
      return completeIfReady(router, { ...reading, sealed, blocks: 1, bytes: sealed.length / 2 }, here);
    here.send(nodeIds.backoffA, { type: "Decode", nth: message.nth, volume: "A", range: blobRange(reading.blob) });
    here.setTimer("answer", timeouts.far);
    why.turnsToDecoder(here);
    return router;
  }
  if (sealed !== null)
    return completeIfReady(router, { ...reading, sealed, blocks: message.blocks, bytes: message.moved }, here);
  return message.volume === "A" && here.settings.fallback
    ? fallBackOnXor(router, reading, "undecodable", here)
    : finishRead(router, reading, "too few blocks", here);
}

function onReadTimeout(router: Router, here: Here): F4Node {
  const pendingRead = router.memory;
  if (!pendingRead) return router;
  return pendingRead.sealed === null && pendingRead.at === nodeIds.a && !pendingRead.around && here.settings.fallback
    ? fallBackOnXor(router, pendingRead, "silent", here)
    : finishRead(router, pendingRead, "no answer", here);
}

const storedKey = ({ disk }: KeyStore, blob: string): string | null => disk.keys[blob] ?? null;

function receiveKey(router: Router, { nth, key }: MessageOf<"KeyIs">, here: Here): F4Node {
  const reading = currentRead(router, nth);
  if (!reading) return router;
  return completeIfReady(router, { ...reading, silent: reading.silent - 1, key: reading.key ?? key }, here);
}

/** Completes the read once it has the bytes and either the key or a reply from every key replica. */
function completeIfReady(router: Router, pendingRead: PendingRead, here: Here): F4Node {
  const { sealed, key, silent } = pendingRead;
  if (sealed !== null && (key !== null || silent === 0))
    return finishRead(router, pendingRead, key === null ? "no key" : "", here);
  return { ...router, memory: pendingRead };
}

function finishRead(
  router: Router,
  { blob, sealed, key, blocks, bytes, late }: PendingRead,
  error: ReadResult["why"],
  here: Here,
): F4Node {
  const text = sealed !== null && key !== null ? decrypt(sealed, key) : null;
  here.clearTimer("answer");
  why.finishesRead(text, late, error, here);
  return { ...router, memory: null, disk: { ...router.disk, last: { blob, text, why: error, blocks, bytes } } };
}

/** Asks every key replica that has not confirmed the pending deletion to destroy the key, and schedules a retry. */
function retryDeletion(router: Router, here: Here): F4Node {
  const { deleting } = router.disk;
  if (!deleting) return router;
  for (const replica of deleting.left) here.resend(replica, { type: "Destroy", blob: deleting.blob });
  here.setTimer("delete", retryInterval);
  return router;
}

function destroyKey(copy: KeyStore, blob: string, from: NodeId, here: Here): F4Node {
  const { [blob]: _, ...keys } = copy.disk.keys;
  here.resend(from, { type: "Destroyed", blob });
  return { ...copy, disk: { ...copy.disk, keys } };
}

/** Records one replica's confirmation of a deletion. */
function onKeyDestroyed(
  { disk, ...router }: Router,
  { blob }: MessageOf<"Destroyed">,
  from: NodeId,
  here: Here,
): F4Node {
  if (disk.deleting?.blob !== blob) return { ...router, disk };
  const left = disk.deleting.left.filter((replica) => replica !== from);
  // A deletion waits for every key store, not just for a majority.
  const mayLag = here.rules.lastKeyStore ? 0 : Math.floor((here.nodes.length - 1) / 2);
  const waiting = { ...router, disk: { ...disk, deleting: { blob, left } } };
  const hasCopiesLeft = left.length > mayLag;
  // A key store has destroyed its copy of the key. The deletion counts only once every copy is gone.
  if (hasCopiesLeft && here.rules.everyCopy) return waiting;
  why.confirmsDeletion(left, here);
  return countAsDeleted(waiting, blob, here);
}

function countAsDeleted({ disk, ...router }: Router, blob: MessageOf<"Destroyed">["blob"], here: Here): F4Node {
  here.clearTimer("delete");
  return { ...router, disk: { ...disk, deleting: null, deleted: [...disk.deleted, blob].toSorted() } };
}

// §5.3: backoff nodes decode one BLOB online, and the rebuilder decodes whole blocks for the coordinator.

const otherBlocks = (missing: number, { settings: { data, parity } }: Here): readonly number[] =>
  Array.from({ length: data + parity }, (_, block) => block).filter((block) => block !== missing);

/** A backoff node asks every block and uses the first replies, but a rebuilder fetches only what it needs (§5.3). */
const asksSparingly = ({ self, settings, rules }: Here): boolean =>
  self === nodeIds.rebuilder && rules.anyTen && !settings.eagerRebuild;

/** Starts decoding a range of an unreadable block, by requesting that range from other blocks. */
export function startDecode(
  worker: DecodeWorker,
  { nth, volume, range: requestedRange }: MessageOf<"Decode">,
  client: NodeId,
  here: Here,
): F4Node {
  const wholeBlock = { block: requestedRange.block, from: 0, length: blockLength };
  const isRebuild = here.self === nodeIds.rebuilder;
  // To recover a photo, only the bytes at its position are read from each block. Without the rule, whole blocks are.
  // (The rebuilder always gets the range that it requests.)
  const range = here.rules.onlyTheBytes || isRebuild ? requestedRange : wholeBlock;

  const { data } = here.settings;
  const others = otherBlocks(requestedRange.block, here);
  for (const block of asksSparingly(here) ? others.slice(0, data) : others)
    here.resend(volumeLocation(volume, here).cell, { type: "Read", nth, volume, range: { ...range, block } });
  why.startsDecode(range, requestedRange, asksSparingly(here), here);
  return { ...worker, memory: { nth, client, range, wanted: requestedRange, volume, got: [], lost: [] } };
}

/** Collects one block's reply, and answers the client once the range is decoded or cannot be. */
export function collectBlock(
  worker: DecodeWorker,
  { nth, volume, block, bytes }: MessageOf<"Bytes">,
  here: Here,
): F4Node {
  const before = worker.memory;
  if (!before || before.nth !== nth || before.volume !== volume) return worker;
  // Ignore duplicate replies.
  if (before.lost.includes(block) || before.got.some(([known]) => known === block)) return worker;
  const job: StripeDecode =
    bytes === null
      ? { ...before, lost: [...before.lost, block].toSorted((a, b) => a - b) }
      : { ...before, got: [...before.got, [block, bytes] as const].toSorted(([a], [b]) => a - b) };
  const { data, parity } = here.settings;
  const result = decodeRange(job.got, job.range.block, here);
  // Give up once too many blocks are lost, or every other block has replied.
  const isOver = job.lost.length >= parity || job.got.length + job.lost.length === data + parity - 1;
  if (result === undefined && !isOver) {
    const substitute = otherBlocks(job.range.block, here)[data + job.lost.length - 1];
    if (bytes === null && substitute !== undefined && asksSparingly(here))
      here.resend(volumeLocation(volume, here).cell, {
        type: "Read",
        nth,
        volume,
        range: { ...job.range, block: substitute },
      });
    why.awaitsBlocks(job, bytes, here);
    return { ...worker, memory: job };
  }
  const blocks = job.got.length;
  here.resend(job.client, {
    type: "Decoded",
    nth,
    volume,
    block: job.range.block,
    blocks,
    moved: blocks * job.range.length,
    bytes:
      result === undefined
        ? null
        : sliceBytes(result, { from: job.wanted.from - job.range.from, length: job.wanted.length }),
  });
  why.finishesDecode(result, here);
  return { ...worker, memory: null };
}

/** The delay before a rebuild and between its retries, in milliseconds. Rebuilds are throttled in favour of reads. */
const rebuildDelay = 500;

/** The request number of a rebuild. It changes with the stripe, and is never positive, unlike a read's. */
const rebuildId = ({ disk: { generation = 0 } }: Cell): number => 0 - generation;

function scheduleRebuild(here: Here): void {
  if (here.settings.repair) here.setTimer("rebuild", rebuildDelay);
}

/** Marks the cell as running. After a restart, the coordinator resumes any rebuilds that are still due. */
function startCell(cell: Cell, here: Here): Cell {
  if (Object.values(cell.disk.volumes).some((blocks) => blocks.includes(null))) scheduleRebuild(here);
  return { ...cell, memory: true };
}

/** Asks the rebuilder for the first lost block, and schedules a retry in case the rebuild fails or is lost. */
function startRebuild(cell: Cell, here: Here): F4Node {
  for (const [volume, blocks] of Object.entries(cell.disk.volumes)) {
    const block = blocks.indexOf(null);
    if (block < 0) continue;
    const range = { block, from: 0, length: blockLength };
    here.resend(nodeIds.rebuilder, { type: "Decode", nth: rebuildId(cell), volume: volume as Volume, range });
    scheduleRebuild(here);
    why.startsRebuild(here);
    return cell;
  }
  return cell;
}

export function storeRebuiltBlock(cell: Cell, { nth, volume, block, bytes }: MessageOf<"Decoded">, here: Here): F4Node {
  if (nth !== rebuildId(cell)) return cell;
  const { volumes } = cell.disk;
  const blocks = volumes[volume]?.map((old, index) => (index === block ? (old ?? bytes) : old)) ?? [];
  const next: Cell = { ...cell, disk: { ...cell.disk, volumes: { ...volumes, [volume]: blocks } } };
  if (bytes === null) {
    why.postponesRebuild(here);
    return cell;
  }
  if (blocks.includes(null)) scheduleRebuild(here);
  else here.clearTimer("rebuild");
  why.storesRebuiltBlock(bytes === stripes(here)[volume][block], here);
  return next;
}

// §5.4: geo-replication by XOR.

function xorCell({ rules }: Pick<Config, "rules">): NodeId {
  if (rules.thirdDatacentre && !rules.apartFromBuddy) return nodeIds.b;
  // [thirdDatacentre] §5.4: the XOR of two volumes is stored in a third datacentre, X. Without the rule, it shares
  // datacentre A with one of them.
  return rules.thirdDatacentre ? nodeIds.x : nodeIds.a;
}

/** Returns the cell that stores a volume, and that cell's backoff node. */
export const volumeLocation = (
  volume: Volume,
  config: Pick<Config, "rules">,
): { readonly cell: NodeId; readonly backoff: NodeId } => {
  const cell = volume === "A" ? nodeIds.a : volume === "B" ? nodeIds.b : xorCell(config);
  return {
    cell,
    backoff: cell === nodeIds.a ? nodeIds.backoffA : cell === nodeIds.b ? nodeIds.backoffB : nodeIds.backoffX,
  };
};

export function mergeIntoXorVolume(cell: Cell, { blocks }: MessageOf<"Mirror">, here: Here): F4Node {
  const generation = here.settings.repair && { generation: (cell.disk.generation ?? 0) + 1 };
  const xor = cell.disk.volumes["A⊕B"]?.map((bytes, index) =>
    bytes === null ? null : xorHex(bytes, blocks[index] ?? ""),
  );
  here.send(nodeIds.haystack, { type: "Kept" });
  why.storesXor(here);
  return {
    ...cell,
    disk: { ...cell.disk, ...generation, volumes: { ...cell.disk.volumes, ...(xor && { "A⊕B": xor }) } },
  };
}

/** Abandons cell A and asks the XOR's cell, whose index also has the BLOB's location. */
function fallBackOnXor(
  router: Router,
  pendingRead: PendingRead,
  failure: "silent" | "undecodable",
  here: Here,
): F4Node {
  const at = xorCell(here);
  here.send(at, { type: "Locate", nth: router.disk.nth, blob: pendingRead.blob });
  here.setTimer("answer", timeouts.far);
  why.turnsToXor(failure, here);
  return { ...router, memory: { ...pendingRead, at, around: true } };
}

/** Starts recovering a range from its XOR and buddy blocks. */
function startXorRecovery(
  geo: GeoBackoffNode,
  { nth, range }: MessageOf<"Decode">,
  client: NodeId,
  here: Here,
): F4Node {
  const requestFrom = (volume: Volume) =>
    here.send(volumeLocation(volume, here).cell, { type: "Read", nth, volume, range });
  requestFrom("A⊕B");
  requestFrom("B");
  why.startsXor(here);
  return { ...geo, memory: { nth, client, range, wanted: range, xor: null, buddy: null, blocks: 0, moved: 0 } };
}

/** Handles one operand of the XOR, falling back on that datacentre's backoff node if the block is unreadable. */
function receiveOperand(geo: GeoBackoffNode, message: MessageOf<"Bytes" | "Decoded">, here: Here): F4Node {
  const before = geo.memory;
  const { nth, volume, bytes, block } = message;
  if (!before || before.nth !== nth) return geo;
  if (bytes === null && message.type === "Bytes") {
    here.send(volumeLocation(volume, here).backoff, { type: "Decode", nth, volume, range: before.range });
    why.decodesOperand(here);
    return geo;
  }
  const isDecoded = message.type === "Decoded";
  const blocks = isDecoded ? message.blocks : 1;
  const moved = isDecoded ? message.moved : before.range.length;
  const job: XorRecovery = {
    ...before,
    ...(volume === "B" ? { buddy: bytes } : { xor: bytes }),
    blocks: before.blocks + blocks,
    moved: before.moved + moved,
  };
  if (bytes !== null && (job.xor === null || job.buddy === null)) return { ...geo, memory: job };
  const result = job.xor !== null && job.buddy !== null ? xorHex(job.xor, job.buddy) : null;
  here.send(job.client, {
    type: "Decoded",
    nth,
    volume: "A⊕B",
    block,
    bytes: result,
    blocks: job.blocks,
    moved: job.moved,
  });
  why.finishesXor(job, result, here);
  return { ...geo, memory: null };
}

// §5.5: failure domains.

/** §5.5: each block of a stripe goes on a different rack, counted from 1. Without the rule, a rack holds two. */
export const rackOf = (block: number, { rules }: Pick<Config, "rules">): number =>
  (rules.distinctRacks ? block : Math.floor(block / 2)) + 1;

export const blocksOnRack = (rack: number, config: Config): readonly number[] =>
  Array.from({ length: config.settings.data + config.settings.parity }, (_, block) => block).filter(
    (block) => rackOf(block, config) === rack,
  );

/**
 * Returns the failures and repairs that a cell accepts. Without `anyBlock`, only the first and last readable blocks can
 * fail, which keeps a search small and still reaches any number of failures.
 */
export function enabledFailures(cell: Cell, config: Config): readonly Request[] {
  const volume = volumesOf(cell)[0];
  const readable =
    volume === undefined || failureCount(cell) >= config.settings.failures ? [] : readableBlocks(cell, volume);
  const blocks = readable.filter((_, at) => config.settings.anyBlock || at === 0 || at === readable.length - 1);
  return [
    ...blocks.flatMap((block) =>
      (["disk", "host", "rack"] as const).map((what) => ({ type: "fail", what, block }) as const),
    ),
    ...(cell.disk.away.length > 0 ? [{ type: "return" } as const] : []),
  ];
}

/** Free play lets the user take back a disk failure. The checker is never offered this. */
export const diskRepairs = ({ disk }: Cell): readonly Request[] =>
  (Object.values(disk.volumes)[0] ?? []).flatMap((bytes, block) => (bytes === null ? { type: "repair", block } : []));

function repairDisk(cell: Cell, block: number, config: Config): Cell {
  const originals = stripes(config);
  const volumes = Object.fromEntries(
    volumesOf(cell).map((volume) => [volume, cell.disk.volumes[volume]?.with(block, originals[volume][block] ?? null)]),
  );
  return { ...cell, disk: { ...cell.disk, volumes } };
}

const compareFailureDomains = (a: Cell["disk"]["away"][number], b: Cell["disk"]["away"][number]): number =>
  a.what.localeCompare(b.what) || a.place - b.place;

function failComponent(cell: Cell, what: FailureDomain, block: number, here: Here): F4Node {
  const { disk } = cell;
  const rack = rackOf(block, here);
  const withFailed = (kind: "host" | "rack", index: number, blocks: readonly number[]): Cell => ({
    ...cell,
    disk: { ...disk, away: [...disk.away, { what: kind, place: index, blocks }].toSorted(compareFailureDomains) },
  });
  switch (what) {
    case "host":
      why.losesHost(block, here);
      return withFailed("host", block + 1, [block]);
    case "rack":
      why.losesRack(rack, here);
      return withFailed("rack", rack, blocksOnRack(rack, here));
    case "disk": {
      const volumes = Object.fromEntries(
        Object.entries(disk.volumes).map(([volume, blocks]) => [
          volume,
          blocks.map((bytes, index) => (index === block ? null : bytes)),
        ]),
      );
      scheduleRebuild(here);
      why.losesDisk(block, here);
      return { ...cell, disk: { ...disk, volumes } };
    }
  }
}

// Each event goes to the handler for the node's role.

function initialCell(self: string, config: Config): Cell {
  const hasMigrated = config.settings.coming === 0;
  const { A, B, "A⊕B": both } = stripes(config);
  // Until volume A arrives, the XOR stripe is a plain copy of B.
  const xor = { "A⊕B": hasMigrated ? both : B };
  const volumes = {
    ...(self === nodeIds.a && hasMigrated && { A }),
    ...(self === nodeIds.b && { B }),
    ...(self === xorCell(config) && xor),
  };
  return { role: "cell", memory: false, disk: { volumes, away: [] } };
}

function initialKeys(self: NodeId, { nodes: keyStores, rules }: Config): KeyStore["disk"]["keys"] {
  const allKeys = Object.fromEntries(blobNames.map((blob) => [blob, encryptionKey(blob)]));
  // Every key store has a copy of all the keys, and they fail independently. Without the rule, only the first has them.
  const isFirstStore = self === keyStores[0];
  const hasCopy = rules.keysLikeData || isFirstStore;
  return hasCopy ? allKeys : {};
}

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
    default:
      return { role: "keys", memory: null, disk: { keys: initialKeys(self, config), lost: false }, wiped: [] };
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

function onRequest(state: F4Node, request: Request, here: Here): F4Node {
  if (state.role === "router") return handleRequest(state, request, here);
  if (state.role === "keys") return { ...state, disk: { keys: {}, lost: true } };
  if (state.role !== "cell") return state;
  if (request.type === "repair") return repairDisk(state, request.block, here);
  return request.type === "fail"
    ? failComponent(state, request.what, request.block, here)
    : { ...state, disk: { ...state.disk, away: [] } };
}

export const handlers = {
  init: initialState,
  volatile: ["memory"],
  onStart: (state, here) =>
    state.role === "cell" ? startCell(state, here) : state.role === "router" ? retryDeletion(state, here) : state,
  requests: (state, _, config) => requests(state, config),
  onRequest,
  onTimer: (state, timer, here) => {
    if (state.role === "router") return timer === "delete" ? retryDeletion(state, here) : onReadTimeout(state, here);
    return state.role === "cell" ? startRebuild(state, here) : state;
  },
  onMessage: {
    Locate: (state, message, from, here) => {
      // The Index API returns a BLOB's location, but not its bytes.
      if (state.role === "cell") here.send(from, { type: "At", nth: message.nth, range: blobRange(message.blob) });
      return state.role === "haystack" ? readFromHaystack(state, message, from, here) : state;
    },
    At: (state, message, from, here) => (state.role === "router" ? receiveLocation(state, message, from, here) : state),
    Read: (state, message, from, here) => (state.role === "cell" ? serveRead(state, message, from, here) : state),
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
