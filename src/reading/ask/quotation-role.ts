// Decides whether a sentence needs the words that a model has put in braces. The request asks for sentences that read
// well without them, so that is assumed, in any language, unless the sentence or the quotation suggests otherwise.
import { countWords } from "./find-quotation";

/** A "citation" follows a whole clause, a "part" completes its sentence, and an "aside" may be either. */
export type QuotationRole = "citation" | "part" | "aside";

const endingIn = (...words: readonly string[]): RegExp =>
  new RegExp(String.raw`(?<![\p{L}'’-])(?:${words.join("|")})\s*$`, "iu");

const openPunctuation = /(?:^|[:：,，—–(=])\s*$/;
/** Words that cannot end a clause. */
const openEnding = endingIn(
  "an?|the|its|their|as|than|via|using|like|namely",
  "and|or|but|because|since|if|when|where|whether|unless|until|while",
  "are|is|was|were|be|uses|needs|said|called|wrote",
  "(?:say|require|assume|provide|ensure|give|take|keep|contain|include|become|choose|allow|describe|propose|prefer)s?",
  "(?:is|say|state|write|note|claim|report|show|argue|mean|assume|require|ensure|guarantee|believe)s? that",
);
/** Words that usually await a phrase, but can end a clause: "an entry that it has never heard of". */
const strandable = endingIn(
  "of|from|to|by|with|at|for|into|in|on|about|between|within|has|have|can|must|will|may|should",
);
/** Articles and prepositions of French, German, Spanish, Italian and Portuguese. */
const foreignOpenEnding = endingIn(
  "l[aeo]s?|el|il|une?|una|der|die|das|eine?[mnr]?|de[ls]?|du|di|à|en|par|po?ur|por|para|dans|con|von|aus|mit",
);
/** Words that usually introduce a clause, which must then stay in view: "the paper warns that". */
const introduction = endingIn(
  "that|so|thus|hence|therefore|although|whereas|whenever|how|why|que|qu['’]|che|dass|weil|porque|perché",
  String.raw`(?:the paper|the authors?)(?: \w+ly| also)? \p{L}+`,
);
/** Words that carry a sentence on, as opposed to starting another clause. */
const continuation = /^ (?!(?:and|or|but|so|because|since|while|whereas|which|although|though|yet|then)\b)\p{Ll}/u;

const clauseOpening =
  /^(?:(?:The|An?|Each|Every|All|Any|No|This|These|Our|If|When|Once|After|It|We|They|There)|it|we|they) /;
/** An auxiliary verb after a subject, unless it lies in a subordinate clause. */
const mainVerb =
  /^(?:(?!(?:that|which|who|whose|what|how|whether|where|when)\b)\S+ )+?(?:is|are|was|were|has|have|do|does|did|can|cannot|could|may|might|must|will|would|should)\b/;

const isClause = (words: string): boolean => clauseOpening.test(words) || mainVerb.test(words);

/** The numbers, and the first letters of the words that carry meaning. */
const stemsIn = (text: string): readonly string[] =>
  (text.toLowerCase().match(/\d+|[\p{L}\p{M}]{3,}/gu) ?? [])
    .filter((word) => !/^(?:the|and|for|that|this|are|was|has|its|with|from|than|not)$/.test(word))
    .map((word) => word.replace(/s$/, "").slice(0, 4));

/** A shorter claim may be only a subject, and a shorter quotation only an object. */
const wholeWordsMin = 5;

export const endsSentence = (text: string): boolean => /\p{STerm}[”’")」』）]*\s*$/u.test(text);

/** `before` and `after` are the model's own words on either side of the braces. */
export function roleOf(words: string, before: string, after: string): QuotationRole {
  const goesOn = continuation.test(after);
  if (endsSentence(before)) return goesOn || after.startsWith(",") ? "part" : "citation";
  if (openPunctuation.test(before) || openEnding.test(before)) return "part";
  if (introduction.test(before)) return "aside";
  if (isClause(words)) return "citation";
  if (strandable.test(before)) return "part";
  if (goesOn || foreignOpenEnding.test(before)) return "aside";
  const claim = before.split(/[.?!;,] (?=\S)|[。！？；]/).at(-1) ?? "";
  const isEcho = stemsIn(words).some((stem) => stemsIn(claim).includes(stem));
  return isEcho || Math.min(countWords(claim), countWords(words)) >= wholeWordsMin ? "citation" : "aside";
}
