// The statements and equations that a paper's text refers to, and how much of each is shown.
import { expect, it } from "vitest";
import { citedInView } from "#reading/papers/references/beside";
import { findEquations } from "#reading/papers/structure/equations";
import { findMentions } from "#reading/papers/references/mentions";
import { buildPaperText, type InternalLink } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { cropArea } from "#reading/papers/formulas/printed-area";
import { findStatements } from "#reading/papers/structure/statements";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { piece, prose, rows, sentence } from "#test/support/papers/pieces";

const inFont = (font: string, pieces: readonly TextPiece[]) => pieces.map((each) => ({ ...each, font }));
const statement = (label: string, y: number, first: string, ...rest: string[]) => [
  ...inFont("bold", [piece(`${label} `, 54, y, 10, false)]),
  ...inFont("italic", [piece(first, 110, y), ...rows(y - 12, rest)]),
];
const equation = (number: string, y: number) => [
  piece(`a = b + ${number} `, 150, y, 10, false),
  piece(`(${number})`, 293, y),
];

const stating = [
  ...prose(740),
  ...statement("Lemma 1.", 610, "Every lamp that is lit at dusk", "burns until dawn."),
  ...rows(580, [sentence, sentence]),
  ...["1", "2", "3"].flatMap((number, at) => [
    ...equation(number, 545 - 60 * at),
    ...rows(522 - 60 * at, [sentence, sentence]),
  ]),
  ...statement("Lemma 2.", 365, "No wick is trimmed twice."),
];
const restating = [
  ...prose(740),
  ...statement("Lemma 1.", 610, "The appendix has its own first lemma."),
  ...prose(585),
];

function cite(words: string, links: readonly InternalLink[] = []) {
  const paper = buildPaperText([stating, [...prose(740), ...rows(620, [words, sentence])], restating]);
  const mentions = findMentions(new PassageFinder(paper), links);
  return { paper, mentions, names: mentions.figures.map(({ target }) => `${target.name}, p. ${target.line.page}`) };
}

it.each([
  ["This follows from Lemma 1 and (2).", ["Lemma 1", "Equation 2"]],
  ["Lemma 2 shows that the keeper is right.", ["Lemma 2"]],
  ["We now combine Lemmas 1 and 2.", ["Lemma 1", "Lemma 2"]],
  ["We now add up (1)–(3) at dusk.", ["Equation 1", "Equation 2", "Equation 3"]],
  ["By Equation 1, 2 lamps do, as Eq. (3) and Equation 123 say.", ["Equation 1", "Equation 3"]],
  ["We now add up (1–3) at dusk.", ["Equation 1", "Equation 2", "Equation 3"]],
  ["He repeats steps (1–3) at dusk.", []],
  ["The sets Eq1 and Eq2 hold ∆(1) and P*(2) lamps.", []],
  ["It was shown by Smith [7], Lemma 1, long ago.", []],
  ["Unlike [7], Lemma 1, which is ours, needs no oil.", ["Lemma 1"]],
  ["He has two jobs: (1) lighting lamps, and (2) trimming wicks.", []],
  ["He helps by (1) lighting lamps and (2) trimming wicks.", []],
  ["It takes O(1) time in step (2), by Lemma 1 of [7].", []],
])("%s cites %j", (words, names) => expect(cite(words).names).toEqual(names.map((name) => `${name}, p. 1`)));

const linkOver = (words: string, at: number, page: number, top: number): InternalLink => ({
  page: 2,
  left: 53 + 4.2 * words.indexOf(String(at)),
  right: 59 + 4.2 * words.indexOf(String(at)),
  bottom: 618,
  top: 629,
  to: { page, top, left: 54 },
});

it.each([
  ["chooses between two lemmas of one number", "This follows from Lemma 1 at once.", 1, 3, 622, ["Lemma 1, p. 3"]],
  ["needs no word that is known", "This follows from result 2 at once.", 2, 1, 377, ["Lemma 2, p. 1"]],
  ["shows that a number means something else", "This follows from (2) at once.", 2, 3, 700, []],
])("the PDF's own link %s", (_, words, number, page, top, names) =>
  expect(cite(words, [linkOver(words, number, page, top)]).names).toEqual(names),
);

it("a statement ends where the running text resumes, and an equation is shown without that text", () => {
  const { paper } = cite(sentence);
  expect(findStatements(paper)[0]?.text).toBe("Lemma 1. Every lamp that is lit at dusk burns until dawn.");
  expect(findEquations(paper).map(({ text }) => text)).toEqual(["a = b + 1 (1)", "a = b + 2 (2)", "a = b + 3 (3)"]);
});

const citedIn = (...pages: readonly TextPiece[][]) =>
  findMentions(new PassageFinder(buildPaperText(pages))).figures.map(({ target }) => target.name);

it("a number means a list's item before the page that has the equation of that number", () => {
  const list = ["He has two jobs: (1) lighting lamps, and (2) trimming wicks.", "We say no more about (2) here."];
  const later = [...prose(740), ...rows(620, ["This follows from (1) at once."])];
  expect(citedIn([...prose(740), ...rows(620, list)], stating, later)).toEqual(["Equation 1"]);
});

it("a caption's reference brings its equation, but the caption does not cite its own table", () => {
  const caption = rows(600, ["Table 1: Estimates from the model in equation 2."]);
  const paper = buildPaperText([stating, [...prose(740), ...caption, ...prose(500)]]);
  const passages = new PassageFinder(paper);
  expect(passages.bodyText).not.toContain("Estimates");
  expect(findMentions(passages).figures.map(({ start, end }) => paper.text.slice(start, end))).toEqual(["equation 2"]);
});

it("a definition is cited although its ligature is lost", () => {
  const definition = statement("Definition 1.", 610, "A lamp is a light.");
  const citing = rows(465, ["It is a lamp by De\fnition 1."]);
  expect(citedIn([...prose(740), ...definition, ...prose(585), ...citing])).toEqual(["Definition 1"]);
});

it("a statement in the text's own font, slanted, ends where the upright text resumes", () => {
  const slanted = [piece("Every lamp that is lit at dusk", 110, 610), piece("burns until dawn.", 54, 598)];
  const page = [
    ...prose(740),
    ...inFont("italic", [piece("Theorem 1: ", 54, 610, 10, false)]),
    ...slanted.map((each) => ({ ...each, height: 10.14 })),
    ...prose(585),
  ];
  expect(findStatements(buildPaperText([page]))[0]?.text).toBe(
    "Theorem 1: Every lamp that is lit at dusk burns until dawn.",
  );
});

it("an italic statement may end in a displayed formula whose full stop is extracted as a colon", () => {
  const theorem = [...statement("Theorem 1.", 610, "The oil that is left is"), piece("a = b + c:", 150, 590)];
  expect(findStatements(buildPaperText([[...prose(740), ...theorem, ...prose(570)]]))[0]?.text).toBe(
    "Theorem 1. The oil that is left is a = b + c:",
  );
});

it("a statement may have a Roman number", () => {
  const problem = statement("Problem II.", 610, "Light every lamp.");
  expect(citedIn([...prose(740), ...problem, ...prose(585), ...rows(465, ["We solve Problem II."])])).toEqual([
    "Problem II",
  ]);
});

it.each([
  ["( 3 . 1 )", "COST = COST + SIZE / RATE", ["3.1"]],
  ["(4)", "a = b + c", ["4"]],
  ["(4)", "Each lamp has n = 2 wicks.", []],
])("%s, a short tab before “%s”, numbers the equations %j", (label, rest, numbers) => {
  const row = [{ ...piece(`${label} `, 54, 605, 10, false), width: 29 }, piece(rest, 90, 605)];
  const found = findEquations(buildPaperText([[...prose(740), ...row, ...prose(580)]]));
  expect(found.map(({ number }) => number)).toEqual(numbers);
});

it("statements at the top of their pages are not running heads", () => {
  const page = (number: number) => [
    ...inFont("italic", rows(760, [`Theorem ${number}:`])),
    ...inFont("italic", rows(736, [number === 4 ? "Every lamp burns." : "No wick is trimmed twice."])),
    ...prose(710),
  ];
  const paper = buildPaperText([page(4), page(5), page(6)]);
  expect(paper.lines[0]?.isInMargin).toBe(true);
  expect(findStatements(paper).map(({ name }) => name)).toEqual(["Theorem 4", "Theorem 5", "Theorem 6"]);
});

it("an equation is whole even if it spans the columns", () => {
  const wide = [{ ...piece("d = e + f ", 100, 420, 10, false), width: 420 }, piece("(2)", 559, 420)];
  const text = [54, 320].flatMap((x) => [560, 390].flatMap((y) => prose(y, x)));
  const [found] = findEquations(buildPaperText([[...text, ...wide]]));
  expect(found?.areas[0]?.pieces).toMatchObject([{ x: 100, width: 420 }]);
});

it("a lemma is shown only beside the words that cite it, and only while it is out of view", () => {
  const { mentions } = cite("This follows from Lemma 1.");
  const { line, target } = mentions.figures[0]!;
  const own = "index" in target ? target.index : NaN;
  const count = (visible: number[]) => citedInView(mentions, visible, visible[0]!).figures.length;
  expect([count([line]), count([line, own]), count([line + 8])]).toEqual([1, 0, 0]);
});

it("a crop takes in a tall bracket beside its text, but not the next line", () => {
  const letters = { left: 100, right: 140, top: 93, bottom: 101 };
  const bracket = { left: 142, right: 147, top: 84, bottom: 110 };
  const nextLine = { left: 60, right: 200, top: 116, bottom: 125 };
  const area = { page: 1, pieces: [{ x: 100, y: 700, width: 40, height: 10 }] };
  expect(cropArea(area, [0, 0, 600, 800], [letters, bracket, nextLine])).toMatchObject({
    right: 149,
    top: 82,
    bottom: 112,
  });
});
