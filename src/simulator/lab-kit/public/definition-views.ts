// Converts the `picture`, tables, diagram overlays and measures in a simulation's definition to the form that `Lab`
// uses.
import { isObject } from "#base/json";
import { getOrInsert } from "#base/maps";
import { packetKey } from "#simulator/kernel/timing";
import type { RunSetup } from "#simulator/kernel/model";
import type { Exhibit } from "#simulator/views/exhibits/exhibit";
import { anomalyLayer } from "../client-anomalies";
import type { Measure } from "../lab";
import { adaptBoard } from "./adapt-board";
import type { AnyDefinition, AnyLab, AnyMessage, AnyTypes, ConfigOf } from "./any-types";
import { type CallGuard, callOrReject, callWithFallback, pictureRoundsMax } from "./call-guard";
import type * as Contract from "../contract/contract";
import { handlerErrorOf } from "./definition-handlers";
import { messagesSent } from "./kit-measures";
import { type AnyWorld, type RecordedRun, PublicTrace, PublicWorld, statesIn, stepBefore, withConfig } from "./traces";

type SizeOf = Parameters<Contract.View<AnyTypes>["peak"]>[0];

/**
 * Caches `view.peak`. For each run's append-only list of states and each size function, holds the maximum over the
 * first `length` states.
 */
const peaks = new WeakMap<readonly AnyWorld[], WeakMap<SizeOf, { length: number; value: number }>>();

function peakOf(worlds: readonly AnyWorld[], size: SizeOf): number {
  const known = getOrInsert(peaks, worlds, () => new WeakMap());
  const peak = getOrInsert(known, size, () => ({ length: 0, value: -Infinity }));
  for (const world of worlds.slice(peak.length)) peak.value = Math.max(peak.value, size(statesIn(world)));
  peak.length = worlds.length;
  return peak.value;
}

/** If the author's function throws or returns an invalid picture, records the error and falls back to the default. */
export const adaptPicture =
  (
    picture: NonNullable<AnyDefinition["picture"]>,
    configOf: ConfigOf,
    calls: CallGuard,
  ): NonNullable<AnyLab["picture"]> =>
  (world, { now, clocks, focus, live = false, telling, switched, resting, violation, run, cursor }, setup) => {
    const config = configOf(setup);
    const nodes = Object.keys(world.nodes);
    const view = Object.assign(new PublicTrace(run, cursor), config, {
      step: stepBefore(run, cursor),
      now,
      clocks,
      dueAt: (id: number) => run.schedules?.[cursor]?.due.get(packetKey(id))?.due,
      focus,
      live,
      telling,
      switched,
      resting: resting && { decision: stepBefore(run, resting.decidedAt) },
      violation,
      peak: (size: SizeOf) => peakOf(run.worlds, size),
      whole: new PublicTrace(run),
    });
    const check = (drawn: ReturnType<typeof picture>) => {
      if (isObject(drawn) && "root" in drawn) return adaptBoard(drawn, nodes, calls);
      throw new Error("picture() must return a board: draw.board(mark, { description }).");
    };
    const drawPicture = () => check(picture(view.states, view));
    // After a handler has thrown, the picture is not to blame.
    return Object.values(world.nodes).some(({ state }) => handlerErrorOf(state) !== undefined)
      ? callWithFallback(calls, drawPicture, undefined, pictureRoundsMax)
      : callOrReject(calls, "picture", drawPicture, undefined, pictureRoundsMax);
  };

const toCell = (cell: Contract.TableCell): Contract.TableCell =>
  typeof cell === "number" ? cell : typeof cell === "object" && cell ? { ...cell, text: `${cell.text}` } : `${cell}`;

const toExhibit = ({ title, says, columns, rows, none }: Contract.Table): Exhibit => ({
  kind: "table",
  title: `${title}`,
  columns: columns.map(String),
  rows: rows.map((row) => row.map(toCell)),
  ...(says !== undefined && { says: `${says}` }),
  ...(none !== undefined && { none: `${none}` }),
});

export const adaptExhibits =
  (
    exhibits: NonNullable<AnyDefinition["exhibits"]>,
    configOf: ConfigOf,
    calls: CallGuard,
  ): NonNullable<AnyLab["exhibits"]> =>
  (world, setup) =>
    callWithFallback(calls, () => exhibits(withConfig(world, configOf(setup))).map(toExhibit), []);

/** Returns the definition's own layers and, if it claims a consistency model, one that shows the anomaly. */
export function adaptLayers(
  { layers = {}, invariants }: AnyDefinition,
  configOf: ConfigOf,
  calls: CallGuard,
): Pick<AnyLab, "layers"> {
  const models = Object.values(invariants).flatMap((one) =>
    "history" in one && typeof one.history === "string" ? [one.history] : [],
  );
  if (models.length + Object.keys(layers).length === 0) return {};
  return {
    layers: (setup) => [
      ...Object.entries(layers).map(([id, layer]) => ({
        ...layer,
        id,
        pairs: (run: RecordedRun) =>
          callWithFallback(calls, () => [...layer.pairs(new PublicTrace(run), configOf(setup))], []),
      })),
      ...(models.length > 0 ? [anomalyLayer(models)] : []),
    ],
  };
}

/** The time until each `reachable` goal, and the number of messages sent. */
export const defaultMeasures = (
  { reachable = {} }: AnyDefinition,
  configOf: ConfigOf,
  calls: CallGuard,
): AnyLab["measures"] => [
  ...Object.entries(reachable).map(([id, { title }]): AnyLab["measures"][number] => ({
    id,
    title: `Time until ${title.charAt(0).toLowerCase()}${title.slice(1)}`,
    unit: "ms",
    evaluator: (run) => {
      const goal = run.model.properties.find((property) => property.id === id);
      let since: number | undefined;
      return (length) => {
        const world = run.worlds[length];
        return (since ??= world && goal?.holds(world) ? run.schedules[length]?.now : undefined);
      };
    },
  })),
  ...adaptMeasures({ messages: messagesSent("Messages sent") }, configOf, calls),
];

export const adaptMeasures = (
  measures: NonNullable<AnyDefinition["measures"]>,
  configOf: ConfigOf,
  calls: CallGuard,
): readonly Measure<object, AnyMessage, object>[] =>
  Object.entries(measures).map(([id, { paper, track, ...text }]) => {
    const { value, ...citation } = paper ?? { figure: "", source: "" };
    const published = (setup: RunSetup): number | undefined =>
      callWithFallback(calls, () => value?.(configOf(setup)), undefined);
    return {
      ...text,
      id,
      ...(paper && { paper: { ...citation, ...(value && { value: published }) } }),
      evaluator: (run, setup) => {
        const update = callWithFallback(calls, () => track(configOf(setup)), undefined);
        return (length) => {
          const step = stepBefore(run, length);
          const world = step ?? new PublicWorld(run.model.init);
          const result = callWithFallback(calls, () => update?.(world, step), undefined);
          return typeof result === "number" ? result : undefined;
        };
      },
    };
  });
