// Draws frames in a browser, all in one page, and collects their faults.
import { join } from "node:path";
import { build, type Plugin } from "esbuild";
import type { Browser, Page } from "playwright-core";
import { projectRoot } from "#test/editor/paths";
import { styleOf } from "../player/colours";
import { type Frame, stories } from "./frames";
import type { FramePage } from "./page";
import type { TextFault } from "./text-faults";

declare const framePage: FramePage;

/** A website on a laptop, and the editor on a small one. */
const usualSizes = [
  { width: 1010, height: 700 },
  { width: 1018, height: 640 },
] as const;

const [width = 0, height = 0] = process.env["SIZE"]?.split("x").map(Number) ?? [];
const windowSizes = width > 0 ? [{ width, height }] : usualSizes;

const standIn = join(projectRoot, "test/pages/legibility/in-page-work.ts");

const inPageWork: Plugin = {
  name: "in-page work",
  setup: (bundler) =>
    bundler.onResolve({ filter: /\/(lab-code|run-in-worker|load-drawings)$/ }, ({ importer }) =>
      importer === standIn ? undefined : { path: standIn },
    ),
};

/** Returns a script or a style sheet. A script assigns its exports to `globalName`. */
export async function bundle(entryPoint: string, globalName = "bundled"): Promise<string> {
  const { outputFiles } = await build({
    absWorkingDir: projectRoot,
    entryPoints: [entryPoint],
    write: false,
    bundle: true,
    logLevel: "error",
    target: "es2022",
    format: "iife",
    globalName,
    jsx: "automatic",
    jsxImportSource: "preact",
    loader: { ".woff2": "dataurl" },
    plugins: [inPageWork],
  });
  return outputFiles[0]?.text ?? "";
}

export async function openFramePage(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ reducedMotion: "reduce" });
  const styles = await Promise.all(
    ["pages/session/reader.css", "session/paper/remark.css"].map((file) => bundle(`src/programs/webview/${file}`)),
  );
  const script = await bundle("test/pages/legibility/page.tsx");
  // The page is transparent, because painting it would take longer than the check.
  const html =
    `<!doctype html><html lang="en" style="overflow-y: scroll"><meta charset="utf-8"><title>Frames</title>` +
    `<style>${styleOf("Light Modern")}\n${styles.join("\n")}</style>` +
    `<body><main id="page" style="opacity: 0"></main><script src="page.js"></script>`;
  await page.route("http://frames.test/**", (route) =>
    route.fulfill(route.request().url().endsWith(".js") ? { body: script } : { body: html, contentType: "text/html" }),
  );
  await page.goto("http://frames.test/");
  await page.evaluate(async (json) => {
    framePage.stories = JSON.parse(json) as FramePage["stories"];
    await Promise.all([...document.fonts].map((font) => font.load()));
  }, JSON.stringify(stories));
  return page;
}

export interface Finding {
  readonly frame: Frame;
  readonly height: number;
  readonly faults: readonly TextFault[];
  readonly textCount: number;
}

/** Shows each frame at each size. `visit` is called while the frame is on show. */
export async function inspectFrames(
  page: Page,
  frames: readonly Frame[],
  visit?: (finding: Finding) => Promise<void>,
): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  for (const size of windowSizes) {
    await page.setViewportSize(size);
    for (const frame of frames) {
      const found = await page.evaluate(async (json) => {
        await framePage.show(JSON.parse(json) as Frame);
        return framePage.inspect();
      }, JSON.stringify(frame));
      const finding = { frame, height: size.height, ...found };
      findings.push(finding);
      await visit?.(finding);
    }
  }
  return findings;
}

export const describeFinding = ({ frame, height, faults }: Finding): string =>
  `${frame.name} at ${height}: ${faults.map(({ description }) => description).join("; ")}`;
