// Model checking in the page runs in a worker, reports progress, can be cancelled, and ends with a verdict or a
// shortest counterexample.
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import { eventually, expectCursor, transport, breakRule, chooseScenario, tool } from "#test/e2e/panels";
import { WAIT_MS } from "#test/editor/timeouts";
import { openLab, shot } from "../lab-page";

interface Counted {
  started: number;
  ended: number;
}
type Counting = Window & { Worker: typeof Worker; counted: Counted };

/** Starts counting the workers that the page creates and terminates. */
const countWorkers = (lab: Frame): Promise<void> =>
  lab.evaluate(() => {
    const counted: Counted = { started: 0, ended: 0 };
    const page = window as unknown as Counting;
    page.counted = counted;
    page.Worker = class extends page.Worker {
      constructor(address: string | URL) {
        super(address);
        counted.started++;
      }
      override terminate(): void {
        super.terminate();
        counted.ended++;
      }
    };
  });

test("Watch it fail and Search for a violation search in a worker, show live counts and can be cancelled", async () => {
  const lab = await openLab("lab=paxos&scenario=two-presidents&moment=second-ballot");
  await countWorkers(lab);
  const workers = (): Promise<Counted> => lab.evaluate(() => (window as unknown as Counting).counted);

  const properties = await tool(lab, "Check every run");
  // The small configuration is checked first and completes. The run's own, with five priests and sixty ballots, does
  // not.
  await properties.getByRole("button", { name: "Search for a violation" }).click();
  await properties
    .getByText(/^No violation in the smallest configuration: all 36,793 states.* Beyond it, no violation in/)
    .waitFor({ timeout: 4 * WAIT_MS });
  await properties.getByText(/^no faults/).waitFor();
  await properties.getByRole("button", { name: "Also check the settings of this run" }).click();
  const status = properties.locator(".search-progress > span");
  await eventually(() => status.textContent(), "a count").toMatch(
    /^\d[\d,]* states, up to \d+ steps(, and [\d,]+ random runs?)?$/,
  );
  const counted = await status.textContent();
  await eventually(() => status.textContent(), "a later count").toSatisfy(
    (text: string) => text !== counted && /^\d[\d,]* states/.test(text),
  );
  expect(await workers()).toEqual({ started: 2, ended: 1 });
  // The page stays responsive: the run can be stepped while the search continues.
  await lab.locator(".player").press("Home");
  await expectCursor(lab, 0);
  await transport(lab, "Step").click();
  await expectCursor(lab, 1);
  await shot(lab, "searching");
  await properties.getByRole("button", { name: "Cancel" }).click();
  await properties.getByRole("button", { name: "Search for a violation" }).waitFor();
  expect(await workers()).toEqual({ started: 2, ended: 2 });

  // Changing the settings makes the result obsolete, so the search is cancelled.
  await properties.getByRole("button", { name: "Also check the settings of this run" }).click();
  await status.filter({ hasText: "states" }).waitFor();
  await chooseScenario(lab, "One leader, one ballot");
  await properties.getByRole("button", { name: "Search for a violation" }).waitFor();
  expect(await workers()).toEqual({ started: 3, ended: 3 });

  await breakRule(lab, "B3");
  await lab.getByText(/^Without .+, the shortest run that fails has 8 steps/).waitFor();
  expect(await workers()).toEqual({ started: 4, ended: 4 });
  await expectCursor(lab, 8);
});

test("Check liveness finds the run in which two-phase commit waits for ever, and shows it", async () => {
  const lab = await openLab("lab=transaction-commit");
  const properties = await tool(lab, "Check every run");
  await properties.getByRole("button", { name: "Check liveness" }).click();
  await properties.getByText(/^Not always reached: Every server that is up commits or aborts\./).waitFor();
  await properties.getByText(/^Runs are fair: sooner or later/).waitFor();
  await shot(lab, "progress");
  await properties
    .getByRole("button", { name: /^Show a run that never gets there \(6 steps, then 2 that repeat\)/ })
    .click();
  await lab.getByText(/^From step 7 on, the run repeats for ever/).waitFor();
  await expectCursor(lab, 8);
});
