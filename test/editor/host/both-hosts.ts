/** The test files that need no Node, and so also run in the web extension host. */
export const IN_BOTH_HOSTS: readonly (() => Promise<unknown>)[] = [
  () => import("./activation.test"),
  () => import("./sessions-view.test"),
  () => import("./notes.test"),
  () => import("./session-files.test"),
  () => import("./own-simulations.test"),
];
