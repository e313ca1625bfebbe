// Converts SVG to PNG without a browser, in the fonts of this computer.
import { readdirSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { basename, join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { initWasm, Resvg } from "@resvg/resvg-wasm";
import { ignoring } from "#programs/wire/failures";

const fontFolders = [
  "/usr/share/fonts",
  "/usr/local/share/fonts",
  join(homedir(), ".local/share/fonts"),
  "/System/Library/Fonts",
  join(process.env["WINDIR"] ?? "C:\\Windows", "Fonts"),
];

/** The faces that `text-metrics.ts` measures, regular and bold, under their file names on Linux, macOS and Windows. */
const sansFonts = /^(?:LiberationSans-(?:Regular|Bold)|Arial(?: Bold|bd)?)\.ttf$/i;
const otherFonts =
  /^(?:Liberation(?:Serif|Mono)-(?:Regular|Bold)|(?:Times New Roman|Courier New)(?: Bold)?|(?:times|cour)(?:bd)?)\.ttf$/i;
/** These supply the symbols that the others lack. */
const symbolFonts = /^(?:DejaVuSans(?:-Bold)?|Apple Symbols|ZapfDingbats|seguisym)\.ttf$/i;

function filesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { recursive: true }).map((name) => join(folder, String(name)));
  } catch (error) {
    return ignoring("a system has only some of the font folders", [])(error);
  }
}

async function start(): Promise<readonly Uint8Array[]> {
  const files = fontFolders.flatMap(filesIn);
  const named = (pattern: RegExp): readonly string[] => files.filter((path) => pattern.test(basename(path)));
  if (named(sansFonts).length === 0)
    throw new Error("The sheets need the font Arial or Liberation Sans. On Debian, install fonts-liberation.");
  await initWasm(brotliDecompressSync(readFileSync(join(__dirname, "resvg.wasm.br"))));
  return [sansFonts, otherFonts, symbolFonts].flatMap(named).map((path) => readFileSync(path));
}

let fonts: Promise<readonly Uint8Array[]> | undefined;

/** `width` is in pixels, and defaults to the document's own. */
export async function rasterise(svg: string, width?: number): Promise<Uint8Array> {
  const fontBuffers = [...(await (fonts ??= start()))];
  // resvg stretches each span to the whole text's length. Its fonts are the measured ones, so they need no stretching.
  const unstretched = svg.replaceAll(/ textLength="[^"]*"(?=[^>]*>[^<]*<tspan)/g, "");
  const renderer = new Resvg(unstretched, {
    font: { fontBuffers },
    ...(width && { fitTo: { mode: "width", value: Math.round(width) } }),
  });
  const image = renderer.render();
  const png = image.asPng();
  image.free();
  renderer.free();
  return png;
}
