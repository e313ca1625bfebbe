import { expect, it } from "vitest";
import { latestMove, outlookOf, rewind } from "#simulator/lab-kit/play/turn";
import { play, turnAfter, winsChallenge } from "../../played-verdict";

it("does not call servers frozen whose decision is on its way", () => {
  const wins = (...after: string[]) => winsChallenge("transaction-commit/normal", "freeze", after);
  expect(wins("5:crash A", "6:Let B's timeout expire", "7:Let C's timeout expire")).toBe(false);
  expect(wins("4:crash A")).toBe(true);
});

it("does not count a commit that came before the coordinator's crash as one without it", () => {
  const start = ["0:Ask A to commit", "3:Let C's timeout expire", "6:Drop Phase 2b ballot 0 to A"];
  const wins = (crash: string) =>
    winsChallenge("transaction-commit/normal", "survive", [...start, crash], { parameters: { protocol: "paxos" } });
  expect(wins("40:crash A")).toBe(false);
  expect(wins("7:crash A")).toBe(true);
});

it("does not make a majority out of a duplicated report, except in a run that was saved that way", () => {
  const proposes = (perSender: boolean) => {
    const parameters = { servers: 5, faults: 2, perSender };
    const after = ["8:Duplicate Phase 1b C yes to B", "9:isolate D", "10:isolate E"];
    return play("transaction-commit/paxos-commit", { parameters }, after, 40)
      .worlds.flatMap(({ packets }) => packets)
      .some(({ message }) => expect.objectContaining({ type: "StoreVotes", ballot: 1 }).asymmetricMatch(message));
  };
  expect([true, false].map(proposes)).toEqual([false, true]);
});

it("does not say that a lost vote is on its way", () => {
  const asked = turnAfter("transaction-commit/normal", ["0:Ask A to commit", "3:Drop “yes” to A"]);
  const { detail } = outlookOf(rewind(asked, latestMove(asked)!.cursor));
  expect(detail).toContain("stand at 3 of 3");
  expect(detail).not.toContain("on their way");
});
