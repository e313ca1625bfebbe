// Writes a model's words as Markdown in which nothing is a link, a picture, a tag or a private mark. Only what would be
// live is changed, so that a search of the file finds "N=3" or "log[i]". A backslash does that where it can. Tags and
// private marks are recognised through backslashes and in code, so one of their characters becomes a lookalike.
import { collapseWhitespace } from "#base/text";

const fullWidthOffset = 0xfee0;
/** The gate takes a full-width number sign for a tag that was typed on a Japanese keyboard, so that one is small. */
const lookalike = (character: string): string =>
  character === "#" ? "﹟" : String.fromCharCode(character.charCodeAt(0) + fullWidthOffset);

/** Keeps the joiners that some scripts and emoji need between their own characters. */
export const withoutInvisibles = (text: string): string =>
  text.replaceAll(/(?![\t\n]|(?<=[^\0-~])[\u200c\u200d][^\0-~])[\p{Cc}\p{Cf}]/gu, "");

/** The start of a comment, of a template's command, of a note's id, and of each form of the private tag. */
const marks =
  /%(?=%)|(?<=<)(?:!(?=--)|%)|\^(?=n-)(?<=[\s#]\^)|#(?=(?:[\p{L}\p{M}\p{N}_/-]*\/)?private)|(?<=\[)!(?=private)|(?<!\\)\[(?=\[private)|:(?<=(?:status|visibility|access|privacy|private|public|tags?):)(?=:.*(?:private|true|yes|false|no\b))/giu;

/** Disarms the marks that count anywhere in a file. Pieces can join up into one, so it takes the finished Markdown. */
export const withoutMarks = (markdown: string): string => markdown.replaceAll(marks, lookalike);

/** A tag, an email address, a block's id, and a backtick, which would pair up with a code span's. */
const unescapable = /#(?=[\p{N}_/-]*[\p{L}_]|\p{N}+[/-]\p{N})|(?<=\w)@(?=[\w-]+\.\w)|(?<= )\^(?=[\w-]+$)|`/gu;

const index = String.raw`[\w ,.+–-]*`;
const escapable = new RegExp(
  [
    String.raw`[\\*$]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|~(?=~)|(?<=~)~|(?<==)=(?! )|&(?=#?\w+;)|<(?![\s=]|\d+(?![\w.+-]*[@＠]))`,
    // A pair of brackets around an index or an interval is no link.
    String.raw`(?!(?<=[\w\] ])\[${index}\](?!\())\[|\](?:(?<![\w\] ]\[${index}\])|(?=\())`,
    String.raw`:(?=//)|(?<=www)\.`,
    // The start and the end of saved evidence.
    String.raw`:(?= “)(?<=\(p\. .*)|(?<=”)\)`,
  ].join("|"),
  "giu",
);

/** For text within a line. */
export const inertText = (text: string): string =>
  withoutInvisibles(text).replaceAll(unescapable, lookalike).replaceAll(escapable, "\\$&");

/** Keeps a line of Markdown from opening a list, a heading, a quotation, a rule or a container. */
export const inertStart = (markdown: string): string =>
  markdown.replace(/^(?:\d+(?=[.)](?: |$))|(?=[-+](?:[ -]|$)|#+(?: |$)|>|:::))/, "$&\\");

export const inertLine = (text: string): string => withoutMarks(inertStart(inertText(collapseWhitespace(text))));

/** For a code span. Obsidian's Dataview evaluates one that starts with "=" or "$=". */
export const inertCode = (code: string): string => code.replaceAll(/`|(?<=^\s*\$?)=/g, lookalike);

/** For the lines between fences of three backticks, which Dataview reads in the same way. */
export const inertListing = (code: string): string => code.replaceAll(/`(?=``)|(?<=^\s*\$?)=/g, lookalike);

/** A program without formulas reads TeX as Markdown. Spaces break its syntax up, and mean nothing to TeX. */
export const inertFormula = (tex: string): string =>
  tex.replaceAll(/<(?=[a-z/!?])|\](?=\()|\[(?=[[^])|#(?=\S)|:(?=\/\/)|www(?=\.)|@(?=\S)/gi, "$& ");

/** Undoes `inertText`. */
export const literalText = (markdown: string): string => literalCode(markdown.replaceAll(/\\([^\w\s]|_)/g, "$1"));

/** Replaces the lookalikes, and removes the word joiners that 0.13.0 used in their place. */
export const literalCode = (markdown: string): string =>
  markdown
    .replaceAll("\u2060", "")
    .replaceAll(/[﹟＠＾｀＝［]|％(?=[%％])|(?<=[<[])[！％]|：(?=:)/g, (wide) => wide.normalize("NFKC"));
