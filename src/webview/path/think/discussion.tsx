// The group's questions. Each unfolds with a box for the reader's view, and then the guide's answer.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { CreditNote } from "../../../overview/credit-note";
import { escapeProse } from "../../../reading/markdown/escape";
import { viewKey, viewNoteOf } from "../../../reading/path/answer-notes";
import type { GroupQuestion, PathStep, Topic } from "../../../reading/path/path";
import { isRemark } from "../../../reading/path/topics";
import { useStore } from "../../platform/store";
import { useLoaded } from "../../ui/use-loaded";
import { NewQuestion } from "../brief/ask-form";
import { answerTo } from "../guide-excerpt";
import { rendered, type StepProps } from "../step-props";
import { TextAction } from "../text-action";
import { useAnswer } from "../use-answer";
import { QuestionCard, QuestionRow, RemarkCard } from "./question-card";

interface Props extends StepProps<PathStep> {
  readonly open: GroupQuestion | undefined;
  readonly exhibit: ComponentChildren;
  /** Reports whether the open question's answer is on screen. One that has no answer counts as answered. */
  readonly setAnswered: (isAnswered: boolean) => void;
}

/** An agenda of up to this many questions is listed in full. */
const SHORT_AGENDA_MAX = 6;

export function Discussion(props: Props): JSX.Element {
  const { path, host } = props;
  const { value: group } = useLoaded(host.group);
  const isLong = path.topics.flatMap(({ questions }) => questions).length > SHORT_AGENDA_MAX;
  const hasLead = path.topics.some(({ isLead }) => isLead);
  // The link to the group's notes is the same for every topic, so it is shown once.
  const original = path.topics.find(({ credit }) => credit?.url)?.credit;
  return (
    <div>
      {original && (
        <p class="think-credit">
          <CreditNote {...original} />
        </p>
      )}
      {path.topics.map((topic) => (
        <TopicList
          key={`${topic.source} ${topic.questions[0]?.id}`}
          {...props}
          topic={topic}
          listed={!isLong || topic.isLead || topic.source === "members" ? Infinity : hasLead ? 0 : 1}
        />
      ))}
      {group && <NewQuestion {...props} group={group} isOffered={group.name !== undefined} />}
    </div>
  );
}

/** `listed` is the number of questions that are shown before the rest are asked for. */
function TopicList({
  topic,
  listed,
  ...props
}: Props & { readonly topic: Topic; readonly listed: number }): JSX.Element {
  const { open, host } = props;
  const { notes } = useStore(host.notes);
  const [isUnfolded, setUnfolded] = useState(false);
  const hasView = (question: GroupQuestion): boolean =>
    (viewNoteOf(notes, question) ?? host.drafts.get("answer", viewKey(question))) !== undefined;
  const folded = topic.questions.filter((each, at) => at >= listed && each !== open && !hasView(each));
  return (
    <section class="think-topic">
      <div class="flex-row spread">
        <h3 class="path-label">
          {topic.title}
          {topic.credit && !topic.credit.url && [" ", <CreditNote key="credit" {...topic.credit} />]}
        </h3>
        {folded.length > 0 && (
          <TextAction aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
            {isUnfolded ? "Show fewer" : listed === 0 ? `Show ${folded.length}` : `${folded.length} more`}
            <span class="visually-hidden">{` in ${topic.title}`}</span>
          </TextAction>
        )}
      </div>
      <ul>
        {topic.questions
          .filter((question) => isUnfolded || !folded.includes(question))
          .map((question) => (
            <li key={question.id}>
              {question === open ? (
                <OpenPoint {...props} question={question} isOwn={topic.source !== "guide"} />
              ) : (
                <QuestionRow
                  html={escapeProse(question.text)}
                  status={hasView(question) ? "answered" : "new"}
                  open={() => host.openQuestion(question.id)}
                />
              )}
            </li>
          ))}
      </ul>
    </section>
  );
}

function OpenPoint({
  question,
  isOwn,
  ...props
}: Props & { readonly question: GroupQuestion; readonly isOwn: boolean }): JSX.Element {
  const state = useAnswer(props, question.text, {
    step: viewKey(question),
    point: isOwn ? question.id : undefined,
    linkedNote: viewNoteOf(props.host.notes.state.notes, question)?.id,
  });
  const { shortHtml, moreHtml } = useMemo(() => answerTo(question), [question]);
  const [isAsked, setAsked] = useState(false);
  const { note, text, isDraft } = state.answer;
  const html = escapeProse(question.text);
  // A view that the reader wrote on a remark earlier stays theirs to edit.
  const [hasView] = useState(note !== undefined || text !== "");
  const isComment = isRemark(question) && !hasView;
  const isAnswered = isAsked || isComment || shortHtml === "" || (text.trim() !== "" && !isDraft);
  useLayoutEffect(() => props.setAnswered(isAnswered), [isAnswered]);
  const below = question.run && (isAnswered || question.run.waits) && props.exhibit;
  if (isComment) return <RemarkCard {...{ html, shortHtml, moreHtml, below }} />;
  const context = (
    <>
      {question.by && <p class="path-meta">{`Asked by ${question.by}`}</p>}
      {!shortHtml && moreHtml && <div class="note-body path-passage" {...rendered(moreHtml)} />}
    </>
  );
  return (
    <QuestionCard
      kind="view"
      html={html}
      state={state}
      guideHtml={isAnswered ? shortHtml : undefined}
      meanwhile={shortHtml && <TextAction onClick={() => setAsked(true)}>Show the guide’s answer</TextAction>}
      moreHtml={moreHtml}
      above={context}
      below={below}
    />
  );
}
