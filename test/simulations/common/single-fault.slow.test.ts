// Every protocol must survive one crash or one lost message at any step. Each lab's entry is in ../recovery/.
import { describe, expect, it } from "vitest";
import { uniqueBy } from "#base/maps";
import { labs } from "#simulations/index";
import { recoveries } from "../recovery/index";
import { baseline, openingCrashes, singleFaults } from "./single-fault-runs";
import { testedRows } from "../selection";

/** Enough failures to show a pattern. */
const shown = 12;

const entries = labs.flatMap((lab) => {
  const recovery = recoveries[lab.id];
  return recovery ? [[lab.id, lab, recovery] as const] : [];
});

it("covers every protocol that has a network", () => {
  const uncovered = labs.filter((lab) => !lab.presenter.alone && !recoveries[lab.id]);
  expect(uncovered.map(({ id }) => id)).toEqual([]);
});

it("switches no recovery on that a student would find off", () => {
  const switchedOn = entries.flatMap(([id, , { scenarios }]) =>
    scenarios
      .flatMap((workload) => (typeof workload === "string" ? [] : Object.keys(workload.parameters ?? {})))
      .filter((setting) => /takeover|retries|retransmit|elections|repair|detection/.test(setting))
      .map((setting) => `${id}: ${setting}`),
  );
  expect(switchedOn).toEqual([]);
});

describe.each(testedRows(entries))("%s", (_, lab, recovery) => {
  const { scenarios, blocks = [] } = recovery;

  it("stays safe after any single fault, and finishes unless it is known to block", () => {
    const failures: string[] = [];
    const unused = new Set(blocks);
    for (const workload of scenarios) {
      const { run, settings } = baseline(lab, workload);
      const name = JSON.stringify(workload);
      expect(
        run.worlds.every((world) => recovery.finished(world, settings)),
        `${name} is finished from start to end`,
      ).toBe(false);
      for (const { fault, label, violated, finished, last } of singleFaults(lab, { run, settings }, recovery)) {
        const excuse = blocks.find(
          ({ when, violates }) => (violates ? violated.includes(violates) : !finished) && when(fault, last, settings),
        );
        if (excuse) unused.delete(excuse);
        if (violated.some((id) => id !== excuse?.violates))
          failures.push(`${name}: ${label}: violates ${violated.join(", ")}`);
        else if (!finished && (!excuse || excuse.violates)) failures.push(`${name}: ${label}: does not finish`);
      }
    }
    expect(failures.slice(0, shown), `${failures.length} failures`).toEqual([]);
    expect(
      [...unused].map(({ reason }) => reason),
      "exceptions that never occur",
    ).toEqual([]);
  });

  it("recovers from any crash in its opening scenario, or explains why it cannot", () => {
    const stalled = [...openingCrashes(lab, recovery)].filter(({ finished }) => !finished);
    const stalls = stalled.map(({ stall }) => stall());
    const silent = stalled.filter((_crash, at) => !stalls[at]);
    // Advice is slow to compute, so it is read once for each kind of wait.
    for (const stall of uniqueBy(stalls, (each) => each?.waiting)) expect(stall?.next.label).not.toBe("");
    expect(silent.map(({ label }) => label).slice(0, shown), `${silent.length} runs end in silence`).toEqual([]);
  });

  it.runIf(blocks.length > 0 && lab.paper !== "")("cites the paper for every case in which it blocks", () => {
    expect(blocks.map(({ reason }) => reason).filter((reason) => !reason.includes("§"))).toEqual([]);
  });
});
