// Estimates how long a running order takes, and chooses the stops that a shorter one can do without.
import { sum } from "#base/numbers";
import type { Talk } from "../path/talk";
import type { Stop } from "./running-order";
import { fixedTopics } from "./stop-topics";

/** A presenter explains the words on the screen, which takes longer than reading them aloud. */
const wordsPerMinute = 60;
const minutesFor = { question: 3, exhibit: 2, run: 2, rule: 1 };

/** Returns whole minutes. The recap takes none. */
export function minutesOf({ kind, question, wordsHtml, answer, remark, rule, run, spot }: Stop): number {
  if (kind === "recap") return 0;
  const text = answer?.text ?? (wordsHtml ?? question?.answerHtml)?.replaceAll(/<[^>]*>/g, " ");
  const rules = remark?.scene.switches.length ?? Number(rule !== undefined);
  const playing = (run ? minutesFor.run : 0) + rules * minutesFor.rule;
  if (kind === "member" || (kind === "guide" && !remark)) return minutesFor.question + playing;
  if (text === undefined) return playing + (kind === "paper" ? minutesFor.exhibit : run ? 1 : minutesFor.question);
  const speaking = (text.match(/\S+/g)?.length ?? 0) / wordsPerMinute;
  return Math.max(1, Math.round(speaking + (spot?.figure && !run ? 1 : 0.5))) + playing;
}

export const totalMinutes = (stops: readonly Stop[]): number => sum(stops.map(minutesOf));

/** The lowest is dropped first. Undefined for a stop that only the presenter may drop. */
function priorityOf({ id, kind, remark, run, spot, isAskedAbout, question, wordsHtml, design }: Stop) {
  if (kind === "standard")
    return (wordsHtml ?? design ?? question ?? run) !== undefined || id === fixedTopics.leftOver.id ? undefined : 0;
  if (kind === "paper") return isAskedAbout ? 4 : 2;
  if (kind !== "guide") return undefined;
  if (run) return 5;
  return remark && !spot?.figure ? 1 : 3;
}

/** Returns the ids of the suggested stops to drop so that the rest fit in `minutes`, or come as close as they can. */
export function stopsToTrim(stops: readonly Stop[], talk: Talk, minutes: number): readonly string[] {
  const candidates = stops
    .filter((stop) => priorityOf(stop) !== undefined && !talk[stop.id]?.isIncluded && !talk[stop.id]?.title)
    .toReversed()
    .toSorted((one, other) => (priorityOf(one) ?? 0) - (priorityOf(other) ?? 0));
  const excess = totalMinutes(stops) - minutes;
  return candidates.filter((_, at) => totalMinutes(candidates.slice(0, at)) < excess).map(({ id }) => id);
}
