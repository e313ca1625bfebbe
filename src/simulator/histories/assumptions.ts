// Describes the assumptions behind a verdict: the operations checked, the initial state, and how the file was
// interpreted. They accompany every verdict, because a wrong assumption gives a wrong verdict.
import { formatCount, plural } from "#base/text";
import type { ParsedHistory } from "./formats/events";
import type { History } from "./history";
import type { Specification } from "./specification";
import type { HistoryModel } from "./verdict";

/** Summarises a history: "7 operations by 2 clients: 5 succeeded, 1 failed, 1 of unknown outcome". */
export function summarizeHistory(history: History): string {
  const count = (status: string): number => history.filter((operation) => operation.status === status).length;
  const clients = new Set(history.map(({ process }) => process)).size;
  const failed = count("fail");
  const unknown = count("info");
  const parts = [
    `${count("ok").toLocaleString("en")} succeeded`,
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(unknown > 0 ? [`${unknown} of unknown outcome`] : []),
  ];
  const size = formatCount(history.length, "operation");
  return `${size} by ${clients} ${plural(clients, "client")}: ${parts.join(", ")}`;
}

const listedKeysMax = 4;

/** Describes each object type that may have been inferred, including what it assumes. */
export const objectDescriptions: Readonly<Partial<Record<Specification["id"] | HistoryModel, string>>> = {
  register: "a register without versions",
  "cas-register": "a register without versions",
  semaphore: "a semaphore",
  "versioned-register": "a register that raises its version with every change",
  mutex: "a lock with one holder at a time, which any client may release",
  "owner-aware-mutex": "a lock with one holder at a time, which only that client may release",
  "reentrant-mutex": "a reentrant lock, which its holder may acquire again",
  "fenced-mutex": "a reentrant lock with fencing tokens that grow",
  queue: "a queue that delivers each element once, in any order",
  "fifo-queue": "a linearizable FIFO queue",
  "at-least-once-queue": "a queue that delivers each element at least once, in any order",
  counter: "a counter: each read was checked against the additions before and during it, but not against other reads",
  "monotonic-counter": "a counter whose reads never go back",
  "eventual-counter": "an eventually consistent counter: only reads marked as final were checked",
  bank: "a bank whose accounts never go below zero",
  "overdraft-bank": "a bank whose accounts may go below zero",
  set: "a set whose replicas may be late, but lose nothing",
  log: "a log whose clients poll each key in the order of its offsets",
};

/** Returns sentences on the inferred object type, the initial state and the parser's assumptions. */
export function describeAssumptions(
  { history, caveats, lacksCalls }: ParsedHistory,
  specification: Specification,
  model?: HistoryModel,
): readonly string[] {
  const { id, object } = specification;
  const isCollection = model !== undefined && objectDescriptions[model] !== undefined;
  const objectDescription = id === "semaphore" ? describeSemaphore(specification) : objectDescriptions[id];
  const description = isCollection ? objectDescriptions[model] : object === undefined ? undefined : objectDescription;
  const sentences = description === undefined ? [] : [`Taken for ${description}.`];
  const readsPairs =
    /counter/.test(model ?? "") && history.some(({ kind, output }) => kind === "read" && Array.isArray(output));
  return [
    ...sentences,
    ...(readsPairs ? ["Each read was taken to return a timestamp and a value. Only the values were checked."] : []),
    ...(lacksCalls && specification.origin === undefined
      ? ["Some calls are missing, so this was taken for an excerpt, and values that nobody here wrote were ignored."]
      : describeInitialState(history, specification, model)),
    ...(model === "snapshot-isolation" || model === "serializable" || /^read-(un)?committed/.test(model ?? "")
      ? [
          "This level ignores real time and the order of each client's transactions. Only strict-serializable checks them.",
        ]
      : []),
    ...caveats,
  ];
}

function describeSemaphore({ initial, initials }: Specification): string {
  const permits = typeof initial === "number" ? initial : ([...(initials ?? [])][0]?.[1] ?? 1);
  const reason = typeof initial === "number" ? "" : ", the fewest that explain who got in";
  return `a semaphore with ${JSON.stringify(permits)} permit${permits === 1 ? "" : "s"}${reason}`;
}

function describeInitialState(history: History, specification: Specification, model?: HistoryModel): readonly string[] {
  const { initial, origin, id } = specification;
  const usesValue = acceptsInitialValue(history, specification, model);
  const unused =
    origin === "declared" && !usesValue
      ? [`The initial value ${JSON.stringify(initial)} does not apply to this model.`]
      : [];
  if (/bank/.test(model ?? "") && (origin !== "declared" || !usesValue))
    return [...unused, "The total was taken from the first read of all accounts."];
  if (id === "semaphore") return unused;
  if (origin === "unknown" && !specification.initials?.size)
    return history[0]?.kind === "txn"
      ? ["Elements of a list that nobody here appended were taken for its earlier contents."]
      : ["No early read reveals the initial state, so the check started from an empty one."];
  if (origin !== "guessed" && origin !== "unknown" && !usesValue) return unused;
  const values = listInitialValues(history, specification, model);
  if (origin === "declared") return [`Declared initial state: ${values}.`];
  return [
    `Assumed initial state: ${values}.`,
    ...(origin === undefined ? [] : ["That is a guess from the first reads. Set the initial value to override it."]),
  ];
}

/** Whether the specification's initial value is one that the model's objects can hold. */
function acceptsInitialValue(history: History, { id, initial }: Specification, model?: HistoryModel): boolean {
  if (/counter/.test(model ?? "") || id === "semaphore") return typeof initial === "number";
  if (/bank/.test(model ?? "")) return typeof initial === "object" && initial !== null;
  if (model === "set" || id === "fifo-queue") return Array.isArray(initial);
  return history.every(({ kind }) => ["read", "write", "cas", "append", "txn"].includes(kind));
}

/** Lists the initial values: "x held 5; the other keys held nothing". */
export function listInitialValues(
  history: History,
  { initial, initials, origin }: Specification,
  model?: HistoryModel,
): string {
  const noun = `the ${/counter|set|queue|bank/.exec(model ?? "")?.[0] ?? "register"}`;
  const overrides = [...(initials ?? [])];
  const listed = overrides
    .slice(0, listedKeysMax)
    .map(([key, value]) => `${key || noun} held ${JSON.stringify(value)}`);
  const overflow = overrides.length > listedKeysMax ? ` and ${overrides.length - listedKeysMax} more` : "";
  const keyCount = history[0]?.kind === "txn" ? Infinity : new Set(history.map(({ object }) => object)).size;
  const others = keyCount === 1 ? noun : overrides.length > 0 ? "any other keys" : "all keys";
  const isEmpty = initial === null || (initial === "" && origin === undefined);
  const rest = keyCount > overrides.length ? `${others} held ${isEmpty ? "nothing" : JSON.stringify(initial)}` : "";
  return [listed.join(", ") + overflow, rest].filter((clause) => clause !== "").join("; ");
}
