// Reads and writes the versioned JSON files that hold one shard's results. Invalid files cause descriptive errors.
import { isObject, type JsonObject, parseJson } from "#base/json";
import { mapValues } from "#base/maps";
import { canonicalJson, deepEqual } from "#simulator/kernel/canonical";
import type { ParameterValue } from "#simulator/kernel/model";
import type { Shard } from "./work-shard";

const fileVersion = 1;

/** Serialises canonically, so that equal content gives identical text. */
export const serializeShardFile = (kind: string, content: object): string =>
  canonicalJson({ kind, version: fileVersion, ...content });

/** Parses a file and checks its kind and version. */
export function parseShardFile(text: string, kind: string): JsonObject {
  const parsed = parseJson(text);
  if (parsed === undefined) throw new Error("This is not JSON.");
  const file = expectObject(parsed, `a ${kind}`);
  if (file["kind"] !== kind) throw new Error(`This is not a ${kind}.`);
  if (file["version"] !== fileVersion)
    throw new Error(
      `This ${kind} has format version ${String(file["version"])}, but only ${fileVersion} is supported.`,
    );
  return file;
}

/** Returns the shards' common plan, or throws if their plans differ. */
export function requireSamePlan<P extends object>(kind: string, plans: readonly P[]): P {
  const [first, ...others] = plans;
  if (!first) throw new Error("There is nothing to merge.");
  for (const plan of others) {
    const differs = (Object.keys({ ...first, ...plan }) as (keyof P & string)[]).find(
      (key) => !deepEqual(plan[key], first[key]),
    );
    if (differs !== undefined)
      throw new Error(`These parts belong to different ${kind}s: they differ in “${differs}”.`);
  }
  return first;
}

export function parseShard(shard: JsonObject): Shard {
  const part = expectInteger(shard["part"], "the number of the part");
  const of = expectInteger(shard["of"], "the number of parts");
  if (of < 1 || part < 0 || part > of) throw new Error(`There is no part ${part} of ${of}.`);
  return { part, of };
}

export const parseParameters = (parameters: JsonObject): Readonly<Record<string, ParameterValue>> =>
  mapValues(parameters, expectParameterValue);

export const parseSeeds = (seeds: JsonObject): { readonly first: number; readonly count: number } => ({
  first: expectInteger(seeds["first"], "the first seed"),
  count: expectInteger(seeds["count"], "the number of seeds"),
});

export const parseRulesOff = (off: unknown): readonly string[] =>
  expectArray(off, "the rules that are off").map((rule) => expectString(rule, "a rule"));

export function expectObject(value: unknown, what: string): JsonObject {
  if (!isObject(value)) throw new Error(`Expected an object for ${what}.`);
  return value;
}

export function expectArray(value: unknown, what: string): readonly unknown[] {
  if (!Array.isArray(value)) throw new Error(`Expected a list for ${what}.`);
  return value;
}

export function expectString(value: unknown, what: string): string {
  if (typeof value !== "string") throw new Error(`Expected a string for ${what}.`);
  return value;
}

export function expectInteger(value: unknown, what: string): number {
  if (!Number.isSafeInteger(value)) throw new Error(`Expected a whole number for ${what}.`);
  return value as number;
}

export function expectNumber(value: unknown, what: string): number {
  if (typeof value !== "number") throw new Error(`Expected a number for ${what}.`);
  return value;
}

export function expectParameterValue(value: unknown): ParameterValue {
  if (typeof value !== "number" && typeof value !== "string" && typeof value !== "boolean")
    throw new Error("A setting must be a number, a string or a boolean.");
  return value;
}
