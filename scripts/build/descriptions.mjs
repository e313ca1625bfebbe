// src/labs/descriptions.ts computes the simulations' titles and ids by importing all of them. The build runs it once
// and stores its exports as plain data, which the product's bundles import in its place.
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative, resolve } from "node:path";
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
      throw new Error(`The chart in ${join("src/labs", module)}.ts must have the id “${id}”, or be renamed.`);
  const constants = Object.entries(descriptions).map(
    ([name, data]) => `export const ${name} = ${JSON.stringify(data)};`,
  );
  writeFileSync(descriptionsFile, constants.join("\n"));
}

/** Writes `descriptionsFile`, so build it before any other bundle. */
export const descriptionsBundle = {
  entryPoints: ["src/labs/descriptions.ts"],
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

/** Selects the imports that `resolveDescriptions` must see. */
export const descriptionsFilter = /^\..*\/(descriptions|labs|labs\/index)$/;

/** Returns the stored data for an import of the descriptions. Rejects an import that would bundle every simulation. */
export function resolveDescriptions(specifier, importer) {
  const module = resolve(dirname(importer), specifier);
  if ([join(root, "src/labs"), join(root, "src/labs/index")].includes(module))
    throw new Error(`${importer} imports every simulation. Import labs/descriptions, or load one by its id.`);
  return module === join(root, "src/labs/descriptions") ? descriptionsFile : undefined;
}

export const descriptionsPlugin = {
  name: "descriptions",
  setup({ onResolve }) {
    onResolve({ filter: descriptionsFilter }, ({ path, importer }) => {
      const file = resolveDescriptions(path, importer);
      return file && { path: file };
    });
  },
};
