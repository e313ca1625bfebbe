// Plain-text previews of notes, and the rendering of their links to runs.
import { expect, it } from "vitest";
import { writeRunLink } from "#programs/wire/link-text";
import { describeNoteTarget, notePreview } from "#programs/host/notes/note-previews";
import { noteWithHtml } from "#programs/host/notes/rendered-notes";
import { decodeLinkedRuns } from "#programs/host/notes/run-links";
import { allSessions } from "#programs/host/library/catalogue";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos } from "#simulations/index";
import { shortRun } from "#simulator/lab-kit/runs/write-run";
import { summaryStep } from "#reading/model/note";
import type { Note } from "#programs/wire/reader";
import { anyRun } from "#test/simulations/any-run";
import { scenarioOf } from "#test/simulations/scenario-run";
import { elements, readHtml } from "#test/reading/page/read-html";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const entry = allSessions(shippedCatalogue())[1];
if (!entry) throw new Error("There is no session 2.");
const noteOf = (body: string): Note => ({
  id: "n-1",
  kind: "note",
  done: false,
  target: { session: "s2" },
  body,
  created: "",
  modified: "",
});

it.each([
  ["**Why** a [majority](point:s2.log.1)?\n\nMore", "Why a majority?"],
  ["- [ ] Ask *Ann*", "☐ Ask Ann"],
  ["## Mine", "Mine"],
  ["Needs $n>2f$ replicas & `ink`", "Needs n>2f replicas & ink"],
  ["Latency is $\\sum_{i=1}^t d_i$, or $2^n$ at $p_1$", "Latency is …, or … at p1"],
  ["```\ncode first\n```", "code first"],
  ["Plain words, as they are.", "Plain words, as they are."],
])("notePreview returns a plain-text preview of %j", (body, words) =>
  expect(notePreview(noteOf(body), entry)).toBe(words),
);

it.each([
  [
    "On §3, Chain Replication Protocol:\n\nReads go to the tail.",
    "read:r/3",
    "Reads go to the tail.",
    "§3, Chain Replication Protocol",
  ],
  ["On The Partial Ordering:\n\nNo clocks yet.", undefined, "No clocks yet.", "The Partial Ordering"],
  ["Why a majority?\n\nAny two overlap.", "check:1", "Any two overlap.", "Why a majority?"],
  ["Why a majority?", "check:1", "Why a majority?", ""],
])("the note %j is labelled with the reader's own first words", (body, answers, label, place) => {
  const note = { ...noteOf(body), ...(answers && { answers }) };
  expect([notePreview(note, entry), describeNoteTarget(note, entry)]).toEqual([label, place]);
});

it("a link to a shared run carries its steps, and a truncated link is dropped", async () => {
  const lab = paxos as Lab;
  const run = shortRun(anyRun(lab, scenarioOf(lab, "b3-bites"), 5, 30, { off: ["B3"], seed: 9 }));
  const href = await writeRunLink("vscode://idsrg.reading-group", run);
  const { html = "" } = await noteWithHtml(
    entry,
    noteOf(`See [this run](${href}), and not [that](${href.slice(0, -40)}).`),
  );
  const [link, ...others] = elements(readHtml(html), ({ tag }) => tag === "a");
  expect(others).toEqual([]);
  const { "data-lab": id, "data-scenario": scenario, "data-run": rest = "{}" } = link?.attributes ?? {};
  expect({ lab: id, scenario, ...(JSON.parse(rest) as object) }).toMatchObject({
    lab: "paxos",
    scenario: "b3-bites",
    off: ["B3"],
    steps: run.steps,
  });
});

it.each([
  ["# Title\n\nIn short.", "In short."],
  ["## Title\n\nIn short.", "In short."],
  ["  \n# Title\nIn short.", "In short."],
  ["C# is short.\nThen more", "C# is short."],
  ["# Only a title", "Only a title"],
  ["#tag first\nThen more", "#tag first"],
])("the summary %j is labelled %j", (body, label) =>
  expect(notePreview({ ...noteOf(body), answers: summaryStep }, entry)).toBe(label),
);

const quoting = (exact: string) => ({ session: "s2", quote: { exact, prefix: "", suffix: "", start: 0 } });
const paper = entry.session.readings[0]!;
const citation = { reading: paper.id, page: "7", quotation: "" };
const point = entry.session.points[1]!;

it.each<[string, Partial<Note>, string, string]>([
  ["a passage", { target: quoting("A decree") }, "A decree", "“A decree”"],
  ["a page", { citation }, "…", `${paper.title}, p. 7`],
  [
    "a paper's words",
    { citation: { ...citation, quotation: "A ledger" } },
    "A ledger",
    `“A ledger”, ${paper.title}, p. 7`,
  ],
  ["a reading that is gone", { citation: { ...citation, reading: "gone" } }, "…", "gone, p. 7"],
  ["a discussion point", { target: { session: "s2", point: point.id }, citation }, "…", point.text],
  ["the whole session", {}, "…", ""],
  ["the summary", { answers: summaryStep }, "…", "Summary"],
])("a note without words, on %s, is described by its place", (_, fields, label, place) => {
  const note = { ...noteOf(""), ...fields };
  expect([notePreview(note, entry), describeNoteTarget(note, entry)]).toEqual([label, place]);
});

it("a blank note is not rendered", async () => {
  expect((await noteWithHtml(entry, noteOf(" \n"))).html).toBeUndefined();
});

it("a link to a scenario carries no run of its own", async () => {
  const href = "vscode://idsrg.reading-group/run?lab=paxos&scenario=b3-bites";
  expect([...(await decodeLinkedRuns(`See ${href}`))]).toEqual([[href, { lab: "paxos", scenario: "b3-bites" }]]);
});
