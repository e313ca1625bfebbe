// What the pictures share: an RDD is a row of partitions beside its line of the program, above the workers.
import { type Area, type BoardArrow, type BoardFocus, draw, type Extent, type Pin, type View } from "../lab-kit";
import { isCluster, narrowParent, wideParents } from "./lineage";
import type { Partitions } from "./partitions";
import type { SparkTypes } from "./state";

const { cell, illustration, label, pin, server } = draw;

export type Facts = View<SparkTypes>;

export const page: Area = { x: 0, y: 0, width: 1, height: 1 };
export const across = ({ x, width }: Area): Extent => [x, x + width];
export const down = ({ y, height }: Area): Extent => [y, y + height];
export const middleOf = ([from, to]: Extent): number => (from + to) / 2;

/** The share of the width that the program takes. */
export const codeWidth = 0.2;

/** Returns where one of `count` columns lies, less a margin on each side. */
export function columnAt(index: number, count: number, margin = 0.004): Extent {
  const pitch = (1 - codeWidth) / count;
  return [codeWidth + index * pitch + margin, codeWidth + (index + 1) * pitch - margin];
}

export const codeLine = (name: string, code: string, [top, bottom]: Extent): Pin =>
  pin([0, codeWidth], (top + bottom) / 2, label(`${name} name`, name, { detail: code, align: "start" }));

/** A cluster has more workers than there are colours, so they all share one. */
export const tintOf = (worker: string, view: Facts): string => (isCluster(view) ? "W1" : worker);

function workerRole(id: string, view: Facts): string {
  if (view.down.includes(id)) return "down";
  if (view.stateOf("Driver").lost.includes(id)) return "presumed dead";
  const isWiped =
    view.steps.some((step) => step.down.includes(id)) && Object.keys(view.stateOf(id).stored).length === 0;
  return isWiped ? "crashed earlier" : "";
}

export function workerRow(y: Extent, view: Facts): Pin[] {
  const workers = view.nodes.slice(1);
  return workers.map((id, nth) => {
    const look = { tint: tintOf(id, view), faint: view.stateOf("Driver").lost.includes(id) };
    return isCluster(view)
      ? pin(columnAt(nth, workers.length, 0.002), y, cell(id, { ...look, icon: "server", state: "context" }))
      : pin(columnAt(nth, workers.length), y, server(id, { ...look, role: workerRole(id, view) }));
  });
}

export function driverRole({ stateOf }: Facts): string {
  const { job, target } = stateOf("Driver");
  return { running: "waiting", failed: "gave up", idle: target ? "done" : "" }[job];
}

export function you(x: Extent, y: Extent, view: Facts): Pin {
  const content = driverRole(view) === "done" ? "glad" : "calm";
  const parts = [{ face: "glasses", mood: view.violation ? "shocked" : content, x: 20, y: 21, size: 38 } as const];
  return pin(x, y, illustration("You", { across: 40, down: 42, parts, description: "" }));
}

/** The dependencies that the latest action follows stand out, and those that recovery follows are thick. */
export function dependencies(partition: string, partitions: Partitions, view: Facts): BoardArrow[] {
  const { needed, computing, streamed, repeated, lost } = partitions;
  const narrow = narrowParent(partition, view);
  const isRecovery = repeated.has(partition) || (needed.has(partition) && lost.includes(partition));
  const isFollowed = needed.has(partition) || streamed.has(partition);
  const worker = computing.get(partition) ?? streamed.get(partition)?.worker;
  const look =
    isRecovery || isFollowed
      ? ({ tint: worker && tintOf(worker, view), weight: isRecovery ? "thick" : "thin" } as const)
      : ({ state: "context", weight: "thin", headless: true } as const);
  const parents = [...(narrow ? [narrow] : []), ...wideParents(partition, view)];
  const isSkipped = (from: string): boolean =>
    from !== narrow && streamed.get(partition)?.inputs.includes(from) === false;
  return parents.map((from) => ({
    ...(isSkipped(from) ? ({ state: "pending", weight: "thin", text: "not read" } as const) : look),
    id: `${from} to ${partition}`,
    from,
    to: partition,
  }));
}

export function focusOf({ remade }: Partitions, view: Facts): BoardFocus | undefined {
  const [partition, worker] = [...remade].at(-1) ?? [];
  if (!partition || !view.rules.lineage) return undefined;
  const text = `Spark kept its recipe (the lineage), so ${worker} just makes it again.`;
  return { on: [partition], title: "Only the lost partition is recomputed", text };
}
