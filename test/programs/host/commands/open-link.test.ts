// Open Link… prefills its input box from the clipboard, but never waits long for it.
import { afterEach, expect, it, vi } from "vitest";
import { fake } from "#test/support/stand-in/fake";
import { labCommands } from "#programs/host/commands/lab-commands";

const { readText, showInputBox } = vi.hoisted(() => ({ readText: vi.fn(), showInputBox: vi.fn() }));
vi.mock("vscode", () => ({
  env: { clipboard: { readText } },
  window: { showInputBox },
  l10n: { t: (text: string) => text },
}));
afterEach(() => void vi.useRealTimers().resetAllMocks());

const link = "vscode://idsrg.reading-group/session/s2";

it.each([
  ["is held back by a permission prompt", () => new Promise(() => {}), ""],
  ["is denied", () => Promise.reject(new Error("Denied.")), ""],
  ["holds other text", () => Promise.resolve("A shopping list"), ""],
  ["holds a link", () => Promise.resolve(link), link],
])("shows the input box promptly if the clipboard %s", async (_, clipboard, value) => {
  vi.useFakeTimers();
  readText.mockImplementation(clipboard);
  const context = { extension: { packageJSON: { contributes: { commands: [] } } } };
  void labCommands(fake({ context, links: { authority: "idsrg.reading-group" } }))["openLink"]?.(undefined);
  await vi.advanceTimersByTimeAsync(500);
  expect(showInputBox).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ value }));
});
