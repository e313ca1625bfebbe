// PBFT's defences against a forging primary, and the liveness rules of its view change.
import { describe, expect, it } from "vitest";
import type { Recording } from "#simulator/kernel/recording";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { pairOf } from "#simulator/lab-kit/story/pair";
import { pbft } from "#simulations/index";
import type { Message, PbftNode, Request } from "#simulations/protocols/pbft/state";
import { scriptedRun, violatedIn } from "../../scripted-run";
import { play } from "../../played-verdict";

type Run = Recording<PbftNode, Message, Request>;

const ask = cue.request("C", { type: "ask" });
const field = ({ last }: Run, name: "view" | "executed"): readonly unknown[] =>
  Object.values(last.nodes).flatMap(({ up, state }) => (up && state.role === "replica" ? [state[name]] : []));
const timersAt = ({ last }: Run, id: string): number => last.timers.filter(({ node }) => node === id).length;

describe("a Byzantine primary", () => {
  const forgery = [ask, ...["R1", "R2", "R3"].map((to) => cue.request("R0", { type: "tell", to, operation: "y" }))];

  it("cannot get a forged request executed", () => {
    const run = scriptedRun(pbft, "forged-request", forgery);
    expect([field(run, "executed"), violatedIn(run)]).toEqual([["x", "x", "x"], []]);
  });

  it("deceives the backups and the client if signatures go unchecked", () => {
    expect(violatedIn(scriptedRun(pbft, "forged-request", forgery, { off: ["signature"] }))).toEqual([
      "result",
      "requested",
    ]);
  });

  it("cannot propose the client's request before receiving it", () => {
    const { model, last } = scriptedRun(pbft, "forged-request", [], {}, 0);
    const proposals = model.protocol
      .inputs(last.nodes["R0"]!.state, "R0")
      .flatMap((input) => (input.type === "tell" ? [input.operation] : []));
    expect(new Set(proposals)).toEqual(new Set(["y"]));
  });
});

describe("a view change", () => {
  it("draws in a replica once f + 1 others have asked for it", () => {
    const viewsAfter = (...ids: readonly string[]): readonly unknown[] => {
      const script = ids.flatMap((id) => [cue.timer(id), cue.deliver("ViewChange", id, "R0")]);
      return field(scriptedRun(pbft, "new-primary", script, {}, script.length), "view");
    };
    expect(viewsAfter("R2")).toEqual([0, 0, 1, 0]);
    expect(viewsAfter("R2", "R3")).toEqual([1, 0, 1, 1]);
  });

  it("succeeds at the first attempt when only three replicas are up", () => {
    const accepted = [
      cue.deliver("Request", "C", "R0"),
      cue.deliver("PrePrepare", "R0", "R1"),
      cue.deliver("PrePrepare", "R0", "R2"),
    ];
    const run = scriptedRun(pbft, "silent-replica", [
      cue.crash("R3"),
      ask,
      ...accepted,
      cue.timer("R1"),
      cue.timer("R2"),
    ]);
    expect(field(run, "view")).toEqual([1, 1, 1]);
    expect(field(run, "executed")).toEqual(["x", "x", "x"]);
  });

  it("is timed only once 2f + 1 replicas have asked for it", () => {
    const timersAfter = (...script: readonly ReturnType<typeof cue.crash>[]): number =>
      timersAt(scriptedRun(pbft, "new-primary", script, {}, script.length), "R2");
    const two = [cue.timer("R2"), cue.timer("R3"), cue.deliver("ViewChange", "R3", "R2")];
    expect([timersAfter(...two), timersAfter(...two, cue.timer("R0"), cue.deliver("ViewChange", "R0", "R2"))]).toEqual([
      0, 1,
    ]);
  });
});

it("recovers from a lost request without a view change, because backups relay it", () => {
  const run = scriptedRun(pbft, "silent-replica", [
    ask,
    cue.drop("Request", "C", "R0"),
    cue.timer("C"),
    cue.drop("Request", "C", "R0"),
  ]);
  expect([field(run, "view"), field(run, "executed")]).toEqual([
    [0, 0, 0, 0],
    ["x", "x", "x", "x"],
  ]);
});

it("does not make a quorum out of a duplicated view-change message, except in a run that was saved that way", () => {
  const beginsView = (perSender: boolean) => {
    const after = ["8:crash R3", "9:Duplicate ViewChange 1, “pay Ann” prepared to R1"];
    return play("pbft/new-primary", { parameters: { perSender } }, after, 40)
      .worlds.flatMap(({ packets }) => packets)
      .some(({ message }) => expect.objectContaining({ type: "NewView" }).asymmetricMatch(message));
  };
  expect([true, false].map(beginsView)).toEqual([false, true]);
});

describe("the switch on signed proofs", () => {
  it("marks the arrival of the liar's report as its decision", () => {
    const shown = playCue(pbft, { lab: pbft.id, scenario: "deciding-report" }, {});
    const rule = pbft.rules.find(({ id }) => id === "proof")!;
    const { kept, broken } = pairOf(shown, rule, { decisions: ["Rejects", "Believes"] })!;
    const senders = [kept, broken].map(({ run, decidedAt }) => run.events[decidedAt - 1]?.packet?.from);
    expect(senders).toEqual(["R3", "R3"]);
  });
});
