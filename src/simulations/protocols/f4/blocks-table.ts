// The exhibit that lists every block's bytes.
import type { Table, TableCell, World } from "../lab-kit";
import { blockBytes, type F4Types, nodeIds, volumesOf } from "./state";

/** Tabulates every block's bytes, marking those that are lost or unavailable. */
export function blocksTable({ stateOf, down }: World<F4Types>): Table {
  const cells = [nodeIds.a, nodeIds.x, nodeIds.b].flatMap((id) => {
    const cell = stateOf(id);
    return cell.role === "cell" ? [{ id, up: !down.includes(id), cell }] : [];
  });
  const columns = cells.flatMap(({ id, up, cell }) => volumesOf(cell).map((volume) => ({ id, up, cell, volume })));
  const count = Math.max(0, ...columns.map(({ cell, volume }) => cell.disk.volumes[volume]?.length ?? 0));
  return {
    title: "Blocks",
    says: "The bytes of every block, in hexadecimal. Volume A is in one datacentre and its buddy, B, in another; their XOR is normally in a third.",
    columns: ["", ...columns.map(({ id, volume }) => `${volume} (${id})`)],
    rows: Array.from({ length: count }, (_, block) => [
      String(block + 1),
      ...columns.map(({ up, cell, volume }): TableCell => {
        const bytes = cell.disk.volumes[volume]?.[block];
        if (bytes === null || bytes === undefined) return { text: "lost", mark: "bad", says: "disk failed" };
        return up && blockBytes(cell, volume, block) !== null
          ? bytes
          : { text: bytes, mark: "faint", says: "unavailable" };
      }),
    ]),
  };
}
