// A result of the library's search opens at its own passage in a PDF.
import { expect, test, vi } from "vitest";
import type { CancellationToken } from "vscode";
import { searchNotes } from "#programs/host/commands/note-search";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { window as editorWindow } from "#test/support/stand-in/vscode";
import { isInView, line, painted, select, textIsRead } from "../paper-parts";
import { openPaper } from "../session-page";

const sentence = "Parcels are handled outside the office, where the harbour key is destroyed.";
const pdf = makePdf(
  setPaper(
    island.toSpliced(
      -3,
      0,
      { kind: "text", text: "Whatever was destroyed is listed first, and the list is never thrown away." },
      { kind: "text", text: sentence },
    ),
    journal,
  ),
);

test("a search result is in view: a sentence of the PDF, and a draft on another page", async () => {
  const { page, window, editor } = await openPaper(pdf);
  await textIsRead(page);
  const chooseFirst = async (query: string): Promise<void> => {
    const input = { ...editorWindow.createQuickPick(), show: () => {} };
    // As in the editor, the first row is the active one.
    Object.defineProperty(input, "activeItems", { get: () => input.items.slice(0, 1) });
    vi.spyOn(editorWindow, "createQuickPick").mockReturnValueOnce(input);
    await window.act((services) => searchNotes(services, query));
    const first = () => (input.items as unknown as readonly { readonly open?: () => unknown }[])[0]?.open;
    await eventually(first).toBeDefined();
    await window.act(() => first()?.());
  };

  await select(page, "The clerk");
  await window.act(({ sessions }) =>
    sessions.currentPanel?.navigate({ method: "compose", params: { kind: "note" } }, false),
  );
  const draft = page.locator("[data-draft] > textarea").last();
  await draft.fill("Half a zanzibar thought");
  await editor.settled();
  // A paper is indexed some seconds after it has opened.
  const token = { isCancellationRequested: false } as CancellationToken;
  await eventually(() => window.inHost(({ paperTexts }) => paperTexts.load(token))).toBe(0);

  await step("the sentence is marked, and not another that shares a word", async () => {
    await chooseFirst("harbour key is destroyed");
    await eventually(async () => (await painted(page, "find-current")).join(" ")).toMatch(/^Parcels are.*destroyed/s);
    expect([await isInView(line(page, "Parcels")), await isInView(draft)]).toEqual([true, false]);
  });

  await step("the draft is ready to finish", async () => {
    await chooseFirst("zanzibar");
    expect(await isInView(draft)).toBe(true);
    expect(await draft.evaluate((field) => field === document.activeElement)).toBe(true);
  });
});
