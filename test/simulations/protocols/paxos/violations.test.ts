// Each Paxos property describes its violation with the values involved. The transcript has the explanations of the
// counterexamples for each rule.
import { describe, expect, it } from "vitest";
import { phraseToText } from "#simulator/kernel/phrase";
import {
  agreementHolds,
  b1Holds,
  b2Holds,
  b3Holds,
  priestViews,
  validityHolds,
} from "#simulations/protocols/paxos/properties";
import { type BegunBallot, newPriest, type Priest, type Vote } from "#simulations/protocols/paxos/state";
import { paxos } from "#simulations/index";
import { setupFor } from "#simulator/lab-kit/settings";
import { statesOf } from "../../scenario-run";

const model = paxos.build(setupFor(paxos, paxos.scenarios[0]!, { parameters: { priests: 3 } }));
const first = model.init;

/** Builds a world in which only the priests' chronicles are set. */
function parliament(told: Readonly<Record<string, Partial<Priest["chronicle"]>>>): typeof first {
  const nodes = Object.fromEntries(
    Object.entries(first.nodes).map(([id, node]) => [
      id,
      { ...node, state: { ...newPriest, chronicle: { ...newPriest.chronicle, ...told[id] } } },
    ]),
  );
  return { ...first, nodes };
}

const ballot = (
  number: number,
  decree: string,
  opened: readonly string[],
  passing: readonly (readonly string[])[] = [opened],
): BegunBallot => ({ ballot: number, decree, opened, passing });
const vote = (number: number, decree: string): Vote => ({ ballot: number, decree });

describe("Paxos violation messages", () => {
  it.each([
    [
      "B1",
      b1Holds,
      { A: { begun: [ballot(1, "α", ["A"])] }, B: { begun: [ballot(1, "β", ["B"])] } },
      "A and B both opened a ballot numbered 1.",
    ],
    [
      "B1",
      b1Holds,
      { A: { begun: [ballot(1, "α", ["A"])] }, Γ: { begun: [ballot(1, "α", ["Γ"])] } },
      "A and Γ both opened a ballot numbered 1.",
    ],
    [
      "B2",
      b2Holds,
      { A: { begun: [ballot(1, "α", ["A", "B"])] }, B: { begun: [ballot(2, "β", ["Γ"])] } },
      "Ballots 1 and 2 had no voter in common.",
    ],
    [
      "B3",
      b3Holds,
      { A: { begun: [ballot(1, "α", ["A", "B"])], votes: [vote(1, "α")] }, B: { begun: [ballot(2, "β", ["A", "B"])] } },
      "B proposed β in ballot 2, although A voted for α in ballot 1.",
    ],
    [
      "validity",
      validityHolds,
      { A: { begun: [ballot(1, "α", ["A"])], votes: [vote(1, "α")] } },
      "The voters chose α, although nobody had asked for it.",
    ],
    [
      "agreement",
      agreementHolds,
      {
        A: { begun: [ballot(1, "α", ["A"])], votes: [vote(1, "α")] },
        B: { begun: [ballot(2, "β", ["B"])], votes: [vote(2, "β")] },
      },
      "Two different values were chosen: α and β.",
    ],
  ] as const)("describe a state that violates %s", (property, holds, told, said) => {
    expect(holds(priestViews(statesOf(parliament(told))))).toBe(false);
    const run = { model, events: [], worlds: [parliament(told)], schedules: [] };
    expect(phraseToText(paxos.presenter.violation(property, run, 0))).toBe(said);
  });
});
