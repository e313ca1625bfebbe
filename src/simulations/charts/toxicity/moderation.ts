// Runs a detector over a community's comments, and records what happens to each harmless one.
import { memoizeRecent } from "../chart-kit";
import { type Community, generateComments, type LabelledComment } from "./comments";
import { abuseScore, type Scorer } from "./scorers";

export type Detector = Readonly<{ scorer: Scorer; threshold: number; confusion: number }>;

export type FilterSettings = Detector & Readonly<{ page: number; abuse: number }>;

export const sampleSize = 1000;

export const scoredComments = memoizeRecent((scorer: Scorer, confusion: number, group: Community, abuse: boolean) =>
  generateComments(group, abuse, sampleSize, 2).map((comment) => ({
    comment,
    score: abuseScore(scorer, confusion, comment),
  })),
);

export interface ModeratedComment {
  readonly comment: LabelledComment;
  /** A dropped comment was not flagged itself, but shares its page with one that was. */
  readonly fate: "kept" | "flagged" | "dropped";
}

/**
 * Returns the fate of each harmless comment in the sample. Abusive comments are spread evenly among them, `abuse` per
 * cent of the whole, and the filter drops every page of `page` comments that holds a flagged one.
 */
export function moderate(
  { scorer, confusion, threshold, page, abuse }: FilterSettings,
  group: Community,
): readonly ModeratedComment[] {
  const abusive = scoredComments(scorer, confusion, group, true);
  const abusiveBefore = (harmless: number): number => Math.floor((harmless * abuse) / (100 - abuse));
  const stream = scoredComments(scorer, confusion, group, false).flatMap((harmless, at) => [
    harmless,
    ...abusive.slice(abusiveBefore(at), abusiveBefore(at + 1)),
  ]);
  const pageOf = (at: number): number => Math.floor(at / page);
  const droppedPages = new Set(stream.flatMap(({ score }, at) => (score >= threshold ? [pageOf(at)] : [])));
  return stream.flatMap(({ comment, score }, at) =>
    comment.abuse
      ? []
      : [{ comment, fate: score >= threshold ? "flagged" : droppedPages.has(pageOf(at)) ? "dropped" : "kept" }],
  );
}
