// Reads fields of JSON objects regardless of naming convention.
import { isObject } from "#base/json";

export const normalizeFieldName = (name: string): string => name.toLowerCase().replaceAll(/[_-]/g, "");

/** Returns the field with any of these names, ignoring case, underscores and hyphens. */
export function findField(data: unknown, ...names: readonly string[]): unknown {
  if (!isObject(data)) return undefined;
  const key = Object.keys(data).find((candidate) => names.includes(normalizeFieldName(candidate)));
  return key === undefined ? undefined : data[key];
}
