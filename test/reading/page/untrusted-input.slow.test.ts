// Whatever an untrusted session file contains, its page runs no script, loads nothing and links only to HTTP(S) URLs
// and its own anchors.
import { describe, expect, it } from "vitest";
import { renderNote } from "#reading/render/note-markdown";
import { renderPage } from "#reading/page/page";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";
import { elements, type Element, readHtml } from "./read-html";
import { sessionText } from "../session/session-text";

const tags = new Set([
  "a",
  "article",
  "blockquote",
  "br",
  "button",
  "cite",
  "code",
  "details",
  "div",
  "em",
  "figcaption",
  "figure",
  "h1",
  "h2",
  "h3",
  "h4",
  "h5",
  "h6",
  "header",
  "hr",
  "li",
  "nav",
  "ol",
  "p",
  "pre",
  "s",
  "section",
  "span",
  "strong",
  "summary",
  "sub",
  "sup",
  "table",
  "tbody",
  "td",
  "template",
  "th",
  "thead",
  "time",
  "tr",
  "ul",
]);
const mathTag = /^m(ath|row|i|o|n|text|space|frac|sqrt|root|sub|sup|subsup|under|over|underover|table|tr|td)$/;
const mathNames =
  /^(class|display|fence|scriptlevel|voffset|height|depth|minsize|maxsize|symmetric|form|stretchy|separator|lspace|rspace|width|mathvariant|movablelimits|accent|linethickness|displaystyle)$/;
const names =
  /^(class|id|href|title|rel|type|open|hidden|start|datetime|role|tabindex|aria-(label|hidden|describedby)|data-[a-z-]+)$/;

function page(source: string): Element {
  const { season, sessions } = readSeason(undefined, "<b>season</b>", [{ fileName: "9-<i>.md", source }], known);
  const [parsed] = sessions;
  if (!parsed) throw new Error("The session was not read at all.");
  return readHtml(renderPage(season, parsed.session, parsed.problems, known));
}

function expectHarmless(root: Element): void {
  for (const { tag, attributes } of elements(root)) {
    if (!mathTag.test(tag)) expect(tags).toContain(tag);
    for (const [name, value] of Object.entries(attributes)) {
      expect(name).toMatch(mathTag.test(tag) ? mathNames : names);
      if (name === "href") expect(value).toMatch(/^(https?:\/\/|#)/);
    }
  }
}

const scripts = [
  "<script>alert(1)</script>",
  "<img src=x onerror=alert(1)>",
  "<svg/onload=alert(1)>",
  "<a href='javascript:alert(1)'>x</a>",
  "[x](javascript:alert(1))",
  "[x](JaVaScRiPt:alert(1))",
  "[x](java\\\nscript:alert(1))",
  "[x](&#106;avascript:alert(1))",
  "[x](data:text/html;base64,PHNjcmlwdD4=)",
  "[x](vbscript:x)",
  "[x](file:///etc/passwd)",
  "[x](//evil.example)",
  "[x](command:run)",
  "[x](vscode://x/y)",
  "<javascript:alert(1)>",
  "![x](javascript:alert(1))",
  "![x](https://evil.example/pixel.png)",
  "![x](data:image/svg+xml;utf8,<svg/onload=alert(1)>)",
  '[x](https://a.example/"onmouseover=alert(1))',
  "[x](https://a.example 'on\"mouse')",
  "[x]: javascript:alert(1)\n\n[x]",
  '[x](lab:paxos/"><script>)',
  '[x](point:"><script>)',
  '[x](#"><script>)',
  "[x](http:javascript:alert(1))",
  "| a |\n|:-:|\n| b |",
  '```"><script>\nx\n```',
  "```lab\nlab: paxos\nscenario: one-president\ncaption: '<script>alert(1)</script>'\n```",
  '::: point "><script>\nx\n:::',
  "# <script>alert(1)</script>",
  "<iframe srcdoc='<script>alert(1)</script>'></iframe>",
  "<style>*{}</style>",
  "$\\text{<script>alert(1)</script>}$",
  "$\\href{javascript:alert(1)}{x}$",
  '$$\n\\mathrm{"><img src=x onerror=alert(1)>}\n$$',
  "<sup><script>alert(1)</script></sup> <sup onclick=x>a</sup> <sub>b <br onload=x>",
  "<!-- --><script>alert(1)</script>",
  'https://a.example/"><script>',
  "- [x] <script>\n\n> [!NOTE]\n> <script>",
  "*a <sup>b* c</sup>",
  'A[^"><script>] and [^n].\n\n[^"><script>]: x\n\n[^n]: <script>alert(1)</script> [x](javascript:alert(1))',
];

describe("untrusted session files", () => {
  it.each(scripts)("renders only allowed tags, attributes and URLs in the body, a point and a note: %s", (script) => {
    expectHarmless(page(sessionText({}, `${script}\n\nAnd after.\n`)));
    expectHarmless(page(sessionText({}, `::: point s9.first.1\n${script}\n:::\n`)));
    expectHarmless(
      readHtml(renderNote(script, { groups: [], registry: known, home: () => undefined, defaultPaper: '"><script>' })),
    );
  });

  it("escapes HTML in front-matter fields", () => {
    const evil = JSON.stringify("\"'><script>alert(1)</script><img src=x onerror=alert(1)>");
    const fields = {
      id: evil,
      title: evil,
      standfirst: evil,
      meeting: evil,
      labs: `[${evil}]`,
      groups: `[{ id: first, title: ${evil} }]`,
      readings:
        `[{ id: ${evil}, role: ${evil} }, { id: x, role: primary, kind: paper, title: ${evil}, authors: [${evil}], ` +
        `venue: ${evil}, why: ${evil}, note: ${evil}, link: ${JSON.stringify('https://a.example/"><script>alert(1)</script>')} }]`,
    };
    const root = page(sessionText(fields));
    expectHarmless(root);
    expect(elements(root, ({ tag }) => tag === "h1")[0]?.children).toEqual([
      "\"'><script>alert(1)</script><img src=x onerror=alert(1)>",
    ]);
  });

  it("renders a remote image as a link with its alt text", () => {
    const root = page(sessionText({}, "![a map](https://a.example/map.png)\n"));
    const links = elements(root, ({ attributes }) => attributes["href"] === "https://a.example/map.png");
    expect(links.map(({ children }) => children)).toEqual([["a map"]]);
  });

  it("prevents heading ids from colliding with the page's own ids", () => {
    const root = page(sessionText({}, "## page\n\n## status\n\n::: point s9.first.1\nx\n:::\n"));
    const ids = elements(root).flatMap(({ attributes }) => attributes["id"] ?? []);
    expect(ids).not.toContain("page");
    expect(new Set(ids).size).toBe(ids.length);
  });
});
