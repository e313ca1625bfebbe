// The scripts with which a model directs a run, and what it is told.
import { describe, expect, it } from "vitest";
import { direct, type DirectorResult } from "#simulator/lab-kit/direct/direct";
import { requestsOf } from "#simulator/lab-kit/direct/find-move";
import { openingTurn } from "#simulator/lab-kit/direct/script";
import type { Lab } from "#simulator/lab-kit/lab";
import { moveName } from "#simulator/lab-kit/moves/move-names";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { beatsOf } from "#simulator/lab-kit/story/clip";
import { chainReplication, cops, dynamo, gfs, grpc, labs, paxos, raft, spanner } from "#simulations/index";
import { passesGate } from "#reading/publishing/gate";
import { answerClip } from "#programs/webview/session/ask/answer-clip";
import { askedFence, readFence, writeFence } from "#programs/webview/session/ask/run-fence";

const tick = (): void => {};
const play = (lab: Lab, script: string, onScreen?: SavedRun, casts = {}): DirectorResult =>
  direct(lab, { kind: "play", script: script.replaceAll("; ", "\n"), onScreen, casts }, tick);
const tell = (lab: Lab, run: SavedRun): string => direct(lab, { kind: "tell", run, casts: {} }, tick).text;
const stepsIn = (text: string): readonly string[] => text.match(/^[\d–]+\. .*/gm) ?? [];
const described = (lab: Lab): string => direct(lab, { kind: "describe", casts: {} }, tick).text;

const race = "isolate Lima; request Oslo decree=tea; request Rome coffee; deliver; heal; request Lima tea; play";

describe("a script", () => {
  it.each<[string, Lab, string, RegExp]>([
    ["a race", paxos, race, /Lima wants tea but has to propose coffee/],
    [
      "a split vote, with messages that are held before they are sent",
      raft,
      "set servers=4 members=4; hold S1 > S4; hold S2 > S3; timeout S1 election; timeout S2 election; deliver",
      /^S1: has 2 votes.*\nS2: has 2 votes/m,
    ],
    [
      "a rule that is off",
      spanner,
      "off wait; request A1 write groups=A; request B1 write groups=B; play",
      /violates the property external/,
    ],
    ["the paper's sloppy quorum", dynamo, "set writeNodes=3; crash A; request B add; play", /^D: .*hint for A/m],
    [
      "a reply that is lost until the order is released",
      grpc,
      "off number; request Client call; drop Server > Client; play; release; request Client again; play",
      /violates the property once/,
    ],
    [
      "a partition",
      raft,
      "set servers=5 members=5; split S1 S2 | S3 S4 S5",
      /^Cut links: (?:S[12]–S[345](?:, |$)){6}/m,
    ],
    ["several crashes, with comments", raft, "# two fail\n1. crash S1, S2 // both", /^S1: down.*\nS2: down/m],
    ["up to a condition", raft, "timeout S2 election; play until *: leads", /S2 wins the election.*\nNo property/],
    [
      "a condition that a negation does not meet",
      paxos,
      "request Oslo tea; deliver until Lima: voted",
      /Lima votes.*\nNo pr/,
    ],
    ["part of a scenario", raft, "from one-command step 10; crash S1", /^10\. .*“x=1”.*\n11\. .*S1 crashes/m],
    ["an isolation, on one line", raft, "isolate S1; crash S2", /^1–2\. .*The links S1–S2 and S1–S3 are cut\.\n3\. /m],
    ["for a time in another unit", raft, "play for 0.4 s", /wins the election/],
    ["a lease, with its time rounded", gfs, "crash S1; request Ann append; play", /expires = 2\d{3} ms/],
    [
      "two violations, in order",
      cops,
      "off depCheck; hold W1 > E1; request Alice put photo; deliver; request Alice put album; deliver; request Bob get album; deliver; request Bob get photo; deliver",
      /violates the property causal.*\n.*violates the property observed/,
    ],
    ["an order that matches nothing", paxos, "hold Success; request Oslo tea", /Line 1, “hold Success”, matched no/],
  ])("plays %s", (_, lab, script, outcome) => {
    const { text, run } = play(lab, script);
    expect(text).toMatch(outcome);
    expect(run).toBeDefined();
  });

  it.each<[Lab, string, string]>([
    [paxos, "request Oslo tea; isolate Athens", "The nodes are Oslo, Rome, Lima"],
    [paxos, "restart Oslo", "Line 1, “restart Oslo”: After step 0 “restart Oslo” is not possible"],
    [paxos, "isolate Oslo; request Oslo tea; deliver until told records", "came to rest"],
    [paxos, "deliver", "makes nothing happen"],
    [paxos, "from step 3; deliver", "nor a run that is on screen"],
    [paxos, "off B9; request Oslo tea", 'no rule "B9"'],
    [paxos, "set __proto__=1; request Oslo tea", 'no parameter "__proto__"'],
    [paxos, "set priests=1000000; request Oslo tea", "must be a whole number from"],
    [paxos, "request Oslo tea; deliver; off B3", "Line 3, “off B3”, must come before the moves"],
    [paxos, "from one-leader; from two-leaders", "at most one “from”"],
    [gfs, "request Ann write", "Possible: request Ann append"],
    [paxos, "process.exit(1)", "is not possible"],
    [paxos, `crash ${"Oslo ".repeat(5000)}`, "Line 1 is too long"],
    [paxos, "crash Oslo; restart Oslo; ".repeat(1000), "at most 80 lines"],
    [raft, "timeout S1 election; play for 100000", "over 400 steps"],
    [raft, "play for 1e300", "too large"],
  ])("that cannot be played has no run, and says why (%#)", (lab, script, reason) => {
    const { text, run } = play(lab, script);
    expect(text).toContain(reason);
    expect(run).toBeUndefined();
  });

  it("continues the run on screen from any of its steps", () => {
    const first = play(paxos, race);
    const { text, run } = play(paxos, "from step 7; crash Rome; deliver", first.run);
    expect(stepsIn(text).slice(0, 7)).toEqual([
      ...stepsIn(first.text).slice(0, 6),
      expect.stringContaining("Rome crashes"),
    ]);
    expect(run?.turn?.from).toBe(7);
  });

  it("switches a rule off in the run on screen only where the past stays the same", () => {
    const { run, text } = play(paxos, race);
    const adoption = Number(/^(\d+)\. .*has to propose coffee/m.exec(text)?.[1]) - 1;
    expect(play(paxos, `from step ${adoption}; off B3; deliver`, run).text).toContain("violates the property");
    expect(play(paxos, `from step ${adoption + 1}; off B3`, run).text).toContain(`Start after step ${adoption}.`);
  });

  it("plays a partition as one beat, even if the answer cites its steps", () => {
    const { run } = play(raft, "set servers=5 members=5; split S1 S2 | S3 S4 S5; crash S1");
    const { clip } = answerClip(raft, run!, [{ first: 1, last: 6 }]);
    expect(beatsOf(clip).map(({ to }) => to)).toEqual([6, 7]);
  });

  it("stops at a fault in a long run, even if the answer does not cite it", () => {
    const requests = "request S1 write; deliver; deliver; ".repeat(10);
    const { run } = play(raft, `timeout S1 election; deliver; ${requests}crash S3; ${requests}deliver`);
    const { clip } = answerClip(raft, run!, []);
    const crash = clip.run.events.findIndex(({ action }) => action.type === "crash");
    expect(clip.lapses).not.toEqual([]);
    expect(beatsOf(clip)).toContainEqual({ from: crash, to: crash + 1 });
  });

  it("uses the names of a guide's cast, which are stored with its run", () => {
    const casts = { paxos: { Oslo: "Ann" }, raft: { S1: "Ben" } };
    const { text, run } = play(paxos, "request Ann tea", undefined, casts);
    expect(text).toContain("Ann wants tea");
    expect(readFence(writeFence(run!, "A run", casts))?.target.casts).toEqual({ paxos: casts.paxos });
  });

  it("is saved without the marks that a simulation's title has", () => {
    const fence = writeFence(play(paxos, race).run!, "#private <% run() %> <!--", {});
    expect(fence).toContain("caption");
    expect(fence).not.toMatch(/#private|<%|<!--/);
  });

  it.each(labs)("on $id is saved as a fence that replays the steps that the model was told of", (lab) => {
    const start = openingTurn(lab);
    const [request = `crash ${start.run.model.nodes[0]}`] = start.run.model.nodes.flatMap((node) =>
      requestsOf(start, node).map((each) => moveName(start, { kind: "request", node, request: each })),
    );
    const { text, run } = play(lab, `${request}\nplay for 20`);
    expect(run, text).toBeDefined();
    const fence = writeFence(run!, "A run", {});
    const { target } = readFence(fence)!;
    expect([passesGate(fence), replayRun(lab, target).changes]).toEqual([true, []]);
    expect(stepsIn(tell(lab, target))).toEqual(stepsIn(text));
  });
});

describe("a description", () => {
  it("of the run on screen gives nothing away that follows its step", () => {
    const fence = askedFence(paxos, { ...play(paxos, race).run, lab: "paxos", step: 10 } as never);
    const text = tell(paxos, readFence(fence)!.target);
    expect(stepsIn(text).at(-1)).toMatch(/^10\. /);
    expect(text).not.toContain("record");
  });

  it("of a long run is abridged, but keeps its faults and its last steps", () => {
    const text = tell(raft, {
      lab: "raft",
      scenario: "one-command",
      steps: [40, { action: { type: "crash", node: "S3" } }, 1500],
    });
    expect(text).toMatch(/^41\. .*S3 crashes[^]*steps left out[^]*^1541\. /m);
    expect(text.length).toBeLessThan(11_000);
  });

  it("of a simulation has its requests, and says whether messages keep their order", () => {
    expect(described(grpc)).toMatch(/arrive in order[^]*^request Client call/m);
  });

  it("names the nodes that a setting adds, and takes no example from a scenario with other names", () => {
    const text = described(paxos);
    expect(text).toMatch(/^priests=3 .*With priests=7, the nodes are Oslo, Rome, Lima, Doha, Riga, /m);
    expect(/^Requests:[^]*^Scenarios:/m.exec(text)?.[0]).not.toMatch(/[αΓ]|east/);
    expect(text).toMatch(/^one-president .*nodes A, B, Γ/m);
  });

  it("lists a request that is possible only after a restart", () => {
    expect(described(chainReplication)).toMatch(/^request A rejoin .*At A, B, C\. .*after a restart/m);
  });
});
