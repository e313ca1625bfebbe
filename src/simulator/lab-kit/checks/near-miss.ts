// Finds a short run in which a harmless proposal takes effect, so that the reader can watch it work.
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { withExactTimes } from "#simulator/checker/search/exact-times";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import { explore } from "#simulator/checker/search/explore";
import { deepEqual } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { type NetworkModel, nodeViewProperty } from "#simulator/kernel/network";
import type { Recording } from "#simulator/kernel/recording";
import type { NearMiss } from "../check-results";
import type { Lab, Scenario } from "../lab";
import { runFromPath } from "./ablation";
import { recordChoices, sameReaction } from "./bound-tracking";

type Model = NetworkModel<unknown, unknown, unknown>;

const changed = "$changed";
const AFTERMATH_STEPS_MAX = 12;

interface Difference {
  /** The node's state had already changed since the start, so the reader has some context. */
  readonly hasPast: boolean;
  /** The node sends, answers or accepts something else, as opposed to only storing it. */
  readonly isVisible: boolean;
}

interface Preference {
  counts(difference: Difference): boolean;
  /** The run must also reach the protocol's first goal, without a crash. */
  readonly needsGoal: boolean;
}

/** The runs to look for, best first. */
const preferences: readonly Preference[] = [
  { counts: ({ hasPast, isVisible }) => hasPast && isVisible, needsGoal: true },
  { counts: ({ isVisible }) => isVisible, needsGoal: true },
  { counts: ({ isVisible }) => isVisible, needsGoal: false },
  { counts: () => true, needsGoal: false },
];

const isMarked = (state: unknown): boolean => changed in (state as object);

/** Returns a model that marks a node once it acts differently from the `original`, with that as its only property. */
function markDifferences(model: Model, { protocol: original }: Model, { counts, needsGoal }: Preference): Model {
  const { protocol, init, properties } = model;
  const mark = (state: unknown, differs: boolean): unknown =>
    differs ? { ...(state as object), [changed]: true } : state;
  const on: typeof protocol.on = (state, event, env) => {
    const { self, peers, now } = env;
    const [pick, replay] = recordChoices(env.pick);
    const [after, ...effects] = protocol.on(state, event, { self, peers, now, pick });
    if (isMarked(state)) return [mark(after, true), ...effects];
    const [usualState, ...usualEffects] = original.on(state, event, { self, peers, now, pick: replay() });
    const isVisible =
      !sameReaction([null, ...effects], [null, ...usualEffects]) ||
      (event.type === "input" && !original.inputs(state, self).some((one) => deepEqual(one, event.input)));
    const hasPast = !deepEqual(state, init.nodes[self]?.state);
    return [mark(after, (isVisible || !deepEqual(after, usualState)) && counts({ hasPast, isVisible })), ...effects];
  };
  const recover: NonNullable<typeof protocol.recover> = (state, ...rest) => {
    const recovered = protocol.recover?.(state, ...rest) ?? state;
    return mark(recovered, isMarked(state) || !deepEqual(recovered, original.recover?.(state, ...rest) ?? state));
  };
  const goal = needsGoal ? properties.find(({ kind }) => kind === "reachable")?.nodeViews : undefined;
  const property = nodeViewProperty<unknown, unknown, readonly [boolean, unknown]>(
    (state, node, up) => [isMarked(state), goal?.view(state, node, up) ?? null],
    {
      id: changed,
      title: "The proposal takes effect",
      kind: "reachable",
      holds: (views) => views.some(([marked]) => marked) && (goal?.holds(views.map(([, view]) => view)) ?? true),
    },
  );
  const start = needsGoal ? { ...init, budget: { ...init.budget, crash: 0 } } : init;
  return { ...model, init: start, protocol: { ...protocol, on, recover }, properties: [property] };
}

/** Restarts any node that is down, and delivers the messages in flight, oldest first. */
function playAftermath(run: Recording): void {
  for (let taken = 0; taken < AFTERMATH_STEPS_MAX; taken++) {
    const enabled = run.model.enabled(run.last);
    const action = enabled.find(({ type }) => type === "restart") ?? enabled.find(({ type }) => type === "deliver");
    if (!action) return;
    run.append({ action, at: run.schedule.now });
  }
}

/** Returns a shortest run with a changed step, and its aftermath. `setup` has the proposal's rule off. */
export function* findNearMiss(
  lab: Lab,
  setup: RunSetup,
  bounds: SearchBounds,
): Generator<SearchProgress, NearMiss | undefined, void> {
  const unplanned = { ...(lab.scenarios[0] as Scenario), schedule: [] };
  const markedModel = (preference: Preference): Model =>
    markDifferences(lab.build(setup), lab.build({ ...setup, off: [] }), preference);
  for (const preference of preferences) {
    const model = markedModel(preference);
    const [witness] = (yield* explore(packNetwork(model), { bounds, until: changed })).witnesses;
    if (!witness) continue;
    const path = withExactTimes(model, witness.path, changed) ?? witness.path;
    const [changeAt = path.length - 1] = preferences
      .filter(({ needsGoal }) => !needsGoal)
      .flatMap((looser) => {
        const { worlds } = runFromPath({ ...lab, build: () => markedModel(looser) }, setup, path, unplanned);
        const at = worlds.findIndex(({ nodes }) => Object.values(nodes).some(({ state }) => isMarked(state)));
        return at > 0 ? at - 1 : [];
      });
    const run = runFromPath(lab, setup, path, unplanned);
    playAftermath(run);
    return { settings: setup.parameters, seed: setup.seed, steps: run.steps, changeAt };
  }
  return undefined;
}
