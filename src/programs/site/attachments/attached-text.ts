// The text of a published file that is not Markdown, as the gate and the review read it.
import { splitIntoLines } from "#reading/markdown/block-model";
import type { LineDoubt } from "#reading/model/doubt";
import { doubtReasons, findDoubts, type GateRules } from "#reading/publishing/gate";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { attachmentDoubts, type Doubt } from "../check/doubts";
import type { RedactedFolder } from "../check/private-text";
import type { CleanedPdf } from "./published-pdf";

export interface AttachedText {
  /** The file's path on the disk. */
  readonly path: string;
  /** `slides` is any PDF but a reading's own, which is a `paper`. */
  readonly kind: "text" | "drawing" | "slides" | "paper" | "code";
  readonly lines: readonly string[];
  /** For each of `lines`, its page in a PDF, or its line in a drawing's source. From 0. */
  readonly positions?: readonly number[];
}

export const textOfPdf = (path: string, kind: "slides" | "paper", { pages }: CleanedPdf): AttachedText => ({
  path,
  kind,
  lines: pages.flat(),
  positions: pages.flatMap((lines, at) => lines.map(() => at)),
});

/** A label may be spread over several elements, so it is located by its longest word. */
export function textOfDrawing(path: string, labels: readonly string[], svg: string): AttachedText {
  const source = splitIntoLines(svg);
  const lineWith = (text: string): number => source.findIndex((line) => line.includes(text));
  const positions = labels.map((label) => {
    const [longest = ""] = (label.match(/[\p{L}\p{N}]+/gu) ?? []).toSorted((one, other) => other.length - one.length);
    return [label, longest].map(lineWith).find((line) => line >= 0) ?? 0;
  });
  return { path, kind: "drawing", lines: labels, positions };
}

const privateComment = /(?:<!--|%%)\s*\/?\s*(?:(?:start|begin|end|stop)[ :_-]+)?private(?:[ :/_-]+\w+)?\s*(?:-->|%%)/i;

/** Such a file is left out whole. */
export const isMarkedText = (text: string): boolean => hasPrivateTag(text) || privateComment.test(text);

/** Returns the first page of a PDF that is marked as private, from 1, or else 0. */
export const markedPage = ({ pages }: CleanedPdf): number => pages.findIndex((lines) => lines.some(isMarkedText)) + 1;

export const textComment = /<!--[^]*?(?:-->|$)|%%[^]*?%%/g;

/** A paper prints its authors' addresses, and source code those of its simulated hosts. */
function doubtfulLines({ kind, lines }: AttachedText, rules: GateRules): readonly LineDoubt[] {
  const text = lines.join("\n");
  const contacts = kind === "paper" || kind === "code" ? undefined : rules.contacts;
  const comments = [...(kind === "text" ? text.matchAll(textComment) : [])].map(({ index }): LineDoubt => ({
    line: splitIntoLines(text.slice(0, index + 1)).length - 1,
    kind: "comment",
  }));
  const doubts = [...comments, ...findDoubts(text, { ...rules, contacts, isPlain: true })];
  return doubts
    .filter(({ line }, at) => doubts.findIndex((each) => each.line === line) === at)
    .toSorted((one, other) => one.line - other.line);
}

/** Takes the season that publishes the file. */
export const doubtsInAttachment = (text: AttachedText, { folder, season, rules }: RedactedFolder): readonly Doubt[] =>
  doubtfulLines(text, rules).flatMap(({ line, kind }) => {
    const position = text.positions?.[line] ?? line;
    const page = text.kind === "slides" || text.kind === "paper" ? `Page ${position + 1}: ` : "";
    const doubt = { path: text.path, line: position, reason: page + doubtReasons[kind] };
    return attachmentDoubts({ ...doubt, text: text.lines[line] ?? "" }, { folder, cleared: season.cleared });
  });
