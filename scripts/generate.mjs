// `npm run generate`: updates the tracked files that derive from other sources. The build only checks them.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { writeSimulationCommands } from "./build/commands.mjs";
import { writeGuidePapers } from "./build/guide-papers.mjs";
import { writeIndex } from "./build/simulations.mjs";
import { writeTitleIdeas } from "./build/title-ideas.mjs";
import { compileWasm } from "./build/wasm.mjs";
import { importTypeScript } from "./import-typescript.mjs";
import { root } from "./project.mjs";

await compileWasm();
writeGuidePapers();
writeTitleIdeas();
writeIndex();
const { labDescriptions } = await importTypeScript("src/simulations/descriptions.ts");
writeSimulationCommands(labDescriptions);
const { schemaFiles } = await importTypeScript("scripts/build/schemas.ts");
for (const [path, content] of Object.entries(schemaFiles)) writeFileSync(join(root, path), content);
