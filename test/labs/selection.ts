// `LABS=paxos,raft` limits the tests that visit every simulation to those protocols and charts.
import { labs, studies } from "../../src/labs/index";
import { isExhaustive, oneIn } from "../sample";
import { selectedIds } from "../stages/selected-labs";

const unknown = selectedIds?.find((id) => ![...labs, ...studies].some((each) => each.id === id));
if (unknown !== undefined) throw new Error(`LABS names “${unknown}”, which is not a simulation.`);

export const isTested = (id: string): boolean => selectedIds?.includes(id) ?? true;

export const testedLabs = labs.filter(({ id }) => isTested(id));
export const testedStudies = studies.filter(({ id }) => isTested(id));

/** Whether to run the longest checks in full, as somebody who has changed a simulation and named it in LABS needs. */
export const isThorough = isExhaustive || selectedIds !== undefined;

/** Like `oneIn`, but keeps every item of a simulation that is named in LABS. */
export const sampleOf = <T>(stride: number, items: readonly T[], turn: number): readonly T[] =>
  isThorough ? items : oneIn(stride, items, turn);

/** Filters a table of cases whose first column is a simulation's id. */
export const testedRows = <Row extends readonly [string, ...unknown[]]>(rows: readonly Row[]): readonly Row[] =>
  rows.filter(([id]) => isTested(id));
