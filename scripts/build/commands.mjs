// Gives each built-in simulation a command in the manifest.
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { importTypeScript } from "../import-typescript.mjs";
import { root } from "../project.mjs";

const prefix = "idsrg.runSimulation.";

/** Returns the simulations that the palette lists: all but the parts of others, unless a part is a paper's main one. */
async function paletteEntries(labDescriptions) {
  const { papersSimulatedBy } = await importTypeScript("src/host/library/simulations/paper-names.ts");
  return labDescriptions.filter(({ id, partOf }) => !partOf || papersSimulatedBy(id).length > 0);
}

/**
 * Returns the manifest and its titles with a command for each of the `listed` simulations, placed after Run Simulation.
 * The other simulations' commands get an activation event, so that keybindings can run them.
 */
function withSimulationCommands(labDescriptions, listed, manifest, titles) {
  const { commands } = manifest.contributes;
  const like = commands.find(({ command }) => command === "idsrg.runSimulation");
  const own = listed.map(({ id }) => ({
    command: `${prefix}${id}`,
    title: `%command.runSimulation.${id}%`,
    category: "%category.simulation%",
  }));
  const isOwn = (name) => name.startsWith(prefix) || name.startsWith("command.runSimulation.");
  const others = commands.filter(({ command }) => !isOwn(command));
  const words = Object.entries(titles).filter(([name]) => !isOwn(name));
  const after = (list, at, more) => [...list.slice(0, at + 1), ...more, ...list.slice(at + 1)];
  return {
    manifest: {
      ...manifest,
      activationEvents: [
        ...manifest.activationEvents.filter((event) => !event.includes(prefix)),
        ...labDescriptions
          .filter(({ id }) => !listed.some((lab) => lab.id === id))
          .map(({ id }) => `onCommand:${prefix}${id}`),
      ],
      contributes: { ...manifest.contributes, commands: after(others, others.indexOf(like), own) },
    },
    titles: Object.fromEntries(
      after(
        words,
        words.findIndex(([name]) => name === "command.runSimulation"),
        listed.map((lab) => [`command.runSimulation.${lab.id}`, lab.title]),
      ),
    ),
  };
}

/** Returns the manifest files whose simulation commands are out of date, each with its correct content. */
export async function staleManifests(labDescriptions) {
  const files = ["package.json", "package.nls.json"].map((name) => resolve(root, name));
  const current = files.map((file) => JSON.parse(readFileSync(file, "utf8")));
  const { manifest, titles } = withSimulationCommands(
    labDescriptions,
    await paletteEntries(labDescriptions),
    ...current,
  );
  return [manifest, titles].flatMap((content, at) =>
    JSON.stringify(content) === JSON.stringify(current[at]) ? [] : [{ file: files[at], content }],
  );
}

export async function writeSimulationCommands(labDescriptions) {
  for (const { file, content } of await staleManifests(labDescriptions))
    writeFileSync(file, `${JSON.stringify(content, null, 2)}\n`);
}
