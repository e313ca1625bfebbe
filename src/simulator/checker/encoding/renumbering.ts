// Renumbers ballots for liveness checks, preserving their order and their owners. Without this, two nodes that outbid
// each other would never return to an earlier state. It is sound if nodes only compare these numbers and each new one
// exceeds all that are in flight. For Paxos, `common/progress.slow.test.ts` checks that states and their
// representatives have the same successors.
import type { OrdinalFields } from "#simulator/kernel/network";
import type { NetworkEncoding } from "./network-encoding";
import type { Canonicalizer } from "./symmetry";

type Renumber = (number: number) => number;

export function ordinalReduction<S, M, I>(encoding: NetworkEncoding<S, M, I>, numbering: OrdinalFields): Canonicalizer {
  const ordinalKeys = new Set(numbering.fields);
  /** For each field and id, the ballot numbers that the value contains. */
  const numbersByField = perField<readonly number[]>(encoding.faultField);
  /** For each set of ballot numbers in a state, the renumbered id of each field and id. */
  const renumbered = new Map<string, (number | undefined)[][]>();
  const numbersIn = (field: number, id: number): readonly number[] => {
    const found = new Set<number>();
    renumberField(encoding, field, id, ordinalKeys, (number) => {
      found.add(number);
      return number;
    });
    return [...found];
  };
  return (ids) => {
    const all = new Set<number>();
    for (let field = 0; field < encoding.faultField; field++) {
      const cache = numbersByField[field] as (readonly number[] | undefined)[];
      for (const number of (cache[ids[field] as number] ??= numbersIn(field, ids[field] as number))) all.add(number);
    }
    const numbers = [...all].sort((a, b) => a - b);
    const mapping = smallestNumbers(numbers, numbering);
    if (numbers.every((number) => mapping.get(number) === number)) return;
    const key = numbers.join();
    const idsByField = renumbered.get(key) ?? perField<number>(encoding.faultField);
    renumbered.set(key, idsByField);
    const renumber: Renumber = (number) => mapping.get(number) ?? number;
    for (let field = 0; field < encoding.faultField; field++) {
      const cache = idsByField[field] as (number | undefined)[];
      const id = ids[field] as number;
      ids[field] = cache[id] ??= renumberField(encoding, field, id, ordinalKeys, renumber);
    }
  };
}

const perField = <T>(fieldCount: number): (T | undefined)[][] => Array.from({ length: fieldCount }, () => []);

/**
 * Maps sorted numbers to the smallest ones with the same order, the same owners (remainders modulo `owners`) and, if
 * `consecutive` is set, the same adjacency. 0 means "no ballot" and maps to itself.
 */
function smallestNumbers(
  numbers: readonly number[],
  { owners, consecutive }: OrdinalFields,
): ReadonlyMap<number, number> {
  const mapping = new Map([[0, 0]]);
  let last = 0;
  for (const number of numbers) {
    if (number === 0) continue;
    if (consecutive && !mapping.has(number - 1)) last++;
    do last++;
    while (last % owners !== number % owners);
    mapping.set(number, last);
  }
  return mapping;
}

/** Returns the id of a local state or a channel after renumbering. */
function renumberField<S, M, I>(
  encoding: NetworkEncoding<S, M, I>,
  field: number,
  id: number,
  ordinalKeys: ReadonlySet<string>,
  renumber: Renumber,
): number {
  const { locals, nodeCount } = encoding;
  if (field < nodeCount) {
    const local = locals.state(field, id);
    return locals.intern(field, { ...local, state: mapOrdinals(local.state, ordinalKeys, renumber) });
  }
  const channel = encoding.channel(field);
  return channel.intern(
    channel.contents(id).map((envelope) => {
      const original = locals.envelopes.value(envelope);
      return locals.envelopes.id({ ...original, message: mapOrdinals(original.message, ordinalKeys, renumber) });
    }),
  );
}

/** Returns a deep copy in which every number stored under one of `ordinalKeys` is renumbered. */
function mapOrdinals<T>(value: T, ordinalKeys: ReadonlySet<string>, renumber: Renumber): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((element: unknown) => mapOrdinals(element, ordinalKeys, renumber)) as T;
  return Object.fromEntries(
    Object.entries(value).map(([name, child]: [string, unknown]) => [
      name,
      typeof child === "number" && ordinalKeys.has(name) ? renumber(child) : mapOrdinals(child, ordinalKeys, renumber),
    ]),
  ) as T;
}
