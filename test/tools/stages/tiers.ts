// The two tiers of tests. `npm test` runs the quick tier, which needs only Node; `.ci/run` adds the remaining one.
import { type Choice, SHORT_SEARCHES } from "./choose-files";
import type { Plan } from "./plan";
import type { Stage } from "./stage";
import { needsPictures } from "./test-files";

export interface Machine {
  /** The command that runs npm. */
  readonly npm: readonly [string, ...string[]];
  /** The editor that the end-to-end tests drive is packaged for Linux only. */
  readonly isLinux: boolean;
  readonly hasBrowser: boolean;
}

/** The tests of every simulation that the quick tier runs for the edited ones. */
const COMMON_TESTS = [
  "test/simulations/common/hostile.slow.test.ts",
  "test/simulations/common/repeated-messages.slow.test.ts",
  "test/simulations/common/transcripts.slow.test.ts",
  SHORT_SEARCHES,
];

const node = (...args: readonly string[]): Stage["command"] => [process.execPath, ...args];
const vitest = (config: string, ...args: readonly string[]): Stage["command"] =>
  node("node_modules/vitest/vitest.mjs", "run", `--config=${config}`, ...args);

const nodeStage = (name: string, testFiles: readonly string[], ...args: readonly string[]): Stage => ({
  name,
  command: vitest("test/vitest.config.ts", ...args),
  testFiles,
  results: ["unit"],
});

function browserStage(name: string, suite: "pages" | "e2e", machine: Machine): Stage {
  const skip =
    suite === "e2e" && !machine.isLinux
      ? "it needs Linux"
      : machine.hasBrowser
        ? undefined
        : "no Chrome, Chromium or Edge was found; set CHROMIUM_PATH";
  const rerun = (paths: readonly string[]): Stage["command"] => vitest(`test/${suite}/vitest.config.ts`, ...paths);
  const needs = ["editor", suite === "e2e" ? "package" : "posters"];
  return { name, command: rerun([]), rerun, needs, results: [suite], skip };
}

export function quickTier({ npm }: Machine, { cheap, related, labs }: Choice): Plan {
  const script = (name: string): Stage["command"] => [...npm, "run", "--silent", name];
  const paths = [...cheap, ...related].map(({ path }) => path);
  const edited = { ...nodeStage("edited simulations", COMMON_TESTS), env: { LABS: labs.join() } };
  return [
    [
      { name: "lint", command: script("lint") },
      { name: "type check", command: script("typecheck") },
    ],
    [
      {
        name: "build",
        command: node("scripts/build.mjs", "--test", ...(paths.some(needsPictures) ? [] : ["--quick"])),
      },
      nodeStage("quick tests", paths),
      ...(labs.length > 0 ? [edited] : []),
    ],
  ];
}

/**
 * Completes the quick tier's build instead of repeating it. One lane drives the browsers and the other runs in Node,
 * so that a core has work while a page waits for a timer or a stage for its last file.
 */
export function remainingTier(machine: Machine, { leftOut }: Choice): Plan {
  const { isLinux } = machine;
  const results = isLinux ? ["host", "web"] : ["host"];
  const rest = (name: string, folder: string, ...args: readonly string[]): Stage => {
    const paths = leftOut.map(({ path }) => path).filter((path) => path.startsWith(folder));
    const skip = paths.length === 0 ? "the quick tier ran them all" : undefined;
    return { ...nodeStage(name, paths, ...args), skip };
  };
  return [
    [
      { name: "posters", command: node("scripts/build.mjs"), needs: ["build"] },
      { name: "package", command: node("scripts/package.mjs"), needs: ["posters"] },
      browserStage("end to end", "e2e", machine),
      { name: "host suites", command: node("out/editor/run-host.mjs"), needs: ["editor", "posters"], results },
      browserStage("pages", "pages", machine),
    ],
    [
      ...(isLinux ? [{ name: "editor", command: node("out/editor/install.mjs"), needs: ["build"] }] : []),
      { name: "project lint", command: [...machine.npm, "run", "--silent", "lint:project"] },
      { ...rest("property tests", "test/property/", "--maxWorkers=1"), needs: ["posters"] },
      { ...rest("slow unit tests", "test/unit/", "--maxWorkers=1"), needs: ["package"] },
      rest("simulations", "test/simulations/"),
    ],
  ];
}
