// The ordinary configuration, adapted for `npm run mutation`.
import { relative } from "node:path";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { projectRoot } from "../../editor/paths.ts";
import { listTestFiles } from "../stages/test-files.ts";
import base from "../../vitest.config.ts";

const costs = new Map(listTestFiles().map(({ path, seconds }) => [path, seconds]));
const costOf = ({ moduleId }: TestSpecification): number =>
  costs.get(relative(projectRoot, moduleId).replaceAll("\\", "/")) ?? 0;

/** The first failure ends a mutant's run, so the cheap files go first. */
class CheapestFirst extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return Promise.resolve(files.toSorted((one, other) => costOf(one) - costOf(other)));
  }
}

export default defineConfig({
  ...base,
  plugins: [
    ...(base.plugins ?? []),
    // Stryker asks for threads, which take no V8 options.
    { name: "forks", configureVitest: ({ project }) => void (project.config.pool = "forks") },
  ],
  test: {
    ...base.test,
    setupFiles: ["test/support/seed.ts", "test/tools/mutation/no-shrinking.ts", "test/support/isolate-mocks.ts"],
    sequence: { sequencer: CheapestFirst },
    reporters: [{}],
  },
});
