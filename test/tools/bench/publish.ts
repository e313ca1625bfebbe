// `npm run bench publish` imports schedules of 200 and of 2,000 weekly sessions, and publishes each with the terminal
// program. It compares their CPU times. Half of the readings are papers, and half are chapters of 20-week books.
//
// The target is at most 12 times the CPU time for ten times the sessions.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { addDays } from "#reading/dates/instant";

function row(week: number): string {
  const term = Math.floor(week / 20);
  const title = term % 2 === 0 ? `Ledgers of Harbour ${week}` : `Shops of Town ${term}, ch. ${(week % 20) + 1}`;
  const link = `https://example.org/${term % 2 === 0 ? `paper-${week}` : `book-${term}`}.pdf`;
  return `${addDays("2024-01-02", 7 * week)},"${title}",${link},Member ${week % 12}`;
}

const reporter = `process.on("exit", () => require("fs").writeFileSync("usage.json", JSON.stringify(process.resourceUsage())))`;

/** Returns the CPU time in seconds. */
function publish(length: number): number {
  const cwd = mkdtempSync(join(tmpdir(), "publish-"));
  try {
    const sheet = ["Date,Reading,Link,Presenter", ...Array.from({ length }, (_, week) => row(week))].join("\n");
    const files = [...seasonFiles(readGroupPage(sheet, "Club")), { name: "group-page.md", text: sheet }];
    mkdirSync(join(cwd, "sessions/club"), { recursive: true });
    for (const { name, text } of files) writeFileSync(join(cwd, "sessions/club", name), text);
    writeFileSync(join(cwd, "report.cjs"), reporter);
    const command = [resolve("dist/cli.js"), "site", "sessions/club", "--out", "site", "--audience", "public"];
    execFileSync(process.execPath, ["--require", "./report.cjs", ...command], {
      cwd,
      stdio: ["ignore", "ignore", "inherit"],
    });
    const usage = JSON.parse(readFileSync(join(cwd, "usage.json"), "utf8")) as NodeJS.ResourceUsage;
    const seconds = (usage.userCPUTime + usage.systemCPUTime) / 1e6;
    console.log(`${length} sessions: ${seconds.toFixed(1)} s, ${(usage.maxRSS / 1024).toFixed(0)} MB`);
    return seconds;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

const small = publish(200);
console.log(`ratio ${(publish(2000) / small).toFixed(1)} (aim: at most 12)`);
