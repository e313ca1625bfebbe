// Footnotes, formulas and link hover cards, checked in the parsed HTML of a page.
import { describe, expect, it } from "vitest";
import { renderPage } from "#reading/page/page";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";
import { elements, readHtml, textOf, withClass, type Element } from "../page/read-html";
import { parse, sessionText, told } from "../session/session-text";

function pageOf(body: string, other = ""): Element {
  const files = [
    { fileName: "9.md", source: sessionText({}, body) },
    ...(other === "" ? [] : [{ fileName: "8.md", source: other }]),
  ];
  const { season, sessions } = readSeason(undefined, "season", files, known);
  const parsed = sessions.find(({ session }) => session.fileName === "9.md");
  if (!parsed) throw new Error("Nothing was read.");
  return readHtml(renderPage(season, parsed.session, parsed.problems, known));
}

const point = "\n\n::: point s9.first.1\nA\n:::\n";
const troubles = (body: string): readonly string[] => told(parse(sessionText({}, body + point)));

describe("footnotes", () => {
  it("renders each footnote after its marker, numbered in reference order and with smart quotes", () => {
    const root = pageOf('Two.[^b] One.[^a]\n\n[^a]: "First" written.\n[^b]: Second, with *stress*.\n');
    expect(withClass(root, "side-note").map(textOf)).toEqual(["1 Second, with stress.", "2 “First” written."]);
    expect(withClass(root, "note-mark").map(textOf)).toEqual(["1", "2"]);
    const [paragraph] = elements(root, ({ tag, attributes }) => tag === "p" && attributes["data-block"] === "0");
    expect(paragraph && textOf(paragraph)).toBe("Two.11 Second, with stress. One.22 “First” written.");
  });

  it("renders a footnote once, however often it is referenced", () => {
    const root = pageOf("A[^n] and again[^n].\n\n[^n]: Note.\n");
    expect(withClass(root, "side-note")).toHaveLength(1);
    expect(elements(root, ({ attributes }) => attributes["href"] === "#note-1")).toHaveLength(2);
  });

  it("numbers footnotes in folded parts after all others, without gaps or duplicates", () => {
    const body =
      "A.[^a]\n\n::: more Part\nB.[^b] C.[^c] D.[^a]\n:::\n\nE.[^e]\n\n::: more Part\nF.[^f]\n:::\n\n" +
      "[^a]: a\n[^b]: b\n[^c]: c\n[^e]: e\n[^f]: f\n";
    const root = pageOf(body);
    expect(withClass(root, "note-mark").map(textOf)).toEqual(["1", "3", "4", "1", "2", "5"]);
    expect(withClass(root, "side-note").map(textOf)).toEqual(["1 a", "3 b", "4 c", "2 e", "5 f"]);
    const ids = withClass(root, "side-note").map(({ attributes }) => attributes["id"]);
    expect(ids).toEqual(["note-1", "note-2", "note-3", "note-4", "note-5"]);
  });

  it("keeps every paragraph of a footnote, and assigns them no block numbers", () => {
    const root = pageOf("A.[^n]\n\n[^n]: One.\n\n    Two.\n\nB.\n");
    expect(withClass(root, "side-note-paragraph").map(textOf)).toEqual(["One.", "Two."]);
    expect(elements(root, ({ attributes }) => attributes["data-block"] !== undefined)).toHaveLength(2);
  });

  it("renders a footnote inside a discussion point", () => {
    const root = pageOf("::: point s9.first.1\nIs it?\n\nIt is.[^n]\n\n[^n]: Or not.\n:::\n");
    expect(
      withClass(root, "point")
        .flatMap((each) => withClass(each, "side-note"))
        .map(textOf),
    ).toEqual(["1 Or not."]);
  });

  it("validates links inside a footnote", () => {
    expect(troubles("A.[^n]\n\n[^n]: See [x](lab:nothing).")).toEqual(['13: Unknown simulation "nothing".']);
  });

  it("reports a missing, unused, duplicate or self-referencing footnote on its line, and still renders the page", () => {
    expect(troubles("A.[^gone]")).toEqual([
      '11: There is no footnote "gone" here. Write it on a line of its own that begins with [^gone]:',
    ]);
    expect(troubles("A.\n\n[^n]: Unused.")).toEqual([
      '13: Nothing refers to the footnote "n". Write [^n] where it belongs.',
    ]);
    expect(troubles("A.[^n]\n\n[^n]: One.\n\n[^n]: Two.")).toEqual([
      '15: The footnote "n" is defined twice. Rename this one.',
    ]);
    expect(troubles("A.[^n]\n\n[^n]: Again.[^n]")).toEqual([
      '13: There is no footnote "n" here. Write it on a line of its own that begins with [^n]:',
    ]);
    expect(textOf(pageOf("A.[^n]\n\n[^n]: Again.[^n]\n"))).toContain("Again.[^n]");
  });
});

describe("formulas in a session", () => {
  it("renders single dollars inline and double dollars as a block", () => {
    const root = pageOf("With $n \\ge 2f + 1$ nodes.\n\n$$\nQ_1 \\cap Q_2\n\\neq \\emptyset\n$$\n");
    const formulas = elements(root, ({ tag }) => tag === "math");
    expect(formulas.map(textOf)).toEqual(["n≥2f+1", "Q1∩Q2≠∅"]);
    expect(formulas.map(({ attributes }) => attributes["display"])).toEqual([undefined, "block"]);
    expect(withClass(root, "formula")[0]?.attributes["data-block"]).toBe("1");
  });

  it("does not treat prices, code, or escaped or spaced dollar signs as a formula", () => {
    const root = pageOf("It costs $5 or $6, `$a$`, \\$x\\$, a $ b $ c.\n");
    expect(elements(root, ({ tag }) => tag === "math")).toEqual([]);
    expect(textOf(root)).toContain("It costs $5 or $6, $a$, $x$, a $ b $ c.");
  });

  it.each(["$a$1", "$a$$", "US$5-US$10"])(
    "does not close a formula at a dollar sign followed by a digit or another dollar sign: %s",
    (text) => {
      expect(elements(pageOf(`${text}\n`), ({ tag }) => tag === "math")).toEqual([]);
    },
  );

  it("shows an invalid formula as source text, and reports it on its line", () => {
    expect(troubles("Text.\n\nWith $\\foo$ in it.")).toEqual([
      "13: Invalid formula: Unsupported function name: \\foo.",
    ]);
    expect(withClass(pageOf("With $\\foo$ in it.\n"), "unset").map(textOf)).toEqual(["\\foo"]);
  });
});

describe("link hover cards", () => {
  const other = sessionText(
    {
      id: "s8",
      number: "8",
      title: "Another",
      standfirst: "'\"It stands first.\"'",
      groups: "\n  - { id: far, title: Far }",
      readings:
        "\n  - { id: there, role: primary, kind: lecture, title: <There>, authors: [Ada, Bob], year: 1999, venue: Here, link: 'https://a.example/x' }",
    },
    "::: point s8.far.1\nFar off?\n:::\n",
  );

  it("shows a reading's title, authors, year and venue, and links to the reading", () => {
    const root = pageOf("[x](reading:there) [own](reading:one) [again](reading:there)\n", other);
    const cards = elements(root, ({ tag }) => tag === "template");
    expect(cards.map(({ attributes }) => attributes["data-card"])).toEqual(["reading:there", "reading:one"]);
    expect(cards.map(textOf)).toEqual([
      "<There>Ada, Bob 1999 Here lectureSession 8: AnotherOpen the lecture",
      "OneAda 1998Open the paper",
    ]);
    const links = cards.flatMap((card) => elements(card, ({ tag }) => tag === "a"));
    expect(links.map(({ attributes }) => attributes["href"])).toEqual(["https://a.example/x", "#reading-one"]);
    expect(withClass(root, "reading-link").map(({ attributes }) => attributes["data-card"])).toEqual([
      "reading:there",
      "reading:one",
      "reading:there",
    ]);
  });

  it("shows the title of a linked point or session", () => {
    const cards = elements(
      pageOf("[x](point:s8.far.1) [y](session:s8) [z](point:s8.no.1)\n", other),
      ({ tag }) => tag === "template",
    );
    expect(cards.map(textOf)).toEqual(["Far off?Session 8: Another", "Session 8: Another“It stands first.”"]);
  });
});
