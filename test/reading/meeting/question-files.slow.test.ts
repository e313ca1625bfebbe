// Members' questions have files of their own, which join the session's agenda and never conflict in Git.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { type NewQuestion, newQuestionFiles } from "#reading/meeting/question-files";
import { readSeason } from "#reading/season/read-season";
import type { SessionFile } from "#reading/session/session-file";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { known } from "../session/known-labs";

const now = Date.parse("2027-01-05T12:00Z");
const file = (fields = "", body = ""): string =>
  `---\nid: raft\nnumber: 1\ntitle: Raft\n${fields}when: soon\nreadings: []\n---\n${body}`;
const read = (source: string, questions: readonly SessionFile[] = []) =>
  readSeason(undefined, "club", [{ fileName: "1-raft.md", source }, ...questions], known).sessions[0]!;
const ask = (source: string, ...questions: NewQuestion[]) => newQuestionFiles(read(source).session, questions, now);

it("two members who ask in the same second in separate clones can both push", async () => {
  const root = mkdtempSync(join(tmpdir(), "idsrg-clones-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const settings = ["user.name=Member", "user.email=member@example.org", "commit.gpgsign=false", "pull.rebase=false"];
  const git = (clone: string, ...args: string[]): unknown =>
    execFileSync("git", [...settings.flatMap((each) => ["-c", each]), ...args], {
      cwd: join(root, clone),
      stdio: "pipe",
    });
  const season = (clone: string): string => join(root, clone, "sessions/club");
  const commit = (clone: string, files: readonly SessionFile[]): void => {
    for (const { fileName, source } of files) {
      mkdirSync(dirname(join(season(clone), fileName)), { recursive: true });
      writeFileSync(join(season(clone), fileName), source);
    }
    git(clone, "add", ".");
    git(clone, "commit", "-m", "Change");
  };
  git(".", "init", "--bare", "origin");
  git(".", "clone", "origin", "b");
  commit("b", [{ fileName: "1-raft.md", source: file() }]);
  git("b", "push", "-u", "origin", "HEAD");
  git(".", "clone", "origin", "c");

  const asked = {
    b: [{ text: "How long was our own election gap?", by: "Member B" }],
    c: [
      { text: "Would pre-vote have helped?", by: "Member C" },
      { text: "Why five servers?", by: "" },
    ],
  };
  for (const [clone, questions] of Object.entries(asked)) {
    const [session] = (await readSeasonFolder(season(clone), known)).season.sessions;
    commit(clone, newQuestionFiles(session!, questions, now));
  }
  git("b", "push");
  git("c", "pull", "--no-edit");
  git("c", "push");
  git("b", "pull", "--no-edit");

  for (const clone of ["b", "c"]) {
    const { season: merged, errors, warnings } = await readSeasonFolder(season(clone), known);
    expect([...errors, ...warnings]).toEqual([]);
    expect(merged.sessions[0]?.points.map(({ text }) => text).toSorted()).toEqual(
      [...asked.b, ...asked.c].map(({ text }) => text).toSorted(),
    );
  }
});

const point = "## Discussion\n\n::: point raft.members.1\nOld?\n:::\n";
const members = "groups: [{ id: members, title: Members }]\n";
it.each([
  ["nothing", file(), ["Discussion"]],
  ["minutes", file("", "## Minutes\n\n- Earlier\n"), ["Minutes", "Discussion"]],
  ["a question from an earlier release, and CRLF", file(members, point).replaceAll("\n", "\r\n"), ["Discussion"]],
  [
    "a question and minutes",
    file(members, `${point}\n## Minutes\n\nNone.\n`),
    ["Discussion", "Minutes", "More questions"],
  ],
])("questions join a session that holds %s, in order and without moving its lines", (_, source, headings) => {
  const files = ask(source, { text: "Is it 'safe'?", by: 'Mei "M" Li' }, { text: "And live?", by: "" });
  const windows = files.map((each) => ({ ...each, source: `\uFEFF${each.source.replaceAll("\n", "\r\n")}` }));
  const { session, problems } = read(source, windows.toReversed());
  expect(problems).toEqual([]);
  expect(session.points.slice(-2)).toMatchObject([{ by: 'Mei "M" Li', text: "Is it ‘safe’?" }, { text: "And live?" }]);
  expect(session.sections.map(({ title }) => title)).toEqual(headings);
  expect(session.sections).toEqual(expect.arrayContaining([...read(source).session.sections]));
  expect(newQuestionFiles(session, [{ text: "is it safe", by: "Ife" }], now + 5000)).toEqual([]);
});

it.each(["::: why?", "# of nodes?", "1. Why *not* [a](b) or <b>?", "Is $5 or $6 `fair?", "What is [^1]?"])(
  "keeps %s as text",
  (text) => {
    const { session, problems } = read(file(), ask(file(), { text, by: "" }));
    expect([session.points.map((each) => each.text), problems]).toEqual([[text], []]);
  },
);

it("warns about a faulty file by name, and keeps the other questions", () => {
  const broken = { fileName: "questions/raft.members.5.md", source: "::: point raft.members.5\nNever closed?\n" };
  const { session, problems } = read(file(), [broken, ...ask(file(), { text: "Why?", by: "" })]);
  expect(session.points.map(({ text }) => text)).toEqual(["Why?"]);
  expect(problems).toMatchObject([{ severity: "warning", message: expect.stringContaining(broken.fileName) }]);
});
