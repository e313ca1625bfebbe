// A world (the state of the whole network) records the client history, and shares its structure with other worlds.
import { describe, expect, it } from "vitest";
import { checkHistory } from "#simulator/histories/check-model";
import { operationsOf } from "#simulator/histories/client-operations";
import {
  type ClientEvent,
  eventCount,
  historyEventsFrom,
  historyEvents,
  emptyHistory,
  appendEvent,
} from "#simulator/kernel/client-history";
import { Recording } from "#simulator/kernel/recording";
import { clientHistoryProperty, networkModel } from "#simulator/kernel/network";
import type { Protocol } from "#simulator/kernel/protocol";
import { zeroFaultRates } from "#simulator/kernel/timing";

const call = (client: string, kind: "read" | "write" = "read", input: string | null = null): ClientEvent => ({
  type: "call",
  client,
  object: "",
  kind,
  input,
});
const answer = (client: string, output: string | null = null): ClientEvent => ({ type: "answer", client, output });

describe("client history", () => {
  it("preserves order, has a shape determined by its length, and shares chunks with its extensions", () => {
    const events = Array.from({ length: 1000 }, (_, at) => call(`C${at}`));
    const histories = events.reduce(
      (all, event) => [...all, appendEvent(all.at(-1) ?? emptyHistory, event)],
      [emptyHistory],
    );
    expect(historyEvents(histories[1000]!)).toEqual(events);
    expect(histories[1000]!.map(({ length }) => length)).toEqual([512, 256, 128, 64, 32, 8]);
    expect(histories[1000]![0]).toBe(histories[999]![0]);
    expect(histories.map(eventCount)).toEqual(histories.map((_, length) => length));
    for (const from of [0, 1, 511, 512, 900, 999, 1000])
      expect(historyEventsFrom(histories[1000]!, from)).toEqual(events.slice(from));
  });

  it("yields one operation per call, which is indeterminate if the client calls again without a response", () => {
    const operations = operationsOf([
      call("A", "write", "1"),
      call("B"),
      answer("B", "1"),
      call("A"),
      answer("A", "1"),
    ]);
    expect(operations.map(({ process, status, invoked, returned }) => [process, status, invoked, returned])).toEqual([
      ["A", "info", 0, undefined],
      ["B", "ok", 1, 2],
      ["A", "ok", 3, 4],
    ]);
    expect(operationsOf([answer("A")])).toEqual([]);
  });
});

/** A single node that answers each read with the next of `values`, regardless of writes. */
const oracle = (values: readonly string[]): Protocol<number, never, string | null> => ({
  init: () => 0,
  inputs: (state) => (state < values.length ? [null] : []),
  on: (state, event) => {
    if (event.type !== "input") return [state];
    const asked = event.input === null ? call("C") : call("C", "write", event.input);
    return [
      state + 1,
      { type: "record", event: asked },
      { type: "record", event: answer("C", event.input === null ? (values[state] ?? null) : null) },
    ];
  },
});

describe("a run with a history property", () => {
  it("finds the first violating step with few checks, and keeps each step's client events", () => {
    const judged: number[] = [];
    const fresh = clientHistoryProperty<number, never>({ id: "fresh", title: "fresh", kind: "always" }, (events) => {
      judged.push(events.length);
      return checkHistory(operationsOf(events), "monotonic-reads").type !== "violated";
    });
    const values = Array.from({ length: 200 }, (_, at) => (at < 120 ? "new" : "old"));
    const model = networkModel({ protocol: oracle(values), nodes: ["N"], budget: {}, properties: [fresh] });
    const run = new Recording(model, { latency: { kind: "constant", each: 1 }, faults: zeroFaultRates, plan: [] }, 1);
    const ask = (input: string | null): void => run.append({ action: { type: "input", node: "N", input }, at: 0 });
    ask("old");
    ask("new");
    for (let at = 2; at < 100; at++) ask(null);
    expect(run.verdicts()).toEqual([{ property: "fresh", decidedAt: undefined }]);
    for (let at = 100; at < 200; at++) ask(null);
    expect(run.verdicts()).toEqual([{ property: "fresh", decidedAt: 121 }]);
    expect(judged.length).toBeLessThan(12);
    expect(run.events[121]?.recorded).toEqual([call("C"), answer("C", "old")]);
  });
});
