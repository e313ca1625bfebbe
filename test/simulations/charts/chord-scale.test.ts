// The chart's lookups agree with the paper, and with the protocol on the ring of Figure 4.
import { expect, it } from "vitest";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { stripOf } from "#simulator/lab-kit/handles/outcomes";
import { meanHops, pathOf, successorOf } from "#simulations/charts/chord-scale/ring";
import { chord } from "#simulations/index";
import { figure4Ring, keys, ringIdOf } from "#simulations/protocols/chord/state";

const ring = figure4Ring.map((node) => ringIdOf(node) / 64);
const namesAlongKeys = (scenario: string): readonly string[] =>
  stripOf(openHandles(chord, { lab: chord.id, scenario }, [{ moves: "key" }]), ["54"], 0).map(({ name }) => name);

it.each([
  ["fingers", "N8 N42 N51"],
  ["successors", "N8 N14 N21 N32 N38 N42 N48 N51"],
] as const)("follows the paper's lookup of key 54 by %s", (routing, path) => {
  expect(pathOf(ring, 1, 54 / 64, routing).map((node) => figure4Ring[node])).toEqual(path.split(" "));
});

it("takes as many hops as the protocol, and finds the same owner, for every key", () => {
  const hops = keys.map((key) => pathOf(ring, 1, key / 64, "fingers").length - 1);
  expect(namesAlongKeys("any-key").map((name) => Number.parseInt(name))).toEqual(hops);
  expect(namesAlongKeys("owners")).toEqual(keys.map((key) => figure4Ring[successorOf(ring, key / 64)]));
});

it("averages about six hops among 4,096 nodes (§V.C)", () => {
  expect(meanHops({ nodes: 4096 }, "fingers")).toBeCloseTo(6, 0);
});
