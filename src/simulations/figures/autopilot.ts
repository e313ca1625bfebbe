// The memory that Google's jobs reserved but did not use, by how their limits were set (Rzadca et al., “Autopilot:
// workload autoscaling at Google”, EuroSys 2020, §4.2).
import { rect, text } from "#simulator/views/draw/marks";
import { figureWidth, label, type StaticFigure, tile } from "./figure";

/** The average relative slack, in per cent. Hand-set limits are the soft ones, which did better than hard ones. */
const policies = [
  { name: "Fixed rule", method: "limit set by hand", slack: 46 },
  { name: "Stopwatch", method: "moving window", slack: 31 },
  { name: "Learner", method: "tuned to each job", slack: 23 },
] as const;

const margin = 4;
const top = 44;
const rowPitch = 70;
const barHeight = 32;
/** Every job uses the same memory, and the loosest limit fills the figure. */
const used = (figureWidth - 2 * margin) * (1 - Math.max(...policies.map(({ slack }) => slack)) / 100);
const foot = top + rowPitch * policies.length;

export const autopilotFigure: StaticFigure = {
  height: foot + 12,
  altText: [
    "The share of a job's memory limit that went unused at Google.",
    ...policies.map(({ name, method, slack }) => `${name} (${method}): ${slack}%.`),
  ].join(" "),
  draw: () => [
    text({ x: margin, y: 12 }, "The same usage, under three memory limits", { bold: true, align: "start" }),
    policies.map(({ name, method, slack }, at) => {
      const y = top + rowPitch * at;
      const unused = (used * slack) / (100 - slack);
      const bar = { y: y + 12, height: barHeight };
      const middle = bar.y + barHeight / 2;
      return [
        label({ x: margin, y }, `${name}: ${method}`),
        rect({ ...bar, x: margin, width: used }, tile("blue")),
        rect({ ...bar, x: margin + used, width: unused }, tile("orange")),
        text({ x: margin + used / 2, y: middle }, "used", { align: "middle" }),
        text({ x: margin + used + unused / 2, y: middle }, `${slack}% idle`, { bold: true, align: "middle", size: 14 }),
      ];
    }),
    label({ x: margin, y: foot }, "Averages at Google (Rzadca et al., 2020)", { colour: "muted" }),
  ],
};
