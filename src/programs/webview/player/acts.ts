// Lists a simulation's acts. Any of them can be chosen at any time.
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { isOutsideLesson } from "#simulator/lab-kit/play/first-moves";
import type { ActTab } from "./frame/parts";
import { beginInventing, type PlayerState, turnIn, isInventing } from "./state/player-state";
import { beginChallenge, beginFreePlay } from "./turn/entering";
import { nextGoal, type Records } from "./turn/records";

interface Act extends Omit<ActTab, "choose"> {
  readonly begin: (state: PlayerState) => PlayerState;
}

export interface Achievements {
  readonly hasFinishedLesson: boolean;
  readonly records: Records;
  readonly hasInvented: boolean;
}

/** A simulation without goals has only its lesson. No act is current in a story, and the first is after a takeover. */
export function actsOf(state: PlayerState, { hasFinishedLesson, records, hasInvented }: Achievements): readonly Act[] {
  const turn = isInventing(state) ? undefined : turnIn(state);
  const isFreePlay = turn !== undefined && turn.challenge === undefined;
  const isInLesson = isFreePlay && !isOutsideLesson(turn);
  const [firstGoal] = listedChallenges(state.lab);
  const openGoal = nextGoal(state.lab, records);
  // The turn that “Invent it” interrupted is resumed rather than restarted.
  const waiting = isInventing(state) ? turnIn(state) : undefined;
  const isWaiting = (hasGoal: boolean): boolean =>
    waiting !== undefined && !isOutsideLesson(waiting) && hasGoal === (waiting.challenge !== undefined);
  return [
    {
      title: "Make it work",
      isCurrent: isFreePlay,
      isDetour: isFreePlay && !isInLesson,
      isDone: hasFinishedLesson,
      begin: (prev) => (isWaiting(false) ? prev : beginFreePlay(prev)),
    },
    ...(firstGoal
      ? [
          {
            title: "Break it",
            isCurrent: turn?.challenge !== undefined,
            isDone: !openGoal,
            begin: (prev: PlayerState) => (isWaiting(true) ? prev : beginChallenge(prev, (openGoal ?? firstGoal).id)),
          },
        ]
      : []),
    ...(state.lab.invention
      ? [{ title: "Invent it", isCurrent: isInventing(state), isDone: hasInvented, begin: beginInventing }]
      : []),
  ];
}
