// Every file operation of a save or a move fails in turn, either once or from then on. No saved text or anchor is lost,
// a save that was confirmed is on disk, and repeating one that failed stores it exactly once.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { isSummary } from "#reading/model/note";
import type { NoteChange } from "#reading/notes/note-change";
import { isExhaustive } from "#test/support/sample";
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

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const papers = { lamps: "Keeping the Harbour Lamps Lit", tides: "Tides of the Northern Channel" };
type Paper = keyof typeof papers;
const added = (id: string, paper: Paper, body: string): NoteChange => ({
  kind: "add",
  note: highlight(id, paper, `passage of ${id}`, body),
});

async function openWindow(machine: Machine, paper: Paper) {
  machine.disk.guides = "none";
  const page = await openPdf(await machine.open(), `/reader/${paper}.pdf`, { title: papers[paper], authors: [] });
  const { reading, call } = page;
  return {
    save: (change: NoteChange) => call("changeNote", { change, records: [], reading }),
    bodies: async () => (await call("ready", {})).notes.map(({ body }) => body),
  };
}

const filesOf = ({ disk }: Machine): Record<string, string> =>
  Object.fromEntries(
    Object.entries(disk.textsUnder("")).flatMap(([path, text]) =>
      path.includes("/storage/homes/") ? [] : [[`/${path}`, text]],
    ),
  );

/** Makes one operation fail, and with `isLasting` all later ones. Returns a function that ends this and names it. */
function injectFault({ disk }: Machine, failing: number, isLasting: boolean): () => string | undefined {
  let count = 0;
  let failed: string | undefined;
  disk.beforeRequest = (request) => {
    if (count++ !== failing && !(isLasting && failed)) return;
    failed ??= request;
    throw new Error("EIO: i/o error");
  };
  return () => {
    disk.beforeRequest = () => {};
    return failed;
  };
}

/** Returns the files of a reader who has two notes on the first paper, and none on the second. */
async function library(): Promise<Record<string, string>> {
  const machine = new Machine({ "/reader/lamps.pdf": pdfSaying("lamps"), "/reader/tides.pdf": pdfSaying("tides") });
  const { save } = await openWindow(machine, "lamps");
  for (const body of ["one", "two"]) await save(added(`n-${body}`, "lamps", body));
  machine.close();
  return filesOf(machine);
}

const saves: readonly [string, Paper, NoteChange, before: string[], after: string[]][] = [
  ["adding a note", "lamps", added("n-new", "lamps", "new"), ["one", "two"], ["one", "two", "new"]],
  ["editing", "lamps", { kind: "edit", id: "n-one", fields: { body: "new" } }, ["one", "two"], ["new", "two"]],
  ["deleting", "lamps", { kind: "delete", id: "n-one" }, ["one", "two"], ["two"]],
  ["a paper's first note", "tides", added("n-new", "tides", "new"), [], ["new"]],
];

it.each(saves)("%s loses no text, whichever operation fails", async (_, paper, change, before, after) => {
  const files = await library();
  let refusals = 0;
  for (const isLasting of [false, true]) {
    for (let failing = 0, failed: string | undefined = ""; failed !== undefined; failing++) {
      const machine = new Machine(files);
      const first = await openWindow(machine, paper);
      const endFault = injectFault(machine, failing, isLasting);
      const isSaved = await first.save(change).then(Boolean, () => false);
      failed = endFault();
      if (!isSaved) refusals++;
      const where = `${failed}, operation ${failing}${isLasting ? " and later" : ""}`;
      // A lock that was left behind expires.
      machine.disk.advanceClock(60_000);
      const next = await openWindow(machine, paper);
      expect(isSaved ? [after] : [before, after], where).toContainEqual(await next.bodies());
      await next.save(change);
      await pause(1000);
      expect(await next.bodies(), where).toEqual(after);
      if (paper === "tides") expect(await (await openWindow(machine, "lamps")).bodies(), where).toEqual(["one", "two"]);
      machine.close();
    }
  }
  expect(refusals).toBeGreaterThan(20);
});

const around = { prefix: "when ", suffix: " again", start: 40 };
const paperNotes = `${home}/pdfs/Keeping the Harbour Lamps Lit.md`;
const club = { "/club/sessions/spring/9-test.md": `${sessionText()}\n## Outage #private\n\nIt lasted.\n` };

/** A reader's two notes, and something that moves them. */
interface Move {
  /** Whether the notes are shared on a group's session, rather than on a paper of the reader's own. */
  readonly isShared?: boolean;
  /** Rearranges the files beforehand, as another program would. */
  readonly arrange?: (files: Record<string, string>) => void;
  /** The choices that the reader makes whenever they are offered. */
  readonly choices: readonly string[];
  /** By default, the move follows from a message about the files. */
  readonly run?: (services: Services, page: Awaited<ReturnType<typeof openPage>>) => Promise<unknown>;
  /** The start of the path of the only file that has the first note in the end. */
  readonly target: string;
}

const renaming =
  (to: string) =>
  (files: Record<string, string>): void => {
    files[to] = files[paperNotes]!;
    delete files[paperNotes];
  };
const createSession: Move["run"] = (services) => services.run("idsrg.createSessionFromPaper", undefined);

const moves: Readonly<Record<string, Move>> = {
  "creating a session": { choices: ["My papers"], run: createSession, target: `${home}/my-papers (` },
  "creating a session from a renamed file": {
    arrange: renaming(`${home}/Lamps.md`),
    choices: ["My papers"],
    run: createSession,
    target: `${home}/Lamps.md`,
  },
  "moving a located file back": {
    arrange: renaming("/out/Lamps.md"),
    choices: ["Locate…", "Move It Back"],
    target: `${home}/pdfs/Lamps.md`,
  },
  "merging a copy": {
    arrange: (files) => {
      files[paperNotes.replace(".md", ".sync-conflict-20270105-101500.md")] = files[paperNotes]!;
      files[paperNotes] = files[paperNotes]!.replace(/^\*\*.*n-first[^]*?FIRST\n\n/m, "");
    },
    choices: ["Merge"],
    target: paperNotes,
  },
  "merging a Git conflict": {
    arrange: (files) => {
      const sides = /^(\*\*.*n-first[^]*?FIRST\n)\n(\*\*[^]*)/m;
      files[paperNotes] = files[paperNotes]!.replace(sides, "<<<<<<< HEAD\n$2=======\n$1>>>>>>> laptop\n");
    },
    choices: ["Merge"],
    target: paperNotes,
  },
  "copying a note back from another file": {
    arrange: (files) => {
      const [before = "", cut = ""] = files[paperNotes]!.split(/^(?=.*\^n-second$)/m);
      Object.assign(files, { [paperNotes]: `${before}![[Essay]]\n`, [`${home}/Essay.md`]: cut });
    },
    choices: ["Copy Back"],
    target: paperNotes,
  },
  "taking notes out of the group's folder": {
    isShared: true,
    choices: ["to my personal folder"],
    run: async (services) => {
      await services.library.noteFolders.setSharing(uriOf("/club"), { isShared: false, member: "ada" });
      await services.run("idsrg.chooseNotesLocation", undefined);
    },
    target: `${home}/spring (club)/`,
  },
  "tagging a shared note as private": {
    isShared: true,
    choices: [],
    run: (_, { save }) => save({ kind: "edit", id: "n-first", fields: { body: "FIRST #private" } }).catch(() => {}),
    target: `${home}/spring (club)/`,
  },
  "reattaching a shared note to private text": {
    isShared: true,
    choices: [],
    run: (_, { save }) => {
      const target = { session: "s9", section: "section-outage-private" };
      return save({ kind: "edit", id: "n-first", fields: { target } }).catch(() => {});
    },
    target: `${home}/spring (club)/`,
  },
};

async function openPage(services: Services, { isShared }: Move) {
  const { call, reading } = isShared
    ? { ...(await openSession(services, (await services.library.session("s9"))!)), reading: undefined }
    : await openPdf(services, "/reader/lamps.pdf", { title: papers.lamps, authors: [] });
  return { call, save: (change: NoteChange) => call("changeNote", { change, records: [], reading }) };
}

function machineWith(files: Record<string, string>, { isShared }: Move): Machine {
  const machine = new Machine(files, isShared ? sharingAs("ada") : {});
  machine.disk.guides = "none";
  return machine;
}

/** Whether a request replaces, moves or deletes a notes file. An ordinary run fails only a sample of the others. */
const changesNotes = (request: string): boolean =>
  /^(?:move |write (?!.*\.tmp$))(?!\/reader\/storage|.*\/(?:sessions|\.idsrg)\/).*\.(?:md|anchors\.json)/.test(request);

describe.each(Object.entries(moves))("%s", (_, move) => {
  const answer = choosing(move.choices, { path: "/out/Lamps.md" });
  let files: Record<string, string>;
  const saved = new Map<string, object>();

  beforeEach(async () => {
    const machine = machineWith({ "/reader/lamps.pdf": pdfSaying("lamps"), ...club }, move);
    const { save } = await openPage(await machine.open("/club"), move);
    for (const body of ["FIRST", "SECOND"]) {
      const citation = { reading: move.isShared ? "one" : "lamps", page: "1", quotation: "the lamps", around };
      const id = `n-${body.toLowerCase()}`;
      const { note } = await save({ kind: "add", note: { ...highlight(id, "", "", body), citation } });
      saved.set(id, { body: expect.stringContaining(body), citation, created: note!.created });
    }
    machine.close();
    files = filesOf(machine);
    move.arrange?.(files);
  });

  /** Carries out the move on a fresh machine, whose requests from then on pass through `intercept`. */
  async function carryOut(intercept: (machine: Machine) => void): Promise<Machine> {
    const machine = machineWith(files, move);
    const services = await machine.open("/club");
    let startAnswering = (): void => {};
    const isAnswering = new Promise<void>((resolve) => void (startAnswering = resolve));
    world.answer = (...prompt) => isAnswering.then(() => answer(...prompt));
    const page = await openPage(services, move);
    await pause(5000);
    intercept(machine);
    startAnswering();
    await move.run?.(services, page);
    await pause(30_000);
    machine.disk.beforeRequest = () => {};
    return machine;
  }

  /** Checks the notes that a later window finds, once the reader has answered its messages too. */
  async function expectNotesWhole(machine: Machine, where: string): Promise<void> {
    machine.disk.advanceClock(60_000);
    const services = await machine.open("/club");
    world.answer = answer;
    await openPage(services, move);
    await pause(30_000);
    const all = await services.notes.index.notesOfEach(await services.library.everywhere());
    const found = all.flat().filter((note) => !isSummary(note));
    machine.close();
    expect(new Set(found.map(({ id }) => id)), where).toEqual(new Set(saved.keys()));
    for (const note of found) expect(note, where).toMatchObject(saved.get(note.id)!);
  }

  it("loses no text, anchor or date, whichever operation fails", async () => {
    const requests: string[] = [];
    (await carryOut(({ disk }) => void (disk.beforeRequest = (request) => void requests.push(request)))).close();
    const faults = requests.flatMap((request, at) => [false, true].map((isLasting) => ({ request, at, isLasting })));
    expect(requests.filter(changesNotes).length).toBeGreaterThan(0);
    for (const { request, at, isLasting } of faults.filter(
      (fault, index) => isExhaustive || changesNotes(fault.request) || index % 23 === 0,
    )) {
      const machine = await carryOut((each) => injectFault(each, at, isLasting));
      await expectNotesWhole(machine, `${request}, operation ${at}${isLasting ? " and later" : ""}`);
    }
  });

  it.runIf(move === moves["creating a session"]).each(["drafts", "PDF"])(
    "hands the notes over although moving the %s fails",
    async (part) => {
      const machine = machineWith(files, move);
      const services = await machine.open("/club");
      world.answer = answer;
      const page = await openPage(services, move);
      const step = part === "drafts" ? vi.spyOn(services.drafts, "move") : vi.spyOn(services.paperFiles, "attach");
      step.mockRejectedValue(new Error("EIO"));
      await move.run?.(services, page);
      await pause(30_000);
      const holders = Object.entries(filesOf(machine)).filter(
        ([path, text]) => path.startsWith(move.target) && text.includes("FIRST"),
      );
      machine.close();
      expect(step).toHaveBeenCalled();
      expect(holders).not.toEqual([]);
    },
  );

  it("completes although each file is busy for a moment", async () => {
    const refused = new Set<string>();
    const machine = await carryOut(({ disk }) => {
      disk.beforeRequest = (request) => {
        if (!changesNotes(request) || request.endsWith(".tmp") || refused.has(request)) return;
        refused.add(request);
        throw new Error("EBUSY");
      };
    });
    const holders = Object.entries(filesOf(machine))
      .filter(([path, text]) => /^(?!.*\/\.|\/reader\/storage).*\.md$/.test(path) && text.includes("FIRST"))
      .map(([path]) => path.slice(0, move.target.length));
    expect(holders).toEqual([move.target]);
    await expectNotesWhole(machine, "");
  });
});
