// Builds small session files for tests from a valid default whose fields can be overridden, and parses them.
import { parseSession } from "#reading/session/parse-session";
import type { ParsedSession } from "#reading/model/session";
import { known } from "./known-labs";

const sound: Readonly<Record<string, string>> = {
  id: "s9",
  number: "9",
  title: "A test of time",
  meeting: "2021-06-24T00:30:00Z",
  readings: "\n  - { id: one, role: primary, kind: paper, title: One, authors: [Ada], year: 1998 }",
  groups: "\n  - { id: first, title: The First }",
};

const point = "::: point s9.first.1\nIs it?\n\nIt is.\n:::\n";

/** A field set to `undefined` is omitted. With the default fields, the body starts on line 10 (zero-based). */
export function sessionText(fields: Readonly<Record<string, string | undefined>> = {}, body = point): string {
  const lines = Object.entries({ ...sound, ...fields }).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}: ${value}`],
  );
  return `---\n${lines.join("\n")}\n---\n${body}`;
}

export function parse(source: string, fileName = "9-test.md"): ParsedSession {
  return parseSession(source, fileName, known);
}

/** Formats problems as "line: message", with one-based lines as in an editor. */
export function told({ problems }: Pick<ParsedSession, "problems">): readonly string[] {
  return problems.map(({ line, message }) => `${line + 1}: ${message}`);
}
