// Describes what a check searched and what it assumed. Every verdict carries this description, in the terminal, in
// JSON, in the panel and over MCP, because "holds" applies only within that scope.
import { formatCount, joinList } from "#base/text";
import { missesGoal } from "#simulator/checker/liveness/search-liveness";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import type { ChannelSemantics, FaultKind } from "#simulator/kernel/world";
import type { SafetyResult } from "./ablation";
import type { SearchScope } from "../check-results";
import type { Lab } from "../lab";
import { goalTitle, type LabLivenessResult, usesBallotRenumbering } from "./liveness";
import { faultParameters } from "../fault-parameters";
import { isUserLab, noErrorsPropertyId } from "../user-lab";
import { type Naming, valuesText } from "../settings";

type Values = Readonly<Record<string, ParameterValue>>;
type AnyModel = ReturnType<Lab["build"]>;

const clockFaults: readonly FaultKind[] = ["skew", "drift"];
const faultKinds = Object.keys(faultParameters) as readonly FaultKind[];
const faultId = (kind: FaultKind): string => faultParameters[kind][0];
const faultNoun = (kind: FaultKind): string => faultParameters[kind][1].replace(/^Maximum /, "");

const isNeverEvaluated = (lab: Lab, id: string): boolean =>
  isUserLab(lab) && id !== noErrorsPropertyId && !lab.hasEvaluated(id);

export function safetyScope(lab: Lab, setup: RunSetup, result: SafetyResult): SearchScope {
  const model = lab.build(setup);
  const found = new Set([...result.violations, ...result.witnesses].map(({ property }) => property));
  // A model allows a pending operation to take effect or not, so a missing response hides violations.
  const pendingKind = result.complete && result.violations.length === 0 ? result.pendingKind : undefined;
  const unexercised = model.properties.filter(
    ({ id, kind, checkHistory, isExercised }) =>
      !found.has(id) &&
      (isExercised?.() === false ||
        (result.complete && kind === "always" && !checkHistory && isNeverEvaluated(lab, id)) ||
        (result.complete && (kind === "reachable" || (checkHistory && (result.noOperations || pendingKind))))),
  );
  const caveats = result.violations.length > 0 ? [] : model.properties.flatMap(({ caveat }) => caveat?.() ?? []);
  const timers =
    model.times && model.timerDrift !== undefined
      ? `Timers run for their duration, on clocks that drift by at most ${Math.round(model.timerDrift * 1000) / 10}%. ` +
        "The search rounds them to the times below, and each counterexample is then replayed with exact times."
      : "A timer may expire at any time, whatever its duration.";
  return {
    ...configurationOf(lab, setup, model),
    assumptions: lab.presenter.alone ? [] : [...networkAssumptions(model), timers, ...clockAssumptions(model)],
    unexercised: unexercised.map(({ id, title }) => ({ property: id, title })),
    warnings: [
      ...caveats,
      ...(pendingKind
        ? [`No “${pendingKind}” ever completes, so the history was not checked. Is a call of here.respond missing?`]
        : []),
      ...model.properties
        .filter(({ id }) => result.undecided?.includes(id))
        .map(
          ({ title }) =>
            `“${title}” failed only because a timer was rounded: the run is impossible with exact times. ` +
            "Another run may still fail, so declare times that are closer together: try halving their spacing.",
        ),
      ...clockWarnings(model, result),
    ],
  };
}

export function livenessScope(lab: Lab, setup: RunSetup, result: LabLivenessResult): SearchScope {
  const model = lab.build(setup);
  const trivial = result.goals.filter(({ holdsInitially }) => holdsInitially);
  return {
    ...configurationOf(lab, setup, model),
    assumptions: [
      "Runs are fair: sooner or later, each message to a running node is delivered, each timer expires and each " +
        "possible request is made.",
      ...(model.init.budget.crash > 0 ? ["A crashed node may stay down."] : []),
      ...(model.init.budget.cut + model.init.budget.oneWayCut > 0
        ? [model.lastingCuts ? "A cut link may stay cut." : "Every cut link heals."]
        : []),
      ...timingAssumptions(result),
      ...(model.progress?.round ? ["Messages of earlier rounds are delivered first."] : []),
      ...(usesBallotRenumbering(lab, setup)
        ? ["Ballot, term and round numbers are only compared, so runs are followed however high these go."]
        : []),
      ...networkAssumptions(model),
      ...clockAssumptions(model),
    ],
    unexercised: [],
    warnings: [
      ...trivial.map(
        (goal) =>
          `“${goalTitle(model.progress?.goals ?? [], goal)}” already holds in the initial state, so every run passes. ` +
          "To check how runs end, use an invariant with whenQuiet.",
      ),
      ...(model.timerDrift !== undefined && result.goals.some(missesGoal)
        ? ["Timers were rounded to the declared times, so a run that misses a goal may be impossible with exact times."]
        : []),
      ...clockWarnings(model, result),
    ],
  };
}

export const randomSearchScope = (lab: Lab, setup: RunSetup): SearchScope => ({
  ...configurationOf(lab, setup, lab.build(setup)),
  assumptions: [],
  unexercised: [],
  warnings: [],
});

function configurationOf(lab: Lab, { parameters, off }: RunSetup, { init }: AnyModel) {
  const valuesOf = (isIncluded: (id: string) => boolean): Values =>
    Object.fromEntries(
      lab.parameters
        .filter(({ id, applies }) => isIncluded(id) && applies?.(parameters) !== false)
        .map(({ id, initial }) => [id, parameters[id] ?? initial]),
    );
  const isBound = (id: string): boolean => lab.bounds?.includes(id) === true;
  // Few simulations declare one-way cuts, so their absence is not worth a mention.
  const searched = faultKinds.filter(
    (kind) => !clockFaults.includes(kind) && (kind !== "oneWayCut" || init.budget[kind] > 0),
  );
  return {
    settings: valuesOf((id) => !isBound(id) && !faultKinds.map(faultId).includes(id)),
    rulesOff: off,
    ...(!lab.presenter.alone && {
      faults: Object.fromEntries(searched.map((kind) => [faultId(kind), init.budget[kind]])),
    }),
    bounds: valuesOf(isBound),
  };
}

function timingAssumptions({ timeouts: { fixed, randomised }, prematureMax }: LabLivenessResult): readonly string[] {
  if (!fixed && !randomised) return [];
  const premature =
    prematureMax === undefined
      ? "Until then, any timeout may expire early."
      : prematureMax === 0
        ? "Only some of the runs in which a timeout expires early were searched."
        : `Until then, up to ${formatCount(prematureMax, "timeout")} may expire early.`;
  return [
    `The network eventually becomes timely: no timeout expires while a message to or from its node is in flight.`,
    premature,
    ...(fixed ? ["Timeouts of fixed length may keep expiring together."] : []),
    ...(randomised
      ? ["Randomised timeouts eventually expire one at a time, far enough apart for all messages to arrive in between."]
      : []),
  ];
}

const channelAssumptions: Readonly<Record<ChannelSemantics, string>> = {
  any: "Messages may be reordered.",
  fifo: "Channels are FIFO.",
  connections: "Channels are FIFO, and a crash loses the messages to and from that node.",
};

const networkAssumptions = ({ channels, copies, crashable, init }: AnyModel): readonly string[] => [
  channelAssumptions[channels],
  ...(copies === undefined
    ? []
    : [`A message is not resent while ${copies === 1 ? "a copy is" : `${copies} copies are`} in flight.`]),
  ...(crashable && init.budget.crash > 0 ? [`Only ${joinList(crashable)} may crash.`] : []),
];

const clockAssumptions = ({ times }: AnyModel): readonly string[] =>
  times ? [`Events happen only at these times: ${times.join(", ")}.`] : [];

function clockWarnings(
  { init, times, readsClocks }: AnyModel,
  { readClock }: SafetyResult | LabLivenessResult,
): readonly string[] {
  const ignored = clockFaults.filter((kind) => init.budget[kind] > 0);
  return [
    ...(ignored.length > 0
      ? [`Clock faults were not searched: the allowance for ${joinList(ignored.map(faultNoun))} has no effect here.`]
      : []),
    ...(times
      ? []
      : readClock
        ? ["A handler reads here.now, which was always 0 in this search. Declare times to search other clock readings."]
        : readsClocks
          ? ["Every clock showed 0 throughout this search."]
          : []),
  ];
}

/** Names kinds of fault, given the ids of their settings: "crashes", "lost messages". */
export const faultNouns = (ids: readonly string[]): readonly string[] =>
  faultKinds.filter((kind) => ids.includes(faultId(kind))).map(faultNoun);

function faultsText(faults: NonNullable<SearchScope["faults"]>): string {
  const kinds = faultKinds.filter((kind) => faultId(kind) in faults);
  const allowed = kinds.filter((kind) => faults[faultId(kind)] !== 0);
  const others = joinList(kinds.filter((kind) => !allowed.includes(kind)).map(faultNoun), "or");
  if (allowed.length === 0) return `no faults (no ${others})`;
  const limits = allowed.map((kind) => `${faultNoun(kind)} (at most ${faults[faultId(kind)]})`).join(", ");
  return others === "" ? limits : `${limits}; no ${others}`;
}

export type ScopeSection = readonly [label: string, items: readonly string[]];

/** Returns the description as labelled sections, omitting the empty ones. */
export function scopeSections(lab: Lab, scope: SearchScope, naming: Naming): readonly ScopeSection[] {
  const ruleName = (id: string): string => (naming === "ids" ? id : `“${lab.presenter.rule(id)}”`);
  const sections: readonly ScopeSection[] = [
    ["Settings", [valuesText(lab, scope.settings, naming)]],
    ["Rules off", [scope.rulesOff.map(ruleName).join(", ")]],
    ["Injected", scope.faults ? [faultsText(scope.faults)] : []],
    ["Bounds", [valuesText(lab, scope.bounds, naming)]],
    ["Assumed", scope.assumptions],
    ["Not checked", scope.unexercised.map(({ title }) => title)],
    ["Warning", scope.warnings],
  ];
  return sections.filter(([, items]) => items.some((item) => item !== ""));
}

type LivenessOutcome = "fails" | "incomplete" | "bounded" | "holds";

export function livenessOutcome({ goals, complete, boundsReached }: LabLivenessResult): LivenessOutcome {
  if (goals.some(missesGoal)) return "fails";
  if (!complete) return "incomplete";
  return boundsReached.length > 0 ? "bounded" : "holds";
}

export function livenessVerdict(lab: Lab, setup: RunSetup, result: LabLivenessResult, naming: Naming): string {
  switch (livenessOutcome(result)) {
    case "fails": {
      const goals = lab.build(setup).progress?.goals ?? [];
      const missed = result.goals.filter(missesGoal).map((goal) => goalTitle(goals, goal));
      return `Not always reached: ${missed.join("; ")}`;
    }
    case "incomplete":
      return "No run was found that misses a goal, but not all states were searched.";
    case "bounded": {
      const reached = Object.fromEntries(result.boundsReached.map((id) => [id, setup.parameters[id] ?? 0]));
      return `Inconclusive: some runs hit a search bound (${valuesText(lab, reached, naming)}) before they reach a goal. No run was found that blocks for any other reason.`;
    }
    case "holds":
      return "Every fair run reaches every goal.";
  }
}
