// V8's options for test workers. With its defaults, two fifths of their CPU time goes to background threads, which
// have no core to themselves here.
export const NODE_FLAGS = [
  // The simulations allocate many short-lived objects, which a large young generation collects more cheaply.
  "--min-semi-space-size=128",
  "--max-semi-space-size=128",
  // A full collection visits every loaded module, so the first is put off.
  "--initial-old-space-size=1536",
  // A search reserves a gigabyte that it hardly touches, which V8 would answer with a full collection every time.
  "--external-memory-accounted-in-global-limit",
  "--max-old-space-size=65536",
  "--no-incremental-marking",
  "--no-flush-bytecode",
  "--single-threaded-gc",
  // Most code is hot for one test only, which does not repay optimising it.
  "--invocation-count-for-turbofan=30000",
];
