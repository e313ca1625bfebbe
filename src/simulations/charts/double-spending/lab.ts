// Charts an attacker's chance of undoing a payment against the number of confirmations (Nakamoto, §11).
import { blue, choiceOptions, defineStudy, type Exhibit, formatCount, orange, parseGuide, rich } from "../chart-kit";
import { chainAfter, moves, triesOf, validLength } from "./mining";
import { miningPicture } from "./mining-picture";
import { publishedConfirmations, publishedProbability } from "./published";
import { confirmationsNeeded, formulaOptions, type Settings, successProbability } from "./race";

const attackerShares = Object.keys(publishedConfirmations).map(Number);
const depths = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const y = { title: "Chance that the attacker undoes a payment" };
const source = "Nakamoto, §11";

const table = (): Exhibit => ({
  kind: "table",
  title: "Confirmations needed for a risk below 0.1%",
  says: "The last table of §11, beside the results of its formula and of the exact calculation.",
  columns: ["Attacker's share", "Published", "Formula", "Exact"],
  rows: Object.entries(publishedConfirmations).map(([q, published]) => [
    `${q}%`,
    published,
    confirmationsNeeded({ q: Number(q), method: "paper" }),
    confirmationsNeeded({ q: Number(q), method: "exact" }),
  ]),
});

export default defineStudy<Settings>({
  id: "double-spending",
  title: "Double-spending",
  session: "bitcoin",
  paper: "Nakamoto, “Bitcoin: A Peer-to-Peer Electronic Cash System”, 2008",
  summary: "How an attacker's chance of undoing a Bitcoin payment falls with each confirmation.",
  simplifications: [
    "As in the paper, blocks reach every node at once, the difficulty is constant, and the attacker never gives up.",
    "The attacker starts mining when it sends the payment, with no blocks prepared in advance.",
    "The z confirmations include the payment's own block, as in the formula of §11. Its text counts z blocks after that one.",
    "The blocks that you mine use a 16-bit toy hash, which must begin with eight zero bits.",
  ],
  parameters: {
    z: {
      kind: "integer",
      title: "Confirmations (z)",
      help: "How many blocks the recipient waits for.",
      min: 0,
      max: 50,
      initial: 5,
    },
    q: {
      kind: "integer",
      title: "Attacker's share (q)",
      unit: "%",
      help: "The attacker's share of all CPU power. From 50% on, it always catches up.",
      min: 1,
      max: 45,
      initial: 10,
    },
    method: {
      kind: "choice",
      title: "Calculation",
      help: "The paper assumes that each honest block takes exactly the average time to mine, and counts a tie as a win for the attacker.",
      initial: "paper",
      options: choiceOptions(formulaOptions),
    },
  },
  measures: {
    success: {
      title: "Attacker catches up",
      unit: "probability",
      scale: "log",
      exact: true,
      of: successProbability,
      paper: {
        figure: "0.0009137 for q = 10% and z = 5",
        source,
        value: ({ q, z, method }) => (method === "paper" ? publishedProbability[q]?.[z] : undefined),
      },
    },
    needed: {
      title: "Wait for a risk below 0.1%",
      unit: "blocks",
      scale: "log",
      exact: true,
      of: confirmationsNeeded,
      paper: {
        figure: "5 blocks for q = 10%, and 340 for q = 45%",
        source,
        value: ({ q, method }) => (method === "paper" ? publishedConfirmations[q] : undefined),
      },
    },
  },
  exhibits: () => [table()],
  findings: {
    exponential: {
      title: "The risk falls exponentially",
      question: "How many confirmations make a payment safe?",
      claim:
        "Against an attacker with 10% of the CPU power, each confirmation divides the risk by about four. Against 30%, it removes only about a quarter.",
      over: { parameter: "z", measure: "success", values: depths, by: "q", among: [10, 30] },
      chart: { y, name: (share) => `Attacker has ${String(share)} %` },
      controls: ["method"],
      headline: ({ print, settings: { z } }) =>
        z > 0 &&
        rich`Waiting for ${formatCount(z, "block")} cuts the chance that an ${orange("attacker with 10 % of the CPU power", { series: 10 })} undoes a payment to ${print({ q: 10 })}.`,
      holds: (of) => {
        const factor = (q: number): number => of("success", { q, z: 6 }) / of("success", { q, z: 5 });
        return Math.abs(factor(10) - 0.25) < 0.03 && Math.abs(factor(30) - 0.75) < 0.03;
      },
    },
    waiting: {
      title: "How long to wait",
      claim:
        "A risk below 0.1% takes 5 confirmations against an attacker with 10% of the CPU power, 24 against 30% and 340 against 45%.",
      over: { parameter: "q", measure: "needed", values: attackerShares },
      chart: { y: { title: "Confirmations for a risk below 0.1 %", scale: "linear" } },
      controls: ["method"],
      headline: ({ print, setting, settings }) =>
        settings.q < 45 &&
        rich`A risk below 0.1\u00A0% takes ${print()} blocks against an attacker with ${setting("q")} of the CPU power, but ${print({ q: 45 })} against 45\u00A0%.`,
      holds: (of) => attackerShares.every((q) => of("needed", { q }) === publishedConfirmations[q]),
    },
    approximation: {
      title: "The formula is an approximation",
      claim:
        "Honest blocks sometimes take longer than average. Allowing for that almost doubles the risk for a 10% attacker after five confirmations.",
      over: { parameter: "z", measure: "success", values: depths, by: "method" },
      chart: { y },
      controls: ["q"],
      headline: ({ value, times, settings: { z } }) =>
        value({ method: "exact" }) > 1.05 * value({ method: "paper" }) &&
        rich`After ${formatCount(z, "confirmation")}, ${orange("the exact risk", { series: "exact" })} is ${times({ method: "exact" }, { method: "paper" })} what ${blue("the paper's formula", { series: "paper" })} gives.`,
      holds: (of) => Math.abs(of("success", { method: "exact" }) / of("success") - 1.95) < 0.05,
    },
    mining: {
      title: "Proof-of-work is a search",
      claim:
        "A miner tries many nonces before a block's hash begins with enough zeros, but one hash checks the result.",
      picture: miningPicture(""),
      controls: [],
      holds: () => validLength(chainAfter("")) === 3 && chainAfter("").every((header) => triesOf(header) > 1),
    },
    rewriting: {
      title: "Changing a block undoes the work after it",
      claim: "Changing a payment spoils its block's hash, so that block and every later one must be mined again.",
      picture: miningPicture(moves.changePayee),
      controls: [],
      holds: () =>
        [0, 1, 2, 3].every((count) => validLength(chainAfter(moves.changePayee + moves.mine.repeat(count))) === count),
    },
  },
  guide: parseGuide(`
# A gambler's ruin
While the recipient waits for z blocks, the attacker mines a secret branch. If it has less CPU power than the honest nodes, it tends to fall further behind, so its chance of ever catching up [falls exponentially with z](exponential). The [wait for a given risk](waiting) grows steeply as its share approaches one half.

# What the formula assumes
The paper assumes that the honest blocks take exactly their average time, which usually [understates the risk](approximation). It also counts a tie as a win for the attacker, which overstates the risk, because nodes switch only to a longer chain.

# Why the attacker has to race
Every block takes [a search](mining), and [changing one](rewriting) means repeating the search for it and for all its successors.
`),
});
