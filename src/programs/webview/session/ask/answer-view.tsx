// A question, its follow-ups and their answers, above the run that they are about. A session's pane and a simulation's
// tab both show it.
import type { ComponentChildren, JSX, RefObject } from "preact";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { type AnswerChange, type AnswerProgress, continued } from "#reading/ask/answer-task";
import { isBusy } from "#reading/ask/conversation";
import { isOrder } from "#reading/ask/directing";
import { readReply, type Reply } from "#reading/ask/reply";
import { replySource } from "#reading/ask/reply-source";
import { readSavedReply } from "#reading/ask/saved-reply";
import { type CitedSteps, stepsCitedIn } from "#reading/ask/step-citations";
import { findTurn } from "#reading/ask/turn-mark";
import { blankQuestion, isAnswered, literalText, splitRun, turnsIn } from "#reading/model/asked-question";
import { Icon } from "#simulator/views/icon.tsx";
import { PaneHeader } from "../../pane/pane-header";
import { useStore } from "../../platform/store";
import type { ClipPlayback } from "../../player/clip/clip-playback";
import { Button, IconButton } from "../../ui/button";
import { MenuButton } from "../../ui/menu";
import { copyText } from "../../ui/status";
import { AnswerRun, type RunPort } from "./answer-run";
import { AnswerText, type PaperLinks } from "./answer-text";
import { useConsentItems } from "./consent";
import type { Conversation } from "./conversation";
import { PhaseView } from "./phase-view";
import { QuestionReview } from "./question-review";
import { fenceAtStep, shownFence, subjectFence } from "./run-fence";

export interface Thread {
  readonly conversation: Conversation<AnswerProgress, AnswerChange>;
  /** The questions and their answers, in the form of a note. Empty until the first has been asked. */
  readonly body: string;
  /** False for another member's, which can only be read. */
  readonly isOwn: boolean;
  /** The fence of a run about which the reader is about to ask. */
  readonly nextRun: string | undefined;
  /** Asks the question at an index afresh. */
  ask(index: number): void;
  /** Adds a question and asks it. `run` is a fence. */
  followUp(question: string, run?: string): void;
  /** Goes on with the text that the reader has reviewed. */
  approve?(text: string): void;
}

export interface BoxProps {
  /** Completes "Ask …". */
  readonly subject: string;
  /** Unset if the reader cannot add to the thread. */
  readonly followUp: ((question: string) => void) | undefined;
  readonly stop: (() => void) | undefined;
}

interface Props extends RunPort {
  readonly thread: Thread;
  readonly root: RefObject<HTMLElement | null>;
  readonly close: () => void;
  readonly consentKey: string | undefined;
  /** A sentence on what a failure has not lost. */
  readonly kept: string;
  /** Unset in a simulation's tab. */
  readonly paper?: PaperLinks;
  /** The words that the first question is about, shortened. */
  readonly passage?: string;
  /** A further button for a saved answer. */
  readonly action?: (index: number) => ComponentChildren;
  readonly related?: (question: string, isFolded: boolean) => ComponentChildren;
  /** Renders the picture that a saved reply has chosen. */
  readonly picture?: (reply: Reply, question: string, index: number) => ComponentChildren;
  readonly box: (props: BoxProps) => ComponentChildren;
  /** Whether the player hides the answer, so that nothing may play in it. */
  readonly isCovered?: boolean;
  readonly children?: ComponentChildren;
}

const privacyNotice =
  "This question is not sent to a model, because it is private, or is about private text or the session’s own. If a line only looks private, end it with <!-- public -->.";

export function AnswerView(props: Props): JSX.Element {
  const { thread, root, close, kept, paper, passage, labs, take, isCovered } = props;
  const { conversation, body, isOwn, nextRun } = thread;
  const state = useStore(conversation);
  const { phase, progress } = state;
  const turns = body === "" ? [] : turnsIn(body);
  // The latest turn is open, unless the reader has chosen another since it was asked.
  const [chosen, choose] = useState<{ readonly index: number; readonly of: number }>();
  const open = chosen?.of === turns.length ? chosen.index : turns.length - (nextRun === undefined ? 1 : 0);
  const turn = turns[open];
  const answer = turn?.answer;
  const isAsked = phase.kind !== "idle" && findTurn(body, progress.turn) === open;
  const writing = isAsked && phase.kind === "writing" ? phase : undefined;
  const written = writing && continued(progress, writing.text);
  const isDirecting =
    written === undefined
      ? isAsked && phase.kind === "preparing" && progress.order !== undefined
      : isOrder(replySource(written, false));
  const saved = useMemo(() => answer && readSavedReply(answer.text), [answer?.text]);
  const isInPaper = (words: string): boolean => paper?.source?.find(words) !== undefined;
  const reply = isDirecting ? undefined : written === undefined ? saved : readReply(written, false, isInPaper);
  const model = writing?.model ?? (answer && literalText(answer.model));
  const basis = writing ? writing.exchange.request.scope : answer?.basis && literalText(answer.basis);

  const asked = turn ? subjectFence(turns, open) : nextRun;
  const directed = answer && splitRun(answer.text).run;
  const fence = turn ? shownFence(turns, open) : nextRun;
  const [playback, setPlayback] = useState<ClipPlayback>();
  const showSteps = ({ last }: CitedSteps): void => {
    root.current?.querySelector(":scope > .answer-run")?.scrollIntoView({ block: "nearest" });
    playback?.windTo(last);
  };
  const followUp = (question: string): void => {
    const { state: step = 0, isPlaying = true } = playback?.status.state ?? {};
    // A run that is playing has no step that the reader could mean by "here".
    const shown = fence !== undefined && !isPlaying ? fenceAtStep(fence, step) : fence;
    thread.followUp(question, shown === subjectFence(turns, turns.length) ? undefined : shown);
  };

  const titles = turns.map(({ question }, index) => (
    <h3 class="answer-title">
      <button type="button" aria-expanded={index === open} onClick={() => choose({ index, of: turns.length })}>
        <span aria-hidden>?</span>
        <span>
          {question}
          {question === blankQuestion && passage && <q>{passage}</q>}
        </span>
      </button>
    </h3>
  ));
  const stop = (): void => conversation.dispatch({ kind: "stop" });
  const items = useConsentItems(conversation.host, props.consentKey, stop);
  const canAdd = isOwn && (!turn || (turns[0]?.answer ?? writing) !== undefined);
  const box = props.box({
    subject: turn ? "a follow-up" : "about this run",
    followUp: canAdd ? followUp : undefined,
    stop: isBusy(state) ? stop : undefined,
  });
  useKeptFocus(root);
  return (
    <section class="answer-pane" aria-label="Your question" tabIndex={-1} ref={root}>
      <PaneHeader heading={model === undefined ? "Your question" : `Answer by ${model}`}>
        {items.length > 0 && model !== undefined && (
          <MenuButton label="Answer options" class="icon-button" icon={<Icon name="options" />} items={items} />
        )}
        <IconButton name="Close the answer" keys="Escape" icon="close" press={close} />
      </PaneHeader>
      <div class={fence === undefined ? "answer-body" : "answer-body above-run"}>
        {titles.slice(0, open + 1)}
        {turn && props.related?.(turn.question, reply !== undefined || fence !== undefined)}
        <div aria-live="polite" aria-busy={isBusy(state)}>
          {isAsked && phase.kind === "review" && (
            <QuestionReview text={phase.text} approve={(text) => thread.approve?.(text)} />
          )}
          {turn && reply && (
            <AnswerText
              {...{ reply, basis, paper }}
              showSteps={writing || fence === undefined ? undefined : showSteps}
              isWriting={!!writing}
              isUnfinished={!isAnswered(turn)}
            />
          )}
          {isDirecting ? (
            <p class="answer-waiting">Directing a run</p>
          ) : (
            isAsked && <PhaseView {...{ conversation, privacyNotice, kept }} />
          )}
          {turn && !isAsked && !answer && isOwn && !isBusy(state) && (
            <p class="answer-buttons">
              <Button onClick={() => thread.ask(open)}>Ask</Button>
            </p>
          )}
        </div>
        {answer && !writing && (
          <p class="answer-actions">
            <Button
              variant="quiet"
              onClick={() => copyText([answer.text, !directed && fence].filter(Boolean).join("\n\n"))}
            >
              Copy
            </Button>
            {isOwn && !isBusy(state) && (
              <Button variant="quiet" onClick={() => thread.ask(open)}>
                Ask again
              </Button>
            )}
            {props.action?.(open)}
          </p>
        )}
        {turn && saved && !writing && !isCovered && props.picture?.(saved, turn.question, open)}
        {titles.slice(open + 1)}
      </div>
      {fence !== undefined && !isCovered && (
        <AnswerRun
          key={fence}
          {...{ fence, labs, take, setPlayback }}
          directed={directed === undefined ? undefined : { onScreen: asked }}
          cited={saved ? stepsCitedIn(saved) : []}
        />
      )}
      {box && <footer class="answer-foot">{box}</footer>}
      {props.children}
    </section>
  );
}

/** Most controls here vanish once they are used, and must not take the focus with them. */
function useKeptFocus(root: RefObject<HTMLElement | null>): void {
  const hadFocus = root.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) root.current?.focus({ preventScroll: true });
  });
}

/** Focuses the box if a question is to be typed, and otherwise the answer. */
export function focusAnswer(root: HTMLElement | null, { nextRun }: Thread): void {
  const box = nextRun === undefined ? undefined : root?.querySelector<HTMLElement>(".question-box > input");
  (box ?? root)?.focus({ preventScroll: true });
}
