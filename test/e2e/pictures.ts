// Takes the manual's screenshots and the README's animation in one editor.
// `npm run pictures -- group` retakes only those of one tour.
// Needs libwebp's img2webp.
import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { runCommand } from "#test/editor/drive";
import { projectRoot } from "#test/editor/paths";
import { startDrivenEditor, writeFiles } from "#test/editor/session";
import { findVsix } from "#test/editor/vsix";
import { closeWorkbench, openWorkbench } from "#test/editor/workbench";
import { Film, type Still } from "./film";
import { known, openSidebar } from "./panels";
import { tours } from "./picture-tours";

export interface Picture {
  readonly path: string;
  readonly kilobytes: number;
}

const SIZE = { width: 1280, height: 720 };
const SETTINGS = {
  "window.title": "${activeEditorShort}",
  "workbench.reduceMotion": "auto",
  "breadcrumbs.enabled": false,
  "editor.stickyScroll.enabled": false,
  "editor.wordWrap": "on",
  "terminal.integrated.gpuAcceleration": "off",
  "terminal.integrated.fontSize": 16,
  "terminal.integrated.profiles.linux": { plain: { path: "/bin/sh", env: { PS1: "$ " } } },
  "terminal.integrated.defaultProfile.linux": "plain",
};

/** Runs the named tours, or all of them, and yields each picture once it is saved. */
export async function* takePictures(names: readonly string[]): AsyncGenerator<Picture> {
  const chosen = Object.entries(tours).filter(([name]) => names.length === 0 || names.includes(name));
  if (chosen.length < names.length) throw new Error(`The tours are ${Object.keys(tours).join(", ")}.`);
  const editor = await startDrivenEditor({ vsix: findVsix(), settings: SETTINGS });
  try {
    const { browser, server } = editor;
    const folder = writeFiles(join(editor.folder, "reading-group"), {});
    const context = { viewport: SIZE, locale: "en-GB", timezoneId: "Europe/London", reducedMotion: "reduce" } as const;
    const workbench = await openWorkbench(browser, server, { folder, context });
    const { page } = workbench;
    await known(page);
    await openSidebar(page);
    for (const [, tour] of chosen) {
      for await (const [name, shown] of tour({ page, folder, browser })) {
        const stills = shown instanceof Film ? shown.stills : [{ png: await screenshot(shown), milliseconds: 100 }];
        const path = `media/screenshots/${name}.webp`;
        const file = join(projectRoot, path);
        encode(stills, join(editor.folder, name), file);
        yield { path, kilobytes: Math.ceil(statSync(file).size / 1000) };
      }
      await runCommand(page, "View: Close All Editor Groups");
    }
    await closeWorkbench(workbench, server);
  } finally {
    await editor.close();
  }
}

/** Writes a WebP file, which is animated if there are several stills. */
function encode(stills: readonly Still[], scratch: string, file: string): void {
  writeFiles(scratch, Object.fromEntries(stills.map(({ png }, index) => [`${index}.png`, png])));
  const frames = stills.flatMap(({ milliseconds }, index) => ["-d", `${milliseconds}`, `${index}.png`]);
  // Lossy frames would leave trails behind whatever moves.
  const quality = stills.length > 1 ? ["-lossless"] : ["-lossy", "-q", "75"];
  execFileSync("img2webp", ["-min_size", ...quality, ...frames, "-o", file], { cwd: scratch, stdio: "pipe" });
}

/** Moves the pointer away, and takes screenshots until one repeats. The editor's rounded corners may flicker. */
async function screenshot(page: Page): Promise<Buffer> {
  await page.mouse.move(560, 2);
  const earlier = [await page.screenshot()];
  for (let attempt = 0; attempt < 20; attempt++) {
    await page.waitForTimeout(1000);
    const current = await page.screenshot();
    if (earlier.some((each) => each.equals(current))) return current;
    earlier.push(current);
  }
  throw new Error("The page keeps changing.");
}
