// The `schedule` command, which parses a reading group's page.
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, it, vi } from "vitest";
import { runCommandLine } from "#programs/cli/command-line";

afterEach(() => void vi.restoreAllMocks());

async function said(...args: readonly string[]): Promise<{ readonly code: number; readonly text: string }> {
  const lines: string[] = [];
  vi.spyOn(console, "log").mockImplementation((line: string) => void lines.push(line));
  return { code: await runCommandLine(args), text: lines.join("\n") };
}

const folder = mkdtempSync(join(tmpdir(), "schedule-"));
const page = join(folder, "club.md");
writeFileSync(
  page,
  "# Club 2027\n\n| Date | Paper | Who |\n|---|---|---|\n| Jan 5 | [Leases](https://papers.example/l) | Ada |\n| Jan 12 | holiday | |\n",
);

it("prints a page's sessions as JSON, including cancelled meetings", async () => {
  const { code, text } = await said("schedule", page, "--json");
  expect(code).toBe(0);
  expect(JSON.parse(text)).toMatchObject({
    sessions: [
      {
        title: "Leases",
        meeting: "2027-01-05",
        presenter: "Ada",
        cancelled: false,
        readings: [{ title: "Leases", link: "https://papers.example/l" }],
      },
      { meeting: "2027-01-12", cancelled: true, readings: [] },
    ],
  });
});

it("suggests the next step after listing the sessions", async () => {
  expect((await said("schedule", page)).text).toMatch(/Leases[^]*no files were written[^]*--out sessions\/NAME/);
});

it.each([
  ["talks", ""],
  ["talks.spring", "spring:\n"],
])("reads the _data file that a page's template refers to as site.data.%s", async (name, key) => {
  mkdirSync(join(folder, "_data"), { recursive: true });
  writeFileSync(
    join(folder, "_data/talks.yml"),
    `${key}- date: 2027-03-04\n  title: Old Logs\n- date: 2027-03-11\n  title: Disks\n`,
  );
  const index = join(folder, "index.md");
  writeFileSync(
    index,
    `# Talks\n\n{% for talk in site.data.${name} %}\n* {{ talk.date }}: {{ talk.title }}\n{% endfor %}\n`,
  );
  const { text } = await said("schedule", index);
  expect(text).toContain("2027-03-04  Old Logs");
});

it("says that most of a page was misread and what to do, instead of listing its lines", async () => {
  const file = join(folder, "calendar.md");
  const lectures = [2, 4, 9, 11, 16, 18].map((day) => `Lecture ${day}: Logs, read before mar ${day} please`);
  writeFileSync(file, ["- 2027-03-01: [Leases](https://papers.example/l)", "", ...lectures].join("\n"));
  const { text } = await said("schedule", file);
  expect(text).toMatch(/Most of this schedule could not be read.*schedule JSON/);
  expect(text).not.toContain("Not used");
  expect(JSON.parse((await said("schedule", file, "--json")).text).check[0].remark).toMatch(/^Most of/);
});
