// The lessons and goals of charts, on and off their suggested routes.
import { describe, expect, it } from "vitest";
import { pictureDrawing } from "#simulator/lab-kit/charts/study-drawing";
import bandits from "#simulations/charts/bandits/lab";
import { favouriteOf, nextDoor, practice, storySeed } from "#simulations/charts/bandits/tokyo";
import {
  batchMove,
  callMove,
  linkMove,
  learnerMoves,
  memoryMove,
  steerTokyo,
  type SteeredTokyo,
} from "#simulations/charts/bandits/tokyo-steering";
import { seededRandom } from "#simulations/charts/language-model/corpus";
import { builtInCorpus } from "#simulations/charts/parrots/corpora";
import parrots from "#simulations/charts/parrots/lab";
import { shelfMove, wordMove, type Writing } from "#simulations/charts/parrots/writing";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import { plainText } from "#simulator/views/draw/rich-text";
import { handoverTargetOf, openStudy, withMoves } from "#programs/webview/chart/study-state";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { expectAboutFourMinutes } from "../lesson-time";

function frameOf<D>(study: typeof bandits, id: string, moves: string) {
  const picture = study.findings.find((one) => one.id === id)!.picture!;
  const data = picture.compute({}, picture.seed!, { text: moves });
  const drawing = pictureDrawing(picture, data);
  const paragraphs = [drawing.headline, ...(drawing.card?.more ?? [])].map(plainText);
  return { ...drawing, data: data as D, moves, words: `${drawing.card?.title}. ${paragraphs.join(" ")}` };
}

/** Presses the main button until the lesson ends. */
function followed<D>(study: typeof bandits, moves = "") {
  const frames = [frameOf<D>(study, "lesson", moves)];
  for (let last = frames[0]!; last.next && frames.length < 30; last = frames.at(-1)!)
    frames.push(frameOf<D>(study, "lesson", last.moves + last.next.move));
  return frames;
}

describe.each([bandits, parrots])("the lesson of $id", (study) => {
  it.each([1, 2, 3, 4, 5, 6])("stays legible through random clicks, and still leads to its end (seed %i)", (seed) => {
    const random = seededRandom(seed);
    const size = seed % 2 === 0 ? { width: 380, height: 320 } : { width: 480, height: 400 };
    let moves = "";
    while (moves.length < 14) {
      const { draw, card, next, words } = frameOf(study, "lesson", moves);
      const marks = draw({ ...size, progress: 1 });
      expect(findTextProblems(marks, size), moves).toEqual([]);
      expect(words, moves).not.toMatch(/undefined|NaN| {2}| \./);
      const offers = [
        ...placeMarks(marks).filter((mark) => mark.kind === "target"),
        ...card!.others,
        ...(card!.options ?? []),
        ...(next ? [next] : []),
      ];
      moves += offers[Math.floor(random() * offers.length)]!.move;
    }
    expect(followed(study, moves).at(-1)!.card!.status, moves).toBe("won");
  });

  it("plays every answer out, and says what would have followed from a wrong one", () => {
    const questions = followed(study).filter(({ card }) => card!.options!.length > 0);
    expect(questions.length).toBeGreaterThan(2);
    for (const { moves, card, words } of questions) {
      expect(words.match(/\?/g), words).toHaveLength(1);
      const after = card!.options!.map(({ move }) => frameOf(study, "lesson", moves + move));
      const verdicts = after.flatMap((frame) => frame.card!.verdict ?? []);
      if (verdicts.length === 0) expect(new Set(after.map((frame) => frame.words)).size).toBe(after.length);
      else expect(verdicts.filter(({ reply }) => reply === "").map(({ text }) => text)).toEqual(["You were right."]);
      for (const frame of after) expect(followed(study, frame.moves).at(-1)!.card!.status).toBe("won");
    }
  });

  it("takes about four minutes", () => {
    const frames = followed(study);
    const labels = frames.flatMap(({ card, next }) => (card!.options!.length > 0 ? card!.options! : (next ?? [])));
    const words = [...frames.map((frame) => frame.words), ...labels.map(({ label }) => label)];
    expectAboutFourMinutes(words.join(" "), frames.length - 1);
  });

  it("returns from a detour to the stop that it left", () => {
    const { moves, data, words } = followed(study)[5]!;
    const detour = frameOf(study, "lesson", `${moves}1`);
    expect(detour.words).not.toBe(words);
    expect(frameOf(study, "lesson", detour.moves + detour.next!.move).data).toEqual(data);
  });

  it("ignores moves that it does not know", () => {
    expect(frameOf(study, "lesson", "9É ").data).toEqual(frameOf(study, "lesson", "").data);
  });
});

describe("Tokyo", () => {
  it("explains the snails whenever it offers them", () => {
    const frames = followed<{ readonly offers: readonly string[] }>(bandits);
    for (const { draw, data } of frames) {
      const marks = placeMarks(draw({ width: 480, height: 350, progress: 1 }));
      const isExplained = marks.some((mark) => mark.kind === "text" && mark.text.startsWith("Snail"));
      expect(isExplained).toBe(data.offers.includes("link"));
    }
  });

  it("calls the peers that the reader chooses, over the links as they have left them", () => {
    const moves = [callMove(nextDoor), linkMove(nextDoor)].join("").repeat(3);
    const { calls } = frameOf<SteeredTokyo>(bandits, "lesson", moves).data;
    expect(calls.map(({ arm, roundTrip }) => [arm, Math.round(roundTrip)])).toEqual(
      [2, 200, 2].map((ms) => [nextDoor, ms]),
    );
  });

  /** Counts the calls over the slow link until the replica next door is no longer the favourite. */
  function wastedIn(moves: string): number {
    const calls = steerTokyo(moves, storySeed, 1000).calls.slice(practice);
    const switchAt = calls.findIndex((call) => favouriteOf(call) !== nextDoor);
    return calls.filter(({ roundTrip }, at) => roundTrip === 200 && at <= switchAt).length;
  }

  const stopTitled = (title: string, moves = "") =>
    followed<SteeredTokyo>(bandits, moves).find(({ words }) => words.startsWith(title))!;

  it("draws its moral from the same fault, with and without fading", () => {
    const beforeFault = learnerMoves(practice) + linkMove(nextDoor);
    const fading = wastedIn(beforeFault + memoryMove + batchMove.repeat(5));
    const remembering = wastedIn(beforeFault + batchMove.repeat(5));
    expect(2 * fading).toBeLessThan(remembering);
    expect(stopTitled("Tokyo lets go").words).toContain(`after ${fading} slow calls instead of ${remembering},`);
  });

  it("pays more for exploring than for loyalty, whichever two peers the reader calls first", () => {
    for (const moves of ["01", "02", "04", "10", "12", "14", "20", "21", "24", "40", "41", "42"]) {
      const [, exploring, loyal] = /next door, and earned (\S+) where loyalty earns (\S+)\./.exec(
        stopTitled("One stranger", moves).words,
      )!;
      expect(Number(exploring), moves).toBeGreaterThan(Number(loyal));
    }
  });

  it("bears out what it says of the slow link and of its repair", () => {
    const isNextDoorFavoured = (title: string) => favouriteOf(stopTitled(title).data.calls.at(-1)!) === nextDoor;
    const titles = [
      "It has learned",
      "Tokyo is living",
      "Exploring does not",
      "Tokyo lets go",
      "The best peer",
      "Chance",
    ];
    expect(titles.map(isNextDoorFavoured)).toEqual([true, true, true, false, false, true]);
    for (const call of stopTitled("The best peer").data.calls.slice(-20)) expect(favouriteOf(call)).toBe(call.arm);
  });

  it("counts the calls of a near miss", () => {
    const slowAtFirst = linkMove(nextDoor) + batchMove + linkMove(nextDoor);
    const { data, words, card } = frameOf<SteeredTokyo>(bandits, "first-impression", slowAtFirst + batchMove);
    const shunned = data.calls.slice(-20).filter(({ estimates }) => estimates[nextDoor] !== Math.max(...estimates));
    expect([card!.status, shunned.length > 0]).toEqual(["open", true]);
    expect(words).toContain(`${shunned.length} of 20 count`);
    expect(frameOf(bandits, "first-impression", slowAtFirst).words).toContain(" 0 of 20 count");
  });

  it.each(["one-learner", "slow-link"])(
    "is handed over from %s with the calls that the guide has shown",
    (scenario) => {
      const { finding, input } = openStudy(
        bandits,
        handoverTargetOf(withMoves(openStudy(bandits, { scenario }), "...")),
      );
      expect(finding.id).toBe("lesson");
      expect(frameOf<SteeredTokyo>(bandits, "lesson", input!.text).data.calls).toEqual(
        frameOf<SteeredTokyo>(bandits, scenario, "...").data.calls,
      );
    },
  );

  it("is not misled by doing nothing, nor by a link that is still slow", () => {
    for (const first of ["", linkMove(nextDoor)])
      expect(frameOf(bandits, "first-impression", first + batchMove.repeat(5)).card!.status).toBe("lost");
  });
});

describe("the parrot", () => {
  const pages = builtInCorpus
    .texts(16_000)
    .filter((_, at) => builtInCorpus.sourceOf(16_000, at) !== "welcome")
    .map((page) => Array.from(page, (id) => builtInCorpus.vocabulary.words[id]).join(" "));

  it("writes the guide's sentence, and then loses the tortoise's love", () => {
    const sentences = followed<Writing>(parrots).flatMap(({ data }) => (data.isComplete ? data.words.join(" ") : []));
    expect(sentences).toEqual([
      "nobody may dance on the ferry .",
      "nobody may dance on the fire until it is golden .",
      "the tortoise is well and sends its love .",
      "the tortoise is well and talked about politics .",
      "the tortoise is well and a bucket of milk .",
    ]);
  });

  it("calls a rule invented only if no page has it, whichever word the reader begins with", () => {
    for (const first of frameOf<Writing>(parrots, "lesson", "").data.choices.keys()) {
      const { data, words } = frameOf<Writing>(parrots, "lesson", `${wordMove(first)}..`);
      const isReal = pages.some((page) => page.includes(data.words.join(" ")));
      expect(words).toMatch(isReal ? /^You were lucky/ : /^You have invented/);
    }
  });

  it("goes on when the reader clicks the only word that can follow", () => {
    const [, second, third] = followed<Writing>(parrots);
    expect(second!.data.choices).toHaveLength(1);
    expect(frameOf(parrots, "lesson", second!.moves + wordMove(0)).words).toBe(third!.words);
  });

  it("has no page about a tortoise once the letters are gone", () => {
    const { scraps } = followed<Writing>(parrots).at(-1)!.data;
    expect(scraps.filter(({ page }) => !page).flatMap(({ words }) => words)).toEqual(["tortoise", "well"]);
  });

  it("stays finished while the reader takes shelves away", () => {
    const { moves } = followed(parrots).at(-1)!;
    expect(frameOf(parrots, "lesson", moves + shelfMove(0)).card).toMatchObject({
      status: "won",
      title: "The harbour notices are gone",
    });
  });

  it("shows the counts that a search of its remaining pages finds", () => {
    for (const { data } of followed<Writing>(parrots).slice(0, -1)) {
      const text = pages.filter((page) => !(data.isFiltered && page.includes(" love "))).join("\n");
      for (const { word, count } of data.choices)
        expect(text.split(` ${data.context.join(" ")} ${word} `)).toHaveLength(count + 1);
    }
  });
});
