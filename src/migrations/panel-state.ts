// Converts the state of a panel that an earlier release left open.
import { isObject } from "../base/json";

/** Earlier releases showed a paper in a tab of its own. Returns any other state unchanged. */
export function migratePanelState(state: unknown): unknown {
  if (!isObject(state) || "papers" in state) return state;
  const { session, reading, ...paper } = state;
  return typeof reading === "string" ? { version: 1, session, reading, papers: { [reading]: paper } } : state;
}
