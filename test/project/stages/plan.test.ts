// The order in which stages start and end.
import { setImmediate as nextTask } from "node:timers/promises";
import { expect, it } from "vitest";
import { runPlan } from "#test/tools/stages/plan";
import type { Stage } from "#test/tools/stages/stage";

const stage = (name: string, ...needs: readonly string[]): Stage => ({ name, command: ["true"], needs });

it("runs lanes side by side, and holds a stage back for what it needs from another lane", async () => {
  const events: string[] = [];
  const lanes = [
    [stage("a"), stage("b", "absent", "e")],
    [stage("c"), stage("d"), stage("e")],
  ];
  await runPlan(lanes, async ({ name }) => {
    events.push(`${name}(`);
    await nextTask();
    events.push(`)${name}`);
  });
  expect(events.join(" ")).toBe("a( c( )a )c d( )d e( )e b( )b");
});
