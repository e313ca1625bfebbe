// What the meeting view's components get from their page.
import type { Agenda, AgendaQuestion } from "#reading/meeting/agenda";
import type { MinutedQuestion, MinutesEntry } from "#reading/minutes/minutes";
import type { Proceedings } from "#reading/meeting/proceedings";
import type { NewQuestion } from "#reading/meeting/question-files";
import type { Material } from "#reading/meeting/running-order";
import type { GuideCasts } from "#reading/model/scene";
import type { Path } from "#reading/path/path";
import type { Talk } from "#reading/path/talk";
import type { Remarks } from "#reading/remarks/remark";
import type { Note } from "#programs/wire/note";
import type { LabTarget } from "#programs/wire/run";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import type { meetingEditorContract } from "#programs/wire/meeting";
import type { RpcParams } from "#programs/wire/rpc";
import type { OpenPapers, PathHost } from "../session/step-props";
import type { ReadableStore, Store } from "../platform/store";
import type { MinutesStore } from "./minutes-store";

export interface ScreenProps extends Pick<Material, "askedAt"> {
  readonly agenda: Agenda;
  /** The name of the season's folder, which links to the session contain. */
  readonly season: string;
  /** The questions that members have shared as notes, which `agenda` lacks. */
  readonly shared: readonly AgendaQuestion[];
  readonly talk: Talk;
  readonly lengthMinutes: number;
  /** All the page's notes, of which a meeting shows only those in the talk. */
  readonly notes: readonly Note[];
  /** False until the host has sent the notes and the talk. */
  readonly hasNotesLoaded: boolean;
  /** The runs in which the presenter has made moves. */
  readonly playedRuns: readonly { readonly title: string; readonly target: LabTarget }[];
  readonly proceedings: Proceedings;
  /** The id of the current stop. Empty until the meeting has begun. */
  readonly point: string;
  /** The URL of the group's logo. */
  readonly logo: string | undefined;
  readonly startedAt: number;
  readonly guides: GuideCasts & Pick<Path, "readings" | "scenes">;
  readonly loadRemarks: PathHost["remarks"];
  /** Returns the presenter's own commentary on a reading, if they have one. */
  readonly loadCommentary: (reading: string) => Promise<Remarks | undefined>;
  readonly papers: OpenPapers;
  readonly actions: MeetingActions & MinutesActions;
}

export type MeetingLinks = Partial<Record<"slides" | "recording", string>>;

export interface MinutesActions {
  readonly minutes: Pick<MinutesStore, "entry" | "addNote" | "status" | "sync">;
  readonly edit: (question: MinutedQuestion, change: Partial<MinutesEntry>) => void;
}

export interface MeetingActions {
  /** Rejects with a message for the user. */
  readonly openMinutes: () => Promise<MinutesActions>;
  readonly drafts: DraftStore;
  /** Counts the changes to `minutes` and `drafts`. */
  readonly revision: ReadableStore<number>;
  /** The links that were typed in the recap and are not saved yet. They outlive that screen. */
  readonly typedLinks: Store<MeetingLinks, MeetingLinks>;
  readonly isOnWebsite: boolean;
  /** Opens the organiser's dialog. */
  readonly pasteQuestions: () => void;
  readonly changeTalk: (change: (talk: Talk) => Talk) => void;
  readonly setLength: (minutes: number) => void;
  /** Ends the preparation. The clock starts, unless it is running already. */
  readonly begin: () => void;
  /** Returns from the preparation to the reading. */
  readonly close: () => void;
  readonly setShown: (shown: Proceedings["shown"]) => void;
  readonly choosePaper: (reading: string) => void;
  /** Opens a web address in the browser. */
  readonly openLink: (href: string) => void;
  /** Returns the outcome of publishing, as a sentence. */
  readonly finish: (links: RpcParams<typeof meetingEditorContract, "finishMeeting">) => Promise<string>;
  /** Opens the view at a stop. The default is the current one, or else the overview. */
  readonly turnTo: (point?: string) => void;
  /** Puts a member's question on the agenda unless it is there already, and returns its id. */
  readonly add: (question: NewQuestion) => string;
  /** Like `add`, but the question goes only into the minutes. `at` is the stop at which it was asked. */
  readonly ask: (question: Pick<NewQuestion, "text" | "by">, at: string | undefined) => string;
  readonly movePrivateText: () => void;
  readonly fillWindow: (isOn: boolean) => void;
  readonly restartClock: () => void;
  /** Ends the meeting on a page that has nothing personal, because the screen may still be shared. */
  readonly leave: () => void;
}
