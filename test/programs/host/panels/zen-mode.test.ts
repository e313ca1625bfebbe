// A window that opens during a meeting must not reveal the presenter's tabs.
import { expect, it, vi } from "vitest";
import { fake } from "#test/support/stand-in/fake";
import { MemoryStore } from "../fixtures/memory-store";

const settings = vi.hoisted(() => new Map<string, unknown>());

// Each window has its own copy of the module, and they share only the settings and the profile.
vi.mock("vscode", async () => ({
  ...(await import("#test/support/stand-in/vscode")),
  workspace: {
    getConfiguration: () => ({
      get: (name: string) => settings.get(name),
      inspect: (name: string) => ({ globalValue: settings.get(name) }),
      update: (name: string, value: unknown) => void settings.set(name, value),
    }),
  },
}));

function loadInNewWindow() {
  vi.resetModules();
  return import("#programs/host/panels/session/zen-mode");
}

it("another window restores the tabs only once the presenter's has gone", async ({ onTestFinished }) => {
  const presenter = await loadInNewWindow();
  const other = await loadInNewWindow();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const profile = new MemoryStore();
  settings.set("showTabs", "single");
  const presentersWindow = presenter.restoreSettings(profile);
  await presenter.fillWindow(fake({ visible: true, reveal: () => {} }), profile);
  for (const expected of ["none", "single"]) {
    other.restoreSettings(profile);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(settings.get("showTabs")).toBe(expected);
    presentersWindow.dispose();
  }
});
