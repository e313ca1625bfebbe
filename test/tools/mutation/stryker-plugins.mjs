// Keeps Stryker to the sample, because it can be given only ranges, and mutates everything inside each. It also prints
// each verdict as it arrives.
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { isDeepStrictEqual } from "node:util";

const sample = JSON.parse(readFileSync(process.env["MUTATION_SAMPLE"], "utf8"));
const { strykerPlugins: vitestPlugins } = await import(process.env["MUTATION_RUNNER"]);
const { factory: createVitestRunner } = vitestPlugins[0];

const drawnAs = ({ fileName, location, replacement }) =>
  sample.find(
    (drawn) =>
      fileName.replaceAll("\\", "/").endsWith(drawn.fileName) &&
      replacement === drawn.replacement &&
      isDeepStrictEqual(location, drawn.location),
  );

function createRunner(injector) {
  const runner = createVitestRunner(injector);
  const run = runner.mutantRun.bind(runner);
  runner.mutantRun = async (options) => {
    if (!drawnAs(options.activeMutant)) return { status: "error", errorMessage: "Not in the sample" };
    const result = await run(options);
    // Stryker would count a test file that cannot be loaded as a survival.
    return result.status === "survived" && result.nrOfTests === 0
      ? { status: "error", errorMessage: "No test ran" }
      : result;
  };
  return runner;
}
createRunner.inject = createVitestRunner.inject;

/** A result counts lines and columns from 1. */
const fromZero = ({ line, column }) => ({ line: line - 1, column: column - 1 });

/** The drawn mutants that have been judged so far, each with its `status`. */
export const verdicts = [];

const reporter = {
  onMutantTested({ fileName, location: { start, end }, replacement, status, killedBy = [] }) {
    const drawn = drawnAs({ fileName, location: { start: fromZero(start), end: fromZero(end) }, replacement });
    if (!drawn) return;
    verdicts.push({ ...drawn, status });
    const detail = killedBy[0]?.split("#")[0] ?? replacement.replace(/\s+/g, " ").slice(0, 70);
    console.log(`${status.padEnd(13)}${relative(".", fileName)}:${start.line}:${start.column}  ${detail}`);
  },
};

export const strykerPlugins = [
  { kind: "TestRunner", name: "sample", factory: createRunner },
  { kind: "Reporter", name: "sample", factory: () => reporter },
];
