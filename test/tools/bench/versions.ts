// `npm run bench versions` uses 10,000 versions of one notes file. It measures listing them from disk, and the time
// from Enter until the quick pick shows them in a real editor.
import { readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Page } from "playwright-core";
import { nextVersion, type FileVersion, parseVersionNames } from "#reading/notes/versions";
import { known } from "#test/e2e/panels";
import { dataOf, startDrivenEditor, writeFiles } from "#test/editor/session";
import { findVsix } from "#test/editor/vsix";
import { closeWorkbench, openWorkbench } from "#test/editor/workbench";
import { runCommand } from "#test/editor/drive";

const total = 10_000;
const runs = 5;
const name = "2-part-time-parliament.md";
const textOf = (index: number): string => `# Notes\n\n## Note ^n-a\n\nThought ${index}\n`;

function print(what: string, times: readonly number[]): void {
  const median = times.toSorted((one, other) => one - other)[Math.floor(times.length / 2)] ?? Number.NaN;
  console.log(`${what.padEnd(62)}${median.toFixed(0).padStart(6)} ms   aim 200`);
}

/** Finds the folder in which the extension stores the file's versions, whose name only the extension knows. */
function versionsFolder(editor: string): string {
  const path = readdirSync(dataOf(editor), { recursive: true, encoding: "utf8" }).find((each) =>
    /[/\\]versions[/\\].*\.[0-9a-z]+\.md$/.test(each),
  );
  if (path === undefined) throw new Error("The editor keeps no versions.");
  return join(dataOf(editor), dirname(path));
}

function fill(folder: string): void {
  let last: FileVersion | undefined;
  for (let index = 0; index < total; index++) {
    last = nextVersion(last ? [last] : [], textOf(index), Date.UTC(2025, 0, 1) + index * 60_000, ".md") ?? last;
    writeFileSync(join(folder, last?.name ?? ""), textOf(index));
  }
}

async function listed(page: Page): Promise<number> {
  await runCommand(page, "View: Close All Editors"); // otherwise the command uses the active notes without asking
  await runCommand(page, "IDSRG: Show Earlier Versions of Notes…", "Archeology");
  const shown = await page.waitForFunction(
    (title) => {
      const drawn =
        document.querySelector(".quick-input-title")?.textContent?.includes(title) &&
        document.querySelectorAll(".quick-input-list .monaco-list-row").length > 9;
      return drawn ? performance.now() - (window as unknown as { readonly entered: number }).entered : false;
    },
    name,
    { polling: "raf" },
  );
  await page.keyboard.press("Escape");
  return Number(await shown.jsonValue());
}

const editor = await startDrivenEditor({ vsix: findVsix() });
try {
  const folder = writeFiles(join(editor.folder, "workspace"), { [`notes/summer-2021/${name}`]: textOf(total) });
  const workbench = await openWorkbench(editor.browser, editor.server, {
    folder,
    prepare: async (context) => {
      await context.addInitScript(() => {
        const clocked = window as unknown as { entered: number };
        window.addEventListener(
          "keydown",
          ({ key }) => {
            if (key === "Enter") clocked.entered = performance.now();
          },
          { capture: true },
        );
      });
    },
  });
  await known(workbench.page);
  await runCommand(workbench.page, "IDSRG: Show Earlier Versions of Notes…", "Archeology");
  await workbench.page.getByText("No earlier versions").first().waitFor();
  const kept = versionsFolder(editor.folder);
  fill(kept);
  print(
    `${total} versions, listed from the disk`,
    Array.from({ length: runs }, () => {
      const before = performance.now();
      parseVersionNames(readdirSync(kept));
      return performance.now() - before;
    }),
  );
  const times: number[] = [];
  for (let run = 0; run < runs; run++) times.push(await listed(workbench.page));
  print("the same in the editor, from Enter until one can choose", times);
  await closeWorkbench(workbench, editor.server);
} finally {
  await editor.close();
}
