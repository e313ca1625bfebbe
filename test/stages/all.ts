// Runs tiers of tests, continuing past failures. Type check, lint, build and package count as one test each. The last
// line is always "N passed, N failed", even after an interruption.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { findChromium } from "../editor/chromium";
import { locateEditor } from "../editor/installation";
import { editorHome, outPath, projectRoot } from "../editor/paths";
import type { Counts } from "./results";
import { oneFailure, runStage, type Stage, total } from "./stage";
import { type Machine, quickTier, remainingTier } from "./tiers";

/** Long enough to install an editor, or to run the slowest test on a busy machine. */
const SILENCE_MS = 15 * 60_000;

const env: NodeJS.ProcessEnv = {
  ...process.env,
  // Suppresses vite's warning about future changes to loading TypeScript configurations, which it prints on every run.
  VITE_CONFIG_NATIVE_IGNORE_WARNING: "true",
};

/** "remaining" continues from the last quick run, and includes its counts in the total. */
type Selection = "quick" | "full" | "remaining";

/** Returns whether everything passed. */
export async function runTiers(selection: Selection, npm: Machine["npm"]): Promise<boolean> {
  const quickFile = outPath("results", "quick.json");
  if (selection === "remaining" && !existsSync(quickFile)) throw new Error("Run `npm test` first.");
  const interruption = new AbortController();
  const { signal } = interruption;
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(name, () => interruption.abort());
  const fileOf = (name: string): string => outPath("results", `${name}.jsonl`);
  const outcomes = new Map<string, Counts>(
    selection === "remaining" ? JSON.parse(readFileSync(quickFile, "utf8")) : [],
  );
  const skipped: Stage[] = [];
  const failed = (name: string): boolean => (outcomes.get(name)?.failures.length ?? 0) > 0;
  const run = async (stage: Stage): Promise<void> => {
    if (stage.skip !== undefined) return void skipped.push(stage);
    console.log(`\n=== ${stage.name}`);
    const started = Date.now();
    outcomes.set(
      stage.name,
      signal.aborted
        ? oneFailure(stage.name, "not run, because the tests were interrupted")
        : stage.needs !== undefined && failed(stage.needs)
          ? oneFailure(stage.name, `not run, because ${stage.needs} failed`)
          : await runStage(stage, { root: projectRoot, env, fileOf, silenceMs: SILENCE_MS, signal }),
    );
    console.log(`=== ${stage.name}: ${((Date.now() - started) / 1000).toFixed(1)} s`);
  };
  const runInTurn = async (stages: readonly Stage[]): Promise<void> => {
    for (const stage of stages) await run(stage);
  };
  const isLinux = process.platform === "linux";
  const editorNode = isLinux ? locateEditor(editorHome()).node : process.execPath;
  // On Linux a missing browser is installed, or else reported as a failure.
  const machine = { npm, editorNode, isLinux, hasBrowser: isLinux || findChromium() !== undefined };
  if (selection !== "remaining") {
    for (const lanes of quickTier(machine)) await Promise.all(lanes.map(runInTurn));
    writeFileSync(quickFile, JSON.stringify([...outcomes]));
  }
  if (selection !== "quick") for (const lanes of remainingTier(machine)) await Promise.all(lanes.map(runInTurn));
  return summary(outcomes, skipped);
}

function summary(outcomes: ReadonlyMap<string, Counts>, skipped: readonly Stage[]): boolean {
  console.log("\n=== summary");
  for (const { name, skip } of skipped) console.log(`${name.padEnd(20)} skipped: ${skip}`);
  for (const [name, { passed, failures }] of outcomes)
    console.log(`${name.padEnd(20)} ${passed} passed, ${failures.length} failed`);
  const { passed, failures } = total([...outcomes.values()]);
  for (const { title, message } of failures)
    console.log(`\nFAILED ${title}\n  ${message.trim().replaceAll("\n", "\n  ")}`);
  console.log(`\n${passed} passed, ${failures.length} failed`);
  return failures.length === 0;
}
