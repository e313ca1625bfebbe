// Writes the posters of simulations and guides, so that publishing runs no simulation: SVG in two themes for the
// pages, and a small PNG for link previews, because chat apps ignore SVG.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { crc32, deflateSync, inflateSync } from "node:zlib";
import { importWithInputs } from "../import-typescript.mjs";
import { root } from "../project.mjs";
import { cached } from "./cache.mjs";
import { guideFiles } from "./guides.mjs";

const read = (path) => readFileSync(join(root, path));
const require = createRequire(import.meta.url);

/** The smallest size that Open Graph's consumers show as a large picture, and few colours to keep the package small. */
const previewWidth = 600;
const previewHeight = 315;
const previewColours = 16;

let rasteriser;
async function loadRasteriser() {
  const { initWasm, Resvg } = require("@resvg/resvg-wasm");
  await initWasm(readFileSync(require.resolve("@resvg/resvg-wasm/index_bg.wasm")));
  const fontBuffers = ["Regular", "Bold"].map((weight) =>
    read(`node_modules/pdfjs-dist/standard_fonts/LiberationSans-${weight}.ttf`),
  );
  fontBuffers.push(read("media/fonts/noto-sans-ethiopic.woff2"));
  return (svg) => new Resvg(svg, { background: "#fff", font: { fontBuffers } }).render().pixels;
}

async function previewOf(svg) {
  const rasterise = await (rasteriser ??= loadRasteriser());
  const pixels = rasterise(
    svg
      // The view box is centred within the new size.
      .replace(/ width="\d+" height="\d+"/, ` width="${previewWidth}" height="${previewHeight}"`)
      // The font has no superscript minus.
      .replaceAll(
        /⁻[⁰¹²³⁴-⁹]+/g,
        (power) => `<tspan baseline-shift="super" font-size="70%">${power.normalize("NFKC")}</tspan>`,
      ),
  );
  const { encode } = require("@pdf-lib/upng").default;
  const png = encode([new Uint8Array(pixels).buffer], previewWidth, previewHeight, previewColours);
  return recompressed(Buffer.from(png));
}

/** Deflates a PNG's only data chunk again, losslessly. Node's best level is 6% smaller than the encoder's. */
function recompressed(png) {
  const type = png.indexOf("IDAT");
  const end = type + 4 + png.readUInt32BE(type - 4);
  const data = deflateSync(inflateSync(png.subarray(type + 4, end)), { level: 9, memLevel: 9 });
  const result = Buffer.concat([png.subarray(0, type + 4), data, png.subarray(end)]);
  result.writeUInt32BE(data.length, type - 4);
  result.writeUInt32BE(crc32(result.subarray(type, type + 4 + data.length)), type + 4 + data.length);
  return result;
}

/** Returns the files that it read and wrote. */
export async function writePosters() {
  const { exports, inputs } = await importWithInputs("scripts/build/draw-posters.ts");
  const posters = exports.simulationPosters();
  const folder = "dist/posters";
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const tools = [read("scripts/build/posters.mjs"), read("package-lock.json")];
  for (const [id, { light }] of Object.entries(posters))
    writeFileSync(`${folder}/${id}.png`, await cached("posters", [...tools, light], () => previewOf(light)));
  writeFileSync(`${folder}/posters.json`, JSON.stringify({ ...posters, ...exports.guidePosters() }));
  writeFileSync(`${folder}/idsrg-icon.png`, read("media/icon.png"));
  return {
    inputs: [...inputs, ...guideFiles(), "media/icon.png"],
    outputs: readdirSync(folder).map((name) => `${folder}/${name}`),
  };
}
