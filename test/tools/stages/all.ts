// Runs tiers of tests, continuing past failures. Type check, lint, build and package count as one test each. The last
// line is always "N passed, N failed", even after an interruption.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { findChromium } from "#test/editor/chromium";
import { outPath, projectRoot } from "#test/editor/paths";
import { type Choice, chooseFiles, describeChoice } from "./choose-files";
import { chooseSample, describeSample, type Sample } from "./choose-sample";
import { ImportGraph } from "./import-graph";
import { runPlan } from "./plan";
import { editedPaths } from "./recent-history";
import { notRun, type Outcome, runStage, type Stage } from "./stage";
import { summary } from "./summary";
import { listTestFiles, recordCosts } from "./test-files";
import { type Machine, quickTier, remainingTier } from "./tiers";

/** Long enough to install an editor, or to run the slowest test on a busy machine. */
const SILENCE_MS = 15 * 60_000;

/** "remaining" continues from the last quick run, and includes its counts in the total. */
type Selection = "quick" | "full" | "remaining";

interface QuickRun {
  readonly outcomes: readonly (readonly [string, Outcome])[];
  readonly seconds: number;
  readonly sample: Sample;
  readonly choice: Choice;
}

/** See scripts/test.mjs. */
interface Options {
  readonly since?: string;
  readonly cheapSeconds?: number;
  readonly recordsCosts?: boolean;
}

function startRun(selection: Selection, { since, cheapSeconds }: Options): QuickRun {
  const edits = selection === "quick" ? editedPaths(projectRoot, since) : [];
  const choice = chooseFiles(listTestFiles(), edits, new ImportGraph(projectRoot), cheapSeconds);
  return { outcomes: [], seconds: 0, sample: chooseSample(projectRoot), choice };
}

/** Returns whether everything passed. */
export async function runTiers(selection: Selection, npm: Machine["npm"], options: Options): Promise<boolean> {
  const quickFile = outPath("results", "quick.json");
  if (selection === "remaining" && !existsSync(quickFile)) throw new Error("Run `npm test` first.");
  const interruption = new AbortController();
  const { signal } = interruption;
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(name, () => interruption.abort());
  const fileOf = (name: string): string => outPath("results", `${name}.jsonl`);
  const earlier: QuickRun =
    selection === "remaining" ? JSON.parse(readFileSync(quickFile, "utf8")) : startRun(selection, options);
  const { sample, choice } = earlier;
  const env = { ...process.env, ...sample };
  console.log(describeSample(sample));
  const outcomes = new Map(earlier.outcomes);
  const started = Date.now();
  const elapsed = (): number => earlier.seconds + (Date.now() - started) / 1000;
  const skipped: Stage[] = [];
  const failed = (name: string): boolean => (outcomes.get(name)?.failures.length ?? 0) > 0;
  const run = async (stage: Stage): Promise<void> => {
    if (stage.skip !== undefined) return void skipped.push(stage);
    console.log(`\n=== ${stage.name}`);
    const missing = stage.needs?.find(failed);
    const outcome = signal.aborted
      ? notRun(stage, "the tests were interrupted")
      : missing !== undefined
        ? notRun(stage, `${missing} failed`)
        : await runStage(stage, { root: projectRoot, env, fileOf, silenceMs: SILENCE_MS, signal });
    outcomes.set(stage.name, outcome);
    console.log(`=== ${stage.name}: ${outcome.seconds.toFixed(1)} s`);
  };
  const isLinux = process.platform === "linux";
  // On Linux a missing browser is installed, or else reported as a failure.
  const machine = { npm, isLinux, hasBrowser: isLinux || findChromium() !== undefined };
  if (selection !== "remaining") {
    await runPlan(quickTier(machine, choice), run);
    writeFileSync(
      quickFile,
      JSON.stringify({ outcomes: [...outcomes], seconds: elapsed(), sample, choice } satisfies QuickRun),
    );
  }
  if (selection !== "quick") await runPlan(remainingTier(machine, choice), run);
  else console.log(`\n=== selection\n${describeChoice(choice)}`);
  if (options.recordsCosts && selection !== "quick") recordCosts([...outcomes.values()].flatMap(({ files }) => files));
  console.log(summary(outcomes, skipped, elapsed(), sample));
  return ![...outcomes.keys()].some(failed);
}
