// “Make it work” ends on the paper's idea, and only in a run that bears the idea out.
import { describe, expect, it } from "vitest";
import { promptAt, showsIdea } from "../../../src/lab-kit/play/first-moves";
import { allMoves } from "../../../src/lab-kit/play/offers";
import { startTurn } from "../../../src/lab-kit/play/start";
import { isAtRest, movesOf, type Turn } from "../../../src/lab-kit/play/turn";
import type { Move } from "../../../src/lab-kit/public/contract";
import { findLab } from "../../../src/labs/index";
import { openPage } from "../../../src/webview/player/state/opening";
import type { TurnState } from "../../../src/webview/player/state/player-state";
import { outcomeOf } from "../../../src/webview/player/turn/outcome";
import { update } from "../../../src/webview/player/turn/state";
import { testedRows } from "../selection";

const open = (id: string): TurnState => openPage(findLab(id)!, { lab: id }) as TurnState;
const outcome = (state: TurnState) => outcomeOf(state, state.lab.presenter);

function make(from: TurnState, move: Move): TurnState {
  let state = update(from, { kind: "move", move });
  for (let count = 0; count < 80 && state.playing && !isAtRest(state.mode.turn); count++)
    state = update(state, { kind: "due", turn: state.mode.turn });
  return state;
}

/** Presses the main button for as long as it makes a move, up to `limit` times. */
function follow(state: TurnState, limit = 6): TurnState {
  const event = outcome(state).offers.find(({ isMain }) => isMain)?.event;
  return event?.kind === "move" && limit > 0 ? follow(make(state, event.move), limit - 1) : state;
}

const statesOf = ({ run, cursor }: Turn): Record<string, any> =>
  Object.fromEntries(Object.entries(run.worlds[cursor]!.nodes).map(([id, { state }]) => [id, state]));

/** Returns the messages of one type that were sent during the turn, each with its sender and receiver. */
const sentIn = ({ run, from, cursor }: Turn, type: string): readonly any[] =>
  run.events
    .slice(from, cursor)
    .flatMap(({ sent }) =>
      sent.map((packet): any => ({ ...(packet.message as object), from: packet.from, to: packet.to })),
    )
    .filter((message) => message.type === type);

/** The closing words, and a test of what they say, which is given the pattern's groups. */
const ideas: readonly (readonly [string, RegExp, (turn: Turn, ...groups: string[]) => boolean])[] = [
  [
    "paxos",
    /(\w+) wanted (\w+), but proposed (\w+)/,
    (turn, leader, wish, value) =>
      wish !== value &&
      statesOf(turn)[leader].chronicle.asked.includes(wish) &&
      sentIn(turn, "BeginBallot").some(({ from, decree }) => from === leader && decree === value),
  ],
  [
    "raft",
    /new leader has every saved write.*less up to date/,
    (turn) => {
      const servers = Object.values(statesOf(turn));
      const leader = servers
        .filter(({ role }) => role === "leader")
        .toSorted((a, b) => b.currentTerm - a.currentTerm)[0];
      return (
        leader.currentTerm > 1 &&
        servers.every(({ executed }) =>
          executed.every(({ command }: any, at: number) => leader.log[at].command === command),
        )
      );
    },
  ],
  [
    "dynamo",
    /(\w) stood in for (\w):.*(will hand|now has)/,
    (turn, standIn, owner, handoff) => {
      const { version } = sentIn(turn, "Store").findLast((one) => one.to === standIn && one.owner === owner);
      const { [standIn]: keeper, [owner]: replica } = statesOf(turn);
      return handoff === "will hand"
        ? keeper.hints.some((hint: any) => hint.owner === owner)
        : JSON.stringify(replica.versions).includes(version.items.at(-1));
    },
  ],
  [
    "clocks",
    /(P\d) went from (\d+) to (\d+), past every event/,
    (turn, process, before, after) => {
      const { packet } = turn.run.events[turn.cursor - 1]!;
      return (
        statesOf(turn)[process].clock === Number(after) &&
        Number(after) > Math.max(Number(before), (packet!.message as any).clock)
      );
    },
  ],
  [
    "spanner",
    /ended past (\d+), and Ben's timestamp was rounded up to (\d+).*never spoke/,
    (turn, ann, ben) => {
      const stamps = ["A1", "B1"].map((id) => statesOf(turn)[id].log.entries.at(-1).at);
      return (
        stamps.join() === `${ann},${ben}` &&
        stamps[0] < stamps[1] &&
        turn.run.events.every(({ sent }) => sent.length === 0)
      );
    },
  ],
  [
    "anti-entropy",
    /All three have/,
    (turn) => new Set(Object.values(statesOf(turn)).map(({ entries }) => entries.x.value)).size === 1,
  ],
  [
    "f4",
    /Any ten blocks rebuild.*Four of the fourteen/,
    (turn) => {
      const { data, parity } = turn.setup.parameters;
      const { last } = Object.values(statesOf(turn)).find(({ role }) => role === "router").disk;
      return data === 10 && parity === 4 && last.blocks === 10 && last.why === "";
    },
  ],
  [
    "grpc",
    /Sent twice, charged once/,
    (turn) => {
      const requests = sentIn(turn, "HEADERS").filter(({ says }) => says === "request");
      const { payment } = requests.at(-1);
      return (
        requests.filter((one) => one.payment === payment).length === 2 && statesOf(turn)["Server"].paid[payment] === 1
      );
    },
  ],
];

describe.each(testedRows(ideas))("%s", (id, pattern, holds) => {
  function expectIdea(state: TurnState): void {
    const { title, text, tone } = outcome(state);
    const words = `${title}. ${text}`;
    expect(words).toMatch(pattern);
    expect([tone, holds(state.mode.turn, ...pattern.exec(words)!.slice(1))], words).toEqual(["won", true]);
  }

  it("reaches its idea in two or three moves, and is not done before", () => {
    const end = follow(open(id));
    const { length } = movesOf(end.mode.turn);
    expectIdea(end);
    expect([2, 3]).toContain(length);
    expect([length - 1, length].map((moves) => showsIdea(follow(open(id), moves).mode.turn))).toEqual([false, true]);
  });

  it("leads on to the idea, or back to the start, after a move of the user's own", () => {
    let reached = 0;
    for (const made of [0, 1]) {
      const moves = allMoves(follow(open(id), made).mode.turn);
      for (const move of moves.filter((_, at) => at % Math.ceil(moves.length / 8) === 0)) {
        const end = follow(make(follow(open(id), made), move));
        const { turn } = end.mode;
        if (showsIdea(turn)) {
          expectIdea(end);
          reached++;
        } else if (isAtRest(turn) && !promptAt(turn))
          expect(
            outcome(end).offers.map(({ label }) => label),
            JSON.stringify(move),
          ).toContain("Back to the first move");
      }
    }
    expect(reached).toBeGreaterThan(2);
  });

  it("says nothing of its own under other rules", () => {
    const { lab, setup } = open(id).mode.turn;
    expect(promptAt(startTurn(lab, { off: [...setup.off, lab.rules[0]!.id] }))).toBeUndefined();
  });
});
