// The texts that the editor offers for a question may be sent to a model, so none of them is private or a note.
import { expect, it, vi } from "vitest";
import { minutesFileOf } from "#reading/publishing/audience";
import { openPdf } from "#test/support/stand-in/window";
import { boats, movedFiles, noteSaying, offer, openBoats, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const about = (word: string): string =>
  `The harbour master moors every ${word} ferry at the long quay, so that the pilots can always find the ferry again after dark.`;

const session = (fields = ""): string => `---
id: s1
number: 1
title: Boats
meeting: 2099-03-04
${fields}
readings:
  - id: boats
    role: primary
    kind: paper
    title: ${boats}
    authors: []
    remarks: remarks/boats.md
    plan: [{ read: "§1 Introduction" }]
---

## Mooring

${about("PUBLIC1")}
`;
const moved = `\n## Plans\n\n${about("SECRET1")}\n`;

const remark = (title: string, word: string, tag = ""): string =>
  `> [${title}](lab:none)\n\n> words about ${word}\n\n${about(word)}${tag}\n\n`;
const idea = (id: string, text: string): string =>
  `  - id: ${id}\n    title: Ferry ${id}\n    summary: Ferries.\n    names: [ferry]\n    text: ${text}\n`;
const remarksFile = "/club/sessions/spring/remarks/boats.md";
const ideasFile = "/club/sessions/ideas.yaml";
const remarks = `## §1 Introduction\n\n${remark("Where is a ferry moored?", "PUBLIC2")}`;
const ideas = `ideas:\n${idea("one", about("PUBLIC3"))}`;
const files = {
  ...movedFiles(session() + moved, session()),
  [`/club/sessions/spring/${minutesFileOf("1-boats.md")}`]: `## Minutes\n\n${about("SECRET2")}\n`,
  [remarksFile]: remarks,
  [ideasFile]: ideas,
};
const request = { question: "where is the ferry moored by the harbour master?", selection: "", reading: "boats" };
const markers = (result: unknown): readonly string[] =>
  [...new Set(JSON.stringify(result).match(/(?:PUBLIC|SECRET)\d/g))].toSorted();

/** Returns the markers that the reader is shown, and those that a model gets. */
async function related(texts: Readonly<Record<string, string>>) {
  const { services } = await openClub({ files: { ...files, ...texts } });
  const { call, change } = await openBoats(services);
  await change({ kind: "add", note: noteSaying(about("SECRET8")) });
  const { items, context } = await call("related", request);
  return { shown: markers(items), sent: markers(context) };
}

/** Without a remark or an idea to outrank it, a session's own prose is the closest text. */
const proseAlone = { [remarksFile]: "", [ideasFile]: "" };

it("leaves out moved text, minutes and notes, and offers a model none of the session's own prose", async () => {
  expect(await related(proseAlone)).toEqual({ shown: ["PUBLIC1"], sent: [] });
});

it.each(["#private", "<!-- Aside -->", "%% Aside %%"])(
  "leaves out all the prose of a session with %s",
  async (mark) => {
    const text = `${session()}\n${about("SECRET3")} ${mark}\n`;
    expect(await related({ ...proseAlone, [sessionFile]: text })).toEqual({ shown: [], sent: [] });
  },
);

it.each([
  ["both have no mark", {}, ["PUBLIC2", "PUBLIC3"]],
  [
    "a remark is tagged",
    { [remarksFile]: remarks + remark("Who moors a ferry?", "SECRET6", " #private") },
    ["PUBLIC3"],
  ],
  ["an idea is tagged", { [ideasFile]: ideas + idea("two", `"${about("SECRET7")} #private"`) }, ["PUBLIC2"]],
])("offers the files of remarks and ideas whole or not at all, if %s", async (_, texts, expected) => {
  const { shown, sent } = await related(texts);
  expect([shown.filter((marker) => marker.startsWith("SECRET")), sent]).toEqual([[], expected]);
});

it("forgets a text as soon as it is made private", async () => {
  const { services, disk, settle } = await openClub({ files });
  const { call } = await openBoats(services);
  await call("related", request);
  disk.put(sessionFile, session("private: true"));
  disk.put("/club/sessions/ideas.yaml", `ideas:\n${idea("one", `"${about("PUBLIC3")} #private"`)}`);
  await settle();
  expect(markers(await call("related", request))).toEqual([]);
});

it("leads to a borrowed remark on the reader's own page", async () => {
  const { services } = await openClub();
  const title = "In Search of an Understandable Consensus Algorithm";
  const { call, reading } = await openPdf(services, offer, { title, authors: ["Diego Ongaro", "John Ousterhout"] });
  const { items } = await call("related", { question: "", selection: "joint consensus", reading, section: "6" });
  const { remarks } = await call("remarks", { reading });
  const { id } = remarks.find(({ scene }) => scene.headline === items[0]?.title)!;
  expect([items[0]?.source, items[0]?.link]).toEqual(["Raft §6", { anchor: `section-step-read-${reading}-6--${id}` }]);
});
