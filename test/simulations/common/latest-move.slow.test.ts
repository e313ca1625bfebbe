// A lesson has its guide's numbers, and its words and callouts answer the latest move.
import { describe, expect, it } from "vitest";
import { diagramSourceOf } from "#simulator/lab-kit/story/diagram-of-run";
import { accountOf } from "#simulator/lab-kit/play/account";
import { isRepeatedPrompt, promptAt } from "#simulator/lab-kit/play/first-moves";
import { withFreshCallouts } from "#simulator/lab-kit/play/fresh-callouts";
import { moveLabel } from "#simulator/lab-kit/moves/moves";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { startChallenge, startTurn, takeOver } from "#simulator/lab-kit/play/start";
import { act, advance, outlookOf, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { withCast } from "#simulator/lab-kit/story/cast";
import { accountText } from "#simulator/lab-kit/story/describe-state";
import { findLab } from "#simulations/index";
import { nodeIds } from "#simulations/protocols/f4/state";
import { textBounds } from "#simulator/views/diagram/shapes";
import { turnSource } from "#programs/webview/player/clicks";
import { openTurn } from "#programs/webview/player/state/opening";
import { pause } from "#programs/webview/player/state/playback";
import { layOutTurn } from "#programs/webview/player/turn/live-layout";
import { outcomeOf } from "#programs/webview/player/turn/outcome";
import { voiceOf } from "#programs/webview/player/turn/voice";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";
import { drawnBoard } from "../drawn-board";

const start = (id: string, from?: string): Turn => startTurn(findLab(id)!, {}, from);
const follow = (turn: Turn): Turn => settle(act(turn, promptAt(turn)!.move!));
const make = (turn: Turn, label: string): Turn =>
  act(
    turn,
    allMoves(turn).find((move) => moveLabel(turn, move).startsWith(label))!,
  );
const play = (turn: Turn, ...labels: string[]): Turn => labels.reduce((now, label) => settle(make(now, label)), turn);
const sourceOf = (turn: Turn) => withFreshCallouts(diagramSourceOf(turn, { live: true }), turn);
const layoutOf = (turn: Turn) =>
  layOutTurn(turn, turnSource(turn, false), {
    size: { width: 480, height: 440 },
    presenter: turn.lab.presenter,
    showsLegend: false,
  });

function textsOf(turn: Turn) {
  const { ground, bodies, label = [] } = layoutOf(turn).diagram;
  return [...ground, ...bodies, ...label].filter((shape) => shape.kind === "text");
}
const wordsOf = (turn: Turn): string =>
  textsOf(turn)
    .map(({ text }) => text)
    .join(" ");

describe("a callout", () => {
  it("about a wrong answer goes with the next move", () => {
    const missed = start("dynamo", "stand-ins#stale");
    expect(sourceOf(missed).violation?.title).toContain("lamp is missing");
    expect(sourceOf(play(missed, "Read at A")).violation).toBeUndefined();
  });

  it("of the picture's own goes with a move that it says nothing about", () => {
    const retried = start("gfs", "duplicate");
    expect(layoutOf(retried).diagram.hasCallout).toBe(true);
    expect(layoutOf(make(retried, "Crash S1")).diagram.hasCallout).toBe(false);
  });

  it("appears when it is the answer to the move", () => {
    const told = settle(act(start("clocks"), { kind: "request", node: "P0", request: { type: "write", to: "P2" } }));
    expect(wordsOf(follow(told))).toContain("An effect gets");
  });

  it("does not announce Paxos's choice in the column of a server that has not heard of it", () => {
    let turn = act(start("paxos"), promptAt(start("paxos"))!.move!);
    for (let steps = 0; steps < 100 && !wordsOf(turn).includes("tea is chosen"); steps++) turn = advance(turn);
    expect([wordsOf(turn).includes("tea is chosen"), layoutOf(turn).diagram.hasCallout]).toEqual([true, false]);
  });
});

it("does not answer a move of the reader's own with words that they have read", () => {
  const read = follow(start("f4"));
  const failed = [5, 6].reduce(
    (turn, block) =>
      settle(act(turn, { kind: "request", node: nodeIds.a, request: { type: "fail", what: "disk", block } })),
    read,
  );
  expect([read, failed].map((turn) => isRepeatedPrompt(turn, promptAt(turn)!))).toEqual([false, true]);
  expect(accountText(outlookOf(failed))).toMatch(/\b12\b/);
});

describe("the reader's own fault", () => {
  function narrationOf(turn: Turn): string {
    const state = openTurn(turn);
    const { presenter } = turn.lab;
    const account = { lines: accountOf(turn, presenter), cursor: turn.cursor };
    const { fault, said, more } = voiceOf(state, presenter, outcomeOf(state, presenter), account, true);
    return [fault, said, more].filter(Boolean).join(" ");
  }
  const race = (): Turn => startChallenge(findLab("kafka")!, "lost-commit");

  it.each([
    ["Crash B", /^B is down\. A cannot commit/],
    ["Pause B", /^B is paused\. /],
    ["Isolate B", /^B is cut off\. /],
    ["Cut", /^The link between \w+ and \w+ is cut\. /],
    ["Drop", /^The .* message to \w+ is lost\. /],
  ])("leads the words after “%s”", (label, words) => expect(narrationOf(make(race(), label))).toMatch(words));

  it("may be a held message, until it is released", () => {
    const turn = race();
    const { id } = turn.run.last.packets.find(({ to }) => to === "B")!;
    const held = act(turn, { kind: "hold", id });
    expect(narrationOf(held)).toMatch(/^The “paid” message to B is held\. /);
    expect(narrationOf(act(held, { kind: "deliver", id }))).not.toContain("held");
  });

  it("is said once, and only until the next move", () => {
    expect(narrationOf(play(race(), "Crash B")).match(/B is down/g)).toHaveLength(1);
    expect(narrationOf(make(race(), "Crash A"))).toMatch(/^The leader, A, has crashed/);
    expect(narrationOf(make(make(race(), "Crash B"), "Restart B"))).not.toContain("down");
  });

  it("is not cut out of a longer sentence", () => {
    const words = narrationOf(make(play(start("kafka"), "Crash Controller"), "Pause B"));
    expect(words).toContain("Controller is down, and B is paused.");
  });

  it("leads a lesson's prompt, unless the lesson asked for it", () => {
    const failed = follow(follow(start("f4")));
    expect(narrationOf(failed)).toMatch(/^Its stripe/);
    const request = { type: "fail", what: "disk", block: 4 };
    const end = settle(act(act(failed, promptAt(failed)!.move!), { kind: "request", node: nodeIds.a, request }));
    expect(narrationOf(end)).toMatch(/^Disk 5 has failed\. \w/);
  });
});

describe("Spanner's lesson", () => {
  it("has the guide's timestamps, and Ben's range plainly ends later", () => {
    expect(wordsOf(start("spanner"))).toContain("100 to 108");
    const words = wordsOf(follow(follow(start("spanner"))));
    for (const label of ["Ann gets 108", "Ben gets 109", "101 to 109"]) expect(words).toContain(label);
  });

  it("explains a photo that came too early, instead of resuming", () => {
    const end = play(make(start("spanner"), "Let Ann write"), "Crash A1", "Let Ben write", "Restart A1");
    expect(promptAt(end)).toBeUndefined();
    expect(accountText(outlookOf(end))).toContain("The boss sees the photo");
  });
});

describe("a takeover during Spanner's commit wait", () => {
  const waiting = (): Turn => takeOver(start("spanner", "telephone#a1-1-chosen"));
  const suggestionAt = (turn: Turn) =>
    outcomeOf(pause(openTurn(turn)), turn.lab.presenter).offers.find(({ isMain }) => isMain)?.label;

  it("suggests Ben's write once Ann has been told, and not before", () => {
    expect([waiting(), settle(waiting())].map(suggestionAt)).toEqual(["Play on", "Let Ben write at B1"]);
  });

  it("draws both waits, one above the other, if Ben writes anyway", () => {
    const texts = textsOf(play(waiting(), "Let Ben write"));
    const [ann, ben] = ["Ann", "Ben"].map((name) => textBounds(texts.find(({ text }) => text === `${name} waits`)!));
    expect(ben!.y - ann!.y).toBeGreaterThanOrEqual(ann!.height);
  });
});

describe("gRPC's reply", () => {
  function sent(from?: string): Turn {
    let turn = start("grpc", from);
    turn = act(turn, { kind: "request", node: "Client", request: { type: "call" } });
    while (turn.run.last.packets.every((packet) => packet.from !== "Server")) turn = advance(turn);
    return turn;
  }
  const landsLate = (turn: Turn): boolean =>
    layoutOf(turn).messages[0]!.route.at(-1)!.x > textsOf(turn).find(({ text }) => text.startsWith("deadline in"))!.x;

  it("has the guide's deadline to meet", () => {
    expect(start("grpc").setup.parameters["deadline"]).toBe(200);
  });

  it("lands beyond the deadline only if it is late or held", () => {
    const timely = sent();
    const held = act(sent(), { kind: "hold", id: timely.run.last.packets[0]!.id });
    expect([timely, held, sent("deadline#0")].map(landsLate)).toEqual([false, true, true]);
  });
});

it("names the sender of a reply that passes another server", () => {
  const idle = start("raft");
  const labels = new Set<string>();
  let turn = act(idle, promptAt(idle)!.move!);
  for (let step = 0; step < 3; step++, turn = advance(turn))
    for (const { packet, label } of layoutOf(turn).messages) if (packet.to === "S1") labels.add(label);
  expect([...labels].toSorted()).toEqual(["OK to index 2", "S3: OK to index 2"]);
});

it("draws the counter that the lesson on clocks asks about", () => {
  expect(wordsOf(follow(start("clocks")))).toMatch(/counter 1.*counter 2.*counter 0/);
});

it("introduces the queues with the first goal on clocks that draws them", () => {
  const turn = settle(startChallenge(findLab("clocks")!, "blocked"));
  expect(outcomeOf(openTurn(turn), turn.lab.presenter).text).toMatch(/keeps a queue of requests.*Nobody is waiting/);
});

it("shows on Bob's screen the album that he is said to have read", () => {
  const read = play(start("cops"), "Let Alice upload", "Let Alice add it", "Let Bob read album");
  const [, value] = /Bob read “(.+)” for the album/.exec(accountText(outlookOf(read)))!;
  expect(wordsOf(read).toLowerCase()).toContain(value);
});

it("draws the consistency models with Session 2's servers, and gives Ann and Ben their faces", () => {
  const { casts } = shippedSeasons
    .flatMap(({ season }) => season.sessions)
    .find(({ fileName }) => fileName.startsWith("2-part-time"))!;
  const turn = startTurn(withCast(findLab("consistency")!, casts));
  const faces = drawnBoard(turn, true).marks.flatMap((mark) => ("face" in mark && mark.face) || []);
  expect([wordsOf(turn).match(/Oslo|Lima|Rome|R\d/g), faces]).toEqual([
    ["Oslo", "Lima", "Rome"],
    ["long hair", "short hair"],
  ]);
});
