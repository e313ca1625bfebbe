// “Make it work” as an article. Every prompt that has been passed and every move leaves a passage. They are derived
// from the run, so Undo takes one back, and a saved run gets them all again.
import { getOrInsert, memoize } from "#base/maps";
import { deepEqual } from "#simulator/kernel/canonical";
import type { Presenter } from "#simulator/views/presenter";
import { moveLabel } from "../moves/moves";
import { accountOf } from "./account";
import { detourOf } from "./choices";
import { partOf } from "./current-part";
import { answerTo, beforeRuleChoice, isInLesson, promptAt, promptBefore, type ShownPrompt } from "./first-moves";
import { nextPartOf } from "./next-part";
import { type DeadEndEntry, isAtRest, type MoveEntry, movesOf, rewind, type Turn } from "./turn";

interface Stop {
  /** The state that it describes, in which its move was made. */
  readonly at: number;
  /** Undefined if there was none. A passage also omits one that repeats earlier words. */
  readonly prompt: ShownPrompt | undefined;
  /** Undefined if the user let the run play on instead. */
  readonly made?: MoveEntry;
}

export interface LessonPassage extends Stop {
  /** The move's name, as its button gave it. */
  readonly label: string | undefined;
  /** The option that the run has borne out, once it has. */
  readonly answer: string | undefined;
  /** What followed from the move. It is empty until the run has stopped. */
  readonly happened: string;
  /** Whether it tells of a dead end that has been taken back, so that the run no longer has its steps. */
  readonly isTakenBack: boolean;
  /** Whether it belongs to an earlier part of the lesson, which had another run. */
  readonly isEarlier?: boolean;
}

const SENTENCES_MAX = 3;

const promptsIn = memoize((_: Turn["run"]) => new Map<number, { readonly prompt: ShownPrompt | undefined }>());

/** Returns the prompts at which the clock stopped between two states, except for the one in the second. */
function passedPrompts(turn: Turn, from: number, to: number, last: ShownPrompt | undefined): readonly Stop[] {
  const stops: Stop[] = [];
  for (let at = from; at < to && isInLesson(turn); at++) {
    const { prompt } = getOrInsert(promptsIn(turn.run), at, () => ({ prompt: promptAt(rewind(turn, at)) }));
    if (prompt && ![last, ...stops.map((one) => one.prompt)].some((one) => one?.step === prompt.step))
      stops.push({ at, prompt });
  }
  return stops;
}

/** Returns a passage for each stop on the way to the cursor. */
function ownPassages(turn: Turn, presenter: Presenter): readonly LessonPassage[] {
  const moves = movesOf(turn);
  const stops = [...moves, undefined].flatMap((made, nth): readonly Stop[] => {
    const at = made?.before ?? turn.cursor;
    const prompt = made ? promptBefore(turn, made) : promptAt(turn);
    return [
      ...passedPrompts(turn, moves[nth - 1]?.cursor ?? turn.from, at, prompt),
      { at, prompt, ...(made && { made }) },
    ];
  });
  const effects = accountOf(turn, presenter).filter(({ kind }) => kind === "effect");
  return stops.slice(0, -1).flatMap((stop, nth) => {
    const { at, prompt, made } = stop;
    const next = stops[nth + 1] ?? stop;
    const isRepeated =
      made?.option === undefined &&
      stops.slice(0, nth).some((one) => one.prompt?.text === prompt?.text && one.prompt?.title === prompt?.title);
    if (isRepeated && !made) return [];
    const hasStopped = next !== stops.at(-1) || next.prompt !== undefined || isAtRest(turn);
    const lines = hasStopped ? effects.filter((line) => at < line.at && line.at <= next.at) : [];
    // The next prompt explains what came before it, so one sentence is enough there. After a crash or a derived move,
    // the last one is often about something else.
    const isDirect = made?.move.kind === "crash" || partOf(turn) !== undefined;
    const told = !next.prompt ? lines.slice(-SENTENCES_MAX) : isDirect ? lines.slice(0, 1) : lines.slice(-1);
    const ownLabel = deepEqual(prompt?.move, made?.move) ? prompt?.label : undefined;
    return {
      ...stop,
      prompt: isRepeated ? undefined : prompt,
      label: made && (ownLabel ?? moveLabel(rewind(turn, at), made.move, presenter)),
      answer: answerTo(prompt, next.prompt),
      happened: told
        .map(({ text }) => text)
        .filter((text) => !`${next.prompt?.title} ${next.prompt?.text}`.includes(text))
        .join(" "),
      isTakenBack: false,
    };
  });
}

const detours = new WeakMap<DeadEndEntry, { readonly detour: Turn | undefined }>();

/** Tells a dead end again, from its question to its last prompt. */
function detourPassages(turn: Turn, entry: DeadEndEntry, presenter: Presenter): readonly LessonPassage[] {
  const { detour } = getOrInsert(detours, entry, () => {
    const here = rewind(turn, entry.cursor);
    const asked = beforeRuleChoice(here) ?? here;
    const journal = asked.journal.slice(0, asked.journal.indexOf(entry));
    return { detour: detourOf({ ...asked, journal }, entry.option) };
  });
  if (!detour) return [];
  const last = { prompt: promptAt(detour), label: undefined, answer: undefined, happened: "" };
  return [...ownPassages(detour, presenter).filter(({ at }) => at >= entry.cursor), last].map((passage) => ({
    ...passage,
    at: entry.cursor,
    isTakenBack: true,
  }));
}

const partPassages = (turn: Turn, presenter: Presenter): readonly LessonPassage[] =>
  [
    ...turn.journal.flatMap((entry) =>
      entry.kind === "dead end" && entry.cursor <= turn.cursor ? detourPassages(turn, entry, presenter) : [],
    ),
    ...ownPassages(turn, presenter),
  ].toSorted((a, b) => a.at - b.at);

const finishedParts = memoize((_: Presenter) => new WeakMap<Turn, readonly LessonPassage[]>());

/** Tells a finished part, with its conclusion and the button that led on from there. */
const finishedPassages = (end: Turn, presenter: Presenter): readonly LessonPassage[] =>
  getOrInsert(finishedParts(presenter), end, () => {
    const label = nextPartOf(end)?.label;
    const last = { at: end.cursor, prompt: promptAt(end), label, answer: undefined, happened: "", isTakenBack: false };
    return [...partPassages(end, presenter), last].map((passage) => ({ ...passage, isEarlier: true }));
  });

/** Returns the passages that come before the prompt at the cursor. */
export const passagesOf = (turn: Turn, presenter: Presenter): readonly LessonPassage[] => [
  ...(turn.earlier ?? []).flatMap((end) => finishedPassages(end, presenter)),
  ...partPassages(turn, presenter),
];
