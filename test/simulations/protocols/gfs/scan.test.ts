// A read of the whole file (§2.4): who is asked for what.
import { expect, it } from "vitest";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { describeOutcome, stripOf, zonesOf } from "#simulator/lab-kit/handles/outcomes";
import { findLab } from "#simulations/index";
import { labelLines } from "../../drawn-board";

const handledIn = (scenario: string) => openHandles(findLab("gfs")!, { lab: "gfs", scenario }, [{ moves: "readSize" }]);

it("asks the master once for every 64 MB", () => {
  const handled = handledIn("long-read");
  const { stops } = handled.tracks[0]!;
  const zones = zonesOf(stripOf(handled, [160], 0)).map(({ name, last }) => `${stops[last]}: ${name}`);
  expect(zones).toEqual([1, 2, 3, 4, 5, 6].map((n) => `${64 * n}: ${n} lookup${n > 1 ? "s" : ""}`));
});

it("turns to another replica of a broken server's chunk without asking the master again", () => {
  const played = runAt(handledIn("whole-file"), [128]);
  const senders = played.run.events.flatMap(({ packet }) => (packet?.to === "Bob" ? packet.from : []));
  expect(senders.join(" ")).toBe("Master S1 S1 S1 S1 Master S5 S5 S5 S5");
  expect(labelLines({ ...played, cursor: played.to }, false)).toContain("lookups: 2 lookups");
  expect(describeOutcome(played)).toContain("All 128 MB");
});
