// Checks Fast Paxos against the claims of its paper.
import { describe, expect, it } from "vitest";
import { chooseBySeed, type ScriptCue, simulate } from "#simulator/kernel/step-choosers";
import { phraseToText } from "#simulator/kernel/phrase";
import { Recording } from "#simulator/kernel/recording";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { fastPaxos } from "#simulations/index";
import type { FastPaxosNode, Message, Request } from "#simulations/protocols/fast-paxos/state";
import type { Lab } from "#simulator/lab-kit/lab";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { setupFor } from "#simulator/lab-kit/settings";
import { scenarioOf, scenarioRun } from "../../scenario-run";
import { byScript } from "../../by-script";

type FastCue = ScriptCue<FastPaxosNode, Message, Request>;

function rounds(script: readonly FastCue[], parameters: Readonly<Record<string, string | number>>, more: number) {
  const setup = setupFor(fastPaxos, fastPaxos.scenarios[0]!, { parameters: { clients: 2, crashes: 2, ...parameters } });
  const run = new Recording(fastPaxos.build(setup), { ...fastPaxos.timing(setup), plan: [] }, 1);
  simulate(run, byScript(script), script.length);
  simulate(run, chooseBySeed, script.length + more);
  const lead = run.last.nodes["Lead"]!.state;
  return { run, learned: lead.role === "coordinator" ? lead.learned : null };
}

it.each(["coordinated", "uncoordinated", "restart"])(
  "chooses a value while a classic quorum is up (§3.3), recovery: %s",
  (recovery) => {
    // The coordinator falls back to a classic round.
    const gone = [cue.crash("D"), cue.crash("E"), cue.request("Ann", { type: "propose" })] as readonly FastCue[];
    expect(rounds(gone, { recovery }, 60).learned).toBe("α");
  },
);

it("bases uncoordinated recovery on a fast quorum, because the next round is fast (§3.2)", () => {
  const split = [
    cue.request("Ann", { type: "propose" }),
    cue.request("Bob", { type: "propose" }),
    cue.deliver("Propose", "Ann", "A"),
    cue.deliver("Propose", "Bob", "B"),
    cue.deliver("Propose", "Ann", "C"),
    cue.deliver("Propose", "Bob", "D"),
    cue.deliver("Propose", "Bob", "E"),
    cue.deliver("Vote", "B", "A"),
    cue.deliver("Vote", "C", "A"),
    cue.deliver("Vote", "E", "A"),
  ] as readonly FastCue[];
  const votes = (script: readonly FastCue[]): unknown => {
    const { state } = rounds(script, { recovery: "uncoordinated" }, 0).run.last.nodes["A"]!;
    return state.role === "acceptor" && state.cast.map(({ round }) => round);
  };
  // Every acceptor examines the quorum A, B, C and D.
  expect(votes(split)).toEqual([1]);
  const all = [...split, cue.deliver("Vote", "D", "A") as FastCue];
  expect(votes(all)).toEqual([1, 2]);
  // A knows that E voted for β; the rule ignores that vote.
  const { explanations } = rounds(all, { recovery: "uncoordinated" }, 0).run.events.at(-1)!;
  expect(explanations.map(({ phrase }) => phraseToText(phrase)).join(" ")).toContain(
    "Judging by the votes of A, B, C and D, neither tea nor coffee can have been chosen",
  );
});

it("explains why an acceptor ignores a late proposal (§3.1)", () => {
  const late = [
    cue.timer("Lead"),
    cue.deliver("Prepare", "Lead", "A"),
    cue.request("Ann", { type: "propose" }),
    cue.deliver("Propose", "Ann", "A"),
  ] as readonly FastCue[];
  const { explanations } = rounds(late, {}, 0).run.events.at(-1)!;
  expect(explanations.map(({ phrase }) => phraseToText(phrase))).toEqual(["Only Lead may propose in round 2."]);
});

describe("two clients that propose in quick succession", () => {
  /** The mean of a dozen runs. */
  const mean = (measure: string, parameters: Readonly<Record<string, string | number>>): number => {
    const lab = fastPaxos as Lab;
    const scenario = scenarioOf(lab, "close-together");
    const all = Array.from({ length: 12 }, (_, seed) => {
      const overrides = { parameters, seed };
      return evaluateMeasure(
        lab.measures.find(({ id }) => id === measure)!,
        scenarioRun(lab, scenario, overrides),
        setupFor(lab, scenario, overrides),
      )!;
    });
    return all.reduce((sum, one) => sum + one, 0) / all.length;
  };

  it("collide less often as the gap grows, and never if latency is constant", () => {
    const [atOnce, soon, later] = [0, 20, 50].map((apart) => mean("collisions", { apart }));
    expect(atOnce).toBeGreaterThan(soon!);
    expect(soon).toBeGreaterThan(later!);
    expect([later, mean("collisions", { spread: 0 })]).toEqual([0, 0]);
  });

  it("gain from a fast round unless they collide", () => {
    const saved = (apart: number): number =>
      mean("time", { apart, first: "classic" }) - mean("time", { apart, first: "fast" });
    expect([saved(50) > 10, saved(0) < -10]).toEqual([true, true]);
  });
});
