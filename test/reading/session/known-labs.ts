// The simulation registry for the reading tests: the real one, except that Paxos has a fixed set of scenarios.
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { LabRegistry, KnownLab } from "#reading/model/session";

function scenario(id: string, ...moments: readonly string[]): KnownLab["scenarios"][number] {
  return {
    id,
    title: id.replaceAll("-", " "),
    moments: moments.map((moment) => ({ id: moment, title: moment.replaceAll("-", " ") })),
  };
}

const paxos: KnownLab = {
  title: "Paxos",
  scenarios: [
    scenario("one-president", "next-ballot", "promised", "chosen", "passed"),
    scenario("two-presidents", "first-ballot", "second-ballot", "refused", "again"),
    scenario("one-leader", "promised", "chosen"),
    scenario("two-leaders", "refused", "again"),
    scenario("endless-duel", "again"),
    scenario("b3-bites", "president-leaves", "b3-bites", "passed"),
    scenario("hostile-messengers", "chosen"),
    scenario("without-b3", "overwritten", "violated"),
  ],
};

export const known: LabRegistry = {
  ids: knownLabs.ids,
  lab: (id) => (id === "paxos" ? paxos : knownLabs.lab(id)),
};
