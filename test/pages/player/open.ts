// Opens the player in a browser without an editor, for tests, benchmarks and quick inspection.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import type { Browser, Page } from "playwright-core";
import { projectRoot } from "#test/editor/paths";
import { styleOf } from "./colours";

/** Requests to this URL are served from the built files. */
const address = "http://lab.test/";

let html: Promise<string> | undefined;

/** Bundles the page as the product's pages are bundled. It holds every simulation, so this takes seconds. */
async function buildPage(): Promise<string> {
  const bundle = async (entryPoint: string): Promise<string> => {
    const { outputFiles } = await build({
      absWorkingDir: projectRoot,
      entryPoints: [entryPoint],
      write: false,
      bundle: true,
      minify: true,
      logLevel: "warning",
      target: "es2022",
      format: "iife",
      jsx: "automatic",
      jsxImportSource: "preact",
      loader: { ".woff2": "dataurl" },
    });
    return outputFiles[0]?.text ?? "";
  };
  const style = await bundle("src/programs/webview/pages/simulation/lab.css");
  const script = (await bundle("test/pages/player/page.tsx")).replaceAll("</script", "<\\/script");
  return (
    `<!doctype html><html lang="en"><meta charset="utf-8"><title>A lab</title>` +
    `<style>${styleOf("Dark Modern")}\n${style}</style>` +
    `<body class="vscode-dark"><main id="page"></main><script>${script}</script>`
  );
}

export async function openPlayer(
  browser: Browser,
  asked: string,
  viewport = { width: 1200, height: 900 },
  before?: () => void,
): Promise<Page> {
  const body = await (html ??= buildPage());
  const page = await browser.newPage({ viewport });
  if (before) await page.addInitScript(before);
  await page.route(`${address}**`, (route) => {
    const { pathname } = new URL(route.request().url());
    if (pathname === "/") return route.fulfill({ body, contentType: "text/html" });
    // Worker scripts come from the product's build.
    const file = join(projectRoot, "dist/webview", pathname);
    return existsSync(file) ? route.fulfill({ path: file }) : route.fulfill({ status: 404 });
  });
  await page.goto(`${address}#${asked}`);
  await page.locator(".player > :is(.pictures, .tool-sheet)").waitFor();
  return page;
}
