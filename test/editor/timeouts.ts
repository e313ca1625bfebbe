// Test timeouts. They are generous enough for a busy single core, and only a failing test waits that long.

/** The web extension host has no `process`. */
const environment = typeof process === "undefined" ? {} : process.env;

/** For anything that should appear immediately, such as a control or a row. */
export const WAIT_MS = Number(environment["READER_WAIT_MS"] ?? 60_000);

/** For a workbench to start. */
export const START_MS = 240_000;

/** For a whole test or hook. Anything slower is assumed to hang. */
export const TEST_MS = 600_000;
