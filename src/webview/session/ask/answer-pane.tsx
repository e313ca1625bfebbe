// The pane while the reader has a question of their own. It is set like a remark, whose title is that question.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { isOwnPicture, pictureOf } from "../../../reading/ask/pictures";
import { readReply } from "../../../reading/ask/reply";
import { readSavedReply } from "../../../reading/ask/saved-reply";
import { blankQuestion, isAnswered, lastTurnIn, literalText, turnsIn } from "../../../reading/model/asked-question";
import { castsFor } from "../../../reading/model/scene";
import type { PathStep } from "../../../reading/path/path";
import { Icon } from "../../../views/icon";
import { truncate } from "../../notes/note-card";
import { onFreeEscape } from "../../pane/free-escape";
import type { PaneQuestion } from "../../pane/state";
import { useStore } from "../../platform/store";
import { IconButton } from "../../ui/button";
import { MenuButton } from "../../ui/menu";
import { useLoaded } from "../../ui/use-loaded";
import { focusForward, type StepProps } from "../step-props";
import { AnswerFigure } from "./answer-picture";
import { passageOf } from "./answer-source";
import { AnswerText } from "./answer-text";
import { useConsentItems } from "./consent";
import { Conversation } from "./conversation";
import { WayBack } from "./evidence-views";
import { EvidenceVisit } from "./evidence-visit";
import { FollowUpField } from "./follow-up-field";
import { PhaseView } from "./phase-view";
import { QuestionNote } from "./question-note";
import { RelatedList } from "./related-list";

export interface AnswerProps extends Pick<StepProps<PathStep>, "path" | "progress" | "update" | "host"> {
  readonly question: PaneQuestion;
  /** Identifies the screen: by its reading, if it shows a paper. The answer closes when the reader goes to another. */
  readonly place: string | undefined;
}

/** By the id of the note that was asked. A reply that is still arriving when the pane closes is saved all the same. */
const conversations = new Map<string, Conversation>();

function conversationFor({ question: { note, paper }, host, path }: AnswerProps): Conversation {
  for (const [id, each] of conversations)
    if (!each.isBusy) conversations.delete(id);
    // The answers to a shared question are in a copy, which has a card of its own.
    else if ([id, each.note.current.id].includes(note.id)) return each;
  const service = host.papers.loads.state.get(paper ?? "")?.paper?.notes.service ?? host.notes;
  const conversation = new Conversation(new QuestionNote(service, note), host, path);
  conversations.set(note.id, conversation);
  return conversation;
}

export function AnswerPane(props: AnswerProps): JSX.Element {
  const { question, host } = props;
  const conversation = useMemo(() => conversationFor(props), []);
  const visit = useMemo(() => new EvidenceVisit(host), []);
  useStore(conversation.note.service);
  const phase = useStore(conversation.phase);
  const { run } = useStore(host.pane.store);
  const { value: firstSource } = useLoaded(() => conversation.source());
  const source = conversation.latestSource ?? firstSource;
  useLayoutEffect(() => {
    // An unfinished answer is replaced only on request.
    if (question.sends && !conversation.isBusy && !lastTurnIn(conversation.note.current.body).answer)
      conversation.ask();
  }, [question]);
  const { root, close } = usePaneLife(props, conversation, visit);
  const note = conversation.note.current;
  const { isOwn } = conversation.note;
  // The request that waits to be copied follows the note, which may have become private.
  useLayoutEffect(() => void (phase.kind === "copy" && conversation.ask("copy")), [note.body, note.coveredBy]);
  const turns = turnsIn(note.body);
  // The latest turn is open, unless the reader has chosen another since it was asked.
  const [chosen, choose] = useState<{ readonly index: number; readonly of: number }>();
  const open = chosen?.of === turns.length ? chosen.index : turns.length - 1;
  const turn = turns[open] ?? turns[0];
  const isPending = isOwn && !isAnswered(turn) && open === turns.length - 1;
  const writing = isPending && phase.kind === "writing" ? phase : undefined;
  const saved = useMemo(() => turn.answer && readSavedReply(turn.answer.text), [turn.answer?.text]);
  const reply = writing ? readReply(writing.text, false) : saved;
  const model = writing?.model ?? (turn.answer && literalText(turn.answer.model));
  const basis = writing ? writing.scope : turn.answer?.basis && literalText(turn.answer.basis);
  const picture = saved && source && pictureOf(saved, source.menu);
  const path = useMemo(() => ({ ...props.path, casts: castsFor(props.path, conversation.reading) }), [props.path]);
  const passage = passageOf(note, path);
  const titles = turns.map(({ question: text }, index) => (
    <h3 class="answer-title">
      <button type="button" aria-expanded={index === open} onClick={() => choose({ index, of: turns.length })}>
        <span aria-hidden>?</span>
        <span>
          {text}
          {text === blankQuestion && passage && <q>{truncate(passage)}</q>}
        </span>
      </button>
    </h3>
  ));
  const items = useConsentItems(host, source?.consentKey, () => conversation.stop());
  return (
    <section class="answer-pane" aria-label="Your question" tabIndex={-1} ref={root}>
      <header class="beside-heading">
        <h2>{model === undefined ? "Your question" : `Answer by ${model}`}</h2>
        {items.length > 0 && model !== undefined && (
          <MenuButton label="Answer options" class="icon-button" icon={<Icon name="options" />} items={items} />
        )}
        <IconButton name="Close the answer" keys="Escape" icon="close" press={close} />
      </header>
      <div class="answer-body">
        {titles.slice(0, open + 1)}
        <RelatedList {...{ conversation, source, visit }} question={turn.question} isFolded={reply !== undefined} />
        <div aria-live="polite" aria-busy={conversation.isBusy}>
          {reply && (
            <AnswerText {...{ reply, basis, source, visit }} isWriting={!!writing} isUnfinished={!isAnswered(turn)} />
          )}
          {isPending && (
            <PhaseView
              exchange={conversation}
              phase={phase}
              askLabel={turn.answer ? "Ask again" : "Ask"}
              kept={conversation.note.isSaved ? "Your question is saved." : ""}
            />
          )}
        </div>
        {picture && !run && (
          <AnswerFigure
            key={`${open} ${picture.id}`}
            {...props}
            {...{ path, picture, source }}
            isOwn={isOwnPicture(picture, turn.question, saved)}
          />
        )}
        {titles.slice(open + 1)}
      </div>
      {isOwn && (turns[0].answer ?? writing) && (
        <footer class="answer-foot">
          <FollowUpField
            drafts={host.drafts}
            subject={note.id}
            ask={(text) => conversation.followUp(text)}
            stop={conversation.isBusy ? () => conversation.stop() : undefined}
          />
        </footer>
      )}
      <WayBack visit={visit} />
    </section>
  );
}

/** Gives the pane the focus, and closes it on Escape, on another screen, or when its note is deleted. */
function usePaneLife(
  { question, place, host: { pane } }: AnswerProps,
  conversation: Conversation,
  visit: EvidenceVisit,
) {
  const root = useRef<HTMLElement>(null);
  const dismiss = (): void => pane.question.dispatch(undefined);
  const close = (): void => {
    dismiss();
    const card = `[data-note="${CSS.escape(question.note.id)}"] [data-edit]`;
    const targets = [card, ".path-body .sheets"].flatMap((selector) => [
      ...document.querySelectorAll<HTMLElement>(selector),
    ]);
    const target = targets.find((each) => each.checkVisibility());
    if (target) target.focus({ preventScroll: true });
    else focusForward();
  };
  useLayoutEffect(() => root.current?.focus({ preventScroll: true }), [question]);
  useLayoutEffect(() => (pane.showsRun ? undefined : onFreeEscape(() => visit.goBack() || close())), [pane.showsRun]);
  // Most controls here vanish once they are used, and must not take the focus with them.
  const hadFocus = root.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) root.current?.focus({ preventScroll: true });
  });
  const leave = (): void => {
    visit.end();
    // A meeting has no place for an answer, and the question would be sent again on the way back.
    if (pane.question.state?.note.id === question.note.id) dismiss();
  };
  useLayoutEffect(() => leave, []);
  const origin = useRef(place).current;
  const { isDeleted } = conversation.note;
  useLayoutEffect(() => {
    if (isDeleted) conversation.stop();
    const isAtEvidence = visit.wayBack.state !== undefined && place === conversation.reading;
    if (isDeleted || (place !== origin && !isAtEvidence)) dismiss();
  }, [place, isDeleted]);
  return { root, close };
}
