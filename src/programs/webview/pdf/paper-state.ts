// The state of an open paper, and its transitions.
import type { InternalLink } from "#reading/papers/text/paper-text";
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Note } from "#reading/model/note";
import type { TextSpan } from "#reading/anchors/searchable-text";
import type { FoundIdea } from "#reading/ideas/find-ideas";
import type { IdeaCard } from "#reading/ideas/place-ideas";
import type { DefinedTerm } from "#reading/papers/references/beside";
import type { ChapterExtent } from "#reading/papers/books/chapter-extent";
import type { PageLabels } from "#reading/papers/structure/page-labels";
import type { PassageFinder } from "#reading/papers/quotations/passages";
import type { LineRange } from "#reading/papers/plans/plan-anchors";
import type { CitedWork } from "#reading/papers/plans/first-look";
import type { Background, CitedReading } from "#programs/wire/background";
import type { PaperDescription, PaperInfo } from "#programs/wire/paper";
import type { PaperViewport } from "#programs/wire/paper-viewport";
import type { DownloadFailure, PaperPages } from "#programs/wire/paper-file";
import { noHistory, type PageHistory, recordJump } from "../platform/page-history";
import type { Idea } from "#reading/ideas/idea";
import type { LabTarget } from "#programs/wire/run";
import type { RulesInPlay } from "../player/rules-in-play";
import type { OutlineNode } from "./bookmarks";
import type { LocationResolver } from "./location-resolver";
import type { MentionedLocation } from "./mention-marks";
import type { AreaMark } from "./notes/area-marks";
import type { EmbeddedAnnotation } from "./notes/embedded-annotations";
import type { TextLayerMap } from "./notes/text-layer-map";
import type { SavedPaper } from "./paper-host";
import type { ShownRemarks } from "./remarks/shown-remarks";
import type { LocatedRule, PaperRules } from "./rules/located-rules";
import type { ChapterQuestion } from "./open-chapter";

export type FileState =
  | { readonly kind: "loading" }
  | { readonly kind: "shown" }
  /** `sentence` explains why the file could not be opened or downloaded; it is empty if there is no file yet. */
  | ({ readonly kind: "missing"; readonly sentence: string } & Partial<Omit<DownloadFailure, "said">>)
  /** In bytes. */
  | { readonly kind: "downloading"; readonly got: number; readonly all?: number | undefined }
  | { readonly kind: "locked"; readonly again: boolean; readonly unlock: (password: string) => void };

export interface SearchMatch extends TextSpan {
  /** The id of the note whose card has the match. The span is then empty, and marks the end of the note's passage. */
  readonly note?: string;
}

export interface SearchState {
  readonly matches: readonly SearchMatch[];
  /** The index of the current match. */
  readonly current: number;
}

interface PaperContent {
  readonly pdf: PDFDocumentProxy;
  readonly passages: PassageFinder;
  readonly textLayers: TextLayerMap;
}

export interface AssumedIdeas extends Pick<Background, "more" | "guided"> {
  /** Most important first. */
  readonly found: readonly FoundIdea[];
}

/** Everything that is derived from the current file. */
interface Extracted extends PaperRules {
  readonly pages: number;
  /** The pages of the chapter that is being read; undefined if there is none, or this file lacks it. */
  readonly chapterPages: ChapterExtent | undefined;
  readonly chapterQuestion: ChapterQuestion | undefined;
  readonly bookmarks: readonly OutlineNode[];
  readonly resolver: LocationResolver | undefined;
  /** Returns the text for the search index. See `shownSearchablePages`. */
  readonly searchablePages: (() => Promise<PaperPages | undefined>) | undefined;
  /** Set once the text has been read and the notes have been placed in it. */
  readonly content: PaperContent | undefined;
  /** The title on the first page. Empty if none was found. */
  readonly foundTitle: string;
  /** Set if the PDF was typeset from a web page or from Markdown. `link` is the original's address. */
  readonly savedArticle: { readonly link: string | undefined } | undefined;
  /** The printed page numbers. */
  readonly names: PageLabels | undefined;
  /** Why the paper has no text, if it has none. */
  readonly textProblem: string | undefined;
  /** The locations that guides and simulations mention, limited to those found in this file. */
  readonly mentioned: readonly MentionedLocation[];
  /** Undefined until the text has been searched for ideas. */
  readonly assumed: AssumedIdeas | undefined;
  /** Undefined until they have been read, and if the PDF has none. */
  readonly links: readonly InternalLink[] | undefined;
  /** The terms that the paper coins. Empty until they have been found. */
  readonly terms: readonly DefinedTerm[];
  readonly embedded: readonly EmbeddedAnnotation[];
  /** The embedded annotations that have not been imported as notes. */
  readonly importable: readonly EmbeddedAnnotation[];
}

/** Something in the paper whose picture takes the place of the section's. Each new object plays afresh. */
export type Pressed =
  | { readonly kind: "rule"; readonly lab: string; readonly id: string }
  /** `figure` is the name of the paper's figure that the run reproduces, and `idea` the one that it illustrates. */
  | { readonly kind: "run"; readonly target: LabTarget; readonly figure?: string | undefined; readonly idea?: Idea };

export type WhoseNotes = "everyone" | "mine" | "none";

/** What the reader has switched on. */
export interface PaperTools {
  readonly isDark: boolean;
  readonly isEditingDetails: boolean;
  readonly isSelectingArea: boolean;
  readonly showsMentions: boolean;
  /** The ids of the ideas that the reader has marked as known. */
  readonly knownIdeas: readonly string[];
  /** The cited papers that the reader has read or annotated, most mentioned first. Personal, and unset on a website. */
  readonly citedReadings?: ReadonlyMap<CitedWork, CitedReading>;
  /** The idea that the reader has asked to have explained, and where. */
  readonly openIdea: IdeaCard | undefined;
  /** The index in `mentioned` whose card is open. */
  readonly mention: number | undefined;
  /** Set while Find is open, to a new object for each request. */
  readonly find: { readonly query: string } | undefined;
  /** Set while the pane lists the notes, to a new object for each request. `note` gets the focus. */
  readonly listed: { readonly note?: string } | undefined;
  /** Whose notes are on the pages. */
  readonly whoseNotes: WhoseNotes;
  /** Undefined without a query, and until the text has been read. */
  readonly search: SearchState | undefined;
  /** The name of the pinned figure, table or statement. */
  readonly pinned: string | undefined;
  /** The words that cite the figures in the pane. */
  readonly citing?: readonly TextSpan[] | undefined;
  /** The sentence that an answer cites, a line at a time. */
  readonly evidence?: readonly TextSpan[] | undefined;
  /** The rule whose switch the reader has just reached, by pointer, by keyboard or from the list. */
  readonly pointedRule: LocatedRule | undefined;
  readonly remarks?: ShownRemarks | undefined;
  readonly pressed: Pressed | undefined;
  /** The rules of the pressed picture, and of the reader's run while it is shown. Read them through `currentRules`. */
  readonly picturedRules: RulesInPlay | undefined;
  readonly runRules: RulesInPlay | undefined;
}

interface Position {
  /** The page that fills most of the view. */
  readonly currentPage: number;
  /** The id of the path's step for which the paper has been scrolled into place. */
  readonly step: string | undefined;
  /** The lines of the section that is being read. */
  readonly extent: LineRange | undefined;
}

export interface PaperState
  extends PaperDescription, Extracted, PaperTools, Position, Pick<PaperInfo, "link" | "needsBrowser"> {
  readonly file: FileState;
  /** The user's name; empty if they have set none. */
  readonly user: string;
  readonly history: PageHistory<PaperViewport>;
  /** The notes on this paper, even other members' and hidden ones. A section's note cites its heading. */
  readonly notes: readonly Note[];
  readonly areas: readonly AreaMark[];
}

export type PaperEvent =
  | { readonly kind: "described"; readonly description: PaperDescription }
  | { readonly kind: "fileChanged"; readonly file: FileState }
  | { readonly kind: "downloaded"; readonly got: number; readonly all?: number | undefined }
  | { readonly kind: "closed" }
  | { readonly kind: "extracted"; readonly data: Partial<Extracted & Pick<PaperState, "stated">> }
  | { readonly kind: "switched"; readonly data: Partial<PaperTools> }
  | { readonly kind: "moved"; readonly data: Partial<Position> }
  | { readonly kind: "annotated"; readonly data: Pick<PaperState, "notes" | "areas"> }
  | { readonly kind: "jumped"; readonly from: PaperViewport; readonly fromElsewhere: boolean }
  | { readonly kind: "retraced"; readonly history: PageHistory<PaperViewport> };

const nothingExtracted: Extracted = {
  pages: 0,
  chapterPages: undefined,
  chapterQuestion: undefined,
  bookmarks: [],
  resolver: undefined,
  searchablePages: undefined,
  content: undefined,
  foundTitle: "",
  savedArticle: undefined,
  names: undefined,
  textProblem: undefined,
  mentioned: [],
  rules: [],
  missingRules: [],
  assumed: undefined,
  links: undefined,
  terms: [],
  embedded: [],
  importable: [],
};

export const initialState = (
  info: PaperInfo,
  saved: SavedPaper | undefined,
  preferences: Pick<PaperTools, "isDark" | "whoseNotes">,
): PaperState => ({
  ...info,
  ...nothingExtracted,
  user: info.user ?? "",
  file: { kind: "loading" },
  ...preferences,
  isEditingDetails: false,
  isSelectingArea: false,
  showsMentions: false,
  knownIdeas: [],
  openIdea: undefined,
  mention: undefined,
  find: undefined,
  listed: undefined,
  pinned: saved?.pinned,
  pointedRule: undefined,
  pressed: undefined,
  picturedRules: undefined,
  runRules: undefined,
  currentPage: 1,
  step: saved?.step,
  extent: undefined,
  search: undefined,
  history: saved?.jumps ?? noHistory,
  notes: [],
  areas: [],
});

export function update(state: PaperState, event: PaperEvent): PaperState {
  switch (event.kind) {
    case "described":
      return { ...state, guide: undefined, stated: undefined, ...event.description };
    case "fileChanged":
      return { ...state, file: event.file };
    case "downloaded":
      // Progress may arrive after the download was cancelled.
      return state.file.kind === "downloading" ? { ...state, file: { ...event, kind: "downloading" } } : state;
    case "closed":
      return { ...state, ...nothingExtracted, extent: undefined, openIdea: undefined, search: undefined };
    case "extracted":
    case "switched":
    case "moved":
    case "annotated": {
      // Scrolling reports the position on every frame, which must not cause a render.
      const isSame = Object.entries(event.data).every(([key, value]) => state[key as keyof PaperState] === value);
      return isSame ? state : { ...state, ...event.data };
    }
    case "jumped":
      return { ...state, history: recordJump(state.history, event.from, event.fromElsewhere) };
    case "retraced":
      return { ...state, history: event.history };
  }
}

/** A switch responds at once, without waiting for the simulation to load or for its counterexample to be found. */
export function currentRules({ pressed, picturedRules, runRules, remarks }: PaperState): RulesInPlay | undefined {
  if (runRules || !pressed) return runRules;
  // An annotated page stays still, so a picture that plays by itself does not light its sentences.
  const pictured = remarks && picturedRules ? { ...picturedRules, applied: [] } : picturedRules;
  if (pressed.kind === "run") return pictured;
  return { applied: [], explained: [], ...pictured, lab: pressed.lab, off: [pressed.id] };
}

export const isOutsideChapter = ({ chapterPages, currentPage }: PaperState): boolean =>
  chapterPages !== undefined && !chapterPages.pages.includes(currentPage);
