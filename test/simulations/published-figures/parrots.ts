import study from "#simulations/charts/parrots/lab";
import type { StudySettings } from "#simulator/lab-kit/charts/study";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import memorisationStudy from "#simulations/charts/training-data/lab";
import { evaluateStudy } from "#test/support/evaluate-study";
import type { Figure } from "./figure";

const loss = (over: StudySettings): number => evaluateStudy(study, "loss", resolveStudySettings(study, over));
const copied = (over: StudySettings): number =>
  evaluateStudy(memorisationStudy, "copied", resolveStudySettings(memorisationStudy, over), 100);

/** Returns the correlation between log loss and log training size; -1 indicates a power law. */
function straightness(): number {
  const points = [1000, 2000, 4000, 8000, 16_000, 32_000, 64_000].map(
    (words) => [Math.log(words), Math.log(loss({ words }))] as const,
  );
  const mean = (of: (point: readonly [number, number]) => number): number =>
    points.reduce((sum, point) => sum + of(point), 0) / points.length;
  const x = mean(([text]) => text);
  const y = mean(([, lost]) => lost);
  const moment = (of: (dx: number, dy: number) => number): number => mean((point) => of(point[0] - x, point[1] - y));
  return moment((dx, dy) => dx * dy) / Math.sqrt(moment((dx) => dx * dx) * moment((_, dy) => dy * dy));
}

/**
 * The paper reports no experiments, so these compare our n-gram model with trends that others measured in large models.
 */
export const parrots: readonly Figure[] = [
  {
    what: "How straight the loss is against training text, both logarithmic (-1 is a line that falls)",
    published: -1,
    ours: straightness,
    source: "Kaplan and others, “Scaling Laws for Neural Language Models” (2020), §1.2: a power law",
    within: { amount: 0.02 },
    differs: "The slope is another one: theirs are transformers, ours counts words of a small grammar.",
  },
  {
    what: "How many times less is copied word for word once repeated pages are dropped",
    published: 10,
    within: { amount: 7 },
    ours: () => copied({}) / copied({ repeated: "dropped" }),
    source: "Lee and others, “Deduplicating Training Data Makes Language Models Better” (2021), abstract",
    differs: "One notice of ours stands in for the web's repetitions: the direction counts, not the figure.",
  },
];
