// The built-in guides as the build parsed them, because parsing them takes over a second. Each is stored as JSON,
// delta-encoded against its source, which ships too and holds most of the same text.
import { parseJson } from "#base/json";
import { decodeDelta, encodeDelta, type TextDelta } from "#base/text-delta";
import { hashText } from "../hash";
import type { ParsedSession } from "../model/session";
import type { SessionFile } from "./session-file";

/** Relative to the installation. It holds one JSON object, with the entries that `preparsedEntry` returns. */
export const preparsedPath = "dist/parsed-guides.json";

/** Returns a file's parsed form, or undefined if the build did not parse exactly this text. */
export type PreparsedLookup = (file: SessionFile) => ParsedSession | undefined;

const keyOf = ({ fileName, source }: SessionFile): string => `${fileName} ${hashText(source)}`;

/** Escapes the source as the parsed form's strings are escaped, so that matches span lines and quotes. */
const baseOf = ({ source }: SessionFile): string => JSON.stringify(source);

export const preparsedEntry = (file: SessionFile, parsed: ParsedSession): readonly [string, TextDelta] => [
  keyOf(file),
  encodeDelta(JSON.stringify(parsed), baseOf(file)),
];

/** `text` is the content of `preparsedPath`. If that is missing or cut short, nothing is found. */
export function preparsedLookup(text = ""): PreparsedLookup {
  const deltas = (parseJson(text) ?? {}) as Readonly<Record<string, TextDelta>>;
  return (file) => {
    const delta = deltas[keyOf(file)];
    return delta && (JSON.parse(decodeDelta(delta, baseOf(file))) as ParsedSession);
  };
}
