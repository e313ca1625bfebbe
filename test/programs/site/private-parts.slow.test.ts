// Once a season's private text has moved, what belongs to it stays off the website, even if a link to it stays.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { prepareSite } from "#programs/site/publishing";
import { installationIn } from "#test/support/installation";
import { moveLosingNothing } from "./publishable";
import { website } from "./website";

const head = `---
id: s1
number: 1
title: Boats
meeting: 2001-03-11T17:00:00Z
groups: [{ id: g, title: Ours }]
readings:
  - { id: tides, role: primary, kind: paper, title: Tides, authors: [] }
  - { id: draft, role: related, kind: paper, title: "SECRET #private", authors: [] }
---

`;

/** Paths are relative to the season's folder. */
async function publish(body: string, others: Readonly<Record<string, string | Uint8Array | undefined>> = {}) {
  const root = mkdtempSync(join(tmpdir(), "idsrg-private-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [folder = "", out = ""] = ["sessions/club", "site"].map((name) => join(root, name));
  const season = "---\nid: club\ntitle: Club\naudience: public\npublish: [notes]\n---\n";
  for (const [name, content] of Object.entries({ "season.md": season, "1-a.md": head + body, ...others })) {
    if (content === undefined) continue;
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  const installation = installationIn(root);
  await moveLosingNothing(folder);
  const site = await prepareSite({ folders: [folder], out, installation });
  await site.write();
  const paths = readdirSync(out, { recursive: true, encoding: "utf8" }).filter((path) =>
    /\.(?:html|json|txt)$/.test(path),
  );
  const text = paths.map((path) => readFileSync(join(out, path), "utf8").replaceAll("\0", "")).join(" ");
  return { words: [...new Set(text.match(/SECRET|PLAIN\d/g))].toSorted(), warnings: site.warnings.join("\n") };
}

it("leaves out an attached text that has the tag, in any encoding, with a warning", async () => {
  const { words, warnings } = await publish("[a](a.txt) [b](b.txt) [c](c.txt) <!-- public -->", {
    "a.txt": "SECRET\n\nMine. #private",
    "b.txt": Buffer.from("\uFEFFSECRET #private", "utf16le"),
    "c.txt": "PLAIN1",
  });
  expect(words).toEqual(["PLAIN1"]);
  expect(warnings.match(/\w\.txt(?= is left out: it is marked as private)/g)).toEqual(["a.txt", "b.txt"]);
});

it("withholds a note whose passage has left the session, and whatever else a note has copied from there", async () => {
  const selector = [
    { type: "FragmentSelector", value: "section-SECRET" },
    { type: "TextQuoteSelector", exact: "Oars", prefix: "SECRET ", suffix: " row" },
  ];
  const { words } = await publish("Oars row [the boats](https://example.org/a)[^1] *home*.\n\n[^1]: Slowly.", {
    "../../notes/club/1-a.bo.md": [
      "## Note on a passage ^n-a\n\n> Oars row the boats SECRET\n\nSECRET",
      "## Note on a passage ^n-b\n\n> row the boats home.\n\nPLAIN1",
      "## Note on a passage ^n-c\n\n> Oars\n\nPLAIN2",
    ].join("\n\n"),
    "../../notes/club/1-a.bo.anchors.json": JSON.stringify({
      version: 1,
      notes: { "n-c": { motivation: "commenting", target: { source: "s1", selector }, created: "", modified: "" } },
    }),
  });
  expect(words).toEqual(["PLAIN1", "PLAIN2"]);
});

it("skips a private file whatever its name, and publishes a page that has properties", async () => {
  const { words } = await publish("[a](page.md)", {
    "prep.md": "---\ntags: [private]\n---\nSECRET",
    "1 prep.md": "---\ntags: [private]\n---\nSECRET",
    "page.md": "---\naliases: [Rules]\n---\nPLAIN1",
  });
  expect(words).toEqual(["PLAIN1"]);
});

it("withholds the notes on a private question, on its follow-up and on a private reading", async () => {
  const points = "::: point s1.g.1\nWho? #private\n:::\n\n::: point s1.g.2 under=s1.g.1\nSECRET?\n:::\n";
  const notes = [
    "## Note on s1.g.1 ^n-a\n\nSECRET",
    "## Note on s1.g.2 ^n-b\n\nSECRET",
    "## Note ^n-c\n\n> SECRET\n>\n> — draft, p. 1",
    "## Note ^n-d\n\nPLAIN1",
  ];
  const { words } = await publish(points, { "../../notes/club/1-a.bo.md": notes.join("\n\n") });
  expect(words).toEqual(["PLAIN1"]);
});

it("withholds the notes of a file with a comment that holds the tag", async () => {
  const notes =
    "# Notes\n\nMine.\n\n<!-- #private -->\n## Ours\n\n**Note** ^n-a\n\nSECRET\n\n**Note** ^n-b\n\nSECRET\n\n## Theirs\n\n**Note** ^n-c\n\nPLAIN1";
  expect((await publish("PLAIN2", { "../../notes/club/1-a.bo.md": notes })).words).toEqual(["PLAIN2"]);
});

it("withholds a private heading's words from the links in other files", async () => {
  const { words } = await publish("[PLAIN1](page.md)\n\n## SECRET #private", {
    "page.md": "PLAIN2\n\n[[1-a#SECRET]]\n\n[a](session:s1#SECRET)\n\n[SECRET](session:s1#secret-private)",
  });
  expect(words).toEqual(["PLAIN1", "PLAIN2"]);
});

it("withholds a private block's id from the links to it", async () => {
  const { words } = await publish("[PLAIN1](page.md)\n\n[[#^SECRET]]\n\n[a](#^SECRET)\n\n- Ours #private ^SECRET", {
    "page.md": "PLAIN2\n\n[[1-a#^SECRET]]\n\n![[1-a#^SECRET]]\n\n[a](1-a.md#^SECRET)",
  });
  expect(words).toEqual(["PLAIN1", "PLAIN2"]);
});

it("says why a private page that is linked to is left out", async () => {
  const { words, warnings } = await publish("[PLAIN1](page.md) <!-- public -->", {
    "page.md": "#private\n\nSECRET\n",
  });
  expect(words).toEqual(["PLAIN1"]);
  expect(warnings).toContain("page.md is left out: it is marked as private");
});

it("publishes a season whose own file has a tagged footer, without that file's text", async () => {
  const season = "---\nid: club\ntitle: PLAIN1\naudience: public\n---\nSECRET\n\n---\n#private\n";
  const { words } = await publish("PLAIN2", { "season.md": season });
  expect(words).toEqual(["PLAIN1", "PLAIN2"]);
});

it.each([" ", "\n  "])("withholds a tagged entry that %j separates from another, and says so", async (gap) => {
  const groups = head.replace("Ours }", `Ours },${gap}{ id: h, title: "SECRET #private" }${gap}`);
  const { words, withheld } = await website("", { "1-a.md": `${groups}PLAIN1` }).publishAfterMove();
  expect([words, withheld]).toEqual([["PLAIN1"], ["The text in members-only/1-a.md"]]);
});

it.each([
  ["budget.markdown", "---\nprivate: true\n---\nSECRET"],
  ["slides.qmd", "---\ndraft: true\n---\nSECRET"],
  ["budget.txt", "---\ntags: [private]\n---\nSECRET"],
  ["Budget #private.md", "SECRET"],
  ["Minutes 2026-10-01.md", "SECRET"],
  ["oct.md", "---\ntitle: Minutes of 1 October\n---\nSECRET"],
])("leaves out the linked file %s, and says why", async (name, text) => {
  const { words, warnings } = await publish(`[PLAIN1](${encodeURIComponent(name)}) <!-- public -->`, { [name]: text });
  expect(words).toEqual(["PLAIN1"]);
  expect(warnings).toMatch(/is left out: it is marked as private/);
});

it("withholds a page whose properties are below a linter's comment", async () => {
  const page = "<!-- lint-disable -->\n---\nprivate: true\n---\nSECRET";
  expect((await publish("[PLAIN1](budget.md)", { "budget.md": page })).words).toEqual(["PLAIN1"]);
});

it("withholds a session whose file's name has the tag", async () => {
  const second = head.replace("id: s1", "id: s2").replace("number: 1", "number: 2");
  expect((await publish("PLAIN1", { "2-b #private.md": `${second}SECRET` })).words).toEqual(["PLAIN1"]);
});

it.each([
  "[SECRET](1-a.md#ours)",
  "[a](https://git.example/club/blob/main/sessions/club/1-a.md#SECRET-1)",
  '<a href="1-a.md#SECRET">SECRET</a>',
])("withholds the words of another file's private heading from %s", async (links) => {
  const body = "## Open\n\n[PLAIN1](page.md)\n\n## SECRET #private {#ours}";
  expect((await publish(body, { "page.md": `[PLAIN2](1-a.md#open)\n\n${links}` })).words).toEqual(["PLAIN1", "PLAIN2"]);
});

it.each([
  [
    "a draft season",
    "",
    { "season.md": "---\nid: club\ntitle: A\ndraft: true\n---\n" },
    /season\.md is marked as private or as a draft/,
  ],
  [
    "an error that follows a hundred warnings",
    `${"![a](https://a.example/a.png)\n\n".repeat(100)}[a](lab:none-such)`,
    {},
    /1-a\.md:211: .*none-such/,
  ],
])("stops at %s", (_, body, others, message) => expect(publish(body, others)).rejects.toThrow(message));

it("withholds minutes and names if season.md is missing", async () => {
  const body = '::: point s1.g.1 by="SECRET"\nPLAIN1?\n:::\n\n## Minutes\n\nSECRET';
  const { words } = await publish(body, { "season.md": undefined });
  expect(words).toEqual(["PLAIN1"]);
});

it.each([
  [
    "a sentence about passcodes",
    "Hardware guards the passcode: the PLAIN1 chip.\n\nType a passcode. The phone opens.",
    "",
  ],
  [
    "the room's page, spelled another way",
    "PLAIN1\n\nSee https://cs.example/visit",
    "where: Room 4, https://cs.example/visit/\n",
  ],
])("is not stopped by %s", async (_, body, where) => {
  const session = head.replace("title: Boats\n", `$&${where}`) + `${body}\n\n## Next\n\nPLAIN2`;
  expect((await publish("", { "1-a.md": session })).words).toContain("PLAIN2");
});
