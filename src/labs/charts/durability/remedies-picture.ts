// Two ways to spend the same extra disk, tried against a bad batch and then against the loss of a datacentre.
import * as kit from "../chart-kit";
import { lossProbability, type Settings, storageOverhead } from "./model";

interface Design {
  readonly title: string;
  readonly parity: number;
  /** The names of its datacentres. The photo is in the first. */
  readonly sites: readonly string[];
  readonly space: number;
  readonly loss: number;
}

const disasters = ["none", "batch", "site"] as const;

interface Remedies {
  readonly settings: Settings;
  readonly designs: readonly [plain: Design, moreParity: Design, xor: Design];
  readonly disaster: (typeof disasters)[number];
}

const dataHues = ["blue", "orange", "teal"] as const;

const rounded = (value: number, digits = 2): string => kit.formatNumber(Number(value.toPrecision(digits)));
function chance(loss: number): string {
  if (loss > 0.5) return "likely";
  if (loss < 1e-9) return "under 1 in a billion";
  return loss < 1e-6 ? `1 in ${rounded(1e-6 / loss, 1)} million` : `1 in ${rounded(1 / loss)}`;
}

function compute(settings: Settings, moves: string): Remedies {
  const design = (title: string, sites: readonly string[], at: Partial<Settings>): Design => {
    const own = { ...settings, ...at };
    return { title, sites, parity: own.parity, space: storageOverhead(own), loss: lossProbability(own) };
  };
  // The XOR adds half a stripe to each stripe.
  const parity = settings.parity + Math.round((settings.data + settings.parity) / 2);
  return {
    settings,
    disaster: disasters[moves.length] ?? "site",
    designs: [
      design("One stripe", ["A"], { scheme: "coded" }),
      design("More parity", ["A"], { scheme: "coded", parity }),
      design("An XOR elsewhere", ["A", "B: others", "X: shared"], { scheme: "xor" }),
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

function draw(remedies: Remedies, view: kit.PictureView<Remedies>): kit.Marks {
  const { settings, designs, disaster } = remedies;
  const { small, large } = kit.fontSizes(view);
  const pitch = view.height / designs.length;
  return designs.map((design, row) => {
    const y = row * pitch;
    const sites = { x: 1, y: y + large + 10, width: view.width - 2, height: Math.min(pitch - large - 46, 90) };
    const below = sites.y + sites.height + 14;
    const isKept = keepsPhoto(design, remedies);
    const verdict = { size: small + 1, bold: true, colour: isKept ? "teal" : "red" } as const;
    const risk = `${kit.formatCount(settings.years, "year")}: ${chance(design.loss)}`;
    return [
      kit.text({ x: 0, y: y + large / 2 + 2 }, design.title, { size: large, bold: true, colour: "bright" }),
      kit.text({ x: view.width, y: y + large / 2 + 2 }, `${design.space.toFixed(1)}× the space`, {
        size: small,
        colour: "muted",
        align: "end",
      }),
      drawSites(design, remedies, sites, kit.phase(view.progress, 0, 0.7)),
      disaster !== "none" &&
        view.progress > 0.7 && [
          kit.text({ x: 0, y: below }, isKept ? "Photo safe" : "Photo lost", verdict),
          kit.text({ x: view.width, y: below }, `Risk in ${risk}`, { size: small, align: "end" }),
        ],
    ];
  });
}

function headline({ settings, designs: [, moreParity, xor], disaster }: Remedies): kit.Headline {
  if (disaster === "none")
    return kit.rich`A bad batch is about to kill ${`${Math.round(100 * batchShare(settings))}\u00a0%`} of the disks in A.`;
  const ratio = moreParity.loss / xor.loss;
  const safer =
    ratio > 2 ? "the XOR is safer" : ratio < 0.5 ? "more parity is safer" : "the two are about equally safe";
  return disaster === "batch"
    ? kit.rich`If ${`${settings.shared}\u00a0%`} of disk failures strike a whole batch at once, ${kit.blue(safer)}.`
    : kit.rich`Against bad batches, ${safer}. But ${kit.blue("only the XOR")} survives the loss of A.`;
}

const onward = { none: "Strike with a bad batch", batch: "Lose the whole datacentre" } as const;

export const remediesPicture = kit.definePicture<Settings, Remedies>({
  motion: { change: 1400 },
  compute: (settings, _, { text: moves }) => compute(settings, moves),
  next: ({ disaster }) => (disaster === "site" ? undefined : { label: onward[disaster], move: "." }),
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
