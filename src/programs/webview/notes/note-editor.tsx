// The note editor: the text, who can read it, its kind, and an optional citation. It saves when it is left.
import { useEffect, useRef, useState } from "preact/hooks";
import { isOnPaper, isSummary } from "#reading/model/note";
import type { Note, NoteDraft } from "#programs/wire/note";
import type { CitablePaper } from "#programs/wire/reader";
import { isTyping } from "../platform/shortcuts";
import { Button } from "../ui/button";
import { useLoaded } from "../ui/use-loaded";
import { shownQuotation, truncate } from "./note-card";
import type { NotesHost } from "./notes-host";
import { QuotedWords } from "./quoted-words";
import { audienceOfDraft, draftLocation, needsSaving, privacyOfDraft } from "./note-drafts";
import { type FieldHost, NoteField } from "./note-field";
import { editorLabel, noteKindLabels, noteKindOrder } from "./note-kinds";
import type { OpenEditor } from "./notes-state";
import { pageAt, quoteAt } from "./note-location";
import { savesItself, useAutosave } from "./use-autosave";
import { useUniqueId } from "../ui/use-unique-id";
import { Icon } from "#simulator/views/icon.tsx";
import { AudienceNotice, AudienceSwitch } from "./note-audience";
import { blankQuestion } from "#reading/model/asked-question";

type DraftChange = Partial<Pick<NoteDraft, "text" | "kind" | "citation" | "audience">>;

export interface EditorActions {
  readonly change: (draft: NoteDraft, change: DraftChange) => void;
  /** Saves the draft if there is anything to save, closes the editor, and focuses the note's card. */
  readonly finish: (draft: NoteDraft) => void;
  /** Like `finish`, but leaves the focus where the user has put it. */
  readonly leave: (draft: NoteDraft) => void;
  /** Saves a new question, and has it answered. */
  readonly ask: (draft: NoteDraft) => void;
  readonly prepareToAsk: () => void;
  readonly discard: (draft: NoteDraft) => void;
  /** Closes the editor, and deletes its note. */
  readonly remove: (draft: NoteDraft, note: Note) => void;
  readonly fieldHost?: FieldHost | undefined;
  readonly quotationOf?: NotesHost["quotationOf"];
  /** Returns the tags in the page's notes. */
  readonly tags: () => readonly string[];
}

interface EditorProps extends OpenEditor {
  /** Undefined for a new note. */
  readonly note?: Note | undefined;
  readonly papers: readonly CitablePaper[];
  readonly actions: EditorActions;
}

export function NoteEditor({ draft, note, list, isRestored, problem, failure, papers, actions }: EditorProps) {
  const field = useRef<HTMLTextAreaElement>(null);
  const root = useRef<HTMLDivElement>(null);
  const location = draftLocation(draft);
  const quote = quoteAt(location);
  const { value: newQuotation } = useLoaded(
    async () => (location.kind === "passage" && !draft.citation ? actions.quotationOf?.(location) : undefined),
    draft.key,
  );
  const isRefused = (problem ?? failure) !== undefined;
  // After a refusal, only an explicit request tries again. Otherwise the editor would keep taking the focus back.
  useAutosave(root, { hasDraft: needsSaving(draft), save: () => void (isRefused || actions.leave(draft)) });
  // A save can fail after the user has moved on, so return the focus to the text, unless that would interrupt typing.
  useEffect(() => {
    if (isRefused && !isTyping(document.activeElement)) field.current?.focus();
  }, [problem, failure]);
  const isAsking = draft.kind === "question" && draft.id === undefined && !isRefused;
  useEffect(() => void (isAsking && actions.prepareToAsk()), [isAsking]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, shiftKey, defaultPrevented, target } = event;
    const saves = key === "Escape" || (key === "Enter" && (ctrlKey || metaKey));
    const asks = isAsking && key === "Enter" && !shiftKey && !defaultPrevented && target === field.current;
    if (!saves && !asks) return;
    event.preventDefault();
    if (key === "Escape") event.stopPropagation();
    (saves ? actions.finish : actions.ask)(draft);
  };
  const id = useUniqueId();
  // A summary is only text.
  const isProse = note !== undefined && isSummary(note);
  const canCite = papers.length > 0 && !isProse;
  const canCorrect = papers.length === 0 && quote !== undefined && draft.citation?.around !== undefined;
  const sourceLabel = canCite ? "Cite a page" : canCorrect && "Correct the quotation";
  const [showsSource, setShowsSource] = useState(canCite && draft.citation !== undefined);
  const change = (to: DraftChange): void => actions.change(draft, to);
  const readers = { audience: audienceOfDraft(draft, note), cause: privacyOfDraft(draft, note), note };
  return (
    <div
      class={`writing-card note-editor${isAsking ? " is-asking" : ""}`}
      ref={root}
      data-draft={draft.key}
      onKeyDown={onKeyDown}
    >
      <label class="visually-hidden" for={id}>
        {draft.id === undefined
          ? editorLabel(draft.kind, location)
          : `Edit your ${isProse ? "summary" : noteKindLabels[draft.base?.kind ?? draft.kind].toLowerCase()}`}
      </label>
      {(failure ?? list ?? pageAt(location)) !== undefined && quote && (
        <blockquote class="note-quote">
          <QuotedWords
            words={truncate(newQuotation ?? shownQuotation(quote, draft.citation))}
            citation={draft.citation}
          />
        </blockquote>
      )}
      <NoteField
        id={id}
        field={field}
        value={draft.text}
        rows={isAsking ? 2 : 4}
        placeholder={isAsking ? `Your question, or Enter for “${blankQuestion}”` : "Your note…"}
        aria-describedby={`${id}-says ${id}-readers`}
        aria-keyshortcuts="Control+Enter Meta+Enter"
        host={actions.fieldHost}
        tags={actions.tags}
        change={(text) => change({ text })}
      />
      {showsSource &&
        (papers.length > 0 ? (
          <CitationForm {...{ draft, papers, change }} />
        ) : (
          quote && <QuotationForm draft={draft} printed={quote.exact} change={change} />
        ))}
      <p class="failure" id={`${id}-says`} role="alert">
        {problem}
      </p>
      <div class="card-actions">
        <AudienceSwitch
          {...readers}
          isAboutPaper={pageAt(location) !== undefined || isOnPaper(draft) || isProse}
          choose={(audience) => change({ audience })}
        />
        <select
          aria-label="Kind"
          hidden={isProse}
          value={draft.kind}
          onChange={({ currentTarget }) => change({ kind: currentTarget.value as NoteDraft["kind"] })}
        >
          {noteKindOrder
            .filter((kind) => kind !== "highlight" || quote || kind === note?.kind)
            .map((kind) => (
              <option value={kind}>{noteKindLabels[kind]}</option>
            ))}
        </select>
        {note && !isRefused && (
          <button
            type="button"
            class="icon-button"
            aria-label="Remove this note"
            title="Remove this note"
            onClick={() => actions.remove(draft, note)}
          >
            <Icon name="bin" />
          </button>
        )}
        {isAsking ? (
          <>
            <Button variant="quiet" title="Save the question without asking" onClick={() => actions.finish(draft)}>
              Just save
            </Button>
            <Button variant="primary" aria-keyshortcuts="Enter" onClick={() => actions.ask(draft)}>
              Ask
            </Button>
          </>
        ) : !isRefused ? (
          <Button variant="primary" title={savesItself} onClick={() => actions.finish(draft)}>
            Done
          </Button>
        ) : (
          <>
            <Button variant="primary" onClick={() => actions.finish(draft)}>
              Save
            </Button>
            <Button onClick={() => actions.discard(draft)}>Discard</Button>
          </>
        )}
      </div>
      <div class="editor-footer">
        <AudienceNotice {...readers} isUnsaved={isRestored} isNeverPublished={isProse} id={`${id}-readers`} />
        {sourceLabel && (
          <Button variant="quiet" aria-expanded={showsSource} onClick={() => setShowsSource(!showsSource)}>
            {sourceLabel}
          </Button>
        )}
      </div>
    </div>
  );
}

interface FormProps {
  readonly draft: NoteDraft;
  readonly change: (to: DraftChange) => void;
}

/** A PDF may yield a formula as nonsense. The note stays attached by the text that is `printed`. */
function QuotationForm({ draft: { citation }, printed, change }: FormProps & { readonly printed: string }) {
  const around = citation?.around;
  if (!citation || !around) return null;
  const correct = (quotation: string): void =>
    change({ citation: { ...citation, quotation, around: { ...around, printed } } });
  return (
    <div class="note-citation">
      <label>
        Quotation{" "}
        <textarea rows={3} value={citation.quotation} onInput={({ currentTarget }) => correct(currentTarget.value)} />
      </label>
    </div>
  );
}

function CitationForm({ draft, papers, change }: FormProps & Pick<EditorProps, "papers">) {
  const citation = draft.citation ?? { reading: papers[0]?.id ?? "", page: "", quotation: "" };
  const cite = (part: Partial<typeof citation>): void => {
    const next = { ...citation, ...part };
    change({ citation: next.page === "" && next.quotation === "" ? undefined : next });
  };
  const isKnownPaper = papers.some(({ id }) => id === citation.reading);
  return (
    <div class="note-citation">
      <label>
        Paper{" "}
        <select value={citation.reading} onChange={({ currentTarget }) => cite({ reading: currentTarget.value })}>
          {papers.map(({ id, title }) => (
            <option value={id}>{title}</option>
          ))}
          {!isKnownPaper && <option value={citation.reading}>{citation.reading}</option>}
        </select>
      </label>
      <label>
        Page{" "}
        <input
          type="text"
          value={citation.page}
          size={6}
          onInput={({ currentTarget }) => cite({ page: currentTarget.value })}
        />
      </label>
      <label>
        Quotation{" "}
        <textarea
          rows={2}
          value={citation.quotation}
          onInput={({ currentTarget }) => cite({ quotation: currentTarget.value })}
        />
      </label>
    </div>
  );
}
