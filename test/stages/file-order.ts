// The order of the test files that run in Node.
import { readFileSync } from "node:fs";
import { BaseSequencer, type TestSpecification } from "vitest/node";

const mocksModules = ({ moduleId }: TestSpecification): boolean => readFileSync(moduleId, "utf8").includes("vi.mock(");

/**
 * A file that mocks a module empties the worker's module cache (see isolate-mocks.ts), so the next file has to load
 * everything again. The discarded modules also stay in the heap, and slow down each search's garbage collection.
 */
export class MockingFilesLast extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const mocking = new Set(sorted.filter(mocksModules));
    return [...sorted.filter((file) => !mocking.has(file)), ...mocking];
  }
}
