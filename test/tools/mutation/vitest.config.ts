// The configuration of the tests in Node, adapted for `npm run mutation`.
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { inNode, shared } from "../stages/vitest-options.ts";

const isSlow = ({ moduleId }: TestSpecification): boolean => moduleId.includes(".slow.test.");

/** The first failure ends a mutant's run, so the quick files go first. */
class QuickFirst extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return Promise.resolve(files.toSorted((one, other) => Number(isSlow(one)) - Number(isSlow(other))));
  }
}

/** These tests read the source as text, so they would object to Stryker's switches. */
const READS_SOURCE = "**/{manifest,tokens}{,.slow}.test.ts";

export default defineConfig({
  ...shared,
  plugins: [
    ...shared.plugins,
    // Stryker asks for threads, which take no V8 options.
    { name: "forks", configureVitest: ({ project }) => void (project.config.pool = "forks") },
  ],
  test: {
    ...shared.test,
    ...inNode("test/{programs,reading}/**/*.test.{ts,tsx}", READS_SOURCE),
    setupFiles: ["test/support/seed.ts", "test/tools/mutation/no-shrinking.ts", "test/support/isolate-mocks.ts"],
    sequence: { sequencer: QuickFirst },
    reporters: [{}],
  },
});
