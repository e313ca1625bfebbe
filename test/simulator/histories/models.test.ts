// Textbook histories, with the consistency models that each one violates.
import { describe, expect, it } from "vitest";
import { checkHistory, checkIncrementally } from "#simulator/histories/check-model";
import type { History, Operation, JsonValue } from "#simulator/histories/history";
import type { ConsistencyModel, HistoryModel } from "#simulator/histories/verdict";
import { consistencyModels } from "#simulator/histories/verdict";
import { checkAllModels } from "./check-all-models";

const operation = (
  kind: Operation["kind"],
  process: string,
  object: string,
  input: JsonValue,
  times: readonly [number, number],
  output?: JsonValue,
): Operation => ({
  process,
  object,
  kind,
  input,
  ...(output === undefined ? {} : { output }),
  invoked: times[0],
  returned: times[1],
  status: "ok",
});
type Times = readonly [invoked: number, returned: number];
const write = (process: string, object: string, value: JsonValue, ...times: Times): Operation =>
  operation("write", process, object, value, times);
const read = (process: string, object: string, value: JsonValue, ...times: Times): Operation =>
  operation("read", process, object, null, times, value);

/** Returns the models that a history violates. */
const broken = (history: History): readonly HistoryModel[] =>
  checkAllModels(history)
    .filter(({ type }) => type === "violated")
    .map(({ model }) => model);

/** Formats the anomaly's cycle as "1 real-time 2, 2 ...", numbering operations from 1. */
function circle(history: History, model: ConsistencyModel): string {
  const verdict = checkHistory(history, model);
  if (verdict.type !== "violated") return verdict.type;
  return verdict.anomaly.cycle.map(({ from, to, reason }) => `${from + 1} ${reason} ${to + 1}`).join(", ");
}

const all = consistencyModels;
const strict: readonly ConsistencyModel[] = ["linearizable"];
const ordered: readonly ConsistencyModel[] = ["linearizable", "sequential"];

const textbook: readonly {
  readonly shows: string;
  readonly history: History;
  readonly breaks: readonly ConsistencyModel[];
}[] = [
  {
    shows: "overlapping operations may take effect in either order (Herlihy and Wing 1990, figure 1)",
    history: [write("A", "x", 1, 0, 10), read("B", "x", 1, 2, 4), read("C", "x", null, 1, 3)],
    breaks: [],
  },
  {
    shows: "a stale read after a completed write violates only linearizability",
    history: [write("A", "x", 1, 0, 1), read("B", "x", null, 2, 3)],
    breaks: strict,
  },
  {
    shows: "reading the old value after another client read the new one violates only linearizability",
    history: [write("A", "x", 1, 0, 10), read("B", "x", 1, 1, 2), read("C", "x", null, 3, 4)],
    breaks: strict,
  },
  {
    shows: "two writers that miss each other's write are not sequentially consistent (Lamport 1979; store buffers)",
    history: [
      write("A", "x", 1, 0, 1),
      read("A", "y", null, 2, 3),
      write("B", "y", 1, 0, 1),
      read("B", "x", null, 2, 3),
    ],
    breaks: ordered,
  },
  {
    shows:
      "two readers see two unrelated writes in opposite orders: causal, not sequential (independent reads of independent writes)",
    history: [
      write("A", "x", 1, 0, 1),
      write("B", "x", 2, 0, 1),
      read("C", "x", 1, 2, 3),
      read("C", "x", 2, 4, 5),
      read("D", "x", 2, 2, 3),
      read("D", "x", 1, 4, 5),
    ],
    breaks: ordered,
  },
  {
    shows: "an answer seen without its question: PRAM, not causal",
    history: [
      write("A", "x", 1, 0, 1),
      read("B", "x", 1, 2, 3),
      write("B", "y", 2, 4, 5),
      read("C", "y", 2, 6, 7),
      read("C", "x", null, 8, 9),
    ],
    breaks: [...ordered, "causal", "writes-follow-reads"],
  },
  {
    shows: "missing one's own write violates read-your-writes, but no other session guarantee",
    history: [write("A", "x", 1, 0, 1), read("A", "x", null, 2, 3)],
    breaks: [...ordered, "causal", "pram", "read-your-writes"],
  },
  {
    shows: "reading one's own overwritten value violates read-your-writes",
    history: [write("A", "x", 1, 0, 1), write("A", "x", 2, 2, 3), read("A", "x", 1, 4, 5)],
    breaks: [...ordered, "causal", "pram", "read-your-writes"],
  },
  {
    shows: "a client may read another client's overwrite of its own write",
    history: [write("A", "x", 1, 0, 1), write("B", "x", 2, 2, 3), read("A", "x", 2, 4, 5)],
    breaks: [],
  },
  {
    shows: "reading the initial value after a written one violates monotonic reads",
    history: [write("A", "x", 1, 0, 1), read("B", "x", 1, 2, 3), read("B", "x", null, 4, 5)],
    breaks: [...ordered, "causal", "pram", "monotonic-reads"],
  },
  {
    shows: "reading 2, 1, 2 violates monotonic reads even if different clients wrote them",
    history: [
      write("A", "x", 1, 0, 1),
      write("B", "x", 2, 0, 1),
      read("C", "x", 2, 2, 3),
      read("C", "x", 1, 4, 5),
      read("C", "x", 2, 6, 7),
    ],
    breaks: [...ordered, "causal", "pram", "monotonic-reads"],
  },
  {
    shows: "repeatedly reading a stale value satisfies monotonic reads",
    history: [write("A", "x", 1, 0, 1), write("A", "x", 2, 2, 3), read("B", "x", 1, 4, 5), read("B", "x", 1, 6, 7)],
    breaks: strict,
  },
  {
    shows: "seeing a process's second write without its first violates monotonic writes",
    history: [write("A", "x", 1, 0, 1), write("A", "y", 2, 2, 3), read("B", "y", 2, 4, 5), read("B", "x", null, 6, 7)],
    breaks: [...ordered, "causal", "pram", "monotonic-writes"],
  },
  {
    shows: "seeing a process's writes in reverse order violates monotonic reads and monotonic writes",
    history: [write("A", "x", 1, 0, 1), write("A", "x", 2, 2, 3), read("B", "x", 2, 4, 5), read("B", "x", 1, 6, 7)],
    breaks: [...ordered, "causal", "pram", "monotonic-reads", "monotonic-writes"],
  },
  {
    shows: "reading a value that was never written violates every model",
    history: [write("A", "x", 1, 0, 1), read("B", "x", 7, 2, 3)],
    breaks: all,
  },
  {
    shows: "two linearizable objects are linearizable together (locality; Herlihy and Wing, theorem 1)",
    history: [write("A", "x", 1, 0, 1), write("B", "y", 1, 0, 1), read("A", "y", 1, 2, 3), read("B", "x", 1, 2, 3)],
    breaks: [],
  },
];

describe("textbook histories", () => {
  for (const { shows, history, breaks } of textbook) {
    it(shows, () => expect(broken(history)).toEqual(breaks));
  }
});

describe("anomalies", () => {
  it("report a minimal cycle, ignoring unrelated operations", () => {
    const around = Array.from({ length: 20 }, (_, turn) => write("D", "x", 100 + turn, 100 + 2 * turn, 101 + 2 * turn));
    const history = [
      ...around,
      write("A", "x", 1, 200, 201),
      write("B", "x", 2, 202, 203),
      read("C", "x", 1, 204, 205),
    ];
    expect(circle(history, "linearizable")).toBe("21 real-time 22, 22 real-time 23, 23 same-value 21");
    const verdict = checkHistory(history, "linearizable");
    expect(verdict.type === "violated" && verdict.anomaly.operations).toEqual([20, 21, 22]);
  });

  it("report a read of a value that is written only later", () => {
    const verdict = checkHistory([read("B", "x", 1, 0, 1), write("A", "x", 1, 2, 3)], "linearizable");
    expect(verdict.type === "violated" && verdict.anomaly).toMatchObject({
      type: "read-from-nowhere",
      operations: [0, 1],
    });
    expect(verdict.type === "violated" && verdict.anomaly.says).toContain("which was written only later");
  });

  it("report a read of a failed write's value", () => {
    const failed: Operation = { ...write("A", "x", 1, 0, 1), status: "fail" };
    const verdict = checkHistory([failed, read("B", "x", 1, 2, 3)], "linearizable");
    expect(verdict.type === "violated" && verdict.anomaly).toMatchObject({
      type: "read-from-nowhere",
      operations: [1, 0],
    });
  });

  it("use reads-from edges for a causal violation", () => {
    const history = textbook.find(({ shows }) => shows.startsWith("an answer"))?.history ?? [];
    expect(circle(history, "causal")).toBe(
      "1 reads-from 2, 2 program-order 3, 3 reads-from 4, 4 program-order 5, 5 read-before 1",
    );
  });

  it("list only the conflicting operations when values repeat", () => {
    const before = Array.from({ length: 12 }, (_, turn) => write("D", "x", turn % 3, 2 * turn, 2 * turn + 1));
    const verdict = checkHistory(
      [...before, write("A", "x", 1, 100, 101), read("B", "x", 2, 102, 103)],
      "linearizable",
    );
    expect(verdict.type === "violated" && verdict.anomaly).toMatchObject({
      type: "no-order",
      operations: [12, 13],
      edges: [{ from: 12, to: 13, reason: "real-time" }],
    });
  });
});

describe("the minimal anomaly when values repeat", () => {
  it("omits irrelevant operations between the conflicting ones", () => {
    const before = Array.from({ length: 12 }, (_, turn) => write("D", "x", turn % 3, 2 * turn, 2 * turn + 1));
    const between = read("D", "x", 1, 100, 103);
    const verdict = checkHistory(
      [...before, write("A", "x", 1, 99, 101), between, read("B", "x", 2, 102, 104)],
      "linearizable",
    );
    expect(verdict.type === "violated" && verdict.anomaly.operations).toEqual([12, 14]);
  });
});

describe("a response and a call at the same instant", () => {
  it("are in program order within a process, even on different objects", () => {
    const history = [
      read("P", "x", 1, 0, 5),
      write("P", "y", 1, 5, 6),
      read("Q", "y", 1, 0, 5),
      write("Q", "x", 1, 5, 6),
    ];
    expect(circle(history, "sequential")).toBe("1 program-order 2, 2 reads-from 3, 3 program-order 4, 4 reads-from 1");
  });
});

describe("the longest linearizable prefix", () => {
  it("ends before the first response that cannot be linearized, and includes an order for the earlier operations", () => {
    const history = [
      write("A", "x", 1, 0, 1),
      read("B", "x", 1, 2, 3),
      write("A", "y", 5, 4, 5),
      read("B", "x", null, 6, 7),
      write("A", "x", 9, 8, 9),
      read("B", "x", 1, 10, 11),
      write("A", "y", 6, 12, 13),
    ];
    const verdict = checkHistory(history, "linearizable");
    expect(verdict.type === "violated" && verdict.prefix).toEqual({ order: [0, 1, 2], blocked: 3 });
  });
});

describe("an indeterminate write", () => {
  const lost = (one: Operation): Operation => ({ ...one, status: "info" });

  it("may take effect late or never, but cannot be undone", () => {
    const open = lost(write("A", "x", 1, 0, 1));
    expect(checkHistory([open, read("B", "x", null, 5, 6)], "linearizable").type).toBe("holds");
    expect(checkHistory([open, read("B", "x", null, 5, 6), read("B", "x", 1, 7, 8)], "linearizable").type).toBe(
      "holds",
    );
    expect(checkHistory([open, read("B", "x", 1, 5, 6), read("B", "x", null, 7, 8)], "linearizable").type).toBe(
      "violated",
    );
  });

  it("takes effect at most once", () => {
    const history = [
      lost(write("A", "x", 1, 0, 1)),
      read("B", "x", 1, 2, 3),
      write("B", "x", 2, 4, 5),
      read("B", "x", 1, 6, 7),
    ];
    expect(checkHistory(history, "linearizable").type).toBe("violated");
    const twice = [lost(write("C", "x", 1, 0, 1)), ...history];
    expect(checkHistory(twice, "linearizable").type).toBe("holds");
  });

  it("is not consumed at a point where it would change nothing", () => {
    // The indeterminate write of 1 is a no-op at first, but is needed after the write of 2.
    const history = [
      write("B", "x", 1, 0, 1),
      lost(write("A", "x", 1, 2, 3)),
      read("B", "x", 1, 4, 5),
      write("B", "x", 2, 6, 7),
      read("B", "x", 1, 8, 9),
    ];
    expect(checkHistory(history, "linearizable").type).toBe("holds");
  });
});

describe("compare-and-set and append", () => {
  const cas = (
    process: string,
    from: JsonValue,
    to: JsonValue,
    times: readonly [number, number],
    output = true,
  ): Operation => operation("cas", process, "x", [from, to], times, output);
  const append = (process: string, value: JsonValue, ...times: readonly [number, number]): Operation =>
    operation("append", process, "k", value, times);

  it("exactly one of two competing compare-and-sets succeeds", () => {
    const start = write("A", "x", 0, 0, 1);
    expect(checkHistory([start, cas("A", 0, 1, [2, 9]), cas("B", 0, 2, [3, 8], false)], "linearizable").type).toBe(
      "holds",
    );
    expect(checkHistory([start, cas("A", 0, 1, [2, 9]), cas("B", 0, 2, [3, 8])], "linearizable").type).toBe("violated");
    expect(checkHistory([start, cas("A", 0, 1, [2, 9], false)], "linearizable").type).toBe("violated");
  });

  it("appends to strings and lists must appear in an order that respects real time", () => {
    expect(
      checkHistory([append("A", "a", 0, 5), append("B", "b", 1, 4), read("C", "k", "ba", 6, 7)], "linearizable").type,
    ).toBe("holds");
    expect(
      checkHistory([append("A", "a", 0, 1), append("B", "b", 2, 3), read("C", "k", "ba", 6, 7)], "linearizable").type,
    ).toBe("violated");
    expect(
      checkHistory([append("A", 1, 0, 5), append("B", 2, 1, 4), read("C", "k", [2, 1], 6, 7)], "linearizable").type,
    ).toBe("holds");
    expect(checkHistory([read("C", "k", "", 0, 1), append("A", "a", 0, 5)], "linearizable").type).toBe("holds");
  });
});

describe("undecided verdicts", () => {
  it("are given for causal memory when a value is written twice", () => {
    const history = [write("A", "x", 1, 0, 1), write("B", "x", 1, 0, 1), read("C", "x", 1, 2, 3)];
    const verdict = checkHistory(history, "causal");
    expect(verdict).toMatchObject({ type: "undecided", because: "ambiguous" });
    expect(verdict.type === "undecided" && verdict.says).toContain("was written 2 times");
  });

  it("give way to a violation that the unambiguous operations prove", () => {
    const history = [
      write("A", "y", 1, 0, 1),
      write("B", "y", 1, 0, 1),
      read("C", "y", 1, 2, 3),
      write("A", "x", 1, 4, 5),
      read("A", "x", null, 6, 7),
    ];
    expect(checkHistory(history, "causal").type).toBe("violated");
  });

  it("are given when the search budget is exhausted", () => {
    const rivals = Array.from({ length: 16 }, (_, index) =>
      operation("cas", `P${index}`, "x", [index % 4, (index + 1) % 4], [0, 100 - index], true),
    );
    const history = [write("A", "x", 0, -5, -4), ...rivals];
    const poor = checkHistory(history, "linearizable", { limits: { configurationsMax: 10, bytesMax: 2 ** 24 } });
    expect(poor).toMatchObject({ type: "undecided", because: "budget" });
    expect(checkHistory(history, "linearizable").type).toBe("holds");
  });

  it("are given for a malformed history", () => {
    expect(checkHistory([write("A", "x", 1, 5, 2)], "pram")).toMatchObject({ type: "undecided", because: "malformed" });
    const overlapping = checkHistory([write("A", "x", 1, 0, 5), read("A", "x", 1, 3, 4)], "linearizable");
    expect(overlapping.type === "undecided" && overlapping.says).toBe(
      "Process A calls operation 2 while its operation 1 is still open.",
    );
  });
});

describe("checkIncrementally", () => {
  it("reaches the same verdict as checkHistory, and its progress never decreases", () => {
    // Values repeat, so no read identifies its write and the checker has to search.
    const history = Array.from({ length: 2000 }, (_, index) => [
      write("A", "x", index % 3, index * 4, index * 4 + 1),
      read("B", "x", index % 3, index * 4 + 2, index * 4 + 3),
    ]).flat();
    let last = 0;
    let reports = 0;
    const search = checkIncrementally(history, "linearizable");
    let step = search.next();
    for (; !step.done; step = search.next()) {
      expect(step.value.statesChecked).toBeGreaterThanOrEqual(last);
      last = step.value.statesChecked;
      reports++;
    }
    expect(step.value.type).toBe(checkHistory(history, "linearizable").type);
    expect(reports).toBeGreaterThan(1);
  });
});
