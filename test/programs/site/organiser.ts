// An organiser's terminal, in a real Git repository and with a personal folder of its own.
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { onTestFinished, vi } from "vitest";
import { withMembersOnly } from "#programs/cli/members-only";
import { readTextSync } from "#programs/site/files";
import { keepOutOfGit, type PreparedSite, prepareSite } from "#programs/site/publishing";
import { projectRoot } from "#test/editor/paths";
import { installationIn } from "#test/support/installation";
import { runCapturing } from "../cli/run-capturing";
import type { Files } from "./club-folder";
import { folderWith } from "./publishable";

/** A season as 0.14.0 left it after a move and a publication, with that site's manifest. */
export const movedSeason = JSON.parse(
  readFileSync(join(projectRoot, "test/support/released/moved-season.json"), "utf8"),
) as Files;

export const textsUnder = (folder: string): Files =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((path) => [relative(folder, path).replaceAll("\\", "/"), readFileSync(path, "utf8")]),
  );

export const secretsIn = (value: unknown): readonly string[] =>
  [...new Set(JSON.stringify(value).match(/SECRET\w+/g))].toSorted();

function terminalIn(root: string, installation: string) {
  const folder = join(root, "sessions/club");
  const identity = [
    "-c",
    "user.name=Organiser",
    "-c",
    "user.email=organiser@club.example",
    "-c",
    "commit.gpgsign=false",
  ];
  /** Git may refuse a command, as it would for a person. */
  const git = (...words: string[]): string =>
    spawnSync("git", [...identity, ...words], { cwd: root, encoding: "utf8", maxBuffer: Infinity }).stdout;
  const read = (name: string): string => readTextSync(join(folder, name)) ?? "";
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  };
  const prepare = (out = join(root, "site")): Promise<PreparedSite> =>
    prepareSite({ folders: [folder], out, installation });
  return {
    root,
    folder,
    git,
    read,
    write,
    prepare,
    edit: (name: string, from: string, to: string) => write(name, read(name).replace(from, to)),
    run: (...options: string[]) => runCapturing("site", folder, ...options),
    commit: () => void (git("add", "-A"), git("commit", "-m", "Update")),
    /** Everything that has ever been staged, stashed or committed. */
    history: () => git("cat-file", "--batch-all-objects", "--batch"),
    /** Takes the steps of `idsrg site`, but without the built-in guides. Returns the website's files. */
    async publish(out = folderWith({})): Promise<Files> {
      await withMembersOnly([folder], false, async () => {
        const site = await prepare(out);
        await site.write();
        return (await keepOutOfGit(site.seasons)).length;
      });
      return textsUnder(out);
    },
    /** A co-organiser's computer. */
    clone() {
      const other = folderWith({});
      git("clone", root, other);
      return terminalIn(other, installation);
    },
  };
}

/** Paths start from the season's folder. */
export function organiserWith(files: Files) {
  const personal = folderWith({});
  vi.stubEnv("IDSRG_PERSONAL_FOLDER", personal);
  vi.useFakeTimers({ toFake: ["Date"] });
  const warnings = vi.spyOn(console, "error").mockReturnValue();
  onTestFinished(() => {
    warnings.mockRestore();
    vi.useRealTimers();
    vi.unstubAllEnvs();
  });
  const terminal = terminalIn(folderWith({}), installationIn(folderWith({})));
  for (const [name, text] of Object.entries(files)) terminal.write(name, text);
  terminal.git("init", "--initial-branch=main");
  return { ...terminal, personal };
}
