// Which passage of a text owns the stage, and the transitions. Scrolling (`choice.ts`), reading along (`read-along.ts`)
// and paging (`paging.ts`) pass the stage on, and pressing anything in a passage claims it.
import { choosePassage, indexAtLine, questionFillsView } from "./choice";
import {
  catchUp,
  type Cursor,
  finish,
  isMidway,
  isOwedTime,
  isParked,
  isSeen,
  moveTo,
  newCursor,
  pause,
  playOutcome,
  replay,
  resume,
  scroll,
  type Stop,
} from "./cursor";
import { type Anchor, indexOf, isStride, type Layout, overlaps, type Passage, passageAfter, passageAt } from "./layout";
import { readAlong, TICK_MS } from "./read-along";
import { addToBacklog, type Backlog, isSkimming, noBacklog, sampleSpeed, type Speed } from "./speed";

/** A shorter scroll, such as a trackpad's rebound, changes nothing. In pixels. */
export const SCROLL_MIN = 24;
/** Scrolling must pause for this long before it has settled, so that a fling loads nothing. */
export const SETTLE_MS = 80;
/** The time for a picture to reach its end and be seen there, if the reader leaves it early. */
const FINISH_MS = 1750;

/** `at` is the id of the passage that owns the stage. */
export type Stage =
  /** Nothing is shown, as when the text is behind another screen. */
  | { readonly kind: "empty"; readonly at?: string | undefined }
  /** The reader's run hides the stage. The passages still follow the text. */
  | { readonly kind: "covered"; readonly at: string }
  /** The passage's picture is not paced by the text. */
  | { readonly kind: "still"; readonly at: string }
  /** The passage's picture has yet to be drawn, or has nothing to do until the reader acts. */
  | { readonly kind: "loading" | "resting"; readonly at: string }
  /** The picture reads along. `waitedMs` is the time since the passage was over. */
  | { readonly kind: "reading"; readonly at: string; readonly waitedMs: number }
  /** The reader has moved on to the next passage, and the picture shows its end before it follows. */
  | { readonly kind: "finishing"; readonly at: string; readonly waitedMs: number }
  /** The run of a switch or a link has taken the picture's place. */
  | { readonly kind: "flipped" | "linked"; readonly at: string; readonly by: Anchor };

/** How the picture on the stage was opened. A new `id` asks for it to be drawn afresh. */
interface Opening {
  readonly id: number;
  /** Otherwise the picture opens at its end. */
  readonly plays: boolean;
  readonly isAsking: boolean;
}

/** Keeps the stage for as long as `by` is in view, and no passage after the index `upTo` reaches the reading line. */
interface Hold {
  readonly by: Anchor;
  readonly upTo: number;
  /** A stop may only have been pointed at, so scrolling up releases it too. */
  readonly isStop: boolean;
}

export interface FollowState {
  readonly stage: Stage;
  readonly opening: Opening;
  readonly hold?: Hold | undefined;
  /** Whether the reader is on their way down the text, rather than looking back or busy with one picture. */
  readonly continues: boolean;
  /** The scroll position at which a passage was last chosen. */
  readonly chosenAt: number;
  readonly speed: Speed;
  readonly backlog: Backlog;
  /** By passage, once its picture has been shown. */
  readonly cursors: ReadonlyMap<string, Cursor>;
  /** The switch that the reader has left flipped in each passage. */
  readonly flips: ReadonlyMap<string, Anchor>;
}

/** An event that concerns the passage whose id is `at`. */
type PassageEvent = { readonly at: string } &
  /** The reader has pressed its text, its cue or a link to a run, or has answered the question that leads to it. */
  (
    | { readonly kind: "pressed" | "cued" | "linked" | "answered"; readonly by: Anchor }
    /** The page has gone to something in it, such as a note. */
    | { readonly kind: "visited"; readonly by: Anchor }
    /** The reader has chosen a stop, has rested the pointer on one, or has pressed a switch. */
    | { readonly kind: "chosen" | "pointed" | "toggled"; readonly by: Anchor; readonly stop: Stop }
    | { readonly kind: "pagedTo" | "paused" | "replayed" }
    | { readonly kind: "reported"; readonly isAtEnd: boolean; readonly frame?: number | undefined }
  );

export type FollowEvent =
  | PassageEvent
  /** Scrolling has paused, or the text has changed shape. */
  | { readonly kind: "settled" }
  /** A reader who is selecting text or writing a note is busy. */
  | { readonly kind: "ticked"; readonly isBusy: boolean }
  /** The picture is on the stage, the reader's hand is on it, or the text has left the screen. */
  | { readonly kind: "drawn" | "touched" | "closed" }
  /** The reader will not wait for a picture to finish, or has asked for the previous page. */
  | { readonly kind: "hurried" | "pagedBack" }
  /** The page has scrolled by itself, which does not count as reading. */
  | { readonly kind: "shifted"; readonly distance: number }
  /** The reader's run has come or gone. */
  | { readonly kind: "paneChanged" }
  /** The text has changed, except for the passages whose ids are `kept`. */
  | { readonly kind: "edited"; readonly kept: readonly string[] };

export const initialState = (scrollTop: number): FollowState => ({
  stage: { kind: "empty" },
  opening: { id: 0, plays: false, isAsking: false },
  continues: false,
  chosenAt: scrollTop,
  speed: { pixelsPerMs: 0 },
  backlog: noBacklog,
  cursors: new Map(),
  flips: new Map(),
});

/** Whether the stage needs a "ticked" event every `TICK_MS`. */
export const isTicking = (stage: Stage) => stage.kind === "reading" || stage.kind === "finishing";

/** Whether the stage shows its passage's own picture, which the text paces. */
export const isPaced = (stage: Stage): boolean =>
  isTicking(stage) || stage.kind === "loading" || stage.kind === "resting";

export const flippedOn = (stage: Stage): Anchor | undefined => (stage.kind === "flipped" ? stage.by : undefined);

/** Returns the anchors that a layout has to measure. */
export const anchorsIn = ({ stage, hold, flips }: FollowState): readonly Anchor[] =>
  ["by" in stage ? stage.by : [], hold?.by ?? [], ...flips.values()].flat();

export const cursorOf = ({ cursors }: FollowState, passage: Passage): Cursor =>
  cursors.get(passage.id) ?? newCursor(passage);

export function update(state: FollowState, event: FollowEvent, layout: Layout): FollowState {
  if ("at" in event) {
    const passage = passageAt(layout, event.at);
    return passage ? updatePassage(state, event, passage, layout) : state;
  }
  const { stage } = state;
  const current = passageAt(layout, stage.at);
  switch (event.kind) {
    case "settled":
      return followScroll(stage.kind === "resting" ? stay(state) : state, layout);
    case "ticked":
      return current && (!event.isBusy || stage.kind === "finishing") ? tick(state, current, layout) : state;
    case "drawn":
      return stage.kind === "loading" ? { ...state, stage: reading(stage.at) } : state;
    case "touched":
      // A picture is never taken from under the reader's hand.
      return { ...stay(state), continues: false };
    case "closed":
      return { ...state, stage: { kind: "empty", at: stage.at }, hold: undefined };
    case "hurried": {
      const next = successorOf(stage, layout);
      return next ? enter(state, next, layout) : state;
    }
    case "pagedBack":
      return { ...state, hold: undefined };
    case "shifted":
      return { ...state, chosenAt: state.chosenAt + event.distance };
    case "paneChanged":
      return { ...(current && stage.kind !== "empty" ? show(state, current, layout) : state), continues: false };
    case "edited": {
      const isKept = (id: string | undefined): boolean => event.kept.some((each) => each === id);
      const kept = { ...state, cursors: filterKeys(state.cursors, isKept), flips: filterKeys(state.flips, isKept) };
      return isKept(stage.at) ? kept : { ...kept, stage: { kind: "empty" }, hold: undefined };
    }
  }
}

function updatePassage(state: FollowState, event: PassageEvent, passage: Passage, layout: Layout): FollowState {
  const { stage } = state;
  const claim = (by: Anchor, isStop = false): FollowState => hold(state, passage, layout, { by, isStop });
  switch (event.kind) {
    case "pressed":
      if (stage.at === passage.id || layout.isCovered) return state;
      return show(claim(event.by), passage, layout, !isSeen(cursorOf(state, passage)));
    case "visited":
      return stage.at === passage.id && stage.kind !== "empty"
        ? claim(event.by)
        : show(claim(event.by), passage, layout);
    case "cued":
      return withCursor(show(claim(event.by), passage, layout, true), passage, replay);
    case "linked":
      return open(claim(event.by), { kind: "linked", at: passage.id, by: event.by }, { plays: true, isAsking: false });
    case "answered":
      return { ...withCursor(show(claim(event.by), passage, layout, true), passage, playOutcome), continues: true };
    case "pointed":
    case "chosen": {
      if (event.kind === "pointed" && !yieldsToPointer(state, layout)) return state;
      const held = claim(event.by, true);
      const shown = stage.at === passage.id && isPaced(stage) ? held : show(held, passage, layout);
      return isPaced(shown.stage) ? withCursor(shown, passage, (cursor) => moveTo(cursor, passage, event.stop)) : shown;
    }
    case "toggled": {
      const held = claim(event.by);
      if (flippedOn(stage) !== event.by)
        return show({ ...held, flips: new Map(held.flips).set(passage.id, event.by) }, passage, layout, true);
      const restored = withCursor(held, passage, (cursor) => moveTo(cursor, passage, event.stop));
      return show({ ...restored, continues: false }, passage, layout);
    }
    case "pagedTo":
      return leaveFor({ ...state, hold: undefined, backlog: noBacklog }, passage, layout);
    case "paused":
      return withCursor(state, passage, pause);
    case "replayed":
      return withCursor(stay(state), passage, replay);
    case "reported":
      return withCursor(state, passage, (cursor) => ({ ...cursor, isAtEnd: event.isAtEnd, frame: event.frame }));
  }
}

const reading = (at: string): Stage => ({ kind: "reading", at, waitedMs: 0 });

const filterKeys = <T>(map: ReadonlyMap<string, T>, keeps: (key: string) => boolean): ReadonlyMap<string, T> =>
  new Map([...map].filter(([key]) => keeps(key)));

function withCursor(
  state: FollowState,
  passage: Passage,
  change: (cursor: Cursor, passage: Passage) => Cursor,
): FollowState {
  return { ...state, cursors: new Map(state.cursors).set(passage.id, change(cursorOf(state, passage), passage)) };
}

/** Returns the passage that takes the stage once the current picture has shown its end. */
const successorOf = (stage: Stage, layout: Layout): Passage | undefined =>
  stage.kind === "finishing" ? layout.passages[indexOf(layout, stage.at) + 1] : undefined;

/** Mere pointing never takes the stage from a switch, a link, a turn, or a picture that has been paused. */
function yieldsToPointer(state: FollowState, layout: Layout): boolean {
  const current = passageAt(layout, state.stage.at);
  if (!current || !isPaced(state.stage)) return false;
  return current.picture !== "turn" && cursorOf(state, current).mode !== "paused";
}

/** Reads on in the current passage, and puts off leaving it. */
function stay(state: FollowState): FollowState {
  const { stage } = state;
  return isTicking(stage) || stage.kind === "resting" ? { ...state, stage: reading(stage.at) } : state;
}

/** Any press in a passage puts its flipped switch back. */
function hold(state: FollowState, { id }: Passage, layout: Layout, press: Omit<Hold, "upTo">): FollowState {
  return {
    ...stay(state),
    hold: { ...press, upTo: Math.max(indexAtLine(layout.passages, layout.view), indexOf(layout, id)) },
    continues: state.continues && state.stage.at === id,
    chosenAt: layout.scrollTop,
    backlog: noBacklog,
    flips: filterKeys(state.flips, (each) => each !== id),
  };
}

function outlasts({ by, upTo, isStop }: Hold, distance: number, { anchors, passages, view }: Layout): boolean {
  const anchor = anchors[by];
  const hasLeft = distance < 0 ? isStop : isStride(distance, view);
  return !hasLeft && anchor !== undefined && overlaps(anchor, view) && indexAtLine(passages, view) <= upTo;
}

/** A flipped switch has the stage until the reader has scrolled past it. */
function flippedIn({ flips }: FollowState, { id }: Passage, { anchors, view, isCovered }: Layout): Anchor | undefined {
  const by = isCovered ? undefined : flips.get(id);
  return by !== undefined && (anchors[by]?.bottom ?? -Infinity) > view.top ? by : undefined;
}

const open = (state: FollowState, stage: Stage, opening: Omit<Opening, "id">): FollowState => ({
  ...state,
  stage,
  opening: { ...opening, id: state.opening.id + 1 },
});

function show(state: FollowState, passage: Passage, layout: Layout, plays = false): FollowState {
  const { id: at, isAsking = false } = passage;
  const opening = { plays, isAsking };
  if (layout.isCovered) return open(state, { kind: "covered", at }, opening);
  const by = flippedIn(state, passage, layout);
  if (by !== undefined) return open(state, { kind: "flipped", at, by }, opening);
  if (passage.picture === "still") return open(state, { kind: "still", at }, opening);
  const resumed = withCursor(state, passage, (cursor) => resume(cursor, passage, layout.view));
  return open(resumed, { kind: "loading", at }, opening);
}

/** Gives the stage to a passage that the reader has come to without pressing anything in it. */
function enter(state: FollowState, passage: Passage, layout: Layout): FollowState {
  const from = indexOf(layout, state.stage.at);
  const isOnward = from < 0 ? passage.playsOnOpening === true : indexOf(layout, passage.id) > from;
  const isFresh = !isSeen(cursorOf(state, passage)) && flippedIn(state, passage, layout) === undefined;
  return show({ ...state, hold: undefined }, passage, layout, isOnward && isFresh);
}

/** Goes to another passage. If the reader is just ahead of the picture, shows its last frame first. */
function leaveFor(state: FollowState, next: Passage, layout: Layout): FollowState {
  const { stage } = state;
  if (successorOf(stage, layout) === next) return state;
  const watched = stage.kind === "reading" || stage.kind === "resting" ? passageAt(layout, stage.at) : undefined;
  if (!watched || passageAfter(layout, watched) !== next || !isMidway(cursorOf(state, watched)))
    return enter(state, next, layout);
  return { ...withCursor(state, watched, finish), stage: { kind: "finishing", at: watched.id, waitedMs: 0 } };
}

function recordScroll(state: FollowState, distance: number, layout: Layout): FollowState {
  const hold = state.hold && outlasts(state.hold, distance, layout) ? state.hold : undefined;
  if (distance === 0) return { ...state, hold };
  return {
    ...state,
    hold,
    chosenAt: layout.scrollTop,
    speed: sampleSpeed(state.speed, layout),
    backlog: addToBacklog(state.backlog, distance, layout),
    continues: distance > 0 && state.stage.at !== undefined,
  };
}

/** Only a still is worth stopping for in a hurry, and no picture is if it is covered or has been replaced. */
function destinationOf(state: FollowState, distance: number, isHurried: boolean, layout: Layout): Passage | undefined {
  const { stage } = state;
  const { passages, view, isCovered } = layout;
  const from = successorOf(stage, layout) ?? passageAt(layout, stage.at);
  if (state.hold) return from;
  const isReplaced = ({ id }: Passage): boolean => id === stage.at && !isPaced(stage);
  const index = choosePassage(passages, view, {
    from: indexOf(layout, from?.id),
    distance,
    isParked: from !== undefined && !isCovered && (isReplaced(from) || isParked(cursorOf(state, from), from)),
    isUnseen: (passage) =>
      (!isHurried || passage.picture === "still") &&
      !isCovered &&
      !isReplaced(passage) &&
      (!isSeen(cursorOf(state, passage)) ||
        (isPaced(stage) && passage === from && isOwedTime(cursorOf(state, passage), passage, view))),
  });
  return passages[index];
}

function followScroll(before: FollowState, layout: Layout): FollowState {
  const moved = layout.scrollTop - before.chosenAt;
  const distance = Math.abs(moved) < SCROLL_MIN ? 0 : moved;
  const state = recordScroll(before, distance, layout);
  const { passages, view } = layout;
  const isSkimmed = distance > 0 && isSkimming(state.backlog, layout);
  const isHurried = isSkimmed || (distance > 0 && questionFillsView(passages, view));
  const passage = destinationOf(state, distance, isHurried, layout);
  if (!passage) return state;
  const arrived =
    isHurried && passage.id !== state.stage.at
      ? enter(state, passage, layout)
      : scrollTo(state, passage, distance, layout);
  return isSkimmed && isPaced(arrived.stage)
    ? withCursor(arrived, passage, (cursor) => catchUp(cursor, passage, view))
    : arrived;
}

function scrollTo(state: FollowState, passage: Passage, distance: number, layout: Layout): FollowState {
  if (passage.id !== state.stage.at) return leaveFor(state, passage, layout);
  const scrolled = isPaced(state.stage)
    ? withCursor(distance < 0 ? stay(state) : state, passage, (cursor) =>
        scroll(cursor, passage, layout.view, distance),
      )
    : state;
  return state.hold || isUpToDate(state, passage, layout) ? scrolled : show(scrolled, passage, layout);
}

function isUpToDate(state: FollowState, passage: Passage, layout: Layout): boolean {
  const { stage, opening } = state;
  if (stage.kind === "empty" || stage.kind === "linked") return false;
  return opening.isAsking === (passage.isAsking ?? false) && flippedOn(stage) === flippedIn(state, passage, layout);
}

function tick(before: FollowState, passage: Passage, layout: Layout): FollowState {
  const { stage, continues, speed } = before;
  if (!isTicking(stage)) return before;
  const reader = { continues, speed: speed.pixelsPerMs };
  const { cursor, leavesAfterMs, isIdle } = readAlong(cursorOf(before, passage), passage, layout, reader);
  const state = withCursor(before, passage, () => cursor);
  const next = passageAfter(layout, passage);
  const wait = stage.kind === "finishing" ? FINISH_MS : leavesAfterMs;
  if (!next || wait === undefined)
    return { ...state, stage: isIdle ? { kind: "resting", at: stage.at } : reading(stage.at) };
  const waitedMs = stage.waitedMs + TICK_MS;
  return waitedMs >= wait ? enter(state, next, layout) : { ...state, stage: { ...stage, waitedMs } };
}
