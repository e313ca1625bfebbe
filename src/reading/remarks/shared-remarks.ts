// Chooses what a group gets of a reader's commentary. A remark goes whole or not at all, and so does the brief.
import { withLineFeeds } from "../lossless";
import { findFrontMatter } from "../markdown/front-matter";
import type { LineDoubt } from "../model/doubt";
import { findDoubts } from "../publishing/gate";
import { withoutPrivateTags } from "../publishing/privacy";
import { mayBePrivateFile } from "../publishing/private-files";
import { opensRange, tagsHeading } from "../publishing/wide-marks";
import { parseMarkdown } from "../render/markdown";
import { lineOf, titleOf } from "../scenes/find-scenes";
import { splitJoins } from "./compat/drafted-runs";
import { briefHeading, simulationsIn } from "./remark";
import { remarksSections } from "./remark-blocks";

interface SharedRemarks {
  /** The commentary's body without the remarks that have a doubt. Empty if the file is private, or if `stop` is set. */
  readonly text: string;
  /** A doubt that lies outside the remarks, or may be meant for several. Its line counts from the top of the file. */
  readonly stop?: LineDoubt;
}

const tagLine = /^(?:tags?:.*|(?:#\S+[ \t,]*){2,})\s*$/i;

export function sharedRemarks(commentary: string): SharedRemarks {
  if (mayBePrivateFile(commentary)) return { text: "" };
  const { bodyOffset = 0, bodyLine = 0 } = findFrontMatter(commentary) ?? {};
  const body = commentary.slice(bodyOffset);
  const doubts = findDoubts(body);
  if (doubts.length === 0) return { text: body };
  const lines = withLineFeeds(body).split("\n");
  const context = { groups: [], registry: { lab: () => undefined, ids: [] }, home: () => undefined };
  const sections = remarksSections(parseMarkdown(withoutPrivateTags(lines.join("\n")), context).tokens);
  const remarks = sections.flatMap((section, at) => {
    // A remark and the run that joined it were once shown as one, so a mark in either may be meant for both.
    const cues = section.remarks
      .filter(({ link }, index) => index === 0 || splitJoins(titleOf(link))[0] === undefined)
      .map(({ cue }) => lineOf(cue));
    const starts = section.title === briefHeading && cues.length === 0 ? [section.line] : cues;
    return starts.map((start, index) => ({ start, end: starts[index + 1] ?? sections[at + 1]?.line ?? lines.length }));
  });
  // Tags at the end of a file may be meant for all of it, and a simulation may have been added below them since.
  const isSimulated = simulationsIn(body).length > 0;
  const omitted = remarks.filter(({ start, end }) => {
    // The first line is a cue or the brief's own heading. A mark on the last may be meant for the heading below it.
    const isConfined =
      !opensRange(lines.slice(start, end).join("\n")) && !tagsHeading(lines.slice(start + 1, end + 1).join("\n"));
    const own = lines.slice(start, end).filter((line) => line.trim() !== "");
    const mayEndFile = isSimulated ? own : end === lines.length ? own.slice(-1) : [];
    const tagsFile = mayEndFile.some((line) => tagLine.test(line));
    return isConfined && !tagsFile && doubts.some(({ line }) => start <= line && line < end);
  });
  const isOmitted = (line: number): boolean => omitted.some(({ start, end }) => start <= line && line < end);
  const stop = doubts.find(({ line }) => !isOmitted(line));
  return stop
    ? { text: "", stop: { ...stop, line: bodyLine + stop.line } }
    : { text: lines.filter((_, line) => !isOmitted(line)).join("\n") };
}
