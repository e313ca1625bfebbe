// Keeping notes and call links out of Git rewrites people's files, however they were written.
import { execFileSync } from "node:child_process";
import { linkSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { writeSeason } from "../../../src/cli/write-season";
import { importSource } from "../../../src/importer/season/source";
import { addNotes } from "../../../src/reading/notes/notes";
import { parseSession } from "../../../src/reading/session/parse-session";
import { redactSeason } from "../../../src/site/private-text";
import { setKeptLines } from "../../../src/reading/session/kept-lines";
import { publishableSeason } from "../../../src/site/public-season";
import { createLabRegistry } from "../../../src/site/read-labs";
import { readSeasonFolder } from "../../../src/site/read-season-folder";
import { findExposures } from "../../../src/site/repository";
import { seasonText, siteProject } from "../../site-project";

const seasonFile = "sessions/spring/season.md";

function repository(files: Readonly<Record<string, string | Uint8Array>>) {
  const { root, season, write } = siteProject();
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  execFileSync("git", ["init"], { cwd: root, stdio: "pipe" });
  for (const [path, content] of Object.entries(files)) write(path, content);
  return {
    root,
    write,
    published: async () => {
      const labs = createLabRegistry([]);
      const source = redactSeason(await readSeasonFolder(season, labs), undefined, labs, Date.now());
      const { content } = await publishableSeason(source, labs, []);
      return JSON.stringify([content.season, ...content.notes]);
    },
    read: (path: string) => readFileSync(join(root, path)),
    warnings: async () => (await findExposures([season])).map(({ warning }) => warning).join(),
    fix: async (...unsaved: string[]) => {
      for (const { fix } of await findExposures([season])) await fix?.apply(unsaved.map((path) => join(root, path)));
    },
  };
}

it("changes no session if one is in an encoding that can only be guessed", async () => {
  const cyrillic = Buffer.concat([Buffer.from(seasonText()), Buffer.from([0xc7, 0xe0, 0xeb])]);
  const { read, fix } = repository({ [seasonFile]: cyrillic });
  const other = read("sessions/spring/1-consensus.md");
  await expect(fix()).rejects.toThrow(/season.md.*UTF-8/);
  expect([read(seasonFile), read("sessions/spring/1-consensus.md")]).toEqual([cyrillic, other]);
});

it("does not rely on a .gitignore in UTF-16, which Windows PowerShell writes and Git cannot read", async () => {
  const rules = Buffer.from("\uFEFFnotes/\r\n", "utf16le");
  const { read, warnings, fix } = repository({ ".gitignore": rules, "notes/spring/2-clocks.md": "Mine\n" });
  expect(await warnings()).toContain("expose your notes");
  await expect(fix()).rejects.toThrow(/.gitignore.*UTF-8/);
  expect(read(".gitignore")).toEqual(rules);
});

it.each(["\n", "\r\n"])("moves a call link out of a place with two paragraphs (%j)", async (ending) => {
  const season = (where: string): string =>
    `---\nid: spring\nwhere: ${where}\n\ntitle: Spring\n---\n`.replaceAll("\n", ending);
  const { read, fix } = repository({ [seasonFile]: season("|\n  Room 4\n\n  https://call.example/SECRET") });
  await fix();
  expect(String(read(seasonFile))).toBe(season('"Room 4 (call link not published)"'));
  expect(String(read("call-links.txt"))).toContain("https://call.example/SECRET");
});

const leasesFile = "sessions/spring/3-leases.md";
const call = "https://calls.example/room/SECRETROOM";

it("publishes a shared highlight without the call link that follows it", async () => {
  const { read, write, published } = repository({ [seasonFile]: seasonText("publish: [notes]\n") });
  const quote = { exact: "last time", prefix: "", suffix: `.\nWe meet at ${call}`, start: 0 };
  const { session } = parseSession(String(read("sessions/spring/1-consensus.md")), "1.md", createLabRegistry([]));
  const note = { id: "n-1", kind: "highlight", done: false, body: "", created: "", modified: "" } as const;
  const texts = addNotes({ markdown: "", anchors: "" }, session, [{ ...note, target: { session: session.id, quote } }]);
  write("notes/spring/1-consensus.md", texts!.markdown);
  write("notes/spring/1-consensus.anchors.json", texts!.anchors);
  const site = await published();
  expect([site.includes('"exact":"last time"'), site.includes("SECRETROOM")]).toEqual([true, false]);
});

it("moves a copy of the call link out of `recording`, and a comment out of `where`", async () => {
  const { read, write, fix, warnings } = repository({ [seasonFile]: seasonText().replace(call, "$& # SECRETPIN") });
  write(leasesFile, String(read(leasesFile)).replace("https://video.example/3", call));
  await fix();
  expect(`${read(leasesFile)}${read(seasonFile)}`).not.toContain("SECRET");
  expect(String(read("call-links.txt"))).toContain(`recording: ${call}`);
  expect(await warnings()).toBe("");
});

it.each([call, "Passcode: SECRETCODE"])("still withholds “%s” if it is typed after the move", async (secret) => {
  const { read, write, fix, warnings, published } = repository({
    [seasonFile]: `${seasonText()}Join ${call} after https://papers.example/holder\n`,
  });
  await fix();
  write(leasesFile, `${read(leasesFile)}\nNext week: ${secret}\n`);
  const site = await published();
  expect(site.match(/SECRET(?:ROOM|CODE)/g)).toBeNull();
  expect(site).toContain("https://papers.example/holder");
  expect(await warnings()).toContain("3-leases.md");
});

it.each([
  ["Room", "Attic https://zoom.us/j/1?pwd=SECRET", ""],
  ["Room", "Attic passcode SECRET", ""],
  ["Zoom", "https://zoom.us/j/1?pwd=SECRET", ""],
  ["Notes", "https://zoom.us/j/1", "Same link. Password: SECRET today"],
])("moves a call out of an import's records, which still fit together (%s: %s)", async (column, cell, nextCell) => {
  const { root, read } = repository({});
  const folder = join(root, "sessions/club");
  const sheet = `Date,${column},Paper\n2099-01-08,${cell},"Old Logs"\n2099-01-15,${nextCell},Lamps\n`;
  await writeSeason(importSource(root, "club.csv", sheet), folder, []);
  for (const { fix } of await findExposures([folder])) await fix?.apply();
  const page = String(read("sessions/club/group-page.md"));
  const corrections = String(read("sessions/club/group-page.json"));
  expect(page + corrections).not.toContain("SECRET");
  expect(Object.keys(JSON.parse(corrections).files)).toEqual(page.trim().split("\n").slice(1));
});

it("finishes moving a call that an earlier release took out of the stored sheet only", async () => {
  const removed = [
    "2099-01-08,Old Logs,https://zoom.us/j/1?pwd=SECRET",
    "2099-01-15,Locks,Same link. Password: SECRET",
  ];
  const kept = "Date,Paper,Notes\n2099-01-01,Lamps,\n";
  const sheet = `${kept}${removed.join("\n")}\n`;
  const { root, read, write } = repository({});
  const folder = join(root, "sessions/club");
  await writeSeason(importSource(root, "club.csv", kept), folder, []);
  write("sessions/club/group-page.json", JSON.stringify({ source: "club.csv", removed }));
  write(
    "sessions/club/group-page.md",
    sheet.replace(/https\S+/, "(call link not published)").replace("SECRET", "(not published)"),
  );
  for (const { fix } of await findExposures([folder])) await fix?.apply();
  expect(String(read("sessions/club/group-page.json"))).not.toContain("SECRET");
  const { page } = await writeSeason(importSource(root, "club.csv", sheet), folder, []);
  expect(page.sessions.map(({ title }) => title)).toEqual(["Lamps"]);
});

it.each(["https://zoom.us/j/1?pwd=SECRET", "https://calls.example/SECRET", "passcode SECRET"])(
  "keeps a removed row out after %s has moved, until the sheet gives it another paper",
  async (detail) => {
    const row = `2099-01-08,Attic ${detail},Old Logs`;
    const sheet = `Date,Room,Paper\n${row}\n2099-01-15,Attic,Lamps\n`;
    const { root, read, write } = repository({});
    const folder = join(root, "sessions/club");
    const titles = async (text: string) =>
      (await writeSeason(importSource(root, "club.csv", text), folder, [])).page.sessions.map(({ title }) => title);
    await titles(sheet.replace(`${row}\n`, ""));
    write("sessions/club/group-page.json", JSON.stringify({ source: "club.csv", removed: [row] }));
    expect(await titles(sheet)).toEqual(["Lamps"]);
    for (const { fix } of await findExposures([folder])) await fix?.apply();
    expect(String(read("sessions/club/group-page.json"))).not.toContain("SECRET");
    expect(String(read("sessions/club/group-page.md"))).not.toContain("SECRET");
    expect(String(read("call-links.txt"))).toContain(detail);
    expect(await findExposures([folder])).toEqual([]);
    expect(await titles(sheet)).toEqual(["Lamps"]);
    expect(await titles(sheet.replace("Old Logs", "New Locks"))).toEqual(["New Locks", "Lamps"]);
  },
);

it("has no warning once the only call has moved, whatever words stood beside it", async () => {
  const { write, fix, warnings } = repository({ "sessions/spring/rules.md": `Join ${call}, no passcode needed.` });
  await fix();
  write("sessions/spring/phones.md", "Red teams find that PIN 1234 opens one phone in ten.");
  expect(await warnings()).toBe("");
});

it("leaves a paper's link that starts like the place of a removed row", async () => {
  const link = "https://conference.example/2099/papers/lamps";
  const row = "2099-01-08,https://conference.example/2099,Old Logs";
  const sheet = `Date,Room,Paper\n${row}\n2099-01-15,Attic,Lamps ${link}\n`;
  const { root, read, write } = repository({});
  const folder = join(root, "sessions/club");
  await writeSeason(importSource(root, "club.csv", sheet.replace(`${row}\n`, "")), folder, []);
  write("sessions/club/group-page.json", JSON.stringify({ source: "club.csv", removed: [row] }));
  write("sessions/club/group-page.md", sheet);
  for (const { fix } of await findExposures([folder])) await fix?.apply();
  expect(String(read("sessions/club/group-page.md"))).toContain(link);
  expect(await findExposures([folder])).toEqual([]);
});

it("moves a password beside a call, and leaves one in ordinary prose", async () => {
  const prose = "\nKerberos never sends the password: it derives a key.\n";
  const { read, write, fix } = repository({ [seasonFile]: `${seasonText()}\nPassword: SECRETWORD\n${prose}` });
  const leases = `${read(leasesFile)}${prose}`;
  write(leasesFile, `${leases}\nZoom password: SECRETWORD\n`);
  await fix();
  expect(String(read(leasesFile))).toBe(`${leases}\nZoom password: (not published)\n`);
  expect(String(read(seasonFile))).toContain(`Password: (not published)\n${prose}`);
});

it.each([seasonFile, ".gitignore", "call-links.txt"])("changes no session while %s is unsaved", async (path) => {
  const { read, fix } = repository({});
  await expect(fix(path)).rejects.toThrow("unsaved changes");
  expect(String(read("sessions/spring/1-consensus.md"))).toContain(call);
});

it("replaces a file instead of writing into it, so that an interruption cannot truncate it", async () => {
  const { root, read, fix } = repository({});
  linkSync(join(root, seasonFile), join(root, "original"));
  await fix();
  expect(String(read("original"))).toBe(seasonText());
  expect(String(read(seasonFile))).not.toContain(call);
});

it("keeps warning of a call link in front matter that is too broken to edit", async () => {
  const { fix, warnings } = repository({ [seasonFile]: seasonText("group: a: b\n") });
  await fix();
  expect(await warnings()).toContain("season.md");
});

it("says who can read a sheet's notes that are not on the website", async () => {
  const { root, write, warnings } = repository({});
  const session = readFileSync(join(root, "sessions/spring/1-consensus.md"), "utf8");
  expect(await warnings()).not.toContain("schedule’s notes");
  write("sessions/spring/1-consensus.md", setKeptLines(["Notes: Ada is away"])(session));
  expect(await warnings()).toContain(
    "notes on session 1 are not on the website, but anyone who can see the repository",
  );
});
