// Keeps the results of slow build steps in out/, by a hash of their inputs.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../project.mjs";
import { renameWithRetry } from "./rename.mjs";

export const hashOf = (data) => createHash("sha256").update(data).digest("hex");

/** An interrupted build must not leave half a file in a cache. */
export function writeWhole(file, data) {
  mkdirSync(join(file, ".."), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, data);
  renameWithRetry(`${file}.${process.pid}`, file);
}

export const readJson = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : undefined);
export const writeJson = (file, data) => writeWhole(file, JSON.stringify(data));

/** Returns the bytes that `create` made for these inputs, calling it only if no earlier build has. */
export async function cached(kind, inputs, create) {
  const key = inputs.reduce((hash, input) => hash.update(input), createHash("sha256")).digest("hex");
  const file = join(root, "out", kind, key);
  if (!existsSync(file)) writeWhole(file, await create());
  return readFileSync(file);
}
