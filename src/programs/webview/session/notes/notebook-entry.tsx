// One answer, note or question on the Notes screen, with its passage and what the reader can do with it.
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { isOnAgenda } from "#reading/meeting/agenda-notes";
import { hasCrop, isUnresolved } from "#reading/model/note";
import { type NotebookItem, isWithheld, placeInGuide, questionOf } from "#reading/export/notebook";
import type { ReadStep, ReadyStep } from "#reading/path/path";
import { withStepOpen } from "#reading/path/progress";
import type { Group } from "#programs/wire/meeting";
import type { Note } from "#programs/wire/note";
import { Button } from "../../ui/button";
import { Alert } from "../../ui/alert";
import { AnswerField } from "../answer-field";
import { EditableNote } from "../paper/editable-note";
import { useAnswer } from "../use-answer";
import { AreaPicture } from "../area-picture";
import { answerTo } from "../guide-excerpt";
import { askKey, rendered, type StepProps } from "../step-props";
import { TextAction } from "../text-action";
import { AskForm, Receipt } from "./ask-form";
import { DraftForm } from "./draft-form";
import { AudienceMenu } from "../../notes/note-audience";
import { NoteBody } from "../../notes/note-body";
import { QuotedWords } from "../../notes/quoted-words";
import { quotationFor } from "./notebook-items";
import { withoutAnswers } from "#reading/model/asked-question";

interface Props extends StepProps<ReadyStep> {
  readonly item: NotebookItem<Note>;
  /** Where the note's passage is, such as "§5.3". Empty if it has none. */
  readonly place: string;
  /** Undefined while it is loading. */
  readonly group: Group | undefined;
}

export function NotebookEntry(props: Props): JSX.Element {
  const { item, place, host } = props;
  const { note, prompt, heading, passage, text } = item;
  const isCode = note?.citation?.isCode;
  const paper = note?.citation && hasCrop(note.citation) && host.papers.loads.state.get(note.citation.reading)?.paper;
  return (
    <li class="brief-entry" {...shadingIf(isWithheld(item))}>
      {heading && note?.target.point !== undefined && !prompt ? (
        <p class="brief-source">
          <Button variant="link" class="in-sentence" aria-description={heading} onClick={() => host.showNote(note)}>
            Go to
          </Button>{" "}
          <span class="path-meta">{heading}</span>
        </p>
      ) : (
        heading && <p class="path-meta">{heading}</p>
      )}
      {note && paper && <AreaPicture {...{ paper, note }} />}
      {note && place && (
        <p class="brief-source" data-whole={hasCrop(note.citation) || undefined}>
          <Button variant="link" class="in-sentence" aria-description={passage} onClick={() => host.showNote(note)}>
            {place === placeInGuide && passage ? "Go to" : place}
          </Button>{" "}
          {passage && !isCode && (
            <span class="path-passage" title={passage}>
              <QuotedWords words={passage} citation={note.citation} />
            </span>
          )}
        </p>
      )}
      {isCode && <code class="quoted-code">{passage}</code>}
      {prompt?.part === "read" && (!note || host.drafts.get("answer", prompt.id)) ? (
        <SectionDraft {...props} step={prompt} />
      ) : note && (!prompt || prompt.part === "read") ? (
        <EditableNote
          note={prompt ? { ...note, html: answerHtml(item) ?? note.html } : note}
          location={{ kind: "session" }}
          lost={undefined}
          service={host.notes}
          view={host.notesView}
          list="notes"
          showPassage={() => host.showNote(note)}
        />
      ) : (
        text && <Answer {...item} />
      )}
      <Actions {...props} />
    </li>
  );
}

/** An answer's note starts with its question, which the entry already shows. Undefined for a draft. */
function answerHtml({ note, text }: NotebookItem<Note>): string | undefined {
  const { body = "", html = "" } = note ?? {};
  if (body.trim() === text) return html;
  const [question] = /^<p>.*?<\/p>\n/s.exec(html) ?? [];
  return question && body.trim().endsWith(`\n\n${text}`) ? html.slice(question.length) : undefined;
}

/** A draft is shown as typed. */
function Answer(item: NotebookItem<Note>): JSX.Element {
  const answer = answerHtml(item);
  if (!answer) return <p class="brief-mine">{item.text}</p>;
  return (
    <div class="brief-mine">
      <NoteBody html={answer} />
    </div>
  );
}

/** Text that was typed under a section and has yet to be saved. */
function SectionDraft(props: StepProps<ReadStep>): JSX.Element {
  const state = useAnswer(props, questionOf(props.step));
  return (
    <div class="writing-card">
      <AnswerField state={state} aria-label={`My notes on ${props.step.name}`} placeholder={undefined} />
      <Alert kind="banner" text={state.error} />
    </div>
  );
}

function Actions({ item, place, group, host, update }: Props): JSX.Element {
  const { note, prompt, text } = item;
  const { drafts } = host;
  // An answer that the reader has flagged must not stand without its correction.
  const [showsGuide, setShowsGuide] = useState(prompt?.part === "check" && note !== undefined && isUnresolved(note));
  const [takesFocus, setTakesFocus] = useState(false);
  const guideHtml = useMemo(
    () => (prompt?.part === "discuss" ? answerTo(prompt).shortHtml : prompt?.part === "check" && prompt.answerHtml),
    [prompt?.id, showsGuide],
  );
  const asking = note && drafts.get("question", askKey(note.id));
  const answering = note && drafts.get("answer", note.id);
  if (group && asking && !asking.sent) {
    return (
      <AskForm
        {...{ host, group, takesFocus }}
        draft={asking}
        passage={quotationFor(item)}
        section={/§(?: .+|[\w.]+)|\bp\. \w+/.exec(place)?.[0]}
        onSent={(sent) => drafts.put(sent)}
      />
    );
  }
  if (note && answering) {
    const { id, kind, body } = note;
    const act = async (answer: string): Promise<void> => {
      const fields = { done: true, ...(answer !== "" && { body: `${body}\n\nAnswer: ${answer}` }) };
      await host.notes.write({ kind: "edit", id, fields, base: { kind, body } });
      drafts.discard(answering);
    };
    return (
      <DraftForm
        label="What is the answer?"
        {...{ drafts, takesFocus }}
        draft={answering}
        actions={[{ label: "Mark as answered", act }]}
        isOptional
      />
    );
  }
  const begin = (draft: Parameters<typeof drafts.put>[0]): void => {
    setTakesFocus(true);
    void drafts.put(draft);
  };
  const open = note && isUnresolved(note) ? note : undefined;
  const sent = note && isOnAgenda(note) ? "agenda" : asking?.sent;
  const edit = (): void => {
    if (prompt?.part === "discuss") host.openQuestion(prompt.id);
    else if (prompt?.part === "check") update((before) => withStepOpen(before, prompt.id));
  };
  return (
    <>
      <p class="brief-actions">
        {group && sent && <Receipt route={sent} group={group} />}
        {open && !open.coveredBy && group?.name !== undefined && sent !== "agenda" && (
          <TextAction
            onClick={() =>
              begin({
                type: "question",
                key: askKey(open.id),
                text: (asking?.text ?? withoutAnswers(text || open.body)).trim(),
              })
            }
          >
            {asking ? "Ask again" : "Ask the group"}
          </TextAction>
        )}
        {open && !guideHtml && (
          <TextAction onClick={() => begin({ type: "answer", key: open.id, text: "", base: open.body })}>
            Write your own answer
          </TextAction>
        )}
        {guideHtml && (
          <TextAction aria-expanded={showsGuide} onClick={() => setShowsGuide(!showsGuide)}>
            {prompt?.part === "discuss" ? "Our view" : "Our answer"}
          </TextAction>
        )}
        {prompt && prompt.part !== "read" && <TextAction onClick={edit}>Edit</TextAction>}
        {note && prompt && prompt.part !== "read" && (
          <AudienceMenu note={note} choose={(audience) => host.notes.setAudience(note, audience)} />
        )}
        {note?.origin && <span>{`From ${note.origin}`}</span>}
      </p>
      {showsGuide && guideHtml && <p class="guide-quote" {...rendered(guideHtml)} />}
    </>
  );
}
