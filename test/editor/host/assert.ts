// Assertions that also run in the web extension host, which has no node:assert.

export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(message);
}

/** Asserts equality as JSON, which is sufficient for these suites. */
export function assertEqual(actual: unknown, expected: unknown, what: string): void {
  const seen = JSON.stringify(actual);
  const wanted = JSON.stringify(expected);
  assert(seen === wanted, `${what}: expected ${wanted}, got ${seen}`);
}
