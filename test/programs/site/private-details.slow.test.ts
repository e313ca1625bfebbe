// A public season's calls and its sheet's extra columns never reach a file that Git would commit.
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { writeSeason } from "#programs/cli/write-season";
import { importSource } from "#reading/importer/season/source";
import { renderPage } from "#reading/page/page";
import { callOf } from "#reading/publishing/location";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { calendar } from "#reading/schedule/calendar";
import { fieldsOf, parseDetails } from "#reading/season/members-only";
import { textsAfterMove } from "#reading/season/moved-text";
import { readSeason } from "#reading/season/read-season";
import { readFolders } from "#programs/site/read/read-sources";
import { redactSeason } from "#programs/site/check/private-text";
import { createLabRegistry } from "#programs/site/read/read-labs";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { keepOutOfGit } from "#programs/site/write/repository";
import { projectRoot } from "#test/editor/paths";

function repository() {
  const root = mkdtempSync(join(tmpdir(), "private-details-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const git = (...args: string[]): string => execFileSync("git", args, { cwd: root, stdio: "pipe", encoding: "utf8" });
  git("init");
  const folder = join(root, "sessions/club");
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  const write = (name: string, text: string | Uint8Array): void => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  };
  const committable = (): string[] => git("ls-files", "-coz", "--exclude-standard").split("\0").filter(Boolean);
  const asMember = () => {
    const files = ["1-leases.md", details].map((fileName) => ({ fileName, source: read(fileName) }));
    return readSeason(read("season.md"), "club", files, createLabRegistry([])).season;
  };
  return {
    root,
    folder,
    git,
    read,
    write,
    edit: (name: string, from: string, to: string) => write(name, read(name).replace(from, to)),
    committed: () =>
      committable()
        .map((path) => `${path}: ${readFileSync(join(root, path), "utf8")}`)
        .join("\n"),
    import: async (text: string, ...columns: string[]) =>
      (await writeSeason(importSource(root, "club.txt", text), folder, columns)).report,
    /** Another member's copy, which has only what Git would commit. */
    clone: () => {
      const other = repository();
      for (const path of committable()) cpSync(join(root, path), join(other.root, path));
      return other;
    },
    asMember,
    /** The first session's room and call. */
    location: () => {
      const season = asMember();
      return [season.sessions[0]!.where, callOf(season, season.sessions[0]!)];
    },
    published: async () => {
      const labs = createLabRegistry([]);
      return JSON.stringify(redactSeason(await readSeasonFolder(folder, labs), "public", labs, Date.now()).season);
    },
  };
}

const details = "members-only/details.yaml";
const call = "https://us02web.zoom.us/j/81234567890?pwd=SECRET1";
const sheet = `Date,Paper,Presenter,Where,Notes
2099-01-05 16:00,Leases,Ann,${call} Passcode SECRET2,SECRET3 is on leave
2099-01-12 16:00,No meeting,,,SECRET4 is in hospital
2099-01-19 16:00,Tides,Bo,"Room 4, or https://calls.example/SECRET5",
`;
const page = `# Club

Everybody is welcome.

Join at [Zoom](${call}).
Passcode: SECRET2

Dial +1 301 715 8592,,SECRET3

## 5 January 2099

[Leases](https://papers.example/leases.pdf)

Bring a pencil.

Call: https://meet.google.com/SECRET4
`;
const events = `BEGIN:VCALENDAR
BEGIN:VEVENT
UID:1
DTSTART:20990105T160000Z
SUMMARY:Leases
LOCATION:https://meet.jit.si/SEC
 RET1
DESCRIPTION:Join at ${call}\\nPasscode: SECRET2
END:VEVENT
END:VCALENDAR`;

it.each([
  ["a sheet", sheet],
  ["a page", page],
  ["a calendar", events],
  ["a column of calls", `Date,Paper,Zoom\n2099-01-05,Leases,${call}\n`],
  ["a column of links", `Date,Paper,Link,Recording\n2099-01-05,Leases,${call},${call}\n`],
  ["a call beside a title", `Date,Paper\n2099-01-05,Leases ${call}\n2099-01-12,[Tides](${call})\n`],
  ["a table", `| Date | Paper | Status |\n|---|---|---|\n| 2099-01-05 | Leases | SECRET1 declined |\n`],
  ["a data file", `- date: 2099-01-05\n  paper: Leases\n  room: ${call}\n  remarks: SECRET2\n`],
])("keeps the private details of %s out of Git, however often it is imported", async (_, text) => {
  const club = repository();
  expect(await club.import(text)).not.toContain("have been moved");
  expect(club.committed()).toContain("Leases");
  expect(club.committed()).not.toMatch(/SEC\s*RET|81234567890/);
  expect(club.read(details)).toContain("SECRET");
  expect(await club.import(text)).toMatch(/already up to date\.\nTo preview/);
  expect(await club.import(text.replaceAll("SECRET", "SECRETNEW"))).not.toContain("differs");
  expect(club.committed()).not.toMatch(/SEC\s*RET/);
  expect(club.read(details)).toContain("SECRETNEW");
  expect(club.read(details)).not.toMatch(/SECRET[2-5]/);
  expect(await keepOutOfGit(await readFolders([club.folder]))).toEqual([]);
});

const map = "https://maps.app.goo.gl/AbC123";
const row = (cells: string, columns = "Where"): string => `Date,Paper,${columns}\n2099-01-05,Leases,${cells}\n`;

it.each([
  [row(`"Library, ${map}, or ${call}"`), `Library, ${map}`, call],
  [row("https://calls.example/club"), "Online", "https://calls.example/club"],
  [row(`${call},Attic`, "Zoom,Room"), "Attic", call],
  [row(call, "Call link"), undefined, call],
])("commits the room of %j whole, and gives members its call", async (text, where, link) => {
  const club = repository();
  await club.import(text);
  expect(fieldsOf(club.read("1-leases.md")).where).toBe(where);
  expect(club.committed()).not.toContain(link);
  expect(parseDetails(club.read(details))?.["1-leases.md"]?.call).toBe(link);
  expect(club.location()).toEqual([where, link]);
});

it("shows members the call, paragraphs and notes, and keeps the last two out of what may go out", async () => {
  const club = repository();
  await club.import(page);
  expect(club.asMember().body).toContain("SECRET2");
  expect(publicSeason(club.asMember()).body).not.toContain("SECRET");
  const table = repository();
  await table.import(sheet);
  const season = table.asMember();
  const session = season.sessions[0]!;
  expect([session.body.includes("SECRET3"), session.doubts]).toEqual([true, undefined]);
  expect(publicSession(session).body).not.toContain("SECRET");
  const header = (showsCall: boolean): string =>
    renderPage(season, session, [], createLabRegistry([]), { locale: "en-US", showsCall });
  expect(header(true)).toMatch(/Join the call: <a href="https:..us02web[^>]*>[^<]*<.a> Passcode SECRET2/);
  expect(header(false)).not.toContain("zoom.us");
  const exported = calendar(publicSeason(season), [publicSession(session)], { stamp: 0, locale: "en-US" }) ?? "";
  expect(exported.replaceAll("\r\n ", "")).toContain(`LOCATION:Online\\, ${call} Passcode SECRET2`);
  expect(exported).toContain(`URL:${call}`);
});

it("moves no paragraph on a guess", async () => {
  const club = repository();
  const welcome = "Welcome. Chat with us at https://discord.gg/abcdefg between meetings.";
  await club.import(`# Club\n\n${welcome}\n\n## 5 January 2099\n\n[Leases](https://papers.example/l.pdf)\n`);
  expect(club.read("season.md")).toContain(welcome);
});

it("moves a call that was typed into the room, but leaves any other link there", async () => {
  const club = repository();
  await club.import(row("Attic"));
  club.edit("1-leases.md", "Attic", `Attic or ${call}`);
  club.edit("season.md", "---\n", "---\nwhere: Hall, see https://club.example/directions\n");
  await keepOutOfGit(await readFolders([club.folder]));
  expect(club.committed()).not.toContain("zoom");
  expect(club.read("season.md")).toContain("Hall, see https://club.example/directions");
  expect(club.location()).toEqual(["Attic", call]);
});

const oldCall = "https://calls.example/SECRET1";

it.each([
  ["in the ignored file", "Attic (call link not published)", `Attic, or ${oldCall}`, "Attic"],
  ["whose room was edited", "Cellar (call link not published)", `Attic, or ${oldCall}`, "Cellar"],
  ["in its own file", `Attic, or ${oldCall}`, undefined, `Attic, or ${oldCall}`],
])("opens an older season's `where` %s, which then follows its page", async (_, committed, ignored, shown) => {
  const club = repository();
  await club.import(row(`"Attic, or ${oldCall}"`));
  club.edit("1-leases.md", '"Attic"', JSON.stringify(committed));
  club.write(details, ignored ? `1-leases.md:\n  where: ${ignored}\n` : "");
  expect(club.location()).toEqual([shown, oldCall]);
  const isEdited = shown === "Cellar";
  expect((await club.import(row('"Hall, or https://calls.example/SECRET2"'))).includes("differs")).toBe(isEdited);
  expect(club.location()).toEqual([isEdited ? "Cellar" : "Hall", "https://calls.example/SECRET2"]);
  expect(club.committed()).not.toMatch(/SECRET|not published/);
});

it("gives an older season the call from its sheet's column", async () => {
  const club = repository();
  await club.import(row(`Attic,${oldCall}`, "Room,Zoom"));
  club.edit(details, `  call: ${oldCall}\n`, "");
  expect(await club.import(row(`Attic,${call}`, "Room,Zoom"))).not.toContain("differs");
  expect(club.location()).toEqual(["Attic", call]);
});

it("gives a member without the ignored files the same website, and lets them import", async () => {
  const club = repository();
  await club.import(page);
  const member = club.clone();
  expect(await member.published()).toMatch(/Everybody is welcome[^]*Bring a pencil/);
  const table = repository();
  await table.import(sheet);
  expect(table.read("season.md")).toContain("2099-01-12 16:00: No meeting");
  const other = table.clone();
  expect(await other.import(sheet)).not.toContain("differs");
  expect(other.committed()).toBe(table.committed());
  expect(other.read(details)).toBe(table.read(details));
});

it("commits a column, or the calls, only once they are published", async () => {
  const club = repository();
  await club.import(sheet);
  await club.import(sheet, "Notes");
  expect(club.committed()).not.toContain("zoom");
  expect(await club.clone().published()).toContain("SECRET3 is on leave");
  club.edit("season.md", "---\n", "---\naudience: internal\n");
  await club.import(sheet);
  expect(club.committed()).not.toContain("zoom");
  club.edit("season.md", "---\n", "---\npublish: [call-links]\n");
  await keepOutOfGit(await readFolders([club.folder]));
  expect(club.read("1-leases.md")).toContain(call);
});

/** An internal season is stored whole, as every season used to be. */
async function storedWhole() {
  const club = repository();
  club.write("season.md", "---\nid: club\ntitle: Club\naudience: internal\n---\n");
  await club.import(sheet);
  expect(club.read("1-leases.md")).toContain(call);
  club.edit("season.md", "audience: internal\n", "");
  club.write("1-leases.md", `${club.read("1-leases.md")}\n## Minutes\n\nWe agreed.\n`.replaceAll("\n", "\r\n"));
  return club;
}

it.each(["import", "publication"])("moves an existing season once, at its next %s", async (occasion) => {
  const club = await storedWhole();
  const run = async () =>
    occasion === "import" ? club.import(sheet) : (await keepOutOfGit(await readFolders([club.folder]))).join();
  expect(await run()).toContain(`moved to ${details}`);
  expect(club.committed()).not.toContain("SECRET");
  expect(
    club
      .read(details)
      .match(/SECRET\d/g)
      ?.toSorted()
      .join(""),
  ).toBe("SECRET1SECRET2SECRET3SECRET4SECRET5");
  expect(club.read("1-leases.md")).toMatch(/^(?:[^\n]*\r\n)*We agreed.\r\n$/);
  expect(await run()).not.toContain("moved");
  expect(await club.import(sheet)).toContain("already up to date");
});

it("moves an internal season's calls in the command that makes its site public", async () => {
  const club = repository();
  club.write("season.md", "---\nid: club\ntitle: Club\ngroup: Club\naudience: internal\n---\n");
  await club.import(row(`Attic,${call}`, "Room,Zoom"));
  expect(club.read("1-leases.md")).toContain(call);
  const args = [join(projectRoot, "dist/cli.js"), "site", club.folder, "--out", "site", "--audience", "public"];
  execFileSync(process.execPath, args, { cwd: club.root, stdio: "pipe" });
  expect(club.read("season.md")).toContain("audience: public");
  expect(club.read("1-leases.md")).not.toContain(call);
  expect(club.read(details)).toContain(call);
}, 120_000);

it("imports into a season that names no group, and leaves it so", async () => {
  const club = repository();
  club.write("season.md", "---\nid: club\ntitle: Club\n---\n");
  await club.import(row(`Attic,${call}`, "Room,Zoom"));
  expect(club.read("season.md")).not.toContain("group:");
  expect(club.asMember()?.sessions).toHaveLength(1);
});

it("moves nothing while a file is unsaved, or is not UTF-8", async () => {
  const club = await storedWhole();
  const before = club.committed();
  expect(await keepOutOfGit(await readFolders([club.folder]), [join(club.folder, "season.md")])).toEqual([]);
  expect(club.committed()).toBe(before);
  club.write("1-leases.md", Buffer.concat([Buffer.from(club.read("1-leases.md")), Buffer.of(0xe9)]));
  await expect(keepOutOfGit(await readFolders([club.folder]))).rejects.toThrow(/1-leases.md.*UTF-8/);
  expect(club.read("group-page.md")).toBe(sheet);
});

it("never overwrites an ignored file that has an error", async () => {
  const club = repository();
  await club.import(sheet);
  club.write(details, "1-leases.md: [");
  await expect(club.import(sheet)).rejects.toThrow(`${details} has an error`);
});

it("makes the members' papers ignore themselves, and says if Git already tracks them", async () => {
  const club = repository();
  await club.import(sheet);
  club.write("../../papers/members-only/tides.pdf", "%PDF-1.4");
  expect(await keepOutOfGit(await readFolders([club.folder]))).toEqual([]);
  expect(club.committed()).not.toContain("tides.pdf");
  club.git("add", "--force", "papers");
  expect(await keepOutOfGit(await readFolders([club.folder]))).toEqual([expect.stringContaining("git rm --cached")]);
});

it("ignores a members-only folder that was made by hand", async () => {
  const { folder, write, committed, import: importPage } = repository();
  await importPage("Date,Paper\n2027-01-05,Leases\n2027-01-12,Logs\n");
  write("members-only/budget.md", "SECRET");
  await keepOutOfGit(await readFolders([folder]));
  expect(committed()).not.toContain("SECRET");
});

it("neither commits nor quotes a sheet's text once it has been made private", async () => {
  const { folder, read, write, committed, import: importPage } = repository();
  const sheet = "Date,Paper,Presenter\n2027-01-05,Leases,Zqann\n2027-01-12,Logs,Bo\n";
  await importPage(sheet);
  const text = read("1-leases.md");
  for (const [name, after] of textsAfterMove("1-leases.md", { text, moved: "" }, text.replace(/^presenter.*\n/m, "")))
    write(name, after);
  await keepOutOfGit(await readFolders([folder]));
  expect(committed()).not.toContain("Zqann");
  const { report } = await writeSeason(importSource(folder, "club.txt", sheet), folder, [], { usesSheet: true });
  expect(committed() + report + (await importPage(sheet))).not.toContain("Zqann");
});
