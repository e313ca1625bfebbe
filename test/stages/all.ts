// Runs tiers of tests, continuing past failures. Type check, lint, build and package count as one test each. The last
// line is always "N passed, N failed", even after an interruption.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { locateEditor } from "../../scripts/launcher/installation";
import { findChromium } from "../editor/chromium";
import { editorHome, outPath, projectRoot } from "../editor/paths";
import { chooseSample, describeSample, type Sample } from "./choose-sample";
import { runPlan } from "./plan";
import { notRun, type Outcome, runStage, type Stage } from "./stage";
import { summary } from "./summary";
import { type Machine, quickTier, remainingTier } from "./tiers";

/** Long enough to install an editor, or to run the slowest test on a busy machine. */
const SILENCE_MS = 15 * 60_000;

/** "remaining" continues from the last quick run, and includes its counts in the total. */
type Selection = "quick" | "full" | "remaining";

interface QuickRun {
  readonly outcomes: readonly (readonly [string, Outcome])[];
  readonly seconds: number;
  readonly sample: Sample;
}

/** Returns whether everything passed. */
export async function runTiers(selection: Selection, npm: Machine["npm"]): Promise<boolean> {
  const quickFile = outPath("results", "quick.json");
  if (selection === "remaining" && !existsSync(quickFile)) throw new Error("Run `npm test` first.");
  const interruption = new AbortController();
  const { signal } = interruption;
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(name, () => interruption.abort());
  const fileOf = (name: string): string => outPath("results", `${name}.jsonl`);
  const earlier: QuickRun =
    selection === "remaining"
      ? JSON.parse(readFileSync(quickFile, "utf8"))
      : { outcomes: [], seconds: 0, sample: chooseSample(projectRoot) };
  const { sample } = earlier;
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
  const editorNode = isLinux ? locateEditor(editorHome()).node : process.execPath;
  // On Linux a missing browser is installed, or else reported as a failure.
  const machine = { npm, editorNode, isLinux, hasBrowser: isLinux || findChromium() !== undefined };
  if (selection !== "remaining") {
    await runPlan(quickTier(machine), run);
    writeFileSync(
      quickFile,
      JSON.stringify({ outcomes: [...outcomes], seconds: elapsed(), sample } satisfies QuickRun),
    );
  }
  if (selection !== "quick") await runPlan(remainingTier(machine), run);
  console.log(summary(outcomes, skipped, elapsed(), sample));
  return ![...outcomes.keys()].some(failed);
}
