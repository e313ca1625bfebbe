// f4's invariants: what each of them says and marks when it is violated, and how a missing rule caused it.
import {
  type Counterexample,
  formatCount,
  type Invariant,
  joinList,
  listPhrase,
  type NodeId,
  nodeList,
  type Phrase,
  phrase,
  upperFirst,
  valueRef,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { blockId } from "./picture";
import { needsOtherCells } from "./read-activity";
import {
  blobsWithoutKeys,
  findExcessRead,
  findLostVolume,
  findUndecodableCell,
  isMigrated,
  viewsOf,
  withRole,
} from "./properties";
import {
  blobSize,
  blockName,
  blockSize,
  type Cell,
  type F4Types,
  failureCount,
  nodeIds,
  readableBlocks,
  routerIn,
  type Rules,
  volumesOf,
} from "./state";

type F4World = World<F4Types>;

const quoted = (all: readonly string[]): Phrase => listPhrase(all.map((blob) => phrase`“${valueRef(blob)}”`));
const cellsIn = ({
  states,
  down,
}: F4World): readonly { readonly id: NodeId; readonly up: boolean; readonly cell: Cell }[] =>
  Object.entries(states).flatMap(([id, state]) =>
    state.role === "cell" ? [{ id, up: !down.includes(id), cell: state }] : [],
  );

/** Names the failed components of a cell. */
function failedComponents({ disk: { away, volumes } }: Cell): readonly string[] {
  const disks = Object.values(volumes)[0]?.flatMap((bytes, block) => (bytes === null ? [block] : [])) ?? [];
  return [
    ...disks.map((block) => `the disk holding ${blockName(block)}`),
    ...away.map(({ what, place }) => (what === "rack" ? `rack ${place}` : `the host of block ${place}`)),
  ];
}

/** Returns the replicas of the key store that were lost while they held keys. */
const lostKeyStores = (states: F4World["states"]): readonly NodeId[] =>
  Object.entries(states).flatMap(([id, state]) => (state.role === "keys" && state.wiped.length > 0 ? id : []));

export const causes: Readonly<Record<Rules, (run: Counterexample<F4Types>) => Phrase>> = {
  distinctRacks: (last) => {
    const broken = cellsIn(last).find(({ cell }) =>
      cell.disk.away.some(({ what, blocks }) => what === "rack" && blocks.length > 1),
    );
    const rack = broken?.cell.disk.away.find(({ blocks }) => blocks.length > 1);
    const volume = broken && volumesOf(broken.cell)[0];
    if (!broken || !rack || !volume) return [];
    const all = broken.cell.disk.volumes[volume]?.length ?? 0;
    const left = readableBlocks(broken.cell, volume).length;
    // The state does not record how many blocks are needed, so take that from the explanation of the rack failure.
    const needed = last.missed.at(-1)?.reasons.at(-1)?.sentence ?? [];
    const size = all === 14 ? "" : " (f4 uses 14)";
    const failures = failureCount(broken.cell);
    return phrase`This stripe has ${valueRef(all)} blocks${size}, with ${valueRef(rack.blocks.length)} on a rack, so ${formatCount(failures, "failure")} cost ${valueRef(all - left)} of them and left only ${valueRef(left)}. ${needed}`;
  },
  anyTen: (last) => {
    const [broken] = cellsIn(last).filter(({ cell }) => failureCount(cell) > 0);
    const volume = broken && volumesOf(broken.cell)[0];
    if (!broken || !volume) return [];
    const left = readableBlocks(broken.cell, volume);
    const lost = broken.cell.disk.volumes[volume]?.findIndex((_, block) => !left.includes(block)) ?? -1;

    const all = broken.cell.disk.volumes[volume]?.length ?? 0;
    return phrase`This ${valueRef(all)}-block stripe should have survived the failure. But its parity is a plain copy of other data, so the remaining ${valueRef(left.length)} blocks say nothing about ${blockName(lost)}.`;
  },
  thirdDatacentre: (last) => {
    const lost = cellsIn(last).find(({ up, cell }) => !up && volumesOf(cell).length > 1);
    if (!lost) return [];
    return phrase`The XOR was in the same datacentre as volume ${valueRef("A")}, and both were lost when ${lost.id} failed. Volume ${valueRef("B")} alone cannot restore volume ${valueRef("A")}.`;
  },
  keysLikeData: (last) => {
    const copies = lostKeyStores(last.states);
    const unreadable = blobsWithoutKeys(viewsOf(last.states));
    return copies.length === 1
      ? phrase`${nodeList(copies)} held the only replica of the keys. Every byte of ${quoted(unreadable)} is still on disk, but can no longer be decrypted.`
      : [];
  },
  onlyTheBytes: (last) => {
    const found = findExcessRead(viewsOf(last.states));
    const read = last.steps.findLast((step) => step.request?.type === "read")?.request;
    if (!found || read?.type !== "read") return [];
    return phrase`The disk holding “${valueRef(read.blob)}” had failed, so ${found.self} had to decode the photo. It requested whole ${valueRef(blockSize)} blocks where ${valueRef(blobSize)} of each would have been enough.`;
  },
  everyCopy: (last) => {
    const [deleted] = last.missed;
    const blob = routerIn(last)?.disk.last?.blob;
    const others = Object.entries(last.states).flatMap(([id, state]) =>
      state.role === "keys" && blob !== undefined && blob in state.disk.keys ? [id] : [],
    );
    if (blob === undefined || !deleted?.envelope || others.length === 0) return [];
    return phrase`${deleted.envelope.from} destroyed its replica of the key, and f4 reported “${valueRef(blob)}” as deleted. But ${nodeList(others)} still had the key, so the next read could decrypt the photo.`;
  },
};

function reportUndecodableCell(run: Violation<F4Types>): ViolationReport | undefined {
  const found = findUndecodableCell(viewsOf(run.states), run);
  const state = found && run.stateOf(found.self);
  if (!found || state?.role !== "cell") return undefined;
  const { self, there } = found;
  const { data, parity } = run.settings;
  const [left = []] = Object.values(there);
  const lost = Array.from({ length: data + parity }, (_, block) =>
    left.includes(block) ? [] : blockId(self, block),
  ).flat();
  const hasDecoder = run.rules.anyTen && self === nodeIds.a && !needsOtherCells(run.states);
  return {
    sentence: phrase`${upperFirst(joinList(failedComponents(state)))} failed, and ${self} cannot reconstruct its data from the remaining blocks.`,
    callout: run.rules.anyTen
      ? { title: "Too few blocks are left", text: "Blocks that share a rack fail together." }
      : { title: "The lost block cannot be rebuilt", text: "Its parity blocks only copy other data." },
    on: hasDecoder ? [nodeIds.backoffA, ...lost] : lost,
  };
}

type Predicate = Invariant<F4Types>["holds"];

/** With more failures than f4 tolerates, a claim is no longer checked, unless fewer of them already refute it. */
const withinTolerance = (isTolerated: Predicate, holds: Predicate): Pick<Invariant<F4Types>, "applies" | "holds"> => ({
  applies: (views, run) => isTolerated(views, run) || !holds(views, run),
  holds,
});

const hasFewFailures: Predicate = (views, { settings }) =>
  withRole(views, "cell").every(({ failures }) => failures <= settings.parity);

export const invariants: Readonly<Record<string, Invariant<F4Types>>> = {
  right: {
    title: "Integrity: a successful read returns exactly what was written",
    exercised: ({ operations }) => operations > 0,
    holds: (views) => withRole(views, "router").every(({ right }) => right),
    violated: (_, run) => {
      const { blob = "", text } = routerIn(run)?.disk.last ?? {};
      return {
        sentence: phrase`A user requested “${valueRef(blob)}” and got “${valueRef(text ?? "")}”.`,
        callout: { title: "The read returns the wrong bytes" },
        on: ["photo"],
      };
    },
  },
  local: {
    title: "A datacentre survives as many failures as a stripe has parity blocks",
    exercised: ({ failures }) => failures > 0,
    ...withinTolerance(hasFewFailures, (views, run) => !findUndecodableCell(views, run)),
    exemption: "A cell had more failures than a stripe has parity blocks.",
    violated: (_, run) => reportUndecodableCell(run),
  },
  remote: {
    title: "Both volumes survive the crash of one datacentre",
    ...withinTolerance(
      (views, run) =>
        hasFewFailures(views, run) &&
        withRole(views, "cell").filter(({ self }) => run.down.includes(self)).length <= 1 &&
        // Until the migration ends, volume A depends on Haystack, whose own replication is not simulated.
        (isMigrated(views) || !run.down.includes(nodeIds.haystack)),
      (views, run) => !findLostVolume(views, run, run.down),
    ),
    exemption:
      "Two datacentres were down, a cell had too many failures, or Haystack failed before the migration ended.",
    violated: (_, run) => {
      const lost = findLostVolume(viewsOf(run.states), run, run.down);
      if (!lost) return undefined;
      const { cell, volume, hasVolume, hasXor } = lost;
      return {
        sentence: phrase`${cell} failed, and volume ${valueRef(volume)} can no longer be read anywhere.`,
        callout: hasVolume
          ? {
              title: `${volume === "A" ? "The photo" : "Volume B"} is lost with its datacentre`,
              text: hasXor ? "The XOR was stored in the same one." : "The other two cannot restore it.",
            }
          : { title: `Volume ${volume} is lost`, text: "Its own datacentre has too few blocks left." },
        on: [cell],
      };
    },
  },
  keys: {
    title: "The keys survive if one replica is wiped",
    exercised: ({ failures }) => failures > 0,
    ...withinTolerance(
      (views) => withRole(views, "keys").filter(({ wiped }) => wiped.length > 0).length <= 1,
      (views) => blobsWithoutKeys(views).length === 0,
    ),
    exemption: "More than one replica of the key store was wiped.",
    violated: (_, { states }) => ({
      sentence: phrase`${nodeList(lostKeyStores(states))} lost its keys, so ${quoted(blobsWithoutKeys(viewsOf(states)))} can never be read again.`,
      callout: { title: "The only copy of the keys is lost", text: "The blocks are intact, but cannot be decrypted." },
      on: lostKeyStores(states),
    }),
  },
  lean: {
    title: "Recovering a photo reads only its own bytes from each block",
    exercised: ({ failures, operations }) => failures > 0 && operations > 0,
    holds: (views) => !findExcessRead(views),
    violated: (_, { states }) => {
      const { self = "" } = findExcessRead(viewsOf(states)) ?? {};
      return {
        sentence: phrase`${self} reads ${valueRef(blockSize)} of each block to recover a photo of ${valueRef(blobSize)}.`,
        callout: { title: "The decoder reads whole blocks", text: `The photo needs only ${blobSize} of each.` },
        on: [self],
      };
    },
  },
  deleted: {
    title: "No read returns a photo that has been deleted",
    exercised: ({ operations }) => operations > 1,
    holds: (views) => withRole(views, "router").every(({ deletions }) => deletions.read === null),
    violated: (_, run) => ({
      sentence: phrase`A user read “${valueRef(routerIn(run)?.deletions.read ?? "")}” after it had been deleted.`,
      callout: { title: "A deleted photo was read", text: "One replica of its key survived." },
      on: ["photo"],
    }),
  },
};
