// Extracts the sentences that cite a section, figure or page of a paper. The paper viewer shows them in its margin.
import type { Token } from "markdown-it";
import { allMatches, ellipsise } from "#base/text";
import { paperLinkOf } from "../render/paper-locations-plugin";
import { pointHeaderOf } from "../model/point-header";
import { sideNoteOf } from "../render/side-notes-plugin";
import { parseDestination } from "../model/destination";
import type { PaperMention } from "../model/session";

const sentenceMax = 200;

export function findPaperMentions(tokens: readonly Token[]): readonly PaperMention[] {
  const found: PaperMention[] = [];
  let anchor: string | undefined;
  for (const token of tokens) {
    if (token.type === "heading_open") anchor = String(token.attrGet("id") ?? "");
    else if (token.type === "point_open") anchor = pointHeaderOf(token.meta)?.id ?? anchor;
    else if (token.type === "inline") found.push(...mentionsOf(token.children ?? [], anchor));
  }
  return found;
}

function mentionsOf(children: readonly Token[], anchor: string | undefined): readonly PaperMention[] {
  const words = children.map(({ type, content }) => (type === "softbreak" || type === "hardbreak" ? " " : content));
  const found: PaperMention[] = [];
  let sentenceAt: ((offset: number) => string) | undefined;
  for (const [index, child] of children.entries()) {
    for (const paragraph of sideNoteOf(child)?.paragraphs ?? [])
      found.push(...mentionsOf(paragraph.children ?? [], anchor));
    const location = paperLinkOf(child) ?? linkedLocation(child);
    if (!location) continue;
    sentenceAt ??= sentenceFinder(words.join(""));
    const sentence = sentenceAt(words.slice(0, index).join("").length);
    found.push({ reading: location.reading, place: location.place, sentence, anchor });
  }
  return found;
}

function linkedLocation(token: Token): Pick<PaperMention, "reading" | "place"> | undefined {
  const to = token.type === "link_open" ? parseDestination(String(token.attrGet("href") ?? "")) : undefined;
  return to?.kind === "reading" && to.place !== undefined ? { reading: to.id, place: to.place } : undefined;
}

/** A full stop after a single letter, as in "p. 7", does not end a sentence. */
const sentenceEnd = /[.!?](?<=[\p{L}\p{N})]{2}.)["”’)]*\s+(?=[\p{Lu}"“(])/gu;

function sentenceFinder(text: string): (offset: number) => string {
  const ends = allMatches(text, sentenceEnd).map(({ 0: end, index }) => index + end.length);
  return (offset) => {
    const from = ends.findLast((end) => end <= offset) ?? 0;
    const to = ends.find((end) => end > offset);
    return ellipsise(text.slice(from, to).trim(), sentenceMax + 1);
  };
}
