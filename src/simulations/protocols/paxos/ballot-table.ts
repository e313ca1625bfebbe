// Tabulates the ballots as in the paper's Figure 1: number, decree and quorum, with a box around each voter.
import { type Table, type TableCell, type World } from "../lab-kit";
import { allBallots, isSuccessful, priestViews } from "./properties";
import { type Synod } from "./state";

export function ballotTable(world: World<Synod>): Table {
  const priests = Object.keys(world.states);
  return {
    title: "Ballots",
    says: "A box marks a priest who voted for the ballot's decree.",
    columns: ["#", "decree", ...priests.map((_, at) => (at === 0 ? "quorum and voters" : "")), "outcome"],
    none: "No ballot has come to a vote yet.",
    rows: allBallots(priestViews(world)).map((ballot) => [
      { text: String(ballot.number) },
      ballot.decree,
      ...priests.map((priest): TableCell => {
        if (ballot.voters.includes(priest)) return { text: priest, mark: "boxed", says: "voted for its decree" };
        return ballot.opened.includes(priest) ? { text: priest, says: "in the quorum that opened it" } : "";
      }),
      isSuccessful(ballot) ? "successful" : "",
    ]),
  };
}
