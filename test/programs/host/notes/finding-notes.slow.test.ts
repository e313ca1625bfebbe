// The ways to a note that is not on screen: a draft, a tag, a link, and the file of the reader's own paper.
import { expect, it, vi } from "vitest";
import type { Draft } from "#programs/wire/drafts/draft";
import { searchNotes } from "#programs/host/commands/note-search";
import { pathAnchor } from "#reading/model/anchor";
import { libraryNotes } from "#programs/host/notes/library-notes";
import { resolvePath } from "#programs/host/notes/vault-files";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { window, world } from "#test/support/stand-in/vscode";
import { highlight, home, openPdf, pdfSaying, uriOf } from "#test/support/stand-in/window";
import { boats, noteSaying, offer, offerDetails, openBoats, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const draftSaying = (text: string): Draft => ({
  type: "note",
  key: "page 2",
  kind: "note",
  target: { session: "" },
  text,
});

it("the search lists drafts first, and leads to each", async () => {
  const { services, settle } = await openClub();
  const { entry, change } = await openBoats(services);
  await change({ kind: "add", note: noteSaying("A saved quokka") });
  const drafts = [
    [entry.uri, "boats#1", "Quokka on the paper"],
    [entry.uri, "", "Quokka on the guide"],
    ["file:///gone.md", "", "Quokka of a removed session"],
    [entry.uri, "", "Something else"],
  ] as const;
  for (const [at, [session, scope, text]] of drafts.entries())
    await services.drafts.keep(session, scope, { id: `d${at}`, at, replaces: [], draft: draftSaying(text) });
  const input = { ...window.createQuickPick(), show: () => {} };
  vi.spyOn(window, "createQuickPick").mockReturnValueOnce(input);
  const opened = [
    vi.spyOn(services.papers, "open").mockResolvedValue(),
    vi.spyOn(services.sessions, "open").mockReturnValue(),
    vi.spyOn(services.notesTree, "showDraft").mockResolvedValue(),
  ];
  searchNotes(services, "quokka");
  await vi.dynamicImportSettled();
  await settle();
  const items = input.items as unknown as readonly { label: string; open: () => unknown }[];
  expect(items.slice(0, 4).map(({ label }) => label)).toEqual([
    ...drafts.slice(0, 3).map(([, , text]) => `$(edit) ${text}`),
    "$(note) A saved quokka",
  ]);
  for (const item of items.slice(0, 3)) await item.open();
  expect(opened.map(({ mock }) => mock.calls)).toEqual([
    [[entry, "boats", { note: "page 2" }]],
    [[entry, { navigation: { method: "reveal", params: { anchor: pathAnchor("ready") } } }]],
    [["d2"]],
  ]);
  input.hide();
});

it("a tag shows its notes on every paper, and those of the tags inside it", async () => {
  const { services, screen } = await openClub();
  const { change } = await openBoats(services);
  await change({ kind: "add", note: noteSaying("#crdt/delta") });
  await change({ kind: "add", note: noteSaying("#other", "n-2") });
  const paper = await openPdf(services, offer, offerDetails);
  await paper.add(highlight("n-3", paper.reading, "salary", "#crdt"));
  await services.run("idsrg.filterNotes", { tag: "CRDT" });
  const listed = (await services.notesTree.getChildren()).flatMap((node) => (node.kind === "notes" ? node.notes : []));
  expect([listed.map(({ id }) => id).toSorted(), screen.commands.at(-1)]).toEqual([
    ["n-1", "n-3"],
    "idsrg.notes.focus",
  ]);
});

it("the export of the reader's own paper never opens its notes file, which has the private notes", async () => {
  const asked: string[] = [];
  const { services } = await openClub({
    user: ({ kind, title, choices }) =>
      kind === "pick" ? (asked.push(`${title}: ${choices.join()}`), choices[0]) : undefined,
  });
  const paper = await openPdf(services, offer, offerDetails);
  await paper.add(highlight("n-1", paper.reading, "salary"));
  const subject = { session: (await services.library.standalone())[0]!.uri };
  await services.run("idsrg.exportSession", subject);
  expect(asked).toEqual([expect.stringMatching(/^Export Notes: [^,]+$/)]);
  expect(world.opened).toEqual([]);
});

it("a link is completed to a paper, a file or a note of the reader's, leads there, and is listed there", async () => {
  const files = {
    [`${home}/Lighthouse diary.md`]: "Words",
    [`${home}/.Lighthouse draft.md`]: "Words",
    [`${home}/Lighthouse.md.txt`]: "Words",
    "/club/gull_counts.pdf": pdfSaying("Counting Gulls on the Pier"),
    "/club/notes/spring/1-boats.ada.md": "## Note ^n-ada\n\nA lighthouse of Ada's\n",
  };
  const { services, screen } = await openClub({ files });
  const session = await openBoats(services);
  const paper = await openPdf(services, offer, offerDetails);
  await paper.add(highlight("n-1", paper.reading, "salary", "A lighthouse, as in [[Boats]]"));
  const offered = async (query: string, page: Pick<typeof session, "call"> = session) =>
    (await page.call("completeLink", { query })).choices.map(({ label }) => label);
  const follow = (href: string) => session.call("followNoteLink", { href, from: "" });
  expect(await offered("lighthouse")).toEqual([offerDetails.title, "Lighthouse diary", "A lighthouse, as in Boats"]);
  expect([await offered(" "), await offered("small harbour"), await offered("small harbour", paper)]).toEqual([
    [offerDetails.title, "Raft"],
    [],
    ["Boats"],
  ]);
  expect((await session.call("aboutNotes", {})).linkedFrom).toMatchObject([{ link: `[[${offerDetails.title}]]` }]);
  expect((await paper.call("aboutNotes", {})).linkedFrom).toEqual([]);
  const reveal = vi.spyOn(services.papers, "reveal").mockResolvedValue();
  for (const name of [boats, "1-boats", "offer", "Lighthouse diary", "gull counts"]) await follow(`[[${name}]]`);
  expect(reveal.mock.calls.map(([entry]) => entry.session.title)).toEqual(["Boats", "Boats", offerDetails.title]);
  expect(screen.commands.slice(-2)).toEqual([
    expect.stringContaining("diary.md"),
    expect.stringContaining("gull_counts.pdf"),
  ]);
  await expect(follow("[[Nothing]]")).rejects.toThrow("is called “Nothing”");
  expect(await offered("gull counts")).toEqual(["Counting Gulls on the Pier"]);
});

it("the notes of a removed session are listed with its paper's PDF, or else on their own", async () => {
  const { services, disk, machine, settle } = await openClub();
  const { change } = await openBoats(services);
  await change({ kind: "add", note: noteSaying("On the session") });
  await change({ kind: "add", note: highlight("n-2", "boats", "a boat", "On the paper") });
  await settle();
  disk.remove(sessionFile);
  const later = await machine.open("/club");
  const listed = async () => {
    const { sessions, unmatched } = await libraryNotes(later.notes, later.library);
    return [sessions, unmatched].map((lists) =>
      lists.map(
        ({ entry, notes }) =>
          `${entry.session.title}: ${notes
            .map(({ body }) => body)
            .toSorted()
            .join()}`,
      ),
    );
  };
  expect(await listed()).toEqual([[], [`${boats}: On the paper,On the session`]]);
  const paper = await openPdf(later, "/club/boats.pdf", { title: boats, authors: [] });
  await paper.add(highlight("n-3", paper.reading, "an oar", "On the PDF"));
  expect(await listed()).toEqual([[`${boats}: On the PDF,On the paper,On the session`], []]);
});

it.each([
  ["Plan", "/vault/notes/spring/Plan.md"],
  ["/Plan", "/vault/Plan.md"],
  ["../Ideas.md", "/vault/notes/Ideas.md"],
  ["./Ideas", undefined],
  ["Ideas", "/vault/notes/Ideas.md"],
  ["deep/café", "/vault/far/deep/Cafe\u0301.md"],
  ["/deep/café", undefined],
  ["afé", undefined],
  ["far", undefined],
])("the path %s in a note leads to %s", async (path, expected) => {
  world.disk = new MemoryDisk();
  const files = [".obsidian/app.json", "Plan.md", "notes/Ideas.md", "notes/spring/Plan.md", "far/deep/Cafe\u0301.md"];
  for (const file of files) world.disk.put(`/vault/${file}`, "Words");
  expect((await resolvePath(path, uriOf("/vault/notes/spring/1.md"), uriOf("/vault/notes")))?.path).toBe(expected);
});

it("completion offers six links at most, looks up no more notes than that, and copes without readings", async () => {
  const notes = Array.from({ length: 9 }, (_, at) => `## Note ^n-${at}\n\nQuokka ${at}\n`).join("\n");
  const { services } = await openClub({
    files: {
      [`${home}/spring (club)/1-boats.md`]: notes,
      "/club/sessions/spring/2-picnic.md": "---\nid: s2\nnumber: 2\ntitle: Quokka picnic\n---\n",
    },
  });
  const { call } = await openBoats(services);
  const locate = vi.spyOn(services.notes.index, "locate");
  const { choices } = await call("completeLink", { query: "quokka" });
  expect(choices.map(({ detail }) => detail)).toEqual(["", ...Array.from({ length: 5 }, () => "Note on Boats")]);
  expect(locate).toHaveBeenCalledTimes(6);
});
