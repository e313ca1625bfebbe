// Shards of a random search (`hunt`) or a parameter sweep: the `--shard` option, and the files that shards write and
// `--merge` reads.
import { accessSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { errorMessage } from "#base/errors";
import { type Shard, singleShard } from "#simulator/lab-kit/work-shard";
import { decodeText } from "#reading/decode-text";
import { explainingFailure, replaceFiles } from "#programs/site/write/write-files";
import { UsageError } from "./arguments";
import { loadedUserFile } from "./user-lab";

/** Parses `I/N`. Schedulers differ, so I may count from 0 or from 1. */
export function parseShard(text: string | undefined): Shard {
  if (text === undefined) return singleShard;
  const [, part, of] = /^(\d{1,9})\/(\d{1,9})$/.exec(text) ?? [];
  const shard = { part: Number(part), of: Number(of) };
  if (part === undefined || shard.of < 1 || shard.part > shard.of) {
    throw new UsageError(
      `--shard takes the part and how many there are, such as 2/8, not "${text}". Parts count from 0 or from 1.`,
    );
  }
  return shard;
}

/**
 * Writes `text` to `file` atomically, or to stdout if there is no file. The child process that runs a user's simulation
 * may not write files, so it prints the text and its parent writes the file.
 */
export function writeOutput(text: string, file: string | undefined): void {
  if (file === undefined || loadedUserFile()) {
    process.stdout.write(text);
    return;
  }
  // A mistyped folder is reported, not created.
  explainingFailure(file, () => accessSync(dirname(file)));
  replaceFiles([[file, text]]);
}

/** Parses shard files. Throws an error that names the first unreadable one. */
export function readShardFiles<T>(files: readonly string[], parse: (text: string) => T): readonly T[] {
  if (files.length === 0) throw new UsageError("--merge takes the files of the parts.");
  return files.map((file) => {
    let text: string;
    try {
      text = decodeText(readFileSync(file));
    } catch {
      throw new UsageError(`${file}: This file cannot be read.`);
    }
    try {
      return parse(text);
    } catch (error) {
      throw new UsageError(`${file}: ${errorMessage(error)}`);
    }
  });
}
