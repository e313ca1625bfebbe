// Elephant, §3. A tick is half a minute.
import type { CleanerTypes } from "#simulations/protocols/cleaner/state";
import type { Referees, RunOf } from "../../referees/referee";

type Fields = "report" | "budget" | "now";

const day = 2 * 60 * 24;

/** Returns each removed version in each state, with the interval in which it was current. */
const removedVersions = ({ everHeld }: RunOf<CleanerTypes, Fields>) =>
  everHeld.flatMap(({ state: { report, budget, now } }) =>
    [
      [report, budget],
      [budget, report],
    ].flatMap(([file, other]) =>
      file!.flatMap(({ at, freed }, version) =>
        freed ? [{ from: at, to: file![version + 1]?.at ?? Infinity, now, other: other! }] : [],
      ),
    ),
  );

export const cleaner: Referees<CleanerTypes, Fields> = {
  undo: (run) => removedVersions(run).some(({ to, now }) => now - to < 7 * day),
  landmark: (run) => removedVersions(run).some(({ from, to }) => to - from >= day),
  together: (run) =>
    removedVersions(run).some(({ from, to, other }) => other.some(({ at, freed }) => !freed && from <= at && at < to)),
  // Looking at the history is not a step. Without gaps, it misrepresents the time when a removed version was current.
  honest: { only: { without: "gaps" }, objects: (run) => removedVersions(run).length > 0 },
};
