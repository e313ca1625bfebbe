// Notes are rendered with the same Markdown features as the session text.
import { describe, expect, it } from "vitest";
import { createNoteRenderer } from "#reading/notes/note-html";
import type { Note } from "#reading/model/note";
import { known } from "../session/known-labs";
import { elements, readHtml, textOf, withClass } from "../page/read-html";
import { summer } from "../session/shipped-sessions";

const synod = summer.sessions[1]?.session;
if (!synod) throw new Error("There is no session 2.");
const renderNote = createNoteRenderer(summer.season, synod, known);
const set = (body: string, citation?: Note["citation"]) =>
  readHtml(renderNote({ body, ...(citation ? { citation } : {}) }));
const tags = (body: string): readonly string[] => elements(set(body)).map(({ tag }) => tag);

describe("Markdown in a note", () => {
  it("renders emphasis, lists, code and formulas", () => {
    expect(tags("**Bold** and *leaning*\n\n- one\n- two\n\n`x`")).toEqual(
      expect.arrayContaining(["strong", "em", "ul", "li", "code"]),
    );
    expect(tags("Needs $n > 2f$.")).toContain("math");
    expect(textOf(set("Needs $n > 2f$."))).not.toContain("$");
  });

  it("numbers footnotes, shows those that it does not cite, and adds no anchors", () => {
    const html = set("One[^b], two[^a] and [^far].\n\n[^a]: *Source*\n[^b]: Other\n[^<i>]: Spare");
    expect(elements(html, ({ tag }) => tag === "sup").map(textOf)).toEqual(["1", "2", "2", "1", "<i>"]);
    expect(textOf(html).replaceAll(/\s+/g, " ").trim()).toBe("One1, two2 and [^far]. 2Source 1Other <i>Spare");
    expect(elements(html, ({ attributes }) => "id" in attributes || "href" in attributes)).toEqual([]);
  });

  it("makes a tag a link on a card, but not in an export or on a website", () => {
    const note = { id: "n-1", body: "#crdt/delta" };
    expect(renderNote(note)).toMatch(/<a [^>]*data-tag="crdt\/delta">#crdt\/delta<\/a>/);
    expect(renderNote(note, { pictureUrl: () => undefined })).toBe('<p><span class="tag">#crdt/delta</span></p>');
  });

  it("preserves line breaks", () => {
    expect(tags("one\ntwo")).toContain("br");
  });

  it("links to points, sessions, sections, simulations and the web, but drops unsafe and broken links", () => {
    const links = elements(
      set(
        [
          "[the story](point:s2.metaphor.1)",
          "[clocks](session:s4)",
          "[below](#discussion)",
          "[a run](lab:paxos/b3-bites#b3-bites)",
          "[raft](https://raft.github.io)",
          "[bad](javascript:alert(1))",
          "[gone](point:s2.gone.9)",
        ].join("\n\n"),
      ),
      ({ tag }) => tag === "a",
    ).map(({ attributes }) => attributes);
    expect(links).toEqual([
      expect.objectContaining({ "data-session": "s2", "data-anchor": "s2.metaphor.1" }),
      expect.objectContaining({ "data-session": "s4" }),
      { href: "#section-discussion" },
      expect.objectContaining({ "data-lab": "paxos", "data-scenario": "b3-bites", "data-moment": "b3-bites" }),
      expect.objectContaining({ href: "https://raft.github.io" }),
    ]);
  });

  it("marks hashtags, except numbers and those in code or links", () => {
    expect(
      withClass(set("see #lease, not #1, `#code` or [#two](https://a.example/#three)"), "tag").map(textOf),
    ).toEqual(["#lease"]);
  });

  it("links a section reference to the cited paper, or to the session's paper by default", () => {
    const paper = (citation?: Note["citation"]) =>
      withClass(set("as §2.3 says", citation), "paper-link").map(({ attributes }) => attributes["data-paper"]);
    expect(paper()).toEqual([synod.paper]);
    expect(paper({ reading: "other", page: "1", quotation: "" })).toEqual(["other"]);
  });

  it("adds no headings, ids or numbered blocks to the page", () => {
    const all = elements(set("# Mine\n\n## Discussion\n\nText[^1]\n\n[^1]: more\n\n::: point s2.log.1\nx\n:::"));
    expect(
      all.filter(({ tag, attributes }) => /^h\d|section/.test(tag) || "id" in attributes || "data-block" in attributes),
    ).toEqual([]);
  });
});

describe("the links that only a reader's own note has", () => {
  const body = "[[tides|Tides]] [a](../a.md) [b](obsidian://open?file=b) [c](command:quit) `[[code]]`";

  it("are left to the extension, which learns the note that they are in", () => {
    const html = renderNote({ id: "n-1", body });
    expect(
      [...html.matchAll(/<a href="#"[^>]* data-link="(.*?)" data-from="n-1">(\w+)/g)].map((m) => m.slice(1)),
    ).toEqual([
      ["[[tides|Tides]]", "Tides"],
      ["../a.md", "a"],
      ["obsidian://open?file=b", "b"],
    ]);
  });

  it("are plain text in another member's", () => {
    const html = renderNote({ id: "n-1", author: "ada", body });
    expect([html.includes("<a"), html.startsWith("<p>Tides ")]).toEqual([false, true]);
  });
});

it("a note may have a display formula in the middle of a paragraph", () => {
  expect(renderNote({ body: "It costs $$n^2$$ messages." })).toMatch(/costs <math[^>]* display="block".* messages/s);
});

it("a note may have marked text and callouts", () => {
  expect(renderNote({ body: "> [!warning] Hm\n\nA ==key== point, if a == b == c." })).toMatch(
    /<strong>Warning<\/strong> Hm[^]*A <mark>key<\/mark> point, if a == b == c/,
  );
});
