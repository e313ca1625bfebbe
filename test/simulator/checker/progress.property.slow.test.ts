// Differential tests of the liveness checker against a naive one on random systems and protocols.
import { describe, expect, it } from "vitest";
import { enumerateChoices } from "#simulator/checker/encoding/enumerate-choices";
import { packModel } from "#simulator/checker/encoding/pack-model";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import type { PackedModel } from "#simulator/checker/encoding/packed";
import { searchLiveness, type LassoRun } from "#simulator/checker/liveness/search-liveness";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Model } from "#simulator/kernel/model";
import type { NetworkModel } from "#simulator/kernel/network";
import { isDeliverable, type NetAction, type World } from "#simulator/kernel/world";
import { randomModel } from "./random-model";
import { randomSystem } from "./random-system";
import { key } from "./slow-explorer";
import { progressSlowly, type Step } from "./slow-progress";

/** Set FUZZ_RUNS for more systems. */
const runs = Number(process.env["FUZZ_RUNS"] ?? 1000);

/** Searches at most 40 states, because the naive checker is slow. */
function progressIn<S, A>(packed: PackedModel<S, A>) {
  const search = searchLiveness(packed, { statesMax: 40, bytesMax: 2 ** 20 });
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

const noChoice = <T>([first]: readonly T[]): T => first as T;

/** Returns whether the lasso closes its loop, reaches no goal and is weakly fair. */
function isEndless(model: Model<number, string>, { beginning, loop }: LassoRun<{ readonly action: string }>): boolean {
  const after = (state: number, { action }: { readonly action: string }): number =>
    model.next(state, action, noChoice, 0);
  const begun = beginning.reduce((states, step) => [...states, after(states.at(-1) ?? 0, step)], [model.init]);
  const repeated = loop.reduce((states, step) => [...states, after(states.at(-1) ?? 0, step)], begun.slice(-1));
  const taken = loop.map(({ action }) => action);
  return (
    repeated[0] === repeated.at(-1) &&
    ![...begun, ...repeated].some((state) => model.properties[0]?.holds(state)) &&
    model
      .enabled(repeated[0] ?? 0)
      .every((action) => taken.includes(action) || !repeated.every((state) => model.enabled(state).includes(action)))
  );
}

/** Generates a random protocol whose goals are the negations of `randomModel`'s invariants. */
function randomProtocol(seed: number, fixed: boolean): NetworkModel<number, string, string> {
  const model = randomModel(seed);
  const on: typeof model.protocol.on = (state, event, env) => {
    const [next, ...effects] = model.protocol.on(state, event, env);
    return [
      next,
      ...effects.map((effect) =>
        fixed && effect.type === "setTimer" ? { ...effect, after: [1, 1] as const } : effect,
      ),
    ];
  };
  return {
    ...model,
    protocol: { ...model.protocol, on },
    properties: model.properties.flatMap(({ id, title, kind, holds }) =>
      kind === "always" ? [{ id, title, kind: "reachable", holds: (world) => !holds(world) }] : [],
    ),
  };
}

/** Returns an action's fairness class, which depends on the packet's or timer's content and not on its id. */
function turnIn({ packets, timers }: World<number, string>, action: NetAction<string>): string | undefined {
  switch (action.type) {
    case "deliver":
      return canonicalJson(packets.flatMap(({ id, ...packet }) => (id === action.packet ? [packet] : [])));
    case "fire":
      return canonicalJson(timers.flatMap(({ id, node, timer }) => (id === action.timer ? [node, timer] : [])));
    case "input":
    case "heal":
      return canonicalJson(action);
    default:
      return undefined;
  }
}

type AnyModel = NetworkModel<number, string, string>;
type AnyWorld = World<number, string>;

/** Returns whether the action is a timeout that fires while a message that it should wait for is still deliverable. */
function isPremature({ channels }: AnyModel, world: AnyWorld, action: NetAction<string>, fixed: boolean): boolean {
  if (action.type !== "fire") return false;
  const node = world.timers.find(({ id }) => id === action.timer)?.node ?? "";
  return world.packets.some(
    (packet) => (!fixed || [packet.from, packet.to].includes(node)) && isDeliverable(world, packet, channels),
  );
}

function slowlyIn(model: AnyModel, fixed: boolean) {
  const isGoal = (world: AnyWorld): boolean => model.properties.some(({ holds }) => holds(world));
  const outcomes = (world: AnyWorld, action: NetAction<string>): readonly Step<AnyWorld>[] =>
    enumerateChoices((pick) => model.next(world, action, pick, 0)).map(({ result }) => ({
      turn: turnIn(world, action),
      next: result,
    }));
  /** Every sequence of the timeouts that were due together. */
  const bursts = (world: AnyWorld, due: readonly NetAction<string>[]): readonly Step<AnyWorld>[] =>
    due
      .filter((action) => model.enabled(world).some((enabled) => canonicalJson(enabled) === canonicalJson(action)))
      .flatMap((action) => outcomes(world, action))
      .flatMap((step) => [{ ...step, only: "loop" as const }, ...(isGoal(step.next) ? [] : bursts(step.next, due))]);
  return progressSlowly<AnyWorld>({
    init: model.init,
    key: (world) => key(world, model.channels === "fifo"),
    isGoal,
    steps: (world) => {
      const actions = model.enabled(world);
      const isLate = (action: NetAction<string>): boolean => !isPremature(model, world, action, fixed);
      return [
        ...actions.flatMap((action) =>
          outcomes(world, action).map((step) => (isLate(action) ? step : { ...step, only: "prefix" as const })),
        ),
        ...(fixed
          ? bursts(
              world,
              actions.filter((action) => action.type === "fire" && isLate(action)),
            )
          : []),
      ];
    },
  });
}

describe("liveness checker compared with a naive checker", () => {
  it("finds the same shortest paths to dead ends, and a fair lasso whenever one exists", () => {
    const compared = Array.from({ length: runs }, (_, index) => {
      const model = randomSystem(index + 1);
      const found = progressIn(packModel(model));
      const [goal] = found.goals;
      const truth = progressSlowly<number>({
        init: model.init,
        key: String,
        isGoal: (state) => model.properties[0]?.holds(state) === true,
        steps: (state) => model.enabled(state).map((turn) => ({ turn, next: model.next(state, turn, noChoice, 0) })),
      });
      const endless = goal?.endless;
      return {
        seed: index + 1,
        truth,
        found: { states: found.states, noWayOut: goal?.noWayOut?.length, endless: endless !== undefined },
        isRun: !endless || isEndless(model, endless),
      };
    });
    expect(
      compared.filter(({ truth, found, isRun }) => canonicalJson(truth) !== canonicalJson(found) || !isRun),
    ).toEqual([]);
    expect(compared.filter(({ truth }) => truth.noWayOut !== undefined).length).toBeGreaterThan(runs / 10);
    expect(compared.filter(({ truth }) => truth.endless).length).toBeGreaterThan(runs / 20);
  });

  it("agrees on protocols with messages, timers and faults", () => {
    const compared = Array.from({ length: Math.min(runs, 120) }, (_, index) => index + 1).flatMap((seed) => {
      const fixed = seed % 2 === 0;
      const model = randomProtocol(seed, fixed);
      const found = progressIn(packNetwork(model));
      if (!found.complete || found.prematureMax !== undefined) return [];
      const [goal] = found.goals;
      return {
        seed,
        truth: slowlyIn(model, fixed),
        found: { states: found.states, noWayOut: goal?.noWayOut?.length, endless: goal?.endless !== undefined },
      };
    });
    expect(compared.filter(({ truth, found }) => canonicalJson(truth) !== canonicalJson(found))).toEqual([]);
    expect(compared.length).toBeGreaterThan(10);
    expect(compared.filter(({ truth }) => truth.noWayOut !== undefined).length).toBeGreaterThan(3);
    expect(compared.filter(({ truth }) => truth.endless).length).toBeGreaterThan(0);
  });
});
