// The notes file as the reader's own page on a paper: its summary, its details and its links.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { parse as parseYaml } from "yaml";
import { openHit } from "#programs/host/commands/note-search";
import { allSessions } from "#programs/host/library/catalogue";
import { readingStatus } from "#programs/host/library/reading-state";
import type { NoteChange } from "#reading/notes/note-change";
import { outlineSteps } from "#reading/path/outline";
import { readLink } from "#programs/wire/link-text";
import { projectRoot } from "#test/editor/paths";
import { fake } from "#test/support/stand-in/fake";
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
  uriOf,
  sharingAs,
} from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { putPromptsTo } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const summary = { id: "n-new", kind: "note", done: false, target: { session: "" }, answers: "summary" } as const;
const tides = { title: "Tides: A Ledger for Harbours", authors: ["A. Keeper", "B. Pilot"] };

/** Opens two papers, the first of which has a green highlight. */
async function start(files: Record<string, string> = {}) {
  const machine = new Machine({ "/in/tides.pdf": pdfSaying("1"), "/in/lamps.pdf": pdfSaying("2"), ...files });
  machine.disk.guides = "none";
  const services = await machine.open("/in");
  const lamps = await openPdf(services, "/in/lamps.pdf", { title: "Lamps at Dusk", authors: ["C. Warden"] });
  await lamps.add(highlight("n-lamp", "lamps", "the lamp is lit"));
  const paper = await openPdf(services, "/in/tides.pdf", tides);
  await paper.add({ ...highlight("n-tide", "tides", "the tide turns"), colour: "green" });
  const commands: unknown[][] = [];
  world.runCommand = (...call) => void commands.push(call.map(String));
  const path = `${home}/pdfs/Tides.md`;
  const read = (): string => machine.disk.textsUnder("")[path.slice(1)] ?? "";
  const edit = async (change: (text: string) => string): Promise<void> => {
    machine.disk.put(path, change(read()));
    await services.files.revalidate();
    await pause(1000);
  };
  const change = (to: NoteChange) => paper.call("changeNote", { change: to, records: [], reading: "tides" });
  const notes = async () => (await paper.call("ready", {})).notes;
  const follow = (href: string) => paper.call("followNoteLink", { href, from: "n-tide" });
  return { services, paper, lamps, commands, read, edit, change, notes, follow };
}

describe("the summary", () => {
  it("is whatever stands outside the notes, is searched, and is not split by the next note", async () => {
    const { services, paper, read, edit, notes } = await start();
    await edit((text) => `${text}\n## Summary\n\nA [[fish|zebrafish]].\n`);
    await paper.add(highlight("n-next", "tides", "twice a day"));
    expect(read()).toMatch(/\^n-tide[^]*\^n-next[^]*\n\n## Summary\n\nA \[\[fish\|zebrafish\]\]\.\n$/);
    expect((await notes()).map(({ body }) => body)).toEqual(["## Summary\n\nA [[fish|zebrafish]].", "", ""]);
    const search = await services.finder.search(fake({ isCancellationRequested: false }));
    expect(search("zebrafish")).toMatchObject([
      { excerpt: "Summary A zebrafish.", place: { note: { answers: "summary" } } },
    ]);
  });

  it("goes above the notes when it is written in the page, once, and leaves no trace when deleted", async () => {
    const { read, change, notes } = await start();
    const before = read();
    const body = "# Mine\n\nShort.\n\n## Looks like one ^n-fake";
    for (let times = 0; times < 2; times++) await change({ kind: "add", note: { ...summary, body } });
    expect(read()).toMatch(
      /Harbours”\n\n# Mine\n\nShort\.\n\n\\## Looks like one \^n-fake\n\n## Annotations\n\n\*\*Highlight/,
    );
    const [saved, ...others] = await notes();
    expect([saved?.body, others.length]).toEqual([body, 1]);
    await change({ kind: "delete", id: saved!.id, seenBody: body });
    expect(read()).toBe(before);
  });

  it("leaves a group's folder when it is tagged #private", async () => {
    const shared = "club/notes/spring/9-test.md";
    const machine = new Machine(
      { "/club/sessions/spring/9-test.md": sessionText(), [`/${shared}`]: "# Notes\n\nFrank.\n\n## Note ^n-1\n\nA\n" },
      sharingAs(""),
    );
    machine.disk.guides = "none";
    const services = await machine.open("/club");
    const { call } = await openSession(services, (await services.library.session("s9"))!);
    const [{ id = "" } = {}] = (await call("ready", {})).notes;
    await call("changeNote", { change: { kind: "edit", id, fields: { body: "Frank. #private" } }, records: [] });
    expect(machine.disk.textsUnder("")[shared]).not.toContain("Frank");
    expect(
      Object.values(machine.disk.textsUnder(home))
        .join()
        .match(/Frank.*/g),
    ).toEqual(["Frank. #private"]);
  });
});

describe("the paper's details", () => {
  const properties = (text: string): unknown => parseYaml(text.split("---\n")[1] ?? "");

  it("are front matter, and each quotation has its page, its colour and a link to its passage", async () => {
    const { services, read } = await start();
    const citekey = "keepertides";
    expect(properties(read())).toEqual({
      ...tides,
      pdf: "file:///in/tides.pdf",
      citekey,
      aliases: ["Tides", citekey],
      idsrg: "pdfs/tides",
    });
    const [, link = ""] = /^> — \[Keeper and Pilot, p\. 1\]\((.*)\)$/m.exec(read()) ?? [];
    expect(read()).toContain("**Highlight** on p. 1 (green) ^n-tide\n");
    const open = vi.spyOn(services.papers, "open").mockResolvedValue();
    for (const href of [link, link.replace("n-tide", "n-gone")]) await services.links.followText(href);
    expect(open.mock.calls.map((call) => call.slice(1))).toEqual([
      ["tides", { note: "n-tide" }],
      ["tides", { place: "p. 1" }],
    ]);
  });

  it("leave no heading behind when the last note is deleted", async () => {
    const { read, change, notes } = await start();
    await change({ kind: "delete", id: "n-tide" });
    expect([await notes(), read()]).toEqual([[], expect.stringMatching(/Harbours”\s*$/)]);
  });

  it("follow a correction, except where the reader has changed or deleted them", async () => {
    const { paper, read, edit } = await start();
    await edit((text) => text.replace(/^title: .*/m, "title: Mine\ntags: [sea]").replace(/^aliases.*\n/m, ""));
    await paper.call("saveDetails", { reading: "tides", details: { ...tides, authors: ["D. Mate"], year: 2031 } });
    const details = { authors: ["D. Mate"], year: 2031, pdf: "file:///in/tides.pdf", citekey: "mate2031tides" };
    expect(properties(read())).toEqual({ title: "Mine", tags: ["sea"], idsrg: "pdfs/tides", ...details });
    expect(read()).toContain("> — [Mate 2031, p. 1](");
  });

  it("include the opening of a long quotation in a task, which follows the note to another passage", async () => {
    const { read, change, notes } = await start();
    for (const quotation of ["one two three four five six", "a b c d e f"]) {
      await change({
        kind: "edit",
        id: "n-tide",
        fields: { kind: "question", citation: { reading: "tides", page: "2", quotation } },
      });
      expect(read()).toContain(`\n- [ ] **Question** on p. 2: “${quotation.replace(/ \w+$/, "")}…” (green) ^n-tide\n`);
    }
    await change({ kind: "edit", id: "n-tide", fields: { done: true } });
    expect(read()).toContain("\n- [x] **Question** on p. 2: “a b c d e…” (green) ^n-tide\n");
    expect(await notes()).toMatchObject([{ kind: "question", colour: "green", done: true }]);
  });

  it("give way to a colour that is typed into a heading, until the page chooses another", async () => {
    const { read, edit, change, notes } = await start();
    await edit((text) => text.replace("(green)", "(pink)"));
    expect(await notes()).toMatchObject([{ colour: "pink", kind: "highlight" }]);
    await change({ kind: "edit", id: "n-tide", fields: { colour: "yellow" } });
    expect([await notes(), read()]).toMatchObject([[{ colour: "yellow" }], expect.stringContaining("p. 1 ^n-tide")]);
  });

  it("are added to an earlier release's file only when it is edited, and change none of its notes", async () => {
    const names = ["sessions/ferries/1-one-timetable.md", "notes/ferries/1-one-timetable.md"];
    const files = [...names, "notes/ferries/1-one-timetable.anchors.json"].map(
      (name) => [`/club/${name}`, readFileSync(join(projectRoot, "test/support/released/club", name), "utf8")] as const,
    );
    const machine = new Machine(Object.fromEntries(files));
    machine.disk.guides = "none";
    const services = await machine.open("/club");
    const { call } = await openSession(services, (await services.library.session(`file:///club/${names[0]}`))!);
    const { notes } = await call("ready", {});
    await pause(10_000);
    const texts = () => files.map(([path]) => machine.disk.textsUnder("")[path.slice(1)]);
    expect([notes.length, texts()]).toEqual([14, files.map(([, text]) => text)]);
    await call("changeNote", { change: { kind: "edit", id: "n-fer12", fields: { done: true } }, records: [] });
    expect(texts()[1]).toMatch(/^---\ntitle: [^]*p\. 3\]\(/);
    expect(texts()[1]?.match(/^#.*/gm)).toEqual(["# Notes on “One Timetable”", "## Annotations"]);
    expect((await call("ready", {})).notes).toEqual(
      notes.map((note) => (note.id === "n-fer12" ? { ...note, modified: expect.any(String) } : note)),
    );
  });
});

describe("a link in the reader's note", () => {
  it.each(["[[Lamps at Dusk]]", "[[lamps|that one]]", "[[wardenlamps#Summary]]"])(
    "%s opens its paper",
    async (href) => {
      const { services, follow } = await start();
      const open = vi.spyOn(services.sessions, "open").mockReturnValue();
      await follow(href);
      expect(open.mock.calls.map(([{ session }]) => session.id)).toEqual(["lamps"]);
    },
  );

  it("opens a file by its name or its path, and otherwise says what is missing", async () => {
    const { follow, commands } = await start({ [`${home}/ideas/a dag.md`]: "Mine" });
    for (const href of ["[[A DAG]]", "../ideas/a%20dag.md", "../ideas/a%20dag"]) await follow(href);
    expect(commands.map(([id, file]) => [id, /\/ideas\/a.+dag\.md$/.test(String(file))])).toEqual(
      Array.from({ length: 3 }, () => ["vscode.open", true]),
    );
    await expect(follow("[[Nothing]]")).rejects.toThrow("“Nothing”");
    await expect(follow("nothing.md")).rejects.toThrow("“nothing.md”");
  });

  it("opens another application only with consent, and never runs a command", async () => {
    const { follow } = await start();
    await follow("zotero://select/1");
    expect(world.opened).toEqual([]);
    world.answer = choosing(["Open"]);
    await follow("zotero://select/1");
    for (const href of ["command:workbench.action.quit", "file:///in/tides.pdf", "javascript:void(0)"])
      await expect(follow(href)).rejects.toThrow("cannot be opened");
    expect(world.opened).toEqual(["zotero://select/1"]);
  });

  it("is completed by its file's name, and makes the other paper list this one", async () => {
    const { paper, lamps, change } = await start({ [`${home}/lamp oil.md`]: "Mine" });
    const { choices } = await paper.call("completeLink", { query: "lamp" });
    const links = choices.map(({ link }) => link);
    expect(links).toEqual(["[[Lamps at Dusk]]", "[[lamp oil]]", "[[Lamps at Dusk#^n-lamp|note on p. 1]]"]);
    expect((await lamps.call("aboutNotes", {})).linkedFrom).toEqual([]);
    await change({ kind: "add", note: { ...summary, body: `Unlike ${links[0]}.` } });
    expect((await lamps.call("aboutNotes", {})).linkedFrom).toMatchObject([{ link: "[[Tides]]" }]);
  });

  it("names a PDF in the open folder before it is opened, and still leads to it afterwards", async () => {
    const { services, paper, change, follow, commands } = await start({
      "/in/old/2019 Buoys.pdf": pdfSaying("Moorings"),
    });
    const offered = async (query: string) =>
      (await paper.call("completeLink", { query })).choices.map(({ link }) => link);
    const link = "[[paper-2019-buoys|Moorings]]";
    await follow(link);
    expect(commands).toMatchObject([
      ["vscode.openWith", expect.stringContaining("Buoys.pdf"), "idsrg.paper", expect.anything()],
    ]);
    expect([await offered(""), await offered("buoy")]).toEqual([["[[Lamps at Dusk]]"], ["[[Moorings]]"]]);
    await change({ kind: "add", note: { ...summary, body: link } });
    const buoys = await openPdf(services, "/in/old/2019 Buoys.pdf", { title: "Moorings", authors: ["E. Diver"] });
    await pause(10_000);
    expect(await offered("moor")).toEqual(["[[Moorings]]"]);
    const open = vi.spyOn(services.sessions, "open").mockReturnValue();
    await follow(link);
    expect(open.mock.calls.map(([{ session }]) => session.title)).toEqual(["Moorings"]);
    expect(await buoys.call("aboutNotes", {})).toMatchObject({
      place: { path: `${home}/pdfs/Moorings.md` },
      linkedFrom: [{ label: "Tides" }],
    });
  });

  it("comes with a copied quotation, which stays in the body of a note on another paper", async () => {
    const { paper, lamps } = await start();
    await paper.call("copyQuotation", { reading: "tides", page: "iv", quotation: "f(x) = 1 & more" });
    const [, query = ""] =
      /^> f\(x\) = 1 & more\n>\n> — \[.*, p\. iv\]\(.*\/paper\?([^()]*)\)\n$/.exec(world.clipboard) ?? [];
    expect(await readLink("/paper", decodeURIComponent(query))).toMatchObject({ id: "tides", text: "f(x) = 1" });
    const { note } = await lamps.add({ ...summary, answers: undefined, body: world.clipboard });
    expect([note?.citation, note?.body]).toEqual([undefined, world.clipboard.trim()]);
  });
});

describe("a PDF that has a guide", () => {
  const title = "Chain Replication for Supporting High Throughput and Availability";
  const chain = "/in/osdi04.pdf";
  const stem = "7-chain-replication";

  async function startOnTides(settings = {}) {
    const machine = new Machine({ "/in/tides.pdf": pdfSaying("1"), [chain]: pdfSaying(title) }, settings);
    if ("sharingAs" in settings) machine.disk.put("/in/notes/classics/papers.json", '{ "version": 1, "papers": {} }');
    machine.disk.guides = "all";
    const services = await machine.open("/in");
    const from = await openPdf(services, "/in/tides.pdf", tides);
    const { tabs } = putPromptsTo(() => undefined);
    world.runCommand = (_, href) => services.links.followText(String(href));
    const annotate = async () => {
      const page = await openPdf(services, chain, { title, authors: ["Robbert van Renesse", "Fred B. Schneider"] });
      await page.add(highlight("n-head", page.reading, "at the head"));
      return page;
    };
    const follow = (href: string) => from.call("followNoteLink", { href, from: "" });
    const complete = async (query: string) => (await from.call("completeLink", { query })).choices[0]?.link ?? "";
    return { machine, services, tabs, annotate, follow, complete };
  }

  it("stays open, and is where its links and search hits lead", async () => {
    const { services, tabs, annotate, follow } = await startOnTides();
    const page = await annotate();
    const { note } = await page.add({ ...summary, body: "Zanzibar." });
    for (const href of [`[[${stem}#^n-head]]`, `[[${stem}]]`]) await follow(href);
    await services.links.handleUri({ path: "/paper", query: "id=chain-replication-paper&page=3&text=head" });
    const hits = await services.finder.search(fake({ isCancellationRequested: false }));
    await openHit(hits("zanzibar")[0]!, services);
    expect([tabs, page.shown]).toMatchObject([
      [],
      [{ note: "n-head" }, {}, { place: "p. 3", query: "head" }, { note: note?.id }].map((at) => ({
        reading: "osdi04",
        ...at,
      })),
    ]);
    await openHit(
      hits("linearizability tail").find(
        ({ entry, place }) => entry.session.id === "chain-replication" && place.kind === "text",
      )!,
      services,
    );
    expect([tabs.length, services.sessions.panelsOn(uriOf(chain))[0]?.entry.session.id]).toEqual([1, "osdi04"]);
  });

  it("is opened at a linked note, which the guide shows only if the file is gone", async () => {
    const { machine, services, annotate, follow } = await startOnTides();
    (await annotate()).panel.dispose();
    const open = vi.spyOn(services.sessions, "open").mockReturnValue();
    await follow(`[[${stem}#^n-head]]`);
    machine.disk.remove(chain);
    await follow(`[[${stem}#^n-head]]`);
    expect(open.mock.calls.map(([, options]) => options?.navigation)).toMatchObject([
      { method: "showPaper", params: { note: "n-head" } },
      { method: "showNote", params: { id: "n-head" } },
    ]);
  });

  it.each([
    ["keeps notes personal", {}],
    ["shares notes with a group", sharingAs("ada")],
  ])("is completed as the file that its notes will get, before it is opened, if the reader %s", async (_, settings) => {
    const { machine, services, annotate, follow, complete } = await startOnTides(settings);
    const link = await complete("osdi");
    expect(link).toBe(`[[${stem}|Chain Replication]]`);
    const open = vi.spyOn(services.sessions, "open").mockReturnValue();
    await follow(link);
    expect(open.mock.calls).toMatchObject([[{}, { navigation: { method: "showPaper" } }]]);
    await annotate();
    expect(machine.disk.paths).toContainEqual(expect.stringContaining(`/classics/${stem}.md`));
    expect(await complete("at the head")).toBe(`[[${stem}#^n-head|note on p. 1]]`);
  });

  it("is credited in a copied quotation with its authors' whole surnames and the guide's year", async () => {
    const { call, reading } = await (await startOnTides()).annotate();
    await call("copyQuotation", { reading, page: "3", quotation: "at the head" });
    expect(world.clipboard).toMatch(/— \[van Renesse and Schneider 2004, p\. 3\]\(.*id=osdi04&/);
  });
});

it("a PDF shares its progress and its summary with its guide, and not with one that lists it as further reading", async () => {
  const machine = new Machine({ "/in/zk.pdf": pdfSaying("3") });
  machine.disk.guides = "all";
  const services = await machine.open();
  const title = "ZooKeeper: Wait-free coordination for Internet-scale systems";
  const { call, reading, add } = await openPdf(services, "/in/zk.pdf", { title, authors: ["Patrick Hunt"] });
  const guide = (await services.library.session("zookeeper"))!;
  const step = outlineSteps(guide.session, { done: [] }).filter(({ part }) => part === "read")[2]!.id;
  await call("changeProgress", { changes: [{ field: "at", value: step.replace(/:.*\//, `:${reading}/`) }] });
  const started = allSessions(await services.library.catalogue()).filter(
    (entry) => readingStatus(entry.session, services.paperProgress.pathIn(entry)) !== "new",
  );
  expect([started.map(({ session }) => session.id), services.paperProgress.pathIn(guide).at]).toEqual([
    ["zookeeper"],
    step,
  ]);
  const citing = await openSession(services, (await services.library.session("locks"))!);
  await citing.call("changeNote", { change: { kind: "add", note: { ...summary, body: "On Chubby." } }, records: [] });
  await add({ ...summary, body: "On ZooKeeper." });
  const bodies = [call, citing.call].map(async (page) => (await page("ready", {})).notes.map(({ body }) => body));
  expect(await Promise.all(bodies)).toEqual([["On ZooKeeper."], ["On Chubby."]]);
  expect(machine.disk.textsUnder(home)["more-classics/8-zookeeper.md"]).toContain('pdf: "file:///in/zk.pdf"');
});
