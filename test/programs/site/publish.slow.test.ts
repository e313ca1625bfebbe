// What the publisher writes, withholds and refuses. The browser tests cover what the pages do.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { parse, stringify } from "yaml";
import { fixedTopics } from "#reading/meeting/stop-topics";
import { addNotes } from "#reading/notes/notes";
import { askedOf, standardQuestions } from "#reading/path/steps";
import {
  prepareSite,
  type PublishRequest,
  startPreviewServer,
  workflowPath,
  writeWorkflow,
} from "#programs/site/publishing";
import { projectRoot } from "#test/editor/paths";
import { seasonText, siteProject } from "#test/support/site-project";
import { parse as parseSession, sessionText } from "#test/reading/session/session-text";
import { pdfSaying } from "#test/support/small-pdf";
import { moveAsOrganiser } from "./publishable";

/** Publishes from an installation without built-in guides, which take most of the time to render. */
function project() {
  const created = siteProject();
  const { root, season, out } = created;
  const installation = join(root, "installation");
  mkdirSync(installation);
  symlinkSync(join(projectRoot, "dist"), join(installation, "dist"), "junction");
  onTestFinished(() => rmSync(root, { recursive: true }));
  const read = (path: string): string => readFileSync(join(out, path), "utf8");
  const paths = (): string[] => (JSON.parse(read(".idsrg-site.json")) as { files: string[] }).files;
  const secrets = (): string[] =>
    [...new Set(paths().flatMap((path) => read(path).match(/SECRET[A-Z]+/g) ?? []))].toSorted();
  const prepare = (folder = season, copies: PublishRequest["copies"] = []) =>
    prepareSite({ folders: [folder], out, installation, copies });
  const publish = async (folder = season) => {
    const site = await prepare(folder);
    await site.write();
    return site;
  };
  const move = (folder = season) => moveAsOrganiser(folder);
  return { ...created, move, read, paths, secrets, prepare, publish };
}

describe("publishing a season", () => {
  it("takes no note from a personal file or a copy, and none that is private in a copy", async () => {
    const site = project();
    site.write("sessions/spring/season.md", seasonText("publish: [notes]\n"));
    const file = (id: string, ...notes: string[]): string =>
      `---\nidsrg: ${id}\n---\n\n${notes.map((body, at) => `**Note** ^n-${id.length}x${at}\n\n${body}\n`).join("\n")}`;
    const notes = {
      "2-clocks.ada.md": file("spring/clocks/ada", "SECRETSHARED", "SECRETTAGGED"),
      "2-clocks.ada (conflicted copy 2027-01-05).md": file("spring/clocks/ada", "SECRETCOPY", "SECRETTAGGED #private"),
      "2-clocks.ada-LAPTOP.md": file("spring/clocks/ada", "SECRETLAPTOP"),
      "2-clocks.sync-conflict-20270105-101500-ABCDEFG.md": "**Note** ^n-1\n\nSECRETSYNCED\n",
      "2-clocks.md": file("spring (club)/clocks", "SECRETPERSONAL"),
      "2-clocks.bo.md": "**Note** ^n-2\n\nSECRETOLD #private\n",
      "2-clocks.bo 2.md": "**Note** ^n-2\n\nSECRETOLD\n\n**Note** ^n-3\n\nSECRETDELETED\n",
      "Clocks.md": file("spring/clocks", "SECRETRENAMED"),
    };
    for (const [name, text] of Object.entries(notes)) site.write(`notes/spring/${name}`, text);
    const published = await site.publish();
    expect(site.secrets().filter((word) => word !== "SECRETMINUTES")).toEqual(["SECRETRENAMED", "SECRETSHARED"]);
    expect(published.withheld.join().match(/a conflict copy|a personal folder/g)).toHaveLength(5);
  });

  it("withholds private material until season.md opts in, and removes it again", async () => {
    const site = project();
    const source = readFileSync(join(site.season, "2-clocks.md"), "utf8");
    const { session } = parseSession(source);
    const note = {
      id: "n-1",
      kind: "note",
      done: false,
      body: "SECRETNOTE",
      target: { session: "clocks" },
      created: "",
      modified: "",
    } as const;
    const tagged = { ...note, id: "n-2", body: "SECRETREMARK (#Private)" };
    const quote = { exact: "SECRETLINE", prefix: "", suffix: "", start: 0 };
    const quoting = { ...note, id: "n-3", body: "Agreed.", target: { ...note.target, quote } };
    site.write("sessions/spring/2-clocks.md", `${source}\n- SECRETLINE #private\n`);
    const texts = addNotes({ markdown: "", anchors: "" }, session, [note, tagged, quoting]);
    site.write("notes/spring/2-clocks.ada.md", texts?.markdown ?? "");
    site.write("notes/spring/2-clocks.ada.anchors.json", texts?.anchors ?? "");
    site.write("sessions/spring/season.md", seasonText("publish: [call-links, pdfs, answers, notes]\n"));
    await site.move();
    const prepared = await site.prepare();
    expect(prepared.published).toContain("A note on session 2 (ada): “SECRETNOTE”");
    expect(prepared.published).toContain("1 question, with the name Ada");
    expect(prepared.withheld).toContain("2 notes, marked as private or on text that is private or has changed");
    expect(existsSync(site.out), "nothing is written before the organiser has seen the list").toBe(false);
    await prepared.write();
    expect(site.secrets()).toEqual(["ANSWER", "CODE", "NOTE", "PDF", "ROOM", "ZOOM"].map((name) => `SECRET${name}`));
    expect(site.read("sessions/spring/clocks.html")).toContain('"author":"ada"');
    expect(site.read("sessions/spring/consensus.html")).toMatch(/href="\.\.\/\.\.\/papers\/\w+\/raft\.pdf"/);

    site.write("sessions/spring/season.md", seasonText());
    site.write("site/CNAME", "club.example");
    const { withheld } = await site.publish();
    expect(site.secrets()).toEqual([]);
    expect(readdirSync(site.out)).not.toContain("papers");
    expect(site.read("sessions/spring/consensus.html")).toContain("Ask the organiser for the group’s PDF.");
    expect(site.read("CNAME")).toBe("club.example");
    expect(site.read("sessions/spring/calendar.ics")).toContain("LOCATION:Room 4\r\n");
    expect(withheld.join("\n")).toMatch(
      /members-only\/1-consensus.md\n.*members-only\/2-clocks.md[^]*3 notes\nCall links[^]*1 attached PDF[^]*“draft”[^]*Exercise answers/,
    );
  });

  it.each([
    ["audience: internal\n", ["SECRETCHOSEN", "SECRETFILED"]],
    ["audience: public\n", []],
  ])("with “%s”, publishes %j of the copies that are for members only", async (audience, expected) => {
    const site = project();
    const reading = (id: string, file = ""): string =>
      `{ id: ${id}, role: primary, kind: paper, title: On ${id}, authors: []${file} }`;
    const readings = `[${reading("tides", ", file: ../../papers/Members-Only/2027/tides.pdf")}, ${reading("boats")}]`;
    site.write(
      "sessions/spring/9-tides.md",
      sessionText({ readings, groups: undefined, discussion: "open" }, "## Discussion\n"),
    );
    site.write("papers/Members-Only/2027/tides.pdf", pdfSaying("SECRETFILED"));
    site.write("sessions/spring/season.md", seasonText(`${audience}publish: [pdfs]\n`));
    await site.move();
    const bytes = Buffer.from(pdfSaying("SECRETCHOSEN"));
    const copy = { folder: site.season, session: "s9", reading: "boats", name: "boats.pdf", bytes };
    const prepared = await site.prepare(site.season, [{ ...copy, kind: "paper", isMembersOnly: true }]);
    await prepared.write();
    expect(site.secrets().filter((word) => /CHOSEN|FILED/.test(word))).toEqual(expected);
    expect(prepared.withheld.some((line) => line.includes("tides.pdf"))).toBe(expected.length === 0);
  });

  it("keeps the notes and papers of a session whose empty Discussion heading is omitted", async () => {
    const site = project();
    const readings =
      "[{ id: tides, role: primary, kind: paper, title: Scheduling Boats in a Small Harbour, authors: [Ada], year: 1998, link: 'https://example.org/tides.pdf' }]";
    site.write(
      "sessions/spring/9-tides.md",
      sessionText({ readings, groups: undefined, discussion: "open" }, "## Discussion\n"),
    );
    site.write("notes/spring/9-tides.md", "# Notes\n\n## Note ^n-1\n\nHigh water\n");
    site.write("sessions/spring/season.md", seasonText("publish: [notes]\n"));
    await site.publish();
    const page = site.read("sessions/spring/s9.html");
    // A page that shared its paper with itself would show each of a member's notes twice.
    const expected = ["High water", '"s9/tides":"https://example.org/tides.pdf"', '"samePaper":[]'];
    expect(expected.filter((text) => !page.includes(text))).toEqual([]);
  });

  it("does not take a .DS_Store among the built-in seasons for a season", async () => {
    const site = project();
    site.write("installation/sessions/.DS_Store", "");
    await expect(site.prepare()).resolves.toBeDefined();
  });

  it("publishes faulty minutes and doubtful dates with warnings, and revises only the moved event", async () => {
    const site = project();
    site.write("sessions/spring/season.md", seasonText("zones: [{ zone: Europe/Berlin }]\n"));
    const sequences = (): number[] =>
      site
        .read("sessions/spring/calendar.ics")
        .match(/(?<=SEQUENCE:)\d+/g)
        ?.map(Number) ?? [];
    await site.publish();
    const before = sequences();
    const source = readFileSync(join(site.season, "3-leases.md"), "utf8").replace(/2001-\S+/, "2002-07-01T18:00+01:00");
    const typed = "[^1] $\\nope$ [a](lab:none) [b](session:none)\n\n```lab\n: :\n```\n";
    site.write("sessions/spring/3-leases.md", `${source}\n${typed}`);
    expect((await site.publish()).warnings.join()).toMatch(/no footnote.*clock change.*7:00/s);
    expect(sequences().map((sequence, at) => Math.sign(sequence - before[at]!))).toEqual([0, 0, 1]);
  });

  it("withholds the minutes of a meeting until it begins", async () => {
    const site = project();
    const source = readFileSync(join(site.season, "3-leases.md"), "utf8").replace("heliograph", "SECRETMINUTES");
    site.write("sessions/spring/3-leases.md", source.replace("2001-", "2099-"));
    await expect(site.publish()).rejects.toThrow("This looks like minutes");
    await site.move();
    expect((await site.publish()).withheld).toContain("The minutes of session 3, because the meeting has not begun");
    expect(site.secrets()).not.toContain("SECRETMINUTES");
    site.write("sessions/spring/3-leases.md", source.replace(/## Minutes[^]*/, ""));
    await site.publish();
    expect(site.secrets()).toContain("SECRETMINUTES");
  });

  it.each([
    ["article", "Hours", "article"],
    ["lecture", "Hours", "talk"],
    ["podcast", "Hours", "podcast"],
    ["paper", "Hours", "paper"],
    ["paper", "Hours, Chapter 3", "chapter"],
  ])("withholds minutes under the standard questions on the %s “%s”", async (kind, title, noun) => {
    const site = project();
    const questions = [
      ...standardQuestions.map((question) => askedOf(question, noun)),
      ...Object.values(fixedTopics).map(({ text }) => text),
    ];
    const minutes = questions.map((text, at) => `<!-- point: meeting.q${at} -->\n### ${text}\n\n- SECRETMINUTES\n`);
    const source = readFileSync(join(site.season, "2-clocks.md"), "utf8");
    site.write("sessions/spring/season.md", seasonText("audience: public\n"));
    site.write(
      "sessions/spring/2-clocks.md",
      `${source.replace("paper, title: Hours", `${kind}, title: "${title}"`)}\n## Minutes\n\n${minutes.join("\n")}`,
    );
    await site.move();
    const { withheld } = await site.publish();
    expect(site.read("sessions/spring/clocks.html")).toContain(questions[0]);
    expect(site.secrets()).toEqual([]);
    expect(withheld.join()).toMatch(/The minutes of [^.]*\. To publish them, tick “Minutes”.*tick “Attached PDFs”/);
  });

  it("says whose notes an unclosed comment hides", async () => {
    const site = project();
    site.write("sessions/spring/season.md", seasonText("publish: [notes]\n"));
    site.write("notes/spring/2-clocks.md", "**Note** ^n-aaaaaaaaa1\n\na\n\n%%\n\n**Note** ^n-aaaaaaaaa2\n\nb\n");
    expect((await site.prepare()).withheld.join()).toMatch(/1 note on session 2 \(The organiser\), held back/);
  });

  it("lists the address for questions among what becomes public", async () => {
    expect((await project().prepare()).published).toContain(
      "The address for questions: https://github.com/club/papers",
    );
  });

  it("lists what would be public with --dry-run, and writes nothing", () => {
    const { root, season, out, write } = project();
    write("sessions/spring/season.md", seasonText("audience: public\npublish: [minutes]\n"));
    const args = [join(projectRoot, "dist/cli.js"), "site", season, "--out", out, "--dry-run", "--workflow"];
    expect(execFileSync(process.execPath, args, { cwd: root, encoding: "utf8", stdio: "pipe" })).toMatch(
      /^Will be public:[^]*The minutes of session 3[^]*Not on the website:[^]*Nothing was written/,
    );
    expect([out, join(root, workflowPath)].filter(existsSync)).toEqual([]);
  });

  it.each([
    ["Discussion Notes", "Summer 2021 Reading Group"],
    ["Log Readers", "Log Readers"],
  ])("with the group “%s”, names the site “%s”", async (group, name) => {
    const site = project();
    const description = "Notes from the Summer 2021 Reading Group.";
    site.write(
      "sessions/spring/season.md",
      `---\nid: spring\ntitle: Discussion Notes\ngroup: ${group}\ndescription: ${description}\n---\n`,
    );
    await site.move();
    await site.publish();
    expect(site.read("index.html")).toContain(`<h1>${name}</h1>`);
  });

  it("says above the minutes when the group met and what it read, and calls only a paper a paper", async () => {
    const site = project();
    const write = (id: string, role: string, ...titles: string[]): void => {
      const readings = titles.map((title, at) => ({
        id: `r${at}`,
        role,
        kind: "paper",
        title,
        authors: [],
        link: "https://papers.example/",
      }));
      const fields = { id, number: id.length, title: "Past", meeting: "2001-04-01T17:00:00Z", readings };
      site.write(`sessions/spring/${id}.md`, `---\n${stringify(fields)}---\n## Minutes\n\nAgreed.\n`);
    };
    write("choice", "choose-one", "Old Logs", "New Locks");
    write("workshop", "primary", "This week, instead of a shared reading, please attend the workshop.");
    await site.publish();
    const intro = (id: string): string | undefined =>
      /site-intro[^]*?<\/header>/.exec(site.read(`sessions/spring/${id}.html`))?.[0].replace(/<[^>]*>/g, "");
    expect(intro("choice")).toMatch(/We read one of these: Old Logs or New Locks\.Met on .* 5:00/);
    expect(intro("workshop")).toContain("PastThis week, instead");
    expect(site.read("index.html")).toMatch(/attend the workshop\.<\/p>(?:<[^>]*>|\s)*Link</);
  });

  it("escapes HTML in a session's text, and uses relative URLs for its links", async () => {
    const site = project();
    await site.publish();
    for (const path of ["index.html", "sessions/spring/consensus.html", "sessions/spring/clocks.html"])
      expect(site.read(path)).not.toMatch(/<script>alert|<img src=x|(?:href|src)="\//);
    const page = site.read("sessions/spring/consensus.html");
    expect(page).toContain('href="../../simulations/ours.html"');
    expect(page).toContain('href="../../sessions/spring/clocks.html#section-recap"');
    expect(site.read("index.html")).toMatch(/site-schedule[^]*>Clocks<[^]*>Leases<[^]*>Consensus/);
    expect(site.read("sessions/spring/calendar.ics")).toContain(
      "URL:https://club.example/papers/sessions/spring/clocks.html",
    );
  });

  it.each([
    [
      "sessions/spring/3-bad.md",
      "---\nid: bad\nnumber: 3\ntitle: Bad\nreadings: []\n---\n[run](lab:nothing)\n",
      /3-bad\.md:7: .*nothing/,
    ],
    ["sessions/spring/season.md", seasonText("publish: [everything]\n"), /season\.md:8: .*call-links/],
    ["labs/ours.lab.ts", "\nconst broken = (;", /ours\.lab\.ts:2: /],
  ])("fails with the file and line of an error in %s, and writes nothing", async (path, text, message) => {
    const site = project();
    site.write(path, text);
    await expect(site.publish()).rejects.toThrow(message);
    expect(existsSync(site.out)).toBe(false);
  });

  it("finds the simulations beside a season that is not in sessions/, or says where it looked", async () => {
    const site = project();
    const session = (lab: string): string =>
      `---\nid: a\nnumber: 1\nmeeting: 2001-03-04\ntitle: A\nreadings: []\n---\n[run](lab:${lab})\n`;
    const folder = join(site.root, "season");
    site.write("season/1-a.md", session("ours"));
    await site.publish(folder);
    expect(site.paths().some((path) => path.includes("ours"))).toBe(true);
    site.write("season/1-a.md", session("nothing"));
    await expect(site.publish(folder)).rejects.toThrow(
      `looked for in ${join(folder, "labs")} and ${join(site.root, "labs")}.`,
    );
  });

  it("copies the files and pages that a text refers to, and only from the season's folder", async () => {
    const site = project();
    const links = ["rules.md", "gone.pdf", "link.pdf", "notes/1.txt", "paper.pdf", "alias.txt", "run.js", "clip.mp4"];
    const readings = "readings:\n  - { id: p, role: primary, kind: paper, title: P, authors: [], file: paper.pdf }";
    const files = {
      "season.md": "---\nid: club\ntitle: Club\nlogo: logo.svg\n---\n",
      "1.md": `---\nid: s1\nnumber: 1\ntitle: One\nwhen: Soon\nslides: ../papers/raft.pdf\n${readings}\n---\n${links.map((link) => `[see](${link})`).join(" ")}\n<!-- [old](draft.txt) -->`,
      "about.md": "We read papers.\n\n## Call\n\nJoin https://meet.google.com/SECRETMEET",
      "rules.md": "# House rules\n\n![Map](map.svg)",
      "logo.svg": "<svg/>",
      "map.svg": "<svg/>",
      "notes/1.txt": "SECRETNOTE",
      "paper.pdf": "SECRETPAPER",
      "draft.txt": "SECRETDRAFT",
      "run.js": "SECRETSCRIPT",
      "clip.mp4": "0000ftypSECRETPLACE",
    };
    for (const [name, text] of Object.entries(files)) site.write(`club/${name}`, text);
    if (process.platform !== "win32") {
      symlinkSync(join(site.root, "papers/raft.pdf"), join(site.root, "club/link.pdf"));
      symlinkSync(join(site.root, "club/notes/1.txt"), join(site.root, "club/alias.txt"));
    }
    await site.move(join(site.root, "club"));
    const { published, warnings } = await site.publish(join(site.root, "club"));
    expect(site.secrets()).toEqual([]);
    expect(published.filter((line) => /^The (?:file|page)/.test(line))).toEqual([
      "The page about.md",
      "The file logo.svg (1 kB)",
      "The page rules.md",
      "The file map.svg (1 kB)",
    ]);
    for (const name of ["raft.pdf", ...links.slice(1)])
      expect(warnings.join("\n")).toContain(`${name.split("/").at(-1)} is left out`);
    expect(site.read("sessions/club/s1.html").match(/<a [^>]*>see</g)).toEqual([
      '<a href="../../sessions/club/pages/rules.html" data-native="">see<',
    ]);
    expect(site.read("sessions/club/pages/rules.html")).toMatch(/>House rules<\/h1>[^]*files\/map\.svg/);
    expect(site.read("index.html")).toContain("We read papers");
  });

  it("refuses a folder that it did not write", async () => {
    const site = project();
    site.write("site/index.html", "Somebody's home page");
    await expect(site.publish()).rejects.toThrow("is not empty");
    expect(site.read("index.html")).toBe("Somebody's home page");
  });

  it("removes nothing outside its folder, whatever the manifest lists", async () => {
    const site = project();
    site.write("site/.idsrg-site.json", JSON.stringify({ files: ["../papers/raft.pdf", "linked/raft.pdf"] }));
    symlinkSync(join(site.root, "papers"), join(site.out, "linked"), "junction");
    await site.publish();
    expect(existsSync(join(site.root, "papers/raft.pdf"))).toBe(true);
  });
});

it("the preview listens on loopback and serves only published files", async () => {
  const site = project();
  site.write("site/.idsrg-site.json", JSON.stringify({ files: ["index.html"] }));
  site.write("site/index.html", "Home");
  site.write("site/private.txt", "Private");
  const { url, dispose } = await startPreviewServer(site.out);
  onTestFinished(dispose);
  expect(new URL(url).hostname).toBe("127.0.0.1");
  expect(await (await fetch(url)).text()).toBe("Home");
  for (const path of ["private.txt", "..%2Fpapers%2Fraft.pdf", "%"]) expect((await fetch(url + path)).status).toBe(404);
});

it("the workflow deploys the site's folder, and an edited one is not overwritten", async () => {
  const site = project();
  await writeWorkflow(site.root, [site.season], site.out);
  const { steps } = parse(readFileSync(join(site.root, workflowPath), "utf8")).jobs.deploy;
  expect(steps[1].with).toEqual({ "node-version": 26 });
  expect(steps[2].run).toContain('site "sessions/spring" --out "site"');
  expect(steps[3].with).toEqual({ path: "site" });
  await expect(writeWorkflow(site.root, [], site.out)).rejects.toThrow("already exists");
  await expect(writeWorkflow(site.root, [], join(site.root, ".."))).rejects.toThrow("not a folder within");
});

it("a workflow written by an earlier release is accepted and left alone", async () => {
  const site = project();
  await writeWorkflow(site.root, [site.season], site.out);
  const file = join(site.root, workflowPath);
  const earlier = readFileSync(file, "utf8")
    .replaceAll(/@v\d/g, "@v4")
    .replace(/^.*setup-node[^]*?node-version.*\n/m, "")
    .replace(/^ +if \[ -f.*\n/m, "");
  site.write(workflowPath, earlier);
  await writeWorkflow(site.root, [site.season], site.out);
  expect(readFileSync(file, "utf8")).toBe(earlier);
});

it.skipIf(process.platform === "win32")(
  "the workflow gives npm a path that is not taken for a repository",
  async () => {
    const site = project();
    await writeWorkflow(site.root, [site.season], site.out);
    site.write("tools/idsrg.tgz", "");
    const [prepare] = parse(readFileSync(join(site.root, workflowPath), "utf8")).jobs.deploy.steps[2].run.split("\n");
    const env = { ...process.env, IDSRG_PACKAGE: "tools/idsrg.tgz" };
    const printed = execFileSync("sh", ["-c", `${prepare}; echo "$IDSRG_PACKAGE"`], { cwd: site.root, env });
    expect(String(printed).trim()).toBe("./tools/idsrg.tgz");
  },
);

it("publishes a chosen article that the group's folder does not hold yet, only under the opt-in", async () => {
  const own = project();
  const copy = {
    folder: own.season,
    session: "clocks",
    reading: "hours",
    name: "hours.pdf",
    bytes: Buffer.from(pdfSaying()),
  };
  const published = async (fields: string) => {
    own.write("sessions/spring/season.md", seasonText(fields));
    return (await own.prepare(own.season, [{ ...copy, kind: "article", isMembersOnly: false }])).published;
  };
  expect(await published("")).not.toContain("The PDF hours.pdf");
  expect(await published("publish: [pdfs]\n")).toContain("The PDF hours.pdf");
});
