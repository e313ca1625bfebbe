// Converts between a reply and the Markdown in which its note stores it. The Markdown reads well in any editor, nothing
// in it is live, and its evidence is looked up again whenever it is reopened.
import {
  inertCode,
  inertFormula,
  inertLine,
  inertListing,
  inertStart,
  inertText,
  withoutMarks,
} from "../model/inert-text";
import { beyondLabel, pictureLabel, readLabelledReply, type Reply, silenceLabel } from "./reply";
import type { ReplyBlock } from "./reply-blocks";
import { type Inline, tidied } from "./reply-inlines";

/** Returns the page's label and the paper's own words, or undefined if the paper lacks them. */
type Cite = (words: string) => { readonly page: string; readonly words: string } | undefined;

export const notFound = " (_not found in the paper_)";

function inlineMarkdown({ kind, text }: Inline, next: Inline | undefined, cite: Cite | undefined): string {
  switch (kind) {
    case "text":
      return inertText(text);
    case "term":
      return `*${inertText(text)}*`;
    case "strong":
      return `**${inertText(text)}**`;
    case "code":
      return `\`${inertCode(text)}\``;
    case "formula":
      // A dollar sign closes no formula before a digit or another dollar sign.
      return `$${inertFormula(text)}$${next?.kind === "formula" || /^\d/.test(next?.text ?? "") ? " " : ""}`;
    case "evidence": {
      const found = cite?.(text);
      return found ? ` (p. ${inertLine(found.page)}: “${inertLine(found.words)}”)` : notFound;
    }
  }
}

export const inlinesMarkdown = (inlines: readonly Inline[], cite?: Cite): string =>
  inlines.map((inline, at) => inlineMarkdown(inline, inlines[at + 1], cite)).join("");

function blockMarkdown({ kind, inlines, rows = [] }: ReplyBlock, cite: Cite | undefined): string {
  const lineOf = (line: readonly Inline[]): string =>
    inlinesMarkdown(cite ? line : tidied(line.filter((inline) => inline.kind !== "evidence")), cite);
  const { text = "" } = inlines[0] ?? {};
  switch (kind) {
    case "paragraph":
      return inertStart(lineOf(inlines));
    case "listing":
      return `\`\`\`\n${inertListing(text)}\n\`\`\``;
    case "formula":
      return `$$${inertFormula(text)}$$`;
    case "table": {
      const [header = [], ...body] = rows.map((row) => row.map((cell) => lineOf(cell).replaceAll("|", "\\|")));
      return [header, header.map(() => "---"), ...body].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
    }
  }
}

/** Without `cite` there is no paper to search, so the evidence is dropped. */
export function replyMarkdown({ isPaperSilent, blocks, picture }: Reply, cite: Cite | undefined): string {
  const written = blocks.map((block, at) => {
    const { kind, items, isBeyond } = block;
    const previous = blocks[at - 1];
    const markers = items.map(({ number }) => (number === undefined ? "- " : `${number}. `));
    const opening = markers.map((marker, depth) =>
      items[depth] === previous?.items[depth] ? " ".repeat(marker.length) : marker,
    );
    const margin = " ".repeat(markers.join("").length);
    const markdown = opening.join("") + blockMarkdown(block, cite).replaceAll("\n", `\n${margin}`);
    if (!isBeyond || previous?.isBeyond) return markdown;
    return `**${beyondLabel}**${kind === "paragraph" && items.length === 0 ? " " : "\n\n"}${markdown}`;
  });
  const silence = isPaperSilent ? [`**${silenceLabel}**`] : [];
  const chosen = picture === undefined ? [] : [`**${pictureLabel}** ${inertText(picture)}`];
  return withoutMarks([...silence, ...written, ...chosen].join("\n\n"));
}

/** Evidence that was not found when the reply was saved comes back empty. */
export const readSavedReply = (markdown: string): Reply => readLabelledReply(markdown, "saved");
