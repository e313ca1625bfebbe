// Dynamo's Merkle trees and gossip.
import { expect, it } from "vitest";
import { seededChoose } from "#simulator/kernel/choice-source";
import { gossip } from "#simulations/charts/catching-up/gossip";
import { buildTrees, findStale, type HashPair, owners } from "#simulations/charts/catching-up/merkle";
import { openPicture } from "./drawn-picture";

it("finds exactly the stale carts, and never shows different hashes with the same digits", () => {
  const misleads = ({ atA, atC, children }: HashPair): boolean =>
    (atA !== atC && atA.slice(0, 3) === atC.slice(0, 3)) || children.some(misleads);
  for (let subset = 0; subset < 2 ** owners.length; subset++) {
    const stale = [...owners.keys()].filter((cart) => (subset >> cart) & 1);
    expect(findStale(buildTrees(stale))).toEqual(stale);
    expect(misleads(buildTrees(stale))).toBe(false);
  }
});

it("repairs a stale cart when it is clicked, and makes a current one stale", () => {
  const targets = openPicture("catching-up/merkle").marks.filter((mark) => mark.kind === "target");
  const afterClick = (owner: string): string =>
    openPicture("catching-up/merkle", {}, { input: { text: targets.find(({ id }) => id === owner)!.move! } }).headline;
  expect(afterClick("Ann")).toContain("one comparison");
  expect(afterClick("Dev")).toBe("A and C compare 11 pairs of hashes, and A sends 2 carts.");
});

it("tells every node once, and only through a node that knew a second earlier", () => {
  const informed = [0];
  for (const round of gossip({ nodes: 50 }, seededChoose(1))) {
    expect(round.filter(({ from }) => !informed.includes(from))).toEqual([]);
    informed.push(...round.map(({ to }) => to));
  }
  expect(informed.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 50 }, (_, node) => node));
});
