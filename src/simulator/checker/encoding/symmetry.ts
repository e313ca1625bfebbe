// Symmetry reduction: of all worlds that differ only by a permutation of interchangeable nodes, the search keeps the
// one with the smallest ids. If the model really is symmetric (`Symmetry` in the kernel), verdicts and distances are
// unchanged.
import type { Symmetry } from "#simulator/kernel/network";
import type { NodeId } from "#simulator/kernel/protocol";
import type { HistoryInterner } from "./client-histories";
import type { NetworkEncoding } from "./network-encoding";

/** Replaces a state, in place, with its canonical representative. */
export type Canonicalizer = (ids: Int32Array) => void;

export function symmetryReduction<S, M, I>(
  encoding: NetworkEncoding<S, M, I>,
  symmetry: Symmetry<S, M>,
): Canonicalizer {
  const renamings = permutations(symmetry.nodes)
    .slice(1)
    .map((order) => new Renaming(encoding, symmetry, order));
  const original = new Int32Array(encoding.fieldCount);
  return (ids) => {
    original.set(ids);
    for (const renaming of renamings) renaming.keepIfSmaller(original, ids);
  };
}

/** Applies one permutation of the node names to states, caching the result for each field and id. */
class Renaming<S, M, I> {
  /** For each field, the field whose value the permutation moves into it. */
  readonly #sourceFields: Int32Array;
  readonly #renameNode: (node: NodeId) => NodeId;
  /** For each field, the renamed form of each id of its source field. */
  readonly #renamed: readonly (number | undefined)[][];
  readonly #envelopes: number[] = [];

  constructor(
    readonly encoding: NetworkEncoding<S, M, I>,
    readonly symmetry: Symmetry<S, M>,
    order: readonly NodeId[],
  ) {
    const { nodes } = encoding.model;
    const names = new Map(order.map((node, at) => [node, symmetry.nodes[at] as NodeId]));
    this.#renameNode = (node) => names.get(node) ?? node;
    const source = nodes.map((node) => nodes.indexOf(order[symmetry.nodes.indexOf(node)] ?? node));
    this.#sourceFields = Int32Array.from({ length: encoding.fieldCount }, (_, field) => field);
    this.#sourceFields.set([
      ...source,
      ...source.flatMap((to) => source.map((from) => encoding.channelField(from, to))),
    ]);
    this.#renamed = Array.from({ length: encoding.fieldCount }, () => []);
  }

  /**
   * Overwrites `best` with the permuted `ids` if they are lexicographically smaller. Most permutations are rejected
   * within the first few fields.
   */
  keepIfSmaller(ids: Int32Array, best: Int32Array): void {
    let isLess = false;
    for (let field = 0; field < best.length; field++) {
      const source = this.#sourceFields[field] as number;
      const id = ids[source] as number;
      const renamed = ((this.#renamed[field] as (number | undefined)[])[id] ??= this.#renameField(field, source, id));
      if (!isLess && renamed > (best[field] as number)) return;
      if (renamed < (best[field] as number)) isLess = true;
      best[field] = renamed;
    }
  }

  #renameField(field: number, source: number, id: number): number {
    const { nodeCount, faultField, history } = this.encoding;
    if (field < nodeCount) return this.#renameLocal(source, field, id);
    if (field < faultField) return this.#renameChannel(source, field, id);
    if (field === faultField) return this.#renameFaults(id);
    return field === history?.field ? this.#renameHistory(history.histories, id) : id;
  }

  #renameLocal(node: number, target: number, id: number): number {
    const { locals } = this.encoding;
    const { node: name, up, state, timers } = locals.state(node, id);
    return locals.intern(target, {
      node: this.#renameNode(name),
      up,
      state: this.symmetry.renameState(state, this.#renameNode),
      timers,
    });
  }

  #renameChannel(field: number, target: number, id: number): number {
    return this.encoding.channel(target).intern(
      this.encoding
        .channel(field)
        .contents(id)
        .map((envelope) => (this.#envelopes[envelope] ??= this.#renameEnvelope(envelope))),
    );
  }

  #renameEnvelope(id: number): number {
    const { envelopes } = this.encoding.locals;
    const { from, to, message } = envelopes.value(id);
    return envelopes.id({
      from: this.#renameNode(from),
      to: this.#renameNode(to),
      message: this.symmetry.renameMessage(message, this.#renameNode),
    });
  }

  #renameHistory(histories: HistoryInterner, id: number): number {
    const { renameEvent } = this.symmetry;
    return histories.intern(histories.contents(id).map((event) => renameEvent?.(event, this.#renameNode) ?? event));
  }

  #renameFaults(id: number): number {
    const {
      faults,
      model: { nodes },
    } = this.encoding;
    const { cuts, ...rest } = faults.interner.value(id);
    return faults.withCuts(
      rest,
      cuts.map(({ link: [a, b], oneWayFrom }) => {
        const one = this.#renameNode(a);
        const other = this.#renameNode(b);
        const link = nodes.indexOf(one) < nodes.indexOf(other) ? ([one, other] as const) : ([other, one] as const);
        return oneWayFrom === undefined ? { link } : { link, oneWayFrom: this.#renameNode(oneWayFrom) };
      }),
    );
  }
}

/** Returns all permutations, starting with the identity. */
function permutations<T>(items: readonly T[]): readonly (readonly T[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((first, at) => permutations(items.toSpliced(at, 1)).map((rest) => [first, ...rest]));
}
