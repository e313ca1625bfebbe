// The view type ids of the panels and custom editors, as used in the manifest.
export const viewTypes = {
  reader: "idsrg.reader",
  start: "idsrg.start",
  library: "idsrg.library",
  planner: "idsrg.planner",
  lab: "idsrg.lab",
  paper: "idsrg.paper",
  questions: "idsrg.questions",
  identify: "idsrg.identify",
  run: "idsrg.run",
  history: "idsrg.history",
} as const;
