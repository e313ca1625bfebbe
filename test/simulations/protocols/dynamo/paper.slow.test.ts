// Dynamo's recovery mechanisms, and the property that reads see completed writes.
import { describe, expect, it } from "vitest";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import type { ClientEvent } from "#simulator/kernel/client-history";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { historyOf } from "#simulator/lab-kit/client-anomalies";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { findOmittedItem } from "#simulations/protocols/dynamo/properties";
import { mergedCartItems } from "#simulations/protocols/dynamo/state";
import { dynamo } from "#simulations/index";
import { scriptedRun, violatedIn } from "../../scripted-run";

type Run = ReturnType<typeof ringRun>;

/** B, C and D hold the replicas, and E, F, G and A follow on the ring. */
const ringRun = (script: readonly ReturnType<typeof cue.crash>[], off: readonly string[] = [], parameters = {}) =>
  scriptedRun(dynamo, "ring", script, { off, parameters });
const cartAt = ({ last }: Run, id: string): readonly string[] => mergedCartItems(last.nodes[id]!.state.versions);
const hintsAt = ({ last }: Run, id: string): readonly string[] => last.nodes[id]!.state.hints.map(({ owner }) => owner);
const outcomes = ({ last }: Run): readonly string[] => historyOf(last).map(({ status }) => status);
const addAtB = cue.request("B", { type: "add" });
const acknowledgedByC = [cue.deliver("Store", "B", "C"), cue.deliver("Stored", "C", "B")];

it("accepts the next request as soon as a quorum has replied", () => {
  expect(outcomes(ringRun([cue.crash("D"), addAtB, ...acknowledgedByC, addAtB]))).toEqual(["ok", "ok"]);
});

it("walks the ring until it finds healthy nodes, and tells each whom it stands in for", () => {
  const run = ringRun([...["C", "D", "E", "F"].map((id) => cue.crash(id)), addAtB], ["usual"], { crashes: 4 });
  expect(outcomes(run)).toEqual(["ok"]);
  expect([hintsAt(run, "G"), hintsAt(run, "A")]).toEqual([["C"], ["D"]]);
});

describe("hinted handoff", () => {
  const hinted = [
    cue.crash("D"),
    addAtB,
    cue.drop("Store", "B", "D"),
    ...acknowledgedByC,
    cue.timer("B"),
    cue.deliver("Store", "B", "E"),
  ];

  it("keeps the hint while the owner is down", () => {
    expect(hintsAt(ringRun(hinted, ["usual"]), "E")).toEqual(["D"]);
  });

  it.each([
    ["the handoff is lost", [cue.timer("E"), cue.drop("Handoff", "E", "D")]],
    ["the stand-in restarts", [cue.crash("E"), cue.restart("E")]],
  ])("reaches the owner although %s", (_, fault) => {
    const run = ringRun([...hinted, ...fault, cue.restart("D")], ["usual"]);
    expect([cartAt(run, "D"), hintsAt(run, "E")]).toEqual([["pen"], []]);
  });

  it("does not let read repair turn a stand-in into a replica", () => {
    const read = [
      cue.request("B", { type: "read" }),
      cue.timer("B"),
      cue.deliver("Ask", "B", "F"),
      cue.deliver("Versions", "F", "B"),
    ];
    const run = ringRun(
      [
        addAtB,
        cue.crash("C"),
        cue.crash("D"),
        cue.timer("B"),
        cue.drop("Store", "B", "F"),
        cue.deliver("Store", "B", "E"),
        cue.deliver("Stored", "E", "B"),
        ...read,
      ],
      ["usual"],
    );
    expect(cartAt(run, "F")).toEqual([]);
  });
});

it.each([1, 2])("repairs a replica whose reply arrives after a read with R = %i has completed", (readNodes) => {
  const read = [cue.request("C", { type: "read" }), cue.deliver("Ask", "C", "B"), cue.deliver("Versions", "B", "C")];
  const run = ringRun([addAtB, cue.drop("Store", "B", "D"), ...acknowledgedByC, ...read], [], { readNodes });
  expect(cartAt(run, "D")).toEqual(["pen"]);
});

describe("the property that reads see completed writes", () => {
  const operation = (
    client: string,
    kind: "read" | "write",
    input: string | null,
    output: string | null = null,
  ): readonly ClientEvent[] => [
    { type: "call", client, object: "", kind, input },
    { type: "answer", client, output },
  ];
  const readsOnlyPen = operation("reader", "read", null, "pen");

  it.each([
    ["after a merge", [null, "book"], "book"],
    ["after another item is removed", ["book", "cup", "remove cup"], "book"],
    ["after the item is removed and added again", ["book", "remove book", "book"], "book"],
    ["but not after the item is removed", ["book", "remove book"], undefined],
  ])("is violated by a missing item %s", (_, writes, omitted) => {
    const events = writes.flatMap((input, at) => operation(`writer ${at}`, "write", input));
    expect(findOmittedItem([...events, ...readsOnlyPen])).toBe(omitted);
  });

  it("can still be violated in a run that has removed an item", () => {
    const script = [
      addAtB,
      ...acknowledgedByC,
      cue.request("B", { type: "remove" }),
      ...acknowledgedByC,
      addAtB,
      ...acknowledgedByC,
      cue.request("D", { type: "read" }),
    ];
    expect(violatedIn(ringRun(script, ["overlap"]))).toEqual(["shown"]);
  });
});

it.each([true, false])("replicas always converge after a lost message only with anti-entropy: %s", (antiEntropy) => {
  const setup = modelCheckingSetup(dynamo, dynamo.liveness);
  const search = searchLabLiveness(dynamo, {
    prematureStates: 20_000,
    setup: { ...setup, parameters: { ...setup.parameters, antiEntropy } },
    bounds: defaultSearchBounds,
  });
  let step = search.next();
  while (!step.done) step = search.next();
  const { complete, goals } = step.value;
  expect({ complete, converges: goals.map(({ noWayOut, endless }) => !noWayOut && !endless) }).toEqual({
    complete: true,
    converges: [antiEntropy],
  });
});
