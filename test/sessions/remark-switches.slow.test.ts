// On an annotated paper, a switch breaks the picture of the remark that owns it, and the words work without the PDF.
import { describe, expect, it } from "vitest";
import { chartFrames, openFinding } from "#programs/proofs/panels";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { pairOfSwitch, startsOff } from "#simulator/lab-kit/scenes/guide-runs";
import { statedRules } from "#simulations/descriptions";
import { labOf, type PlacedSwitch, type Scene, withSettingsOf } from "#reading/model/scene";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import { ownRemarksOf } from "#reading/remarks/remarks-problems";
import { continuesScene } from "#programs/webview/stage/guide-pair";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

const files = shippedSeasons.flatMap(({ season }) =>
  season.sessions.flatMap((session) => ownRemarksOf(season, session, knownLabs)),
);

it("finds the built-in remarks", () => expect(files.length).toBeGreaterThanOrEqual(7));

describe.each(files.map((each) => [each.file, each] as const))("%s", (_, { remarks, casts, reading }) => {
  const scenes = remarks.map(({ scene }) => scene);
  const played = playGuide({ scenes, casts });
  const links = scenes.flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })));
  const onPage = statedRules.filter(({ paper }) => isSamePaper({ title: paper }, reading));
  const nameOf = ({ lab, id }: { readonly lab: string; readonly id: string }): string => `${lab}/${id}`;

  function faultOf({ scene, rule }: PlacedSwitch): string | undefined {
    const lab = played.lab(labOf(scene.cue));
    const { cue } = scene;
    if (!rule.decisions || !rule.cause) return 'Give its link a title: "With it / Without it / Cause."';
    if (!lab || cue.kind !== "run") return "Its remark has no picture to break.";
    if (lab.kind === "study") {
      const drawn = ({ from }: Scene) => JSON.stringify(chartFrames(openFinding(lab, cue.target, from)).at(-1));
      return drawn(scene) === drawn(withSettingsOf(scene, rule)) ? "It does not change its remark's chart." : undefined;
    }
    if (lab.id !== rule.lab) return "Its remark shows another simulation.";
    if (startsOff(lab, scene, rule)) return "Its remark's run already lacks the rule.";
    const pair = pairOfSwitch(lab, [scene], { scene, rule });
    if (!pair) return "Its remark's run goes no worse without it.";
    return continuesScene(lab, scene, pair) ? undefined : "It plays another run than its remark's.";
  }

  it("has exactly one remark for each switch on the page", () => {
    expect(links.map(({ rule }) => nameOf(rule)).toSorted()).toEqual(onPage.map(nameOf).toSorted());
  });

  it("has no switch that needs a caveat", () => {
    expect(onPage.filter(({ fit, caveat }) => fit ?? caveat).map(nameOf)).toEqual([]);
  });

  it("has switches that break their own remark's picture", () => {
    const faults = links.map((link) => [nameOf(link.rule), faultOf(link)]);
    expect(faults.filter(([, fault]) => fault !== undefined)).toEqual([]);
  });

  it("mentions nothing that a reader without the PDF lacks", () => {
    const absent = /\bswitch(?:ing)? (?:it |them )?off\b|\bthe margin\b(?! of)|\bpoint at\b|\b(?:this|next) page\b/i;
    expect(remarks.flatMap(({ id, text }) => absent.exec(text)?.map((words) => `${id}: ${words}`) ?? [])).toEqual([]);
  });
});
