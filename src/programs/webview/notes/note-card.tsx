// The card that displays a saved note. It only forwards user actions; `NotesView` carries them out.
import type { ComponentChildren } from "preact";
import { collapseWhitespace, ellipsise, upperFirst } from "#base/text";
import { isOnAgenda } from "#reading/meeting/agenda-notes";
import { colourOf } from "#reading/notes/annotation-list";
import {
  type Citation,
  hasCrop,
  type HighlightColour,
  highlightColours,
  isSummary,
  type NoteAudience,
  placeName,
  quotationMarks,
  type Quote,
} from "#reading/model/note";
import type { Note, CitablePaper } from "#programs/wire/reader";
import type { PaperTarget } from "#programs/wire/paper-target";
import { Button } from "../ui/button";
import { TalkButton } from "../ui/talk-item";
import { useUniqueId } from "../ui/use-unique-id";
import { AudienceMenu, explainPrivacy } from "./note-audience";
import { noteStopId } from "#reading/path/talk";
import { privacyOf } from "#reading/publishing/privacy";
import { NoteBody } from "./note-body";
import { markerOf } from "./note-highlights";
import { checkboxLabel, noteKindLabels, accessibleName } from "./note-kinds";
import { doubtAt, type LocatedNote, type NoteLocation, pageAt, type Passage, quoteAt } from "./note-location";
import { QuotedWords } from "./quoted-words";
import { firstAnswerIn, literalText, withoutAnswers } from "#reading/model/asked-question";

export interface NoteActions {
  readonly edit: (note: Note) => void;
  /** Shows a question in the pane. Unless `sends` is set, no model is asked. */
  readonly ask: (note: Note, sends: boolean) => void;
  readonly askGroup?: ((note: Note) => void) | undefined;
  readonly remove: (note: Note) => void;
  readonly openFile?: ((id: string) => void) | undefined;
  /** Copies the area that a note is on. Only in a paper. */
  readonly copyPicture?: ((note: Note) => void) | undefined;
  readonly showPassage: (note: Note) => void;
  readonly setDone: (note: Note, done: boolean) => void;
  readonly setColour: (note: Note, colour: HighlightColour) => void;
  readonly setAudience: (note: Note, audience: NoteAudience) => void;
  /** Moves a private note from a shared folder to the personal one. */
  readonly moveOut: (note: Note) => void;
  /** Shows and focuses the buttons that adjust the note's passage. */
  readonly adjust?: ((note: Note) => void) | undefined;
  readonly openPaper: (target: PaperTarget) => void;
  /** Reattaches a note to `location`, or by default to the current selection. */
  readonly attach: (note: Note, location?: NoteLocation) => void;
  /** Reattaches a displaced note to the place where it is shown. */
  readonly keep: (note: Note) => void;
  /** Reattaches a note to the area that the reader draws next. */
  readonly redraw: (note: Note) => void;
  /** Reports the hovered or focused note, or undefined when there is none. */
  readonly highlight: (note: Note | undefined) => void;
}

export interface NoteCardProps extends LocatedNote {
  /** Set when the note's passage is no longer in the text. `candidate` is the closest match, if any. */
  readonly lost: { readonly candidate: Passage | undefined } | undefined;
  /** Set when the note is no longer on the exact text that it quotes. */
  readonly moved?: boolean | undefined;
  readonly papers: readonly CitablePaper[];
  readonly actions: NoteActions;
  /** Where the passage is, such as "p. 3", on a card that stands away from it. */
  readonly place?: string | undefined;
  /** Set in a list, where the quotation is all that shows of the passage. */
  readonly isQuotedInFull?: boolean;
  /** Stands in for the quotation. */
  readonly children?: ComponentChildren;
}

export function NoteCard(props: NoteCardProps) {
  const { note, location, lost, moved, papers, actions, place, children } = props;
  const shorten = props.isQuotedInFull ? collapseWhitespace : truncate;
  const quote = quoteAt(location);
  const name = accessibleName(note, location);
  const label = isSummary(note) ? "Summary" : noteKindLabels[note.kind];
  const box = checkboxLabel(note.kind);
  const isOwn = note.author === undefined;
  const writer = note.creator ?? note.author;
  const isPlain = note.html !== undefined && !box && writer === undefined && !place && !isSummary(note);
  const answer = firstAnswerIn(note.body);
  // Whatever the reader has added to a question is still worth its card.
  const isAnswered = answer && !answer.isUnfinished && !withoutAnswers(note.body).includes("\n\n");
  const canAsk = isOwn && note.kind === "question" && !note.done && !note.answers && !note.coveredBy;
  return (
    <article
      class={`note kind-${note.kind}${note.done ? " done" : colourOf(note) ? " marked" : ""} colour-${markerOf(note)}${isAnswered ? " answered" : ""}`}
      data-note={note.id}
      aria-label={note.creator === undefined ? name : `${note.creator}: ${name}`}
      // A folded card opens with the focus, and on a website another member's has no button to take it.
      tabIndex={isOwn || actions.openFile ? undefined : 0}
      onPointerEnter={() => actions.highlight(note)}
      onPointerLeave={() => actions.highlight(undefined)}
      onFocusCapture={() => actions.highlight(note)}
      onBlurCapture={() => actions.highlight(undefined)}
      onKeyDown={({ key, repeat }) => isOwn && !repeat && /^(Delete|Backspace)$/.test(key) && actions.remove(note)}
    >
      <AudienceMenu note={note} choose={(audience) => actions.setAudience(note, audience)} />
      <p class="note-kind" hidden={isPlain}>
        {box && (
          <label title={note.done ? box : `Mark as ${box.toLowerCase()}`}>
            <input
              type="checkbox"
              aria-label={box}
              checked={note.done}
              disabled={!isOwn}
              onChange={({ currentTarget }) => actions.setDone(note, currentTarget.checked)}
            />
          </label>
        )}
        <span>
          {writer === undefined ? (
            label
          ) : (
            <>
              {label} by <b>{writer}</b>
            </>
          )}
          {box && note.done && `, ${box.toLowerCase()}`}
        </span>
        {place && (
          <Button variant="quiet" class="note-place" onClick={() => actions.showPassage(note)}>
            {place}
          </Button>
        )}
      </p>
      {privacyOf(note) === "other mark" && <p class="note-lost">Held back. {explainPrivacy("other mark")}</p>}
      {note.isExposed && (
        <div class="note-lost">
          <p>This note has private text, but it is in a file that your group can read.</p>
          <p class="note-attach">
            <Button onClick={() => actions.moveOut(note)}>Move to my folder</Button>
          </p>
        </div>
      )}
      {quote && (
        <blockquote
          class={moved ? "note-quote reworded" : "note-quote"}
          data-whole={hasCrop(note.citation) || undefined}
        >
          {lost ? (
            <>“{shorten(quote.exact)}”</>
          ) : (
            <Button variant="quiet" title="Show the passage" onClick={() => actions.showPassage(note)}>
              {note.citation?.isCode && props.isQuotedInFull ? (
                <code>{note.citation.quotation}</code>
              ) : (
                <QuotedWords words={shorten(shownQuotation(quote, note.citation))} citation={note.citation} />
              )}
            </Button>
          )}
        </blockquote>
      )}
      {children}
      {quote && lost && isOwn && (
        <LostNotice note={note} words={quote.exact} candidate={lost.candidate} actions={actions} />
      )}
      {quote && moved && !lost && (
        <p class="note-lost">
          This passage has been reworded.{" "}
          {isOwn && (
            <>
              <KeepHere note={note} actions={actions} look="quiet" /> ·{" "}
              <AttachToSelection note={note} actions={actions} look="quiet" />
            </>
          )}
        </p>
      )}
      <DoubtNotice note={note} location={location} actions={actions} />
      {note.citation && pageAt(location) === undefined && (
        <CitationView note={note} citation={note.citation} papers={papers} open={actions.openPaper} />
      )}
      {note.html !== undefined && <NoteBody html={note.html} />}
      {(answer ?? canAsk) && (
        <Button variant="link" class="note-answer" onClick={() => actions.ask(note, !answer)}>
          {answer
            ? `Show the ${answer.isUnfinished ? "unfinished " : ""}answer by ${literalText(answer.model)}`
            : "Ask for an answer"}
        </Button>
      )}
      <CardActions
        note={note}
        isArea={location.kind === "area"}
        adjust={
          location.kind === "area"
            ? actions.adjust && (() => actions.redraw(note))
            : quote && !lost && !moved
              ? actions.adjust
              : undefined
        }
        // Room is short beside a PDF, whose list of notes opens the reader's file.
        actions={isOwn && pageAt(location) !== undefined ? { ...actions, openFile: undefined } : actions}
      />
    </article>
  );
}

function ColourChoice({ note, actions }: Pick<NoteCardProps, "note" | "actions">) {
  // A note on a paper has a second card in the guide, which must not join this group.
  const group = useUniqueId();
  // Hovering over a card tints its passage, so remove the tint to let the highlight's colour show.
  const showColour = (): void => actions.highlight(undefined);
  return (
    <span class="note-colours" role="radiogroup" aria-label="Colour" onPointerEnter={showColour} onFocusIn={showColour}>
      {highlightColours.map((colour) => (
        <input
          type="radio"
          class={`swatch colour-${colour}`}
          name={group}
          aria-label={upperFirst(colour)}
          title={upperFirst(colour)}
          checked={colour === (note.colour ?? "yellow")}
          onChange={() => actions.setColour(note, colour)}
        />
      ))}
    </span>
  );
}

function CardActions({
  note,
  isArea,
  adjust,
  actions,
}: Pick<NoteCardProps, "note" | "actions"> & { readonly isArea: boolean; readonly adjust: NoteActions["adjust"] }) {
  return (
    <p class="note-actions">
      {note.author === undefined && (
        <>
          {!note.done && colourOf(note) && <ColourChoice note={note} actions={actions} />}
          <Button variant="quiet" data-edit onClick={() => actions.edit(note)}>
            {note.kind === "highlight" && note.body === "" ? "Add a note" : "Edit"}
          </Button>
          {actions.askGroup && note.kind === "question" && !note.done && !note.coveredBy && !isOnAgenda(note) && (
            <Button variant="quiet" onClick={() => actions.askGroup?.(note)}>
              Ask the group
            </Button>
          )}
          {note.body.trim() !== "" && !privacyOf(note) && !isOnAgenda(note) && (
            <TalkButton stop={noteStopId(note.id)} />
          )}
          {adjust && (
            <Button
              variant="quiet"
              title="Change what the note marks"
              data-adjust
              onClick={({ currentTarget }) => {
                // Safari does not focus a button that is clicked.
                currentTarget.focus();
                adjust(note);
              }}
            >
              Adjust
            </Button>
          )}
          {/* The second click of a double click would land on the next card. */}
          <Button variant="quiet" onClick={({ detail }) => detail < 2 && actions.remove(note)}>
            Delete
          </Button>
        </>
      )}
      {isArea && actions.copyPicture && (
        <Button variant="quiet" onClick={() => actions.copyPicture?.(note)}>
          Copy picture
        </Button>
      )}
      {actions.openFile && (
        <Button variant="quiet" onClick={() => actions.openFile?.(note.id)}>
          Open file
        </Button>
      )}
    </p>
  );
}

function LostNotice({
  note,
  words,
  candidate,
  actions,
}: {
  readonly note: Note;
  readonly words: string;
  readonly candidate: Passage | undefined;
  readonly actions: NoteActions;
}) {
  return (
    <div class="note-lost">
      <p>
        {candidate ? (
          <>
            {candidate.quote.exact === words
              ? "The text around this passage has changed. The same words stand here: "
              : "This passage was removed from the text. The closest one now: "}
            <Button variant="quiet" title="Show the passage" onClick={() => actions.showPassage(note)}>
              “{truncate(candidate.quote.exact)}”
            </Button>
          </>
        ) : (
          "This passage was removed from the text, and nothing like it remains. You can select a new one."
        )}
      </p>
      <p class="note-attach">
        {candidate && <Button onClick={() => actions.attach(note, candidate)}>Attach to this passage</Button>}
        <AttachToSelection note={note} actions={actions} look="secondary" />
      </p>
    </div>
  );
}

const doubts = {
  page: "This note was made on another version of the PDF, whose pages differ.",
  changed: "This figure may have changed since the note was made.",
  lost: "This area was not found in this version of the PDF.",
};

function DoubtNotice({ note, location, actions }: Pick<NoteCardProps, "note" | "location" | "actions">) {
  const doubt = doubtAt(location);
  if (!doubt) return null;
  return (
    <div class="note-lost">
      <p>{doubts[location.kind === "page" ? "page" : doubt.kind]}</p>
      {doubt.picture && <img src={doubt.picture} alt="The area as it was" />}
      {note.author === undefined && (
        <p class="note-attach">
          {doubt.kind === "changed" && <KeepHere note={note} actions={actions} look="secondary" />}
          {location.kind === "area" && <Button onClick={() => actions.redraw(note)}>Draw it again</Button>}
        </p>
      )}
    </div>
  );
}

type AttachProps = Pick<NoteCardProps, "note" | "actions"> & { readonly look: "quiet" | "secondary" };

const KeepHere = ({ note, actions, look }: AttachProps) => (
  <Button variant={look} onClick={() => actions.keep(note)}>
    Keep it here
  </Button>
);

function AttachToSelection({ note, actions, look }: AttachProps) {
  return (
    <Button variant={look} onPointerDown={(event) => event.preventDefault()} onClick={() => actions.attach(note)}>
      Attach to selection
    </Button>
  );
}

function CitationView({
  note,
  citation,
  papers,
  open,
}: {
  readonly note: Note;
  readonly citation: NonNullable<Note["citation"]>;
  readonly papers: readonly CitablePaper[];
  readonly open: (target: PaperTarget) => void;
}) {
  const paper = papers.find(({ id }) => id === citation.reading);
  const source = `${paper?.title ?? citation.reading}, ${placeName(citation)}`;
  return (
    <p class="note-cited">
      {citation.quotation !== "" && (
        <>
          <QuotedWords words={citation.quotation} citation={citation} />{" "}
        </>
      )}
      {paper ? (
        <Button
          variant="quiet"
          title="Open this page"
          onClick={() =>
            open({
              reading: paper.id,
              ...(citation.quotation === "" ? { place: `p. ${citation.page}` } : { note: note.id }),
            })
          }
        >
          {source}
        </Button>
      ) : (
        <span>{source}</span>
      )}
    </p>
  );
}

/** A citation may word its passage better than the PDF's own text does. */
export const shownQuotation = ({ exact }: Quote, citation: Citation | undefined): string =>
  citation?.around?.printed === exact ? citation.quotation : exact;

const quotationMax = 120;

/** Shortens a quotation, at the end of a word if there is one nearby, and never before a formula. */
export function truncate(text: string): string {
  const line = text.replace(/\s+/g, " ");
  const lastMark = Math.max(...Object.values(quotationMarks).map((mark) => line.lastIndexOf(mark)));
  const lengthMax = Math.max(quotationMax, lastMark + quotationMax / 3);
  return line.length <= lengthMax ? line : ellipsise(line, lengthMax).replace(/ \S{0,20}…$/, "…");
}
