// Every key under which the editor or a browser stores something for us. The stores accept only these types, so a new
// key has to be added here. A released key is permanent: never change its spelling or use it for something else.
// Values are not typed, because each is validated by the module that reads it.

/** The name of the remote host, or "local". The global state is shared by all hosts, whose paths differ. */
type Host = string;
/** The id of a paper, a reading, an idea or a simulation. */
type Id = string;
/** Identifies a session's page. On a website it is the page's path, because sites on one host share their storage. */
type Page = string;
/** The path of a website's root. */
type Site = string;

/** A record of progress. Each store puts its own prefix before it. */
export type RecordKey =
  | `paper ${Id}`
  | `session ${string}`
  | `screen ${string}` // a session's state in one workspace
  | `pdf ${string}` // the papers that have had this PDF
  | `place ${string}`; // the papers that have had this place in a season

/** In `globalState`, which a served editor keeps in the browser. */
type GlobalStateKey =
  | `idsrg.allowedModel ${string}` // the language model to which a paper may be sent, by a hash of the PDF
  | "idsrg.hasClosedSecondarySideBar"
  | `idsrg.hasConvertedSharing ${Host}`
  | "idsrg.hasOfferedPdfViewer"
  | `idsrg.hungSimulation ${Id}` // a hash of the code that hung
  | "idsrg.lastModel" // the last to answer, which is preselected when consent is next asked
  | `idsrg.noteFolders ${Host}`
  | `idsrg.noteSharing ${Host} ${string}` // by the folder's URI
  | `idsrg.progressFile ${Host}`
  | `idsrg.unsavedProgress ${Host}`
  | `idsrg.viewed ${RecordKey}` // progress in a PDF that has only been viewed
  | "meeting.heartbeat"
  | "meeting.replacedTabs"
  | "planner.resume";

/** In `workspaceState`, or in `globalState` if no folder is open. */
type WorkspaceStateKey =
  | "idsrg.progress" // the last session and simulation, and the positions that are not in the progress file
  | "notes.filter"
  | "planner.folder"
  | "questions.author"
  | "site.folder"
  | "site.linkedArticles"
  | "site.seasons";

/** In `reading-progress.json`, except for the `screen` records, which are in the workspace's state. */
type ProgressKey =
  | `idsrg.${RecordKey}`
  | `idsrg.knownIdea/${Id}`
  | `idsrg.position ${string}` // by the session's URI, which for a built-in one is relative to the extension
  | `idsrg.wins ${Id}`;

/** The keys of the extension's stores. It keeps nothing in the editor's secret storage. */
export type StateKey = GlobalStateKey | WorkspaceStateKey | ProgressKey;

/** Read by `migrations`, and never written. */
export type RetiredStateKey = "idsrg.drafts" | "idsrg.draftsAt" | "idsrg.wins";

/** Follows a page's name on a website. Read by `migrations`, and never written. */
export type RetiredPageValue = "path" | "read" | "route" | "drafts" | "meeting minutes" | "meeting questions";

/** A JSON value in a page's `localStorage`, whose key is this name after "idsrg ". */
export type ValueName =
  | "accepted PDFs"
  | `book ${string} ${number}` // a book's outline, by the PDF's fingerprint and length
  | `book ${string} ${number} ${string}` // the pages chosen for a chapter
  | `goals ${Id}`
  | "guesses"
  | "has switched a rule"
  | "hides marks"
  | `invention ${Id}`
  | "one column"
  | "pane width"
  | "paper layout"
  | "paper layouts"
  | `plan ${string}` // the planner's unsaved changes
  | "whose notes"
  // The rest are used only on a website.
  | "known ideas"
  | "member"
  | "text size"
  | `${Site} ${RecordKey}`
  | `${Site} ${Id} view`
  | `${Page} notes`
  | `${Page} page` // the page's `PanelFields`
  | `${Page} questions` // those of a simulation's own page
  | `${Page} run` // in `sessionStorage`
  | `${Page} ${RetiredPageValue}`;

/** In a page's `localStorage`. */
export type BrowserKey =
  | `idsrg ${ValueName}`
  | "idsrg.darkPages"
  | `idsrg.draft ${Page} ${string}` // by the draft's id
  | `idsrg.drafts ${Page} ${string}` // read by `migrations`, and never written
  | `idsrg.migrated ${Page}`
  | `idsrg.movedNotes ${Page}`
  | `idsrg.pdfVersion ${Id}`;

/** A website's IndexedDB database, and the store in it that holds a member's PDFs by paper id. */
export type DatabaseName = `idsrg ${Site} papers`;
export type ObjectStoreName = "copies";

/** The top-level fields of the state that each kind of panel saves with `setState`. */
interface PanelFields {
  readonly history: "version" | "model" | "specification" | "initial" | "key" | "selected" | "perTime" | "left";
  readonly library: "tab" | "query" | "unfolded" | "idea" | "tags" | "status" | "order" | "isReversed";
  readonly planner: "season";
  readonly questions: "pasted" | "changes";
  readonly session:
    | "version"
    | "session"
    | "place"
    | "reading"
    | "jumps"
    | "papers"
    | "selectedPoint"
    | "focus"
    | "pane"
    | "excursion"
    | "discussion"
    // The rest are only read, by `migrations` and `compat`.
    | "arrangement"
    | "drafts"
    | "marginTurns"
    | "simulation";
  readonly simulation:
    | "version"
    | "setup"
    | "scenario"
    | "defaults"
    | "title"
    | "steps"
    | "cursor"
    | "turn"
    | "tab"
    | "picture"
    | "vocabulary"
    | "layers"
    | "axis"
    | "more"
    | "compared"
    | "keptAt"
    | "runId"
    | "moves"
    | "article"
    | "isInventing"
    | "game"
    | "casts"
    | "questions"
    // The rest are only read, by `compat`.
    | "branches"
    | "current";
}

/** A `State` whose fields are all listed above. */
export type PanelState<State> = State & Record<Exclude<keyof State, PanelFields[keyof PanelFields]>, never>;
