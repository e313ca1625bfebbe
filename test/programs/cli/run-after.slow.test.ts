// `run --after` plays on to the outcome, and says what the panel would.
import { expect, it, vi } from "vitest";
import { parseCommandArguments } from "#programs/cli/arguments";
import { runScenarioCommand } from "#programs/cli/run";

function run(
  id: string,
  after: readonly string[],
  options: { steps?: string; json?: boolean; set?: string[] } = {},
): string {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  try {
    runScenarioCommand(parseCommandArguments(options, [id]), { after: [...after] });
    return log.mock.calls.join("\n").replaceAll(/\n +(?=[^\d ])/g, " ");
  } finally {
    log.mockRestore();
  }
}

it.each([
  ["raft", ["12:crash S1"], /S\d took over, and x=1 survived/],
  ["raft", ["34:pause S1"], /Two leaders, but only S\d can commit/],
  ["zab", ["7:crash S1", "8:restart S2"], /established leader/],
  ["kafka", ["3:crash A", "19:restart A"], /A restarts[^]* 35 /],
])("does not call %s stalled after %j", (id, after, outcome) => {
  expect(run(id, after)).toMatch(outcome);
  const { stall, atStepLimit } = JSON.parse(run(id, after, { json: true }));
  expect([stall, atStepLimit]).toEqual([undefined, false]);
});

it("accepts a timer's full name", () => {
  expect(() => run("raft", ["34:timeout S2 election timeout"], { steps: "35" })).not.toThrow();
});

it("does not mistake a step limit for a stall", () => {
  const { stall, atStepLimit, steps } = JSON.parse(run("raft", ["34:crash S1"], { steps: "36", json: true }));
  expect([stall, atStepLimit, steps]).toEqual([undefined, true, 36]);
});

it("says that a request was never answered", () => {
  expect(run("raft", ["34:isolate S1", "34:Send the command x=2 to S1"])).toContain("Unanswered: 1 write.");
});

it.each([
  ["raft", ["34:pause S2", "34:pause S3"]],
  ["multi-paxos", ["10:crash A", "10:crash B", "10:crash Γ"]],
])("suggests options that can be pasted to get %s going again", (id, after) => {
  expect(JSON.parse(run(id, after, { json: true })).stall).toBeDefined();
  const next = [...run(id, after).matchAll(/--after "([^"]+)"/g)].map(([, option]) => option!);
  expect(JSON.parse(run(id, [...after, ...next], { json: true })).stall).toBeUndefined();
});

it("lists the most similar actions first, one to a line", () => {
  expect(() => run("raft", ["34:crash S1", "40:restart S1 now"])).toThrow(/\nPossible: restart S1\n/);
});

it("partitions the network and heals it, as the panel's menus do", () => {
  const links = "S1 S3, S1 S4, S1 S5, S2 S3, S2 S4, S2 S5";
  const after = ["3:Split S1, S2 from S3, S4, S5", "9:Restore 6 links"];
  const options = { set: ["servers=5"], steps: "20" };
  expect(run("raft", after, options)).toContain("The link between S2 and S5 is cut.");
  expect(run("raft", [`3:cut ${links}`, `9:heal ${links}`], options)).toContain("The link between S2 and S5 is cut.");
});

it("takes the short forms that a model's script has", () => {
  const steps = (...after: readonly string[]): unknown =>
    JSON.parse(run("raft", after, { json: true, steps: "20" })).run;
  expect(steps("0:timeout S2 election", "1:drop S2 > S3", "2:split S1 | S2 S3", "9:heal")).toEqual(
    steps("0:timeout S2 election timeout", "1:drop S2 S3 RequestVote", "2:isolate S1", "9:reconnect S1"),
  );
});

it.each(["Silence S1", "Let S1 leave"])("refuses “%s”, and lists the stable name", (wording) => {
  expect(() => run("raft", [`34:${wording}`])).toThrow(/is not possible\.\nPossible: [^]*crash S1\n/);
});

it("accepts a choice whose name consists of digits", () => {
  const runs = ["000", "011", "111"].map((start) => run("flp", [], { set: [`start=${start}`] }));
  expect(new Set(runs).size).toBe(3);
});
