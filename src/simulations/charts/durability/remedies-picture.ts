// Two ways to spend the same extra disk, tried against a bad batch and then against the loss of a datacentre.
import { moonPhoto } from "../../protocols/f4/photos";
import * as kit from "../chart-kit";
import { lossProbability, type Settings, storageOverhead } from "./model";
import { drawPrint, printRatio } from "./photo-print";

interface Design {
  readonly title: string;
  readonly parity: number;
  /** The names of its datacentres. The photo is in the first. */
  readonly sites: readonly string[];
  readonly space: number;
  readonly loss: number;
}

const moves = { batch: ".", site: "!" } as const;

interface Remedies {
  readonly settings: Settings;
  readonly designs: readonly [plain: Design, moreParity: Design, xor: Design];
  readonly disaster: "none" | keyof typeof moves;
}

const dataHues = ["blue", "orange", "teal"] as const;

const rounded = (value: number, digits = 2): string => kit.formatNumber(Number(value.toPrecision(digits)));
function chance(loss: number): string {
  if (loss > 0.5) return "likely";
  if (loss < 1e-9) return "under 1 in a billion";
  return loss < 1e-6 ? `1 in ${rounded(1e-6 / loss, 1)} million` : `1 in ${rounded(1 / loss)}`;
}

function disasterAfter(played: string): Remedies["disaster"] {
  if (played.includes(moves.site)) return "site";
  return played === "" ? "none" : "batch";
}

function compute(settings: Settings, played: string): Remedies {
  const design = (title: string, sites: readonly string[], at: Partial<Settings>): Design => {
    const own = { ...settings, ...at };
    return { title, sites, parity: own.parity, space: storageOverhead(own), loss: lossProbability(own) };
  };
  // The XOR adds half a stripe to each stripe.
  const parity = settings.parity + Math.round((settings.data + settings.parity) / 2);
  return {
    settings,
    disaster: disasterAfter(played),
    designs: [
      design("One stripe", ["A"], { scheme: "coded" }),
      design("More parity", ["A"], { scheme: "coded", parity }),
      design("An XOR elsewhere", ["A", "B", "X"], { scheme: "xor" }),
    ],
  };
}

/** A bad batch takes a share of the disks that just defeats the plain stripe. */
const batchShare = ({ data, parity }: Settings): number => (parity + 1) / (data + parity);

/** The blocks lost in the photo's datacentre. */
function lostBlocks({ parity }: Design, { settings, disaster }: Remedies): number {
  const share = { none: 0, batch: batchShare(settings), site: 1 }[disaster];
  return Math.round(share * (settings.data + parity));
}

const keepsPhoto = (design: Design, remedies: Remedies): boolean =>
  design.sites.length > 1 || lostBlocks(design, remedies) <= design.parity;

function reasonOf(design: Design, remedies: Remedies): string {
  const { data } = remedies.settings;
  if (design.sites.length > 1) return `rebuilt from ${design.sites.slice(1).join(" and ")}`;
  return `${kit.formatCount(data + design.parity - lostBlocks(design, remedies), "block")} left, ${data} needed`;
}

function drawSites(design: Design, remedies: Remedies, box: kit.Box, progress: number): kit.Marks {
  const { data, parity } = remedies.settings;
  const blocks = data + design.parity;
  const gap = 8;
  const cell = (box.width - 5 * gap) / (3 * (data + parity));
  const lost = Math.round(lostBlocks(design, remedies) * progress);
  return design.sites.map((name, at) => {
    const frame = { ...box, x: box.x + at * (cell * blocks + 2 * gap), width: cell * blocks + gap };
    const hits = at === 0 ? lost : 0;
    return [
      kit.rect(frame, { fill: kit.pale("ink", 0.04), stroke: hits > 0 ? "red" : "faint", radius: 6 }),
      kit.text({ x: frame.x + gap / 2, y: box.y + 12 }, hits > 0 ? `${name}: ${hits} lost` : name, {
        size: 13,
        bold: true,
        colour: hits > 0 ? "red" : "ink",
      }),
      Array.from({ length: blocks }, (_, block) =>
        kit.rect(
          { x: frame.x + gap / 2 + block * cell, y: box.y + 24, width: cell * 0.75, height: box.height - 30 },
          // Spreads the lost blocks evenly, starting with the photo's.
          (block * hits) % blocks < hits
            ? { fill: kit.pale("red", 0.15), stroke: "red", radius: 1.5 }
            : { fill: block < data ? dataHues[at] : "purple", radius: 1.5 },
        ),
      ),
    ];
  });
}

function drawDesign(design: Design, remedies: Remedies, box: kit.Box, view: kit.ChartView): kit.Marks {
  const { small, large } = kit.fontSizes(view);
  const { settings, disaster } = remedies;
  const printWidth = Math.min((box.height - 12) * printRatio, box.width * 0.24);
  const print = { x: box.width - printWidth, y: box.y + 2, width: printWidth, height: printWidth / printRatio };
  const width = box.width - printWidth - 10;
  const sites = { x: 1, y: box.y + large + 8, width, height: kit.clamp(box.height - large - 2 * small - 32, 36, 76) };
  const isSettled = disaster !== "none" && view.progress > 0.7;
  const isKept = keepsPhoto(design, remedies);
  const below = { x: 0, y: sites.y + sites.height + small * 0.9 };
  const verdict = isKept ? kit.blue("✓ Photo safe") : kit.red("× Photo lost");
  const wordings = [kit.rich`${verdict}: ${reasonOf(design, remedies)}`, kit.rich`${verdict}`];
  // The odds leave out the loss of a building, so they are not shown beside it.
  const odds = `Loss to disk failures, ${kit.formatCount(settings.years, "year")}: ${chance(design.loss)}`;
  const oddsAt = { x: 0, y: below.y + small + 4 };
  const showsOdds = isSettled && disaster === "batch" && oddsAt.y + small / 2 < box.y + box.height;
  const muted = { size: small, colour: "muted" } as const;
  // The last of several datacentres holds only the XOR.
  const photos = settings.data * Math.max(design.sites.length - 1, 1);
  const cost = `${(settings.data + design.parity) * design.sites.length} blocks for ${photos} of photos`;
  const titleY = box.y + large / 2 + 2;
  return [
    kit.text({ x: 0, y: titleY }, design.title, { size: large, bold: true, colour: "bright" }),
    kit.text({ x: width, y: titleY }, `${design.space.toFixed(1)}× the space`, {
      size: small,
      colour: "muted",
      align: "end",
    }),
    drawSites(design, remedies, sites, kit.phase(view.progress, 0, 0.7)),
    drawPrint(isSettled && !isKept ? undefined : moonPhoto(), print),
    disaster === "none" && kit.text(below, kit.firstFitting([cost], width, muted), muted),
    isSettled &&
      kit.text(below, kit.firstFitting(wordings, width, { size: small, bold: true }), { size: small, bold: true }),
    showsOdds && kit.text(oddsAt, kit.firstFitting([odds], width, muted), muted),
  ];
}

/** The stripe with neither remedy is only a yardstick, so it gets one line. */
function drawPlain(plain: Design, remedies: Remedies, at: kit.Point, view: kit.ChartView): kit.Marks {
  const style = { size: kit.fontSizes(view).small, colour: "muted" } as const;
  const isSettled = remedies.disaster !== "none" && view.progress > 0.7;
  const outcome = keepsPhoto(plain, remedies) ? "photo safe" : "photo lost";
  const odds = remedies.disaster === "batch" ? `. Risk: ${chance(plain.loss)}` : "";
  const facts = isSettled
    ? [`${outcome} (${reasonOf(plain, remedies)})${odds}`, outcome]
    : [`${plain.space.toFixed(1)}× the space`];
  return kit.text(
    at,
    kit.firstFitting(
      facts.map((fact) => `With neither: ${fact}`),
      view.width,
      style,
    ),
    style,
  );
}

function draw(remedies: Remedies, view: kit.ChartView): kit.Marks {
  const buttons = { x: 1, y: view.height - 36, width: view.width, height: 30 };
  const [plain, ...designs] = remedies.designs;
  const footnote = { x: 0, y: buttons.y - 16 };
  const height = (footnote.y - 10) / designs.length;
  const button = { label: "Lose the whole building", move: moves.site };
  return [
    drawPlain(plain, remedies, footnote, view),
    designs.map((design, row) =>
      drawDesign(design, remedies, { x: 0, y: row * height, width: view.width, height }, view),
    ),
    remedies.disaster === "batch" && kit.moveButtons([button], buttons, { size: 14, bold: true }),
  ];
}

function headline({ settings, designs: [, moreParity, xor], disaster }: Remedies): kit.Headline {
  if (disaster === "none")
    return kit.rich`A bad batch is about to kill ${`${Math.round(100 * batchShare(settings))}\u00a0%`} of the disks in A.`;
  if (disaster === "site") return kit.rich`${kit.blue("Only the XOR")} survives the loss of the whole building.`;
  return kit.rich`If ${`${settings.shared}\u00a0%`} of disk failures strike a whole batch at once, ${kit.blue(comparison(moreParity, xor))}.`;
}

function comparison(moreParity: Design, xor: Design): string {
  if (moreParity.loss > 2 * xor.loss) return "the XOR is safer";
  return xor.loss > 2 * moreParity.loss ? "more parity is safer" : "the two remedies are about equally safe";
}

export const remediesPicture = kit.definePicture<Settings, Remedies>({
  motion: { change: 1400 },
  compute: (settings, _, { text }) => compute(settings, text),
  next: ({ disaster }) => (disaster === "none" ? { label: "Strike with a bad batch", move: moves.batch } : undefined),
  headline,
  draw,
  describe: (remedies) =>
    remedies.designs
      .map((design) => {
        const outcome = `. Its risk from failed disks is ${chance(design.loss)}. With ${kit.formatCount(lostBlocks(design, remedies), "block")} lost, the photo is ${keepsPhoto(design, remedies) ? "safe" : "lost"}`;
        return `${design.title} takes ${design.space.toFixed(1)} times the space${remedies.disaster === "none" ? "" : outcome}.`;
      })
      .join(" "),
  table: ({ designs }) => ({
    columns: ["Design", "Space", "Chance of losing data"],
    rows: designs.map(({ title, space, loss }) => [title, space.toFixed(1), chance(loss)]),
  }),
});
