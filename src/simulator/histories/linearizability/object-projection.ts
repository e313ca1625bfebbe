// Projects a history onto one object, and maps verdicts back to the whole history.
import type { History } from "../history";
import type { Anomaly, OrderingEdge, Verdict, Witness } from "../verdict";

interface ObjectHistory {
  readonly history: History;
  /** The index of each operation in the whole history. */
  readonly indices: readonly number[];
}

export function projectOntoObject(history: History, object: string): ObjectHistory {
  const indices = [...history.keys()].filter((index) => history[index]?.object === object);
  return { history: history.filter((operation) => operation.object === object), indices };
}

/** Translates a verdict's indices to the whole history. */
export function toGlobalIndices(verdict: Verdict, indices: readonly number[]): Verdict {
  const toGlobal = (index: number): number => indices[index] as number;
  switch (verdict.type) {
    case "undecided":
      return verdict;
    case "holds":
      return { ...verdict, witness: mapWitness(verdict.witness, toGlobal) };
    case "violated": {
      const anomaly = mapAnomaly(verdict.anomaly, toGlobal);
      const { prefix } = verdict;
      return prefix === undefined
        ? { ...verdict, anomaly }
        : { ...verdict, anomaly, prefix: { order: prefix.order.map(toGlobal), blocked: toGlobal(prefix.blocked) } };
    }
  }
}

function mapWitness(witness: Witness, toGlobal: (index: number) => number): Witness {
  switch (witness.type) {
    case "order":
      return { ...witness, order: witness.order.map(toGlobal) };
    case "views":
      return {
        ...witness,
        views: witness.views.map(({ process, order }) => ({ process, order: order.map(toGlobal) })),
      };
    case "reads":
      return { ...witness, ...(witness.order && { order: witness.order.map(toGlobal) }) };
  }
}

function mapAnomaly(anomaly: Anomaly, toGlobal: (index: number) => number): Anomaly {
  const mapEdge = ({ from, to, reason, read }: OrderingEdge): OrderingEdge => ({
    from: toGlobal(from),
    to: toGlobal(to),
    reason,
    ...(read === undefined ? {} : { read: toGlobal(read) }),
  });
  const renumber = (text: string): string =>
    text.replaceAll(/(?<=\b[Oo]peration )\d+/g, (number) => `${toGlobal(Number(number) - 1) + 1}`);
  const { gap } = anomaly;
  return {
    ...anomaly,
    says: renumber(anomaly.says),
    ...(gap && {
      gap: {
        ...gap,
        says: renumber(gap.says),
        writes: gap.writes.map(toGlobal),
        replacedBy: toGlobal(gap.replacedBy),
        operations: gap.operations.map(toGlobal),
      },
    }),
    operations: anomaly.operations.map(toGlobal),
    cycle: anomaly.cycle.map(mapEdge),
    edges: anomaly.edges.map(mapEdge),
  };
}
