// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import type { Here, State } from "./state";

export const why = {
  renews(here: Here) {
    if (here.rules.conservative)
      here.explain(`${here.self} cannot tell how long the reply was in flight, so it assumes the worst.`, {
        rule: "conservative",
      });
  },
  rejectsEpoch: (here: Here) =>
    here.explain("The call was meant for an earlier master, and may be arbitrarily old.", { section: "§2.9" }),
  extendsLeases(here: Here) {
    if (here.rules.extend)
      here.explain(
        "The database records the lock but not its lease, so the new master assumes the longest possible one.",
        { rule: "extend" },
      );
  },
  rejectsWrite: (s: State, here: Here) =>
    here.explain(
      `The file server has seen sequencer ${s.generation}, so the lock has changed hands since this write was sent.`,
      { rule: "sequencer" },
    ),
  entersJeopardy: (here: Here) =>
    here.explain(`${here.self} cannot tell whether the master has ended its session.`, { section: "§2.8" }),
};
