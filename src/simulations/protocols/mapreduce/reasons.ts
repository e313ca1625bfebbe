// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import type { Here } from "./state";

export const why = {
  backsUp: (worker: string, here: Here) =>
    here.explain(`No task is waiting for a worker, so ${worker} runs a backup of one that is still in progress.`, {
      section: "§3.6",
    }),
  keepsMaps(worker: string, here: Here) {
    if (here.rules.redoMaps)
      here.explain(`The reduce phase has begun, so ${worker}'s map tasks stay completed.`, { rule: "redoLate" });
  },
  redoesMaps: (worker: string, here: Here) =>
    here.explain(
      `Map output is stored on the worker's local disk, so the tasks that ${worker} completed must run again.`,
      { rule: "redoMaps" },
    ),
  maps: (here: Here) => here.cite("deterministic"),
  ignoresCompletion: (here: Here) =>
    here.explain("Another execution of this task finished first, and only one may count.", { rule: "firstCompletion" }),
  renames: (here: Here) => here.cite("atomicRename"),
  finishes(here: Here) {
    const cause = here.rules.renameFirst ? "The last output file is in place" : "Every reduce task has reported";
    here.explain(`${cause}, so the master wakes up the user program.`, { section: "§3.1" });
  },
};
