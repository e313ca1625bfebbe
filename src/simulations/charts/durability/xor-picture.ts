// Two photos and their XOR, each in a datacentre that the reader can fail. A lost one is recomputed from the other two.
import { moonPhoto, strangersPhoto } from "../../protocols/f4/photos";
import { xor } from "../../protocols/f4/reed-solomon";
import * as kit from "../chart-kit";
import { isToggled } from "./block-button";
import type { Settings } from "./model";
import { drawPrint, printRatio } from "./photo-print";

/** A move is the index of a site, and fails or restores it. */
const sites = [
  { letter: "A", holds: "your moon", hue: "blue", column: 0 },
  { letter: "B", holds: "its buddy", hue: "orange", column: 2 },
  { letter: "X", holds: "their XOR", hue: "teal", column: 1 },
] as const;

/** The pixel whose bits are shown. It lies on the moon, and on the balloon. */
const pixel = { x: 0.6, y: 0.25, offset: 45 * 220 + 132 };
const bitCount = 8;

interface Block {
  readonly isLost: boolean;
  /** What is stored or, if that is lost, what the other two sites give. Undefined if one of them is lost too. */
  readonly bytes: Uint8Array | undefined;
}

type Blocks = readonly Block[];

function compute(moves: string): Blocks {
  const written = [moonPhoto(), strangersPhoto(0), xor(moonPhoto(), strangersPhoto(0))];
  const stored = written.map((bytes, at) => (isToggled(moves, String(at)) ? undefined : bytes));
  const survivors = stored.filter((bytes) => bytes !== undefined);
  const rebuilt = survivors.length === 2 ? survivors.reduce(xor) : undefined;
  return stored.map((bytes) => ({ isLost: bytes === undefined, bytes: bytes ?? rebuilt }));
}

export const survivesAnyOne = (): boolean =>
  compute("").every(({ bytes }, site) => compute(String(site))[site]?.bytes?.join() === bytes?.join());

const bitsOf = ({ bytes }: Block): string | undefined => bytes?.[pixel.offset]?.toString(2).padStart(bitCount, "0");

/** Returns the site whose block is wanted: the first that is lost, or else the moon's. */
const wantedSite = (blocks: Blocks): number =>
  Math.max(
    blocks.findIndex(({ isLost }) => isLost),
    0,
  );

const headerHeight = 36;
const buttonHeight = 26;

function drawSite(at: number, { isLost, bytes }: Block, print: kit.Box, size: number): kit.Marks {
  const { letter, holds, hue } = sites[at] ?? sites[0];
  const x = print.x + print.width / 2;
  const button = { x: x - 42, y: print.y + print.height + 6, width: 84, height: buttonHeight };
  const label = `${isLost ? "Restore" : "Fail"} ${letter}`;
  const spot = { x: print.x + print.width * pixel.x, y: print.y + print.height * pixel.y };
  const whole = { ...print, height: print.height + 6 + buttonHeight };
  return [
    kit.text({ x, y: print.y - 28 }, `Datacentre ${letter}`, { size, bold: true, colour: hue, align: "middle" }),
    kit.text({ x, y: print.y - 11 }, isLost ? "has failed" : holds, {
      size,
      colour: isLost ? "red" : "ink",
      align: "middle",
    }),
    drawPrint(isLost ? undefined : bytes, print),
    !isLost && [
      kit.circle(spot, 5, { stroke: "#000000", weight: 4 }),
      kit.circle(spot, 5, { stroke: "#ffffff", weight: 2 }),
    ],
    kit.rect(button, { fill: "paper", stroke: hue, weight: 1.5, radius: buttonHeight / 2 }),
    kit.text({ x, y: button.y + buttonHeight / 2 }, label, { size: 13, bold: true, colour: hue, align: "middle" }),
    kit.target(`fail ${at}`, whole, `${isLost ? "Restore" : "Fail"} Datacentre ${letter}`, String(at)),
  ];
}

/** Writes the ringed pixel's byte at each site as a sum, whose last line is the one that is computed. */
function drawBits(blocks: Blocks, box: kit.Box, size: number): kit.Marks {
  const result = blocks.some(({ isLost }) => isLost) ? wantedSite(blocks) : sites.length - 1;
  const order = [...[...sites.keys()].filter((at) => at !== result), result];
  const indent = size * 3.9;
  const step = Math.min((box.width - indent) / bitCount, (box.height - 30) / 3.4, 32);
  const top = box.y + (box.height - 30 - step * 3.4) / 2;
  const rowTop = (row: number): number => top + 26 + step * (row + (row === 2 ? 0.4 : 0));
  const ruleY = rowTop(2) - step * 0.2 - 1.5;
  return [
    kit.text({ x: box.x, y: top + 10 }, "The ringed pixel, bit by bit", { size, colour: "muted" }),
    kit.line({ x: box.x, y: ruleY }, { x: box.x + indent + step * bitCount - 3, y: ruleY }, { stroke: "ink" }),
    order.map((at, row) => {
      const { letter, hue } = sites[at] ?? sites[0];
      const block = blocks[at];
      const bits = block && bitsOf(block);
      const colour = bits ? hue : "red";
      const side = step - 3;
      const y = rowTop(row);
      const name = `${["", "XOR ", "= "][row]}${letter}`;
      return [
        kit.text({ x: box.x + indent - 6, y: y + side / 2 }, name, { size, bold: true, colour: hue, align: "end" }),
        Array.from(bits ?? "?".repeat(bitCount), (bit, nth) => {
          const x = box.x + indent + nth * step;
          const style = { fill: kit.pale(colour, bit === "1" ? 0.35 : 0.04), stroke: colour, radius: 3 } as const;
          return [
            kit.rect({ x, y, width: side, height: side }, { ...style, dash: block?.isLost ? [3, 2] : undefined }),
            kit.text({ x: x + side / 2, y: y + side / 2 }, bit, { size, bold: true, align: "middle" }),
          ];
        }),
      ];
    }),
  ];
}

function captionOf(blocks: Blocks): string {
  const site = wantedSite(blocks);
  const others = sites.filter((_, at) => at !== site).map(({ letter }) => letter);
  if (!blocks[site]?.bytes) return `${sites[site]?.letter}’s block is lost for good`;
  return blocks[site].isLost ? `Every pixel of ${others.join(" XOR ")}` : "Your moon, read from A";
}

/** Draws what a read returns. A rebuilt photo emerges row by row from one of its operands. */
function drawResult(blocks: Blocks, print: kit.Box, size: number, progress: number): kit.Marks {
  const { bytes, isLost } = blocks[wantedSite(blocks)] ?? {};
  const operand = blocks.findLast((block) => !block.isLost)?.bytes;
  const done = kit.phase(progress, 0.2, 1) * print.height;
  const remainder = { ...print, y: print.y + done, height: print.height - done };
  const at = { x: print.x + print.width / 2, y: print.y - 12 };
  return [
    kit.text(at, captionOf(blocks), { size, bold: true, colour: bytes ? "bright" : "red", align: "middle" }),
    drawPrint(bytes, print),
    isLost && bytes && progress < 1 && kit.group(drawPrint(operand, print), { clip: remainder }),
  ];
}

function draw(blocks: Blocks, view: kit.ChartView): kit.Marks {
  const { small } = kit.fontSizes(view);
  const gap = 10;
  const chrome = headerHeight + 6 + buttonHeight + 34;
  const pitch = Math.min((view.width + gap) / sites.length, 220);
  const left = (view.width + gap - pitch * sites.length) / 2;
  const height = Math.min((pitch - gap) / printRatio, (view.height - chrome) * 0.46);
  const width = height * printRatio;
  const across = pitch * sites.length - gap;
  const resultHeight = Math.min(view.height - chrome - height - 2, (across * 0.44) / printRatio);
  const top = (view.height - chrome - height - resultHeight) / 2;
  const resultWidth = resultHeight * printRatio;
  const column = Math.max(resultWidth, 11.5 * small);
  const result = {
    x: left + across - (column + resultWidth) / 2,
    y: top + chrome + height,
    width: resultWidth,
    height: resultHeight,
  };
  return [
    blocks.map((block, at) =>
      drawSite(
        at,
        block,
        {
          x: left + (sites[at]?.column ?? 0) * pitch + (pitch - gap - width) / 2,
          y: top + headerHeight,
          width,
          height,
        },
        small,
      ),
    ),
    drawBits(blocks, { x: left, y: result.y - 20, width: across - column - gap, height: resultHeight + 20 }, small),
    drawResult(blocks, result, small, view.progress),
  ];
}

function headline(blocks: Blocks): kit.Headline {
  const [lost, other] = sites.filter((_, at) => blocks[at]?.isLost);
  if (!lost) return kit.rich`X holds a 1 wherever the two photos’ bits differ. On its own, that is noise.`;
  if (other) return kit.rich`One XOR covers one loss. ${kit.red("Two are too many")}.`;
  return kit.rich`${lost.letter} is gone, but the other two give back ${kit.strong(lost.holds)}, byte for byte.`;
}

function stateOf({ isLost, bytes }: Block): string {
  if (!isLost) return "stored";
  return bytes ? "lost, and rebuilt from the other two" : "lost for good";
}

export const xorPicture = kit.definePicture<Settings, Blocks>({
  ignoresSettings: true,
  motion: { change: 1800 },
  compute: (_, __, { text: moves }) => compute(moves),
  // Every move is optional, so the picture is finished from the start.
  next: () => undefined,
  isUnscripted: true,
  headline,
  draw,
  describe: (blocks) =>
    [
      "Datacentre A holds a photo of the moon, B one of a balloon, and X their XOR, which looks like noise.",
      ...blocks.map((block, at) => `The block in ${sites[at]?.letter} is ${stateOf(block)}.`),
    ].join(" "),
  table: (blocks) => ({
    columns: ["Datacentre", "Bits of one pixel", "State"],
    rows: blocks.map((block, at) => [`Datacentre ${sites[at]?.letter}`, bitsOf(block) ?? "unknown", stateOf(block)]),
  }),
});
