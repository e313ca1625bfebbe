// Whatever a member does with default settings, nothing personal reaches the group's folder. If they share their notes,
// it gets only those written in the group's own sessions, and none from a PDF's own tab or an import.
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import type { NoteChange } from "#reading/notes/note-change";
import type { Draft } from "#programs/wire/drafts/draft";
import { isExhaustive } from "#test/support/sample";
import {
  highlight,
  Machine,
  openPdf,
  openSession,
  type Page,
  pause,
  pdfSaying,
  uriOf,
} from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const groupTitle = "Scheduling Boats in a Small Harbour";
const club = {
  "/club/sessions/spring/season.md": "---\nid: spring\ntitle: Spring\n---\n",
  "/club/sessions/spring/1-boats.md": `---\nid: s1\nnumber: 1\ntitle: Boats\nreadings: [{ id: boats, role: primary, kind: paper, title: ${groupTitle} }]\n---\n`,
};
/** What earlier releases left in a group's folder, including another member's PDF with the name of one of ours. */
const leftovers = {
  "/club/notes/spring/1-boats.md": "## Note ^n-old\n\nOld.\n",
  "/club/notes/pdfs/papers.json": JSON.stringify({
    version: 1,
    fingerprints: { paper: "1-a" },
    details: { paper: { title: "Another Member's Paper" } },
  }),
};

/** Every secret word starts with "secret". Only the group's own paper has no secret title. */
const pdfs = {
  outside: { path: "/reader/Downloads/secretname.pdf", title: "The Secrettitle of a Submission" },
  inside: { path: "/club/ignored/secretinside.pdf", title: "A Secretdraft of My Own" },
  namesake: { path: "/reader/Downloads/paper.pdf", title: "Secretnamesake and Its Uses" },
  guided: { path: "/reader/Downloads/secretraft.pdf", title: "In Search of an Understandable Consensus Algorithm" },
  group: { path: "/reader/Downloads/secretcopy.pdf", title: groupTitle },
};
const places = [...Object.keys(pdfs), "spring/s1", "classics/raft"];
const acts = [
  "view",
  "note",
  "highlight",
  "answer",
  "area",
  "import",
  "draft",
  "undo",
  "confirm",
  "add",
  "restart",
] as const;
type Act = (typeof acts)[number];

async function open(services: Services, place: string): Promise<Page & { readonly reading?: string }> {
  const pdf = Object.entries(pdfs).find(([name]) => name === place)?.[1];
  if (pdf) return openPdf(services, pdf.path, { title: pdf.title, authors: ["Secretauthor"] });
  const page = await openSession(services, (await services.library.session(place))!);
  // In the same editor group, a session would take the place of its PDF's tab.
  Object.assign(page.panel, { viewColumn: 2 });
  return page;
}

/** Returns whether the act stored `word`. */
async function perform(services: Services, place: string, act: Act, word: string): Promise<boolean> {
  const { call, reading } = await open(services, place);
  const id = `n-${word.replace(/\D/g, "")}`;
  const cited = highlight(id, reading ?? "boats", word);
  const note = { ...cited, kind: "note", body: word, citation: reading ? cited.citation : undefined } as const;
  const change = (next: NoteChange) => call("changeNote", { change: next, records: [], reading });
  const keep = (draft: Draft) => call("keepDraft", { id, at: 0, replaces: [], draft, reading });
  switch (act) {
    case "note":
    case "highlight":
    case "answer":
      await change({
        kind: "add",
        note: { note, highlight: cited, answer: { ...note, answers: "check:problem" } }[act],
      });
      return true;
    case "undo":
      await change({ kind: "add", note });
      await change({ kind: "delete", id });
      await change({ kind: "add", note });
      return true;
    case "import":
      await call("addNotes", { notes: [note], reading });
      return true;
    case "draft":
      await keep({ type: "answer", key: word, text: word, base: "" });
      return true;
    case "restart":
      // The next window finishes this save.
      await keep({ type: "change", key: word, change: { kind: "add", note } });
      return true;
    case "area":
      if (reading) await call("savePicture", { reading, id, bytes: new TextEncoder().encode(word) });
      return reading !== undefined;
    case "confirm":
      if (reading && place !== "group")
        await call("saveDetails", { reading, details: { title: "Secretconfirmed", authors: [] } });
      return false;
    case "add":
      await services.run("idsrg.addPaper", undefined);
      return false;
    case "view":
      return false;
  }
}

it("leaves no secret word in the group's folder, and loses none", async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom(...places), fc.constantFrom(...acts)), {
    minLength: 12,
    maxLength: 20,
  });
  const property = fc.property(steps, fc.boolean(), fc.boolean(), async (all, hasLeftovers, isSharing) => {
    const files = Object.values(pdfs).map(({ path }) => [path, pdfSaying(path)]);
    const machine = new Machine({ ...club, ...(hasLeftovers && leftovers), ...Object.fromEntries(files) });
    const before = machine.disk.textsUnder("/club");
    let services = await machine.open("/club");
    if (isSharing) await services.library.noteFolders.setSharing(uriOf("/club"), { isShared: true, member: "ada" });
    const stored: string[] = [];
    for (const [at, [place, act]] of all.entries()) {
      const isShared = isSharing && place === "spring/s1" && act !== "draft" && act !== "import";
      const word = `${isShared ? "shared" : "secret"}${at}word`;
      if (await perform(services, place, act, word)) stored.push(word);
      if (act === "restart") services = await machine.open("/club");
      await pause(10_000);
    }
    machine.close();
    const changed = Object.entries(machine.disk.textsUnder("/club")).filter(([path, text]) => before[path] !== text);
    expect(changed.filter((file) => !isSharing || /secret/i.test(file.join()))).toEqual([]);
    const everything = JSON.stringify(machine.disk.allTextsUnder(""));
    expect(stored.filter((word) => !(word.startsWith("shared") ? changed.join() : everything).includes(word))).toEqual(
      [],
    );
  });
  await fc.assert(property, {
    numRuns: Number(process.env["FUZZ_RUNS"] ?? (isExhaustive ? 10 : 5)),
    endOnFailure: true,
  });
});
