// The same PDF shows the same notes and progress, whatever its reading is called.
import { expect, it, vi } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { libraryNotes } from "#programs/host/notes/library-notes";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { highlight, home, openPdf, pdfSaying } from "#test/support/stand-in/window";
import { boats, noteSaying, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const informal = "title: That one from ATC";
const secondFile = "/club/sessions/spring/2-more.md";
const week = (number: number, fields: string, file = "boats.pdf"): string =>
  `---\nid: s${number}\nnumber: ${number}\ntitle: Week\nmeeting: 2099-03-04\nreadings: [{ id: r${number}, role: primary, kind: paper, authors: [], file: ../../${file}, ${fields} }]\n---\n`;
const everything = ["Summary", "Mark", "tick 2"];

/** Writes a summary and a note, and ticks a section, in the first week. */
async function start(fields = informal, file?: string) {
  const club = await openClub({
    files: { [sessionFile]: week(1, fields, file), "/club/other.pdf": pdfSaying("other") },
  });
  let { services } = club;
  const entryOf = async (id: string) => {
    await club.settle();
    return (await services.library.session(id))!;
  };
  const gathered = () => new GatheredNotes(services.notes, services.library);
  const tick = async (id: string, section: number, value: true | undefined) => {
    const entry = await entryOf(id);
    await services.paperProgress.change(entry, [
      { field: "done", key: `read:${entry.session.paper}/${section}`, value },
    ]);
    await club.settle();
  };
  const mark = highlight("n-1", "r1", "the tide", "Mark");
  const version = fingerprintOfBytes(new TextEncoder().encode(pdfSaying(boats)));
  for (const note of [
    { ...mark, citation: { ...mark.citation!, version } },
    { ...noteSaying("Summary", "n-2"), answers: "summary" },
  ])
    await gathered().change(await entryOf("s1"), { kind: "add", note });
  await tick("s1", 2, true);
  return {
    ...club,
    tick,
    reopen: async () => {
      services = await club.machine.open("/club");
      await club.settle();
    },
    work: async (id: string) => {
      const entry = await entryOf(id);
      const { paper } = entry.session;
      const notes = (await gathered().all(entry)).filter(({ citation }) => (citation?.reading ?? paper) === paper);
      const ticks = services.paperProgress.pathIn(entry).done.map((step) => step.replace(`read:${paper}/`, "tick "));
      return [...notes.map(({ body }) => body), ...ticks.toSorted()];
    },
  };
}

it("keeps the work when the title is corrected, and a removed tick stays removed", async () => {
  const { disk, work, tick, reopen } = await start();
  disk.put(sessionFile, week(1, `title: ${boats}`));
  expect(await work("s1")).toEqual(everything);
  await tick("s1", 3, true);
  await tick("s1", 2, undefined);
  await reopen();
  expect(await work("s1")).toEqual(["Summary", "Mark", "tick 3"]);
});

it("shows the work of a deleted session in the PDF's own tab, and under My papers", async () => {
  const { disk, work, services, settle } = await start();
  disk.remove(sessionFile);
  await settle();
  await openPdf(services, "/club/boats.pdf", { title: boats, authors: ["Ann Author"] });
  expect(await work("boats")).toEqual(everything);
  await services.notes.prepare((await services.library.session("boats"))!);
  expect(await libraryNotes(services.notes, services.library)).toMatchObject({
    unmatched: [],
    sessions: [{ notes: { length: 2 } }],
  });
});

it("finds work that was stored without its PDF's fingerprint", async () => {
  const { disk, work, reopen, machine } = await start();
  machine.close();
  for (const [name, text] of Object.entries(disk.textsUnder(home)))
    if (name.endsWith(".json"))
      disk.put(
        `${home}/${name}`,
        JSON.stringify(JSON.parse(text), (key, value) =>
          /^(?:fingerprint|alias |idsrg\.pdf )/.test(key) ? undefined : value,
        ),
      );
  await reopen();
  disk.remove(sessionFile);
  disk.put(secondFile, week(2, `title: ${boats}`));
  expect(await work("s2")).toEqual(everything);
});

it.each([
  ["title: Chapter 1", "title: Chapter 2", []],
  ["title: Chapter 1", "title: 'The Harbour Book, ch. 1: Tides'", everything],
  ["title: Replication", "title: Partitioning", ["Mark"]],
  ["title: Harbours Part One", "title: Harbours Part Two", []],
  ["title: Tides, pages: 1-20", "title: Oars, pages: 21-40", []],
  ["title: Harbours (Part I)", "title: Harbours (Part II)", []],
  ["title: The Google File System", "title: The Part-Time Parliament", []],
  [informal, "title: Oars, sameAs: none", []],
])("after “%s”, “%s” of the same PDF shows %j", async (first, second, expected) => {
  const { disk, work } = await start(first);
  disk.put(secondFile, week(2, second));
  expect(await work("s2")).toEqual(expected);
});

it("parts two papers again once a wrong PDF is replaced", async () => {
  const { disk, work, tick } = await start();
  disk.put("/club/wrong.pdf", pdfSaying(boats));
  disk.put(secondFile, week(2, "title: Rowing Against the Tide", "wrong.pdf"));
  await tick("s2", 5, true);
  expect(await work("s1")).toEqual([...everything, "tick 5"]);
  disk.put(secondFile, week(2, "title: Rowing Against the Tide", "other.pdf"));
  expect(await work("s2")).toEqual(["tick 5"]);
  await tick("s2", 6, true);
  expect(await work("s1")).toEqual(everything);
});

it("keeps the progress on a short title without a PDF when its session is renamed", async () => {
  const { disk, work } = await start("title: Oars", "absent.pdf");
  disk.remove(sessionFile);
  disk.put("/club/sessions/spring/3-oars.md", week(1, "title: Oars", "absent.pdf"));
  expect(await work("s1")).toEqual(everything);
});

it("keeps the progress without a PDF when the title changes and the link does not", async () => {
  const link = "link: 'https://papers.example/boats'";
  const { disk, work } = await start(`${informal}, ${link}`, "absent.pdf");
  disk.put(sessionFile, week(1, `title: ${boats}, ${link}`, "absent.pdf"));
  expect(await work("s1")).toEqual(everything);
});

it("reads no PDF whose size shows that it is another", async () => {
  const { disk, work } = await start();
  disk.put(secondFile, week(2, "title: Oars", "other.pdf"));
  await work("s2");
  expect(disk.requests).not.toContain("readFile /club/other.pdf");
});
