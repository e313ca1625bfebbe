// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import { paperSection, type PhysicalTypes, type Rules } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<PhysicalTypes>>> = {
  "never-back": {
    title: "A clock is never set back",
    section: `${paperSection}, IR1′ and IR2′`,
    protects: "order",
    settings: { calls: 0 },
    statement: "Clocks are only ever set forward.",
    withoutIt: "a process adopts the time in every message, even from a clock that is behind.",
    cause: causes["never-back"],
  },
  forward: {
    title: "A slow clock is set forward",
    section: `${paperSection}, IR2′`,
    inPaper: { phrase: "equal to maximum", after: "(b)", before: "Although the rules" },
    protects: "order",
    settings: { calls: 0 },
    statement: "If a message proves that the receiver's clock is slow, the clock is set forward.",
    withoutIt: "messages never change a clock.",
    cause: causes.forward,
  },
  strong: {
    title: "News is slow enough for the clocks",
    section: `${paperSection}, ε/(1 − κ) ≤ μ`,
    inPaper: { phrase: "if the following inequality holds", after: "inequality holds", before: "This inequality" },
    protects: "no-anomaly",
    settings: { messages: 0 },
    statement: "A telephone call lasts long enough for the slowest clock to make up the maximum skew.",
    withoutIt: "it is as fast as any message.",
    cause: causes.strong,
  },
};
