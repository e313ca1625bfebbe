// Publishes a season with the guide folders that its sessions borrow from.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { guideExamplePath } from "#simulations/examples";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { prepareSite } from "#programs/site/publishing";
import { projectRoot } from "#test/editor/paths";
import { ferryDrawing, ferryFolderGuide, sessionOnFerry } from "#test/support/papers/ferry-folder";
import { siteProject } from "#test/support/site-project";
import { moveLosingNothing } from "./publishable";

const { root, out, write } = siteProject();
const read = (path: string): string => readFileSync(join(out, path), "utf8");
const request = { folders: [join(root, "sessions/club")], out, installation: projectRoot };
afterAll(() => rmSync(root, { recursive: true }));

write(
  "sessions/club/1.md",
  sessionOnFerry().replace(
    "readings:",
    "where: https://calls.example/SECRETROOM\npresenter: Member Number One\nreadings:",
  ) + "\n## Mine #private\n\nPresented by Member Number One.\n",
);
write("sessions/ferry/season.md", "---\nid: ferry\ntitle: Ferry\npublish: [answers]\n---\n");
write(
  "sessions/club/2.md",
  sessionOnFerry().replace("night\nnumber: 7", "locks\nnumber: 8").replace("title: ferry", "title: Percolator"),
);
write(
  "sessions/ferry/guide.md",
  `${ferryFolderGuide}\n![A trap](trap.svg)\n\n## Call\n\nJoin https://calls.example/SECRETROOM\n`,
);
write("sessions/ferry/log.svg", `<!-- SECRETCOMMENT -->${ferryDrawing}`);
write("sessions/ferry/trap.svg", ferryDrawing.replace("<text", "<scr<!-- -->ipt/><text"));
write("sessions/draft/guide.md", ferryFolderGuide.replaceAll("Ferry", "SECRETDRAFT"));
write("sessions/draft/percolator.lab.ts", "export default SECRETCODE;");
cpSync(join(projectRoot, guideExamplePath), join(root, "sessions/percolator"), { recursive: true });
const lab = "sessions/percolator/percolator.lab.ts";
write(lab, readFileSync(join(root, lab), "utf8").replace("lock.start <= ts", "lock.start > ts"));

it("publishes the borrowed guides, and checks their simulations without being asked", async () => {
  await expect(prepareSite(request)).rejects.toThrow(/1\.md:\d+: [^]*guide\.md:\d+: This looks like a call/);
  await moveLosingNothing(request.folders[0]!);
  await expect(prepareSite(request)).rejects.toThrow(/guide\.md:\d+: This looks like a call/);
  await moveLosingNothing(join(root, "sessions/ferry"));
  const site = await prepareSite(request);
  await site.write();
  expect(site.hasOwnCode).toBe(false);
  expect(read("sessions/club/locks.html")).toMatch(/script-src [^ ]+self[^ ]+ [^ ]+wasm-unsafe-eval[^ ]+ style-src/);
  expect(site.warnings.join()).toMatch(/percolator.lab.ts: With every rule on, it violates its property “snapshot”/);
  expect(site.warnings.join()).toContain("trap.svg is left out: it contains a script");

  const ferry = read("sessions/club/night.html");
  expect(ferry).toContain('data-url="../../guides/ferry/files/log.svg"');
  expect(ferry).toContain("<strong>Drafted by an assistant");
  expect(ferry + read("guides/ferry/ferry.html") + read("guides/ferry/files/log.svg")).not.toContain("SECRET");
  expect(site.withheld.join()).toContain("Exercise answers");
  expect(readdirSync(join(out, "guides"))).not.toContain("draft");

  const [poster = ""] = /assets\/\w+\/posters\/percolator-\w+\.svg/.exec(read("index.html")) ?? [];
  expect(poster !== "" && existsSync(join(out, poster))).toBe(true);
  expect(JSON.parse(read("sessions/club/locks.papers.json")).r1.stated.rules).toMatchObject([
    { lab: "percolator", id: "waitForLock", phrase: "must wait until the lock is released" },
    { id: "askPrimary" },
    { id: "stillLocked" },
  ]);
});

it("publishes a guide that has private text from the terminal, whose bundles share no caches", () => {
  const guide = "sessions/percolator/guide.md";
  write(guide, `${readFileSync(join(root, guide), "utf8")}\nOur SECRETINDEX is slower. #private\n`);
  const args = ["site", ...request.folders, "--out", join(root, "terminal"), "--audience", "public"];
  const run = (...words: string[]) =>
    execFileSync(process.execPath, [join(projectRoot, "dist/cli.js"), ...words], { stdio: "pipe" });
  expect(() => run(...args)).toThrow(/guide\.md:\d+: This is tagged/);
  run("site", ...request.folders, "--move-private");
  run(...args);
  expect(readFileSync(join(root, "terminal/guides/percolator/percolator.html"), "utf8")).not.toContain("SECRET");
}, 120_000);

it("warns of a question's file whose name ties it to no session", async () => {
  write("sessions/club/questions/mine.md", "::: point night.members.1\nWhy?\n:::\n");
  const { warnings } = await readSeasonFolder(request.folders[0]!, knownLabs);
  expect(warnings.join()).toMatch(/mine\.md:1: This file is ignored.*question's id/);
});

async function publish(folder: string): Promise<void> {
  await (await prepareSite({ ...request, folders: [join(root, folder)] })).write();
}

it("finds the guides in `sessions` for a season that lies beside that folder", async () => {
  write("season/1.md", sessionOnFerry());
  await publish("season");
  expect(read("sessions/season/night.html")).toContain('data-url="../../guides/ferry/files/log.svg"');
});

it("finds a simulation in a season's own `labs`", async () => {
  write("sessions/inside/1.md", `${sessionOnFerry()}\n[Run it](lab:mine)\n`);
  cpSync(join(root, lab), join(root, "sessions/inside/labs/mine.lab.ts"));
  await publish("sessions/inside");
  expect(read("sessions/inside/night.html")).toContain('data-lab="mine"');
});

it("opens a guide that is published alone on its story, under its own title", async () => {
  await publish("sessions/percolator");
  expect(read("index.html")).toMatch(/<h1>Percolator/);
  expect(read("sessions/percolator/percolator.html")).not.toContain("<h2>Agenda</h2>");
});
