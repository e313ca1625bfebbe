// Builds the agenda that a session's page carries as data, with each question's quotation, answer and follow-up.
import { mayPublish } from "../publishing/audience";
import { uniqueBy } from "#base/maps";
import { collapseWhitespace } from "#base/text";
import { unescapeMarkdown } from "../markdown/text-as-markdown";
import { readBlocks } from "../markdown/block-model";
import { readInlines, readLinks, withLabelsOnly } from "../markdown/inline-model";
import { opensInvitation } from "../render/invitations-plugin";
import { parseMarkdown, renderInlineMarkdown, renderMarkdown } from "../render/markdown";
import { replaceSpans } from "../markdown/spans";
import { findLocationMentions } from "../papers/references/location";
import { canonicalFloatName } from "../papers/references/reference";
import { draftedFlag } from "../model/drafted";
import { outlineOf } from "../path/outline";
import { hasGuide } from "../path/path";
import { lendersTo } from "../session/guide-folder";
import { readingNoun } from "../session/reading-noun";
import { mainReadings } from "../path/steps";
import { withoutComments } from "../publishing/comments";
import { type Public, type PublicSeason } from "../publishing/privacy";
import { formatMeetingDay } from "../schedule/meeting-day";
import { guideAuthor, isFromMember, pointIdPrefix } from "../model/point-header";
import type { DiscussionPoint, LabRegistry, Reading, Session } from "../model/session";
import {
  type Agenda,
  type AgendaGuide,
  type AgendaQuestion,
  agendaQuestions,
  bodyLines,
  membersOf,
  type QuestionParts,
  unlinked,
} from "./agenda";
import { leftOverFrom } from "./left-over";
import { minutedQuestions, readMinutes } from "../minutes/minutes";
import { meetingAfter, meetingsByStart, startOf } from "./next-meeting";
import { questionKey } from "../model/question-key";
import { isArticle, isText } from "../model/reading-kind";
import { titleWithBook } from "../session/season-book";
import { unfenceCode } from "../markdown/code-quotation";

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
  const papers = [...session.readings.filter(({ id }) => id === session.paper), ...mainReadings(session)];
  const sectionLabs = outlineOf(session).readings.flatMap(({ steps }) => steps.flatMap(({ lab }) => lab?.lab ?? []));
  return {
    id: session.id,
    title: titleWithBook(session.title, papers),
    group: session.meeting ? season.group || season.title : "",
    day: (session.meeting && formatMeetingDay(season, session, locale, "long")) ?? "",
    meeting: session.meeting,
    lengthMinutes: session.minutes ?? season.minutes ?? defaultLengthMinutes,
    questions,
    minutes: readMinutes(body, [...questions, ...minuted]),
    minuted,
    papers: uniqueBy(papers, ({ id }) => id).flatMap((reading) => {
      const { id, title, kind, link, note: own } = reading;
      const note = borrowed.find((guide) => guide.reading === id)?.listed?.note ?? own;
      return isText(kind)
        ? { id, title, link, isArticle: isArticle(kind), note, guide: guideOf(session, reading, registry) }
        : [];
    }),
    noun: readingNoun(papers[0]?.kind, papers[0]?.title),
    simulation: simulationOf(session, registry),
    labs: labs.flatMap((id) => {
      const title = registry.lab(id)?.title;
      return title === undefined ? [] : [{ id, title }];
    }),
    charts: [...new Set([...labs, ...sectionLabs, ...questions.flatMap(({ run }) => run?.target.lab ?? [])])].filter(
      (id) => registry.lab(id)?.kind === "study",
    ),
    next: meetingAfter(season, startOf(session), locale),
    leftOver: leftOverBefore(season, session),
    members: membersOf(season),
    site: season.site,
    publishesMinutes: mayPublish(season, "minutes"),
    logo: season.logo,
    ...(isEditable && { file: { slides, recording, pointPrefix: pointIdPrefix(session) } }),
  };
}

function simulationOf(session: Session, registry: LabRegistry): Agenda["simulation"] {
  const { relatedIdea, listsLabs, labs, picture } = session;
  const target = picture ?? (listsLabs && labs[0] !== undefined ? { lab: labs[0] } : undefined);
  const title = relatedIdea ?? (target && registry.lab(target.lab)?.title);
  if (!target || title === undefined || hasGuide(outlineOf(session))) return undefined;
  return { title, isRelated: relatedIdea !== undefined, run: { target } };
}

function leftOverBefore({ sessions }: PublicSeason, session: Session): Agenda["leftOver"] {
  const time = startOf(session);
  const previous = meetingsByStart(sessions).findLast(({ start }) => start < time)?.session;
  const leftOver = previous && leftOverFrom(previous);
  return leftOver && { ...leftOver, title: previous.short ?? previous.title };
}

/** A figure counts double in a section that the guide says to read closely. */
const planWeights = { skip: 0, skim: 1, read: 2 };

const figuresIn = (text: string): readonly string[] =>
  findLocationMentions(text).flatMap(({ place }) => canonicalFloatName(place) ?? []);

/** Returns undefined unless the session, or a guide that it borrows, has scenes or a plan for the paper. */
function guideOf(session: Session, reading: Reading, registry: LabRegistry): AgendaGuide | undefined {
  const sources = [{ session, listed: reading }, ...lendersTo(session, reading.id)];
  const { scenes, readings } = outlineOf(session);
  const candidates = scenes.filter(
    ({ cue, prediction, reading: id = reading.id }) => id === reading.id && cue.kind !== "turn" && !prediction,
  );
  // An epilogue may follow the summary.
  const scene = candidates.find(({ isSummary }) => isSummary) ?? candidates.at(-1);
  const hasArticle = readings.some(({ id, article }) => id === reading.id && article);
  if (!hasArticle && !sources.some(({ listed }) => listed?.plan)) return undefined;
  const cited = sources.flatMap(({ session: source, listed }) => [
    ...(listed?.plan ?? []).flatMap(({ depth, text = "" }) => figuresIn(`${text} `.repeat(planWeights[depth]))),
    ...source.paperMentions.flatMap((each) => (each.reading === listed?.id ? figuresIn(each.place) : [])),
  ]);
  const countOf = (name: string): number => cited.filter((each) => each === name).length;
  const points = sources.map(({ session: source, listed }) => listed?.recap ?? source.recap).find(Boolean) ?? [];
  const pointsHtml = points.map((point) => unlinked(renderInlineMarkdown(withoutLinks(point), contextOf(registry))));
  const author = sources.find(({ session: source, listed }) => listed?.recap ?? source.recap)?.session ?? session;
  return {
    design: scene && hasArticle ? { scene: { ...scene, switches: [] }, pointsHtml, ...draftedFlag(author) } : undefined,
    figures: [...new Set(cited)].toSorted((one, other) => countOf(other) - countOf(one)),
    sectionRuns: (readings.find(({ id }) => id === reading.id)?.steps ?? []).flatMap(({ number, lab }) =>
      number !== undefined && lab?.scenario !== undefined ? { place: `§${number}`, target: lab } : [],
    ),
  };
}

const contextOf = (registry: LabRegistry) => ({ groups: [], registry, home: () => undefined });

/** Links into the season cannot be resolved here, and would be marked as broken. */
const withoutLinks = (markdown: string): string =>
  withLabelsOnly(
    markdown,
    readLinks(markdown).filter(({ href }) => /^(?!https?:)[a-z]+:/.test(href)),
  );

const withoutFootnotes = (markdown: string): string =>
  replaceSpans(markdown, readInlines(markdown), ({ kind }) => (kind === "footnote" ? "" : undefined));

/** A question that was adopted from a guide keeps that guide's answer and run. */
function withParts(question: AgendaQuestion, session: Session, registry: LabRegistry): AgendaQuestion {
  const guides = question.by === guideAuthor ? (session.borrowed ?? []).map((guide) => guide.session) : [];
  for (const source of [...guides, session]) {
    const point = source.points.find(({ id, text }) =>
      source === session ? id === question.id : questionKey(text) === questionKey(question.text),
    );
    if (!point) continue;
    const draft = isFromMember(question) ? {} : draftedFlag(source);
    return {
      ...question,
      ...draft,
      run: question.run ?? point.run,
      ...partsOf(point, source, registry),
    };
  }
  return question;
}

/** Side notes and images. */
const omittedBlock = /^(?:\[\^[^\]]+\]:|!\[)/;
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
  const context = contextOf(registry);
  const isInvitation = (block: string): boolean => opensInvitation(parseMarkdown(block, context).tokens[0]);
  const written = passagesOf(bodyLines(session).slice(point.line - bodyLine, point.end - bodyLine));
  const [claim = "", ...blocks] = written
    .map((block) => withoutFootnotes(withoutComments(block)).trim())
    .filter((block) => block !== "" && !omittedBlock.test(block) && !isInvitation(block))
    .map(withoutLinks);
  const isAsked = isFromMember(point);
  const quotation = blocks[0]?.startsWith(">") ? blocks.shift() : undefined;
  // Code keeps whatever looks like a link, a footnote or an escape.
  const verbatim = withoutComments(written[1] ?? "")
    .trim()
    .replace(/^> ?/gm, "");
  const followUp = isAsked ? undefined : blocks.find((block, at) => at > 0 && wholeItalic.test(block));
  const first = blocks[0] && unlinked(renderMarkdown(blocks[0], context));
  return {
    html: /[$`]/.test(claim) ? unlinked(renderInlineMarkdown(claim, context)) : undefined,
    passage:
      quotation &&
      (unfenceCode(verbatim) ? verbatim : collapseWhitespace(unescapeMarkdown(quotation.replace(/^>/gm, "")))),
    ...(isAsked ? { contextHtml: first } : { answerHtml: first }),
    figure: isAsked ? undefined : figuresIn(blocks.join(" "))[0],
    followUpHtml: followUp && unlinked(renderInlineMarkdown(followUp.slice(1, -1), context)),
  };
}
