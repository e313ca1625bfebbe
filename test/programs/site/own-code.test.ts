// Which simulations on disk may run outside the sandbox.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { withDraftMark } from "#simulator/lab-kit/draft-mark";
import { compileUserLab, findUserLabs } from "#programs/site/read/read-labs";

function folderWith(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), "own-code-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

async function isTrusted(folder: string): Promise<boolean> {
  const [lab] = await findUserLabs([folder]);
  const compiled = await compileUserLab(lab!, true);
  expect(compiled.module.includes('"isTrusted":true')).toBe(compiled.isTrusted);
  return compiled.isTrusted;
}

const importing = 'import "./parts/b";';

it.each([
  ["a file in labs, with its imports", { "labs/a.lab.ts": importing, "labs/parts/b.ts": "" }, true],
  ["a file elsewhere", { "downloads/a.lab.ts": "" }, false],
  ["a guide folder that is called labs", { "labs/a.lab.ts": "", "labs/guide.md": "" }, false],
  ["a labs folder within a guide folder", { "paper/more/labs/a.lab.ts": "", "paper/guide.md": "" }, false],
  [
    "an import from a guide folder",
    { "labs/a.lab.ts": importing, "labs/parts/b.ts": "", "labs/parts/guide.md": "" },
    false,
  ],
  ["a draft that was copied to labs", { "labs/a.lab.ts": withDraftMark("") }, false],
  ["an import of a draft", { "labs/a.lab.ts": importing, "labs/parts/b.ts": withDraftMark("") }, false],
])("decides whether %s runs directly", async (_, files, expected) => {
  const [entry = ""] = Object.keys(files);
  expect(await isTrusted(join(folderWith(files), dirname(entry)))).toBe(expected);
});

it("sandboxes a simulation that imports through a link out of labs", async () => {
  const root = folderWith({ "labs/a.lab.ts": importing, "downloads/b.ts": "" });
  symlinkSync(join(root, "downloads"), join(root, "labs/parts"), "junction");
  expect(await isTrusted(join(root, "labs"))).toBe(false);
});

it("does not publish a file that a guide folder imports through a link", async () => {
  const root = folderWith({
    "paper/a.lab.ts": 'import "./parts/keys.json";',
    "paper/guide.md": "",
    "home/keys.json": "1",
  });
  symlinkSync(join(root, "home"), join(root, "paper/parts"), "junction");
  await expect(isTrusted(join(root, "paper"))).rejects.toThrow("link that leads out of the guide's folder");
});

it("refuses an import that would leave its folder on Windows", async () => {
  const root = folderWith({ "labs/a.lab.ts": String.raw`import "./..\\keys.json";` });
  await expect(isTrusted(join(root, "labs"))).rejects.toThrow("is outside the folder");
});
