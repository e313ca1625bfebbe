// The two tiers of tests. `npm test` runs the quick tier, which needs only Node; `.ci/run` adds the remaining one.
import type { Plan } from "./plan";
import type { Stage } from "./stage";

export interface Machine {
  /** The command that runs npm. */
  readonly npm: readonly [string, ...string[]];
  /** The Node that the editor runs extensions on, which the remaining tier installs. Outside Linux, this one. */
  readonly editorNode: string;
  /** The editor that the end-to-end tests drive is packaged for Linux only. */
  readonly isLinux: boolean;
  readonly hasBrowser: boolean;
}

/** The unit tests that need the posters or other programs, or cost more than about 3 CPU seconds a file. */
const SLOW_UNITS = [
  "test/unit/checker/hunt.test.ts",
  "test/unit/checker/oracles.test.ts",
  "test/unit/checker/plain-models.test.ts",
  "test/unit/cli/",
  "test/unit/guides/proofread.test.ts",
  "test/unit/guides/scenes.test.ts",
  "test/unit/host/adjusted-passages.test.ts",
  "test/unit/host/cancel.test.ts",
  "test/unit/host/gathered-notes.test.ts",
  "test/unit/host/guards.test.ts",
  "test/unit/host/note-index.test.ts",
  "test/unit/host/notes-page.test.ts",
  "test/unit/host/package.test.ts",
  "test/unit/host/parsed-guides.test.ts",
  "test/unit/host/save-faults.test.ts",
  "test/unit/host/session-picks.test.ts",
  "test/unit/host/vault.test.ts",
  "test/unit/importer/",
  "test/unit/kernel/simulation.test.ts",
  "test/unit/lab-kit/failure-model.test.ts",
  "test/unit/lab-kit/judge-proposal.test.ts",
  "test/unit/lab-kit/own-lab.test.ts",
  "test/unit/lab-kit/turn.test.ts",
  "test/unit/reading/export/export.test.ts",
  "test/unit/reading/ideas/clips.test.ts",
  "test/unit/reading/notes/anchors.test.ts",
  "test/unit/reading/page/questions.test.ts",
  "test/unit/reading/page/reimport.test.ts",
  "test/unit/reading/page/search.test.ts",
  "test/unit/reading/papers/paper-passages.test.ts",
  "test/unit/site/",
  "test/unit/stages/choose-sample.test.ts",
  "test/unit/webview/lab/headline.test.ts",
  "test/unit/webview/lab/outcome.test.ts",
  "test/unit/webview/lab/win.test.ts",
] as const;

/** The quick tier's only test of the simulations. */
const SHORT_SEARCHES = "test/labs/searches/short.test.ts";

const node = (...args: readonly string[]): Stage["command"] => [process.execPath, ...args];
const vitest = (program: string, config: string, ...args: readonly string[]): Stage["command"] => [
  program,
  "node_modules/vitest/vitest.mjs",
  "run",
  `--config=${config}`,
  ...args,
];

const nodeStage = (name: string, program: string, ...args: readonly string[]): Stage => ({
  name,
  command: vitest(program, "test/vitest.config.ts", ...args),
  results: ["unit"],
});

function browserStage(name: string, suite: "pages" | "e2e", machine: Machine): Stage {
  const skip =
    suite === "e2e" && !machine.isLinux
      ? "it needs Linux"
      : machine.hasBrowser
        ? undefined
        : "no Chrome, Chromium or Edge was found; set CHROMIUM_PATH";
  const rerun = (paths: readonly string[]): Stage["command"] =>
    vitest(machine.editorNode, `test/${suite}/vitest.config.ts`, ...paths);
  const needs = ["editor", suite === "e2e" ? "package" : "posters"];
  return { name, command: rerun([]), rerun, needs, results: [suite], skip };
}

export function quickTier({ npm }: Machine): Plan {
  const script = (name: string): Stage["command"] => [...npm, "run", "--silent", name];
  const excluded = SLOW_UNITS.map((path) => `--exclude=${path.replace(/\/$/, "/**")}`);
  return [
    [
      { name: "lint", command: script("lint") },
      { name: "type check", command: script("typecheck") },
    ],
    [
      { name: "build", command: node("scripts/build.mjs", "--test", "--quick") },
      nodeStage("unit tests", process.execPath, "test/fence.test.ts", "test/unit/", SHORT_SEARCHES, ...excluded),
    ],
  ];
}

/**
 * Completes the quick tier's build instead of repeating it. One lane drives the browsers and the other runs in Node,
 * so that a core has work while a page waits for a timer or a stage for its last file.
 *
 * The editor's Node runs the simulations a third faster than Node 20, which is the oldest that we support.
 */
export function remainingTier(machine: Machine): Plan {
  const { editorNode, isLinux } = machine;
  const results = isLinux ? ["host", "web"] : ["host"];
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
      { ...nodeStage("property tests", editorNode, "--maxWorkers=1", "test/property/"), needs: ["posters"] },
      { ...nodeStage("slow unit tests", editorNode, "--maxWorkers=1", ...SLOW_UNITS), needs: ["package"] },
      nodeStage("simulations", editorNode, "test/labs/", `--exclude=${SHORT_SEARCHES}`),
    ],
  ];
}
