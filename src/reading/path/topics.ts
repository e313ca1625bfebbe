// Arranges the questions that a group will discuss: its members' first, then the session's, then those of its guides.
import { questionKey } from "../model/question-key";
import { guideAuthor, isFromMember } from "../model/point-header";
import type { BorrowedGuide, DiscussionPoint, Session } from "../model/session";
import { draftedFlag } from "../model/drafted";
import { lentGuide } from "./guide";
import { type GroupQuestion, membersTopic, type Topic } from "./path";

type Excerpt = (anchor: string, source: BorrowedGuide) => string | undefined;

export function topicsOf(session: Session, excerpt: Excerpt): readonly Topic[] {
  const { groups, points, borrowed = [] } = session;
  const lent = borrowed.flatMap((source) => lentTopics(source).map((topic) => ({ topic, source })));
  // Answers are rendered on demand, because the first one parses its whole guide.
  const answers = new Map(
    lent.flatMap(({ topic, source }) =>
      topic.questions.map(({ id, text, run, figure }) => [
        questionKey(text),
        () => ({ html: excerpt(id, source), run, figure }),
      ]),
    ),
  );
  const asked = new Set(points.map(({ text }) => questionKey(text)));
  // A question that was adopted from a guide keeps that guide's answer.
  const toQuestion = ({ id, text, by, run, figure }: DiscussionPoint): GroupQuestion =>
    by === guideAuthor
      ? { id, text, run, figure, ...answers.get(questionKey(text))?.() }
      : { id, text, by, run, figure };
  const topics: readonly Topic[] = [
    { ...membersTopic, questions: points.filter(isFromMember).map(toQuestion) },
    ...groups.map(({ id, title, reading, credit }): Topic => {
      const questions = points.filter((point) => point.group === id && !isFromMember(point)).map(toQuestion);
      return { title, source: "session", credit, reading, questions, ...draftedFlag(session) };
    }),
    ...lent.map(({ topic, source }) => ({
      ...topic,
      title: points.length > 0 ? `From the guide: ${topic.title}` : topic.title,
      questions: topic.questions
        .filter(({ text }) => !asked.has(questionKey(text)))
        .map(({ id, text, run, figure }) => ({ id, text, run, figure, html: excerpt(id, source) })),
    })),
  ];
  return topics.filter(({ questions }) => questions.length > 0);
}

function lentTopics(source: BorrowedGuide): readonly Topic[] {
  const lentGroups = new Set(lentGuide(source)?.questions.map(({ group }) => group));
  const { groups, points } = source.session;
  return groups
    .filter(({ id }) => lentGroups.has(id))
    .map((group): Topic => ({
      title: group.title,
      source: "guide",
      ...draftedFlag(source.session),
      reading: source.reading,
      questions: points.filter((point) => point.group === group.id),
    }));
}
