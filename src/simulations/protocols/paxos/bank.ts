// The illustration of the bank's story: a bank between two datacentres, with a cable to each that has been chosen.
import { draw, type IllustrationMark, type IllustrationPart } from "../lab-kit";

type Parts = readonly IllustrationPart[];

const MIDDLE = 210;
/** The direction in which each datacentre lies. */
const sites = { west: -1, east: 1 } as const;

const bank: Parts = [
  { x: MIDDLE, d: "M-34 19l34-17 34 17zM-31 21h62v4h-62zM-33 48h66v4h-66zM-37 53h74v4h-74z", colour: "#c9a85c" },
  { x: MIDDLE, d: "M-28 26h8v21h-8zM-12 26h8v21h-8zM4 26h8v21h-8zM20 26h8v21h-8z", colour: "#dfc88d" },
  { x: MIDDLE, d: "M0 8.5a4 4 0 1 0 .01 0z", colour: "#7d6224" },
];

function datacentre(site: keyof typeof sites, isChosen: boolean): Parts {
  const side = sites[site];
  const x = MIDDLE + 130 * side;
  const racks = [-26, -7, 12].flatMap((left) => [20, 29, 38, 47].map((y) => `M${left} ${y}h14v6h-14z`)).join("");
  const cable = `M${MIDDLE + 40 * side} 44H${x - 36 * side}`;
  return [
    { key: `${site} hall`, x, d: "M-32 57v-42h8v-6h12v6h24v-6h12v6h8v42z", tint: site, opacity: isChosen ? 1 : 0.35 },
    { key: `${site} racks`, x, d: racks, hue: "paper" },
    { key: `${site} name`, x: x + 56 * side, y: 38, text: site, tint: site, size: 16 },
    isChosen
      ? { key: `${site} cable`, d: cable, tint: site, weight: 4 }
      : { key: `${site} cable`, d: cable, hue: "grey", weight: 1.4, dotted: true },
  ];
}

function partsOf(chosen: readonly string[], notice: string): Parts {
  const tone = chosen.length > 1 ? "bad" : undefined;
  return [
    ...bank,
    ...datacentre("west", chosen.includes("west")),
    ...datacentre("east", chosen.includes("east")),
    { key: "notice", x: MIDDLE, y: 67, text: notice, tone, size: 13 },
  ];
}

function noticeOf([site, second]: readonly string[]): string {
  if (second !== undefined) return "Two sets of accounts!";
  return site === undefined ? "The bank is shut" : `The accounts go ${site}`;
}

export function bankAndSites(chosen: readonly string[]): IllustrationMark {
  const notice = noticeOf(chosen);
  return draw.illustration("bank", {
    across: 2 * MIDDLE,
    down: 75,
    width: 440,
    height: 80,
    parts: partsOf(chosen, notice),
    concealed: partsOf([], "?"),
    description: chosen.length > 1 ? "The bank has two sets of accounts." : `${notice}.`,
  });
}
