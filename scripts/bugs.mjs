// `npm run bugs [-- NAME… --alone --skip-baseline]`: checks that each bug in test/tools/bugs/ is caught by its
// recorded test.
import { parseArgs } from "node:util";
import { importTypeScript } from "./import-typescript.mjs";

const options = { alone: { type: "boolean", default: false }, "skip-baseline": { type: "boolean", default: false } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const { reportBugs } = await importTypeScript("test/tools/bugs/run.ts");
const areCaught = await reportBugs(positionals, { isAlone: values.alone, skipsBaseline: values["skip-baseline"] });
process.exitCode = areCaught ? 0 : 1;
