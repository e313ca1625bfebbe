// Checks the simulation against the figures in the Chord paper.
import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { chord as typed } from "#simulations/index";
import { fingerTable, type Message, type ChordNode, successorOf } from "#simulations/protocols/chord/state";
import { scenarioOf, scenarioRun } from "../../scenario-run";

const chord = typed as Lab;
const runOf = (id: string) => scenarioRun(chord, scenarioOf(chord, id));

describe("the ring of Figure 4", () => {
  const { worlds, events } = runOf("lookup");
  const nodes = Object.keys(worlds[0]!.nodes);

  it("gives N8 the fingers of the paper", () => {
    expect(fingerTable("N8", nodes)).toEqual(["N14", "N14", "N14", "N21", "N32", "N42"]);
  });

  it.each([
    [10, "N14"],
    [24, "N32"],
    [30, "N32"],
    [38, "N38"],
    [54, "N56"],
    [60, "N1"],
  ])("assigns key %i to %s", (key, node) => {
    expect(successorOf(key, nodes)).toBe(node);
  });

  it("routes a lookup for key 54 from N8 through N42 and N51", () => {
    const asked = events.flatMap(({ sent }) =>
      sent.flatMap(({ to, message }) => ((message as Message).type === "FindSuccessor" ? [to] : [])),
    );
    expect(asked).toEqual(["N42", "N51"]);
  });
});

describe("a ring that starts with two nodes", () => {
  it("splits through failures alone, with the successor lists that an independent search found", () => {
    const { worlds, events } = runOf("real-failures");
    const last = events.findLastIndex(({ action }) => action.type === "crash");
    const lists = ["N8", "N14", "N32"].map((id) => (worlds[last]!.nodes[id]!.state as ChordNode).successors);
    expect(lists).toEqual([
      ["N21", "N8"],
      ["N21", "N32"],
      ["N14", "N21"],
    ]);
  });
});
