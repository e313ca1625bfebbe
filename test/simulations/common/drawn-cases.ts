// The runs and steps whose layout is checked. Steps are sampled; DIAGRAM_STEPS=1000 checks up to that many in a run.
import type { ParameterValue } from "#simulator/kernel/model";
import type { NetAction } from "#simulator/kernel/world";
import type { Lab, Parameter, Scenario } from "#simulator/lab-kit/lab";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import type { RunPosition } from "#simulator/lab-kit/story/diagram-of-run";
import { openScenario, type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";

/** Scenarios as written are sampled more closely than those with unusual settings, and featured ones most closely. */
const AS_WRITTEN = { samples: 8, steps: 400 } as const;
const VARIED = { samples: 6, steps: 60 } as const;

export interface Case extends Omit<RunPosition, "cursor"> {
  readonly scenario: Scenario;
  readonly title: string;
  readonly cursors: readonly number[];
}

/** Picks evenly spaced steps of a run. Set SCENE_STEPS to check more of them. */
function spread(length: number, samples: number): readonly number[] {
  const count = Number(process.env["SCENE_STEPS"] ?? samples);
  return Array.from({ length: count + 1 }, (_, index) => Math.round((index * length) / count));
}

function prepare(lab: Lab, scenario: Scenario, steps: number, overrides?: SetupOverrides): Omit<RunPosition, "cursor"> {
  const setup = setupFor(lab, scenario, overrides);
  const run = openScenario(lab, scenario, setup);
  new ScriptRunner(scenario).prepare(run, steps);
  return { lab, setup, run };
}

export function asWritten(lab: Lab, scenario: Scenario): Case {
  const prepared = prepare(lab, scenario, AS_WRITTEN.steps);
  const { events, worlds, length } = prepared.run;
  const keySteps = scenario.moments.map(
    (moment) =>
      1 +
      events.findIndex((event, index) => {
        const before = worlds[index];
        const after = worlds[index + 1];
        return before && after && moment.when(event, after, before);
      }),
  );
  const samples = lab.featured?.includes(scenario.id) ? 2 * AS_WRITTEN.samples : AS_WRITTEN.samples;
  const cursors = [...spread(length, samples), ...keySteps];
  return { ...prepared, scenario, title: scenario.id, cursors };
}

/** `faults` are injected a third of the way through the run, as far as the fault budget allows. */
function varied(
  lab: Lab,
  scenario: Scenario,
  change: string,
  overrides: SetupOverrides,
  faults: (nodes: readonly string[]) => readonly NetAction<unknown>[] = () => [],
): Case {
  const { setup, run: whole } = prepare(lab, scenario, VARIED.steps, overrides);
  const actions = faults(whole.model.nodes);
  const run = actions.length === 0 ? whole : whole.fork(Math.floor(whole.length / 3));
  for (const action of actions)
    if (run.model.enabled(run.last).some((possible) => JSON.stringify(possible) === JSON.stringify(action)))
      run.append({ action, at: run.schedule.now });
  const afterFaults = run.length;
  if (actions.length > 0) run.run(VARIED.steps);
  const cursors = [...spread(run.length, VARIED.samples), afterFaults];
  return {
    lab,
    setup,
    run,
    scenario,
    title: `${scenario.id} with ${change}`,
    cursors,
  };
}

function extreme(parameter: Parameter, end: "min" | "max"): ParameterValue {
  switch (parameter.kind) {
    case "integer":
    case "number":
      return parameter[end];
    case "choice":
      return parameter.options.at(end === "min" ? 0 : -1)?.value ?? parameter.initial;
    case "switch":
      return end === "max";
  }
}

export function variedCases(lab: Lab): readonly Case[] {
  const [first] = lab.scenarios;
  if (!first) return [];
  const allowing = (id: string): SetupOverrides =>
    lab.parameters.some((parameter) => parameter.id === id) ? { parameters: { [id]: 20 } } : {};
  return [
    varied(lab, first, "a crash", allowing("crashes"), (nodes) =>
      nodes.slice(0, 1).map((node) => ({ type: "crash", node })),
    ),
    varied(lab, first, "a partition", allowing("cuts"), ([node = "", ...others]) =>
      others.map((other) => ({ type: "cut", link: [node, other] })),
    ),
    ...(["min", "max"] as const).map((end) =>
      varied(lab, first, `every setting at its ${end}`, {
        parameters: Object.fromEntries(lab.parameters.map((parameter) => [parameter.id, extreme(parameter, end)])),
      }),
    ),
    ...lab.rules.map(({ id, broken }) =>
      varied(lab, first, `${id} off at ${JSON.stringify(broken.parameters)}`, { ...broken, off: [id] }),
    ),
  ];
}
