// Lists what the importer warns about or leaves unused.
import { describeDoubts, type GroupPage } from "#reading/importer/page";
import { describeReadingDoubts } from "#reading/importer/reading-doubts";
import { findingsOf } from "#reading/importer/marked-source/lines";

const readingDoubts = ({ sessions }: GroupPage): readonly string[] =>
  sessions.flatMap(({ readings }) => describeReadingDoubts(readings));

/** Lines count from 0. Omits the doubts about readings, which every invented title without a link would raise. */
export const linesToCheck = (page: GroupPage): readonly { readonly line: number; readonly warning: string }[] =>
  findingsOf(page)
    .filter(({ warning }) => !readingDoubts(page).includes(warning))
    .map(({ line, warning }) => ({ line: line - 1, warning }));

/** Returns the parser's warnings, without the unused text. */
export const warningsOf = ({ sources }: GroupPage): readonly string[] =>
  sources.flatMap((source) => describeDoubts(source) ?? []);
