// One question of "Think it over". The reader answers it unaided, and only then sees the guide's answer.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { shadingIf } from "../../../reading/markdown/shading-plugin";
import { readingLabel } from "../../../reading/path/brief";
import type { CheckStep } from "../../../reading/path/path";
import { withStepDone, withStepOpen } from "../../../reading/path/progress";
import { splitQuestion } from "../../../reading/path/split-question";
import { Split } from "../../ui/split";
import { excerptHtml, plainText } from "../guide-excerpt";
import { focusForward, rendered, type StepProps, useForward } from "../step-props";
import { TextAction } from "../text-action";
import { useAnswer } from "../use-answer";
import { AnswerCard } from "./answer-card";
import { CheckStage } from "./check-stage";
import { questionNumber, skipping } from "./question-steps";

/** A question with more characters than this is set smaller. */
const LONG_QUESTION = 70;

export function Check(props: StepProps<CheckStep>): JSX.Element {
  const { path, step, progress, update, setForward } = props;
  const state = useAnswer(props, step.ask);
  const text = useRef<HTMLDivElement>(null);
  const isDone = progress.done.includes(step.id);
  const isHidden = !isDone && step.answerHtml !== undefined;
  const isEmpty = state.answer.text.trim() === "";
  useForward(setForward, !isDone && isEmpty ? skipping(props) : undefined);
  useLayoutEffect(() => {
    // On a touch screen, the keyboard would cover the question.
    const target = text.current?.querySelector<HTMLElement>(
      matchMedia("(pointer: coarse)").matches ? "h1" : "textarea",
    );
    if (document.hasFocus()) target?.focus({ preventScroll: true });
  }, []);
  const reveal = (): void => {
    void state.track(state.answer.save());
    update((before) => withStepDone(withStepOpen(before, step.id), step.id));
    focusForward();
  };
  const { situation, question } = splitQuestion(step.askHtml);
  // The standard questions are the same for every paper, so they name theirs if there are several.
  const paper = step.standard && readingLabel(path, step.reading);
  const shading = shadingIf(step.isPrivate === true);
  return (
    <Split class="think" textRef={text} stage={(step.evidence ?? step.standard) && <CheckStage {...props} />}>
      <p class="eyebrow">{[questionNumber(props), paper].filter(Boolean).join(" · ")}</p>
      {situation && <p id="think-situation" {...shading} {...rendered(situation)} />}
      <h1
        id="think-question"
        class={plainText(question).length > LONG_QUESTION ? "is-long" : undefined}
        tabIndex={-1}
        {...shading}
        {...rendered(question)}
      />
      <AnswerCard
        state={state}
        label="My answer"
        placeholder="Your answer. A line is enough…"
        question={situation ? "think-situation think-question" : "think-question"}
        reveal={isHidden ? reveal : undefined}
      />
      {!isDone && <p class="path-meta">Nobody marks this. It goes into your brief.</p>}
      <div aria-live="polite" {...(isDone && shading)}>
        {isDone && step.answerHtml && <GuideAnswer html={step.answerHtml} more={step.more} />}
      </div>
    </Split>
  );
}

function GuideAnswer({ html, more }: Pick<CheckStep, "more"> & { readonly html: string }): JSX.Element {
  const answer = useRef<HTMLDivElement>(null);
  const [showsMore, setShowsMore] = useState(false);
  const moreHtml = useMemo(() => more && excerptHtml(more), [more]);
  useLayoutEffect(() => answer.current?.scrollIntoView({ block: "nearest" }), []);
  return (
    <div class="think-answer" ref={answer}>
      <p class="eyebrow">The guide’s answer</p>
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
