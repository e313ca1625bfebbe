// Divides a long list of runs between the two pages of the Runs menu.
import { uniqueBy } from "#base/maps";
import type { MenuItem } from "../../ui/menu";

const FIRST_RUNS_MAX = 6;

interface RunPages<Run> {
  readonly first: readonly Run[];
  readonly rest: readonly Run[];
}

/**
 * The first page has the featured runs, then one of each other group, and always the current run. Crashes get no
 * sample, because the featured runs nearly always include one. A single run is not worth a second page.
 */
export function paginateRuns<Run extends Pick<MenuItem, "group" | "isCurrent">>(runs: readonly Run[]): RunPages<Run> {
  const samples = uniqueBy(runs, ({ group }) => group).filter(({ group }) => group !== "node");
  const chosen = runs.filter((run) => run.group === "featured" || samples.includes(run)).slice(0, FIRST_RUNS_MAX);
  const rest = runs.filter((run) => !chosen.includes(run) && !run.isCurrent);
  return runs.length > FIRST_RUNS_MAX && rest.length > 1
    ? { first: runs.filter((run) => !rest.includes(run)), rest }
    : { first: runs, rest: [] };
}
