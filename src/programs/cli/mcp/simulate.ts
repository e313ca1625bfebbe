// Runs a scenario for an assistant, with overridden settings and injected actions.
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { isUserLab } from "#simulator/lab-kit/user-lab";
import { saveTurn } from "#simulator/lab-kit/play/saved-turn";
import type { SavedTurn } from "#simulator/lab-kit/runs/run";
import { shortRun } from "#simulator/lab-kit/runs/write-run";
import { writeRunLink } from "#programs/wire/link-text";
import { requireProtocolLab, resolveScenario } from "../arguments";
import type { Injection } from "../injection";
import { nextInjections, outcomeLines, playScenario } from "../played-run";
import { formatSteps, formatVerdicts } from "../run";

/** The start of every link to the extension. The editor that starts the server passes its own URI scheme. */
export const linkBase = `${process.env["IDSRG_URI_SCHEME"] ?? "vscode"}://idsrg.reading-group`;

export interface RunRequest {
  readonly simulation: string;
  readonly scenario?: string | undefined;
  readonly settings?: Readonly<Record<string, ParameterValue>> | undefined;
  readonly rulesOff?: readonly string[] | undefined;
  readonly seed?: number | undefined;
  readonly steps?: number | undefined;
  readonly changes?: readonly Injection[] | undefined;
  readonly firstStep?: number | undefined;
}

const stepsMax = 1000;
const stepsShown = 40;

export async function runScenario(request: RunRequest): Promise<string> {
  const lab = requireProtocolLab(request.simulation);
  const scenario = resolveScenario(lab, request.scenario) ?? (lab.scenarios[0] as Scenario);
  const overrides = {
    ...(request.settings && { parameters: request.settings }),
    ...(request.rulesOff && { off: request.rulesOff }),
    ...(request.seed !== undefined && { seed: request.seed }),
  };
  const { changes: injections = [] } = request;
  const steps = request.steps ?? (injections.length > 0 ? undefined : scenario.steps);
  const played = playScenario(lab, scenario, overrides, { injections, steps: steps && Math.min(steps, stepsMax) });
  const { setup, run, turn, stall } = played;
  const first = Math.max(1, request.firstStep ?? 1);
  const shown = formatSteps(lab, run).slice(first - 1, first - 1 + stepsShown);
  const rest = run.length - (first - 1) - shown.length;
  const changes = nextInjections(played);
  const next = changes.length > 0 ? `add the changes ${JSON.stringify(changes)}` : stall?.next.label;
  const limit = `The run was stopped at its limit of ${run.length} steps. Pass a higher value of steps to continue.`;
  return [
    `${lab.title}: ${scenario.title}`,
    ...shown,
    ...(rest > 0 ? [`${rest} more steps: ask with firstStep ${first + shown.length}.`] : []),
    ...outcomeLines(played),
    ...(played.atStepLimit && !stall ? [limit] : []),
    ...(next === undefined ? [] : [`Next: ${next}.`]),
    ...played.notices,
    ...formatVerdicts(lab, run),
    ...(await runLinkLines(lab, scenario, setup, run, turn && saveTurn(turn))),
  ].join("\n");
}

/**
 * Returns a line with a link that opens this run in the panel, or no line for a user's file, which links cannot name.
 */
export async function runLinkLines(
  lab: Lab,
  scenario: Scenario,
  setup: RunSetup,
  run: Recording,
  turn?: SavedTurn,
): Promise<readonly string[]> {
  if (isUserLab(lab)) return [];
  const link = await writeRunLink(linkBase, shortRun({ lab, scenario, setup, recording: run, step: run.length, turn }));
  return [`Open this run: ${link}`];
}
