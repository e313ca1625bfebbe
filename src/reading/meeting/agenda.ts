// A meeting's agenda, as the session's header, the meeting view and the website all show it.
import { memoize, uniqueBy } from "#base/maps";
import type { Drafted } from "../model/drafted";
import { outlineOf } from "../path/outline";
import type { QuestionRun, Scene } from "../model/scene";
import { proposalsTitle } from "../session/parse-check";
import { guideAuthor } from "../model/point-header";
import type { Credit, LabReference, Session } from "../model/session";
import type { Minutes, MinutedQuestion } from "../minutes/minutes";
import { questionKey } from "../model/question-key";
import type { LeftOver } from "./recap";

/** What follows a question in its discussion point. The HTML has no links. */
export interface QuestionParts {
  /** The question itself, if it has formulas or other markup. */
  readonly html?: string | undefined;
  /** The quotation that the question is about, as plain text or as fenced code. */
  readonly passage?: string | undefined;
  /** What a member added to their question. */
  readonly contextHtml?: string | undefined;
  readonly answerHtml?: string | undefined;
  readonly followUpHtml?: string | undefined;
  /** The first figure or table that a written answer cites. */
  readonly figure?: string | undefined;
}

export interface AgendaQuestion extends QuestionParts, Drafted {
  readonly id: string;
  readonly text: string;
  readonly by?: string | undefined;
  /** For a question without an author: whose words it is in. */
  readonly credit?: Credit;
  /** The PDF's own text for `passage`, if that differs, as it does when a formula is kept as a picture. */
  readonly printed?: string | undefined;
  /** The id of the question that this one follows up. */
  readonly under?: string | undefined;
  /** The id of the reading that it is about; absent if it serves them all. */
  readonly reading?: string | undefined;
  /** The run that shows the question. */
  readonly run?: QuestionRun | undefined;
  /** For a question of a paper's guide: the guide's name, and the id of the point there. */
  readonly guide?: { readonly name: string; readonly point: string };
  /** For a show of hands: the simulation whose proposals are judged, and those that readers have already met. */
  readonly hands?: { readonly lab: string; readonly seen: readonly string[] };
}

export interface NextMeeting {
  readonly id: string;
  readonly title: string;
  /** Its day and time, in words and as the session's `meeting`. */
  readonly when: string;
  readonly meeting?: string;
  /** The meetings that have been moved, among this one and those after it. */
  readonly moves: readonly Readonly<Record<"id" | "title" | "from" | "to", string>>[];
  readonly presenter?: string | undefined;
  /** The days before it on which the group does not meet. */
  readonly skipped: readonly string[];
  readonly paperUrl?: string | undefined;
}

/** What a paper's guide contributes besides its questions. */
export interface AgendaGuide {
  /** The scene that shows the whole design, and the guide's takeaways. */
  readonly design?: (Drafted & { readonly scene: Scene; readonly pointsHtml: readonly string[] }) | undefined;
  /** The figures and tables that the guide cites, the most cited first. */
  readonly figures: readonly string[];
  /** The runs that its plan shows beside sections of the paper, each of which is a place such as "§6". */
  readonly sectionRuns?: readonly { readonly place: string; readonly target: LabReference }[];
}

export interface AgendaPaper {
  readonly id: string;
  readonly title: string;
  readonly link?: string | undefined;
  readonly isArticle?: boolean;
  /** Its guide's remark on editions. */
  readonly note?: string | undefined;
  readonly guide?: AgendaGuide | undefined;
}

export interface Agenda {
  /** The session's id. */
  readonly id: string;
  readonly title: string;
  /** The length of the meeting. */
  readonly lengthMinutes: number;
  readonly questions: readonly AgendaQuestion[];
  readonly minutes: Minutes;
  /** The headings that have minutes, including those of figures and of questions that were withdrawn. */
  readonly minuted: readonly MinutedQuestion[];
  /** The group's name, and the day of the meeting. Either may be empty. */
  readonly group: string;
  readonly day: string;
  /** The session's `meeting`. */
  readonly meeting?: string | undefined;
  /** The session's papers, with the main one first. */
  readonly papers: readonly AgendaPaper[];
  /** What its main reading is called: "paper", "chapter", "talk" and so on. */
  readonly noun?: string | undefined;
  /** For a session without a guide: its simulation, which is a stop of its own. */
  readonly simulation?: { readonly title: string; readonly isRelated: boolean; readonly run: QuestionRun } | undefined;
  /** The session's own simulations. */
  readonly labs: readonly { readonly id: string; readonly title: string }[];
  /** The ids of the simulations, here and in the questions, that draw a chart instead of playing a run. */
  readonly charts: readonly string[];
  readonly next?: NextMeeting | undefined;
  /** The previous meeting's title, with the tasks and open questions in its minutes. Absent if it left none. */
  readonly leftOver?: (LeftOver & { readonly title: string }) | undefined;
  /** The season's presenters, and those who have asked a question. */
  readonly members: readonly string[];
  /** The URL of the season's website. */
  readonly site?: string | undefined;
  /** Whether that website shows the minutes. */
  readonly publishesMinutes?: boolean;
  /** The path of the group's logo in the season's folder. */
  readonly logo?: string | undefined;
  /** For the session's owner: "FILE:LINE: reason" for the first line that keeps its own prose out of the meeting. */
  readonly doubt?: string;
  /** Present if the user can change the session's file. */
  readonly file?: { readonly slides: string; readonly recording: string; readonly pointPrefix: string };
}

export const membersOf = memoize(({ sessions }: { readonly sessions: readonly Session[] }): readonly string[] =>
  [...new Set(sessions.flatMap(({ presenter, points }) => [presenter, ...points.map(({ by }) => by)]))].flatMap(
    (name) => (name && name !== guideAuthor ? name : []),
  ),
);

/** The shared screen has no links, since they would lead to the leader's notes. */
export const unlinked = (html: string): string => html.replace(/<\/?a\b[^>]*>| data-block="\d+"/g, "").trim();

export const bodyLines = memoize(({ body }: Session): readonly string[] => body.split(/\r\n?|\n/));

function ownQuestions(session: Session): readonly AgendaQuestion[] {
  return session.points.map((point) => {
    const { id, group, text, by, under, run } = point;
    const { credit, reading } = session.groups.find((each) => each.id === group) ?? {};
    return { id, text, by, under, run, reading, ...(by === undefined && credit && { credit }) };
  });
}

/** Returns the group's own questions, followed by those of its papers' guides and any show of hands. */
export function agendaQuestions(session: Session): readonly AgendaQuestion[] {
  const lent = (session.borrowed ?? []).flatMap((guide) => ownQuestions(guide.session));
  const outline = outlineOf(session);
  const suggested = outline.suggestions.map(({ id, text, guide, reading }): AgendaQuestion => {
    const run = lent.find((question) => question.id === id)?.run;
    // The prefix keeps a guide's ids apart from the session's own.
    return { id: `guide.${id}`, text, by: guideAuthor, run, reading, guide: { name: guide, point: id } };
  });
  const own = ownQuestions(session);
  const seen = new Set(own.map(({ text }) => questionKey(text)));
  const further = suggested.filter(({ text }) => !seen.has(questionKey(text)) && seen.add(questionKey(text)));
  return [...own, ...further, ...showsOfHands(outline)];
}

/** Returns a show of hands for each simulation whose proposals the path offers. */
function showsOfHands({ steps, readings }: ReturnType<typeof outlineOf>): readonly AgendaQuestion[] {
  const offered = steps
    .filter((step) => step.part === "check")
    .flatMap(({ proposals = [], reading }) => proposals.map((proposal) => ({ ...proposal, reading })));
  const firsts = uniqueBy(offered, ({ lab }) => lab);
  return firsts.map(({ lab, reading }): AgendaQuestion => {
    const paper = readings.find(({ id }) => id === reading)?.name ?? lab;
    return {
      id: `hands.${lab}`,
      text: `${proposalsTitle} A show of hands${firsts.length > 1 ? ` on ${paper}` : ""}`,
      hands: { lab, seen: offered.filter((each) => each.lab === lab).map(({ id }) => id) },
    };
  });
}
