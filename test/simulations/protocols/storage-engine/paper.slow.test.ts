// Every design, with any number of crashes at any point.
import { describe, expect, it } from "vitest";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { exploreAll } from "#simulator/checker/search/explore";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { stripOf } from "#simulator/lab-kit/handles/outcomes";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { findLab } from "#simulations/index";
import type { State } from "#simulations/protocols/storage-engine/state";

const lab = findLab("storage-engine")!;

function search(design: string, off: readonly string[]) {
  const setup = modelCheckingSetup(lab);
  return exploreAll(packNetwork(lab.build({ ...setup, off, parameters: { ...setup.parameters, design } })));
}

describe.each(["log", "checkpoint", "lsm", "amplification", "b-tree", "pool", "tablet"])(
  "the design “%s”",
  (design) => {
    it("loses no acknowledged write", () => {
      expect(search(design, [])).toMatchObject({ complete: true, violations: [] });
    });

    it("loses one if it replies before flushing the log", () => {
      expect(search(design, ["flush"]).violations.map(({ property }) => property)).toEqual(["durable"]);
    });
  },
);

describe("a tablet", () => {
  const outcomes = (scenario: string, handle: Parameters<typeof openHandles>[2][number], flipped?: string) =>
    stripOf(openHandles(lab, { lab: lab.id, scenario }, [handle]), [0], 0, flipped).map(
      ({ name, tone }) => `${name}: ${tone}`,
    );

  it("forgets a deleted page only in a major compaction, and brings it back if a lesser one drops the tombstone", () => {
    const merged = { moves: "merged", range: [0, 2] } as const;
    expect(outcomes("tablet-major", merged)).toEqual(["only hidden: plain", "only hidden: plain", "gone: good"]);
    expect(outcomes("tablet-major", merged, "tombstones")).toEqual([
      "page is back: bad",
      "page is back: bad",
      "gone: good",
    ]);
  });

  it.each([
    ["tablet", [["deleted"], ["6:00"]]],
    ["tablet-major", [[]]],
  ])("ends “%s” with these versions of the deleted page in its files: %j", (scenario, expected) => {
    const { files } = replayRun(lab, { lab: lab.id, scenario }).recording.last.nodes["Engine"]!.state as State;
    const versions = files.map(({ entries }) =>
      entries.flatMap(({ key, value }) => (key === "com.bee.www" ? value : [])),
    );
    expect(versions).toEqual(expected);
  });

  it("loses an unlogged write in a crash, which breaks a promise only if it has replied", () => {
    const crash = { moves: { type: "request", node: "Engine", nth: 23 }, range: [19, 22] } as const;
    const around = (loss: string) => ["all saved: good", loss, "all saved: good", loss];
    expect(outcomes("tablet-crash", crash)).toEqual(around("unanswered: plain"));
    expect(outcomes("tablet-crash", crash, "flush")).toEqual(around("promised, lost: bad"));
  });
});
