// The box at the foot of the pane. It asks about the text that is selected in the paper or, without any, follows up the
// answer above it or asks about the paper. Its text is a draft until it is asked.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { collapseWhitespace } from "#base/text";
import { blankQuestion } from "#reading/model/asked-question";
import { blankQuestionAt } from "../../notes/note-drafts";
import { type NoteLocation, onPage } from "../../notes/note-location";
import type { PaperController } from "../../pdf/paper-controller";
import { useStore } from "../../platform/store";
import { IconButton } from "../../ui/button";
import { followUpKey, type PathHost } from "../step-props";
import { QuestionField } from "./question-field";
import { useSelectedPassage } from "./use-selected-passage";

interface Props {
  readonly host: PathHost;
  /** The paper that is on screen. */
  readonly paper: PaperController | undefined;
  /** The id of the note whose question is above the box. */
  readonly note?: string | undefined;
  /** Set below an answer. */
  readonly followUp?: ((question: string) => void) | undefined;
  /** Completes "Ask …" for `followUp`. */
  readonly subject?: string;
  /** Set while a reply is arriving. */
  readonly stop?: (() => void) | undefined;
}

/** Saves a question before it is sent. One that was left empty is saved only with its answer. */
function askInPaper(host: PathHost, paper: PaperController, location: NoteLocation, text: string): void {
  const { service } = paper.notes;
  const blank = blankQuestionAt(location, service.locator);
  const note = text === "" ? blank : ({ ...blank, kind: "question", body: text, audience: "personal" } as const);
  const { created: _created, modified: _modified, ...added } = note;
  if (text !== "") void service.submit({ kind: "add", note: added });
  const pictured = location.kind === "page" ? host.pane.picturedRun : undefined;
  host.ask({ note, paper: paper.host.reading, sends: true, pictured });
}

/** Waits for a frame, because a menu returns the focus to its button as it closes. */
export const focusQuestionBox = (): void =>
  void requestAnimationFrame(() => document.querySelector<HTMLElement>(".question-box > input")?.focus());

export function QuestionBox({ host, paper, note, followUp, subject = "", stop }: Props): JSX.Element {
  const { drafts } = host;
  useStore(drafts);
  const draft = { type: "question", key: followUpKey(note ?? paper?.host.reading) } as const;
  const typed = drafts.get(draft.type, draft.key)?.text ?? "";
  const setTyped = (text: string): void => void (text === "" ? drafts.discard(draft) : drafts.put({ ...draft, text }));
  const root = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const [passage, forgetPassage] = useSelectedPassage(paper, () => root.current);
  const submit = (): void => {
    const text = collapseWhitespace(typed);
    if (text === "" && !passage) return;
    if (followUp && !passage) followUp(text);
    else if (paper) askInPaper(host, paper, passage ?? onPage(paper.viewer.view.page), text);
    setTyped("");
    forgetPassage();
  };
  const thenFocus = (act: () => void) => (): void => {
    field.current?.focus();
    act();
  };
  return (
    <div class="question-box" ref={root}>
      {passage && (
        <span class="question-passage">
          <q>{passage.quote.exact}</q>
          <IconButton name="Leave out the selection" icon="close" press={thenFocus(forgetPassage)} />
        </span>
      )}
      <QuestionField
        {...{ field, typed, setTyped, submit, stop }}
        subject={passage ? "about the selection" : followUp ? subject : "about this paper"}
        placeholder={passage && `Your question, or Enter for “${blankQuestion}”`}
        onFocus={() => host.asking(paper?.host.reading).prepare()}
      />
    </div>
  );
}
