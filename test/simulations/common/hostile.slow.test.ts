// Every protocol keeps its promise under the faults that its assumptions allow. `npm run soak` plays more runs.
import { describe, expect, it } from "vitest";
import { setupFor } from "#simulator/lab-kit/settings";
import { labs } from "#simulations/index";
import { editedCopy } from "../edited-copy";
import { playHostile, soak } from "../soak/soak";
import { isTested, testedLabs, testedRows } from "../selection";

const RUNS = 12;

describe.each(testedLabs)("$id", (lab) => {
  it("stays safe in hostile runs, draws them, and recovers once they are healed", () => {
    expect(soak(lab, RUNS)).toEqual([]);
  });

  it("leaves the exceptions to its invariants out of their titles", () => {
    const { properties } = lab.build(setupFor(lab, lab.scenarios[0]!));
    const invariants = properties.filter(({ kind }) => kind === "always");
    expect(invariants.map(({ title }) => title).filter((title) => /\b(unless|aside|except)\b/i.test(title))).toEqual(
      [],
    );
    expect(invariants.filter(({ applies, exemption }) => applies && !exemption).map(({ id }) => id)).toEqual([]);
  });
});

it.each(
  testedRows([
    ["chord", 310, "a node that rejoins gets the answer to a lookup from before its crash"],
    ["chord", 1738, "a node points past its successor to one that has restarted"],
    ["chord", 613, "a later successor still names a failed node as its predecessor"],
    ["spanner", 863, "a leader returns after its follower has campaigned in higher ballots"],
    ["spanner", 930, "a follower campaigns while it is cut off from a leader that keeps its lease"],
    ["spanner", 1025, "a read waits at a follower whose ballot is higher than its leader's"],
    ["spanner", 1253, "a read waits at a follower whose ballot is higher than its leader's"],
    ["spanner", 1469, "a read waits at a follower whose ballot is higher than its leader's"],
    ["storage-engine", 12, "only the lesson's route has a next step"],
    ["mapreduce", 670, "two lost messages, which it assumes away, stall a task and its backup"],
    ["mapreduce", 1619, "the report of a restart would be lost, were that not assumed away"],
    ["mapreduce", 1979, "a lost report of a restart, which it assumes away, stalls the job"],
  ]),
)("%s passes seed %i, in which %s", (id, seed) => {
  expect(
    playHostile(
      labs.find((lab) => lab.id === id)!,
      seed,
    ).problems,
  ).toEqual([]);
});

it.runIf(isTested("paxos"))("notices a protocol that breaks its promise", () => {
  const forgetful = editedCopy("paxos", "here.rules.B3", "false");
  expect(soak(forgetful, 2 * RUNS).join()).toContain("violates");
});
