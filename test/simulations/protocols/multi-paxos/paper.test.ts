// Checks the leases, gaps and latencies of Multi-Paxos.
import { expect, it } from "vitest";
import { chooseBySeed, type ScriptCue, simulate } from "#simulator/kernel/step-choosers";
import { Recording } from "#simulator/kernel/recording";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { multiPaxos } from "#simulations/index";
import type { Message, Priest, Request } from "#simulations/protocols/multi-paxos/state";
import type { Lab } from "#simulator/lab-kit/lab";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { setupFor } from "#simulator/lab-kit/settings";
import { byScript } from "../../by-script";
import { scenarioOf, scenarioRun } from "../../scenario-run";

type ParliamentCue = ScriptCue<Priest, Message, Request>;

function parliament(script: readonly ParliamentCue[]) {
  const setup = setupFor(multiPaxos, multiPaxos.scenarios[0]!, {
    parameters: { priests: 3, reading: "lease", crashes: 1 },
  });
  const run = new Recording(multiPaxos.build(setup), { ...multiPaxos.timing(setup), plan: [] }, 1);
  simulate(run, byScript(script), script.length);
  simulate(run, chooseBySeed, script.length + 10);
  return { presides: (id: string): boolean => run.last.nodes[id]!.state.reign?.answered === null };
}

it.each([
  ["while the master holds a lease", []],
  ["after the master has crashed and come back", [cue.crash("A"), cue.restart("A")]],
])("no other priest can become president, even by asking the master (“Paxos Made Live”, §5.2): %s", (_, between) => {
  const { presides } = parliament([
    cue.request("A", { type: "preside" }),
    cue.deliver("NextBallot", "A", "B"),
    cue.deliver("LastVotes", "B", "A"),
    cue.request("A", { type: "pass" }),
    cue.deliver("BeginBallot", "A", "B"),
    cue.deliver("Voted", "B", "A"),
    ...between,
    cue.request("Γ", { type: "preside" }),
    cue.deliver("NextBallot", "Γ", "A"),
  ] as readonly ParliamentCue[]);
  expect(presides("Γ")).toBe(false);
});

it("does not blame a deposed president for hearing of its successor's decrees out of order", () => {
  const setup = setupFor(multiPaxos, multiPaxos.scenarios[0]!, { parameters: { priests: 3 } });
  const run = new Recording(multiPaxos.build(setup), { ...multiPaxos.timing(setup), plan: [] }, 1);
  const script = [
    ...["A", "B"].flatMap((id) => [
      cue.request(id, { type: "preside" }),
      cue.deliver("NextBallot", id, "Γ"),
      cue.deliver("LastVotes", "Γ", id),
    ]),
    cue.request("B", { type: "pass" }),
    cue.request("B", { type: "pass" }),
    cue.drop("BeginBallot", "B", "Γ"),
    cue.deliver("BeginBallot", "B", "Γ"),
    cue.deliver("Voted", "Γ", "B"),
    cue.deliver("Success", "B", "A"),
  ] as readonly ParliamentCue[];
  simulate(run, byScript(script), script.length);
  expect(run.last.nodes["A"]!.state).toMatchObject({ reign: { answered: null }, ledger: { passed: [{ number: 2 }] } });
  expect(run.model.properties.find(({ id }) => id === "gaps")!.holds(run.last)).toBe(true);
});

it("measures lower latency for a central president than for a remote one, and none in the Chamber", () => {
  const lab = multiPaxos as Lab;
  const scenario = scenarioOf(lab, "far-apart");
  const [california, tokyo, chamber] = ["California", "Tokyo", "chamber"].map((site) => {
    const overrides = { parameters: { site } };
    return evaluateMeasure(
      lab.measures.find(({ id }) => id === "wait")!,
      scenarioRun(lab, scenario, overrides),
      setupFor(lab, scenario, overrides),
    );
  });
  // The president's round trip to the second-nearest city, plus the citizens' mean round trip to the president.
  expect(california).toBeCloseTo(59 + (3.1 + 59 + 136.5 + 25.5 + 98) / 5, 0);
  expect(tokyo).toBeGreaterThan(1.5 * california!);
  expect(chamber).toBeUndefined();
});

it("a new president records a decree once, however many priests report it", () => {
  const setup = setupFor(multiPaxos, multiPaxos.scenarios[0]!, { parameters: { priests: 5, riding: false } });
  const run = new Recording(multiPaxos.build(setup), { ...multiPaxos.timing(setup), plan: [] }, 1);
  const exchange = (president: string, question: string, answer: string) =>
    ["Γ", "Δ"].flatMap((id) => [cue.deliver(question, president, id), cue.deliver(answer, id, president)]);
  const script = [
    cue.request("A", { type: "preside" }),
    ...exchange("A", "NextBallot", "LastVotes"),
    cue.request("A", { type: "pass" }),
    ...exchange("A", "BeginBallot", "Voted"),
    ...["Γ", "Δ"].map((id) => cue.deliver("Success", "A", id)),
    cue.request("B", { type: "preside" }),
    ...exchange("B", "NextBallot", "LastVotes"),
  ];
  simulate(run, byScript(script as readonly ParliamentCue[]), script.length);
  expect(run.last.nodes["B"]!.state.ledger.passed.map(({ number }) => number)).toEqual([1]);
});
