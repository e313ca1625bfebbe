// Builds the agenda that a session's page carries as data, with each question's quotation, answer and follow-up.
import { uniqueBy } from "../../base/maps";
import { collapseWhitespace } from "../../base/text";
import { unescapeMarkdown } from "../export/text-as-markdown";
import { renderInlineMarkdown, renderMarkdown } from "../markdown/markdown";
import { hasPrivateTag } from "../notes/notes-tags";
import { mainReadings } from "../path/steps";
import { isMeeting } from "../schedule/calendar";
import { formatMeetingDay } from "../schedule/meeting-day";
import { guideAuthor, pointIdPrefix } from "../session/point-header";
import type { DiscussionPoint, LabRegistry, Season, Session } from "../session/session";
import { type Agenda, type AgendaQuestion, agendaQuestions, bodyLines, type QuestionParts, runOfPoint } from "./agenda";
import { minutedQuestions, readMinutes } from "./minutes";
import { questionKey } from "./question-key";

const defaultLengthMinutes = 60;

export function agendaOf(
  season: Season,
  session: Session,
  registry: LabRegistry,
  isEditable: boolean,
  locale = "en-GB",
): Agenda {
  const { slides = "", recording = "", borrowed = [] } = session;
  const questions = agendaQuestions(session).map((question) => withParts(question, session, registry));
  const body = session.body.replace(/<!--(?!\s*point:)[^]*?-->/g, "");
  const minuted = minutedQuestions(body);
  const labs = [...new Set([...session.labs, ...borrowed.flatMap((guide) => guide.labs)])];
  const dayOf = (each: Session): string => (each.meeting && formatMeetingDay(season, each, locale, "long")) ?? "";
  const next = nextMeeting(season, session);
  const papers = [...session.readings.filter(({ id }) => id === session.paper), ...mainReadings(session)];
  return {
    title: session.title,
    group: session.meeting ? season.group || season.title : "",
    day: dayOf(session),
    lengthMinutes: session.minutes ?? season.minutes ?? defaultLengthMinutes,
    questions,
    minutes: readMinutes(body, [...questions, ...minuted]),
    minuted,
    papers: uniqueBy(papers, ({ id }) => id).flatMap(({ id, title, kind, note: own }) => {
      const note = borrowed.find(({ reading }) => reading === id)?.listed?.note ?? own;
      return kind === "paper" ? { id, title, note: hasPrivateTag(note ?? "") ? undefined : note } : [];
    }),
    labs: labs.flatMap((id) => {
      const title = registry.lab(id)?.title;
      return title === undefined ? [] : [{ id, title }];
    }),
    charts: [...new Set([...labs, ...questions.flatMap(({ run }) => run?.target.lab ?? [])])].filter(
      (id) => registry.lab(id)?.kind === "study",
    ),
    next: next && { title: next.title, day: dayOf(next), presenter: next.presenter },
    logo: season.logo,
    ...(isEditable && { file: { slides, recording, pointPrefix: pointIdPrefix(session) } }),
  };
}

function nextMeeting({ sessions }: Season, session: Session): Session | undefined {
  const startOf = ({ meeting = "" }: Session): number => Date.parse(meeting);
  return sessions
    .filter((each) => isMeeting(each) && startOf(each) > startOf(session))
    .toSorted((one, other) => startOf(one) - startOf(other))[0];
}

/** A question that was adopted from a guide keeps that guide's answer and run. */
function withParts(question: AgendaQuestion, session: Session, registry: LabRegistry): AgendaQuestion {
  const guides = question.by === guideAuthor ? (session.borrowed ?? []).map((guide) => guide.session) : [];
  for (const source of [...guides, session]) {
    const point = source.points.find(({ id, text }) =>
      source === session ? id === question.id : questionKey(text) === questionKey(question.text),
    );
    if (!point) continue;
    return { ...question, run: question.run ?? runOfPoint(source, point), ...partsOf(point, source, registry) };
  }
  return question;
}

/** Side notes, images and invitations to run a simulation. */
const omittedBlock = /^(?:\[\^[^\]]+\]:|!\[|\[Try it)/;
const wholeItalic = /^([*_])(?!\1)([^]+)\1$/;

function partsOf(point: DiscussionPoint, session: Session, registry: LabRegistry): QuestionParts {
  const { bodyLine } = session;
  const [claim = "", ...blocks] = bodyLines(session)
    .slice(point.line - bodyLine + 1, point.end - bodyLine)
    .filter((line) => !/^\s*:{3}/.test(line) && !hasPrivateTag(line))
    .join("\n")
    .replace(/<!--[^]*?-->|^```(?:lab|figure)\b[^]*?^```|\[\^[^\]]+\](?!:)/gm, "")
    .split(/\n\s*\n|\n(?=>)(?<!^>.*\n)/m)
    .map((block) => block.trim())
    .filter((block) => block !== "" && !omittedBlock.test(block))
    // Links into the season cannot be resolved here, and would be marked as broken.
    .map((block) => block.replace(/\[([^\]]+)\]\((?!https?:)[a-z]+:(?:"[^"]*"|[^)"])*\)/g, "$1"));
  const context = { groups: [], registry, home: () => undefined };
  const unlinked = (html: string): string => html.replace(/<\/?a\b[^>]*>| data-block="\d+"/g, "").trim();
  const isFromMember = point.by === undefined ? point.group === "members" : point.by !== guideAuthor;
  const quotation = blocks[0]?.startsWith(">") ? blocks.shift() : undefined;
  const followUp = isFromMember ? undefined : blocks.find((block, at) => at > 0 && wholeItalic.test(block));
  const first = blocks[0] && unlinked(renderMarkdown(blocks[0], context));
  return {
    html: /[$`]/.test(claim) && !hasPrivateTag(point.text) ? unlinked(renderInlineMarkdown(claim, context)) : undefined,
    passage: quotation && collapseWhitespace(unescapeMarkdown(quotation.replace(/^>/gm, ""))),
    ...(isFromMember ? { contextHtml: first } : { answerHtml: first }),
    followUpHtml: followUp && unlinked(renderInlineMarkdown(followUp.slice(1, -1), context)),
  };
}
