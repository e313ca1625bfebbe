// Fixtures and locators for the paper page's tests.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Locator, Page } from "playwright-core";
import { projectRoot } from "#test/editor/paths";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";

export const printed = makePdf(setPaper(island, journal), {
  outline: [
    ["1 Introduction", 1],
    ["2.2 Sequencers", 2],
  ],
  links: [{ page: 1, box: [60, 700, 200, 720], to: 3 }],
  highlights: [{ page: 1, box: [54, 640, 200, 650], says: "Read this twice" }],
  script: "app.alert('run')",
});

/** Reads a PDF that was crafted to reproduce one bug. */
export const made = (name: string): Buffer => readFileSync(join(projectRoot, `test/support/papers/made/${name}.pdf`));

export const sheet = (page: Page, number: number) => page.locator(`.pdfViewer .page[data-page-number="${number}"]`);
export const pageCount = (page: Page): Promise<number> => page.locator(".pdfViewer .page").count();
/** Returns the current page's printed number. */
export const shownPage = async (page: Page): Promise<string> =>
  (await page.locator(".page-field").innerText()).replace("p. ", "");
/** Text arrives in pieces, after its page's picture. It is in place, and can be selected, once its end is marked. */
export const finishedText = ".textLayer:has(.endOfContent)";
export const line = (page: Pick<Locator, "locator">, text: string) =>
  page.locator(`${finishedText} span`, { hasText: text }).first();
export const isStream = async (page: Page) => (await page.locator(".slices").count()) > 0;
export const textIsRead = (page: Page) => page.locator(".read-paper[aria-busy=false]").waitFor();

/** Whether something on the pages lies wholly within their viewport. */
export const isInView = (element: Locator): Promise<boolean> =>
  element.evaluate((own) => {
    const box = own.getBoundingClientRect();
    const view = own.closest(".sheets")!.getBoundingClientRect();
    return box.top >= view.top && box.bottom <= view.bottom && box.left >= view.left && box.right <= view.right;
  });

/** Chooses from one of the paper's menus, by keyboard. */
export async function useTool(page: Page, name: string): Promise<void> {
  const isView = /^(Zoom|Fit width|One column|(Whole|Dark|Light) pages)/.test(name);
  await page.getByRole("button", { name: isView ? "Size and layout" : "More tools" }).press("Enter");
  await page.getByRole("menuitem", { name }).press("Enter");
  if (name.startsWith("Zoom")) await page.keyboard.press("Escape");
}

export async function goToPage(page: Page, number: string): Promise<void> {
  await page.getByTitle("Go to page…").press("Enter");
  await page.getByRole("textbox", { name: "Page", exact: true }).fill(number);
  await page.keyboard.press("Enter");
}

/** Selects from the start of one line to the end of another. */
export async function select(page: Page, from: string, to = from): Promise<void> {
  const spans = page.locator(`${finishedText} span:not(.markedContent)`);
  const first = await spans.filter({ hasText: from }).first().elementHandle();
  const last = await spans.filter({ hasText: to }).first().elementHandle();
  await page.evaluate(
    ([one, other]) => one && other && getSelection()?.setBaseAndExtent(one, 0, other, 1),
    [first, last],
  );
}

/** Returns the text of the ranges that are painted in one style. */
export const highlighted = (page: Page, style = "highlight") => painted(page, `note-${style}`);

export const painted = (page: Page, highlight: string): Promise<readonly string[]> =>
  page.evaluate(
    (name) => [
      ...[...document.querySelectorAll<HTMLElement>(`[data-highlight="${name}"]`)].map(
        ({ dataset }) => dataset["text"] ?? "",
      ),
      ...[...(CSS.highlights.get(name) ?? [])].map(({ startContainer, startOffset, endContainer, endOffset }) => {
        if (!startContainer.isConnected || !endContainer.isConnected) return "";
        const range = document.createRange();
        range.setStart(startContainer, startOffset);
        range.setEnd(endContainer, endOffset);
        return range.toString();
      }),
    ],
    highlight,
  );

/** Opens a list of the paper's contents. */
export async function openContents(page: Page, tab = "Sections"): Promise<Locator> {
  const contents = page.locator(".read-outline");
  if (!(await contents.isVisible())) await page.getByRole("button", { name: /^Contents: / }).click();
  await contents.getByRole("tab", { name: tab }).click();
  return contents;
}

/** What the pane shows while it follows any text but the guide. */
export const besideText = (page: Page): Locator => page.getByRole("region", { name: "Beside the text" });

export const showNoteList = (page: Page): Promise<void> => page.getByTitle("My summary and notes").click();

/** Closes the list of notes, or the picture of something that was pressed. */
export const closeBeside = (page: Page): Promise<void> =>
  besideText(page).getByRole("button", { name: "Close", exact: true }).click();

/** Follows a link to a scenario, as the guide's paragraph on a section may have. */
export const playBeside = (page: Page, target: { readonly lab: string; readonly scenario: string }): Promise<void> =>
  besideText(page).evaluate((pane, dataset) => {
    const link = pane.appendChild(Object.assign(document.createElement("a"), { href: "#" }));
    Object.assign(link.dataset, dataset);
    link.click();
    link.remove();
  }, target);

/** Runs in any browser's page. Returns the ends of a drag over the first heading and the line below, and their text. */
export function dragOverIntroduction() {
  const words = [...document.querySelectorAll(".textLayer span")].filter(({ textContent }) => textContent.trim());
  const lines = words.slice(words.findIndex(({ textContent }) => textContent.includes("Introduction"))).slice(0, 2);
  lines[0]!.scrollIntoView({ block: "center" });
  const [first, last] = lines.map((each) => each.getBoundingClientRect()) as [DOMRect, DOMRect];
  return {
    from: { x: Math.round(first.left + 1), y: Math.round(first.top + 6) },
    to: { x: Math.round(last.right + 4), y: Math.round(last.top + 6) },
    text: lines.map(({ textContent }) => textContent).join(""),
  };
}

/** Runs in the page. Reports whether selected text stays transparent under a translucent highlight. */
export function selectionStyle() {
  const { color, backgroundColor } = getComputedStyle(document.querySelector(".textLayer span[style]")!, "::selection");
  return { isTextHidden: color === "rgba(0, 0, 0, 0)", isTinted: /0\.\d+\)$/.test(backgroundColor) };
}

export const pasteReply = (page: Page | Frame, text: string) =>
  page.getByLabel("Paste the reply").evaluate((field, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
