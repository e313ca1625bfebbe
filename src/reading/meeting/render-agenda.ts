// Builds the agenda that a session's page carries as data, with each question's quotation, answer and follow-up.
import { uniqueBy } from "../../base/maps";
import { collapseWhitespace } from "../../base/text";
import { unescapeMarkdown } from "../export/text-as-markdown";
import { readBlocks } from "../markdown/block-model";
import { renderInlineMarkdown, renderMarkdown } from "../markdown/markdown";
import { mainReadings } from "../path/steps";
import { withoutComments } from "../publishing/comments";
import { type Public, type PublicSeason } from "../publishing/privacy";
import { isMeeting } from "../schedule/calendar";
import { formatMeetingDay } from "../schedule/meeting-day";
import { guideAuthor, pointIdPrefix } from "../session/point-header";
import type { DiscussionPoint, LabRegistry, Season, Session } from "../session/session";
import { type Agenda, type AgendaQuestion, agendaQuestions, bodyLines, type QuestionParts, runOfPoint } from "./agenda";
import { minutedQuestions, readMinutes } from "./minutes";
import { questionKey } from "./question-key";

const defaultLengthMinutes = 60;

export function agendaOf(
  season: PublicSeason,
  session: Public<Session>,
  registry: LabRegistry,
  isEditable: boolean,
  locale = "en-GB",
): Agenda {
  const { slides = "", recording = "", borrowed = [] } = session;
  const questions = agendaQuestions(session).map((question) => withParts(question, session, registry));
  const { body } = session;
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
      return kind === "paper" ? { id, title, note } : [];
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

/** Returns the text of a point's blocks, without pictures. A block joins one that it touches, unless it is a quote. */
function passagesOf(lines: readonly string[]): readonly string[] {
  const [point] = readBlocks(lines.join("\n"));
  const blocks = (point?.children ?? [])
    .flatMap((block) => (block.kind === "container" ? block.children : block))
    .filter((block) => block.kind !== "fence" || !/^(?:lab|figure)\b/.test(block.info));
  const passages: { start: number; end: number }[] = [];
  for (const { kind, start, end } of blocks) {
    const last = passages.at(-1);
    if (last?.end === start && kind !== "quote") last.end = end;
    else passages.push({ start, end });
  }
  return passages.map(({ start, end }) => lines.slice(start, end).join("\n"));
}

function partsOf(point: DiscussionPoint, session: Session, registry: LabRegistry): QuestionParts {
  const { bodyLine } = session;
  const [claim = "", ...blocks] = passagesOf(bodyLines(session).slice(point.line - bodyLine, point.end - bodyLine))
    .map((block) =>
      withoutComments(block)
        .replace(/\[\^[^\]]+\](?!:)/g, "")
        .trim(),
    )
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
    html: /[$`]/.test(claim) ? unlinked(renderInlineMarkdown(claim, context)) : undefined,
    passage: quotation && collapseWhitespace(unescapeMarkdown(quotation.replace(/^>/gm, ""))),
    ...(isFromMember ? { contextHtml: first } : { answerHtml: first }),
    followUpHtml: followUp && unlinked(renderInlineMarkdown(followUp.slice(1, -1), context)),
  };
}
