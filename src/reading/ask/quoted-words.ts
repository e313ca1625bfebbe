// Decides which words of a line the model attributes to the paper, and which of those are part of its sentence.
import { findQuotations } from "../papers/quotations/quotations";
import { isQuotable } from "./find-quotation";
import { type Inline, plain } from "./reply-inlines";
import { citedSteps, stepsText } from "./step-citations";

/** Words that cannot end a clause, so that the quotation after them must complete it. */
const openEnding = new RegExp(
  String.raw`(?:^|[:：,—–(=]|\b(?:${[
    "an?|the|its|their|of|from|to|by|with|as|at|for|into|than|in|on|about|between|within|via|using|like|namely",
    "and|or|but|because|since|if|when|where|whether|unless|until|while",
    "is|are|was|were|be|has|have|can|must|will|may|should|uses|needs|said|called|wrote",
    "(?:say|require|assume|provide|ensure|give|take|keep|contain|include|become|choose|allow|describe|propose)s?",
    "(?:is|say|state|write|note|claim|report|show|argue|mean|assume|require|ensure|guarantee|believe)s? that",
  ].join("|")}))\s*$`,
  "i",
);
/** Words that carry a sentence on, as opposed to starting another clause. */
const continuation = /^ (?!(?:and|or|but|so|because|since|while|whereas|which|although|though|yet|then)\b)\p{Ll}/u;

/** The numbers, and the first letters of the words that carry meaning. */
const stemsIn = (text: string): readonly string[] =>
  (text.toLowerCase().match(/\d+|[\p{L}\p{M}]{3,}/gu) ?? [])
    .filter((word) => !/^(?:the|and|for|that|this|are|was|has|its|with|from|than|not)$/.test(word))
    .map((word) => word.replace(/s$/, "").slice(0, 4));

type Role = "citation" | "part" | "aside";

/**
 * Words in braces are shown unless they are plainly a citation: they follow a clause, end it, and echo it. So a
 * language or a phrasing that these patterns do not know gets an aside, which reads well either way.
 */
function roleOf(words: string, before: string, after: string): Role {
  const opensSentence = /\p{STerm}\s+$/u.test(before) && (continuation.test(after) || /^[.,]/.test(after));
  if (opensSentence || openEnding.test(before)) return "part";
  const clause = stemsIn(before.split(/[.?!;,] (?=\S)/).at(-1) ?? "");
  const isEcho = stemsIn(words).some((stem) => clause.includes(stem));
  return isEcho && isQuotable(words) && !continuation.test(after) ? "citation" : "aside";
}

/** What precedes a cited step that is part of its sentence. */
const beforeStepName = /(?:\(|\b(?:at|in|after|before|until|by|from|since|see) )$/i;

function withBracedWords(inlines: readonly Inline[]): readonly Inline[] {
  let before = "";
  let role: Role | undefined;
  return inlines.flatMap((inline, at) => {
    if (inline.kind !== "evidence") {
      before += inline.text;
      return inline;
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
    // Quotations in a row have one role.
    if (!role || evidence.length === 0 || /[^ ,;]/.test(before))
      role = roleOf(words, before, inlines[at + 1]?.text ?? "");
    before = "";
    return role === "citation" ? evidence : [plain(role === "part" ? words : `(${words})`), ...evidence];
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
function withQuotationsAsEvidence(inlines: readonly Inline[]): readonly Inline[] {
  const masked = inlines.map(({ kind, text }) =>
    kind === "evidence" ? "" : kind === "code" || kind === "formula" ? text.replaceAll(/["“”'‘’]/g, " ") : text,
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
export const withQuotedWords = (inlines: readonly Inline[], isBeyond: boolean): readonly Inline[] =>
  isBeyond ? withBracedWords(inlines) : withQuotationsAsEvidence(withBracedWords(inlines));
