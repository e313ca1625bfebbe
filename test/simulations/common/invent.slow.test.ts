// “Invent it”, with every choice of cards in every simulation that offers it.
import { beforeAll, describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { uniqueBy } from "#base/maps";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { modelCheckingSetup, searchSafety } from "#simulator/lab-kit/checks/ablation";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { findLab } from "#simulations/index";
import { playSteps } from "#simulator/lab-kit/invent/attack";
import { flawsOf, offIn, repairsIn } from "#simulator/lab-kit/invent/design";
import {
  endOutage,
  type Game,
  isInvented,
  keptRemedy,
  newGame,
  resumeGame,
  type Round,
  saveGame,
  tryRemedy,
  tryRepair,
  withResult,
} from "#simulator/lab-kit/invent/game";
import { playOutage } from "#simulator/lab-kit/invent/outage";
import { settle } from "#simulator/lab-kit/play/turn";
import { resultOf, showAttack, showOutage, showTrial, type StagedAttack } from "#simulator/lab-kit/invent/showing";
import { leftToItself } from "#simulator/lab-kit/story/continuations";
import { describeEnding } from "#simulator/lab-kit/story/ending";
import { stopAt } from "#simulator/lab-kit/story/clip";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { overlap } from "#simulator/views/draw/rects";
import { isExhaustive } from "#test/support/sample";
import { labelLines } from "../drawn-board";
import { checkerOf, walkGames } from "../invent";
import { isTested, sampleOf, testedLabs } from "../selection";

/** A repair that is known to fail must be caught even if the last searches are cut very short. */
const statesMax = isExhaustive ? 400_000 : 300;
const LINES_MAX = 20;

/** The simulations whose games end with an outage, and the remedies that work. */
const remedies: Readonly<Record<string, readonly string[]>> = {
  dynamo: ["sloppy"],
  grpc: ["again"],
  paxos: [],
  "transaction-commit": [],
};

const roundsIn = (games: readonly Game[]): readonly (readonly [Game, Round])[] =>
  games.flatMap((game) => (game.phase.kind === "round" ? [[game, game.phase] as const] : []));

describe.each(testedLabs.filter(({ invention }) => invention))("inventing $id", (lab) => {
  const flaws = flawsOf(lab);
  const repairs = flaws.flatMap((flaw) => flaw.repairs);
  const wrong = repairs.filter(({ proposal }) => proposal?.result?.run).map(({ id }) => id);
  let games: readonly Game[] = [];
  beforeAll(() => void (games = [...walkGames(lab, checkerOf(lab, statesMax))]), 300_000);

  it("offers a real choice for each of several flaws", () => {
    expect(flaws.length).toBeGreaterThanOrEqual(2);
    for (const flaw of flaws) {
      expect(flaw.repairs.length, flaw.rule.id).toBeGreaterThanOrEqual(3);
      expect(
        flaw.repairs.some(({ id }) => wrong.includes(id)),
        flaw.rule.id,
      ).toBe(true);
    }
    const telling = repairs.filter(
      ({ title, text, rule }) => title === rule.title || /§|paper|but…/.test(title + text),
    );
    expect(telling.map(({ id }) => id)).toEqual([]);
  });

  it("congratulates every design that survives, and none that has a known counterexample", () => {
    const survivors = games.filter(({ phase }) => phase.kind === "survived");
    const combinations = flaws.reduce(
      (count, flaw) => count * flaw.repairs.filter(({ id }) => !wrong.includes(id)).length,
      1,
    );
    expect(survivors).toHaveLength(combinations);
    for (const game of survivors) {
      const { design } = game;
      expect([isInvented(lab, game), design.length, design.filter((id) => wrong.includes(id))]).toEqual([
        true,
        flaws.length,
        [],
      ]);
    }
  });

  it.runIf(lab.id in remedies)("meets every safe design with an outage, which only the right remedy ends", () => {
    const outage = lab.invention!.outage!;
    const inPhase = (kind: string) => games.filter(({ phase }) => phase.kind === kind);
    expect(inPhase("outage")).toHaveLength(inPhase("survived").length);
    for (const game of inPhase("outage")) {
      const played = playOutage(lab, outage, game.design);
      const shown = showOutage(played);
      expect([game.phase.kind, isInvented(lab, game), resultOf(shown).tone], `${game.design}`).toEqual([
        "outage",
        false,
        "bad",
      ]);
      expect(played.turn.run.violations()).toEqual([]);
      expect(shown.lines.length).toBeLessThanOrEqual(LINES_MAX);
      // Only a duel ends by itself.
      expect(outage.verdict(settle(played.turn), true)?.isHarmful === true).toBe(lab.id !== "paxos");
      const ends = outage.remedies.map((remedy) => endOutage(tryRemedy(lab, game, remedy)));
      expect(ends.flatMap((end) => keptRemedy(lab, end)?.id ?? [])).toEqual(remedies[lab.id]);
      for (const end of [endOutage(game), ...ends]) {
        const resumed = resumeGame(lab, saveGame(lab, end));
        expect([resumed.phase.kind, keptRemedy(lab, resumed)]).toEqual(["searching", keptRemedy(lab, end)]);
      }
    }
  });

  it.runIf(lab.id === "dynamo")("keeps one drawing, and counts its one search once", () => {
    expect(new Set(roundsIn(games).map(([, { attack }]) => attack.setup.parameters["shows"]))).toEqual(
      new Set(["ring"]),
    );
    expect(games.flatMap(({ phase }) => (phase.kind === "survived" ? phase.searches.length : []))).toEqual([1, 1, 1]);
  });

  it.runIf(lab.id === "spanner")("draws every attack on the album, with the harm on a screen", () => {
    const harms = roundsIn(games).map(([, { attack }]) => {
      const end = { ...playSteps(lab, attack.setup, attack.steps), from: 0, cursor: attack.steps.length };
      const drawn = JSON.stringify(
        diagramOfRun(end, { width: 700, height: 420 }, { presenter: lab.presenter, live: true }),
      );
      return `${attack.target}: ${/album at|again!|public!/.exec(drawn.replaceAll("\u00a0", " "))}`;
    });
    expect(new Set(harms)).toEqual(
      new Set(["wait: album at", "waitOutError: album at", "hideInWait: again!", "safe: public!"]),
    );
  });

  it("attacks the very design that the user has, briefly, and ends with a victim", () => {
    for (const [{ design }, { attack }] of roundsIn(games)) {
      const { run } = playSteps(lab, { ...attack.setup, off: offIn(lab, design) }, attack.steps);
      expect(
        run.violations().map(({ property }) => property),
        `${design}`,
      ).toContain(attack.property);
      const { lines, ending } = showAttack(lab, attack);
      expect(lines.length, `${design}`).toBeLessThanOrEqual(LINES_MAX);
      expect(describeEnding(ending), `${design}`).toContain("(wrong)");
    }
  });

  it("gives each repair a sentence of its own, which names only those who take part in the attack", () => {
    const keptIn = roundsIn(games).flatMap(([game, { attack, flaw }]) =>
      flaw.repairs
        .filter((repair) => !tryRepair(lab, game, repair).beaten.includes(repair.id))
        .map((repair) => ({ repair, attack, design: game.design })),
    );
    const isKept = (id: string): boolean => keptIn.some(({ repair }) => repair.id === id);
    expect(Object.keys(lab.invention!.effects!).toSorted()).toEqual(
      repairs
        .map(({ id }) => id)
        .filter(isKept)
        .toSorted(),
    );
    const sentences = repairs.map(({ id, effect, proposal }) => (isKept(id) ? effect : proposal?.reason));
    expect(new Set(sentences.filter(Boolean)).size).toBe(repairs.length);
    for (const { repair, attack, design } of uniqueBy(keptIn, (one) => `${one.repair.id} ${one.attack.target}`)) {
      const { lines, ending } = showTrial(lab, attack, design, repair);
      const account = `${lines.map(({ text }) => text).join(" ")} ${describeEnding(ending)}`;
      const names = repair.effect.match(/\b(?:Oslo|Lima|Rome|Ann|Ben|Ada|[A-Z]\d|[BC]|x=\d|tea|coffee|book|pen)\b/g);
      expect(
        (names ?? []).filter((name) => !account.includes(name)),
        `${repair.id} against ${attack.target}`,
      ).toEqual([]);
    }
  });

  it("plays a repair on to a harmless ending if it is kept, and to the harm if it is not", () => {
    for (const [game, { attack, flaw }] of sampleOf(lab.id, 4, roundsIn(games), 1))
      for (const repair of flaw.repairs.filter(({ id }) => !game.beaten.includes(id))) {
        const where = `${repair.id} after ${game.design}`;
        const isKept = !tryRepair(lab, game, repair).beaten.includes(repair.id);
        const { harm, ending } = showTrial(lab, attack, game.design, repair);
        expect(isKept || wrong.includes(repair.id), where).toBe(true);
        expect([harm === undefined, ending.some(({ isWrong }) => isWrong)], where).toEqual([isKept, !isKept]);
        expect(ending.length, where).toBeGreaterThan(0);
      }
  });
});

describe.runIf(isTested("paxos"))("inventing Paxos", () => {
  const lab = findLab("paxos")!;
  const answer = checkerOf(lab, statesMax);
  const attacked = (design: readonly string[]): Game =>
    withResult(lab, { ...newGame, design }, answer({ ...newGame, design }));

  it("blames the value that was chosen second, although it has the lower ballot", () => {
    const { lines, ending } = showAttack(lab, (attacked(["B2", "promise"]).phase as Round).attack);
    expect(lines.slice(-2).map(({ text }) => /(\w+) is now chosen/.exec(text)?.[1])).toEqual(["coffee", "tea"]);
    expect(describeEnding(ending)).toBe("Rome gets coffee chosen. Oslo gets tea chosen (wrong).");
  });

  it("does not congratulate a design whose flaw the search has missed", () => {
    const design = ["B2", "promise", "latestVote", "ledger"];
    expect(isInvented(lab, withResult(lab, { ...newGame, design }, { attack: undefined, searches: [] }))).toBe(false);
  });
});

it.runIf(isTested("chain-replication"))("a head that awaits the tail does not reply on its neighbour's receipt", () => {
  const lab = findLab("chain-replication")!;
  const off = offIn(lab, ["tailAnswers", "tailReads", "tailAcknowledges"]);
  const setup = { ...modelCheckingSetup(lab, flawsOf(lab)[0]!.rule.broken), off };
  const { complete, violations } = runToEnd(searchSafety(lab, { setup, bounds: defaultSearchBounds }));
  expect([complete, violations.length]).toEqual([true, 0]);

  const { run } = leftToItself(playSteps(lab, setup, checkerOf(lab, statesMax)(newGame).attack!.steps.slice(0, 1)));
  const replies = run.events.filter(({ recorded }) => recorded?.some(({ type }) => type === "answer"));
  expect(replies.map(({ node }) => node)).toEqual(["A"]);
});

it.runIf(isTested("grpc"))("a card is judged with the kind of call that its round uses", () => {
  const misfits = flawsOf(findLab("grpc")!).flatMap(({ rule, repairs }) =>
    repairs.filter(({ proposal }) => (proposal ?? rule).broken.parameters["kind"] !== rule.broken.parameters["kind"]),
  );
  expect(misfits.map(({ id }) => id)).toEqual([]);
});

it.runIf(isTested("spanner"))("a request that followed a reply still waits for it in the replay", () => {
  const lab = findLab("spanner")!;
  const { attack } = checkerOf(lab, statesMax)(newGame);
  const { ending } = showTrial(lab, attack!, [], repairsIn(lab, ["wait"])[0]!);
  expect(describeEnding(ending)).toBe("Ann has made the album private. The boss cannot see Ben's photo.");
});

/** Returns the last picture of an attack, as JSON. */
const drawnEnd = ({ clip }: StagedAttack): string =>
  JSON.stringify(
    diagramOfRun(
      { ...clip, cursor: clip.to },
      { width: 700, height: 420 },
      { presenter: clip.lab.presenter, live: true },
    ),
  ).replaceAll("\u00a0", " ");

it.runIf(isTested("spanner"))("Ben's timestamp is the end of his drawn interval, rounded up", () => {
  const lab = findLab("spanner")!;
  const { attack } = checkerOf(lab, statesMax)(newGame);
  const drawn = drawnEnd(showTrial(lab, attack!, [], repairsIn(lab, ["wait"])[0]!));
  const ranges = [...drawn.matchAll(/([\d.]+)(?: to |–)([\d.]+)"/g)].map(
    ([, from, to]) => [Number(from), Number(to)] as const,
  );
  expect(ranges.map(([, to]) => Math.ceil(to))).toContain(Number(/Ben gets (\d+)/.exec(drawn)![1]));
  expect(new Set(ranges.map(([from, to]) => (to - from).toFixed(1))).size, "the ranges' widths").toBe(1);
});

it.runIf(isTested("paxos"))("a leader that decides alone is not said to ask who has voted", () => {
  const lab = findLab("paxos")!;
  const { attack } = checkerOf(lab, statesMax)(newGame);
  const shown = [showAttack(lab, attack!), showTrial(lab, attack!, [], repairsIn(lab, ["B2"])[0]!)];
  const labels = shown.map(({ clip }) => labelLines({ ...clip, cursor: clip.to }, true).join("\n"));
  expect(labels.map((text) => text.includes("asks who has voted"))).toEqual([false, true]);
});

it.runIf(isTested("paxos"))("a late request for votes leaves the cells of its ballot uncovered", () => {
  const lab = findLab("paxos")!;
  const { attack } = checkerOf(lab, statesMax)({ ...newGame, design: ["B2", "promise", "notEarliest"] });
  const { clip } = showAttack(lab, attack!);
  const { dots, subjects } = reelOf(clip, { width: 500, height: 330 }).keyframe(stopAt(clip, clip.to));
  const { rect } = dots.find(({ label }) => label === "vote for tea?")!;
  // A dot fits between two cells, but a label does not.
  const covered = ["Oslo", "Lima"].map((voter) => overlap(subjects.get(`vote 1 Oslo ${voter}`)!.rect, rect));
  expect(Math.min(...covered)).toBe(0);
});

/** Shows the attack on a design, against one more repair. */
function trialOf(id: string, design: readonly string[], repair: string) {
  const lab = findLab(id)!;
  const { attack } = checkerOf(lab, statesMax)({ ...newGame, design });
  const shown = showTrial(lab, attack!, design, repairsIn(lab, [repair])[0]!);
  return {
    ...resultOf(shown),
    ending: describeEnding(shown.ending),
    account: shown.lines.map(({ text }) => text).join(" "),
  };
}

it.runIf(isTested("grpc"))("a customer who is charged, and told otherwise, is not good news", () => {
  expect(trialOf("grpc", ["number"], "commit")).toMatchObject({
    tone: "plain",
    ending: "Ada is told: payment failed. Her card is charged all the same.",
  });
  expect(trialOf("grpc", ["number"], "neverResume").tone).toBe("good");
});

it.runIf(isTested("spanner"))("the attack on reads is about Ben and the photo", () => {
  expect(trialOf("spanner", ["wait"], "participantWaits").ending).toContain("Ann finds it in a public album (wrong)");
});

it.runIf(isTested("transaction-commit"))("a coordinator that logs only aborts finds no commit on its disk", () => {
  expect(trialOf("transaction-commit", ["all", "wait"], "logCommit").account).toContain(
    "finds no decision on its disk, and presumes a commit",
  );
});

it.runIf(isTested("chain-replication"))("the Sent list is not mentioned before it is invented", () => {
  const { account } = trialOf("chain-replication", [], "tailReplies");
  expect(account).toContain("forwards");
  expect(account).not.toContain("Sent list");
});
