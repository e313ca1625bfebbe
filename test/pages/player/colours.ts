// The colours and fonts that the editor supplies to webviews, for testing pages without it.
// test/e2e/workbench.test.ts records themes.json from a real editor.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { type Theme, THEMES } from "#test/editor/drive";
import { projectRoot } from "#test/editor/paths";

/** Each theme's CSS variables, keyed by name without the "--vscode-" prefix. */
export type Colours = Readonly<Record<Theme, Readonly<Record<string, string>>>>;

export const coloursFile = join(projectRoot, "media/themes.json");

const read = (): Colours => JSON.parse(readFileSync(coloursFile, "utf8")) as Colours;

/**
 * The visible part of the editor's default webview styles. It is in a CSS layer, so that all our styles take
 * precedence.
 */
const ground = `@layer editor { body { background: var(--vscode-editor-background); color: var(--vscode-editor-foreground); margin: 0;
  font-family: var(--vscode-font-family); font-size: var(--vscode-font-size) } a { color: var(--vscode-textLink-foreground) } }`;

/**
 * Returns a theme's CSS. Variables that the theme does not define are reset, so that none carries over from the
 * previous theme.
 */
export function styleOf(theme: Theme): string {
  const all = read();
  const names = new Set(Object.values(all).flatMap((colours) => Object.keys(colours)));
  return `:root { ${[...names].map((name) => `--vscode-${name}: ${all[theme][name] ?? "initial"};`).join(" ")} }\n${ground}`;
}

/** Applies a theme to a page, as the editor does when its theme changes. */
export async function wear(page: Page, theme: Theme): Promise<void> {
  await page.evaluate(
    ([style, ours, kinds]) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(style);
      document.adoptedStyleSheets = [sheet];
      document.body.classList.remove(...kinds);
      document.body.classList.add(ours);
    },
    [styleOf(theme), THEMES[theme], Object.values(THEMES)] as const,
  );
}
