// Plays the scenarios of a new version of a simulation, calling everything that the panel would, before it is shown.
// Run this in a thread that can be terminated.
import { simulate } from "#simulator/kernel/step-choosers";
import { type Recording, traceHash } from "#simulator/kernel/recording";
import type { Scenario } from "../lab";
import { startChallenge } from "../play/start";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario, setupFor, validateSetup } from "../settings";
import type { UserLab } from "../user-lab";
import { SourceError } from "../source-error";

const stepsMax = 200;

/**
 * Returns the first exception or other mistake in a handler or the picture, if any. Throws a `SourceError` if the
 * simulation cannot be shown. `onScenario` is called before each scenario.
 */
export function smokeTest(lab: UserLab, onScenario: () => void = () => {}): SourceError | undefined {
  for (const scenario of lab.scenarios) {
    onScenario();
    const run = playScenario(lab, scenario);
    if (traceHash(run) !== traceHash(playScenario(lab, scenario)))
      throw (
        lab.halted() ??
        lab.defect() ??
        new SourceError(`“${scenario.title}” is not deterministic. Keep all state in the nodes.`)
      );
    const setup = setupFor(lab, scenario);
    for (const [cursor, world] of run.worlds.entries()) {
      const event = run.events[cursor - 1];
      lab.picture?.(world, { run, cursor, now: event?.at ?? 0, clocks: {}, focus: undefined }, setup);
    }
    const end = { run, setup, from: run.length, cursor: run.length };
    lab.situation(end, true);
    lab.play.moves(end);
    for (const node of run.model.nodes) lab.play.requests(end, node);
    const check = (path: string, parameters: typeof setup.parameters): void => {
      const [problem] = validateSetup(lab, setupFor(lab, scenario, { parameters }));
      if (problem !== undefined) throw new SourceError(`${path}: ${problem}`);
    };
    check("play.values", lab.play.values(setup));
    for (const { setting, parameters, min, max } of lab.play.sliders ?? [])
      for (const value of [min, max]) check(`play.sliders.${setting}`, { ...parameters, [setting]: value });
  }
  for (const { id } of lab.play.challenges) {
    onScenario();
    const turn = startChallenge(lab, id);
    for (const challenge of turn.eligible) if (!challenge.reached(turn)) challenge.showMe(turn, 0, true);
  }
  const halted = lab.halted();
  if (halted) throw halted;
  return lab.thrown() ?? lab.defect();
}

function playScenario(lab: UserLab, scenario: Scenario): Recording {
  const run = openScenario(lab, scenario, setupFor(lab, scenario));
  const script = new ScriptRunner(scenario);
  simulate(run, (recording) => script.next(recording), Math.min(scenario.steps, stepsMax));
  run.verdicts();
  for (const [at, event] of run.events.entries()) {
    const before = run.worlds[at];
    const after = run.worlds[at + 1];
    if (!before || !after) continue;
    for (const { when } of scenario.moments) when(event, after, before);
    for (const { message } of event.sent) lab.presenter.message(message);
    for (const [node, { state }] of Object.entries(after.nodes)) lab.presenter.node(state, node);
  }
  return run;
}
