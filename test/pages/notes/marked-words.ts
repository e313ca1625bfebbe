// A paper and a guide with the same distinct words, and a reader's gestures on them.
import type { Locator, Page } from "playwright-core";
import { column } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { home } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { type Editor, type EditorOptions, type EditorWindow, startEditor } from "../joined";

const lines = [
  "alfa bravo charlie delta echo foxtrot golf hotel",
  "india juliett kilo lima mike november oscar papa",
  "quebec romeo sierra tango uniform victor whiskey yankee",
];
export const words = lines.join(" ").split(" ");

/** The indices of a passage's first and last words. */
export interface WordSpan {
  readonly first: number;
  readonly last: number;
}

export const textOf = ({ first, last }: WordSpan): string => words.slice(first, last + 1).join(" ");

export type Text = "paper" | "guide";

/** For a reader who has given papers the whole width, so that their cards are in the margin. */
export const withoutPane: EditorOptions["prepare"] = (page) =>
  page.addInitScript(() => localStorage.setItem("idsrg paper layout", JSON.stringify({ isWide: true })));

export const startWithWords = (
  viewport?: EditorOptions["viewport"],
  prepare?: EditorOptions["prepare"],
): Promise<Editor> =>
  startEditor({
    prepare,
    files: {
      "/downloads/words.pdf": makePdf([
        [...column(120, 740, ["A Spelling Alphabet"], 16, "Times-Bold"), ...column(54, 660, lines, 12)],
      ]),
      "/club/sessions/spring/9-words.md": sessionText({}, `## Spelling\n\n${words.join(" ")}\n`),
    },
    folder: "/club",
    guides: "none",
    viewport,
  });

export async function openWords(editor: Editor, text: Text): Promise<EditorWindow> {
  const window = await editor.openWindow();
  await (text === "paper" ? window.openFile("/downloads/words.pdf") : window.openSession("s9"));
  return window;
}

/** Returns the notes in the Markdown files, read without the product's parser. */
export function notesInFiles({ disk }: Editor): readonly { id: string; quotation: string; body: string }[] {
  const files = Object.entries(disk.textsUnder(home)).filter(([path]) => path.endsWith(".md"));
  return files.flatMap(([, text]) =>
    text.split(/^(?=## |.* \^n-\S+$)/m).flatMap((block) => {
      const [heading = "", ...rest] = block.split("\n").filter((line) => line !== "");
      const id = /\^(n-\S+)$/.exec(heading)?.[1];
      const body = rest.filter((line) => !line.startsWith(">")).join(" ");
      return id === undefined ? [] : [{ id, quotation: rest[0]?.slice(2) ?? "", body }];
    }),
  );
}

/** Finds a passage, selects it on request, and returns its box. */
const find = (page: Page, { first, last }: WordSpan, selects: boolean): Promise<DOMRect> =>
  page.evaluate(
    ([from, to, isSelected]) => {
      const root = document.querySelector(".textLayer") ?? document.querySelector(".body")!;
      const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      const nodes: globalThis.Text[] = [];
      while (walker.nextNode())
        if (!walker.currentNode.parentElement?.closest(".notes-slot"))
          nodes.push(walker.currentNode as globalThis.Text);
      const [start, end] = [from, to].map((word) => nodes.find(({ data }) => data.includes(word))!);
      const range = new Range();
      range.setStart(start!, start!.data.indexOf(from));
      range.setEnd(end!, end!.data.indexOf(to) + to.length);
      if (isSelected) getSelection()?.setBaseAndExtent(start!, range.startOffset, end!, range.endOffset);
      return range.getBoundingClientRect().toJSON() as DOMRect;
    },
    [words[first]!, words[last]!, selects] as const,
  );

async function middleOf(page: Page, word: number): Promise<[x: number, y: number]> {
  const { x, y, width, height } = await find(page, { first: word, last: word }, false);
  return [x + width / 2, y + height / 2];
}

export const clickWord = async (page: Page, word: number): Promise<void> =>
  page.mouse.click(...(await middleOf(page, word)));

/** Selects by dragging from the middle of one word to the middle of another. */
export async function dragOver(page: Page, { first, last }: WordSpan): Promise<void> {
  await page.mouse.move(...(await middleOf(page, first)));
  await page.mouse.down();
  await page.mouse.move(...(await middleOf(page, last)), { steps: 3 });
  await page.mouse.up();
}

export const select = async (page: Page, span: WordSpan): Promise<void> => void (await find(page, span, true));

export async function mark(page: Page, span: WordSpan, kind: "Highlight" | "Note"): Promise<void> {
  await select(page, span);
  await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: kind }).click();
}

/** Focuses a note's card, which opens it. */
export async function openCard(page: Page, id: string): Promise<Locator> {
  const card = page.locator(`[data-note="${id}"]`).last();
  if ((await card.count()) === 0) await page.locator(".unfold").click();
  await card.locator("[data-edit]").focus();
  return card;
}

export async function dragHandle(page: Page, end: keyof WordSpan, word: number): Promise<void> {
  const handle = page.getByRole("button", { name: `${end === "first" ? "Start" : "End"} of the passage` });
  await handle.hover();
  await page.mouse.down();
  await page.mouse.move(...(await middleOf(page, word)));
  await page.mouse.up();
}
