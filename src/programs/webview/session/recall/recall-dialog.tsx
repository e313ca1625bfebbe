// Asks an earlier guide's predictions again, one at a time, each beside its picture.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { withCurlyQuotes } from "#reading/markdown/escape";
import type { Answer } from "#reading/model/scene";
import type { Recall, RecallQuestion } from "#reading/path/recall";
import { Button, IconButton } from "../../ui/button";
import { announceFailure } from "../../ui/status";
import { PathScene } from "../path-scene";
import type { PathHost } from "../step-props";

interface Props {
  readonly recall: Recall;
  readonly host: PathHost;
  readonly onClose: () => void;
}

export function RecallDialog({ recall: { session, title, questions }, host, onClose }: Props): JSX.Element | null {
  const dialog = useRef<HTMLDialogElement>(null);
  const [at, setAt] = useState(0);
  const [chosen, setChosen] = useState<Answer>();
  useLayoutEffect(() => {
    dialog.current?.showModal();
    dialog.current?.querySelector<HTMLElement>(".recall-words")?.focus();
  }, [at]);
  const question = questions[at];
  if (!question) return null;
  const { prediction, scene, outcome = scene, casts } = question;
  const isLast = at === questions.length - 1;
  const close = (): void => dialog.current?.close();
  const next = (): void => {
    setChosen(undefined);
    setAt(at + 1);
  };
  const choose = (answer: Answer): void => {
    if (chosen) return;
    setChosen(answer);
    announceFailure(host.call("recalled", { session, prediction: prediction.id, choice: answer.choice }));
  };
  return (
    <dialog
      class="recall"
      ref={dialog}
      aria-labelledby="recall-title"
      onClose={onClose}
      // The guide underneath has its own use for Space and the arrow keys.
      onKeyDown={(event) => event.stopPropagation()}
    >
      <h2 id="recall-title" class="path-label">
        {`From ${withCurlyQuotes(title)}${questions.length > 1 ? ` · ${at + 1} of ${questions.length}` : ""}`}
      </h2>
      <IconButton name="Close" keys="Escape" icon="close" press={close} />
      <Question key={at} {...{ prediction, chosen, choose }} />
      <div class="recall-picture">
        <PathScene path={{ casts }} host={host} scene={chosen ? outcome : scene} isAsking={!chosen} />
      </div>
      <footer>
        {chosen && (
          <Button variant="primary" onClick={isLast ? close : next}>
            {isLast ? "Start the session" : "Next question"}
          </Button>
        )}
      </footer>
    </dialog>
  );
}

interface QuestionProps extends Pick<RecallQuestion, "prediction"> {
  readonly chosen: Answer | undefined;
  readonly choose: (answer: Answer) => void;
}

function Question({ prediction: { setup, question, answers }, chosen, choose }: QuestionProps): JSX.Element {
  const verdict = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => chosen && verdict.current?.scrollIntoView({ block: "nearest" }), [chosen]);
  const markOf = (answer: Answer): string =>
    chosen && answer.isRight ? "right" : answer === chosen ? "wrong" : "other";
  const right = answers.find(({ isRight }) => isRight);
  return (
    <div class="recall-words" role="group" aria-labelledby="recall-question" tabIndex={-1}>
      <p id="recall-question" class="path-voice">
        {setup} <strong>{question}</strong>
      </p>
      <div class="answer-choices">
        {answers.map((answer) => (
          <button
            key={answer.choice}
            type="button"
            class={`answer-choice ${markOf(answer)}`}
            aria-disabled={chosen !== undefined}
            onClick={() => choose(answer)}
          >
            {answer.text}
          </button>
        ))}
      </div>
      <div aria-live="polite" ref={verdict}>
        {chosen && (
          <p>
            <b>{chosen.isRight ? "Right." : "Not quite."}</b> {chosen.feedback}
          </p>
        )}
        {chosen && right && chosen !== right && (
          <p>
            <b>{right.text}</b> {right.feedback}
          </p>
        )}
      </div>
    </div>
  );
}
