// Computes the successors of packed states. The inner loops apply cached outcomes (`assembly/successors.ts`); this
// class calls a rule only on a cache miss.
import { CacheSize, HaltReason } from "./successor-record";
import type { InnerLoops } from "./inner-loops";
import type { BitLayout } from "./layout";
import { OutcomePool } from "./outcome-pool";
import type { PackedModel } from "../encoding/packed";
import { SleepSets } from "./sleep-sets";
import type { TransitionRule } from "../encoding/transition-rule";

/** Writes the successors of stored states. */
export interface StateExpander {
  /** Set when an id does not fit in its field, so that a wider layout is needed. */
  needsWiderLayout: boolean;
  /** The end of the written successors, in words. */
  readonly written: number;
  readonly bytes: number;
  /**
   * Writes the successors of the states with indices in [`index`, `end`) to the buffer, between `offset` and
   * `limit`. Returns the index of the first state not expanded, which is below `end` if the buffer is full or the
   * layout is too narrow.
   */
  expand(index: number, end: number, offset: number, limit: number): number;
  /** Switches to a new layout. Returns false if the cache would not fit, which ends the search. */
  setLayout(layout: BitLayout): boolean;
}

export class CachedExpander implements StateExpander {
  needsWiderLayout = false;
  #layout: BitLayout;
  readonly #pool: OutcomePool;
  readonly #ids: Int32Array;

  /** `sleepSetSize` is the number of rules that may sleep. */
  constructor(
    readonly packed: Pick<PackedModel<unknown, unknown>, "rules" | "append" | "affectsVerdicts">,
    readonly loops: InnerLoops,
    layout: BitLayout,
    sleepSetSize: number,
  ) {
    const { rules, affectsVerdicts } = packed;
    const { bit, all, independent, earlierIndependent, readers } = new SleepSets(
      rules,
      layout.bits.length,
      sleepSetSize,
    );
    this.#pool = new OutcomePool(loops.regions.outcomePool, layout, { readers, affectsVerdicts });
    this.#layout = layout;
    this.#ids = new Int32Array(layout.bits.length);
    loops.regions.sleepBits.set(bit);
    loops.regions.independent.set(independent);
    loops.regions.earlierIndependent.set(earlierIndependent);
    loops.set({ ruleCount: rules.length, sleepableRules: all });
  }

  get written(): number {
    return this.loops.get("writtenEnd");
  }
  get bytes(): number {
    return this.#pool.bytes;
  }

  expand(index: number, end: number, offset: number, limit: number): number {
    const { loops } = this;
    for (let next = index, from = offset; ; from = this.written) {
      next = loops.expand(next, end, from, limit);
      switch (loops.halt) {
        case HaltReason.outcomeMiss:
          this.#cacheOutcomes(loops.get("missedRuleOrField"), next);
          break;
        case HaltReason.appendMiss:
          this.#cacheAppend(loops.get("missedRuleOrField"), loops.get("missedId"), loops.get("missedItem"));
          break;
        case HaltReason.layoutOverflow:
          this.needsWiderLayout = true;
          break;
        case HaltReason.done:
        case HaltReason.full:
        case HaltReason.newStates:
          return next;
      }
      if (this.needsWiderLayout) return next;
    }
  }

  setLayout(layout: BitLayout): boolean {
    if (!this.#pool.reencode(layout)) return false;
    const { readMasks, fieldLayouts, recentOutcomes } = this.loops.regions;
    recentOutcomes.fill(0, 0, CacheSize.recentOutcomes * (2 + layout.words));
    this.needsWiderLayout = false;
    this.#layout = layout;
    this.packed.rules.forEach(({ fields }, rule) => readMasks.set(layout.maskOf(fields), rule * layout.words));
    for (let field = 0; field < layout.bits.length; field++) {
      fieldLayouts.set(
        [layout.word, layout.shift, layout.mask, layout.salt].map((column) => column[field] as number),
        field * 4,
      );
    }
    this.loops.indexOutcomes(this.#pool.end, true);
    return true;
  }

  #cacheOutcomes(rule: number, index: number): void {
    const { words, mask } = this.#layout;
    const { stateRecords, readMasks } = this.loops.regions;
    const ids = this.#ids;
    this.#layout.unpack(stateRecords, index * words, ids);
    const outcomes = (this.packed.rules[rule] as TransitionRule).outcomes(ids);
    this.needsWiderLayout = outcomes.some(({ changes }) => changes.some(([field, id]) => id > (mask[field] as number)));
    if (this.needsWiderLayout) return;
    const maskedState = Int32Array.from(
      { length: words },
      (_, at) => (stateRecords[index * words + at] as number) & (readMasks[rule * words + at] as number),
    );
    this.#pool.add(rule, maskedState, ids, outcomes);
    this.loops.indexOutcomes(this.#pool.end, false);
  }

  #cacheAppend(field: number, id: number, item: number): void {
    this.#pool.addAppend(field, id, item, this.packed.append(field, id, item));
    this.loops.indexOutcomes(this.#pool.end, false);
  }
}
