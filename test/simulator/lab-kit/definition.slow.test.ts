// How a user's definition is validated, completed with defaults and presented.
import { describe, expect, it } from "vitest";
import { phraseToText } from "#simulator/kernel/phrase";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { explainViolation } from "#simulator/lab-kit/story/explain-violation";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import { narrate, joinNarration } from "#simulator/views/narration";
import { scenarioRun } from "#test/simulations/scenario-run";
import { labFrom } from "#test/support/own-lab";

/** A's timer makes it send Vote to B, which then leads. Later keys override earlier ones. */
const define = (more = "") =>
  labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({ title: "T", nodes: ["A", "B"], init: () => ({ leads: false }),
  onStart: (_, here) => { if (here.self === "A") here.setTimer("election", 100); },
  onTimer: (_, __, here) => here.send("B", { type: "Vote", term: 2, log: [1, 1] }),
  onMessage: { Vote: () => ({ leads: true }) }, status: ({ leads }) => (leads ? "leader" : "follower"),
  invariants: { none: { title: "Nobody leads", holds: ([, b]) => !b.leads } }, ${more} });`,
  });
const firstRun = (lab: ReturnType<typeof define>) => scenarioRun(lab, lab.scenarios[0]!);

function sentences(more = ""): readonly string[] {
  const lab = define(more);
  const { events, worlds } = firstRun(lab);
  return events.map((event) => phraseToText(joinNarration(narrate(event, worlds, lab.presenter))));
}

it("computes oncePerRun again for a run that differs only in its settings", () => {
  const lab = labFrom({
    "a.lab.ts": `import { oncePerRun, protocol } from "./lab-kit";
const sizeOf = oncePerRun(({ settings }) => settings.size);
export default protocol({ title: "T", nodes: ["A"], settings: { size: { title: "Size", initial: 1, min: 1, max: 2 } },
  init: (_, run) => ({ size: sizeOf(run) }), onMessage: {}, invariants: { any: { title: "Any", holds: () => true } } });`,
  });
  const setup = modelCheckingSetup(lab);
  const sizes = [1, 2].map((size) => {
    const model = lab.build({ ...setup, parameters: { ...setup.parameters, size } });
    return model.init.nodes["A"]?.state;
  });
  expect(sizes).toEqual([{ size: 1 }, { size: 2 }]);
});

it.each([
  ["invariant: {}", "there is no key “invariant”. Did you mean “invariants”?"],
  ["faults: { partitions: 1 }", "faults: there is no key “partitions”. Use one of: crashes, drops,"],
  ["smallest: { crash: 1 }", "smallest: there is no key “crash”. Did you mean “crashes”?"],
  ['reachable: { g: { title: "G", hold: () => true } }', "reachable.g: there is no key “hold”"],
  ['scenarios: { s: { title: "S", plan: [] } }', "scenarios.s: there is no key “plan”"],
  ['scenarios: { s: { title: "S", claim: "It works." } }', "scenarios.s needs “shows”"],
  ['channels: "tcp"', "Use one of: any, fifo, connections."],
  ['symmetric: ["A", "Z"]', "there is no node “Z”"],
  ['featured: ["s"]', "featured: there is no scenario “s”"],
  ["play: { challenge: {} }", "Did you mean “challenges”?"],
  ['play: { faults: ["partition"] }', "play.faults: there is no fault “partition”"],
  ['scenarios: { s: { title: "S" } }, play: { from: "s#late" }', "play.from: there is no moment “late”"],
  ["play: { values: { rounds: 9 } }", "play.values: there is no key “rounds”"],
  ["play: { suspectsAfter: 9 }", "needs “onCrash”"],
  ['play: { challenges: { c: { title: "C", hint: "H" } } }', "play.challenges.c needs “reached”"],
  ["timerDrift: 0", "needs “times”"],
])("rejects %s", (more, problem) => expect(() => define(more)).toThrow(problem));

it("searches the declared defaults, not the first scenario's settings, along with the faults in `smallest`", () => {
  const lab = define(`smallest: { drops: 2 },
    settings: { n: ["N", 0, 1, 5], on: { title: "On", initial: true }, mode: { title: "M", options: { a: "A", b: "B" }, initial: "a" } },
    rules: { r: { title: "R", statement: "", protects: "none", settings: { mode: "b" } } },
    scenarios: { s: { title: "S", settings: { n: 4, on: false, mode: "b" } } }`);
  expect(modelCheckingSetup(lab).parameters).toEqual({ n: 1, on: true, mode: "a", drops: 2 });
  expect(lab.rules[0]?.broken.parameters).toMatchObject({ n: 1, mode: "b" });
});

it.each([
  ['situation: () => "Fine."', "must return { headline }"],
  ['situation: () => ({ headline: "Fine.", offer: { kind: "kill" } })', "no move of the kind “kill”"],
  ['play: { moves: () => [{ kind: "cut", links: ["A", "B"] }] }', "needs a valid “links”"],
])("reports %s", (fields, problem) => expect(smokeTest(define(fields))?.message).toContain(problem));

describe("a lesson's slider", () => {
  const valid = 'label: "N", min: 1, max: 5, tell: () => "Done."';
  const withSliders = (sliders: string, named = "n") =>
    define(`settings: { n: ["N", 1, 1, 5], on: { title: "On", initial: true } },
      play: { sliders: { ${sliders} }, firstMoves: [() => ({ title: "T", text: "Drag it.", slider: "${named}" })] }`);

  it.each([
    [`m: { ${valid} }`, "play.sliders: there is no key “m”"],
    ["n: true", "play.sliders.n must be an object"],
    [`n: { ${valid}, steps: 2 }`, "Did you mean “step”?"],
    [`n: { ${valid}, label: undefined }`, "play.sliders.n needs “label”"],
    ...["min: undefined", "max: undefined", 'max: "5"', "min: 5", "step: 0"].map((field) => [
      `n: { ${valid}, ${field} }`,
      "play.sliders.n needs a “min” below its “max”",
    ]),
    [`n: { ${valid}, tell: undefined }`, "play.sliders.n.tell must be a function"],
    [`n: { ${valid}, settings: { off: true } }`, "play.sliders.n.settings: there is no key “off”"],
    [`n: { ${valid}, moves: () => undefined }`, "play.sliders.n.moves must be a list of moves"],
    [`n: { ${valid}, moves: [undefined] }`, "play.sliders.n.moves must be a list of moves"],
    [`n: { ${valid}, moves: [{ kind: "crash" }] }`, "needs a valid “node”"],
    [`n: { ${valid}, max: 6 }`, "play.sliders.n: "],
    [`on: { ${valid} }`, "play.sliders.on: "],
  ])("is rejected as %s", (sliders, problem) => expect(() => smokeTest(withSliders(sliders))).toThrow(problem));

  it.each([
    ["n", undefined],
    ["m", "There is no slider “m” in “play.sliders”."],
  ])("that a prompt names as %s has the problem %s", (named, problem) => {
    const lab = withSliders(`n: { ${valid}, moves: [{ kind: "crash", node: "A" }] }`, named);
    const run = firstRun(lab);
    lab.play.firstMoves![0]!({ run, setup: modelCheckingSetup(lab), from: 0, cursor: 0 }, true, []);
    expect(smokeTest(lab)?.message).toBe(problem);
  });
});

describe("narration", () => {
  it("names the fields that a step changed if there is no status", () => {
    expect(sentences("status: undefined")[1]).toBe("B receives Vote term=2 log=[1 1] from A. B now has leads = true.");
  });

  it("names timers, message fields and changes of status by default", () => {
    expect(sentences()).toEqual([
      "A's “election” timer expires. A sends Vote term=2 log=[1 1] to B.",
      "B receives Vote term=2 log=[1 1] from A. B's status is now “leader”.",
    ]);
  });

  it("uses the author's sentences", () => {
    const narration = `narration: { expired: (timer, { self }) => self + " starts an " + timer + ".",
      delivered: { Vote: ({ term }, from, { self }) => self + " wins term " + term + " thanks to " + from + "." } }`;
    expect(sentences(narration)).toEqual(["A starts an election. A sends Vote to B.", "B wins term 2 thanks to A."]);
  });

  it("falls back to an invariant's title, and explains a violation with its rule's cause", () => {
    const lab = define(`rules: { r: { title: "R", statement: "", protects: "none",
      cause: ({ steps }) => steps.map(({ kind, timer, envelope }) => kind + " " + (timer ?? envelope.from)).join(", ") } }`);
    const { violation = [], cause = [] } = explainViolation(firstRun(lab), lab.rules[0]!, lab.presenter) ?? {};
    expect([phraseToText(violation), phraseToText(cause)]).toEqual([
      "“Nobody leads” is violated.",
      "timer election, deliver A",
    ]);
  });
});

it("derives a scenario's conclusion and the answers to its questions from the run", () => {
  const lab = define(`scenarios: { s: { title: "S", claim: "B leads.", shows: ({ states }) => states.B.leads,
    predictions: { who: { ask: "Who?", when: ({ message }) => message !== undefined,
      answers: ["A", "B"].map((text) => ({ text, holds: ({ states }) => states[text].leads })) } } } }`);
  const run = firstRun(lab);
  const { shows, predictions = [] } = lab.scenarios[0]!;
  expect([shows(run), shows(run.fork(1))]).toEqual([true, false]);
  expect(predictions[0]?.answers.map(({ holds }) => holds(run.events[1]!, run.worlds[2]!, run.worlds[1]!))).toEqual([
    false,
    true,
  ]);
});
