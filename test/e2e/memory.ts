// Helpers for reading the editor's persisted state and reloading the window.
import type { Page } from "playwright-core";
import { drawn } from "#test/editor/workbench";
import { eventually } from "./panels";

/** Returns the state that the editor has persisted for the next window: its layout and extension storage. */
export const memoryOf = (page: Page): Promise<readonly string[]> =>
  page.evaluate(async () => {
    const found = await Promise.all(
      (await indexedDB.databases()).map(
        ({ name = "" }) =>
          new Promise<readonly unknown[]>((resolve) => {
            const opening = indexedDB.open(name);
            opening.addEventListener("success", () => {
              const { result } = opening;
              const rows = result.objectStoreNames.contains("ItemTable")
                ? result.transaction("ItemTable").objectStore("ItemTable").getAll()
                : undefined;
              rows?.addEventListener("success", () => resolve(rows.result));
              if (!rows) resolve([]);
              result.close();
            });
            opening.addEventListener("error", () => resolve([]));
          }),
      ),
    );
    return found.flat().filter((value) => typeof value === "string");
  });

/** Returns the persisted state of the open panels, without the backslashes of its nested JSON encoding. */
export async function storedPanels(page: Page): Promise<string> {
  return (await memoryOf(page))
    .filter((text) => text.includes("editorpart"))
    .join("\n")
    .replaceAll("\\", "");
}

/**
 * Reloads the window once the persisted panel state contains `kept`. A browser-based editor persists only every five
 * seconds, because it cannot do so while its window closes, so an earlier reload would lose the newest panels.
 */
export async function reload(page: Page, kept: string): Promise<void> {
  await eventually(() => storedPanels(page), `the editor keeps ${kept}`).toContain(kept);
  await page.reload();
  await drawn(page);
}
