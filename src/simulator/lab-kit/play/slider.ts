// A lesson's slider, which replays the lesson's moves with another value of one setting.
import type { LabSlider } from "../lab-play";
import { promptAt } from "./first-moves";
import { startOver } from "./start";
import { act, advance, isAtRest, movesOf, type Turn } from "./turn";

/** A run that is not at rest after this many steps may never be. */
const SETTLING_STEPS = 400;

export const sliderAt = (turn: Turn): LabSlider | undefined =>
  turn.lab.play.sliders?.find(({ setting }) => setting === promptAt(turn)?.slider);

function settle(start: Turn): Turn {
  let turn = start;
  for (let count = 0; count < SETTLING_STEPS && !isAtRest(turn); count++) turn = advance(turn);
  return turn;
}

/** Returns the end of a separate run, in which the slider has this value. */
export function replayWithSlider(turn: Turn, { setting, parameters, moves }: LabSlider, value: number): Turn {
  const start = startOver(turn, { parameters: { ...parameters, [setting]: value } });
  return (moves ?? movesOf(turn).map(({ move }) => move)).reduce((now, move) => settle(act(now, move)), start);
}
