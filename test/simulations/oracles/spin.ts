// The same specifications for SPIN (spinroot.com). Each is one process with one atomic step per transition, so that
// SPIN counts the same states.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const range = (size: number): readonly number[] => Array.from({ length: size }, (_, at) => at);
const system = (variables: string, steps: readonly string[]): string =>
  `${variables}\nactive proctype system() {\n  do\n${steps.map((step) => `  :: d_step { ${step} }\n`).join("")}  od\n}\n`;

/**
 * `tlaPaxos` with one value. Ballots start at 1, and 0 means none. A 1b message is stored as the ballot of its reported
 * vote plus 1.
 */
export const spinPaxos = (acceptors: number, ballots: number): string =>
  system(
    `byte bal[${acceptors}]; byte voted[${acceptors}]; byte asked; byte proposed; byte cast[${acceptors}]; byte heard[${acceptors * ballots}];`,
    range(ballots).flatMap((b) => [
      `!(asked & ${1 << b}) -> asked = asked | ${1 << b}`,
      `!(proposed & ${1 << b}) && ${range(acceptors)
        .map((a) => `(heard[${a * ballots + b}] > 0)`)
        .join(" + ")} > ${acceptors >> 1} -> proposed = proposed | ${1 << b}`,
      ...range(acceptors).flatMap((a) => [
        `(asked & ${1 << b}) && bal[${a}] < ${b + 1} -> bal[${a}] = ${b + 1}; heard[${a * ballots + b}] = voted[${a}] + 1`,
        `(proposed & ${1 << b}) && bal[${a}] <= ${b + 1} && !(cast[${a}] & ${1 << b}) -> ` +
          `bal[${a}] = ${b + 1}; voted[${a}] = ${b + 1}; cast[${a}] = cast[${a}] | ${1 << b}`,
      ]),
    ]),
  );

/** `twoPhaseCommit` for up to 8 managers. A manager is working (0), prepared (1), committed (2) or aborted (3). */
export const spinTwoPhaseCommit = (managers: number): string =>
  system(`byte rm[${managers}]; byte noted; byte said; byte tm; byte told;`, [
    ...range(managers).flatMap((r) => [
      `rm[${r}] == 0 -> rm[${r}] = 1; said = said | ${1 << r}`,
      `rm[${r}] == 0 -> rm[${r}] = 3`,
      `tm == 0 && (said & ~noted & ${1 << r}) -> noted = noted | ${1 << r}`,
      `(told & 1) && rm[${r}] != 2 -> rm[${r}] = 2`,
      `(told & 2) && rm[${r}] != 3 -> rm[${r}] = 3`,
    ]),
    `tm == 0 && noted == ${2 ** managers - 1} -> tm = 1; told = told | 1`,
    "tm == 0 -> tm = 2; told = told | 2",
  ]);

export const hasSpin = (): boolean =>
  spawnSync("spin", ["-V"]).status === 0 && spawnSync("gcc", ["--version"]).status === 0;

/** Runs a breadth-first safety search. Returns the state count and the CPU seconds, excluding compilation. */
export function runSpin(model: string): { readonly states: number; readonly seconds: number } {
  const cwd = mkdtempSync(join(tmpdir(), "spin-"));
  try {
    writeFileSync(join(cwd, "model.pml"), model);
    execFileSync("spin", ["-a", "model.pml"], { cwd });
    execFileSync("gcc", ["-O3", "-DBFS", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=4000", "-o", "pan", "pan.c"], {
      cwd,
      stdio: "ignore",
    });
    const { stdout, stderr } = spawnSync("bash", ["-c", "TIMEFORMAT='cpu %U %S'; time ./pan -E -w22 -m10000"], {
      cwd,
      encoding: "utf8",
    });
    const [, user, system] = /cpu ([\d.]+) ([\d.]+)/.exec(stderr) ?? [];
    return { states: Number(/(\d+) states, stored/.exec(stdout)?.[1]), seconds: Number(user) + Number(system) };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
