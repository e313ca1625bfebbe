// `check` for several users' files, such as a class's answers to an exercise, with one line per file.
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { isLabFilePath } from "./user-lab";
import { runIsolated } from "./run-isolated";

/** Whether the arguments are several files or a folder. */
export const isBatchGrading = (paths: readonly string[]): boolean =>
  paths.some(isFolder) || (paths.length > 1 && paths.every(isLabFilePath));

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

/** Returns 0 if all files are correct, 2 if any is undecided, and otherwise 1. */
export async function gradeCommand(args: readonly string[], paths: readonly string[]): Promise<number> {
  const files = paths.flatMap((word) =>
    isFolder(word)
      ? readdirSync(word)
          .filter(isLabFilePath)
          .sort()
          .map((name) => join(word, name))
      : [word],
  );
  const width = Math.max(0, ...files.map((file) => file.length));
  const options = args.filter((word) => !paths.includes(word) && word !== "--json");
  let highestCode = 0;
  for (const file of files) {
    const { code, out, error, details } = await checkFile(file, options);
    if (args.includes("--json")) console.log(JSON.stringify({ file, code, verdict: out ?? error, ...details }));
    else console.log(`${file.padEnd(width)}  ${out ?? error}`);
    highestCode = Math.max(highestCode, code);
  }
  return highestCode;
}

async function checkFile(
  file: string,
  options: readonly string[],
): Promise<{ readonly code: number; readonly out?: string; readonly error?: string; readonly details?: object }> {
  try {
    const { code, out, error } = await runIsolated([...options, file, "--json"], file, { out: true, error: true });
    if (out === "") return { code, error: stripPath(file, error) };
    const { verdict, searched, covered, found } = JSON.parse(out) as { verdict: string; [field: string]: unknown };
    return { code, out: verdict, details: { searched, covered, found } };
  } catch (error) {
    return { code: 2, error: stripPath(file, (error as Error).message) };
  }
}

/** Removes the path from an error, because the line already starts with it. */
const stripPath = (file: string, error: string): string =>
  error.trim().replace(`${file}:`, "").replace(/^\d+:/, "line $&").trim();
