// Installs the packages and generates the sources that are missing or out of date. It runs first in every npm script,
// so that each works in a fresh clone.
import { generateSources } from "./build/generated-sources.mjs";
import { installPackages } from "./project.mjs";

installPackages();
await generateSources();
