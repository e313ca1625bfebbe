// Prepares a run for narrated playback. A *story* is a run together with its violations, its *key steps* (those that
// the scenario names) and its division into *beats*: groups of consecutive steps that share one caption.
import { bisect } from "#base/binary-search";
import { getOrInsert } from "#base/maps";
import { formatCount } from "#base/text";
import type { RunSetup } from "#simulator/kernel/model";
import type { PropertyVerdict, Recording } from "#simulator/kernel/recording";
import { narrate } from "#simulator/views/narration";
import { formatPhrase } from "#simulator/views/presenter";
import { type Beat, beatFrom, isIdle } from "#simulator/views/diagram/beats";
import type { Lab, Scenario } from "../lab";
import { firstMatchingSteps } from "./step-search";

type AnyKeyStep = Scenario["moments"][number];

export interface ScenarioRun {
  readonly lab: Lab;
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly run: Recording;
}

/** Options for narrating a run. The defaults suit an unmodified scenario. */
interface Telling {
  /** False for a run that the checker found, which the titles of the key steps do not describe. */
  readonly hasKeySteps?: boolean;
  /** The number of leading steps that match the unmodified scenario. Only these may be fast-forwarded. */
  readonly abridgedUpTo?: number;
  /** Further states at which a beat must end. */
  readonly stops?: readonly number[];
  readonly verdicts?: readonly PropertyVerdict[];
}

export interface Story extends ScenarioRun {
  /** The key steps, by the state that each leads to. */
  readonly keySteps: ReadonlyMap<number, AnyKeyStep>;
  readonly verdicts: readonly PropertyVerdict[];
  /** The states in which an invariant is first violated. */
  readonly violations: readonly number[];
  /** The states at which a beat must end, in order. */
  readonly cuts: readonly number[];
  /** The routine stretches that are fast-forwarded (time-lapses). */
  readonly lapses: readonly Beat[];
  /** Set for a run on a guide's stage, where a headline and the text take the place of callouts. */
  readonly staging?: Staging;
}

/** Words of a guide that name a step of a clip. */
export interface PlacedPhrase {
  /** "start", "end", a moment's id, a step's number, or words that the step's narration has in that order. */
  readonly step: string;
  readonly marks: readonly string[];
  /** Undefined if the clip has no such step. */
  readonly state: number | undefined;
}

/** The ids of the messages that explain a frame, in groups that each share a number. */
export type Evidence = readonly (readonly number[])[];

/** What the pictures of a run on a guide's stage hide and mark. */
export interface Staging {
  /** Set while a question is open: the nodes, marks and words that would give its answer away. */
  readonly hidden?: readonly string[] | undefined;
  /** The state in which the question is asked, whose picture names the message that is about to arrive. */
  readonly askedAt?: number | undefined;
  /**
   * The state in which the run parts from another, and the id of the mark that shows it, if there is one. `idle` is the
   * node that takes a step from this state only in the other run.
   */
  readonly decision?:
    | { readonly at: number; readonly mark: string | undefined; readonly idle?: string | undefined }
    | undefined;
  /** The state that shows why the run needs a rule. Violations on the way there are not marked. */
  readonly harm?: { readonly at: number; readonly isStuck: boolean } | undefined;
  /** The state at which playing stops, whose picture labels the messages in flight. Defaults to a clip's last. */
  readonly restsAt?: number | undefined;
  /** The phrases of the scene's passage. A beat ends at each, and the messages that they name stay labelled. */
  readonly phrases?: readonly PlacedPhrase[] | undefined;
  /** The steps and marks that the resting frame keeps, if the cue lists them. They default to the phrases. */
  readonly kept?: readonly PlacedPhrase[] | undefined;
  /** The messages that the kit has chosen for the resting frame, which then also keeps the decision's ring. */
  readonly evidence?: Evidence | undefined;
  /** Whether the run is a turn, for which a simulation may draw a different picture. */
  readonly live?: boolean;
}

/** Finds a run's key steps, its violations, and the states at which beats must end. */
export function tellRun({ lab, scenario, setup, run }: ScenarioRun, telling: Telling = {}): Story {
  const { hasKeySteps = true, abridgedUpTo = Infinity, stops = [], verdicts = run.verdicts() } = telling;
  const events = hasKeySteps ? firstMatchingSteps(run, scenario.moments) : undefined;
  const keySteps = new Map(
    scenario.moments.toReversed().flatMap((keyStep) => {
      const event = events?.get(keyStep.id);
      return event === undefined ? [] : [[event + 1, keyStep] as const];
    }),
  );
  const violations = verdicts.flatMap(({ property, decidedAt }) =>
    decidedAt !== undefined && run.model.properties.some(({ id, kind }) => id === property && kind === "always")
      ? [decidedAt]
      : [],
  );
  // A step that a prediction question is about gets a beat of its own.
  const asked = hasKeySteps && scenario.predictions ? [...firstMatchingSteps(run, scenario.predictions).values()] : [];
  const required = [0, ...keySteps.keys(), ...violations, ...asked, ...asked.map((event) => event + 1), ...stops];
  const cuts = [...new Set(hasKeySteps ? [...required, scenario.steps] : required)].toSorted((a, b) => a - b);
  const story = { lab, scenario, setup, run, keySteps, verdicts, violations, cuts, lapses: [] };
  const ends = hasKeySteps ? [...keySteps.keys(), Math.min(scenario.steps, run.length)] : [];
  const lapses = [...new Set(ends)].flatMap((state) => (state > abridgedUpTo ? [] : lapseBefore(story, state)));
  return { ...story, lapses };
}

/** A stretch of more steps than this is fast-forwarded even if the scenario has no summary for it. */
const TOLD_STEPS_MAX = 80;

/**
 * Returns the stretch to fast-forward after the previous key step, if any. It ends at the first beat that must be
 * shown.
 */
function lapseBefore(story: Story, state: number): readonly Beat[] {
  const { keySteps, cuts, violations } = story;
  const from = Math.max(0, ...[...keySteps.keys()].filter((earlier) => earlier < state));
  const cut = Math.min(cuts.find((later) => later > from) ?? state, state);
  const meanwhile = keySteps.get(state)?.meanwhile;
  if (meanwhile === undefined && cut - from <= TOLD_STEPS_MAX) return [];
  const to = keySteps.has(cut) || violations.includes(cut) ? (plainBeatAt(story, cut - 1)?.from ?? from) : cut;
  return to > from ? [lapse(from, to, meanwhile)] : [];
}

export const lapse = (from: number, to: number, summary?: string): Beat => ({
  from,
  to,
  summary: summary ?? `The run goes on for ${formatCount(to - from, "step")}.`,
});

/** Beats also end at multiples of this, so that finding one takes the same time however long the run is. */
const BLOCK = 240;

/** Caches the beats between two consecutive `Story.cuts`, by the state at which they start. */
const divisions = new WeakMap<Recording, Map<number, readonly Beat[]>>();

/** Returns the beat that contains an event, without regard to time-lapses. */
export function plainBeatAt({ lab, run, cuts }: Story, event: number): Beat | undefined {
  if (event < 0 || event >= run.length) return undefined;
  const block = event - (event % BLOCK);
  const from = Math.max(block, cuts.findLast((cut) => cut <= event) ?? 0);
  const to = Math.min(block + BLOCK, cuts.find((cut) => cut > event) ?? Infinity, run.length);
  const cache = getOrInsert(divisions, run, () => new Map<number, readonly Beat[]>());
  if (cache.get(from)?.at(-1)?.to !== to) {
    const beats: Beat[] = [];
    for (let at = from; at < to; at = beats.at(-1)?.to ?? to) beats.push(beatFrom(run, at, to, lab.presenter));
    cache.set(from, beats);
  }
  const beats = cache.get(from) ?? [];
  return beats[bisect(0, beats.length, (at) => (beats[at]?.to ?? Infinity) > event)];
}

/** Returns the beat that contains an event. */
export const beatAt = (story: Story, event: number): Beat | undefined =>
  story.lapses.find(({ from, to }) => from <= event && event < to) ?? plainBeatAt(story, event);

/** Returns the beat that leads to a state. If the state lies inside a beat, the result is cut short there. */
export function beatLeadingTo(story: Story, state: number): Beat | undefined {
  const beat = beatAt(story, state - 1);
  if (beat?.to === state) return beat;
  const plain = plainBeatAt(story, state - 1);
  return plain && { from: plain.from, to: state };
}

/** `routineTailStart` does not examine scenarios with more steps than this. */
const TAIL_SEARCH_MAX = 400;

const lastNewsCache = new WeakMap<Recording, number>();

/**
 * Returns the state after which a scenario of `end` steps only repeats itself, as with heartbeats after the last key
 * step. Playback skips from there to the conclusion.
 */
export function routineTailStart(story: Story, end: number): number {
  const { run, lab, cuts, keySteps, violations } = story;
  if (end > TAIL_SEARCH_MAX || keySteps.has(end) || violations.includes(end)) return end;
  const lastNews = getOrInsert(lastNewsCache, run, () => {
    const events = run.events.slice(0, end);
    const sentences = events.map((event) =>
      formatPhrase(narrate(event, run.worlds, lab.presenter).what, lab.presenter),
    );
    return events.findLastIndex((event, at) => !isIdle(run, event) && sentences.indexOf(sentences[at] ?? "") === at);
  });
  return Math.max(...cuts.filter((cut) => cut < end), beatAt(story, lastNews)?.to ?? 0);
}
