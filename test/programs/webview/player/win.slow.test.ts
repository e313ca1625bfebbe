// The ending of a win, and the controls that lead to one.
import { expect, it } from "vitest";
import { ada } from "#simulations/protocols/grpc/payment";
import { withCast } from "#simulator/lab-kit/story/cast";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { moveLabel } from "#simulator/lab-kit/moves/moves";
import { allMoves, holdMoves } from "#simulator/lab-kit/moves/offers";
import { priceOf } from "#simulator/lab-kit/play/price";
import { startChallenge, startOver, switchChallenge } from "#simulator/lab-kit/play/start";
import { isSmallCount, settingsOnOffer } from "#simulator/lab-kit/play/turn-settings";
import { act, advance, isAtRest, outlookOf, rewind, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { verdictOf, unnamedRules, winOf } from "#simulator/lab-kit/play/win";
import { findLab } from "#simulations/index";
import { movesFor } from "#programs/webview/player/clicks";
import { openTurn } from "#programs/webview/player/state/opening";
import { commandForKey } from "#programs/webview/player/state/keys";
import { outcomeOf } from "#programs/webview/player/turn/outcome";
import { type Records, withNewWins } from "#programs/webview/player/turn/records";
import { ownerListerOf } from "#programs/webview/player/turn/live-buttons";
import { layoutsOf, panes } from "#test/simulations/play/live-problems";
import { solve } from "#test/simulations/play/problems";
import { labFrom } from "#test/support/own-lab";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

const start = (id: string, goal: string, off?: readonly string[]): Turn =>
  startChallenge(findLab(id)!, goal, [], off && { off });

function make(turn: Turn, label: string): Turn {
  const moves = [...allMoves(turn), ...worldAt(turn).packets.flatMap((one) => holdMoves(turn, one))];
  const move = moves.find((one) => moveLabel(turn, one) === label);
  expect(move, label).toBeDefined();
  return act(turn, move!);
}

/** Makes each move, and lets the run go on until it rests or is won. */
function play(from: Turn, ...labels: readonly string[]): Turn {
  let turn = from;
  for (const label of labels) {
    turn = make(turn, label);
    while (!isAtRest(turn) && turn.wonAt === undefined) turn = advance(turn);
  }
  return turn;
}

const layoutOf = (turn: Turn) => layoutsOf([turn], panes["1440×900"])[0]!;
const verdict = (turn: Turn): string => verdictOf(winOf(turn)!, turn.lab.presenter);

it("strikes out the entry that a win has erased", () =>
  expect(layoutOf(solve(findLab("raft")!, "erased")).diagram.bodies).toContainEqual(
    expect.objectContaining({ key: "S1 entry 3 replaced text", text: "x=3" }),
  ));

it("counts the faults of each kind in what a win took", () => {
  const won = play(start("raft", "twoLeaders"), "Crash S3", "Restart S3", "Crash S2", "Restart S2", "Isolate S1");
  expect(priceOf(won, [], won.lab.presenter)).toBe("It took 2 crashes and an isolation, with every rule on.");
});

it("awards a win that breaks an assumption, and names the assumption", () => {
  const skewed = act(start("spanner", "undercut"), { kind: "clock", node: "A1", by: 30 });
  const won = play(skewed, "Let Ann write at A1", "Let Ben write at B1");
  expect(won.wonAt).toBeDefined();
  expect(priceOf(won, [], won.lab.presenter)).toMatch(/^It took a clock jump.* broke the assumption that /);
});

it("gives a user's own simulation the whole ending, although its goal says nothing about winning", () => {
  const lab = labFrom({
    "note.lab.ts": `import { draw, protocol } from "./lab-kit";
export default protocol({
  title: "A note",
  nodes: ["A", "B"],
  faults: { crashes: 1 },
  init: () => ({ note: "", isSaved: false }),
  volatile: ["note"],
  requests: ({ isSaved }, self) => (self === "A" && !isSaved ? [{ type: "save" }] : []),
  onRequest: () => ({ note: "milk", isSaved: true }),
  onMessage: {},
  invariants: {
    kept: {
      title: "A saved note is kept",
      holds: (nodes) => nodes.every(({ note, isSaved }) => !isSaved || note !== ""),
      violated: () => "The saved note has gone.",
    },
  },
  picture: (_, { stateOf }) => {
    const cellOf = (id) => draw.cell(id + " note", { text: stateOf(id).note, tint: stateOf(id).note || undefined });
    return draw.board(draw.row(["A", "B"].map((id) => draw.server(id, { holds: cellOf(id) }))), { description: "" });
  },
  scenarios: { calm: { title: "Calm", watch: "" } },
  play: {
    challenges: {
      lose: {
        title: "Lose the note",
        hint: "Save it, and crash A.",
        reached: ({ violated }) => violated.includes("kept"),
        showMe: [{ kind: "request", node: "A", request: { type: "save" } }, { kind: "crash", node: "A" }],
      },
    },
  },
});`,
  });
  const won = solve(lab, "lose");
  expect(verdict(won)).toBe("The saved note has gone.");
});

it("shows the lost write when a higher version wins, rather than a tie", () => {
  const moves = ["Write to Canada", "Write to Canada", "Write to Seoul", "Call Canada from Seoul"];
  const won = play(start("anti-entropy", "stomped"), ...moves);
  expect(verdict(won)).toBe(
    "Seoul wrote “milk” after Canada wrote “tea 3”. It was version 2, and “tea 3” was version 3.",
  );
  expect(outlookOf(won).headline).toContain("“milk” has disappeared");
});

it("blames the rule that was off, with the run's own timestamps", () => {
  const won = play(start("spanner", "undercut", ["start"]), "Let Ann write at A1", "Let Ben write at B1");
  expect(winOf(won)!.needed).toEqual(["start"]);
  expect(verdict(won)).toMatch(/timestamp 101.* did not take the end of its interval.* 94/);
  expect(verdict(won)).not.toContain("future");
});

it("gives Raft five members when it has five servers, in the next goal too", () => {
  const stepped = [4, 5].reduce((turn, servers) => startOver(turn, { parameters: { servers } }), start("raft", "lost"));
  const next = switchChallenge(stepped, "erased");
  for (const { setup } of [stepped, next]) expect(setup.parameters).toMatchObject({ servers: 5, members: 5 });
});

it("offers no stepper for a count that the goal fixes", () => {
  expect(settingsOnOffer(start("pbft", "three")).filter(isSmallCount)).toEqual([]);
});

it("repairs f4's disk with a second click, and then no longer counts its failure", () => {
  const click = (turn: Turn, block: number): Turn => {
    const target = layoutOf(turn).diagram.targets.find(({ key }) => key === `Cell A rack ${block + 1}`)!;
    return act(turn, movesFor(turn, { kind: "target", target })[0]!);
  };
  const fresh = start("f4", "alone");
  expect(worldAt([3, 3].reduce(click, fresh)).nodes).toEqual(worldAt(fresh).nodes);
  const surplus = [1, 2, 3, 4, 5, 6].reduce(click, fresh);
  expect(surplus.wonAt).toBeUndefined();
  expect([5, 6, 0].reduce(click, surplus).wonAt).toBeDefined();
});

it("keeps every write and call of anti-entropy on screen", () => {
  const { buttons } = layoutOf(play(start("anti-entropy", "stomped"), "Write to Canada", "Write to Canada"));
  expect(buttons.filter(({ move }) => move)).toHaveLength(9);
});

it("lets Raft's client try to write while there is no leader", () => {
  const leaderless = make(start("raft", "lost"), "Crash S1");
  const write = layoutOf(leaderless).buttons.find(({ text }) => text === "Write")!.move!;
  expect(outlookOf(act(leaderless, write)).headline).toMatch(/redirect/);
});

it.each([
  ["zab", "behind", "Crash S1", "Pay in", /^S\d refused the payment/],
  ["kafka", "one-copy", "Crash A", "Send", /^B refused the message/],
])("lets %s's client try, and fail, while there is no leader", (id, goal, crash, button, headline) => {
  const leaderless = make(start(id, goal), crash);
  const { presenter } = leaderless.lab;
  const [client] = ownerListerOf(leaderless, presenter)!(leaderless, layoutOf(leaderless).diagram, presenter);
  const tried = act(leaderless, client!.offers.find(({ text }) => text === button)!.move!);
  expect(outlookOf(tried).headline).toMatch(headline);
  expect(worldAt(tried).nodes).toEqual(worldAt(leaderless).nodes);
});

it("says that Dynamo's cart is empty, and promises nothing while every node is down", () => {
  const opened = start("dynamo", "missed");
  const hinted = play(rewind(opened, opened.from), "Crash B", "Crash C", "Add book at A");
  const dark = play(hinted, "Crash A", "Crash D", "Crash E");
  expect(outlookOf(dark).detail).toBe("This is hinted handoff. A, B, C, D and E are down.");
  const won = play(dark, "Restart B", "Restart C", "Read at B");
  expect(winOf(won)!.told.at(-1)?.text).toBe("sees an empty cart");
});

it("offers a server that has left the chain a button to rejoin", () => {
  const back = play(start("chain-replication", "missed"), "Crash C", "Restart C");
  expect(layoutOf(back).buttons.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^Rejoin/));
});

it("counts down gRPC's deadline and Zab's election", () => {
  const names = (turn: Turn): readonly string[] => layoutOf(turn).countdowns.map(({ node, name }) => `${node} ${name}`);
  const deadlineIn = (turn: Turn) =>
    layoutOf(turn).diagram.bodies.find((shape) => shape.kind === "text" && shape.text.startsWith("deadline"));
  expect(deadlineIn(start("grpc", "falseFailure"))).toBeUndefined();
  expect(deadlineIn(make(start("grpc", "falseFailure"), "Make a payment"))).toMatchObject({
    text: "deadline in 200 ms",
  });
  expect(names(start("zab", "behind"))).toEqual([]);
  expect(names(make(start("zab", "behind"), "Crash S1"))).toEqual(["S2 election", "S3 election"]);
});

it("records the fewest moves of the user's own wins", () => {
  const fresh = start("raft", "twoLeaders");
  const quick = play(fresh, "Isolate S1");
  const slow = play(fresh, "Crash S3", "Restart S3", "Isolate S1");
  const bestOf = (...turns: readonly Turn[]) =>
    turns.reduce((records, turn) => withNewWins(records, fresh, turn), new Map() as Records);
  expect([...bestOf(slow)]).toEqual([["twoLeaders", { moves: 3, price: expect.stringContaining("a crash") }]]);
  expect([...bestOf(slow, quick, slow)]).toEqual([
    ["twoLeaders", { moves: 1, price: expect.not.stringContaining("crash") }],
  ]);
  expect([...bestOf(solve(fresh.lab, "twoLeaders"))]).toEqual([]);
});

it("records nothing for stepping across a win that was already in the run", () => {
  const won = play(start("raft", "twoLeaders"), "Isolate S1");
  expect(withNewWins(new Map(), rewind(won, won.cursor - 1), won).size).toBe(0);
});

it("pauses on Space after a click on a button, but not after tabbing to it", () => {
  const press = { key: " ", keyCode: 32, plain: true, tag: "BUTTON", role: "", type: "button" };
  expect([commandForKey({ ...press, wasClicked: true }), commandForKey(press)]).toEqual(["toggle", undefined]);
});

it("offers Play only once beside a text", () => {
  const state = openTurn(start("paxos", "overtaken"));
  const labels = (isPage: boolean) => outcomeOf(state, state.lab.presenter, isPage).offers.map(({ label }) => label);
  expect([labels(true), labels(false)]).toEqual([["Play on", "Hint"], ["Hint"]]);
});

const failInCellA = (turn: Turn, what: string, blocks: readonly number[]): Turn =>
  blocks.reduce(
    (at, block) => act(at, { kind: "request", node: "Cell A", request: { type: "fail", what, block } }),
    turn,
  );

it("repairs f4's disk with a click in the guide's picture too", () => {
  const guide = shippedSeasons
    .flatMap(({ season }) => season.sessions)
    .find(({ fileName }) => fileName.startsWith("3-fantastic"))!;
  const turn = failInCellA(startChallenge(withCast(findLab("f4")!, guide.casts), "alone"), "disk", [3]);
  const moves = layoutOf(turn).diagram.targets.flatMap((target) =>
    target.key.includes("Cell A ") ? movesFor(turn, { kind: "target", target }) : [],
  );
  expect(moves).toContainEqual(expect.objectContaining({ request: { type: "repair", block: 3 } }));
});

it.each([
  ["disk", "The photo is lost"],
  ["host", "The photo is out of reach"],
])("says what five of f4's %s failures have done: %s", (what, title) =>
  expect(winOf(failInCellA(start("f4", "alone"), what, [0, 1, 2, 3, 4]))?.report?.title).toBe(title),
);

it("wrongs no one when Zab drops a payment that was never confirmed", () =>
  expect(winOf(solve(findLab("zab")!, "longest"))?.told).toEqual([]));

it.each(["twice", "falseFailure"])("keeps the face of gRPC's customer in the win “%s”", (goal) =>
  expect(winOf(solve(findLab("grpc")!, goal))?.told.flatMap(({ face }) => face ?? [])).toEqual([ada.face]),
);

it("says in one sentence that Ada was charged twice, and names the missing rule once", () => {
  const state = openTurn(solve(findLab("grpc")!, "twice"));
  const [inGuide, onPage] = [false, true].map((isPage) => outcomeOf(state, state.lab.presenter, isPage).text);
  expect(inGuide).toBe("One payment was charged twice, because the rule “The server recognises a retry” is off.");
  expect(onPage).toBe(`${inGuide} It took a held message.`);
});

it("names the missing rule once when a guide's cast has renamed a word of its title", () => {
  const turn = solve(findLab("grpc")!, "twice");
  const { presenter } = turn.lab;
  const prose = (text: string): string => text.replaceAll("server", "bank");
  expect(unnamedRules(winOf(turn)!, { ...presenter, prose, rule: (id) => prose(presenter.rule(id)) })).toEqual([]);
});

it("describes a win in free play as the step that reached it, however far the run has gone on", () => {
  const won = solve(findLab("raft")!, "twoLeaders");
  const state = openTurn(settle({ ...won, challenge: undefined, wonAt: undefined, won: ["twoLeaders"] }));
  expect(outcomeOf(state, state.lab.presenter, false).text).toBe(winOf(won)!.report!.text);
});
