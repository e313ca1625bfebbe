// The configuration shared by the browser tests. A worker's files share one browser, and the end-to-end files share one
// editor.
import { fileURLToPath } from "node:url";
import type { ViteUserConfig } from "vitest/config";
import { TEST_MS } from "../../editor/timeouts.ts";
import { builtSource } from "./built-source.ts";
import { NODE_FLAGS } from "./node-flags.ts";
import { ResultsReporter } from "./reporter.ts";

/** Page tests run two files at a time. End-to-end files run in turn, because each replaces the editor's user data. */
export const browserTests = (name: "pages" | "e2e"): ViteUserConfig => ({
  plugins: [builtSource()],
  root: fileURLToPath(new URL("../../..", import.meta.url)),
  resolve: { alias: { vscode: fileURLToPath(new URL("../../support/stand-in/vscode.ts", import.meta.url)) } },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  test: {
    include: [`test/${name}/**/*.test.ts`],
    globalSetup: [`test/${name}/prepare.ts`],
    setupFiles: ["test/tools/stages/charge-file.ts", "test/tools/stages/fail-on-page-errors.ts"],
    maxWorkers: name === "pages" ? 2 : 1,
    isolate: false,
    execArgv: NODE_FLAGS,
    testTimeout: TEST_MS,
    hookTimeout: TEST_MS,
    reporters: ["default", new ResultsReporter(name)],
  },
});
