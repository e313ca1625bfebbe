// The polygraph of a history whose values are unique: its known dependencies, plus one choice for each pair of writers
// whose order the values leave open (Papadimitriou, "The serializability of concurrent database updates", 1979).
import { addToGroup } from "#base/maps";
import { type KeyAccesses, toMapKey, unobservedAppenders } from "./keys";

/** `from` commits before `to` begins or, for an anti-dependency, begins before `to` commits. */
interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly isAnti: boolean;
}

/** A transaction's last write of a key, and the other transactions that read it. */
export interface Version {
  readonly writer: number;
  readonly readers: readonly number[];
}

export interface Polygraph {
  readonly transactions: readonly number[];
  readonly dependencies: readonly Dependency[];
  /** For each key, the versions that still have to be put in order. */
  readonly unordered: readonly (readonly Version[])[];
}

/** Builds the polygraph of the committed transactions. It assumes that none of their reads is invalid by itself. */
export function buildPolygraph(keys: readonly KeyAccesses[], transactions: readonly number[]): Polygraph {
  const committed = new Set(transactions);
  const dependencies: Dependency[] = [];
  const link = (from: number, to: number, isAnti: boolean): void => {
    if (from !== to) dependencies.push({ from, to, isAnti });
  };
  const unordered = keys.map((key) => {
    const writers = [...new Set(key.writers.values())].filter((writer) => committed.has(writer));
    return key.isList ? linkList(key, committed, link) : linkRegister(key, writers, link);
  });
  return { transactions, dependencies, unordered };
}

type Link = (from: number, to: number, isAnti: boolean) => void;

function linkRegister(key: KeyAccesses, writers: readonly number[], link: Link): readonly Version[] {
  const readers = new Map<number, number[]>();
  for (const { index, value } of key.reads) {
    const source = key.writers.get(toMapKey(value));
    if (source === undefined) for (const writer of writers) link(index, writer, true);
    else {
      link(source, index, false);
      addToGroup(readers, source, index);
    }
  }
  return writers.map((writer) => ({ writer, readers: readers.get(writer) ?? [] }));
}

/** The longest read of a list orders its appends, which leaves open only those that no transaction saw. */
function linkList(key: KeyAccesses, committed: ReadonlySet<number>, link: Link): readonly Version[] {
  const observed = key.order.map((value) => key.writers.get(toMapKey(value)) as number);
  const unobserved = unobservedAppenders(key).filter((writer) => committed.has(writer));
  const writersAt = (position: number): readonly number[] =>
    position < observed.length ? observed.slice(position, position + 1) : unobserved;
  for (const [position, writer] of observed.entries())
    for (const next of writersAt(position + 1)) link(writer, next, false);
  for (const { index, length } of key.reads) {
    if (length > 0) link(observed[length - 1] as number, index, false);
    for (const next of writersAt(length)) link(index, next, true);
  }
  return unobserved.map((writer) => ({ writer, readers: [] }));
}

/** Keeps only some transactions. If no order explains the result, none explains the whole. */
export function restrictPolygraph({ dependencies, unordered }: Polygraph, transactions: readonly number[]): Polygraph {
  const kept = new Set(transactions);
  return {
    transactions,
    dependencies: dependencies.filter(({ from, to }) => kept.has(from) && kept.has(to)),
    unordered: unordered.map((versions) =>
      versions
        .filter(({ writer }) => kept.has(writer))
        .map(({ writer, readers }) => ({ writer, readers: readers.filter((reader) => kept.has(reader)) })),
    ),
  };
}
