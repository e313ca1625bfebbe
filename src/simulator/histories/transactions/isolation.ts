// Decides every isolation level of a history at once, so that the verdict for one level cannot contradict the summary
// of all levels. A level is ruled out by the known dependencies. It holds only if they are complete, or if a search
// finds a valid order. From snapshot isolation upwards, that order must also pass a replay.
import { mapProgress } from "#base/generators";
import { parseMicroOperationKind, stepsOf, type History, type Operation, type JsonValue } from "../history";
import { unconfirmedVerdict } from "../replay/order";
import { type OrderedLevel, replaySchedule, type Schedule } from "../replay/transactions";
import { initialValueOf, type Specification } from "../specification";
import { type CheckProgress, type IsolationLevel, isolationLevels, type LevelSummary, type Verdict } from "../verdict";
import { type Dependencies, inferDependencies } from "./dependencies";
import { findWorstAnomaly, type LevelAnomaly } from "./find-anomaly";
import { strongComponents } from "./graph";
import { asList, indexKeys, toMapKey, type KeyAccesses, type KeyIndex, unobservedAppenders } from "./keys";
import { buildPolygraph, type Polygraph, restrictPolygraph } from "./polygraph";
import { disambiguate } from "./repeated-values";
import { snapshotSchedule, topologicalOrder } from "./schedule";
import { type SerialOrderResult, searchSerialOrder } from "./serial-order";
import { type OrderQuestion, polygraphTransactionsMax, searchVersionOrder, shrinkContradiction } from "./version-order";

/** What is known about a history. The levels between `proven` and `found` are undecided. */
interface Findings {
  /** The strongest level that is proven to hold. */
  readonly proven: IsolationLevel | undefined;
  readonly found: LevelAnomaly | undefined;
  /** The witness of `proven`, if that level promises an order. */
  readonly schedule?: Schedule | undefined;
}

interface Analysis {
  readonly history: History;
  readonly keys: readonly KeyAccesses[];
  readonly dependencies: Dependencies;
  readonly found: LevelAnomaly | undefined;
}

type Work<T> = Generator<CheckProgress, T, void>;

/** The steps allowed for one search of a polygraph, which take about a second. */
const searchStepsMax = 200_000_000;
/** Limits the number of operations in all the variants of a history with repeated values. */
const variantOperationsMax = 20_000;

const rank = (level: IsolationLevel | undefined): number => (level ? isolationLevels.indexOf(level) : -1);
const levelBelow = (found: LevelAnomaly | undefined): IsolationLevel | undefined =>
  found ? isolationLevels[rank(found.level) - 1] : "strict-serializable";

const promisesOrder = (level: IsolationLevel | undefined): level is OrderedLevel =>
  rank(level) > rank("read-committed");

/** Returns the verdict for each level. The specification supplies each register's initial value. */
export function* checkIsolation(
  history: History,
  specification: Specification,
): Work<(level: IsolationLevel) => Verdict> {
  const keyIndex = yield* withProgress(indexKeys(history, specification));
  const lists = new Set(keyIndex.keys.filter(({ isList }) => isList).map(({ name }) => name));
  if (keyIndex.keys.some(({ isList, initial }) => isList && asList(initial).length > 0)) {
    const says = "Lists in transactions must start empty. Record their initial elements as a first transaction.";
    return (model) => ({ type: "undecided", model, because: "unsupported", says });
  }
  const { proven: claimed, found, schedule = [] } = yield* decide(history, keyIndex, specification);
  const initialValue = (key: string): JsonValue => (lists.has(key) ? [] : initialValueOf(specification, key));
  const failure = promisesOrder(claimed) ? replaySchedule(history, initialValue, claimed, schedule) : undefined;
  const proven = failure === undefined ? claimed : undefined;
  const order = rank(proven) >= rank("serializable") && { order: schedule };
  const ruledOut = found ? isolationLevels.slice(rank(found.level)) : [];
  const levels: LevelSummary = {
    violated: ruledOut,
    holds: isolationLevels.slice(0, rank(proven) + 1),
    undecided: isolationLevels.slice(rank(proven) + 1, isolationLevels.length - ruledOut.length),
  };
  const compared = history.reduce((sum, operation) => sum + countReads(operation), 0);
  const ruledOutBy = found && { ruledOutBy: found.anomaly };
  return (model) => {
    if (found && ruledOut.includes(model)) return { type: "violated", model, anomaly: found.anomaly, ruledOut, levels };
    if (levels.holds.includes(model))
      return { type: "holds", model, witness: { type: "reads", compared, ...order }, ruledOut, ...ruledOutBy, levels };
    if (failure !== undefined) return { ...unconfirmedVerdict(model, failure), levels };
    return {
      type: "undecided",
      model,
      because: "ambiguous",
      says: `No violation of ${model} was found, but it is not proven either. ${describeObstacle(keyIndex.keys)}`,
      levels,
    };
  };
}

function describeObstacle(keys: readonly KeyAccesses[]): string {
  const key = keys.find(({ isAmbiguous }) => isAmbiguous);
  if (key === undefined)
    return "The values do not reveal the order of the writes, and the search for one reached its limit. Record list appends instead of register writes, or check a shorter history.";
  if (!key.isList)
    return `A value of ${key.name} has several possible writers, and there are too many combinations to try. Write each value only once, or record list appends of unique values.`;
  const [repeated] = [...key.writers].find(([, writer]) => writer < 0) ?? [];
  return `The value ${JSON.stringify(repeated)} is appended to ${key.name} more than once, and there are too many ways to match those appends to the reads. Append each value only once.`;
}

function* decide(history: History, keyIndex: KeyIndex, specification: Specification): Work<Findings> {
  const { keys } = keyIndex;
  const dependencies = yield* withProgress(inferDependencies(history, keys));
  const analysis = { history, keys, dependencies, found: yield* findWorstAnomaly(history, keyIndex, dependencies) };
  if (keys.some(({ isAmbiguous }) => isAmbiguous)) return yield* decideWithRepeatedValues(analysis, specification);
  const { found } = analysis;
  // The weak levels forbid only cycles of ww and wr edges, and a topological order of the writers adds no such cycle.
  if (rank(levelBelow(found)) <= rank("read-committed")) return { proven: levelBelow(found), found };
  const { committed, graph, inferredEdgeCount } = dependencies;
  const transactions = [...history.keys()].filter(committed);
  if (!keys.every((key) => isWriteOrderKnown(key, committed))) return yield* searchLevels(analysis, transactions);
  if (found?.level !== "serializable") {
    const order = topologicalOrder(graph, found ? inferredEdgeCount : graph.edgeCount);
    return {
      proven: levelBelow(found),
      found,
      schedule: order.filter((node) => node < history.length && committed(node)),
    };
  }
  // Appends that no read saw still need an order, which matters only if their writers already share a cycle.
  const component = strongComponents(graph);
  const open = new Set(
    keys.flatMap((key) => {
      const components = key.isList ? unobservedAppenders(key).map((writer) => component[writer] ?? -1) : [];
      return components.filter((id, at) => id >= 0 && components.indexOf(id) < at);
    }),
  );
  const findings = yield* searchLevels(
    analysis,
    transactions.filter((index) => open.has(component[index] ?? -1)),
  );
  return { ...findings, schedule: findings.schedule && snapshotSchedule(graph, committed, findings.schedule) };
}

/**
 * Whether a key's write order is known. For a register, every writer but the first must have read the value that it
 * replaced, and no two may have replaced the same one.
 */
function isWriteOrderKnown({ isList, writers, reads }: KeyAccesses, committed: (index: number) => boolean): boolean {
  if (isList) return true;
  const keyWriters = new Set([...writers.values()].filter(committed));
  if (keyWriters.size < 2) return true;
  const replaced = new Map(
    reads.filter(({ writesLater }) => writesLater).map(({ index, value }) => [index, toMapKey(value)]),
  );
  const versions = [...keyWriters].map((index) => replaced.get(index));
  const isFirst = (value: JsonValue | undefined): boolean => value === undefined || !writers.has(value);
  return versions.filter(isFirst).length === 1 && new Set(versions).size === versions.length;
}

const questions = [
  ["strict-serializable", { snapshots: false, respectRealTime: true }],
  ["serializable", { snapshots: false, respectRealTime: false }],
  ["snapshot-isolation", { snapshots: true, respectRealTime: false }],
] as const satisfies readonly (readonly [IsolationLevel, OrderQuestion])[];

/** Searches for an order of `transactions` at each level that is still open, strongest first. */
function* searchLevels(analysis: Analysis, transactions: readonly number[]): Work<Findings> {
  const { history, keys, dependencies, found } = analysis;
  if (transactions.length === 0) return { proven: levelBelow(found), found, schedule: [] };
  const polygraph =
    transactions.length > polygraphTransactionsMax
      ? undefined
      : restrictPolygraph(buildPolygraph(keys, [...history.keys()].filter(dependencies.committed)), transactions);
  let proven: IsolationLevel = "read-committed";
  let schedule: Schedule | undefined;
  let refuted: (typeof questions)[number] | undefined;
  for (const entry of questions.filter(([level]) => rank(level) <= rank(levelBelow(found)))) {
    const result = yield* searchOrder(analysis, polygraph, entry[1]);
    if (result === "none") refuted = entry;
    if (typeof result === "string") continue;
    schedule = result;
    proven = entry[0];
    break;
  }
  if (refuted === undefined) return { proven, found, schedule };
  const [level, question] = refuted;
  const operations = polygraph
    ? yield* withProgress(shrinkContradiction(history, polygraph, question, { left: searchStepsMax }))
    : transactions;
  return { proven, found: noOrder(level, operations), schedule };
}

function* searchOrder(
  analysis: Analysis,
  polygraph: Polygraph | undefined,
  question: OrderQuestion,
): Work<SerialOrderResult> {
  const { history } = analysis;
  if (polygraph) {
    // Most stores take snapshots in real-time order, and assuming so leaves few choices.
    const attempts = question.snapshots ? [{ ...question, respectRealTime: true }, question] : [question];
    for (const attempt of attempts) {
      const result = yield* withProgress(searchVersionOrder(history, polygraph, attempt, { left: searchStepsMax }));
      if (typeof result !== "string" || (result === "none" && attempt === question)) return result;
    }
  }
  return question.snapshots ? "unknown" : yield* searchSerially(analysis, question.respectRealTime);
}

const searchSerially = (
  { history, keys, dependencies: { committed } }: Analysis,
  respectRealTime: boolean,
): Work<SerialOrderResult> => withProgress(searchSerialOrder(history, { respectRealTime, committed, keys }));

function* decideWithRepeatedValues(analysis: Analysis, specification: Specification): Work<Findings> {
  const { history, keys, dependencies } = analysis;
  let { found } = analysis;
  const everything = [...history.keys()].filter((index) => history[index]?.status !== "fail");
  const variants = disambiguate(history, keys, Math.floor(variantOperationsMax / history.length));
  if (variants) {
    let best: Findings = { proven: undefined, found };
    let possible = -1;
    for (const variant of variants) {
      const findings = yield* decide(variant, yield* withProgress(indexKeys(variant, specification)), specification);
      if (rank(findings.proven) > rank(best.proven)) best = findings;
      possible = Math.max(possible, rank(levelBelow(findings.found)));
      if (rank(best.proven) >= rank(levelBelow(found))) break;
    }
    const refuted = isolationLevels[possible + 1];
    if (refuted && possible < rank(levelBelow(found))) found = noOrder(refuted, everything);
    return { ...best, found };
  }
  // The serial search leaves out indeterminate transactions that were not observed, although one may explain a read.
  const isExhaustive = everything.every(dependencies.committed);
  for (const [level, { snapshots, respectRealTime }] of questions) {
    if (snapshots || rank(level) > rank(levelBelow(found))) continue;
    const result = yield* searchSerially(analysis, respectRealTime);
    if (typeof result !== "string") return { proven: level, found, schedule: result };
    if (result === "none" && isExhaustive) found = noOrder(level, everything);
  }
  return { proven: undefined, found };
}

const noOrderSentences: Readonly<Record<IsolationLevel, string>> = {
  "read-uncommitted": "No order of the writes explains what these transactions read.",
  "read-committed": "No order of commits lets these transactions read only committed values.",
  "snapshot-isolation":
    "No choice of snapshots explains what these transactions read, unless two concurrent ones wrote the same key.",
  serializable:
    "No serial order of these transactions explains what they read, whichever way their writes are ordered.",
  "strict-serializable": "No serial order of these transactions both respects real time and explains what they read.",
};

const noOrder = (level: IsolationLevel, operations: readonly number[]): LevelAnomaly => ({
  level,
  anomaly: { type: "no-order", operations, cycle: [], edges: [], says: noOrderSentences[level] },
});

function countReads(transaction: Operation): number {
  let count = 0;
  if (transaction.status === "ok")
    for (const step of stepsOf(transaction)) if (parseMicroOperationKind(step[0]) === "r") count++;
  return count;
}

function withProgress<T>(work: Generator<number, T, void>): Generator<CheckProgress, T, void> {
  return mapProgress(work, (statesChecked) => ({ statesChecked }));
}
