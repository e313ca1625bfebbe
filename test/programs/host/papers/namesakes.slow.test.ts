// A short name with another paper's year is another paper, and keeps the work that was stored for it.
import { expect, it, vi } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { highlight, home } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const session = (id: string, title: string) => ({
  [`/club/sessions/spring/${id}.md`]: sessionText({
    id,
    number: id.slice(1),
    readings: `[{ id: it, role: primary, kind: paper, title: ${title} }]`,
  }),
});
const tick = (key: string) => ({ field: "done", key, value: true }) as const;

it.each([
  ["Spanner (2017)", 0],
  ["Spanner (OSDI 2012)", 1],
])("%s shows %i of the notes and ticks on Spanner", async (title, count) => {
  const { services } = await openClub({ files: { ...session("s2", "Spanner"), ...session("s3", title) } });
  const [first, second] = [
    (await services.library.session("spring/s2"))!,
    (await services.library.session("spring/s3"))!,
  ];
  const notes = new GatheredNotes(services.notes, services.library);
  await notes.change(first, { kind: "add", note: highlight("n-1", "it", "TrueTime") });
  await services.paperProgress.change(first, [tick("read:it/1")]);
  expect([(await notes.all(second)).length, services.paperProgress.pathIn(second).done.length]).toEqual([count, count]);
});

it("the progress and notes that were stored while it was taken for Spanner are still found", async () => {
  const { services, machine, disk, settle } = await openClub({ files: session("s3", "Spanner (2012)") });
  const before = (await services.library.session("spring/s3"))!;
  await new GatheredNotes(services.notes, services.library).change(before, {
    kind: "add",
    note: highlight("n-1", "it", "SQL"),
  });
  await services.paperProgress.change(before, [tick("read:it/1")]);
  await settle();
  for (const folder of [home, "/club"])
    for (const [path, text] of Object.entries(disk.textsUnder(folder)))
      disk.put(`${folder}/${path}`, text.replaceAll("Spanner (2012)", "Spanner (2017)"), "unnoticed");
  const { library, notes, paperProgress } = await machine.open("/club");
  const entry = (await library.session("spring/s3"))!;
  await paperProgress.change(entry, [tick("read:it/2")]);
  expect(paperProgress.pathIn(entry).done.toSorted()).toEqual(["read:it/1", "read:it/2"]);
  expect(await new GatheredNotes(notes, library).all(entry)).toMatchObject([{ id: "n-1" }]);
});
