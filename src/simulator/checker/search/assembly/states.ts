// Deduplicates and stores successors. Each slot of the open-addressing hash index holds a state's index plus one (0
// means empty) and, in the remaining bits, part of its hash, so that most mismatches are detected without reading the
// state.
import { CacheSize, HaltReason, SuccessorRecord } from "../successor-record";
import { storeWord, avalanche, hashKey, loadWord, mixHash } from "./memory";
import {
  sleepSets,
  batchSize,
  successors,
  hashIndex,
  indexMax,
  evaluationQueue,
  evaluatedCache,
  propertyMask,
  parents,
  stateRecords,
  recordsMax,
  checksums,
  stateWords,
} from "./regions";

/** The number of stored states, and the hash index's current slot count (a power of two) minus one. */
export let stateCount: u32 = 0;
export let indexMask: u32 = 0;
/** The number of states that the last call put in `evaluationQueue`. */
export let queuedCount: u32 = 0;
/** The offset of the first successor that has not been stored, in words. */
export let readOffset: u32 = 0;

/** Accumulates prefetched values, so that the compiler does not remove the loads. */
let prefetchSink: u32 = 0;

/**
 * Stores the new states among the successors in [`readOffset`, `endOffset`). Returns early if states are queued for
 * evaluation, or if more than `statesMax` are stored.
 */
export function storeSuccessors(endOffset: u32, statesMax: u32): HaltReason {
  const recordWords = <u32>SuccessorRecord.state + stateWords;
  queuedCount = 0;
  while (queuedCount === 0 && stateCount <= statesMax) {
    const batchLength = min(batchSize, (endOffset - readOffset) / recordWords);
    if (batchLength === 0) return HaltReason.done;
    if (!reserve(batchLength)) return HaltReason.full;
    const batch = successors + ((<usize>readOffset) << 2);
    // Most models fit in two words. Inlining with that constant removes the loops over further words.
    queuedCount =
      stateWords === 2 ? inline.always(storeBatch(batch, batchLength, 2)) : storeBatch(batch, batchLength, stateWords);
    readOffset += batchLength * recordWords;
  }
  return HaltReason.newStates;
}

/** Makes room for `extraStates` more states, with the index at most 3/4 full. Returns false if it cannot. */
function reserve(extraStates: u32): bool {
  const states = stateCount + extraStates;
  if (<u64>states * stateWords > recordsMax || <u64>states * 2 > indexMax) return false;
  const slotCount = indexMask + 1;
  if (states <= (slotCount >>> 2) * 3) return true;
  // Rehashing a large index costs a cache miss for every state, so grow it in larger steps while memory is plentiful.
  growIndex(slotCount * (slotCount >= 1 << 18 && slotCount <= indexMax >>> 3 ? 4 : 2));
  return true;
}

function growIndex(slotCount: u32): void {
  memory.fill(hashIndex, 0, (<usize>slotCount) << 2);
  indexMask = slotCount - 1;
  for (let index: u32 = 0, prefetchIndex: u32 = 0; index < stateCount; index++) {
    for (
      const end = index === prefetchIndex ? min(stateCount, index + batchSize) : 0;
      prefetchIndex < end;
      prefetchIndex++
    )
      prefetchSink ^= loadWord(hashIndex, avalanche(loadWord(checksums, prefetchIndex)) & indexMask);
    const hash = avalanche(loadWord(checksums, index));
    let slot = hash & indexMask;
    while (loadWord(hashIndex, slot) !== 0) slot = (slot + 1) & indexMask;
    storeWord(hashIndex, slot, (hash & ~(indexMax - 1)) | (index + 1));
  }
}

/** Stores the batch's new states, and returns how many of them may have different verdicts. */
function storeBatch(batch: usize, batchLength: u32, words: u32): u32 {
  const recordBytes = (<usize>SuccessorRecord.state + words) << 2;
  // Copy globals into locals, which are not reloaded on every use.
  const table = hashIndex;
  const slotMask = indexMask;
  const indexBits = indexMax - 1;
  const records = stateRecords;
  let index = stateCount;
  let queueWords: u32 = 0;
  let prefetched = prefetchSink;
  for (let next: u32 = 0; next < batchLength; next++)
    prefetched ^= loadWord(table, avalanche(load<u32>(batch + next * recordBytes)) & slotMask);
  prefetchSink = prefetched;
  for (let next: u32 = 0; next < batchLength; next++) {
    const successor = batch + next * recordBytes;
    const state = successor + ((<usize>SuccessorRecord.state) << 2);
    const checksum = loadWord(successor, SuccessorRecord.checksum);
    const hash = avalanche(checksum);
    const tag = hash & ~indexBits;
    let slot = hash & slotMask;
    let entry = loadWord(table, slot);
    while (
      entry !== 0 &&
      ((entry & ~indexBits) !== tag ||
        !inline.always(statesEqual(records + ((<usize>(((entry & indexBits) - 1) * words)) << 2), state, words)))
    ) {
      slot = (slot + 1) & slotMask;
      entry = loadWord(table, slot);
    }
    if (entry !== 0) continue;
    const destination = records + ((<usize>(index * words)) << 2);
    store<u64>(destination, load<u64>(state));
    for (let word: u32 = 2; words > 2 && word < words; word++) storeWord(destination, word, loadWord(state, word));
    storeWord(checksums, index, checksum);
    storeWord(parents, index, loadWord(successor, SuccessorRecord.parent));
    storeWord(sleepSets, index, loadWord(successor, SuccessorRecord.sleepSet));
    storeWord(table, slot, tag | (index + 1));
    if (loadWord(successor, SuccessorRecord.affectsVerdicts) !== 0 && inline.always(markEvaluated(state, words))) {
      storeWord(evaluationQueue, queueWords, index);
      storeWord(evaluationQueue, queueWords + 1, <u32>((successor - successors) >>> 2));
      queueWords += 2;
    }
    index++;
  }
  stateCount = index;
  return queueWords >>> 1;
}

/**
 * Notes that the properties will be evaluated in this state. Returns false if they already were in a state with the
 * same values in the fields that they read. That state came earlier, so this one cannot decide anything.
 */
function markEvaluated(state: usize, words: u32): bool {
  const maskedWords = load<u64>(state) & load<u64>(propertyMask);
  let hash = hashKey(0, maskedWords);
  for (let word: u32 = 2; words > 2 && word < words; word++)
    hash = mixHash(hash, loadWord(state, word) & loadWord(propertyMask, word));
  const entry = evaluatedCache + ((<usize>((hash & (<u32>CacheSize.evaluated - 1)) * (1 + words))) << 2);
  let difference = (load<u64>(entry, 4) ^ maskedWords) | <u64>(load<u32>(entry) ^ 1);
  store<u32>(entry, 1);
  store<u64>(entry, maskedWords, 4);
  for (let word: u32 = 2; words > 2 && word < words; word++) {
    const masked = loadWord(state, word) & loadWord(propertyMask, word);
    difference |= <u64>(loadWord(entry, 1 + word) ^ masked);
    storeWord(entry, 1 + word, masked);
  }
  return difference !== 0;
}

function statesEqual(one: usize, other: usize, words: u32): bool {
  if (load<u64>(one) !== load<u64>(other)) return false;
  for (let word: u32 = 2; words > 2 && word < words; word++)
    if (loadWord(one, word) !== loadWord(other, word)) return false;
  return true;
}
