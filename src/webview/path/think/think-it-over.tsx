// "Think it over": the checks, and the group's questions. One question is open at a time.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { plural, spellNumber, upperFirst } from "../../../base/text";
import type { CheckStep, DiscussStep } from "../../../reading/path/path";
import { unfinishedSteps, withStepOpen } from "../../../reading/path/progress";
import { discussStep } from "../../../reading/path/steps";
import { Icon } from "../../../views/icon";
import { useSize } from "../../ui/use-size";
import { Glossary } from "../glossary";
import type { StepProps } from "../step-props";
import { TextAction } from "../text-action";
import { breakpoints } from "../../ui/breakpoints";
import { Checks } from "./checks";
import { Discussion } from "./discussion";
import { CheckExhibit, PointExhibit } from "./exhibit";

const counted = (count: number, noun: string): string => `${upperFirst(spellNumber(count))} ${plural(count, noun)}`;

export function ThinkItOver(props: StepProps<CheckStep | DiscussStep>): JSX.Element {
  const { path, step, progress, update, openQuestion } = props;
  const [root, { width }] = useSize<HTMLDivElement>({ width: innerWidth, height: 0 });
  const checks = path.steps.filter((each) => each.part === "check");
  const questions = path.topics.flatMap((topic) => topic.questions);
  const question = questions.find(({ id }) => id === openQuestion) ?? questions[0];
  const [answered, setAnswered] = useState<string>();
  const exhibit =
    step.part === "check" ? (
      <CheckExhibit {...props} step={step} />
    ) : (
      question && <PointExhibit {...props} question={question} isAnswered={answered === question.id} />
    );
  const isWide = width >= breakpoints.column;
  const unfinished = unfinishedSteps(checks, progress);
  const goTo = (id: string | undefined): void => update((before) => withStepOpen(before, id));
  const isRecord = path.topics.some(({ credit }) => credit?.url);
  const pastTitle = isRecord ? "What the group discussed" : "To discuss";
  const discussionTitle = path.meeting === undefined ? pastTitle : "The group will discuss";
  return (
    <div class="think" ref={root}>
      <section class="think-sheet" key={step.part}>
        <header class="flex-row spread">
          <h1>Think it over</h1>
          {step.part === "discuss" && checks.length > 0 && (
            <p class="flex-row path-meta">
              {unfinished.length === 0 && <Icon name="tick" />}
              {unfinished.length === 0
                ? `${counted(checks.length, "question")} done`
                : `${counted(unfinished.length, "question")} to do`}
              <TextAction aria-label="Show the questions" onClick={() => goTo((unfinished[0] ?? checks[0])?.id)}>
                Show
              </TextAction>
            </p>
          )}
        </header>
        {step.part === "check" ? (
          <>
            <div class="think-heading">
              <h2>{counted(checks.length, "question")}</h2>
              <p class="path-meta">Nobody marks these. Your answers go into your brief.</p>
            </div>
            <Checks {...props} step={step} exhibit={!isWide && exhibit} />
            {question && (
              <div class="think-heading later">
                <h2>{discussionTitle}</h2>
                <p class="path-meta">
                  {path.topics.length > 2
                    ? counted(path.topics.length, "topic")
                    : counted(questions.length, "question")}
                </p>
                <TextAction aria-label="Show the discussion" onClick={() => goTo(discussStep.id)}>
                  Show
                </TextAction>
              </div>
            )}
          </>
        ) : (
          <>
            <div class="think-heading">
              <h2>{discussionTitle}</h2>
              <p class="path-meta">
                {`Open two or three that interest you. The rest can wait${path.meeting === undefined ? "" : " for the meeting"}.`}
              </p>
            </div>
            <Discussion
              {...props}
              open={question}
              exhibit={!isWide && exhibit}
              setAnswered={(isAnswered) => setAnswered(isAnswered ? question?.id : undefined)}
            />
          </>
        )}
        <Glossary words={path.words} isOpen={false} />
      </section>
      {isWide && (
        <section class="think-side" aria-label="Beside this question" tabIndex={0}>
          {exhibit}
        </section>
      )}
    </div>
  );
}
