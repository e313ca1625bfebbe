// What a paper's text cites, and what the pane makes of it.
import { expect, it } from "vitest";
import { besideWords, choosePicture, citedInView, fitFigures, legibilityOf } from "#reading/papers/references/beside";
import { findMentions } from "#reading/papers/references/mentions";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { floatsCitedIn } from "#reading/papers/references/reference";
import { piece, prose, rows, sentence } from "#test/support/papers/pieces";

function mentionsIn(...lines: readonly string[]) {
  const captions = ["Figure 1: Lamps.", "Figure 2: Oil.", "Table 2: Hours.", "Figure D.2: Wicks.", "Algorithm 1: Trim"];
  const pages = [
    rows(720, [sentence, ...lines, sentence]),
    ...captions.map((text, at) => [piece(text, 54, 600), ...prose(500 - 30 * at)]),
  ];
  const paper = buildPaperText(pages);
  return { ...findMentions(new PassageFinder(paper)), text: paper.text };
}

it.each([
  [["as Figure 1b and Fig. 2(a) show"], ["Figure 1: Figure 1b", "Figure 2: Fig. 2(a)"]],
  [["see figure 2, TABLE II and Alg.1"], ["Figure 2: figure 2", "Table 2: TABLE II", "Algorithm 1: Alg.1"]],
  [["in Figures 1a and 2b"], ["Figure 1: Figures 1a", "Figure 2: 2b"]],
  [["spaced   out, as in Figure", "2 in Appendix A"], ["Figure 2: Figure\n2"]],
  [["as in Figure D.2"], ["Figure D.2: Figure D.2"]],
  [["the algorithm I chose reads the routing table 2 times"], []],
  [["unlike Figure 1 in the original paper, [3, Fig. 2] or Figure 9"], []],
])("%j cites %j", (lines, expected) => {
  const { figures, text } = mentionsIn(...lines);
  expect(figures.map(({ target, start, end }) => `${target.name}: ${text.slice(start, end)}`)).toEqual(expected);
});

it("an acronym counts only if its initials match, and is listed once its definition is out of view", () => {
  const all = mentionsIn("We sell lamp oil units (LOUs) to the harbour (HQ), and", "HQ counts each LOU.");
  const listed = (visible: number[]) => citedInView(all, visible, 2).acronyms.map(({ target }) => target.expansion);
  expect([listed([1, 2]), listed([2])]).toEqual([[], ["lamp oil units"]]);
});

it.each([
  ["We define VDL or the Volume Durable LSN as the last.", ["Volume Durable LSN"]],
  ["We tag them as CPLs, or Consistency Point LSNs.", ["Consistency Point LSNs"]],
  ["We count each LOU (lamp oil unit) twice.", ["lamp oil unit"]],
  ["It uses TCP or the control plane, in each AZ (a zone apart).", []],
])("an acronym may precede its expansion: %s", (text, expected) => {
  expect(mentionsIn(text).acronyms.map(({ target }) => target.expansion)).toEqual(expected);
});

const found = mentionsIn("see Figure 1 and Figure 2 and Table 2");
const figures = [10, 22, 60].map((line, at) => ({
  ...found.figures[at]!,
  line,
  paragraph: { start: line - 2, end: line + 8 },
  section: { start: 0, end: 100 },
}));
const table = figures[2]!;

it.each([
  ["the paragraph's figure, then the nearest", 16, {}, "Figure 1,Figure 2"],
  ["the next paragraph's", 22, {}, "Figure 2,Figure 1"],
  ["the section's last figure", 45, {}, "Figure 2"],
  ["no figure of another section", 120, {}, "list"],
  ["a paragraph's figure over the section's simulation", 60, { scene: "section" }, "Table 2"],
  ["the simulation after that paragraph", 70, { scene: "section" }, "scene"],
  ["a remark's picture over the figure", 60, { scene: "remark" }, "scene"],
  ["the reader's figure over any simulation", 10, { scene: "remark", choice: table }, "Table 2"],
  ["the simulation on request", 60, { scene: "section", choice: "scene" }, "scene"],
  ["the cited figure under the pinned one", 45, { pinned: table.target }, "Table 2,Figure 2"],
  ["a pinned figure once", 60, { pinned: table.target }, "Table 2"],
] as const)("the pane shows %s", (_, reading, situation, expected) => {
  const visible = Array.from({ length: 25 }, (__, at) => reading - 12 + at);
  const inView = citedInView({ ...found, figures }, visible, reading);
  const picture = choosePicture({
    inView,
    choice: undefined,
    pinned: undefined,
    scene: undefined,
    ...situation,
  });
  expect(picture.kind === "figures" ? picture.figures.map(({ target }) => target.name).join() : picture.kind).toBe(
    expected,
  );
});

it.each([
  ["stays while its section is at the top", 55, "Figure 2"],
  ["gives way once its section has left", 63, "Table 2"],
])("a section's last figure %s", (_, reading, expected) => {
  const later = { ...table, line: 90, paragraph: { start: 88, end: 95 }, section: { start: 50, end: 100 } };
  const earlier = figures.slice(0, 2).map((each) => ({ ...each, section: { start: 0, end: 50 } }));
  const visible = Array.from({ length: 25 }, (__, at) => reading - 12 + at);
  const inView = citedInView({ ...found, figures: [...earlier, later] }, visible, reading);
  expect(inView.figures.map(({ target }) => target.name)).toEqual([expected]);
});

it.each([
  ["far above it in the section", 150, [10], []],
  ["far below it in the section", 20, [150], []],
  ["far above it, if the next section cites one just below it", 205, [10, 219], ["Figure 2"]],
])("the pane leaves out a figure that is cited off the screen and %s", (_, reading, lines, expected) => {
  const mentions = lines.map((line, at) => ({
    ...figures[at]!,
    line,
    paragraph: { start: line, end: line + 1 },
    section: line < 200 ? { start: 0, end: 200 } : { start: 200, end: 300 },
  }));
  const visible = Array.from({ length: 25 }, (__, at) => reading - 12 + at);
  const inView = citedInView({ ...found, figures: mentions }, visible, reading);
  expect(inView.figures.map(({ target }) => target.name)).toEqual(expected);
});

it("a second figure is shown if both stay legible, or if it is required, and all of each fits", () => {
  const fit = (height: number, required: number) =>
    fitFigures(
      [
        { width: 200, height, ...legibilityOf(found.figures[0]!.target) },
        { width: 200, height, ...legibilityOf(found.figures[0]!.target) },
      ],
      required,
      { width: 300, height: 500 },
      40,
    );
  expect([fit(100, 1), fit(250, 1)]).toEqual([[1.5, 1.5], [1.5]]);
  expect(fit(250, 2).map((scale) => scale > 0.79 && scale <= 0.84)).toEqual([true, true]);
});

it("a wide or tall table keeps letters of 10 pixels", () => {
  const target = { ...table.target, content: buildPaperText([rows(700, ["oil 12", "wicks 3"], 8)]).lines };
  const fit = (width: number, height: number) =>
    fitFigures([{ width, height, ...legibilityOf(target) }], 1, { width: 300, height: 500 }, 40);
  expect([fit(500, 80), fit(200, 600), fit(200, 80)]).toEqual([[1.25], [1.25], [1.5]]);
});

it.each([
  ["Figure 5.2a and Figure 2A in the present paper", "5.2 2"],
  ["Figures 3–6", "3 4 5 6"],
])("%s names %s", (text, numbers) => {
  expect(floatsCitedIn(text).map(({ name }) => name.slice(7))).toEqual(numbers.split(" "));
});

it("beside words, shows only a figure that they are about, and that the page does not show", () => {
  const all = mentionsIn("as Figure 1 shows, and", "unlike Figure 2");
  const [first] = all.figures;
  const inView = citedInView(all, [1, 2], 2);
  const shown = (words: Partial<Parameters<typeof besideWords>[1]>) =>
    besideWords(inView, { onScreen: [], named: [], passage: undefined, isFixed: true, ...words }).figures.map(
      ({ target }) => target.name,
    );
  expect(shown({})).toEqual([]);
  expect(shown({ named: [first!], passage: { start: 2, end: 3 } })).toEqual(["Figure 1"]);
  expect(shown({ passage: { start: 2, end: 3 } })).toEqual(["Figure 2"]);
  expect(shown({ named: [first!], onScreen: ["Figure 1"] })).toEqual([]);
  expect(shown({ isFixed: false })).toEqual(["Figure 2"]);
});
