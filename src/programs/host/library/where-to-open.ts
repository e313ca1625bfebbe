// Decides where a simulation, a session or one of its parts opens, for the sidebar, the palette, search and links.
import { type LabDescription, labSummaries } from "#simulations/descriptions";
import { remarkAnchor } from "#reading/model/anchor";
import type { LabReference, Session } from "#reading/model/session";
import { composePage } from "#reading/path/compose-page";
import { type ListedPart, outlineOf, stepsOfPart, stepsOfReading, withStepsOpen } from "#reading/path/outline";
import { hasGuide } from "#reading/path/path";
import { type PathProgress, withAsideClosed } from "#reading/path/progress";
import { readyStep } from "#reading/path/steps";
import { type Introduction, introductionOf, textsOf, usesLab } from "#reading/path/introduction";
import { labOf } from "#reading/model/scene";
import { allSessions, type Catalogue, type SessionEntry } from "./catalogue";
import { isOption, withOptionAdded, withOptionChosen } from "./reading-state";
import { builtInLabs } from "./simulations/known-labs";

/** How the reader asked for a simulation. */
export type SimulationSource =
  /** By its name or address: from the palette, search, the library or a link from outside. */
  | { readonly kind: "name" }
  | { readonly kind: "row"; readonly entry: SessionEntry }
  /** By a link in whatever they are reading or editing. */
  | { readonly kind: "text" }
  /** They want it in a tab of its own, or have that tab or its source on screen. */
  | { readonly kind: "tab" };

interface SimulationRequest {
  readonly kind: "simulation";
  readonly lab: LabDescription;
  readonly scenario?: string | undefined;
  readonly source: SimulationSource;
}

/** In a session that offers a choice of papers, `reading` makes that choice. */
export type TextRequest = { readonly entry: SessionEntry } & (
  | { readonly kind: "session"; readonly reading?: string | undefined }
  | { readonly kind: "part"; readonly part: ListedPart; readonly reading?: string | undefined }
  | { readonly kind: "reading"; readonly reading: string }
);

export interface Workbench {
  readonly catalogue: Catalogue;
  /** The sessions that have a tab. */
  readonly open: readonly SessionEntry[];
  /** The session on screen. `reading` is the id of the PDF that it shows. */
  readonly front?: { readonly entry: SessionEntry; readonly reading?: string | undefined } | undefined;
  readonly pathIn: (entry: SessionEntry) => PathProgress;
}

export interface PlaceBesideText {
  readonly kind: "beside";
  readonly entry: SessionEntry;
  /** Without a passage, the text stays where it is. */
  readonly passage?: Introduction | undefined;
  /** The run that the simulation's entry describes, even if the text stays. */
  readonly run?: LabReference | undefined;
}

type SimulationPlace = { readonly kind: "tab" } | PlaceBesideText;

type TextPlace =
  /** `path` has the step to show open. */
  | { readonly kind: "session"; readonly path: PathProgress }
  /** A reading that is not on the session's path. */
  | { readonly kind: "paper"; readonly reading: string };

export function whereToOpen(request: SimulationRequest, workbench: Workbench): SimulationPlace;
export function whereToOpen(request: TextRequest, workbench: Workbench): TextPlace;
export function whereToOpen(
  request: SimulationRequest | TextRequest,
  workbench: Workbench,
): SimulationPlace | TextPlace {
  if (request.kind === "simulation") return placeOfSimulation(request, workbench);
  const { session, uri } = request.entry;
  const before = workbench.pathIn(request.entry);
  const chosen = withOptionChosen(session, before, request.reading);
  switch (request.kind) {
    case "session":
      return {
        kind: "session",
        path: workbench.open.some((each) => each.uri === uri) ? chosen : atRemarks(session, withAsideClosed(chosen)),
      };
    case "part":
      return { kind: "session", path: withStepsOpen(chosen, stepsOfPart(session, chosen, request.part)) };
    case "reading": {
      const { reading } = request;
      const path = isOption(session, reading) ? withOptionAdded(session, before, reading) : before;
      const steps = stepsOfReading(session, path, reading);
      return steps.length === 0 ? { kind: "paper", reading } : { kind: "session", path: withStepsOpen(path, steps) };
    }
  }
}

/** Remarks take the place of a missing guide, so a reader who has not begun starts at the paper. */
function atRemarks(session: Session, path: PathProgress): PathProgress {
  const outline = outlineOf(session);
  const annotated = outline.readings.find(({ hasRemarks }) => hasRemarks);
  if (!annotated || hasGuide(outline) || path.at !== undefined) return path;
  return withStepsOpen(path, stepsOfReading(session, path, annotated.id));
}

const showsNotes = ({ at, isOpen }: PathProgress): boolean => isOpen && at === readyStep.id;

function placeOfSimulation(request: SimulationRequest, workbench: Workbench): SimulationPlace {
  const { lab, scenario, source } = request;
  const { front } = workbench;
  if (source.kind === "tab") return { kind: "tab" };
  if (source.kind === "text") return front ? { kind: "beside", entry: front.entry } : { kind: "tab" };
  const entry = sessionFor(request, workbench);
  const passage = entry && introductionOf(entry.session, { lab: lab.id, scenario });
  const run = passage?.run;
  // A simulation that only remarks show belongs beside their paper, not beside an empty page.
  const remark = entry && !passage ? firstRemarkOn(lab, entry) : undefined;
  if (entry && remark) {
    const isAtPaper = front?.entry.uri === entry.uri && front.reading === remark.reading;
    return { kind: "beside", entry, passage: isAtPaper ? undefined : { anchor: remark.anchor } };
  }
  if (front && (isUnguided(front, workbench) || isAtPaperOf(lab, front)))
    return { kind: "beside", entry: front.entry, run };
  if (!entry) return { kind: "tab" };
  const stays = !run && entry.uri === front?.entry.uri && isAtSimulation(request, front, workbench.pathIn(entry));
  return { kind: "beside", entry, passage: stays ? undefined : passage, run };
}

function firstRemarkOn({ id: lab }: LabDescription, entry: SessionEntry) {
  return entry.session.readings.flatMap(({ id: reading }) => {
    const first = entry.remarks(reading).remarks.find(({ scene }) => labOf(scene.cue) === lab);
    return first ? { reading, anchor: remarkAnchor(first.step, first.id) } : [];
  })[0];
}

/** Returns the session of the row, or else a group's own in front if it uses the simulation, or else its entry's. */
function sessionFor(
  { lab, source }: SimulationRequest,
  { catalogue, front, open }: Workbench,
): SessionEntry | undefined {
  const lists = ({ labs }: SessionEntry): boolean => labs.some(({ id }) => id === lab.id);
  const uses = (entry: SessionEntry): boolean => lists(entry) || usesLab(entry.session, lab.id);
  if (source.kind === "row" && source.entry.origin !== "built-in") return source.entry;
  if (source.kind === "name" && front && front.entry.origin !== "built-in" && uses(front.entry)) return front.entry;
  if (!builtInLabs.some(({ id }) => id === lab.id)) return undefined;
  const home = allSessions(catalogue).find(
    ({ origin, session }) => origin === "built-in" && session.entries.some(({ run }) => run.lab === lab.id),
  );
  if (!home) return undefined;
  // A group may be reading its own copy of the season.
  const copy = allSessions(catalogue).find(
    (entry) => entry.folder === front?.entry.folder && entry.session.id === home.session.id && uses(entry),
  );
  if (source.kind === "name" && copy && copy !== home) return copy;
  // A group's session or a PDF may already show the same guide.
  const showsHome = (entry: SessionEntry): boolean =>
    textsOf(entry.session).some(({ id, title }) => id === home.session.id && title === home.session.title);
  return [front?.entry, ...open].find((entry) => entry && showsHome(entry)) ?? home;
}

type Front = NonNullable<Workbench["front"]>;

const isUnguided = ({ entry, reading }: Front, { pathIn }: Workbench): boolean =>
  !hasGuide(outlineOf(entry.session)) && (reading !== undefined || !showsNotes(pathIn(entry)));

/** Whether the PDF on screen is the simulation's own paper: the one that it cites, or whose guide pictures it. */
function isAtPaperOf(lab: LabDescription, { entry, reading }: Front): boolean {
  const paper = entry.session.readings.find(({ id }) => id === reading);
  if (!paper) return false;
  const cited = labSummaries[lab.id]?.paper?.toLowerCase() ?? "";
  if (cited.includes(`“${paper.title.toLowerCase()}”`)) return true;
  // A further reading may be another paper on the same system, by the same author.
  if (paper.role === "related")
    return (
      usesLab(entry.session, lab.id) && paper.authors.slice(0, 1).some((name) => cited.startsWith(name.toLowerCase()))
    );
  return outlineOf(entry.session).scenes.some(
    (scene) => labOf(scene.cue) === lab.id && (scene.reading ?? paper.id) === paper.id,
  );
}

/** Whether the text in front suits a run that has no entry. A row asks for its passage, unless its paper is open. */
function isAtSimulation({ lab, source }: SimulationRequest, { entry, reading }: Front, path: PathProgress): boolean {
  const outline = outlineOf(entry.session);
  const [all = [], shown = []] = [outline, composePage(outline, path)].map(({ scenes }) =>
    scenes.filter(({ cue }) => labOf(cue) === lab.id),
  );
  const paper = entry.session.readings.find(({ id }) => id === reading);
  if (paper?.role === "related") return all.length === 0;
  if (paper) return all.length === 0 || all.some((each) => (each.reading ?? paper.id) === paper.id);
  if (showsNotes(path) || source.kind === "row") return false;
  // The guide to a paper that the reader has not chosen is hidden.
  return shown.length > 0 || all.length === 0;
}
