// What a switch in a paper shows must be the effect of its rule, and of nothing else.
import { describe, expect, it } from "vitest";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { excusesFor } from "#simulator/kernel/assumptions";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { statedRules } from "#simulations/descriptions";
import { findLab } from "#simulations/index";
import { type Scene, sceneOfRun } from "#reading/model/scene";
import { linkToClip } from "#programs/webview/stage/clip-link";
import {
  continuesScene,
  failureInScene,
  guidePair,
  switchInGuide,
  switchOnScene,
} from "#programs/webview/stage/guide-pair";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

const sessions = shippedSeasons.flatMap(({ season }) => season.sessions);
const guides = sessions.map((session) => ({ scenes: session.scenes, played: playGuide(session) }));

/** The assumption that a rule stands for, and that its switch is therefore meant to lift. */
const assumptionOf: Readonly<Record<string, string>> = { "clocks/arrival": "delivered" };

const usesLab = (scenes: readonly Scene[], id: string): boolean =>
  scenes.some(({ cue }) => cue.kind === "run" && cue.target.lab === id);

/** Returns what the switch plays beside each guide that has a run for it: a pair, or else a failure on its own. */
const shownFor = (labId: string, id: string) =>
  guides
    .filter(({ scenes }) => usesLab(scenes, labId))
    .flatMap(({ scenes, played }) => {
      const lab = played.lab(labId) as Lab;
      const placed = switchInGuide(scenes, lab, id);
      const pair = guidePair(lab, scenes, placed);
      const broken = pair?.broken ?? (placed && failureInScene(lab, placed)?.clip);
      return broken ? [{ pair, broken }] : [];
    });

it.each([...new Set(statedRules.map(({ lab, id }) => `${lab}/${id}`))])(
  "the harm of %s is absent with the rule on and the same settings",
  (name) => {
    const [labId = "", id = ""] = name.split("/");
    const lab = findLab(labId)!;
    const rule = lab.rules.find((each) => each.id === id)!;
    const shown = shownFor(labId, id);
    for (const { pair, broken } of shown) {
      const withRule = { ...broken.setup, off: broken.setup.off.filter((each) => each !== id) };
      const property = pair?.harm.property ?? rule.protects;
      expect([pair?.kept.setup, broken.setup.off]).toEqual([withRule, expect.arrayContaining([id])]);
      expect(pair?.kept.run.violations().map((each) => each.property)).not.toContain(property);
      // A fault that the protocol assumes away would do harm with the rule on too.
      const { events, worlds, schedules } = broken.run;
      const judged = { model: broken.lab.build(withRule), events: [...events], worlds, schedules };
      const excuses = excusesFor(judged, property, pair?.harm.at ?? broken.to).map(({ assumption }) => assumption.id);
      expect(excuses.filter((each) => each !== assumptionOf[name])).toEqual([]);
    }
    if (shown.length > 0) return;
    // The switch plays the checker's counterexample, whose settings `rules-on.slow.test.ts` searches with the rule on.
    // That is a fair control only if both searches make the same assumptions.
    const setup = modelCheckingSetup(lab, rule.broken);
    const assumed = (off: readonly string[]) =>
      lab
        .build({ ...setup, off })
        .assumptions?.map((each) => each.id)
        .filter((each) => each !== assumptionOf[name]);
    expect(assumed([id])).toEqual(assumed([]));
  },
);

it("no switch needs a caveat, which would mean that its sentence does not quite state its rule", () => {
  const inexact = statedRules.filter(({ fit, caveat }) => fit ?? caveat);
  expect(inexact.map(({ lab, id }) => `${lab}/${id}`)).toEqual([]);
});

describe("the run on screen", () => {
  const paxos = findLab("paxos")!;
  const sceneOf = (scenario: string): Scene => sceneOfRun({ target: { lab: "paxos", scenario } });
  const needsB3 = sceneOf("leader-leaves");
  const calm = sceneOf("one-leader");

  it("is replayed only if it needs the rule", () => {
    expect(switchOnScene(needsB3, paxos, "B3")?.scene).toBe(needsB3);
    expect(switchOnScene(calm, paxos, "B3")).toBeUndefined();
  });

  it("is the only one that is called the same", () => {
    const pair = guidePair(paxos, [needsB3], switchOnScene(needsB3, paxos, "B3"))!;
    expect([needsB3, calm, undefined].map((scene) => continuesScene(paxos, scene, pair))).toEqual([true, false, false]);
  });
});

describe("a replay in Notes", () => {
  const paxos = findLab("paxos")!;
  const pairOn = (scene: Scene) => guidePair(paxos, [scene], switchOnScene(scene, paxos, "B3"))!;
  const guideScene = sceneOfRun({ target: { lab: "paxos", scenario: "leader-leaves" } });
  const rule = { lab: "paxos", id: "B3", sentence: "The latest vote decides the value." };
  const scenes = [{ ...guideScene, switches: [rule] }];
  const otherPair = pairOn(sceneOfRun({ target: { lab: "paxos", scenario: "tea-or-coffee" } }));
  const seen = { harm: otherPair.harm.headline, run: linkToClip(otherPair.broken) };

  it("plays the stored run if the reader saw it in place of the guide's", () => {
    expect(switchInGuide(scenes, paxos, "B3", seen)).toBeUndefined();
    expect(continuesScene(paxos, sceneOfRun({ target: { lab: "paxos", run: seen.run } }), otherPair)).toBe(true);
  });

  it("plays the guide's switch if the reader crossed out its sentence, or no run is stored", () => {
    expect(switchInGuide(scenes, paxos, "B3", { ...seen, sentence: rule.sentence })?.rule).toBe(rule);
    expect(switchInGuide(scenes, paxos, "B3")?.rule).toBe(rule);
  });

  it("plays the guide's switch if that is what the reader saw beside the paper", () => {
    const lost = guides.flatMap(({ scenes: all, played }) =>
      statedRules
        .filter(({ lab }) => usesLab(all, lab))
        .filter(({ lab: labId, id }) => {
          const lab = played.lab(labId) as Lab;
          const pair = guidePair(lab, all, switchInGuide(all, lab, id));
          return pair && !switchInGuide(all, lab, id, { harm: "", run: linkToClip(pair.broken) });
        }),
    );
    expect(lost.map(({ lab, id }) => `${lab}/${id}`)).toEqual([]);
  });
});
