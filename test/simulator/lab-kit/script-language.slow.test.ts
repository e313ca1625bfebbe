// A script is understood whole, or refused.
import { describe, expect, it } from "vitest";
import { keyedRandom, randomPurpose, uniformIndex } from "#simulator/kernel/random";
import { direct } from "#simulator/lab-kit/direct/direct";
import { findMove } from "#simulator/lab-kit/direct/find-move";
import { MoveError, readCondition } from "#simulator/lab-kit/direct/patterns";
import { Performance } from "#simulator/lab-kit/direct/perform";
import { isSetupLine, openingTurn, parseScript, scriptStart } from "#simulator/lab-kit/direct/script";
import { says } from "#simulator/lab-kit/direct/words";
import type { Lab } from "#simulator/lab-kit/lab";
import type { Turn } from "#simulator/lab-kit/play/turn";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { crdts, dynamo, paxos, physicalClocks, raft } from "#simulations/index";
import { readFence } from "#programs/webview/session/ask/run-fence";

const play = (lab: Lab, script: string, tick = (): void => {}) =>
  direct(lab, { kind: "play", script: script.replaceAll("; ", "\n"), onScreen: undefined, casts: {} }, tick);

function turnAfter(lab: Lab, script: string): Turn {
  const lines = parseScript(script.replaceAll("; ", "\n"));
  const performance = new Performance(scriptStart(lab, lines, undefined));
  for (const line of lines) if (!isSetupLine(line)) performance.follow(line);
  return performance.turn;
}

const holdsAfter = (lab: Lab, script: string, condition: string): boolean => {
  const turn = turnAfter(lab, script);
  return readCondition({ ...turn, cursor: 0 }, condition)(turn);
};

describe("a condition", () => {
  const election = "timeout S1 election";
  const twoItems = "request A add book; deliver; request A add lamp; deliver";

  it.each<[Lab, string, readonly string[], readonly string[]]>([
    [
      raft,
      election,
      ["term = 1", "term 1", "term >= 1", "term ≤ 1", "term > -1", "term != 0", "vote != none"].map(
        (text) => `S1: ${text}`,
      ),
      ["term != 1", "term > 1", "term < 1", "term = -1", "term = 1.5", "term = 1 2", "index = 0"].map(
        (text) => `S1: ${text}`,
      ),
    ],
    [
      raft,
      election,
      ["S1: 1 vote", "S2, S3: follower"],
      ["S2: vote", "S2: 0", "S1: vote", "S1: ?", "S1, S2: follower"],
    ],
    [
      raft,
      election,
      ["S1 > S2 RequestVote term=1", "S1 > * RequestVote term < 2"],
      ["S1 > S2 RequestVote term=-1", "S1 > S2 ?"],
    ],
    [raft, election, ["told starts an election", "told S1 … term 1"], ["told S1 term 1", "told term -1", "told !"]],
    [dynamo, twoItems, ["A: cart = book, lamp", "A: cart has lamp"], ["A: cart = book", "A: cart has pen"]],
    [
      crdts,
      "set type=counter; request Ann raise; deliver; request Ann lower; request Ben lower; deliver",
      ["Ann: −1", "Ann: -1"],
      ["Ann: 1", "Ann: {}"],
    ],
  ])("tells what is so from what is not (%#)", (lab, script, truths, falsehoods) => {
    expect([...truths, ...falsehoods].filter((condition) => holdsAfter(lab, script, condition))).toEqual(truths);
  });

  it.each([
    "S1: term > one",
    "S1: term > 1 s",
    "S1: term != 1 please",
    "S1: vote != nnoe",
    "S1: term => 1",
    "violated safty",
  ])("such as “%s” is refused", (condition) => expect(() => holdsAfter(raft, election, condition)).toThrow(MoveError));

  it("stops a run at the first state that meets it", () => {
    const { text } = play(raft, "isolate S1; play until S1: term > 1");
    expect(text).toMatch(/^S1: .*; term = 2;/m);
  });

  it("does not take a negated phrase, or the middle of a status, for the phrase", () => {
    expect([says("B has not voted", "voted"), says("B has not voted", "not voted")]).toEqual([false, true]);
    expect([says("waits for a leader", "leader", true), says("is the leader", "leader", true)]).toEqual([false, true]);
  });
});

describe("an amount", () => {
  const start = openingTurn(physicalClocks);

  it.each([
    ["1,500 ms", 1500],
    ["1.1 s", 1100],
    ["−2s", -2000],
    ["40", 40],
  ])("of “%s” is read whole", (text, by) => expect(findMove(start, `skew P1 ${text}`)).toMatchObject({ by }));

  it.each([
    "skew P1 2 days",
    "skew P1 1,5",
    "skew P1 1m",
    "skew P1 5 ms later",
    "drift P1 2%",
    "drift P1 2 s",
    "crash !P1",
  ])("in “%s” is refused", (move) => expect(() => findMove(start, move)).toThrow(MoveError));
});

it.each([
  "play for 1m",
  "timeout S1 election; play for -5",
  "set quickly servers=5; crash S1",
  "off; crash S1",
  "cut S1 S1",
  "split S1 S2 | S2 S3",
  "hold S1 > S2 RequestVot; timeout S1 election; deliver",
  "hold S1 > S2; timeout S1 election; release S1 > S2 later; deliver",
  "timeout S1 election; deliver S1 > S2 RequestVote #2",
])("the script “%s” is refused", (script) => expect(play(raft, script).run).toBeUndefined());

it.each(["S1 > S2 RequestVote #2", "S1 S2 RequestVote 2", "S1 > S2 RequestVote term=2", "S1 > S2 RequestVote term 2"])(
  "“%s” picks the second of two messages of one type",
  (message) => {
    const { run } = turnAfter(raft, `timeout S1 election; timeout S1 election; drop ${message}`);
    expect(run.last.packets.filter(({ to }) => to === "S2")).toMatchObject([{ message: { term: 1 } }]);
  },
);

it("reports progress after every step, so that a slow computer only takes longer", () => {
  let ticks = 0;
  const { stepCount = Infinity } = play(raft, "timeout S1 election; play for 300", () => ticks++);
  expect(stepCount).toBeGreaterThan(10);
  expect(ticks).toBeGreaterThanOrEqual(stepCount);
});

it("opens a run that 0.14.0 saved from a script which now means something else", () => {
  const fence = `\`\`\`lab
lab: raft
scenario: one-command
parameters: {"servers":3,"members":3,"candidates":3,"termMax":99,"commands":9,"reads":9,"least":150,"spread":150,"heartbeats":"regular","logs":"empty","manual":false,"noop":false,"clientCommands":0,"retries":99,"preVote":false,"sticky":false,"checkQuorum":false,"compactAfter":0,"partial":false,"removal":false,"crashes":3,"drops":3,"cuts":4,"oneWayCuts":0}
off: []
seed: 9
defaults: 3
steps: [1]
turn: {"from":0,"moves":[]}
check: "1.U.c14a807805259c47.3"
at: 1
caption: "A run"
\`\`\``;
  const { recording, changes } = replayRun(raft, readFence(fence)!.target);
  expect([recording.length, changes]).toEqual([1, []]);
});

describe("a word, sign or unit that is inserted into a valid script", () => {
  const scripts: readonly (readonly [Lab, string])[] = [
    [
      raft,
      "set servers=3; isolate S3; timeout S1 election; deliver until S1: commit index >= 0; deliver until S1: leads",
    ],
    [raft, "timeout S2 election; deliver until S1: term = 1; crash S1; play for 20 ms"],
    [raft, "timeout S1 election; timeout S1 election; drop S1 > S2 RequestVote term=1; deliver until S2: term > 0"],
    [
      paxos,
      "off B3; hold Oslo > Lima NextBallot; request Oslo tea; deliver until Rome: voted; release Oslo > Lima; deliver",
    ],
    [
      paxos,
      "split Oslo Rome | Lima; request Rome decree=coffee; deliver until Rome > Oslo BeginBallot; deliver until told votes",
    ],
    [physicalClocks, "skew P1 30 ms; drift P2 2; play for 100"],
  ];
  const insertions = "not never twice only 2 0 - ! != > < % ? s ms min days".split(" ");

  /** Returns the steps and the setup, or undefined if the script is refused. */
  function outcome(lab: Lab, script: string): string | undefined {
    const { run } = play(lab, script);
    return run && JSON.stringify(run);
  }

  /** The edits that still make sense, each with a valid script that spells out how it reads. */
  const readings: readonly (readonly [edited: RegExp, meaning: string])[] = [
    [/skew P1 -30 ms/, "skew P1 -0.03 s"],
    [/play for 100 ms/, "play for 100"],
    [/play for 100 s/, "play for 100000"],
    [/term !=\s?1; crash/, "term = 0; crash"],
    [/term >= 1; crash/, "term = 1; crash"],
    [/term <= 1; crash/, "term = 0; crash"],
    [/index >= -0/, "index = 0"],
    [/term > -0/, "term > 0"],
    [/RequestVote term!=1/, "RequestVote #2"],
    [/RequestVote term>=1/, "RequestVote"],
    [/ -> /, " > "],
    [/deliver >$/, "deliver * > *"],
    [/Rome: not voted/, "Rome: prevVote = none"],
  ];

  it.each(scripts)("is refused, or plays as it reads (%#)", (lab, script) => {
    expect(outcome(lab, script)).toBeDefined();
    const places = [...script.matchAll(/(?<= )|(?=;|$)|(?<==)(?=\w)|(?==)/g)].map(({ index }) => index);
    const misread = Array.from({ length: 50 }, (_, trial) => {
      const pick = <T>(from: readonly T[], draw: number): T =>
        from[uniformIndex(keyedRandom(script.length, randomPurpose.which, 2 * trial + draw), from.length)]!;
      const [at, inserted] = [pick(places, 0), pick(insertions, 1)];
      const isSign = !/\w/.test(inserted);
      const text = /^(?:;|$)/.test(script.slice(at)) ? ` ${inserted}` : isSign ? inserted : `${inserted} `;
      return script.slice(0, at) + text + script.slice(at);
    }).filter((edited) => {
      const played = outcome(lab, edited);
      const reading = readings.find(([pattern]) => pattern.test(edited));
      return played !== undefined && (!reading || played !== outcome(lab, edited.replace(...reading)));
    });
    expect(misread).toEqual([]);
  });
});
