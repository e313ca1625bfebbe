// How close Lamport's physical clocks must be, and how close his algorithm keeps them.
import { defineStudy, parseGuide } from "../chart-kit";
import { marginOf, MU_MAX, newsPicture, type NewsSettings } from "./news-picture";
import { HOPS_MAX, skewPicture, type SkewSettings, stages, T_MAX } from "./skew-picture";
import { paper } from "./upright";
import { horizonOf, NU, skewAt, skewBoundOf } from "./worst-case";

export default defineStudy<Readonly<NewsSettings & SkewSettings>>({
  id: "clock-bounds",
  partOf: "happened-before",
  title: "Bounds on clock skew",
  session: "s4",
  paper,
  summary: "See how close physical clocks must be, and why regular messages keep them within d(2κτ + ξ).",
  simplifications: [
    "The numbers are ours, in no particular unit. The clocks drift thousands of times faster than a crystal.",
    "The paper's limits on drift, skew and delay are strict. These examples sit exactly on them.",
  ],
  parameters: {
    mu: {
      kind: "integer",
      title: "Travel time μ",
      help: "How long news takes to reach the other process.",
      min: 2,
      max: MU_MAX,
      initial: 14,
    },
    symbols: { kind: "switch", title: "Greek letters", help: "Labels the news with ε and μ.", initial: false },
    stage: {
      kind: "choice",
      title: "Step of the argument",
      help: "The part of the theorem or its proof that is drawn.",
      initial: "theorem",
      options: Object.entries(stages).map(([value, title]) => ({ value, title })),
    },
    hops: {
      kind: "integer",
      title: "Diameter d",
      help: "The number of hops from the first process to the last.",
      min: 1,
      max: HOPS_MAX,
      initial: 2,
    },
    t: {
      kind: "integer",
      title: "Real time t",
      help: "The time at which the proof's inequalities are evaluated.",
      min: NU,
      max: T_MAX,
      initial: T_MAX,
    },
  },
  measures: {
    margin: { title: "The effect's timestamp, less its cause's", unit: "ticks", exact: true, of: marginOf },
    skew: { title: "Largest skew", unit: "ticks", exact: true, of: ({ hops }) => skewAt(horizonOf(hops), hops) },
    bound: { title: "The theorem's bound", unit: "ticks", exact: true, of: ({ hops }) => skewBoundOf(hops) },
  },
  findings: {
    news: {
      title: "How close must physical clocks be?",
      claim: "A clock that is 9 behind and runs at rate 0.9 needs 10 to catch up, so faster news causes an anomaly.",
      picture: newsPicture,
      controls: [],
      holds: (of) => of("margin", { mu: 9 }) < 0 && of("margin", { mu: 10 }) === 0 && of("margin", { mu: 11 }) > 0,
    },
    skew: {
      title: "How close do they stay?",
      claim: "In the worst case, a chain of clocks drifts apart by the theorem's whole bound, d(2κτ + ξ).",
      picture: skewPicture,
      controls: [],
      holds: (of) =>
        [1, 2, 3].every((hops) => Math.abs(of("skew", { hops }) / of("bound", { hops }) - 1) < 0.02) &&
        of("skew", { hops: 3 }) > 2.9 * of("skew", { hops: 1 }),
    },
  },
  guide: parseGuide(`
# Two inequalities
Clocks order events correctly if [news travels slowly enough](news) to outlast their skew. Regular messages
[bound that skew](skew).
`),
});
