// The Notes screen: what the reader wrote, asked, broke and guessed, beside what to remember.
import { hasCrop } from "#reading/model/note";
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { formatCount, joinList } from "#base/text";
import { pathAnchor } from "#reading/model/anchor";
import { type NotebookItem, composeNotebook, describeOmitted, exportedItems, placeOf } from "#reading/export/notebook";
import { chosenNames, type ReadyStep } from "#reading/path/path";
import { type AnnotationFilter, listAnnotations } from "#reading/notes/annotation-list";
import { summaryStep } from "#reading/model/note";
import { answerNoteOf, countOwnNotes } from "#reading/path/answer-notes";
import { visibleNotes } from "../../notes/notes-state";
import { NoteFilter, noFilter } from "../paper/note-filter";
import { PaperSummary } from "../paper/paper-summary";
import { RestoredDrafts, restoredEditors } from "../paper/restored-drafts";
import { Borrowed } from "../borrowed";
import { composeOnStep } from "../step-note";
import type { Group } from "#programs/wire/meeting";
import type { Note } from "#programs/wire/note";
import { YourRuns } from "../../pane/your-runs";
import { type CrossedOutRule, RulePicture } from "../rule-picture";
import { useStore } from "../../platform/store";
import { Alert } from "../../ui/alert";
import { announceFailure } from "../../ui/status";
import { textSizeMenu, TextTools } from "../../ui/text-tools";
import { useLoaded } from "../../ui/use-loaded";
import type { StepProps } from "../step-props";
import { TextAction } from "../text-action";
import { addNote, NewQuestion } from "./ask-form";
import { NotebookEntry } from "./notebook-entry";
import { subjectOf, subjects } from "./notebook-items";
import { DraftForm, questionActions } from "./draft-form";
import { exportedMishaps } from "./exported-mishaps";
import { KeyPicture } from "./key-picture";
import { MishapLists } from "./mishap-lists";
import { loadMishaps, type Mishaps, useMishaps } from "./mishaps";
import { FailurePicture } from "./failure-picture";
import { StrayDrafts } from "./stray-drafts";
import { Background, hasTakeaways, linesToRemember, NextSteps, Takeaways } from "./takeaways";
import { useSections } from "./use-sections";

type Props = StepProps<ReadyStep>;

const noGroup: Group = { canAddToAgenda: false, member: "" };

const noMishaps: Mishaps = { crossedOut: [], wrongGuesses: [], invented: [] };
const titles = { open: "My questions", answers: "My answers", notes: "My notes" } as const;

export function NotesScreen(props: Props): JSX.Element {
  const { path, progress, host } = props;
  const drawn = useRef<HTMLDivElement>(null);
  const [filter, setFilter] = useState<AnnotationFilter>();
  const { value: loadedGroup, error } = useLoaded(host.group);
  // A question's buttons depend on the group, so its form waits. Otherwise they would move under the pointer.
  const askedGroup = error === undefined ? loadedGroup : noGroup;
  const group = loadedGroup ?? noGroup;
  const loaded = useMishaps(path, progress);
  const mishaps = loaded ?? noMishaps;
  const [replayed, setReplayed] = useState<CrossedOutRule>();
  const play = (rule: CrossedOutRule): void => {
    setReplayed(rule);
    host.pane.close();
  };
  const notes = visibleNotes(useStore(host.notes));
  useStore(host.drafts);
  const typed = Object.fromEntries(host.drafts.all("answer").map(({ key, text }) => [key, text]));
  const notebook = composeNotebook(path, notes, { ...progress, drafts: typed });
  const sections = useSections(host, path, notes);
  const place = ({ note }: NotebookItem): string => {
    const paper = note?.citation && host.papers.loads.state.get(note.citation.reading)?.paper;
    return placeOf(note && paper ? paper.notes.withHeading(note) : note, path, note && sections.get(note.id));
  };
  const title = `My notes on ${joinList(chosenNames(path)) || path.title.replace(/: .*/s, "")}`;
  const subtitle = path.meeting === undefined ? "" : `For ${group.name ?? "the meeting"} on ${path.meeting}.`;
  const written = Object.values(notebook).flat();
  const omitted = describeOmitted(written);
  const exportNotebook = async (): Promise<void> => {
    const picture = drawn.current?.querySelector(".brief-picture svg");
    const pictures = new Map<string, string | undefined>();
    for (const note of notes.filter(({ citation }) => hasCrop(citation)))
      pictures.set(
        note.id,
        await host.papers.loads.state.get(note.citation?.reading ?? "")?.paper?.notes.pictureOf(note),
      );
    const own = (list: keyof typeof titles) => ({
      title: titles[list],
      items: exportedItems(notebook[list], place, pictures),
    });
    const plain = (texts: readonly string[]) => texts.map((text) => ({ context: "", text }));
    await host.call("exportNotebook", {
      title,
      subtitle,
      svg: picture ? new XMLSerializer().serializeToString(picture) : undefined,
      lists: [
        own("open"),
        ...(await exportedMishaps(await loadMishaps(path, progress))),
        own("answers"),
        own("notes"),
        { title: "What to remember", items: plain(linesToRemember(props)) },
      ],
    });
  };
  const openStep = (id: string): void => host.reveal(pathAnchor(id));
  const writers = [
    { service: host.notes, view: host.notesView },
    ...[...host.papers.loads.state.values()].flatMap(({ paper }) => paper?.notes ?? []),
  ];
  const drafts = writers.flatMap(({ service }) => restoredEditors(service));
  const isEmpty = loaded !== undefined && written.length + drafts.length + Object.values(mishaps).flat().length === 0;
  const summary = answerNoteOf(notes.toReversed(), summaryStep, undefined);
  const matching = filter && new Set(listAnnotations(notes, filter));
  const isListed = ({ note }: NotebookItem<Note>): boolean =>
    !note || (note !== summary && (matching?.has(note) ?? true));
  const noun = path.readings[0]?.noun ?? "paper";
  const settled = [...notebook.notes, ...notebook.answers].filter(isListed);
  const open = notebook.open.filter(isListed);
  const count = countOwnNotes(notes);
  const entries = (items: readonly NotebookItem<Note>[]): JSX.Element => (
    <ul>
      {items.map((item) => (
        <NotebookEntry key={item.key} {...props} item={item} place={place(item)} group={askedGroup} />
      ))}
    </ul>
  );
  const pictured = mishaps.crossedOut.find(({ ownRun }) => ownRun) ?? mishaps.crossedOut[0];
  const failure = replayed ? (
    <RulePicture
      {...props}
      rule={replayed}
      caveat={mishaps.crossedOut.find(({ lab, rule }) => lab.id === replayed.lab && rule.id === replayed.id)?.caveat}
      vocabulary={progress.vocabulary}
      restore={() => setReplayed(undefined)}
    />
  ) : (
    pictured && <FailurePicture {...pictured} />
  );
  const usesPane = failure !== undefined || hasTakeaways(path);
  return (
    <div class="text-column brief">
      <header>
        <h1>{count > 0 ? formatCount(count, "note") : "Notes"}</h1>
        <p class="path-meta">{path.title}</p>
        <TextTools
          find={count > 1 || filter ? () => setFilter(filter ? undefined : noFilter) : undefined}
          isFinding={filter !== undefined}
          size={textSizeMenu(host.resizeText)}
          writeNote={() => composeOnStep(host.drafts, "note")}
          more={[
            { title: "Export…", icon: "export", choose: () => announceFailure(exportNotebook()) },
            ...(host.editor ? [] : [{ title: "Print", choose: () => print() }]),
          ]}
        />
      </header>
      {filter && <NoteFilter {...{ notes, filter, setFilter }} takesFocus />}
      <div class="column-text brief-lists">
        <Alert kind="banner" text={error} />
        {writers.map(({ service, view }) => (
          <RestoredDrafts {...{ service, view }} query={filter?.query ?? ""} />
        ))}
        <PaperSummary
          service={host.notes}
          drafts={host.drafts}
          view={host.notesView}
          session={path.session}
          note={summary}
          {...{ notes, noun }}
        />
        {isEmpty && (
          <p class="brief-nothing">
            Select any words in the {path.scenes.length > 0 && "guide or the "}
            {noun} to make a note, and it will appear here.
          </p>
        )}
        <section>
          {open.length > 0 && <h2>{titles.open}</h2>}
          {entries(open)}
          <AddQuestion {...props} />
          {askedGroup && <NewQuestion {...props} group={askedGroup} />}
          <StrayDrafts {...props} notebook={notebook} />
        </section>
        {subjects.map((subject) => {
          const items = settled.filter((item) => subjectOf(item) === subject);
          return (
            items.length > 0 && (
              <section key={subject}>
                <h2>{`On the ${subject === "reading" ? noun : subject}`}</h2>
                {entries(items)}
              </section>
            )
          );
        })}
        <MishapLists {...mishaps} {...{ play, openStep }} pane={host.pane} />
        <YourRuns pane={host.pane} progress={progress} />
        {!usesPane && <Background {...props} group={group} />}
        <NextSteps {...props} group={group} />
        <p class="path-meta">
          {subtitle} <span class="brief-status">{omitted}</span>
        </p>
        <Borrowed selector=".unsaved-notes" />
      </div>
      {usesPane && <Takeaways {...props} {...{ group, failure }} />}
      {/* The picture for printing and exporting, whatever the pane shows. */}
      <div class="brief-printed" ref={drawn}>
        {pictured ? (
          <FailurePicture {...pictured} />
        ) : (
          path.picture && (
            <div class="brief-picture">
              <KeyPicture path={path} done={progress.done} />
            </div>
          )
        )}
      </div>
    </div>
  );
}

const newQuestion = { type: "question", key: "open question", text: "" } as const;

function AddQuestion(props: Props): JSX.Element {
  const { drafts } = props.host;
  const draft = drafts.get(newQuestion.type, newQuestion.key);
  const save = async (text: string): Promise<Note | undefined> => {
    const note = await addNote(props, "question", text);
    drafts.discard(newQuestion);
    return note;
  };
  return (
    <div class="brief-add">
      {draft ? (
        <DraftForm
          label="Your question"
          {...{ drafts, draft }}
          takesFocus={draft.text === ""}
          actions={questionActions(props.host, save)}
          submitsOnEnter
        />
      ) : (
        <TextAction icon="plus" onClick={() => void drafts.put(newQuestion)}>
          Ask a question
        </TextAction>
      )}
    </div>
  );
}
