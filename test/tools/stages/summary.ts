// The report at the end of a run. Its last line is always "N passed, N failed".
import { describeSample, type Sample } from "./choose-sample";
import type { Failure } from "./results";
import { type Outcome, type Stage, total } from "./stage";

const DEAREST_FILES = 10;

const time = (seconds?: number): string => (seconds === undefined ? "" : `${seconds.toFixed(0)} s`).padStart(8);
const indented = (text: string): string => `  ${text.trim().replaceAll("\n", "\n  ")}`;
/** The driver names the element that it waited for on the third line. */
const openingOf = ({ title, message }: Failure): string =>
  indented(`${title}: ${message.trim().split("\n").slice(0, 3).join("\n")}`);

/** Stages overlap, so `seconds`, the time of the whole run, is less than the sum of theirs. */
export function summary(
  outcomes: ReadonlyMap<string, Outcome>,
  skippedStages: readonly Stage[],
  seconds: number,
  sample: Sample,
): string {
  const all = [...outcomes.values()];
  const { passed, skipped, failures } = total(all);
  const dearest = all
    .flatMap(({ files }) => files)
    .toSorted((one, other) => other.seconds - one.seconds)
    .slice(0, DEAREST_FILES);
  const cpuSeconds = all.reduce((sum, stage) => sum + (stage.cpuSeconds ?? 0), 0);
  return [
    "\n=== dearest files",
    ...dearest.map((file) => `${time(file.seconds)}  ${file.path}`),
    `\n${"=== summary".padEnd(20)} elapsed     CPU`,
    ...skippedStages.map(({ name, skip }) => `${name.padEnd(20)} skipped: ${skip}`),
    ...[...outcomes].map(
      ([name, stage]) =>
        `${name.padEnd(20)}${time(stage.seconds)}${time(stage.cpuSeconds)}  ${stage.passed} passed, ${stage.failures.length} failed, ${stage.skipped} skipped`,
    ),
    `${"total".padEnd(20)}${time(seconds)}${time(cpuSeconds || undefined)}  ${skipped} skipped`,
    describeSample(sample),
    ...all
      .flatMap(({ flaky }) => flaky)
      .flatMap((file) => [
        `\nFLAKY ${file.path} failed, then passed in a fresh window`,
        ...file.failures.map(openingOf),
      ]),
    ...failures.map(({ title, message }) => `\nFAILED ${title}\n${indented(message)}`),
    `\n${passed} passed, ${failures.length} failed`,
  ].join("\n");
}
