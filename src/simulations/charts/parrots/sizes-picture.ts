// Parrots with longer and longer memories finish the same sentence, beside their scores on unseen text.
import * as kit from "../chart-kit";
import { birdRatio, drawBird } from "./bird";
import { builtInModels } from "./measures";
import type { Settings } from "./settings";
import { sentenceOf, stitch } from "./stitching";

interface Parrot {
  readonly order: number;
  readonly perplexity: number;
  readonly sentence: string;
}

const shownOrders = [1, 2, 4, 7];
const start = ["nobody", "may"];

const memoryOf = ({ order }: Parrot): string => (order === 1 ? "single words" : `runs of ${kit.spellNumber(order)}`);
const scoreOf = ({ perplexity }: Parrot): string => perplexity.toFixed(perplexity < 100 ? 1 : 0);
const bestOf = (parrots: readonly Parrot[]): Parrot =>
  parrots.reduce((best, parrot) => (parrot.perplexity < best.perplexity ? parrot : best));

function draw(parrots: readonly Parrot[], view: kit.ChartView): kit.Marks {
  const { small, large } = kit.fontSizes(view);
  const pitch = Math.min(view.height / parrots.length, 140);
  const tallest = Math.min(pitch - 12, view.width / 6);
  const left = tallest * birdRatio + 10;
  const width = view.width - left - 1;
  return parrots.map((parrot, row) => {
    const { title, speech } = kit.board.bands(
      { x: left, y: row * pitch, width, height: pitch - 10 },
      { title: 1, speech: 2.6 },
    );
    const isBest = parrot === bestOf(parrots);
    const hue = isBest ? "blue" : "grey";
    const heading = { size: small, bold: true, colour: isBest ? "blue" : "ink" } as const;
    const y = title.y + title.height / 2;
    const tall = (tallest * (row + 2)) / (parrots.length + 1);
    const words = kit.paragraph({ x: left + 10, y: large * 0.65 }, parrot.sentence, width - 20, {
      size: large,
      face: "serif",
    });
    return [
      drawBird({ x: (tallest - tall) * birdRatio, y: speech.y + speech.height }, tall).marks,
      kit.text({ x: left, y }, `Counts ${memoryOf(parrot)}`, heading),
      kit.text({ x: left + width, y }, `surprise: ${scoreOf(parrot)}`, { ...heading, align: "end" }),
      kit.rect(speech, { fill: kit.pale(hue, 0.12), stroke: hue, radius: 10 }),
      kit.group(words.marks, { y: speech.y + (speech.height - words.height) / 2 }),
    ];
  });
}

export const sizesPicture = kit.definePicture<Settings, readonly Parrot[]>({
  isFluid: true,
  compute: (settings, seed) =>
    shownOrders.map((order) => ({
      order,
      perplexity: Math.exp(builtInModels.loss({ ...settings, order })),
      sentence: sentenceOf(stitch(builtInModels, { ...settings, order }, seed + order, start)),
    })),
  headline: (parrots) =>
    kit.rich`Of these parrots, the one that counts ${kit.blue(memoryOf(bestOf(parrots)))} is least surprised by new text.`,
  draw,
  describe: (parrots) =>
    parrots
      .map((one) => `With ${memoryOf(one)}, the parrot scores ${scoreOf(one)} and says “${one.sentence}”`)
      .join(" "),
  table: (parrots) => ({
    columns: ["Counts", "Perplexity on new text", "Says"],
    rows: parrots.map((parrot) => [memoryOf(parrot), scoreOf(parrot), parrot.sentence]),
  }),
});
