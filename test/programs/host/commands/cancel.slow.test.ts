// Cancel means that nothing happened. Every command is run along each path through its prompts, and each prompt is
// dismissed in turn.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import type { CommandName } from "#programs/host/platform/commands";
import type { PublishRequest, RenderProgress } from "#programs/site/publishing";
import { projectRoot } from "#test/editor/paths";
import { world } from "#test/support/stand-in/vscode";
import { highlight, openPdf, pdfSaying, uriOf } from "#test/support/stand-in/window";
import { noteSaying, offer, offerDetails, openBoats, openClub, sessionFile } from "../fixtures/club";
import type { Prompt } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
// The publisher works on the real disk, so this one writes to the stand-in's.
vi.mock("#programs/site/publishing", () => ({
  prepareSite: async ({ out }: PublishRequest) => ({
    published: [],
    withheld: [],
    warnings: [],
    seasons: [],
    unseen: [{ place: "Spring", lines: ["Words."] }],
    leaving: [],
    async write({ isCancelled }: RenderProgress) {
      await Promise.resolve();
      if (isCancelled?.()) throw new Error("Publishing was cancelled.");
      world.disk.put(`${out}/index.html`, "Words.");
    },
  }),
  doubtsInSeason: async () => [],
  movedPassages: async () => [],
  withBorrowedGuides: async (folders: readonly string[]) => folders,
  readFolders: async () => [],
  keepOutOfGit: async () => [],
  objectionToPages: async () => undefined,
  workflowPath: "site.yml",
  writeWorkflow: async () => world.disk.put("/club/site.yml", ""),
  startPreviewServer: async () => ({ url: "https://preview.example/", dispose: () => {} }),
}));

// Fake timers would not wait for a module to load.
beforeAll(async () => {
  await import("#programs/host/commands/authoring/authoring");
  await import("#programs/host/commands/export-session");
  await import("#reading/finding");
  await import("#simulator/lab-kit/compiler/compiling");
});

const annotation = (session: string) => ({
  type: "Annotation",
  bodyValue: `On ${session}`,
  target: `urn:idsrg:session:${session}`,
});

const files = {
  "/club/sessions/autumn/season.md":
    "---\nid: autumn\ntitle: Autumn\n---\n<!-- key -->\n| Term | Meaning |\n|---|---|\n| quay | A landing |\n",
  "/club/sessions/autumn/1-lamps.md": "---\nid: lamps\nnumber: 1\ntitle: Lamps\nmeeting: 2099-10-01\n---\n",
  "/club/notes/spring/1-boats.md": "## Note ^n-old\n\nOld.\n",
  "/club/labs/mine.lab.ts": "export default {};\n",
  "/reader/page.csv": "Date,Paper\n2099-01-08,Tides\n2099-01-15,Ferries\n",
  "/reader/library.bib": "@misc{a, title = {Tides}, file = {pdfs/tides.pdf}}",
  "/reader/pdfs/tides.pdf": pdfSaying("Tides"),
  "/reader/two.json": JSON.stringify({
    type: "AnnotationCollection",
    first: { items: ["gone", "lost"].map(annotation) },
  }),
};

interface Case {
  /**
   * A command that "asks" has a prompt that can be cancelled, and one that "writes" also changes something if none is.
   * Any other is "silent".
   */
  readonly does: "silent" | "asks" | "writes";
  /** Brings the window into the state that the command needs, and returns its argument. */
  readonly given?: (services: Services) => unknown;
  /** The files to choose in an Open dialog. */
  readonly opens?: readonly string[];
  /** The error that some choice rightly leads to. Any other means that the test has not reached the prompts. */
  readonly mayFail?: RegExp;
}

const silent: Case = { does: "silent" };
const asks: Case = { does: "asks" };
const writes: Case = { does: "writes" };

const inSession = async (services: Services): Promise<undefined> => void (await openBoats(services));

async function withNotes(services: Services) {
  const { change, entry } = await openBoats(services);
  await change({ kind: "add", note: noteSaying("First") });
  await change({ kind: "add", note: noteSaying("An aside #private", "n-2") });
  return { kind: "note", entry, note: (await services.notes.index.notesOf(entry))[0] };
}

async function inOwnPaper(services: Services): Promise<undefined> {
  const { add, reading } = await openPdf(services, offer, offerDetails);
  await add({ ...highlight("n-1", reading, "salary", "How much?"), kind: "question" });
}

async function withAttachment(services: Services): Promise<undefined> {
  const { entry } = await openBoats(services);
  const readings = ["boats", "oars"].map((id) => ({ ...entry.session.readings[0]!, id, title: id }));
  const both = { ...entry, session: { ...entry.session, readings } };
  for (const { id } of readings) await services.paperFiles.attach(both, id, uriOf(offer));
  services.sessions.currentPanel!.update(both);
}

async function withSharedPaper(): Promise<undefined> {
  const { sharePaper } = await import("#programs/host/commands/guides/shared-papers");
  await sharePaper({ title: "Tides", authors: [], pdf: offer, project: "/club", content: { pages: [], labels: [] } });
}

async function inEarlierVersion(services: Services) {
  const { versionUri } = await import("#programs/host/notes/versions/version-file-system");
  const file = services.notes.index.destinationOf((await withNotes(services)).entry).markdown;
  await services.notes.history.record(file);
  const folder = services.versions.folderOf(file);
  return versionUri(services.versions, folder, (await services.versions.list(folder)).at(-1)!);
}

const cases: Readonly<Record<CommandName, Case | readonly Case[]>> = {
  addPaper: { ...silent, given: inOwnPaper },
  addQuestion: writes,
  addQuestions: writes,
  addSimulation: writes,
  addToCalendar: { ...writes, given: inSession },
  askGroup: asks,
  attachNote: { ...silent, given: withNotes },
  annotatePaper: { ...writes, given: inSession },
  attachPaper: { ...writes, given: inSession, opens: [offer] },
  breakRule: asks,
  bringBackVersion: { ...silent, given: inEarlierVersion },
  checkGuide: { ...asks, given: inSession },
  checkHistory: { ...asks, opens: ["/reader/history.edn"] },
  checkLab: asks,
  chooseNotesLocation: { ...writes, opens: ["/reader/Documents"] },
  clearNotesFilter: silent,
  compareVersions: { ...asks, given: withNotes },
  continueReading: silent,
  copyBibtex: writes,
  copyCitation: writes,
  copyLink: { ...silent, given: inSession },
  copyMcpConfiguration: silent,
  createSessionFromPaper: { ...writes, given: inOwnPaper },
  deleteNote: { ...writes, given: withNotes },
  detachPaper: { ...writes, given: withAttachment },
  discuss: silent,
  draftGuide: { ...writes, given: inSession },
  exportAnnotations: { ...writes, given: withNotes },
  exportCalendar: { ...writes, mayFail: /has a date/ },
  exportPage: writes,
  exportSession: { ...writes, given: withNotes },
  filterNotes: { ...writes, given: withNotes },
  findInPaper: { ...silent, given: inOwnPaper },
  findInSession: { ...silent, given: inSession },
  getReadings: silent,
  goBack: silent,
  goForward: silent,
  importAnnotations: { ...writes, opens: ["/reader/two.json"] },
  importPage: { ...asks, opens: ["/reader/page.csv", "/reader/pdfs/tides.pdf"] },
  importPapers: { ...writes, opens: ["/reader/library.bib", "/reader/pdfs"] },
  markRead: { ...silent, given: withNotes },
  markUnread: { ...silent, given: withNotes },
  makePrivate: { ...silent, mayFail: /Select some text/ },
  makePublic: silent,
  movePrivateText: silent,
  moveSeason: asks,
  newHighlight: asks,
  newNote: asks,
  newQuestion: asks,
  newSession: [asks, { ...writes, given: () => uriOf(offer) }],
  newSimulation: writes,
  newTodo: asks,
  open: asks,
  openGlossary: silent,
  openGroup: { ...asks, opens: ["/club"] },
  openGuide: asks,
  openLibrary: silent,
  openLink: asks,
  openNote: { ...silent, given: withNotes },
  openNotesFile: asks,
  openPaper: { ...asks, given: async (services) => void (await withAttachment(services)) },
  openRunAsText: { ...silent, given: () => uriOf("/club/run.labrun.json") },
  openRunInText: { ...silent, given: () => "lab: raft" },
  openSavedRun: { ...asks, opens: ["/club/run.labrun.json"] },
  openSession: asks,
  openSimulationSource: writes,
  openToSide: asks,
  preview: { ...silent, given: () => uriOf(sessionFile) },
  publishSeason: writes,
  readArticle: { ...asks, mayFail: /Enter a web address/ },
  readPdf: { ...asks, opens: [offer] },
  refresh: silent,
  removePaper: { ...silent, given: inOwnPaper },
  runSessionSimulation: silent,
  runSimulation: asks,
  searchNotes: asks,
  showSimulation: { ...silent, given: () => uriOf("/club/labs/mine.lab.ts") },
  showSimulationGuide: silent,
  showSource: { ...silent, given: inSession },
  splitPaper: { ...silent, given: inOwnPaper },
  startExercise: writes,
  startHere: silent,
  startRoute: writes,
  stopSharingPaper: { ...writes, given: withSharedPaper },
  sweep: asks,
  toggleFocus: { ...silent, given: inSession },
  updateSite: writes,
};

function casesOf(id: string): readonly Case[] {
  const name = id.replace(/^idsrg\./, "");
  const found = name.startsWith("runSimulation.") ? silent : new Map(Object.entries(cases)).get(name);
  if (!found) throw new Error(`Add ${id} to the cases, with whatever it needs to reach its prompts.`);
  return [found].flat();
}

/** Long lists are sampled: their entries lead to the same prompts. */
function answersTo({ kind, choices }: Prompt, { opens }: Case): readonly string[] {
  if (kind === "open") return opens ?? expect.fail("The case names no file to open.");
  if (kind === "input") return ["site"];

  return choices.length <= 5 ? choices : [choices[0]!, choices.at(-1)!];
}

/** Gives the `answers`, and dismisses every later prompt. Returns the first of those, and whether anything changed. */
async function run(id: string, { given, mayFail }: Case, answers: readonly string[]) {
  const prompts: Prompt[] = [];
  let before: unknown;
  const user = async (prompt: Prompt): Promise<string | undefined> => {
    const at = prompts.push(prompt) - 1;
    // The work before a notification is not taken back, but dismissing it must do nothing more.
    if (at === answers.length && prompt.kind === "notification") {
      await settle();
      before = snapshot();
    }
    return answers[at];
  };
  const { machine, services, screen, settle, close } = await openClub({ files, user });
  const snapshot = () =>
    structuredClone({
      files: machine.disk.textsUnder(""),
      settings: machine.settings,
      stored: [services.context.globalState, services.context.workspaceState].map((state) =>
        state.keys().map((key) => [key, state.get(key)]),
      ),
      elsewhere: [screen.edits, world.clipboard],
    });
  const subject = await given?.(services);
  await settle();
  const initial = (before = snapshot());
  await services.run(id, subject);
  // A notification's answer waits for a settling of its own.
  await settle().then(settle).then(settle);
  const dismissed = prompts[answers.length];
  const after = snapshot();
  const path = [...answers, ...(dismissed ? [`dismissing “${dismissed.title}”`] : [])].join(" → ");
  expect(
    screen.errors.filter((error) => !mayFail?.test(error)),
    `errors after ${path}`,
  ).toEqual([]);
  if (dismissed) expect(after, path).toEqual(before);
  // A command that carried on would be stopped by its next question here, but not by a user who answers it.
  const questions = prompts.slice(answers.length + 1).filter(({ kind }) => kind !== "notification");
  expect(questions, `questions after ${path}`).toEqual([]);
  await close();
  return { dismissed, hasChanged: JSON.stringify(after) !== JSON.stringify(initial) };
}

/** Enough for the longest command, and a bound for notifications that offer their remaining buttons again. */
const depthMax = 8;

async function explore(
  id: string,
  each: Case,
  answers: readonly string[] = [],
): Promise<Awaited<ReturnType<typeof run>>[]> {
  const outcomes = [await run(id, each, answers)];
  const { dismissed } = outcomes[0]!;
  const next = dismissed && answers.length < depthMax ? answersTo(dismissed, each) : [];
  for (const answer of dismissed?.kind === "notification" ? next.slice(0, 1) : next)
    outcomes.push(...(await explore(id, each, [...answers, answer])));
  return outcomes;
}

const manifest = JSON.parse(readFileSync(join(projectRoot, "package.json"), "utf8")) as {
  readonly activationEvents: readonly string[];
  readonly contributes: { readonly commands: readonly { readonly command: string }[] };
};

const registered = new Set([
  ...manifest.contributes.commands.map(({ command }) => command),
  ...manifest.activationEvents.flatMap((event) => /^onCommand:(.+)/.exec(event)?.[1] ?? []),
]);

it.each([...registered])("cancelling %s changes nothing", async (id) => {
  for (const each of casesOf(id)) {
    const outcomes = await explore(id, each);
    const canCancel = outcomes.some(({ dismissed }) => dismissed && dismissed.kind !== "notification");
    expect(canCancel, "whether the command asks anything").toBe(each.does !== "silent");
    if (each.does === "writes")
      expect(
        outcomes.map(({ hasChanged }) => hasChanged),
        "the paths that change something",
      ).toContain(true);
  }
});

it("asks again after Read All of It without a notification, which a meeting hides", async () => {
  const { services, filesWith, screen } = await openClub({
    user: ({ kind, choices }) =>
      kind === "notification"
        ? undefined
        : kind === "input"
          ? "site"
          : (choices.find((each) => each === "Read All of It") ?? choices[0]),
  });
  await services.run("idsrg.publishSeason", undefined);
  expect(filesWith("Words.", "/club/site")).toEqual(["index.html"]);
  expect(screen.commands.join()).not.toMatch(/zen|toggle/i);
});

it("offers the Pages workflow although the site's folder is typed in another case, as on Windows", async () => {
  const offered: string[] = [];
  const { services, settle } = await openClub({
    user: ({ kind, choices }) =>
      kind === "notification" ? void offered.push(...choices) : kind === "input" ? "/Club/site" : choices[0],
  });
  await services.run("idsrg.publishSeason", undefined);
  await settle();
  expect(offered).toContain("Add Pages Workflow");
});
