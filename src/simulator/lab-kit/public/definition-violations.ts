// Converts what an invariant says about its violation to a sentence and a callout.
import { isObject } from "#base/json";
import { getOrInsert } from "#base/maps";
import { findUnmatchedResponse } from "#simulator/histories/client-operations";
import { emptyHistory, historyEvents } from "#simulator/kernel/client-history";
import type { Phrase } from "#simulator/kernel/phrase";
import { violationTitle, type ViolatingRun } from "#simulator/views/presenter";
import { findAnomaly } from "../client-anomalies";
import type { AnyConfig, AnyDefinition, AnyMessage, AnyPresenter } from "./any-types";
import type { CallGuard } from "./call-guard";
import type { Sentence, ViolationReport } from "../contract/contract";
import { handlerErrorOf } from "./definition-handlers";
import { toPhrase } from "./sentences";
import { describeError, type SourceError } from "../source-error";
import { type AnyWorld, statesIn, stepBefore, timedTrace } from "./traces";
import type { UserCodeObservations } from "../user-lab";

type AnyInvariant = AnyDefinition["invariants"][string];
type AnyRun = ViolatingRun<object, AnyMessage, object>;

interface Evaluations {
  /** The first exception that each invariant threw, which is shown instead of a description of the violation. */
  readonly errors: ReadonlyMap<string, SourceError>;
  /** The configuration for which each of the kernel's properties was built. */
  readonly configs: WeakMap<object, AnyConfig>;
}

const isReport = (said: Sentence | ViolationReport): said is ViolationReport => isObject(said) && "sentence" in said;

/** Throws if a report is malformed. Users' files run without type-checking. */
function validated(said: Sentence | ViolationReport): Sentence | ViolationReport {
  if (!isObject(said) || Array.isArray(said)) return said;
  const { on, callout = { title: "" } } = said as Partial<ViolationReport>;
  const texts = Array.isArray(on) ? [...on, callout.title, callout.text ?? ""] : [undefined];
  if (isReport(said) && texts.every((text) => typeof text === "string")) return said;
  throw new Error("“violated” must return a sentence, or { sentence, on: [ids], callout: { title, text } }.");
}

export function adaptViolations(
  invariants: AnyDefinition["invariants"],
  { errors, configs }: Evaluations,
  calls: CallGuard,
  observations: UserCodeObservations,
): Required<Pick<AnyPresenter, "violation" | "callout">> {
  const ask = (id: string, run: AnyRun, cursor: number, isFirst: boolean): Sentence | ViolationReport => {
    const violated = invariants[id]?.violated;
    if (typeof violated !== "function") return violated ?? "";
    const config = configs.get(run.model.properties.find((property) => property.id === id) ?? run);
    if (!config) throw new Error(`The run has no invariant “${id}”.`);
    const view = Object.assign(timedTrace(run, cursor, config), { step: stepBefore(run, cursor), isFirst });
    const call = () => validated(violated(Object.values(view.states), view) ?? "");
    return calls.attempt(() => calls.run(call), describeError);
  };
  // Every picture asks for these, and finding an anomaly in a client history is slow.
  const firstAnswers = new WeakMap<AnyRun["worlds"], Map<string, Sentence | ViolationReport>>();
  const askFirst = (id: string, run: AnyRun, first: number): Sentence | ViolationReport =>
    getOrInsert(
      getOrInsert(firstAnswers, run.worlds, () => new Map()),
      `${first} ${id}`,
      () => ask(id, run, first, true),
    );
  return {
    violation: (id, run, cursor) => {
      const error = errors.get(id);
      const invariant = invariants[id];
      const world = run.worlds[cursor];
      if (error) return toPhrase(describeError(error));
      if (!world) return [];
      if (!invariant)
        return toPhrase(Object.values(statesIn(world)).flatMap((one) => handlerErrorOf(one) ?? [])[0] ?? "");
      return describeInvariant(invariant, world, () => askFirst(id, run, cursor), calls, observations);
    },
    callout: (id, run, first, cursor) => {
      const invariant = invariants[id];
      const world = run.worlds[cursor];
      if (!invariant || !world || errors.has(id)) return undefined;
      // A function that returns plain sentences is promised the first violating state, and may rely on it.
      const atFirst = askFirst(id, run, first);
      const said = cursor > first && isReport(atFirst) ? ask(id, run, cursor, false) : atFirst;
      if (!isReport(said)) return undefined;
      const { on, callout = { title: violationTitle(invariant.title) }, conflict } = said;
      return { on, title: callout.title, text: callout.text, violation: conflict ? "conflict" : "fault" };
    },
  };
}

function describeInvariant(
  invariant: AnyInvariant,
  world: AnyWorld,
  ask: () => Sentence | ViolationReport,
  calls: CallGuard,
  { responseSites }: UserCodeObservations,
): Phrase {
  const model = "history" in invariant && typeof invariant.history === "string" ? invariant.history : undefined;
  const unmatched = model && findUnmatchedResponse(historyEvents(world.history ?? emptyHistory));
  const site = unmatched && responseSites?.get(unmatched);
  if (site)
    return toPhrase(
      calls.attempt(() => {
        throw site;
      }, describeError),
    );
  const said = ask();
  const sentence = toPhrase(isReport(said) ? said.sentence : said, Object.keys(world.nodes));
  if (sentence.length > 0) return sentence;
  if (unmatched) return toPhrase(`${unmatched.client} gets a response, but has no operation pending.`);
  return toPhrase(model ? (findAnomaly(world, model)?.says ?? "") : `“${invariant.title}” is violated.`);
}
