// Labels that introduce a field of a session: "**Date**: 6 January", "Presenter: Ada", "### Discussion questions".
import type { ReadingRole } from "#reading/model/session";
import { columnKindOf } from "./column-names";
import { isCourseMaterial, findLinks } from "./links";
import { bulletPattern } from "./plain";

export type ValueField = "date" | "length" | "where" | "presenter";
export type LabelledField = ValueField | "none" | "title" | "reading" | "points" | "record" | "kept";

/** The labels of an exported page. */
export const fieldLabels = {
  date: "Date",
  length: "Length",
  where: "Where",
  presenter: "Presenter",
  primary: "Reading",
  "choose-one": "Reading (select one of these)",
  papers: "Related Papers",
  related: "Related Resources",
  points: "Questions and Discussion Points",
  record: "Minutes",
  kept: "Also on the page",
} as const;

const title = /^(?:title|talk|talk title|titel|titre|t[íi]tulo|(?:lec(?:ture)? ?\d* ?)?topics?|lec(?:ture)? ?\d*)$/;
const presenter =
  /^(?:presenters?|speakers?|presented by|presenting|(?:discussion )?lead(?:er|s|ers)?|led by|hosts?|facilitators?|moderators?|discussants?|chair)$/;
const optional = "related|further|optional|background|additional|suggested|recommended|supplement(?:ary|al)|extra";
const required = "required|mandatory|main|primary|assigned(?= read)|read|readings?|papers?|preparation";
const optionalLabel = new RegExp(`^(?:${optional}|resources)\\b|\\(optional\\)`);
const requiredLabel = new RegExp(`^(?:${required})\\b`);
const readingLabel = new RegExp(
  `^(?:(?:${optional}|${required}|resources|work|link|materials?|\\d+|\\(.*\\))\\s*)+$`,
  "i",
);

export const isOptionalReadingLabel = (name: string): boolean => optionalLabel.test(name.toLowerCase());

export function fieldForLabel(label: string): { readonly field: LabelledField; readonly role?: ReadingRole } {
  const name = label.toLowerCase().replace(/\s+/g, " ").trim();
  if (name === fieldLabels.kept.toLowerCase()) return { field: "kept" };
  if (name === fieldLabels.record.toLowerCase()) return { field: "record" };
  if (title.test(name)) return { field: "title" };
  if (/^(?:length|duration)$/.test(name)) return { field: "length" };
  if (/^(?:where|location|place|room|zoom|call)$/.test(name)) return { field: "where" };
  if (presenter.test(name)) return { field: "presenter" };
  if (/^(?:date|when|time|meeting)\b(?!.*\b(?:proposed|added|posted|updated|notes)\b)/.test(name))
    return { field: "date" };
  if (isOptionalReadingLabel(name)) return { field: "reading", role: "related" };
  if (/^(?:(?:reading )?questions?|discussion|points)\b/.test(name)) return { field: "points" };
  if (requiredLabel.test(name))
    return { field: "reading", role: /\b(?:one|either|choose|select|pick)\b/.test(name) ? "choose-one" : "primary" };
  // The column names cover other languages.
  const column = /^\p{L}+$/u.test(name) && !isCourseMaterial(name) ? columnKindOf(name) : "other";
  return { field: column === "date" || column === "presenter" || column === "where" ? column : "none" };
}

/** Whether a name is familiar enough to count as a label without being bold. */
function isPlainLabel(name: string): boolean {
  if (Object.values(fieldLabels).some((label) => label.toLowerCase() === name.toLowerCase())) return true;
  const { field } = fieldForLabel(name);
  if (field === "reading") return readingLabel.test(name);
  return field !== "none" && name.replace(/\s*\d+|\s*\(.*\)/g, "").split(/\s+/).length <= 2;
}

export interface LabelledLine {
  readonly name: string;
  readonly rest: string;
}

const boldLabel = /^\s*(?:[-*+]\s+)?(?:\*\*|__)\s*([^*_]+?)\s*[:：]?\s*(?:\*\*|__)\s*([:：])?\s*(.*)$/;
/** The colon needs no space after it, unless it belongs to a time or a URL. */
const plain =
  /^\s*(?:[-*+]\s+|#{3,6}\s+)?([*_]{0,2})(\p{L}[\p{L}\d ]{1,28}?(?: ?\([^()]*\))?)\1?\s*(?:[:：]\1?(?:(?:\s+|(?<!\d:)(?![:/*_]))(\S.*))?)?\s*$/u;

/** Reads a familiar label, or one for course material, however it is emphasised. */
export function parseKnownLabel(line: string): LabelledLine | undefined {
  const [, , name = "", rest = ""] = plain.exec(line) ?? [];
  const hasColon = /[:：]/.test(line);
  // Without a colon, only the labels of lists are safe to recognise.
  const isKnown = isPlainLabel(name) && (hasColon || /^(?:reading|points)$/.test(fieldForLabel(name).field));
  return isKnown || (hasColon && isCourseMaterial(name)) ? { name, rest } : undefined;
}

/** Reads the label at the start of a line. Inside a list of readings or points, only an unmistakable one counts. */
export function parseLabel(line: string, within: LabelledField | "start"): LabelledLine | undefined {
  const [, name = "", colon, rest = ""] = boldLabel.exec(line) ?? [];
  const isKnown = fieldForLabel(name).field !== "none";
  // A bold word before a link, or a bold link, is part of a citation.
  if (!isKnown && !isCourseMaterial(name) && findLinks(within === "reading" ? name + rest : name).length > 0)
    return undefined;
  const isSetOff = colon !== undefined || /[:：]\s*(?:\*\*|__)/.test(line) || rest === "";
  if (name !== "" && isSetOff && (!bulletPattern.test(line) || (isKnown && within !== "points"))) return { name, rest };
  const heading = /^ {0,3}#{3,6}\s+(.*?)\s*:?(?:\s+#+)?\s*$/.exec(line)?.[1] ?? "";
  const isGroupTitle = within === "points" && fieldForLabel(heading).field === "points";
  if (isPlainLabel(heading) && !/:\s+\S/.test(heading) && !isGroupTitle) return { name: heading, rest: "" };
  return within === "points" || within === "reading" ? undefined : parseKnownLabel(line);
}

export const isLabelled = (line: string): boolean => boldLabel.test(line) || parseKnownLabel(line) !== undefined;

/** Matches the backslash that stops bold text in an exported list from being read as a label. */
export const labelEscapePattern = /^\\(?=\\*(?:\*\*|__))/;

export const formatListItem = (text: string): string =>
  boldLabel.test(`- ${text}`) || labelEscapePattern.test(text) ? `- \\${text}` : `- ${text}`;
