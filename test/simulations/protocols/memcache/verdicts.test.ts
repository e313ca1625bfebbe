import { expect, it } from "vitest";
import { setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { drawnBoard } from "../../drawn-board";
import { scenarioOf } from "../../scenario-run";
import { meetsChallenge, play, verdictOn } from "../../played-verdict";

const withoutCommitLog = { off: ["mcsqueal"] };

it("does not vouch for a stale cache whose only delete may be lost, and will not be sent again", () => {
  const lost = "12:Drop Delete to Cache";
  const fresh = (...after: readonly string[]) => verdictOn(play("memcache/figure-1", withoutCommitLog, after), "fresh");
  expect(fresh(lost, "13:pause Ann")).toBe("no longer checked after step 12");
  expect(fresh(lost)).toMatch(/^violated/);
});

it("finds no stale value in a cache that has crashed", () => {
  const run = play("memcache/figure-1", withoutCommitLog, ["9:crash Cache", "10:Let Ann write"]);
  expect(verdictOn(run, "fresh")).toBe("holds");
});

it("does not count a value that has been overwritten as the new one", () => {
  const after = ["0:Let Ann write", "7:Let Bob read", "11:pause Bob", "12:Let Ann write", "19:resume Bob"];
  const run = play("memcache/figure-1", { off: ["leases"] }, after);
  expect(verdictOn(run, "fresh")).toMatch(/^violated/);
  expect(verdictOn(run, "refilled")).toBe("not reached");
});

it("numbers a read by when the database answered it, however late the answer arrives", () => {
  const overrides = { off: ["leases"] };
  const after = ["0:Let Bob read", "4:pause Bob", "5:Let Ann write", "12:resume Bob"];
  const lab = findLab("memcache")!;
  const run = play("memcache/figure-1", overrides, after);
  const scenario = scenarioOf(lab, "figure-1");
  const { board } = drawnBoard({ lab, setup: setupFor(lab, scenario, overrides), run, cursor: run.length });
  expect(JSON.stringify(board.arrows)).toMatch(/reads “single”.*writes “married”.*stores “single”, late/);
});

it("counts the value of a second write as the new one", () => {
  const run = play("memcache/figure-1", {}, ["0:Let Ann write", "7:Let Ann write", "14:Let Bob read"]);
  expect(verdictOn(run, "refilled")).toMatch(/^reached/);
});

it("raises no alarm while the delete of a crashed writer is on its way", () => {
  const run = play("memcache/figure-1", withoutCommitLog, ["12:crash Ann"]);
  expect(verdictOn(run, "fresh")).toMatch(/^no longer checked/);
});

it.each([
  ["cut Bob Cache", false],
  ["crash Cache", true],
])("counts a hit in Gutter for the challenge only if the cache is down: %s", (fault, isMet) => {
  const after = [`0:${fault}`, "1:Let Bob read", "9:Let Bob read"];
  expect(meetsChallenge("memcache/figure-1", "gutter", {}, after)).toBe(isMet);
});
