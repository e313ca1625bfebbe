// Gives each built-in simulation a command in the manifest. The palette lists those with a title in package.nls.json.
// The others get an activation event, so that keybindings and links can run them.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../project.mjs";

const prefix = "idsrg.runSimulation.";
const titleKey = (id) => `command.runSimulation.${id}`;
const readJson = (name) => JSON.parse(readFileSync(join(root, name), "utf8"));

function withSimulationCommands(manifest, labDescriptions) {
  const titles = readJson("package.nls.json");
  const ids = labDescriptions.map(({ id }) => id);
  const listed = ids
    .filter((id) => titleKey(id) in titles)
    .map((id) => ({ command: prefix + id, title: `%${titleKey(id)}%`, category: "%category.simulation%" }));
  const unlisted = ids.filter((id) => !(titleKey(id) in titles)).map((id) => `onCommand:${prefix}${id}`);
  const commands = manifest.contributes.commands
    .filter(({ command }) => !command.startsWith(prefix))
    .flatMap((entry) => (entry.command === "idsrg.runSimulation" ? [entry, ...listed] : [entry]));
  return {
    ...manifest,
    activationEvents: [...manifest.activationEvents.filter((event) => !event.includes(prefix)), ...unlisted],
    contributes: { ...manifest.contributes, commands },
  };
}

export function areCommandsCurrent(labDescriptions) {
  const manifest = readJson("package.json");
  return JSON.stringify(withSimulationCommands(manifest, labDescriptions)) === JSON.stringify(manifest);
}

export function writeSimulationCommands(labDescriptions) {
  const manifest = withSimulationCommands(readJson("package.json"), labDescriptions);
  writeFileSync(join(root, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
}
