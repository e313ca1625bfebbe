// A flat cache of rule outcomes, ready to apply to packed states. The inner loops index and read it
// (`assembly/successors.ts`).
//
// Entry: end offset, rule, masked state (only the fields that the rule reads), outcome count, outcomes.
// Outcome: words to XOR into the state, checksum delta, mask of the rules that it wakes (`sleep-sets.ts`), whether
// verdicts may change, append count, and a (field, item) pair per append.
// The result of an append is cached as an entry whose rule is `~field` and whose masked state is (id, item).
import type { BitLayout } from "./layout";

/** One possible result of a rule in a state. */
export interface RuleOutcome {
  readonly action: number;
  readonly changes: readonly (readonly [field: number, id: number])[];
  /** Items appended to fields that the rule does not read. */
  readonly sends: readonly (readonly [field: number, item: number])[];
}

export class PoolFullError extends Error {}

/** The rules and properties that a change to a field affects. */
interface FieldDependents {
  /** For each field, the mask of the rules that it wakes. */
  readonly readers: Int32Array;
  /** See `PackedModel.affectsVerdicts`. */
  affectsVerdicts(field: number, id: number, nextId?: number): boolean;
}

/** Offsets within an entry: the start of the next entry, the rule, and the masked state. The outcomes follow. */
const entry = { next: 0, rule: 1, maskedState: 2 } as const;

export class OutcomePool {
  /** The end of the last entry. */
  end = 0;

  constructor(
    readonly data: Int32Array,
    private layout: BitLayout,
    readonly dependents: FieldDependents,
  ) {}

  get bytes(): number {
    return this.end * 4;
  }

  /** Caches a rule's outcomes in the state `ids`, keyed by `maskedState`. */
  add(rule: number, maskedState: ArrayLike<number>, ids: Int32Array, outcomes: readonly RuleOutcome[]): void {
    const block = [outcomes.length];
    for (const outcome of outcomes) this.#encode(outcome, ids, block);
    this.#write(rule, maskedState, block);
  }

  /** Caches the id that a field gets when an item is appended to it. */
  addAppend(field: number, id: number, item: number, nextId: number): void {
    this.#write(~field, [id, item], [nextId]);
  }

  /** Re-encodes the entries for a new layout. Returns false, leaving the pool unusable, if they do not fit. */
  reencode(layout: BitLayout): boolean {
    const { data, layout: old, end } = this;
    const from = data.slice(0, end);
    let to = 0;
    for (let at = 0, next = 0; at < end; at = next) {
      next = from[at + entry.next] as number;
      // Drop cached appends, which are cheap to recompute.
      if ((from[at + entry.rule] as number) < 0) continue;
      const start = to;
      const copy = (count: number): void => {
        for (; count > 0; count--) data[to++] = from[at++] as number;
      };
      const reencodeState = (): void => {
        layout.reencode(old, from, at, data, to);
        at += old.words;
        to += layout.words;
      };
      // An upper bound on the new size: each word of the entry grows by at most the difference between the layouts.
      if (start + (next - at) * (layout.words - old.words + 1) > data.length) return false;
      copy(entry.maskedState);
      reencodeState();
      let outcomesLeft = from[at] as number;
      copy(1);
      for (; outcomesLeft > 0; outcomesLeft--) {
        // XOR works field by field, so a difference is re-encoded in the same way as a state.
        reencodeState();
        copy(4 + 2 * (from[at + 3] as number));
      }
      data[start + entry.next] = to;
    }
    this.end = to;
    this.layout = layout;
    return true;
  }

  /** Appends an encoded outcome for the state `ids` to `block`. */
  #encode({ changes, sends }: RuleOutcome, ids: Int32Array, block: number[]): void {
    const {
      dependents,
      layout: { words, word, shift, salt },
    } = this;
    const at = block.length;
    let checksumDelta = 0;
    let wakes = 0;
    let affectsVerdicts = false;
    for (let next = 0; next < words; next++) block.push(0);
    for (const [field, id] of changes) {
      const before = ids[field] as number;
      if (id === before) continue;
      const offset = at + (word[field] as number);
      block[offset] = (block[offset] as number) ^ ((before ^ id) << (shift[field] as number));
      checksumDelta = (checksumDelta + Math.imul(id - before, salt[field] as number)) | 0;
      wakes |= dependents.readers[field] as number;
      affectsVerdicts ||= dependents.affectsVerdicts(field, before, id);
    }
    for (const [field] of sends) {
      wakes |= dependents.readers[field] as number;
      affectsVerdicts ||= dependents.affectsVerdicts(field, 0);
    }
    block.push(checksumDelta, wakes, Number(affectsVerdicts), sends.length);
    for (const [field, item] of sends) block.push(field, item);
  }

  #write(rule: number, maskedState: ArrayLike<number>, block: readonly number[]): void {
    const { data, end } = this;
    const { words } = this.layout;
    const next = end + entry.maskedState + words + block.length;
    if (next > data.length) throw new PoolFullError();
    data[end + entry.next] = next;
    data[end + entry.rule] = rule;
    for (let at = 0; at < words; at++) data[end + entry.maskedState + at] = maskedState[at] ?? 0;
    data.set(block, end + entry.maskedState + words);
    this.end = next;
  }
}
