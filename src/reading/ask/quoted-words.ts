// Decides which words of a line the model attributes to the paper, and which of those are part of its sentence.
import { findQuotations } from "../papers/quotations/quotations";
import { isQuotable } from "./find-quotation";
import { endsSentence, type QuotationRole, roleOf } from "./quotation-role";
import { type Inline, plain } from "./reply-inlines";
import { citedSteps, stepsText } from "./step-citations";

/** Returns whether the paper has a quotation. */
export type PaperTest = (words: string) => boolean;

/** `isQuoted` is set on the paper's words that are shown in quotation marks of ours. */
type Piece = Inline & { readonly isQuoted?: true };

/** What precedes a cited step that is part of its sentence. */
const beforeStepName = /(?:\(|\b(?:at|in|after|before|until|by|from|since|see) )$/i;

/**
 * Words in braces are hidden behind their link only if the paper has them and the sentence does not need them. Any
 * others are shown: in quotation marks if they are the paper's, and in brackets unless they complete the sentence.
 */
function withBracedWords(inlines: readonly Inline[], isInPaper: PaperTest): readonly Piece[] {
  let before = "";
  let role: QuotationRole | undefined;
  let hasOwnStop = false;
  return inlines.flatMap((inline, at): readonly Piece[] => {
    if (inline.kind !== "evidence") {
      // A model may put a full stop on each side of a citation.
      const text = hasOwnStop ? inline.text.replace(/^[.。]/, "") : inline.text;
      hasOwnStop = false;
      before += text;
      return [{ ...inline, text }];
    }
    const words = inline.text.replaceAll(/^["“]|["”]$/g, "");
    if (words === "") return [];
    const steps = citedSteps(words).map((each): Inline => ({ kind: "evidence", text: stepsText(each) }));
    if (steps.length > 0) {
      const isPart = at === 0 || beforeStepName.test(before);
      before = "";
      role = undefined;
      return isPart ? [plain(words), ...steps] : steps;
    }
    const evidence = isQuotable(words) ? [inline] : [];
    const followsLabel = inlines[0]?.kind === "strong" && inlines[0].text.trim() === before.trim();
    // Quotations in a row have one role.
    if (!role || evidence.length === 0 || /[^ ,;]/.test(before))
      role = followsLabel && !endsSentence(before) ? "aside" : roleOf(words, before, inlines[at + 1]?.text ?? "");
    const isFound = evidence.length > 0 && isInPaper(inline.text);
    const isHidden = isFound && role === "citation";
    hasOwnStop = isHidden && endsSentence(before);
    before = "";
    if (isHidden) return evidence;
    const quoted = isFound ? `“${words}”` : words;
    return [{ ...plain(role === "part" ? quoted : `(${quoted})`), ...(isFound && { isQuoted: true }) }, ...evidence];
  });
}

/** A question, or speech in the first or second person, belongs to an example. */
const inventedSpeech = /\?|\b(?:I|[Mm]y|me|[Yy]our?)\b/;
/** What precedes a name in quotation marks, as in `the usual "…" problem`, or an attribute's value. */
const beforeName = /(?:\b(?:an?|the|so-called)(?: (?!paper|authors)\w+)? |=)$/i;

/** Whether a block quotation looks like the paper's words, as opposed to an aside such as "Note: …". */
export const isPaperQuotation = (text: string): boolean =>
  isQuotable(text) && !inventedSpeech.test(text) && /^(?![^:]{1,20}:)[\p{L}\p{N}…]/u.test(text);

/** Words in quotation marks look like the paper's, so they lose their marks and are looked up too. */
function withQuotationsAsEvidence(inlines: readonly Piece[]): readonly Inline[] {
  const masked = inlines.map(({ kind, text, isQuoted }) =>
    kind === "evidence"
      ? ""
      : isQuoted || kind === "code" || kind === "formula"
        ? text.replaceAll(/["“”'‘’]/g, " ")
        : text,
  );
  const line = masked.join("");
  const spans = findQuotations(line).filter(
    ({ start, end }) =>
      /[“"‘']/.test(line.charAt(start - 1)) &&
      !beforeName.test(line.slice(0, start - 1)) &&
      !inventedSpeech.test(line.slice(start, end)),
  );
  let to = 0;
  return inlines.flatMap((inline, at) => {
    const from = to;
    to += masked[at]?.length ?? 0;
    if (inline.kind === "evidence") return spans.some(({ start, end }) => start <= from && from <= end) ? [] : inline;
    const marks = spans.flatMap(({ start, end }) => [start - 1, end]).filter((mark) => from <= mark && mark < to);
    return [from - 1, ...marks].flatMap((mark, index): readonly Inline[] => {
      const words = { ...inline, text: inline.text.slice(mark + 1 - from, (marks[index] ?? to) - from) };
      const closed = spans.find(({ end }) => end === marks[index]);
      return closed ? [words, { kind: "evidence", text: line.slice(closed.start, closed.end) }] : [words];
    });
  });
}

/** Beyond the paper, quotation marks enclose other people's words. */
export function withQuotedWords(
  inlines: readonly Inline[],
  isBeyond: boolean,
  isInPaper: PaperTest,
): readonly Inline[] {
  const pieces = withBracedWords(inlines, isInPaper);
  return isBeyond ? pieces : withQuotationsAsEvidence(pieces);
}
