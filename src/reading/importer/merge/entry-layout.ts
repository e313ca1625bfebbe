// The dash and the indentation of a YAML list's entries, which must not affect a merge: an entry's fields may be in any
// order, and a formatter may indent them differently.
import { indentOf } from "#base/text";
import { type FilePart, parentKey } from "./file-parts";

const listOf = ({ key }: FilePart): string | undefined => /^(readings|groups|retired)\/(?!#)/.exec(key)?.[1];

const dash = /^( *)-(?= )/;

/** Writes the first field of each entry as any other. */
export const withoutDashes = (parts: readonly FilePart[]): readonly FilePart[] =>
  parts.map((part) => (listOf(part) ? { ...part, text: part.text.replace(dash, "$1 ") } : part));

/** Restores the dashes, and indents each list as `file` does. */
export const withLayoutOf = (file: readonly FilePart[], parts: readonly FilePart[]): readonly FilePart[] =>
  parts.map((part, at) => {
    const list = listOf(part);
    if (list === undefined) return part;
    const own = file.find((each) => parentKey(each) === parentKey(part));
    const model = own ?? file.find((each) => listOf(each) === list);
    const lead = /^[ -]*/.exec(model?.text ?? "  - ")?.[0] ?? "";
    const indent = new RegExp(`^ {${indentOf(part.text)}}`, "gm");
    const text = part.text.replace(indent, " ".repeat(lead.length));
    const above = parts[at - 1];
    const isFirst = above === undefined || parentKey(above) !== parentKey(part);
    // The dash may have a line of its own, which belongs to the part above.
    if (!isFirst || (own && !dash.test(own.text))) return { ...part, text };
    return { ...part, text: (dash.test(lead) ? lead : "- ".padStart(lead.length)) + text.slice(lead.length) };
  });
