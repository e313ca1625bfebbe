// Which simulations a run tests, and how thoroughly. `LABS=paxos,raft` limits the tests that visit every simulation to
// those protocols and charts, and gives them all their cases instead of a sample.
import { labs, studies } from "#simulations/index";
import { oneIn } from "#test/support/sample";
import { selectedIds } from "./selected-labs";

const unknown = selectedIds?.find((id) => ![...labs, ...studies].some((each) => each.id === id));
if (unknown !== undefined) throw new Error(`LABS names “${unknown}”, which is not a simulation.`);

export const isTested = (id: string): boolean => selectedIds?.includes(id) ?? true;

export const testedLabs = labs.filter(({ id }) => isTested(id));
export const testedStudies = studies.filter(({ id }) => isTested(id));

/** Returns a fixed sample of a simulation's cases, or all of them if `LABS` names it. */
export const sampleOf = <T>(id: string, stride: number, items: readonly T[], turn: number): readonly T[] =>
  selectedIds?.includes(id) ? items : oneIn(stride, items, turn);

/** Filters a table of cases whose first column is a simulation's id. */
export const testedRows = <Row extends readonly [string, ...unknown[]]>(rows: readonly Row[]): readonly Row[] =>
  rows.filter(([id]) => isTested(id));
