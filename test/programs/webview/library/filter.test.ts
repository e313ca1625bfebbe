// Filtering the library's shelves, and filtering and sorting My papers.
import { expect, it } from "vitest";
import { countTags, filterShelves, selectPapers } from "#programs/webview/pages/library/filter";
import { initialState, update, type View } from "#programs/webview/pages/library/state";
import type { OwnPaper } from "#programs/wire/library";

const blank = {
  authors: [],
  year: undefined,
  venue: "",
  tags: [],
  noteCount: 0,
  status: "new",
} satisfies Partial<OwnPaper>;
const papers: OwnPaper[] = [
  { ...blank, session: "a", title: "Part 10", authors: ["Åsa Öberg"], year: 1990, tags: ["Logs", "clocks"] },
  { ...blank, session: "b", title: "分散合意", noteCount: 5, status: "done", tags: ["Agreement"] },
  { ...blank, session: "c", title: "Part 9", authors: ["Lind, Zoe"], year: 2020, noteCount: 1, tags: ["logs"] },
  { ...blank, session: "d", title: "Leases", authors: ["Bo van Aa"], year: 2005, venue: "SOSP" },
];
const { view } = initialState(undefined);

it.each<[Partial<View>, string]>([
  [{}, "abcd"],
  [{ query: "PAR" }, "ac"],
  [{ query: "art" }, ""],
  [{ query: "oberg" }, "a"],
  [{ query: "léases" }, "d"],
  [{ query: "2020 part" }, "c"],
  [{ query: "sosp" }, "d"],
  [{ query: "clocks" }, "a"],
  [{ query: "合意" }, "b"],
  [{ status: "done" }, "b"],
  [{ tags: ["logs"] }, "ac"],
  [{ tags: ["logs", "clocks"] }, "a"],
  [{ isReversed: true }, "dcba"],
  [{ order: "title", status: "new" }, "dca"],
  [{ order: "author" }, "dcab"],
  [{ order: "author", isReversed: true }, "acdb"],
  [{ order: "year" }, "cdab"],
  [{ order: "year", isReversed: true }, "adcb"],
  [{ order: "notes" }, "bcad"],
])("the view %j lists the papers “%s”", (changes, listed) =>
  expect(selectPapers(papers, { ...view, ...changes }).map(({ session }) => session)).toEqual([...listed]),
);

it("puts a paper without a year last, wherever it was listed", () => {
  const listed = selectPapers([papers[1]!, papers[0]!, papers[1]!, papers[2]!], { ...view, order: "year" });
  expect(listed.map(({ year }) => year)).toEqual([2020, 1990, undefined, undefined]);
});

it("counts tags whatever their case, the commonest first and then alphabetically", () =>
  expect([...countTags(papers)].join(" ")).toBe("logs,2 agreement,1 clocks,1"));

it.each([
  ["consensus", "Consensus: Raft Paxos"],
  ["raft", "Consensus: Raft"],
  ["2003", "Storage: GFS"],
  ["lamport", "Consensus: Paxos"],
  ["raft 2003", ""],
])("the query “%s” leaves the shelves “%s”", (query, left) => {
  const card = (title: string, detail: string, keywords = "") => ({ title, detail, keywords, tooltip: "" });
  const shelves = [
    { title: "Consensus", summary: "", cards: [card("Raft", "2014"), card("Paxos", "1998", "Lamport")] },
    { title: "Storage", summary: "", cards: [card("GFS", "2003")] },
  ];
  const shown = filterShelves(shelves, query);
  expect(shown.map(({ title, cards }) => `${title}: ${cards.map((each) => each.title).join(" ")}`).join()).toBe(left);
});

it("restores a saved view unless it is damaged, and opening a tab clears its filters but not its order", () => {
  const saved: View = { ...view, query: "raft", tags: ["logs"], status: "done", order: "year" };
  expect([initialState(saved).view, initialState({ ...saved, order: "size" }).view]).toEqual([saved, view]);
  expect(update({ view: saved }, { kind: "reset", tab: "mine" }).view).toEqual({ ...view, order: "year", tab: "mine" });
});
