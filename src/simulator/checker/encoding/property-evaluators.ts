// Evaluates properties without decoding the world where possible. A *view* is the projection of a node's state that a
// property depends on. Properties with the same view are cached together by the tuple of all nodes' views, and history
// properties by history id. Any other property needs the decoded world. A `whenQuiet` property holds vacuously while
// any message is in flight.
import type { ClientEvent } from "#simulator/kernel/client-history";
import type { NetworkProperty } from "#simulator/kernel/network";
import { type Interner, InternerRegistry } from "./interner";
import type { NetworkEncoding } from "./network-encoding";
import { TupleMemo, cacheMiss } from "./tuple-memo";

interface PropertyEvaluator {
  /** The fields that it reads. */
  readonly fields: readonly number[];
  /** Returns the mask of its properties that hold in this world. */
  verdicts(ids: Int32Array): number;
  /** See `PackedModel.affectsVerdicts`. */
  affectsVerdict(field: number, id: number, nextId?: number): boolean;
  readonly bytes: number;
}

/** A property with its bit in the verdict mask. */
type IndexedProperty<S, M> = readonly [bit: number, property: NetworkProperty<S, M>];
type View<S> = NonNullable<NetworkProperty<S, unknown>["nodeViews"]>["view"];

export function propertyEvaluators<S, M, I>(encoding: NetworkEncoding<S, M, I>): readonly PropertyEvaluator[] {
  const all = encoding.model.properties.map((property, at): IndexedProperty<S, M> => [1 << at, property]);
  const historyProperties = all.filter(([, { checkHistory }]) => checkHistory);
  const worldProperties = all.filter(([, { nodeViews, checkHistory }]) => !nodeViews && !checkHistory);
  return [
    ...[...new Set(all.flatMap(([, { nodeViews }]) => (nodeViews ? [nodeViews.view] : [])))].map(
      (view) =>
        new ViewEvaluator(
          encoding,
          view,
          all.filter(([, { nodeViews }]) => nodeViews?.view === view),
        ),
    ),
    ...(historyProperties.length > 0 && encoding.history
      ? [historyEvaluator(encoding.history, historyProperties)]
      : []),
    ...(worldProperties.length > 0 ? [worldEvaluator(encoding, worldProperties)] : []),
  ];
}

const worldEvaluator = <S, M, I>(
  encoding: NetworkEncoding<S, M, I>,
  properties: readonly IndexedProperty<S, M>[],
): PropertyEvaluator => ({
  bytes: 0,
  fields: Array.from({ length: encoding.fieldCount }, (_, field) => field),
  affectsVerdict: () => true,
  verdicts: (ids) => {
    const decoded = encoding.decode(ids);
    return properties.reduce((bits, [bit, { holds }]) => (holds(decoded) ? bits | bit : bits), 0);
  },
});

function historyEvaluator<S, M>(
  { field, histories }: NonNullable<NetworkEncoding<S, M, unknown>["history"]>,
  properties: readonly IndexedProperty<S, M>[],
): PropertyEvaluator {
  /** Verdicts by history id. */
  const cache: number[] = [];
  const evaluate = (events: readonly ClientEvent[]): number =>
    properties.reduce((bits, [bit, { checkHistory }]) => (checkHistory?.(events) ? bits | bit : bits), 0);
  return {
    get bytes() {
      return 8 * cache.length;
    },
    fields: [field],
    affectsVerdict: (changed) => changed === field,
    verdicts: (ids) => {
      const history = ids[field] as number;
      return (cache[history] ??= evaluate(histories.contents(history)));
    },
  };
}

class ViewEvaluator<S, M, I> implements PropertyEvaluator {
  readonly #views: Interner<unknown> = new InternerRegistry().create();
  /** For each node, the view id of each local state. */
  readonly #viewIds: number[][];
  readonly #memo: TupleMemo;
  readonly #tuple: Int32Array;
  readonly #tupleIndices: Int32Array;
  /** The mask of the properties that apply only when no message is in flight. */
  readonly #whenQuiet: number;

  constructor(
    readonly encoding: NetworkEncoding<S, M, I>,
    readonly view: View<S>,
    readonly properties: readonly IndexedProperty<S, M>[],
  ) {
    this.#whenQuiet = properties.reduce((bits, [bit, { nodeViews }]) => (nodeViews?.whenQuiet ? bits | bit : bits), 0);
    this.#viewIds = encoding.model.nodes.map(() => []);
    this.#memo = new TupleMemo(encoding.nodeCount);
    this.#tuple = new Int32Array(encoding.nodeCount);
    this.#tupleIndices = this.#tuple.map((_, at) => at);
  }

  get bytes(): number {
    return this.#memo.bytes;
  }
  get fields(): readonly number[] {
    return Array.from(
      { length: this.#whenQuiet === 0 ? this.encoding.nodeCount : this.encoding.faultField },
      (_, field) => field,
    );
  }

  verdicts(ids: Int32Array): number {
    const tuple = this.#tuple;
    for (let node = 0; node < tuple.length; node++) tuple[node] = this.#viewOf(node, ids[node] as number);
    const cached = this.#memo.get(tuple, this.#tupleIndices);
    const verdicts = cached === cacheMiss ? this.#memo.set(tuple, this.#tupleIndices, this.#evaluate()) : cached;
    return (verdicts & this.#whenQuiet) === this.#whenQuiet || this.encoding.isAtRest(ids)
      ? verdicts
      : verdicts | this.#whenQuiet;
  }

  affectsVerdict(field: number, id: number, nextId = id): boolean {
    if (field < this.encoding.nodeCount) return this.#viewOf(field, id) !== this.#viewOf(field, nextId);
    return this.#whenQuiet !== 0 && field < this.encoding.faultField;
  }

  #viewOf(node: number, local: number): number {
    return ((this.#viewIds[node] as number[])[local] ??= this.#internView(node, local));
  }

  #internView(at: number, local: number): number {
    const { node, state, up } = this.encoding.locals.state(at, local);
    return this.#views.id(this.view(state, node, up));
  }

  #evaluate(): number {
    const views = Array.from(this.#tuple, (view) => this.#views.value(view));
    return this.properties.reduce((bits, [bit, { nodeViews }]) => (nodeViews?.holds(views) ? bits | bit : bits), 0);
  }
}
