// Writes the posters of simulations and guides, so that publishing runs no simulation: SVG in two themes for the
// pages, and a small PNG for link previews, because chat apps ignore SVG. Both are cached between builds.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { crc32, deflateSync, inflateSync } from "node:zlib";
import { importTypeScript } from "../import-typescript.mjs";
import { root } from "../project.mjs";
import { cached } from "./cache.mjs";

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

/**
 * Call this once the simulations' bundles have been built. A poster is redrawn when its simulation's own bundle
 * changes, and by a clean build, which also picks up changes to shared code.
 */
export async function writePosters() {
  rmSync(join(root, "dist/posters"), { recursive: true, force: true });
  const tools = ["posters.mjs", "draw-posters.ts", "draw-guide-posters.ts"].map((name) =>
    read(`scripts/build/${name}`),
  );
  let drawers;
  const posters = {};
  const bundles = [];
  mkdirSync(join(root, "dist/posters"), { recursive: true });
  for (const id of readdirSync(join(root, "dist/webview/labs")).flatMap((name) => /^(.*)\.js$/.exec(name)?.[1] ?? [])) {
    const code = read(`dist/webview/labs/${id}.js`);
    bundles.push(code);
    const drawn = await cached("posters/svg", [...tools, code], async () => {
      drawers ??= (await importTypeScript("scripts/build/draw-posters.ts")).posterDrawers;
      return JSON.stringify(drawers.get(id)());
    });
    posters[id] = JSON.parse(drawn);
    const { light } = posters[id];
    writeFileSync(
      join(root, `dist/posters/${id}.png`),
      await cached("posters/png", [tools[0], light], () => previewOf(light)),
    );
  }
  const ofGuides = await cached("posters/svg", [...tools, ...bundles, read("dist/parsed-guides.json")], async () =>
    JSON.stringify((await importTypeScript("scripts/build/draw-guide-posters.ts")).guidePosters()),
  );
  writeFileSync(join(root, "dist/posters/posters.json"), JSON.stringify({ ...posters, ...JSON.parse(ofGuides) }));
  writeFileSync(join(root, "dist/posters/idsrg-icon.png"), read("media/icon.png"));
}
