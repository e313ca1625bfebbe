// A member works on two computers before they sync, and the organiser then renames things. Whichever side wins each
// conflict, and whatever its copy is called, no note, anchor, tick or paper disappears, and nothing private gets out.
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { isConflictCopy } from "#reading/conflict-copies";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { isPrivateNote, publicSession } from "#reading/publishing/privacy";
import { textsAfterMove } from "#reading/season/moved-text";
import { copyName, copySuffixes } from "#test/support/copy-names";
import { home, openPdf, pdfSaying, sharingAs } from "#test/support/stand-in/window";
import { boats, clubFiles, noteSaying, openClub, seasonFile, sessionFile } from "../fixtures/club";
import { folderWith, publishable } from "../../site/publishable";
import { putPromptsTo } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

type Files = Readonly<Record<string, string>>;
type Club = Awaited<ReturnType<typeof openClub>>;

const settings = sharingAs("ada");
const area = { left: 1, bottom: 2, right: 30, top: 40 };
const version = fingerprintOfBytes(new TextEncoder().encode(pdfSaying(boats)));
const groupFile = "/club/notes/spring/1-boats.ada.md";
const places = ["common", "desktop", "laptop"];

const mapFiles = (files: Files, change: (path: string, text: string) => readonly [string, string]): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => change(path, text)));
const under = (folder: string, files: Files): Files => mapFiles(files, (path, text) => [`${folder}/${path}`, text]);
const syncedFiles = ({ disk }: Club): Files => ({
  ...under("/club", disk.textsUnder("/club")),
  ...under(home, disk.textsUnder(home)),
});

const weekOf = async ({ library }: Services) =>
  (await library.openable()).find(({ session }) => session.readings[0]?.file !== undefined)!;

/** Writes a personal and a shared note, ticks a section and adds a paper, all named after `place`. */
async function workAt(place: string, files: Files): Promise<Files> {
  const pdf = `/reader/${place}.pdf`;
  const club = await openClub({ files: { ...files, [pdf]: pdfSaying(place) }, settings });
  const { services } = club;
  const entry = await weekOf(services);
  const citation = { reading: "boats", page: "1", quotation: "", area, version };
  for (const [body, audience] of [
    [`MINE-${place}`, "personal"],
    [`OURS-${place}`, "group"],
    ["REGRET", "group"],
  ] as const) {
    const note = { ...noteSaying(body, `n-${body.toLowerCase().replace("-", "")}`), citation, audience };
    await new GatheredNotes(services.notes, services.library).change(entry, { kind: "add", note });
  }
  await services.paperProgress.change(entry, [{ field: "done", key: `read:boats/${place}`, value: true }]);
  await openPdf(services, pdf, { title: place, authors: ["Ann Author"] });
  await services.notes.prepare((await services.library.session(place))!);
  await club.close();
  return syncedFiles(club);
}

const moving = (from: RegExp, to: string) => (files: Files) =>
  mapFiles(files, (path, text) => [path.replace(from, to), text]);
const editing = (from: string | RegExp, to: string) => (files: Files) =>
  mapFiles(files, (path, text) => [path, path.includes("/sessions/") ? text.replace(from, to) : text]);

const renames = {
  title: editing(boats, "That one from ATC"),
  readingId: editing("id: boats", "id: harbour"),
  week: (files: Files) => ({
    ...editing("id: s1\nnumber: 1", "id: s2\nnumber: 2")(files),
    "/club/sessions/spring/1-oars.md": clubFiles[sessionFile].replace(
      /id: boats.*pdf/,
      "id: oars, role: primary, kind: paper, title: Oars, authors: []",
    ),
  }),
  pdf: (files: Files) => moving(/boats\.pdf/, "final.pdf")(editing("boats.pdf", "final.pdf")(files)),
  sessionFile: moving(/(?<=sessions\/spring\/)1-boats\.md/, "7-small-harbours-revisited.md"),
  sharedNotes: moving(/1-boats\.ada\.md/, "Ada on small harbours.md"),
  personalNotes: moving(/spring \(club\)\/1-boats\.md/, "Papers/Harbours.md"),
  notesFolder: moving(/notes\/spring/, "notes/archive/2099"),
  seasonFolder: moving(/sessions\/spring/, "sessions/first-term"),
};

/** Ways to make the session's last paragraph private. */
const markings = [
  ["SECRET rent.", "$& #private"],
  ["SECRET", "<!-- $& -->"],
  ["## Money", "$& #private"],
  ["title: Boats", "$&\ndraft: true"],
  ["title: Boats", 'title: "Boats #private"'],
] as const;

const scenarios = fc.record({
  desktopWins: fc.array(fc.boolean(), { minLength: 10, maxLength: 10 }),
  marking: fc.constantFrom(...markings),
  renamed: fc.subarray(Object.keys(renames) as (keyof typeof renames)[]),
});

function sync(desktop: Files, laptop: Files, suffix: string, desktopWins: readonly boolean[]): Files {
  const conflicts = Object.keys(desktop).filter((path) => path in laptop && desktop[path] !== laptop[path]);
  const settled = conflicts.toSorted().flatMap((path, at) => {
    const [winner, loser] = desktopWins[at] ? [desktop, laptop] : [laptop, desktop];
    return [
      [path, winner[path]],
      [copyName(path, suffix), loser[path]],
    ];
  });
  return { ...desktop, ...laptop, ...Object.fromEntries(settled) };
}

async function workApart(): Promise<readonly [Files, Files]> {
  const common = await workAt("common", {
    [seasonFile]: "---\nid: spring\ntitle: Spring\npublish: [notes]\n---\n",
    [sessionFile]: `${clubFiles[sessionFile]}\n## Money\n\nWe discuss the SECRET rent.\n`,
  });
  return [await workAt("desktop", common), await workAt("laptop", common)];
}

let computers: ReturnType<typeof workApart> | undefined;

it.each(Object.entries(copySuffixes).map((each, at) => [...each, at] as const))(
  "nothing is lost or leaked with %s",
  async (_, suffix, at) => {
    const [desktop, laptop] = await (computers ??= workApart());
    const property = fc.property(scenarios, async ({ desktopWins, marking: [plain, marked], renamed }) => {
      const edited = {
        ...laptop,
        [seasonFile]: `${laptop[seasonFile]}Welcome.\n`,
        [sessionFile]: laptop[sessionFile]!.replace(plain, marked),
        [groupFile]: laptop[groupFile]!.replace("REGRET", "$& #private"),
      };
      const files = renamed.reduce<Files>(
        (all, name) => renames[name](all),
        sync(desktop, edited, suffix, desktopWins),
      );
      const club = await openClub({ files, settings });
      const { machine, disk, settle } = club;
      try {
        for (const path of Object.keys(clubFiles)) if (!(path in files)) disk.remove(path);
        let services = await machine.open("/club");
        const shown = async () => {
          const entry = await weekOf(services);
          return new GatheredNotes(services.notes, services.library, entry.session.paper).all(entry);
        };
        const publish = async () =>
          publishable(join(folderWith(disk.textsUnder("/club")), "sessions", (await weekOf(services)).seasonName));
        const expectSiteLikeEditor = async (isDisputed = false) => {
          const notes = await shown();
          expect(notes.map(({ citation }) => citation?.area)).toEqual(notes.map(() => area));
          expect(notes.filter(({ body }) => body.includes("REGRET")).map(isPrivateNote)).toEqual([true]);
          const shared = notes
            .filter((note) => note.audience === "group" && !isPrivateNote(note))
            .filter(({ body }) => !isDisputed || body === "OURS-common");
          const { text, content } = await publish();
          const gist = ({ body, citation }: (typeof notes)[number]) => [body, citation?.reading, citation?.area];
          expect(content.notes.get((await weekOf(services)).session.id)?.map(gist)).toEqual(shared.map(gist));
          expect(text).not.toMatch(/MINE|REGRET|SECRET/);
        };
        await settle();
        const entry = await weekOf(services);
        expect(entry.session.fileName).not.toContain(suffix);
        expect(JSON.stringify(publicSession(entry.session))).not.toContain("SECRET");
        await expect(publish()).rejects.toThrow(
          `1-boats${suffix}.md:1: This file is a conflict copy of ${entry.session.fileName}`,
        );
        expect(services.paperProgress.pathIn(entry).done.toSorted()).toEqual(
          places.map((place) => `read:${entry.session.paper}/${place}`),
        );
        expect((await services.library.standalone()).map(({ session }) => session.id)).toEqual(places);

        // The organiser settles the season's conflicts by hand.
        for (const [path, text] of Object.entries(files).filter(([each]) => each.includes("/sessions/")))
          if (path.includes(suffix)) disk.remove(path);
          else disk.put(path, text.replace(/\ndraft: true| #private/, "").replace("rent.", "$& #private"));
        await settle();
        await expect(publish()).rejects.toThrow("This is tagged as private");

        const { fileName } = entry.session;
        const folder = `/club/sessions/${entry.seasonName}`;
        const text = disk.textsUnder(folder)[fileName]!;
        for (const [name, after] of textsAfterMove(fileName, { text, moved: "" }, text.split("\n## Money")[0]!))
          disk.put(`${folder}/${name}`, after);
        await settle();
        // If either file may be the original, a note that one of them lacks may have been withdrawn.
        await expectSiteLikeEditor(renamed.includes("sharedNotes") && !isConflictCopy(copyName(groupFile, suffix)));

        services = await machine.open("/club");
        const screen = putPromptsTo(({ choices }) => choices.find((each) => each === "Merge"));
        await shown();
        await settle();
        expect([screen.errors, disk.paths.filter((path) => path.startsWith("/club") && path.includes(suffix))]).toEqual(
          [[], []],
        );
        expect((await shown()).flatMap(({ body }) => (body.includes("REGRET") ? [] : body)).toSorted()).toEqual(
          ["MINE", "OURS"].flatMap((word) => places.map((place) => `${word}-${place}`)),
        );
        await expectSiteLikeEditor();
      } finally {
        await club.close();
      }
    });
    const runs = process.env["FUZZ_RUNS"];
    await fc.assert(property, { endOnFailure: true, ...(runs ? { numRuns: Number(runs) } : { numRuns: 3, seed: at }) });
  },
);
