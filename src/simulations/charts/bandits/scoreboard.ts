// The contenders' scores, which are also a plot's key: as buttons that choose whose calls the map shows, or as bars.
import * as kit from "../chart-kit";
import { type ContenderId, contenderHues, contenderNames } from "./bench";
import { labelSize } from "./region-map";

export const formatLag = (seconds: number): string => `${seconds.toFixed(2)} s`;

export const colouredName = (contender: ContenderId, text: string = contenderNames[contender]): kit.Headline =>
  kit.styled(text, { colour: contenderHues[contender] });

/** Divides a panel between a plot and its scoreboard. */
export function splitPanel(panel: kit.Box): { plot: kit.Box; board: kit.Box } {
  const width = kit.isNarrow(panel) ? 146 : 176;
  return {
    plot: { ...panel, width: panel.width - width - 10 },
    board: { ...panel, x: panel.x + panel.width - width, width },
  };
}

const PITCH_MAX = 29;
const TITLE_HEIGHT = 20;

/** Draws each contender's lag as a bar from zero, over a shadow of the fixed rule's. */
export function lagBars(
  box: kit.Box,
  title: string,
  rows: readonly { readonly contender: ContenderId; readonly lag: number | undefined }[],
  size: number,
): kit.Marks {
  const top = box.y + size + 6;
  const pitch = (box.y + box.height - top) / rows.length;
  const left = box.x + 6.6 * size;
  const xOf = kit.linearScale(0, Math.max(...rows.map(({ lag = 0 }) => lag)), left, box.x + box.width - 3.6 * size);
  const fixed = rows.find(({ contender }) => contender === "fixed")?.lag;
  const bars = rows.map(({ contender, lag }, nth) => {
    const y = top + (nth + 0.5) * pitch;
    const hue = contenderHues[contender];
    const barTo = (end: number): kit.Box => ({
      x: left,
      y: y - 0.36 * pitch,
      width: xOf(end) - left,
      height: 0.72 * pitch,
    });
    return [
      kit.text({ x: box.x, y }, contenderNames[contender], { size, bold: true, colour: hue }),
      fixed !== undefined && kit.rect(barTo(fixed), { fill: kit.pale("ink", 0.08), radius: 3 }),
      lag !== undefined && kit.rect(barTo(lag), { fill: hue, radius: 3 }),
      kit.text({ x: box.x + box.width, y }, lag === undefined ? "…" : formatLag(lag), {
        size,
        bold: true,
        align: "end",
      }),
    ];
  });
  return [kit.text({ x: box.x, y: box.y + size / 2 + 1 }, title, { size, bold: true }), bars];
}

interface Scoreboard {
  readonly title: string;
  readonly rows: readonly { readonly contender: ContenderId; readonly score: string }[];
  readonly shown: ContenderId;
}

export function scoreboard(box: kit.Box, { title, rows, shown }: Scoreboard, view: kit.ChartView): kit.Marks {
  const size = labelSize(view);
  const top = box.y + TITLE_HEIGHT;
  const pitch = Math.min((box.y + box.height - top) / rows.length, PITCH_MAX);
  const buttons = rows.map(({ contender, score }, nth) => {
    const row = { x: box.x + 1, y: top + nth * pitch, width: box.width - 2, height: pitch - 4 };
    const y = row.y + row.height / 2;
    const hue = contenderHues[contender];
    const name = contenderNames[contender];
    const isShown = contender === shown;
    const isLit = isShown || view.pointed === contender;
    return [
      kit.rect(row, {
        fill: isShown ? kit.pale(hue, 0.12) : "paper",
        stroke: isLit ? hue : "faint",
        weight: isShown ? 2 : 1,
        radius: 6,
      }),
      kit.rect({ x: row.x + 6, y: y - 6, width: 4, height: 12 }, { fill: hue, radius: 2 }),
      kit.text({ x: row.x + 14, y }, name, { size }),
      kit.text({ x: row.x + row.width - 6, y }, score, { size, bold: true, align: "end", colour: "bright" }),
      kit.settingTarget(contender, row, `${name}, ${score}: ${isShown ? "on the map" : "show on the map"}`, {
        contender,
      }),
    ];
  });
  return [kit.text({ x: box.x + 1, y: box.y + size / 2 + 1 }, title, { size, colour: "muted" }), buttons];
}
