// Reads the colours that the editor gives our pages.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame } from "playwright-core";
import { projectRoot } from "#test/editor/paths";

/** Returns the theme's values for the CSS variables that our pages use. */
export function coloursIn(panel: Frame): Promise<Readonly<Record<string, string>>> {
  return panel.evaluate((names) => {
    const { style } = document.documentElement;
    return Object.fromEntries(
      names
        .map((name) => [name, style.getPropertyValue(`--vscode-${name}`).trim()])
        .filter(([, value]) => value !== ""),
    );
  }, variables());
}

/** Returns the names of the editor's CSS variables that our pages use, without the "--vscode-" prefix. */
function variables(): readonly string[] {
  const built = join(projectRoot, "dist/webview");
  const texts = readdirSync(built, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(js|css)$/.test(name))
    .map((name) => readFileSync(join(built, name), "utf8"));
  return [
    ...new Set(texts.flatMap((text) => [...text.matchAll(/--vscode-([\w-]+)/g)].map(([, name = ""]) => name))),
  ].toSorted();
}
