// One call through a chain of services, with the work that is done after the caller has given up.
import * as kit from "../chart-kit";
import { type Hop, type Settings, simulateCallChain, wastedWork } from "./call-chain";

interface Data {
  readonly settings: Settings;
  readonly hops: readonly Hop[];
  readonly wasted: number;
  /** The work that would be wasted if every service set a deadline of its own. */
  readonly unpropagated: number;
}

const ms = (time: number): string => `${kit.formatNumber(time)} ms`;
const wastedBy = ({ starts, ends }: Hop, deadline: number): number => Math.max(0, ends - Math.max(starts, deadline));

function headline({ settings: { deadline, policy }, hops, wasted, unpropagated }: Data): kit.Headline {
  const late = hops.filter((hop) => wastedBy(hop, deadline) > 0).length;
  if (late === 0) return kit.rich`No service is still working when the caller gives up after ${ms(deadline)}.`;
  if (policy !== "own" && wasted >= unpropagated)
    return kit.rich`Even with the deadline passed on, ${kit.red(`${ms(wasted)} of work`)} is done after the caller gives up.`;
  return policy === "own"
    ? kit.rich`The caller gives up after ${ms(deadline)}, but ${kit.formatCount(late, "service")} with a fresh deadline ${late === 1 ? "keeps" : "keep"} going: ${kit.red(`${ms(wasted)} of wasted work`)}.`
    : kit.rich`If each service passes on the time that is left, the wasted work falls from ${ms(unpropagated)} to ${kit.red(ms(wasted))}.`;
}

function draw({ settings, hops }: Data, { width, height, progress }: kit.PictureView<Data>): kit.Marks {
  const { deadline, services, work, way } = settings;
  // The axis does not depend on the policy, so that policies can be compared.
  const span = Math.max(
    deadline * 1.1,
    Math.min(services * (work + way), 2 * deadline + services * way),
    hops.at(-1)?.ends ?? 0,
  );
  const left = 76;
  const top = 34;
  const bottom = height - 26;
  const at = kit.linearScale(0, span, left, width - 2);
  const pitch = (bottom - top) / (services + 1);
  const thickness = Math.min(pitch * 0.72, 72);
  const rowY = (row: number): number => top + (row + 0.5) * pitch;
  const bar = (row: number, from: number, to: number, fill: "blue" | "red" | "grey", label: string): kit.Marks => {
    const x = at(from);
    const length = Math.max(at(Math.min(to, progress * span)) - at(from), 2);
    const font = { size: width < 480 ? 12 : kit.clamp(thickness * 0.4, 13, 17), bold: fill === "red" };
    const y = rowY(row);
    const labelWidth = kit.measureText(label, font);
    if (to <= from || progress * span < from) return undefined;
    return [
      kit.rect({ x, y: y - thickness / 2, width: length, height: thickness }, { fill, radius: 2 }),
      labelWidth + 4 < length
        ? kit.text({ x: x + length / 2, y }, label, { ...font, colour: "paper", align: "middle" })
        : fill === "red" &&
          progress === 1 &&
          x + length + labelWidth + 6 < width &&
          kit.text({ x: x + length + 6, y }, label, { ...font, colour: "red" }),
    ];
  };
  const givesUp = { text: "The caller gives up", size: 15, bold: true } as const;
  const half = kit.measureText(givesUp.text, givesUp) / 2;
  const times = kit.niceTicks(0, span, Math.floor((width - left) / 95));
  const ticks = kit.ticksAt(times, at, ms).filter((tick) => tick.at + kit.measureText(tick.text) / 2 <= width);
  return [
    kit.rect(
      { x: at(deadline), y: top, width: width - at(deadline), height: bottom - top },
      { fill: "red", opacity: 0.08 },
    ),
    kit.drawAxis({ side: "bottom", edge: bottom, ticks, gap: 8.5, rules: { to: top, stroke: kit.pale("ink", 0.12) } }),
    kit.text({ x: 0, y: rowY(0) }, "Caller", { size: 14, bold: true }),
    bar(0, 0, deadline, "grey", "waiting"),
    Array.from({ length: services }, (_, index) => {
      const hop = hops[index];
      const row = index + 1;
      return [
        kit.text({ x: 0, y: rowY(row) }, `Service ${row}`, { size: 14 }),
        hop
          ? [
              bar(row, hop.starts, Math.min(hop.ends, deadline), "blue", "working"),
              bar(row, Math.max(hop.starts, deadline), hop.ends, "red", ms(wastedBy(hop, deadline))),
            ]
          : kit.text({ x: left + 8, y: rowY(row) }, "never called", { size: 14, colour: "muted", halo: true }),
      ];
    }),
    kit.line({ x: at(deadline), y: top - 8 }, { x: at(deadline), y: bottom }, { stroke: "bright", weight: 2 }),
    kit.text({ x: kit.clamp(at(deadline), half, width - half), y: 12 }, givesUp.text, {
      ...givesUp,
      colour: "bright",
      align: "middle",
    }),
  ];
}

export const callChainPicture = kit.definePicture<Settings, Data>({
  motion: { opening: 2000 },
  compute: (settings) => ({
    settings,
    hops: simulateCallChain(settings),
    wasted: wastedWork(settings),
    unpropagated: wastedWork({ ...settings, policy: "own" }),
  }),
  headline,
  draw,
  describe: ({ settings: { deadline }, hops }) =>
    [
      `The caller waits until ${ms(deadline)}.`,
      ...hops.map(({ starts, ends }, at) => `Service ${at + 1} works from ${ms(starts)} to ${ms(ends)}.`),
    ].join(" "),
  table: ({ settings: { deadline }, hops }) => ({
    columns: ["Service", "From (ms)", "To (ms)", "Wasted (ms)"],
    rows: hops.map((hop, at) => [at + 1, hop.starts, hop.ends, wastedBy(hop, deadline)]),
  }),
});
