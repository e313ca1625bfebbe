import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { labs } from "#simulations/index";
import { conclusionOf, suggestionOf } from "#programs/webview/player/conclusion";
import { seek, stepForward } from "#programs/webview/player/state/moves";
import { followLink, openAtStart, openTarget } from "#programs/webview/player/state/opening";
import { type PlayerState, storyIn } from "#programs/webview/player/state/player-state";
import { withOtherStep } from "#test/pages/player/other-step";

const paxos = labs.find(({ id }) => id === "paxos") as Lab;
const start = (scenario = "one-president"): PlayerState => openTarget(paxos, { lab: "paxos", scenario });
const atEnd = (state: PlayerState): PlayerState => seek(state, state.length);

describe("a scenario's conclusion", () => {
  it("appears on the last step and not before", () => {
    const end = atEnd(start());
    expect(conclusionOf(end)).toBe(end.scenario.claim);
    expect(conclusionOf(seek(end, end.cursor - 1))).toBeUndefined();
  });

  it("is withheld if the run does not support it", () => {
    expect(conclusionOf(atEnd(openAtStart(paxos, { ...start().scenario, shows: () => false }, {})))).toBeUndefined();
  });

  it("is withheld at every step of a run with other settings or an injected fault", () => {
    const scenario = { ...start().scenario, shows: () => true };
    const lab = { ...paxos, scenarios: [scenario] };
    const crashed = withOtherStep(seek(openAtStart(lab, scenario, {}), 2), { type: "crash", node: "E" });
    for (let state of [crashed, openAtStart(paxos, scenario, { seed: 99 })])
      for (let step = 0; step <= scenario.steps; step++, state = stepForward(state))
        expect(conclusionOf(state)).toBeUndefined();
  });
});

describe("the suggestion for what to try next", () => {
  it("defaults to the next featured scenario", () => {
    const { tryNext: _, ...scenario } = paxos.scenarios.find(({ id }) => id === "tea-or-coffee")!;
    expect(suggestionOf(openAtStart(paxos, scenario, {}))).toMatchObject({ scenario: "one-leader" });
  });

  it("names a rule or another scenario that exists, in every simulation", () => {
    const broken = labs.flatMap(({ id: lab, scenarios, rules }) =>
      scenarios.flatMap(({ id, tryNext }) => {
        if (!tryNext) return [];
        const exists =
          "breakRule" in tryNext
            ? rules.some((rule) => rule.id === tryNext.breakRule)
            : tryNext.scenario !== id && scenarios.some((other) => other.id === tryNext.scenario);
        return exists ? [] : [`${lab}/${id}`];
      }),
    );
    expect(broken).toEqual([]);
  });
});

it("a link to the open scenario restarts it with its questions, unless it names a key step", () => {
  const target = { lab: "paxos", scenario: "b3-bites" };
  const atKeyStep = followLink(start("b3-bites"), { ...target, moment: "passed" });
  expect([atKeyStep.cursor > 0, storyIn(atKeyStep)?.asking]).toEqual([true, false]);
  expect(followLink(atKeyStep, target)).toMatchObject({ cursor: 0, mode: { asking: true } });
});
