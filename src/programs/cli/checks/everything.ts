// Reports a plain check (`lab-kit/checks/plain-check.ts`).
import { upperFirst } from "#base/text";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { RunSetup } from "#simulator/kernel/model";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { PlainCheckResult } from "#simulator/lab-kit/checks/plain-check";
import type { Lab } from "#simulator/lab-kit/lab";
import { isUserLab } from "#simulator/lab-kit/user-lab";
import { randomSearchScope } from "#simulator/lab-kit/checks/search-scope";
import { valuesText } from "#simulator/lab-kit/settings";
import { suspectSettings } from "#simulator/lab-kit/checks/simplify-finding";
import {
  coverageSections,
  describeFinding,
  describeLemma,
  replayFinding,
  summarizeCoverage,
} from "#simulator/lab-kit/checks/survey/describe";
import type { Coverage, SafetyFinding, SurveyFinding } from "#simulator/lab-kit/checks/survey/findings";
import { wrapWithHangingIndent } from "../hanging-indent";
import { formatSteps, formatViolation } from "../run";
import { formatFinalStates } from "./final-states";
import { reportLiveness } from "./liveness";
import { type CheckEnvironment, type CheckReport, formatScope, formatSections, formatStepCount } from "./report";
import { reportSafety } from "./safety";

export async function checkEverything(
  lab: Lab,
  bounds: SearchBounds,
  environment: CheckEnvironment,
): Promise<CheckReport> {
  const { print } = environment;
  const result = await environment.plain(bounds);
  const { covered, finding, seconds } = result;
  const plan = { setup: modelCheckingSetup(lab), rule: undefined };
  // The run that goes on to a real failure replaces the one that stops at a lemma.
  const isReplaced = finding !== undefined && covered === undefined;
  const output = isReplaced ? { ...environment, print: () => {} } : environment;
  const smallest = await reportSafety(lab, plan, [result.smallest, seconds.smallest], bounds, output);
  if (!finding && covered && smallest.code !== 1) return reportCoverage(lab, result, covered, smallest, environment);
  if (finding && !isReplaced) print("");
  const report = finding ? reportFinding(lab, result, finding, smallest, environment) : smallest;
  const lemma = describeLemma(lab, result.lemma);
  if (lemma !== undefined) print(wrapWithHangingIndent(lemma, 0));
  if (finding) print(`To reproduce: ${reproduceCommand(lab, result, finding)}`);
  return { ...report, json: { ...report.json, ...(result.lemma && { lemma: result.lemma }) } };
}

function reportCoverage(
  lab: Lab,
  { smallest: { undecided, complete }, seconds }: PlainCheckResult,
  covered: Coverage,
  smallest: CheckReport,
  { print }: CheckEnvironment,
): CheckReport {
  const summary = summarizeCoverage(covered);
  print("");
  print(`Beyond that configuration, in ${seconds.rest.toFixed(2)} s:`);
  for (const line of formatSections(coverageSections(lab, covered, "ids"))) print(line);
  print(`${upperFirst(summary)}. Other settings and longer runs were not checked.`);
  const { verdict } = smallest.json;
  // An inconclusive check must not end on a line that reads as a pass.
  const obstacle = complete ? "the first search checked no invariant" : "the first search reached its limit";
  const reason = undecided ? `times too coarse for ${undecided.join(", ")}` : obstacle;
  if (smallest.code === 2) print(`undecided: ${reason}`);
  return { ...smallest, json: { ...smallest.json, ...(verdict && { verdict: `${verdict}; ${summary}` }), covered } };
}

function reportFinding(
  lab: Lab,
  result: PlainCheckResult,
  finding: SurveyFinding,
  smallest: CheckReport,
  environment: CheckEnvironment,
): CheckReport {
  const report =
    finding.kind === "liveness"
      ? reportLiveness(lab, finding.setup, [finding.result, result.seconds.rest], environment)
      : reportViolation(lab, finding, environment);
  const suspects = isUserLab(lab) ? valuesText(lab, suspectSettings(lab, finding.setup), "ids") : "";
  if (suspects !== "")
    environment.print(`This run has ${suspects}. If the protocol is not meant to work then, say so in \`assumes\`.`);
  const json = {
    ...smallest.json,
    ...(finding.kind !== "liveness" && report.json),
    verdict: describeFinding(lab, finding),
    covered: result.covered,
    found: { kind: finding.kind, setup: finding.setup, reproduce: reproduceCommand(lab, result, finding) },
  };
  return { ...report, json };
}

function reportViolation(lab: Lab, finding: SafetyFinding, { print }: CheckEnvironment): CheckReport {
  const { setup } = finding;
  const { property, title, what, run } = replayFinding(lab, finding);
  const scenario = lab.scenarios.find(({ id }) => finding.kind === "scenario" && id === finding.scenario);
  const subjects = {
    safety: "This configuration",
    random: "A random run",
    continued: "This run",
    recovery: "A random run",
    scenario: "",
  };
  for (const line of [
    `${scenario ? `The scenario “${scenario.title}”` : subjects[finding.kind]} fails with every rule on:`,
    ...formatScope(lab, randomSearchScope(lab, setup)),
    `violated in ${formatStepCount(run.length)}: ${property}`,
    ...formatSteps(lab, run),
    ...formatFinalStates(lab, run),
    ...("stall" in finding ? [what] : formatViolation(lab, run, property, run.length)),
  ])
    print(line);
  return {
    code: 1,
    json: { violations: [{ rule: null, property, length: run.length, setup }] },
    example: { setup, run, title: `Violated: ${title}`, caption: [what], ...(scenario && { scenario }) },
  };
}

/** Any other command would stop at the lemma, so a run that goes beyond one has to be saved. */
const reproduceCommand = (lab: Lab, { lemma }: PlainCheckResult, finding: SurveyFinding): string =>
  ["idsrg", ...(lemma?.hasConsequence ? savingCommand(lab) : commandFor(lab, finding)).map(quote)].join(" ");

const savingCommand = (lab: Lab): readonly string[] => ["check", lab.id, "--out", "violation.labrun.json"];

function commandFor(lab: Lab, finding: SurveyFinding): readonly string[] {
  const changesFrom = ({ parameters }: RunSetup): readonly string[] =>
    Object.entries(finding.setup.parameters).flatMap(([id, value]) =>
      value === parameters[id] ? [] : ["--set", `${id}=${String(value)}`],
    );
  switch (finding.kind) {
    case "safety":
      return ["check", lab.id, ...changesFrom(modelCheckingSetup(lab))];
    case "liveness":
      return ["check", lab.id, "--progress", ...changesFrom(modelCheckingSetup(lab, lab.liveness))];
    case "continued":
    case "recovery":
      return savingCommand(lab);
    case "random":
      return ["hunt", lab.id, "--seeds", `${finding.seed}..${finding.seed}`];
    case "scenario":
      // `run` cannot switch a scenario's rules back on, so such a run has to be saved.
      return lab.scenarios.some(({ id, off }) => id === finding.scenario && off.length > 0)
        ? savingCommand(lab)
        : ["run", lab.id, finding.scenario];
  }
}

const quote = (word: string): string => (/^[\w./:=-]+$/.test(word) ? word : `"${word}"`);
