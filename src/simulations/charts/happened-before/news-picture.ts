// Why ε/(1 − κ) ≤ μ rules out anomalies: news must arrive after the receiver's clock has passed the sender's stamp.
import * as kit from "../chart-kit";
import { arrow } from "./picture";
import { beside, footSlider, heading, note, processLine, SLIDER_HEIGHT, stepsOf, tenths } from "./upright";
import { timeArrow } from "./upright";

export interface NewsSettings {
  readonly mu: number;
  /** Whether to use ε, κ and μ, which the paper introduces late. */
  readonly symbols: boolean;
}

const EPSILON = 9;
/** Far worse than any crystal, so that it shows in the numbers. */
const KAPPA = 0.1;
const STAMP = 100;
export const MU_MAX = 16;
const catchUpTime = EPSILON / (1 - KAPPA);

/** Both clocks run at the slowest rate, so the receiver's stays ε behind. */
const receiverAt = (time: number): number => STAMP - EPSILON + (1 - KAPPA) * time;
/** Returns how much later the effect is stamped than its cause. */
export const marginOf = ({ mu }: Pick<NewsSettings, "mu">): number => Number(tenths(receiverAt(mu) - STAMP));

function headline(settings: NewsSettings): kit.Headline {
  const margin = marginOf(settings);
  if (margin === 0) return kit.rich`This is the limit. Slower news is stamped after its cause.`;
  return kit.rich`The cause is stamped ${kit.blue(`${STAMP}`)}, and its effect ${kit.orange(tenths(STAMP + margin))}: ${margin < 0 ? kit.red("the wrong order") : kit.strong("the right order")}.`;
}

function draw(settings: NewsSettings, view: kit.PictureView<NewsSettings>): kit.Marks {
  const { mu, symbols } = settings;
  const bottom = view.height - SLIDER_HEIGHT - 26;
  const left = 84;
  const right = view.width - 116;
  const at = (x: number, time: number): kit.Point => ({ x, y: kit.lerp(bottom, 40, time / MU_MAX) });
  const cause = at(left, 0);
  const effect = at(right, mu);
  const caughtUp = at(right, catchUpTime);
  const hue = marginOf(settings) < 0 ? "red" : "bright";
  const event = (place: kit.Point, name: string, fill: kit.Hue): kit.Marks => [
    kit.circle(place, 11, { fill }),
    kit.text(place, name, { size: 14, bold: true, colour: "paper", align: "middle" }),
  ];
  const tickNames = [
    heading(beside(effect, 16), `reads ${tenths(receiverAt(mu))}`, "orange"),
    note(beside(caughtUp, 16), `reads ${STAMP}`, "teal"),
  ];
  return [
    timeArrow({ x: 16, y: bottom - 24 }),
    kit.polygon([cause, caughtUp, at(right, 0)], { fill: kit.pale("red", 0.1) }),
    processLine(symbols ? "sender, Pⱼ" : "sender", left, bottom + 16, "blue"),
    processLine(symbols ? "receiver, Pᵢ" : "receiver", right, bottom + 16, "orange"),
    kit.line(cause, caughtUp, { stroke: "teal", weight: 2, dash: [6, 5] }),
    kit.text(beside(at(right, 0), -8, -11), "too soon", { size: 13, colour: "red", align: "end" }),
    arrow(cause, effect, 12, hue, 3),
    heading(beside(kit.lerpPoint(cause, effect, 0.6), -10, -16), "news", hue, "end"),
    kit.labelsThatFit(
      tickNames.map((name) => [name]),
      { x: 0, y: 0, ...view },
    ),
    note(beside(at(right, 0), 16), `reads ${STAMP - EPSILON}`, "ink"),
    note(beside(at(right, 0), 16, 16), symbols ? `ε = ${EPSILON} behind` : `${EPSILON} behind`),
    symbols &&
      mu !== catchUpTime &&
      Math.abs(mu - catchUpTime) > 2 &&
      note(beside(caughtUp, 16, 16), `after ${catchUpTime}`),
    heading(beside(cause, -14, 2), `reads ${STAMP}`, "blue", "end"),
    event(cause, "a", "blue"),
    event(effect, "b", "orange"),
    footSlider(view, {
      label: "Travel time",
      parameter: "mu",
      values: stepsOf(2, MU_MAX),
      value: mu,
      grip: (value) => (symbols ? `μ = ${value}` : `takes ${value}`),
      ends: ["fast news", "slow news"],
    }),
  ];
}

export const newsPicture = kit.definePicture<NewsSettings, NewsSettings>({
  isFluid: true,
  compute: ({ mu, symbols }) => ({ mu, symbols }),
  headline,
  draw,
  describe: ({ mu }) =>
    `The sender's clock reads ${STAMP}, and the receiver's ${STAMP - EPSILON}. Both run at rate ${1 - KAPPA}, so the receiver's reaches ${STAMP} after ${catchUpTime}. The news takes ${mu}.`,
  table: ({ mu }) => ({
    columns: ["Event", "Timestamp"],
    rows: [
      ["a", `${STAMP}`],
      ["b", tenths(receiverAt(mu))],
    ],
  }),
  watches(settings) {
    const { mu } = settings;
    const margin = marginOf(settings);
    const sign = margin > 0 ? ">" : margin < 0 ? "<" : "=";
    const judged = (text: string): kit.Watch => (margin === 0 ? { text } : kit.verdictWatch(text, margin > 0));
    return {
      mu: { text: `μ = ${mu}` },
      stamps: judged(`b: ${tenths(STAMP + margin)}\n${sign} a: ${STAMP}`),
      goal: judged(`Cᵢ − Cⱼ\n= ${`${margin}`.replace("-", "−")}`),
      gain: { text: `Cᵢ gains\n${1 - KAPPA} × ${mu}` },
      inequality: judged(`${EPSILON}/${1 - KAPPA} = ${catchUpTime}\n${margin < 0 ? ">" : "≤"} μ = ${mu}`),
    };
  },
});
