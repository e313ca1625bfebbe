// Checks the measures of EPaxos, and that its list of commands matches their execution order (§4.3.2).
import { describe, expect, it } from "vitest";
import { epaxos } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { setupFor } from "#simulator/lab-kit/settings";
import type { ExhibitOf } from "#simulator/views/exhibits/exhibit";
import { scenarioOf, scenarioRun } from "../../scenario-run";

const lab = epaxos as Lab;

/** The key, name and progress of each command in the table. */
function commandsOf(id: string, off: readonly string[] = []): readonly string[] {
  const scenario = scenarioOf(lab, id);
  const run = scenarioRun(lab, scenario, { off });
  const [table] = lab.exhibits?.(run.last, setupFor(lab, scenario, { off })) ?? [];
  return (table as ExhibitOf<"table">).rows.map((row) =>
    [row[0], row[1], row.at(-1)].map((cell) => (typeof cell === "object" ? cell.text : cell)).join(" "),
  );
}

describe("an automatic command", () => {
  const at = (id: string, parameters: Readonly<Record<string, number>>): number => {
    const run = scenarioRun(lab, scenarioOf(lab, "some-interfere"), { parameters: { unasked: 2, ...parameters } });
    return evaluateMeasure(
      lab.measures.find((one) => one.id === id)!,
      run,
      setupFor(lab, scenarioOf(lab, "some-interfere")),
    )!;
  };

  it("is committed after one round trip unless it interferes, and with three replicas even then (§7)", () => {
    expect([at("fast", { conflicts: 0 }), at("fast", { conflicts: 100, replicas: 3 })]).toEqual([100, 100]);
    expect(at("fast", { conflicts: 100 })).toBeLessThan(50);
  });

  it("is executed as soon as it commits, unless it has dependencies", () => {
    expect(at("executed", { conflicts: 0 })).toBe(at("latency", { conflicts: 0 }));
    expect(at("executed", { conflicts: 100 })).toBeGreaterThan(1.2 * at("latency", { conflicts: 100 }));
  });
});

describe("the commands of EPaxos", () => {
  it("are listed by key, in execution order", () => {
    expect(commandsOf("busy")).toEqual([
      "x A1 1st everywhere",
      "x B1 2nd everywhere",
      "x C1 3rd everywhere",
      "x D2 4th everywhere",
      "y D1 1st everywhere",
      "y E1 2nd everywhere",
    ]);
  });

  it("show where replicas execute them in different orders", () => {
    expect(commandsOf("same-thing", ["order"])).toEqual(["x A1 1st at A; 2nd at B, C", "x B1 1st at B, C; 2nd at A"]);
  });
});
