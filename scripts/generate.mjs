// `npm run generate`: updates the generated files that must be committed. .gitattributes gives the reasons.
import { writeFileSync } from "node:fs";
import { writeSimulationCommands } from "./build/commands.mjs";
import { importTypeScript } from "./import-typescript.mjs";

const { labDescriptions } = await importTypeScript("src/simulations/descriptions.ts");
writeSimulationCommands(labDescriptions);
const { schemaFiles } = await importTypeScript("scripts/build/schemas.ts");
for (const [path, content] of Object.entries(schemaFiles)) writeFileSync(path, content);
