// The paper's four claims side by side, each with the picture that illustrated it.
import * as kit from "../chart-kit";
import { drawBird } from "./bird";
import { personYears } from "./emissions-picture";
import { drawPages, filterPages, type Shelf } from "./filtered-picture";
import { builtInModels, renumber } from "./measures";
import { hueOf } from "./page-sources";
import type { Settings } from "./settings";
import { builtInStarts } from "./stitched-picture";
import { joinWords, sentenceOf, stitch, type TracedScrap } from "./stitching";

interface Argument {
  readonly shelves: readonly Shelf[];
  readonly scraps: readonly TracedScrap[];
  /** Some words of the parrot's sentence, each with the number that can replace it. */
  readonly numbers: readonly (readonly [word: string, number: number])[];
}

function compute(settings: Settings): Argument {
  const [{ words, seed }] = builtInStarts;
  const scraps = stitch(builtInModels, settings, seed, words);
  const { corpus } = builtInModels;
  const sample = scraps.flatMap((scrap) => scrap.words).slice(2, 6);
  return {
    shelves: filterPages(settings, "love").shelves,
    scraps,
    numbers: sample.map((word) => [word, renumber(corpus.vocabulary.words.indexOf(word), corpus)]),
  };
}

/** Draws one small figure for each person whose yearly emissions add up to one training run's. */
function drawCrowd(_: Argument, box: kit.Box): kit.Marks {
  const bird = drawBird({ x: box.x, y: box.y + box.height }, Math.min(box.height, box.width * 0.4));
  const columns = 11;
  const rows = Math.ceil(personYears / columns);
  const across = (box.width - bird.width - 8) / columns;
  const down = box.height / rows;
  const scale = Math.min(across, down) / 11;
  return [
    bird.marks,
    Array.from({ length: personYears }, (__, nth) =>
      kit.path("M0-5a2.2 2.2 0 1 0 .01 0zM-4 5a4 5 0 0 1 8 0z", {
        fill: "ink",
        x: box.x + bird.width + 8 + across * ((nth % columns) + 0.5),
        y: box.y + down * (Math.floor(nth / columns) + 0.5),
        scale,
      }),
    ),
  ];
}

function drawShelves({ shelves }: Argument, box: kit.Box): kit.Marks {
  const pitch = box.height / shelves.length;
  return shelves.map((shelf, at) => drawPages(shelf, { ...box, y: box.y + at * pitch, height: pitch - 4 }));
}

function drawNumbers({ numbers }: Argument, box: kit.Box, size: number): kit.Marks {
  const pitch = box.width / numbers.length;
  const middle = box.y + box.height / 2;
  return numbers.map(([word, number], at) => {
    const x = box.x + pitch * (at + 0.5);
    const tile = { x: x - pitch / 2 + 2, y: middle + 6, width: pitch - 4, height: size * 2 };
    return [
      kit.text({ x, y: middle - size * 1.5 }, word, { size: size + 2, face: "serif", align: "middle" }),
      kit.path("M0-4v8m-3-3l3 3 3-3", { stroke: "muted", weight: 1.5, x, y: middle - 3 }),
      kit.rect(tile, { fill: kit.pale("blue", 0.18), stroke: "blue", radius: 4 }),
      kit.text({ x, y: tile.y + size }, String(number), { size: size + 1, bold: true, align: "middle" }),
    ];
  });
}

function drawScraps({ scraps }: Argument, box: kit.Box, size: number): kit.Marks {
  const pitch = Math.min(box.height / scraps.length, size * 2.6);
  const font = { size: size + (box.width > 200 ? 4 : 0), face: "serif" } as const;
  return scraps.map((scrap, at) => {
    const words = kit.truncateText(joinWords(scrap.words), box.width - 8, font);
    const width = kit.measureText(words, font) + 8;
    const x = box.x + ((box.width - width) * at) / Math.max(scraps.length - 1, 1);
    const y = box.y + (box.height - pitch * scraps.length) / 2 + at * pitch;
    return [
      kit.rect(
        { x, y, width, height: pitch - 4 },
        { fill: kit.pale(hueOf(scrap), 0.25), stroke: hueOf(scrap), radius: 4 },
      ),
      kit.text({ x: x + 4, y: y + pitch / 2 - 2 }, words, { ...font, colour: "bright" }),
    ];
  });
}

const claims = [
  { title: "1. Others pay", draw: drawCrowd, note: "The costs fall on those who gain least." },
  { title: "2. Voices go missing", draw: drawShelves, note: "Web text and its filters leave some people out." },
  { title: "3. Text is only form", draw: drawNumbers, note: "A model sees symbols, not their meanings." },
  { title: "4. We add meaning", draw: drawScraps, note: "Readers see intent where there is none." },
] as const;

function draw(data: Argument, view: kit.ChartView): kit.Marks {
  const { small, large } = kit.fontSizes(view);
  const gap = 10;
  const padding = 9;
  const width = (view.width - gap - 2) / 2;
  const height = Math.min((view.height - gap - 2) / 2, width);
  const top = (view.height - 2 * height - gap) / 2;
  return claims.map((claim, at) => {
    const card = { x: 1 + (at % 2) * (width + gap), y: top + Math.floor(at / 2) * (height + gap), width, height };
    const inner = { x: card.x + padding, width: width - 2 * padding };
    const y = card.y + large + 2 * padding;
    const noteY = card.y + height - small * 2.4;
    return [
      kit.rect(card, { fill: kit.pale("ink", 0.03), stroke: kit.pale("ink", 0.3), radius: 8 }),
      kit.text({ x: inner.x, y: card.y + padding + large / 2 }, claim.title, {
        size: large,
        bold: true,
        colour: "bright",
      }),
      claim.draw(data, { ...inner, y, height: noteY - small - y }, small),
      kit.paragraph({ x: inner.x, y: noteY }, claim.note, inner.width, { size: small }).marks,
    ];
  });
}

export const argumentPicture = kit.definePicture<Settings, Argument>({
  ignoresSettings: true,
  compute,
  headline: () => kit.rich`You can accept any one of the four and doubt the others.`,
  draw,
  describe: (data) =>
    `${claims.map(({ title, note }) => `${title}. ${note}`).join(" ")} It reads: “${sentenceOf(data.scraps)}”`,
  table: () => ({ columns: ["Claim", "Summary"], rows: claims.map(({ title, note }) => [title, note]) }),
});
