// Lists a simulation's goals. Each ticks itself when it is reached, and choosing one sets it up.
import type { JSX } from "preact";
import { formatCount } from "#base/text";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { Icon } from "#simulator/views/icon.tsx";
import { applyVocabulary } from "#simulator/views/presenter";
import { asLabel } from "../story/story";
import type { Records } from "./records";
import type { TurnControls } from "./use-turn";

export function GoalList({
  state,
  dispatch,
  context,
  records,
  close,
}: TurnControls & { readonly records: Records; readonly close: () => void }): JSX.Element {
  const { turn } = state.mode;
  return (
    <ul class="goal-list" aria-label="Goals">
      {listedChallenges(turn.lab).map(({ id, title }) => {
        const record = records.get(id);
        const price = record && (record.price ?? `It took ${formatCount(record.moves, "move")}.`);
        return (
          <li key={id} class={record ? "is-won" : ""} aria-current={turn.challenge === id}>
            <span class="goal-tick" role="img" aria-label={record ? "Done" : "Not done yet"}>
              <Icon name="tick" />
            </span>
            <button
              type="button"
              aria-current={turn.challenge === id}
              onClick={() => {
                close();
                if (id !== turn.challenge) dispatch({ kind: "challenge", id });
              }}
            >
              {applyVocabulary(asLabel(title), context.presenter)}
            </button>
            {price && <small title={price}>{price}</small>}
          </li>
        );
      })}
    </ul>
  );
}
