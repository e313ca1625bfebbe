// A PDF outside any session: its generated session, its index entry, and how a shipped paper is recognised.
import { describe, expect, it } from "vitest";
import { builtInLabs, knownLabs } from "#programs/host/library/simulations/known-labs";
import { describePaper, findShippedPaper } from "#programs/host/library/papers/mentions";
import { allSessions } from "#programs/host/library/catalogue";
import { addNote, editNote, readNotes } from "#reading/notes/notes";
import { paperDetailsIn, parsePapers } from "#reading/notes/paper-index";
import { draftSessionSource, uniquePaperId, undatedSession } from "#reading/papers/identity/paper-session";
import { guessNote } from "#reading/papers/identity/resolve-paper";
import { formatBibtex, shortAuthors } from "#reading/model/citation";
import { parseSession } from "#reading/session/parse-session";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const catalogue = shippedCatalogue();

const sessionOf = (title: string) =>
  parseSession(
    draftSessionSource({ id: "p", reading: "p", number: 1, title, authors: ["A: B"], labs: [] }),
    "p.md",
    knownLabs,
  );

describe("a generated session", () => {
  it("is valid whatever the title contains", () => {
    const title = 'On "quotes": # and \\ and\n---\nlabs: [x]';
    const { session, problems } = sessionOf(title);
    expect(problems).toEqual([]);
    expect(session.readings).toMatchObject([{ title, authors: ["A: B"] }]);
    expect(session.labs).toEqual([]);
  });

  it("starts from the abstract and the reader's words, which stay text", () => {
    const text = {
      abstract: "We keep\na lamp lit.",
      summary: ["## It works"],
      questions: ["Is this fair?\n:::\n```lab", "::: Why?"],
    };
    const source = draftSessionSource({ id: "p", reading: "p", number: 1, title: "T", labs: [] }, text);
    const { session, problems } = parseSession(source, "1-p.md", knownLabs);
    expect(problems).toEqual([]);
    expect(session.body).toContain("> We keep a lamp lit.");
    expect(session.sections.map(({ title }) => title)).toEqual(["Abstract", "What the paper says", "Discussion"]);
    expect(session.points).toHaveLength(2);
  });

  it.each([
    ["Café (final) v2", "cafe-final-v2"],
    ["2104.01234", "paper-2104-01234"],
    ["论文", "paper"],
    ["CON", "paper-con"],
    ["raft", "raft-2"],
  ])("gives the file %s the id %s", (name, id) => expect(uniquePaperId(name, new Set(["raft"]))).toBe(id));

  it("is not made for an index entry whose id is a path", () => {
    const index = parsePapers(JSON.stringify({ version: 1, details: { "../x": { title: "A" }, b: { title: "B" } } }));
    expect([...paperDetailsIn(index ?? expect.fail()).keys()]).toEqual(["b"]);
  });
});

it("keeps a standalone paper's link only if it is a web address", () => {
  const linkOf = (link: string) => undatedSession("p", 1, { title: "Lamps", link }).readings[0]?.link;
  expect(["https://papers.example/1", "command:x"].map(linkOf)).toEqual(["https://papers.example/1", undefined]);
});

it("marks guessed details wherever they are copied", () => {
  const details = { title: "Lamps", year: 2003, venue: "SOSP 2003" };
  const copied = (note: string | undefined): readonly string[] => {
    const session = undatedSession("p", 1, { ...details, note });
    const [entry = expect.fail()] = allSessions(catalogue);
    const [reading = expect.fail()] = session.readings;
    return [formatBibtex(reading), describePaper({ ...entry, origin: "pdf" }, reading, catalogue, []).citation];
  };
  for (const text of copied(guessNote)) expect(text).toMatch(/SOSP 2003[^]*guessed/);
  for (const text of copied(undefined)) expect(text).not.toContain("guessed");
});

it("shows an area's picture in the notes file, and reads it back", () => {
  const { session } = sessionOf("Lamps");
  const area = { left: 1, bottom: 2, right: 3, top: 4 };
  const citation = { reading: "p", page: "3", quotation: "", area, picture: "../pictures/n-1.png" };
  const note = {
    id: "n-1",
    kind: "note",
    done: false,
    target: { session: "" },
    citation,
    body: "Why?",
    at: "",
  } as const;
  const result = addNote({ markdown: "", anchors: "" }, session, note);
  const texts = "texts" in result ? result.texts : expect.fail();
  expect(texts.markdown).toContain("> ![Area on p. 3](../pictures/n-1.png)");
  expect(readNotes(texts.markdown, texts.anchors, session).notes).toMatchObject([{ citation, body: "Why?" }]);
});

describe("findShippedPaper", () => {
  it("recognises every main reading that ships by its title", () => {
    for (const { session } of allSessions(catalogue))
      for (const { title } of session.readings.filter(({ role }) => role !== "related"))
        expect(findShippedPaper({ title: title.toUpperCase() }, catalogue, builtInLabs)?.reading.title).toBe(title);
  });

  it.each(["Practical Byzantine Fault Tolerance and Proactive Recovery", "DynamoDB", "(1)"])(
    "does not match %s",
    (title) => {
      expect(findShippedPaper({ title }, catalogue, builtInLabs)).toBeUndefined();
    },
  );

  it("gives a standalone copy the shipped guide and its simulated figures", () => {
    const { session } = sessionOf("In Search of an Understandable Consensus Algorithm");
    const entry = { ...(allSessions(catalogue)[0] ?? expect.fail()), origin: "pdf" as const, folder: "pdfs", session };
    const { guide, mentions } = describePaper(entry, session.readings[0] ?? expect.fail(), catalogue, builtInLabs);
    expect(guide).toMatchObject({ session: expect.stringMatching(/raft\.md$/), lab: "raft" });
    expect(mentions.find(({ place }) => place === "Figure 8")?.leadsTo).toEqual({
      kind: "lab",
      target: { lab: "raft", scenario: "figure-8" },
    });
  });
});

it("a note keeps its area through saving and editing", () => {
  const { session } = sessionOf("A paper");
  const citation = { reading: "p", page: "3", quotation: "", area: { left: 1, bottom: 2, right: 30, top: 40 } };
  const note = {
    id: "n-1",
    kind: "note",
    done: false,
    target: { session: "p" },
    citation,
    body: "Why?",
    at: "",
  } as const;
  const added = addNote({ markdown: "", anchors: "" }, session, note);
  const edited = added.kind === "changed" && editNote(added.texts, session, { id: "n-1", at: "", body: "Because." });
  expect(edited).toMatchObject({ note: { citation, body: "Because." } });
});

it("shortens a list of authors that already ends with “et al.”", () => {
  expect(shortAuthors(["Bender", "et al."])).toBe("Bender et al.");
});
