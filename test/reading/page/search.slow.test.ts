// Search results lead to the block or note that contains the match, and unchanged content is not re-indexed.
import { describe, expect, it } from "vitest";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";
import { labAliases } from "#simulations/lab-keywords";
import { quoteOf } from "#reading/anchors/anchors";
import { searchablePage, detectLostPassage, SearchIndex } from "#reading/finding";
import type { Note } from "#reading/model/note";
import { renderPage } from "#reading/page/page";
import { nonTextClasses, pageWords } from "#reading/anchors/page-words";
import { mergeHits } from "#reading/search/order-hits";
import { known } from "../session/known-labs";
import { elements, readHtml, textOf } from "./read-html";
import { summer } from "../session/shipped-sessions";

const pages = summer.sessions.map(({ session, problems }) => ({
  session,
  html: renderPage(summer.season, session, problems, known),
}));
const [, parliament] = pages as [unknown, (typeof pages)[number]];

function note(id: string, body: string, target: Partial<Note["target"]> = {}): Note {
  return {
    id,
    kind: "note",
    done: false,
    body,
    target: { session: parliament.session.id, ...target },
    created: "",
    modified: "",
  };
}

function filled(notes: readonly Note[]): SearchIndex {
  const index = new SearchIndex();
  for (const { session, html } of pages)
    index.update(session.id, session, pageWords(html), session === parliament.session ? notes : []);
  return index;
}

describe("pageWords", () => {
  it.each(pages.map((page) => [page.session.id, page] as const))(
    "extracts the same text as the parsed HTML of %s, block by block",
    (_, { html }) => {
      const { text, blocks, sideNotes } = pageWords(html);
      const body = elements(readHtml(html), ({ attributes }) => attributes["class"] === "body")[0];
      const marked = body ? elements(body, ({ attributes }) => attributes["data-block"] !== undefined) : [];
      expect(blocks.map(({ block }) => block).toSorted((a, b) => a - b)).toEqual(
        marked.map(({ attributes }) => Number(attributes["data-block"])).toSorted((a, b) => a - b),
      );
      const aside = new RegExp(`(^| )(${[...nonTextClasses, "side-note"].join("|")})( |$)`);
      const plain = (element: (typeof marked)[number]): string =>
        element.children
          .map((child) =>
            typeof child === "string" ? child : aside.test(child.attributes["class"] ?? "") ? "" : plain(child),
          )
          .join("");
      for (const element of marked) {
        const found = blocks.find(({ block }) => block === Number(element.attributes["data-block"]));
        const isText = !aside.test(element.attributes["class"] ?? "");
        expect(text.slice(found?.start, found?.end)).toBe(isText ? plain(element) : "");
      }
      const notes = body ? elements(body, ({ attributes }) => attributes["class"] === "side-note") : [];
      expect(sideNotes.map(({ start, end }) => text.slice(start, end))).toEqual(notes.map(plain));
      expect(textOf(body as NonNullable<typeof body>).length).toBeGreaterThanOrEqual(text.length);
    },
  );

  it("records the point and section of each block", () => {
    const { text, blocks } = pageWords(parliament.html);
    for (const point of parliament.session.points) {
      const own = blocks.filter((block) => block.point === point.id);
      expect(text.slice(own[0]?.start, own[0]?.end).replace(/\s+/g, " ").slice(0, 20)).toBe(point.text.slice(0, 20));
      expect(own.every(({ section }) => section === "section-discussion")).toBe(true);
    }
  });
});

describe("SearchIndex", () => {
  it("matches prefixes and single typos, and says when a word matched nothing", () => {
    const index = filled([]);
    for (const query of ["ballot majority", "ballo majori", "balot majorty"]) {
      const [hit] = index.search(query);
      expect(hit, query).toMatchObject({ group: parliament.session.id });
    }
    expect(index.search("ballot majority")[0]?.isComplete).toBe(true);
    expect(index.search("ballot xylophone")[0]).toMatchObject({ group: parliament.session.id, isComplete: false });
    expect(index.search("xylophone")).toEqual([]);
    expect(index.search("")).toEqual([]);
  });

  it("looks for no similar words when the query is known to be spelt right", () => {
    expect(filled([]).search("balot majorty", { isSpeltRight: true })).toEqual([]);
  });

  it("returns the matching block and the words as they appear in it", () => {
    const { text, blocks } = pageWords(parliament.html);
    for (const { place, words } of filled([]).search("quorum intersect").slice(0, 5)) {
      const block = blocks.find((each) => "block" in place && each.block === place.block);
      for (const word of words) expect(text.slice(block?.start, block?.end).toLowerCase()).toContain(word);
    }
  });

  it.each(["算法", "共识", "法", "アルゴリズム", "合意", "ข้อตกลง"])(
    "finds %s in a script that has no spaces between words",
    (query) => {
      const index = filled([
        note("n-1", "这篇论文讨论共识算法。"),
        note("n-2", "この論文は分散合意アルゴリズムを説明する。"),
        note("n-3", "ระบบต้องมีข้อตกลงร่วมกัน"),
      ]);
      const found = index.search(query).map(({ place }) => (place.kind === "note" ? place.note.body : ""));
      expect(found).toHaveLength(1);
      expect(found[0]).toContain(query);
    },
  );

  it.each([
    ["lamport", "s2"],
    ["corbett", "s4"],
    ["parrots", "s1"],
    ["bandits", "s5"],
    ["f4", "s3"],
    ["paxos", "s2"],
  ])("ranks the reading or session named %s in the top three", (query, session) => {
    const index = new SearchIndex();
    for (const each of pages) index.update(each.session.id, each.session, pageWords(each.html), []);
    const first = index
      .search(query)
      .slice(0, 3)
      .filter(({ place }) => place.kind === "session" || place.kind === "reading");
    expect(first.map(({ group }) => group)).toContain(session);
  });

  it.each([
    ["two presidents", "paxos", "two-presidents"],
    ["synod two presidents", "paxos", "two-presidents"],
    ["spanner", "spanner", undefined],
    ["erasure coding", "durability", undefined],
    ["hedging", "grpc-hedging", undefined],
  ])("ranks the scenario or simulation for %s in the top three", (query, lab, scenario) => {
    const index = new SearchIndex(builtInLabs.map((each) => ({ ...each, summary: "", alias: labAliases[each.id] })));
    for (const { session, html } of pages) index.update(session.id, session, pageWords(html), []);
    const first = index
      .search(query)
      .slice(0, 3)
      .map(({ place }) => place);
    expect(first).toContainEqual(scenario === undefined ? { kind: "lab", lab } : { kind: "scenario", lab, scenario });
  });

  it("ranks a note above the text, and finds it by its tag and its citation", () => {
    const notes = [
      note("n-1", "Which ballot? #lease"),
      note("n-2", "", { quote: { exact: "x", prefix: "", suffix: "", start: 0 } }),
      { ...note("n-3", ""), citation: { reading: "r", page: "7", quotation: "peripatetic priests" } },
    ];
    const index = filled(notes);
    expect(index.search("which ballot")[0]?.place).toMatchObject({ kind: "note", note: { id: "n-1" } });
    expect(index.search("#lease")[0]?.place).toMatchObject({ kind: "note", note: { id: "n-1" } });
    expect(index.search("peripatetic")[0]?.place).toMatchObject({ kind: "note", note: { id: "n-3" } });
  });

  it("re-indexes only the notes that changed among ten thousand, and drops removed ones", () => {
    const page = pageWords(parliament.html);
    const many = Array.from({ length: 10_000 }, (_, at) =>
      note(`n-${at}`, `Thought ${at} about the ballot of priest ${at % 97}`),
    );
    const index = filled(many);
    const before = index.indexed;
    const update = (notes: readonly Note[]): number => {
      index.update(parliament.session.id, parliament.session, page, notes);
      return index.indexed - before;
    };
    index.update(parliament.session.id, parliament.session, page, many);
    const blocks = index.indexed - before;
    expect(blocks, "another reading of the same page adds nothing").toBe(0);
    expect(update([...many.slice(1), note("n-0", "Quite another thought, on sealing wax")])).toBe(1);
    expect(index.search("sealing wax")[0]?.place).toMatchObject({ note: { id: "n-0" } });
    expect(
      index
        .search("sealing wax")
        .some(({ place }) => place.kind === "note" && place.note.body.startsWith("Thought 0 ")),
    ).toBe(false);
    update(many.slice(1));
    expect(index.search("sealing wax")).toEqual([]);
    index.keepOnly(new Set());
    expect(index.search("ballot")).toEqual([]);
  });
});

describe("lost notes", () => {
  it("suggests the closest passage and its point, and reports nothing for notes that are still anchored", () => {
    const page = searchablePage(parliament.html);
    const block = page.blocks.find(
      ({ point, end, start }) => point !== undefined && end - start > 80,
    ) as (typeof page.blocks)[number];
    const words = page.text.slice(block.start, block.start + 60);
    const here = quoteOf(page.searched, { start: block.start, end: block.start + 60 });
    expect(detectLostPassage(page, note("n-1", "x", { quote: here }))).toBeUndefined();
    const exact = `Entirely ${words.slice(30)} and then some more`;
    const gone = { ...here, prefix: "other words stood before this", suffix: "and other words came after this", exact };
    expect(detectLostPassage(page, note("n-1", "x", { quote: gone }))?.candidate).toMatchObject({
      point: block.point,
      session: parliament.session.id,
    });
    expect(detectLostPassage(page, note("n-1", "On the session"))).toBeUndefined();
  });
});

it("ranks PDF pages with all the words above notes that match only the paper's title", () => {
  const index = new SearchIndex();
  const paper = { id: "p", title: "Delos", labs: [], readings: [], sections: [], points: [] };
  index.update("p", paper, { text: "", blocks: [], sideNotes: [] }, [
    note("n-1", "Nice figure"),
    note("n-2", "Who may seal a Loglet?"),
  ]);
  const hits = index.search("how does Delos seal a Loglet?").filter(({ place }) => place.kind === "note");
  const ranked = (name: string, isOwn: boolean) => ({ excerpt: name, isOwn, isComplete: true });
  const indexed = [ranked("guide", false), ...hits.map((hit) => ({ ...hit, isOwn: true }))];
  expect(
    mergeHits(indexed, [ranked("guide's PDF", false), ranked("own PDF", true)]).map(({ excerpt }) => excerpt),
  ).toEqual(["Who may seal a Loglet?", "own PDF", "guide", "guide's PDF", "Nice figure"]);
  expect(mergeHits(indexed, []).map(({ excerpt }) => excerpt)).toEqual([
    "Who may seal a Loglet?",
    "guide",
    "Nice figure",
  ]);
});

it("puts an exact match in a PDF before a run, and the open paper before the reader's other notes", () => {
  const hit = (name: string, flags: object) => ({ name, isOwn: false, isComplete: true, ...flags });
  const indexed = [hit("note", { isOwn: true }), hit("run", {}), hit("open guide", { isOpen: true })];
  const merged = mergeHits(indexed, [hit("PDF", {}), hit("exact", { isExact: true })]);
  expect(merged.map(({ name }) => name)).toEqual(["exact", "open guide", "note", "run", "PDF"]);
});
