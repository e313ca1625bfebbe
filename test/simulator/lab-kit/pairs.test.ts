// A run replayed with a rule and without it, on a small protocol whose every step is known.
import { describe, expect, it } from "vitest";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { evidenceOfStep } from "#simulator/lab-kit/story/evidence";
import { narrationAt } from "#simulator/lab-kit/story/phrases";
import { pairOfSwitch } from "#simulator/lab-kit/scenes/guide-runs";
import { pairOf, type Side } from "#simulator/lab-kit/story/pair";
import { stagedKeyframe } from "#simulator/lab-kit/story/staged-keyframe";
import { beatsOf } from "#simulator/lab-kit/story/clip";
import { diagramSourceOf } from "#simulator/lab-kit/story/diagram-of-run";
import { allMarks } from "#simulator/views/diagram/board/tree";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { tandemSource } from "#test/support/drafted-simulation";
import { labFrom } from "#test/support/own-lab";

/** A sends B a payment, and repeats it until B has acknowledged it. B counts each payment once. */
const lab = labFrom({
  "a.lab.ts": `import { cue, draw, protocol, request } from "./lab-kit";
const pay = cue.request("A", { type: "pay" });
const deliver = cue.deliver("Pay", "A", "B");
export default protocol({
  title: "Payments",
  nodes: ["A", "B"],
  faults: { drops: 1 },
  rules: {
    retry: { title: "Retry", statement: "A repeats a payment.", section: "§1", protects: "paid" },
    dedupe: { title: "Count once", statement: "B ignores a repeat.", section: "§2", protects: "once" },
    stop: { title: "Trust the receipt", statement: "A does not pay again later.", section: "§3", protects: "once" },
    forget: { title: "Cancel the reminder", statement: "A sets no reminder.", section: "§4", protects: "once" },
  },
  init: () => ({ asked: false, done: false, count: 0 }),
  requests: ({ asked }, self) => (self === "A" && !asked ? [{ type: "pay" }] : []),
  onRequest: (state, _, here) => {
    here.send("B", { type: "Pay" });
    here.setTimer("retry", 500);
    return { ...state, asked: true };
  },
  onTimer: (state, timer, here) => {
    if (timer === "later") here.send("B", { type: "Again" });
    else if (!state.done && here.rules.retry) here.send("B", { type: "Pay" });
  },
  onMessage: {
    Pay: (state, _, from, here) => {
      here.send(from, { type: "Receipt" });
      if (state.count === 0) return { ...state, count: 1 };
      here.explain(here.rules.dedupe ? "It ignores the repeat." : "It counts the repeat.", { section: "§2", rule: "dedupe" });
      return here.rules.dedupe ? state : { ...state, count: state.count + 1 };
    },
    Again: (state) => ({ ...state, count: state.count + 1 }),
    Receipt: (state, _, from, here) => {
      if (!here.rules.stop) here.setTimer("later", 900);
      if (!here.rules.forget) here.setTimer("later", 900);
      here.cite("forget");
      return { ...state, done: true };
    },
  },
  invariants: { once: { title: "At most once", holds: (nodes) => nodes.every(({ count }) => count <= 1), violated: () => "B is paid twice." } },
  eventually: { paid: { title: "B is paid", holds: (_, { states }) => states.B.count > 0 } },
  picture: (_, { stateOf }) =>
    draw.board(draw.row(["A", "B"].map((id) => draw.server(id, { holds: draw.cell(id + " count", { text: String(stateOf(id).count) }) }))), { description: "" }),
  scenarios: {
    calm: { title: "Calm", watch: "", script: [pay, deliver, cue.deliver("Receipt", "B", "A")] },
    slow: { title: "Slow", watch: "", script: [pay, cue.timer("A", "retry"), deliver, deliver, cue.deliver("Receipt", "B", "A")] },
    careless: { title: "Careless", watch: "", without: ["dedupe"], script: [pay, cue.timer("A", "retry"), deliver, deliver] },
    lost: { title: "Lost", watch: "", script: [pay, cue.drop("Pay", "A", "B"), cue.timer("A", "retry"), deliver] },
    seeded: { title: "Seeded", watch: "", schedule: [request(0, "A", { type: "pay" })] },
  },
});`,
});

const pairIn = (scenario: string, id: string) =>
  pairOf(
    playCue(lab, { lab: lab.id, scenario }, {}),
    lab.rules.find((rule) => rule.id === id)!,
  );

const countAt = ({ run, to }: Side): unknown => (run.worlds[to]!.nodes["B"]!.state as { count: number }).count;

it("the evidence of a step has its prompt, unless the reply would be drawn beside it", () => {
  const played = playCue(lab, { lab: lab.id, scenario: "calm" }, {});
  const countsAt = (state: number) => evidenceOfStep(played, state).map(({ length }) => length);
  expect({ answered: countsAt(2), unanswered: countsAt(3) }).toEqual({ answered: [0, 1], unanswered: [1, 0] });
});

it("a success that is wrong keeps its tick, on a red phone", () => {
  const tandem = labFrom({ "tandem.lab.ts": tandemSource });
  const { broken } = pairOf(playCue(tandem, { lab: tandem.id, scenario: "crash" }, {}), tandem.rules[0]!)!;
  const view = { presenter: tandem.presenter, size: { width: 450, height: 380 } };
  const keys = diagramShapes(stagedKeyframe(broken, beatsOf(broken).at(-1), view)).map(({ key }) => key);
  expect(keys.join()).toContain("Bob notice success");
  expect(keys.join()).not.toContain("notice harm");
  expect(allMarks(diagramSourceOf({ ...broken, cursor: broken.to }).picture!.root)).toContainEqual(
    expect.objectContaining({ id: "Bob", wrong: true }),
  );
});

describe("a pair", () => {
  it.each([
    ["a scripted run", "slow", "dedupe", 4],
    ["a scenario that has the rule off already", "careless", "dedupe", 4],
    ["a run that lacks the timer and the message which do the harm", "calm", "stop", 5],
    ["a run without a script", "seeded", "stop", 5],
  ])("of %s is safe with the rule, and ends in the harm without it", (_, scenario, rule, decidedAt) => {
    const { kept, broken, harm } = pairIn(scenario, rule)!;
    expect([kept.setup.off, broken.setup.off]).toEqual([[], [rule]]);
    expect([countAt(kept), countAt(broken)]).toEqual([1, 2]);
    expect(harm).toMatchObject({ property: "once", headline: "B is paid twice." });
    expect(broken.decidedAt).toBe(decidedAt);
    expect(kept.run.steps.slice(0, decidedAt - 1)).toEqual(broken.run.steps.slice(0, decidedAt - 1));
  });

  it("gets stuck without a rule that protects a goal", () => {
    const { kept, broken, harm } = pairIn("lost", "retry")!;
    expect([countAt(kept), countAt(broken)]).toEqual([1, 0]);
    expect(harm).toMatchObject({ property: undefined, headline: "This never happens: “B is paid”" });
  });

  it("names the decision, and rings the cell that it changes, or else the whole node", () => {
    const { kept, broken } = pairIn("slow", "dedupe")!;
    expect([kept, broken].map((side) => narrationAt(side, side.decidedAt))).toEqual([
      "B ignores the repeat.",
      "B counts the repeat.",
    ]);
    const view = { presenter: lab.presenter, size: { width: 450, height: 380 } };
    const ringed = (side: Side) =>
      beatsOf(side).flatMap((beat) =>
        stagedKeyframe(side, beat, view).marks.some(({ key }) => key === "decision") ? beat.to : [],
      );
    expect([kept, broken].map(({ staging }) => staging.decision?.mark)).toEqual([undefined, "B count"]);
    expect(ringed(kept)).toEqual([kept.decidedAt]);
    expect(ringed(broken)).toEqual(beatsOf(broken).flatMap(({ to }) => (to >= broken.decidedAt ? to : [])));
  });

  it("marks the step that sets a timer as the decision, and not whichever step the timer displaces", () => {
    const { kept, broken } = pairOf(
      playCue(lab, { lab: lab.id, scenario: "calm" }, {}),
      lab.rules.find(({ id }) => id === "forget")!,
      { decisions: ["No reminder", "A reminder"] },
    )!;
    const received = [kept, broken].map(({ run, decidedAt }) => run.events[decidedAt - 1]?.packet?.from);
    expect([kept.decidedAt, broken.decidedAt, ...received]).toEqual([3, 3, "B", "B"]);
  });

  it("does not exist for a run that never needs the rule", () => {
    expect([pairIn("calm", "dedupe"), pairIn("calm", "retry")]).toEqual([undefined, undefined]);
  });
});

it("a switch borrows another scene's run if its own does not need the rule, and then drops its words", () => {
  const scenes = ["calm", "slow"].map((scenario) => ({
    cue: { kind: "run", target: { lab: lab.id, scenario } } as const,
  }));
  const pairAt = (at: number) =>
    pairOfSwitch(lab, scenes, { scene: scenes[at]!, rule: { id: "dedupe", decisions: ["Yes", "No"], cause: "Why." } });
  expect(pairAt(1)).toMatchObject({ isOwn: true, broken: { line: "No" }, harm: { cause: "Why." } });
  expect(pairAt(0)).toMatchObject({ isOwn: false, broken: { line: "B is paid twice" } });
});
