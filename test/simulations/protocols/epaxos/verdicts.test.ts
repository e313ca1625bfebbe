// Runs of EPaxos whose verdicts are easy to get wrong.
import { expect, it } from "vitest";
import { winsChallenge } from "../../attempted-challenge";
import { play, verdictOn } from "../../played-verdict";

it("notices the execution of a command that has a key of its own", () => {
  const run = play("epaxos/some-interfere", { parameters: { conflicts: 0, unasked: 1 } });
  expect(verdictOn(run, "done")).toMatch(/^reached/);
});

it("does not count the recovery of a write that was committed before its replica crashed", () => {
  const after = ["0:Ask A to write x", "3:Drop Commit A1 after nothing to C", "4:crash A", "9:Ask C to write x"];
  expect(winsChallenge("epaxos/recovered", after)).toBe(false);
});
