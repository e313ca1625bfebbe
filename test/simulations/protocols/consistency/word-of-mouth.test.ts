// Runs of the replicated store whose history of reads and writes leaves out the evidence of a violation.
import { describe, expect, it } from "vitest";
import { verdictsOf } from "#simulator/views/verdicts";
import { play } from "../../played-verdict";

function verdict(property: string, off: readonly string[], after: readonly string[]) {
  const overrides = { off, parameters: { reads: "session", nodes: 6, retries: false, operations: 9 } };
  const run = play("consistency/your-turn", overrides, after, 30);
  return verdictsOf(run).find((each) => each.property === property);
}

describe("causality that passes from one client to another by word of mouth", () => {
  const benActsOnNews = [
    "0:Let Ann write no tax on olives",
    "7:cut R1 R3",
    "8:Let Ann tell Ben the latest version number",
    "10:Let Ben write 5% tax on olives",
    "15:Let Cleo read from R1",
  ];

  it("holds while every version is seen in order", () => {
    expect(verdict("causal", ["carryNumber"], benActsOnNews)).toMatchObject({ status: "holds" });
  });

  it("is not vouched for once a third client reads the effect and then its cause", () => {
    const after = [...benActsOnNews, "18:Let Cleo read from R3"];
    expect(verdict("causal", ["carryNumber"], after)).toMatchObject({ status: "unchecked", step: 21 });
  });

  it("is not vouched for once the store orders a write before the news that led to it", () => {
    const after = [
      "0:cut R2 R3",
      "1:Let Ann write no tax on olives",
      "6:Let Ann write 5% tax on olives",
      "11:Let Ann tell Ben the latest version number",
      "13:Let Ben write 10% tax on olives",
      "18:Let Cleo read from R3",
      "21:Let Cleo read from R2",
    ];
    expect(verdict("causal", ["oneLeader"], after)).toMatchObject({ status: "unchecked", step: 15 });
  });
});
