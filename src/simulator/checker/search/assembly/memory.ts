// Word-addressed memory access and hashing.

export function loadWord(base: usize, offset: u32): u32 {
  return load<u32>(base + ((<usize>offset) << 2));
}
export function storeWord(base: usize, offset: u32, value: u32): void {
  store<u32>(base + ((<usize>offset) << 2), value);
}

/** Mixes a checksum so that every input bit affects every output bit. Must match `../hash.ts`. */
export function avalanche(checksum: u32): u32 {
  let hash = (checksum ^ (checksum >>> 16)) * 0x85ebca6b;
  hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
  return hash ^ (hash >>> 16);
}

export function mixHash(hash: u32, word: u32): u32 {
  const mixed = (hash ^ word) * 0x9e3779b1;
  return mixed ^ (mixed >>> 15);
}

/** Hashes a cache key: a rule or a field, and the first two words. Mix any further words in with `mixHash`. */
export function hashKey(owner: u32, words: u64): u32 {
  return <u32>(((words ^ (words >>> 29)) * 0x9e3779b97f4a7c15 + <u64>owner * 0xc2b2ae3d27d4eb4f) >>> 32);
}
