// Folded parts (`::: more`) are parsed and validated like the rest of the text, and are expanded in exports.
import { describe, expect, it } from "vitest";
import { renderMarkdownExport } from "#reading/export/export-markdown";
import { renderPage } from "#reading/page/page";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { readSeason } from "#reading/season/read-season";
import { elements, readHtml, textOf, withClass } from "../page/read-html";
import { known } from "../session/known-labs";
import { parse, sessionText, told } from "../session/session-text";

const point = "\n::: point s9.first.1\nIs it?\n:::\n";
const part = `## More

::: more Rules and *exceptions*
<!-- key -->
| Here | Today |
| --- | --- |
| priest | server |

- One
  - Two
    - Three

\`\`\`python
## no section
:::
\`\`\`

A priest.[^n]

[^n]: A note.
:::

After it, a priest.
`;

const season = (source: string): ReturnType<typeof readSeason> =>
  readSeason(undefined, "season", [{ fileName: "9.md", source }], known);

function page(body: string, unfolded: readonly string[] = []): string {
  const { season: read, sessions } = season(sessionText({}, body));
  const [parsed] = sessions;
  if (!parsed) throw new Error("Nothing was read.");
  return renderPage(read, parsed.session, parsed.problems, known, { locale: "en-US", unfolded });
}

const parts = (html: string): readonly (string | undefined)[] =>
  elements(readHtml(html), ({ tag, attributes }) => tag === "details" && attributes["class"] === "folded").map(
    ({ attributes }) => attributes["open"],
  );

describe("folded parts", () => {
  it("renders a part collapsed unless it is listed as unfolded", () => {
    expect(parts(page(part + point))).toEqual([undefined]);
    expect(parts(page(part + point, ["section-rules-and-exceptions"]))).not.toEqual([undefined]);
  });

  it.each([["\n"], ["\r\n"]])(
    "parses lists, code, glossaries and footnotes inside a part, with %j line endings",
    (end) => {
      const text = sessionText({}, part + point).replaceAll("\n", end);
      const { session, problems } = parse(text);
      expect(problems).toEqual([]);
      expect(session.key.map(({ word }) => word)).toEqual(["priest"]);
      expect(session.sections.map(({ title, level, folded }) => [title, level, folded])).toEqual([
        ["More", 2, undefined],
        ["Rules and exceptions", 3, true],
      ]);
      expect(text.split(end)[session.sections[1]?.line ?? 0]).toBe("::: more Rules and *exceptions*");
      const [details] = elements(readHtml(page(part + point)), ({ tag }) => tag === "details").slice(-1);
      expect(details && textOf(details)).toContain("## no section");
    },
  );

  it("marks a glossary term again after the part, in case the part stays collapsed", () => {
    const words = withClass(readHtml(page(part + point)), "key-word");
    expect(words.map(textOf)).toEqual(["priest", "priest"]);
  });

  it("leaves a part out of the contents, which list the sections", () => {
    const [outline] = withClass(readHtml(page(`${part}\n## Discussion\n${point}`)), "outline");
    expect(outline && elements(outline, ({ tag }) => tag === "a").map(textOf)).toEqual(["More", "Discussion"]);
  });

  it("nests inside a discussion point, which continues after the part", () => {
    const body = "::: point s9.first.1\nIs it?\n\n::: more Details\nSome.\n:::\n\nIt is.\n:::\n";
    expect(told(parse(sessionText({}, body)))).toEqual([]);
    const [shown] = withClass(readHtml(page(body)), "point");
    expect(shown && textOf(shown).replaceAll(/\s+/g, " ")).toContain("Details Some. It is.");
  });

  it("validates links inside a part, including those in table cells", () => {
    const table = "| a | b |\n| --- | --- |\n| [x](lab:no) | [y](lab:no) [z](point:s9.first.9) |\n";
    const [read] = season(sessionText({}, `::: more Links\n${table}:::\n${point}`)).sessions;
    expect(read?.problems.map(({ line, from, message }) => [line, from, message])).toEqual([
      [13, 6, 'Unknown simulation "no".'],
      [13, 20, 'Unknown simulation "no".'],
      [13, 32, 'There is no point "s9.first.9" in this season.'],
    ]);
  });

  it("reports an unclosed or untitled part on its line", () => {
    expect(told(parse(sessionText({}, `::: more Rules\nText.\n\n## Next\n${point}`)))).toEqual([
      '11: The folded part "Rules" is not closed. Add a line ":::" below it.',
    ]);
    expect(told(parse(sessionText({}, `::: more\nText.\n:::\n${point}`)))).toEqual([
      '11: This folded part has no title. Write it after "::: more".',
    ]);
  });

  it("expands a part in print, and turns its title into a heading in Markdown", () => {
    const { season: read, sessions } = season(sessionText({}, part + point));
    const session = sessions[0]?.session;
    if (!session) throw new Error("Nothing was read.");
    const content = { session: session.id, readings: [], pictures: [], notes: [] };
    const html = renderPage(read, session, [], known, { locale: "en-US", paper: content });
    expect(parts(html)).toEqual([]);
    expect(html).toContain("A priest.");
    const file = () => undefined;
    const text = renderMarkdownExport(publicSeason(read), publicSession(session), known, {
      content,
      locale: "en-US",
      pictureFile: file,
      drawingFile: file,
    });
    expect(text).toContain("\n### Rules and *exceptions*\n");
    expect(text.replace(/```[^]*?```/, "")).not.toContain(":::");
  });
});
