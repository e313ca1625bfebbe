// Anchors on a session's page. A section or discussion point is named by its element id, a passage by a text fragment
// (":~:text=any%20two%20majorities"), a note by its id ("^n-abc"), and a link into a run by its URL
// ("lab:paxos/b3-bites#b3-bites").
import { hashText } from "../hash";

const passageStart = ":~:text=";
const wordsMax = 12;

export type PageAnchor =
  | { readonly kind: "element" | "note"; readonly id: string }
  | { readonly kind: "passage"; readonly words: string }
  | { readonly kind: "run"; readonly href: string };

export function parseAnchor(anchor: string): PageAnchor {
  if (anchor.startsWith("^")) return { kind: "note", id: anchor.slice(1) };
  if (anchor.startsWith("lab:")) return { kind: "run", href: anchor };
  return anchor.startsWith(passageStart)
    ? { kind: "passage", words: safeDecodeUri(anchor.slice(passageStart.length)) }
    : { kind: "element", id: anchor };
}

/**
 * Returns the anchor for a passage. It keeps only letters and digits, which suffice to find the passage and survive
 * being pasted into any program.
 */
export function passageAnchor(passage: string): string {
  const words = passage.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return passageStart + words.slice(0, wordsMax).map(encodeURIComponent).join("%20");
}

/** Returns the anchor of the guide's note on a step of a plan or, given a reading's id, of all its notes. */
export const stepAnchor = (id: string): string => `section-plan-${id.replaceAll(/[^\p{L}\p{N}.]+/gu, "-")}`;

/** The start of a session's own text, which follows any borrowed guide. */
export const ownTextAnchor = "own-text";

export const noteAnchor = (id: string): string => `^${id}`;

/** Returns the anchor that opens a scene, a question or the notebook, given the id of its step. */
export const pathAnchor = (id: string): string => `section-step-${id.replaceAll(/[^\p{L}\p{N}]+/gu, "-")}`;

/** No step's anchor has two hyphens in a row. */
const remarkSeparator = "--";

export const remarkAnchor = (step: string, remark: string): string =>
  pathAnchor(step).replace(/-$/, "") + remarkSeparator + remark;

/** Returns the id of the remark that an anchor names, if it names one on this step. */
export function remarkAt(anchor: string, step: string): string | undefined {
  const prefix = remarkAnchor(step, "");
  return anchor.startsWith(prefix) ? anchor.slice(prefix.length) : undefined;
}

/** Returns the id of the remark that an anchor names, if it names one in any section of this reading. */
export function remarkInReading(anchor: string, reading: string): string | undefined {
  const prefix = pathAnchor(`read:${reading}/`);
  const separator = anchor.indexOf(remarkSeparator, prefix.length);
  return anchor.startsWith(prefix) && separator >= 0 ? anchor.slice(separator + remarkSeparator.length) : undefined;
}

export const isPathAnchor = (anchor: string): boolean => anchor.startsWith(pathAnchor(""));

/** Converts the fragment of a Markdown link, in which a section is named by its slug, to an anchor. */
export function anchorFromFragment(text: string): string {
  return text.startsWith(passageStart) || text.startsWith("section-") ? text : `section-${text}`;
}

/** A website publishes the anchor of a former section in this form, which does not spell out its title. */
export const hashedAnchor = (anchor: string): string => `section-${hashText(anchorFromFragment(anchor))}`;

/** Returns the part of a section's anchor that its title decides. */
export function slugOf(title: string): string {
  const slug = title
    .toLowerCase()
    .replace(/[^\p{Letter}\p{Number}]+/gu, "-")
    .replace(/^-|-$/g, "");
  return slug.slice(0, 80) || "untitled";
}

export function safeDecodeUri(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
