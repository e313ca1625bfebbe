// “The run so far”: a story's key steps, or a turn's account.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { type AccountLine, accountOf } from "#simulator/lab-kit/play/account";
import { rewind } from "#simulator/lab-kit/play/turn";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { AccountList } from "../account-view";
import { goTo } from "../state/keys";
import { type PlayerState, recordingOf, turnIn } from "../state/player-state";
import { storyOf } from "../story/story";
import type { SideProps } from "./side-props";

function storyLines(state: PlayerState, upTo: number, presenter: Presenter): readonly AccountLine[] {
  const { keySteps, violations } = storyOf(state);
  return [...new Set([0, ...keySteps.keys(), ...violations])]
    .filter((at) => at <= upTo)
    .toSorted((a, b) => a - b)
    .map((at) => ({
      at,
      text: applyVocabulary(keySteps.get(at)?.title ?? (at === 0 ? "The start" : "It fails"), presenter),
      kind: violations.includes(at) ? "fault" : "effect",
    }));
}

export function RunJournal({ state, setState, presenter }: SideProps): JSX.Element {
  // Key steps remain listed after the user rewinds, so that they can click one to go forward again.
  const furthest = useMemo(() => ({ cursor: 0 }), [recordingOf(state)]);
  furthest.cursor = Math.max(furthest.cursor, state.cursor);
  const turn = turnIn(state);
  const lines = turn ? accountOf(rewind(turn, turn.length), presenter) : storyLines(state, furthest.cursor, presenter);
  return <AccountList lines={lines} cursor={state.cursor} seek={(at) => setState((prev) => goTo(prev, at))} />;
}
