// `npm test` runs the quick tier.
//
//   --since COMMIT    counts everything since that commit as edited, and not only what is uncommitted
//   --cheap SECONDS   runs every file that costs at most this much
//   --full            runs both tiers, or with --remaining only what the quick tier left out
//   --record-costs    writes a full run's times to test/costs.json
import { parseArgs } from "node:util";
import { importTypeScript } from "./import-typescript.mjs";
import { npmCommand } from "./project.mjs";

const flag = { type: "boolean" };
const text = { type: "string" };
const { values } = parseArgs({
  options: { since: text, cheap: text, full: flag, remaining: flag, "record-costs": flag },
});
const cheapSeconds = values.cheap === undefined ? undefined : Number(values.cheap);
if (Number.isNaN(cheapSeconds)) throw new Error(`--cheap takes a number of seconds, not “${values.cheap}”.`);
const selection = values.remaining ? "remaining" : values.full ? "full" : "quick";
const { runTiers } = await importTypeScript("test/tools/stages/all.ts");
const options = { since: values.since, cheapSeconds, recordsCosts: values["record-costs"] };
process.exitCode = (await runTiers(selection, npmCommand(), options)) ? 0 : 1;
