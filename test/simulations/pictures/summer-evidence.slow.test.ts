// The pictures of Summer 2021 hold the evidence for what its articles say, and nothing that contradicts them.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { withCast } from "#simulator/lab-kit/story/cast";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { proposalClips } from "#simulator/lab-kit/scenes/proposal-clips";
import { findLab } from "#simulations/index";
import { present } from "#simulator/views/diagram/board/draw";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { textBounds } from "#simulator/views/diagram/shapes";
import { liveDiagram } from "#programs/webview/player/turn/live-diagram";
import { drawnBoard, labelLines } from "../drawn-board";

const pictures = { paxos: "island", "multi-paxos": "island", f4: "moon", clocks: "album", grpc: "phone" };
const told = (id: string) => withCast(findLab(id)!, { pictures });

/** Returns a scenario after `steps` steps, or at its end. */
function positionOf(lab: string, scenario: string, steps?: number) {
  const played = playCue(told(lab), { lab, scenario }, {});
  return { ...played, cursor: steps ?? played.to };
}

const labelsOf = (...place: Parameters<typeof positionOf>) => labelLines(positionOf(...place), false);

/** Returns what a proposal shows before the reader's guess. */
function askedOf(id: string, proposalId: string) {
  const lab = told(id);
  const proposal = lab.proposals.find((each) => each.id === proposalId)!;
  const { asked } = proposalClips(lab, proposal, proposal.result!)!;
  return drawnBoard({ ...asked, cursor: asked.to });
}

const undelivered = (scenario: string, steps?: number) =>
  present(drawnBoard(positionOf("clocks", scenario, steps)).board.arrows)
    .filter(({ id }) => id.startsWith("undelivered"))
    .map(({ from, state }) => `${from}: ${state}`);

test("the release and the request that the telephone call overtakes are drawn", () => {
  expect(undelivered("quick-call", 3)).toEqual(["event 0: context", "event 1: context"]);
});

test("both requests to the crashed laptop are drawn, and end at a cross", () => {
  expect(undelivered("one-silent")).toEqual(["event 4: lost", "event 5: lost"]);
});

test("timestamps are said to sort events, and not to replicate them", () => {
  expect(labelsOf("clocks", "relay")).toContain(
    "verdict: Any laptop that learns of these events sorts them like this.",
  );
});

test("a promise that is not needed stays in the picture", () => {
  expect(labelsOf("paxos", "one-leader")).toContain("reply 1 Oslo Rome: promises | not needed");
});

test("a leader that has promised a higher ballot refuses its own proposal", () => {
  expect(labelsOf("paxos", "one-short", 8)).toContain("vote 1 Oslo Oslo: refused");
});

test("the server that gave the stale answer gives the fresh one, once the read is in the log", () => {
  const answerOf = (scenario: string) => labelsOf("multi-paxos", scenario).find((line) => line.startsWith("Citizen"));
  expect(answerOf("missed-entry")).toMatch(/C: .*eggs/);
  expect(answerOf("logged-read")).toMatch(/C: .*bread/);
});

test("a 12+4 stripe takes sixteen racks, and twelve blocks to decode", () => {
  const labels = labelsOf("f4", "wide-stripe").join("\n");
  expect(labels).toContain("has 12 of 12");
  expect(labels).toContain("rack 16: 16");
});

test("a deleted photo is not shown decrypted before the reader has judged the proposal", () => {
  const photo = askedOf("f4", "lastKeyStore").marks.find((mark) => mark.kind === "photo" && mark.id === "photo");
  expect(photo).toMatchObject({ state: "unknown" });
});

test.each(["checkAtCharge", "cancelLosers"])("gRPC's proposal %s is drawn with Ada's phone", (id) => {
  expect(askedOf("grpc", id).marks.map(({ kind }) => kind)).toContain("phone");
});

test.each([
  [450, 380],
  [640, 420],
  [560, 520],
])("the callout of a lost photo leaves the user uncovered at %i × %i", (width, height) => {
  const lab = told("f4");
  const turn = demonstrate(startDemonstration(lab, "alone"));
  const { size } = fitDiagram({ width, height });
  const diagram = liveDiagram(turn, turn, { size, presenter: lab.presenter, showsLegend: false, isInline: true });
  const shapes = diagramShapes(diagram);
  const labelled = (text: string) =>
    textBounds(shapes.filter((one) => one.kind === "text").find((one) => one.text === text)!);
  const callout = labelled("The photo is lost");
  const name = labelled("User");
  // The face stands directly above the name, and the callout's plate is a little wider than its words.
  expect(callout.x + callout.width / 2 + 12).toBeLessThan(name.x - name.width / 2);
});

test("Session 4 credits Paxos with needing no bound on delay, and not with crash tolerance alone", () => {
  expect(readFileSync("sessions/summer-2021/4-time.md", "utf8")).toMatch(
    /survive a crash without any bound on message delay/,
  );
});

test("the datacentre that holds both the buddy and the XOR says so", () => {
  expect(askedOf("f4", "apartFromBuddy").marks).toContainEqual(expect.objectContaining({ text: "buddy and XOR" }));
});

test("a retry that runs out of time shows how much it had left", () => {
  expect(labelsOf("grpc", "no-time").join("\n")).toMatch(/pay, 200 ms left.*pay, 70 ms left/s);
});
