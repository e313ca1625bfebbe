// Shapiro et al., §2.3 and §3.1.
import { dataTypeNamed } from "#simulations/protocols/crdts/protocol";
import type { CrdtTypes } from "#simulations/protocols/crdts/state";
import type { Referees, RunOf } from "../../referees/referee";
import { same, somePair } from "../../referees/relations";

type Fields = "of" | "payloads" | "known";

/** Returns what a client of each replica could read at each moment, with the updates that the replica has applied. */
const readings = ({ moments }: RunOf<CrdtTypes, Fields>) =>
  moments.map(({ states }) =>
    Object.values(states).map(({ of, payloads, known }) => ({
      of,
      known,
      value: dataTypeNamed(of).formatValue(payloads[of]),
    })),
  );

export const crdts: Referees<CrdtTypes, Fields> = {
  same: (run) =>
    readings(run).some((replicas) => somePair(replicas, (a, b) => a.value !== b.value && same(a.known, b.known))),
  // An OR-Set has the element if and only if some addition was unknown to the author of every removal.
  specified: (run) => {
    const removals = run.steps.filter(({ request }) => request?.type === "remove");
    return readings(run)
      .flat()
      .some(({ of, known, value }) => {
        const applied = removals.filter(({ sent }) => known.some((one) => same(one, sent[0]?.message.change)));
        const survivors = known.filter(
          (add) => add.does === "add" && !applied.some(({ before }) => before.known.some((one) => same(one, add))),
        );
        return of === "or-set" && (value === "{}") !== (survivors.length === 0);
      });
  },
  counted: (run) =>
    readings(run)
      .flat()
      .some(
        ({ of, known, value }) =>
          of === "counter" &&
          Number(value.replace("−", "-")) !== known.reduce((sum, { does }) => sum + (does === "raise" ? 1 : -1), 0),
      ),
};
