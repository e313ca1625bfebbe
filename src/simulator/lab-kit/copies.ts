// An edited copy of a built-in simulation still contains the original's explanations, which are false wherever the edit
// matters. Each step of a copy is therefore also taken by the original, from the same state. If the results differ, the
// step is narrated only by its facts: its cause, and what each version does.
import type { Choose, RunSetup } from "#simulator/kernel/model";
import type { NetworkModel } from "#simulator/kernel/network";
import type { Phrase } from "#simulator/kernel/phrase";
import type { NodeId } from "#simulator/kernel/protocol";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { Packet, World } from "#simulator/kernel/world";
import { describeDeparture, type StepEffects } from "./departure";
import type { Lab, Scenario } from "./lab";
import { setupFor, validateSetup, switchableRules } from "./settings";

type AnyModel = NetworkModel<unknown, unknown, unknown>;

/** Returns the id of the built-in simulation that `lab` may be a copy of: the one with most of the same scenarios. */
export function likelyOriginal(lab: Lab, scenarioIds: Readonly<Record<string, readonly string[]>>): string | undefined {
  const own = new Set(lab.scenarios.map(({ id }) => id));
  const share = (ids: readonly string[]): number => ids.filter((id) => own.has(id)).length / Math.max(own.size, 2);
  const [best] = Object.entries(scenarioIds).toSorted(([, a], [, b]) => share(b) - share(a));
  return best && share(best[1]) > 0.5 ? best[0] : undefined;
}

/** Makes `lab` narrate its departures from `original`. A simulation of another paper is left unchanged. */
export function asCopyOf<L extends Lab>(lab: L, original: Lab | undefined): L {
  if (original?.paper !== lab.paper) return lab;
  const { summarizeStep } = lab;
  const summarize: Lab["summarizeStep"] = (event, ...rest) =>
    event.explanations.some((one) => one.replacesNarration) ? undefined : summarizeStep?.(event, ...rest);
  return {
    ...lab,
    build: (setup: RunSetup): AnyModel => {
      const model = lab.build(setup);
      let departureAt: ReturnType<typeof departureFinder> | undefined;
      return {
        ...model,
        reviseExplanations: (event, worlds, picks) => {
          const departure = (departureAt ??= departureFinder(model, original, setup))(event, worlds, picks);
          if (!departure) return event.explanations;
          const explanation = { phrase: departure, section: "", replacesNarration: true } as const;
          // An explanation that cites neither a rule nor the paper was added by the copy's author.
          return [explanation, ...event.explanations.filter(({ rule, section }) => rule === undefined && !section)];
        },
      };
    },
    ...(summarizeStep && { summarizeStep: summarize }),
  };
}

type DepartureFinder = (event: TraceEvent, worlds: readonly World[], picks: readonly number[]) => Phrase | undefined;

function departureFinder(model: AnyModel, original: Lab, { parameters, off }: RunSetup): DepartureFinder {
  const rulesOff = off.filter((id) => switchableRules(original).some((rule) => rule.id === id));
  const setup = setupFor(original, original.scenarios[0] as Scenario, { parameters, off: rulesOff });
  const reference = validateSetup(original, setup).length === 0 ? original.build(setup) : undefined;
  return (event, worlds, picks) => {
    const { node, index, action, clock } = event;
    const before = worlds[index];
    const after = worlds[index + 1];
    if (!reference || node === undefined || !before || !after) return undefined;
    const visible = comparableState(model, reference, node);
    const expected = visible && attempt(() => reference.apply(before, action, replayPicks(picks), clock ?? event.at));
    if (!expected) return undefined;
    const effects = (world: World, sent: readonly Packet<unknown>[]): StepEffects => ({
      state: visible(world),
      sent,
      timers: world.timers.flatMap((timer) => (timer.node === node ? timer.timer : [])).toSorted(),
    });
    const own = effects(after, event.sent);
    const theirs = effects(expected.world, expected.sent);
    return describeDeparture(event, before, { before: visible(before), own, original: theirs });
  };
}

/**
 * Returns a function that gives the part of a node's state that both versions have, without history variables. Returns
 * undefined if the copy lacks a field of the original, whose handlers would then mean nothing.
 */
function comparableState(copy: AnyModel, original: AnyModel, node: NodeId): ((world: World) => object) | undefined {
  const stateOf = ({ protocol }: AnyModel, world: World): object => {
    const state = world.nodes[node]?.state ?? {};
    return (protocol.withoutHistory?.(state) ?? state) as object;
  };
  const ownFields = Object.keys(stateOf(copy, copy.init));
  const originalFields = Object.keys(stateOf(original, original.init));
  if (originalFields.length === 0 || originalFields.some((field) => !ownFields.includes(field))) return undefined;
  const isShared = (field: string): boolean => originalFields.includes(field) || !ownFields.includes(field);
  return (world) => Object.fromEntries(Object.entries(stateOf(original, world)).filter(([field]) => isShared(field)));
}

function replayPicks(picks: readonly number[]): Choose {
  let next = 0;
  return <T>(from: readonly T[]): T => (from[picks[next++] ?? 0] ?? from[0]) as T;
}

/** The original may throw in a state that only the copy can reach. */
function attempt<T>(step: () => T): T | undefined {
  try {
    return step();
  } catch {
    return undefined;
  }
}
