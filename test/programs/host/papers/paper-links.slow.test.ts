// Links to PDFs mend themselves, and importing or indexing papers survives interruptions.
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { fake } from "#test/support/stand-in/fake";
import { CancellationTokenSource, workspace, world } from "#test/support/stand-in/vscode";
import { highlight, home, openPdf, pdfSaying, storage, uriOf } from "#test/support/stand-in/window";
import { offer, offerDetails, openBoats, openClub } from "../fixtures/club";
import type { User } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(async () => {
  await import("#programs/host/commands/authoring/authoring");
  await import("#reading/finding");
});

const zotero = "/reader/Zotero/storage";
const tides = `${zotero}/AAAA1111/Tides.pdf`;
const ferries = `${zotero}/BBBB2222/Night Ferries.pdf`;
const bib = (first: string, second: string): string =>
  `@misc{a, title = {Tides}, file = {${first}}}\n@misc{b, title = {Night Ferries}, file = {${second}}}`;
const library = {
  [tides]: pdfSaying("Tides"),
  [ferries]: pdfSaying("Night Ferries"),
  "/reader/a.bib": bib(tides, ferries),
};
const goOn: User = ({ choices }) => choices[0];

async function open(files: Readonly<Record<string, string>> = library, user = goOn) {
  const club = await openClub({ files, user });
  const { disk, machine } = club;
  return {
    ...club,
    importFrom: async (path: string): Promise<string | undefined> => {
      await club.services.run("idsrg.importPapers", uriOf(path));
      return world.messages.at(-1);
    },
    move: (from: string, to: string) => disk.rename(uriOf(from), uriOf(to)),
    pdfReads: () => disk.requests.splice(0).filter((request) => /^readFile .*\.pdf$/.test(request)).length,
    reinstall: async (): Promise<Services> => {
      await club.settle();
      for (const path of disk.paths.filter((each) => each.startsWith(storage))) disk.remove(path);
      return machine.open("/club");
    },
  };
}

/** Lists the files of My papers, without looking for any that have moved. */
const linked = async ({ library: all, paperFiles }: Services): Promise<string[]> =>
  (await paperFiles.all(await all.standalone())).map(({ file }) => file.path).toSorted();

async function found({ library: all, paperFiles }: Services, title: string): Promise<string | undefined> {
  const entry = (await all.standalone()).find(({ session }) => session.title === title)!;
  return (await paperFiles.find(entry, entry.session.id))?.path;
}

describe("a link", () => {
  it("outlasts a reinstall, and follows the personal folder to another home directory", async () => {
    const { importFrom, reinstall, move, services, disk } = await open();
    await importFrom("/reader/a.bib");
    const page = await openPdf(services, offer, offerDetails);
    await page.add(highlight("n-1", page.reading, "salary"));
    await services.paperFiles.attach((await openBoats(services)).entry, "boats", uriOf(tides));
    const later = await reinstall();
    expect(await linked(later)).toEqual([offer, tides, ferries]);
    expect((await later.paperFiles.find((await openBoats(later)).entry, "boats"))?.path).toBe(tides);
    expect(JSON.stringify(disk.textsUnder("/club"))).not.toContain("Zotero");
    vi.stubEnv("HOME", "/laptop").stubEnv("USERPROFILE", "/laptop");
    await move(offer, "/laptop/Downloads/offer.pdf");
    expect(await linked(await reinstall())).toEqual(["/laptop/Downloads/offer.pdf"]);
  });

  it("from an earlier release joins the personal folder when its paper is opened", async () => {
    const { services, disk, machine, reinstall, settle } = await open();
    const page = await openPdf(services, offer, offerDetails);
    await page.add(highlight("n-1", page.reading, "salary"));
    await settle();
    const index = JSON.parse(disk.textsUnder(home)["pdfs/papers.json"]!) as object;
    disk.put(`${home}/pdfs/papers.json`, JSON.stringify({ ...index, papers: {} }));
    await openPdf(await machine.open("/club"), offer, offerDetails);
    expect(await linked(await reinstall())).toEqual([offer]);
  });

  it("follows a file that Zotero has renamed, but does not guess between two", async () => {
    const { importFrom, move, services, disk } = await open();
    await importFrom("/reader/a.bib");
    for (const file of [tides, ferries]) await move(file, file.replace(".pdf", " 2020.pdf"));
    disk.put(`${zotero}/BBBB2222/Slides.pdf`, pdfSaying("Slides"));
    expect([await found(services, "Tides"), await found(services, "Night Ferries")]).toEqual([
      `${zotero}/AAAA1111/Tides 2020.pdf`,
      ferries,
    ]);
  });

  it("follows any renamed file by its content, once the paper has been opened", async () => {
    const files = { "/reader/p/a.pdf": pdfSaying("Tides"), "/reader/a.bib": bib("p/a.pdf", "") };
    const { importFrom, move, services, disk, reinstall } = await open(files);
    await importFrom("/reader/a.bib");
    await openPdf(services, "/reader/p/a.pdf", { title: "Tides", authors: [] });
    await move("/reader/p/a.pdf", "/reader/p/c.pdf");
    disk.put("/reader/p/b.pdf", pdfSaying("Sides"));
    expect(await found(await reinstall(), "Tides")).toBe("/reader/p/c.pdf");
  });

  it.each(["/reader/b.bib", "/drive/storage"])(
    "is mended by importing %s after the library has moved",
    async (source) => {
      const moved = [tides, ferries].map((path) => path.replace(zotero, "/drive/storage"));
      const { importFrom, move, services } = await open({ ...library, "/reader/b.bib": bib(moved[0]!, moved[1]!) });
      await importFrom("/reader/a.bib");
      for (const [at, path] of [tides, ferries].entries()) await move(path, moved[at]!);
      expect(await importFrom(source)).toBe("Added 0 papers to My papers. Already listed: 2. Linked again: 2 PDFs.");
      expect(await linked(services)).toEqual(moved);
    },
  );
});

describe("an import", () => {
  it("of an export reads no PDF, and that of a folder reads a new one only for its title and its text", async () => {
    const { importFrom, pdfReads } = await open({ ...library, "/reader/more/c.pdf": pdfSaying("Lamps at Sea") });
    const reads = [];
    for (const source of ["/reader/a.bib", "/reader/a.bib", zotero, "/reader/more", "/reader/more"]) {
      await importFrom(source);
      reads.push(pdfReads());
    }
    expect(reads).toEqual([0, 0, 0, 2, 0]);
  });

  it("lists two copies of one file once", async () => {
    const { importFrom } = await open({ ...library, [ferries]: pdfSaying("Tides") });
    expect(await importFrom("/reader/a.bib")).toBe("Added 1 paper to My papers.");
  });

  it("finds a file whose name lost its braces, or has unusual spaces", async () => {
    const braces = `${zotero}/AAAA1111/{NSDI} Tides.pdf`;
    const spaces = "/reader/p/Night  Ferries\u00A0II.pdf";
    const csv = `"Item Type","Publication Year","Title","File Attachments"\n"book","2020","Night  Ferries","${spaces}"`;
    const files = { [braces]: pdfSaying("a"), [spaces]: pdfSaying("bb"), "/reader/a.csv": csv };
    const { importFrom, services } = await open({
      ...files,
      "/reader/a.bib": `@misc{a, title={Tides}, file={${tides}}}`,
    });
    for (const source of ["/reader/a.bib", "/reader/a.csv"]) await importFrom(source);
    expect([await found(services, "Tides"), await found(services, "Night Ferries")]).toEqual([braces, spaces]);
  });

  it("says where it looked if it finds no PDF at all", async () => {
    const { importFrom } = await open({ "/reader/a.bib": bib("../gone/a.pdf", "gone/b.pdf") });
    expect(await importFrom("/reader/a.bib")).toContain("expected at /gone/a.pdf");
  });

  it("goes on while its tab is hidden", async () => {
    const { importFrom, screen } = await open();
    screen.beforePdf = (tab) => tab.hide();
    expect(await importFrom(zotero)).toBe("Added 2 papers to My papers.");
  });

  it.each([
    [true, [tides]],
    [false, []],
  ])("that is stopped offers the papers read so far, which the user takes: %s", async (takes, expected) => {
    const { importFrom, screen, services } = await open(library, ({ kind, choices }) =>
      kind !== "dialog" || takes ? choices[0] : undefined,
    );
    let count = 0;
    screen.beforePdf = (tab) => void (++count === 2 && tab.dispose());
    await importFrom(zotero);
    expect(world.messages[0]).toBe("The import stopped after 1 of 2 PDFs. Add those?");
    expect([await linked(services), world.messages.join().includes("damaged"), screen.errors]).toEqual([
      expected,
      false,
      [],
    ]);
  });
});

describe("the search index", () => {
  const { token } = new CancellationTokenSource();
  const extract = async () => ({ pages: [] });

  it("waits for a PDF that could not be read, but not for one without text", async () => {
    const { importFrom, disk, services, machine } = await open();
    await importFrom("/reader/a.bib");
    disk.beforeRequest = (request) => {
      if (request === `readFile ${tides}`) throw new Error("The cloud drive is offline.");
    };
    await services.paperTexts.extractMissing(extract);
    disk.beforeRequest = () => {};
    expect(await (await machine.open("/club")).paperTexts.load(fake(token))).toBe(1);
    await services.paperTexts.extractMissing(extract);
    expect(await (await machine.open("/club")).paperTexts.load(fake(token))).toBe(0);
  });

  it("reads again a PDF that an earlier release recorded as empty", async () => {
    const { disk, services, machine } = await open({});
    await services.paperTexts.extractMissing(extract);
    for (const [name, text] of Object.entries(disk.textsUnder(`${storage}/paper-texts`)))
      disk.put(`${storage}/paper-texts/${name}`, text.replace('"wasRead":true,', ""));
    expect(await (await machine.open("/club")).paperTexts.load(fake(token))).toBe(1);
  });
});

describe("the personal folder", () => {
  it.each([
    ["/reader/Documents", {}, "/reader/Documents/IDSRG Notes"],
    ["/reader", { "/reader/pdfs/tax.pdf": "", "/reader/Photos (old)/a.md": "" }, "/reader/IDSRG Notes"],
    ["/drive/IDSRG Notes", {}, "/drive/IDSRG Notes"],
    ["/drive/n", { "/drive/n/pdfs/papers.json": "" }, "/drive/n"],
    ["/drive/n", { "/drive/n/spring (club)/1.anchors.json": "" }, "/drive/n"],
  ])("is chosen in %s, which has %j", async (chosen, files, expected) => {
    const { services, machine } = await open(files, ({ kind, choices }) => (kind === "open" ? chosen : choices.at(-1)));
    await services.run("idsrg.chooseNotesLocation", undefined);
    expect(machine.settings["idsrg.notes.home"]).toBe(expected);
  });

  it("is never watched recursively, since it may be a home directory", async () => {
    const watch = vi.spyOn(workspace, "createFileSystemWatcher");
    onTestFinished(() => watch.mockRestore());
    const { services, disk, settle } = await openClub({ settings: { "idsrg.notes.home": "/reader" } });
    const { entry } = await openBoats(services);
    disk.put("/reader/spring (club)/1-boats.md", "## Note ^n-a\n\nFrom my laptop\n");
    await settle();
    expect(await services.notes.index.notesOf(entry)).toHaveLength(1);
    const recursive = watch.mock.calls.filter(([{ pattern }]) => pattern.includes("**"));
    expect(new Set(recursive.map(([{ base }]) => base.path))).toEqual(new Set(["/club"]));
  });
});
