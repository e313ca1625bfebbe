// Nothing personal, and nothing tagged #private, reaches a group's folder by any route.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it, vi } from "vitest";
import type { TreeDataProvider } from "vscode";
import { applyChanges } from "#programs/host/library/session-file";
import { passGate, writeWhole } from "#programs/host/platform/group-gate";
import { SharedTextFiles } from "#programs/host/platform/shared-text-file";
import { projectRoot } from "#test/editor/paths";
import { visibleRows } from "#test/support/stand-in/large-library";
import { world } from "#test/support/stand-in/vscode";
import { highlight, home, openPdf, uriOf, sharingAs } from "#test/support/stand-in/window";
import {
  boats,
  clubFiles,
  movedFiles,
  noteSaying,
  offer,
  offerDetails,
  openBoats,
  openClub,
  seasonFile,
  sessionFile,
} from "../fixtures/club";
import type { User } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(async () => {
  await import("#programs/host/commands/authoring/authoring");
  await import("#programs/host/commands/export-session");
});

type Club = Awaited<ReturnType<typeof openClub>>;

const sharing = sharingAs("ada");
const personalNotes = "spring (club)/1-boats.md";

describe("the code", () => {
  const filesMatching = (pattern: RegExp, ...folders: readonly string[]): string[] =>
    folders
      .flatMap((folder) =>
        readdirSync(join(projectRoot, "src/programs", folder), { recursive: true, encoding: "utf8" }).map(
          (name) => `${folder}/${name.replaceAll("\\", "/")}`,
        ),
      )
      .filter(
        (path) =>
          /(?<!\.d)\.tsx?$/.test(path) && pattern.test(readFileSync(join(projectRoot, "src/programs", path), "utf8")),
      )
      .toSorted();

  it("puts content in a file only through the gate, or for a reason given here", () => {
    const reasons = {
      "host/commands/authoring/add-to-session.ts": "inserts a placeholder into an editor, and saves nothing",
      "host/commands/private-text.ts": "inserts privacy marks into an editor, and saves nothing",
      "host/library/session-file.ts": "passes the gate before it changes several files together",
      "host/notes/move-files.ts": "renames notes within one kind of folder, or a located file that has passed the gate",
      "host/platform/editor-file.ts": "performs the writes of SharedTextFiles and writeWhole",
      "host/platform/group-gate.ts": "is the gate",
      "host/platform/ignore-rule.ts": "a fixed rule for Git, which the gate itself writes",
      "host/platform/mcp-command.ts": "writes a launcher in the extension's storage",
      "host/platform/shared-text-file.ts": "passes the gate before each change",
    };
    const write =
      /\bfs\s*\.(?:writeFile|copy|rename)\b|workspace\s*\.(?:fs\b(?!\s*\.)|applyEdit|saveAs)|\}\s*=\s*vscode\.workspace;|\.edit\(|\b(?:writeUngated|changeFiles)\(/;
    expect(filesMatching(write, "host"), "Use writeWhole, SharedTextFiles or saveExport.").toEqual(
      Object.keys(reasons),
    );
    expect(
      filesMatching(
        /(?<!function )\b(?:applyChange|tryChange)\(|disk\.(?:create|overwrite)\(/,
        "host/library",
        "host/panels",
        "host/commands",
        "host/trees",
        "host/activation",
      ),
    ).toEqual([]);
    expect(filesMatching(/\bapplyChange\(/, "host")).toEqual([
      "host/platform/apply-change.ts",
      "host/platform/shared-text-file.ts",
    ]);
  });

  it("copies or exports only what is filtered, or what is the reader's own for a reason given here", () => {
    const reasons = {
      "host/commands/authoring/export-season.ts": "takes a public season",
      "host/commands/copy-commands.ts": "cites the reading that the reader picks, or a session's public readings",
      "host/commands/export-session.ts": "takes a public session, and public notes unless the reader consents",
      "host/commands/guides/copy-mcp-configuration.ts": "copies a setting",
      "host/commands/guides/draft-guide.ts": "copies a request about the paper that the reader has just shared",
      "host/commands/note-commands.ts": "takes public notes unless the reader consents",
      "host/library/web-links.ts": "copies a link, which holds ids",
      "host/panels/library-panel.ts": "copies the citations of the reader's own papers",
      "host/panels/paper/annotated-copy.ts": "saves a PDF with public notes",
      "host/panels/session/ask-handlers.ts": "takes a public question",
      "host/panels/session/note-link-handlers.ts": "copies the passage of a paper that the reader has selected",
      "host/panels/session/path-handlers.ts": "takes a public brief",
      "host/panels/session/reader-panel.ts": "copies a link to the place that the reader has chosen",
      "host/panels/simulation/lab-handlers.ts": "copies from a simulation",
      "host/panels/simulation/run-sharing.ts": "copies or saves a run",
      "webview/meeting/use-meeting.ts": "takes a public recap",
      "webview/pages/planner/actions.ts": "takes a public plan, or the announcement of a public season",
      "webview/pages/session/main.tsx": "copies the citation whose button the reader presses",
      "webview/pdf/notes/area-picture.ts": "copies the area of a paper whose button the reader presses",
      "webview/pdf/notes/paper-notes.ts": "copies the passage of a paper that the reader has selected",
      "webview/pdf/notes/selected-text.ts": "copies the passage of a paper that the reader has selected",
      "webview/pdf/paper-bar.tsx": "copies the open paper's citation",
      "webview/pdf/stream/listing-buttons.tsx": "copies the article's listing that the reader has opened",
      "webview/session/ask/answer-view.tsx": "copies the answer whose button the reader presses",
      "webview/session/ask/phase-view.tsx": "copies a request, which is refused for a private question",
      "webview/ui/status.ts": "defines copyText",
    };
    const wayOut =
      /clipboard\.write|clipboardData\??\.setData|\b(?:copyText|copyPreferredLink|copyToClipboard|downloadFile)\b|await saveExport\(/;
    // A website has no private sessions, and the article's copyText copies a DOM node.
    const files = filesMatching(wayOut, "host", "webview").filter((path) => !/^webview\/(?:site|article)\//.test(path));
    expect(files, "Take a Public value, and list the file here.").toEqual(Object.keys(reasons));
  });

  it("asks where to save an export in one place", () => {
    expect(filesMatching(/showSaveDialog/, "host")).toEqual(["host/library/save-export.ts"]);
  });

  it("writes a website only from the text that the publisher has redacted", () => {
    const write =
      /\b(?:writeFile|appendFile|copyFile|cp|rename|createWriteStream|writeFileSync|replaceFile)(?:Sync)?\b[^;]*from "(?:node:fs|\.+\/files)|\* as \w+ from "node:fs|\/write-files"/;
    // All but output-folder keep the group's own files and repository in order.
    expect(filesMatching(write, "site", "host/node")).toEqual(
      [
        "check/doubts",
        "move/restore",
        "read/read-season-folder",
        "members-only-folder",
        "write/ignore-rule",
        "write/linked-files",
        "write/output-folder",
        "write/record-audience",
        "write/record-ids",
        "write/repository",
        "write/versions",
        "write/whole-files",
        "write/workflow",
      ]
        .map((name) => `site/${name}.ts`)
        .toSorted(),
    );
    expect(filesMatching(/await writeOutputFolder\(/, "site", "cli", "host")).toEqual(["site/publish.ts"]);
  });
});

describe("the gate", () => {
  it("lets a tagged field take another value, but no other field take a tag", async () => {
    await openClub();
    const known = "---\npresenter: Mei #private\n---\n";
    const pass = (content: string) => passGate(uriOf(sessionFile), { content, known });
    await expect(pass(known.replace("Mei", '"Jo"'))).resolves.toBeUndefined();
    await expect(pass(known.replace("presenter", "where"))).rejects.toThrow("#private");
    await expect(pass(`${known}presenter: Jo #private`)).rejects.toThrow("#private");
  });

  it.each([
    ["/club/a.txt", true],
    ["/club/site/deep/a.txt", true],
    ["/new/sessions/spring/season.md", true],
    ["/new/sessions/spring/questions/q.md", true],
    ["/new/sessions/spring/remarks/dynamo.md", true],
    ["/clubhouse/a.txt", false],
    [`${home}/a.md`, false],
  ])("guards %s: %s", async (path, isGuarded) => {
    await openClub();
    const isRefused = (write: Promise<void>) =>
      write.then(
        () => false,
        () => true,
      );
    const uri = uriOf(path);
    expect([
      await isRefused(writeWhole(uri, "Fine.\nSalary (#Private)")),
      await isRefused(new SharedTextFiles().change(uri, () => "Salary #private")),
      await isRefused(passGate(uri, { content: new Uint8Array(1), isPersonal: true })),
      await isRefused(writeWhole(uri, "A #privateer.")),
    ]).toEqual([isGuarded, isGuarded, isGuarded, false]);
  });

  it.each(["/thesis", "/reader"])("does not take %s for a group's folder", async (folder) => {
    const { machine } = await openClub({
      files: { "/reader/sessions/a/season.md": "", "/thesis/sessions/a/log.txt": "" },
    });
    await machine.open(folder);
    await expect(writeWhole(uriOf(`${folder}/a.md`), "#private")).resolves.toBeUndefined();
  });

  it("lets a file keep the tagged lines that its author wrote, and changes no file of a season if one is refused", async () => {
    const { disk } = await openClub({ files: { "/club/sessions/spring/about.md": "Code 12 #private\n" } });
    const append = (name: string, line: string) => ({ name, change: (text: string) => text + line });
    await applyChanges(uriOf("/club/sessions/spring"), [append("about.md", "More.\n")]);
    const changes = [append("season.md", "Fine.\n"), append("about.md", "Code 13 #private\n")];
    await expect(applyChanges(uriOf("/club/sessions/spring"), changes)).rejects.toThrow("Code 13");
    expect(disk.textsUnder("/club/sessions/spring")).toMatchObject({
      "about.md": "Code 12 #private\nMore.\n",
      "season.md": clubFiles[seasonFile],
    });
  });
});

describe("an export of the reader's own", () => {
  const annotated = async ({ services }: Club) => {
    const page = await openPdf(services, offer, offerDetails);
    await page.add(highlight("n-1", page.reading, "salary", "SECRET"));
    return page;
  };
  const routes: Readonly<Record<string, (club: Club) => Promise<unknown>>> = {
    "annotated PDF": async (club) => {
      const { call, reading } = await annotated(club);
      await call("saveExport", { reading, bytes: new TextEncoder().encode("SECRET") }).catch((error: Error) =>
        club.screen.errors.push(error.message),
      );
    },
    brief: async (club) => (await annotated(club)).call("exportNotebook", { title: "SECRET", subtitle: "", lists: [] }),
    annotations: (club) => annotated(club).then(() => club.services.run("idsrg.exportAnnotations", undefined)),
    "session with notes": async ({ services }) => {
      await (await openBoats(services)).change({ kind: "add", note: noteSaying("SECRET") });
      await services.run("idsrg.exportSession", undefined);
    },
  };
  const savingTo =
    (path: (proposed: string) => string): User =>
    ({ kind, choices: [first = ""] }) =>
      kind === "save" ? path(first) : kind === "pick" ? first : undefined;

  it.each(Object.entries(routes))("%s is proposed in the personal folder", async (_, route) => {
    let saved = "";
    const club = await openClub({ user: savingTo((proposed) => (saved = proposed)) });
    await route(club);
    await club.settle();
    expect(club.filesWith("SECRET", home)).toContain(saved.replace(`${home}/`, ""));
  });

  it.each(Object.entries(routes))("%s is refused in the group's folder", async (_, route) => {
    const club = await openClub({ user: savingTo((proposed) => proposed.replace(home, "/club/papers")) });
    await route(club);
    await club.settle();
    expect([club.filesWith("SECRET"), club.screen.errors]).toEqual([[], [expect.stringContaining("is personal")]]);
  });

  it("is proposed in the home directory until the personal folder exists, and never replaces the PDF", async () => {
    const user = vi.fn<User>(() => offer);
    const { services, disk } = await openClub({ user });
    const { call, reading } = await openPdf(services, offer, offerDetails);
    await expect(call("saveExport", { reading, bytes: new Uint8Array(1) })).rejects.toThrow("overwrite the original");
    expect(user.mock.calls[0]?.[0].choices).toEqual(["/reader/offer-annotated.pdf"]);
    expect(disk.textsUnder("/reader/Downloads")).toEqual({ "offer.pdf": clubFiles[offer] });
  });

  it("leaves out the notes tagged #private unless they are asked for", async () => {
    const { services, filesWith } = await openClub({ user: savingTo(() => "/reader/out/a.jsonld") });
    const { change } = await openBoats(services);
    await change({ kind: "add", note: noteSaying("Plain") });
    await change({ kind: "add", note: noteSaying("SECRET #private", "n-2") });
    await services.run("idsrg.exportAnnotations", undefined);
    expect([filesWith("Plain", "/reader/out"), filesWith("SECRET", "/reader/out")]).toEqual([["a.jsonld"], []]);
  });

  it.each([
    ["With my notes", ["a.html"], []],
    ["With my private notes too", ["a.html"], ["a.html"]],
    ["Without my notes", [], []],
  ])("of a session holds just what “%s” says", async (choice, ...expected) => {
    const user: User = ({ kind, choices }) =>
      kind === "save" ? "/reader/out/a.html" : choices.find((each) => [choice, "HTML"].includes(each));
    const { services, filesWith } = await openClub({ user });
    const { change } = await openBoats(services);
    await change({ kind: "add", note: noteSaying("PLAIN") });
    await change({ kind: "add", note: noteSaying("SECRET #private", "n-2") });
    await services.run("idsrg.exportSession", undefined);
    expect(["PLAIN", "SECRET"].map((words) => filesWith(words, "/reader/out"))).toEqual(expected);
  });

  it("of a session as Markdown has no file for the figure of a private section", async () => {
    const text = `${clubFiles[sessionFile]}\n> [Ours](lab:f4/one-read)\n`;
    const files = movedFiles(`${text}\n## Draft\n\n> [Next](lab:f4/one-cell)\n`, text);
    const user: User = ({ kind }) => (kind === "save" ? "/club/out/a.md" : kind === "pick" ? "Markdown" : undefined);
    const { services, filesWith } = await openClub({ files, user });
    await openBoats(services);
    vi.spyOn(services.sessions, "pictures").mockResolvedValue(
      ["one-read", "one-cell"].map((scenario) => ({
        reference: { lab: "f4", scenario },
        svg: `<svg><text>${scenario}</text></svg>`,
      })),
    );
    await services.run("idsrg.exportSession", undefined);
    expect(["one-read", "one-cell"].map((words) => filesWith(words, "/club/out/a-figures"))).toEqual([
      ["figure-1.svg"],
      [],
    ]);
  });

  it.each([
    ["a reading", `title: ${boats}`, 'title: "SECRET #private"', ["a.html"]],
    ["a session", "title: Boats", "title: SECRET\ntags: [private]", []],
  ])("of a brief does not name %s that is private", async (_, plain, tagged, written) => {
    const files = { [sessionFile]: clubFiles[sessionFile].replace(plain, tagged) };
    const { services, filesWith, settle } = await openClub({ files, user: savingTo(() => "/reader/out/a.html") });
    await (await openBoats(services)).call("exportNotebook", { title: "My notes on SECRET", subtitle: "", lists: [] });
    await settle();
    expect(["My notes", "SECRET"].map((words) => filesWith(words, "/reader/out"))).toEqual([written, []]);
  });

  it("includes a personal PDF's session, even without notes", async () => {
    const { services, screen, filesWith } = await openClub({ user: savingTo(() => "/club/a.html") });
    await openPdf(services, offer, offerDetails);
    await services.run("idsrg.exportSession", undefined);
    expect([filesWith("Lighthouse"), screen.errors]).toEqual([[], [expect.stringContaining("is personal")]]);
  });

  it("is not needed for the group's own page, which goes beside its sessions without the private questions", async () => {
    const points = "\n## Discussion\n\n::: point s1.a.1\nWhy oars?\n:::\n";
    const text = clubFiles[sessionFile].replace("meeting:", "groups: [{ id: a, title: Ours }]\nmeeting:") + points;
    const { services, disk } = await openClub({
      files: movedFiles(`${text}\n::: point s1.a.2\nWhy SECRET?\n:::\n`, text),
      user: savingTo((proposed) => proposed),
    });
    await services.run("idsrg.exportPage", undefined);
    expect(disk.textsUnder("/club")["spring.md"]).toContain("Why oars?");
    expect(disk.textsUnder("/club")["spring.md"]).not.toContain("SECRET");
  });
});

describe("a question", () => {
  const question = { text: "Why boats?", by: "Ada", passage: "SECRET too #private" };

  it.each(["agenda", "message", "copy"] as const)(
    "is refused with a private line, and loses a private passage, on the route “%s”",
    async (route) => {
      const files = { [seasonFile]: "---\nid: spring\ntitle: Spring\nask: papers@club.example\n---\n" };
      const { services, disk } = await openClub({ files });
      Object.assign(world, { clipboard: "", opened: [] });
      const { call } = await openBoats(services);
      const text = "Why oars?\n\n- The SECRET reason. #private";
      await expect(call("sendQuestion", { ...question, text, route })).rejects.toThrow("#private");
      await call("sendQuestion", { ...question, route });
      const sent = JSON.stringify([disk.textsUnder("/club"), world.clipboard, world.opened.map(decodeURIComponent)]);
      expect([sent.includes("Why boats?"), /SECRET|oars/.test(sent)]).toEqual([true, false]);
    },
  );

  it.each([
    ["as a whole", { text: "SECRET? #private", by: "" }],
    ["in its author", { text: "SECRET?", by: "#private" }],
  ])("is refused if it is tagged %s", async (_, tagged) => {
    const { services, filesWith } = await openClub();
    await expect((await openBoats(services)).call("addPoints", { questions: [tagged] })).rejects.toThrow("#private");
    expect(filesWith("SECRET")).toEqual([]);
  });
});

it.each(["/reader/page.csv", "/club/page.csv"])("%s is imported without its private row", async (path) => {
  const { services, disk, screen } = await openClub({
    files: { [path]: "Date,Paper,Notes\n2099-01-08,Tides,SECRET #private\n2099-01-15,Currents,\n" },
  });
  await services.run("idsrg.importPage", { page: uriOf(path), confirmed: true });
  const written = Object.values(disk.textsUnder("/club/sessions")).join();
  expect(screen.errors).toEqual([]);
  expect(written).toContain("Currents");
  expect(written).not.toMatch(/SECRET|Tides/);
});

describe("a member who shares their notes", () => {
  it("keeps a private note in the personal folder, whether it is written, imported or restored by Undo", async () => {
    const { services, filesWith } = await openClub({ settings: sharing });
    const { change, call, entry } = await openBoats(services);
    await change({ kind: "add", note: noteSaying("SECRET #private") });
    await change({ kind: "delete", id: "n-1" });
    await change({ kind: "add", note: noteSaying("SECRET #private") });
    await call("addNotes", { notes: [noteSaying("Plain", "n-2"), noteSaying("SECRET too #private", "n-3")] });
    await change({ kind: "edit", id: "n-2", fields: { audience: "group" } });
    expect([filesWith("SECRET"), filesWith("Plain")]).toEqual([[], ["notes/spring/1-boats.ada.md"]]);
    expect([filesWith("SECRET", home), (await services.notes.index.notesOf(entry)).length]).toEqual([
      [personalNotes],
      3,
    ]);
  });

  it.each([
    ["area", {}, "", "n-1.png"],
    ["formula", { version: "ab12cd34-70-24" }, "Hence [formula] holds.", "n-1.ab12cd34-70-24.png"],
  ])("takes a note back, with the picture of its %s, by tagging it", async (_, name, quotation, file) => {
    const { services, filesWith } = await openClub({ settings: sharing });
    const { call, add, reading } = await openPdf(services, "/club/boats.pdf");
    const { path: picture } = await call("savePicture", {
      reading,
      id: "n-1",
      ...name,
      bytes: new TextEncoder().encode("SECRET"),
    });
    const { note } = await add({ ...noteSaying("SECRET"), citation: { reading, page: "1", quotation, picture } });
    expect(filesWith("SECRET")).toHaveLength(2);
    const edit = { kind: "edit", id: "n-1", fields: { body: "SECRET #private" } } as const;
    const saved = await call("changeNote", { change: edit, records: [], reading });
    expect([filesWith("SECRET"), filesWith("SECRET", home).toSorted()]).toEqual([
      [],
      [`pictures/${file}`, personalNotes],
    ]);
    expect(saved.note).toMatchObject({ body: "SECRET #private", created: note!.created });
  });

  it.each([
    { target: { session: "", quote: { exact: "SECRET #private", prefix: "", suffix: "", start: 0 } } },
    { citation: { reading: "boats", page: "1", quotation: "SECRET #private" } },
  ])("keeps a note personal that quotes the tag in %j", async (fields) => {
    const { services, filesWith } = await openClub({ settings: sharing });
    await (await openBoats(services)).change({ kind: "add", note: { ...noteSaying("Plain"), ...fields } });
    expect([filesWith("SECRET"), filesWith("Plain", home)]).toEqual([[], [personalNotes]]);
  });

  it("keeps imported notes personal, whether or not they quote the tag", async () => {
    const { services, filesWith } = await openClub({ settings: sharing });
    const citation = { reading: "boats", page: "1", quotation: "SECRET #private" };
    await (
      await openBoats(services)
    ).call("addNotes", { notes: [{ ...noteSaying("Mine"), citation }, noteSaying("Plain", "n-2")] });
    expect([filesWith("SECRET"), filesWith("Mine", home), filesWith("Plain")]).toEqual([[], [personalNotes], []]);
  });

  it("shares a note on public words without the private text beside them", async () => {
    const { services, filesWith } = await openClub({ settings: sharing });
    const target = { session: "", quote: { exact: "Oars", prefix: "SECRET #private ", suffix: " row.", start: 0 } };
    await (await openBoats(services)).change({ kind: "add", note: { ...noteSaying("Plain"), target } });
    expect([filesWith("SECRET"), filesWith("Plain")]).toEqual([[], ["notes/spring/1-boats.ada.md"]]);
  });

  it("loses nothing by tagging a note while the personal folder is read-only", async () => {
    const { services, disk, filesWith } = await openClub({ settings: sharing });
    const { change } = await openBoats(services);
    await change({ kind: "add", note: noteSaying("Plain") });
    disk.readOnly.push(home);
    await expect(change({ kind: "edit", id: "n-1", fields: { body: "SECRET #private" } })).rejects.toThrow("read-only");
    expect([filesWith("Plain").length, filesWith("SECRET")]).toEqual([1, []]);
  });
});

describe("the screen", () => {
  const files = {
    "/club/notes/spring/1-boats.md": "## Note ^n-a\n\nMine\n\n## Note ^n-b\n\nMine too\n",
    "/club/notes/spring/1-boats.bo.md": "## Note ^n-c\n\nTheirs\n",
  };

  it("calls notes personal only once those in the group's folder have been moved", async () => {
    const user: User = ({ choices }) => choices.find((label) => label.includes("Move 2 notes"));
    const { services, filesWith, settle } = await openClub({ files, user });
    expect(await visibleRows(services.sessionsTree)).toContain("  2 notes are in the group's folder…");
    const refreshed = vi.fn();
    services.sessionsTree.onDidChangeTreeData(refreshed);
    await services.run("idsrg.chooseNotesLocation", undefined);
    await settle();
    expect(refreshed).toHaveBeenCalled();
    expect(await visibleRows(services.sessionsTree)).toContain("  My notes are personal…");
    expect([filesWith("Mine"), filesWith("Mine too", home), filesWith("Theirs")]).toEqual([
      [],
      [personalNotes],
      ["notes/spring/1-boats.bo.md"],
    ]);
  });

  it("leaves a note in the group's folder if the personal one has another text under its id", async () => {
    const user: User = ({ choices }) => choices.find((label) => label.includes("Move 2 notes"));
    const personal = { [`${home}/${personalNotes}`]: "## Note ^n-b\n\nAt home\n" };
    const { services, filesWith } = await openClub({ files: { ...files, ...personal }, user });
    await services.run("idsrg.chooseNotesLocation", undefined);
    expect([filesWith("Mine too"), filesWith("At home", home)]).toEqual([["notes/spring/1-boats.md"], [personalNotes]]);
  });

  it("never shows another member's note as the reader's own", async () => {
    const { services } = await openClub({ files: { "/club/notes/spring/1-boats.bo.md": "## Note ^n-c\n\nTheirs\n" } });
    const { call, change } = await openBoats(services);
    expect(await call("ownReading", { titles: [boats] })).toEqual({});
    await change({ kind: "add", note: { ...noteSaying("An answer"), answers: "check:idea" } });
    await change({ kind: "add", note: { ...noteSaying("A question", "n-2"), kind: "question" } });
    expect(await call("ownReading", { titles: [boats] })).toEqual({});
    await change({ kind: "add", note: noteSaying("Mine", "n-3") });
    expect(await call("ownReading", { titles: [boats] })).toEqual({
      found: { title: boats, isRead: false, note: "Mine" },
    });
  });

  it("refuses the group's folder as the personal one, and warns if a setting puts it there", async () => {
    const user: User = ({ kind, choices }) =>
      kind === "open" ? "/club/mine" : choices.find((each) => each.includes("another"));
    const { services, machine, screen } = await openClub({ user, settings: { "idsrg.notes.home": "/club/old" } });
    await services.run("idsrg.chooseNotesLocation", undefined);
    expect([machine.settings["idsrg.notes.home"], screen.errors]).toEqual([
      "/club/old",
      [expect.stringContaining("group can read")],
    ]);
    await (await openBoats(services)).change({ kind: "add", note: noteSaying("Plain") });
    expect(world.messages.at(-1)).toContain("/club/old is inside its folder");
  });
});

it("a meeting hides the editor's tabs, and restores the user's setting", async () => {
  const { services } = await openClub({ settings: { "zenMode.showTabs": "single" } });
  const { call } = await openBoats(services);
  await call("fillWindow", { isOn: true });
  expect(world.settings["zenMode.showTabs"]).toBe("none");
  await call("fillWindow", { isOn: false });
  expect(world.settings["zenMode.showTabs"]).toBe("single");
});

it.each([
  ["single", "none", "single"],
  [undefined, "none", undefined],
  ["single", "multiple", "multiple"],
])("after a crash in a meeting, the tabs' setting %s, now %s, becomes %s", async (before, now, after) => {
  const { services, machine, settle } = await openClub({ settings: { "zenMode.showTabs": before } });
  await (await openBoats(services)).call("fillWindow", { isOn: true });
  world.settings["zenMode.showTabs"] = now;
  await machine.open("/club");
  await settle();
  expect(world.settings["zenMode.showTabs"]).toBe(after);
});

it("a session without a number is not announced as session 0", async () => {
  const { services } = await openClub({
    files: { [sessionFile]: clubFiles[sessionFile].replace("number: 1", "number: 0") },
  });
  await (await openBoats(services)).change({ kind: "add", note: noteSaying("Plain") });
  const spoken = async <Node>(tree: TreeDataProvider<Node>, parent?: Node): Promise<string> => {
    let text = "";
    for (const node of (await tree.getChildren(parent)) ?? []) {
      const { accessibilityInformation, collapsibleState } = await tree.getTreeItem(node);
      text += `${accessibilityInformation?.label}\n${collapsibleState === 2 ? await spoken(tree, node) : ""}`;
    }
    return text;
  };
  expect(await spoken(services.sessionsTree)).toMatch(/^Boats/m);
  expect(await spoken(services.notesTree)).toMatch(/^Boats/m);
});
