// What the host refuses: code and programs without trust, files outside a season, overwriting, and sharing unasked.
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { registerMcpServer } from "#programs/host/activation/assistants";
import { RealProgramRunner } from "#programs/host/panels/simulation/real-programs";
import { minutesFileOf } from "#reading/publishing/audience";
import type { PublishRequest } from "#programs/site/publishing";
import { fake } from "#test/support/stand-in/fake";
import { window, world } from "#test/support/stand-in/vscode";
import { highlight, home, openPdf, openSession, uriOf, sharingAs } from "#test/support/stand-in/window";
import {
  boats,
  clubFiles,
  noteSaying,
  offer,
  offerDetails,
  openBoats,
  openClub,
  seasonFile,
  sessionFile,
} from "../fixtures/club";
import type { Prompt, User } from "../fixtures/scripted-user";

const { site, mcp } = vi.hoisted(() => ({
  site: { unseen: [] as object[], written: [] as unknown[], out: "" },
  mcp: { providers: [] as { provideMcpServerDefinitions(): readonly object[] }[] },
}));

vi.mock("vscode", async () => ({
  ...(await import("#test/support/stand-in/vscode")),
  cursor: undefined,
  lm: { registerMcpServerDefinitionProvider: (_id: string, provider: never) => mcp.providers.push(provider) },
  McpStdioServerDefinition: Object,
}));
vi.mock("#programs/site/publishing", () => ({
  prepareSite: async ({ audience, out }: PublishRequest) => ({
    audience,
    published: ["The schedule"],
    withheld: [],
    warnings: [],
    seasons: [],
    unseen: site.unseen,
    leaving: [],
    write: async () => Object.assign(site, { out }).written.push(audience),
  }),
  objectionToPages: async () => undefined,
  keepOutOfGit: async () => [],
  workflowPath: "site.yml",
}));
beforeAll(async () => {
  await import("#programs/host/commands/authoring/authoring");
  await import("#simulator/lab-kit/compiler/compiling");
});
beforeEach(() => {
  Object.assign(site, { unseen: [], written: [] });
  Object.assign(world, { opened: [], runCommand: () => undefined });
});

/** Takes the first choice of everything but a notification, unless `overrides` has an answer for its kind. */
function recordingUser(overrides: Partial<Record<Prompt["kind"], string | undefined>> = {}) {
  const prompts: Prompt[] = [];
  const user: User = (prompt) => {
    if (prompt.kind === "notification") return undefined;
    if (prompt.kind !== "progress") prompts.push(prompt);
    return prompt.kind in overrides ? overrides[prompt.kind] : prompt.choices[0];
  };
  return { prompts, user };
}

describe.each([true, false])("in a workspace that is trusted: %s", (isTrusted) => {
  const files = {
    "/club/labs/mine.lab.ts": "export default {};\n",
    "/club/sessions/spring/talk.pptx": "",
    "/club/sessions/spring/run.sh": "",
  };

  it("draftGuide starts only with trust", async () => {
    const { prompts, user } = recordingUser({ pick: undefined, input: undefined });
    const seen = vi.fn(user);
    const { services, screen } = await openClub({ user: seen, isTrusted });
    await services.run("idsrg.draftGuide", undefined);
    const said = [...screen.errors, ...seen.mock.calls.flatMap(([prompt]) => prompt.choices)];
    expect([prompts.length > 0, said.some((text) => /trust/i.test(text))]).toEqual([isTrusted, !isTrusted]);
  });

  it("a page gets the workspace's code only with trust", async () => {
    const { services, screen } = await openClub({ files, isTrusted });
    await services.library.catalogue();
    await services.labs.open({ lab: "mine" });
    expect(screen.tabs.at(-1)?.webview.html.includes("lab.js")).toBe(isTrusted);
    const code = (await openBoats(services)).call("codeOf", { lab: "mine" });
    expect(
      await code.then(
        () => true,
        () => false,
      ),
    ).toBe(isTrusted);
  });

  it("programs and the MCP server are offered only with trust", async () => {
    const { services } = await openClub({ isTrusted });
    registerMcpServer(services.context);
    expect(mcp.providers.at(-1)?.provideMcpServerDefinitions()).toHaveLength(isTrusted ? 1 : 0);
    expect(new RealProgramRunner().problem === undefined).toBe(isTrusted);
  });

  it("only slides go to another application, and only with trust", async () => {
    const { call } = await openBoats((await openClub({ files, isTrusted })).services);
    for (const path of ["talk.pptx", "run.sh"]) await call("openFile", { path });
    expect(world.opened).toEqual(isTrusted ? ["file:///club/sessions/spring/talk.pptx"] : []);
  });
});

describe("a page", () => {
  it("gets only images, and only from its season's folder", async () => {
    const files = { "/club/sessions/spring/a.png": "in", "/club/sessions/b.png": "out" };
    const { call } = await openBoats((await openClub({ files })).services);
    expect((await call("image", { path: "a.png" })).bytes).toHaveLength(2);
    await expect(call("image", { path: "../b.png" })).rejects.toThrow("no file");
    await expect(call("openFile", { path: "../b.png" })).rejects.toThrow("no file");
    await expect(call("image", { path: "season.md" })).rejects.toThrow("not an image");
  });

  it("gets no PDF that a session names outside its own folder", async () => {
    const files = { [sessionFile]: clubFiles[sessionFile].replace("../../boats.pdf", `../../..${offer}`) };
    const { call } = await openBoats((await openClub({ files })).services);
    expect((await call("paperFile", { reading: "boats" })).file).toEqual({ kind: "none" });
  });

  it("cannot change a built-in session", async () => {
    const { services } = await openClub();
    const { call } = await openSession(services, (await services.library.session("classics/raft"))!);
    await expect(call("syncMinutes", { changes: [] })).rejects.toThrow("cannot be changed");
    await expect(call("addPoints", { questions: [{ text: "Why?", by: "" }] })).rejects.toThrow("cannot be changed");
  });

  it("stores no recording that is not a web address, and publishes only on request", async () => {
    const { services, disk } = await openClub();
    const { call } = await openBoats(services);
    const run = (world.runCommand = vi.fn());
    await expect(call("finishMeeting", { recording: "my laptop", publish: true })).rejects.toThrow("web address");
    await call("finishMeeting", { publish: false });
    expect([disk.textsUnder("")[sessionFile.slice(1)], run.mock.calls]).toEqual([clubFiles[sessionFile], []]);
    await call("finishMeeting", { publish: true });
    expect(run.mock.calls).toEqual([
      ["idsrg.updateSite", { season: "file:///club/sessions/spring", report: expect.any(Function) }],
    ]);
  });

  it("changes only the links that were edited, and removes one that was emptied", async () => {
    const links = "slides: a.pdf\nrecording: https://video.example/1\nmeeting:";
    const { services, filesWith } = await openClub({
      files: { [sessionFile]: clubFiles[sessionFile].replace("meeting:", links) },
    });
    await (await openBoats(services)).call("finishMeeting", { recording: "", publish: false });
    expect([filesWith("slides: a.pdf").length, filesWith("recording")]).toEqual([1, []]);
  });

  it("is told that its minutes were not saved if the session's file has gone", async () => {
    const { services, disk } = await openClub();
    const { call } = await openBoats(services);
    disk.put(sessionFile, "", "unnoticed");
    const change = {
      question: { id: "q", text: "Why?" },
      base: { text: "", answered: false },
      text: "So",
      answered: false,
    };
    await expect(call("syncMinutes", { changes: [change] })).rejects.toThrow("no longer exists");
  });

  it("is offered no name once the member has asked anonymously", async () => {
    const { call } = await openBoats((await openClub()).services);
    for (const by of ["Ada", ""]) {
      await call("sendQuestion", { route: "copy", text: "Why?", by });
      expect((await call("group", {})).member).toBe(by);
    }
  });

  it("recalls a password only for the file that it opened", async () => {
    const { services } = await openClub();
    const own = await openPdf(services, offer, offerDetails);
    const other = await openPdf(services, "/club/boats.pdf");
    await own.call("rememberPassword", { reading: own.reading, password: "sesame" });
    const recalled = [own, other].map(({ call, reading }) => call("recallPassword", { reading }));
    expect(await Promise.all(recalled)).toEqual([{ password: "sesame" }, {}]);
  });
});

describe("an existing file", () => {
  it("is not replaced by a new simulation of the same name", async () => {
    const { services, disk, screen } = await openClub({ files: { "/club/labs/ring.lab.ts": "// Mine" } });
    await services.run("idsrg.newSimulation", { template: "two-phase-commit", title: "Ring" });
    expect([disk.textsUnder("/club/labs")["ring.lab.ts"], screen.errors]).toEqual(["// Mine", []]);
  });

  it.each([undefined, "Replace"])(
    "that the Save dialog did not name is replaced only on request: %s",
    async (dialog) => {
      const { user } = recordingUser({ save: "/club/run.json", dialog });
      const { services, disk } = await openClub({ user, files: { "/club/run.labrun.json": "Mine" } });
      await services.sharing.share({ how: "file", title: "run", run: fake({ lab: "raft" }) });
      expect(disk.textsUnder("/club")["run.labrun.json"] === "Mine").toBe(dialog === undefined);
    },
  );

  it("is not replaced if it is a list of papers that cannot be read", async () => {
    const { services, disk } = await openClub({ files: { [`${home}/pdfs/papers.json`]: "<<<<<<< HEAD" } });
    const { add, reading } = await openPdf(services, offer, offerDetails);
    await expect(add(highlight("n-1", reading, "salary"))).rejects.toThrow("damaged");
    expect(disk.textsUnder(home)).toEqual({ "pdfs/papers.json": "<<<<<<< HEAD" });
  });
});

describe("a session made from a paper", () => {
  async function annotated(options: Parameters<typeof openClub>[0] = {}) {
    const user: User = ({ choices }) => choices.find((each) => /^Keep them|^Spring/.test(each));
    const club = await openClub({ user, ...options });
    const page = await openPdf(club.services, offer, offerDetails);
    await page.add(highlight("n-1", page.reading, "salary", "SECRET"));
    const create = async () => {
      await club.services.run("idsrg.createSessionFromPaper", undefined);
      return club.services.library.session("spring/offer");
    };
    return { ...club, ...page, create };
  }

  it.each([false, true])(
    "keeps a sharing member's personal notes personal, if their file is locked: %s",
    async (isLocked) => {
      const { services, disk, filesWith, create } = await annotated({ settings: sharingAs("ada") });
      disk.beforeRequest = (request) => {
        if (isLocked && request.startsWith(`move ${home}/pdfs/`) && !request.endsWith(".tmp")) throw new Error("EBUSY");
      };
      expect(await services.notes.index.notesOf((await create())!)).toMatchObject([{ body: "SECRET" }]);
      expect(filesWith("SECRET")).toEqual([]);
    },
  );

  it("takes the paper's progress and half-written answers, and leaves the season's file alone", async () => {
    const { services, disk, call, reading, create } = await annotated();
    const key = `read:${reading}/1`;
    await call("changeProgress", { changes: [{ field: "done", key, value: true }] });
    await call("keepDraft", { id: "a", at: 0, replaces: [], draft: { type: "answer", key, text: "Half", base: "" } });
    const entry = (await create())!;
    expect(await services.drafts.of(entry.uri)).toMatchObject([{ draft: { text: "Half" } }]);
    expect(services.paperProgress.pathIn(entry).done).toEqual([key]);
    expect(disk.textsUnder("")[seasonFile.slice(1)]).toBe(clubFiles[seasonFile]);
  });

  it("is not made while a note on the paper is being written", async () => {
    const { screen, call, reading, create } = await annotated();
    const draft = { type: "note", key: "page 1", kind: "note", target: { session: "" }, text: "Half" } as const;
    await call("keepDraft", { id: "a", at: 0, replaces: [], draft, reading });
    expect([await create(), screen.errors]).toEqual([undefined, [expect.stringContaining("note you are writing")]]);
  });

  it.each([
    ["Include my answers and questions", ["sessions/my-papers/1-offer.md"]],
    ["Keep them in my notes only", []],
  ])("takes the reader's questions as they choose (%s), and no other note", async (choice, expected) => {
    const user: User = ({ choices }) => choices.find((each) => [choice, "My papers"].includes(each));
    const { services, filesWith } = await openClub({ user });
    const { add, reading } = await openPdf(services, offer, offerDetails);
    await add({ ...highlight("n-1", reading, "pay", "How much?"), kind: "question" });
    await add(highlight("n-2", reading, "salary", "SECRET"));
    await services.run("idsrg.createSessionFromPaper", undefined);
    expect([filesWith("How much?"), filesWith("SECRET"), filesWith("Downloads")]).toEqual([expected, [], []]);
    expect(filesWith("SECRET", home)).toEqual([expect.stringMatching(/^my-papers \(.+\)\/1-offer\.md$/)]);
  });
});

it("an assistant gets a paper's text but none of the reader's notes, until it is withdrawn", async () => {
  const { services, filesWith } = await openClub(recordingUser());
  await (await openBoats(services)).change({ kind: "add", note: noteSaying("SECRET") });
  await services.run("idsrg.draftGuide", undefined);
  expect([filesWith("Harbour", "/reader/.idsrg").length, filesWith("SECRET", "/reader/.idsrg")]).toEqual([1, []]);
  await services.run("idsrg.stopSharingPaper", undefined);
  expect(filesWith("", "/reader/.idsrg")).toEqual([]);
});

const minutes = "## Minutes\n\n### We met\n";

/** Returns a function for each format that exports a session with a named question. */
async function exportsOf(audience: string, ending: string, filed = "") {
  const body = `::: point w1.g.1 by="Mei"\nWhy row?\n:::\n\n${ending}`;
  const { services } = await openClub({
    files: {
      "/club/sessions/web/season.md": `---\nid: web\ntitle: Web\n${audience}\n---\n`,
      "/club/sessions/web/1.md": `---\nid: w1\nnumber: 1\ntitle: A\nwhen: soon\nreadings: []\ngroups: [{ id: g, title: G }]\n---\n${body}`,
      [`/club/sessions/web/${minutesFileOf("1.md")}`]: filed,
    },
  });
  const entry = (await services.library.session("web/w1"))!;
  const content = { session: "w1", readings: [], pictures: [], notes: [], linksOf: () => ({}) };
  const options = fake<Parameters<typeof entry.asHtml>[0] & Parameters<typeof entry.asMarkdown>[0]>({
    content,
    css: "",
    locale: "en",
    pictureFile: () => undefined,
    drawingFile: () => undefined,
  });
  return [() => entry.asHtml(options, []), () => entry.asMarkdown(options, [])];
}

it("a public season's exports stop at minutes in the session's own file", async () => {
  for (const run of await exportsOf("", minutes)) expect(run).toThrow("1.md:13: This looks like minutes");
});

it.each([
  ["", "", minutes, []],
  ["audience: internal", minutes, "", ["Mei", "We met"]],
])(
  "with %j in season.md, an export has only the names and minutes allowed",
  async (audience, ending, filed, expected) => {
    const texts = (await exportsOf(audience, ending, filed)).map((run) => run());
    for (const text of texts) expect(text).toContain("Why row?");
    expect([...new Set(texts.join().match(/Mei|We met/g))].toSorted()).toEqual(expected);
  },
);

describe("publishing", () => {
  it("asks for the folder once, and later only about new text", async () => {
    const { prompts, user } = recordingUser({ input: "site" });
    const { services } = await openClub({ user });
    const update = async (): Promise<string[]> => {
      prompts.length = 0;
      await services.run("idsrg.updateSite", undefined);
      return prompts.map(({ kind }) => kind);
    };
    expect(await update()).toEqual(["input"]);
    expect(await update()).toEqual([]);
    site.unseen = [{ place: "Spring", lines: ["A new question"] }];
    expect([await update(), prompts[0]?.detail]).toEqual([["dialog"], "Spring (new):\n• A new question"]);
    expect(site.written).toHaveLength(3);

    const many = Array.from({ length: 30 }, (_, at) => `Line ${at}`);
    site.unseen = [["Why? · Mei"], many, ["How? · Ife"]].map((lines, at) => ({ place: `Session ${at + 1}`, lines }));
    await update();
    expect(prompts[0]?.detail).toMatch(
      /^Session 1 \(new\):\n• Why\? · Mei\n\nSession 2 \(new\):\n[^]*• and 10 more\n\nAnd 1 line of new text elsewhere\.$/,
    );

    site.unseen = [];
    await services.run("idsrg.publishSeason", undefined);
    expect(
      prompts.map(({ kind }) => kind),
      "unlike an update, publishing always asks",
    ).toEqual(["dialog", "input", "dialog"]);
    expect(prompts.at(-1)?.detail).toBe("Will be public:\n• The schedule");
  });

  it.each([
    ["~/site", "/reader/site"],
    ["~site", "/club/~site"],
  ])("to %s writes in %s", async (input, out) => {
    const { services } = await openClub(recordingUser({ input }));
    await services.run("idsrg.publishSeason", undefined);
    expect(site.out).toBe(out);
  });

  it("says where the site is for as long as its notification is unanswered, which the editor soon hides", async () => {
    const { user } = recordingUser({ input: "site" });
    let dismiss = (): void => {};
    const unanswered = new Promise<undefined>((resolve) => (dismiss = () => resolve(undefined)));
    const { services } = await openClub({
      user: (prompt) => (prompt.kind === "notification" ? unanswered : user(prompt)),
    });
    const shown = new Set<string>();
    const show = (text = "") => shown.add(text) && { dispose: () => shown.delete(text) };
    const status = vi.spyOn(window, "setStatusBarMessage").mockImplementation(fake(show));
    onTestFinished(() => status.mockRestore());
    await services.run("idsrg.publishSeason", undefined);
    await vi.waitFor(() => expect([...shown]).toEqual([expect.stringContaining("“/club/site”")]));
    dismiss();
    await vi.waitFor(() => expect([...shown]).toEqual([]));
  });

  it("from a task asks nothing, and is not remembered as the usual site", async () => {
    const { prompts, user } = recordingUser();
    const { services } = await openClub({ user });
    await services.run("idsrg.publishSeason", { season: "file:///club/sessions/spring", to: uriOf("/out") });
    expect([prompts, site.written.length, services.memory.get("site.folder")]).toEqual([[], 1, undefined]);
  });
});

it.each([
  ["<!-- Reword. -->", [expect.stringContaining("Run Move Private Text")]],
  ["", []],
])("a session says why it lacks a guide that has %j", async (comment, expected) => {
  const reading = `{ id: paper, role: primary, kind: paper, title: "${boats}", authors: [] }`;
  const guide = `---\nid: harbour\ntitle: Harbour\nreadings: [${reading}]\n---\n\nWords. ${comment}\n`;
  const { services } = await openClub({ files: { "/club/sessions/harbour/guide.md": guide } });
  const { problems } = (await services.library.session("spring/s1"))!;
  expect(problems.map(({ message }) => message).filter((text) => text.includes("“harbour”"))).toEqual(expected);
});
