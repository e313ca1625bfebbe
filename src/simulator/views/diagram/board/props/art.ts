// The illustrations that props share: photos, folders, faces and signs. Photos, folders and faces have colours of their
// own, because a real one does not change with the theme.
import { type Colour, pale } from "#simulator/views/draw/colours";
import type { Box, Point } from "#simulator/views/draw/geometry";
import { ellipse } from "#simulator/views/draw/path-data";
import type { Face, Folder, Mood, Notice, Photo, Sign } from "../contract";
import { fit, grow, type Layer, type Pen } from "./pen";

const skin = "#f6c9a0";
const dark = "#2a2233";
const white = "#ffffff";
const sheet = "M0 0h100v80h-100z";

/** Each is 100 by 80. */
const photos: Readonly<Record<Extract<Photo["of"], string>, readonly Layer[]>> = {
  party: [
    [sheet, "#3b1d6e"],
    ["M50 0L8 80h84z", "#5d35a3"],
    ["M0 68h100v12h-100z", "#26124a"],
    ["M0 5q25 12 50 2q25 10 50-2", "#d9c8ff", 0.8],
    ["M4 7l9 3-6 8zM60 10l9 1-4 9zM87 10l9-3-2 10z", "#ff5d8f"],
    ["M18 11l9 1-5 8zM74 11l9 0-4 9z", "#3ee0c8"],
    // Somebody is dancing with a lampshade on her head.
    ["M45 62l-3 13M54 61l10 5 7-6M43 44l-10-6-3-11M56 44l10-5 5-10", skin, 4],
    ["M43 41h13l6 23h-25z", "#4aa3ff"],
    [ellipse(49.5, 33, 8), skin],
    ["M45 35q4.5 6 9 0z", "#b3263e"],
    ["M44 15l14 2 6 16-28-4z", "#ffd23f"],
    ["M37 30v3M42 31v3M47 32v2M57 33v3M62 34v3", "#ff9f1c", 1.4],
    ["M68 20h9l-4.5 6zM72 25h1v5h-1z", "#bff5ff"],
    ["M4 80q0-19 12-19t12 19z", "#ff8a3d"],
    [ellipse(16, 54, 7), "#c98b5e"],
    ["M10 50l3-14 9 12z", "#3ee0c8"],
    ["M13 56q3.5 4 7 0z", white],
    ["M88 52q-3 10 1 20", "#d9c8ff", 0.7],
    [ellipse(88, 44, 8), "#ff5d8f"],
    [`${ellipse(9, 28, 1.5)}${ellipse(26, 46, 1.4)}${ellipse(78, 58, 1.4)}${ellipse(91, 26, 1.5)}`, "#ffd23f"],
  ],
  hills: [
    [sheet, "#bfe3f7"],
    [ellipse(76, 20, 9), "#fff3b0"],
    ["M0 62L30 22l22 28 14-14 34 32v12H0z", "#7d93b2"],
    ["M30 22l9 12-6-2-4 5-3-5-5 2z", white],
    ["M0 66q30-14 56-2t44-2v18H0z", "#6fb574"],
  ],
  sea: [
    [sheet, "#ffe2bd"],
    [ellipse(28, 44, 13), "#ffab5e"],
    ["M0 46h100v34H0z", "#5aa9d6"],
    ["M66 20v30H48zM69 28l11 22H69z", white],
    ["M48 53h34l-6 7H54z", "#8a4b3a"],
  ],
  tree: [
    [sheet, "#d8f0f0"],
    ["M0 60q50-12 100 0v20H0z", "#9bcf7a"],
    ["M47 40h7v26h-7z", "#8a5a3a"],
    [`${ellipse(50, 28, 16)}${ellipse(37, 38, 10)}${ellipse(64, 38, 10)}`, "#4d9b5f"],
  ],
};

export const PHOTO_RATIO = 1.22;

/** Draws a print with a white border, as large as fits. Returns its bounds. */
export function drawPhoto(pen: Pen, key: string, { of, state }: Photo, room: Box): Box {
  const box = fit(room, PHOTO_RATIO);
  const scale = box.width / 110;
  const isPending = state === "pending";
  if (state === "empty") {
    pen.box(`${key} blank`, box, 3, { fill: pale("ink", 0.03), stroke: pale("ink", 0.3), dash: [4, 4] });
    return box;
  }
  if (state === "missing" || state === "unknown") {
    const colour = state === "missing" ? "red" : "grey";
    pen.box(`${key} gap`, box, 3, { fill: pale(colour, 0.1), stroke: colour, weight: 1.6, dash: [4, 4] });
    const size = Math.min(box.height * 0.6, pen.size * 2);
    const at = { x: box.x + box.width / 2, y: box.y + box.height * 0.42 };
    pen.text(`${key} gap text`, at, "?", { size, bold: true, colour });
    return box;
  }
  if (state === "wrong") pen.box(`${key} ring`, grow(box, 3), 5, { fill: "red" });
  const edge = isPending ? ({ stroke: "ink", dash: [3, 4] } as const) : ({ stroke: "#b9b4ab" } as const);
  pen.box(`${key} print`, box, 2, { fill: isPending ? "paper" : white, weight: isPending ? 1.3 : 0.8, ...edge });
  const corner = { x: box.x + 5 * scale, y: box.y + 5 * scale };
  if (typeof of === "string") pen.art(key, photos[of], corner, scale);
  else pen.pixels(`${key} pixels`, { ...corner, width: 100 * scale, height: 80 * scale }, of);
  if (isPending) pen.box(`${key} veil`, grow(box, -1), 2, { fill: "paper", opacity: 0.62 });
  return box;
}

/** Draws an open folder, with its photo standing in it and its name on the front. Returns its bounds. */
export function drawFolder(pen: Pen, key: string, { name, photo }: Folder, room: Box, photoKey = `${key} photo`): Box {
  const box = fit(room, 1.15);
  const scale = box.width / 100;
  const flap = Math.max(box.height * 0.3, 17);
  const back = "M0 12q0-6 6-6h26q4 0 6 3l4 5h52q6 0 6 6v61q0 6-6 6H6q-6 0-6-6z";
  pen.art(`${key} back`, [[back, "#dba63a"]], box, scale, pen.ground);
  const inside = { x: box.x + 11 * scale, y: box.y + 2 * scale, width: 78 * scale, height: 64 * scale };
  if (photo) drawPhoto(pen, photoKey, photo, inside);
  else if (box.width > 58) {
    const at = { x: box.x + box.width / 2, y: box.y + (14 * scale + box.height - flap) / 2 };
    pen.text(`${key} empty`, at, "empty", { colour: "#6b4a08", size: pen.size * 0.9 });
  }
  const front = { x: box.x - 1, y: box.y + box.height - flap, width: box.width + 2, height: flap };
  pen.box(`${key} front`, front, 5 * scale, { fill: "#f7d070" });
  const font = { bold: true, colour: dark, within: box.width } as const;
  pen.text(`${key} name`, { x: box.x + box.width / 2, y: front.y + flap / 2 }, name, font);
  return box;
}

/** The hair behind a face and in front of it. A face is 32 units across, around the origin. */
const looks: Readonly<Record<Face, readonly [skin: Colour, behind: readonly Layer[], front: readonly Layer[]]>> = {
  "long hair": [
    skin,
    [["M-16 15V-2a16 15 0 0 1 32 0v17z", "#7a3b1d"]],
    [["M-13-2q1-13 13-13t13 13q-9-1-14-8q-4 7-12 8z", "#7a3b1d"]],
  ],
  "short hair": ["#c98b5e", [], [["M-13.5 0q-3-16 13.5-16t13.5 16q-2-7-5-8q-9 2-17 0q-3 1-5 8z", "#3a2c28"]]],
  bun: [
    "#e2a878",
    [[ellipse(0, -15, 5.5), "#553226"]],
    [["M-13.5 1q-1-15 13.5-15t13.5 15q-8-2-13.5-9q-5.5 7-13.5 9z", "#553226"]],
  ],
  curls: [
    "#a9714b",
    [
      [
        [-11, 11].flatMap((x) => [ellipse(x, -8, 6.5), ellipse(x * 1.2, 1, 5), ellipse(x / 2.5, -12, 6.5)]).join(""),
        "#5a3426",
      ],
    ],
    [[[-8, 0, 8].map((x) => ellipse(x, Math.abs(x) / 4 - 11, 4.6)).join(""), "#5a3426"]],
  ],
  glasses: [
    "#f3d2b8",
    [[`${ellipse(-12, -3, 4.5)}${ellipse(12, -3, 4.5)}`, "#a9a9b0"]],
    [[`${ellipse(-5.5, 0, 4.4)}${ellipse(5.5, 0, 4.4)}M-1 0h2`, dark, 1.2]],
  ],
};
const moods: Readonly<Record<Mood, readonly Layer[]>> = {
  calm: [["M-3.5 7.5q3.5 1.2 7 0", dark, 1.5]],
  glad: [["M-5 6q5 7 10 0z", "#8c1d2f"]],
  sad: [["M-4 9q4-4.5 8 0M-8-3.5l4-2M8-3.5l-4-2", dark, 1.5]],
  shocked: [
    [ellipse(0, 8.5, 3.3), "#8c1d2f"],
    ["M-8.5-6.5q3-2.5 5.5-1M8.5-6.5q-3-2.5-5.5-1", dark, 1.4],
  ],
};

export function drawFace(pen: Pen, key: string, face: Face, mood: Mood, at: Point, size: number): void {
  const [tone, behind, front] = looks[face];
  const eyes: Layer = [`${ellipse(-5.3, 0.5, 1.6)}${ellipse(5.3, 0.5, 1.6)}`, dark];
  pen.art(key, [...behind, [ellipse(0, 1, 13.5), tone], ...front, eyes], at, size / 32);
  pen.art(`${key} ${mood}`, moods[mood], at, size / 32);
}

const cross: Layer = ["M-5-5l10 10M5-5l-10 10", "paper", 3.2];

/** Each is about 30 units across, around the origin. */
const signs: Readonly<Record<Exclude<Sign, "waiting"> | "harm", readonly Layer[]>> = {
  success: [
    [ellipse(0, 0, 14), "green"],
    ["M-6.5 .5l4.5 5 8.5-10", "paper", 3.2],
  ],
  failure: [[ellipse(0, 0, 14), "muted"], cross],
  harm: [[ellipse(0, 0, 14), "red"], cross],
  unknown: [
    [ellipse(0, 0, 14), "grey"],
    ["M-4.5-4a4.5 4.5 0 1 1 6.5 4q-2 1-2 3M0 8v.1", "paper", 2.8],
  ],
  agrees: [["M-11-5h22M-11 5h22", "green", 4]],
  disagrees: [["M-11-5h22M-11 5h22M6-13l-12 26", "red", 4]],
};

export const hasSign = ({ sign, icon }: Pick<Notice, "sign" | "icon">): boolean => (sign ?? icon) !== undefined;

export function drawSign(
  pen: Pen,
  key: string,
  notice: Pick<Notice, "sign" | "icon" | "wrong">,
  at: Point,
  size: number,
): void {
  const { icon, wrong } = notice;
  const sign = wrong && (notice.sign === "success" || notice.sign === "failure") ? "harm" : notice.sign;
  if (sign === "waiting") pen.spinner(`${key} spinner`, at, size);
  else if (sign) pen.art(`${key} ${sign}`, signs[sign], at, size / 30);
  else if (icon) pen.icon(`${key} ${icon}`, icon, at, size * 0.9);
}
