// One question of "Check yourself". The reader answers it unaided, and only then sees our answer.
import type { JSX } from "preact";
import { useContext, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { shadingIf } from "#reading/markdown/shading-plugin";
import type { CheckStep } from "#reading/path/path";
import { withStepDone, withStepOpen } from "#reading/path/progress";
import { Beside } from "../../pane/beside";
import { excerptHtml } from "../guide-excerpt";
import { focusForward, rendered, type StepProps, useForward } from "../step-props";
import { TextAction } from "../text-action";
import { useAnswer } from "../use-answer";
import { AnswerCard } from "./answer-card";
import { CheckStage } from "./check-stage";
import { checksOf, passageOf, skipping } from "./question-steps";
import { rowTextId } from "./row";
import { ScrollingContext } from "./use-followed-rows";

export function Check(props: StepProps<CheckStep>): JSX.Element {
  const { path, step, progress, update, setForward } = props;
  const state = useAnswer(props, step.ask);
  const text = useRef<HTMLDivElement>(null);
  const isDone = progress.done.includes(step.id);
  const isHidden = !isDone && step.answerHtml !== undefined;
  const isEmpty = state.answer.text.trim() === "";
  useForward(setForward, !isDone && isEmpty ? skipping(props) : undefined);
  const isScrolling = useContext(ScrollingContext);
  useLayoutEffect(() => {
    if (isScrolling.current) return;
    // On a touch screen, the keyboard would cover the question.
    if (document.hasFocus() && !matchMedia("(pointer: coarse)").matches)
      text.current?.querySelector("textarea")?.focus({ preventScroll: true });
  }, []);
  const reveal = (): void => {
    void state.track(state.answer.save());
    update((before) => withStepDone(withStepOpen(before, step.id), step.id));
    focusForward();
  };
  return (
    <>
      <div class="discussion-own" ref={text}>
        <AnswerCard
          state={state}
          label="My answer"
          placeholder="Your answer. A line is enough…"
          question={rowTextId("question", checksOf(path).indexOf(step) + 1)}
          reveal={isHidden ? reveal : undefined}
        />
        <div aria-live="polite" {...shadingIf(isDone && step.isPrivate)}>
          {isDone && step.answerHtml && <GuideAnswer html={step.answerHtml} more={step.more} />}
        </div>
      </div>
      <Beside pane={props.host.pane} passage={passageOf(step)}>
        <CheckStage {...props} />
      </Beside>
    </>
  );
}

function GuideAnswer({ html, more }: Pick<CheckStep, "more"> & { readonly html: string }): JSX.Element {
  const answer = useRef<HTMLDivElement>(null);
  const [showsMore, setShowsMore] = useState(false);
  const moreHtml = useMemo(() => more && excerptHtml(more), [more]);
  const isScrolling = useContext(ScrollingContext);
  useLayoutEffect(() => void (isScrolling.current || answer.current?.scrollIntoView({ block: "nearest" })), []);
  return (
    <div class="discussion-answer" ref={answer}>
      <p class="eyebrow">Our answer</p>
      <p {...rendered(html)} />
      {moreHtml && (
        <TextAction aria-expanded={showsMore} onClick={() => setShowsMore(!showsMore)}>
          More in the guide
        </TextAction>
      )}
      {showsMore && moreHtml && <div class="note-body guide-quote" {...rendered(moreHtml)} />}
    </div>
  );
}
