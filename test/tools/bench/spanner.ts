// `npm run bench spanner` measures the CPU time of 1,000 sequential transactions in a group that spans 15 regions,
// headless.
import { Simulator } from "#simulator/kernel/simulator";
import { setupFor } from "#simulator/lab-kit/settings";
import { spanner } from "#simulations/index";

const transactions = 1000;
const scenario = spanner.scenarios.find(({ id }) => id === "world");
if (!scenario) throw new Error("The lab of Spanner has no scenario world.");
const setup = setupFor(spanner, scenario, { parameters: { writes: transactions } });
const plan = Array.from(
  { length: transactions },
  (_, nth) =>
    ({ at: 100 + 400 * nth, action: { type: "input", node: "A1", input: { type: "write", groups: "A" } } }) as const,
);
const model = spanner.build(setup);
const timing = { ...spanner.timing(setup), plan };

function once(): string {
  const before = process.cpuUsage();
  const run = new Simulator(model, timing, 1);
  const steps = run.run(1_000_000);
  const { user, system } = process.cpuUsage(before);
  const committed = run.mutable.world().nodes["A15"]?.state.log.entries.filter(({ applied }) => applied).length ?? 0;
  return `${committed} committed at the last machine, ${steps} steps, ${((user + system) / 1e6).toFixed(2)} s of the processor`;
}

console.log(`First in its process: ${once()} (target 0.5 s)`);
console.log(`Once more:            ${once()}`);
