// What the handles of the guides to consensus, chain replication and Chubby lead to, and what their pictures then show.
import { expect, it } from "vitest";
import { startingPosition } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { describeOutcome, stripOf, zonesOf } from "#simulator/lab-kit/handles/outcomes";
import { findLab } from "#simulations/index";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { labelLines } from "../drawn-board";
import { handleScenes } from "../handles";
import { isTested, testedRows } from "../selection";

const handledOf = (lab: string) =>
  handleScenes.find(({ handled }) => handled.lab.id === lab && handled.scenario.id !== "slow-reply")!.handled;

it.each(
  testedRows<readonly [string, string | undefined, readonly string[]]>([
    ["chain-replication", undefined, ["0: not sent", "1: not seen, not confirmed", "5: seen"]],
    ["chain-replication", "tailReplies", ["0: not sent", "1: saved, yet not seen (bad)", "5: seen"]],
    ["pbft", undefined, ["1: “pay Bob” wins", "4: carried over", "10: paid, and kept"]],
    ["pbft", "carry", ["1: “pay Bob” wins", "10: both paid (bad)"]],
    ["zab", undefined, ["16: nothing", "17: only €110", "19: €110 and €130"]],
    ["flp", undefined, ["0: tea must win", "3: still open"]],
    ["locks", undefined, ["22000: replaced by “Friday”", "27600: rejected"]],
    ["locks", "sequencer", ["22000: replaced by “Friday”", "27600: overwrites (bad)"]],
    ["raft", undefined, ["11: stranded", "12: survives", "13: promised, and kept"]],
  ]),
)("names the zones of %s, with %s flipped", (lab, flipped, expected) => {
  const handled = handledOf(lab);
  const zones = zonesOf(stripOf(handled, startingPosition(handled), 0, flipped));
  const { stops } = handled.tracks[0]!;
  expect(zones.map(({ first, name, tone }) => `${stops[first]}: ${name}${tone === "bad" ? " (bad)" : ""}`)).toEqual(
    expected,
  );
});

it.each(
  testedRows<readonly [string, number, string]>([
    ["zab", 18, "The best report has €110 but not €130, so S2 starts from €110."],
    ["flp", 3, "P3 votes for coffee, and either drink can still win."],
    ["raft", 11, "S2 takes over without “x=1”, but the client was promised nothing."],
  ]),
)("gives the cause in %s at step %i", (lab, step, sentence) => {
  expect(describeOutcome(runAt(handledOf(lab), [step]))).toBe(sentence);
});

it.runIf(isTested("zab")).each([
  ["figure-1", "has €130: the €50 has gone", "€110 → €130"],
  ["impatient", "has €300: the €50 has gone", "€100 → €300"],
])("shows the payment that Zab's %s loses, and the balance that overwrote it", (scenario, loss, basis) => {
  const lab = findLab("zab")!;
  const { recording: run, ...opened } = replayRun(lab, { lab: "zab", scenario });
  const labels = labelLines({ ...opened, lab, run, cursor: run.length }, false).join("\n");
  expect(labels).toContain(loss);
  expect(labels).toContain(basis);
});
