// The engine of free play, on a small simulation in a user's file.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { isPossible } from "#simulator/lab-kit/moves/moves";
import { messageMoves, nodeMoves } from "#simulator/lab-kit/moves/offers";
import { restoreTurn, saveTurn } from "#simulator/lab-kit/play/saved-turn";
import { demonstrate, showMe } from "#simulator/lab-kit/play/show-me";
import { beginTurn, startChallenge, startOver, startTurn, takeOver } from "#simulator/lab-kit/play/start";
import { act, advance, movesOf, outlookOf, rewind, settle, type Turn, undo } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { shortRun, wholeRun } from "#simulator/lab-kit/runs/write-run";
import type { SetupOverrides } from "#simulator/lab-kit/settings";
import { multiPaxos, raft } from "#simulations/index";
import { readLink, writeRunLink } from "#programs/wire/link-text";
import { readRunFile, writeRunFile } from "#programs/wire/run-text";
import { projectRoot } from "#test/editor/paths";
import { violationCallout } from "#simulator/lab-kit/story/violations";
import { challengeProblems, journalLines, solve, turnProblems } from "#test/simulations/play/problems";
import { labFrom, template } from "#test/support/own-lab";

/** A pings B on request. The scenario plans a second ping and a crash, and ends before either. */
const define = (play = "", violated = '() => "B was pinged too often."', more = "") =>
  labFrom({
    "a.lab.ts": `import { crash, protocol, request } from "./lab-kit";
export default protocol({ title: "T", nodes: ["A", "B", "C"], init: () => ({ pings: 0, alarms: 0 }),
  settings: { limit: ["Limit", 1, 2, 9], size: ["Size", 1, 1, 9] },
  requests: ({ pings }, self, { settings }) => (self === "A" && pings < settings.limit ? [{ type: "ping" }] : []),
  onRequest: (state, _, here) => (here.send("B", { type: "Ping", size: here.settings.size }), { ...state, pings: state.pings + 1 }),
  onCrash: (_, self) => (self === "A" ? [{ to: "B", message: { type: "Gone" } }] : []),
  onMessage: { Ping: (state) => ({ ...state, pings: state.pings + 1 }), Gone: (state) => ({ ...state, alarms: state.alarms + 1 }) },
  rules: { polite: { title: "Polite", statement: "", protects: "few" } },
  invariants: { few: { title: "Few pings", holds: ([, b]) => b.pings < 3, violated: ${violated} } },
  reachable: { once: { title: "Pinged", holds: ([, b]) => b.pings > 0 } },
  scenarios: { s: { title: "S", steps: 2, schedule: [request(0, "A", { type: "ping" }), request(200, "A", { type: "ping" }), crash(300, "B")] }, other: { title: "O" },
    goal: { title: "G", steps: 0, settings: { limit: 9 }, goal: { title: "Overdo it", hint: "", property: "few" } } },
  play: { ${play} }, ${more} });`,
  });

const ping: Move = { kind: "request", node: "A", request: { type: "ping" } };
const play = (turn: Turn, ...moves: readonly Move[]): Turn => moves.reduce((at, move) => settle(act(at, move)), turn);
const actions = ({ run, from, length }: Turn): string =>
  run.steps
    .slice(from, length)
    .map(({ action }) => action.type)
    .join(" ");

it("drops the scenario's plan, and leaves a paused node paused", () => {
  expect(actions(settle(startTurn(define())))).toBe("");
  const paused = play(startTurn(define()), { kind: "pause", node: "B" }, ping);
  expect(actions(paused)).toBe("pause input");
  expect(actions(play(paused, { kind: "resume", node: "B" }))).toBe("pause input resume deliver");
});

it("loses messages at a cut only if the simulation asks for that", () => {
  const moves: readonly Move[] = [{ kind: "cut", links: [["B", "A"]] }, ping, { kind: "reconnect", node: "B" }];
  expect(actions(play(startTurn(define()), ...moves))).toBe("cut input heal deliver");
  expect(actions(play(startTurn(define("losesMessages: true")), ...moves))).toBe("cut input drop heal");
});

it.each([
  ["pause", "resume"],
  ["isolate", "reconnect"],
] as const)("suspects a node once for each lasting %s", (fault, repair) => {
  const away = { kind: fault, node: "A" };
  const back = { kind: repair, node: "A" };
  const start = startTurn(define("suspectsAfter: 100"));
  expect(actions(play(act(start, away), back))).not.toContain("suspect");
  const turn = play(start, away, back, away);
  expect(turn.run.last.nodes["B"]?.state).toMatchObject({ alarms: 2 });
  expect(turnProblems(turn, [])).toEqual([]);
});

it("lifts the bounds on taking over, except where that would rewrite the past or the user's choice", () => {
  const lab = define("values: { limit: 9, size: 5 }");
  const settingsAt = (cursor: number, parameters = {}) => {
    const replay = replayRun(lab, { lab: lab.id, parameters });
    return takeOver({ ...replay, lab, run: replay.recording, cursor }).setup.parameters;
  };
  expect(settingsAt(0)).toMatchObject({ limit: 9, size: 5 });
  expect(settingsAt(2)).toMatchObject({ limit: 9, size: 1 });
  expect(settingsAt(2, { limit: 3 })).toMatchObject({ limit: 3 });
});

it("by default reports faults, a wait only at rest, and a violation until the next move", () => {
  const start = startTurn(define("values: { limit: 9 }"));
  const crashed = play(start, { kind: "crash", node: "B" });
  const violated = play(start, ping, ping);
  const turns = [
    act(start, ping),
    crashed,
    play(crashed, ping),
    violated,
    play(violated, { kind: "isolate", node: "C" }),
  ];
  expect(turns.map((turn) => outlookOf(turn).headline)).toEqual([
    "Every node is running and connected.",
    "B is down.",
    "A's message is waiting for B, which is down.",
    "B was pinged too often.",
    "C is isolated.",
  ]);
});

it("takes over on a copy, so that the scenario's run stays as it was", () => {
  const lab = define();
  const replay = replayRun(lab, { lab: lab.id });
  const { length } = replay.recording;
  play(takeOver({ ...replay, lab, run: replay.recording, cursor: length }), ping);
  expect(replay.recording.length).toBe(length);
});

it("steps forward again to the end of a turn without making a new run", () => {
  const turn = play(startTurn(define()), { kind: "crash", node: "C" });
  const again = advance(rewind(turn, turn.cursor - 1));
  expect([again.run === turn.run, movesOf(again)]).toEqual([true, movesOf(turn)]);
});

it.each<Move>([
  { kind: "isolate", node: "C" },
  { kind: "cut", links: [["A", "B"]] },
  { kind: "cut", links: [["A", "B"]], oneWay: true },
])("restores the move %j from its actions", (move) => {
  const turn = play(startTurn(define()), move);
  expect(movesOf(restoreTurn(turn, saveTurn(turn)))).toEqual(movesOf(turn));
});

it("restores the cut of a node's last link as a cut, and several links without a common node as those links", () => {
  const moves: readonly Move[] = [
    { kind: "cut", links: [["A", "B"]] },
    { kind: "cut", links: [["A", "C"]] },
    { kind: "cut", links: [["B", "C"]] },
    {
      kind: "heal",
      links: [
        ["A", "B"],
        ["A", "C"],
        ["B", "C"],
      ],
    },
  ];
  const turn = play(startTurn(define()), ...moves);
  expect(movesOf(restoreTurn(turn, saveTurn(turn))).map(({ move }) => move)).toEqual(moves);
});

it("offers no duplicate unless the simulation allows for one, and no delivery to a node that is down", () => {
  const sent = act(startTurn(define()), ping);
  const [packet] = sent.run.last.packets;
  const deliver: Move = { kind: "deliver", id: packet!.id };
  expect(messageMoves(sent, packet!).map(({ kind }) => kind)).not.toContain("duplicate");
  expect([isPossible(sent, deliver), isPossible(act(sent, { kind: "crash", node: "B" }), deliver)]).toEqual([
    true,
    false,
  ]);
});

it("offers only the declared faults, and ignores a move that is not possible", () => {
  const turn = startTurn(define('faults: ["crash"]'));
  expect(nodeMoves(turn, "A").map(({ kind }) => kind)).toEqual(["request", "crash"]);
  expect(act(turn, { ...ping, node: "B" })).toBe(turn);
});

it("treats a move of several actions as one when stepping and undoing", () => {
  const turn = play(startTurn(define()), { kind: "isolate", node: "C" }, ping);
  expect([rewind(turn, 3).cursor, advance(rewind(turn, 2)).cursor]).toEqual([2, 4]);
  expect([undo(turn), undo(undo(turn)), turn].map(actions)).toEqual(["cut cut", "", "cut cut input deliver"]);
});

it("returns to the same turn from a link and from a file", async () => {
  const turn = rewind(solve(raft, "lost"), 45);
  const shown = { ...turn, recording: turn.run, step: turn.cursor, turn: saveTurn(turn) };
  const [, query = ""] = (await writeRunLink("", shortRun(shown))).split("?");
  for (const read of [await readLink("/run", query), readRunFile(writeRunFile(wholeRun(shown), "test"))]) {
    if (read.kind !== "run") throw new Error(JSON.stringify(read));
    const replay = replayRun(raft, read.run);
    const restored = restoreTurn(
      { ...replay, lab: raft, run: replay.recording, cursor: read.run.step! },
      read.run.turn!,
    );
    expect([restored.cursor, restored.challenge, restored.won]).toEqual([45, "lost", ["lost"]]);
    expect(journalLines(restored)).toEqual(journalLines(turn));
  }
});

it("demonstrates from the current state if it can, and otherwise from the challenge's start", () => {
  const turn = play(startTurn(raft), { kind: "crash", node: "S2" });
  const first = demonstrate(showMe(turn, "twoLeaders"));
  expect(movesOf(first).map(({ move }) => move.kind)).toEqual(["crash", "restart", "isolate"]);
  const second = demonstrate(showMe(first, "lost"));
  expect([second.setup.off, second.won]).toEqual([["upToDate"], ["twoLeaders", "lost"]]);
});

it("keeps the user's settings when starting over, and a challenge whose rules change", () => {
  expect(startOver(startTurn(raft, { parameters: { servers: 5 } })).run.model.nodes).toHaveLength(5);
  expect(startOver(startChallenge(raft, "lost")).challenge).toBe("lost");
  expect(startOver(startChallenge(raft, "lost"), { off: ["disk"] })).toMatchObject({
    challenge: "lost",
    setup: { off: ["disk"] },
  });
});

it("solves the tutorial's challenge", () => {
  const tutorial = readFileSync(join(projectRoot, "docs/reference/write-your-own-simulation.md"), "utf8");
  const [section] = /^play: \{[^]*?^\},/m.exec(tutorial)!;
  const lab = labFrom({ "a.lab.ts": template("two-phase-commit").replace("  guide:", () => `${section} guide:`) });
  expect(challengeProblems(solve(lab, "block"), [])).toEqual([]);
});

const withChallenge = (fields = "", playFields = "") =>
  define(`${playFields} values: { limit: 9 }, challenges: { c: { title: "C", hint: "", showMe: [], ${fields}
    reached: ({ violated }) => violated.includes("few") } }`);

it.each<[string, string, SetupOverrides, string | undefined, boolean, string?]>([
  ["the usual terms", "", {}, undefined, true],
  ["the challenge's own setting", "settings: { size: 2 },", { parameters: { size: 2 } }, undefined, true],
  ["only one of its settings", "settings: { size: 2, limit: 9 },", {}, undefined, false],
  ["another value of its setting", "settings: { size: 2 },", {}, undefined, false],
  ["a setting that it leaves open", "", { parameters: { size: 2 } }, undefined, true],
  ["a rule off that it keeps on", "", { off: ["polite"] }, undefined, true],
  ["a rule on that it switches off", 'without: ["polite"],', {}, undefined, true],
  ["the challenge's own rules", 'without: ["polite"],', { off: ["polite"] }, undefined, true],
  ["nothing, when it is manual", "manual: true,", {}, undefined, false],
  ["the usual start, which it also names", 'from: "s#1",', {}, undefined, true, 'from: "s#1",'],
  ["the usual start, which only the simulation names", "", {}, undefined, true, 'from: "s#1",'],
  ["another scenario", "", {}, "other", false],
  ["the usual start, when it has its own", 'from: "s#1",', {}, undefined, false],
])(
  "decides whether a turn meets a challenge's terms with %s",
  (_, fields, overrides, from, isEligible, playFields = "") => {
    expect(startTurn(withChallenge(fields, playFields), overrides, from).eligible).toHaveLength(Number(isEligible));
  },
);

it("ticks a challenge whether or not the user has chosen it", () => {
  const lab = withChallenge();
  expect([startTurn(lab), startChallenge(lab, "c")].map((turn) => play(turn, ping, ping).won)).toEqual([["c"], ["c"]]);
});

const crashB: Move = { kind: "crash", node: "B" };
const attempt = (...moves: readonly Move[]): Turn => play(startChallenge(withChallenge(), "c"), ...moves);
const goal = (...moves: readonly Move[]): Turn => play(startChallenge(withChallenge(), "goal:goal"), ...moves);
const withGoal = (reached: string): Turn =>
  startChallenge(define(`challenges: { c: { title: "C", hint: "", showMe: [], reached: ${reached} } }`), "c");

it.each<[string, () => Turn, string[]]>([
  ["a challenge is not won before its aim is reached", () => attempt(ping), []],
  ["a challenge is not won without a move", () => beginTurn(withGoal("() => true"), "c"), []],
  ["a challenge is not won if its test throws", () => play(withGoal("() => { throw new Error() }"), ping), []],
  ["a win counts once", () => attempt(ping, ping, ping), ["c"]],
  ["a win outlasts Undo", () => undo(attempt(ping, ping)), ["c"]],
  ["a win outlasts starting over", () => startOver(attempt(ping, ping)), ["c"]],
  ["a win outlasts a change of rules", () => startOver(attempt(ping, ping), { off: ["polite"] }), ["c"]],
  [
    "a challenge can be won under other rules",
    () => play(startOver(attempt(), { off: ["polite"] }), ping, ping),
    ["c"],
  ],
  ["a goal is not won while its property holds", () => goal(ping, ping), []],
  [
    "a goal is won when its property fails, and no other challenge with it",
    () => goal(ping, ping, ping),
    ["goal:goal"],
  ],
  ["a goal's win outlasts starting over", () => startOver(goal(ping, ping, ping)), ["goal:goal"]],
  [
    "a goal can be won under other rules",
    () => play(startOver(goal(), { off: ["polite"] }), ping, ping, ping),
    ["goal:goal"],
  ],
])("%s", (_, turn, won) => expect(turn().won).toEqual(won));

it("ends a demonstration only when its own challenge is reached, even one that was won before", () => {
  const again: Turn = { ...startOver(attempt(ping, ping)), showing: "c" };
  expect([play(again, ping).showing, play(again, ping, ping).showing]).toEqual(["c", undefined]);
});

it("records each change of headline once, and forgets the moves that a new one replaces", () => {
  const crashed = attempt(crashB, ping);
  const headlines = crashed.journal.flatMap((entry) => (entry.kind === "situation" ? entry.outlook.headline : []));
  expect(headlines).toEqual(["The run has reached “Pinged”.", "B is down."]);
  expect(movesOf(play(rewind(crashed, 0), ping, ping)).map(({ move }) => move)).toEqual([ping, ping]);
});

it("restores a win whether or not the saved turn names its challenge, but only if its scenario offers it", () => {
  const turn = attempt(ping, ping);
  const wins = (challenge?: string) => restoreTurn(turn, { ...saveTurn(turn), challenge }).won;
  expect([wins("c"), wins(undefined), wins("goal:goal")]).toEqual([["c"], ["c"], ["c"]]);
});

it("draws a violation's callout for as long as it lasts, and keeps its first sentence", () => {
  const violated = '([, b]) => ({ sentence: `${b.pings} pings.`, callout: { title: `${b.pings} now` }, on: ["B"] })';
  const turn = play(startTurn(define("values: { limit: 9 }", violated)), ping, ping);
  expect(outlookOf(turn).headline).toBe("3 pings.");
  const callouts = [rewind(turn, turn.cursor - 1), turn, play(turn, ping)].map(violationCallout);
  expect(callouts.map((callout) => callout?.title)).toEqual([undefined, "3 now", "4 now"]);
});

it("notices a false sentence", () => {
  const turn = startTurn(define("", undefined, 'situation: () => ({ headline: "B is down." })'));
  expect(turnProblems(turn, [])).toEqual([expect.stringContaining("“B is down” is false")]);
});

it("does not let the later ballots of an isolated leader unseat its successor", () => {
  const start = startTurn(multiPaxos);
  const [node = ""] = start.run.model.nodes;
  const turn = play(act(start, { kind: "isolate", node }), nodeMoves(start, node)[0]!);
  const suspicions = turn.run.steps.flatMap(({ action }) => (action.type === "suspect" ? action.suspect : []));
  expect(suspicions).toEqual([node, node]);
});
