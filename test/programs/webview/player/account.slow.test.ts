// The account leaves out what the reader does not need.
import { expect, it } from "vitest";
import { accountOf } from "#simulator/lab-kit/play/account";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { findLab } from "#simulations/index";

function demonstrated(id: string, goal: string): readonly string[] {
  const turn = demonstrate(startDemonstration(findLab(id)!, goal));
  return accountOf(turn, turn.lab.presenter).map(({ text }) => text);
}

it("does not repeat a move in other words", () => {
  expect(demonstrated("f4", "alone").filter((line) => !line.startsWith("Fail the disk"))).toEqual([]);
});

it("omits minor messages, but not the step that they lead to", () => {
  const lines = demonstrated("f4", "everywhere");
  expect(lines.filter((line) => line.includes("to Decoder A"))).toEqual([]);
  expect(lines.filter((line) => line.includes("works out the missing ones"))).toHaveLength(1);
});

it("tells the losses of one broadcast in one line", () => {
  const losses = demonstrated("raft", "twoLeaders").filter((line) => line.includes("“heartbeat”"));
  expect(losses).toEqual(["The “heartbeat” messages from S1 to S2 and S3 are lost."]);
});

it("does not mark a lost message as harm", () => {
  const turn = demonstrate(startDemonstration(findLab("raft")!, "twoLeaders"));
  expect(accountOf(turn, turn.lab.presenter).filter(({ text }) => text.endsWith("are lost."))).toMatchObject([
    { kind: "effect" },
  ]);
});

it("quotes a message's label once", () => {
  expect(demonstrated("locks", "late-write")).toContain("Hold “Monday” to File server");
});

it("lists a race only once, whatever its cast", () => {
  expect(listedChallenges(findLab("paxos")!).filter(({ title }) => title.startsWith("Race"))).toHaveLength(1);
});
