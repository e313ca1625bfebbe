// Two blocks whose bits the reader flips, and their XOR. A datacentre that fails is recomputed from the other two.
import * as kit from "../chart-kit";
import { drawBlockButton, isToggled } from "./block-button";
import type { Settings } from "./model";

/** A site's digit fails or restores it, and the nth of its `letters` flips its nth bit. */
const sites = [
  { name: "Datacentre A", holds: "Your block", hue: "blue", letters: "abcd" },
  { name: "Datacentre B", holds: "Its buddy", hue: "orange", letters: "ABCD" },
  { name: "Datacentre X", holds: "Their XOR", hue: "teal", letters: "" },
] as const;
const bitCount = 4;

interface Block {
  readonly isLost: boolean;
  /** What is stored or, if that is lost, what the other two sites give. Null if one of them is lost too. */
  readonly bits: string | null;
}

function compute(moves: string): readonly Block[] {
  const flipped = (initial: number, letters: string): number =>
    letters
      .split("")
      .reduce((bits, move, at) => (isToggled(moves, move) ? bits ^ (1 << (bitCount - 1 - at)) : bits), initial);
  const own = flipped(0b1100, sites[0].letters);
  const buddy = flipped(0b1010, sites[1].letters);
  const stored = [own, buddy, own ^ buddy].map((bits, at) => (isToggled(moves, String(at)) ? undefined : bits));
  const survivors = stored.filter((bits) => bits !== undefined);
  const rebuilt = survivors.length === 2 ? survivors.reduce((one, other) => one ^ other) : undefined;
  return stored.map((bits) => ({
    isLost: bits === undefined,
    bits: (bits ?? rebuilt)?.toString(2).padStart(bitCount, "0") ?? null,
  }));
}

export const survivesAnyOne = (): boolean =>
  compute("").every(({ bits }, site) => compute(String(site))[site]?.bits === bits);

function draw(blocks: readonly Block[], { width, height }: kit.ChartView): kit.Marks {
  const pitch = height / sites.length;
  const step = Math.min((width - 126) / bitCount, pitch - 40, 84);
  const left = Math.max((width - 124 - bitCount * step) / 2, 1);
  return sites.map((site, at) => {
    const { isLost = true, bits = null } = blocks[at] ?? {};
    const { name, holds, hue, letters } = site;
    const x = left + 124;
    const y = at * pitch + (pitch - step) / 2 + 16;
    const side = step - 8;
    const state = bits === null ? ", lost" : isLost ? ", rebuilt" : letters ? "" : ": 1 if they differ";
    const cells = Array.from({ length: bitCount }, (_, nth) => {
      const box = { x: x + nth * step, y, width: side, height: side };
      const bit = bits?.charAt(nth) ?? "?";
      const colour = bits === null ? "red" : hue;
      return [
        kit.rect(box, {
          fill: kit.pale(colour, bit === "1" ? 0.35 : 0.05),
          stroke: colour,
          weight: 2,
          radius: 6,
          dash: isLost ? [5, 4] : undefined,
        }),
        kit.text({ x: box.x + side / 2, y: y + side / 2 }, bit, {
          size: 26,
          bold: true,
          colour: "bright",
          align: "middle",
        }),
        !isLost &&
          letters !== "" &&
          kit.target(`bit ${letters.charAt(nth)}`, box, `Flip bit ${nth + 1} in ${name}`, letters.charAt(nth)),
      ];
    });
    return [
      drawBlockButton({ ...site, isLost, move: String(at) }, { x: left, y: y + side / 2 - 24, width: 110, height: 48 }),
      kit.text({ x, y: y - 14 }, `${holds}${state}`, { size: 14, bold: true, colour: hue }),
      cells,
    ];
  });
}

function headline(blocks: readonly Block[]): kit.Headline {
  const [lost, other] = blocks.filter(({ isLost }) => isLost);
  if (!lost) return kit.rich`Click a bit in A or B to flip it. Then fail a datacentre.`;
  if (other) return kit.rich`One XOR covers one loss. ${kit.red("Two are too many")}.`;
  const operands = blocks.filter(({ isLost }) => !isLost).map(({ bits }) => bits);
  return kit.rich`${operands.join(" XOR ")} is ${kit.blue(lost.bits ?? "")}, which is exactly what was lost.`;
}

const tableRows = (blocks: readonly Block[]): readonly (readonly [string, string, string])[] =>
  sites.map(({ name }, at) => [name, blocks[at]?.bits ?? "unknown", blocks[at]?.isLost ? "lost" : "stored"]);

export const xorPicture = kit.definePicture<Settings, readonly Block[]>({
  ignoresSettings: true,
  compute: (_, __, { text: moves }) => compute(moves),
  // Every move is optional, so the picture is finished from the start.
  next: () => undefined,
  headline,
  draw,
  describe: (blocks) =>
    tableRows(blocks)
      .map(([name, bits, state]) => `${name}: ${bits} (${state}).`)
      .join(" "),
  table: (blocks) => ({ columns: ["Datacentre", "Bits", "State"], rows: tableRows(blocks) }),
});
