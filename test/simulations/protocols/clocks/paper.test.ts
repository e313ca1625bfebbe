// Checks the simulation against the claims of "Time, Clocks, and the Ordering of Events", section by section.
import { describe, expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { phraseToText } from "#simulator/kernel/phrase";
import { happenedBefore as tracedBefore } from "#simulator/kernel/trace";
import { type ClocksTypes, eventsOf, happenedBefore, resourceHolders } from "#simulations/protocols/clocks/state";
import { precedes, type Stamp, type TotalOrder } from "#simulations/protocols/clocks/total-order";
import { clocks as logicalClocks } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { publicTrace } from "../../public-trace";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { setupFor } from "#simulator/lab-kit/settings";
import { scenarioOf, scenarioRun } from "../../scenario-run";
import { acts, asks, exchange, freed, onlyEvents, system, telephones, writes } from "./system";

describe("The Partial Ordering", () => {
  const exchanged = [
    acts("P0"),
    writes("P0", "P1"),
    acts("P2"),
    cue.deliver("message", "P0", "P1"),
    writes("P1", "P2"),
    cue.deliver("message", "P1", "P2"),
  ];

  it("→ holds within a process, along a message and transitively, and is irreflexive", () => {
    const { run } = system(exchanged, { parameters: onlyEvents });
    const all = eventsOf(publicTrace(run));
    const of = (process: number, nth: number) => all[process]![nth]!;
    expect(happenedBefore(of(0, 0), of(0, 1))).toBe(true);
    expect(happenedBefore(of(0, 1), of(1, 0))).toBe(true);
    expect(happenedBefore(of(0, 0), of(2, 1))).toBe(true);
    expect(happenedBefore(of(2, 1), of(0, 0))).toBe(false);
    expect(all.flat().some((event) => happenedBefore(event, event))).toBe(false);
  });

  it("concurrency is not transitive", () => {
    const { of } = system(exchanged, { parameters: onlyEvents });
    const concurrent = (a: readonly [number, number], b: readonly [number, number]): boolean =>
      !happenedBefore(of(...a), of(...b)) && !happenedBefore(of(...b), of(...a));
    expect([concurrent([0, 0], [2, 0]), concurrent([2, 0], [1, 1]), concurrent([0, 0], [1, 1])]).toEqual([
      true,
      true,
      false,
    ]);
  });

  it("agrees with the kernel's vector clocks on every pair of events", () => {
    const { run, events } = system([...freed, asks("P0"), asks("P1"), asks("P2")], {
      parameters: { calls: 0 },
      more: 40,
    });
    const all = events();
    expect(all).toHaveLength(run.events.length);
    for (const a of all)
      for (const b of all) expect(happenedBefore(a, b)).toBe(tracedBefore(run.events[a.step]!, run.events[b.step]!));
  });
});

describe("Logical Clocks", () => {
  it("IR1: a process advances its clock between any two successive events", () => {
    const { events, said } = system([acts("P0"), acts("P0"), writes("P0", "P1")], { parameters: onlyEvents });
    expect(events().map(({ stamp }) => stamp.clock)).toEqual([1, 2, 3]);
    expect(said()).toBe("The clock advances from 2 to 3.");
  });

  it("IR2(a): a message carries the clock of the event that sends it", () => {
    const { sent } = system([acts("P0"), writes("P0", "P1")], { parameters: onlyEvents });
    expect(sent("message")[0]?.message).toMatchObject({ clock: 2 });
  });

  it("IR2(b): the receiver sets its clock beyond the message's timestamp, and then the receipt happens", () => {
    const { of, said } = system([acts("P0"), acts("P0"), writes("P0", "P1"), cue.deliver("message", "P0", "P1")], {
      parameters: onlyEvents,
    });
    expect(of(1, 0).stamp).toEqual({ clock: 4, process: 1 });
    expect(said()).toMatch(/\b0 to 4\b/);
  });

  it("IR2(b): a clock never goes back", () => {
    const { process, said } = system(
      [writes("P0", "P1"), acts("P1"), acts("P1"), acts("P1"), cue.deliver("message", "P0", "P1")],
      { parameters: onlyEvents },
    );
    expect(process("P1").clock).toBe(4);
    expect(said()).toMatch(/already.*\b4\b/);
  });

  it("the converse of the Clock Condition is false", () => {
    const { events } = system([acts("P0"), acts("P1"), acts("P1")], { parameters: onlyEvents });
    const [a, , b] = events();
    expect(a!.stamp.clock).toBeLessThan(b!.stamp.clock);
    expect(happenedBefore(a!, b!)).toBe(false);
  });
});

describe("Ordering the Events Totally: the relation ⇒", () => {
  const stamps = (clock: number, processes: number): readonly Stamp[] =>
    Array.from({ length: processes }, (_, process) => ({ clock, process }));
  const inOrder = (ordering: TotalOrder, list: readonly Stamp[]): readonly Stamp[] =>
    list.toSorted((a, b) => (precedes(ordering, a, b) ? -1 : 1));

  it("a ⇒ b if C(a) < C(b), or if they are equal and a's process comes first", () => {
    const ordering: TotalOrder = { ties: "fixed", processes: 3 };
    expect(precedes(ordering, { clock: 1, process: 2 }, { clock: 2, process: 0 })).toBe(true);
    expect(precedes(ordering, { clock: 2, process: 0 }, { clock: 2, process: 2 })).toBe(true);
    expect(precedes(ordering, { clock: 2, process: 2 }, { clock: 2, process: 0 })).toBe(false);
  });

  it("footnote 3: for C_i(a) = C_j(b) and j < i, a ⇒ b if j < C_i(a) mod N ≤ i, and b ⇒ a otherwise", () => {
    for (let processes = 2; processes <= 7; processes++) {
      for (let clock = 0; clock < 3 * processes; clock++) {
        for (let i = 1; i < processes; i++)
          for (let j = 0; j < i; j++) {
            const a = { clock, process: i };
            const b = { clock, process: j };
            const aFirst = j < clock % processes && clock % processes <= i;
            const ordering: TotalOrder = { ties: "rotating", processes };
            expect([precedes(ordering, a, b), precedes(ordering, b, a)]).toEqual([aFirst, !aFirst]);
          }
      }
    }
  });

  it("footnote 3: each process comes first once in every N clock values", () => {
    const firsts = [0, 1, 2, 3, 4].map((clock) =>
      inOrder({ ties: "rotating", processes: 5 }, stamps(clock, 5)).map(({ process }) => process),
    );
    expect(firsts).toEqual([
      [0, 1, 2, 3, 4],
      [1, 2, 3, 4, 0],
      [2, 3, 4, 0, 1],
      [3, 4, 0, 1, 2],
      [4, 0, 1, 2, 3],
    ]);
  });

  it.each(["fixed", "rotating", "random"] as const)(
    "ties broken by a %s order: the order is total and acyclic",
    (ties) => {
      for (let processes = 2; processes <= 6; processes++)
        for (let clock = 0; clock < 20; clock++) {
          const ordering: TotalOrder = { ties, processes };
          const row = inOrder(ordering, stamps(clock, processes));
          row.forEach((a, at) =>
            row.slice(at + 1).forEach((b) => {
              expect([precedes(ordering, a, b), precedes(ordering, b, a)]).toEqual([true, false]);
            }),
          );
        }
    },
  );

  it("⇒ is not unique: another order of the processes gives another total order, while → stays as it is", () => {
    const script = [acts("P0"), acts("P1"), acts("P2")];
    const order = (ties: TotalOrder["ties"]) => {
      const stamped = system(script, { parameters: { ...onlyEvents, ties } })
        .events()
        .map(({ stamp }) => stamp);
      return inOrder({ ties, processes: 3 }, stamped).map(({ process }) => process);
    };
    expect([order("fixed"), order("rotating")]).toEqual([
      [0, 1, 2],
      [1, 2, 0],
    ]);
  });
});

describe("Ordering the Events Totally: the five rules", () => {
  it("initially P0 holds the resource, and every queue holds only T₀:P0, which precedes every timestamp", () => {
    const { process, run } = system([]);
    expect(["P0", "P1", "P2"].map((id) => process(id).queue)).toEqual([1, 2, 3].map(() => [{ clock: -1, process: 0 }]));
    expect(resourceHolders(publicTrace(run))).toEqual(["P0"]);
    expect(process("P1").clock).toBeGreaterThan(-1);
  });

  it("rule 1: a requester sends T_m:P_i to every other process and queues it", () => {
    const { process, sent } = system([...freed, asks("P1")]);
    expect(
      sent("request").map(({ to, message }) => [to, message.type === "request" && [message.clock, message.process]]),
    ).toEqual([
      ["P0", [3, 1]],
      ["P2", [3, 1]],
    ]);
    expect(process("P1").queue).toEqual([{ clock: 3, process: 1 }]);
  });

  it("rule 2: a receiver queues the request and sends a timestamped acknowledgment", () => {
    const { process, sent } = system([...freed, asks("P1"), cue.deliver("request", "P1", "P2")]);
    expect(process("P2").queue).toEqual([{ clock: 3, process: 1 }]);
    expect(sent("acknowledgment", "P2")).toMatchObject([{ to: "P1", message: { clock: 4 } }]);
  });

  it("rule 2: the acknowledgment may be omitted after a later-timestamped message", () => {
    const script = [
      ...freed,
      asks("P1"),
      asks("P2"),
      acts("P2"),
      writes("P2", "P1"),
      cue.deliver("request", "P1", "P2"),
    ];
    expect(system(script, { parameters: { sparing: true } }).sent("acknowledgment", "P2")).toEqual([]);
    expect(system(script).sent("acknowledgment", "P2")).toHaveLength(1);
    const early = [...freed, asks("P2"), asks("P1"), cue.deliver("request", "P1", "P2")];
    expect(system(early, { parameters: { sparing: true } }).sent("acknowledgment", "P2")).toHaveLength(1);
  });

  it("rule 3: a releasing process dequeues its request and notifies every other process", () => {
    const { process, sent } = system([cue.timer("P0")]);
    expect(process("P0").queue).toEqual([]);
    expect(sent("release").map(({ to, message }) => [to, message.type === "release" && message.clock])).toEqual([
      ["P1", 1],
      ["P2", 1],
    ]);
  });

  it("rule 4: a release removes only its sender's requests", () => {
    const { process } = system([asks("P1"), cue.deliver("request", "P1", "P2"), ...freed]);
    expect(process("P2").queue).toEqual([{ clock: 1, process: 1 }]);
  });

  it("rule 5(i): a request is granted only when it is first on its own queue by ⇒", () => {
    const script = [...freed, asks("P1"), asks("P2"), ...exchange("P2", "P0"), ...exchange("P2", "P1")];
    const waiting = system([
      ...script.slice(0, 5),
      cue.deliver("request", "P1", "P2"),
      ...script.slice(5, 7),
      cue.deliver("request", "P2", "P1"),
      cue.deliver("acknowledgment", "P1", "P2"),
    ]);
    expect(resourceHolders(publicTrace(waiting.run))).toEqual([]);
    expect(waiting.said()).toContain("3:P2 must wait, because 3:P1 is ahead of it.");
  });

  it("rule 5(ii): a grant needs a later-timestamped message from every other process", () => {
    const half = [...freed, asks("P1"), ...exchange("P1", "P0")];
    const { run, said } = system(half);
    expect(resourceHolders(publicTrace(run))).toEqual([]);
    expect(said()).toContain("3:P1 must wait, because no later message has come from P2.");
    expect(resourceHolders(publicTrace(system([...half, ...exchange("P1", "P2")]).run))).toEqual(["P1"]);
  });

  it("rule 5(ii): any later message counts, including one with an equal timestamp that loses the tie", () => {
    // P2's message and both requests have timestamp 2, so the process number decides which is later under ⇒.
    const script = [
      cue.timer("P0"),
      acts("P1"),
      asks("P1"),
      acts("P2"),
      writes("P2", "P0"),
      asks("P0"),
      cue.deliver("message", "P2", "P0"),
      cue.deliver("request", "P1", "P0"),
    ];
    expect(resourceHolders(publicTrace(system(script).run))).toEqual(["P0"]);
    const other = [
      acts("P1"),
      cue.timer("P0"),
      asks("P0"),
      asks("P1"),
      cue.deliver("release", "P0", "P1"),
      cue.deliver("request", "P0", "P1"),
    ];
    expect(system(other, { parameters: { processes: 2 } }).said()).toContain(
      "2:P1 must wait, because 2:P0 is ahead of it, and no later message has come from P0.",
    );
  });

  it.each([2, 3, 4, 7, 12])(
    "with %i processes a use of the resource takes 3(N − 1) messages; sparing acknowledgments saves some of the N − 1",
    (processes) => {
      const threeAsk = scenarioOf(logicalClocks, "three-ask");
      const run = scenarioRun(logicalClocks, threeAsk, { parameters: { processes } });
      const messages = logicalClocks.measures.find(({ id }) => id === "messages")!;
      expect(
        evaluateMeasure(messages, run as never, setupFor(logicalClocks, threeAsk, { parameters: { processes } })),
      ).toBe(3 * (processes - 1));
      const parameters = { processes, sparing: true };
      const sparing = scenarioRun(logicalClocks, threeAsk, { parameters });
      const fewer = evaluateMeasure(messages, sparing as never, setupFor(logicalClocks, threeAsk, { parameters }))!;
      expect(fewer).toBeGreaterThanOrEqual(2 * (processes - 1));
      expect(fewer).toBeLessThanOrEqual(3 * (processes - 1));
    },
  );

  it("causally related requests are granted in order", () => {
    const script = [...freed, asks("P1"), cue.deliver("request", "P1", "P2"), asks("P2")];
    const { run, events, of } = system(script, { parameters: { requests: 1, calls: 0 }, more: 60 });
    const [first, second] = events().filter(({ asks }) => asks);
    const granted = ["P1", "P2"].map((id) =>
      publicTrace<ClocksTypes>(run).steps.findIndex((step) => resourceHolders(step).includes(id)),
    );
    const [one, other] = [1, 2].map((at) =>
      eventsOf(publicTrace(run))[at]!.find(({ step }) => step === granted[at - 1])!,
    );
    expect([first, second]).toEqual([of(1, 1), of(2, 2)]);
    expect(happenedBefore(first!, second!)).toBe(true);
    expect(happenedBefore(one!, other!)).toBe(true);
  });

  it("one failed process blocks all the others", () => {
    const run = scenarioRun(logicalClocks, scenarioOf(logicalClocks, "one-silent"), {});
    const longer = simulate(run, chooseBySeed, 1000);
    expect(longer.length).toBe(run.length);
    expect(longer.model.enabled(longer.last).every(({ type }) => type === "restart")).toBe(true);
  });
});

describe("Anomalous Behavior", () => {
  const call = [
    cue.timer("P0"),
    cue.deliver("release", "P0", "P1"),
    asks("P1"),
    telephones("P1", "P2"),
    cue.deliver("call", "P1", "phone"),
    cue.deliver("call", "phone", "P2"),
  ];

  it("a call advances no clock and can outrun the request that it mentions", () => {
    const { process, run } = system(call.slice(0, 4));
    expect([process("P1").clock, eventsOf(publicTrace(run))[1]!.length]).toEqual([3, 2]);
    expect(resourceHolders(publicTrace(system(call).run))).toEqual([]);
    expect(run.last.packets.some(({ message, to }) => message.type === "request" && to === "P2")).toBe(true);
  });

  it("a request caused by a call can be ordered before its cause", () => {
    const { process, run } = system(call, { off: ["by-hand"] });
    expect([process("P1").own, process("P2").own]).toEqual([
      { clock: 3, process: 1 },
      { clock: 1, process: 2 },
    ]);
    expect(run.verdicts().find(({ property }) => property === "no-anomaly")?.decidedAt).toBe(6);
  });

  it("passing on the timestamp gives the friend's request a later one", () => {
    const { process, said } = system(call);
    expect(process("P2").own).toEqual({ clock: 4, process: 2 });
    expect(said()).toContain("The caller passed on the timestamp of 3:P1, so the friend's request gets a later one.");
  });
});

describe("vector clocks (not in the paper)", () => {
  it("match the kernel's vector clocks entry by entry", () => {
    const { run } = system([...freed, asks("P0"), asks("P1"), asks("P2")], { parameters: { calls: 0 }, more: 40 });
    for (const { index, node, vector } of run.events) {
      const state = run.worlds[index + 1]!.nodes[node!]!.state;
      expect(state.kind === "process" && state.vector).toEqual(vector);
    }
  });
});

it.each([
  ["tie-fixed", "P1", "P2", "lower"],
  ["tie-rotating", "P1", "P0", "higher"],
])("the key step of %s is where the tie is broken, and its summary explains how", (id, winner, loser, number) => {
  const scenario = scenarioOf(logicalClocks as Lab, id);
  const run = scenarioRun(logicalClocks as Lab, scenario);
  const step = run.events.findIndex((event, at) =>
    scenario.moments[0]!.when(event, run.worlds[at + 1]!, run.worlds[at]!),
  );
  const point = (logicalClocks as Lab).summarizeStep?.(
    run.events[step]!,
    run.worlds[step + 1]!,
    run.worlds[step]!,
    setupFor(logicalClocks as Lab, scenario),
  );
  expect(point && phraseToText(point.phrase)).toMatch(
    new RegExp(`^${winner} gets the resource before ${loser}, whose request has the same timestamp \\d+\\.$`),
  );
  expect(point && phraseToText(point.reason ?? [])).toContain(`favours the ${number} process number`);
});
