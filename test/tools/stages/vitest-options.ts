// The options that Vitest's projects share with the configuration for mutation testing.
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defaultExclude, type TestUserConfig, type ViteUserConfig } from "vitest/config";
import { cachePath, projectRoot } from "../../editor/paths.ts";
import { unselectedFolders } from "../../simulations/selected-labs.ts";
import { builtSource } from "./built-source.ts";
import { NODE_FLAGS } from "./node-flags.ts";

/** Vitest cannot follow imports into the bundles of built-source.ts, or measure their coverage. */
const needsSource = process.argv.some((argument) =>
  /^(--(changed|coverage|sinceLastRun|watch)\b|related$|watch$)/.test(argument),
);

export const shared = {
  root: projectRoot,
  plugins: needsSource ? [] : [builtSource()],
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  test: {
    // The code under test keeps no state between tests, so files can share loaded modules, which halves the run time.
    // A worker's browser tests also share one browser.
    isolate: false,
    execArgv: NODE_FLAGS,
    maxWorkers: 2,
    // Otherwise the terminal program would save versions of the tests' files in the developer's home folder.
    env: { IDSRG_PERSONAL_FOLDER: join(tmpdir(), `idsrg-personal-${process.pid}`) },
  },
} satisfies ViteUserConfig;

export const inNode = (include: string, ...exclude: readonly string[]) =>
  ({
    include: [include],
    exclude: [...defaultExclude, "test/{pages,e2e,editor}/**", ...unselectedFolders(), ...exclude],
    expect: { requireAssertions: true },
    setupFiles: ["test/support/seed.ts", "test/support/isolate-mocks.ts"],
    // Saves a third of each start of the terminal program.
    env: { NODE_COMPILE_CACHE: cachePath("compile-cache") },
    // Generous, so that only an unresolved promise reaches it and a busy machine does not.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  }) satisfies TestUserConfig;
