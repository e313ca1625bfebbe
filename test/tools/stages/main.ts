// Runs stages, continuing past failures. The last line is always "N passed, N failed", even after an interruption.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { outPath, projectRoot } from "#test/editor/paths";
import { type Command, notRun, type Outcome, runStage } from "./stage";
import { type Lanes, listStages, QUICK, REMAINING } from "./stages";
import { summary } from "./summary";

/** Long enough to install an editor, or to run the slowest test on a busy machine. */
const SILENCE_MS = 15 * 60_000;

/** Takes the arguments that scripts/test.mjs describes, and returns whether everything passed. */
export async function runTests([first, ...others]: readonly string[], npm: Command): Promise<boolean> {
  const stages = listStages(npm);
  const quickFile = outPath("results", "quick.json");
  const isRemaining = first === "remaining";
  if (isRemaining && !existsSync(quickFile)) throw new Error("Run `npm test` first.");
  const outcomes = new Map<string, Outcome>(isRemaining ? JSON.parse(readFileSync(quickFile, "utf8")) : []);
  const hasFailed = (name: string): boolean => (outcomes.get(name)?.failures.length ?? 0) > 0;

  const interruption = new AbortController();
  const { signal } = interruption;
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(name, () => interruption.abort());

  async function start(name: string, args: readonly string[]): Promise<void> {
    const stage = stages[name]!;
    if (stage.needsLinux && process.platform !== "linux") return console.log(`\n=== ${name}: skipped outside Linux`);
    for (const need of stage.needs ?? []) await runOnce([need]);
    console.log(`\n=== ${name}`);
    const missing = stage.needs?.find(hasFailed);
    const obstacle = signal.aborted ? "the tests were interrupted" : missing && `${missing} failed`;
    const resultsFile = outPath("results", `${name}.jsonl`);
    const outcome = obstacle
      ? notRun(name, obstacle)
      : await runStage(stage, args, { name, root: projectRoot, resultsFile, silenceMs: SILENCE_MS, signal });
    outcomes.set(name, outcome);
    console.log(`=== ${name}: ${outcome.failures.length} failed, in ${outcome.seconds.toFixed(1)} s`);
  }

  const runs = new Map([...outcomes.keys()].map((name) => [name, Promise.resolve()]));
  const runOnce = ([name, ...args]: Command): Promise<void> => runs.getOrInsertComputed(name, () => start(name, args));

  const single = (name: string): Lanes => [
    [Object.hasOwn(stages, name) ? [name, ...others] : ["unit", name, ...others]],
  ];
  const lanes = first === undefined ? QUICK : isRemaining ? REMAINING : single(first);
  await Promise.all(
    lanes.map(async (lane) => {
      for (const stage of lane) await runOnce(stage);
    }),
  );
  if (lanes === QUICK) writeFileSync(quickFile, JSON.stringify([...outcomes]));
  console.log(summary(outcomes));
  return ![...outcomes.keys()].some(hasFailed);
}
