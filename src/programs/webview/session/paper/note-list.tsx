// Everything that the reader has written on a paper: their summary, and the notes on its PDF and on its guide.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { formatCount } from "#base/text";
import { indexNearPage, listAnnotations } from "#reading/notes/annotation-list";
import { summaryStep } from "#reading/model/note";
import { answerNoteOf } from "#reading/path/answer-notes";
import { ignoring } from "#programs/wire/failures";
import type { Note, NoteLink } from "#programs/wire/note";
import { pageAt } from "../../notes/note-location";
import { visibleNotes } from "../../notes/notes-state";
import type { PaperController } from "../../pdf/paper-controller";
import { useStore } from "../../platform/store";
import { Button } from "../../ui/button";
import { announceFailure } from "../../ui/status";
import type { PaperProps } from "../step-props";
import { ListedNote } from "./listed-note";
import { noFilter, NoteFilter } from "./note-filter";
import { PaperSummary } from "./paper-summary";
import { RestoredDrafts, restoredEditors } from "./restored-drafts";
import { useListWindow } from "./use-list-window";

interface Props extends Pick<PaperProps, "paper" | "path" | "host"> {
  /** Called when the reader has gone to a passage. */
  readonly used?: () => void;
}

function usePaperNotes({ paper, path }: Pick<Props, "paper" | "path">) {
  const { reading } = paper.host;
  // What cites no paper is about the session's own, and not about further reading.
  const isOnPath = path.readings.some(({ id }) => id === reading);
  const isOnPaper = ({ citation, answers = "" }: Note): boolean =>
    citation !== undefined || (isOnPath && (!answers.startsWith("read:") || answers.startsWith(`read:${reading}/`)));
  const all = visibleNotes(useStore(paper.notes.service)).filter(isOnPaper);
  const summary = answerNoteOf(all.toReversed(), summaryStep, undefined);
  return { isOnPath, all, summary };
}

/** Further reading has no summary. */
export function OwnSummary({ paper, path }: Pick<Props, "paper" | "path">): JSX.Element | null {
  const { isOnPath, all, summary } = usePaperNotes({ paper, path });
  const { service, drafts, view } = paper.notes;
  const { savedArticle, chapter } = paper.state;
  const noun = savedArticle ? "article" : chapter ? "chapter" : "paper";
  return isOnPath ? <PaperSummary {...{ service, drafts, view, noun }} session="" note={summary} notes={all} /> : null;
}

export function NoteList({ paper, path, host, used }: Props): JSX.Element {
  const { state, actions } = paper;
  const [filter, setFilter] = useState(noFilter);
  const { isOnPath, all, summary } = usePaperNotes({ paper, path });
  const wanted = state.listed?.note;
  const isListed = ({ id, author }: Note): boolean => state.whoseNotes !== "mine" || !author || id === wanted;
  // A section's note is sorted by its heading's citation, but is edited as it is stored.
  const notes = all
    .filter((note) => note !== summary && isListed(note))
    .map((note) => ({ ...paper.notes.cited(note), stored: note }));
  const matching = listAnnotations(notes, filter);
  const pages = matching.map((note) => state.content && note.citation && pageAt(paper.notes.locationOf(note)));
  const isInSummary = filter.query.trim() !== "" && listAnnotations(summary ? [summary] : [], filter).length > 0;
  const root = useRef<HTMLDivElement>(null);
  const isFiltered = matching.length < notes.length;
  const ids = matching.map(({ id }) => id);
  const range = useListWindow(root, ids, {
    page: state.content && state.currentPage,
    index: indexNearPage(pages, state.currentPage),
    latest: [...paper.notes.service.state.changedIds].at(-1),
  });
  const status = useRef<HTMLParagraphElement>(null);
  // A filter's matches are listed from the first.
  const start = isFiltered ? 0 : range.start;
  useLayoutEffect(() => {
    if (filter !== noFilter) status.current?.scrollIntoView({ block: "nearest", behavior: "instant" });
  }, [filter]);
  const shown = matching.filter(({ id }, at) => (at >= start && at < range.end) || id === wanted);
  useLayoutEffect(() => {
    if (wanted === undefined) return;
    setFilter(noFilter);
    // The outline takes the focus when it opens, and the card may have been filtered out until now.
    requestAnimationFrame(() =>
      root.current
        ?.querySelector(`[data-note="${CSS.escape(wanted)}"]`)
        ?.querySelector("button")
        ?.focus(),
    );
  }, [state.listed]);
  return (
    <div class="note-list" ref={root}>
      <RestoredDrafts service={paper.notes.service} view={paper.notes.view} query={filter.query} />
      <OwnSummary {...{ paper, path }} />
      {isOnPath && <AboutNotes paper={paper} />}
      {state.importable.length > 0 && (
        <p class="path-meta">
          {`This PDF contains ${formatCount(state.importable.length, "annotation")}. `}
          <Button variant="link" onClick={actions.importAnnotations}>
            Import as notes
          </Button>
        </p>
      )}
      {notes.length > 0 ? (
        <NoteFilter {...{ notes, filter, setFilter }} />
      ) : (
        state.content &&
        restoredEditors(paper.notes.service).length === 0 && (
          <p class="path-meta">
            Select text to highlight it or write a note, or{" "}
            <Button variant="link" class="in-sentence" onClick={() => actions.set({ isSelectingArea: true })}>
              mark a figure
            </Button>
            .
          </p>
        )
      )}
      <p class="path-meta" role="status" ref={status}>
        {isFiltered &&
          `${isInSummary ? "In your summary, and in " : ""}${matching.length} of ${formatCount(notes.length, "note")}`}
      </p>
      {start > 0 && (
        <Button variant="quiet" onClick={range.showEarlier}>
          Show earlier notes
        </Button>
      )}
      <ol class="listed-notes">
        {shown.map((note, at) => (
          <ListedNote
            key={note.id}
            {...{ paper, host, used }}
            note={note.stored}
            isCurrent={pages[matching.indexOf(note)] === state.currentPage}
            list="all"
            heading={note.underHeading === shown[at - 1]?.underHeading ? undefined : note.underHeading}
          />
        ))}
      </ol>
      {range.end < matching.length && (
        <Button variant="quiet" onClick={range.showMore}>
          Show more
        </Button>
      )}
    </div>
  );
}

interface About {
  readonly place: { readonly folder: string; readonly path: string };
  readonly linkedFrom: readonly NoteLink[];
}

/** Says which papers link to this one, and where its notes are kept. */
function AboutNotes({ paper }: { readonly paper: PaperController }): JSX.Element | null {
  const { editor } = paper.host;
  // The host sends the notes again whenever any paper's have changed.
  const { notes } = paper.notes.service.state;
  const [about, setAbout] = useState<About>();
  useLayoutEffect(() => {
    if (editor) editor("aboutNotes", {}).then(setAbout).catch(ignoring("the list works without the notes' location"));
  }, [notes]);
  if (!editor || !about) return null;
  const { place, linkedFrom } = about;
  const choose = (): void =>
    announceFailure(
      editor("chooseNotesLocation", {})
        .then(() => editor("aboutNotes", {}))
        .then(setAbout),
    );
  return (
    <>
      {linkedFrom.length > 0 && (
        <p class="path-meta">
          Linked from{" "}
          {linkedFrom.flatMap(({ link, label }, at) => [
            at > 0 && ", ",
            <a key={link} href="#" data-link={link}>
              {label}
            </a>,
          ])}
        </p>
      )}
      <p class="path-meta">
        Saved as Markdown in <span title={place.path}>{place.folder}</span>.{" "}
        <Button variant="link" class="in-sentence" aria-label="Change where notes are saved" onClick={choose}>
          Change…
        </Button>
      </p>
    </>
  );
}
