// The parameters of an erasure-coded stripe, which the charts of durability and of cell failures share.
export const dataBlocks = {
  kind: "integer",
  title: "Data blocks per stripe",
  help: "A stripe can be decoded from this many of its blocks.",
  min: 1,
  max: 20,
  initial: 10,
} as const;

export const parityBlocks = {
  kind: "integer",
  title: "Parity blocks per stripe",
  help: "How many blocks a stripe can lose without losing data.",
  min: 0,
  max: 12,
  initial: 4,
} as const;
