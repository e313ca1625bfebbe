// Switches off each rule in turn. A rule is needed if its property fails without it but not with every rule on.
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { phraseToText } from "#simulator/kernel/phrase";
import { interpretAblation, ablationRequest } from "#simulator/lab-kit/checks/ablation";
import { checkKindOf } from "#simulator/lab-kit/checks/check-plan";
import { explainViolation } from "#simulator/lab-kit/story/explain-violation";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";
import { livenessCounterexamples } from "#simulator/lab-kit/checks/liveness";
import { isUserLab } from "#simulator/lab-kit/user-lab";
import type { SearchScope } from "#simulator/lab-kit/check-results";
import { livenessScope, safetyScope } from "#simulator/lab-kit/checks/search-scope";
import { wrapWithHangingIndent } from "../hanging-indent";
import { formatSteps, displayNameLookup } from "../run";
import { formatSearchSummary } from "../timed-search";
import { formatLivenessCounterexample } from "./liveness";
import { describeNeedlessFaults } from "./needless-faults";
import { type CheckEnvironment, type CheckReport, formatScope, formatStepCount } from "./report";
import { RulesTable } from "./rules-table";

/** The result of one search for a violation of the property that a rule protects. */
interface SearchOutcome {
  readonly states: number;
  readonly depth: number;
  readonly complete: boolean;
  readonly seconds: number;
  readonly summary: string;
  /** Set if the only counterexample found is impossible with exact times. */
  readonly undecided?: readonly string[];
  readonly searched: SearchScope;
  readonly counterexample: { readonly length: number; readonly lines: readonly string[] } | undefined;
}

interface RuleFinding {
  readonly rule: ProtocolRule;
  readonly without: SearchOutcome;
  /** The same search with every rule on. It is skipped if nothing failed without the rule. */
  readonly control: SearchOutcome | undefined;
}

/** Limits the control search of a built-in simulation, some of whose configurations have many millions of states. */
const controlStatesMax = 200_000;

export async function checkRules(lab: Lab, bounds: SearchBounds, environment: CheckEnvironment): Promise<CheckReport> {
  const { print } = environment;
  const table = new RulesTable(lab);
  const controlBounds = isUserLab(lab)
    ? bounds
    : { ...bounds, statesMax: Math.min(bounds.statesMax, controlStatesMax) };
  const controls = new Map<string, SearchOutcome>();
  const findings: RuleFinding[] = [];
  print(table.header);
  for (const rule of lab.rules) {
    const { setup } = ablationRequest(lab, rule, bounds);
    const without = await searchForViolation(lab, rule, setup, bounds, environment);
    const key = canonicalJson([setup.parameters, rule.protects]);
    if (without.counterexample && !controls.has(key))
      controls.set(key, await searchForViolation(lab, rule, { ...setup, off: [] }, controlBounds, environment));
    const control = without.counterexample && controls.get(key);
    findings.push({ rule, without, control });
    print(
      table.row(rule, { ...without, steps: without.counterexample?.length, failsAnyway: !!control?.counterexample }),
    );
  }
  for (const line of findings.flatMap((finding) => ["", ...formatFinding(lab, finding)])) print(line);
  const isRefuted = ({ without, control }: RuleFinding): boolean =>
    without.counterexample ? control?.counterexample !== undefined : without.complete;
  return {
    code: findings.some(isRefuted)
      ? 1
      : findings.every(({ without, control }) => without.counterexample && !control?.undecided)
        ? 0
        : 2,
    json: toJson(findings),
  };
}

async function searchForViolation(
  lab: Lab,
  rule: ProtocolRule,
  setup: RunSetup,
  bounds: SearchBounds,
  environment: CheckEnvironment,
): Promise<SearchOutcome> {
  if (checkKindOf(lab, rule) === "liveness") {
    const [result, seconds] = await environment.liveness({ setup, bounds });
    const goal = result.goals.find(({ goals }) => goals.includes(rule.protects));
    const [counterexample] = goal ? livenessCounterexamples(lab, setup, goal) : [];
    return {
      ...result,
      complete: result.complete && !goal?.cutOffBy,
      seconds,
      summary: formatSearchSummary(result, seconds),
      searched: livenessScope(lab, setup, result),
      counterexample: counterexample && {
        length: counterexample.isUnreachable ? 0 : counterexample.run.length,
        lines: formatLivenessCounterexample(lab, counterexample),
      },
    };
  }
  const request = { setup, bounds, until: rule.protects };
  const [result, seconds] = await environment.safety(request);
  const { run } = interpretAblation(lab, rule, request, result);
  const explained = run && explainViolation(run, rule, lab.presenter);
  const reasons = (explained ? [explained.violation, ...(setup.off.length > 0 ? [explained.cause] : [])] : [])
    .map((reason) => phraseToText(reason, displayNameLookup(lab)))
    .filter((reason) => reason !== "");
  if (run)
    reasons.push(...(await describeNeedlessFaults({ setup, property: rule.protects, run }, bounds, environment)));
  return {
    ...result,
    seconds,
    summary: formatSearchSummary(result, seconds),
    searched: safetyScope(lab, setup, result),
    counterexample: run && {
      length: run.length,
      lines: [...formatSteps(lab, run), ...reasons.map((reason) => wrapWithHangingIndent(`      ${reason}`, 6))],
    },
  };
}

function formatFinding(lab: Lab, { rule, without, control }: RuleFinding): readonly string[] {
  if (control?.counterexample)
    return [
      `${rule.protects} fails with every rule on${control.counterexample.length > 0 ? `, in ${formatStepCount(control.counterexample.length)}` : ""}, so this does not show that “${rule.title}” is needed:`,
      ...formatScope(lab, control.searched),
      ...control.counterexample.lines,
    ];
  const scope = formatScope(lab, without.searched);
  if (!without.counterexample && without.undecided)
    return [`Without “${rule.title}”, undecided: times too coarse.`, ...scope];
  if (!without.counterexample) return [`Without “${rule.title}” nothing broke: ${without.summary}`, ...scope];
  const { length, lines } = without.counterexample;
  const failure =
    length === 0 && checkKindOf(lab, rule) === "liveness"
      ? "no run reaches the goal"
      : length === 1
        ? "one step breaks"
        : `${length} steps break`;
  return [
    `Without “${rule.title}”, ${failure} ${rule.protects}:`,
    ...scope,
    ...lines,
    ...(control?.undecided
      ? ["      With every rule on, undecided: times too coarse."]
      : control
        ? [
            `      With every rule on, it holds in ${control.complete ? "all" : "the first"} ${control.states.toLocaleString("en")} states.`,
          ]
        : []),
  ];
}

function toJson(findings: readonly RuleFinding[]): CheckReport["json"] {
  const rules = findings.map(
    ({ rule, without: { counterexample, states, depth, complete, seconds, searched }, control }) => ({
      rule: rule.id,
      section: rule.section,
      property: rule.protects,
      length: counterexample?.length ?? null,
      states,
      depth,
      complete,
      seconds,
      withEveryRule: control
        ? { length: control.counterexample?.length ?? null, states: control.states, complete: control.complete }
        : null,
      searched,
    }),
  );
  const total = (key: "states" | "seconds"): number => rules.reduce((sum, rule) => sum + rule[key], 0);
  return {
    states: total("states"),
    depth: Math.max(...rules.map(({ depth }) => depth)),
    seconds: total("seconds"),
    // A search that has found its counterexample does not need to finish.
    complete: rules.every(({ complete, length }) => complete || length !== null),
    violations: rules.flatMap(({ rule, property, length }) => (length === null ? [] : [{ rule, property, length }])),
    rules,
  };
}
