// One of the group's points, with the reader's notes below it and, while it is selected, our view in the pane.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { upperFirst } from "#base/text";
import { escapeProse, withCurlyQuotes } from "#reading/markdown/escape";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { viewKey, viewNoteOf, viewSubject } from "#reading/path/answer-notes";
import { type GroupQuestion, listedTopics, type PathStep, pointsOf, type Topic } from "#reading/path/path";
import { isFromMember, isSharedQuestionId } from "#reading/model/point-header";
import { type Scene, sceneOfFigure, sceneOfRun } from "#reading/model/scene";
import { Beside } from "../../pane/beside";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import { Borrowed } from "../borrowed";
import { answerTo, removeGuideControls, sourcesOf, trimToAnswer } from "../guide-excerpt";
import { PathScene } from "../path-scene";
import { focusForward, rendered, type StepProps, useForward } from "../step-props";
import { TextAction } from "../text-action";
import { useAnswer } from "../use-answer";
import { AnswerCard, Flag } from "./answer-card";
import { Row, rowTextId } from "./row";
import { useGuideText } from "./use-guide-text";

interface PointProps extends StepProps<PathStep> {
  readonly topic: Topic;
  readonly question: GroupQuestion;
  readonly isCurrent: boolean;
  readonly select: (id: string) => void;
  /** Set until the reader has asked for our view, which matters only if the point's run waits for that. */
  readonly reveal: (() => void) | undefined;
}

export function Point(props: PointProps): JSX.Element {
  const { path, topic, question, isCurrent, select } = props;
  const number = pointsOf(path).indexOf(question) + 1;
  // A borrowed point or a shared question is not in the session's text, so a note can answer it but not be attached.
  const isBorrowed = topic.source === "guide" || isSharedQuestionId(question.id);
  const state = useAnswer(props, viewSubject(question), {
    step: viewKey(question),
    point: isBorrowed ? undefined : question.id,
    linkedNote: viewNoteOf(props.host.notes.state.notes, question)?.id,
  });
  const own = useRef<HTMLDivElement>(null);
  const [isWriting, setWriting] = useState(false);
  useLayoutEffect(() => void (isWriting && own.current?.querySelector("textarea")?.focus()), [isWriting]);
  // The card has to stay while the reader clears it.
  const hadText = useRef(false);
  hadText.current ||= state.answer.text !== "";
  const hasCard = isWriting || hadText.current;
  return (
    <Row
      kind="point"
      {...{ number, isCurrent }}
      html={escapeProse(question.text)}
      point={idInText(question)}
      isPrivate={question.isPrivate}
      select={() => select(question.id)}
    >
      <div class="discussion-own" ref={own} {...shadingIf(question.isPrivate)}>
        {question.by && <p class="path-meta">{`Asked by ${question.by}`}</p>}
        {hasCard && (
          <AnswerCard state={state} label="My view" placeholder="Your view…" question={rowTextId("point", number)} />
        )}
        {!isBorrowed && <Borrowed selector={`[data-slot-point="${CSS.escape(question.id)}"]`} />}
        {isBorrowed && isCurrent && !hasCard && (
          <TextAction data-opens-card onClick={() => setWriting(true)}>
            Add note
          </TextAction>
        )}
        {!hasCard && (isCurrent || state.answer.note) && <Flag state={state} />}
        {!hasCard && <Alert kind="banner" text={state.error} />}
      </div>
      {isCurrent && <OurView {...props} number={number} />}
    </Row>
  );
}

function OurView({
  number,
  topic,
  question,
  reveal,
  ...props
}: PointProps & { readonly number: number }): JSX.Element | null {
  const { path, host } = props;
  const { id, run, figure, isPrivate = false } = question;
  const listed = pointsOf({ topics: listedTopics(path) });
  const next = listed[listed.indexOf(question) + 1];
  useForward(props.setForward, next && { label: "Next point", scrolls: true, act: () => host.openQuestion(next.id) });
  const { html, invitation, tryHtml } = useMemo(() => answerTo(question), [question]);
  const sources = useMemo(() => sourcesOf(question), [question]);
  const isAsking = run?.waits === true && reveal !== undefined;
  const scene = useMemo((): Scene | undefined => {
    if (figure) return { ...sceneOfFigure(figure), id, isPrivate };
    const headline = isAsking ? "The situation" : (invitation ?? (run?.waits ? "What happens next?" : path.title));
    return run && { ...sceneOfRun(run, upperFirst(headline)), id, reading: topic.reading, isPrivate };
  }, [question, isAsking]);
  const show = (): void => {
    reveal?.();
    focusForward();
  };
  // What follows a member's question is its context, rather than an answer.
  const title = !isFromMember(question) && html !== "" ? `Our view on point ${number}` : `Point ${number}`;
  const words = isAsking ? (
    <Button onClick={show}>Show our view</Button>
  ) : html === "" ? (
    <p class="path-meta">This one is open for the group to discuss.</p>
  ) : (
    <div {...shadingIf(isPrivate)}>
      <ViewText question={question} html={html} />
      {sources.length > 0 && (
        <details key={id} class="path-meta discussion-sources" open={!scene}>
          <summary>Sources</summary>
          {sources.map((source) => (
            <p {...rendered(source)} />
          ))}
        </details>
      )}
    </div>
  );
  return (
    <Beside
      pane={host.pane}
      passage={{ id, name: `point ${number}`, title }}
      heading={title}
      action={!isAsking && <span {...rendered(tryHtml)} />}
      words={
        <div aria-live="polite" class={scene ? undefined : "discussion-page"}>
          {!scene && (
            <p class="discussion-asked" data-text={withCurlyQuotes(question.text)} {...shadingIf(isPrivate)} />
          )}
          {words}
        </div>
      }
    >
      {scene && <PathScene {...props} {...{ scene, isAsking }} tellsEnding={!isAsking} />}
    </Beside>
  );
}

/** A point that brings its own HTML is not in the session's text. */
const idInText = ({ id, html }: GroupQuestion): string | undefined => (html === undefined ? id : undefined);

function ViewText({ question, html }: { readonly question: GroupQuestion; readonly html: string }): JSX.Element {
  const text = useRef<HTMLDivElement>(null);
  const point = idInText(question);
  useGuideText(text, point && `.point#${CSS.escape(point)}`, (copy) => {
    removeGuideControls(copy);
    trimToAnswer(copy, question);
  });
  return <div class="note-body path-voice discussion-view" ref={text} data-text-of={point} {...rendered(html)} />;
}
