// Sessions accept the Markdown conventions of other tools, such as GitHub and GitLab.
import { describe, expect, it } from "vitest";
import { renderPage } from "#reading/page/page";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";
import { elements, readHtml, textOf, withClass } from "../page/read-html";
import { sessionText } from "../session/session-text";

function body(markdown: string) {
  const {
    season,
    sessions: [parsed],
  } = readSeason(undefined, "s", [{ fileName: "9.md", source: sessionText({}, `${markdown}\n`) }], known);
  if (!parsed) throw new Error("The session was not read.");
  const [found] = withClass(readHtml(renderPage(season, parsed.session, [], known)), "body");
  if (!found) throw new Error("The page has no body.");
  const aids = withClass(found, "article-aid");
  return { ...found, children: found.children.filter((child) => !aids.some((aid) => aid === child)) };
}
const words = (markdown: string): string => textOf(body(markdown)).replace(/\s+/g, " ").trim();
const links = (markdown: string): readonly (string | undefined)[] =>
  elements(body(markdown), ({ tag }) => tag === "a").map(({ attributes }) => attributes["href"]);

describe("Markdown conventions from other tools", () => {
  it.each([
    ["## Conclusion & Future Work", "#conclusion--future-work"],
    ["## Don't panic", "#dont-panic"],
    ["## With_Underscore", "#with_underscore"],
    ["## Über die Zeit", "#%C3%BCber-die-zeit"],
    ["## The idea", "#the-idea"],
    ["## Reads -- and writes", "#reads----and-writes"],
  ])("resolves the GitHub-style anchor for %s: %s", (heading, href) => {
    const page = body(`${heading}\n\n[go](${href})`);
    const id = elements(page, ({ tag }) => tag === "h2")[0]?.attributes["id"];
    expect(elements(page, ({ tag }) => tag === "a")[0]?.attributes["href"]).toBe(`#${id}`);
  });

  it("resolves a numbered anchor to the second of two identical headings", () => {
    expect(links("## Notes\n\n## Notes\n\n[first](#notes) [second](#notes-1)")).toEqual([
      "#section-notes",
      "#section-notes--2",
    ]);
  });

  it("autolinks HTTP URLs, but not bare domains, email addresses or FTP URLs", () => {
    expect(links("See https://example.org/x--y(1), or raft.github.io, a@b.example and ftp://c.example.")).toEqual([
      "https://example.org/x--y(1)",
    ]);
  });

  it("hides HTML comments, renders sup, sub and br, and shows other tags as text", () => {
    expect(words("One<!-- not this --> two.\n\n<!--\nnor\n\nthis\n-->\n\n2<sup>10</sup>, H<sub>2</sub>O<br>end")).toBe(
      "One two. 210, H2O end",
    );
    expect(elements(body("2<sup>10</sup> a<br/>b")).map(({ tag }) => tag)).toEqual(
      expect.arrayContaining(["sup", "br"]),
    );
    expect(words("a <b>bold</b> <sup>left open")).toBe("a <b>bold</b> <sup>left open");
  });

  it.each(["$`p_i`$", "\\(p_i\\)", "$p_i$", "```math\np_i\n```"])("renders %s as a formula", (written) => {
    const page = body(`The value ${written.startsWith("`") ? `is\n\n${written}` : written}`);
    expect(elements(page, ({ tag }) => tag === "msub")).toHaveLength(1);
    expect(textOf(page)).not.toMatch(/[$`\\_]/);
  });

  it("renders task-list checkboxes and callouts", () => {
    expect(words("- [x] done\n- [ ] to do\n- [y] other")).toBe("☑ done ☐ to do [y] other");
    expect(words("> [!NOTE]\n> Mind the gap.")).toBe("Note Mind the gap.");
  });

  it("typesets dashes, quotation marks and ellipses, but leaves (c), (r) and (tm) unchanged", () => {
    expect(words("(a) unique numbers, (b) a quorum, (c) the latest vote, (r), (tm)")).toBe(
      "(a) unique numbers, (b) a quorum, (c) the latest vote, (r), (tm)",
    );
    expect(words('"so" -- or---well...')).toBe("“so” – or—well…");
  });
});

it("keeps the text around a superscript that follows a letter whose lower case is longer", () => {
  expect(words("İzmir and İstanbul need n<SUP>2</SUP> links.")).toBe(
    words("Izmir and Istanbul need n<sup>2</sup> links.").replaceAll("I", "İ"),
  );
});
