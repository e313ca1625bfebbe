// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type Entry, type Here, includesVersion, type Write } from "./state";

export const why = {
  commits(entry: Entry, rival: Entry, here: Here): void {
    if (here.rules.lastWriter && rival.version > 0 && !includesVersion(entry.deps, rival.version))
      here.explain("The two writes conflict, and both datacentres settle on the one with the higher version number.", {
        rule: "lastWriter",
      });
  },
  commitsLocally(write: Write, here: Here): void {
    if (write.deps.length > 0 && here.rules.depCheck && here.rules.exactVersion)
      here.explain("This datacentre already has what the write depends on.", { section: "§4.4" });
  },
  checksDependencies: (here: Here): void =>
    here.explain("A client that can read a write must also be able to read everything that it depends on.", {
      rule: "depCheck",
    }),
  checksVersion: (here: Here): void => here.cite("exactVersion"),
  refetches: (here: Here): void =>
    here.explain(
      "Asking for that version, rather than the latest, brings in no new dependencies, so two rounds are enough.",
      { rule: "secondRound" },
    ),
};
