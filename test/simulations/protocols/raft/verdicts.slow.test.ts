import { describe, expect, it } from "vitest";
import { outlookOf } from "#simulator/lab-kit/play/turn";
import { atRest, meetsChallenge, play, turnAfter, verdictOn } from "../../played-verdict";

const byHand = { servers: 3, manual: true, heartbeats: "none" };
const stand = (step: number, server: string): string => `${step}:Let ${server} stand for election`;

it("counts a term that one server wins again after losing its disk, and the entries that it had in that term", () => {
  const moves = [stand(0, "S1"), "5:Send the command x=1 to S1", "6:crash S1", "7:restart S1"];
  const setup = { off: ["disk"], parameters: byHand };
  const crashed = play("raft/first-election", setup, moves);
  const elected = play("raft/first-election", setup, [
    ...moves,
    "8:Drop AppendEntries x=1 at index 1 to S2",
    stand(9, "S1"),
  ]);
  for (const property of ["electionSafety", "leaderAppendOnly"]) {
    expect(verdictOn(crashed, property)).toBe("holds");
    expect(verdictOn(elected, property)).toMatch(/^violated/);
  }
});

it.each([
  ["the same server", "S1"],
  ["another server", "S2"],
])("counts a retry that %s executes after the first execution was lost", (_, second) => {
  const setup = { off: ["disk"], parameters: { ...byHand, clientCommands: 1 } };
  const command = [stand(0, "S1"), "5:Let Client issue the command x=50", "11:Drop ClientReply x=50 done to Client"];
  const crashes = ["S1", "S2", "S3"].flatMap((id, at) => [
    `${12 + 2 * at}:crash ${id}`,
    `${13 + 2 * at}:restart ${id}`,
  ]);
  const run = play("raft/first-election", setup, [...command, ...crashes, stand(18, second)], 60);
  expect(verdictOn(run, "atMostOnce")).toMatch(/^violated/);
});

it.each([
  ["1 1 2 / 1 1 / 1", "no longer checked after step 4"],
  ["1 1 / 1 1 / 1", "violated after step 4"],
  ["1 1 / 1 1 / 1 2", "holds"],
])("judges a leader that lacks an entry on a majority of the typed logs %s", (logs, verdict) => {
  const run = play("raft/first-election", { off: ["upToDate"], parameters: { ...byHand, logs } }, [stand(0, "S3")]);
  expect(verdictOn(run, "leaderCompleteness")).toBe(verdict);
});

it("does not take a no-op for a committed command", () => {
  expect(verdictOn(play("raft/executed-twice"), "committed")).toBe("reached after step 13");
});

it("does not vouch for a read that misses a command in the initial logs", () => {
  const judge = (...off: string[]) => {
    const setup = { off, parameters: { ...byHand, logs: "1 / 1 / 1" } };
    return verdictOn(play("raft/first-election", setup, [stand(0, "S1"), ...atRest("Read from S1")]), "linearizable");
  };
  expect(judge("ownEntry")).toMatch(/^no longer checked/);
  expect(judge("stillLeads")).toBe("holds");
});

it("does not vouch for a command that a later leader executed, and whose look-alike copy is executed too", () => {
  const setup = { off: ["disk"], parameters: { ...byHand, noop: true, clientCommands: 1 } };
  const run = play("raft/first-election", setup, [
    stand(0, "S1"),
    "9:Let Client issue the command x=50",
    "11:pause C",
    "14:crash S1",
    ...atRest("Let S2 stand for election", "crash S2", "crash S3", "restart S1", "restart S2", "restart S3"),
    ...atRest("Let S2 stand for election", "resume C"),
  ]);
  expect(verdictOn(run, "atMostOnce")).toMatch(/^no longer checked/);
});

it.each([
  ["Read from S1", false],
  ["Send the command x=1 to S1", true],
])("counts only a command for the challenge, if a leader lacks the entry of “%s”", (move, isMet) => {
  const setup = { off: ["upToDate"], parameters: byHand };
  const after = [stand(0, "S1"), ...atRest("isolate S3", move, "reconnect S3", "Let S3 stand for election")];
  expect(verdictOn(play("raft/first-election", setup, after), "leaderCompleteness")).toMatch(/^violated/);
  expect(meetsChallenge("raft/first-election", "lost", setup, after)).toBe(isMet);
});

it.each([
  ["in the initial logs", { logs: "1 / 1 / 1" }, [stand(0, "S1")], "x=3"],
  [
    "whose leader crashed",
    {},
    [
      stand(0, "S3"),
      "9:Send the command x=1 to S3",
      "10:crash S3",
      ...atRest("Let S1 stand for election", "restart S3"),
    ],
    "x=3",
  ],
  [
    "of the retrying client",
    { clientCommands: 1 },
    [stand(0, "S1"), "9:Let Client issue the command x=50", "10:pause C"],
    "x=2",
  ],
])("finds a read of an overwritten command %s, although its write has no reply", (_, settings, start, command) => {
  const setup = { off: ["stillLeads"], parameters: { ...byHand, noop: true, ...settings } };
  const depose = [...start, ...atRest("isolate S1", "Let S2 stand for election")];
  const judge = (...moves: string[]) =>
    verdictOn(play("raft/first-election", setup, [...depose, ...atRest(...moves)]), "linearizable");
  const write = `Send the command ${command} to S2`;
  expect(judge("Read from S1", write)).toBe("holds");
  expect(judge(write, "Read from S1")).toMatch(/^violated/);
});

describe("with the retrying client and a deposed leader", () => {
  const judge = (after: readonly string[], ...off: string[]) => {
    const setup = { off: ["stillLeads", ...off], parameters: { ...byHand, noop: true, clientCommands: 1 } };
    return verdictOn(play("raft/first-election", setup, after), "linearizable");
  };
  const depose = atRest("isolate S1", "Let S2 stand for election");
  const withoutReply = [stand(0, "S1"), "9:Let Client issue the command x=50", "10:pause C", ...depose];

  it("finds a read of a command that was overwritten by one issued earlier", () => {
    const start = ["0:Let Client issue the command x=50", "1:pause C", stand(3, "S3")];
    const write = [
      "12:Send the command x=1 to S3",
      "13:crash S3",
      ...atRest("Let S1 stand for election", "restart S3"),
    ];
    const then = (...moves: string[]) => judge([...start, ...write, ...depose, ...atRest(...moves)]);
    expect(then("Read from S1", "resume C")).toBe("holds");
    expect(then("resume C", "Read from S1")).toMatch(/^violated/);
  });

  it("finds a read of a command whose successor has been read, although neither has a reply", () => {
    const write = atRest("block S3 S2", "Send the command x=2 to S2", "reconnect S2", "isolate S1");
    const then = (...moves: string[]) => judge([...withoutReply, ...write, ...atRest(...moves)]);
    expect(then("Let S3 stand for election", "Read from S1", "Read from S3")).toBe("holds");
    expect(then("Let S3 stand for election", "Read from S3", "Read from S1")).toMatch(/^violated/);
  });

  it("does not vouch for a read if a retry may be executed again", () => {
    const after = [...withoutReply, ...atRest("Send the command x=2 to S2", "Read from S1")];
    expect(judge(after, "serial")).toMatch(/^no longer checked/);
  });
});

it("forgets the commit index in a crash, and applies the log again (Figure 2)", () => {
  const [crashed, restarted] = [atRest("crash S2"), atRest("crash S2", "restart S2")].map(
    (moves) => play("raft/one-command", {}, moves).last.nodes["S2"]?.state,
  );
  expect(crashed).toMatchObject({ log: { length: 1 }, executed: [] });
  expect(restarted).toMatchObject({ executed: { length: 1 } });
});

it("says that a leader's remaining follower blocks every election, unless CheckQuorum is on", () => {
  const moves = ["40:isolate S5", "44:cut S1 S3", "45:cut S1 S4", "46:Send the command x=1 to S1"];
  const [stuck, rescued] = [false, true].map((checkQuorum) =>
    outlookOf(
      turnAfter("raft/one-command", moves, { parameters: { servers: 5, sticky: true, preVote: true, checkQuorum } }),
    ),
  );
  expect(stuck).toMatchObject({
    headline: "S1 can send, but cannot hear from a majority.",
    isUnfinished: true,
    section: "§6",
  });
  expect(rescued?.headline).not.toBe(stuck?.headline);
});
