// `check --proposals`: prints the checker's verdict on each proposal, and fails if it differs from the declared one.
import { runToEnd } from "#base/generators";
import { formatCount } from "#base/text";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { phraseToText } from "#simulator/kernel/phrase";
import { type Control, judgeProposal, runControls } from "#simulator/lab-kit/checks/proposals";
import type { Lab, LabProposal } from "#simulator/lab-kit/lab";
import type { ProposalResult } from "#simulator/lab-kit/check-results";
import { describeSearches, proposalScenario, verdictHeadings } from "#simulator/lab-kit/proposal-result";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { UsageError } from "../arguments";
import { wrapWithHangingIndent } from "../hanging-indent";
import { displayNameLookup } from "../run";
import { runTimedSearch } from "../timed-search";
import { formatLivenessCounterexample } from "./liveness";
import { formatScope } from "./report";

/** Checks the proposals in `ids`, or all. Returns 0 if every verdict is confirmed, 1 if one is refuted, or else 2. */
export async function checkProposals(
  lab: Lab,
  ids: readonly string[],
  bounds: SearchBounds,
  json: boolean,
): Promise<number> {
  const known = lab.proposals.map(({ id }) => id);
  if (known.length === 0) throw new UsageError(`${lab.title} has no proposals.`);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined)
    throw new UsageError(`${lab.id} has no proposal "${unknown}"; it has ${known.join(", ")}.`);
  const rows = [];
  for (const proposal of lab.proposals.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
    const [result, seconds] = await runTimedSearch((onProgress) =>
      runToEnd(judgeProposal(lab, proposal, bounds), onProgress),
    );
    const [controls] = await runTimedSearch((onProgress) =>
      runToEnd(runControls(lab, proposal, result, bounds), onProgress),
    );
    if (!json) console.log(`${formatResult(lab, proposal, result, controls).join("\n")}\n`);
    const isDecided = result.verdict !== "undecided" && controls.every(({ passed }) => passed);
    const code = isDecided ? Number(result.verdict !== proposal.verdict) : 2;
    rows.push({ proposal: proposal.id, declared: proposal.verdict, ...result, controls, seconds, code });
  }
  const confirmed = rows.filter(({ code }) => code === 0).length;
  console.log(
    json
      ? JSON.stringify({ lab: lab.id, proposals: rows })
      : `Confirmed ${confirmed} of ${formatCount(rows.length, "verdict")}.`,
  );
  return rows.some(({ code }) => code === 1) ? 1 : Math.max(...rows.map(({ code }) => code));
}

const indented = (text: string): string => wrapWithHangingIndent(`  ${text}`, 2);

function formatResult(
  lab: Lab,
  proposal: LabProposal,
  result: ProposalResult,
  controls: readonly Control[],
): readonly string[] {
  const { id, text, verdict, reason } = proposal;
  const explanation = result.verdict === verdict ? reason : `The simulation declares "${verdict}".`;
  return [
    wrapWithHangingIndent(`${id}: “${text}”`, 2),
    indented(`${verdictHeadings[result.verdict]} ${explanation}`),
    indented(describeSearches(result)),
    ...result.searches.flatMap(({ kind, states, scope }) => [
      indented(states === 0 ? "Replayed a script:" : `Searched ${formatCount(states, "state")} for ${kind}:`),
      ...formatScope(lab, scope),
    ]),
    ...formatRun(lab, proposal, result),
    ...controls.map((control) => indented(describeControl(control))),
  ];
}

function describeControl({ without, states, complete, failed, passed }: Control): string {
  const subject = without === undefined ? "with every rule on" : `with ${without} off instead`;
  const searched = states === 0 ? "the script" : `${complete ? "all" : "the first"} ${formatCount(states, "state")}`;
  const outcome = failed === undefined ? `nothing fails in ${searched}` : `${failed} fails`;
  return `Control${passed ? "" : " FAILED"}: ${subject}, ${outcome}.`;
}

function formatRun(lab: Lab, proposal: LabProposal, result: ProposalResult): readonly string[] {
  const scenario = proposalScenario(proposal, result);
  if (!scenario || !result.run) return [];
  const { property, repeatsFrom } = result.run;
  const run = openScenario(lab, scenario, setupFor(lab, scenario));
  new ScriptRunner(scenario).prepare(run);
  const goal = run.model.progress?.goals.find(({ id }) => id === property);
  const ending = goal
    ? `Never reached: ${goal.title}`
    : phraseToText(lab.presenter.violation(property, run, run.length), displayNameLookup(lab));
  return [
    ...formatLivenessCounterexample(lab, { run, ...(repeatsFrom !== undefined && { repeatsFrom }) }),
    wrapWithHangingIndent(`      ${ending}`, 6),
  ];
}
