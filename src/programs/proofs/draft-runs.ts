// Plays a draft's scenarios, its counterexamples and some random runs, and draws and narrates every step. A reader may
// reach any state in free play.
import { joinList } from "#base/text";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Recording } from "#simulator/kernel/recording";
import { chooseByCue, simulate } from "#simulator/kernel/step-choosers";
import { type FaultKind, faultKindOf, mayCrash } from "#simulator/kernel/world";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { randomWalk } from "#simulator/lab-kit/checks/random-walk";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import { faultParameters } from "#simulator/lab-kit/fault-parameters";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { openScenario } from "#simulator/lab-kit/settings";
import { describeError } from "#simulator/lab-kit/source-error";
import { diagramSourceOf } from "#simulator/lab-kit/story/diagram-of-run";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import type { DraftedLabFinding, DraftedLabProgress } from "#reading/model/drafted-lab-report";
import { type PlayedRun, playScenario, tell, tellInLine } from "./played-draft";

/** Random runs end with whichever comes first: this many runs, or this many states that had not been drawn. */
const effort = { withEveryRule: { runs: 24, states: 200 }, withoutEachRule: { runs: 3, states: 30 } };

/** If the search found the draft `isSafe`, no random run with every rule on may contradict it. */
export function* checkRuns(
  lab: UserLab,
  counterexamples: readonly PlayedRun[],
  isSafe: boolean,
): Generator<DraftedLabProgress, readonly DraftedLabFinding[], void> {
  const problems = [...unsearchedPlayFaults(lab)];
  const scripted: PlayedRun[] = [];
  for (const scenario of lab.scenarios) {
    yield { stage: "pictures", states: 0 };
    const played = playScenario(lab, scenario);
    scripted.push(played);
    problems.push(...scenarioProblems(played, scenario));
  }
  const drawn = new Set<string>();
  // Only the first exception is recorded, and the search has reported any that it met.
  for (const played of lab.thrown() ? [] : everyRun(lab, [...scripted, ...counterexamples], drawn)) {
    yield { stage: "pictures", states: 0 };
    const isSearched = isSafe && played.setup.off.length === 0 && !scripted.includes(played);
    const failure = firstFailure(lab, played, drawn) ?? (isSearched ? contradiction(played) : undefined);
    if (failure === undefined) continue;
    problems.push(failure);
    break;
  }
  const thrown = smokeTest(lab);
  if (thrown && !problems.some((problem) => problem.includes(thrown.reason)))
    problems.push(`The code throws: ${describeError(thrown)}`);
  return problems.map((message) => ({ message }));
}

function contradiction(played: PlayedRun): string | undefined {
  const [violation] = played.run.violations();
  return (
    violation &&
    `This run fails with every rule on, although the search found no failure. Keep no variable outside the nodes. The run: ${tellInLine(played, violation.step)}`
  );
}

/** The faults that change what a protocol must handle. A cut or a pause only delays messages. */
const harmfulFaults = ["crash", "drop", "duplicate"] as const satisfies readonly FaultKind[];

function unsearchedPlayFaults(lab: Lab): readonly string[] {
  const setup = modelCheckingSetup(lab);
  const model = lab.build(setup);
  const unsearched = harmfulFaults.filter((kind) =>
    model.nodes.some(
      (node) =>
        lab.play.faults(node, setup)?.includes(kind) &&
        (model.init.budget[kind] === 0 || (kind === "crash" && !mayCrash(model, node))),
    ),
  );
  return unsearched.map((kind) => `“play.faults” offers a ${kind} that the search does not cover. Remove it.`);
}

function scenarioProblems(played: PlayedRun, scenario: Scenario): readonly string[] {
  const { lab, setup, run } = played;
  const { id, script = [], steps } = scenario;
  const searched = lab.build(modelCheckingSetup(lab)).init.budget;
  const unsearched = harmfulFaults
    .filter((kind) => run.model.init.budget[kind] > 0 || run.steps.some(({ action }) => faultKindOf(action) === kind))
    .filter((kind) => searched[kind] === 0)
    .map((kind) => faultParameters[kind][0]);
  const fitting = openScenario(lab, scenario, setup);
  const nextCue = (recording: Recording) => {
    const cue = script[recording.length];
    return cue && chooseByCue(recording, cue);
  };
  simulate(fitting, nextCue, script.length);
  const inFlight = fitting.last.packets.map(
    ({ message, from, to }) => `${(message as { readonly type: string }).type} from ${from} to ${to}`,
  );
  return [
    unsearched.length > 0 &&
      `The scenarios allow ${joinList(unsearched)}, but the search does not. Add them to “smallest”.`,
    script.length > steps && `The script of “${id}” has ${script.length} cues, so set its “steps” to at least that.`,
    fitting.length < script.length &&
      `Cue ${fitting.length + 1} of the script of “${id}” is not possible after these steps: ${tellInLine({ ...played, run: fitting }) || "none."} In flight, oldest first: ${inFlight.join("; ") || "nothing"}.`,
    setup.off.length === 0 &&
      lab.assumes?.(setup) !== false &&
      run.violations().length > 0 &&
      `The scenario “${id}” fails with every rule on: ${tellInLine(played, run.violations()[0]?.step)}`,
  ].filter((problem) => typeof problem === "string");
}

function* everyRun(lab: Lab, given: readonly PlayedRun[], drawn: ReadonlySet<string>): Generator<PlayedRun> {
  yield* given;
  for (const off of [[], ...lab.rules.map(({ id }) => [id])]) {
    const setup = { ...modelCheckingSetup(lab), off };
    const { runs, states } = off.length === 0 ? effort.withEveryRule : effort.withoutEachRule;
    const enough = drawn.size + states;
    for (let seed = 1; seed <= runs && drawn.size < enough; seed++)
      yield { lab, setup, run: randomWalk(lab, setup, seed) };
  }
}

/** Skips the states in `drawn`, and adds the others to it. */
function firstFailure(lab: UserLab, played: PlayedRun, drawn: Set<string>): string | undefined {
  const { setup, run } = played;
  const describe = (to: number): string | undefined => {
    const thrown = lab.thrown();
    const rules = setup.off.length === 0 ? "With every rule on" : `Without the rule “${setup.off.join()}”`;
    return (
      thrown && `${rules}, the code throws: ${describeError(thrown)} The run: ${tellInLine(played, to) || "no steps."}`
    );
  };
  if (lab.thrown()) return describe(run.length);
  const known = drawn.size;
  for (const [cursor, { nodes }] of run.worlds.entries()) {
    const key = canonicalJson(nodes);
    if (drawn.has(key)) continue;
    drawn.add(key);
    diagramSourceOf({ ...played, cursor });
    lab.ending?.observe({ run, setup, from: 0, cursor });
    for (const { message } of run.events[cursor - 1]?.sent ?? []) lab.presenter.message(message);
    if (lab.thrown()) return describe(cursor);
  }
  if (drawn.size > known) tell(played);
  return describe(run.length);
}
