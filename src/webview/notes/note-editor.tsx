// The note editor: the kind, the text, and an optional citation of a page in a paper. It saves when it is left.
import { useEffect, useId, useRef } from "preact/hooks";
import type { NoteDraft } from "../../wire/note";
import type { CitablePaper } from "../../wire/reader";
import { Button } from "../ui/button";
import { editorLabel, noteKindLabels, noteKindOrder } from "./note-kinds";
import { useLeaving } from "./use-leaving";

type DraftChange = Partial<Pick<NoteDraft, "text" | "kind" | "citation">>;

export interface EditorActions {
  readonly change: (draft: NoteDraft, change: DraftChange) => void;
  /** Saves the draft if there is anything to save, closes the editor, and focuses the note's card. */
  readonly finish: (draft: NoteDraft) => void;
  /** Like `finish`, but leaves the focus where the user has put it. */
  readonly leave: (draft: NoteDraft) => void;
  readonly discard: (draft: NoteDraft) => void;
}

interface EditorProps {
  readonly draft: NoteDraft;
  readonly failure: string | undefined;
  readonly papers: readonly CitablePaper[];
  readonly actions: EditorActions;
}

export function NoteEditor({ draft, failure, papers, actions }: EditorProps) {
  const field = useRef<HTMLTextAreaElement>(null);
  const root = useRef<HTMLDivElement>(null);
  // After a failure, only an explicit request tries again. Otherwise the editor would keep taking the focus back.
  useLeaving(root, () => failure === undefined && actions.leave(draft));
  // A save can fail after the user has moved on, so return the focus to the text.
  useEffect(() => {
    if (failure !== undefined) field.current?.focus();
  }, [failure]);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Escape" && !(event.key === "Enter" && (event.ctrlKey || event.metaKey))) return;
    if (event.isComposing) return;
    event.preventDefault();
    if (event.key === "Escape") event.stopPropagation();
    actions.finish(draft);
  };
  const id = useId();
  const change = (to: DraftChange): void => actions.change(draft, to);
  return (
    <div class="note-editor" ref={root} data-draft={draft.key} onKeyDown={onKeyDown}>
      <div class="note-editor-head">
        <label for={id}>
          {draft.id === undefined
            ? editorLabel(draft.kind, draft.target)
            : `Edit your ${noteKindLabels[draft.base?.kind ?? draft.kind].toLowerCase()}`}
        </label>
        <select
          aria-label="Kind"
          value={draft.kind}
          onChange={({ currentTarget }) => change({ kind: currentTarget.value as NoteDraft["kind"] })}
        >
          {noteKindOrder
            .filter((kind) => kind !== "highlight" || draft.target.quote)
            .map((kind) => (
              <option value={kind}>{noteKindLabels[kind]}</option>
            ))}
        </select>
      </div>
      <textarea
        id={id}
        ref={field}
        value={draft.text}
        rows={3}
        aria-describedby={`${id}-says`}
        aria-keyshortcuts="Control+Enter Meta+Enter"
        onInput={({ currentTarget }) => change({ text: currentTarget.value })}
      />
      {papers.length > 0 && <CitationForm draft={draft} papers={papers} change={change} />}
      <p class="failure" id={`${id}-says`} role="alert">
        {failure}
      </p>
      <p class="note-actions">
        {failure === undefined ? (
          <Button variant="quiet" title="Notes save themselves when you move on." onClick={() => actions.finish(draft)}>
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
      </p>
    </div>
  );
}

function CitationForm({
  draft,
  papers,
  change,
}: {
  readonly draft: NoteDraft;
  readonly papers: readonly CitablePaper[];
  readonly change: (to: DraftChange) => void;
}) {
  const citation = draft.citation ?? { reading: papers[0]?.id ?? "", page: "", quotation: "" };
  const cite = (part: Partial<typeof citation>): void => {
    const next = { ...citation, ...part };
    change({ citation: next.page === "" && next.quotation === "" ? undefined : next });
  };
  const isKnownPaper = papers.some(({ id }) => id === citation.reading);
  return (
    <details class="note-citation" open={draft.citation !== undefined}>
      <summary>Cite a page</summary>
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
    </details>
  );
}
