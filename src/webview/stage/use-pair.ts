// Plays the two sides of a pair as a sequence of phases: up to the decision, a pause, and on to the end. The reader's
// first touch of a control ends the sequence.
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { Pair, Side } from "../../lab-kit/story/pair";
import { beatsOf } from "../../lab-kit/story/clip";
import { goTo } from "../player/state/keys";
import { openClip } from "../player/state/opening";
import type { PlayerState, SetState } from "../player/state/player-state";
import { pause } from "../player/story/playback";
import { play } from "../player/state/animation";
import { prefersReducedMotion } from "../player/story/use-playback";
import type { Arrangement } from "./arrangement";
import { isResting } from "./clip-view";

export const sideNames = ["kept", "broken"] as const;
export type SideName = (typeof sideNames)[number];

interface Phase {
  readonly sides: readonly SideName[];
  readonly until: "decidedAt" | "to";
}

/** How long the picture rests after a phase. */
const HOLD_MS = 1600;

/** Where there is room for one side, only the one that the reader has just switched to plays. */
function phasesOf(isSingle: boolean, first: SideName): readonly Phase[] {
  const sides: readonly SideName[] = isSingle ? [first] : sideNames;
  return [
    { sides, until: "decidedAt" },
    { sides, until: "to" },
  ];
}

/** Returns the state of one side that corresponds to a state of the other. Their ends correspond. */
function correspondingState(side: Side, other: Side, cursor: number): number {
  if (cursor === other.to) return side.to;
  const position = beatsOf(other).findLastIndex(({ to }) => to <= cursor);
  return position < 0 ? side.from : (beatsOf(side)[position]?.to ?? side.to);
}

interface Playback {
  readonly states: Readonly<Record<SideName, PlayerState>>;
  /** The side that the caption and the slider follow, and the only one on screen if there is room for one. */
  readonly lead: SideName;
  /** The index of the current phase; undefined once the sequence is over. */
  readonly phase: number | undefined;
}

function opening(pair: Pair, lead: SideName, plays: boolean): Playback {
  const open = (side: Side): PlayerState => ({ ...openClip(side), cursor: plays ? side.from : side.to });
  return { states: { kept: open(pair.kept), broken: open(pair.broken) }, lead, phase: plays ? 0 : undefined };
}

/** Nothing plays until the arrangement is known. */
export function usePair(pair: Pair, arrangement: Arrangement | undefined, first: SideName) {
  const [playback, setPlayback] = useState(() => opening(pair, first, !prefersReducedMotion()));
  const { states, phase: index } = playback;
  const isSingle = arrangement === "single";
  const lead: SideName = isSingle ? playback.lead : first;
  const phase = arrangement && index !== undefined ? phasesOf(isSingle, first)[index] : undefined;
  type Change = (state: PlayerState, side: Side) => PlayerState;
  const update = (sides: readonly SideName[], change: Change, rest?: Partial<Playback>): void =>
    setPlayback((prev) => {
      const changed = sides.map((name) => [name, change(prev.states[name], pair[name])] as const);
      return { ...prev, ...rest, states: { ...prev.states, ...Object.fromEntries(changed) } };
    });
  useLayoutEffect(() => {
    if (!phase) return;
    const start: Change = (state, side) => (state.cursor < side[phase.until] ? play(state, side[phase.until]) : state);
    update(phase.sides, start);
  }, [index, arrangement]);
  const isDone = phase?.sides.every(
    (name) => states[name].cursor >= pair[name][phase.until] && isResting(states[name]),
  );
  useEffect(() => {
    if (!isDone || index === undefined) return undefined;
    const isLast = index === phasesOf(isSingle, first).length - 1;
    const timer = setTimeout(() => update([], pause, { phase: isLast ? undefined : index + 1 }), isLast ? 0 : HOLD_MS);
    return () => clearTimeout(timer);
  }, [isDone, index]);
  const visible: readonly SideName[] = isSingle ? [lead] : sideNames;
  const isPlaying = phase !== undefined || visible.some((name) => states[name].playing);
  const resume: Change = (state, side) => (state.cursor < side.to ? play(state) : state);
  /** Plays one side, from just before its decision. */
  const show = (name: SideName): void => {
    const replay: Change = (_, side) => {
      const cursor = prefersReducedMotion() ? side.to : Math.max(side.from, side.decidedAt - 1);
      return resume({ ...openClip(side), cursor }, side);
    };
    update(sideNames, (state, side) => (side === pair[name] ? replay(state, side) : pause(state)), {
      phase: undefined,
      lead: name,
    });
  };
  return {
    states,
    lead,
    visible,
    isPlaying,
    setState:
      (name: SideName): SetState =>
      (change) =>
        update([name], change),
    toggle: (): void => {
      if (isPlaying) update(sideNames, pause, { phase: undefined });
      else if (states[lead].cursor < pair[lead].to) update(visible, resume);
      else if (lead !== first) show(lead);
      else setPlayback(opening(pair, first, true));
    },
    seek: (cursor: number): void =>
      update(
        sideNames,
        (state, side) => goTo(state, side === pair[lead] ? cursor : correspondingState(side, pair[lead], cursor)),
        { phase: undefined },
      ),
    show,
  };
}
