// What a simulation needs from the page around it. A tab of its own provides that here, and a session's pane in
// `session/pane-host.ts`.
import type { labCoreContract, labEditorContract, LinkingSentence, realProgramContract } from "#programs/wire/lab";
import type { NoteBacklink } from "#programs/wire/note-backlink";
import type { RpcCall, RpcParams } from "#programs/wire/rpc";
import { type LabTarget, type SavedLab, savedLabSchema } from "#programs/wire/run";
import type { HostConnection } from "../../platform/connection";
import type { SharePort } from "../../player/share/share";

export interface SimulationHost extends Pick<SharePort, "share" | "exportAs"> {
  /** Returns the run to restore, and the link to follow after that. */
  readonly load: () => Promise<{ readonly saved: SavedLab | undefined; readonly target: LabTarget | undefined }>;
  /** Saves the run in the page and in its host, because the editor may persist a page's state seconds late. */
  readonly save: (run: SavedLab) => Promise<void>;
  /** Call it after the first paint, because it may load sessions. */
  readonly links: () => Promise<{ readonly hasPaper: boolean; readonly sentences: readonly LinkingSentence[] }>;
  readonly openSession: (session: string, anchor?: string) => Promise<void>;
  readonly openPaper: (place: string) => Promise<void>;
  /** Undefined on a website. */
  readonly editor: EditorServices | undefined;
}

interface EditorServices {
  readonly notes: () => Promise<{ readonly notes: readonly NoteBacklink[] }>;
  readonly openSource: (rule: string) => Promise<void>;
  readonly startExercise: () => Promise<void>;
  readonly reportTrial: (report: RpcParams<typeof labEditorContract, "ran">) => Promise<void>;
  readonly programs: RpcCall<typeof realProgramContract>;
}

type Connection = HostConnection<typeof labCoreContract, typeof labEditorContract>;

/** What a tab keeps when it is hidden or reloaded: its run, and the questions that have been asked in it. */
export class TabState {
  run: SavedLab | undefined;
  /** In the form of a note. They stay in the tab, and are not part of the host's copy of the run. */
  questions: string;

  constructor(readonly connection: Connection) {
    const { savedState } = connection;
    const { questions } = (savedState ?? {}) as { readonly questions?: unknown };
    this.run = savedLabSchema.safeParse(savedState).data;
    this.questions = typeof questions === "string" ? questions : "";
  }

  readonly keepQuestions = (questions: string): void => {
    this.questions = questions;
    if (this.run) this.keepRun(this.run);
  };

  keepRun(run: SavedLab): void {
    const { questions } = this;
    this.run = run;
    this.connection.saveState({ ...run, ...(questions && { questions }) });
  }
}

export const tabHost = ({ call, editor }: Connection, tab: TabState): SimulationHost => ({
  load: async () => {
    const own = tab.run;
    const { saved, target } = await call("ready", { kept: own ? (own.keptAt ?? 0) : null });
    return { saved: saved ?? own, target: target ?? undefined };
  },
  save: (run) => {
    tab.keepRun(run);
    return call("place", run);
  },
  links: async () => {
    const [{ has }, { sentences }] = await Promise.all([call("hasPaper", {}), call("sentences", {})]);
    return { hasPaper: has, sentences };
  },
  share: (request) => call("share", request),
  exportAs: (request) => call("exportAs", request),
  openSession: (session, anchor) => call("openSession", { session, anchor }),
  openPaper: (place) => call("openPaper", { place }),
  editor: editor && {
    notes: () => editor("notes", {}),
    openSource: (rule) => editor("openSource", { rule }),
    startExercise: () => editor("startExercise", {}),
    reportTrial: (report) => editor("ran", report),
    programs: editor,
  },
});
