// The slider that a lesson's prompt may offer, and the replay that the picture shows while it is in use.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { replayWithSlider, sliderAt } from "#simulator/lab-kit/play/slider";
import type { Turn } from "#simulator/lab-kit/play/turn";
import { withCurlyQuotes } from "#reading/markdown/escape";

/** Any change to the lesson's own turn puts its picture back. */
export function useSlider(turn: Turn): { readonly replay?: Turn | undefined; readonly slider?: JSX.Element } {
  const [dragged, setDragged] = useState<{ readonly turn: Turn; readonly replay: Turn }>();
  const offered = sliderAt(turn);
  if (!offered) return {};
  const { setting, label, min, max, step } = offered;
  const replay = dragged?.turn.run === turn.run && dragged.turn.cursor === turn.cursor ? dragged.replay : undefined;
  const slider = (
    <div class="lesson-slider">
      <label>
        {label}
        <input
          type="range"
          {...{ min, max, step }}
          value={Number((replay ?? turn).setup.parameters[setting])}
          onInput={({ currentTarget }) =>
            setDragged({ turn, replay: replayWithSlider(turn, offered, currentTarget.valueAsNumber) })
          }
        />
      </label>
      <output>{replay && withCurlyQuotes(offered.tell(replay))}</output>
    </div>
  );
  return { replay, slider };
}
