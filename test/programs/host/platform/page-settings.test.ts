import { readFileSync } from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import { affectsPageSettings, readPageSettings } from "#programs/host/platform/page-settings";
import { defaultPageSettings } from "#programs/wire/settings";
import { workspace } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

async function set(name: string, value: unknown): Promise<void> {
  const { update } = workspace.getConfiguration("idsrg");
  onTestFinished(() => update(name, undefined));
  await update(name, value);
}

it.each(Object.entries(defaultPageSettings))("gives %s the manifest's default", (name, value) => {
  const manifest = JSON.parse(readFileSync("package.json", "utf8"));
  expect(manifest.contributes.configuration.properties).toHaveProperty([`idsrg.${name}`, "default"], value);
});

it.each([
  [20, 20],
  [15.5, 15.5],
  [undefined, 0],
  ["large", 0],
  [-3, 0],
  [500, 0],
])("reads the text size %j as %d", async (stored, size) => {
  await set("textSize", stored);
  expect(readPageSettings().textSize).toBe(size);
});

it.each([
  ["textSize", true],
  ["textSizes", false],
  ["notes.name", false],
])("a change to %s concerns the pages: %s", async (name, concernsPages) => {
  const seen: boolean[] = [];
  const { dispose } = workspace.onDidChangeConfiguration((event) => void seen.push(affectsPageSettings(event)));
  await set(name, 20);
  dispose();
  expect(seen).toEqual([concernsPages]);
});
