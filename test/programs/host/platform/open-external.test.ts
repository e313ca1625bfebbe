// URLs reach the browser unchanged.
import { expect, it, vi } from "vitest";
import { fake } from "#test/support/stand-in/fake";

const opened = vi.hoisted(() => vi.fn(async () => true));
const executed = vi.hoisted(() => vi.fn());
vi.mock("vscode", () => ({
  env: { openExternal: opened, uiKind: 1 },
  UIKind: { Desktop: 1 },
  commands: { executeCommand: executed },
  l10n: { t: (text: string) => text },
}));

it("openExported reveals a Windows file with a non-ASCII path, and opens any other", async () => {
  const { openExported } = await import("#programs/host/platform/open-external");
  const [accented, plain] = ["Jürgen", "Ann"].map((name) => ({ scheme: "file", fsPath: `c:\\${name}\\s2.html` }));
  await openExported(fake(accented!));
  await openExported(fake(plain!));
  expect(executed.mock.calls).toEqual([["revealFileInOS", accented]]);
  expect(opened.mock.calls).toEqual([[plain]]);
});

it.each(["https://search.example/?q=C%2B%2B&x=a%26b", "https://wiki.example/wiki/C%23_(language)"])(
  "openExternal passes %s on without re-encoding it",
  async (address) => {
    const { openExternal } = await import("#programs/host/platform/open-external");
    await openExternal(address);
    expect(opened).toHaveBeenLastCalledWith(address);
  },
);
