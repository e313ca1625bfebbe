// A guess is not a result. Turns a verdict into "undecided" if it rests on something that neither the file nor the user
// has stated: the initial values, the model, the transactions and calls that an excerpt omits, or an unknown field.
import { checkAlternativeSpecifications } from "./alternative-specifications";
import { listInitialValues } from "./assumptions";
import type { ParsedHistory } from "./formats/events";
import type { History } from "./history";
import { defaultInitialValues, type Specification } from "./specification";
import { withoutOutsideWrites } from "./transactions/outside-writes";
import { type CheckProgress, type IsolationLevel, isolationLevels, type LevelSummary, type Verdict } from "./verdict";

type Work = Generator<CheckProgress, readonly Verdict[], void>;
type Doubt = Pick<Extract<Verdict, { type: "undecided" }>, "because" | "says">;

/** Runs `check`, which returns a verdict for each model, and withdraws the verdicts that the history does not prove. */
export function* checkWithoutGuessing(
  { history, lacksCalls, omission }: Pick<ParsedHistory, "history" | "lacksCalls" | "omission">,
  specification: Specification,
  check: (history: History, specification: Specification) => Work,
): Work {
  if (omission !== undefined)
    return (yield* check(history, specification)).map(({ model }) => ({
      type: "undecided",
      model,
      because: "omission",
      says: omission,
    }));
  const { origin } = specification;
  const isExcerpt =
    history[0]?.kind === "txn" && (origin === "unknown" || (lacksCalls === true && origin !== "declared"));
  const excerpt = isExcerpt ? withoutOutsideWrites(history, origin !== "unknown") : undefined;
  let verdicts = yield* check(excerpt?.history ?? history, specification);
  if (excerpt?.removed === "more" || (excerpt?.removed === "prefixes" && origin !== "unknown"))
    verdicts = verdicts.map((verdict) =>
      doubtLevels(verdict, isolationLevels, outsideWrites[excerpt.removed === "more" ? "more" : "prefixes"]),
    );
  if (lacksCalls) verdicts = verdicts.map((verdict) => doubtLevels(verdict, ["strict-serializable"], missingCalls));
  if (origin === "unknown") return verdicts.map((verdict) => doubtEmptyStart(verdict, history, specification));
  if (origin !== "guessed") return verdicts;
  const fromDefaults = yield* check(history, defaultInitialValues(specification));
  return verdicts.map((verdict, at) =>
    doubtInitialValues(verdict, fromDefaults[at] as Verdict, history, specification),
  );
}

const outsideWrites = {
  prefixes: {
    because: "initial",
    says: "No anomaly was found, but some lists begin with elements that nobody here appended. Set the initial value to unknown if they were already there, or to null if the lists started empty.",
  },
  more: {
    because: "ambiguous",
    says: "No anomaly was found, but some reads return values that nobody here wrote. Add the transactions that wrote them or, if the history is complete and started empty, set the initial value to null.",
  },
} as const satisfies Record<string, Doubt>;

const missingCalls: Doubt = {
  because: "ambiguous",
  says: "Strict serializability depends on when each transaction began. Add the calls (:type :invoke) to check it.",
};

const undecided = ({ model, levels }: Verdict, doubt: Doubt): Verdict => ({
  type: "undecided",
  model,
  ...doubt,
  ...(levels && { levels }),
});

const summarize = (holds: readonly IsolationLevel[], violated: readonly IsolationLevel[]): LevelSummary => ({
  violated,
  holds,
  undecided: isolationLevels.filter((level) => !holds.includes(level) && !violated.includes(level)),
});

/** Withdraws the claim that any of `doubted` holds. */
function doubtLevels(verdict: Verdict, doubted: readonly IsolationLevel[], doubt: Doubt): Verdict {
  if (verdict.levels === undefined) return verdict;
  const holds = verdict.levels.holds.filter((level) => !doubted.includes(level));
  const narrowed = { ...verdict, levels: summarize(holds, verdict.levels.violated) };
  return verdict.type === "holds" && !holds.includes(verdict.model as IsolationLevel)
    ? undecided(narrowed, doubt)
    : narrowed;
}

const phrases = { holds: "holds", violated: "is violated", undecided: "is undecided" } as const;

function doubtInitialValues(guess: Verdict, plain: Verdict, history: History, specification: Specification): Verdict {
  const common = (type: "holds" | "violated"): readonly IsolationLevel[] =>
    guess.levels?.[type].filter((level) => plain.levels?.[type].includes(level)) ?? [];
  const verdict = guess.levels ? { ...guess, levels: summarize(common("holds"), common("violated")) } : guess;
  if (guess.type === "undecided" || guess.type === plain.type) return verdict;
  const { id, initial, initials } = specification;
  const says =
    id === "semaphore"
      ? `The history ${phrases[guess.type]} with as many permits as it uses, but ${phrases[plain.type]} with one. Set the initial value to the number of permits.`
      : `The history ${phrases[guess.type]} if at first ${listInitialValues(history, specification, guess.model)}, but ${phrases[plain.type]} if the store started empty. Set the initial value: null for an empty store, or ${initials ? "unknown to trust the first reads" : JSON.stringify(initial)}.`;
  return undecided(verdict, { because: "initial", says });
}

/** Without an early read, the check starts an object empty, and its earlier contents would look like a violation. */
function doubtEmptyStart(verdict: Verdict, history: History, { initials }: Specification): Verdict {
  if (verdict.type !== "violated") return verdict;
  const objects = new Set(verdict.anomaly.operations.map((index) => history[index]?.object));
  const mayHaveHeldMore = history.some(
    ({ kind, object }) => ["append", "add", "enqueue"].includes(kind) && objects.has(object) && !initials?.has(object),
  );
  const says = `No early read reveals the initial state, so set the initial value. If the store started empty, the history is violated. ${verdict.anomaly.says}`;
  return mayHaveHeldMore ? undecided(verdict, { because: "initial", says }) : verdict;
}

/**
 * Withdraws the verdict on an inferred model if another model that fits gives the opposite one. A lock's violation
 * stands, since a semaphore with enough permits explains any history. So does a verdict that the file or the user has
 * settled, by recording versions or by giving a number of permits.
 */
export function* doubtInferredModel(
  history: History,
  verdict: Verdict,
  specification: Specification,
): Generator<CheckProgress, Verdict, void> {
  const { id, origin } = specification;
  const isSettled =
    verdict.model === "linearizable" &&
    (verdict.type === "violated" || id === "versioned-register" || (id === "semaphore" && origin !== undefined));
  if (verdict.type === "undecided" || isSettled) return verdict;
  if ((yield* checkAlternativeSpecifications(history, verdict, specification)).length === 0) return verdict;
  const says = "The operations fit several models, whose verdicts differ. Choose the model that the store promises.";
  return undecided(verdict, { because: "model", says });
}
