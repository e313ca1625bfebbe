// Runs stages in lanes.
import type { Stage } from "./stage";

/** The lanes run in parallel, and the stages of a lane run in order. */
export type Plan = readonly (readonly Stage[])[];

/** A stage also waits for those that it needs in the other lanes. */
export async function runPlan(lanes: Plan, run: (stage: Stage) => Promise<void>): Promise<void> {
  const endings = new Map<string, Promise<void>>();
  for (const lane of lanes) {
    // Even a lane's first stage starts only after this loop has listed every stage.
    let previous = Promise.resolve();
    for (const stage of lane) {
      previous = previous.then(async () => {
        for (const name of stage.needs ?? []) await endings.get(name);
        await run(stage);
      });
      endings.set(stage.name, previous);
    }
  }
  await Promise.all(endings.values());
}
