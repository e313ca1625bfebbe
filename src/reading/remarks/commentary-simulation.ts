// Adds a drafted simulation to a commentary's file. This is a stored format. The code is ID.lab.ts, beside the file,
// which gains remarks that show it and a section that says what was checked:
//
//   ## About the simulation ID
//
//   One line, which labels each of its remarks.
//
//   The details, in any number of paragraphs.
//
// Lines are only ever inserted, so the reader's corrections stay as they are.
import { endingInBlankLine, keepingLineEndings } from "../lossless";
import { findFrontMatter } from "../markdown/front-matter";
import { readLinks } from "../markdown/inline-model";
import { replaceSpans, sliceOf } from "../markdown/spans";
import type { LabRegistry } from "../model/session";
import { linesOfRemark } from "./commentary-file";
import { briefHeading, simulationHeading, simulationsIn, type WrittenRemark } from "./remark";

export interface PlacedRun extends WrittenRemark {
  /** The id of the remark that precedes it in the paper. Absent if there is none. */
  readonly follows?: string | undefined;
}

/** In its Markdown, links call the simulation "sim". */
export interface SimulationAddition {
  readonly code: string;
  readonly about: string;
  /** In the paper's order. */
  readonly remarks: readonly PlacedRun[];
}

/** Returns what follows the label of each link: its destination and its title. */
const targetsIn = (markdown: string) =>
  readLinks(markdown).map(({ label, to, href }) => ({ from: label.to, to, href }));

const withId = (markdown: string, id: string): string =>
  replaceSpans(markdown, targetsIn(markdown), (target) =>
    /^(?:lab|rule):sim\b/.test(target.href) ? sliceOf(markdown, target).replace(":sim", `:${id}`) : undefined,
  );

const isHeading = (line: string): boolean => line.startsWith("## ");

/** Returns the line at which the remarks start, which is below the brief. */
function firstRemarksLine(text: string): number {
  const lines = text.split("\n");
  const bodyLine = findFrontMatter(text)?.bodyLine ?? 0;
  const first = lines.findIndex((line, at) => at >= bodyLine && isHeading(line) && line !== `## ${briefHeading}`);
  return first < 0 ? lines.length : first;
}

function withRun(text: string, run: PlacedRun, registry: LabRegistry): string {
  const { follows } = run;
  const lines = text.split("\n");
  const previous = follows === undefined ? undefined : linesOfRemark(text, follows, registry);
  // The reader may have deleted or reworded the previous remark in the meantime.
  let at = follows === undefined ? firstRemarksLine(text) : (previous?.end ?? lines.length);
  const heading = `## ${run.heading || "Remarks"}`;
  let isUnder = lines.slice(0, at).findLast(isHeading) === heading;
  if (!isUnder) {
    // A heading in the middle of a section would take the remarks below it into another.
    const next = lines.findIndex((line, index) => index >= at && isHeading(line));
    isUnder = lines[next] === heading;
    at = next < 0 ? lines.length : next + Number(isUnder);
  }
  const added = `${isUnder ? "" : `${heading}\n\n`}${run.markdown}\n`;
  const rest = lines.slice(at).join("\n");
  const head = endingInBlankLine(text.slice(0, text.length - rest.length));
  return head + added + (/^[^\n]/.test(rest) ? "\n" : "") + rest;
}

/** Changes nothing if the file has the simulation already. */
export function withSimulation(text: string, id: string, addition: SimulationAddition, registry: LabRegistry): string {
  if (simulationsIn(text).includes(id)) return text;
  const runs = addition.remarks.map((run) => ({ ...run, markdown: withId(run.markdown, id) }));
  // Each goes directly below the remark that it follows, so the last goes in first.
  return keepingLineEndings(text, (before) => {
    const withRuns = runs.reduceRight((each, run) => withRun(each, run, registry), before);
    return `${endingInBlankLine(withRuns)}## ${simulationHeading} ${id}\n\n${withId(addition.about, id)}\n`;
  });
}
