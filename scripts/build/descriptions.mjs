// src/simulations/descriptions.ts computes the simulations' titles and ids by importing all of them. The build runs it once
// and stores its exports as plain data, which the product's bundles import in its place.
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative } from "node:path";
import { root } from "../project.mjs";
import { charts } from "./simulations.mjs";

const require = createRequire(import.meta.url);
const script = join(root, "out/compute-descriptions.cjs");

export const descriptionsFile = join(root, "out/descriptions.mjs");

function writeDescriptions() {
  delete require.cache[script];
  const descriptions = require(script);
  for (const { id, module } of charts)
    if (!descriptions.labDescriptions.some((lab) => lab.id === id))
      throw new Error(`The chart in ${join("src/simulations", module)}.ts must have the id “${id}”, or be renamed.`);
  const constants = Object.entries(descriptions).map(
    ([name, data]) => `export const ${name} = ${JSON.stringify(data)};`,
  );
  writeFileSync(descriptionsFile, constants.join("\n"));
}

/** Writes `descriptionsFile`, so build it before any other bundle. */
export const descriptionsBundle = {
  entryPoints: ["src/simulations/descriptions.ts"],
  outfile: relative(root, script),
  platform: "node",
  format: "cjs",
  minify: false,
  sourcemap: false,
  plugins: [
    {
      name: "write the descriptions",
      setup: ({ onEnd }) =>
        onEnd(({ errors, metafile }) => {
          if (errors.length > 0) return;
          writeDescriptions();
          metafile.outputs[relative(root, descriptionsFile)] = { inputs: {} };
        }),
    },
  ],
};

/** Supplies the stored data for an import of the descriptions. Rejects an import that would bundle every simulation. */
export const descriptionsPlugin = {
  name: "descriptions",
  setup({ onResolve }) {
    onResolve({ filter: /^#simulations\/descriptions$/ }, () => ({ path: descriptionsFile }));
    onResolve({ filter: /^#simulations\/index$/ }, ({ importer }) => {
      throw new Error(`${importer} imports every simulation. Import its descriptions, or load one by its id.`);
    });
  },
};
