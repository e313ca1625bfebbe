// The format of a simulation's transcript, a snapshot file of the checker's results and each scenario's narration.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Phrase } from "#simulator/kernel/phrase";
import type { Recording } from "#simulator/kernel/recording";
import type { ViolationExplanation } from "#simulator/lab-kit/story/explain-violation";
import type { Lab, ProtocolRule, Scenario } from "#simulator/lab-kit/lab";
import { moveLabel } from "#simulator/lab-kit/moves/moves";
import { settle } from "#simulator/lab-kit/play/turn";
import { runFingerprint } from "#simulator/lab-kit/runs/run-check";
import { setupFor } from "#simulator/lab-kit/settings";
import { joinNarration, narrate } from "#simulator/views/narration";
import { formatPhrase } from "#simulator/views/presenter";
import { verdictsOf, verdictText } from "#simulator/views/verdicts";
import { projectRoot } from "#test/editor/paths";
import { solve } from "./play/problems";
import { scenarioRun } from "./scenario-run";

export const protocolsFolder = join(projectRoot, "test/simulations/protocols");
export const transcriptPath = ({ id }: Pick<Lab, "id">): string => join(protocolsFolder, id, "transcript.txt");

/** After this many steps only the key steps and the last one are narrated. The trace hash covers the whole run. */
const narratedSteps = 40;

export const section = (heading: string, lines: readonly string[]): string =>
  [`# ${heading}`, ...lines].map((line) => `${line.trimEnd()}\n`).join("");

export function counterexampleSection(lab: Lab, rule: ProtocolRule, explained: ViolationExplanation): string {
  const text = (phrase: Phrase): string => formatPhrase(phrase, lab.presenter);
  return section(`Without ${rule.id}: violated in ${explained.steps.length} steps`, [
    `Violation: ${text(explained.violation)}`,
    `Cause: ${text(explained.cause)}`,
    ...explained.steps.map(({ step, phrase }) => `${step}. ${text(phrase)}`),
  ]);
}

/** Returns the recorded length of the shortest counterexample without a rule, for tests that would otherwise search. */
export function shortestCounterexample(lab: Pick<Lab, "id">, rule: string): number {
  const heading = new RegExp(`^# Without ${rule}: violated in (\\d+) steps$`, "m");
  const [, steps] = heading.exec(readFileSync(transcriptPath(lab), "utf8")) ?? [];
  if (steps === undefined) throw new Error(`The transcript of ${lab.id} has no counterexample without ${rule}.`);
  return Number(steps);
}

export function scenarioSection(lab: Lab, scenario: Scenario): string {
  const run = scenarioRun(lab, scenario);
  return section(`Scenario ${scenario.id}: ${run.length} steps, trace ${runFingerprint(run)}`, [
    ...stepLines(lab, scenario, run),
    ...verdictLines(run),
  ]);
}

/** The moves of “Show me”, and each headline that the user sees meanwhile. */
export function challengeSection(lab: Lab, id: string): string {
  const turn = settle(solve(lab, id));
  const lines = turn.journal.flatMap((entry) => {
    if (entry.kind === "move") return `> ${moveLabel({ ...turn, cursor: entry.before }, entry.move)}`;
    return entry.kind === "situation" ? entry.outlook.headline : [];
  });
  return section(`Challenge ${id}`, lines);
}

export function stepLines(
  lab: Lab,
  scenario: Scenario,
  { events, worlds, length }: Recording,
  setup = setupFor(lab, scenario),
  stepsMax = narratedSteps,
): readonly string[] {
  const keySteps = scenario.moments.map(({ id, when }) => ({
    id,
    index: events.findIndex((event, at) => when(event, worlds[at + 1]!, worlds[at]!)),
  }));
  return events.flatMap((event, at) => {
    const marks = keySteps.filter(({ index }) => index === at).map(({ id }) => `[${id}] `);
    if (at >= stepsMax && at < length - 1 && marks.length === 0) return [];
    const summary = lab.summarizeStep?.(event, worlds[at + 1]!, worlds[at]!, setup);
    const phrases = summary
      ? [summary.phrase, summary.reason ?? []]
      : [joinNarration(narrate(event, worlds, lab.presenter))];
    return [`${at + 1}. ${marks.join("")}${phrases.map((each) => formatPhrase(each, lab.presenter)).join(" ")}`];
  });
}

const verdictLines = (run: Recording): readonly string[] =>
  verdictsOf(run).map(({ property, status, step }) =>
    status === "violated" || status === "reached"
      ? `${property}: ${status} at step ${step}`
      : `${property}: ${verdictText({ status, step })}`,
  );
