// Which simulations a run tests, and how thoroughly. `LABS=paxos,raft` limits the tests that visit every simulation to
// those protocols and charts. `test/tools/stages/choose-sample.ts` sets `CHANGED` and `ROTATION`.
import { labs, studies } from "#simulations/index";
import { isExhaustive, oneIn } from "#test/support/sample";
import { selectedIds } from "#test/tools/stages/selected-labs";

const unknown = selectedIds?.find((id) => ![...labs, ...studies].some((each) => each.id === id));
if (unknown !== undefined) throw new Error(`LABS names “${unknown}”, which is not a simulation.`);

const changed = process.env["CHANGED"]?.split(",") ?? [];
export const rotation = Number(process.env["ROTATION"] ?? 0);

export const isTested = (id: string): boolean => selectedIds?.includes(id) ?? true;

export const testedLabs = labs.filter(({ id }) => isTested(id));
export const testedStudies = studies.filter(({ id }) => isTested(id));

export const isChanged = (id: string): boolean => changed.includes(id);

/** Whether to run all of a simulation's sweeps, because it has changed recently or is named in LABS. */
export const isThorough = (id: string): boolean => isExhaustive || (selectedIds?.includes(id) ?? isChanged(id));

/**
 * Returns the items of a simulation's sweep that this run visits: all of them if it is thorough, and otherwise one in
 * every `stride`. That many consecutive rotations visit them all.
 */
export const sampleOf = <T>(id: string, stride: number, items: readonly T[], turn: number): readonly T[] =>
  isThorough(id) ? items : oneIn(stride, items, turn + rotation);

/** Whether this run includes a sweep of a whole protocol, which takes its turn once in every `stride` rotations. */
export const isSwept = (id: string, stride: number, turn: number): boolean =>
  sampleOf(id, stride, labs, turn).some((lab) => lab.id === id) || isThorough(id);

/** Filters a table of cases whose first column is a simulation's id. */
export const testedRows = <Row extends readonly [string, ...unknown[]]>(rows: readonly Row[]): readonly Row[] =>
  rows.filter(([id]) => isTested(id));
