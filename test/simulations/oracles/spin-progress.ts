// Checks liveness with SPIN. Each action becomes a process, and SPIN applies weak fairness to processes.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { enumerateChoices } from "#simulator/checker/encoding/enumerate-choices";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Model } from "#simulator/kernel/model";

/** Translates the model into a Promela table of numbered states. All goal states become the terminal state -1. */
export function spinTable<S>({ init, enabled, next, properties }: Model<S, string>): string {
  const numbers = new Map([[canonicalJson(init), 0]]);
  const states = [init];
  const steps = new Map<string, string[]>();
  const numberOf = (state: S): number => {
    if (properties.some(({ holds }) => holds(state))) return -1;
    const key = canonicalJson(state);
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, states.length);
    return states.push(state) - 1;
  };
  // The loop also visits the states that it appends.
  for (const [from, state] of states.entries())
    for (const action of enabled(state))
      for (const { result } of enumerateChoices((pick) => next(state, action, pick, 0))) {
        const known = steps.get(action) ?? [];
        known.push(`  :: d_step { state == ${from} -> state = ${numberOf(result)} }\n`);
        steps.set(action, known);
      }
  const processes = [...steps.values()].map(
    (options, at) => `active proctype action${at}() {\n  do\n${options.join("")}  od\n}\n`,
  );
  return `int state = 0;\nactive proctype idle() { skip }\n${processes.join("")}ltl reached { <> (state == -1) }\n`;
}

export function spinReachesGoal(model: string): boolean {
  const cwd = mkdtempSync(join(tmpdir(), "spin-"));
  try {
    writeFileSync(join(cwd, "model.pml"), model);
    execFileSync("spin", ["-a", "model.pml"], { cwd, stdio: "ignore" });
    execFileSync("gcc", ["-DNOREDUCE", "-DNFAIR=4", "-o", "pan", "pan.c"], { cwd, stdio: "ignore" });
    const said = execFileSync("./pan", ["-a", "-f", "-m100000"], { cwd, encoding: "utf8" });
    const errors = /errors: (\d+)/.exec(said)?.[1];
    if (errors === undefined) throw new Error(`SPIN says nothing of errors: ${said}`);
    return errors === "0";
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
