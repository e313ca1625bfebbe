// Checks the scenes in which a draft's remarks show it: their links into its runs, their switches and their pictures.
import { errorMessage } from "#base/errors";
import { joinList } from "#base/text";
import type { Lab } from "#simulator/lab-kit/lab";
import { clipOfScene, handlesOfScene, pairOfSwitch, runOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { findPictureFaults } from "#simulator/lab-kit/scenes/picture-faults";
import { captionAt, type Clip, restOf } from "#simulator/lab-kit/story/clip";
import { diagramSourceOf } from "#simulator/lab-kit/story/diagram-of-run";
import { describeEnding } from "#simulator/lab-kit/story/ending";
import { firstMatchingSteps } from "#simulator/lab-kit/story/step-search";
import type { DraftedLabFinding, NarratedScene, ShownFrame } from "#reading/model/drafted-lab-report";
import { labOf, type Scene, type Switch } from "#reading/model/scene";
import { allMarks } from "#simulator/views/diagram/board/tree";
import { tell, tellInLine } from "./played-draft";
import { checkLabels, sameOutcomeFaults } from "./label-faults";
import { clipPicture } from "./panels";
import { cueFaults, keepFaults, phraseFaults } from "./phrase-faults";
import { labelsIn } from "./transcript";

interface CheckedScene {
  readonly findings: readonly DraftedLabFinding[];
  readonly narration: NarratedScene;
}

const unplayed = (...messages: readonly string[]): CheckedScene => ({
  findings: messages.map((message) => ({ message })),
  narration: { steps: [], switches: [] },
});

const blocking = ({ message }: DraftedLabFinding): DraftedLabFinding => ({ message });
const cosmetic = ({ message }: DraftedLabFinding): DraftedLabFinding => ({ message, isCosmetic: true });

export const missingSwitches = ({ id: lab, rules }: Lab, scenes: readonly Scene[]): readonly DraftedLabFinding[] =>
  rules
    .filter(
      ({ id }) =>
        !scenes.some(({ switches }) => switches.some((each) => each.lab === lab && each.id === id && each.decisions)),
    )
    .map(({ id }) => ({ message: `The rule “${id}” needs a switch that says what happens with it and without it.` }));

export function checkScene(lab: Lab, scene: Scene): CheckedScene {
  const { cue } = scene;
  if (cue.kind !== "run" || labOf(cue) !== lab.id) {
    const own = scene.switches.filter((each) => each.lab === lab.id && each.decisions);
    return unplayed(...own.map(({ id }) => `The switch of “${id}” needs a run of the simulation beside it.`));
  }
  const { scenario } = cue.target;
  const scenarios = lab.scenarios.map(({ id }) => id);
  if (scenario !== undefined && !scenarios.includes(scenario))
    return unplayed(`There is no scenario “${scenario}”. The simulation has ${joinList(scenarios)}.`);
  try {
    return playScene(lab, scene);
  } catch (thrown) {
    return unplayed(`Its run cannot be shown: ${errorMessage(thrown)}`);
  }
}

function playScene(lab: Lab, scene: Scene): CheckedScene {
  const played = runOfScene(lab, scene);
  const clip = clipOfScene(lab, [], scene, false);
  if (!played || !clip) return unplayed();
  // The phrases of a scene with a handle name its outcomes.
  const phrases = handlesOfScene(lab, scene) ? [] : phraseFaults(clip, true);
  const switches = scene.switches
    .filter((each) => each.lab === lab.id && each.decisions)
    .map((each) => checkSwitch(lab, scene, each));
  return {
    findings: [
      ...[...cueFaults(played, scene), ...phrases, ...keepFaults(clip)].map(blocking),
      ...switches.flatMap(({ findings }) => findings),
      ...[...checkLabels(clip, "").faults, ...findPictureFaults(clip)].map(cosmetic),
    ],
    narration: {
      steps: withMoments(clip),
      frame: frameAt(clip, restOf(clip), captionAt(clip, restOf(clip))),
      switches: switches.map(({ findings: _, ...narration }) => narration),
    },
  };
}

function frameAt(clip: Clip, step: number, caption: string): ShownFrame {
  const { picture } = diagramSourceOf({ ...clip, cursor: step });
  const waiting = (picture ? allMarks(picture.root) : []).flatMap((mark) =>
    mark.kind === "phone" && "sign" in mark.screen && mark.screen.sign === "waiting" ? (mark.name ?? mark.id) : [],
  );
  return { step, labels: labelsIn(clipPicture(clip, step)), waiting, caption };
}

/** Narrates a clip from the start of its run, and names each moment after its step. */
function withMoments(clip: Clip): readonly string[] {
  const moments = [...firstMatchingSteps(clip.run, clip.scenario.moments)];
  return tell(clip, clip.to).map((sentence, at) =>
    [sentence, ...moments.flatMap(([id, index]) => (index === at && at < clip.to ? `[${id}]` : []))].join(" "),
  );
}

function checkSwitch(
  lab: Lab,
  scene: Scene,
  words: Switch,
): NarratedScene["switches"][number] & Pick<CheckedScene, "findings"> {
  const { id: rule, decisions = [], cause = "" } = words;
  const refused = (message: string) => ({ rule, steps: [], findings: [{ message }] });
  if (!lab.rules.some(({ id }) => id === rule)) return refused(`The simulation has no rule “${rule}”.`);
  const pair = pairOfSwitch(lab, [], { scene, rule: words });
  if (pair?.harm.property === undefined)
    return refused(
      `Its scenario goes no worse without the rule “${rule}”. Script an ordering in which the rule decides, and go on until a client would see the harm.`,
    );
  const { kept, broken } = pair;
  const steps = [...tell(broken, broken.to), describeEnding(broken.ending)];
  const [crash] = /\b(?:crashed|crashes|died|dies)\b/i.exec([...decisions, cause].join(" ")) ?? [];
  const hasCrash =
    broken.run.steps.some(({ action }) => action.type === "crash") || /crash|\bdie|fail/i.test(steps.join());
  const untrue = `The switch of “${rule}” says “${crash}”, but nothing crashes in its run: ${tellInLine(broken, broken.to)}`;
  return {
    rule,
    steps,
    frame: frameAt(broken, broken.to, pair.harm.cause),
    findings: [
      ...sameOutcomeFaults(rule, clipPicture(kept), clipPicture(broken)).map(blocking),
      ...(crash !== undefined && !hasCrash ? [{ message: untrue }] : []),
      ...checkLabels(broken, "").faults.map(cosmetic),
    ],
  };
}
