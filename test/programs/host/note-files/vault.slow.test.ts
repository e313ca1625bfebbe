// Notes files that are renamed, moved, copied and deleted in a vault, and whose properties its editor rewrites.
import { posix } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { parse as parseYaml, stringify } from "yaml";
import type { Services } from "#programs/host/commands/services";
import { paperFileStem } from "#programs/host/library/notes-path";
import { recentPapers, tagsOfPaper } from "#programs/host/notes/recent-papers";
import { versionUri } from "#programs/host/notes/versions/version-file-system";
import { isPrivateNote } from "#reading/publishing/privacy";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import {
  highlight,
  home,
  Machine,
  openPdf,
  openSession,
  pause,
  pdfSaying,
  storage,
  uriOf,
  sharingAs,
} from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const tides = { title: "Tides: A Ledger for Harbours", authors: ["A. Keeper"] };
const file = `${home}/pdfs/Tides.md`;
const anchors = `${home}/pdfs/Tides.anchors.json`;
const around = { prefix: "when ", suffix: " again", start: 40 };
const mark = (id: string, body: string) => ({
  ...highlight(id, "tides", "", body),
  citation: { reading: "tides", page: "1", quotation: "the tide turns", around },
});

/** Opens a paper that has one highlight. */
async function start(files: Record<string, string> = {}, folder?: string) {
  const machine = new Machine({ "/in/tides.pdf": pdfSaying("1"), ...files });
  const { disk } = machine;
  disk.guides = "none";
  let services = await machine.open(folder);
  let page = await openPdf(services, "/in/tides.pdf", tides);
  await page.add(mark("n-aaaaaaaaa1", "First"));
  const read = (path = file): string => disk.textsUnder("")[path.slice(1)] ?? "";
  const notes = async () => {
    await pause(1000);
    const { notes: shown } = await page.call("ready", {});
    await pause(5000);
    return shown;
  };
  return {
    disk,
    read,
    notes,
    services: () => services,
    page: () => page,
    add: (id: string, body: string) => page.add(mark(id, body)),
    /** The text of each note that has its mark. */
    marked: async () => (await notes()).filter(({ citation }) => citation?.around).map(({ body }) => body),
    markdownFiles: () => Object.keys(disk.textsUnder(home)).filter((path) => /^[^.].*\.md$/.test(path)),
    move: (from: string, to: string): void => {
      disk.put(to, read(from), "unnoticed");
      disk.remove(from);
    },
    reopen: async (): Promise<void> => {
      services = await machine.open(folder);
      page = await openPdf(services, "/in/tides.pdf", tides);
    },
    /** Makes the files look like an earlier release's. */
    forgetIds: (): void => {
      disk.put(file, read().replace(/^idsrg.*\n/m, ""));
      disk.put(anchors, read(anchors).replace(/^ {2}"id".*\n/m, ""));
    },
  };
}

describe("a notes file", () => {
  it.each([
    ["renamed", "pdfs/Keeper 2027 - Tides.md", false, false],
    ["moved deep into the vault", "a/b/c/d/e/Tides.md", false, false],
    ["moved with its anchors", "Literature/Tides.md", true, false],
    ["renamed before it had an id", "Literature/Keeper.md", false, true],
    ["moved with its anchors before it had an id", "Literature/Tides.md", true, true],
  ])("is found and extended when %s", async (_, path, withAnchors, isReleased) => {
    const vault = await start();
    if (isReleased) vault.forgetIds();
    if (withAnchors) vault.move(anchors, `${home}/${path.replace(".md", ".anchors.json")}`);
    vault.move(file, `${home}/${path}`);
    expect(await vault.marked()).toEqual(["First"]);
    await vault.reopen();
    await vault.add("n-aaaaaaaaa2", "Second #private");
    expect([await vault.marked(), vault.markdownFiles(), world.messages]).toEqual([
      ["First", "Second #private"],
      [path],
      [],
    ]);
    expect(vault.read(`${home}/${path}`)).toContain('idsrg: "pdfs/tides"');
    expect((await vault.notes()).filter(({ isExposed }) => isExposed)).toEqual([]);
  });

  it("is found when its notes are pasted, without its properties, into a file beside it", async () => {
    const other = `${home}/pdfs/Harbours.md`;
    const vault = await start({ [other]: "# Harbours\n" });
    const pasted = vault.read().replace(/^---\n[^]*?\n---\n/, "");
    vault.disk.remove(file);
    expect(await vault.marked()).toEqual([]);
    vault.disk.put(other, vault.read(other) + pasted);
    expect(await vault.marked()).toEqual(["First"]);
  });

  it("is found before a save if no watcher has reported its move", async () => {
    const { disk, move, add, marked, markdownFiles } = await start();
    const fire = vi.spyOn(disk.changed, "fire").mockReturnValue();
    move(file, `${home}/Tides.md`);
    fire.mockRestore();
    await add("n-aaaaaaaaa2", "Second");
    expect([await marked(), markdownFiles()]).toEqual([["First", "Second"], ["Tides.md"]]);
  });

  it("is not called a copy of itself if a watcher reports only its new name", async () => {
    const { disk, read, marked } = await start();
    const text = read();
    const fire = vi.spyOn(disk.changed, "fire").mockReturnValue();
    disk.remove(file);
    fire.mockRestore();
    disk.put(`${home}/pdfs/Keeper.md`, text.replace("First", "Edited"));
    await marked();
    expect([await marked(), world.messages]).toEqual([["Edited"], []]);
  });

  it.each(["Tides.anchors.json", "Tides.md"])(
    "is followed if it is renamed while %s is being written",
    async (name) => {
      const { disk, move, add, marked, markdownFiles } = await start();
      disk.beforeRequest = (request) => {
        if (!request.startsWith("write ") || !request.includes(`/.${name}.`)) return;
        disk.beforeRequest = () => {};
        move(file, `${home}/pdfs/Keeper.md`);
      };
      await add("n-aaaaaaaaa2", "Second");
      expect([await marked(), markdownFiles(), world.messages]).toEqual([["First", "Second"], ["pdfs/Keeper.md"], []]);
    },
  );

  it("keeps its earlier versions when it is renamed, and gets them back under its new name", async () => {
    const { move, add, marked, services, markdownFiles } = await start();
    move(file, `${home}/Keeper.md`);
    await marked();
    await add("n-aaaaaaaaa2", "Second");
    await marked();
    const { versions, run } = services();
    const folder = versions.folderOf(uriOf(file));
    const history = await versions.list(folder);
    const texts = await Promise.all(history.map((version) => versions.read(folder, version)));
    expect(texts.at(-1)).toContain("Second");
    await run("idsrg.bringBackVersion", versionUri(versions, folder, history[texts.findIndex(Boolean)]!));
    expect([await marked(), markdownFiles()]).toEqual([["First"], ["Keeper.md"]]);
  });

  it.each([
    ["renamed", 2],
    ["deleted", 3],
  ])("offers only the earlier versions that hold notes after it is %s", async (fate, count) => {
    const { disk, move, add, marked, services } = await start();
    await add("n-aaaaaaaaa2", "Second");
    if (fate === "renamed") move(file, `${home}/Keeper.md`);
    else disk.remove(file);
    await marked();
    let offered: readonly string[] = [];
    world.answer = (labels) => (offered = labels).find((label) => label.includes("Tides"));
    await services().run("idsrg.compareVersions", undefined);
    expect(offered).toHaveLength(count);
  });

  it("keeps its pictures in the notes folder, wherever it is", async () => {
    const { disk, move, page, notes } = await start();
    move(file, `${home}/Tides.md`);
    await notes();
    const saved = await page().call("savePicture", { reading: "tides", id: "n-area", bytes: new Uint8Array(1) });
    expect([saved.path, disk.paths.includes(`${home}/pictures/n-area.png`)]).toEqual(["pictures/n-area.png", true]);
  });

  it("does not take the name of the reader's own file, or keep versions of that", async () => {
    const { disk, markdownFiles, notes } = await start({ [`${home}/pdfs/TIDES.md`]: "Mine" });
    disk.put(`${home}/pdfs/TIDES.md`, "Mine, still");
    await notes();
    disk.put(`${home}/pdfs/TIDES.md`, "Mine, again");
    await notes();
    expect(markdownFiles()).toEqual(["pdfs/TIDES.md", "pdfs/Tides 2.md"]);
    expect(JSON.stringify(disk.textsUnder(storage))).not.toContain("Mine");
  });

  it.each([
    [{ title: "Tides", citekey: "tidesKey19" }, "tidesKey19"],
    [{ title: "I/O at 2.5 [GB]?: A Survey" }, "I O at 2 5 GB"],
    [{ title: "Lamps and tides ".repeat(5) }, `${"Lamps and tides ".repeat(3)}Lamps and`],
    [{ title: "Con" }, ""],
  ])("on %j is named %j", (paper, stem) => expect(paperFileStem(paper)).toBe(stem));

  it("in a group's repository within the vault is never taken for a personal one", async () => {
    const shared = `${home}/club/notes/classics/Raft.md`;
    const machine = new Machine({
      [`${home}/club/sessions/spring/9-test.md`]: sessionText(),
      [shared]: "---\nidsrg: classics/raft\n---\n\n**Note** ^n-1\n\nShared\n",
    });
    const services = await machine.open(`${home}/club`);
    const { call } = await openSession(services, (await services.library.session("classics/raft"))!);
    const change = { kind: "edit", id: "n-1", fields: { body: "Frank #private" } } as const;
    await call("changeNote", { change, records: [] });
    const holders = Object.entries(machine.disk.textsUnder(home)).filter(([, text]) => text.includes("Frank"));
    expect(holders.map(([path]) => path)).toEqual(["classics/1-raft.md"]);
  });
});

it("undoing a deletion gives the file back byte for byte, with the reader's markup", async () => {
  const { disk, read, notes, page, marked } = await start();
  const edited = read()
    .replace("> the tide turns", "> the ==tide== turns")
    .replace(
      /\*\*Highlight[^]*First\n/,
      (note) => `> [!tip] Key\n${note.replaceAll(/^(?=[^])/gm, "> ")}\n---\n\nMine.\n`,
    );
  disk.put(file, edited);
  const note = (await notes()).find(({ citation }) => citation)!;
  await page().call("changeNote", { change: { kind: "delete", id: note.id }, records: [] });
  expect(read()).not.toContain("First");
  await page().add(note);
  expect([read(), await marked()]).toEqual([edited, ["First"]]);
});

it("a note that a conflict copy brings without its anchor keeps its link, and block tags stay a block", async () => {
  const { disk, read, notes } = await start();
  const tagged = (tags: string): string => read().replace("idsrg:", `tags:\n${tags}idsrg:`);
  const note = /\*\*Highlight[^]*/.exec(read())![0].replaceAll("aaaaaaaaa1", "laptop2345");
  world.answer = choosing(["Merge"]);
  disk.put(`${home}/pdfs/Tides (conflicted copy 2027-01-05).md`, `${tagged("  - b\n")}\n${note}`);
  disk.put(file, tagged("  - a\n"));
  await notes();
  expect(read()).toContain(note);
  expect(read()).toContain("tags:\n  - a\n  - b\n");
});

describe("a missing file", () => {
  const message =
    "The file with your 1 note on “Tides: A Ledger for Harbours” is missing. It was first saved as “Tides.md”.";

  it("is reported once, and no note starts another until the reader says so", async () => {
    const { disk, read, add, marked, markdownFiles } = await start();
    const before = read();
    disk.remove(file);
    expect([await marked(), await marked(), world.messages]).toEqual([[], [], [message]]);
    await expect(add("n-aaaaaaaaa2", "Second")).rejects.toThrow("“Tides.md” is missing");
    expect(markdownFiles()).toEqual([]);
    world.answer = choosing(["Start a New File"]);
    await add("n-aaaaaaaaa2", "Second");
    expect(read()).toMatch(/^---\ntitle[^]*# Notes on[^]*Second\n$/);
    disk.put(`${home}/pdfs/Restored.md`, before);
    expect(await marked()).toEqual(["Second", "First"]);
  });

  it("is moved back under its own name, to the folder in which it was last seen", async () => {
    const { move, marked, markdownFiles } = await start();
    move(file, `${home}/Papers/Keeper.md`);
    await marked();
    world.answer = choosing(["Locate…", "Move It Back"], { path: "/out/Keeper.md" });
    move(`${home}/Papers/Keeper.md`, "/out/Keeper.md");
    await marked();
    expect([await marked(), markdownFiles()]).toEqual([["First"], ["Papers/Keeper.md"]]);
    expect(world.messages[0]).toContain("last seen as “Keeper.md”");
  });

  it.each([
    ["in the trash", `${home}/.trash/Tides.md`, "pdfs/Tides.md"],
    ["without its id", `${home}/Essay.md`, "Essay.md"],
  ])("is located %s", async (_, path, place) => {
    const { disk, read, add, marked, markdownFiles } = await start();
    disk.put(path, read().replace(/^idsrg.*\n/m, ""), "unnoticed");
    disk.remove(file);
    await marked();
    world.answer = choosing(["Locate…", "Move It Back"], { path });
    await add("n-aaaaaaaaa2", "Second");
    expect([await marked(), markdownFiles()]).toEqual([["First", "Second"], [place]]);
  });
});

describe("a conflict copy", () => {
  it.each([" (laptop's conflicted copy 2027-01-05)", ".sync-conflict-20270105-101500-ABCDEFG"])(
    "named with %j is announced, and merged by id on request",
    async (suffix) => {
      const { disk, read, add, page, notes, marked, markdownFiles, reopen } = await start();
      const base = [read(), read(anchors)] as const;
      await add("n-aaaaaaaaa2", "Laptop");
      const copy = read()
        .replace("First", "First\n\nAn afterthought")
        .replace("Harbours”", "$&\n\nA summary")
        .replace("title:", "rating: 5\n$&");
      const copiedAnchors = read(anchors);
      disk.put(file, base[0]);
      disk.put(anchors, base[1]);
      await add("n-aaaaaaaaa3", "Desktop");
      disk.put(file.replace(".md", `${suffix}.md`), copy);
      disk.put(anchors.replace(".json", `${suffix}.json`), copiedAnchors);
      expect(await marked()).toEqual(["First", "Desktop"]);
      expect(world.messages).toEqual([expect.stringContaining(`“Tides${suffix}.md” is a conflict copy of “Tides.md”`)]);
      await reopen();
      world.answer = choosing(["Merge"]);
      await page().call("ready", {});
      await pause(10_000);
      expect((await marked()).toSorted()).toEqual(["Desktop", "First\n\nAn afterthought", "Laptop"]);
      expect([(await notes())[0]?.body, markdownFiles()]).toEqual(["A summary", ["pdfs/Tides.md"]]);
      expect([read().includes("\nrating: 5\n"), world.messages.at(-1)]).toEqual([
        true,
        expect.stringMatching(/^Merged into/),
      ]);
      expect(Object.values(disk.textsUnder(`${home}/.merged`))).toEqual([copy, copiedAnchors]);
    },
  );

  it("that is private gives a group's file none of its text", async () => {
    const shared = "/club/notes/spring/9-test";
    const machine = new Machine(
      {
        "/club/sessions/spring/9-test.md": sessionText(),
        [`${shared}.md`]: "---\nidsrg: spring/s9\n---\n\n**Note** ^n-1\n\nOpen\n",
        [`${shared} copy.md`]:
          "---\nidsrg: spring/s9\ntags: [private]\n---\n\n**Note** ^n-1\n\nOpen\n\nFrank\n\n**Note** ^n-2\n\nCandid\n",
      },
      sharingAs(""),
    );
    const services = await machine.open("/club");
    world.answer = choosing(["Merge"]);
    await openSession(services, (await services.library.session("s9"))!);
    await pause(10_000);
    expect(machine.disk.textsUnder("/club/notes/spring")["9-test.md"]).not.toMatch(/Open|Frank|Candid/);
    const personal = machine.disk.textsUnder(home)["spring (club)/9-test.md"];
    expect(personal?.match(/Open|Frank|Candid|#private/g)?.toSorted()).toEqual([
      "#private",
      "#private",
      "Candid",
      "Frank",
      "Open",
    ]);
  });
});

describe("the folder of My papers", () => {
  const renameFolder = ({ disk, move }: Awaited<ReturnType<typeof start>>, to: string): void => {
    for (const name of Object.keys(disk.textsUnder(`${home}/pdfs`))) move(`${home}/pdfs/${name}`, `${to}/${name}`);
  };
  const titles = async ({ library }: Services) => (await library.standalone()).map(({ session }) => session.title);

  it.each([
    ["Papers", true],
    ["Papers", false],
    ["Research/Reading/Papers", false],
  ])("is followed to %s, and takes new papers there (while the window is open: %s)", async (name, isOpen) => {
    const vault = await start({ "/in/lamps.pdf": pdfSaying("2") });
    renameFolder(vault, `${home}/${name}`);
    if (!isOpen) await vault.reopen();
    expect([await vault.marked(), await titles(vault.services())]).toEqual([["First"], [tides.title]]);
    const lamps = await openPdf(vault.services(), "/in/lamps.pdf", { title: "Lamps", authors: [] });
    await lamps.add(highlight("n-aaaaaaaaa2", "lamps", "wick"));
    await vault.reopen();
    expect((await titles(vault.services())).toSorted()).toEqual(["Lamps", tides.title]);
    expect([vault.disk.textsUnder(`${home}/pdfs`), world.messages]).toEqual([{}, []]);
  });

  it("is followed on a computer that never saw it under its first name", async () => {
    const vault = await start();
    renameFolder(vault, `${home}/Papers`);
    for (const name of Object.keys(vault.disk.textsUnder(storage))) vault.disk.remove(`${storage}/${name}`);
    await vault.reopen();
    expect([await vault.marked(), await titles(vault.services())]).toEqual([["First"], [tides.title]]);
  });

  it("is reported if it has left the personal folder, and its list can be located", async () => {
    const vault = await start();
    world.answer = (labels, prompt) =>
      prompt.title?.includes("list of My papers")
        ? choosing(["Locate…"], { path: "/out/papers.json" })(labels, prompt)
        : undefined;
    renameFolder(vault, "/out");
    await pause(10_000);
    expect(world.messages).toContain(`The list of My papers, “papers.json”, is no longer in ${home}.`);
    expect(await titles(vault.services())).toEqual([tides.title]);
  });
});

describe("a note that is cut into another file", () => {
  const other = `${home}/Ideas/That file.md`;

  async function cutOut(isPasted = true) {
    const vault = await start();
    await vault.add("n-aaaaaaaaa2", "Second");
    const [kept = "", cut = ""] = vault.read().split(/^(?=.*\^n-aaaaaaaaa2$)/m);
    if (isPasted) vault.disk.put(other, cut, "unnoticed");
    vault.disk.put(file, isPasted ? `${kept}![[That file]]\n` : kept);
    return { ...vault, cut };
  }

  it("is reported, and can be copied back with its mark", async () => {
    const { marked, read, cut } = await cutOut();
    world.answer = choosing(["Copy Back"]);
    await marked();
    expect([await marked(), read(other)]).toEqual([["First", "Second"], cut]);
    expect(world.messages).toEqual([expect.stringMatching(/^1 note on “Tides.*” moved to “That file.md”/)]);
  });

  it("can be left there for good, and its embed is then no other note's text", async () => {
    const { marked, read, reopen } = await cutOut();
    world.answer = choosing(["Leave There"]);
    await marked();
    await reopen();
    expect([await marked(), world.messages]).toEqual([["First"], []]);
    expect([read().includes("![[That file]]"), read(anchors).includes("n-aaaaaaaaa2")]).toEqual([true, true]);
  });

  it("is not reported if it was deleted instead", async () => {
    const { marked } = await cutOut(false);
    expect([await marked(), world.messages]).toEqual([["First"], []]);
  });
});

describe.each(["\n", "\r\n"])("a Git conflict, in a file whose lines end in %j,", (eol) => {
  /** Each branch adds a note. Git writes the lines that both share only once. */
  async function conflicted() {
    const vault = await start();
    const { disk, read, add } = vault;
    const base = { [file]: read(), [anchors]: read(anchors) };
    const sides: Record<string, string>[] = [];
    for (const [id, body] of [
      ["n-aaaaaaaaa2", "Frank #private"],
      ["n-aaaaaaaaa3", "Open"],
    ] as const) {
      for (const [path, text] of Object.entries(base)) disk.put(path, text);
      await add(id, body);
      sides.push({ [file]: read(), [anchors]: read(anchors) });
    }
    for (const path of [file, anchors]) {
      const [ours = [], theirs = []] = sides.map((side) => side[path]!.split("\n"));
      const from = ours.findIndex((line, at) => line !== theirs[at]);
      const shared = ours.toReversed().findIndex((line, at) => line !== theirs.at(-1 - at));
      const own = (lines: string[]) => lines.slice(from, lines.length - shared);
      const lines = [...ours.slice(0, from), "<<<<<<< HEAD", ...own(ours), "=======", ...own(theirs), ">>>>>>> laptop"];
      disk.put(path, [...lines, ...ours.slice(ours.length - shared)].join(eol));
    }
    return vault;
  }

  it("is reported at once, and shows each side's notes as they were written", async () => {
    const { notes } = await conflicted();
    expect((await notes()).map((note) => [note.body, isPrivateNote(note)])).toEqual([
      ["First", false],
      ["Frank #private", true],
      ["Open", false],
    ]);
    expect(world.messages).toEqual([expect.stringContaining("“Tides.md” has a Git conflict")]);
  });

  it("is merged on request, in both files", async () => {
    const { marked, read, markdownFiles } = await conflicted();
    world.answer = choosing(["Merge"]);
    await marked();
    await pause(10_000);
    expect([await marked(), markdownFiles()]).toEqual([["First", "Frank #private", "Open"], ["pdfs/Tides.md"]]);
    expect(read() + read(anchors)).not.toMatch(/<{7}|={7}|>{7}/);
    expect(world.messages).toEqual([expect.stringContaining("Git conflict"), expect.stringMatching(/^Merged into/)]);
  });
});

describe("the properties", () => {
  const propertiesIn = (text: string) => parseYaml(text.split("---\n")[1] ?? "") as Record<string, unknown>;
  /** Obsidian writes all of them again, with block lists and without quotes. */
  const rewritten = (text: string, added: object): string =>
    text.replace(/^---\n[^]*?---\n/, `---\n${stringify({ ...propertiesIn(text), ...added })}---\n`);

  it("follow the paper's details and the reader's own key after Obsidian has rewritten them", async () => {
    const { disk, read, page } = await start();
    disk.put(file, rewritten(read(), { rating: 5 }));
    const details = await page().call("readBibtex", { text: "@misc{tidesKey19, title={Gauges}, author={Holm, Ada}}" });
    await page().call("saveDetails", { reading: "tides", details });
    await page().call("saveDetails", { reading: "tides", details: { title: "Gauges", authors: ["Bo Lind"] } });
    const wanted = { title: "Gauges", authors: ["Bo Lind"], citekey: "tidesKey19", aliases: ["Gauges", "tidesKey19"] };
    expect(propertiesIn(read())).toMatchObject({ ...wanted, rating: 5, idsrg: "pdfs/tides" });
  });

  it("are left alone while they have an error, and catch up once it is mended", async () => {
    const { disk, read, page, add } = await start();
    disk.put(file, read().replace("title:", "x: [\ntitle:"));
    await page().call("saveDetails", { reading: "tides", details: { ...tides, title: "Gauges" } });
    disk.put(file, read().replace("x: [\n", ""));
    await add("n-aaaaaaaaa2", "Second");
    expect(propertiesIn(read())["title"]).toBe("Gauges");
  });

  it("share the paper's tags with the library, which either may change", async () => {
    const { disk, read, add, services } = await start();
    const { library, notes, standalonePapers } = services();
    const shown = async () => {
      await pause(1000);
      return tagsOfPaper(notes.index, (await recentPapers(library, notes.index))[0]!);
    };
    await standalonePapers.setTags((await library.standalone())[0]!.pdf!, ["to read", "sea"]);
    await library.refreshPapers();
    await notes.updateDetails((await library.standalone())[0]!);
    expect([propertiesIn(read())["tags"], await shown()]).toEqual([
      ["to-read", "sea"],
      ["to read", "sea"],
    ]);
    disk.put(file, rewritten(read(), { tags: ["to-read", "2pc"] }));
    await add("n-aaaaaaaaa2", "Second");
    expect([propertiesIn(read())["tags"], await shown()]).toEqual([
      ["to-read", "2pc"],
      ["to read", "2pc"],
    ]);
  });
});

it.each([
  ["[[../a/idea]]", `${home}/a/idea.md`],
  ["[[/a/idea]]", `${home}/a/idea.md`],
  ["a/idea.md", `${home}/a/idea.md`],
  ["/a/idea.md", `${home}/a/idea.md`],
  ["[[deep]]", `${home}/a/b/c/d/e/deep.md`],
  ["[[Pasted image 1.png]]", "/reader/Attachments/Pasted image 1.png"],
  ["[[Attachments/Pasted image 1.png]]", "/reader/Attachments/Pasted image 1.png"],
])("the link %s opens %s", async (href, path) => {
  const { page } = await start({ [path]: "x", "/reader/.obsidian/app.json": "{}" });
  const opened: unknown[] = [];
  world.runCommand = (_, uri) => void opened.push((uri as { path: string }).path);
  await page().call("followNoteLink", { href, from: "n-aaaaaaaaa1" });
  expect(opened).toEqual([path]);
});

it("a link to a notes file by its path or its new name opens the paper", async () => {
  const { page, services, move, notes } = await start();
  move(file, `${home}/Literature/Keeper 2027.md`);
  await notes();
  const reveal = vi.spyOn(services().papers, "reveal").mockResolvedValue();
  for (const href of ["[[Literature/Keeper 2027|Tides]]", "[[Keeper 2027]]"])
    await page().call("followNoteLink", { href, from: "" });
  expect(reveal.mock.calls.map(([{ session }]) => session.id)).toEqual(["tides", "tides"]);
});

it.each(["pdfs/On tides.md", "Harbours/Tides.md"])(
  "a session made from the paper keeps its notes in %s",
  async (path) => {
    const { move, marked, services, markdownFiles, read } = await start({ "/club/README.md": "Our club" }, "/club");
    move(file, `${home}/${path}`);
    await marked();
    world.answer = choosing(["My papers"]);
    await services().run("idsrg.createSessionFromPaper", undefined);
    const { library, notes } = services();
    const entry = (await library.session("my-papers/tides"))!;
    expect(await notes.index.notesOf(entry)).toMatchObject([{ body: "First", citation: { around } }]);
    await notes.change(entry, notes.index.destinationOf(entry), { kind: "add", note: mark("n-aaaaaaaaa2", "Second") });
    expect(markdownFiles()).toEqual([path]);
    expect(read(`${home}/${path}`)).toContain("Second");
    expect(await notes.index.troublesOf(entry)).toMatchObject({ missing: [], copies: [] });
    expect(await library.standalone()).toEqual([]);
  },
);

it("a pasted picture is in a group's folder only while its note is", async () => {
  const machine = new Machine({ "/club/sessions/spring/9-test.md": sessionText() }, sharingAs("ada"));
  const services = await machine.open("/club");
  const { call } = await openSession(services, (await services.library.session("s9"))!);
  const holders = () => machine.disk.paths.filter((path) => path.endsWith(".png")).map((path) => path.split("/n-")[0]);
  const { path } = await call("pastePicture", { bytes: new Uint8Array([1]) });
  expect(holders()).toEqual([`${home}/pictures`]);
  const body = `![Picture](${path})`;
  await call("changeNote", { change: { kind: "add", note: highlight("n-1", "one", "words", body) }, records: [] });
  expect(holders()).toEqual([`${home}/pictures`, "/club/notes/pictures"]);
  await call("changeNote", { change: { kind: "edit", id: "n-1", fields: { body: `${body} #private` } }, records: [] });
  expect(holders()).toEqual([`${home}/pictures`]);
});

it("a pasted picture's link leads to it from whichever file holds its note", async () => {
  const machine = new Machine({ "/club/sessions/spring/9-test.md": sessionText() }, sharingAs("ada"));
  const { disk } = machine;
  const open = async () => {
    const services = await machine.open("/club");
    return (await openSession(services, (await services.library.session("s9"))!)).call;
  };
  const note = highlight("n-0", "one", "words", "#private");
  await (
    await open()
  )("changeNote", { change: { kind: "add", note }, records: [] });
  for (const [path, text] of Object.entries(disk.textsUnder(home))) {
    disk.put(`${home}/${path.split("/").at(-1)}`, text);
    disk.remove(`${home}/${path}`);
  }
  const call = await open();
  const links = () =>
    ["/club", home].flatMap((root) =>
      Object.entries(disk.textsUnder(root)).flatMap(([file, text]) =>
        [...text.matchAll(/!\[Picture\]\((.*?)\)/g)].map(([, link]) => posix.join(root, file, "..", link!)),
      ),
    );
  const { path } = await call("pastePicture", { bytes: new Uint8Array([1]) });
  const added = highlight("n-1", "one", "words", `![Picture](${path})`);
  const { body } = (await call("changeNote", { change: { kind: "add", note: added }, records: [] })).note!;
  expect(links()).toEqual([`/club/notes/${path}`]);
  const fields = { body: `${body} #private` };
  await call("changeNote", {
    change: { kind: "edit", id: "n-1", fields, base: { kind: "highlight", body } },
    records: [],
  });
  expect(links()).toEqual([`${home}/${path}`]);
});

it("a session made from the paper gets its notes even if progress cannot be saved", async () => {
  const { disk, services } = await start({ "/club/README.md": "Our club" }, "/club");
  const [paper] = await services().library.standalone();
  await services().paperProgress.change(paper!, [{ field: "done", key: "a", value: true }]);
  disk.put(`${home}/reading-progress.json`, "{");
  world.answer = choosing(["My papers"]);
  await services().run("idsrg.createSessionFromPaper", undefined);
  const { library, notes } = services();
  expect(await notes.index.notesOf((await library.session("my-papers/tides"))!)).toMatchObject([{ body: "First" }]);
  expect(await library.standalone()).toEqual([]);
  expect(JSON.stringify(world.messages)).toContain("Your progress was not saved");
});

it.each([
  ["a paragraph", "\n", "    Child\n\n  More #private\n"],
  ["an item", "", "    Child\n  - More #private\n"],
  ["a line that the child takes", "\n", "    - Child\n\n  More #private\n"],
])("a shared note leaves the group's folder with its child, when %s below that has the tag", async (_, gap, lines) => {
  const machine = new Machine({ "/club/sessions/spring/9-test.md": sessionText() }, sharingAs("ada"));
  const text = `- **Note** ^n-aaaaaaaaa1\n  Parent\n${gap}  - **Note** ^n-aaaaaaaaa2\n${lines}`;
  machine.disk.put("/club/notes/spring/9-test.ada.md", text);
  const { library, notes } = await machine.open("/club");
  const entry = (await library.session("s9"))!;
  const [shared] = (await notes.index.filesOf(entry)).filter((each) => each.notes.length > 0);
  await notes.moveToPersonalFolder(entry, shared!, shared!.notes.filter(isPrivateNote));
  expect(JSON.stringify(machine.disk.textsUnder("/club/notes"))).not.toMatch(/Parent|Child|More/);
  expect(JSON.stringify(machine.disk.textsUnder(home))).toMatch(/Parent.*Child/);
  expect((await notes.index.notesOf(entry)).map(isPrivateNote)).toEqual([true, true]);
});
