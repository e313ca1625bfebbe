// Runs axe-core on a page in the four kinds of theme.
import type { Page } from "playwright-core";
import { complaints, runAxe } from "#test/editor/axe";
import { type Theme, THEMES } from "#test/editor/drive";
import { wear } from "./player/colours";
import { oneIn } from "#test/support/sample";

export const themes = Object.keys(THEMES) as readonly Theme[];

interface Scope {
  /** A selector that limits the check to part of the page. */
  readonly within?: string;
}

/**
 * Returns axe's findings in the dark theme. The others differ only in their colours, so they are checked only for
 * contrast, and each view is checked in one of them.
 */
export async function findings(page: Page, where: string, scope: Scope = {}): Promise<readonly string[]> {
  const { within } = scope;
  const others = themes.slice(1);
  const found: string[] = [];
  for (const theme of [...themes.slice(0, 1), ...oneIn(others.length, others, where.length)]) {
    await wear(page, theme);
    const asked = { ...(within && { within }), ...(others.includes(theme) && { rules: ["color-contrast"] }) };
    found.push(...complaints(await runAxe(page, asked)).map((complaint) => `${where}, ${theme}: ${complaint}`));
  }
  return found;
}
