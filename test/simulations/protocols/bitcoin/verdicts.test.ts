import { describe, expect, it } from "vitest";
import { verdictsOf } from "#simulator/views/verdicts";
import { atRest, meetsChallenge, play, verdictOn } from "../../played-verdict";

describe("if the lower hash decides a fork, a payment", () => {
  const judge = (...after: string[]) => verdictOn(play("bitcoin/chain", { off: ["mostWork"] }, after), "paid");

  it("is not undone by a longer branch with a higher hash", () => {
    const mine = (step: number, miner: string) => `${step}:Let ${miner} find a block`;
    const after = ["1:isolate A", mine(6, "B"), mine(6, "B"), mine(20, "A"), mine(20, "A"), mine(20, "A")];
    const run = play("bitcoin/chain", { off: ["mostWork"] }, after);
    expect(run.last.nodes).toMatchObject({ Shop: { state: { shipped: true } }, A: { state: { found: 3 } } });
    expect(verdictOn(run, "paid")).toBe("holds");
  });

  it("is undone once a miner follows a shorter branch with a lower hash", () => {
    const cuts = ["11:cut Shop Attacker", "12:cut B Attacker"];
    expect(judge(...cuts, "13:Let the attacker find a block", "14:Publish the secret branch")).toMatch(/^violated/);
  });
});

const finds = (...finders: readonly string[]) => atRest(...finders.map((finder) => `Let ${finder} find a block`));

it("raises no alarm about a longer branch to which no node would switch", () => {
  const run = play("bitcoin/chain", { off: ["longest"] }, ["1:isolate B", ...finds("A", "A", "B", "B", "B")]);
  expect(verdictOn(run, "shipped")).toMatch(/^reached/);
  expect(verdictOn(run, "paid")).toBe("holds");
});

it("does not say that a crashed miner works on a branch", () => {
  const after = ["1:isolate B", ...finds("A"), ...atRest("crash A"), ...finds("B")];
  expect(verdictOn(play("bitcoin/chain", {}, after), "fork")).toBe("not reached");
  expect(verdictOn(play("bitcoin/chain", {}, [...after, ...atRest("restart A")]), "fork")).toMatch(/^reached/);
});

it("does not award the coin to an attacker whose branch has lost, after an honest fork", () => {
  const setup = { parameters: { z: 1 } };
  const after = [
    "1:isolate B",
    ...finds("A", "B", "B", "A", "A", "A", "the attacker", "the attacker", "the attacker"),
    ...atRest("heal B Attacker", "Publish the secret branch"),
  ];
  expect(verdictOn(play("bitcoin/chain", setup, after), "paid")).toMatch(/^violated/);
  expect(meetsChallenge("bitcoin/chain", "double-spend", setup, after)).toBe(false);
});

it("excuses a reversal only if the attacker overtook z confirmations", () => {
  const paid = (run: ReturnType<typeof play>) => verdictsOf(run).find(({ property }) => property === "paid");
  expect(paid(play("bitcoin/race"))).toMatchObject({ status: "violated", caveat: expect.stringContaining("overtake") });
  expect(paid(play("bitcoin/no-work"))).toMatchObject({ status: "violated", caveat: undefined });
});
