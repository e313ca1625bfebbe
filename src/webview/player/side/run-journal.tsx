// “The run so far”: a story's key steps, or a turn's moves and changes of situation. Choosing a line goes back to it.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { moveLabel } from "../../../lab-kit/play/moves";
import type { JournalEntry, Turn } from "../../../lab-kit/play/turn";
import { applyVocabulary, type Presenter } from "../../../views/presenter";
import { goTo } from "../state/keys";
import { type PlayerState, recordingOf, turnIn } from "../state/player-state";
import { storyOf } from "../story/story";
import type { SideProps } from "./side-props";

interface Line {
  readonly cursor: number;
  readonly text: string;
  readonly kind: string;
}

const isPassing = (entry: JournalEntry | undefined): boolean => entry?.kind === "situation" && !entry.outlook.tone;

/** Of several passing situations in a row, such as the rounds of an election, only the last is listed. */
const turnLines = (turn: Turn, presenter: Presenter): readonly Line[] =>
  turn.journal
    .filter((entry, at, all) => !(isPassing(entry) && isPassing(all[at + 1])))
    .map(({ cursor, ...entry }) =>
      entry.kind === "move"
        ? { cursor, text: moveLabel({ ...turn, cursor: entry.before }, entry.move, presenter), kind: "is-move" }
        : {
            cursor,
            text: applyVocabulary(entry.outlook.headline, presenter),
            kind: `tone-${entry.outlook.tone ?? "plain"}`,
          },
    );

function storyLines(state: PlayerState, upTo: number, presenter: Presenter): readonly Line[] {
  const { keySteps, violations } = storyOf(state);
  return [...new Set([0, ...keySteps.keys(), ...violations])]
    .filter((cursor) => cursor <= upTo)
    .toSorted((a, b) => a - b)
    .map((cursor) => ({
      cursor,
      text: applyVocabulary(keySteps.get(cursor)?.title ?? (cursor === 0 ? "The start" : "It fails"), presenter),
      kind: violations.includes(cursor) ? "tone-bad" : "tone-plain",
    }));
}

export function RunJournal({ state, setState, presenter }: SideProps): JSX.Element {
  // Key steps remain listed after the user rewinds, so that they can click one to go forward again.
  const furthest = useMemo(() => ({ cursor: 0 }), [recordingOf(state)]);
  furthest.cursor = Math.max(furthest.cursor, state.cursor);
  const turn = turnIn(state);
  const lines = turn ? turnLines(turn, presenter) : storyLines(state, furthest.cursor, presenter);
  const current = lines.findLastIndex(({ cursor }) => cursor <= state.cursor);
  const list = useRef<HTMLOListElement>(null);
  // Unlike `scrollIntoView`, this never scrolls the page around the list.
  useLayoutEffect(() => {
    const line = list.current?.querySelector<HTMLElement>("[aria-current]");
    const sheet = list.current?.parentElement;
    if (line) sheet?.scrollTo({ top: line.offsetTop - sheet.clientHeight / 2 });
  }, [current]);
  return (
    <ol class="run-journal" ref={list}>
      {lines.map(({ cursor, text, kind }, at) => (
        <li key={`${kind} ${cursor}`} class={kind} aria-current={at === current ? "step" : undefined}>
          <button type="button" onClick={() => setState((prev) => goTo(prev, cursor))}>
            {text}
          </button>
        </li>
      ))}
    </ol>
  );
}
