// `npm run bench histories` measures the speed of the history checkers and compares it with the targets.
import { checkHistory } from "#simulator/histories/check-model";
import { indexSubhistory } from "#simulator/histories/linearizability/subhistory";
import { invocationOrder, type History } from "#simulator/histories/history";
import { linearizeWithStrategy } from "#simulator/histories/linearizability/search-order";
import { parseHistory } from "#simulator/histories/formats/parse-history";
import { checkRecordedHistory } from "#simulator/histories/check-recorded";
import { inferSpecification, StateInterner } from "#simulator/histories/specification";
import { consistencyModels } from "#simulator/histories/verdict";
import { asLog } from "#test/simulator/histories/as-log";
import { generate, plant, type Workload } from "#test/simulator/histories/generate-history";
import { generateTransactions } from "#test/simulator/histories/generate-transactions";

const judge = (history: History, explain = true): string => checkHistory(history, "linearizable", { explain }).type;

/** Runs only the breadth-first or the depth-first search, to compare the two. */
function alone(history: History, order: "breadth" | "depth"): string {
  const states = new StateInterner(inferSpecification(history), "");
  const objects = new Map<string, number[]>();
  for (const index of invocationOrder(history)) {
    const object = history[index]?.object ?? "";
    objects.set(object, [...(objects.get(object) ?? []), index]);
  }
  for (const chosen of objects.values()) {
    const subhistory = indexSubhistory(history, chosen, states, [states.initial]);
    if (subhistory === undefined) return "none";
    const search = linearizeWithStrategy(subhistory, order, { configurationsMax: 1_000_000, bytesMax: 2 ** 29 });
    let step = search.next();
    while (!step.done) step = search.next();
    if (step.value.type !== "found") return step.value.type;
  }
  return "found";
}

/** Returns the best and the first (cold) time of several runs, in milliseconds. */
function time<T>(run: () => T, times = 5): { ms: number; cold: number; result: T } {
  let best = Infinity;
  let cold = 0;
  let result = undefined as T;
  for (let turn = 0; turn < times; turn++) {
    const start = performance.now();
    result = run();
    const ms = performance.now() - start;
    if (turn === 0) cold = ms;
    best = Math.min(best, ms);
  }
  return { ms: best, cold, result };
}

const say = (name: string, parts: readonly string[]): void =>
  console.log(name.padEnd(52), ...parts.map((part) => part.padStart(16)));
const etcd: Workload = {
  clients: 5,
  operations: 85,
  objects: 1,
  kinds: ["read", "write", "cas"],
  values: 5,
  lost: 0.14,
  renames: true,
};
const logs = Array.from({ length: 100 }, (_, seed) =>
  seed % 4 ? plant(generate(etcd, seed), seed, 0.3) : generate(etcd, seed),
);
const count = (verdicts: readonly string[]): string =>
  [...new Set(verdicts)].map((one) => `${verdicts.filter((other) => other === one).length} ${one}`).join(", ");

const hundred = time(() => logs.map((log) => judge(log)), 12);
say("100 etcd-like logs of 85 operations (< 50 ms)", [
  `${hundred.ms.toFixed(1)} ms`,
  `cold ${hundred.cold.toFixed(0)} ms`,
  count(hundred.result),
]);
const texts = logs.map(asLog);
const whole = time(() =>
  texts.map((text) => {
    const read = parseHistory(text);
    return "problem" in read ? read.problem : judge(read.history);
  }),
);
say("the same, read from their text first", [
  `${whole.ms.toFixed(1)} ms`,
  `cold ${whole.cold.toFixed(0)} ms`,
  count(whole.result),
]);
const bare = time(() => logs.map((log) => judge(log, false)));
say("the same without explanations", [`${bare.ms.toFixed(1)} ms`]);

const long = generate({ clients: 10, operations: 10_000, objects: 1, kinds: ["read", "write", "cas"], values: 5 }, 7);
const planted = [1, 2, 3].map((seed) => time(() => judge(plant(long, seed)), 3));
for (const { ms, cold, result } of planted) {
  say("10,000 operations, 10 clients, a fault (< 300 ms)", [
    `${ms.toFixed(1)} ms`,
    `cold ${cold.toFixed(0)} ms`,
    result,
  ]);
}

for (const clients of [8, 20]) {
  const busy = generate({ clients, operations: 20_000, objects: 1, kinds: ["read", "write"], values: 100 }, clients);
  const { ms, result } = time(() => judge(busy), 2);
  say(`20,000 reads and writes of 100 values, ${clients} clients`, [`${ms.toFixed(0)} ms`, "", result]);
}

for (const slow of [0, 10, 25]) {
  const keys = generate(
    {
      clients: 50,
      operations: 2_000,
      objects: 10,
      kinds: ["read", "append", "append", "write", "read"],
      values: 5,
      slow,
      initial: "",
    },
    3,
  );
  for (const [which, history] of [
    ["", keys],
    [", a fault", plant(keys, 4)],
  ] as const) {
    const { ms, cold, result } = time(() => judge(history), 3);
    say(`key-value, 50 clients, 2,000 operations, ${slow} slow${which} (< 200 ms)`, [
      `${ms.toFixed(1)} ms`,
      `cold ${cold.toFixed(0)} ms`,
      result,
    ]);
    if (process.argv.includes("--alone")) {
      for (const order of ["breadth", "depth"] as const) {
        const one = time(() => alone(history, order), 1);
        say(`  ${order} alone`, [`${one.ms.toFixed(1)} ms`, one.result]);
      }
    }
  }
}

say("\noperations, clients, objects", ["good, op/s", "a fault, op/s"]);
for (const operations of [10, 100, 1_000, 10_000]) {
  for (const clients of [1, 5, 10, 25, 50]) {
    for (const objects of [1, 10]) {
      const history = generate(
        { clients, operations, objects, kinds: ["read", "write", "read"], values: Infinity },
        operations + clients,
      );
      const bad = plant(history, 1);
      const good = time(() => judge(history), 3);
      const fault = time(() => judge(bad), 3);
      const speed = (ms: number): string => Math.round((operations / ms) * 1000).toLocaleString("en");
      say(`${operations}, ${clients}, ${objects}`, [
        `${speed(good.ms)} ${good.result}`,
        `${speed(fault.ms)} ${fault.result}`,
      ]);
    }
  }
}

say("\n2,000 operations, 10 clients, 10 objects", ["good", "a fault"]);
const shared = generate(
  { clients: 10, operations: 2_000, objects: 10, kinds: ["read", "write", "read"], values: Infinity },
  11,
);
for (const model of consistencyModels) {
  const [good, fault] = [shared, plant(shared, 2)].map((history) => time(() => checkHistory(history, model).type, 3));
  say(
    model,
    [good, fault].map((one) => `${one?.ms.toFixed(1)} ms ${one?.result}`),
  );
}

say("\ntransactions of 10 steps, 10 clients", ["strict serializable", "operations/s", "memory"]);
for (const count of [25_000, 50_000, 100_000]) {
  const transactions = generateTransactions({ count, steps: 10, clients: 10, appends: 32 }, 1);
  const { ms, result } = time(() => {
    const search = checkRecordedHistory(transactions, "strict-serializable");
    let step = search.next();
    while (!step.done) step = search.next();
    return step.value.type;
  }, 3);
  const speed = Math.round((count * 10 * 1_000) / ms).toLocaleString("en");
  const memory = `${(process.memoryUsage().rss / 1e6).toFixed(0)} MB`;
  say(`${count.toLocaleString("en")}${count === 100_000 ? " (< 3 s, < 1 GB)" : ""}`, [
    `${ms.toFixed(0)} ms ${result}`,
    speed,
    memory,
  ]);
}

const plain = ["read", "write"] as const;
const swaps = ["read", "write", "cas"] as const;
for (const [kinds, values, lost] of [
  [plain, 5, 0],
  [plain, 20, 0.01],
  [swaps, 5, 0],
  [swaps, 5, 0.1],
] as const) {
  const repeated = generate({ clients: 30, operations: 2_000, objects: 1, kinds, values, lost, renames: true }, 1);
  const hard = time(() => judge(repeated, false), 3);
  const asked = [`${values} values`, ...kinds, ...(lost > 0 ? ["time-outs"] : [])].join(", ");
  say(`2,000 operations, 30 clients, ${asked} (< 2 s)`, [`${hard.ms.toFixed(0)} ms ${hard.result}`]);
}

const edn = texts.map((text) =>
  text.replace(/^INFO {2}jepsen\.util - (\S+)\t:(\S+)\t:(\S+)\t(.*)$/gm, "{:process $1, :type :$2, :f :$3, :value $4}"),
);
const long100 = edn
  .map((text, log) =>
    text.replace(/:process (\d+)/g, (_, process: string) => `:process ${log * 1_000 + Number(process)}`),
  )
  .join("");
const reading = time(() => parseHistory(long100), 5);
const size = "problem" in reading.result ? reading.result.problem : `${reading.result.history.length} operations`;
say("EDN", [`${(long100.length / 1_000 / reading.ms).toFixed(1)} MB/s`, size]);
