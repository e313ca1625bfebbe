// Checks the Synod against the claims of "The Part-Time Parliament", section by section.
import { describe, expect, it } from "vitest";
import { chooseBySeed, type ScriptCue, simulate } from "#simulator/kernel/step-choosers";
import { phraseToText } from "#simulator/kernel/phrase";
import { Recording } from "#simulator/kernel/recording";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import {
  agreementHolds,
  allBallots,
  chosenDecrees,
  priestViews,
  recordedDecrees,
} from "#simulations/protocols/paxos/properties";
import type { Message, Priest, Request } from "#simulations/protocols/paxos/state";
import { paxos } from "#simulations/index";
import { setupFor } from "#simulator/lab-kit/settings";
import { byScript } from "../../by-script";
import { statesOf } from "../../scenario-run";

interface How {
  readonly priests?: number;
  readonly off?: readonly string[];
  readonly goOn?: number;
}

/** Runs a script, followed by `goOn` seeded steps. */
function synod(script: readonly SynodCue[], { priests = 3, off = [], goOn = 0 }: How = {}) {
  const scenario = paxos.scenarios[0]!;
  const setup = setupFor(paxos, scenario, { parameters: { priests, crashes: 3, drops: 3, duplicates: 3 }, off });
  const run = new Recording(paxos.build(setup), { ...paxos.timing(setup), plan: [] }, 1);
  simulate(run, byScript(script), script.length);
  if (goOn > 0) simulate(run, chooseBySeed, script.length + goOn);
  const priest = (id: string): Priest => run.last.nodes[id]!.state;
  const sent = (kind: Message["type"], from?: string) =>
    run.events
      .flatMap((event) => event.sent)
      .filter((packet) => packet.message.type === kind && (!from || packet.from === from));
  return { run, priest, sent, world: priestViews(statesOf(run.last)), last: run.events.at(-1)! };
}

type SynodCue = ScriptCue<Priest, Message, Request>;
const asks = (priest: string, decree: string): SynodCue => cue.request(priest, { decree });

const drops = (kind: Message["type"], to: string): SynodCue => ({
  matches: (action, world) =>
    action.type === "drop" &&
    world.packets.some(
      ({ id, message, to: addressee }) => id === action.packet && message.type === kind && addressee === to,
    ),
});
const repeats = (kind: Message["type"], to: string): SynodCue => ({
  matches: (action, world) =>
    action.type === "duplicate" &&
    world.packets.some(
      ({ id, message, to: addressee }) => id === action.packet && message.type === kind && addressee === to,
    ),
});

const opened = [asks("A", "α"), cue.deliver("NextBallot", "A", "B"), cue.deliver("LastVote", "B", "A")];
const passedByA = [...opened, cue.deliver("BeginBallot", "A", "B"), cue.deliver("Voted", "B", "A")];

describe("§2.1: ballots", () => {
  it("B1: no two ballots have the same number", () => {
    const { world } = synod([
      ...opened,
      asks("B", "β"),
      cue.deliver("NextBallot", "B", "Γ"),
      cue.deliver("LastVote", "Γ", "B"),
    ]);
    expect(allBallots(world).map(({ number }) => number)).toEqual([1, 2]);
  });

  it("B2: a quorum is a majority", () => {
    for (const [priests, size] of [
      [2, 2],
      [3, 2],
      [4, 3],
      [5, 3],
      [7, 4],
    ] as const) {
      const { world } = synod([asks("A", "α")], { priests, goOn: 30 });
      expect(allBallots(world)[0]!.opened).toHaveLength(size);
    }
  });

  it("B3: a ballot's decree is that of the latest earlier vote in its quorum, however few voted for it", () => {
    const { last, world } = synod(
      [
        asks("A", "α"),
        cue.deliver("NextBallot", "A", "B"),
        cue.deliver("NextBallot", "A", "Γ"),
        cue.deliver("LastVote", "B", "A"),
        cue.deliver("LastVote", "Γ", "A"),
        cue.deliver("BeginBallot", "A", "B"),
        asks("Δ", "β"),
        cue.deliver("NextBallot", "Δ", "E"),
        cue.deliver("NextBallot", "Δ", "B"),
        cue.deliver("LastVote", "E", "Δ"),
        cue.deliver("LastVote", "B", "Δ"),
      ],
      { priests: 5 },
    );
    expect(allBallots(world).map(({ decree }) => decree)).toEqual(["α", "α"]);
    expect(phraseToText(last.explanations[0]!.phrase)).toMatch(/α.*ballot 1\b.*B3/);
  });

  it("B3: if nobody in the quorum has voted, the president may propose any decree", () => {
    const { world, last } = synod([
      asks("A", "β"),
      cue.deliver("NextBallot", "A", "B"),
      cue.deliver("LastVote", "B", "A"),
    ]);
    expect(allBallots(world)[0]!.decree).toBe("β");
    expect(phraseToText(last.explanations[0]!.phrase)).toContain(
      "None of those who replied (A and B) voted before ballot 1",
    );
  });

  it("a ballot succeeds when everyone in its quorum has voted; its decree is chosen then, before anyone knows", () => {
    const { world, priest } = synod([...opened, cue.deliver("BeginBallot", "A", "B")]);
    expect(chosenDecrees(world)).toEqual(["α"]);
    expect(["A", "B", "Γ"].map((id) => priest(id).ledger.outcome)).toEqual([null, null, null]);
  });
});

describe("§2.3: the basic protocol", () => {
  it("step 1: a president picks its next own ballot number and records it", () => {
    const { priest } = synod([asks("B", "β"), cue.timer("B")]);
    expect(priest("B").ledger.lastTried).toBe(5);
  });

  it("step 2: a priest raises nextBal and replies with its last vote", () => {
    const { priest, sent } = synod([
      ...opened,
      cue.deliver("BeginBallot", "A", "B"),
      asks("Γ", "β"),
      cue.deliver("NextBallot", "Γ", "B"),
    ]);
    expect(priest("B").ledger.nextBal).toBe(3);
    expect(sent("LastVote", "B").at(-1)?.message).toEqual({
      type: "LastVote",
      ballot: 3,
      vote: { ballot: 1, decree: "α" },
    });
  });

  it("step 2: LastVote(b) is a promise not to vote in any ballot below b", () => {
    const { world, priest } = synod([
      ...opened,
      asks("Γ", "β"),
      cue.deliver("NextBallot", "Γ", "B"),
      cue.deliver("BeginBallot", "A", "B"),
    ]);
    expect(priest("B").ledger.prevBal).toBe(0);
    expect(allBallots(world)[0]!.voters).toEqual(["A"]);
  });

  it("step 3: BeginBallot goes to the members of the quorum and to nobody else", () => {
    const { sent } = synod(
      [
        asks("A", "α"),
        cue.deliver("NextBallot", "A", "Γ"),
        cue.deliver("NextBallot", "A", "E"),
        cue.deliver("LastVote", "Γ", "A"),
        cue.deliver("LastVote", "E", "A"),
      ],
      { priests: 5 },
    );
    expect(sent("BeginBallot").map(({ to }) => to)).toEqual(["Γ", "E"]);
  });

  it("step 4: a priest votes once, and only in the ballot that it last promised", () => {
    const { sent, last } = synod([
      ...opened,
      repeats("BeginBallot", "B"),
      cue.deliver("BeginBallot", "A", "B"),
      cue.deliver("BeginBallot", "A", "B"),
    ]);
    expect(sent("Voted")).toHaveLength(1);
    expect(last.explanations.map(({ phrase }) => phraseToText(phrase))).toEqual([
      "B has already voted in this ballot.",
    ]);
    const forgets = synod([...opened, cue.crash("B"), cue.restart("B"), cue.deliver("BeginBallot", "A", "B")], {
      off: ["ledger"],
    }).last;
    expect(forgets.explanations.map(({ phrase }) => phraseToText(phrase))).toEqual([
      "B has no record of a promise for ballot 1.",
    ]);
  });

  it("holds a recorded decree against a later one, although a crash has wiped the ledger", () => {
    const open = (id: string, decree: string, others: readonly string[]) => [
      asks(id, decree),
      ...others.flatMap((other) => [cue.deliver("NextBallot", id, other), cue.deliver("LastVote", other, id)]),
    ];
    const { world } = synod(
      [
        ...open("A", "α", ["B", "Γ"]),
        cue.deliver("BeginBallot", "A", "B"),
        cue.deliver("Voted", "B", "A"),
        cue.crash("A"),
        ...open("Δ", "β", ["Γ", "E"]),
        cue.deliver("BeginBallot", "Δ", "Γ"),
        cue.deliver("BeginBallot", "Δ", "E"),
      ],
      { priests: 5, off: ["ledger", "quorumVoted"] },
    );
    expect([chosenDecrees(world), recordedDecrees(world), agreementHolds(world)]).toEqual([["β"], [], false]);
  });

  it("step 5: the president records the decree only when every member of the quorum has voted", () => {
    const answers = ["Γ", "E"].flatMap((id) => [cue.deliver("NextBallot", "A", id), cue.deliver("LastVote", id, "A")]);
    const votes = (id: string) => [cue.deliver("BeginBallot", "A", id), cue.deliver("Voted", id, "A")];
    const { priest } = synod([asks("A", "α"), ...answers, ...votes("Γ")], { priests: 5 });
    expect(priest("A").ledger.outcome).toBeNull();
    expect(
      synod([asks("A", "α"), ...answers, ...votes("Γ"), ...votes("E")], { priests: 5 }).priest("A").ledger.outcome,
    ).toBe("α");
  });

  it("step 6: Success records the decree, and never overwrites one", () => {
    const { priest } = synod([...passedByA, cue.deliver("Success", "A", "Γ")]);
    expect(priest("Γ").ledger.outcome).toBe("α");
    const contrary = synod(
      [
        ...passedByA,
        asks("Γ", "β"),
        cue.deliver("NextBallot", "Γ", "B"),
        cue.deliver("LastVote", "B", "Γ"),
        cue.deliver("BeginBallot", "Γ", "B"),
        cue.deliver("Voted", "B", "Γ"),
        cue.deliver("Success", "Γ", "A"),
      ],
      { off: ["B3"] },
    );
    expect(contrary.priest("A").ledger.outcome).toBe("α");
  });

  it("the ledger survives a departure, the slip does not", () => {
    const { priest } = synod([...opened, cue.deliver("BeginBallot", "A", "B"), cue.crash("A"), cue.restart("A")]);
    expect(priest("A").ledger).toEqual({ outcome: null, lastTried: 1, prevBal: 1, prevDec: "α", nextBal: 1 });
    expect(priest("A").slip.status).toBe("idle");
  });

  it("lost messages only cause delay", () => {
    const lost = synod([asks("A", "α"), drops("NextBallot", "B"), drops("NextBallot", "Γ")]);
    expect(chosenDecrees(lost.world)).toEqual([]);
    expect(recordedDecrees(priestViews(statesOf(simulate(lost.run, chooseBySeed, 40).last)))).toEqual(["α"]);
  });
});

describe("§2.4: the complete protocol", () => {
  it("a rejection names the higher ballot, which the president then outbids", () => {
    const { priest } = synod([
      asks("Γ", "β"),
      cue.timer("Γ"),
      drops("NextBallot", "B"),
      cue.deliver("NextBallot", "Γ", "B"),
      asks("A", "α"),
      cue.deliver("NextBallot", "A", "B"),
      cue.deliver("HigherBallot", "B", "A"),
      cue.timer("A"),
    ]);
    expect(priest("B").ledger.nextBal).toBe(6);
    expect(priest("A").ledger.lastTried).toBe(7);
  });

  it("a round trip takes at most 22 minutes", () => {
    const { latency } = paxos.timing(setupFor(paxos, paxos.scenarios[0]!));
    expect(latency).toMatchObject({ max: 11 });
    for (let seed = 1; seed <= 50; seed++) {
      const setup = setupFor(paxos, paxos.scenarios[0]!, { seed });
      const run = new Recording(
        paxos.build(setup),
        { ...paxos.timing(setup), plan: paxos.scenarios[0]!.schedule },
        seed,
      );
      simulate(run, chooseBySeed, 100);
      expect(run.events.some(({ action }) => action.type === "fire")).toBe(false);
      expect(run.schedule.now).toBeLessThanOrEqual(22 + 22 + 11);
    }
  });

  it("two presidents can pre-empt each other indefinitely without violating safety", () => {
    const thwart = (rival: string, president: string): readonly SynodCue[] => [
      cue.deliver("NextBallot", rival, "Γ"),
      cue.deliver("BeginBallot", president, "Γ"),
      cue.deliver("LastVote", "Γ", rival),
      cue.deliver("HigherBallot", "Γ", president),
      cue.timer(president),
    ];
    const rounds = Array.from({ length: 16 }, (_, round) => (round % 2 ? thwart("A", "B") : thwart("B", "A"))).flat();
    const { world } = synod([
      asks("A", "α"),
      cue.deliver("NextBallot", "A", "Γ"),
      cue.deliver("LastVote", "Γ", "A"),
      asks("B", "β"),
      ...rounds,
    ]);
    expect(allBallots(world)).toHaveLength(17);
    expect([chosenDecrees(world), recordedDecrees(world), agreementHolds(world)]).toEqual([[], [], true]);
  });
});

it("claims only that earlier ballots cannot succeed, since a later one may already have done so", () => {
  const late = [
    asks("A", "α"),
    cue.deliver("NextBallot", "A", "B"),
    asks("Γ", "β"),
    cue.deliver("NextBallot", "Γ", "B"),
    cue.deliver("LastVote", "B", "Γ"),
    cue.deliver("BeginBallot", "Γ", "B"),
    cue.deliver("LastVote", "B", "A"),
  ];
  const { run, world } = synod(late);
  expect(chosenDecrees(world)).toEqual(["β"]);
  const point = paxos.summarizeStep?.(
    run.events.at(-1)!,
    run.last,
    run.worlds.at(-2)!,
    setupFor(paxos, paxos.scenarios[0]!),
  );
  expect(phraseToText(point?.phrase ?? [])).toBe("A has enough promises and proposes α.");
  expect(phraseToText(point?.reason ?? [])).toBe(
    "None of those who replied (A and B) voted before ballot 1, so no earlier ballot can still succeed.",
  );
});
