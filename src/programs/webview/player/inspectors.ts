// The views that inspect a run. They load on demand, because most readers never open one.
export { ComparePane } from "./compare/compare-pane";
export { SpaceTimePane } from "./space-time-pane";
export { ToolSheet } from "./tools/tool-sheet";
