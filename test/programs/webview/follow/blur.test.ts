// Which blocks of a guide are blurred by its questions and turns, and what the follower is told about them.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { pathNotStarted } from "#reading/path/progress";
import type { Scene } from "#reading/model/scene";
import { GuideText } from "#programs/webview/scenes/guide-text";
import { questionsIn, withAnswer } from "#programs/webview/scenes/questions";
import { Solutions } from "#programs/webview/scenes/solutions";
import { blocksOf, passageFrom } from "./blocks";

const globals = { CSS: { escape: String }, scrollY: 0, document: { body: {} }, getComputedStyle: () => ({}) };
beforeEach(() => Object.entries(globals).forEach(([name, value]) => vi.stubGlobal(name, value)));
afterEach(() => void vi.unstubAllGlobals());

const blurred = (blocks: readonly Element[]): string =>
  blocks.flatMap((block, at) => (block.className ? at : [])).join();
const viewFrom = (top: number) => ({ top, bottom: top + 600 });

/** Block 1 is a question, and the next passage starts at block 2. */
function asking(progress = pathNotStarted, tags = "p div p p h2", scene: Partial<Scene> = {}) {
  const blocks = blocksOf(tags);
  const text = new GuideText(() => progress);
  const prediction = { id: "q", question: "", answers: [] };
  text.passages = [
    passageFrom(blocks[0]!, "a", { prediction, ...scene }),
    passageFrom(blocks[2]!, "b", { handles: [] }),
  ];
  text.questions = questionsIn({ querySelector: () => blocks[1] } as unknown as Element, text.passages);
  const scrollTo = (top: number): string => {
    text.veil(viewFrom(top));
    text.passSpoiled(viewFrom(top));
    return blurred(blocks);
  };
  return { text, blocks, scrollTo };
}

it("blurs the rest of a question's section until its outcome has been legible", () => {
  expect([0, 124, 400, 0, 125, 0].map(asking().scrollTo)).toEqual(["2,3", "2,3", "", "2,3", "", ""]);
});

it("blurs the next section only if it continues a run", () => {
  const scenes: Partial<Scene>[] = [{}, { cue: { kind: "title" } }, { cue: { kind: "image", path: "a.png" } }];
  expect(scenes.map((scene) => asking(pathNotStarted, "p div h2 p h2", scene).scrollTo(0))).toEqual(["2,3", "", ""]);
});

it("counts a question as answered or skipped, unless the chosen answer has been removed", () => {
  const removed = withAnswer(pathNotStarted, "q", 7);
  const all = [withAnswer(removed, "q", 0), withAnswer(removed, "q", undefined), removed];
  expect(all.map((progress) => asking(progress).scrollTo(0))).toEqual(["", "", "2,3"]);
  expect(withAnswer(removed, "other", 0).choices).toEqual({ q: 7, other: 0 });
});

it("clears the blur for a reader who selects it or pages into it", () => {
  const { text, blocks, scrollTo } = asking();
  expect([text.unveilAt(blocks[0]), text.unveilAt(blocks[3]), scrollTo(0)]).toEqual([false, true, ""]);
  const paged = asking();
  paged.text.unveilAfter("b");
  expect(paged.scrollTo(0)).toBe("2,3");
  paged.text.unveilAfter("a");
  expect(paged.scrollTo(0)).toBe("");
});

it("measures a question with its passage until it is answered, and then with its outcome", () => {
  const [open, answered] = [asking(), asking(withAnswer(pathNotStarted, "q", 0))].map(({ text, scrollTo }) => {
    scrollTo(0);
    return text.measure(viewFrom(0), false).passages;
  });
  expect(open).toMatchObject([
    { bottom: 200, isAsking: true, question: { top: 100 }, isCover: true, picture: "clip", hasSwitches: false },
    { top: 200, isAsking: false, question: undefined, isCover: false, picture: "handles", playsOnOpening: false },
  ]);
  expect(answered).toMatchObject([
    { bottom: 100, isAsking: false, question: undefined },
    { top: 100, start: 200 },
  ]);
});

it("gives an element the same anchor at each press, and reuses those that are free", () => {
  const { text, blocks } = asking();
  expect([3, 1, 3, 2].map((at) => text.anchorOf(blocks[at]!, [0]))).toEqual([0, 1, 0, 1]);
  expect(text.elementAt(0)).toBe(blocks[3]);
});

it.each([
  ["h2 p p p p", "2,3"],
  ["p p p h2 p", "2"],
  ["p p h2 p p", ""],
])("blurs the passage after a turn in “%s”, until it is revealed for good", (tags, expected) => {
  const blocks = blocksOf(tags);
  const turn = passageFrom(blocks[0]!, "a", { cue: { kind: "turn", lab: "paxos", challenge: "" } });
  const passages = [turn, passageFrom(blocks[2]!, "b"), passageFrom(blocks[4]!, "c")];
  const solutions = new Solutions();
  solutions.locate(passages);
  solutions.revealAt(blocks[1]);
  expect([blurred(blocks), solutions.hides(blocks[2]!)]).toEqual([expected, expected !== ""]);
  solutions.revealAt(blocks[2]);
  solutions.locate(passages);
  expect([blurred(blocks), solutions.hides(blocks[2]!)]).toEqual(["", false]);
});

it("reveals a turn's solution to a reader who selects it or pages into it", () => {
  const blocks = blocksOf("p p h2 p");
  const turn: Partial<Scene> = { cue: { kind: "turn", lab: "paxos", challenge: "" } };
  const text = new GuideText(() => pathNotStarted);
  text.solutions.locate(blocks.map((block, at) => passageFrom(block, `${at}`, at % 2 === 0 ? turn : {})));
  text.unveilAt(blocks[1]);
  expect(blurred(blocks)).toBe("3");
  text.unveilAfter("2");
  expect(blurred(blocks)).toBe("");
});
