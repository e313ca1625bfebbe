// When an imported paper is one that the reader has already, and what each side then contributes.
import { expect, it } from "vitest";
import { type IncomingPaper, type KnownPaper, planAdditions } from "#programs/host/library/papers/plan-additions";
import type { PaperDetails } from "#reading/notes/paper-index";
import { fake } from "#test/support/stand-in/fake";

const details: PaperDetails = { title: "Logs", authors: ["A. Author"], year: 1990, confirmed: true };
const incoming = (fingerprint?: string, changes: Partial<PaperDetails> = {}, tags: string[] = []): IncomingPaper => ({
  details: { ...details, ...changes },
  tags,
  pdf: fingerprint === undefined ? undefined : { fingerprint, file: fake({}) },
});
const listed = (fields: Partial<KnownPaper> = {}): KnownPaper => ({
  id: "old",
  fingerprint: "f1",
  pdf: { fingerprint: fields.fingerprint ?? "f1", file: fake({}) },
  details,
  isInMyPapers: true,
  added: "",
  tags: [],
  roots: [],
  foreignRoots: [],
  ...fields,
});
const viewed = listed({ id: "viewed", fingerprint: "f2", isInMyPapers: false });

/** Lists each paper's id, whether it is new to My papers, and the file that is linked to it. */
const outcome = (papers: IncomingPaper[], known: KnownPaper[]): string =>
  planAdditions(papers, known)
    .map(({ id, listed: entry, pdf }) => [id, !entry && "new", pdf?.fingerprint].filter(Boolean).join(" "))
    .join(", ");

it.each<[string, IncomingPaper, KnownPaper[], string]>([
  ["the same file under another title", incoming("f1", { title: "Locks" }), [listed()], "old"],
  ["the same citation, however it is spelt", incoming("f3", { title: "LOGS." }), [listed()], "old"],
  [
    "the missing file of a listed paper",
    incoming("f3"),
    [listed({ fingerprint: undefined, pdf: undefined })],
    "old f3",
  ],
  ["the renamed file of a listed paper", incoming("f1"), [listed({ pdf: undefined })], "old f1"],
  [
    "the newer version to which a listed paper is linked",
    incoming("f5", { title: "Locks" }),
    [listed({ pdf: { fingerprint: "f5", file: fake({}) } })],
    "old",
  ],
  ["a paper while another has no details", incoming("f3"), [listed({ details: undefined })], "logs new f3"],
  ["another year", incoming("f3", { year: 1991 }), [listed()], "logs new f3"],
  ["another first author", incoming("f3", { authors: ["B. Writer"] }), [listed()], "logs new f3"],
  ["a title that is only a guess", incoming("f3", { confirmed: false }), [listed()], "logs new f3"],
  [
    "no file, like another paper",
    incoming(undefined, { year: 1 }),
    [listed({ fingerprint: undefined, pdf: undefined })],
    "logs new",
  ],
  ["a title whose id is taken", incoming("f3", { year: 1991 }), [listed({ id: "logs" })], "logs-2 new f3"],
  ["a file that was only viewed", incoming("f2"), [viewed], "viewed new f2"],
  ["the citation of a file that was only viewed", incoming("f3"), [viewed], "logs new f3"],
  ["a viewed file and a listed citation", incoming("f2"), [listed(), viewed], "old"],
  [
    "one listed paper's file and another's citation",
    incoming("f1"),
    [listed(), listed({ id: "twin", fingerprint: "f4" })],
    "old",
  ],
])("importing %s", (_, paper, known, expected) => expect(outcome([paper], known)).toBe(expected));

it.each<[string, IncomingPaper[], string]>([
  ["the same file", [incoming("f1"), incoming("f1", { title: "Locks" })], "logs new f1"],
  ["the same citation, the first with a file", [incoming("f1"), incoming()], "logs new f1"],
  ["the same citation, the second with a file", [incoming(), incoming("f1")], "logs new f1"],
  ["the same citation and different files", [incoming("f1"), incoming("f2")], "logs new f1, logs-2 new f2"],
  ["different citations and no files", [incoming(), incoming(undefined, { year: 1991 })], "logs new, logs-2 new"],
])("importing two entries with %s", (_, papers, expected) => expect(outcome(papers, [])).toBe(expected));

it("a listed paper keeps its file if one entry has its citation, and the next repeats that entry's file", () => {
  expect(outcome([incoming("f3"), incoming("f3", { title: "Locks" })], [listed()])).toBe("old");
});

it.each([
  [true, "Logs"],
  [false, "First"],
])("if the listed details were checked: %s, the title is “%s”, and all tags are kept", (confirmed, title) => {
  const papers = [incoming("f1", { title: "First" }, ["b"]), incoming("f1", { title: "Second" }, ["c", "a"])];
  expect(planAdditions(papers, [listed({ details: { ...details, confirmed }, tags: ["a"] })])).toMatchObject([
    { details: { title }, tags: ["a", "b", "c"] },
  ]);
});
