// Data derived from a recording for the views. It is cached per recording and extended as the recording grows.
import { getOrInsert } from "#base/maps";
import type { Recording } from "#simulator/kernel/recording";
import type { World } from "#simulator/kernel/world";
import type { Lab } from "#simulator/lab-kit/lab";
import { wordReplacer } from "#simulator/lab-kit/word-replacer";
import { RunComparison } from "#simulator/views/compare/comparison";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { type PropertyReport, propertyReports } from "#simulator/views/property-reports";
import { RunIndex } from "#simulator/views/run-index";
import { StepSpacing } from "#simulator/views/space-time/spacing";
import type { Palette } from "#simulator/views/tint";
import type { RunTrace } from "#simulator/views/run-trace";
import { knownVerdicts } from "../search/worker-verdicts";
import { type PlayerState, recordingOf } from "./player-state";

const indexes = new WeakMap<Recording, RunIndex>();
/** Keyed by model, which a run's forks share, so that a value has the same colour in each. */
const palettes = new WeakMap<Recording["model"], Palette>();

export function runIndexOf(recording: Recording, presenter: Presenter): RunIndex {
  const index = indexes.get(recording) ?? new RunIndex(presenter, palettes.get(recording.model));
  palettes.set(recording.model, index.tints);
  indexes.set(recording, index);
  return index;
}

const spacings = new WeakMap<Recording, StepSpacing>();

export function diagramSpacingOf(recording: Recording, presenter: Presenter): StepSpacing {
  const spacing = getOrInsert(spacings, recording, () => new StepSpacing(recording.model.nodes));
  return spacing.extend(recording.events, runIndexOf(recording, presenter).extend(recording));
}

const comparisons = new WeakMap<Recording, WeakMap<Recording, RunComparison>>();

export function comparisonOf(here: Recording, there: Recording, presenter: Presenter): RunComparison {
  const cached = getOrInsert(comparisons, here, () => new WeakMap<Recording, RunComparison>());
  const side = (recording: Recording): RunComparison["here"] => ({
    trace: recording,
    index: runIndexOf(recording, presenter).extend(recording),
  });
  const hereRun = side(here);
  const thereRun = side(there);
  return getOrInsert(cached, there, () => new RunComparison(hereRun, thereRun)).extend();
}

const traces = new WeakMap<Recording, RunTrace>();

/** Returns the visible part of the run, which may end early at an unanswered question or at the last prepared step. */
export function visibleTrace(state: PlayerState): RunTrace {
  const recording = recordingOf(state);
  if (state.length >= recording.length) return recording;
  const cached = traces.get(recording);
  if (cached?.events.length === state.length) return cached;
  const { model, events, worlds, schedules } = recording;
  const trace = {
    model,
    events: events.slice(0, state.length),
    worlds: worlds.slice(0, state.length + 1),
    schedules: schedules.slice(0, state.length + 1),
  };
  traces.set(recording, trace);
  return trace;
}

interface AtCursor {
  readonly presenter: Presenter;
  readonly world: World;
  readonly reports: readonly PropertyReport[];
}

const snapshotCache = new WeakMap<PlayerState, AtCursor>();

/**
 * Returns the state at the current step and the verdicts on its properties. Cached per player state, because several
 * views need it.
 */
export function snapshotAtCursor(state: PlayerState, presenter: Presenter): AtCursor {
  const cached = snapshotCache.get(state);
  if (cached?.presenter === presenter) return cached;
  const recording = recordingOf(state);
  const world = recording.worlds[state.cursor];
  if (!world) throw new Error(`There is no state ${state.cursor}.`);
  const now = {
    presenter,
    world,
    reports: propertyReports(recording, knownVerdicts(recording), state.cursor, presenter),
  };
  snapshotCache.set(state, now);
  return now;
}

/** Returns the simulation's presenter with the chosen vocabulary applied. The default is the paper's own. */
export function presenterWithVocabulary(lab: Lab, vocabulary: string | undefined): Presenter {
  const { presenter } = lab;
  const { words = {}, prose = {} } = lab.vocabularies.find(({ id }) => id === vocabulary) ?? lab.vocabularies[0] ?? {};
  const reworded = wordReplacer(prose);
  return {
    ...presenter,
    ...(presenter.stampTitle !== undefined && { stampTitle: reworded(presenter.stampTitle) }),
    node: (state, self) => {
      const summary = presenter.node(state, self);
      return { ...summary, status: reworded(summary.status) };
    },
    message: (message) => {
      const appearance = presenter.message(message);
      return appearance.says === undefined ? appearance : { ...appearance, says: reworded(appearance.says) };
    },
    timer: (timer) => reworded(presenter.timer(timer)),
    rule: (id) => reworded(presenter.rule(id)),
    word: (term) => (Object.hasOwn(words, term) ? words[term] : undefined) ?? presenter.word(term),
    prose: (text) => applyVocabulary(reworded(text), presenter),
  };
}
