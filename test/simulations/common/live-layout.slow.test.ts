// Where a turn's picture puts its switches, buttons and labels, and how the turn is paced.
import { expect, it } from "vitest";
import { flightsAt } from "#simulator/lab-kit/moves/flights";
import { firstChallenge, listedChallenges } from "#simulator/lab-kit/play/challenges";
import { nodeMoves } from "#simulator/lab-kit/moves/offers";
import { startChallenge, startOver, startTurn } from "#simulator/lab-kit/play/start";
import { act, rewind, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { findLab, labs } from "#simulations/index";
import { distance, type Point, type Rect } from "#simulator/views/draw/geometry";
import { shapesIn } from "#simulator/views/diagram/live/free-space";
import { labelRectAt, sweptBy } from "#simulator/views/diagram/live/label-track";
import { turnSource } from "#programs/webview/player/clicks";
import { layOutTurn, verbsTop } from "#programs/webview/player/turn/live-layout";
import { hurryAfter, isIdling } from "#programs/webview/player/turn/pace";
import { layoutsOf, panes } from "../play/live-problems";
import { solve } from "../play/problems";
import { overlap } from "#simulator/views/draw/rects";

it("words a picture's buttons as it words its nodes", () => {
  const turn = startTurn(findLab("anti-entropy")!);
  const presenter = { ...turn.lab.presenter, prose: (text: string) => text.replace("Seoul", "Ben") };
  const options = { size: { width: 700, height: 420 }, presenter, showsLegend: false };
  const texts = layOutTurn(turn, turnSource(turn), options, undefined).buttons.map(({ text }) => text);
  expect(texts.filter((text) => /Seoul|Ben/.test(text))).toEqual(["Call Ben", "Call Ben"]);
});

it("leaves routine messages out of the picture of a win", () => {
  const turn = solve(findLab("raft")!, "lost");
  const won = rewind(turn, turn.wonAt!);
  const [layout] = layoutsOf([won], panes["1000×700"]);
  expect(flightsAt(won.run, won.cursor).length).toBeGreaterThan(layout!.messages.length);
  expect(layout!.messages.filter(({ isQuiet }) => isQuiet)).toEqual([]);
});

it("tries a limited number of places along a route of any length", () => {
  const route = [0, 1e12].map((x) => ({ x, y: 0 }));
  const swept = sweptBy({ route, size: { width: 40, height: 20 }, start: 0, end: 1, offset: { x: 0, y: 0 } });
  expect(swept.length).toBeLessThan(2000);
  expect(swept.at(-1)?.x).toBeCloseTo(1e12, -1);
});

/** Returns the end of a simulation's first opening. */
function opened(id: string): Turn {
  const lab = findLab(id)!;
  return startChallenge(lab, firstChallenge(lab)!.id);
}

const pane = panes["an editor of 1280×720"];

it("puts a person's power switch beside the figure", () => {
  const [layout] = layoutsOf([opened("memcache")], panes["1000×700"]);
  const { rect } = layout!.switches.find(({ node }) => node === "Ann")!;
  expect(distance(rect, layout!.diagram.icons.get("Ann")!)).toBeLessThan(50);
});

it("puts a power switch on each node of Chord's ring", () => {
  const [layout] = layoutsOf([opened("chord")], pane);
  expect(layout!.switches.map(({ node }) => node)).toEqual(layout!.diagram.nodes.map(({ node }) => node));
});

it("leaves the switches off a map of many replicas", () => {
  const few = opened("anti-entropy");
  const many = startOver(few, { parameters: { nodes: 45 } });
  expect(layoutsOf([few, many], pane).map(({ switches }) => switches.length)).toEqual([3, 0]);
});

it("offers to restart the node whose crash wins", () => {
  let turn = startChallenge(findLab("raft")!, "lost", [], { off: ["disk"] });
  const states = ["S1", "S2", "S3"].map((node) => (turn = act(turn, { kind: "crash", node })));
  const kinds = layoutsOf(states, pane)
    .at(-1)!
    .switches.map(({ move }) => move.kind);
  expect([turn.wonAt, kinds]).toEqual([turn.cursor, ["restart", "restart", "restart"]]);
});

it("shows a node's verbs above it if they would cover the requests below it", () => {
  const [layout] = layoutsOf([opened("cops")], pane);
  const isAbove = (id: string): boolean => {
    const { anchor } = layout!.diagram.nodes.find(({ node }) => node === id)!;
    return verbsTop(anchor, layout!) < anchor.y;
  };
  expect(["E1", "Bob"].map(isAbove)).toEqual([false, true]);
});

it("stops a gRPC reply on a cut connection where it was sent", () => {
  const working = settle(
    act(startChallenge(findLab("grpc")!, "falseFailure"), {
      kind: "request",
      node: "Client",
      request: { type: "call" },
    }),
    2,
  );
  const { messages, diagram } = layoutsOf(
    [settle(act(working, { kind: "cut", links: [["Client", "Server"]] }))],
    pane,
  )[0]!;
  const charge = diagram.bodies.find((shape) => shape.kind === "text" && shape.text === "€") as Point;
  expect(distance(messages.find(({ label }) => label === "reply")!.route[0]!, charge)).toBeLessThan(15);
});

it("leaves room to click the link between Spanner's servers", () => {
  const [a, b] = layoutsOf([opened("spanner")], { width: 480, height: 398 })[0]!.diagram.nodes.map(
    ({ anchor }) => anchor,
  );
  expect(b!.y - a!.y - a!.height).toBeGreaterThan(20);
});

it.each([
  ["spanner", 298, ["4 ms fast", "4 ms slow", "Ann waits", "clock now"]],
  ["anti-entropy", 298, ["version 1", "higher wins"]],
])("%s keeps the labels of its lesson in the smallest pane", (id, height, labels) => {
  const shapes = shapesIn(layoutsOf([opened(id)], { width: 380, height })[0]!.diagram);
  expect(shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : []))).toEqual(expect.arrayContaining(labels));
});

it.each([
  { width: 480, height: 362 },
  { width: 380, height: 286 },
])("keeps a server's countdown off the other servers at $width×$height", (size) => {
  const waiting = opened("transaction-commit");
  const crashed = act(waiting, { kind: "crash", node: "A" });
  const turns = [waiting, crashed].flatMap((turn) => Array.from({ length: 8 }, (_, steps) => settle(turn, steps)));
  const covered = layoutsOf(turns, size).flatMap(({ countdowns, diagram }) =>
    countdowns.map(({ node, rect }) =>
      diagram.nodes.some((other) => other.node !== node && overlap(other.anchor, rect) > 0),
    ),
  );
  expect(new Set(covered)).toEqual(new Set([false]));
});

it("counts the updates that no longer fit on a chain's servers", () => {
  let turn = opened("chain-replication");
  for (let count = 0; count < 4; count++) turn = settle(act(turn, nodeMoves(turn, "A")[0]!));
  const { bodies } = layoutsOf([turn], pane)[0]!.diagram;
  expect(bodies.filter((shape) => shape.kind === "text" && shape.text.endsWith("+ 1 older"))).toHaveLength(3);
});

it("holds the whole of a gRPC response when the user holds the one message that is drawn", () => {
  const start = startChallenge(findLab("grpc")!, "falseFailure");
  const paying = settle(act(start, { kind: "request", node: "Client", request: { type: "call" } }), 3);
  const [reply, other] = layoutsOf([paying], pane)[0]!.messages;
  const { run } = settle(act(paying, { kind: "hold", id: reply!.packet.id }));
  const arrivals = run.events
    .slice(paying.cursor)
    .filter(({ index, node }) => node === "Client" && run.steps[index]!.action.type === "deliver");
  expect([reply!.label, other, arrivals]).toEqual(["reply", undefined, []]);
});

it("labels each broadcast of the Synod's race, clear of the servers' heads", () => {
  const turn = opened("paxos");
  const racing = act(turn, { kind: "request", node: "Rome", request: { decree: "coffee" } });
  const { messages, diagram } = layoutsOf([turn, racing], pane)[1]!;
  const isClear = (rect: Rect): boolean => diagram.nodes.every(({ anchor }) => overlap(anchor, rect) === 0);
  const labelled = messages.flatMap(({ label, track }) => (track ? [{ label, track }] : []));
  expect(new Set(labelled.map(({ label }) => label))).toEqual(new Set(["tea is chosen", "join ballot 2?"]));
  expect(labelled.filter(({ track }) => !sweptBy(track).every(isClear))).toEqual([]);
});

it("labels each message of a tangled broadcast at its receiver", () => {
  const turn = opened("fast-paxos");
  const move = nodeMoves(turn, "Bob").find(({ kind }) => kind === "request");
  const { messages, diagram } = layoutsOf([act(turn, move!)], pane)[0]!;
  const sent = messages.filter(({ packet }) => "node" in move! && packet.from === move.node);
  const nearest = sent.map(({ track }) => {
    const at = labelRectAt(track!, 0);
    return diagram.nodes
      .toSorted((a, b) => Math.abs(a.anchor.x - at.x) - Math.abs(b.anchor.x - at.x))
      .find(({ figure, node }) => !figure && node !== "Lead")?.node;
  });
  expect(nearest).toEqual(["A", "B", "C", "D", "E"]);
});

it("hurries through a wait, but not through a healthy system's heartbeats", () => {
  const turn = opened("raft");
  expect([isIdling(turn), isIdling(act(turn, { kind: "crash", node: "S1" }))]).toEqual([true, false]);
  expect([hurryAfter(500, "routine"), hurryAfter(60_000, "routine")]).toEqual([1, 4]);
});

it("lists first the goal to try first", () => {
  for (const lab of labs) {
    const { id } = firstChallenge(lab)!;
    expect(listedChallenges(lab)[0]?.id, lab.id).toBe(id);
  }
});
