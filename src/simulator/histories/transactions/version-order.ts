// Searches a polygraph for an order of each key's versions that leaves no cycle. Under snapshot isolation a transaction
// is two events, its begin and its commit; otherwise it is one. Choices that the known edges force are made first, as
// in Cobra (Tan et al., OSDI 2020), and the rest by backtracking.
import { type History, type Operation, responseTime } from "../history";
import { type Polygraph, restrictPolygraph, type Version } from "./polygraph";
import { Reachability } from "./reachability";
import type { SerialOrderResult } from "./serial-order";

/** The constraints that an isolation level puts on the order of transactions. */
export interface OrderQuestion {
  /** Whether transactions may overlap, reading from snapshots. */
  readonly snapshots: boolean;
  readonly respectRealTime: boolean;
}

/** The remaining number of elementary steps, shared by several searches. */
interface Budget {
  left: number;
}

/**
 * Size limits. The transitive closure is quadratic in the number of transactions, and the number of choices is
 * quadratic in a key's writers.
 */
export const polygraphTransactionsMax = 3_000;
const choicesMax = 1_000_000;

/** Two versions of a key. The first returned earlier, so it is tried first. */
type Choice = readonly [Version, Version];

class VersionOrderSearch {
  readonly closure: Reachability;
  /** Each transaction's begin node, and the distance to its commit node. */
  readonly #begins: Int32Array;
  readonly #commitOffset: number;
  /** The first `open` choices are still to be made. Removing one swaps it behind them, so backtracking is a reset. */
  readonly #choices: Choice[];
  open: number;

  constructor(history: History, { transactions, unordered }: Polygraph, snapshots: boolean) {
    this.#commitOffset = snapshots ? 1 : 0;
    this.#begins = new Int32Array(history.length);
    for (const [at, index] of transactions.entries()) this.#begins[index] = at << this.#commitOffset;
    this.closure = new Reachability(transactions.length << this.#commitOffset);
    if (snapshots) for (const index of transactions) this.closure.add(this.#begin(index), this.#commit(index));
    const end = ({ writer }: Version): number => history[writer]?.returned ?? history[writer]?.invoked ?? 0;
    this.#choices = unordered.flatMap((versions) => {
      const sorted = versions.toSorted((a, b) => end(a) - end(b));
      return sorted.flatMap((later, at) => sorted.slice(0, at).map((earlier): Choice => [earlier, later]));
    });
    this.open = this.#choices.length;
  }

  #begin(index: number): number {
    return this.#begins[index] as number;
  }
  #commit(index: number): number {
    return this.#begin(index) + this.#commitOffset;
  }

  /** Adds a dependency. Returns false if it closes a cycle. */
  link(from: number, to: number, isAnti: boolean): boolean {
    if (from === to) return true;
    return isAnti
      ? this.closure.add(this.#begin(from), this.#commit(to))
      : this.closure.add(this.#commit(from), this.#begin(to));
  }

  /** Puts one version before another, whose writer must then also follow the first one's readers. */
  order({ writer, readers }: Version, { writer: next }: Version): boolean {
    return this.link(writer, next, false) && readers.every((reader) => this.link(reader, next, true));
  }

  #canPrecede({ writer, readers }: Version, { writer: next }: Version): boolean {
    return (
      !this.closure.reaches(this.#begin(next), this.#commit(writer)) &&
      readers.every((reader) => reader === next || !this.closure.reaches(this.#commit(next), this.#begin(reader)))
    );
  }

  /** Removes an open choice, and returns it. */
  take(at: number): Choice {
    const choice = this.#choices[at] as Choice;
    this.#choices[at] = this.#choices[--this.open] as Choice;
    this.#choices[this.open] = choice;
    return choice;
  }

  /** Makes each choice that has only one option left, in one pass. Returns false if one has none. */
  propagate(): boolean {
    for (let at = this.open - 1; at >= 0; at--) {
      const [one, other] = this.#choices[at] as Choice;
      const isForwardPossible = this.#canPrecede(one, other);
      if (isForwardPossible && this.#canPrecede(other, one)) continue;
      this.take(at);
      if (!(isForwardPossible ? this.order(one, other) : this.order(other, one))) return false;
    }
    return true;
  }
}

export function* searchVersionOrder(
  history: History,
  polygraph: Polygraph,
  { snapshots, respectRealTime }: OrderQuestion,
  budget: Budget,
): Generator<number, SerialOrderResult, void> {
  const choiceCount = polygraph.unordered.reduce((sum, { length }) => sum + (length * (length - 1)) / 2, 0);
  if (choiceCount > choicesMax) return "unknown";
  const search = new VersionOrderSearch(history, polygraph, snapshots);
  const { closure } = search;
  const spend = (): boolean => {
    budget.left -= closure.work;
    closure.work = 0;
    return budget.left >= 0;
  };
  if (respectRealTime) linkRealTime(history, polygraph.transactions, search);
  for (const [at, { from, to, isAnti }] of polygraph.dependencies.entries()) {
    if (!search.link(from, to, isAnti)) return "none";
    if (!spend()) return "unknown";
    if (at % 1_000 === 999) yield at;
  }
  /** The guesses whose other option has not been tried. */
  const guesses: { readonly choice: Choice; readonly open: number; readonly checkpoint: number }[] = [];
  for (let round = 0, isConsistent = true; ; round++) {
    if (round % 64 === 63) yield round;
    const { open } = search;
    isConsistent &&= search.propagate();
    if (isConsistent && search.open === 0)
      return closure.topologicalOrder().map((node) => polygraph.transactions[snapshots ? node >> 1 : node] as number);
    if (!isConsistent && guesses.length === 0) return "none";
    if (!spend()) return "unknown";
    const refuted = isConsistent ? undefined : guesses.pop();
    if (refuted) {
      closure.rollBack(refuted.checkpoint);
      search.open = refuted.open;
      isConsistent = search.order(refuted.choice[1], refuted.choice[0]);
    } else if (search.open === open) {
      const choice = search.take(0);
      guesses.push({ choice, open: search.open, checkpoint: closure.checkpoint() });
      isConsistent = search.order(...choice);
    }
  }
}

/** Adds the real-time order, latest transaction first, because a node without predecessors is cheap to extend. */
function linkRealTime(history: History, transactions: readonly number[], search: VersionOrderSearch): void {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const sorted = transactions.toSorted((a, b) => operationAt(a).invoked - operationAt(b).invoked);
  for (const from of sorted.toReversed())
    for (const to of sorted)
      if (responseTime(operationAt(from)) < operationAt(to).invoked) search.link(from, to, false);
}

/** Removes transactions from a polygraph that has no order, in ever smaller batches, while it still has none. */
export function* shrinkContradiction(
  history: History,
  polygraph: Polygraph,
  question: OrderQuestion,
  budget: Budget,
): Generator<number, readonly number[], void> {
  let core = polygraph;
  for (let batch = core.transactions.length >> 1; batch > 0; batch >>= 1) {
    for (let at = 0; at < core.transactions.length && budget.left > 0;) {
      const smaller = restrictPolygraph(core, core.transactions.toSpliced(at, batch));
      budget.left -= core.dependencies.length;
      if ((yield* searchVersionOrder(history, smaller, question, budget)) === "none") core = smaller;
      else at += batch;
    }
  }
  return core.transactions;
}
