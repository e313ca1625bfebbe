// The parts of a host in VMware FT's picture: the guest's tape and shopping list, and the hypervisor's gate or bin.
import { type IllustrationPart, type IllustrationPath, type MarkList, roundedRect } from "../lab-kit";
import type { Host, TapeCell } from "./hosts";

export type Parts = MarkList<IllustrationPart>;

export const smallWords = { size: 14, light: true, hue: "muted" } as const;

export const TAPE = { width: 296, height: 58 };

const shortCells: Partial<Record<TapeCell, string>> = { input: "in", reply: "out", refuse: "no" };

function cellLook(cell: TapeCell) {
  if (cell === "timer") return { fill: { hue: "ink" }, ink: "paper" } as const;
  if (cell === "busy" || cell === "refuse") return { fill: { hue: "red", share: 0.2 }, ink: "red" } as const;
  return { fill: { hue: "blue", share: 0.2 }, ink: "ink" } as const;
}

/** A perforated tape. Its head stands after the last cell that the guest has executed. */
export function tapeParts(tape: readonly TapeCell[], length: number): Parts {
  const pitch = (TAPE.width - 10) / length;
  const holes = Array.from({ length: 29 }, (_, at) => `M${6 + at * 10} 12.5h4M${6 + at * 10} 53.5h4`);
  const cells = Array.from({ length }, (_, at): Parts => {
    const cell = tape[at];
    const d = roundedRect(6.5 + at * pitch, 17, pitch - 3, 32, 4);
    if (!cell) return [{ key: `${at}`, d, hue: "paper" }];
    const { fill, ink } = cellLook(cell);
    return [
      { key: `${at}`, d, ...fill },
      { key: `${at} text`, text: cell, short: shortCells[cell], x: 5 + (at + 0.5) * pitch, y: 33, size: 15, hue: ink },
    ];
  });
  return [
    { key: "film", d: roundedRect(0, 8, TAPE.width, 50, 3), hue: "grey", share: 0.55 },
    { key: "holes", d: holes.join(""), hue: "paper", weight: 2.4 },
    ...cells.flat(),
    { key: "head", d: "M-6 0h12l-6 11zM-1 8h2v50h-2z", x: 5 + tape.length * pitch, hue: "ink" },
  ];
}

export const ITEM = { width: 96, height: 56 };

/** Each stands on the origin. Its first path is its silhouette. */
const groceries: Readonly<Record<string, readonly IllustrationPath[]>> = {
  milk: [
    { d: "M-12 0v-30l5-9v-5h14v5l5 9v30z", colour: "#5b9bd5" },
    { d: "M-10.5-1.5v-27.5h21v27.5z", colour: "#f7fbff" },
    { d: "M0-23q9 11 4 15q-4 3-8 0q-5-4 4-15z", colour: "#5b9bd5" },
  ],
  bread: [
    { d: "M-17 0v-22q-6-4-3-10q5-9 20-9t20 9q3 6-3 10v22z", colour: "#b8742c" },
    { d: "M-13-4v-20q-5-3-3-7q4-6 16-6t16 6q2 4-3 7v20z", colour: "#f6dba6" },
    { d: "M-5-24v.1M5-17v.1M-3-11v.1", colour: "#d7ac62", weight: 3 },
  ],
  tea: [
    { d: "M-17-26h28v14q0 12-14 12t-14-12z", colour: "#2f9c8a" },
    { d: "M11-22c11-1 10 14-2 13", colour: "#2f9c8a", weight: 3 },
    { d: "M-8-31q-3-4 0-7t0-6M1-31q-3-4 0-7t0-6", colour: "#9aa3ad", weight: 1.8 },
  ],
};

export function itemParts(item: string, isLost: boolean): Parts {
  const art = groceries[item] ?? [];
  const at = { x: 23, y: 50 };
  const words = { x: 47, size: 15, align: "start" } as const;
  if (!isLost) return [...art.map((path) => ({ ...path, ...at })), { key: "name", text: item, ...words, y: 32 }];
  return [
    { key: "gap", d: art[0]?.d ?? "", ...at, hue: "red", weight: 2, dotted: true },
    { key: "name", text: item, short: "", ...words, y: 22, hue: "red" },
    { key: "lost", text: "lost", ...words, y: 40, hue: "red" },
  ];
}

export const OUTLET = { width: 108, height: 124 };

const envelope = (x: number, y: number, scale: number): Parts => [
  { key: "letter", d: roundedRect(-34, -22, 68, 44, 4), x, y, scale, colour: "#ffd75e" },
  {
    key: "flap",
    d: `${roundedRect(-34, -22, 68, 44, 4)}M-33-20l33 26 33-26`,
    x,
    y,
    scale,
    colour: "#9a6b00",
    weight: 2,
  },
];

/** A portcullis, which is drawn up once the reply may leave. */
function gate(isLifted: boolean): Parts {
  const foot = isLifted ? 24 : 88;
  const bars = [24, 39, 54, 69, 84].map((x) => `M${x} 8V${foot}`).join("");
  const rails = isLifted ? "M10 17h88" : "M10 22h88M10 80h88";
  return [
    { key: "bars", d: bars + rails, hue: "ink", weight: 2.6 },
    { key: "frame", d: "M9 92V6h90v86", hue: "muted", weight: 6 },
  ];
}

const bin: Parts = [
  { key: "bin", d: "M24 46h60l-7 46h-46z", hue: "grey" },
  { key: "ribs", d: "M41 56l2 28M54 56v28M67 56l-2 28", hue: "paper", weight: 2.4 },
  { key: "rim", d: "M21 46h66", hue: "muted", weight: 5 },
];

export function replyCaption({ reply, outlet }: Host): string {
  if (reply === "none") return "";
  if (reply === "held" && outlet === "open") return "reply ready";
  return reply === "sent" && outlet === "gate" ? "reply released" : `reply ${reply}`;
}

export function outletParts(host: Host): Parts {
  const { outlet, reply } = host;
  const exit = { key: "exit", d: "M32 60h-16m6-6l-6 6 6 6", hue: "ink", weight: 3.4 } as const;
  const letters = {
    none: [],
    held: envelope(54, 52, 1.06),
    discarded: envelope(54, 38, 0.7),
    sent: [...envelope(65, 60, 0.72), exit],
  };
  const barriers = { gate: gate(reply === "sent"), bin, open: [] };
  const caption = replyCaption(host);
  return [
    ...letters[reply],
    ...barriers[outlet],
    { key: "caption", text: caption, short: caption.replace("reply ", ""), x: OUTLET.width / 2, y: 111, size: 14 },
  ];
}
