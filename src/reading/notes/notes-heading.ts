// Reads and writes a note's heading, which gives its kind, its state and a link to its target: "[ ] Question on a
// passage in [Conclusion](#conclusion)". Users may write shorter forms, such as "[x] To-do on s2.log.1". A note on a
// paper gives its page or section instead, and any note may end in its colour: "Highlight on p. 7 (green)".
import { collapseWhitespace } from "#base/text";
import {
  type HighlightColour,
  highlightColours,
  type Note,
  type NoteKind,
  type NoteTarget,
  parseHighlightColour,
} from "../model/note";
import { findComments } from "../publishing/comments";

const kindLabels: Readonly<Record<NoteKind, string>> = {
  note: "Note",
  highlight: "Highlight",
  question: "Question",
  todo: "To-do",
};
const kinds: Readonly<Record<string, NoteKind>> = {
  note: "note",
  highlight: "highlight",
  question: "question",
  "to-do": "todo",
  todo: "todo",
};

const checkboxPattern = /^\[(.)\][ \t]+/u;
const colourPattern = new RegExp(` \\((${highlightColours.join("|")})\\)$`, "i");
const placePattern = String.raw` on (?:p\. [\p{L}\d–-]+|section “[^“”]*”)`;
const pagePattern = new RegExp(String.raw`^([\w-]+)${placePattern}(: “[^“”]*”)?$`, "u");
const writtenPlace = new RegExp(
  String.raw`(?<=^(?:\[.\][ \t]+)?[\w-]+)${placePattern}(?:: “[^“”]*”|(?=(?: \(\w+\))?$))`,
  "u",
);
/** How many words of its quotation a heading repeats, so that a list of tasks tells them apart. */
const openingWords = 5;
const targetPattern = String.raw`(?:\[[^\]]*\]\((?:point:([^\s()]+)|#([^\s()]*))\)|(\S+))`;
const standardHeading = new RegExp(
  `^(Note|Highlight|Question|To-?do)(?: on (?:(a passage)(?: in ${targetPattern})?|${targetPattern}))?$`,
  "i",
);
/** The maximum length of the link text, in characters. */
const maxLinkTextLength = 70;

/** A note's target and its display name. */
export interface NamedTarget {
  readonly target: NoteTarget | undefined;
  readonly label: string | undefined;
}

interface NoteHeading {
  /** Undefined if the user has reworded the heading. */
  readonly kind: NoteKind | undefined;
  /** Undefined if there is no checkbox. "[x]" and "[-]" (cancelled) close a task, and "[/]" does not. */
  readonly done: boolean | undefined;
  readonly colour: HighlightColour | undefined;
  readonly point: string | undefined;
  /** A section's anchor. */
  readonly section: string | undefined;
}

/** Removes from a paper's words whatever a notes file would take for markup, a tag or a comment. */
export const withoutMarkup = (text: string): string =>
  collapseWhitespace(text.replaceAll(/[“”[\]^#|*`$<\\]/g, "").replaceAll(/%{2,}/g, "%"));

/** Defuses the marks that a title leaves open. A whole comment stays, so that its words remain hidden. */
export function withoutStrayMarks(text: string): string {
  const from = findComments(text).find(({ isClosed }) => !isClosed)?.from ?? text.length;
  return text.slice(0, from) + text.slice(from).replaceAll(/<+(?=!--)|%+(?=%)/g, "");
}

/** Removes the checkbox, the colour and the page. */
const bareHeading = (heading: string): string =>
  heading.replace(checkboxPattern, "").replace(colourPattern, "").replace(pagePattern, "$1");

/** Removes the page and the opening words, which no longer hold when the citation has changed. */
export const withoutPage = (heading: string): string => heading.replace(writtenPlace, "");

/**
 * Gives a standard heading its note's page, unless it names another target, and its colour, unless that is yellow. A
 * task also gets the opening of a long quotation.
 */
export function withPageAndColour(heading: string, { citation, colour = "yellow" }: Note): string {
  if (parseNoteHeading(heading).kind === undefined) return heading;
  const bare = bareHeading(heading);
  const written = heading.replace(checkboxPattern, "").replace(colourPattern, "");
  const present = pagePattern.exec(written)?.[2];
  const quoted = withoutMarkup(citation?.quotation ?? "").split(" ");
  const opening = quoted.length > openingWords ? `: “${quoted.slice(0, openingWords).join(" ")}…”` : "";
  const isOwnWording = present !== undefined && !present.endsWith("…”");
  const place = citation?.heading ? `section “${withoutMarkup(citation.heading)}”` : `p. ${citation?.page}`;
  const withPage = `${bare} on ${place}${checkboxPattern.test(heading) || isOwnWording ? (present ?? opening) : ""}`;
  const words = citation && pagePattern.test(withPage) ? withPage : written;
  const hasColour = colour !== "yellow" || colourPattern.test(heading);
  return `${checkboxPattern.exec(heading)?.[0] ?? ""}${words}${hasColour ? ` (${colour})` : ""}`;
}

/** Whether a quoted passage follows the label. Words that the user has appended do not change that. */
export const announcesPassage = (heading: string): boolean =>
  /^(?:Note|Highlight|Question|To-?do) on a passage\b/i.test(heading.replace(checkboxPattern, ""));

export function parseNoteHeading(heading: string): NoteHeading {
  const box = checkboxPattern.exec(heading)?.[1];
  const match = standardHeading.exec(bareHeading(heading));
  const section = match?.[4] ?? match?.[7];
  return {
    kind: kinds[match?.[1]?.toLowerCase() ?? ""],
    done: box === undefined ? undefined : /[x-]/i.test(box),
    colour: match ? parseHighlightColour(colourPattern.exec(heading)?.[1]?.toLowerCase()) : undefined,
    point: match?.[3] ?? match?.[5] ?? match?.[6] ?? match?.[8],
    section: section === undefined ? undefined : `section-${section}`,
  };
}

/**
 * Formats a note's heading. `label` is the text of the discussion point, or the title of the section, that contains the
 * target.
 */
export function formatNoteHeading(
  kind: NoteKind,
  done: boolean,
  { point, section, quote }: NoteTarget,
  label: string | undefined,
): string {
  const to = point === undefined ? section?.replace(/^section-/, "#") : `point:${point}`;
  const on = label === undefined || to === undefined ? point : withoutStrayMarks(`[${shortenLinkText(label)}](${to})`);
  return `${checkboxFor(kind, done)}${kindLabels[kind]}${quote ? " on a passage" : ""}${on === undefined ? "" : quote ? ` in ${on}` : ` on ${on}`}`;
}

function shortenLinkText(text: string): string {
  const line = collapseWhitespace(text.replace(/[[\]\\^]/g, ""));
  return line.length <= maxLinkTextLength ? line : `${line.slice(0, maxLinkTextLength).replace(/\s+\S*$/, "")}…`;
}

/** Updates the heading of an edited note, including its link if a target is given. A reworded heading is preserved. */
export function updateNoteHeading(
  heading: string,
  { kind, done, colour, target, label }: Pick<Note, "kind" | "done" | "colour"> & Partial<NamedTarget>,
): string {
  const before = parseNoteHeading(heading);
  const words = heading.replace(checkboxPattern, "");
  // A state such as "[/]" stays until the task is ticked or reopened.
  const keepsBox = before.done === done && checkboxFor(kind, done) !== "";
  const box = keepsBox ? heading.slice(0, heading.length - words.length) : checkboxFor(kind, done);
  if (before.kind === undefined) return `${box}${words}`;
  const ownWords = before.colour === colour ? words : words.replace(colourPattern, "");
  if (target) return box + formatNoteHeading(kind, done, target, label).replace(checkboxPattern, "");
  return box + ownWords.replace(/^[\w-]+/, kindLabels[kind]);
}

function checkboxFor(kind: NoteKind, done: boolean): string {
  return kind === "todo" || kind === "question" ? (done ? "[x] " : "[ ] ") : "";
}
