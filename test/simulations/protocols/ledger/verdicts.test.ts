// Runs in which a second comparison, or a later forgery, could erase what the replicas had compared.
import { expect, it } from "vitest";
import { headHash } from "#simulations/protocols/ledger/protocol";
import { forgedEntries } from "#simulations/protocols/ledger/state";
import { play, verdictOn, winsChallenge } from "../../played-verdict";

const change = (step: number, id: string): string => `${step}:Change entry 2 at ${id}`;
const compare = (step: number, id: string): string => `${step}:Let ${id} compare its last hash`;
const verdict = (off: readonly string[], ...moves: readonly string[]): string =>
  verdictOn(play("ledger/your-turn", { off }, moves), "evident");

const forgedHead = headHash({ entries: forgedEntries }, { chain: true });
const twoHaveCompared = [change(0, "R1"), compare(1, "R1"), compare(6, "R2")];

it("reports an unnoticed change although a replica was forged after it had compared", () => {
  const moves = [...twoHaveCompared, change(11, "R2"), compare(12, "R3")];
  expect(verdict(["chain"], ...moves)).toBe("violated after step 17");
  expect(verdict([], ...moves)).toBe("holds");
});

it("reports an unnoticed change although a replica's second comparison never ends", () => {
  const moves = [...twoHaveCompared, compare(11, "R3"), compare(16, "R1")];
  const stalled = [...twoHaveCompared, compare(11, "R1"), "12:Drop Ask to R2", compare(15, "R3")];
  expect(verdict(["chain"], ...stalled)).toBe("violated after step 20");
  expect(verdict([], ...moves, compare(17, "R2"), compare(18, "R3"))).toBe("holds");
});

it("reports a change that only the other replicas have compared", () => {
  const moves = [compare(0, "R1"), change(5, "R1"), compare(6, "R2"), compare(11, "R3")];
  expect(verdict(["chain"], ...moves)).toBe("violated after step 16");
  expect(verdict([], ...moves)).toBe("holds");
});

const noticedAndThenForgedAway = [
  change(0, "R1"),
  compare(1, "R2"),
  change(6, "R2"),
  change(7, "R3"),
  compare(8, "R1"),
];

it("reports the last change although the replica that noticed the first has not compared again", () => {
  expect(verdict([], ...noticedAndThenForgedAway, compare(13, "R3"))).toBe("violated after step 18");
});

it("does not call a forgery unnoticed if a replica has noticed it", () => {
  expect(winsChallenge("ledger/your-turn", "unnoticed", noticedAndThenForgedAway)).toBe(false);
});

it("does not take one replica's duplicated hash for two", () => {
  const moves = [change(0, "R1"), compare(1, "R3"), "2:Deliver Ask to R1", `3:Duplicate Head ${forgedHead} to R3`];
  expect(winsChallenge("ledger/your-turn", "odd-one-out", moves)).toBe(false);
});
