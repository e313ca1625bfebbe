// Builds a `Lab`, which the player, the checker and the terminal use, from a simulation's definition.
import type { RuleStatement } from "../rule-statement";
import type { Latency } from "#simulator/kernel/latency";
import { type NetworkModel, networkModel } from "#simulator/kernel/network";
import { zeroFaultRates } from "#simulator/kernel/timing";
import { parseGuide } from "../guide";
import type { LabProposal } from "../lab";
import { type AnyConfig, type AnyDefinition, type AnyLab, type AnyMessage, resolve, type Settings } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import type * as Contract from "../contract/contract";
import { fieldsPicture } from "./default-picture";
import { adaptAssumptions } from "./definition-assumptions";
import { messageCopyLimit, protocolOf, reservedFields } from "./definition-handlers";
import { historyFields, withHistoryVariables } from "./definition-history";
import { adaptSummary, isSingleSystem, summarizeRequest } from "./definition-narration";
import { adaptInvention } from "./definition-invention";
import { adaptPlay } from "./definition-play";
import { adaptPresenter } from "./definition-presenter";
import { adaptProperties } from "./definition-properties";
import { adaptFormerDefaults, adaptScenarios } from "./definition-scenarios";
import {
  adaptApplies,
  budgetOf,
  byFaultKind,
  configFactory,
  nodeChoiceOf,
  parametersOf,
  smallestOf,
  toFaultRates,
} from "./definition-settings";
import { adaptEnding } from "./definition-ending";
import { adaptSituation } from "./definition-situation";
import { symmetryOf } from "./definition-symmetry";
import { adaptExhibits, adaptLayers, adaptMeasures, adaptPicture, defaultMeasures } from "./definition-views";
import { withConfig } from "./traces";
import type { UserCodeObservations } from "../user-lab";

/** Builds the `Lab`. As it runs, `observations` records what the author's code does, such as reading the clock. */
export function labFromDefinition(
  definition: AnyDefinition,
  id: string,
  calls: CallGuard,
  observations: UserCodeObservations,
): AnyLab {
  const { title, session = "", paper = "", summary = "", simplifications = [] } = definition;
  const { assumes, bounds, picture, links, exhibits, measures, narration, eventually, liveness } = definition;
  const { names } = nodeChoiceOf(definition);
  const configOf = configFactory(definition, calls);
  const parameters = parametersOf(definition, calls);
  const smallest = smallestOf(definition, parameters);
  const smallWith = (values: object | undefined) => ({
    parameters: { ...smallest, ...(values as Settings | undefined) },
  });
  const properties = adaptProperties(definition, calls, observations);
  const { violation, callout } = properties;
  const presenter = { ...adaptPresenter(definition, names, calls), violation, callout };
  const isAlone = isSingleSystem(definition);
  return {
    id,
    title,
    session,
    paper,
    summary,
    simplifications,
    guide: parseGuide(definition.guide ?? ""),
    messageTypes: Object.keys(definition.onMessage),
    parameters,
    smallest: smallWith(undefined),
    ...(eventually && { liveness: smallWith(liveness?.settings) }),
    ...(bounds && { bounds }),
    ...(definition.assumptions && { statesAssumptions: true }),
    ...(assumes && { assumes: (setup) => calls.run(() => assumes(setup.parameters)) }),
    ...adaptRules(definition, smallWith, calls),
    build(setup) {
      const config = configOf(setup);
      return {
        ...modelOf(definition, config, properties, calls, observations),
        ...adaptAssumptions(definition, config, calls),
        settings: setup.parameters,
      };
    },
    timing: (setup) => calls.run(() => timingOf(definition, configOf(setup))),
    scenarios: adaptScenarios(definition, calls),
    ...(definition.featured && { featured: definition.featured }),
    formerDefaults: adaptFormerDefaults(definition),
    presenter,
    vocabularies: Object.entries(definition.vocabularies ?? {}).map(([key, words]) => ({ id: key, ...words })),
    measures: measures
      ? adaptMeasures(measures, configOf, calls)
      : isAlone
        ? []
        : defaultMeasures(definition, configOf, calls),
    ...adaptLayers(definition, configOf, calls),
    ...(isAlone && { summarizeStep: summarizeRequest(presenter) }),
    ...(narration?.summary && { summarizeStep: adaptSummary(narration.summary, names, configOf, calls) }),
    ...(picture
      ? { picture: adaptPicture(picture, configOf, calls) }
      : !definition.status && { picture: fieldsPicture([...reservedFields, ...historyFields(definition)]) }),
    ...(links && {
      links: (setup, world) => callWithFallback(calls, () => links(withConfig(world, configOf(setup))), undefined),
    }),
    ...(exhibits && { exhibits: adaptExhibits(exhibits, configOf, calls) }),
    play: adaptPlay(definition.play ?? {}, configOf, calls),
    ...(definition.invention && { invention: adaptInvention(definition.invention, configOf, calls) }),
    ...adaptSituation(definition, configOf, calls),
    ...adaptEnding(definition, configOf, calls),
  };
}

/** Files that were written before `withoutIt` existed put it at the end of the statement, after “Off:”. */
function statementOf({ statement, withoutIt }: RuleStatement): RuleStatement {
  const [, requirement, instead] = /^(.*?)\s+Off: (.*)$/s.exec(statement) ?? [];
  if (withoutIt !== undefined || requirement === undefined) return { statement, withoutIt };
  return { statement: requirement, withoutIt: instead };
}

/** Separates the rules that have a proposal from the others. */
function adaptRules(
  { rules = {} }: AnyDefinition,
  smallWith: (values: object | undefined) => AnyLab["smallest"],
  calls: CallGuard,
): Pick<AnyLab, "rules" | "proposals"> {
  const all = Object.entries(rules).map(([id, declared]) => {
    const { title, protects, section = "", settings, proposal, inPaper, inOtherPapers, isMetBy } = declared;
    const rule = {
      id,
      title,
      ...statementOf(declared),
      protects,
      section,
      ...(inPaper && { inPaper }),
      ...(inOtherPapers && { inOtherPapers }),
      ...((declared.notInPaper === true || inPaper?.fit === "opposite") && { notInPaper: true }),
      broken: smallWith(settings),
      ...adaptApplies(declared, calls),
      ...(Array.isArray(declared.overrides) && { overrides: declared.overrides.map(String) }),
      ...(isMetBy && { isMetBy: (values: Settings) => callWithFallback(calls, () => isMetBy(values), true) }),
    };
    return { rule, ownSettings: (settings ?? {}) as Settings, proposal };
  });
  return {
    rules: all.flatMap(({ rule, proposal }) => (proposal ? [] : rule)),
    proposals: all.flatMap(({ rule, ownSettings, proposal }): LabProposal | [] => {
      if (!proposal) return [];
      const { text, instead = "", verdict, reason, changes, unlike = [] } = proposal;
      const playSettings = (proposal.play ?? {}) as Settings;
      const script = proposal.script as LabProposal["script"];
      return { ...rule, text, instead, verdict, reason, changes, unlike, ownSettings, playSettings, script };
    }),
  };
}

const toLatency = (latency: Contract.Latency): Latency =>
  "kind" in latency ? latency : { kind: "uniform", min: latency[0], max: latency[1] };

const timingOf = (
  { latency, faultRates, clockErrors }: AnyDefinition,
  run: AnyConfig,
): ReturnType<AnyLab["timing"]> => ({
  latency: toLatency(resolve(latency, run) ?? [10, 60]),
  faults: faultRates ? toFaultRates(faultRates(run)) : zeroFaultRates,
  ...(clockErrors && { clocks: clockErrors(run) }),
});

/** The engine's memory grows with the square of the number of nodes. */
const sandboxedNodesMax = 200;

function modelOf(
  definition: AnyDefinition,
  run: AnyConfig,
  properties: ReturnType<typeof adaptProperties>,
  calls: CallGuard,
  observations: UserCodeObservations,
): NetworkModel<object, AnyMessage, object> {
  const { crashable, timerDrift, lastingCuts, readsClocks, onTimer, onStart } = definition;
  const protocol = withHistoryVariables(protocolOf(definition, run, calls, observations), definition, run, calls);
  const { channels, times, budget, extra } = calls.run(() => ({
    channels: resolve(definition.channels, run),
    times: resolve(definition.times, run),
    budget: definition.budget?.(run) ?? {},
    extra: nodeChoiceOf(definition).extra?.(run.settings) ?? [],
  }));
  const nodes = [...run.nodes, ...extra];
  if (calls.isSandboxed && nodes.length > sandboxedNodesMax)
    throw new Error(`A simulation may have at most ${sandboxedNodesMax} nodes.`);
  const copies = messageCopyLimit(definition);
  const symmetry = symmetryOf(definition, run, calls);
  const progress = properties.liveness(run, (self) => protocol.init(self, run.nodes));
  return networkModel({
    protocol,
    nodes,
    properties: properties.safety(run),
    budget: { ...budgetOf(definition, run.settings), ...byFaultKind(budget) },
    hasTimers: (onTimer ?? onStart) !== undefined,
    readsClocks: times !== undefined || readsClocks === true,
    ...(channels && { channels }),
    ...(copies !== undefined && { copies }),
    ...(lastingCuts && { lastingCuts: true }),
    ...(crashable && { crashable }),
    ...(timerDrift !== undefined && { timerDrift }),
    ...(times && { times }),
    ...(symmetry && { symmetry }),
    ...(progress && { progress }),
  });
}
