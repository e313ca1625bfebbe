// Explains the causes of f4's violations.
import {
  type Counterexample,
  formatCount,
  listPhrase,
  type NodeId,
  nodeList,
  nodeRef,
  phrase,
  type Phrase,
  valueRef,
  type World,
} from "../lab-kit";
import { failureCount, readableBlocks, volumesOf } from "./cell";
import { blobsWithoutKeys, findExcessRead, viewsOf } from "./properties";
import { type Cell, type F4Types, routerIn } from "./state";
import { blobLength, blockName, type Rules } from "./volume";

type F4World = World<F4Types>;

export const quoted = (all: readonly string[]): Phrase => listPhrase(all.map((blob) => phrase`“${valueRef(blob)}”`));
const cellsIn = ({
  states,
  down,
}: F4World): readonly { readonly id: NodeId; readonly up: boolean; readonly cell: Cell }[] =>
  Object.entries(states).flatMap(([id, state]) =>
    state.role === "cell" ? [{ id, up: !down.includes(id), cell: state }] : [],
  );

/** Names the failed components of a cell. */
export function failedComponents({ disk: { away, volumes } }: Cell): readonly string[] {
  const disks = Object.values(volumes)[0]?.flatMap((bytes, block) => (bytes === null ? [block] : [])) ?? [];
  return [
    ...disks.map((block) => `the disk holding ${blockName(block)}`),
    ...away.map(({ what, place }) => (what === "rack" ? `rack ${place}` : `the host of block ${place}`)),
  ];
}

/** Returns the replicas of the key store that were lost while they held keys. */
export const lostKeyStores = (states: F4World["states"]): readonly NodeId[] =>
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
    return phrase`The XOR was in the same datacentre as volume ${valueRef("A")}, and both were lost when ${nodeRef(lost.id)} failed. Volume ${valueRef("B")} alone cannot restore volume ${valueRef("A")}.`;
  },
  keysLikeData: (last) => {
    const [copies, unreadable] = [lostKeyStores(last.states), blobsWithoutKeys(viewsOf(last.states))];
    return copies.length === 1
      ? phrase`${nodeList(copies)} held the only replica of the keys. Every byte of ${quoted(unreadable)} is still on disk, but can no longer be decrypted.`
      : [];
  },
  onlyTheBytes: (last) => {
    const found = findExcessRead(viewsOf(last.states));
    const read = last.steps.findLast((step) => step.request?.type === "read")?.request;
    if (!found || read?.type !== "read") return [];
    return phrase`The disk holding “${valueRef(read.blob)}” had failed, so ${nodeRef(found.self)} had to decode the photo. It requested whole ${valueRef(found.excess)}-byte blocks where ${valueRef(blobLength)} bytes of each would have been enough.`;
  },
  everyCopy: (last) => {
    const [deleted] = last.missed;
    const blob = routerIn(last)?.disk.last?.blob;
    const others = Object.entries(last.states).flatMap(([id, state]) =>
      state.role === "keys" && blob !== undefined && blob in state.disk.keys ? [id] : [],
    );
    if (blob === undefined || !deleted?.envelope || others.length === 0) return [];
    return phrase`${nodeRef(deleted.envelope.from)} destroyed its replica of the key, and f4 reported “${valueRef(blob)}” as deleted. But ${nodeList(others)} still had the key, so the next read could decrypt the photo.`;
  },
};
