// Renders the screen that the state names. The guide lies underneath, and its own screen adds only the path's bar.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { Path } from "#reading/path/path";
import { trackOf } from "#reading/path/track";
import { safeDecodeUri } from "#reading/model/anchor";
import { composePage } from "#reading/path/compose-page";
import { withSharedQuestions } from "#reading/meeting/agenda-notes";
import { LazyMeeting } from "../../meeting/lazy-meeting";
import { openQuestionOf } from "../../pane/state";
import { storedRuns } from "../../pane/stored-runs";
import { showHeader } from "../../session/session-header";
import { PathFrame } from "../../session/path-frame";
import { StepNote } from "../../session/step-note";
import type { PathHost } from "../../session/step-props";
import { pageElement } from "../../platform/html-element";
import { type ReadableStore, useSelected, useStore } from "../../platform/store";
import type { Actions } from "./actions";
import { type Screen, shownReading } from "./screens";
import { hadPlace, type State } from "./state";
import type * as ReadIt from "../../session/paper/read-it";
import type * as Ask from "../../session/ask/ask";
import { loadAsk } from "../../session/ask/load-ask";
import { Alert } from "../../ui/alert";
import { useImport, useLoaded } from "../../ui/use-loaded";
import { focusText } from "./focus-text";
import { useSharedQuestions } from "./use-shared-questions";

interface PageProps {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
  readonly host: PathHost;
  readonly endExcursion: () => void;
}

export function SessionPage({ store, actions, host, endExcursion }: PageProps): JSX.Element | null {
  const state = useStore(store);
  const {
    screen,
    fullPath,
    progress,
    openQuestion,
    selectedPoint,
    citation,
    notes,
    papers,
    pdfs: checked,
    agenda,
    logo,
    meetingStartedAt = 0,
    askedAt,
    proceedings,
    session,
    excursion,
  } = state;
  const shared = useSharedQuestions(state);
  const reading = useMemo(() => {
    if (!progress) return undefined;
    // A step with an answer, saved or not, stays on the path, even if a guide would replace it.
    const unsaved = Object.fromEntries(host.drafts.all("answer").map(({ key, text }) => [key, text]));
    const saved = Object.fromEntries(
      host.notes.state.notes.flatMap(({ id, answers, author }) => (answers && !author ? [[answers, id] as const] : [])),
    );
    const path = composePage(withSharedQuestions(fullPath, shared), {
      ...progress,
      notes: { ...progress.notes, ...saved },
      drafts: unsaved,
    });
    return { path, progress, update: actions.updateProgress, host };
  }, [fullPath, shared, progress]);
  const track = useMemo(() => {
    const pdfs = { ...Object.fromEntries(papers.filter(({ own }) => own).map(({ id }) => [id, true])), ...checked };
    return reading && trackOf(reading.path, pdfs, reading.progress);
  }, [reading, papers, checked]);
  useLayoutEffect(() => reading && showHeader(pageElement(), { ...reading, full: fullPath, actions }), [reading]);
  useFocusOnEntry(screen.kind);
  const place =
    shownReading(state) ?? (screen.kind === "path" ? placeOnPath(reading?.path, progress?.at) : screen.kind);
  const answer = reading && (
    <LazyAnswer key="answer" questions={actions.conversations.questions} {...reading} place={place} />
  );
  switch (screen.kind) {
    case "guide":
    case "path":
      return reading && track ? (
        <>
          <div id="path">
            <PathFrame
              {...reading}
              track={track}
              goBack={excursion && { act: endExcursion, hadPlace: hadPlace(excursion) }}
              notes={notes}
              openQuestion={openQuestion}
              selectedPoint={selectedPoint}
              citation={citation}
              isOpen={screen.kind === "path"}
            />
            {screen.kind === "path" && <StepNote host={host} session={reading.path.session} />}
          </div>
          {answer}
        </>
      ) : null;
    case "paper": {
      const id = screen.reading;
      const title = papers.find((paper) => paper.id === id)?.title ?? id;
      return reading ? (
        <>
          <FurtherReading key={id} {...reading} notes={notes} paper={{ id, title }} leave={actions.leavePaper} />
          <StepNote host={host} session={reading.path.session} />
          {answer}
        </>
      ) : null;
    }
    case "meeting":
      return (
        <LazyMeeting
          {...{ agenda, logo, askedAt, proceedings, shared, notes }}
          talk={progress?.talk ?? {}}
          lengthMinutes={progress?.talkMinutes ?? agenda.lengthMinutes}
          hasNotesLoaded={progress !== undefined}
          playedRuns={progress ? storedRuns(progress) : []}
          loadCommentary={async (id) => (await host.editor?.("commentary", { reading: id }))?.commentary?.remarks}
          season={safeDecodeUri(session.split("/").at(-2) ?? "")}
          point={screen.point}
          guides={fullPath}
          loadRemarks={host.remarks}
          papers={actions.papers}
          startedAt={meetingStartedAt}
          actions={actions.meeting}
        />
      );
  }
}

function FurtherReading(props: Parameters<typeof ReadIt.FurtherReading>[0]): JSX.Element | null {
  const { value: loaded, error } = useImport(() => import("../../session/paper/read-it"));
  if (error !== undefined) return <Alert kind="banner" text={error} />;
  return loaded ? <loaded.FurtherReading {...props} /> : null;
}

/** All the sections of a paper count as one place. */
function placeOnPath(path: Path | undefined, at: string | undefined): string | undefined {
  const step = path?.steps.find(({ id }) => id === at);
  return step?.part === "read" ? step.reading : step?.part;
}

type LazyAnswerProps = Omit<Ask.AnswerProps, "asked" | "question"> & Pick<Actions["conversations"], "questions">;

function LazyAnswer({ questions, ...props }: LazyAnswerProps): JSX.Element | null {
  const asked = useSelected(props.host.pane.store, openQuestionOf);
  const question = useStore(questions).get(asked?.note.id ?? "");
  const { value: loaded, error } = useLoaded(async () => asked && loadAsk(), String(asked !== undefined));
  if (error !== undefined) return <Alert kind="banner" text={error} />;
  return loaded && asked && question ? (
    <loaded.AnswerPane key={asked.note.id} {...props} {...{ asked, question }} />
  ) : null;
}

/** Focuses the new screen's text, unless the reader is working the bar from the keyboard. */
function useFocusOnEntry(screen: Screen["kind"]): void {
  const previous = useRef(screen);
  useLayoutEffect(() => {
    if (screen === previous.current) return;
    previous.current = screen;
    const focused = document.activeElement;
    const isLost = focused === document.body || !focused?.checkVisibility({ visibilityProperty: true });
    if ((isLost || focused?.matches(".path-bar :not(:focus-visible)")) && document.hasFocus()) focusText();
  }, [screen]);
}
