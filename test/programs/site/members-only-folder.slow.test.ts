// What Git has of a season, what only its members-only folder has, and what a clone then publishes.
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { withMembersOnly } from "#programs/cli/members-only";
import { writeSeason } from "#programs/cli/write-season";
import { readFolders } from "#programs/site/read/read-sources";
import { keepOutOfGit } from "#programs/site/write/repository";
import { importSource } from "#reading/importer/season/source";
import { textsAfterMove } from "#reading/season/moved-text";
import { callEntries } from "#reading/season/private-record";
import { reading, season, session } from "./club-folder";
import { movedSeason, organiserWith, secretsIn, textsUnder } from "./organiser";
import { folderWith } from "./publishable";

const plain = { "season.md": season(), "1-a.md": session(1) };
const seasonIn = async (folder: string) => (await readFolders([folder]))[0]!.season;
const tend = (folder: string) => withMembersOnly([folder], false, async () => 0);

describe("the ignore rules", () => {
  it("are in place when a stop recommends the folder, and cover a folder that is made by hand in a clone", async () => {
    const owner = organiserWith({ ...plain, "1-a.md": session(1, "Ours #private") });
    await expect(owner.prepare()).rejects.toThrow("1-a.md:10");
    owner.write("members-only/1-a.md", "SECRETpasted");
    owner.commit();
    const other = owner.clone();
    other.write("members-only/1-a.md", "SECRETsent");
    other.commit();
    expect([secretsIn([owner.history(), other.history()]), other.read("1-a.md")]).toEqual([[], owner.read("1-a.md")]);
  });

  it("outlast the tracked rule of 0.14.0 in a linked working tree, and in a season that is renamed", async () => {
    const { git, commit, write, root } = organiserWith(plain);
    commit();
    const linked = join(folderWith({}), "linked");
    git("worktree", "add", linked);
    await tend(join(linked, "sessions/club"));
    write("../renamed/members-only/1-a.md", "SECRETtext");
    expect(git("-C", root, "status", "--porcelain")).toBe("");
  });

  it("are not written to a folder that a stray .git file names", async () => {
    const root = folderWith({ ".git": "gitdir: elsewhere\n", "sessions/club/members-only/1-a.md": "Ours" });
    await tend(join(root, "sessions/club"));
    expect(["elsewhere", "sessions/club/members-only/.gitignore"].map((name) => existsSync(join(root, name)))).toEqual([
      false,
      true,
    ]);
  });

  it("leave alone a project that lies in a folder of that name", async () => {
    const root = folderWith({});
    await writeSeason(
      importSource(root, "a.csv", "Date,Paper\n2099-01-05,Leases\n"),
      join(root, "members-only/sessions/club"),
      [],
    );
    expect(existsSync(join(root, "members-only/.gitignore"))).toBe(false);
  });

  it("stop publishing while Git tracks a private file, until the advice is followed", async () => {
    const { git, prepare, read, folder } = organiserWith({ ...plain, "members-only/minutes/1-a.md": "Ours" });
    git("add", "-A");
    await expect(prepare()).rejects.toThrow(`git rm -r --cached ${join(folder, "members-only")}`);
    git("rm", "-r", "--cached", join(folder, "members-only"));
    git("add", "-A");
    await prepare();
    expect(read("members-only/minutes/1-a.md")).toBe("Ours");
  });
});

describe("a folder that has gone", () => {
  it("is reported, and restored byte for byte, without the files that were deleted before", async () => {
    const { git, commit, folder, publish, run, personal } = organiserWith(movedSeason);
    await publish();
    commit();
    rmSync(join(folder, "members-only/season.md"));
    expect((await run("--dry-run")).text).toMatch(/Its last version is .*season\.md/);
    const before = textsUnder(folder);
    git("clean", "-xdf");
    expect((await run("--dry-run")).text).toContain("--restore");
    await run("--restore");
    const { "members-only/.members-only.txt": _, "members-only/.gitignore": __, ...kept } = before;
    expect(textsUnder(folder)).toMatchObject(kept);
    expect([existsSync(join(folder, "members-only/season.md")), git("status", "--porcelain")]).toEqual([false, ""]);
    expect(secretsIn(textsUnder(personal))).toContain("SECRETkeeper");
  });

  it("does not replace a file that has been written again, and says where its earlier text is", async () => {
    const { folder, read, run, write } = organiserWith({ ...plain, "members-only/minutes/1-a.md": "SECRETold" });
    await tend(folder);
    rmSync(join(folder, "members-only"), { recursive: true });
    write("members-only/minutes/1-a.md", "New");
    await tend(folder);
    const [, versions = ""] = /earlier text is in (.*)\./.exec((await run("--restore")).text) ?? [];
    expect([read("members-only/minutes/1-a.md"), secretsIn(textsUnder(versions))]).toEqual(["New", ["SECRETold"]]);
  });

  it("does not return in a new season that takes the place of a deleted one", async () => {
    const { folder, root } = organiserWith({ ...plain, "members-only/minutes/1-a.md": "SECRETold" });
    await tend(folder);
    rmSync(folder, { recursive: true });
    for (const sheet of ["Date,Paper\n2099-01-05,Leases\n", "Date,Paper\n2099-01-06,Leases\n"])
      await withMembersOnly([folder], true, () =>
        writeSeason(importSource(root, "a.csv", sheet), folder, []).then(() => 0),
      );
    expect(secretsIn(textsUnder(folder))).toEqual([]);
  });
});

describe("a season that 0.14.0 moved", () => {
  it("opens whole, before and after its private session and picture have left Git", async () => {
    const { folder, publish, commit, history, read } = organiserWith(movedSeason);
    const unseen = ["SECRETcall", "SECRETpicture"];
    const shown = secretsIn(movedSeason).filter((word) => !unseen.includes(word));
    expect(secretsIn(await seasonIn(folder))).toEqual(shown);
    expect(secretsIn(await publish())).toEqual([]);
    commit();
    const after = await seasonIn(folder);
    expect([secretsIn(after), secretsIn(history())]).toEqual([shown, []]);
    expect(after.sessions[2]).toMatchObject({
      fileName: "3-retreat.md",
      storedAs: "members-only/3-retreat.md",
      isPrivate: true,
    });
    expect([read("members-only/details.yaml"), read("members-only/linked-files/img/board.svg")]).toEqual([
      movedSeason["members-only/details.yaml"],
      movedSeason["img/board.svg"],
    ]);
  });

  it("gives a picture back once public text links to it", async () => {
    const { publish, edit } = organiserWith(movedSeason);
    await publish();
    edit("2-tides.md", "Tides turn.", "![Board](img/board.svg)");
    expect(secretsIn(await publish())).toEqual(["SECRETpicture"]);
  });

  it("keeps a picture back if public text links to another of the same name", async () => {
    const { publish, edit, write, read } = organiserWith(movedSeason);
    await publish();
    edit("2-tides.md", "Tides turn.", "[Theirs](https://other.example/board.svg), unlike board.svg.");
    await publish();
    write("new/board.svg", "<svg></svg>");
    edit("2-tides.md", "unlike board.svg", "![Ours](new/board.svg)");
    await publish();
    expect(read("img/board.svg")).toBe("");
  });

  it("follows sessions whose files swap their names", async () => {
    const { git, commit, folder, read, write } = organiserWith({
      ...movedSeason,
      "members-only/details.yaml": "1-boats.md:\n  call: ours\n",
    });
    await tend(folder);
    commit();
    git("-C", folder, "mv", "1-boats.md", "moved.md");
    git("-C", folder, "mv", "2-tides.md", "1-boats.md");
    git("-C", folder, "mv", "moved.md", "2-tides.md");
    write("members-only/minutes/2-tides.md", "## Minutes\n\nOn tides\n");
    await tend(folder);
    const [boats, tides] = (await seasonIn(folder)).sessions;
    expect([boats?.fileName, boats?.presenter, secretsIn(tides)]).toEqual(["2-tides.md", "SECRETpresenter", []]);
    expect([boats?.body, tides?.body]).toEqual([
      expect.stringContaining("MINUTED"),
      expect.stringContaining("On tides"),
    ]);
    expect(read("members-only/details.yaml")).toContain("2-tides.md:\n  call: ours");
  });

  it("puts the minutes in Git once it publishes them, and keeps their private lines and names apart", async () => {
    const owner = organiserWith(movedSeason);
    owner.edit("season.md", "title: Club", "title: Club\npublish: [minutes]");
    const asked = "<!-- point: floor.members.1 -->\n### SECRETasker asks: Why?\n";
    owner.write("members-only/minutes/2-tides.md", `## Minutes\n\n${asked}`);
    const site = await owner.publish();
    owner.commit();
    expect([JSON.stringify(site).includes("MINUTED"), secretsIn([site, owner.history()])]).toEqual([true, []]);
    expect(await owner.clone().publish()).toEqual(site);
    expect((await seasonIn(owner.folder)).sessions.slice(0, 2).map(({ body }) => body)).toEqual([
      expect.stringContaining("MINUTED\n- A SECRETaside"),
      expect.stringContaining(asked),
    ]);
  });

  it("stops at the group's own call in a clone too", async () => {
    const owner = organiserWith(movedSeason);
    await owner.publish();
    owner.edit(
      "2-tides.md",
      "Tides turn.",
      "See <https://calls.example/room/SECRETcall?lang=en>.\n\nSee https://calls.example/help.",
    );
    owner.commit();
    for (const each of [owner, owner.clone()])
      await expect(each.prepare()).rejects.toThrow(/^[^\n]*2-tides.md:8: [^\n]*\nNothing/);
  });
});

it("leaves a draft in Git, and stops at a link to a page that has left it", async () => {
  const draft = session(2).replace("title:", "draft: true\ntitle:");
  const { publish, prepare, read, write } = organiserWith({
    ...plain,
    "2-b.md": draft,
    "plan.md": "---\nprivate: true\n---\nOurs\n",
  });
  await publish();
  expect([read("2-b.md"), read("plan.md"), read("members-only/plan.md")]).toEqual([
    draft,
    "",
    expect.stringContaining("Ours"),
  ]);
  write("1-a.md", session(1, "[The plan](plan.md)"));
  await expect(prepare()).rejects.toThrow("1-a.md:10");
});

it("leaves in Git a file that private text merely mentions", async () => {
  const minutes = "## Minutes\n\nUpdate sheet.csv from [theirs](https://other.example/sheet.csv).\n";
  const { publish, read } = organiserWith({ ...plain, "sheet.csv": "Rows", "members-only/minutes/1-a.md": minutes });
  await publish();
  expect(read("sheet.csv")).toBe("Rows");
});

it("reports private remarks that stay in Git", async () => {
  const { prepare } = organiserWith({
    ...plain,
    "1-a.md": session(1, "Words.", reading("tides", "title: Tides, remarks: remarks/tides.md")),
    "remarks/tides.md": "---\nprivate: true\n---\n",
  });
  expect(await keepOutOfGit((await prepare()).seasons)).toEqual([expect.stringMatching(/tides.md .* stays in Git/)]);
});

it("gives a clone the same site if a link to a private session was answered as public", async () => {
  const owner = organiserWith({
    ...plain,
    "1-a.md": session(1, "See [the other](session:s2). <!-- public -->"),
    "2-b.md": session(2, "Ours.", reading("waves")).replace("title:", "private: true\ntitle:"),
  });
  const site = await owner.publish();
  owner.commit();
  expect(await owner.clone().publish()).toEqual(site);
});

it("records nothing that confirms a guess at a call's room", () => {
  const [entries, ...others] = ["calls.example/room/1234?pin=1", "ann:pw@calls.example/room/9876"].map((link) =>
    callEntries(`https://${link}`),
  );
  expect([entries?.length, ...others, callEntries("https://our-room.calls.example/")]).toEqual([1, entries, []]);
});

it("quotes in the site's manifest only what the pages show, and only while they show it", async () => {
  const text = "Boats [float](SECRETfile.pdf) &amp; don't sink.\n\nOars row.\n\n[unused]: https://SECRETlink.example";
  const { publish, edit, root } = organiserWith({ ...plain, "1-a.md": session(1, text) });
  const manifest = async () => (await publish(join(root, "site")))[".idsrg-site.json"];
  expect(await manifest()).toMatch(/Boats float & don't sink[^]*Oars row/);
  edit("1-a.md", "Oars row.", "");
  expect(await manifest()).not.toMatch(/Oars|SECRET/);
});

it("imports no private name or session again, with or without the folder", async () => {
  const sheet =
    "Date,Paper,Presenter\n2099-01-05,Leases,SECRETname\n2099-01-12,Clocks,SECRETguest\n2099-01-19,Logs,Cy\n";
  const owner = organiserWith({});
  const importInto = ({ root, folder }: Pick<typeof owner, "root" | "folder">, text: string, usesSheet = false) =>
    writeSeason(importSource(root, "club.csv", text), folder, [], { usesSheet });
  await importInto(owner, sheet);
  const text = owner.read("1-leases.md");
  for (const file of textsAfterMove("1-leases.md", { text, moved: "" }, text.replace(/presenter.*\n/, "")))
    owner.write(...file);
  owner.edit("2-clocks.md", "title:", "private: true\ntitle:");
  await owner.publish();
  owner.commit();
  for (const each of [owner.clone(), owner]) {
    for (const usesSheet of [false, true]) await importInto(each, `${sheet}2099-01-26,Queues,Di\n`, usesSheet);
    const site = await each.publish();
    each.commit();
    expect([secretsIn([site, each.history()]), each.read("4-queues.md")]).toEqual([[], expect.stringContaining("Di")]);
  }
  expect(owner.read(".members-only.txt")).toMatch(/^#.*\nsession 2\nsession 2099-01-12\ntext [\w-]+\n$/);
  expect(owner.read("members-only/2-clocks.md")).toContain("SECRETguest");
});

it("lists what leaves the website, even one that 0.14.0 wrote", async () => {
  const { prepare, publish, edit, root, folder } = organiserWith(movedSeason);
  expect(await prepare()).toMatchObject({ unseen: [], leaving: [] });
  edit("1-boats.md", "- Bring oars\n", "");
  expect((await prepare()).leaving).toEqual([{ place: "the last publication", lines: ["1 line"] }]);
  await publish(join(root, "site"));
  edit("1-boats.md", "Boats float.", "");
  rmSync(join(folder, "2-tides.md"));
  expect(await prepare()).toMatchObject({
    unseen: [],
    leaving: [
      { place: "Club, session 1", lines: ["Boats float."] },
      { place: "Club, session 2", lines: ["Tides", "Tides turn."] },
    ],
  });
});

it("publishes files that have only a title and a date, at addresses that outlast a rename", async () => {
  const page = (title: string, date: string): string => `---\ntitle: ${title}\ndate: ${date}\n---\nWords.\n`;
  const { publish, folder, git, commit } = organiserWith({
    "season.md": "---\ntitle: Club\n---\n",
    "1 Raft.md": page("Raft", "2020-03-01"),
    "2020-03-15-zab.md": page("Zab", "2020-03-15"),
    "2020-03-08-paxos.md": page("Paxos", "2020-03-08"),
    "ideas.md": page("SECRETpage", "2020-03-08"),
  });
  const site = await publish();
  expect((await seasonIn(folder)).sessions.map(({ id, number, meeting }) => [id, number, meeting])).toEqual([
    ["1-raft", 1, "2020-03-01"],
    ["2020-03-08-paxos", 2, "2020-03-08"],
    ["2020-03-15-zab", 3, "2020-03-15"],
  ]);
  commit();
  git("-C", folder, "mv", "1 Raft.md", "7-consensus.md");
  expect([Object.keys(await publish()), secretsIn(site)]).toEqual([Object.keys(site), []]);
});

describe("a public copy of a wholly private file", () => {
  const open = session(2, "SECRETweek\n\n<!-- public -->\n```\ncode\n```");
  const closed = open.replace("number: 2", "$&\nprivate: true");

  it("stops publishing on an older branch, until it is private too", async () => {
    const { git, commit, write, read, publish, prepare, run } = organiserWith({ ...plain, "2-b.md": open });
    commit();
    git("branch", "old");
    write("2-b.md", `${closed}\nSECRETlater\n`);
    await publish();
    commit();
    git("switch", "old");
    await run("--move-private");
    await expect(prepare()).rejects.toThrow(/2-b\.md:1: .*members-only\/2-b\.md/);
    write("2-b.md", closed);
    expect(secretsIn(await publish())).toEqual([]);
    expect(read("members-only/2-b.md")).toContain("SECRETlater");
  });

  const page = "# Rent\n\nSECRETrent is overdue again.\n";
  const linking = { "1-a.md": session(1, "See [this](rent.md)."), "rent.md": page };
  it.each([
    ["a renamed session", { "2-c.md": open, "members-only/2-b.md": closed }, /2-[bc]\.md:\d/],
    [
      "a renamed session, beside a new namesake",
      { "2-c.md": open, "2-b.md": session(3), "members-only/2-b.md": closed },
      /2-c\.md:1: /,
    ],
    ["a page", { ...linking, "members-only/rent.md": `#private\n\n${page}` }, /rent\.md:1: /],
    ["a page whose name was tagged", { ...linking, "members-only/rent #private.md": page }, /rent\.md:1: /],
  ])("stops publishing as %s", (_, files, stop) =>
    expect(organiserWith({ ...plain, ...files }).prepare()).rejects.toThrow(stop),
  );

  it("is not mistaken for a file whose pasted text starts with a tag", async () => {
    const { publish } = organiserWith({ ...plain, "members-only/1-a.md": "#private\n\nSECRETpasted\n" });
    expect(secretsIn(await publish())).toEqual([]);
  });
});
