// The moves that a menu offers, and what it says about them.
import { describe, expect, it } from "vitest";
import { sum } from "#base/numbers";
import { flightsAt, longestTimer, paceAt } from "#simulator/lab-kit/moves/flights";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { messageFields, obstacleOf, caveatOn } from "#simulator/lab-kit/play/messages";
import { actionsOf, moveLabel } from "#simulator/lab-kit/moves/moves";
import {
  allMoves,
  clockMoves,
  healingMoves,
  linkMoves,
  oneWayMoves,
  partitionMoves,
  toleratedFaults,
} from "#simulator/lab-kit/moves/offers";
import { sidesOf } from "#simulator/lab-kit/moves/partition";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act, isCutShort, outlookOf, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { findLab } from "#simulations/index";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { liveDiagram } from "#programs/webview/player/turn/live-diagram";

const raft = findLab("raft")!;
const { presenter } = raft;
const cluster = (parameters = {}): Turn => startTurn(raft, { parameters: { servers: 5, ...parameters } });
const timeOut = (turn: Turn, node: string): Turn =>
  act(
    turn,
    allMoves(turn).find((move) => move.kind === "timer" && move.node === node)!,
  );
const requestTo = (turn: Turn, node: string) =>
  worldAt(turn).packets.findLast(
    ({ to, message }) => to === node && presenter.message(message).term === "RequestVote",
  )!;

it("comes to rest although heartbeats would go on for ever, and shows them faster than news", () => {
  const { run, cursor } = settle(cluster());
  expect([isCutShort(settle(cluster())), longestTimer(run, cursor) > 0]).toEqual([false, true]);
  const onScreen = (isRoutine: boolean): number => {
    const isAlike = (at: number) => new Set(flightsAt(run, at).map((flight) => flight.isRoutine));
    const at = run.worlds.findIndex((_, each) => isAlike(each).size === 1 && isAlike(each).has(isRoutine));
    const flights = flightsAt(run, at);
    return sum(flights.map(({ from, due }) => due - from)) / flights.length / paceAt(run, at, 0);
  };
  expect([onScreen(true), onScreen(false)].map(Math.round)).toEqual([800, 1500]);
});

it("lists a message's texts without quotation marks", () =>
  expect(messageFields({ type: "Vote", for: "S1" }, presenter)).toEqual([{ name: "for", value: "S1" }]));

describe("a one-way cut", () => {
  const link = ["S1", "S2"] as const;

  it("is offered in each direction, drawn as an arrow, and can be completed or healed", () => {
    const start = cluster();
    const moves = oneWayMoves(start, link);
    expect(moves.map((move) => moveLabel(start, move))).toEqual([
      "Block messages from S1 to S2",
      "Block messages from S2 to S1",
    ]);
    const blocked = act(start, moves[1]!);
    expect(oneWayMoves(blocked, link)).toEqual([]);
    expect(linkMoves(blocked, link).map(({ kind }) => kind)).toEqual(["cut", "heal"]);
    const heads = (turn: Turn) =>
      diagramShapes(
        liveDiagram(turn, turn, { size: { width: 900, height: 500 }, presenter, showsLegend: false }),
      ).filter(({ key }) => /^link .* head$/.test(key));
    expect([blocked, act(blocked, { kind: "cut", links: [link] })].map((turn) => heads(turn).length)).toEqual([1, 0]);
  });

  it("is described when it leaves Raft's leader unable to receive", () => {
    const start = cluster({ servers: 3 });
    const links = [
      ["S2", "S1"],
      ["S3", "S1"],
    ] as const;
    expect(outlookOf(act(start, { kind: "cut", links, oneWay: true })).headline).toBe(
      "S1 can send, but cannot hear from a majority.",
    );
  });
});

describe("a partition", () => {
  const split = (start: Turn, index: number): Turn => act(start, partitionMoves(start, "S1")[index]!);

  it("takes one move to make, and one to heal", () => {
    const start = cluster();
    expect(partitionMoves(start, "S1").map((move) => moveLabel(start, move))).toEqual([
      "Split S1, S2 from S3, S4, S5",
      "Split S1, S3 from S2, S4, S5",
      "Split S1, S4 from S2, S3, S5",
      "Split S1, S5 from S2, S3, S4",
    ]);
    const parted = split(start, 0);
    expect(worldAt(parted).cuts).toHaveLength(6);
    expect(worldAt(act(parted, healingMoves(parted)[0]!)).cuts).toEqual([]);
  });

  it("is not offered where it would only isolate a node, nor seen in a missing or extra link", () => {
    expect(partitionMoves(cluster({ servers: 3 }), "S1")).toEqual([]);
    const cuts = worldAt(split(cluster(), 0)).cuts.map(({ link }) => link);
    const nodes = ["S1", "S2", "S3", "S4", "S5"];
    expect([sidesOf(nodes, cuts.slice(1)), sidesOf(nodes, [...cuts, ["S4", "S5"]])]).toEqual([undefined, undefined]);
  });

  it("is drawn as a divide if a line can part the sides, and otherwise as cut links", () => {
    const drawn = (index: number): readonly boolean[] => {
      const turn = split(cluster(), index);
      const diagram = liveDiagram(turn, turn, { size: { width: 700, height: 520 }, presenter, showsLegend: false });
      return [/^divide$/, /^link /].map((pattern) => diagramShapes(diagram).some(({ key }) => pattern.test(key)));
    };
    expect([drawn(0), drawn(1)]).toEqual([
      [true, false],
      [false, true],
    ]);
  });
});

describe("a message's menu", () => {
  it("lists every field, with nested ones under the vocabulary's names", () => {
    const word = (term: string): string => (term === "last.index" ? "lastLogIndex" : term);
    const message = { type: "Ask", term: 4, last: { index: 2, term: 1 }, entries: [{ term: 1 }], vote: null };
    expect(messageFields(message, { ...presenter, word }).map(({ name, value }) => `${name} ${value}`)).toEqual([
      "term 4",
      "lastLogIndex 2",
      "last.term 1",
      "entries [{term: 1}]",
      "vote none",
    ]);
  });

  it("says what holds the message up", () => {
    const asked = timeOut(cluster(), "S2");
    const after = (kind: "crash" | "pause" | "isolate") =>
      obstacleOf(act(asked, { kind, node: "S3" }), requestTo(asked, "S3"), presenter);
    expect([
      obstacleOf(asked, requestTo(asked, "S3"), presenter),
      after("crash"),
      after("pause"),
      after("isolate"),
    ]).toEqual([undefined, "S3 is down.", "S3 is paused.", "The link S2–S3 is cut."]);
  });

  it("warns of a delivery that would be ignored", () => {
    const asked = timeOut(cluster(), "S2");
    const answered = act(asked, { kind: "deliver", id: requestTo(asked, "S3").id });
    const vote = { kind: "deliver", id: worldAt(answered).packets.at(-1)!.id } as const;
    expect(caveatOn(answered, vote, presenter)).toBeUndefined();
    expect(caveatOn(timeOut(answered, "S2"), vote, presenter)).toBe("S2 would ignore this message");
  });
});

it("offers every step and fault that the model enables, if the protocol tolerates them all", () => {
  const turn = timeOut(cluster({ drops: 1, cuts: 1 }), "S2");
  const at = { ...turn, faults: toleratedFaults(turn) };
  const offered = allMoves(at).flatMap((move) => actionsOf(at, move));
  expect(offered).toEqual(
    expect.arrayContaining(at.run.model.enabled(worldAt(at)).filter(({ type }) => type !== "input")),
  );
});

it("offers to reset a drifting clock, although the settings exclude drift", () => {
  const start = cluster();
  const drifting = act(start, { kind: "drift", node: "S1", rate: 2 });
  expect([clockMoves(start, "S1"), clockMoves(drifting, "S1")]).toEqual([[], [{ kind: "drift", node: "S1", rate: 1 }]]);
});
