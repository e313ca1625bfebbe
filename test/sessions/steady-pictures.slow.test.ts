// A scene keeps its drawing under the reader's hand: during its clip, when a turn begins, and after a move.
import { describe, expect, it } from "vitest";
import { uniqueBy } from "#base/maps";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { NodeId } from "#simulator/kernel/protocol";
import { diagramSourceOf, type RunPosition } from "#simulator/lab-kit/story/diagram-of-run";
import type { Lab } from "#simulator/lab-kit/lab";
import { nodeMoves } from "#simulator/lab-kit/moves/offers";
import { takeOver, type TurnStart } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { setupFor } from "#simulator/lab-kit/settings";
import { runOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { withRingsOnly } from "#simulator/lab-kit/story/staged-keyframe";
import { findLab } from "#simulations/index";
import { labOf } from "#reading/model/scene";
import { layOutDiagram } from "#simulator/views/diagram/lay-out-diagram";
import { distance, type Rect } from "#simulator/views/draw/geometry";
import { scenarioRun } from "#test/simulations/scenario-run";
import { isTested, testedLabs } from "#test/simulations/selection";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

const size = { width: 600, height: 480 };

/** A node may move this many pixels, to make room for a turn's buttons. */
const SHIFT_MAX = 60;

/** The scenarios in which nodes move further, with the reason. */
const knownMoves: Readonly<Record<string, readonly [reason: string, ...scenarios: string[]]>> = {
  chord: ["A turn has no bars for the distance to the key.", "lookup", "any-key"],
  clocks: ["A turn gives the album's room to the buttons.", "relay"],
  dynamo: ["A turn makes room above the ring for clients, or in the row for stand-ins.", "missed-write", "read-repair"],
  mapreduce: ["The timeline grows when a crash delays the job.", "slow-mapper"],
  "multi-paxos": ["A turn does not compare round trips.", "shopping-list"],
};

type Places = ReadonlyMap<NodeId, Rect>;

function placesAt(position: RunPosition, live: boolean): Places {
  const { nodes } = layOutDiagram(withRingsOnly(diagramSourceOf(position, { live })), size);
  return new Map(nodes.map(({ node, anchor }) => [node, anchor]));
}

/** Ignores a node that only one of the pictures has, because a picture may omit a node until the run needs it. */
const hasMoved = (before: Places, after: Places): boolean =>
  [...before].some(([node, place]) => distance(place, after.get(node) ?? place) > SHIFT_MAX);

const kindOf = (move: Move): string => (move.kind === "request" ? canonicalJson(move.request) : move.kind);

/** Returns the occasions on which a node moves. The turn begins at the cursor, and tries each request and a crash. */
function movements(start: TurnStart): readonly string[] {
  const still = placesAt(start, false);
  const turn = takeOver(start);
  const live = placesAt(turn, true);
  const offered = [outlookOf(turn).offer ?? [], ...turn.run.model.nodes.map((node) => nodeMoves(turn, node))].flat();
  const moves = uniqueBy(
    offered.filter(({ kind }) => kind === "request" || kind === "crash"),
    kindOf,
  ).slice(0, 5);
  return [
    ...(hasMoved(placesAt({ ...start, cursor: 0 }, false), still) ? ["during the run"] : []),
    ...(hasMoved(still, live) ? ["when a turn begins"] : []),
    ...moves.filter((move) => hasMoved(live, placesAt(settle(act(takeOver(start), move), 8), true))).map(kindOf),
  ];
}

const guides = shippedSeasons.flatMap(({ season }) => season.sessions.map((session) => playGuide(session)));

/** Returns the last state of the last scene that shows each scenario. */
function sceneEnds(id: string): readonly TurnStart[] {
  const ends = guides.flatMap((guide) =>
    guide.scenes.flatMap((scene) => {
      const played = labOf(scene.cue) === id ? runOfScene(guide.lab(id) as Lab, scene) : undefined;
      return played ? { ...played, cursor: played.to } : [];
    }),
  );
  return uniqueBy(ends.toReversed(), ({ scenario }) => scenario.id);
}

/** These have several drawings, so every scenario is checked, both before its first step and at its end. */
const severalDrawings = new Set(["dynamo", "primary-backup", "spanner"]);

const scenarioEnds = (lab: Lab): readonly TurnStart[] =>
  lab.scenarios.flatMap((scenario) => {
    const run = scenarioRun(lab, scenario);
    return [0, run.length].map((cursor) => ({ lab, scenario, setup: setupFor(lab, scenario), run, cursor }));
  });

it.runIf(isTested("primary-backup"))("a violation does not replace the timeline of heartbeats", () => {
  const lab = findLab("primary-backup")!;
  const overrides = { parameters: { shows: "heartbeats" } };
  const changed = lab.scenarios.filter((scenario) => {
    const position = { lab, setup: setupFor(lab, scenario, overrides), run: scenarioRun(lab, scenario, overrides) };
    const placesAfter = (cursor: number): Places => placesAt({ ...position, cursor }, false);
    return hasMoved(placesAfter(0), placesAfter(position.run.length));
  });
  expect(changed.map(({ id }) => id)).toEqual([]);
});

describe("the nodes stay where they are", () => {
  it.each(testedLabs)("in $id", (lab) => {
    const starts = [...sceneEnds(lab.id), ...(severalDrawings.has(lab.id) ? scenarioEnds(lab) : [])];
    const found = starts.flatMap((start) => movements(start).map((when) => ({ id: start.scenario.id, when })));
    const [, ...known] = knownMoves[lab.id] ?? [];
    expect(found.filter(({ id }) => !known.includes(id))).toEqual([]);
    expect(
      known.filter((id) => found.every((one) => one.id !== id)),
      "listed, but steady",
    ).toEqual([]);
  });
});
