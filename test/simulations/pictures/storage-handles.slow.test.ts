// What the handles of Dynamo, two-phase commit and VMware FT report, and what their pictures then show.
import { describe, expect, it } from "vitest";
import {
  type Handle,
  type Handled,
  openHandles,
  type Position,
  startingPosition,
} from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { describeOutcome, outcomeOf, stripOf, zonesOf } from "#simulator/lab-kit/handles/outcomes";
import { restingPicture } from "#simulator/lab-kit/handles/resting-picture";
import { rulesOffLine } from "#simulator/lab-kit/story/setup-changes";
import { findLab } from "#simulations/index";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { labelLines } from "../drawn-board";

const open = (lab: string, scenario: string, handles: readonly Handle[], moment?: string): Handled =>
  openHandles(findLab(lab)!, { lab, scenario, ...(moment && { moment }) }, handles);

const crashOfA = (last: number): Handle => ({ moves: { type: "crash", node: "A", nth: 1 }, range: [2, last] });

const zones = (handled: Handled, flipped?: string): readonly string[] =>
  zonesOf(stripOf(handled, startingPosition(handled), 0, flipped)).map(({ name }) => name);

function pictureAt(handled: Handled, position: Position, flipped?: string): string {
  const played = runAt(handled, position, flipped);
  return labelLines({ ...played, cursor: played.to }, false).join("\n");
}

describe("Dynamo", () => {
  const quorums = [{ moves: "writeNodes" }, { moves: "readNodes" }];

  it("misses the lamp exactly when R + W is not greater than N", () => {
    const handled = open("dynamo", "missed-write", quorums, "read");
    for (const W of [1, 2, 3])
      for (const R of [1, 2, 3])
        expect(outcomeOf(runAt(handled, [W, R])), `W = ${W}, R = ${R}`).toEqual(
          R + W > 3 ? { name: "lamp seen", tone: "good" } : { name: "lamp missed", tone: "bad" },
        );
  });

  it("finds no node in both sloppy quorums, and does not call that design a missing rule", () => {
    const played = runAt(open("dynamo", "stand-ins", quorums, "stale"), [2, 2]);
    expect(describeOutcome(played)).toMatch(/^2 \+ 2 is greater than 3, yet no node is in both/);
    expect(rulesOffLine(played)).toBeUndefined();
  });

  it.each([
    ["D", 5, "D E A"],
    ["D", 6, "D E F"],
    ["F", 5, "A B C"],
    ["F", 6, "F A B"],
  ])("stores the book for a key before %s on a ring of %i at %s", (first, nodes, holders) => {
    const handled = open("dynamo", "placement", [{ moves: "first" }, { moves: "nodes" }]);
    expect(outcomeOf(runAt(handled, [first, nodes])).name).toBe(`on ${holders.replaceAll(" ", ", ")}`);
    expect(pictureAt(handled, [first, nodes]).match(/has book/g)).toHaveLength(3);
  });

  it("has a conflict only if Cleo read before the pen arrived", () => {
    const handled = open("dynamo", "early-read", [{ moves: { type: "request", node: "C", nth: 1 }, range: [13, 20] }]);
    expect(zones(handled)).toEqual(["concurrent", "v4 supersedes v3"]);
    expect(pictureAt(handled, [13])).toMatch(/^v3: .*ahead on B\.\nv4: .*ahead on C\.$/m);
  });
});

it("gives an illustration's words their short form only in a narrow panel", () => {
  const played = runAt(open("transaction-commit", "timed-refusal", []), []);
  const wordsAt = (width: number): readonly string[] =>
    diagramShapes(restingPicture(played, { width, height: 480 })).flatMap((shape) =>
      shape.kind === "text" ? shape.text : [],
    );
  expect(wordsAt(600)).toContain("money not taken");
  expect(wordsAt(300)).toContain("undone");
});

describe("transaction commit", () => {
  it("calls a run stuck only if no survivor knows the outcome, which never happens in Paxos Commit", () => {
    const twoPhase = open("transaction-commit", "timed-crash", [crashOfA(50)]);
    expect(zones(twoPhase)).toEqual(["aborts", "can ask", "stuck", "can ask", "commits"]);
    expect(zones(open("transaction-commit", "timed-paxos", [crashOfA(60)]))).toEqual(["aborts", "commits"]);
  });

  it("shows an empty shelf only where Depot refused the order", () => {
    const refusal = open("transaction-commit", "timed-refusal", []);
    expect(pictureAt(refusal, [])).toContain("C: shelf empty");
    expect(pictureAt(open("transaction-commit", "timed-crash", [crashOfA(50)]), [2])).toContain("C: parcel not sent");
  });
});

describe("primary and backup", () => {
  it("loses an acknowledged write only without the Output Rule", () => {
    const handled = open("primary-backup", "output-rule", [crashOfA(800)]);
    expect(zones(handled)).toEqual(["never promised", "saved"]);
    expect(zones(handled, "output")).toEqual(["never promised", "told saved, and lost", "saved"]);
    expect(pictureAt(handled, [200], "output")).toContain("has milk, and has lost the bread");
  });

  it.each([
    ["replayed", "safe"],
    ["test-and-set", "safe"],
    ["stale-read", "goes wrong"],
    ["failover", "saved"],
    ["fencing", "never promised"],
  ])("names a failover's outcome only if there was one: %s is “%s”", (scenario, name) => {
    expect(outcomeOf(runAt(open("primary-backup", scenario, []), [])).name).toBe(name);
  });
});
