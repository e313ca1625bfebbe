// The public contract's options for liveness: recurring goals, unbounded ballots and rounds.
import { expect, it } from "vitest";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { labFrom } from "#test/support/own-lab";

const bounds = { ...defaultSearchBounds, statesMax: 2_000, bytesMax: 2 ** 21 };

function verdictOn(fields: string): "holds" | "violated" | "undecided" {
  const lab = labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({ title: "T", nodes: ["A", "B"], invariants: {}, ${fields} });`,
  });
  const search = searchLabLiveness(lab, { setup: modelCheckingSetup(lab), bounds });
  let step = search.next();
  while (!step.done) step = search.next();
  const { goals, complete } = step.value;
  expect(lab.goalError()).toBeUndefined();
  if (goals.some(({ noWayOut, endless }) => noWayOut || endless)) return "violated";
  return complete ? "holds" : "undecided";
}

/** A and B pass a token for ever. Each time B receives it, its `count` becomes `next`. */
const blinking = (next: string, recurrence: string): string => `init: () => ({ count: 0 }),
  onStart: (_, here) => { if (here.self === "A") here.send("B", { type: "Token" }); },
  onMessage: { Token: ({ count }, _, from, here) => {
    here.send(from, { type: "Token" });
    return { count: here.self === "B" ? ${next} : 0 };
  } },
  eventually: { lit: { title: "Lit", holds: (_, { states }) => states.B.count === 1, ${recurrence} } }`;

it.each([
  ["once", "Math.min(count + 1, 2)", ["holds", "violated", "violated"]],
  ["again and again", "1 - count", ["holds", "holds", "violated"]],
  ["from some point on", "1", ["holds", "holds", "holds"]],
])("tells the three kinds of goal apart for a condition that holds %s", (_, next, verdicts) => {
  const kinds = ["", 'recurrence: "infinitely often"', 'recurrence: "eventually always"'];
  expect(kinds.map((kind) => verdictOn(blinking(next, kind)))).toEqual(verdicts);
});

it("finds a duel of ever higher ballots only if they are declared as compared", () => {
  const duel = `init: () => ({ ballot: 0, won: false }),
    onStart: (_, here) => { if (here.self === "A") here.send("B", { type: "Bid", ballot: 1 }); },
    onMessage: { Bid: (state, { ballot }, from, here) => {
      here.send(from, { type: "Bid", ballot: ballot + 1 });
      return { ...state, ballot };
    } },
    eventually: { won: { title: "Won", holds: (nodes) => nodes.some(({ won }) => won) } }`;
  expect(verdictOn(duel)).toBe("undecided");
  expect(verdictOn(`${duel}, liveness: { compared: ["ballot"] }`)).toBe("violated");
  expect(verdictOn(`${duel}, liveness: { compared: ["ballot"], consecutive: true }`)).toBe("violated");
});

it("delivers earlier rounds first if messages declare their round", () => {
  // B asks for both parts again whenever the second overtakes the first.
  const transfer = `init: () => ({ first: 0, done: false }),
    onStart: (_, here) => { if (here.self === "B") here.send("A", { type: "Ask" }); },
    onMessage: {
      Ask: (_, __, from, here) => { for (const round of [1, 2]) here.send(from, { type: "Part", round }); },
      Part: ({ first }, { round }, from, here) => {
        if (first === 2) here.send(from, { type: "Ask" });
        return { first: first === 0 ? round : 0, done: first === 1 };
      },
    },
    eventually: { done: { title: "Done", holds: (_, { states }) => states.B.done } }`;
  expect(verdictOn(transfer)).toBe("violated");
  expect(verdictOn(`${transfer}, liveness: { round: (message) => message.round ?? 0 }`)).toBe("holds");
});
