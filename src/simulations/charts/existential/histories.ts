// Two short histories, and the anomalies that a checker finds in them.
import { type ConsistencyGuarantee, findAnomalies, type Operation } from "./checker";

export type Settings = {
  readonly history: "long-write" | "two-objects";
  readonly merge: boolean;
  readonly traced: "x" | "y" | "both";
  readonly guarantee: Extract<ConsistencyGuarantee, "linearizable" | "sequential">;
};

const operation = (
  user: string,
  what: "writes" | "reads",
  object: string,
  value: number,
  start: number,
  end: number,
): Operation => ({ object, value, isWrite: what === "writes", start, end, user, cluster: 0, region: 0 });
const initialWrites = ["x", "y"].map((object) => operation("", "writes", object, 0, -2, -1));

export const histories: Readonly<Record<Settings["history"], readonly Operation[]>> = {
  "long-write": [
    operation("A", "writes", "x", 1, 0, 9),
    operation("P", "reads", "x", 1, 1, 4),
    operation("Q", "reads", "x", 0, 5, 8),
  ],
  "two-objects": [
    operation("A", "writes", "x", 1, 0, 1.8),
    operation("B", "reads", "x", 1, 2, 3.8),
    operation("B", "writes", "y", 1, 4, 5.8),
    operation("C", "reads", "y", 1, 6, 7.8),
    operation("C", "reads", "x", 0, 8, 9.8),
  ],
};

export const tracedOperations = ({ history, traced }: Settings): readonly Operation[] =>
  histories[history].filter(({ object }) => traced === "both" || object === traced);
export const anomaliesIn = (settings: Settings): readonly Operation[] =>
  findAnomalies([...initialWrites, ...tracedOperations(settings)], {
    guarantee: settings.guarantee,
    merge: settings.merge,
    slack: 0,
  });
