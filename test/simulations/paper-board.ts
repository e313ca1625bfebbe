// Reads the picture that a protocol draws beside its paper.
import type { Lab } from "#simulator/lab-kit/lab";
import { setupFor } from "#simulator/lab-kit/settings";
import { withCast } from "#simulator/lab-kit/story/cast";
import { pairOf } from "#simulator/lab-kit/story/pair";
import { firstMatchingSteps } from "#simulator/lab-kit/story/step-search";
import { drawnBoard, labelLines } from "./drawn-board";
import { scenarioOf, scenarioRun } from "./scenario-run";

type Position = Parameters<typeof drawnBoard>[0];

const inPaper = (lab: Lab): Lab => withCast(lab, { pictures: { [lab.id]: "paper" } });

function read(position: Position) {
  const watches = Object.entries(drawnBoard(position).board.watches ?? {});
  return {
    lines: labelLines(position, false),
    watches: Object.fromEntries(watches.map(([name, watch]) => [name, watch?.text.replace("\n", " ")])),
    /** The names of the values that are red. */
    harms: watches.flatMap(([name, watch]) => (watch?.tone === "bad" ? name : [])),
  };
}

/** Returns the picture's words and its values for the margin, at a moment or else at the end. */
export function paperBoard(plain: Lab, id: string, moment?: string) {
  const lab = inPaper(plain);
  const scenario = scenarioOf(lab, id);
  const run = scenarioRun(lab, scenario);
  const cursor = moment === undefined ? run.length : firstMatchingSteps(run, scenario.moments).get(moment)! + 1;
  return read({ lab, setup: setupFor(lab, scenario), run, cursor });
}

/** Returns the same for the last frame that a switch shows, without its rule. */
export function paperBoardWithout(plain: Lab, id: string, rule: string) {
  const lab = inPaper(plain);
  const scenario = scenarioOf(lab, id);
  const run = scenarioRun(lab, scenario);
  const shown = { lab, scenario, setup: setupFor(lab, scenario), run, to: run.length };
  const { broken } = pairOf(
    shown,
    lab.rules.find((each) => each.id === rule)!,
  )!;
  return read({ lab, setup: broken.setup, run: broken.run, cursor: broken.to });
}
