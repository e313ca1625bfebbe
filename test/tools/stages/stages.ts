// The stages of the tests, and the order in which they run.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "#test/editor/paths";
import type { Command, Stage } from "./stage";

/** The lanes run in parallel, and the stages of a lane in order. Each stage's name is followed by extra arguments. */
export type Lanes = readonly (readonly Command[])[];

/** These need only Node. */
export const QUICK: Lanes = [[["quick"]], [["lint"], ["types"]]];

/** One lane drives the browsers and the other runs in Node, so that a core has work while a page waits for a timer. */
export const REMAINING: Lanes = [
  [["package"], ["e2e"], ["host"], ["web"], ["pages"]],
  // The editor's tests run beside the slow ones, and need a core to themselves.
  [["editor"], ["project-lint"], ["slow", "--maxWorkers=1"], ["simulations"]],
];

const node = (...args: readonly string[]): Command => [process.execPath, ...args];

const vitest = (...projects: readonly string[]) => ({
  command: node(
    "node_modules/vitest/vitest.mjs",
    "run",
    "--config=test/vitest.config.ts",
    ...projects.map((name) => `--project=${name}`),
  ),
  hasResults: true,
});

export function listStages(npm: Command): Readonly<Record<string, Stage>> {
  const script = (name: string): Command => [...npm, "run", "--silent", name];
  const hasPosters = existsSync(join(projectRoot, "dist/posters"));
  const runHost = "out/editor/run-host.mjs";
  return {
    build: { command: node("scripts/build.mjs", "--test", "--quick") },
    lint: { command: script("lint") },
    types: { command: script("typecheck") },
    quick: { ...vitest("quick"), needs: ["build"] },
    posters: { command: node("scripts/build.mjs"), needs: ["build"] },
    package: { command: node("scripts/package.mjs"), needs: ["posters"] },
    editor: { command: node("out/editor/install.mjs"), needs: ["build"], needsLinux: true },
    "project-lint": { command: script("lint:project") },
    slow: { ...vitest("slow"), needs: ["posters"] },
    simulations: { ...vitest("simulations"), needs: ["build"] },
    pages: { ...vitest("pages"), needs: ["posters"], retries: true },
    e2e: { ...vitest("e2e"), needs: ["editor", "package"], retries: true, needsLinux: true },
    host: { command: node(runHost), hasResults: true, needs: ["posters"] },
    web: { command: node(runHost, "--web"), hasResults: true, needs: ["posters"], needsLinux: true },
    desktop: { ...vitest("desktop"), needs: ["package"] },
    // Few tests read the posters, so they are not redrawn after every edit.
    unit: { ...vitest("quick", "slow", "simulations"), needs: [hasPosters ? "build" : "posters"] },
  };
}
