// `run`: a scenario's run or a saved one, as a list of sentences, as JSON or as the diagram of one step.
import { phraseToText } from "#simulator/kernel/phrase";
import type { Recording } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { outlookOf } from "#simulator/lab-kit/play/turn";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { runFingerprint } from "#simulator/lab-kit/runs/run-check";
import { tellRun } from "#simulator/lab-kit/story/story";
import { narrate, joinNarration } from "#simulator/views/narration";
import { excuseOf, verdictsOf, verdictText } from "#simulator/views/verdicts";
import { type CommandArguments, resolveScenario, UsageError } from "./arguments";
import { wrapWithHangingIndent } from "./hanging-indent";
import { formatInjection, parseInjection } from "./injection";
import type { OptionValues } from "./options";
import { nextInjections, outcomeLines, type PlayedRun, playSaved, playScenario } from "./played-run";
import { parseSvgRequest, type SvgValues, writeSvg } from "./run-svg";
import { openingScenario, switchableRules } from "#simulator/lab-kit/settings";

type RunValues = Pick<OptionValues, "after"> & SvgValues;

/** Returns the exit code: 1 if a property is violated, otherwise 0. Writing a diagram returns 0 in either case. */
export function runScenarioCommand(args: CommandArguments, values: RunValues, saved?: SavedRun): number {
  const svg = parseSvgRequest(values);
  if (svg !== undefined && args.json) throw new UsageError("--svg and --json cannot be combined.");
  const played = play(args, values, saved);
  if (svg !== undefined) {
    for (const notice of played.notices) console.error(notice);
    writeSvg(tellRun(played), svg);
    return 0;
  }
  const title = saved ? "a saved run" : played.scenario.title;
  for (const line of args.json ? [JSON.stringify(jsonOf(played))] : linesOf(played, title)) console.log(line);
  return played.run.violations().length > 0 ? 1 : 0;
}

function play(args: CommandArguments, { after = [], poster }: RunValues, saved: SavedRun | undefined): PlayedRun {
  const { lab, parameters, off, seed, steps } = args;
  const steering = { injections: after.map(parseInjection), steps };
  if (saved) {
    if (off || seed !== undefined || Object.keys(parameters).length > 0)
      throw new UsageError("A saved run has its own settings, so it takes no --set, --off or --seed.");
    return playSaved(lab, saved, steering);
  }
  const scenario = resolveScenario(lab, args.scenario) ?? (poster ? openingScenario(lab) : lab.scenarios[0]);
  if (!scenario) throw new UsageError(`${lab.id} has no scenario.`);
  return playScenario(
    lab,
    scenario,
    { parameters, ...(off && { off }), ...(seed !== undefined && { seed }) },
    steering,
  );
}

function jsonOf(played: PlayedRun): object {
  const { lab, scenario, run, turn, notices, atStepLimit, stall } = played;
  const { headline, detail, tone } = turn ? outlookOf(turn) : {};
  return {
    lab: lab.id,
    scenario: scenario.id,
    steps: run.length,
    hash: runFingerprint(run),
    violations: run.violations(),
    verdicts: verdictsOf(run),
    atStepLimit,
    ...(stall && { stall }),
    ...(turn && { situation: { headline, detail, tone }, next: nextInjections(played) }),
    ...(notices.length > 0 && { notices }),
    run: run.steps,
  };
}

/** Returns the options to add to the command, or advice where no option helps. */
function nextOptions(played: PlayedRun): string | undefined {
  const injections = nextInjections(played);
  const next = played.stall?.next;
  if (injections.length > 0) return injections.map(formatInjection).join(" ");
  if (next?.kind !== "set") return next && `${next.label}.`;
  return Object.entries(next.parameters)
    .map(([id, value]) => `--set "${id}=${value}"`)
    .join(" ");
}

function linesOf(played: PlayedRun, title: string): readonly string[] {
  const { lab, run, notices, atStepLimit, stall } = played;
  const next = nextOptions(played);
  return [
    `${lab.title}: ${title}`,
    ...formatSteps(lab, run),
    ...notices,
    ...outcomeLines(played).map((line) => wrapWithHangingIndent(line, 0)),
    ...(atStepLimit && !stall
      ? [`The run was stopped at its limit of ${run.length} steps. Use --steps N to continue.`]
      : []),
    ...(next === undefined ? [] : [`Next: ${next}`]),
    ...formatVerdicts(lab, run),
  ];
}

/** Returns a function that gives the display name of a rule or a term. */
export function displayNameLookup(lab: Lab): (word: string) => string {
  const rules = new Map(switchableRules(lab).map(({ id, title }) => [id, `“${title}”`]));
  return (word) => rules.get(word) ?? lab.presenter.word(word);
}

/** Returns one line per step, with its number, time and narration. */
export function formatSteps(lab: Lab, run: Recording): readonly string[] {
  const name = displayNameLookup(lab);
  return run.events.map((event, index) => {
    const narration = phraseToText(joinNarration(narrate(event, run.worlds, lab.presenter)), name);
    const prefix = `${String(index + 1).padStart(4)}  ${lab.presenter.time(event.at).padStart(8)}  `;
    return wrapWithHangingIndent(prefix + narration, prefix.length);
  });
}

/** Returns each property's verdict, with the consequence of a violation or else any caveat. */
export function formatVerdicts(lab: Lab, run: Recording): readonly string[] {
  return verdictsOf(run).flatMap(({ property, title, status, step, caveat }) => [
    `${verdictText({ status, step })}: ${title}`,
    ...(status === "violated" ? formatViolation(lab, run, property, step ?? 0) : indented(caveat)),
  ]);
}

/** Describes the consequence of a property's violation after `steps` steps. */
export function formatViolation(lab: Lab, run: Recording, property: string, steps: number): readonly string[] {
  const violation = lab.presenter.violation(property, run, steps);
  return [phraseToText(violation, displayNameLookup(lab)), excuseOf(run, property, steps)].flatMap(indented);
}

const indented = (text: string | undefined): readonly string[] => (text ? [wrapWithHangingIndent(`  ${text}`, 2)] : []);
