// `new`: copies an example or an exercise into the current folder, or lists them.
import { existsSync, readFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { guideExample, guideExamplePath, paperExamples, starterExample } from "#simulations/examples";
import { exercises } from "#simulations/exercises";
import { guideFileName } from "#reading/session/guide-folder";
import { listFilesUnder } from "#programs/site/files";
import { replaceFiles } from "#programs/site/write/write-files";
import { UsageError } from "./arguments";
import { formatTable } from "./help";

const templates: readonly (readonly [id: string, title: string])[] = [
  [starterExample, "A starting point for a new protocol"],
  [guideExample, "A complete guide with its simulation, to imitate"],
  ...paperExamples.map(({ id, title }) => [id, title] as const),
  ...exercises.map(({ id, title }) => [id, `Exercise: ${title}`] as const),
];

export async function newCommand([name]: readonly string[]): Promise<number> {
  if (name === undefined) {
    console.log(formatTable(templates));
    return 0;
  }
  if (!templates.some(([id]) => id === name))
    throw new UsageError(`There is no example "${name}". Choose one of these:\n${formatTable(templates)}`);
  if (name === guideExample) return copyGuide();
  const file = `${name}.lab.ts`;
  if (existsSync(file)) throw new Error(`${file} already exists. Rename it to get a fresh copy.`);
  replaceFiles([typesIn("."), [file, readFileSync(join(__dirname, "../media/examples/simulations", file))]]);
  console.log(`Wrote ${file}, and its types in lab-kit.d.ts. Change it, then run: idsrg check ${file}`);
  if (basename(process.cwd()) !== "labs")
    console.log("Outside a folder called labs, it runs in a sandbox, where a large search is about ten times slower.");
  return 0;
}

const typesIn = (folder: string): readonly [string, Uint8Array] => [
  join(folder, "lab-kit.d.ts"),
  readFileSync(join(__dirname, "lab-kit.d.ts")),
];

async function copyGuide(): Promise<number> {
  const folder = join("sessions", guideExample);
  if ((await listFilesUnder(folder)).length > 0)
    throw new Error(`${folder} already exists. Rename it to get a fresh copy.`);
  const example = join(__dirname, "..", guideExamplePath);
  const copies = (await listFilesUnder(example)).map(
    (file) => [join(folder, relative(example, file)), readFileSync(file)] as const,
  );
  replaceFiles([typesIn(folder), ...copies]);
  console.log(`Wrote ${folder}. To see its scenes, run: idsrg guide ${join(folder, guideFileName)} --proofs proofs`);
  return 0;
}
