// Converts the nodes, settings and faults in a simulation's definition to the parameters of a `Lab`.
import { memoize } from "#base/maps";
import type { FaultRates } from "#simulator/kernel/timing";
import { zeroFaultRates } from "#simulator/kernel/timing";
import type { FaultKind } from "#simulator/kernel/world";
import type { Parameter } from "../lab";
import { faultParameters } from "../fault-parameters";
import type { AnyDefinition, AnyTypes, ConfigOf, Settings } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import { unknownRules } from "./unknown-rules";
import type { NodeChoice, Setting, SettingText } from "../contract/contract";
import { countPlannedFaults } from "./definition-scenarios";

type AnySetting = Setting<number, AnyTypes> | Setting<string, AnyTypes> | Setting<boolean, AnyTypes>;

/** Treats a fixed list of nodes as a choice with one option. */
export const nodeChoiceOf = ({ nodes }: AnyDefinition): NodeChoice<AnyTypes> =>
  "names" in nodes ? nodes : { title: "Nodes", names: nodes, initial: nodes.length, min: nodes.length };

/** Returns the number of nodes, the definition's own settings and the fault budgets, in that order. */
export function parametersOf(definition: AnyDefinition, calls: CallGuard): readonly Parameter[] {
  const { title, names, initial, min = 2, setting = "nodes", select } = nodeChoiceOf(definition);
  const max = select?.max ?? names.length;
  const budgets = Object.entries(faultsOf(definition)).map(([kind, budget]) => {
    const [id, name, help] = faultParameters[kind as FaultKind];
    return parameterOf(id, { title: name, help, min: 0, max: 20, initial: budget }, calls);
  });
  return [
    ...(min === max ? [] : [parameterOf(setting, { title, min, max, initial }, calls)]),
    ...Object.entries(definition.settings ?? {}).map(([id, one]) => parameterOf(id, one, calls)),
    ...budgets,
  ];
}

/** Returns the configuration that the checker searches: the initial values without faults, and then `smallest`. */
export function smallestOf(definition: AnyDefinition, parameters: readonly Parameter[]): Settings {
  const isBudget = (id: string): boolean =>
    !Object.hasOwn(definition.settings ?? {}, id) && Object.values(faultParameters).some(([name]) => name === id);
  return {
    ...Object.fromEntries(parameters.filter(({ id }) => isBudget(id)).map(({ id }) => [id, 0])),
    ...Object.fromEntries(parameters.filter(({ id }) => !isBudget(id)).map(({ id, initial }) => [id, initial])),
    ...(definition.smallest as Settings | undefined),
  };
}

/** Returns the fault budget of a run with these settings. */
export const budgetOf = (definition: AnyDefinition, settings: Settings): Partial<Record<FaultKind, number>> =>
  Object.fromEntries(
    Object.keys(faultsOf(definition)).map((kind) => [kind, Number(settings[faultParameters[kind as FaultKind][0]])]),
  );

export function configFactory(definition: AnyDefinition, calls: CallGuard): ConfigOf {
  const { names, setting = "nodes", select } = nodeChoiceOf(definition);
  const switchesOf = ruleSwitches(Object.keys(definition.rules ?? {}));
  // Two setups must not share `rules`, by which `oncePerRun` tells runs apart.
  return memoize(({ parameters: settings, off }: Parameters<ConfigOf>[0]) => {
    const count = Number(settings[setting] ?? names.length);
    const nodes = select ? calls.run(() => select.nodes(count, settings)) : names.slice(0, count);
    const rules = switchesOf(off);
    if (!calls.catchesErrors) return { nodes, settings, rules };
    // Every node shares these, so they could otherwise carry state from one to another.
    return Object.freeze({ nodes: calls.freeze(nodes), settings: calls.freeze(settings), rules: Object.freeze(rules) });
  });
}

/**
 * Returns a function that says whether each rule is on. Reading any other name throws, because a misspelt rule would
 * silently be off. The proxy that throws is the prototype of every result, so all have one shape, and reading a real
 * rule costs nothing.
 */
function ruleSwitches(ids: readonly string[]): (off: readonly string[]) => Readonly<Record<string, boolean>> {
  const prototype = unknownRules(ids);
  return (off) => {
    const switches = Object.fromEntries(ids.map((id) => [id, !off.includes(id)]));
    return Object.setPrototypeOf(switches, prototype) as typeof switches;
  };
}

/** Guards the `applies` of a setting, rule or challenge. One that throws hides nothing. */
export const adaptApplies = (
  { applies }: Pick<SettingText<AnyTypes>, "applies">,
  calls: CallGuard,
): Pick<Parameter, "applies"> =>
  applies ? { applies: (settings) => callWithFallback(calls, () => applies(settings), true) } : {};

function parameterOf(id: string, setting: AnySetting, calls: CallGuard): Parameter {
  if (!("title" in setting)) {
    const [title, min, initial, max, help = ""] = setting;
    return { kind: "integer", id, title, help, min, max, initial };
  }
  const text = { id, title: setting.title, help: setting.help ?? "", ...adaptApplies(setting, calls) };
  if ("options" in setting) {
    const options = Object.entries(setting.options).map(([value, option]) =>
      typeof option === "string" ? { value, title: option } : { value, ...option },
    );
    const { initial, cosmetic, typed } = setting;
    const problem = (value: string): string | undefined =>
      callWithFallback(calls, () => typed?.problem(value), "It could not be checked.");
    const implies = (value: string) => callWithFallback(calls, () => typed?.implies?.(value) ?? {}, {});
    return {
      kind: "choice",
      ...text,
      options,
      initial,
      ...(cosmetic && { cosmetic }),
      ...(typed && { typed: { ...typed, problem, implies } }),
    };
  }
  if (!("max" in setting)) {
    const { initial, retired } = setting;
    // A verdict's scope names a retired setting only in a run that has changed it.
    const applies = (values: Settings): boolean => values[id] !== initial;
    return { kind: "switch", ...text, initial, ...(retired && { isRetired: true, applies }) };
  }
  const { min, max, initial, step, unit, most } = setting;
  const range = {
    ...text,
    min,
    max,
    initial,
    ...(unit !== undefined && { unit }),
    ...(most && { most: (others: AnyTypes["settings"]) => callWithFallback(calls, () => most(others), max) }),
  };
  return step === undefined ? { kind: "integer", ...range } : { kind: "number", ...range, step };
}

type FaultValues = Readonly<Record<string, number | undefined>>;

/** Rekeys values from the names of the settings, such as "crashes", to the kinds of fault. */
export const byFaultKind = (values: FaultValues): Partial<Record<FaultKind, number>> =>
  Object.fromEntries(
    Object.entries(faultParameters).flatMap(([kind, [name]]) =>
      values[name] === undefined ? [] : [[kind, values[name]]],
    ),
  );

export const toFaultRates = (rates: FaultValues): FaultRates => ({
  ...zeroFaultRates,
  ...byFaultKind(rates),
  restart: rates["restarts"] ?? 0,
  heal: rates["heals"] ?? 0,
});

/** A kind of fault that is used anywhere in the definition but missing from `faults` gets a default budget of 0. */
const faultsOf = memoize((definition: AnyDefinition): Readonly<Partial<Record<FaultKind, number>>> => {
  const used = [
    definition.smallest,
    definition.liveness?.settings,
    ...Object.values(definition.rules ?? {}).map(({ settings }) => settings),
    ...Object.values(definition.scenarios ?? {}).flatMap((scenario) => [
      scenario.settings,
      countPlannedFaults(scenario),
    ]),
  ].flatMap((values) => Object.keys(values ?? {}));
  const implied = used.filter((name) => !Object.hasOwn(definition.settings ?? {}, name)).map((name) => [name, 0]);
  return byFaultKind({ ...Object.fromEntries(implied), ...definition.faults });
});
