// “Make it work” ends on the paper's idea, and only in a run that bears the idea out.
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { promptAt, showsIdea } from "#simulator/lab-kit/play/first-moves";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { startTurn } from "#simulator/lab-kit/play/start";
import { isAtRest, movesOf, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move, Trace, Types } from "#simulator/lab-kit/contract/contract";
import { PublicTrace, type RecordedRun } from "#simulator/lab-kit/public/traces";
import { findLab, labs } from "#simulations/index";
import type { AntiEntropyTypes } from "#simulations/protocols/anti-entropy/state";
import { type ClocksTypes, findProcess } from "#simulations/protocols/clocks/state";
import type { DynamoTypes } from "#simulations/protocols/dynamo/state";
import { type F4Types, routerIn } from "#simulations/protocols/f4/state";
import type { GrpcTypes } from "#simulations/protocols/grpc/state";
import type { Synod } from "#simulations/protocols/paxos/state";
import { type RaftTypes, serversIn } from "#simulations/protocols/raft/state";
import type { SpannerTypes } from "#simulations/protocols/spanner/state";
import type { StoreTypes } from "#simulations/protocols/consistency/state";
import type { Parliament } from "#simulations/protocols/multi-paxos/state";
import type { PhysicalTypes } from "#simulations/protocols/physical-clocks/state";
import { type ChainTypes, updateName } from "#simulations/protocols/chain-replication/state";
import type { ChordTypes } from "#simulations/protocols/chord/state";
import type { CopsTypes } from "#simulations/protocols/cops/state";
import type { GfsTypes } from "#simulations/protocols/gfs/state";
import { type KafkaTypes, messageName } from "#simulations/protocols/kafka/state";
import type { MapReduceTypes } from "#simulations/protocols/mapreduce/state";
import type { MemcacheTypes } from "#simulations/protocols/memcache/state";
import type { SnapshotTypes } from "#simulations/protocols/snapshots/state";
import type { CommitTypes } from "#simulations/protocols/transaction-commit/state";
import type { ZabTypes } from "#simulations/protocols/zab/state";
import type { CleanerTypes } from "#simulations/protocols/cleaner/state";
import { type EPaxos, leaderOf } from "#simulations/protocols/epaxos/state";
import { votesInRound } from "#simulations/protocols/fast-paxos/properties";
import type { FastPaxos } from "#simulations/protocols/fast-paxos/state";
import type { Ledger } from "#simulations/protocols/ledger/state";
import type { RegisterTypes } from "#simulations/protocols/register/state";
import type { RolloutTypes } from "#simulations/protocols/rollout/state";
import {
  gradientSums,
  initialWeights,
  learningRate,
  type TrainingTypes,
} from "#simulations/protocols/training-step/state";
import { openPage } from "#programs/webview/player/state/opening";
import type { TurnState } from "#programs/webview/player/state/player-state";
import { outcomeOf } from "#programs/webview/player/turn/outcome";
import { type TurnEvent, update } from "#programs/webview/player/turn/state";
import { testedRows } from "../selection";
import { isPlaying } from "#programs/webview/player/state/playback";

const open = (id: string): TurnState => openPage(findLab(id)!, { lab: id }) as TurnState;
const outcome = (state: TurnState) => outcomeOf(state, state.lab.presenter);

function playOn(from: TurnState): TurnState {
  let state = from;
  for (let count = 0; count < 200 && isPlaying(state) && !isAtRest(state.mode.turn); count++)
    state = update(state, { kind: "due", turn: state.mode.turn });
  return state;
}

const make = (from: TurnState, move: Move): TurnState => playOn(update(from, { kind: "move", move }));

/** Presses the main button up to `limit` times, while it stays in the lesson. Of several options, takes the last. */
function follow(state: TurnState, limit = 20): TurnState {
  const event = outcome(state).offers.findLast(({ isMain }) => isMain)?.event;
  const goesOn = (event?.kind === "move" || event?.kind === "leave dead end") && limit > 0;
  return goesOn ? follow(playOn(update(state, event)), limit - 1) : state;
}

const traceOf = <T extends Types>({ run, cursor }: Turn): Trace<T> =>
  new PublicTrace(run as RecordedRun, cursor) as unknown as Trace<T>;

const sentIn = <T extends Types>({ steps }: Trace<T>) => steps.flatMap(({ sent }) => sent);

/** The closing words, and a test of what they say, which is given the pattern's groups. */
const ideas: readonly (readonly [string, RegExp, (turn: Turn, ...groups: string[]) => boolean])[] = [
  [
    "paxos",
    /(\w+) (?:wanted (\w+), but )?proposed (\w+)/,
    (turn, leader, wish, value) => {
      const { asked, begun } = traceOf<Synod>(turn).stateOf(leader).chronicle;
      return wish !== value && (!wish || asked.includes(wish)) && begun.some(({ decree }) => decree === value);
    },
  ],
  [
    "raft",
    /new leader has every saved write.*less up to date/,
    (turn) => {
      const servers = serversIn(traceOf<RaftTypes>(turn));
      const leader = servers
        .filter(({ role }) => role === "leader")
        .toSorted((a, b) => b.currentTerm - a.currentTerm)[0]!;
      return (
        leader.currentTerm > 1 &&
        servers.every(({ executed }) => executed.every(({ command }, at) => leader.log[at]?.command === command))
      );
    },
  ],
  [
    "dynamo",
    /(\w) stood in for (\w):.*(will hand|now has)/,
    (turn, standIn, owner, handoff) => {
      const { steps, stateOf } = traceOf<DynamoTypes>(turn);
      const hint = steps.flatMap((step) => step.stateOf(standIn).hints).findLast((one) => one.owner === owner)!;
      const copies =
        handoff === "will hand" ? stateOf(standIn).hints.map(({ version }) => version) : stateOf(owner).versions;
      return copies.some(({ items }) => items.join() === hint.version.items.join());
    },
  ],
  [
    "clocks",
    /(P\d) went from (\d+) to (\d+)\. The arrival has two causes/,
    (turn, process, before, after) => {
      const step = traceOf<ClocksTypes>(turn).steps.at(-1)!;
      const clocks = [step.previous, step].map((world) => findProcess(world, process)!.clock);
      return (
        clocks.join() === `${before},${after}` && step.message!.type !== "call" && Number(after) > step.message!.clock
      );
    },
  ],
  [
    "spanner",
    /B1's clock was right.* all (\d+) ms of its range/,
    (turn, wait) => {
      const { steps } = traceOf<SpannerTypes>(turn);
      const began = steps.findLast(({ request }) => request)!.at;
      return Math.round(steps.at(-1)!.at - began) === Number(wait) && sentIn(traceOf<SpannerTypes>(turn)).length === 0;
    },
  ],
  [
    "anti-entropy",
    /All three have/,
    (turn) =>
      new Set(Object.values(traceOf<AntiEntropyTypes>(turn).states).map(({ entries }) => entries["x"]!.value)).size ===
      1,
  ],
  [
    "f4",
    /Two other datacentres give the photo back.*2\.1 times/,
    (turn) => {
      const { data, parity } = turn.setup.parameters;
      const trace = traceOf<F4Types>(turn);
      const usedXor = trace.steps.some((step) => routerIn(step)?.memory?.around);
      return data === 10 && parity === 4 && usedXor && routerIn(trace)!.disk.last?.why === "";
    },
  ],
  [
    "grpc",
    /One retry suits both failures/,
    (turn) => {
      const trace = traceOf<GrpcTypes>(turn);
      const ids = sentIn(trace).flatMap(({ message }) =>
        message.type === "HEADERS" && message.says === "request" ? [message.payment] : [],
      );
      const server = trace.stateOf("Server");
      return (
        ids.filter((id) => id === ids.at(-1)).length === 2 && server.role === "server" && server.paid[ids.at(-1)!] === 1
      );
    },
  ],
  [
    "multi-paxos",
    /Ask for promises once/,
    (turn) => {
      const { steps } = traceOf<Parliament>(turn);
      const types = steps
        .slice(steps.findLastIndex(({ request }) => request?.type === "pass"))
        .flatMap(({ sent }) => sent.map(({ message }) => message.type));
      return types.includes("Success") && !types.includes("NextBallot");
    },
  ],
  [
    "consistency",
    /The replicas agree/,
    (turn) => {
      const versions = Object.values(traceOf<StoreTypes>(turn).states).flatMap((state) =>
        state.role === "replica" ? state.copy.number : [],
      );
      return new Set(versions).size === 1 && versions[0]! > 0;
    },
  ],
  [
    "physical-clocks",
    /Both calls were stamped in order/,
    (turn) =>
      sentIn(traceOf<PhysicalTypes>(turn)).filter(({ message }) => message.type === "call").length > 1 &&
      turn.run.violations().length === 0,
  ],
  [
    "cops",
    /The album (waits|waited) for its photo/,
    (turn, tense) => {
      const { stateOf } = traceOf<CopsTypes>(turn);
      const album = stateOf("W2").entries.findLast(({ value }) => value === "has photo")!;
      const photo = album.deps.findLast(({ key }) => key === "photo")!;
      const has = (node: string, version: number) => stateOf(node).entries.some((one) => one.version === version);
      return [has("E1", photo.version), has("E2", album.version)].every((one) => one === (tense === "waited"));
    },
  ],
  [
    "gfs",
    /Appended once, read twice.*twice at (S\d)/,
    (turn, replica) => {
      const { stateOf } = traceOf<GfsTypes>(turn);
      const { from, chunk } = stateOf("Bob").reader!.result!;
      return from === replica && chunk.filter((record) => record === "Ann").length === 2;
    },
  ],
  [
    "kafka",
    /One broker is left, and “(.+)” is safe.* so (\w) could take over/,
    (turn, name, leader) => {
      const { stateOf, connected } = traceOf<KafkaTypes>(turn);
      const { partition } = stateOf("Controller");
      return (
        ["A", "B", "C"].filter((id) => connected(leader, id)).join() === partition.leader &&
        partition.epoch > 0 &&
        messageName(0, stateOf(leader).log[0]) === name
      );
    },
  ],
  [
    "zab",
    /(S\d) leads epoch (\d+), and no payment is lost/,
    (turn, leader, epoch) => {
      const { states, stateOf } = traceOf<ZabTypes>(turn);
      const { leads, history } = stateOf(leader);
      return (
        leader !== "S1" &&
        leads?.epoch === Number(epoch) &&
        Object.values(states).every(({ delivered }) =>
          delivered.every((one, at) => history[at]?.balance === one.balance),
        )
      );
    },
  ],
  [
    "mapreduce",
    /the counts are right.*had m(\d)/,
    (turn, map) => {
      const { steps, stateOf } = traceOf<MapReduceTypes>(turn);
      const runs = steps.filter(({ message }) => message?.type === "Map" && message.map === Number(map));
      return runs.length > 1 && Object.values(stateOf("GFS").output).join(" ") === "ant:2 cat:1 bee:2 dog:1";
    },
  ],
  [
    "transaction-commit",
    /All three have (\w+), once A was back/,
    (turn, outcome) => {
      const { steps, states } = traceOf<CommitTypes>(turn);
      const restarted = steps.findLast(({ kind, node }) => kind === "restart" && node === "A")!;
      return (
        Object.values(states).every(({ participant }) => participant === outcome) &&
        ["B", "C"].some((id) => restarted.stateOf(id).participant === "prepared")
      );
    },
  ],
  [
    "chain-replication",
    /linked A to C, and A resent “(.+?)”/,
    (turn, name) => {
      const { steps, stateOf } = traceOf<ChainTypes>(turn);
      const arrival = steps.find(({ stateOf: after }) => after("C").history.map(updateName).includes(name));
      return stateOf("A").next === "C" && arrival?.envelope?.from === "A";
    },
  ],
  [
    "snapshots",
    /Neither had the token.* (\w) also recorded/,
    (turn, receiver) => {
      const { states, stateOf } = traceOf<SnapshotTypes>(turn);
      return (
        Object.values(states).every(({ recorded }) => recorded === "no token") &&
        stateOf(receiver).underWay.length === 1
      );
    },
  ],
  [
    "chord",
    /Key 54 now belongs to (N\d+)/,
    (turn, owner) => {
      const { states, down } = traceOf<ChordTypes>(turn);
      const members = Object.keys(states).filter((id) => states[id]!.joined && !down.includes(id));
      return owner === (members.find((id) => Number(id.slice(1)) >= 54) ?? members[0]) && owner !== "N56";
    },
  ],
  [
    "epaxos",
    /Each write had its own leader, yet all agree/,
    (turn) => {
      const orders = Object.values(traceOf<EPaxos>(turn).states).map(({ done }) => done);
      return new Set(orders.map(String)).size === 1 && new Set(orders[0]!.map(leaderOf)).size === 2;
    },
  ],
  [
    "rollout",
    /Unknown fields are handed on/,
    (turn) => {
      const { steps, stateOf } = traceOf<RolloutTypes>(turn);
      const { order, office } = stateOf("System");
      return (
        steps.some(({ request }) => request?.type === "save") &&
        office.every(({ number }) => number !== 2) &&
        order.some(({ name, lost }) => name === "discount" && !lost)
      );
    },
  ],
  [
    "ledger",
    /(R\d)'s last hash differs from the one at (R\d)/,
    (turn, checker, other) => {
      const { stateOf } = traceOf<Ledger>(turn);
      const [mine, theirs] = [stateOf(checker).entries, stateOf(other).entries];
      return mine.join() !== theirs.join() && mine.at(-1) === theirs.at(-1);
    },
  ],
  [
    "register",
    /Any two majorities share a replica.* wrote the value back/,
    (turn) => {
      const { states, down } = traceOf<RegisterTypes>(turn);
      const running = Object.entries(states).filter(([id]) => !down.includes(id));
      return running.filter(([, { stored }]) => stored.value !== null && down.includes(stored.writer)).length >= 2;
    },
  ],
  [
    "cleaner",
    /removed (\d+) of the report's (\d+) versions/,
    (turn, removed, count) => {
      const { report } = traceOf<CleanerTypes>(turn).stateOf("System");
      const kept = report.filter(({ freed }) => !freed);
      return (
        kept.length === 1 &&
        kept[0] === report.at(-1) &&
        `${removed},${count}` === `${report.length - 1},${report.length}`
      );
    },
  ],
  [
    "fast-paxos",
    /without passing through Lead, but that took (\d) matching votes/,
    (turn, votes) => {
      const trace = traceOf<FastPaxos>(turn);
      return votes === "4" && votesInRound(trace, 1).length >= 4 && votesInRound(trace, 2).length === 0;
    },
  ],
  [
    "training-step",
    /The four copies are still alike/,
    (turn) =>
      Object.values(traceOf<TrainingTypes>(turn).states).every(({ vector }) =>
        vector.every(
          (weight, at) => Math.abs(initialWeights[at]! - (learningRate * gradientSums[at]!) / 4 - weight) < 0.01,
        ),
      ),
  ],
  [
    "memcache",
    /The cache refused the stale value/,
    (turn) => {
      const { steps, stateOf } = traceOf<MemcacheTypes>(turn);
      const fill = steps.findLast(({ node, message }) => node === "Cache" && message?.type === "Set")!;
      return fill.envelope?.from === "Bob" && fill.cited.includes("leases") && stateOf("Cache").value === null;
    },
  ],
];

it("has an idea for each protocol that Summer 2021 lists or links to", () => {
  const season = new URL("../../../sessions/summer-2021/", import.meta.url);
  const ids = readdirSync(season, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md"))
    .map((file) => readFileSync(new URL(file, season), "utf8"))
    .flatMap((text) => [
      ...(/^labs: \[(.*)\]/m.exec(text)?.[1]?.split(", ") ?? []),
      ...Array.from(text.matchAll(/\b(?:lab|turn|rule): ?([\w-]+)/g), ([, id]) => id),
    ]);
  const listed = labs.filter(({ id }) => ids.includes(id));
  expect(listed.length).toBeGreaterThan(10);
  expect(listed.map(({ id }) => id).filter((id) => ideas.every(([other]) => other !== id))).toEqual([]);
});

describe.each(
  testedRows([
    ["f4", "10 blocks"],
    ["raft", "Yes"],
    ["one-copy", "Yes"],
    ["rollout", "It stays"],
  ]),
)("the first question in %s's lesson", (id, answer) => {
  const optionsIn = (state: TurnState) => outcome(state).offers.filter(({ isOption }) => isOption);
  const asking = (): TurnState =>
    [0, 1, 2, 3].map((moves) => follow(open(id), moves)).find((state) => optionsIn(state).length > 0)!;
  const pick = (state: TurnState, label: string): TurnState =>
    playOn(update(state, optionsIn(state).find((one) => one.label === label)!.event as TurnEvent));

  it("offers only its options, and tells each reader whether the run bore theirs out", () => {
    const { offers, text } = outcome(asking());
    expect(text).toMatch(/\?$/);
    expect(offers.filter(({ isOption }) => !isOption)).toEqual([]);
    expect(offers.map(({ label }) => label)).toContain(answer);
    expect(offers.length).toBeGreaterThan(1);
    for (const { label } of offers)
      expect(outcome(pick(asking(), label)).text).toContain(
        label === answer ? "You were right." : `You said “${label}”.`,
      );
  });

  it("marks the card as a correction only after a wrong prediction", () => {
    for (const { label } of optionsIn(asking()))
      expect(outcome(pick(asking(), label)).isCorrection ?? false, label).toBe(label !== answer);
  });

  it("is asked again after Undo, and judges nobody who made the move without predicting", () => {
    const undone = update(pick(asking(), answer), { kind: "undo" });
    expect(outcome(undone).text).toBe(outcome(asking()).text);
    const end = make(undone, promptAt(undone.mode.turn)!.move!);
    expect(outcome(end).text).toBe(promptAt(end.mode.turn)!.text);
  });

  it("lists the answer among its options, wherever the user's own moves have led", () => {
    for (const move of allMoves(asking().mode.turn)) {
      const state = make(asking(), move);
      const [first] = optionsIn(state);
      const given = first && promptAt(pick(state, first.label).mode.turn)?.answer;
      expect(given === undefined || optionsIn(state).some(({ label }) => label === given), given).toBe(true);
    }
  });
});

/** The rule that each short lesson's moral credits. `lessons.slow.test.ts` plays the longer ones without it. */
const causes: readonly (readonly [string, string])[] = [
  ["snapshots", "underWay"],
  ["chain-replication", "missing"],
  ["chord", "list"],
  ["epaxos", "union"],
  ["anti-entropy", "push"],
  ["f4", "anyTen"],
  ["mapreduce", "redoMaps"],
  ["memcache", "leases"],
  ["cops", "depCheck"],
  ["rollout", "unknown"],
  ["ledger", "chain"],
  ["training-step", "allReduce"],
];

describe.each(testedRows(causes))("the moral of %s", (id, rule) => {
  /** Repeats the lesson's moves, and returns whether they lead to its last card without doing harm. */
  function holdsWithout(off: readonly string[]): boolean {
    let state = update(follow(open(id)), { kind: "replay", off });
    const lastCard = state.lab.play.firstMoves!.at(-1)!;
    for (let count = 0; count < 200; count++) {
      const { turn } = state.mode;
      if (turn.cursor >= turn.replay!.to && lastCard(turn, isAtRest(turn), []))
        return turn.run.violations().length === 0;
      state = update(state, { kind: "step" });
    }
    return false;
  }

  it(`holds with “${rule}”, and not without it`, () => {
    expect([holdsWithout([]), holdsWithout([rule])]).toEqual([true, false]);
  });
});

describe.each(
  testedRows([
    ["paxos", "overturn", { node: "Rome", request: { decree: "coffee" } }, true],
    ["paxos", "twoValues", { node: "Rome", request: { decree: "coffee" } }, false],
  ] as const),
)("a request in %s's goal “%s”", (id, goal, request, resumes) => {
  it(resumes ? "resumes the run" : "leaves time for the next move", () => {
    const waiting = update(open(id), { kind: "challenge", id: goal });
    const moved = update(waiting, { kind: "move", move: { kind: "request", ...request } });
    expect([isPlaying(waiting), movesOf(moved.mode.turn).length, isPlaying(moved)]).toEqual([false, 1, resumes]);
  });
});

it("keeps the idea of logical clocks after a further tick", () => {
  const ticked = make(follow(open("clocks")), { kind: "request", node: "P0", request: { type: "act" } });
  expect(showsIdea(ticked.mode.turn)).toBe(true);
});

describe.each(testedRows(ideas))("%s", (id, pattern, holds) => {
  function expectIdea(state: TurnState): void {
    const { title, text } = outcome(state);
    const words = `${title}. ${text.replaceAll("\n\n", " ")}`;
    expect(words).toMatch(pattern);
    expect([showsIdea(state.mode.turn), holds(state.mode.turn, ...pattern.exec(words)!.slice(1))], words).toEqual([
      true,
      true,
    ]);
  }

  it("reaches its idea within a dozen moves, and is not done before", () => {
    const end = follow(open(id));
    const { length } = movesOf(end.mode.turn);
    expectIdea(end);
    expect(length).toBeGreaterThan(1);
    expect(length).toBeLessThanOrEqual(12);
    expect([follow(open(id), length - 1), end].map(({ mode }) => showsIdea(mode.turn))).toEqual([false, true]);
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
