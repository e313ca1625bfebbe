// `npm test` checks types and style, builds, and runs the quick tests. docs/contributing/testing.md has the details.
//
//   npm test -- ARGUMENT…         passes file names or options, such as --changed, to Vitest's projects for Node
//   npm test -- STAGE ARGUMENT…   runs one stage of test/tools/stages/stages.ts, after those that it needs
//   npm test -- remaining         runs the stages that the last `npm test` left out, and reports on both runs
import { importTypeScript } from "./import-typescript.mjs";
import { npmCommand } from "./project.mjs";

try {
  const { runTests } = await importTypeScript("test/tools/stages/main.ts");
  process.exitCode = (await runTests(process.argv.slice(2), npmCommand())) ? 0 : 1;
} catch (error) {
  console.error(error);
  console.log("0 passed, 1 failed");
  process.exitCode = 1;
}
