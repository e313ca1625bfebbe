// A glossary (`<!-- key -->`) is a table of terms and meanings. Terms get a hover card where the text uses them.
import { describe, expect, it } from "vitest";
import { renderHtmlExport } from "#reading/export/export-html";
import { renderPage } from "#reading/page/page";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";
import { elements, readHtml, textOf, withClass, type Element } from "../page/read-html";
import { parse, sessionText, told } from "../session/session-text";
import { summer } from "../session/shipped-sessions";

const table =
  "<!-- key -->\n| On Paxos | Today |\n|--|--|\n| legislator, priest (§2) | server |\n| Voted | accepted |\n| law, law book | log |\n\n";
const point = "\n\n::: point s9.first.1\nIs a priest one?\n\nA priest is.\n:::\n";

function pageOf(body: string): Element {
  const {
    season,
    sessions: [parsed],
  } = readSeason(undefined, "season", [{ fileName: "9.md", source: sessionText({}, table + body + point) }], known);
  if (!parsed) throw new Error("Nothing was read.");
  return readHtml(renderPage(season, parsed.session, parsed.problems, known));
}
const marked = (body: string): readonly string[] => withClass(pageOf(body), "key-word").map(textOf).slice(0, -1);

describe("session glossary", () => {
  it("gives a term a hover card with its meaning, labelled with the table's column headings", () => {
    const root = pageOf("A priest came.\n");
    const [word] = withClass(root, "key-word");
    const cards = elements(
      root,
      ({ tag, attributes }) => tag === "template" && attributes["data-card"] === word?.attributes["data-card"],
    );
    expect(cards.map(textOf)).toEqual(["On Paxos: priestToday: server"]);
    expect(
      elements(root, ({ attributes }) => attributes["id"] === "key").map(({ tag }) => tag),
      "where the word leads without a script",
    ).toEqual(["table"]);
  });

  it("marks the first use of a term in each section or point, including plural and capitalised forms", () => {
    expect(
      marked("Priests and a priest.\n\n- The legislators.\n\n## Next\n\nThe priest’s law books, and a law.\n"),
    ).toEqual(["Priests", "legislators", "priest", "law books", "law"]);
    expect(
      withClass(pageOf("No word.\n"), "key-word").map(textOf),
      "the question that a point begins with is none",
    ).toEqual(["priest"]);
  });

  it("does not mark a term inside a word, heading, link, code or formula, or a capitalised term in lower case", () => {
    expect(
      marked("## A priest\n\nPriesthood, outlaw, [a priest](https://a.example), `priest`, $law$; who voted?\n"),
    ).toEqual([]);
  });

  it("does not mark a term in a section or point that opts out with a `not key` comment", () => {
    expect(
      marked("<!-- not key: priest -->\nA priest of today, and a legislator.\n\n## Next\n\nA priest of Paxos.\n"),
    ).toEqual(["legislator", "priest"]);
    const {
      season,
      sessions: [, second],
    } = summer;
    if (!second) throw new Error("There is no session 2.");
    const ofToday = elements(
      readHtml(renderPage(season, second.session, [], known)),
      ({ attributes }) => attributes["data-point"] === "s2.log.4",
    )[0];
    const words = ofToday ? withClass(ofToday, "key-word").map(textOf) : [];
    expect(words).toContain("decrees");
    expect(words, "the group asks about the ledgers of today").not.toContain("ledger");
  });

  it("exports a term as plain text", () => {
    const {
      season,
      sessions: [, second],
    } = summer;
    if (!second) throw new Error("There is no session 2.");
    const html = renderHtmlExport(publicSeason(season), publicSession(second.session), known, {
      css: "",
      locale: "en",
      content: { session: "s2", readings: [], pictures: [], notes: [] },
    });
    expect(html).toContain(", <em>ballot</em> 1, and");
  });
});

describe("season glossary", () => {
  it("marks the first use of a term in a session, and lets the session's own definition take precedence", () => {
    const glossary =
      "---\nid: s\ntitle: S\n---\n\n<!-- key -->\n| Term | Meaning |\n|--|--|\n| quorum | enough votes |\n| priest | a server |\n";
    const body = `${table}A quorum, a priest.\n\n## Next\n\nA quorum, a priest.${point}`;
    const { season, sessions } = readSeason(
      glossary,
      "season",
      [{ fileName: "9.md", source: sessionText({}, body) }],
      known,
    );
    const [parsed] = sessions;
    if (!parsed) throw new Error("Nothing was read.");
    const html = renderPage(season, parsed.session, parsed.problems, known);
    expect(withClass(readHtml(html), "key-word").map(textOf)).toEqual(["quorum", "priest", "priest", "priest"]);
    expect(html).toContain('<template data-card="key:quorum"><p class="card-title">quorum</p><p>enough votes</p>');
    expect(html.match(/<template data-card="key:priest">/g)).toHaveLength(1);
  });
});

it("reports a malformed glossary, an unknown or duplicate term and an incomplete row on their lines", () => {
  const troubles = (key: string): readonly string[] => told(parse(sessionText({}, `<!-- key -->\n${key}${point}`)));
  expect(troubles("Words.")).toEqual([
    "11: A glossary is a table with two columns, term and meaning. Put it directly below this line.",
  ]);
  expect(troubles("| Word |\n|--|\n| priest |")).toHaveLength(1);
  expect(troubles("| Word | Today |\n|--|--|\n| priest | server |\n\n<!-- not key: priest, monk -->")).toEqual([
    '16: The glossary has no term "monk".',
  ]);
  expect(
    troubles("| Word | Today |\n|--|--|\n| priest | |\n| | server |\n| law | log |\n| decree, law | entry |"),
  ).toEqual([
    '14: The glossary gives no meaning for "priest".',
    "15: This glossary row has no term.",
    '17: The word "law" is already in the glossary. Combine its meanings in one row.',
  ]);
});
