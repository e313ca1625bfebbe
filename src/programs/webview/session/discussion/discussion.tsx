// The Discussion screen: the reader's questions and the guide's objections, the group's points, and then our own
// questions. The pane follows the row in view.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { formatCount } from "#base/text";
import { CreditNote } from "./credit-note";
import { escapeProse, withCurlyQuotes } from "#reading/markdown/escape";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { renderRelated } from "#reading/page/related";
import { readingLabel } from "#reading/export/notebook";
import { type CheckStep, type DiscussStep, listedTopics, type Path, pointsOf, type Topic } from "#reading/path/path";
import { withStepOpen } from "#reading/path/progress";
import { castsFor } from "#reading/model/scene";
import { announceFailure } from "../../ui/status";
import { ContentsMenu, textSizeMenu, TextTools } from "../../ui/text-tools";
import { useLoaded } from "../../ui/use-loaded";
import { discussionIntroHtml } from "../../guide/hidden-discussion";
import { Borrowed } from "../borrowed";
import { DraftedNotice } from "../drafted-notice";
import { excerptHtml } from "../guide-excerpt";
import { NewQuestion } from "../notes/ask-form";
import { ProposalsStep } from "./proposals-step";
import { composeOnStep } from "../step-note";
import { askKey, rendered, type StepProps } from "../step-props";
import { TextAction } from "../text-action";
import { MyQuestions, Objections } from "./arguments";
import { Check } from "./check";
import { Point } from "./point";
import { checksOf } from "./question-steps";
import { Row } from "./row";
import { ScrollingContext, useFollowedRows } from "./use-followed-rows";
import { useGlance } from "./use-glance";

type Props = StepProps<DiscussStep | CheckStep>;

const checksTitle = "Check yourself";

function titleOf({ topics, meeting }: Path): string {
  if (topics.length === 0) return "Discussion";
  if (topics.some(({ credit }) => credit?.url)) return "What the group discussed";
  return meeting === undefined ? "To discuss" : "What the group will discuss";
}

const keyOf = ({ source, questions }: Topic): string => `${source} ${questions[0]?.id}`;
const isPrivateTopic = ({ questions }: Topic): boolean => questions.every(({ isPrivate }) => isPrivate);

export function Discussion(props: Props): JSX.Element {
  const [id, glance] = useGlance(`${props.step.id} ${props.openQuestion}`, (at) =>
    props.update((before) => withStepOpen(before, at)),
  );
  const step = checksOf(props.path).find((check) => check.id === id) ?? props.step;
  const path = useMemo(
    () => ({ ...props.path, casts: castsFor(props.path, step.reading) }),
    [props.path, step.reading],
  );
  return <Rows {...props} {...{ step, path, glance }} />;
}

function Rows({ glance, ...props }: Props & { readonly glance: (id: string | undefined) => void }): JSX.Element {
  const { path, step, host, update, openQuestion } = props;
  const { value: group } = useLoaded(host.group);
  const [revealed, setRevealed] = useState<readonly string[]>([]);
  const topics = listedTopics(path);
  const points = pointsOf({ topics });
  const checks = checksOf(path);
  const intro = useMemo(() => excerptHtml({ anchor: "", html: discussionIntroHtml() }), [path]);
  const pointOfNote = useMemo(
    () => host.notesView.positionOf(openQuestion ?? "")?.slot.dataset["slotPoint"],
    [openQuestion],
  );
  useLayoutEffect(
    () => void (step.part === "discuss" && openQuestion && pointOfNote && host.notesView.focus(openQuestion)),
    [openQuestion],
  );
  const current =
    step.part === "discuss"
      ? (points.find(({ id }) => id === (pointOfNote ?? props.selectedPoint)) ?? points[0])
      : undefined;
  const isCheck = (id: string): boolean => checks.some((check) => check.id === id);
  const open = (id: string): void => {
    glance(isCheck(id) ? id : undefined);
    if (!isCheck(id)) host.openQuestion(id);
  };
  const select = (id: string): void => {
    host.pane.close();
    open(id);
    if (isCheck(id)) update((before) => withStepOpen(before, id));
  };
  const column = useRef<HTMLDivElement>(null);
  const ids = [...points, ...checks].map(({ id }) => id);
  const isScrolling = useFollowedRows(column, { ids, current: (current ?? step).id, open, pane: host.pane });
  // The link to the group's notes is the same for every topic, so it is shown once.
  const original = path.topics.find(({ credit }) => credit?.url)?.credit;
  const ask = (): void =>
    void host.drafts.put(host.drafts.get("question", askKey()) ?? { type: "question", key: askKey(), text: "" });
  const sections = [
    ...topics.map((topic) => ({ title: topic.title, rows: topic.questions, isPrivate: isPrivateTopic(topic) })),
    ...(checks.length > 0 ? [{ title: checksTitle, rows: checks, isPrivate: false }] : []),
  ];
  const here = sections.find(({ rows }) => rows.some(({ id }) => id === (current ?? step).id));
  const contents = sections.map((section, at) => ({
    title: withCurlyQuotes(section.title),
    small: section.isPrivate ? "Private" : undefined,
    isCurrent: section === here,
    choose: () => {
      select(section.rows[0]?.id ?? "");
      requestAnimationFrame(() => document.querySelectorAll(".discussion-topic")[at]?.scrollIntoView());
    },
  }));
  const { editor } = host;
  return (
    <div class="text-column discussion">
      <header>
        {here && <ContentsMenu here={withCurlyQuotes(here.title)} isPrivate={here.isPrivate} items={contents} />}
        {group?.name !== undefined && !original && <TextAction onClick={ask}>Ask the group</TextAction>}
        <TextTools
          find={editor && (() => announceFailure(editor("run", { command: "findInSession" })))}
          size={textSizeMenu(host.resizeText)}
          writeNote={() => composeOnStep(host.drafts, "note")}
        />
      </header>
      <div class="column-text" ref={column}>
        <MyQuestions {...props} />
        {path.objections.length > 0 && <Objections objections={path.objections} />}
        <h1 class="path-meta">
          {titleOf(path)}
          {points.length > 0 && ` · ${formatCount(points.length, "point")}`}
        </h1>
        {group && <NewQuestion {...props} group={group} />}
        {intro && <div class="path-meta discussion-intro" {...rendered(intro)} />}
        <ScrollingContext.Provider value={isScrolling}>
          {topics.map((topic) => (
            <section key={keyOf(topic)} class="discussion-topic">
              <h2 {...shadingIf(isPrivateTopic(topic))}>
                {withCurlyQuotes(topic.title)}
                {topic.credit && !topic.credit.url && [" ", <CreditNote key="credit" {...topic.credit} />]}
              </h2>
              {topic.isDrafted && <DraftedNotice />}
              <ol>
                {topic.questions.map((question) => (
                  <Point
                    key={question.id}
                    {...props}
                    {...{ topic, question, select }}
                    isCurrent={question === current}
                    reveal={revealed.includes(question.id) ? undefined : () => setRevealed([...revealed, question.id])}
                  />
                ))}
              </ol>
            </section>
          ))}
          {checks.length > 0 && <Checks {...props} select={select} />}
        </ScrollingContext.Provider>
        <footer class="path-meta">
          {original && <CreditNote {...original} />}
          {path.related.length > 0 && <div {...rendered(renderRelated(path.related))} />}
          {(points.length > 0 || path.meeting) && (
            <TextAction onClick={() => host.discuss()}>Lead the meeting</TextAction>
          )}
        </footer>
        <Borrowed selector=".unsaved-notes" />
      </div>
    </div>
  );
}

function Checks({ select, ...props }: Props & { readonly select: (id: string) => void }): JSX.Element {
  const { path, step, progress } = props;
  return (
    <section class="discussion-topic">
      <h2>{checksTitle}</h2>
      {checksOf(path).some(({ isDrafted }) => isDrafted) && <DraftedNotice />}
      <p class="path-meta">
        {path.topics.some(({ credit }) => credit?.url) && "These questions are ours, not the group’s. "}
        Nobody marks your answers.
      </p>
      <ol>
        {checksOf(path).map((check, at) => (
          <Row
            key={check.id}
            kind="question"
            number={at + 1}
            html={questionHtml(check, path)}
            isPrivate={check.isPrivate}
            isCurrent={check.id === step.id}
            isDone={progress.done.includes(check.id)}
            select={() => select(check.id)}
          >
            {check.id === step.id &&
              (check.proposals ? (
                <ProposalsStep key={JSON.stringify(check)} {...props} step={check} proposals={check.proposals} />
              ) : (
                <Check {...props} step={check} />
              ))}
          </Row>
        ))}
      </ol>
    </section>
  );
}

/** The standard questions are the same for every paper, so they name theirs if there are several. */
function questionHtml({ standard, reading, askHtml, proposals }: CheckStep, path: Path): string {
  if (proposals) return `<b>Judge a change to the protocol.</b> ${askHtml}`;
  const paper = standard && readingLabel(path, reading);
  return paper ? `${escapeProse(paper)}: ${askHtml}` : askHtml;
}
