// Labels and sentences for histories and their verdicts.
import {
  type History,
  formatLogSteps,
  formatTransaction,
  type Operation,
  type JsonValue,
} from "#simulator/histories/history";
import type { Specification } from "#simulator/histories/specification";
import type { OrderingEdge, IsolationLevel, HistoryModel, LevelSummary, Verdict } from "#simulator/histories/verdict";

const modelTitles: Readonly<Record<HistoryModel, string>> = {
  linearizable: "linearizable",
  sequential: "sequentially consistent",
  causal: "causally consistent",
  pram: "PRAM consistent",
  "read-your-writes": "consistent with “read your writes”",
  "monotonic-reads": "consistent with “monotonic reads”",
  "monotonic-writes": "consistent with “monotonic writes”",
  "writes-follow-reads": "consistent with “writes follow reads”",
  "read-uncommitted": "free of dirty writes (read uncommitted)",
  "read-committed": "consistent with “read committed”",
  "snapshot-isolation": "consistent with snapshot isolation",
  serializable: "serializable",
  "strict-serializable": "strictly serializable",
  set: "correct for a set",
  queue: "correct for a queue that delivers once",
  "at-least-once-queue": "correct for a queue that delivers at least once",
  counter: "correct for a counter",
  "monotonic-counter": "correct for a counter that never goes back",
  "eventual-counter": "correct for an eventually consistent counter",
  bank: "correct for bank accounts",
  "overdraft-bank": "correct for bank accounts with overdraft",
  "unique-ids": "free of repeated ids",
  log: "correct for a log",
};

/** A one-sentence definition of each model. */
export const modelDefinitions: Readonly<Record<HistoryModel, string>> = {
  linearizable: "Every operation takes effect at one moment between its call and its response.",
  sequential:
    "There is one order of all operations that respects the order of each client, but not necessarily real time.",
  causal: "Each client sees all writes in an order that respects causality. The orders may differ between clients.",
  pram: "Each client sees the writes of every other client in the order in which they were made.",
  "read-your-writes": "A client always sees its own earlier writes.",
  "monotonic-reads": "A client never reads an older version than before.",
  "monotonic-writes": "A client that sees a write also sees all earlier writes of the same client.",
  "writes-follow-reads": "A client that sees a write also sees everything that its writer had read before.",
  "read-uncommitted": "All keys are written in the same order of transactions.",
  "read-committed": "A transaction reads only committed, final values of other transactions.",
  "snapshot-isolation": "A transaction reads from one snapshot, and no concurrent transaction writes the same keys.",
  serializable: "The result is the same as if the transactions had run one after another.",
  "strict-serializable": "The result is the same as if the transactions had run one after another, in real-time order.",
  set: "The last read contains every acknowledged element.",
  queue: "Every element is removed at most once, in any order, and none is lost.",
  "at-least-once-queue": "No element is lost. One may be removed several times, and in any order.",
  counter: "Each read lies between the smallest and the largest possible total.",
  "monotonic-counter": "Each read fits the additions before and during it, and none is behind an earlier read.",
  "eventual-counter": "The reads at the end contain everything that was added. Earlier ones may be late.",
  bank: "The total of all accounts never changes, and no account goes below zero.",
  "overdraft-bank": "The total of all accounts never changes. Accounts may go below zero.",
  "unique-ids": "No two operations get the same id.",
  log: "Every offset has one message, clients poll in the order of offsets, and no acknowledged message is passed over.",
};

const levelNames: Readonly<Record<IsolationLevel, string>> = {
  "read-uncommitted": "read uncommitted",
  "read-committed": "read committed",
  "snapshot-isolation": "snapshot isolation",
  serializable: "serializability",
  "strict-serializable": "strict serializability",
};

export const objectTitles: Readonly<Record<Specification["id"], string>> = {
  register: "register",
  "cas-register": "register with compare-and-set",
  "key-value": "key-value store with append",
  "versioned-register": "register with versions",
  mutex: "lock that any client may release",
  "owner-aware-mutex": "lock that only its holder may release",
  "reentrant-mutex": "reentrant lock",
  "fenced-mutex": "lock with fencing tokens",
  semaphore: "semaphore",
  "fifo-queue": "FIFO queue",
};

const maxValueLength = 24;
const formatValue = (value: JsonValue | undefined): string => JSON.stringify(value ?? null);
const abbreviateValue = (value: JsonValue | undefined): string => {
  const fullText = formatValue(value);
  return fullText.length > maxValueLength ? `${fullText.slice(0, maxValueLength - 9)}…${fullText.slice(-8)}` : fullText;
};
const pairOf = (input: JsonValue): readonly JsonValue[] => (Array.isArray(input) ? input : []);

/** Returns a bar's label: "write 3", "read → 3", "cas 1 → 2". */
export function operationLabel({ kind, input, output, status, object }: Operation): string {
  const on = object === "" ? "" : `${object}: `;
  const answer = status === "ok" ? abbreviateValue(output) : "?";
  switch (kind) {
    case "read":
      return `${on}read → ${answer}`;
    case "write":
      return `${on}write ${abbreviateValue(input)}`;
    case "append":
    case "add":
    case "enqueue":
    case "transfer":
      return `${on}${kind} ${abbreviateValue(input)}`;
    case "dequeue":
    case "drain":
    case "generate":
      return `${on}${kind} → ${answer}`;
    case "acquire":
      return typeof output === "number" ? `${on}acquire → ${output}` : `${on}acquire`;
    case "release":
      return `${on}release`;
    case "log":
      return formatLogSteps(status === "ok" ? output : input);
    case "assign":
      return `assign ${pairOf(input).map(String).join(", ")}`;
    case "txn":
      return formatTransaction(status === "ok" ? output : input, status === "ok");
    case "cas":
      return `${on}cas ${abbreviateValue(pairOf(input)[0])} → ${abbreviateValue(pairOf(input)[1])}${output === false ? " refused" : ""}`;
  }
}

/** Returns an abbreviated label for a narrow bar. */
export function shortOperationLabel({ kind, input, output, status }: Operation): string {
  switch (kind) {
    case "read":
      return status === "ok" ? `r ${abbreviateValue(output)}` : "r ?";
    case "write":
      return `w ${abbreviateValue(input)}`;
    case "append":
    case "add":
      return `a ${abbreviateValue(input)}`;
    case "enqueue":
      return `+ ${abbreviateValue(input)}`;
    case "dequeue":
    case "drain":
      return status === "ok" ? `− ${abbreviateValue(output)}` : "− ?";
    case "generate":
      return status === "ok" ? abbreviateValue(output) : "?";
    case "transfer":
    case "acquire":
    case "release":
    case "assign":
      return kind;
    case "log":
      return pairOf(input)
        .map((step) => String(pairOf(step)[0]))
        .join(", ");
    case "txn":
      return (Array.isArray(input) ? input : [])
        .map((one: JsonValue) => pairOf(one).slice(0, 2).join(" ").replaceAll(":", ""))
        .join(", ");
    case "cas":
      return `c ${abbreviateValue(pairOf(input)[0])},${abbreviateValue(pairOf(input)[1])}`;
  }
}

/** Describes an operation as a verb phrase: "wrote 3 to x". */
export function describeOperation({ kind, input, output, status, object }: Operation): string {
  const [from, to] = pairOf(input);
  const objectSuffix = (word: string): string => (object === "" ? "" : ` ${word} ${object}`);
  const unsure = status === "ok" ? "" : status === "fail" ? ", which failed" : ", with an unknown outcome";
  switch (kind) {
    case "read": {
      if (status === "ok") return `read ${abbreviateValue(output)}${objectSuffix("at")}`;
      return `asked for the value${objectSuffix("at")}${status === "fail" ? ", which failed" : " and got no answer"}`;
    }
    case "write":
      return `wrote ${abbreviateValue(input)}${objectSuffix("to")}${unsure}`;
    case "append":
      return `appended ${abbreviateValue(input)}${objectSuffix("to")}${unsure}`;
    case "add":
      return `added ${abbreviateValue(input)}${objectSuffix("to")}${unsure}`;
    case "enqueue":
      return `put ${abbreviateValue(input)} in${unsure}`;
    case "dequeue":
    case "drain":
      return status === "ok" ? `took out ${abbreviateValue(output)}` : `asked for what is in the queue${unsure}`;
    case "transfer":
      return `moved ${abbreviateValue(input)}${unsure}`;
    case "acquire":
      return `acquired the lock${objectSuffix("on")}${unsure}`;
    case "release":
      return `released the lock${objectSuffix("on")}${unsure}`;
    case "generate":
      return status === "ok" ? `got the id ${abbreviateValue(output)}` : `asked for an id${unsure}`;
    case "log":
      return `called ${formatLogSteps(status === "ok" ? output : input)}${unsure}`;
    case "assign":
      return `chose the keys to poll: ${pairOf(input).map(String).join(", ")}${unsure}`;
    case "txn":
      return `ran a transaction: ${formatTransaction(status === "ok" ? output : input, status === "ok")}${unsure}`;
    case "cas":
      return output === false
        ? `found another value than ${abbreviateValue(from)}${objectSuffix("at")} and did not set ${abbreviateValue(to)}`
        : `replaced ${abbreviateValue(from)} by ${abbreviateValue(to)}${objectSuffix("at")}${unsure}`;
  }
}

export const clientLabel = (process: string): string => `Client ${process}`;

/** Returns the sorted keys, or nothing if there is only one. */
export function distinctKeys(history: History): readonly string[] {
  const keys = [...new Set(history.map(({ object }) => object))];
  return keys.length > 1 ? keys.sort((a, b) => a.localeCompare(b, "en", { numeric: true })) : [];
}

/** Explains an ordering edge, as a verb phrase whose subject is the first operation. */
export function explainEdge(history: History, { from, to, reason, read, key, write }: OrderingEdge): string {
  const other = operationReference(history, to);
  const at = key === undefined ? "" : ` at ${key}`;
  const reader = read === undefined || read === from ? "it" : operationReference(history, read);
  switch (reason) {
    case "real-time":
      return `had returned before ${other} was called`;
    case "program-order":
      return `was called by the same client before ${other}`;
    case "reads-from":
      return `wrote the value that ${other} read${at}`;
    case "same-value":
      return `concerns the same version as ${other}, which is current only once`;
    case "overwritten-before":
      return `returned before ${other} wrote the value that ${reader === "it" ? "it read" : `${reader} read`}`;
    case "read-before":
      return write === undefined
        ? `read the value from before ${other}${at}`
        : `read${at} from ${operationReference(history, write)}, which had returned before ${other} was called and overwrote it`;
    case "read-then-write":
      return `was read by ${reader}, whose client then called ${other}`;
    case "overwrites":
      return `wrote before ${other}${at}`;
    case "session":
      return `had to be visible to ${reader}, which saw ${other} instead`;
  }
}

/** Refers to an operation: "operation 7 (read → 3)". */
export const operationReference = (history: History, index: number): string => {
  const operation = history[index];
  return operation === undefined ? `operation ${index + 1}` : `operation ${index + 1} (${operationLabel(operation)})`;
};

export const edgeReasonLabels: Readonly<Record<OrderingEdge["reason"], string>> = {
  "real-time": "returned before",
  "program-order": "then",
  "reads-from": "read by",
  "same-value": "same version",
  "overwritten-before": "over before",
  "read-before": "read before",
  session: "had to be seen",
  overwrites: "wrote before",
  "read-then-write": "read, then",
};

/** Lists the isolation levels that are violated, that hold and that are undecided, with one line for each list. */
export function describeIsolationLevels(levels: LevelSummary | undefined): readonly string[] {
  const headings = [
    ["violated", "Violated"],
    ["holds", "Holds"],
    ["undecided", "Undecided"],
  ] as const;
  return headings.flatMap(([type, heading]) =>
    levels?.[type].length ? [`${heading}: ${levels[type].map((level) => levelNames[level]).join(", ")}.`] : [],
  );
}

/** States a verdict in one sentence. */
export function verdictTitle(verdict: Verdict, specification: Specification): string {
  const { model } = verdict;
  const as = model === "linearizable" ? `, as a ${objectTitles[specification.id]}` : "";
  switch (verdict.type) {
    case "holds":
      return `This history is ${modelTitles[model]}${as}.`;
    case "violated":
      return `This history is not ${modelTitles[model]}${as}.`;
    case "undecided":
      return `Could not determine whether this history is ${modelTitles[model]}${as}.`;
  }
}
