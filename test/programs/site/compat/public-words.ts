// A notation for tables of Markdown. The words "a" and "b" are public, "x", "y" and "z" are private, "|" is a line
// break and "¦" is a table's bar.
import { expect } from "vitest";
import { type Rules, withoutPrivateText } from "#programs/site/compat/private-text";

export const lines = (text: string): string => text.replaceAll("|", "\n").replaceAll("¦", "|");

export const cue = (label: string): string => `> [${label}](lab:paxos/first)`;

export function expectOnlyPublicWords(source: string, rules?: Rules): void {
  const published = withoutPrivateText(lines(source), rules);
  expect(published.match(/\b[abxyz]\b/g) ?? []).toEqual(source.match(/\b[ab]\b/g) ?? []);
}

/** Returns the one-letter words that are published, separated by spaces. */
export const wordsKept = (source: string): string =>
  (withoutPrivateText(lines(source)).match(/\b[abcxyz]\b/g) ?? []).join(" ");
