// Checks the invariants in every state of one configuration.
import { runToEnd } from "#base/generators";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { anyProperty } from "#simulator/checker/search/exploration";
import { formatPathLength } from "#simulator/checker/search/replay-path";
import type { RunSetup } from "#simulator/kernel/model";
import { phraseToText } from "#simulator/kernel/phrase";
import type { Recording } from "#simulator/kernel/recording";
import { modelCheckingSetup, runFromPath, type SafetyResult } from "#simulator/lab-kit/checks/ablation";
import type { CheckPlan } from "#simulator/lab-kit/checks/check-plan";
import { explainViolation } from "#simulator/lab-kit/story/explain-violation";
import { faultParameters } from "#simulator/lab-kit/fault-parameters";
import type { Lab, ProtocolRule, Scenario } from "#simulator/lab-kit/lab";
import { gradeExercise, describeGrade } from "#simulator/lab-kit/checks/grade";
import { confirmPass } from "#simulator/lab-kit/checks/confirm-pass";
import { isUserLab, noErrorsPropertyId } from "#simulator/lab-kit/user-lab";
import { safetyScope } from "#simulator/lab-kit/checks/search-scope";
import { describeEnding, endingOf, untilObserved } from "#simulator/lab-kit/story/ending";
import { wrapWithHangingIndent } from "../hanging-indent";
import { formatSteps, displayNameLookup } from "../run";
import { formatSearchSummary } from "../timed-search";
import { formatFinalStates } from "./final-states";
import { describeNeedlessFaults } from "./needless-faults";
import { type CheckEnvironment, type CheckExample, type CheckReport, formatScope, type Timed } from "./report";

const nothingChecked = "no invariant was checked in this configuration";

/**
 * Runs a safety check and prints its report. The search stops at the first violation: of the property that the plan's
 * rule protects, or else of any.
 */
export async function checkSafety(
  lab: Lab,
  plan: CheckPlan,
  bounds: SearchBounds,
  environment: CheckEnvironment,
): Promise<CheckReport> {
  const searched = await environment.safety({ setup: plan.setup, bounds, until: plan.rule?.protects ?? anyProperty });
  if (searched[0].violations.length === 0) runToEnd(confirmPass(lab, plan.setup, searched[0]));
  const report = await reportSafety(lab, plan, searched, bounds, environment);
  if (report.code === 1 || !lab.liveness) return report;
  const reminder = "goals were not checked: add --progress";
  const { verdict } = report.json;
  environment.print(reminder);
  return { ...report, json: { ...report.json, ...(verdict && { verdict: `${verdict}; ${reminder}` }) } };
}

export async function reportSafety(
  lab: Lab,
  { setup, rule }: CheckPlan,
  [result, seconds]: Timed<SafetyResult>,
  bounds: SearchBounds,
  environment: CheckEnvironment,
): Promise<CheckReport> {
  const { print } = environment;
  const { states, depth, complete, undecided = [] } = result;
  const searched = safetyScope(lab, setup, result);
  // With several rules off, a violation cannot be attributed to any one of them.
  const blamed = setup.off.length === 1 ? rule : undefined;
  const counterexamples: (CheckExample & SafetyResult["violations"][number])[] = [];
  const isProtected = ({ property }: { readonly property: string }): number => Number(property === rule?.protects);
  for (const { property, path } of result.violations.toSorted((a, b) => isProtected(b) - isProtected(a))) {
    const run = runFromPath(lab, setup, path);
    const caption = [
      phraseToText(lab.presenter.violation(property, run, run.length), displayNameLookup(lab)),
      property === blamed?.protects ? describeCause(lab, run, blamed) : "",
      ...(await describeNeedlessFaults({ setup, property, run }, bounds, environment)),
    ].filter((sentence) => sentence !== "");
    const title = `Violated: ${run.model.properties.find(({ id }) => id === property)?.title ?? property}`;
    counterexamples.push({ property, path, setup, run, title, caption });
  }
  const graded = isUserLab(lab) ? gradeExercise(lab, setup, result) : undefined;
  const grade = graded?.kind === "too careful" && isNarrowed(lab, setup) ? undefined : graded;
  // A goal that gets a verdict has been checked.
  const unexercised = searched.unexercised.filter(
    ({ property }) => grade?.kind !== "too careful" || property !== grade.property.id,
  );
  const lines = [
    `${lab.title}: ${formatSearchSummary(result, seconds)}`,
    ...formatScope(lab, { ...searched, unexercised }),
    // Counterexamples come last, so that a definite failure is what the report ends with.
    ...undecided.map((property) => `undecided: times too coarse for ${property}`),
    ...counterexamples.flatMap(({ property, path, run, caption }) => [
      `violated in ${formatPathLength(path)}: ${property}`,
      ...formatSteps(lab, run),
      ...formatFinalStates(lab, run),
      ...caption.map((sentence) => wrapWithHangingIndent(`  ${sentence}`, 2)),
      ...(property === blamed?.protects ? formatHarm(lab, setup, run) : []),
    ]),
  ];
  const invariants = lab
    .build(setup)
    .properties.filter(({ id, kind }) => kind === "always" && id !== noErrorsPropertyId);
  const unchecked = invariants.filter(({ id }) => unexercised.some(({ property }) => property === id));
  const isVacuous = isUserLab(lab) && unchecked.length > 0 && unchecked.length === invariants.length;
  // A simulation may be about its liveness goals, and exercise its invariants only under other settings.
  const isConclusive = complete && (!isVacuous || Boolean(lab.liveness));
  const pass = `every ${unchecked.length > 0 ? "other " : ""}invariant holds in every state of this configuration`;
  const conclusion = isVacuous ? nothingChecked : complete ? pass : "no violation so far";
  if (counterexamples.length + undecided.length === 0) lines.push(conclusion);
  if (grade?.kind === "too careful") lines.push(describeGrade(grade));
  for (const line of lines) print(line);
  const violations = result.violations.map(({ property, path }) => ({
    rule: blamed?.id ?? null,
    property,
    length: path.length,
  }));
  return {
    code: counterexamples.length > 0 || grade?.kind === "too careful" ? 1 : isConclusive ? 0 : 2,
    json: {
      setup,
      states,
      depth,
      complete,
      seconds,
      violations,
      ...(undecided.length > 0 && { undecided }),
      ...(graded && { verdict: !grade || (isVacuous && grade.kind === "correct") ? conclusion : describeGrade(grade) }),
      searched,
    },
    ...(counterexamples[0] && { example: counterexamples[0] }),
  };
}

/** Returns whether a fault budget or a bound is below the author's, which may exclude the runs that reach a goal. */
function isNarrowed(lab: Lab, { parameters }: RunSetup): boolean {
  const own = modelCheckingSetup(lab).parameters;
  const limits = [...Object.values(faultParameters).map(([id]) => id), ...(lab.bounds ?? [])];
  return limits.some((id) => Number(parameters[id]) < Number(own[id]));
}

/** Continues a counterexample that no client has noticed. Returns nothing unless a client then gets a wrong answer. */
function formatHarm(lab: Lab, setup: RunSetup, run: Recording): readonly string[] {
  const continued = untilObserved({ lab, scenario: lab.scenarios[0] as Scenario, setup, run, to: run.length });
  const ending = endingOf(continued);
  if (continued.to === run.length || !ending.some(({ isWrong }) => isWrong)) return [];
  return [
    "  The run can continue until somebody gets a wrong answer:",
    ...formatSteps(lab, continued.run).slice(run.length),
    wrapWithHangingIndent(`  ${describeEnding(ending)}`, 2),
  ];
}

function describeCause(lab: Lab, run: Recording, rule: ProtocolRule): string {
  const cause = phraseToText(explainViolation(run, rule, lab.presenter)?.cause ?? [], displayNameLookup(lab));
  const section = rule.section === "" ? "" : ` (${rule.section})`;
  return `“${rule.title}”${section} is off. ${cause}`.trimEnd();
}
