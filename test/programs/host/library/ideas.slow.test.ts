// What the host tells a paper's page about ideas: the catalogue, what the user knows, and their notes on its sources.
import { expect, it, vi } from "vitest";
import { withAllSteps } from "#reading/path/outline";
import { progressChanges } from "#reading/path/progress-changes";
import { highlight, Machine, openPdf, openSession, pdfSaying } from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const own = "ideas: [{ id: seal, title: Seals, summary: The end., text: It ends a log., names: [seal] }]";
const machine = () =>
  new Machine({ "/a.pdf": pdfSaying("a"), "/b.pdf": pdfSaying("b"), "/group/sessions/ideas.yaml": own });

it("serves a group's ideas only in its folder, and remembers known ideas in every folder and paper", async () => {
  const computer = machine();
  computer.disk.guides = "all";
  const first = await openPdf(await computer.open("/group"), "/a.pdf");
  const { ideas, more, guided } = await first.call("background", {});
  expect(ideas.map(({ id }) => id)).toEqual(expect.arrayContaining(["lease", "seal"]));
  expect(more["raft"]).toMatchObject({ name: "Raft", anchor: expect.any(String) });
  expect(guided).toContainEqual(expect.objectContaining({ name: "Spanner", lab: "spanner" }));
  for (const [id, isKnown] of [
    ["lease", true],
    ["raft", true],
    ["raft", false],
  ] as const)
    await first.call("knowIdea", { id, isKnown });

  const second = await openPdf(await computer.open(), "/b.pdf");
  expect(await second.call("knownIdeas", {})).toEqual({ ids: ["lease"] });
  expect((await second.call("background", {})).ideas.map(({ id }) => id)).not.toContain("seal");
  computer.close();
});

it("finds the reader's own note on an idea's paper, and whether they have finished it", async () => {
  const computer = machine();
  const services = await computer.open();
  const paper = await openPdf(services, "/a.pdf");
  const titles = ["In Search of an Understandable Consensus Algorithm"];
  const lookUp = async () => (await paper.call("ownReading", { titles })).found;
  expect(await lookUp()).toBeUndefined();

  const entry = (await services.library.session("classics/raft"))!;
  const raft = await openSession(services, entry);
  const note = highlight("n-1", "ongaro-raft", "committed", "A majority is not enough.");
  await raft.call("changeNote", { change: { kind: "add", note }, records: [], reading: "ongaro-raft" });
  expect(await lookUp()).toMatchObject({ isRead: false, note: "A majority is not enough." });

  const before = services.paperProgress.pathIn(entry);
  await services.paperProgress.change(entry, progressChanges(before, withAllSteps(before, entry.session, true)));
  expect(await lookUp()).toMatchObject({ isRead: true });
  computer.close();
});

it("finds the reader's summary and open questions on a cited paper, in a session on two papers", async () => {
  const computer = machine();
  computer.disk.guides = "all";
  const services = await computer.open();
  const paper = await openPdf(services, "/a.pdf");
  const entries = [
    "[1] L. Lamport. Time, clocks, and the ordering of events in a distributed system. CACM, 1978.",
    "[2] J. C. Corbett et al. Spanner: Google's globally-distributed database. In OSDI, 2012.",
  ];
  const lookUp = async () => (await paper.call("citedReadings", { entries })).found;
  expect(await lookUp()).toEqual([]);

  const session = await openSession(services, (await services.library.session("summer-2021/s4"))!);
  const question = (id: string, body: string) => ({
    ...highlight(id, "corbett-spanner", id, body),
    kind: "question" as const,
  });
  for (const note of [
    question("n-1", "Does it beat CAP?\n\n> **Answer by A Model (a language model)**\n>\n> No."),
    { ...question("n-2", "Why wait?"), done: true },
    {
      ...highlight("n-3", "", "", "It **waits** out the clocks."),
      kind: "note" as const,
      citation: undefined,
      answers: "summary",
    },
  ])
    await session.call("changeNote", { change: { kind: "add", note }, records: [] });
  expect(await lookUp()).toEqual([
    { index: 1, isRead: false, summary: "It waits out the clocks.", questions: ["Does it beat CAP?"] },
  ]);
  computer.close();
});
