// The report at the end of a run. Its last line is always "N passed, N failed".
import type { Outcome } from "./stage";

const indented = (text: string): string => `  ${text.trim().replaceAll("\n", "\n  ")}`;
/** The browser's driver names the element that it waited for on the third line. */
const openingOf = (message: string): string => message.trim().split("\n").slice(0, 3).join("\n");

const rowOf = (name: string, { seconds, passed, failures, skipped }: Outcome): string =>
  `${name.padEnd(14)}${seconds.toFixed(0).padStart(5)} s  ${passed} passed, ${failures.length} failed, ${skipped} skipped`;

const COSTLIEST = 20;

function costliestFiles(outcomes: readonly Outcome[]): readonly string[] {
  const times = outcomes.flatMap(({ fileTimes }) => fileTimes).toSorted((a, b) => b.seconds - a.seconds);
  if (times.length < 2) return [];
  const total = times.reduce((sum, { seconds }) => sum + seconds, 0);
  return [
    `\n=== the costliest of ${times.length} files, which took ${total.toFixed(0)} s together`,
    ...times.slice(0, COSTLIEST).map(({ file, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${file}`),
  ];
}

export function summary(outcomes: ReadonlyMap<string, Outcome>): string {
  const all = [...outcomes.values()];
  const failures = all.flatMap((outcome) => outcome.failures);
  return [
    ...costliestFiles(all),
    "\n=== summary",
    ...[...outcomes].map(([name, outcome]) => rowOf(name, outcome)),
    ...all
      .flatMap(({ flaky }) => flaky)
      .map(({ title, message }) => `\nFLAKY ${title} failed, then passed\n${indented(openingOf(message))}`),
    ...failures.map(({ title, message }) => `\nFAILED ${title}\n${indented(message)}`),
    `\n${all.reduce((sum, { passed }) => sum + passed, 0)} passed, ${failures.length} failed`,
  ].join("\n");
}
