// Generates the successors of packed states. A rule's outcomes are cached, keyed by the masked state that it reads, as
// words to XOR into the state (`../outcome-pool.ts`). A successor therefore costs a few machine instructions, however
// the rule is written.
import { CacheSize, HaltReason, SuccessorRecord } from "../successor-record";
import { hashKey, mixHash, storeWord, loadWord } from "./memory";
import {
  independent,
  sleepSets,
  sleepBits,
  successors,
  enabledRules,
  fieldLayouts,
  readMasks,
  recentOutcomes,
  earlierIndependent,
  outcomePool,
  stateRecords,
  ruleCount,
  ruleOutcomes,
  sleepableRules,
  outcomeSlots,
  slotsMax,
  checksums,
  stateWords,
} from "./regions";

/** Why the last call returned. */
export let haltReason: HaltReason = HaltReason.done;
/** After a cache miss: the rule, or the field being appended to. */
export let missedRuleOrField: u32 = 0;
/** After a missed append: the id of the field's current value, and the item being appended. */
export let missedId: u32 = 0;
export let missedItem: u32 = 0;
/** The end of the written successors, in words. */
export let writtenEnd: u32 = 0;
/** The outcome table's current slot count (a power of two) minus one. */
export let slotsMask: u32 = 0;

/** The number of occupied slots, and the length of the pool's indexed prefix. */
let occupiedSlots: u32 = 0;
let indexedEnd: u32 = 0;

/** The change in the current successor's checksum, including its appended items. */
let checksumDelta: u32 = 0;

/**
 * Expands the states with indices in [`index`, `end`), skipping rules in their sleep sets, and writes the
 * successors to the buffer between `startOffset` and `endOffset`. Returns the index of the first state that was
 * not expanded, and sets `haltReason`.
 */
export function expand(index: u32, end: u32, startOffset: u32, endOffset: u32): u32 {
  const limit = successors + ((<usize>endOffset) << 2);
  writtenEnd = startOffset;
  haltReason = HaltReason.done;
  for (; index < end; index++) {
    const endAddress = writeSuccessors(index, successors + ((<usize>writtenEnd) << 2), limit);
    if (endAddress === 0) return index;
    writtenEnd = <u32>((endAddress - successors) >>> 2);
  }
  return index;
}

/** Writes a state's successors and returns their end address. Returns 0, and sets `haltReason`, if it cannot finish. */
function writeSuccessors(index: u32, cursor: usize, limit: usize): usize {
  const state = stateRecords + <usize>index * stateWords * 4;
  const sleeping = loadWord(sleepSets, index);
  const checksum = loadWord(checksums, index);
  // Most models fit in two words. Inlining with that constant removes the loops over further words.
  const enabledCount =
    stateWords === 2
      ? inline.always(findEnabledRules(state, sleeping, 2))
      : findEnabledRules(state, sleeping, stateWords);
  if (haltReason !== HaltReason.done) return 0;
  let disabled = sleepableRules & ~sleeping;
  for (let next: u32 = 0; next < enabledCount; next++) disabled &= ~loadWord(sleepBits, loadWord(enabledRules, next));
  for (let next: u32 = 0; next < enabledCount; next++) {
    const rule = loadWord(enabledRules, next);
    const sleepSet = (sleeping & loadWord(independent, rule)) | loadWord(earlierIndependent, rule) | disabled;
    let outcome = outcomePool + ((<usize>loadWord(ruleOutcomes, rule)) << 2);
    let outcomesLeft = load<u32>(outcome);
    for (outcome += 4; outcomesLeft > 0; outcomesLeft--) {
      const successor = cursor;
      const nextState = successor + ((<usize>SuccessorRecord.state) << 2);
      cursor = nextState + ((<usize>stateWords) << 2);
      if (cursor > limit) {
        haltReason = HaltReason.full;
        return 0;
      }
      store<u64>(nextState, load<u64>(state) ^ load<u64>(outcome));
      for (let word: u32 = 2; word < stateWords; word++)
        storeWord(nextState, word, loadWord(state, word) ^ loadWord(outcome, word));
      outcome += (<usize>stateWords) << 2;
      storeWord(successor, SuccessorRecord.parent, index);
      storeWord(successor, SuccessorRecord.sleepSet, sleepSet & ~loadWord(outcome, 1));
      storeWord(successor, SuccessorRecord.affectsVerdicts, loadWord(outcome, 2));
      checksumDelta = loadWord(outcome, 0);
      let sends = loadWord(outcome, 3);
      for (outcome += 16; sends > 0; sends--, outcome += 8)
        if (!appendItem(nextState, loadWord(outcome, 0), loadWord(outcome, 1))) return 0;
      storeWord(successor, SuccessorRecord.checksum, checksum + checksumDelta);
    }
  }
  return cursor;
}

/** Fills `enabledRules` and `ruleOutcomes`, and returns the number of enabled rules. */
function findEnabledRules(state: usize, sleeping: u32, words: u32): u32 {
  let count: u32 = 0;
  // Rules are taken 32 at a time, as the bits of a mask. Only the first 32 can sleep.
  for (let first: u32 = 0; first < ruleCount; first += 32) {
    let awake = (u32.MAX_VALUE >>> (32 - min<u32>(ruleCount - first, 32))) & ~(first === 0 ? sleeping : 0);
    let enabled: u32 = 0;
    while (awake !== 0) {
      // Copy globals into locals, which are not reloaded on every use.
      const masks = readMasks;
      const cache = recentOutcomes;
      const blocks = ruleOutcomes;
      const firstWords = load<u64>(state);
      // This loop is the hottest, and calls nothing, so that its variables stay in registers. A cache miss leaves it.
      do {
        const rule = first + ctz(awake);
        const readMask = masks + ((<usize>(rule * words)) << 2);
        const maskedWords = firstWords & load<u64>(readMask);
        const recent = inline.always(recentEntry(cache, rule, maskedWords, state, readMask, words));
        let difference = (load<u64>(recent, 8) ^ maskedWords) | <u64>(load<u32>(recent) ^ (rule + 1));
        for (let word: u32 = 2; words > 2 && word < words; word++)
          difference |= <u64>(loadWord(recent, 2 + word) ^ (loadWord(state, word) & loadWord(readMask, word)));
        if (difference !== 0) break;
        // Collect the enabled rules in a mask. A branch here would be unpredictable, and appending to a list would make
        // each lookup wait for the one before.
        const block = load<u32>(recent, 4);
        storeWord(blocks, rule, block);
        enabled |= (<u32>(block !== 0)) << rule;
        awake &= awake - 1;
      } while (awake !== 0);
      if (awake !== 0 && !fetchOutcomes(first + ctz(awake), state)) return 0;
    }
    for (; enabled !== 0; enabled &= enabled - 1) storeWord(enabledRules, count++, first + ctz(enabled));
  }
  return count;
}

/** Returns the address in `recentOutcomes` for a rule and the values that it reads. */
function recentEntry(cache: usize, rule: u32, maskedWords: u64, state: usize, readMask: usize, words: u32): usize {
  let hash = <u32>((maskedWords * 0x9e3779b97f4a7c15) >>> 48) + rule;
  for (let word: u32 = 2; words > 2 && word < words; word++)
    hash = mixHash(hash, loadWord(state, word) & loadWord(readMask, word));
  return cache + ((<usize>((hash & (<u32>CacheSize.recentOutcomes - 1)) * (2 + words))) << 2);
}

/** Copies a rule's entry from the pool to `recentOutcomes`. Returns false, and sets `haltReason`, if it has none. */
function fetchOutcomes(rule: u32, state: usize): bool {
  const words = stateWords;
  const readMask = readMasks + ((<usize>(rule * words)) << 2);
  const maskedWords = load<u64>(state) & load<u64>(readMask);
  let hash = hashKey(rule, maskedWords);
  for (let word: u32 = 2; word < words; word++) hash = mixHash(hash, loadWord(state, word) & loadWord(readMask, word));
  let slot = hash & slotsMask;
  let at = loadWord(outcomeSlots, slot);
  while (at !== 0 && !entryMatches(outcomePool + ((<usize>at) << 2), rule, maskedWords, state, readMask, words)) {
    slot = (slot + 1) & slotsMask;
    at = loadWord(outcomeSlots, slot);
  }
  if (at === 0) {
    haltReason = HaltReason.outcomeMiss;
    missedRuleOrField = rule;
    return false;
  }
  const block = at + 1 + words;
  const recent = recentEntry(recentOutcomes, rule, maskedWords, state, readMask, words);
  storeWord(recent, 0, rule + 1);
  storeWord(recent, 1, loadWord(outcomePool, block) === 0 ? 0 : block);
  for (let word: u32 = 0; word < words; word++) storeWord(recent, 2 + word, loadWord(outcomePool, at + 1 + word));
  return true;
}

/** Whether a cache entry matches this rule and the values that it reads. */
function entryMatches(entry: usize, rule: u32, maskedWords: u64, state: usize, readMask: usize, words: u32): bool {
  if (load<u32>(entry) !== rule || load<u64>(entry, 4) !== maskedWords) return false;
  for (let word: u32 = 2; word < words; word++)
    if (loadWord(entry, 1 + word) !== (loadWord(state, word) & loadWord(readMask, word))) return false;
  return true;
}

/** Appends an item to a field of a packed state. Returns false if the result is not cached or does not fit. */
function appendItem(state: usize, field: u32, item: u32): bool {
  const layout = fieldLayouts + ((<usize>field) << 4);
  const shift = loadWord(layout, 1);
  const mask = loadWord(layout, 2);
  const address = state + ((<usize>loadWord(layout, 0)) << 2);
  const id = (load<u32>(address) >>> shift) & mask;
  const entry = findAppendEntry(field, id, item);
  if (entry === 0) {
    haltReason = HaltReason.appendMiss;
    missedRuleOrField = field;
    missedId = id;
    missedItem = item;
    return false;
  }
  const nextId = loadWord(outcomePool, entry + 1 + stateWords);
  if (nextId > mask) {
    haltReason = HaltReason.layoutOverflow;
    return false;
  }
  store<u32>(address, load<u32>(address) ^ ((id ^ nextId) << shift));
  checksumDelta += (nextId - id) * loadWord(layout, 3);
  return true;
}

/** Returns the cache entry for appending an item to a field whose current value has this id, or 0. */
function findAppendEntry(field: u32, id: u32, item: u32): u32 {
  let hash = hashKey(~field, ((<u64>item) << 32) | id);
  for (let word: u32 = 2; word < stateWords; word++) hash = mixHash(hash, 0);
  let slot = hash & slotsMask;
  let at = loadWord(outcomeSlots, slot);
  while (
    at !== 0 &&
    (loadWord(outcomePool, at) !== ~field ||
      loadWord(outcomePool, at + 1) !== id ||
      loadWord(outcomePool, at + 2) !== item)
  ) {
    slot = (slot + 1) & slotsMask;
    at = loadWord(outcomeSlots, slot);
  }
  return at;
}

/** Indexes the pool's entries up to `end`, starting from scratch if `reset` is set. */
export function indexOutcomes(end: u32, reset: bool): void {
  if (reset) resetSlots(slotsMask + 1);
  while (indexedEnd < end) {
    const at = indexedEnd + 1;
    const slot = slotFor(at);
    indexedEnd = loadWord(outcomePool, indexedEnd);
    storeWord(outcomeSlots, slot, at);
    // Keep the table sparse, up to its maximum size, so that the first probe usually decides.
    if (++occupiedSlots * 8 > slotsMask && slotsMask + 1 < slotsMax) resetSlots((slotsMask + 1) * 2);
  }
}

function resetSlots(slotCount: u32): void {
  memory.fill(outcomeSlots, 0, (<usize>slotCount) << 2);
  slotsMask = slotCount - 1;
  occupiedSlots = 0;
  indexedEnd = 0;
}

/** Returns the empty slot where a new entry belongs. */
function slotFor(entry: u32): u32 {
  let hash = hashKey(loadWord(outcomePool, entry), load<u64>(outcomePool + ((<usize>entry) << 2), 4));
  for (let at: u32 = 3; at <= stateWords; at++) hash = mixHash(hash, loadWord(outcomePool, entry + at));
  let slot = hash & slotsMask;
  while (loadWord(outcomeSlots, slot) !== 0) slot = (slot + 1) & slotsMask;
  return slot;
}
