// Gives each property's verdict on a run. The terminal, JSON, MCP, the panel and the transcripts all report these.
import { getOrInsert } from "#base/maps";
import { describeBroken, excusesFor } from "#simulator/kernel/assumptions";
import type { NetworkProperty } from "#simulator/kernel/network";
import type { PropertyVerdict, Recording } from "#simulator/kernel/recording";
import { isCut, isRunning, type World } from "#simulator/kernel/world";

/** An invariant is "unchecked" if it was not violated but says nothing about this run, or about the rest of it. */
export type VerdictStatus = "holds" | "violated" | "unchecked" | "reached" | "unreached";

export interface RunVerdict {
  readonly property: string;
  readonly title: string;
  readonly status: VerdictStatus;
  /** The number of steps after which the property was violated or reached, or stopped being checked. */
  readonly step: number | undefined;
  /** Why an invariant that has not been violated is weaker than its title suggests, or why a violation is no flaw. */
  readonly caveat: string | undefined;
}

const undecidedCaveat =
  "This history cannot be decided: it is too long, several writes have the same value, or a conditional write was refused.";
const stuckCaveat =
  "This is currently false, but it is checked only when no message is in flight, and one is held up by a stopped node or a cut link.";
const suspendedCaveat = "Invariants are not evaluated while a node has stopped with an error or has yet to start.";

type JudgedRun<S, M> = Pick<Recording<S, M, unknown>, "model" | "events" | "worlds" | "schedules">;

/** Says why the protocol does not promise an invariant that was violated after `step` steps, if it does not. */
export function excuseOf<S, M>(run: JudgedRun<S, M>, invariant: string, step: number): string | undefined {
  const [broken] = excusesFor(run, invariant, step);
  if (broken) return describeBroken(broken);
  return run.model.isWeakened ? "The design that these settings select allows this." : undefined;
}

/** Returns the verdicts on a whole run, in the order of the model's properties. */
export const verdictsOf = <S, M, I>(run: Recording<S, M, I>): readonly RunVerdict[] =>
  verdictsAt(run as JudgedRun<S, M>, run.verdicts(), run.length);

/** Returns the verdicts on the first `steps` steps. `decided` comes from `Recording.verdicts`. */
export function verdictsAt<S, M>(
  run: JudgedRun<S, M>,
  decided: readonly PropertyVerdict[],
  steps: number,
): readonly RunVerdict[] {
  const { model, worlds } = run;
  const soFar = (step: number | undefined): number | undefined =>
    step !== undefined && step <= steps ? step : undefined;
  return model.properties.map((property): RunVerdict => {
    const { id, title, kind } = property;
    const step = soFar(decided.find((each) => each.property === id)?.decidedAt);
    const verdict = { property: id, title, step, caveat: undefined };
    if (kind === "reachable") return { ...verdict, status: step === undefined ? "unreached" : "reached" };
    if (step !== undefined) return { ...verdict, status: "violated", caveat: excuseOf(run, id, step) };
    const caveat = property.caveat?.();
    if (property.isExercised?.() === false) return { ...verdict, status: "unchecked", caveat };
    // Checking a history is slow, so only the last is checked.
    const last = worlds.at(-1);
    if (last && property.isUndecided?.(last)) return { ...verdict, status: "unchecked", caveat: undecidedCaveat };
    const { applies, isSuspended } = property;
    const suspended = soFar(isSuspended && firstWorld(worlds, isSuspended, true));
    const exempt = soFar(applies && firstWorld(worlds, applies, false));
    if (suspended !== undefined && suspended < (exempt ?? Infinity))
      return { ...verdict, status: "unchecked", step: suspended || undefined, caveat: suspendedCaveat };
    if (exempt !== undefined) {
      const since = exempt === 0 ? undefined : exempt;
      return { ...verdict, status: "unchecked", step: since, caveat: property.exemption ?? caveat };
    }
    const stuck = stuckSince(property, worlds, steps);
    if (stuck === undefined) return { ...verdict, status: "holds", caveat };
    return { ...verdict, status: "unchecked", step: stuck, caveat: stuckCaveat };
  });
}

const hasStuckMessage = <S, M>(world: World<S, M>): boolean =>
  world.packets.some(({ from, to }) => !isRunning(world, to) || isCut(world, from, to));

/**
 * An invariant about quiet states is not evaluated while a message cannot be delivered. If it would be false,
 * returns the number of steps since which messages have been waiting.
 */
function stuckSince<S, M>(
  property: NetworkProperty<S, M>,
  worlds: readonly World<S, M>[],
  steps: number,
): number | undefined {
  const world = worlds[steps];
  if (!property.nodeViews?.whenQuiet || !world || !hasStuckMessage(world)) return undefined;
  if (property.holds({ ...world, packets: [] })) return undefined;
  return worlds.findLastIndex((earlier, step) => step < steps && !hasStuckMessage(earlier)) + 1;
}

/** For each run's worlds and each test, the number of leading worlds that are known not to give the wanted answer. */
const searchedPrefixes = new WeakMap<object, Map<object, number>>();

function firstWorld<W>(worlds: readonly W[], test: (world: W) => boolean, wanted: boolean): number | undefined {
  const prefixes = getOrInsert(searchedPrefixes, worlds, () => new Map<object, number>());
  let length = prefixes.get(test) ?? 0;
  while (length < worlds.length && Boolean(test(worlds[length] as W)) !== wanted) length++;
  prefixes.set(test, length);
  return length < worlds.length ? length : undefined;
}

/** Returns the verdict in words, such as "violated after step 9". */
export function verdictText({ status, step }: Pick<RunVerdict, "status" | "step">): string {
  switch (status) {
    case "holds":
      return "holds";
    case "unreached":
      return "not reached";
    case "unchecked":
      return step === undefined ? "not checked with these settings" : `no longer checked after step ${step}`;
    case "violated":
    case "reached":
      return `${status} after step ${step}`;
  }
}
