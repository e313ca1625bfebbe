// Whatever happens to sessions, folders and sharing, every note stays on its paper, and a personal one never enters a
// group's folder.
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { libraryNotes } from "#programs/host/notes/library-notes";
import { type NoteAudience, noteAudiences, readingOfNote } from "#reading/model/note";
import { world } from "#test/support/stand-in/vscode";
import { highlight, home, Machine, openPdf, pause, pdfSaying, uriOf } from "#test/support/stand-in/window";
import { paste } from "#test/reading/importer/table-folder";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const titles = ["Counting Ferries on a River", "Tide Tables for Small Harbours"];
const clubs = ["/north", "/south"];

const pick = fc.nat(11);
const steps = fc.array(
  fc.oneof(
    {
      weight: 4,
      arbitrary: fc.record({
        kind: fc.constant("write"),
        pick,
        audience: fc.constantFrom(undefined, ...noteAudiences),
      }),
    },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant("move"), pick }) },
    fc.record({ kind: fc.constant("import"), rows: fc.shuffledSubarray(titles, { minLength: 1 }) }),
    {
      weight: 6,
      arbitrary: fc.record({
        kind: fc.constantFrom(
          "remove",
          "rename",
          "change id",
          "replace paper",
          "rename season",
          "switch folder",
          "share",
        ),
        pick,
      }),
    },
  ),
  { minLength: 10, maxLength: 14 },
);
type Steps = typeof steps extends fc.Arbitrary<infer Value> ? Value : never;

interface Written {
  readonly id: string;
  readonly title: string;
  body: string;
  audience: NoteAudience;
}

const titleOf = ({ session }: SessionEntry): string => session.readings[0]?.title ?? "";
const nth = <T>(items: readonly T[], index: number): T | undefined => items[index % items.length];

async function play(script: Steps): Promise<void> {
  const machine = new Machine(Object.fromEntries(titles.map((title, at) => [`/reader/p${at}.pdf`, pdfSaying(title)])));
  const { disk } = machine;
  disk.guides = "none";
  const seasons = new Map(clubs.map((club) => [club, `${club}/sessions/spring`]));
  const importInto = async (season: string, rows: readonly string[]): Promise<void> => {
    const sheet = ["Date,Paper,Presenter", ...rows.map((title, at) => `2099-03-1${at},${title},Ann`)].join("\n");
    for (const [name, text] of Object.entries((await paste(disk.textsUnder(season), sheet)).save()))
      disk.put(`${season}/${name}`, text);
  };
  for (const season of seasons.values()) await importInto(season, titles);
  let folder = clubs[0]!;
  let services = await machine.open(folder);
  for (const [at, title] of titles.entries())
    (await openPdf(services, `/reader/p${at}.pdf`, { title, authors: ["Ann"] })).panel.dispose();

  const leaks: string[] = [];
  disk.changed.event(({ uri: { path } }) => {
    if (!path.startsWith("/reader/") && disk.textsUnder("")[path.slice(1)]?.includes("personal text")) leaks.push(path);
  });
  const written: Written[] = [];
  const pages = async () => (await services.library.openable()).filter((each) => titles.includes(titleOf(each)));
  const gathered = () => new GatheredNotes(services.notes, services.library);
  const rename = (from: string, to: string) => disk.rename(uriOf(from), uriOf(to));

  for (const [at, step] of script.entries()) {
    world.answer = (labels) => (labels[0] === "input" ? "ada" : undefined);
    const season = seasons.get(folder)!;
    const sessions = Object.entries(disk.textsUnder(season)).filter(([name]) => /^\d/.test(name));
    const [name, source = ""] = ("pick" in step && nth(sessions, step.pick)) || [];
    switch (step.kind) {
      case "write": {
        const page = nth(await pages(), step.pick)!;
        const isShared = page.origin !== "pdf" && services.library.noteFolders.sharingIn(uriOf(folder)).isShared;
        const audience = (await gathered().group(page))
          ? (step.audience ?? (isShared ? "group" : "personal"))
          : "personal";
        const note = highlight(`n-${at}`, page.session.paper!, "the tide", `${audience} text ${at}.`);
        const onSection =
          at % 3 === 0 && ({ kind: "note", citation: undefined, answers: `read:${page.session.paper}/${at}` } as const);
        await gathered().change(page, { kind: "add", note: { ...note, ...onSection, audience: step.audience } });
        written.push({ id: note.id, title: titleOf(page), body: note.body, audience });
        break;
      }
      case "move": {
        const note = nth(written, step.pick);
        const page = nth(
          (await pages()).filter((each) => titleOf(each) === note?.title),
          step.pick,
        );
        if (!note || !page) break;
        note.audience = note.audience === "personal" && (await gathered().group(page)) ? "group" : "personal";
        note.body = `${note.audience} text ${at}.`;
        await gathered().change(page, {
          kind: "edit",
          id: note.id,
          fields: { body: note.body, audience: note.audience },
        });
        break;
      }
      case "import":
        await importInto(season, step.rows);
        break;
      case "remove":
        if (name) disk.remove(`${season}/${name}`);
        break;
      case "rename":
        if (name) await rename(`${season}/${name}`, `${season}/9-renamed-${at}.md`);
        break;
      case "change id":
        if (name)
          disk.put(`${season}/${name}`, source.replace(step.pick < 6 ? /^id: .*/m : /(?<=- )id: .*/, `id: x${at}`));
        break;
      case "replace paper":
        if (name)
          disk.put(
            `${season}/${name}`,
            source.replace(/ title: .*/, ` title: ${titles.find((each) => !source.includes(` title: "${each}`))}`),
          );
        break;
      case "rename season":
        seasons.set(folder, season + at);
        for (const file of Object.keys(disk.textsUnder(season)))
          await rename(`${season}/${file}`, `${season}${at}/${file}`);
        break;
      case "switch folder":
        folder = clubs.find((each) => each !== folder)!;
        services = await machine.open(folder);
        break;
      case "share":
        await services.library.noteFolders.setSharing(uriOf(folder), { isShared: step.pick < 8, member: "ada" });
        break;
    }
    await services.library.refresh();
    await pause(1000);
    const hasDone = (...kinds: readonly string[]) => script.slice(0, at + 1).some(({ kind }) => kinds.includes(kind));
    for (const page of await pages()) {
      const shown = (await gathered().all(page)).filter((note) => readingOfNote(note) === page.session.paper);
      const describe = ({ body, audience }: Pick<(typeof shown)[number], "body" | "audience">) => `${body} ${audience}`;
      const expected = written
        .filter(({ title }) => title === titleOf(page))
        .map(describe)
        .toSorted();
      // A reading that is given another title keeps its notes too, since the title may only have been corrected.
      expect(shown.map(describe).toSorted(), `step ${at}, ${page.uri}`).toEqual(
        hasDone("replace paper") ? expect.arrayContaining(expected) : expected,
      );
    }
    const { sessions: annotated, unmatched } = await libraryNotes(services.notes, services.library);
    const listed = [...annotated, ...unmatched].flatMap(({ notes }) => notes.map(({ id }) => id));
    expect([new Set(listed), leaks]).toEqual([new Set(written.map(({ id }) => id)), []]);
    // A session that is given another paper, or another id for it, keeps its file.
    for (const title of hasDone("replace paper", "change id") ? [] : titles) {
      const files = Object.values(disk.textsUnder(home)).filter((text) => text.includes(`# Notes on “${title}`));
      expect([[], [true]], `step ${at}`).toContainEqual(files.map((text) => text.includes("citekey:")));
    }
  }
  machine.close();
}

it(
  "every note stays on its paper, and a personal one stays out of the groups' folders",
  { timeout: 600_000 },
  async () => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync");
    await fc
      .assert(fc.property(steps, play), {
        seed: 7,
        numRuns: Number(process.env["FUZZ_RUNS"] ?? 20),
        endOnFailure: true,
      })
      .finally(() => vi.useRealTimers());
  },
);
