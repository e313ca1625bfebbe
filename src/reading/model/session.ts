// The parsed form of sessions and seasons. Plain data, and as complete as the source file allows.
import type { FileDoubt } from "./doubt";
import type { LabPlace } from "./lab-place";
import type { Casts, DrawnFigure, QuestionRun, Scene, SceneOptions } from "./scene";
import type { TextRange, Problem } from "./problem";

export const readingRoles = ["primary", "choose-one", "related"] as const;
export const readingKinds = ["paper", "article", "podcast", "lecture", "documentation"] as const;
export type ReadingRole = (typeof readingRoles)[number];
export type ReadingKind = (typeof readingKinds)[number];

export const readingDepths = ["read", "skim", "skip"] as const;
export type ReadingDepth = (typeof readingDepths)[number];

/** One step of a reading plan. It starts at a section of the paper and lasts until the next step begins. */
/** A file in which the reader implements a rule. */
export interface Exercise {
  readonly id: string;
  readonly title: string;
  /** The id of the reading that it is about; absent if it serves them all. */
  readonly reading?: string | undefined;
}

export interface PlanStep {
  readonly id?: string;
  readonly depth: ReadingDepth;
  /** The section's number as written, without "§". At least one of `number` and `title` is present. */
  readonly number?: string;
  readonly title?: string;
  /** For a step that names a topic: words by which its section is recognised among the PDF's headings. */
  readonly headings?: readonly string[];
  readonly minutes?: number;
  /** The note shown beside the section, in inline Markdown. */
  readonly text?: string;
  /** A further section for the reading's file of remarks, in that file's syntax. */
  readonly remarks?: string;
  /** The simulation that plays beside the section. */
  readonly lab?: LabReference;
  /** Set by `lab: none`, for a first section that the guide's opening picture does not fit. */
  readonly hasNoPicture?: true;
  /** The section's own URL, for a reading that spans several web pages. */
  readonly link?: string;
}

/** The material shown beside a question. Captions and cells are inline Markdown. */
export type Evidence = { readonly caption?: string } & (
  | { readonly kind: "table"; readonly header: readonly string[]; readonly rows: readonly (readonly string[])[] }
  /** A figure or table in the reader's copy of the paper, such as "Figure 3". */
  | { readonly kind: "figure"; readonly label: string }
  | ({ readonly kind: "simulation" } & QuestionRun)
);

/** Something that has happened since a paper appeared. */
export interface Development {
  /** Absent if the text describes the present. */
  readonly year?: number;
  /** Inline Markdown, with a link to the source. */
  readonly text: string;
}

/** A change to a protocol that its simulation declares. */
export interface ProposalReference {
  readonly lab: string;
  readonly id: string;
}

/** A question that the reader answers unaided. It and its answer are inline Markdown. */
export interface CheckQuestion {
  readonly id?: string;
  /** The id of the reading that it is about; absent if it serves all the assigned ones. */
  readonly reading?: string;
  readonly ask: string;
  /** Absent if the checker answers. */
  readonly answer?: string;
  /** The changes that the reader judges, instead of writing an answer. Never empty. */
  readonly proposals?: readonly ProposalReference[];
  readonly evidence?: Evidence;
  /** The anchor of the section of the guide that explains the answer. */
  readonly section?: string;
}

/** The file of remarks that a reading names. */
export interface RemarksFile {
  /** Within the season's folder. */
  readonly path: string;
  /** The line of the session's file that names it. */
  readonly line: number;
  /** The file's text, which `readSeason` adds if the file exists. */
  readonly source?: string;
  /** The ids of the simulations that the text shows or links to. */
  readonly labs?: readonly string[];
}

export interface Reading {
  readonly id: string;
  readonly role: ReadingRole;
  readonly kind: ReadingKind;
  readonly title: string;
  readonly authors: readonly string[];
  readonly year?: number;
  readonly venue?: string;
  readonly link?: string;
  /** The key in the reader's own bibliography. Only a standalone paper has one. */
  readonly citekey?: string;
  /** The URL of the PDF, if `link` points to a landing page. */
  readonly pdf?: string;
  /** A second URL for the PDF, to try if the first fails. */
  readonly mirror?: string;
  /** The path to the group's own copy, relative to the session file, with forward slashes and no URL encoding. */
  readonly file?: string;
  /** For a chapter: its pages in the book, if the bookmarks do not lead to it. */
  readonly pages?: { readonly first: number; readonly last: number };
  /** For a chapter of the season's book. It has a link or a file only if this reading has inherited them. */
  readonly book?: Book;
  /** For a chapter: identifies its season, which stands for the book if the title names none. */
  readonly seasonId?: string;
  /** Why the group reads it, one or two sentences. */
  readonly why?: string;
  /** A correction to how the group's page cited it. */
  readonly note?: string;
  /** The id of the known paper that this is, or "none", to correct a match. */
  readonly sameAs?: string;
  readonly plan?: readonly PlanStep[];
  readonly remarks?: RemarksFile;
  /** Those points of the session's `recap` that concern only this reading. */
  readonly recap?: readonly string[];
  readonly since?: readonly Development[];
  readonly line: number;
}

/** Whose words a group of discussion points is in. `url` leads to the original. */
export interface Credit {
  readonly label: string;
  readonly url?: string;
}

/** A group of discussion points. */
export interface PointGroup {
  readonly id: string;
  readonly title: string;
  /** Whether the session's author added these points, as opposed to taking them from the group's page. */
  readonly ours: boolean;
  /** Absent if the points are in the group's own words, or if there is no group to tell them apart from. */
  readonly credit?: Credit;
  /** The id of the reading that it is about; absent if it serves all the assigned ones. */
  readonly reading?: string;
  readonly line: number;
}

export interface DiscussionPoint {
  readonly id: string;
  readonly group: string;
  /** The id of the parent point. */
  readonly under?: string;
  /** The member who asked, or "guide" for a question adopted from the paper's guide. */
  readonly by?: string;
  /** Comma-separated phrases by which search finds the point, such as those of its original wording. */
  readonly terms?: string;
  /** For a member's question with a file of its own, its path within the season. Its lines follow the session's. */
  readonly file?: string;
  /** The first paragraph as plain text. */
  readonly text: string;
  readonly line: number;
  /** The first line after the point. */
  readonly end: number;
  readonly run?: QuestionRun;
  /** Its picture, in place of a run. */
  readonly figure?: DrawnFigure;
}

/** A deleted discussion point. Its id is never reused. */
export interface RetiredPoint {
  readonly id: string;
  /** The point's former text, used to label its notes and to reattach them where that text still appears. */
  readonly text: string;
}

/** The target of a link or figure in a simulation, as written in the source. */
export interface LabReference extends LabPlace {
  /** The run's settings and steps. Opaque to this layer. */
  readonly run?: Readonly<Record<string, unknown>>;
}

export interface LabLink extends TextRange {
  readonly reference: LabReference;
  /** The options in the link's title. A cue's are in its scene instead. */
  readonly options?: SceneOptions;
  /** Set if the link is a paragraph of its own. */
  readonly standsAlone?: true;
  /** Set if the link starts a built-in exercise. */
  readonly exerciseTitle?: string;
}

/** The passage at which a simulation opens, and the run that the passage describes. */
export interface LabEntry {
  readonly anchor: string;
  /** If it names only the simulation, that is the lesson or the first chart. */
  readonly run: LabReference;
  /** The labels of the controls that the passage names. The first is the reader's first move. */
  readonly controls: readonly string[];
  readonly line: number;
}

/** What a figure shows of its run: the simulation's own diagram (the default) or the space-time diagram. */
export const figureViews = ["picture", "space-time"] as const;
export type FigureView = (typeof figureViews)[number];

export interface LabEmbed {
  readonly reference: LabReference;
  readonly view?: FigureView;
  readonly caption?: string;
  readonly line: number;
}

/** A link to another part of the season, checked once all its sessions have been read. */
export interface SeasonLink extends TextRange {
  readonly kind: "point" | "session" | "reading";
  readonly id: string;
}

/** A section of the guide, for outlines. */
export interface Section {
  readonly anchor: string;
  readonly title: string;
  readonly level: number;
  readonly line: number;
  /** Whether this is the title of a folded part. */
  readonly folded?: true;
  /** Whether that part invites the reader to run simulations. */
  readonly invitation?: true;
  /** For a former section: the anchor of its replacement, whose title and line it shares. */
  readonly replacedBy?: string;
  /** Set with `replacedBy` when only the title changed, as opposed to a section that was merged into another. */
  readonly renamed?: true;
}

/** A sentence that cites a section, figure or page of a paper. */
export interface PaperMention {
  /** The reading's id. */
  readonly reading: string;
  readonly place: string;
  readonly sentence: string;
  /** The enclosing section or discussion point. */
  readonly anchor: string | undefined;
}

/** A glossary entry. */
export interface GlossaryEntry {
  readonly word: string;
  readonly meaning: string;
  /** The headings of the glossary table's two columns. */
  readonly from: string;
  readonly to: string;
  /** The table's third column. */
  readonly detail?: string | undefined;
}

/** The number of words in the sections that serve every reading, and in those that are marked as one reading's. */
export interface ArticleWords {
  readonly shared: number;
  readonly byReading: Readonly<Record<string, number>>;
}

/** The title of an imported session that has only a date. */
export const openSlotTitle = "Open slot";

/** What a closing article is called wherever a session would show its number. */
export const closingLabel = "Closing article";

/** Prefixes a title with its session's number, if the session has one. */
export const withNumber = ({ number }: Pick<Session, "number">, title: string): string =>
  number < 1 ? title : `${number}. ${title}`;

/** Returns "Session 3" or the closing article's label; undefined for a file without a number. */
export function placeInSeason({ number, closing }: Pick<Session, "number" | "closing">): string | undefined {
  if (closing) return closingLabel;
  return number < 1 ? undefined : `Session ${number}`;
}

export interface Session {
  /** What may go out, if that is less than its owner sees. Read it through `publicSession`. */
  readonly publicVersion?: Session;
  /** What keeps its files from going out. Its public version then has none of its own prose. */
  readonly doubts?: readonly FileDoubt[];
  /** The lines that come from the session's file of minutes, in the members-only folder. `end` is exclusive. */
  readonly minutesFile?: { readonly start: number; readonly end: number };
  /** The path of a private session's file within the season's folder, if that file is in members-only. */
  readonly storedAs?: string;
  /** Set if the whole file is private. Its public version is then blank. */
  readonly isPrivate?: true;
  readonly fileName: string;
  readonly id: string;
  readonly number: number;
  readonly title: string;
  /** The title for the sidebar and the tab, which have room for about 24 characters. */
  readonly short?: string;
  /** An ISO instant ("2021-06-24T00:30:00Z"), or a date ("2021-06-24") if the time is unknown. */
  readonly meeting?: string;
  /** The original value of `meeting`, if this one meeting was moved. */
  readonly movedFrom?: string;
  /** The meeting time as free text, for a date that is not yet known or cannot be expressed as an instant. */
  readonly when?: string;
  /** The length of the meeting. */
  readonly minutes?: number;
  /** The room. */
  readonly where?: string;
  /** The call's link, with any passcode. */
  readonly call?: string;
  readonly presenter?: string;
  /** Marks a date that still needs a paper and a presenter. */
  readonly openSlot?: true;
  /** Marks a meeting that was called off. `meeting` keeps its date, so that calendars can withdraw the event. */
  readonly cancelled?: true;
  /** Marks an article that closes its season and has no meeting. Its `number` is 0, and it is listed last. */
  readonly closing?: true;
  /** Marks a session that is no longer part of its season. */
  readonly deleted?: true;
  /** A URL, or a path relative to the session file, with forward slashes and no URL encoding. */
  readonly slides?: string;
  /** The URL of the meeting's recording. */
  readonly recording?: string;
  readonly standfirst?: string;
  /** Marks a guide that an assistant wrote, until a person has reviewed it. */
  readonly drafted?: "assistant";
  readonly readings: readonly Reading[];
  /** The id of the reading that references such as "§2.3" point into. */
  readonly paper?: string;
  readonly paperMentions: readonly PaperMention[];
  readonly labs: readonly string[];
  /** Whether the file has a `labs` field. An empty one declines a suggested simulation. */
  readonly listsLabs?: true;
  /** Set if `picture` and `labs` are only suggested: the title of the idea that the session's titles name. */
  readonly relatedIdea?: string;
  /** The simulation that stands for the session on its cards, and on the stage if it has no scenes. */
  readonly picture?: LabPlace;
  readonly check?: readonly CheckQuestion[];
  /** The main takeaways, in inline Markdown. */
  readonly recap?: readonly string[];
  /** The parts of the guide that argue against its papers, which Discussion also shows. */
  readonly objections?: readonly (Pick<Section, "anchor" | "title"> & { readonly reading?: string | undefined })[];
  /** Those that the text does not link to. */
  readonly exercises?: readonly Exercise[];
  /** What to read next: sentences in inline Markdown, each with a link. */
  readonly next?: readonly string[];
  /** Other names for the session's subject, for search. */
  readonly terms?: readonly string[];
  readonly groups: readonly PointGroup[];
  /** Whether the group has no discussion points of its own. */
  readonly open: boolean;
  readonly points: readonly DiscussionPoint[];
  readonly retired: readonly RetiredPoint[];
  /** Every section that links, notes and read marks may refer to, including former ones. */
  readonly sections: readonly Section[];
  /** In the order in which they are shown. */
  readonly scenes: readonly Scene[];
  readonly casts: Casts;
  readonly embeds: readonly LabEmbed[];
  readonly labLinks: readonly LabLink[];
  /** At most one for each simulation. */
  readonly entries: readonly LabEntry[];
  /** The ids of the simulations whose rules the text marks. */
  readonly ruleLabs: readonly string[];
  readonly seasonLinks: readonly SeasonLink[];
  readonly key: readonly GlossaryEntry[];
  /** The length of the text that a reader sees without opening a fold, apart from the discussion and the minutes. */
  readonly articleWords: ArticleWords;
  /** The Markdown below the front matter. It starts on line `bodyLine` of the file. */
  readonly body: string;
  readonly bodyLine: number;
  /**
   * The guides to the assigned readings, which `borrowGuides` adds after parsing. A reading's main guide comes first,
   * and may be followed by a guide folder that has no article.
   */
  readonly borrowed?: readonly BorrowedGuide[];
}

/** A built-in session, or that of a guide folder, which serves as the guide to another session's reading. */
export interface BorrowedGuide {
  /** The reading's id in the session that borrows. */
  readonly reading: string;
  readonly season: Season;
  readonly session: Session;
  /** The guide's entry for the same paper, if it lists it. */
  readonly listed: Reading | undefined;
  /** Whether the guide is to a related paper, and so lends only `labs`. */
  readonly isRelated: boolean;
  readonly labs: readonly string[];
}

export interface NamedTimeZone {
  readonly name: string;
  /** An IANA name, e.g. "Asia/Hong_Kong". */
  readonly zone: string;
}

export const privateMaterials = ["call-links", "pdfs", "answers", "notes", "minutes", "names"] as const;
export type PrivateMaterial = (typeof privateMaterials)[number];

export const audiences = ["public", "internal"] as const;
export type Audience = (typeof audiences)[number];

export interface Book extends Pick<Reading, "link" | "file"> {
  /** Empty if only the book's PDF or address is known. */
  readonly title: string;
}

export interface Season {
  /** The fields of season.md without its private text, if it has any. Read them through `publicSeason`. */
  readonly publicVersion?: Omit<Season, "sessions">;
  /** What keeps season.md from going out. */
  readonly doubts?: readonly FileDoubt[];
  readonly id: string;
  readonly title: string;
  readonly group: string;
  readonly short: string;
  readonly description: string;
  readonly book?: Book;
  /** What the season as a whole asks. */
  readonly question?: string;
  readonly from: string;
  readonly to: string;
  readonly published: string;
  /** The default for sessions that do not set their own. */
  readonly minutes?: number;
  readonly where?: string;
  readonly call?: string;
  /**
   * Identifies the season in calendars, since two groups may both have a "Summer 2021". Empty in hand-written files.
   */
  readonly uid: string;
  readonly zones: readonly NamedTimeZone[];
  /** The days on which the group skips its meeting, such as "2027-01-19", in order. */
  readonly daysOff?: readonly string[];
  /** The URL of the season's website, ending in a slash. */
  readonly site?: string;
  /** Where the website sends members' questions: an email address, or the URL of a channel or repository. */
  readonly ask?: string;
  /** The path of the group's logo, relative to season.md. */
  readonly logo?: string;
  /** The website's colour, as "#rrggbb". */
  readonly accent?: string;
  /** Who can read the website. Absent until the organiser has been asked. */
  readonly audience?: Audience;
  /** The private material that the organiser has chosen to publish. */
  readonly publish?: readonly PrivateMaterial[];
  /** Publishes every built-in guide, and not only those that the sessions use. */
  readonly library?: "all";
  /** The fingerprints of the doubts that were answered with "This is public", where the text cannot carry the mark. */
  readonly cleared?: readonly string[];
  /** The Markdown below the front matter. */
  readonly body: string;
  /** Glossary entries shared by all sessions. */
  readonly glossary?: readonly GlossaryEntry[];
  /** Sorted by number, with any closing article last. */
  readonly sessions: readonly Session[];
  /** The deleted sessions. Their ids and file names are never reused, because questions and notes refer to them. */
  readonly deleted?: readonly Pick<Session, "id" | "fileName">[];
}

export interface ParsedSession {
  readonly session: Session;
  readonly problems: readonly Problem[];
}

/** A few words of the sentence in which a paper states a rule. `paper` is its title. */
export interface RulePhrase {
  readonly id: string;
  readonly paper: string;
  readonly phrase: string;
  readonly section?: string | undefined;
}

/** The metadata needed to validate links into a simulation. */
export interface KnownLab {
  readonly kind?: "lab" | "study" | undefined;
  /** The ids of its rules, proposals and challenges. Only built-in simulations list them. */
  readonly ruleIds?: readonly string[];
  readonly proposalIds?: readonly string[];
  readonly challengeIds?: readonly string[];
  /** The rules of a user's simulation, if they can be read from its source. */
  readonly declaredRules?: readonly string[] | undefined;
  /** Only a user's simulation lists them. */
  readonly statedRules?: readonly RulePhrase[] | undefined;
  /** Set on a model's draft while its code is the one that was checked. */
  readonly isUneditedDraft?: true;
  readonly title: string;
  readonly scenarios: readonly {
    readonly id: string;
    readonly title: string;
    readonly moments: readonly { readonly id: string; readonly title: string }[];
    readonly hasQuestion?: true;
    readonly hasGoal?: true;
    /** Such as "Rule off: Commit wait". Only built-in simulations have it. */
    readonly rulesOff?: string;
  }[];
  /** Whether the simulation may have scenarios and key steps that are not listed. */
  readonly partial?: true;
}

export interface LabRegistry {
  lab(id: string): KnownLab | undefined;
  /** Returns an error message if the reference's settings or steps are invalid. */
  problemOf?(reference: LabReference): string | undefined;
  /** Returns undefined unless the id is that of a built-in exercise. */
  exerciseTitle?(id: string): string | undefined;
  /** The ids of all simulations. */
  readonly ids: readonly string[];
}
