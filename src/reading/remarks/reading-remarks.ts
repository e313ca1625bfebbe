// Returns the remarks on a session's reading, for the editor and the website alike.
import type { MarkdownContext, UrlFor } from "../render/markdown-context";
import { draftedFlag } from "../model/drafted";
import { borrowedCue } from "../path/full-path";
import { borrowedContext, fileContext } from "../path/render-path";
import { readSteps } from "../path/steps";
import type { LabRegistry, Season, Session } from "../model/session";
import { type ParsedRemarks, parseRemarks } from "./parse-remarks";
import { noRemarks, type Remark, type Remarks } from "./remark";
import { type RemarksSource, remarksSourceOf } from "../session/remarks-file";

export interface Subject {
  readonly season: Season;
  readonly session: Session;
  /** The reading's id. */
  readonly reading: string;
}

function sourceOf({ session, reading: id }: Subject): RemarksSource | undefined {
  const reading = session.readings.find((each) => each.id === id);
  return reading && remarksSourceOf(session, reading);
}

const contextOf = ({ season, session }: Subject, { reading, guide }: RemarksSource, registry: LabRegistry) =>
  guide
    ? borrowedContext(guide, registry)
    : { ...fileContext(season, session, registry), defaultPaper: reading.kind === "paper" ? reading.id : undefined };

function parseFile({ text, reading, guide }: RemarksSource, context: MarkdownContext): ParsedRemarks {
  const parsed = parseRemarks(text, reading, context);
  const remarks = parsed.remarks.map(({ scene, ...remark }) => ({
    ...remark,
    scene: { ...scene, cue: guide ? borrowedCue(scene.cue, guide) : scene.cue, reading: reading.id },
  }));
  return { ...parsed, remarks };
}

/** Parses the file that serves a reading. Returns undefined if the reading has no remarks. */
export function parseRemarksOn(subject: Subject, registry: LabRegistry): ParsedRemarks | undefined {
  const source = sourceOf(subject);
  return source && parseFile(source, contextOf(subject, source, registry));
}

const wordsOf = ({ scene, fragments, text }: Remark): string =>
  JSON.stringify([scene.headline, scene.switches, fragments, text]);

/** Returns the remarks in the order of the plan's steps. Those that the session's public version lacks are flagged. */
export function renderRemarks(subject: Subject, registry: LabRegistry, urlFor?: UrlFor): Remarks {
  const source = sourceOf(subject);
  if (!source) return noRemarks;
  const context = { ...contextOf(subject, source, registry), urlFor };
  const { remarks: written, brief, casts } = parseFile(source, context);
  const steps = readSteps(source.reading).map(({ id }) => id);
  const draft = draftedFlag(source.guide?.session ?? subject.session);
  const remarks = written
    .map((remark) => ({ ...remark, ...draft }))
    .toSorted((one, other) => steps.indexOf(one.step) - steps.indexOf(other.step));
  const { publicVersion } = subject.session;
  if (!publicVersion) return { remarks, casts, ...(brief && { brief: { ...brief, ...draft } }) };
  const published = renderRemarks({ ...subject, session: publicVersion }, registry, urlFor);
  const isBriefPrivate = String(brief?.paragraphs) !== String(published.brief?.paragraphs);
  const shown = new Set(published.remarks.map(wordsOf));
  return {
    remarks: remarks.map((remark) => (shown.has(wordsOf(remark)) ? remark : { ...remark, isPrivate: true })),
    ...(brief && { brief: { ...brief, ...draft, ...(isBriefPrivate && { isPrivate: true }) } }),
    casts,
    publicCasts: published.casts,
  };
}
