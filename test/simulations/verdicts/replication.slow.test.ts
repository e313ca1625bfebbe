// Runs of the clock and replication protocols in which a lying handler, a stuck message or a coincidence could hide a
// violation.
import { describe, expect, it } from "vitest";
import { parseInjection } from "#programs/cli/injection";
import { playScenario } from "#programs/cli/played-run";
import type { Lab } from "#simulator/lab-kit/lab";
import type { SetupOverrides } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { editedCopy } from "../edited-copy";
import { play, verdictOn } from "../played-verdict";
import { scenarioOf } from "../scenario-run";

/** Plays a scenario with these values of `--after`, and returns one property's verdict. */
const verdict = (lab: Lab, scenario: string, property: string, overrides: SetupOverrides = {}, ...after: string[]) =>
  verdictOn(play([lab, scenario], overrides, after), property);
const builtIn = (id: string): Lab => findLab(id)!;

describe("a property does not trust", () => {
  it.each([
    [
      "a receipt that ticks no clock",
      "clocks/space-time/clock-condition",
      "tick(context, before, message);",
      "before;",
    ],
    [
      "a message that understates its timestamp",
      "clocks/against-the-wall/clock-condition",
      ": { type, clock, vector };",
      ": { type, clock: 0, vector };",
    ],
    [
      "a clock that is set back without a record",
      "physical-clocks/set-back/order",
      "stampEvent({ ...process, ahead: to - here.now }, here)",
      "({ ...process, ahead: to - here.now })",
    ],
    [
      "a call that is answered without a record",
      "physical-clocks/telephone/no-anomaly",
      "const after = stampEvent(process, here);",
      "const after = process;",
    ],
    [
      "a session that ends early without a record",
      "anti-entropy/two-meet/shared",
      "if (wanted.length > 0 && here.rules.push) {",
      "if (wanted.length > 0) return finishSession(merged, 0, here);\nif (wanted.length > 0) {",
    ],
  ])("%s", (_, name, before, after) => {
    const [id = "", scenario = "", property = ""] = name.split("/");
    expect(verdict(editedCopy(id, before, after), scenario, property)).toMatch(/^violated/);
  });

  it("a session that claims to have a timeout", () => {
    const copy = editedCopy("anti-entropy", 'here.setTimer("give up", connectionTimeout);', "");
    expect(verdict(copy, "two-meet", "patient", {}, "7:cut Canada Tokyo")).toMatch(/^violated/);
    expect(verdict(builtIn("anti-entropy"), "two-meet", "patient", {}, "7:cut Canada Tokyo")).toBe("holds");
  });

  it("a call that understates when it was made", () => {
    const copy = editedCopy("physical-clocks", '{ type: "call", stamp }', '{ type: "call", stamp: -1 }');
    expect(verdict(copy, "telephone", "no-anomaly")).toMatch(/^no longer checked/);
  });
});

it("does not say that nobody waits while a message waits for a crashed node", () => {
  expect(verdict(builtIn("clocks"), "one-silent", "progress")).toMatch(/^no longer checked after/);
  // Without its rule, the run goes on to the failure that the pane shows.
  expect(verdict(builtIn("anti-entropy"), "no-answer", "patient", { off: ["dial"] })).toMatch(/^violated/);
  expect(verdict(builtIn("anti-entropy"), "no-answer", "patient")).toBe("holds");
});

it("does not say that nobody waits while a message waits on a cut link", () => {
  const after = ["3:cut P0 P2", "4:cut P1 P2", "5:Let P1 request the resource"];
  expect(verdict(builtIn("clocks"), "one-silent", "progress", {}, ...after)).toMatch(/^no longer checked after/);
});

describe("a session guarantee is not said to hold if only another order of the writes explains", () => {
  const settings = { parameters: { nodes: 6, pace: 0, retries: false } };
  const judge = (property: string, ...after: string[]) =>
    verdict(
      builtIn("consistency"),
      "back-in-time",
      property,
      settings,
      "0:Let Ann write “no tax on olives”",
      "7:cut R1 R3",
      ...after,
    );
  const write = "Let Ben write “5% tax on olives”";

  it("a read of an earlier version than one's own", () => {
    expect(judge("read-your-writes", `8:${write}`, "20:Let Ben read from R3")).toBe("no longer checked after step 16");
  });

  it("a read of an earlier version than the last", () => {
    const after = ["8:Let Ben read from R1", `11:${write}`, "16:Let Cleo read from R1", "19:Let Cleo read from R3"];
    expect(judge("monotonic-reads", ...after)).toBe("no longer checked after step 22");
  });
});

it("finds an update that was applied twice, after a new head has built on it", () => {
  const moves = ["2:Duplicate Update 1 to B", "4:crash A", "11:Send the update “paid (B)” to B", "18:Query C"];
  expect(verdict(builtIn("chain-replication"), "one-update", "oneCopy", {}, ...moves)).toMatch(/^violated/);
});

it("does not say that Dynamo has converged while two carts share a vector clock", () => {
  const lab = builtIn("dynamo");
  const moves = ["0:Add book at A", "5:cut A B", "6:Add lamp at A", "12:crash A", "12:restart A", "12:heal A B"];
  moves.push("13:cut A C", "14:Read the cart from A", "20:Remove book at A");
  const overrides = { off: ["persistCarts"], parameters: { writes: 3, clients: 1 } };
  const injections = moves.map(parseInjection);
  const { run } = playScenario(lab, scenarioOf(lab, "two-writes"), overrides, { injections, steps: undefined });
  expect(run.model.progress!.goals[0]!.holds(run.last)).toBe(false);
});

it("finds a lost increment that a lost decrement cancels", () => {
  const overrides = { off: ["own"], parameters: { nodes: 2, retransmit: false } };
  const after = [
    "0:Increment the counter at Ann",
    "1:Increment the counter at Ben",
    "2:Drop State all: +1 to Ben",
    "3:Drop State all: +1 to Ann",
    "4:Decrement the counter at Ann",
    "5:Decrement the counter at Ben",
  ];
  expect(verdict(builtIn("crdts"), "last-euro", "counted", overrides, ...after)).toBe("violated after step 7");
});

it("does not count a difference that the ledger's forger has since removed", () => {
  const change = (id: string) => `Change entry 2 at ${id}`;
  const compare = (id: string) => `Let ${id} compare its last hash`;
  const after = [
    `0:${change("R1")}`,
    `1:${compare("R1")}`,
    `6:${change("R2")}`,
    `7:${change("R3")}`,
    `8:${compare("R2")}`,
  ];
  expect(verdict(builtIn("ledger"), "your-turn", "evident", {}, ...after)).toBe("holds");
  expect(verdict(builtIn("ledger"), "your-turn", "evident", {}, ...after, `13:${compare("R3")}`)).toMatch(/^violated/);
});

describe("Raft reports", () => {
  const stand = (step: number, node: string) => `${step}:Let ${node} stand for election`;
  const judge = (property: string, rule: string, settings: SetupOverrides["parameters"], ...after: string[]) => {
    const parameters = { servers: 3, manual: true, heartbeats: "none", ...settings };
    return verdict(builtIn("raft"), "first-election", property, { off: [rule], parameters }, ...after);
  };

  it.each([
    ["1 1 / 1 1", "violated after step 4"],
    ["1 2 / 1 2 / 1", "violated after step 4"],
    ["1 1 / 1 1 / 2", "holds"],
    ["1 1 / 1 / 1", "holds"],
  ])("a leader without a typed entry only if a majority stored it in the latest term: %s", (logs, expected) => {
    expect(judge("leaderCompleteness", "upToDate", { logs }, stand(0, "S3"))).toBe(expected);
  });

  it("a leader that has an entry on a majority, but not the one before it", () => {
    const after = [stand(0, "S1"), "5:cut S1 S2", "5:Send the command x=4 to S1", "8:crash S1", stand(9, "S3")];
    expect(judge("leaderCompleteness", "match", { logs: "figure 8" }, ...after)).toBe("violated after step 14");
  });

  it("two configuration entries that differ only in their members", () => {
    const after = [stand(0, "S1"), stand(1, "S2"), "10:Remove S1 from the cluster", "11:Remove S2 from the cluster"];
    expect(judge("logMatching", "oneVote", { removal: true }, ...after)).toBe("violated after step 12");
  });
});

it("counts a payment as undone once both miners have left it for a branch of equal length", () => {
  const after = ["13:cut Shop Attacker", "14:Publish the secret branch"];
  expect(verdict(builtIn("bitcoin"), "race", "paid", { off: ["firstSeen"] }, ...after)).toBe("violated after step 17");
});

it("tells apart two values to which a replica has given the same version", () => {
  const after = [
    "0:Write to Seoul",
    "1:Write to Tokyo",
    "2:Start a session between Seoul and Canada",
    "6:pause Seoul",
    "7:Write to Canada",
    "8:Start a session between Tokyo and Canada",
    "13:resume Seoul",
    "17:Write to Canada",
    "18:Start a session between Canada and Tokyo",
  ];
  const overrides = { off: ["comparePush"], parameters: { nodes: 3 } };
  expect(verdict(builtIn("anti-entropy"), "who-wins", "shared", overrides, ...after)).toBe("violated after step 23");
});

it("does not vouch for a recorded state that may have ended before the snapshot began", () => {
  const after = [
    "0:Send M′ from Q to P",
    "1:Start a snapshot at P",
    "3:Send M from P to Q",
    "5:Send P's marker to Q",
    "7:Send Q's marker to P",
  ];
  expect(verdict(builtIn("snapshots"), "never-was", "consistent", { off: ["first", "underWay"] }, ...after)).toBe(
    "no longer checked after step 9",
  );
});

describe("a history of reads and writes does not show", () => {
  const annWrites = ["0:isolate R3", "2:Let Ann write “no tax on olives”"];

  it("what one client has told another", () => {
    const overrides = { off: ["carryNumber"], parameters: { reads: "session" } };
    const causal = (...after: string[]) =>
      verdict(builtIn("consistency"), "your-turn", "causal", overrides, ...annWrites, ...after, "18:reconnect R3");
    const tell = "Let Ann tell Ben the latest version number";
    const read = "Let Ben read from R3";
    expect(causal(`8:${tell}`, `12:${read}`)).toBe("no longer checked after step 15");
    // The news reaches Ben only after his read has begun.
    expect(causal(`8:${read}`, "9:pause R3", `10:${tell}`, "13:resume R3")).toBe("holds");
  });

  it("a write that the store orders before one that its client has read", () => {
    const overrides = { off: ["oneLeader", "majority"], parameters: { reads: "leader" } };
    const after = [
      ...annWrites,
      "8:Let Ann write “5% tax on olives”",
      "15:Let Ben read",
      "20:Let Ben write “10% tax on olives”",
      "23:reconnect R3",
    ];
    expect(verdict(builtIn("consistency"), "your-turn", "writes-follow-reads", overrides, ...after)).toBe(
      "no longer checked after step 22",
    );
  });
});
