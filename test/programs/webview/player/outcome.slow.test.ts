// What a turn says about an attempt, played with the moves that a click makes.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { firstChallenge } from "#simulator/lab-kit/play/challenges";
import { findBlockingRule, forecastOf } from "#simulator/lab-kit/play/blocking-rule";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { moveLabel } from "#simulator/lab-kit/moves/moves";
import { allMoves, holdMoves } from "#simulator/lab-kit/moves/offers";
import { replayWithSettings } from "#simulator/lab-kit/play/replay-turn";
import { restoreTurn, saveTurn } from "#simulator/lab-kit/play/saved-turn";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { startChallenge, startTurn, takeOver } from "#simulator/lab-kit/play/start";
import { act, isAtRest, latestMove, movesOf, outlookOf, rehearsalOf, settle } from "#simulator/lab-kit/play/turn";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { shortRun } from "#simulator/lab-kit/runs/write-run";
import { findLab } from "#simulations/index";
import { movesFor, turnSource } from "#programs/webview/player/clicks";
import { openPage, openTurn } from "#programs/webview/player/state/opening";
import { isPlaying } from "#programs/webview/player/state/playback";
import type { TurnState } from "#programs/webview/player/state/player-state";
import { outcomeOf } from "#programs/webview/player/turn/outcome";
import { type TurnEvent, update } from "#programs/webview/player/turn/state";
import { upshotOf } from "#programs/webview/player/turn/turn-account";
import { drawnBoard } from "#test/simulations/drawn-board";

const start = (id: string, goal: string, parameters = {}): TurnState =>
  openTurn(startChallenge(findLab(id)!, goal, [], { parameters }));

const outcome = (state: TurnState) => outcomeOf(state, state.lab.presenter);
const labels = (state: TurnState): readonly string[] => outcome(state).offers.map(({ label }) => label);

/** Lets the clock run until it stops, or for `steps` steps. */
function run(from: TurnState, steps = 60): TurnState {
  let state = from;
  for (let count = 0; count < steps && isPlaying(state) && !isAtRest(state.mode.turn); count++)
    state = update(state, { kind: "due", turn: state.mode.turn });
  return state;
}

/** Makes the move with this label, and judges it as the page does. */
function make(state: TurnState, label: string): TurnState {
  const before = state.mode.turn;
  const moves = [...allMoves(before), ...worldAt(before).packets.flatMap((one) => holdMoves(before, one))];
  const move = moves.find((one) => moveLabel(before, one) === label);
  expect(move, moves.map((one) => moveLabel(before, one)).join("; ")).toBeDefined();
  const next = update(state, { kind: "move", move: move! });
  const blockedBy = runToEnd(findBlockingRule(next.mode.turn));
  return blockedBy ? update(next, { kind: "foiled", after: latestMove(next.mode.turn)!, blockedBy }) : next;
}

const play = (state: TurnState, ...moves: readonly string[]): TurnState =>
  moves.reduce((at, move) => run(make(at, move)), state);

const press = (state: TurnState, label: string): TurnState =>
  run(update(state, outcome(state).offers.find((one) => one.label === label)!.event as TurnEvent), 200);

const coffeeChosen = (): TurnState =>
  play(make(start("paxos", "twoValues"), "Propose coffee at Rome"), "Hold “join ballot 2?” to Oslo");

it("opens calmly with one request, and leads on to the first goal once the idea has been shown", () => {
  const opened = openPage(findLab("paxos")!, { lab: "paxos" }) as TurnState;
  expect([isPlaying(opened), opened.length - opened.cursor, labels(opened)]).toEqual([
    false,
    0,
    ["Propose tea at Oslo"],
  ]);
  const played = [
    "Propose tea at Oslo",
    "Hold up the request to Lima",
    "Propose coffee at Rome",
    "Lima's",
    "Refuse",
    "Let Lima vote for coffee",
    "Crash Rome",
    "Crash Lima",
    "Coffee",
  ].reduce((at, label) => press(at, label), opened);
  expect(outcome(played).title).toBe("Oslo wanted tea, but proposed coffee");
  const goal = press(played, "Now break it");
  expect([goal.mode.turn.challenge, outcome(goal).listsGoals]).toEqual([firstChallenge(goal.lab)!.id, true]);
});

it("does not call a run good after a fault", () => {
  const opened = openPage(findLab("paxos")!, { lab: "paxos" }) as TurnState;
  const played = play(opened, "Crash Rome", "Propose tea at Oslo");
  expect([outcome(played).tone, labels(played)]).toEqual(["banner", ["Back to the first move", "Restart Rome"]]);
});

it("replays the moves under another setting, and names that setting in the win", () => {
  const paid = play(start("grpc", "falseFailure"), "Make a payment");
  expect(paid.mode.turn.wonAt).toBeUndefined();
  const replayed = run(update(paid, { kind: "change", changes: { parameters: { deadline: 110 } } }));
  const hurried = press(replayed, "Play on");
  expect([movesOf(hurried.mode.turn).length, outcome(hurried).tone]).toEqual([1, "won"]);
  expect(outcome(hurried).text).toMatch(/It took the setting “Deadline.*110.*”, with every rule on\.$/);
});

it("loses no move when a setting changes again during its replay", () => {
  const played = play(start("raft", "lost"), "Crash S3", "Restart S3");
  const grown = [4, 5].reduce(
    (state, servers) => update(state, { kind: "change", changes: { parameters: { servers } } }),
    played,
  );
  expect(movesOf(run(grown, 900).mode.turn).map(({ move }) => move.kind)).toEqual(["crash", "restart"]);
});

it.each(["paxos", "raft", "grpc", "dynamo"])("repeats %s's solutions exactly if no setting changes", (id) => {
  const lab = findLab(id)!;
  for (const goal of lab.play.challenges) {
    const solved = demonstrate(startDemonstration(lab, goal.id));
    const { run: replayed } = replayWithSettings(solved, {});
    expect(replayed.steps, goal.id).toEqual(solved.run.steps.slice(0, movesOf(solved).at(-1)!.cursor));
  }
});

it("replays a run that was taken over from where the user took it", () => {
  const usual = startTurn(findLab("raft")!);
  const taken = act(takeOver({ ...usual, cursor: 3 }), { kind: "crash", node: "S3" });
  expect([usual.from > 3, replayWithSettings(taken, {}).from]).toEqual([true, 3]);
});

it("closes the account with the situation in a lull, and with a step's reason after a rewind", () => {
  const opened = openPage(findLab("paxos")!, { lab: "paxos" }) as TurnState;
  const { presenter } = opened.lab;
  const busy = make(opened, "Propose tea at Oslo");
  const rested = openTurn(settle(busy.mode.turn));
  const rewound = update(rested, { kind: "go to", cursor: 2 });
  expect([upshotOf(busy, presenter), upshotOf(rested, presenter)?.tone]).toEqual([undefined, "good"]);
  expect(upshotOf(rewound, presenter)?.headline).toMatch(/promises/);
});

it("names a rule that only keeps a message waiting behind a held one", () => {
  const sent = make(run(start("snapshots", "lost")), "Send to Q from P");
  const foiled = play(sent, "Hold “token” to Q", "Start snapshot at P");
  expect(outcome(foiled).title).toBe("One rule stopped you: “Channels are FIFO”");
});

it("ticks another goal that is reached instead of the chosen one", () => {
  const sent = make(run(start("snapshots", "lost")), "Send to Q from P");
  expect(play(sent, "Start snapshot at Q").mode.turn.won).toEqual(["hidden"]);
});

it("replays the moves that follow the win, and stops when the last has had its effect", () => {
  const foiled = play(
    start("cops", "overtaken"),
    "Hold “photo 1.1” to E1",
    "Let Alice add it to the album",
    "Let Bob read album",
  );
  const won = press(foiled, "Switch it off and replay");
  const { turn } = won.mode;
  expect([outcome(won).tone, isPlaying(won), movesOf(turn).length]).toEqual(["won", false, 3]);
  expect(worldAt(turn).nodes["Bob"]!.state).toMatchObject({ results: [{ value: "has photo" }] });
  expect(outlookOf(turn).source).toBe("violation");
});

it("returns from a win to the goals once the user has made another move", () => {
  const moves = ["Hold “photo 1.1” to E1", "Let Alice add it to the album", "Let Bob read album"];
  const won = press(play(start("cops", "overtaken"), ...moves), "Switch it off and replay");
  expect(outcome(make(won, "Let Bob read album"))).toMatchObject({ text: "", listsGoals: true });
});

it("names a rule whose wait came before the move, as soon as that move has its timestamp", () => {
  const written = make(start("spanner", "undercut"), "Let Ben write at B1");
  expect([outcome(written).tone, outcome(run(written)).tone]).toEqual(["foiled", "foiled"]);
  expect(outlookOf(run(written).mode.turn).headline).toContain("has committed");
});

it("erases Raft's committed entry with the next write, as the win says that it will", () => {
  const won = demonstrate(startDemonstration(findLab("raft")!, "lost"));
  const { detail, offer } = outlookOf(won);
  const holders = (turn: typeof won): number =>
    Object.values(worldAt(turn).nodes).filter(
      ({ state }) => (state as { log: readonly { term: number }[] }).log[2]?.term === 1,
    ).length;
  expect(detail).toContain("will erase x=3");
  expect([holders(won), holders(settle(act(won, offer!)))]).toEqual([2, 0]);
});

it("keeps waiting while the news from a crashed leader is still on its way", () => {
  const crashed = make(start("paxos", "overturn"), "Crash Oslo");
  expect([isPlaying(crashed), outcome(crashed).aside]).toEqual([false, expect.stringMatching(/^Time has stopped/)]);
});

it("stops at the refusal, names the rule, and wins the replay without it", () => {
  const foiled = play(coffeeChosen(), "Deliver “vote for tea?” to Lima");
  expect([outcome(foiled).title, isPlaying(foiled)]).toEqual(["One rule stopped you: “Keep your promise”", false]);
  expect(foiled.mode.turn.run.events[foiled.cursor - 1]?.node).toBe("Lima");
  const won = press(foiled, "Switch it off and replay");
  expect([outcome(won).text, isPlaying(won)]).toEqual([
    expect.stringMatching(/It took a held message, without “Keep your promise”\.$/),
    false,
  ]);
  expect(outcome(press(won, "Replay with the rule")).title).toBe("“Keep your promise” prevents it");
});

const flip = (state: TurnState, ...off: readonly string[]): TurnState =>
  run(update(state, { kind: "replay", off }), 200);

it("keeps the moves when a rule is switched, and stops where their next choice is still open", () => {
  const racing = make(start("paxos", "twoValues"), "Propose coffee at Rome");
  const flipped = flip(racing, "promise");
  expect([movesOf(flipped.mode.turn).length, isPlaying(flipped), outcome(flipped).title]).toEqual([
    1,
    false,
    outcome(racing).title,
  ]);
  expect(outcome(flip(flipped)).tone).toBe("plain");
  const won = play(flip(start("paxos", "overturn"), "B3"), "Hold “tea is chosen” to Rome", "Propose coffee at Rome");
  expect(outcome(won).text).toMatch(/It took a held message, without/);
});

it("explains a win by the rule that it needed, if the goal is about something else", () => {
  const forged = play(flip(start("ledger", "unnoticed"), "chain"), "Forge entry 2 at R1", "Compare hashes at R2");
  expect(outcome(forged).text).toMatch(/^Entry 2 is forged at R1, yet R2's check has found no difference\. \w/);
});

it("blames no rule before the moves would win without it, and ticks a goal that is reached on the way", () => {
  const state = coffeeChosen();
  expect([outcome(state).tone, state.mode.turn.won]).toEqual(["plain", ["overtaken"]]);
});

it("ticks no goal that only a forecast has reached", () => {
  const { turn } = make(
    make(start("paxos", "twoValues"), "Propose coffee at Rome"),
    "Hold “join ballot 2?” to Oslo",
  ).mode;
  expect([settle(rehearsalOf(turn)).won, forecastOf(turn).won]).toEqual([["overtaken"], []]);
});

it("lets the reader predict Raft's vote, and then stops on the refusal", () => {
  const behind = play(start("raft", "lost"), "Crash S3");
  const write = allMoves(behind.mode.turn).find((move) => move.kind === "request" && move.node === "S1")!;
  const asking = play(
    behind,
    moveLabel(behind.mode.turn, write),
    "Crash S1",
    "Restart S3",
    "Let S3 stand for election",
  );
  expect([isPlaying(asking), outcome(asking).aside]).toEqual([false, expect.stringMatching(/^Time has stopped/)]);
  const foiled = press(asking, "Play on");
  expect(outcome(foiled).title).toBe("One rule stopped you: “Vote only for an up-to-date log”");
  expect(foiled.mode.turn.run.events[foiled.cursor - 1]?.node).toBe("S2");
});

it("credits Dynamo's stand-ins only if they took part", () => {
  const cut = play(start("dynamo", "missed"), "Cut the link A–B", "Cut the link A–C", "Add lamp at A", "Read at C");
  const small = play(start("dynamo", "missed", { readNodes: 1, writeNodes: 1 }), "Add lamp at A", "Read at B");
  expect([cut, small].map(labels)).toEqual([["Next goal", "Replay with the rule"], ["Next goal"]]);
  expect(outcome(cut).text).toContain("Strict quorum");
});

it("says that a hint starts afresh once the user has moved, and offers to", () => {
  const hinted = press(play(start("zab", "behind"), "Crash S3"), "Hint");
  expect([outcome(hinted).text, labels(hinted)[0]]).toEqual([expect.stringMatching(/^From the start: /), "Try again"]);
});

it("offers another try once the damage is beyond repair", () => {
  const ruined = play(start("chain-replication", "missed"), "Crash A", "Crash B", "Crash C");
  expect(labels(ruined)[0]).toBe("Try again");
});

it("keeps the recipe behind Hint, and starts a spent attempt again", () => {
  const waiting = start("paxos", "overtaken");
  const { hint } = waiting.mode.turn.eligible.find(({ id }) => id === "overtaken")!;
  expect([isPlaying(waiting), outcome(waiting).text === hint]).toEqual([false, false]);
  expect(outcome(press(waiting, "Hint")).text).toBe(hint);
  const lost = play(waiting, "Deliver “vote for tea?” to Lima");
  expect(outcome(press(lost, "Try again"))).toEqual(outcome(waiting));
});

it("offers only the basic moves within a text", () => {
  const { turn } = start("paxos", "overtaken").mode;
  const kindsOn = (subject: Parameters<typeof movesFor>[1]) =>
    movesFor(turnSource(turn, true), subject).map(({ kind }) => kind);
  expect(kindsOn({ kind: "node", node: "Oslo" })).toEqual(["crash"]);
  expect(kindsOn({ kind: "packet", packet: worldAt(turn).packets.at(-1)!.id })).toEqual(["hold", "deliver", "drop"]);
});

it("shares a turn with its opening and its held messages", () => {
  const { turn } = coffeeChosen().mode;
  const shared = shortRun({ ...turn, recording: turn.run, step: turn.cursor, turn: saveTurn(turn) });
  const { recording, changes, ...replay } = replayRun(turn.lab, JSON.parse(JSON.stringify(shared)));
  const restored = restoreTurn({ ...replay, lab: turn.lab, run: recording, cursor: turn.cursor }, shared.turn!);
  expect([changes, movesOf(restored), restored.won]).toEqual([[], movesOf(turn), turn.won]);
});

it("remembers that a win was shown, and not the user's own", () => {
  const shown = demonstrate(startDemonstration(findLab("spanner")!, "undercut"));
  const titleAfterReload = (turn: typeof shown): string =>
    outcome(openTurn(restoreTurn(turn, JSON.parse(JSON.stringify(saveTurn(turn)))))).title;
  expect(titleAfterReload(shown)).toMatch(/^Shown: /);
  expect(titleAfterReload({ ...shown, wasShown: false })).toMatch(/^Done: /);
});

it("does not lead on from the first act while a node is still at work", () => {
  const waiting = make(openTurn(startTurn(findLab("spanner")!)), "Let Ben write at B1");
  const leadsOn = (state: typeof waiting) => outcome(state).offers.some(({ isMain }) => isMain);
  expect([leadsOn(waiting), leadsOn(run(waiting))]).toEqual([false, true]);
});

it("highlights a delivery in a first act that has no requests", () => {
  const [first] = outcome(openTurn(startTurn(findLab("flp")!))).offers;
  // The picture offers only the messages to P1.
  expect(first).toMatchObject({ isMain: true, label: "Deliver “prefers coffee” to P1" });
});

it("replays an earlier release's run without the promise as it was recorded", () => {
  const { turn } = press(play(coffeeChosen(), "Deliver “vote for tea?” to Lima"), "Switch it off and replay").mode;
  const { check: _, ...shared } = shortRun({ ...turn, recording: turn.run, step: turn.cursor, turn: saveTurn(turn) });
  const lateVoteIn = (defaults: number) =>
    replayRun(turn.lab, { ...shared, defaults }).recording.events.at(-1)?.sent.length;
  expect([lateVoteIn(1), lateVoteIn(2)]).toEqual([0, 1]);
});

it("shares a replay whose scenario began with a request that the other rules do not allow", () => {
  const { turn } = flip(make(openTurn(startTurn(findLab("chord")!)), "Crash N8"), "first").mode;
  const shared = shortRun({ ...turn, recording: turn.run, step: turn.cursor, turn: saveTurn(turn) });
  expect([movesOf(turn).length, replayRun(turn.lab, JSON.parse(JSON.stringify(shared))).changes]).toEqual([1, []]);
});

it("still leads to the next goal if the user moves after a win", () => {
  const won = play(start("clocks", "laterSmaller"), "Let P1 tick");
  expect([won, play(won, "Let P2 tick")].map((state) => labels(state)[0])).toEqual(["Next goal", "Next goal"]);
});

it("says when a run has ended without reaching the goal, even if the user only watched", () => {
  const watched = press(start("paxos", "overturn"), "Play on");
  expect([outcome(watched).aside, labels(watched)[0]]).toEqual([expect.stringMatching(/^Not this time/), "Try again"]);
});

it("replays a request after the reply that it followed, so that commit wait is seen to work", () => {
  const off = update(start("spanner", "undercut"), { kind: "replay", off: ["wait"] });
  const replayed = press(play(off, "Let Ben write at B1"), "Replay with the rule");
  expect(outcome(replayed).title).toBe("“Commit wait” prevents it");
  expect(outlookOf(replayed.mode.turn).headline).toBe("Ben's write has committed at timestamp 109.");
});

it("names the chance for which the clock has stopped, and what a near miss lacked", () => {
  const off = update(start("paxos", "overturn"), { kind: "replay", off: ["B3"] });
  expect(outcome(off).text).toContain("the news is on its way");
  const missed = play(off, "Propose coffee at Rome");
  expect(outcome(missed).text).toContain("Rome heard that tea was chosen before it could propose coffee");
});

it("says that fewer failures would have lost the photo", () => {
  const opened = start("f4", "alone");
  const failures = allMoves(opened.mode.turn).filter((move) => JSON.stringify(move).includes('"what":"disk"'));
  const end = failures.slice(0, 14).reduceRight((state, move) => run(update(state, { kind: "move", move })), opened);
  expect(outcome(end).text).toContain("The photo is lost, but that took 14 failures, and fewer would do.");
  expect(outlookOf(end.mode.turn).headline).toBe("The photo is lost.");
});

it("blames a rule that the settings break", () => {
  const small = start("dynamo", "missed", { readNodes: 1, writeNodes: 1 });
  expect(outcome(make(make(small, "Add lamp at A"), "Read at C")).text).toContain("without “R + W is greater than N”");
});

it("does not blame such a rule for a win that violates nothing", () => {
  const won = demonstrate(startDemonstration(findLab("dynamo")!, "resurrected", [], { readNodes: 1, writeNodes: 1 }));
  expect(outcome(openTurn(won)).text).toMatch(/It took the setting “[^”]*”\.$/);
});

it("names Raft's loop of elections, which Pre-Vote ends", () => {
  const afterCut = (preVote: boolean) =>
    outlookOf(
      settle(
        act(startTurn(findLab("raft")!, { parameters: { preVote } }), { kind: "cut", links: [["S1", "S2"]] }),
        150,
      ),
    );
  expect(afterCut(false)).toMatchObject({ headline: "S1 and S2 keep deposing each other.", tone: "warning" });
  expect(afterCut(true).headline).toMatch(/^S\d carries on without S\d/);
});

it("does not fall back on a node that is down", () => {
  const { turn } = play(openTurn(startTurn(findLab("memcache")!)), "Crash Cache", "Crash Gutter").mode;
  expect(outlookOf(turn).headline).toBe("Neither the cache nor Gutter is answering.");
});

it("says how the servers that were added to Zab will join, and they do", () => {
  const turn = startTurn(findLab("zab")!, { parameters: { servers: 5 } });
  expect(outlookOf(turn).detail).toMatch(/^S4 and S5 are not following.*election timer/);
  expect(outlookOf(settle(turn)).detail).not.toContain("not following");
});

it("opens “Invent it” from a link, if the simulation has it", () => {
  const open = (lab: string) => openPage(findLab(lab)!, { lab, moment: "invent" });
  expect(open("paxos").view.kind).toBe("invention");
  expect(open("f4").notice?.text).toContain("does not offer “Invent it”");
});

it.each([
  [0, true],
  [4, true],
  [8, false],
])("blames a rule only if the boss cannot see a photo added %d ms after Ann's request", (delay, isSeen) => {
  const write = (node: string) => ({ kind: "request", node, request: { type: "write", groups: node[0] } }) as const;
  const asked = act(startChallenge(findLab("spanner")!, "undercut"), write("A1"), 120);
  const turn = isSeen ? act(asked, write("B1"), 120 + delay) : act(settle(asked), write("B1"));
  const end = { ...settle(turn), blockedBy: runToEnd(findBlockingRule(turn)) };
  const { title, text } = outcome(openTurn(end));
  expect(JSON.stringify(drawnBoard(end, true).board).includes("This album is private")).toBe(!isSeen);
  expect(title.startsWith("One rule stopped you")).toBe(!isSeen);
  expect(outlookOf(end).headline.includes("added it before Ann was told")).toBe(isSeen);
  expect(/The boss sees the photo.*overlap/.test(text)).toBe(isSeen);
});
