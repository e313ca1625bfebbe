// Composes the path that one reader sees. The editor, its sidebar and the website all show the result.
//
// The host or the publisher renders every possible step, and the reader's choices select among them. Steps have stable
// ids, to which ticks and answers refer.
import { uniqueBy } from "#base/maps";
import { escapeHtml } from "../markdown/escape";
import { isPlanHead, isTopicPlan, renderReadSteps, withTopics } from "./derived-plans";
import type { Alternative, CheckStep, FullPath, Path, PathReading, PathStep } from "./path";
import type { PathProgress } from "./progress";
import { discussStep, readyStep } from "./steps";

export interface ReaderRecord extends Partial<Pick<PathProgress, "at" | "done" | "chosen" | "plans" | "notes">> {
  /** By step id: an answer that has not been saved as a note yet. */
  readonly drafts?: Readonly<Record<string, string>>;
}

export function composePage(full: FullPath, record: ReaderRecord): Path {
  const { recap, ...path } = full;
  const chosen = chosenReadings(full, record);
  const omitted = new Set(full.readings.filter((each) => each.isOption && !chosen.includes(each)).map(({ id }) => id));
  const isChosen = ({ reading = "" }: { readonly reading?: string | undefined }): boolean => !omitted.has(reading);
  const readings = full.readings
    .filter(({ id }) => !omitted.has(id))
    .map((reading) => withReadersPlan(reading, record));
  const written = full.steps.filter((step) => step.part === "check").filter((step) => !step.standard && isChosen(step));
  const steps = withoutRepeats([
    ...full.steps.filter((step) => step.part === "guide" && isChosen(step)),
    ...readings.flatMap((reading) => stepsToRead(reading, record)),
    ...written,
    ...standardChecks(full, readings, written, record),
  ]);
  const shown = isFinishedWithoutGuide(steps, record) ? steps.flatMap(withoutBorrowed) : steps;
  // The group discusses every paper on its agenda, in its own order.
  const topics = uniqueBy(
    full.topics.filter((topic) => topic.source !== "guide" || isChosen(topic)),
    ({ source, questions }) => `${source} ${questions[0]?.id}`,
  );
  const checks = shown
    .filter(({ part }) => part === "check")
    .map((step, at) => ({ ...step, name: `question ${at + 1}` }));
  const discussion = topics.length > 0 ? [discussStep] : [];
  return {
    ...path,
    scenes: withoutRepeats(full.scenes.filter(isChosen)),
    topics,
    readings,
    alternatives: full.readings.filter(({ isOption }) => isOption).map((each) => asAlternative(each, record)),
    steps: [...shown.filter(({ part }) => part !== "check"), ...discussion, ...checks, readyStep],
    picture: omitted.size === 0 ? full.picture : readings.find(({ picture }) => picture)?.picture,
    recapHtml: [...new Set(recap.filter(isChosen).map(({ html }) => html))],
    ...(recap.filter(isChosen).some(({ isDrafted }) => isDrafted) && { isRecapDraft: true }),
    objections: uniqueBy(full.objections.filter(isChosen), ({ title }) => title),
    suggestions: withoutRepeats(full.suggestions.filter(isChosen)),
    exercises: withoutRepeats(full.exercises.filter(isChosen)),
  };
}

function asAlternative(reading: PathReading, record: ReaderRecord): Alternative {
  const { id, title, name, steps } = withReadersPlan(reading, record);
  return { id, title, name, step: steps.find(({ depth }) => depth !== "skip")?.id ?? "" };
}

function stepsToRead({ steps, article }: PathReading, { done = [] }: ReaderRecord): readonly PathStep[] {
  const toRead = steps.filter(({ depth }) => depth !== "skip");
  const isOptional = article && done.includes(article.step) && !toRead.some(({ id }) => done.includes(id));
  return isOptional ? toRead.map((step) => ({ ...step, isOptional })) : toRead;
}

/** A borrowed guide stays on the page, but does not have to be read. */
const withoutBorrowed = (step: PathStep): readonly PathStep[] =>
  step.isBorrowed ? (step.part === "guide" ? [{ ...step, isAddition: true }] : []) : [step];

/** Returns the alternatives that the reader has chosen, or else those already begun, or else the first. */
function chosenReadings({ readings, steps }: FullPath, record: ReaderRecord): readonly PathReading[] {
  const options = readings.filter(({ isOption }) => isOption);
  const chosen = options.filter(({ id }) => record.chosen?.includes(id));
  if (chosen.length > 0) return chosen;
  // An article that covers several alternatives does not tell which one the reader has chosen.
  const isShared = ({ id, reading }: PathStep): boolean =>
    steps.some((other) => other.id === id && other.reading !== reading);
  const telling = steps.filter((step) => !(step.part === "check" && step.standard) && !isShared(step));
  const begun = options.filter((option) =>
    [...telling.filter((step) => step.reading === option.id), ...withReadersPlan(option, record).steps].some(({ id }) =>
      isBegun(id, record),
    ),
  );
  return begun.length > 0 ? begun : options.slice(0, 1);
}

const isBegun = (step: string, { at, done = [], notes, drafts }: ReaderRecord): boolean =>
  at === step || done.includes(step) || (notes?.[step] ?? drafts?.[step]) !== undefined;

const withoutRepeats = <T extends { readonly id: string }>(items: readonly T[]): readonly T[] =>
  uniqueBy(items, ({ id }) => id);

/**
 * Gives a reading without a guide the plan derived from its PDF. A reader who began before the session had a guide also
 * keeps that plan, because their ticks and notes belong to its steps.
 */
function withReadersPlan(reading: PathReading, record: ReaderRecord): PathReading {
  const { id, title, hasWrittenPlan, steps } = reading;
  const plan = record.plans?.[id];
  if (hasWrittenPlan && !steps[0]?.isBorrowed && !isTopicPlan(steps)) return reading;
  const all = renderReadSteps({ id, title, ...(plan && { plan }) }, escapeHtml);
  const derived = all.length > 1 ? all.filter((step) => !isPlanHead(step)) : all;
  if (isTopicPlan(steps)) return derived.length > 1 ? { ...reading, steps: withTopics(derived, steps) } : reading;
  const isLacking = (step: { readonly id: string }): boolean => !steps.some((each) => each.id === step.id);
  const beganWithoutGuide =
    all.some((step) => isLacking(step) && isBegun(step.id, { ...record, at: undefined })) ||
    (plan && derived.every((step) => step.depth === "skip" || record.done?.includes(step.id)));
  return hasWrittenPlan && !beganWithoutGuide ? reading : { ...reading, hasWrittenPlan: false, steps: derived };
}

/** Returns the standard questions if a reading has no others, or if the reader has begun to answer them. */
function standardChecks(
  full: FullPath,
  readings: readonly PathReading[],
  written: readonly CheckStep[],
  record: ReaderRecord,
): readonly CheckStep[] {
  const checks = full.steps.filter((step) => step.part === "check");
  return readings.flatMap(({ id }) => {
    const own = checks.filter(({ standard, reading }) => standard && reading === id);
    const isNeeded = !written.some(({ reading = id }) => reading === id);
    return isNeeded || own.some((step) => isBegun(step.id, record)) ? own : [];
  });
}

/** A session that was finished before it had a guide stays finished. */
function isFinishedWithoutGuide(steps: Path["steps"], record: ReaderRecord): boolean {
  const isDone = (id: string): boolean => record.done?.includes(id) ?? false;
  return (
    steps.some(({ part, isBorrowed }) => part === "check" && !isBorrowed) &&
    steps
      .filter(({ isAddition, isBorrowed }) => isBorrowed || !isAddition)
      .every(({ id, part, isBorrowed }) => (isBorrowed ? part !== "read" && !isBegun(id, record) : isDone(id)))
  );
}
