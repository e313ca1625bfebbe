// Encodes arbitrary state objects as tuples of ids (`packed.ts`). The nested records and arrays of the initial state
// define a tree, and each leaf becomes one field of the tuple: `{ a: 1, b: [2, 3] }` has three fields. If a later state
// has a different shape at some node, say a longer `b`, that value is interned whole in the node's first field, and the
// node's other fields are marked as unused.
import { StructuralInterner, definedEntries } from "./structural-interner";

/** Limits on splitting a state: the number of fields, and the levels of nesting. */
const fieldsMax = 64;
const depthMax = 3;

type ShapeNode = Leaf | Branch;
interface Leaf {
  readonly children?: undefined;
  readonly field: number;
  readonly end: number;
}
interface Branch {
  readonly children: readonly ShapeNode[];
  /** The keys of a record, or undefined for an array. */
  readonly keys: readonly string[] | undefined;
  readonly field: number;
  readonly end: number;
  /** The nesting depth, which distinguishes subtrees that start at the same field. */
  readonly depth: number;
  /** The value last decoded here, so that encoding can skip unchanged subtrees. */
  lastDecoded: unknown;
}

/** The interner of one field: every value that it has held, indexed by id. */
class FieldValues {
  /** Field ids, keyed by the value's structural id combined with the depth of the node that the value belongs to. */
  readonly ids = new Map<number, number>();
  readonly values: (readonly [value: unknown, depth: number])[] = [];
}

/** The pseudo-depths of an unused field, which has id 0, and of a leaf's own value. Branches have depths from 1. */
const unusedDepth = -1;
const leafDepth = 0;

export class RecordEncoding {
  readonly #interner = new StructuralInterner();
  readonly #fields: FieldValues[] = [];
  readonly #root: ShapeNode;
  #valueCount = 0;

  constructor(init: unknown) {
    let depth = 0;
    while (depth < depthMax && countLeaves(init, depth + 1) <= fieldsMax) depth++;
    this.#root = this.#buildShape(init, depth, 1);
    for (const field of this.#fields) this.#intern(field, undefined, unusedDepth);
  }

  get size(): number {
    return this.#fields.length;
  }
  get bytes(): number {
    return this.#interner.bytes + 100 * this.#valueCount;
  }
  sizes(): readonly number[] {
    return this.#fields.map(({ values }) => values.length);
  }

  /**
   * Encodes a state into `ids`, which must still hold the ids last passed to `decode`. Subtrees that the state shares
   * with the decoded one are skipped.
   */
  encode(state: unknown, ids: Int32Array): void {
    this.#encode(this.#root, state, ids);
  }

  decode(ids: Int32Array): unknown {
    return this.#decode(this.#root, ids);
  }

  #buildShape(value: unknown, levelsLeft: number, depth: number): ShapeNode {
    const field = this.#fields.length;
    const keys = keysOf(value);
    if (levelsLeft === 0 || keys === undefined) {
      this.#fields.push(new FieldValues());
      return { field, end: field + 1 };
    }
    const children = keys.map((key) =>
      this.#buildShape((value as Readonly<Record<string, unknown>>)[key], levelsLeft - 1, depth + 1),
    );
    return {
      children,
      keys: Array.isArray(value) ? undefined : keys,
      field,
      end: this.#fields.length,
      depth,
      lastDecoded: undefined,
    };
  }

  #encode(node: ShapeNode, value: unknown, ids: Int32Array): void {
    const { field, end } = node;
    if (!node.children) return this.#encodeWhole(field, value, leafDepth, ids);
    if (value === node.lastDecoded && value !== undefined) return;
    const { children, keys, depth } = node;
    if (hasShape(value, keys, children.length)) {
      const container = value as Readonly<Record<string | number, unknown>>;
      for (let at = 0; at < children.length; at++)
        this.#encode(children[at] as ShapeNode, container[keys ? (keys[at] as string) : at], ids);
    } else {
      this.#encodeWhole(field, value, depth, ids);
      ids.fill(0, field + 1, end);
    }
  }

  #encodeWhole(field: number, value: unknown, depth: number, ids: Int32Array): void {
    ids[field] = this.#intern(this.#fields[field] as FieldValues, value, depth);
  }

  #intern({ ids, values }: FieldValues, value: unknown, depth: number): number {
    const valueId = depth === unusedDepth ? unusedDepth : this.#interner.id(value);
    const key = valueId === unusedDepth ? unusedDepth : valueId * (depthMax + 1) + depth;
    const existingId = ids.get(key);
    if (existingId !== undefined) return existingId;
    this.#valueCount++;
    ids.set(key, values.length);
    return values.push([valueId === unusedDepth ? undefined : this.#interner.value(valueId), depth]) - 1;
  }

  #decode(node: ShapeNode, ids: Int32Array): unknown {
    const [value, storedDepth] = (this.#fields[node.field] as FieldValues).values[
      ids[node.field] as number
    ] as readonly [unknown, number];
    if (!node.children) return value;
    if (storedDepth === node.depth) node.lastDecoded = value;
    else {
      const children = node.children.map((child) => this.#decode(child, ids));
      node.lastDecoded = Object.freeze(
        node.keys ? Object.fromEntries(node.keys.map((key, at) => [key, children[at]])) : children,
      );
    }
    return node.lastDecoded;
  }
}

/** Returns the keys of a record or array, or undefined for a value that is not split up. */
function keysOf(value: unknown): readonly string[] | undefined {
  if (typeof value !== "object" || value === null || value instanceof Set || value instanceof Map) return undefined;
  const keys = Array.isArray(value)
    ? Array.from(value, (_, at) => String(at))
    : definedEntries(value).map(([key]) => key);
  return keys.length > 0 ? keys : undefined;
}

function countLeaves(value: unknown, depth: number): number {
  const keys = depth > 0 ? keysOf(value) : undefined;
  return (
    keys?.reduce((sum, key) => sum + countLeaves((value as Readonly<Record<string, unknown>>)[key], depth - 1), 0) ?? 1
  );
}

/** Whether a value is an array of this size, or a record with exactly these keys. */
function hasShape(value: unknown, keys: readonly string[] | undefined, size: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  if (!keys) return Array.isArray(value) && value.length === size;
  if (Array.isArray(value) || value instanceof Set || value instanceof Map) return false;
  let count = 0;
  for (const key in value) if ((value as Readonly<Record<string, unknown>>)[key] !== undefined) count++;
  return count === size && keys.every((key) => (value as Readonly<Record<string, unknown>>)[key] !== undefined);
}
