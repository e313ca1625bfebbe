// `npm run soak [-- LAB… --runs N --seed N]`: plays hostile runs of the protocols, within their assumptions.
import { parseArgs } from "node:util";
import { importTypeScript } from "./import-typescript.mjs";

const options = { runs: { type: "string", default: "2000" }, seed: { type: "string" } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const { reportSoak } = await importTypeScript("test/simulations/soak/soak.ts");
const seed = values.seed === undefined ? undefined : Number(values.seed);
process.exitCode = reportSoak(positionals, Number(values.runs), seed) ? 0 : 1;
