// Recognises the labels, other than our tag, that an author may expect to hold text back, and the titles of minutes.
// These are guesses, so they only raise doubts.
import { editDistance } from "../closest-match";
import { isMinutesTitle } from "./minutes-title";

/** The title of a section, a folded part, a callout or a file, a line in bold, or a label of a few words. */
const titlePattern =
  /^[\s>]*(?:#+ |:{3,}\s*(?!\s|point\b)\w+|\[!\w+\][+-]?|!!!(?: note)?|.*<(?:summary|h\d)\b[^>]*>(?:<\w+>)*)([^<]*)|^title:(.*)|^[\s>]*(?:\*\*|__)([^*_]+)(?:\*\*|__):?\s*$|^[\s>*_([-]*((?:[\w'’-]+ ){0,4}[\w-]+)[*_]*:(?!\/)|^\s*(\w+(?: \w+)?)\s*$/;

const titleOf = (line: string): string => titlePattern.exec(line)?.slice(1).join("").trim() ?? "";

const insiders = "members|organi[sz]ers|facilitators|staff";
const restricted = String.raw`private|confidential|(?:internal|${insiders}|for (?:me|us))[ -]only|(?:just|only) for (?:me|us|(?:the )?(?:${insiders}))|not public`;

/** “Private” also starts the subjects of papers, such as private keys and confidential computing. */
export const paperSubject = String.raw`key|cloud|blockchain|network|comput(?:ing|ation)|inference|learning|aggregation|messaging|ledger|transaction|information[ _-]?retrieval|set[ _-]?intersection`;

const privateTitle = new RegExp(
  String.raw`\b(?:${restricted})\b(?![ -]\p{L})|\b(?:private|confidential|internal) (?:notes?|comments?|matters|remarks|discussion)\b|^\W*(?:private|confidential) (?!(?:${paperSubject}|memory|cache|state|variable|field|channel|log|subnet|link|data|chain|IP|VM)s?\b)\p{L}+\P{L}*$`,
  "iu",
);

/** “Private”, “internal” and “confidential” in the languages in which groups most often keep their notes. */
const translatedPrivate =
  /(?:^|[(（])\P{L}*(?:privat[oa]?|privé|privad[oa]|intern[eoa]?|vertraulich|confidentiel|confidencial|riservato)\P{L}*$|非公開|[社部]外秘|不公[开開]|仅限内部|비공개/iu;

export const saysPrivate = (title: string): boolean => privateTitle.test(title) || translatedPrivate.test(title);

const otherMarks = [
  /(?<=^|\s)\\?#(?:[\w-]+\/)*(?:confidential|secret|sensitive|personal|internal|draft|hidden|unpublished|nda|priv|(?:start|begin|end|stop)[_-]?private|(?:no|do-?not|dont)[_-]?(?:publish|share))(?![\w-])/i,
  /\b(?:PRIVATE|CONFIDENTIAL|INTERNAL (?:USE|ONLY))\b(?! KEY)|^\W*INTERNAL\W*(?:$|[:–—-] )/,
  /(?:^|[.:;(–—-])\W*(?:please )?(?:do not|don['’]t) (?:share|distribute|forward|circulate)(?: this(?: \w+)?)?(?:\W|<\/\w+>)*$/i,
  // An aside that names its readers, or asks to be taken out.
  /(?:^|[.:;,([–—-])\W*(?:please )?(?:(?:do not|don['’]t) share (?:this )?(?:with|outside)|keep this (?:within|between)|notes? to (?:my)?self)\b/i,
  /\b(?:off[ -]the[ -]record(?! messag)|eyes only|(?:remove|delete)(?: this)? before (?:post|publish|shar)ing)\b/i,
  // A bracket that opens with a label, and a table's or a spreadsheet's column.
  /\[(?:private|confidential|internal):|(?:^|[,;\t|])\s*"?(?:private|confidential|internal)[ _-](?:notes?|comments?|remarks)"?\s*(?:[,;\t|]|$)/i,
  /\(internal\)\W*(?:\||$)|^#+ (?:internal|for (?:the )?organi[sz]ers)\W*$/i,
  // Comments from Word, CriticMarkup and Google Docs.
  /\]\{\.comment-start\b|\{>>|^\\?\[[a-z]{1,2}\\?\]\p{Lu}/u,
  new RegExp(
    String.raw`[([{<]!?(?:${restricted})[)\]}>]|(?:^|[,;\t|])\s*"?(?:${restricted})"?\s*(?:[,;\t|]|$)(?! \w)`,
    "i",
  ),
  /\[\[(?:private\/|secret\]\])|\[!secret\]|(?<!\w)@private\b|class="private"|#\+begin_comment|🔒|＃private|\bprivate#(?!\w)|\S\s+#\s+private\W*$/iu,
  /^\W*(?:status|visibility|access|privacy|tags?)\W(?:.*,)?\W*(?:private|confidential|draft)\W*(?:,|$)|^\W*draft\W+(?:true|yes)\b|\b(?:publish|share)::\s*(?:false|no)\b/i,
  // “Do not publish” is an instruction, unless it describes a paper's authors or a protocol.
  /(?<!\b(?!(?:please|so|but|and|organi[sz]ers)\b)(?:[a-z]+s|they|we) )\b(?:do not|don['’]t) publish\b(?! an? (?:result|value|message|event|update)\b)/i,
  /(?<!\b(?:they|authors|we) )\b(?:do not|don['’]t) publish(?: (?:this|these|it)\b|\W*$)/i,
  /\bnot for (?:publication|distribution|circulation|sharing|the (?:web)?site)\b|\b(?:(?:do not|don['’]t) (?:put|post)(?: \w+){0,4} on|(?:keep|leave)(?: \w+){0,4} off) the (?:public )?(?:web ?)?site\b/i,
  // Word processors escape a comment's marks, or turn its hyphens into a dash.
  /\\<\\?!\\?-\\?-|<\\!--|\\%\\%|<!\s?[–—]/,
  /<\w[^<>]*(?:display:\s*none|\shidden[\s>])/i,
];

/** Recognises a tag with one slip in it, such as "#privat" or "#pirvate". */
const hasMistypedTag = (text: string): boolean =>
  (text.match(/(?<=#)\p{L}{6,8}(?![\p{L}-])/gu) ?? []).some((tag) => editDistance(tag.toLowerCase(), "private") === 1);

/** In front matter, an entry of a list may have the properties that make a file private. */
const privateProperty =
  /^[\s-]*["']?(?:private["']?\s*:\s*["']?(?:true|yes)|tags?["']?\s*:.*\bprivate\b|private["']?\s*$)|[{,]\s*["']?(?:private["']?\s*:|tags?["']?\s*:\s*(?:\[[^\]]*|["']?)\bprivate\b)/i;

/** A field that we do not know, but by which its author seems to restrict the file. */
const restrictingProperty = new RegExp(
  String.raw`^(?:internal|hidden|unlisted|restricted|(?:${insiders})[_-]?only)\s*:\W*(?:true|yes)|^(?!audience\W*internal\W*$)(?:audience|visibility|access|status)\s*:\W*(?:internal|hidden|unlisted|restricted|private|${insiders})`,
  "i",
);

export const hasPrivateLabel = (line: string, isField: boolean): boolean =>
  (isField && (privateProperty.test(line) || restrictingProperty.test(line))) ||
  saysPrivate(titleOf(line)) ||
  hasMistypedTag(line) ||
  otherMarks.some((mark) => mark.test(line));

/** As in “Presentation (20-30 minutes)”, where the numbers could be a date, or in “Minutes: 45”. */
const duration = /(?<![\d/.-])\d{1,3}[-.]\d{1,3} minutes|minutes[*_]*:[*_]* *\d{1,3}\W*$/gi;

const translatedMinutes =
  /^(?:(?:sitzungs)?protokoll|compte[ -]rendu|procès-verbal|acta|notulen|verbale|議事録|会议纪要|회의록)(?=\P{L}*$| vom | d[eu] )/iu;

export const saysMinutes = (title: string): boolean =>
  isMinutesTitle(title.replace(duration, "").replace(/meeting notes/gi, "minutes")) || translatedMinutes.test(title);

export const looksLikeMinutes = (line: string): boolean =>
  /^[\s>]*<!--\s*point:/i.test(line) ||
  saysMinutes(titleOf(line.replace(duration, ""))) ||
  /^[\s>]*\\?\[!minutes\]/i.test(line);
