// An exported session is self-contained: it is complete, runs and loads nothing, and has no links into the panel.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { renderHtmlExport } from "#reading/export/export-html";
import { renderMarkdownExport } from "#reading/export/export-markdown";
import type { Note } from "#reading/model/note";
import { isSafeSvg, type ExportContent, standaloneSvg } from "#reading/render/printable";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { publicNotes } from "#reading/publishing/public-notes";
import { parseSession } from "#reading/session/parse-session";
import { mainSections } from "#programs/migrations/read-marks";
import { currentSections } from "#reading/session/sections";
import { elements, readHtml, textOf, withClass, type Element } from "../page/read-html";
import { parse, sessionText } from "../session/session-text";
import { shippedSeasons, summer } from "../session/shipped-sessions";

const note = (id: string, body: string, point?: string): Note => ({
  id,
  kind: "note",
  done: false,
  body,
  created: "",
  modified: "",
  target: {
    session: "s2",
    point,
    ...(point === undefined ? { quote: { exact: "a passage <b>", prefix: "", suffix: "", start: 0 } } : {}),
  },
});
const notes = [note("n-1", "On the point & more", "s2.log.2"), note("n-2", "On a passage\nin two lines")];

function session(number: number) {
  const parsed = summer.sessions[number - 1];
  if (!parsed) throw new Error(`There is no session ${number}.`);
  return parsed.session;
}

/** The runs that a session shows: its scenes', and then those of its `lab` blocks. */
const runsIn = (number: number) => [
  ...session(number).scenes.flatMap(({ cue }) => (cue.kind === "run" ? [cue.target] : [])),
  ...session(number).embeds.map(({ reference, view }) => ({ ...reference, view })),
];

const paperFor = (number: number, own: readonly Note[] = []): ExportContent => ({
  session: session(number).id,
  readings: session(number).readings,
  notes: publicNotes(own),
  pictures: runsIn(number).map((reference, index) => ({
    reference,
    svg: `<svg class="still" role="img" aria-label="Picture ${index + 1}"></svg>`,
  })),
});

function html(number: number, own: readonly Note[] = []): { readonly text: string; readonly page: Element } {
  const text = renderHtmlExport(publicSeason(summer.season), publicSession(session(number)), knownLabs, {
    content: paperFor(number, own),
    css: "p { color: red }",
    locale: "en-US",
  });
  return { text, page: readHtml(/<main id="page">([^]*)<\/main>/.exec(text)?.[1] ?? "") };
}

const markdown = (number: number, own: readonly Note[] = []): string =>
  renderMarkdownExport(publicSeason(summer.season), publicSession(session(number)), knownLabs, {
    content: paperFor(number, own),
    locale: "en-US",
    pictureFile: ({ scenario }) => `figures/${scenario}.svg`,
    drawingFile: (name) => `figures/${name}.svg`,
  });

describe("renderHtmlExport", () => {
  it("includes every figure and point, with point notes under their point and unanchored notes at the end", () => {
    const { page } = html(2, notes);
    const stills = withClass(page, "still").map(({ attributes }) => attributes["aria-label"]);
    expect(stills).toHaveLength(runsIn(2).length);
    expect(stills.slice(0, 10)).toEqual(Array.from({ length: 10 }, (_, index) => `Picture ${index + 1}`));
    expect(withClass(page, "point")).toHaveLength(9);
    const [point] = elements(page, ({ attributes }) => attributes["id"] === "s2.log.2");
    expect(point && withClass(point, "note").map(textOf)).toEqual(["My noteOn the point & more"]);
    expect(withClass(page, "session-notes").map(textOf)).toEqual([
      "My notesMy note“a passage <b>”On a passage\nin two lines",
    ]);
    expect(withClass(html(2).page, "note")).toEqual([]);
  });

  it.each([1, 2, 3, 4, 5, 6])(
    "contains no scripts, controls, panel-only links or dangling anchors: session %i",
    (number) => {
      const { text, page } = html(number);
      expect(text).not.toMatch(/<script|<button|<template|data-copy|data-lab|data-session/);
      const ids = new Set(elements(page).map(({ attributes }) => attributes["id"]));
      for (const { attributes } of elements(page, ({ tag }) => tag === "a")) {
        const href = attributes["href"] ?? "";
        expect(href).toMatch(/^(https?:\/\/|#)/);
        if (href.startsWith("#")) expect(ids).toContain(href.slice(1));
      }
    },
  );

  it("prevents script injection through the stylesheet or an SVG, and sets a Content Security Policy", () => {
    const evil: ExportContent = {
      ...paperFor(2),
      pictures: runsIn(2).map((reference) => ({ reference, svg: "<svg><script>x</script></svg>" })),
    };
    const text = renderHtmlExport(publicSeason(summer.season), publicSession(session(2)), knownLabs, {
      content: evil,
      css: "</style><script>x</script>",
      locale: "en-US",
    });
    expect(text.match(/<\/style>/g)).toHaveLength(1);
    expect(text.slice(text.indexOf("</style>"))).not.toContain("<script");
    expect(text).toContain("Content-Security-Policy");
  });
});

describe("renderMarkdownExport", () => {
  it("escapes markup in titles and angle brackets in prose, but leaves code, formulas and supported tags intact", () => {
    const text = [
      "A Map<Key> is a List<T>, and <draft> is a word; `a<b>` and $a<b$ are not, nor H<sub>2</sub>O.",
      "",
      "```ts",
      "const map: Map<Key> = x;",
      "```",
    ].join("\n");
    const own = parse(sessionText({ title: '"R&D <draft> *now*"', standfirst: '"# 3 ideas"' }, text));
    const { season } = summer;
    const content = {
      session: "s9",
      readings: own.session.readings,
      notes: publicNotes([note("n-1", "See <draft>")]),
      pictures: [],
    };
    const written = renderMarkdownExport(publicSeason(season), publicSession(own.session), knownLabs, {
      content,
      locale: "en",
      pictureFile: () => undefined,
      drawingFile: () => undefined,
    });
    expect(written).toContain("# R&D \\<draft\\> \\*now\\*\n");
    expect(written).toContain("\n\\# 3 ideas\n");
    expect(written).toContain(
      "A Map\\<Key> is a List\\<T>, and \\<draft> is a word; `a<b>` and $a<b$ are not, nor H<sub>2</sub>O.",
    );
    expect(written).toContain("const map: Map<Key> = x;");
    expect(written).toContain("See \\<draft>");
  });

  it("includes every section except Try it, every point and figure, and places each note by its target", () => {
    const text = markdown(2, notes);
    const titles = currentSections(session(2)).map(({ title }) => title);
    expect(titles.filter((title) => !text.includes(`## ${title}\n`))).toEqual(
      titles.filter((title) => title.startsWith("Try it")),
    );
    expect(text.match(/(?<=^#### )\d+$/gm)?.join(), "as in Discussion").toBe("1,2,3,4,5,6,7,8,9");
    expect(text.match(/^!\[[^\]]+\]\(figures\/[\w-]+\.svg\)$/gm)).toHaveLength(
      session(2).body.match(/^```(figure|lab)$|^> \[.*\]\((figure|lab):/gm)?.length ?? 0,
    );
    expect(text).toContain("](figures/ballots.svg)");
    expect(text).toMatch(/> \*\*My note\*\*\n>\n> On the point & more/);
    expect(text.indexOf("On the point & more")).toBeGreaterThan(text.indexOf("Which types of consistency"));
    expect(text.indexOf("On the point & more")).toBeLessThan(text.lastIndexOf("How does eventual consistency"));
    expect(text).toMatch(
      /## My notes\n\n> \*\*My note\*\*\n>\n> “a passage \\<b>”\n>\n> On a passage\n> in two lines\n$/,
    );
  });

  it.each([1, 2, 3, 4, 5, 6])(
    "contains no session-specific syntax, and re-parses with the same sections: session %i",
    (number) => {
      const text = markdown(number);
      expect(text).not.toMatch(/^:::|\]\((lab|point|session|reading):|^```lab|^<!--/m);
      const again = parseSession(text, "9.md", knownLabs);
      expect(
        again.session.sections
          .filter(({ level }) => level === 2)
          .map(({ title }) => title)
          .slice(1),
      ).toEqual(["Readings", ...mainSections(session(number)).map(({ title }) => title)]);
      // An export has pictures in place of its cues.
      const pictures = /^This image cannot be shown|Put a cue above this one/;
      expect(
        again.problems
          .slice(1)
          .filter(({ message }) => !pictures.test(message))
          .map(({ message }) => message),
      ).toEqual([]);
    },
  );
});

describe("meeting time in an export", () => {
  it.each([
    ["2027-01-14T17:00:00Z", "Thursday, January 14, 2027 at 5:00 PM UTC"],
    ["2027-01-14T18:00:00+01:00", "Thursday, January 14, 2027 at 6:00 PM UTC+1"],
    ["2027-01-14T18:00-03:30", "Thursday, January 14, 2027 at 6:00 PM UTC-3:30"],
  ])("uses the meeting's own UTC offset when the season lists no time zones: %s", (meeting, words) => {
    const season = { ...summer.season, zones: [] };
    const evening = { ...session(1), meeting };
    const content = paperFor(1);
    expect(
      renderHtmlExport(publicSeason(season), publicSession(evening), knownLabs, { content, css: "", locale: "en-US" })
        .replace(/<[^>]+>|\s/g, " ")
        .replace(/\s+/g, " "),
    ).toContain(words);
    const text = renderMarkdownExport(publicSeason(season), publicSession(evening), knownLabs, {
      content,
      locale: "en-US",
      pictureFile: () => "a.svg",
      drawingFile: () => "b.svg",
    });
    expect(text.replace(/\s+/g, " ")).toContain(words);
  });
});

describe("passage notes in an export", () => {
  const onPassage: Note = {
    ...note("n-3", "By whom?"),
    target: {
      session: "s2",
      quote: {
        exact: "This problem is called consensus.",
        prefix: "",
        suffix: "",
        start: 0,
      },
    },
  };

  it("highlights the passage across inline tags in HTML, and places the note below its paragraph", () => {
    const { page } = html(2, [onPassage]);
    const paragraph = elements(page, ({ tag }) => tag === "p").find((each) =>
      textOf(each).startsWith("So let us take off the hat."),
    );
    expect(
      paragraph &&
        elements(paragraph, ({ tag }) => tag === "mark")
          .map(textOf)
          .join(""),
    ).toBe(onPassage.target.quote?.exact);
    expect(textOf(page).replaceAll(/\s+/g, " ")).toMatch(
      /called consensus\. ?My note ?“This problem is called consensus.” ?By whom\?/,
    );
    expect(withClass(page, "session-notes")).toEqual([]);
  });

  it("places the note below its paragraph in Markdown", () => {
    expect(markdown(2, [onPassage])).toMatch(
      /called \*consensus\*\.\n\n> \*\*My note\*\*\n>\n> “This problem is [^]+\n> By whom\?\n\nThey cannot wait/,
    );
  });
});

describe("Try it prompts in an export", () => {
  it.each([1, 2, 3, 4, 5, 6])("omits them from HTML and Markdown: session %i", (number) => {
    expect(session(number).body).toContain("[Try it");
    expect(session(number).body).toContain("::: more Try it");
    expect(textOf(html(number).page)).not.toContain("Try it");
    expect(markdown(number)).not.toContain("Try it");
  });

  it("finds no sentence in a shipped guide that only prompts to run a simulation without being marked Try it", () => {
    const calls = /(?<=^|[.:?!] )\[(?:Ask|Change|Compare|Decide|Open|Run|See|Watch)\b[^\]]*\]\(lab:[^)]*\)\.?(?= |$)/gm;
    for (const { session: each } of shippedSeasons.flatMap(({ sessions }) => sessions))
      expect(each.body.replaceAll(/^::: more Try it[^]*?^:::$/gm, "").match(calls) ?? [], each.id).toEqual([]);
  });

  it("omits the contents of a Try it part, but keeps the notes attached to it", () => {
    const body = `::: more Try it: two runs

- Who wins? [Nobody](lab:paxos/two-presidents)

\`\`\`lab
lab: paxos
scenario: one-president
\`\`\`
:::

What follows stays.

::: point s9.first.1
Is it?
:::
`;
    const { session: own } = parse(sessionText({}, body));
    const quote = { exact: "Who wins?", prefix: "", suffix: " Nobody", start: 0 };
    const content: ExportContent = {
      session: own.id,
      readings: own.readings,
      pictures: [],
      notes: publicNotes([{ ...note("n-1", "I wonder."), target: { session: own.id, point: undefined, quote } }]),
    };
    const options = { content, locale: "en-US", pictureFile: () => "run.svg", drawingFile: () => undefined };
    const text = renderMarkdownExport(publicSeason(summer.season), publicSession(own), knownLabs, options);
    expect(text).not.toMatch(/Try it|Nobody|run\.svg|:::/);
    expect(text).toMatch(/I wonder\.[^]+What follows stays\./);
    const page = renderHtmlExport(publicSeason(summer.season), publicSession(own), knownLabs, {
      content,
      css: "",
      locale: "en-US",
    });
    expect(page).not.toMatch(/Try it|Nobody/);
    expect(page).toContain("I wonder.");
  });
});

describe("note labels in an export", () => {
  it("shows the kind of each note, and the reading and page that it cites", () => {
    const kinds: readonly Note[] = [
      { ...note("n-1", ""), kind: "highlight" },
      { ...note("n-2", "Why?"), kind: "question", done: true },
      {
        ...note("n-3", "Look up"),
        kind: "todo",
        citation: { reading: "lamport-parliament", page: "142–143", quotation: "as <it> stands" },
      },
    ];
    expect(withClass(html(2, kinds).page, "note").map(textOf)).toEqual([
      "My highlight“a passage <b>”",
      "My question, answered“a passage <b>”Why?",
      "To do“a passage <b>”“as <it> stands” — p. 142–143Look up",
    ]);
    expect(markdown(2, kinds)).toContain(
      "> **To do**\n>\n> “a passage \\<b>”\n>\n> “as \\<it> stands” — p. 142–143\n>\n> Look up",
    );
  });

  it("names the source of a quotation by author and year, if the session has several readings", () => {
    const citation = { reading: "lamport-clocks", page: "7", quotation: "as it stands" };
    expect(markdown(4, [{ ...note("n-1", ""), citation }])).toContain("“as it stands” — Lamport 1978, p. 7");
  });

  it("a paper of the reader's own is not named after each quotation, nor its folder above the title", () => {
    const own = publicSession({ ...session(2), number: 0 });
    const citation = { reading: own.readings[0]!.id, page: "7", quotation: "as it stands" };
    const content = paperFor(2, [{ ...note("n-1", ""), citation }]);
    const season = publicSeason({ ...summer.season, id: "pdfs", title: "pdfs" });
    const page = renderHtmlExport(season, own, knownLabs, { content, css: "", locale: "en-US" });
    expect.soft(page.match(/“as it stands”[^<]*/g)).toEqual(["“as it stands” — p. 7"]);
    expect(page.match(/>pdfs\b/)).toBeNull();
  });
});

describe("exported SVG pictures", () => {
  it("accepts only shapes and text, and rejects scripts, handlers, links, styles and external resources", () => {
    expect(isSafeSvg('<svg class="a"><g><path d="M0 0"/><text x="1">A &lt; on b = c</text></g></svg>')).toBe(true);
    expect(isSafeSvg('<svg aria-label="1. the chosen one = A > B"><path d="M0 0"/></svg>')).toBe(true);
    for (const evil of [
      "<svg><script>x</script></svg>",
      '<svg onload="x"></svg>',
      '<svg><a href="x"></a></svg>',
      '<svg><image href="x"/></svg>',
      '<svg><image href="data:image/svg+xml;base64,AAAA"/></svg>',
      '<svg><image href="data:image/png;base64,AAAA" onload="x"/></svg>',
      "<p>x</p>",
      '<svg><path style="x"/></svg>',
      '<svg><path fill="url(http://x)"/></svg>',
      "<svg><foreignObject/></svg>",
      "<svg></svg><img src=x>",
      "<svg><!-- <script> --></svg>",
      "",
    ])
      expect(isSafeSvg(evil), evil).toBe(false);
  });

  it("embeds the escaped stylesheet in a standalone file, and rejects an unsafe SVG", () => {
    const file = standaloneSvg('<svg class="still"><g></g></svg>', "a > b { color: red }");
    expect(file).toBe(
      '<svg xmlns="http://www.w3.org/2000/svg" class="still"><style>a &gt; b { color: red }</style><g></g></svg>',
    );
    expect(standaloneSvg('<svg onload="x"></svg>', "")).toBeUndefined();
  });
});

it("renderMarkdownExport escapes a note's HTML, except inside code blocks", () => {
  expect(markdown(2, [note("n-1", "<?php\n\n```\n<b>\n```")])).toContain("> \\<?php\n>\n> ```\n> <b>\n");
});

it("no built-in guide has private text, which would be parsed and shipped twice", () =>
  expect(summer.season.sessions.filter(({ publicVersion }) => publicVersion).map(({ id }) => id)).toEqual([]));
