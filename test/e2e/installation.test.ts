// The extension as the editor installs it: it offers its MCP server to assistants, and keeps its state when it is
// updated, although the new version is installed into another folder.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { inject, test } from "vitest";
import { installEditor } from "../editor/installation";
import { installVsix } from "../editor/server";
import { dataOf } from "../editor/session";
import { DISPLAY_NAME, packageAs } from "../editor/vsix";
import { useSession } from "./fixture";
import { commandByKeys } from "./keys";
import { memoryOf, reload } from "./memory";
import { eventually, fromMenu, openSession2, openSidebar, readerFrame, row } from "./panels";

const session = useSession({
  files: { "todo.md": "# Things to read\n" },
  settings: { "chat.disableAIFeatures": false },
  context: { viewport: { width: 1500, height: 1000 } }, // wide enough for the outline
});

test("the MCP server is listed, and starts only on request", async () => {
  const { page } = session();
  await openSidebar(page);
  const entry = (text: string): Locator => page.locator(".quick-input-widget .monaco-list-row", { hasText: text });
  await commandByKeys(page, "MCP: List Servers");
  await entry(`${DISPLAY_NAME}Stopped`).click();
  await entry("Start Server").click();
  await eventually(async () => {
    await commandByKeys(page, "MCP: List Servers");
    const said = await entry(DISPLAY_NAME).textContent();
    await page.keyboard.press("Escape");
    return said;
  }).toContain("Running");
});

test("drafts, progress and open panels survive an extension update", async () => {
  const { page, shot } = session();
  const reader = await openSession2(page);
  await fromMenu(row(page, /Session 2:/), "Mark as Read");
  await row(page, /Session 2:.*\bdone\b/).waitFor();
  await reader.getByRole("button", { name: "Add note on point s2.paxos.1" }).click();
  await reader.getByRole("textbox", { name: "Note on this point" }).fill("Half a thought");
  const { folder } = inject("editor");
  const storedDrafts = (): string =>
    readdirSync(dataOf(folder), { recursive: true, encoding: "utf8" })
      .filter((path) => /drafts\/records\/.*\.json$/.test(path))
      .map((path) => readFileSync(join(dataOf(folder), path), "utf8"))
      .join();
  await eventually(storedDrafts).toContain("Half a thought");
  await eventually(async () => (await memoryOf(page)).join(), "the finished steps are stored").toContain("check:");

  const later = join(folder, "later.vsix");
  packageAs("99.0.0", later);
  await installVsix(installEditor(), later, join(folder, "extensions"), dataOf(folder));
  await reload(page, "2-part-time-parliament.md");

  const again = await readerFrame(page);
  const begun = again.getByRole("textbox", { name: "Note on this point" });
  await eventually(() => begun.inputValue()).toBe("Half a thought");
  await row(page, /Session 2:.*\bdone\b/).waitFor();
  await eventually(async () => (await memoryOf(page)).some((text) => text.includes("reading-group-99.0.0"))).toBe(true);
  await shot("update");
});
