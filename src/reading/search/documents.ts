// The units of search: a block of text, a step, a note, or the name of a session, reading, simulation, run or rule.
import { collapseWhitespace } from "#base/text";
import { isSummary, type Note } from "../model/note";
import { withoutAnswers } from "../model/asked-question";
import { tagsOf } from "../markdown/notes-tags";
import { blocksPerText, type PageWords } from "../anchors/page-words";
import type { GlossaryEntry, ReadingRole } from "../model/session";

export type SearchPlace =
  /** `part` is the id of the enclosing discussion point, or else the anchor of the enclosing section. */
  | { readonly kind: "text" | "point"; readonly block: number; readonly part: string | undefined }
  /** A lesson, the note on a section of the paper, a remark, a question or the notebook. */
  | { readonly kind: "step"; readonly anchor: string }
  | { readonly kind: "session" }
  /** The reading's id. */
  | { readonly kind: "reading"; readonly id: string }
  | { readonly kind: "note"; readonly note: Note }
  /** A simulation, or one of its scenarios or rules. */
  | {
      readonly kind: "lab" | "scenario" | "rule";
      readonly lab: string;
      readonly scenario?: string;
      readonly rule?: string;
    };

/** The parts of a simulation that are indexed. */
export interface IndexedLab {
  readonly id: string;
  readonly title: string;
  /** The id of the session it belongs to. */
  readonly session: string;
  readonly summary: string;
  /** Another name for the simulation, which also finds its scenarios and rules. */
  readonly alias?: string | undefined;
  /** Other names for the topic. */
  readonly keywords?: readonly string[];
  readonly scenarios: readonly IndexedScenario[];
  readonly rules?: readonly IndexedRule[];
}

interface IndexedScenario {
  readonly id: string;
  readonly title: string;
  readonly watch: string;
  readonly question?: string | undefined;
  /** How the run ends. Without one, it answers no question. */
  readonly outcome?: string | undefined;
  /** Its premise and key steps. */
  readonly events?: string | undefined;
}

interface IndexedRule {
  readonly id: string;
  readonly title: string;
  readonly statement: string;
  /** What goes wrong without it. */
  readonly outcome?: string | undefined;
}

/** The part of a paper that a text is about. */
export interface PaperPart {
  /** The reading's id. Absent if the text serves all the session's papers. */
  readonly reading?: string | undefined;
  /** A number such as "4.1.2", or the title of an unnumbered section. */
  readonly section?: string | undefined;
}

/** A text that a step shows, and that is therefore not on the session's page. */
export interface StepText extends PaperPart {
  readonly anchor: string;
  readonly title: string;
  readonly text: string;
  /** Set for a remark: its first paragraph, the words that it quotes from the paper, and its picture's simulation. */
  readonly remark?:
    | { readonly lead: string; readonly quotation: string; readonly lab?: string | undefined }
    | undefined;
  /** The document id of the run that illustrates it. */
  readonly run?: string | undefined;
}

/** The title of the steps that report later developments. */
export const sinceTitle = "What has happened since";

/** A guide that a session borrows for one of its readings. */
export interface Loan {
  readonly reading: string;
  /** "SEASON/SESSION". */
  readonly guide: string;
  /** The guide's own id for the reading. */
  readonly listed: string;
  /** Whether the borrower's page shows the guide's article, and whether it shows the guide's remarks. */
  readonly showsArticle: boolean;
  readonly showsRemarks: boolean;
}

/** The parts of a session that are indexed. */
export interface IndexedSession {
  readonly id: string;
  readonly title: string;
  readonly short?: string | undefined;
  readonly standfirst?: string | undefined;
  /** Other names for the topic, such as products that use it. */
  readonly terms?: readonly string[] | undefined;
  readonly steps?: readonly StepText[];
  /** The guide's own words for the runs and rules that it shows, each with the id of that document. */
  readonly cues?: readonly { readonly id: string; readonly text: string; readonly scene?: string }[];
  readonly key?: readonly GlossaryEntry[];
  readonly labs: readonly string[];
  readonly readings: readonly {
    readonly id: string;
    readonly role: ReadingRole;
    readonly title: string;
    /** A short name, such as "Spanner". Set only if the session is about several papers. */
    readonly name?: string | undefined;
    readonly authors: readonly string[];
    readonly year?: number | undefined;
    readonly venue?: string | undefined;
  }[];
  readonly loans?: readonly Loan[];
  /** By scene id, the reading whose article holds the scene. */
  readonly sceneReadings?: Readonly<Record<string, string>>;
  /** The anchors of the sections and points that members wrote: the minutes, and the questions that they sent in. */
  readonly byMembers?: readonly string[];
  readonly sections: readonly { readonly anchor: string; readonly title: string }[];
  readonly points: readonly {
    readonly id: string;
    readonly text: string;
    readonly reading?: string | undefined;
    readonly terms?: string | undefined;
    readonly runId?: string | undefined;
  }[];
}

export type IndexedPage = Pick<PageWords, "text" | "blocks" | "sideNotes">;

export interface SearchDocument extends PaperPart, Pick<StepText, "remark"> {
  readonly id: string;
  /** The session's key. For a simulation, the id of its session. */
  readonly group: string;
  /** The context shown with a hit, such as its section, discussion point or quoted passage. */
  readonly title: string;
  readonly text: string;
  /** Shown instead of the title of a run or a rule. */
  readonly outcome?: string | undefined;
  readonly tags: string;
  readonly place: SearchPlace;
  /** For a passage, the document id of the run that is shown beside it. */
  readonly run?: string | undefined;
}

/** Returns the titles of the papers that a session is about, or else its own title. */
export const paperOf = ({ title, readings }: IndexedSession): string =>
  readings
    .filter(({ role }) => role !== "related")
    .map((reading) => reading.title)
    .join("; ") || title;

/** "Clocks, Spanner" and "Byzantine Faults (PBFT)" are two names each. */
export const namesOf = ({ short, title }: Pick<IndexedSession, "short" | "title">): readonly string[] =>
  (short ?? title)
    .split(/[,:()]| and |'s /)
    .map((name) => name.trim())
    .filter(Boolean);

/** Returns a short label for a part of a session, such as "Spanner §4.1.1". */
export function sourceOf({ short, title, readings }: IndexedSession, { reading, section = "" }: PaperPart): string {
  const name = readings.find(({ id }) => id === reading)?.name ?? (short ?? title).replace(/: .*/s, "");
  return /^(?:\d|[A-Z](?:\.|$))/.test(section) ? `${name} §${section}` : name;
}

/** A section's note has the section's number in its title, which need not be repeated beside its `sourceOf`. */
export const withoutSectionNumber = (title: string): string => title.replace(/^§\S+, /, "");

/** Returns the documents for the names of a session and its readings. */
export function nameDocuments(group: string, session: IndexedSession): readonly SearchDocument[] {
  const readings = session.readings.map(({ id, title, authors, year, venue }): SearchDocument => ({
    id: `${group}@${id}`,
    group,
    title: [...authors, year, venue].filter((part) => part !== undefined).join(", "),
    text: title,
    tags: authors.join(" "),
    reading: id,
    place: { kind: "reading", id },
  }));
  const tags = [session.short ?? "", paperOf(session), ...(session.terms ?? [])].join(", ");
  return [
    { id: group, group, title: session.standfirst ?? "", text: session.title, tags, place: { kind: "session" } },
    ...readings,
  ];
}

export const scenarioDocumentId = (lab: string, scenario: string): string => `lab:${lab}/${scenario}`;
export const ruleDocumentId = (lab: string, rule: string): string => `lab:${lab}!${rule}`;

/**
 * Returns the documents for a simulation. A query that names both it and one of its scenarios or rules finds the
 * latter.
 */
export function labDocuments(lab: IndexedLab): readonly SearchDocument[] {
  const { id, title, alias, session: group, summary, keywords = [], scenarios, rules = [] } = lab;
  const names = alias === undefined ? title : `${title}: ${alias}`;
  const tags = [id, ...keywords].join(", ");
  return [
    { id: `lab:${id}`, group, title: summary, text: title, tags, place: { kind: "lab", lab: id } },
    ...scenarios.map((scenario): SearchDocument => ({
      id: scenarioDocumentId(id, scenario.id),
      group,
      title: `${names}. ${scenario.watch}`,
      text: scenario.title,
      outcome: scenario.outcome ?? scenario.watch,
      tags: "",
      place: { kind: "scenario", lab: id, scenario: scenario.id },
    })),
    ...rules.map((rule): SearchDocument => ({
      id: ruleDocumentId(id, rule.id),
      group,
      title: `${names}. ${rule.statement}`,
      text: rule.title,
      outcome: rule.outcome ?? rule.statement,
      tags: "",
      place: { kind: "rule", lab: id, rule: rule.id },
    })),
  ];
}

/** Returns the documents for a session's prose: its steps, and the blocks of its page. */
export const passageDocuments = (
  group: string,
  session: IndexedSession,
  page: IndexedPage,
): readonly SearchDocument[] => [...blockDocuments(group, session, page), ...stepDocuments(group, session)];

function blockDocuments(
  group: string,
  session: IndexedSession,
  { text, blocks, sideNotes }: IndexedPage,
): readonly SearchDocument[] {
  const sections = new Map(session.sections.map(({ anchor, title }) => [anchor, title]));
  const points = new Map(session.points.map((point) => [point.id, point]));
  const runs = new Map(session.cues?.flatMap(({ scene, id }) => (scene ? [[scene, id] as const] : [])));
  const readings = new Map(
    blocks.flatMap(({ section, scene = "" }) => {
      const reading = session.sceneReadings?.[scene];
      return reading === undefined ? [] : [[section, reading] as const];
    }),
  );
  // A borrowed guide is indexed under its own session, and the notes of a plan as steps.
  const own = [...blocks, ...sideNotes].filter(({ block }) => block < blocksPerText);
  const documents = own.flatMap(({ block, start, end, section, scene = "", point }): readonly SearchDocument[] => {
    const words = collapseWhitespace(text.slice(start, end));
    const title =
      (point === undefined ? undefined : points.get(point)?.text) ?? sections.get(section ?? "") ?? session.title;
    if (words === "") return [];
    const place = { kind: point === undefined ? "text" : "point", block, part: point ?? section } as const;
    const id = `${group}#${block} ${start}`;
    return passagesOf(words, session).map((each, at) => ({
      id: `${id} ${at}`,
      group,
      title,
      text: each,
      tags: "",
      place,
      reading: point === undefined ? readings.get(section) : points.get(point)?.reading,
      run: point === undefined ? runs.get(scene) : points.get(point)?.runId,
    }));
  });
  // A heading is found as the title of the text below it, which makes a better excerpt than the heading again.
  const isHeading = ({ title, text: words }: SearchDocument): boolean => title === words;
  const answered = new Set(documents.filter((each) => !isHeading(each)).map(({ title }) => title));
  const listed = documents.filter((each) => !isHeading(each) || !answered.has(each.title));
  // A point's terms go to its first passage alone, so that they find it once.
  const firstOf = (point: string) => listed.find(({ place }) => place.kind === "point" && place.part === point);
  const tags = new Map(session.points.flatMap(({ id, terms }) => (terms ? [[firstOf(id), terms] as const] : [])));
  return listed.map((each) => ({ ...each, tags: tags.get(each) ?? "" }));
}

/** Splits a glossary into its entries, because the whole table would match almost any query. */
function passagesOf(block: string, { key = [] }: IndexedSession): readonly string[] {
  const entries = key.filter(({ from, to, meaning }) => block.startsWith(`${from} ${to} `) && block.includes(meaning));
  if (entries.length === 0) return [block];
  return entries.map(({ word, meaning, detail }) => `${word}: ${meaning}${detail ? `. ${detail}` : ""}`);
}

const stepDocuments = (group: string, { steps = [] }: IndexedSession): readonly SearchDocument[] =>
  steps.map(({ anchor, ...step }, at) => ({
    ...step,
    id: `${group}>${at}`,
    group,
    tags: "",
    place: { kind: "step", anchor },
  }));

/** Whether a hit is a piece of prose under a title, as opposed to a name with a description. */
export const isPassage = ({ kind }: SearchPlace): boolean => kind === "text" || kind === "point" || kind === "step";

export function noteDocument(group: string, session: IndexedSession, note: Note): SearchDocument {
  const point = session.points.find(({ id }) => id === note.target.point);
  // Leave out the marks of headings and quotations, and the targets of links. An excerpt from a model's answer would
  // lack its label.
  const words = withoutAnswers(note.body)
    .replaceAll(/^(?:>|#+ )+|(?<=\])\([a-z][\w+.-]*:\/\/[\w.-]+\/paper\?\S*\)/gm, "")
    .replaceAll(/\[\[(?:[^[\]|\n]*\|)?([^[\]\n]*)\]\]/g, "$1");
  const text = collapseWhitespace([words, note.citation?.quotation ?? ""].join(" "));
  const passage = note.target.quote?.exact;
  return {
    id: `${group}^${note.id}`,
    group,
    title: passage ?? point?.text ?? (isSummary(note) ? "Summary" : session.title),
    text: text === "" ? (passage ?? "") : text,
    tags: tagsOf(note.body).join(" "),
    reading: note.citation?.reading,
    place: { kind: "note", note },
  };
}
