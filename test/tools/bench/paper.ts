// `npm run bench paper` does what a reader does all evening, in turns in both layouts and in pdf.js's own viewer. For
// each action it prints the CPU time of the main thread and of all threads, the tasks that take over 50 ms of CPU time,
// and the layouts that scripts force. For a jump to an unread page, it also prints the wait until that page is sharp.
//
// Each paper has 50 notes. Each layout is measured with the pane, which shows scenes and cited figures, and without it,
// in a window that leaves the pages as wide. pdf.js has half of the window, with a bare text box beside it.
//
//   PAPERS    a PDF, or a folder of them; by default one paper is generated
//   PARTS     some of first, jump, page, highlight, scroll, resize, zoom, select and key
//   VIEWS   some of column, pages, column+pane, pages+pane and pdf.js
//   ROUNDS    how often each column has its turn (3)
//   SHORT=1   one round of jump, page, highlight and scroll
//   BUILDS    copies of dist/webview to compare, separated by commas
//   PROFILE   a folder, which receives each action's trace and its CPU time by stack
//
// The targets, as ratios to pdf.js's time, are 1 for a jump, 0.8 for the next page (1.1 with the pane), 0.5 for
// selecting and typing, and 1.3 for opening, scrolling and resizing.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { Page } from "playwright-core";
import { addToGroup, getOrInsert } from "#base/maps";
import { viewTypes } from "#programs/host/platform/view-types";
import type { NewNote } from "#reading/notes/notes";
import { readBody } from "#reading/papers/structure/body";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { median } from "#test/editor/bench-windows";
import { launchBrowser } from "#test/editor/browser";
import { MainThread } from "#test/editor/main-thread";
import { projectRoot } from "#test/editor/paths";
import { between, causes, forcedLayouts, record, taskTimes } from "#test/editor/trace";
import { Editor } from "#test/pages/joined";
import { textIsRead } from "#test/pages/paper-parts";
import { openSessionIn, pdfPath, shipped } from "#test/pages/session-page";
import { served } from "#test/pages/webview";
import { longIsland } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { textOf } from "#test/support/papers/read-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { uriOf } from "#test/support/stand-in/window";

const { PAPERS, PROFILE, SHORT, BUILDS = served.folder, ROUNDS = SHORT ? "1" : "3" } = process.env;
const { PARTS = SHORT ? "jump,page,highlight,scroll" : "first,jump,page,highlight,scroll,resize,zoom,select,key" } =
  process.env;
const { VIEWS = "column,pages,column+pane,pages+pane,pdf.js" } = process.env;
const parts = PARTS.split(",");
/** A laptop's editor, beside its side bar. */
const viewport = { width: 1010, height: 672 };
/** As multiples of pdf.js's figure. */
const aims: Readonly<Record<string, string>> = {
  "first page: main thread": "1.3",
  "jump: until sharp": "1",
  "jump: tasks over 50 ms": "1",
  "new page: main thread": "0.8; 1.1 with the pane",
  "new page: tasks over 50 ms": "1",
  "scroll: main thread": "1.3",
  "resize: main thread": "1.3",
  "select: main thread": "0.5",
  "key: main thread": "0.5",
};
const noteCount = 50;
/** Any other paper stands in for f4, and has none of its remarks. */
const reading = "muralidhar-f4";
/** The stay on each new page, which lets the pane draw what the page cites. */
const restMs = 600;
const longTaskMs = 50;

interface Column {
  readonly name: string;
  readonly kind: string;
  readonly build: string;
}

const browser = await launchBrowser();
const system = await browser.newBrowserCDPSession();
/** The current paper's figures, by row and then by column. */
const results = new Map<string, Map<Column, number[]>>();

function note(column: Column, row: string, value: number): void {
  addToGroup(
    getOrInsert(results, row, () => new Map()),
    column,
    value,
  );
}

/** Returns the CPU time of the pages' processes and the compositor's, in milliseconds, by process. */
async function processTimes(): Promise<ReadonlyMap<number, number>> {
  const { processInfo } = await system.send("SystemInfo.getProcessInfo");
  return new Map(processInfo.filter(({ type }) => /renderer|gpu/i.test(type)).map((it) => [it.id, 1000 * it.cpuTime]));
}

/** Notes the mean cost of the `count` actions that `run` takes. */
async function measure(column: Column, name: string, count: number, run: () => Promise<unknown>) {
  let all = 0;
  const timed = async (): Promise<void> => {
    const before = await processTimes();
    await run();
    for (const [id, ms] of await processTimes()) all += ms - (before.get(id) ?? 0);
  };
  const events = await record(browser, timed, PROFILE !== undefined);
  const tasks = taskTimes(events);
  note(column, `${name}: main thread`, tasks.reduce((sum, ms) => sum + ms, 0) / count);
  note(column, `${name}: all threads`, all / count);
  note(column, `${name}: tasks over 50 ms`, tasks.filter((ms) => ms > longTaskMs).length / count);
  note(column, `${name}: forced layouts`, forcedLayouts(events) / count);
  if (PROFILE) {
    const lines = [...causes(events)].map(([stack, ms]) => `${(ms / count).toFixed(3)}\t${stack}\n`);
    writeFileSync(join(PROFILE, `${column.name} ${name}.tsv`), lines.join(""));
    writeFileSync(join(PROFILE, `${column.name} ${name}.json`), JSON.stringify(events));
  }
  return events;
}

/** Runs in the page. Resolves after the first frame whose pages are all finished. */
function jumpTo(number: number): Promise<void> {
  const sheets = document.querySelector(".sheets")!;
  const target = sheets.querySelector(`.page[data-page-number="${number}"]`)!;
  const isSharp = (sheet: Element | null): boolean =>
    !sheet ||
    sheet.getBoundingClientRect().top > sheets.getBoundingClientRect().bottom - 20 ||
    sheet.querySelector(sheet.matches(".cut") ? ".slices" : ":scope:not(.loadingIcon) .canvasWrapper canvas") !== null;
  console.timeStamp("jumped");
  target.scrollIntoView();
  return new Promise((resolve) => {
    const look = (): void => {
      if (isSharp(target) && isSharp(target.nextElementSibling)) setTimeout(() => resolve(console.timeStamp("sharp")));
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
}

/** Acts on one page, and notes the costs. */
class Reader {
  readonly page: Page;

  constructor(
    readonly column: Column,
    readonly thread: MainThread,
    /** Undefined in pdf.js, which has no notes. */
    readonly compose?: (kind: "highlight" | "note") => Promise<unknown>,
  ) {
    this.page = thread.page;
  }

  /** With `settles`, the cost includes the work that follows the last action. */
  async #measure(name: string, count: number, act: (at: number) => Promise<unknown>, settles = true) {
    const { thread } = this;
    return measure(this.column, name, count, async () => {
      for (let at = 0; at < count; at++) await act(at).then(() => thread.nextFrame());
      if (settles) await thread.quiet();
    });
  }

  async #goToPage(number: number): Promise<void> {
    const sheet = `.sheets .page[data-page-number="${number}"]`;
    await this.page.evaluate((selector) => document.querySelector(selector)?.scrollIntoView(), sheet);
    for (const part of [`${sheet} .endOfContent`, `${sheet}:not(.cut), ${sheet} .slices`])
      await this.page.waitForFunction((selector) => document.querySelector(selector), part, { polling: 100 });
  }

  async #restOn(number: number): Promise<void> {
    await this.#goToPage(number);
    await this.thread.quiet();
  }

  async jump(): Promise<void> {
    const count = await this.page.locator(".sheets .page").count();
    for (const share of [0.85, 0.65, 0.47]) {
      const jump = () => this.page.evaluate(jumpTo, Math.round(share * count));
      const events = await this.#measure("jump", 1, jump);
      const { elapsed, cpu } = between(events, "jumped", "sharp");
      note(this.column, "jump: until sharp", elapsed);
      note(this.column, "jump: CPU until sharp", cpu);
    }
  }

  async readOn(): Promise<void> {
    await this.#restOn(1);
    await this.#measure("new page", 4, (at) => this.#goToPage(at + 2).then(() => this.page.waitForTimeout(restMs)));
  }

  /** Selects one of the third page's lines, and returns the position of its start. */
  async #selectLine(index: number): Promise<{ readonly x: number; readonly y: number }> {
    await this.#goToPage(3);
    const point = await this.page.evaluate((at) => {
      const words = [...document.querySelectorAll('[data-page-number="3"] .textLayer span[style]')];
      const word = words.filter(({ textContent }) => textContent.length > 20)[at] ?? words[0]!;
      word.scrollIntoView({ block: "center" });
      getSelection()!.selectAllChildren(word);
      const box = word.getBoundingClientRect();
      return { x: box.left + 2, y: box.top + box.height / 2 };
    }, index);
    await this.thread.quiet();
    return point;
  }

  async highlight(): Promise<void> {
    const { compose } = this;
    if (!compose) return;
    for (const [at, name] of ["first highlight", "later highlight"].entries()) {
      await this.#selectLine(10 + 4 * at);
      await this.#measure(name, 1, () => compose("highlight"));
    }
  }

  async scroll(): Promise<void> {
    await this.#restOn(3);
    await this.page.mouse.move(250, 300);
    await this.#measure("scroll", 16, () => this.page.mouse.wheel(0, 100));
  }

  resize(): Promise<void> {
    const { width, height } = this.page.viewportSize()!;
    return this.#rescale("resize", (at) => this.page.setViewportSize({ width: width - (at % 2 ? 0 : 40), height }));
  }

  zoom(): Promise<void> {
    return this.#rescale("zoom", (at) => this.page.keyboard.press(at % 2 ? "Control+=" : "Control+-"));
  }

  async #rescale(name: string, act: (at: number) => Promise<void>): Promise<void> {
    const style = () => this.page.evaluate(() => document.querySelector(".pdfViewer")?.getAttribute("style"));
    await this.#restOn(3);
    await this.#measure(name, 2, async (at) => {
      const before = await style();
      await act(at);
      await this.page.waitForFunction(
        (old) => document.querySelector(".pdfViewer")?.getAttribute("style") !== old,
        before,
        { polling: 100 },
      );
      await this.thread.quiet();
    });
  }

  /** Playwright's own mouse runs scripts in the page while a button is down. */
  #mouse(type: "mousePressed" | "mouseMoved" | "mouseReleased", x: number, y: number): Promise<unknown> {
    const buttons = type === "mouseReleased" ? 0 : 1;
    return this.thread.cdp.send("Input.dispatchMouseEvent", { type, x, y, button: "left", buttons, clickCount: 1 });
  }

  async select(): Promise<void> {
    const { x, y } = await this.#selectLine(20);
    const deselect = () => this.page.evaluate(() => getSelection()?.removeAllRanges());
    await deselect();
    await this.#mouse("mousePressed", x, y);
    await this.#mouse("mouseMoved", x + 30, y);
    await this.thread.nextFrame();
    await this.#measure("select", 12, (at) => this.#mouse("mouseMoved", x + 40 + 9 * at, y + 6 * at), false);
    await this.#mouse("mouseReleased", x + 139, y + 66);
    if (await this.page.evaluate(() => getSelection()?.isCollapsed)) throw new Error("Nothing was selected.");
    await deselect();
  }

  async type(): Promise<void> {
    const { page, thread } = this;
    const text = "the system is";
    await this.#restOn(3);
    await this.compose?.("note");
    await page.locator(this.compose ? ".note-editor textarea" : "textarea").press("a");
    await thread.quiet();
    await this.#measure("key", text.length, (at) => thread.press(text.charAt(at)));
    const typed = await page.evaluate(() => (document.activeElement as HTMLInputElement).value);
    if (!typed?.endsWith(text)) throw new Error("The keys went astray.");
  }

  async read(): Promise<void> {
    const { jump, readOn: page, highlight, scroll, resize, zoom, select, type: key } = Reader.prototype;
    await this.#restOn(1);
    for (const [part, act] of Object.entries({ jump, page, highlight, scroll, resize, zoom, select, key }))
      if (parts.includes(part)) await act.call(this);
  }
}

/** Spreads notes over the paragraphs. Every third is a plain highlight. */
async function notesOn(file: Buffer): Promise<readonly NewNote[]> {
  const text = await textOf(file);
  const labels = inferPageLabels(text, undefined);
  const lines = readBody(text).paragraphs.flatMap((each) =>
    each.lines.filter((line) => /^.{35,}[^-]$/.test(line.text)),
  );
  return Array.from({ length: noteCount }, (_, at) => {
    const line = lines[Math.floor((at * lines.length) / noteCount)]!;
    return {
      id: `n-${at}`,
      kind: at % 3 ? "note" : "highlight",
      done: false,
      target: { session: "" },
      citation: { reading, page: labels.labelOf(line.page), quotation: line.text },
      body: at % 3 ? "Does this still hold when two of them fail together? Ask on Wednesday." : "",
      created: "",
      modified: "",
    };
  });
}

async function prepare({ kind }: Column, page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.addInitScript((isOn) => localStorage.setItem("idsrg one column", String(isOn)), kind.includes("column"));
}

async function readInOurs(column: Column, pdf: Buffer, notes: readonly NewNote[]): Promise<void> {
  const options = { viewport, reading, pdf, notes, prepare: (page: Page) => prepare(column, page) };
  const { page, window, call } = await openSessionIn(browser, shipped(3), options);
  await textIsRead(page);
  const thread = await MainThread.of(page);
  if (!column.kind.endsWith("+pane")) {
    const width = () => page.locator(".sheets").evaluate(({ clientWidth }) => clientWidth);
    const wanted = await width();
    await page.locator(".sheets").press("w");
    await page.setViewportSize({ ...viewport, width: wanted });
    await page.setViewportSize({ ...viewport, width: 2 * wanted - (await width()) });
  }
  await new Reader(column, thread, (kind) => call("compose", { kind })).read();
  await window.close();
  await page.context().close();
}

const firstText = (page: Page) =>
  page.waitForFunction(() => document.querySelector(".endOfContent"), undefined, { polling: 50 });

/** Opens the file as the Explorer does. This covers the page alone; `open-pdf` includes the editor and the host. */
async function openInOurs(column: Column, pdf: Buffer): Promise<void> {
  const context = await browser.newContext({ viewport: { ...viewport, width: viewport.width / 2 } });
  const editor = new Editor(context, { files: { [pdfPath]: pdf }, prepare: (page) => prepare(column, page) });
  const window = await editor.openWindow();
  await measure(column, "first page", 1, async () => {
    await window.inHost(() => window.execute("vscode.openWith", uriOf(pdfPath), viewTypes.paper));
    await firstText(await window.activeTab.loaded());
  });
  await window.close();
  await context.close();
}

const stockViewer = `<!DOCTYPE html><link rel="stylesheet" href="/legacy/web/pdf_viewer.css">
<textarea style="position: fixed; right: 20px; width: 300px; height: 90px"></textarea>
<div class="sheets" style="position: absolute; inset: 38px 50% 44px 0; overflow: auto"><div class="pdfViewer"></div></div>
<script type="module">
import * as pdfjs from "/legacy/build/pdf.mjs";
const { EventBus, PDFViewer } = await import("/legacy/web/pdf_viewer.mjs");
pdfjs.GlobalWorkerOptions.workerSrc = "/legacy/build/pdf.worker.mjs";
const eventBus = new EventBus();
const asOurs = { removePageBorders: true, annotationEditorMode: -1, enableAutoLinking: false, enableSelectionRendering: false };
const viewer = new PDFViewer({ container: document.querySelector(".sheets"), eventBus, ...asOurs });
const fit = () => (viewer.currentScaleValue = "page-width");
eventBus.on("pagesinit", fit);
addEventListener("resize", fit);
addEventListener("keydown", ({ key }) => (key === "=" ? viewer.increaseScale() : key === "-" && viewer.decreaseScale()));
const resources = { cMapUrl: "/cmaps/", wasmUrl: "/wasm/", standardFontDataUrl: "/standard_fonts/" };
viewer.setDocument(await pdfjs.getDocument({ url: "/paper.pdf", ...resources }).promise);
</script>`;

async function readInTheirs(column: Column, pdf: Buffer): Promise<void> {
  const context = await browser.newContext({ viewport });
  await context.route("**", (route) => {
    const { pathname } = new URL(route.request().url());
    if (pathname === "/") return route.fulfill({ contentType: "text/html", body: stockViewer });
    return route.fulfill(
      pathname === "/paper.pdf" ? { body: pdf } : { path: join(projectRoot, "node_modules/pdfjs-dist", pathname) },
    );
  });
  const open = async (): Promise<void> => {
    const page = await context.newPage();
    // On an insecure page pdf.js cannot tell the browser's version, and selects text as it would in an old one.
    await page.goto("https://viewer.test/");
    await firstText(page);
  };
  await (parts.includes("first") ? measure(column, "first page", 1, open) : open());
  await new Reader(column, await MainThread.of(context.pages()[0]!)).read();
  await context.close();
}

const builds = BUILDS.split(",").map((build) => resolve(build));
const columns = VIEWS.split(",").flatMap((kind): readonly Column[] =>
  kind === "pdf.js"
    ? [{ name: kind, kind, build: "" }]
    : builds.map((build) => ({ name: builds.length > 1 ? `${basename(build)} ${kind}` : kind, kind, build })),
);

/** Prints medians, except for the long tasks, which are too rare for one. */
function print(title: string): void {
  const line = (first: string, cells: readonly string[], aim: string): void =>
    console.log(`${first.padEnd(36)}${cells.map((cell) => cell.padStart(19)).join("")}   ${aim}`);
  const names = columns.map(({ name }) => name);
  line(title, names, "aim");
  for (const [row, cells] of results) {
    const figureOf = (column: Column | undefined): number | undefined => {
      const values = column && cells.get(column);
      return values && (row.includes("tasks") ? values.reduce((sum, n) => sum + n) / values.length : median(values));
    };
    const baseline = figureOf(columns.find(({ kind }) => kind === "pdf.js"));
    const cellOf = (column: Column): string => {
      const figure = figureOf(column);
      const ratio = figure !== undefined && baseline && column.build ? ` (${(figure / baseline).toFixed(2)})` : "";
      return (figure?.toFixed(figure < 10 ? 1 : 0) ?? "") + ratio;
    };
    line(row, columns.map(cellOf), aims[row] ?? "");
  }
}

function papers(): readonly (readonly [name: string, bytes: Buffer])[] {
  if (!PAPERS) return [["generated", makePdf(setPaper(longIsland(160), journal), journal)]];
  const paths = PAPERS.endsWith(".pdf") ? [PAPERS] : readdirSync(PAPERS).map((name) => join(PAPERS, name));
  return paths.filter((path) => path.endsWith(".pdf")).map((path) => [basename(path), readFileSync(path)]);
}

try {
  console.log("Milliseconds or counts for one action, and in brackets the multiple of pdf.js's figure.");
  for (const [name, pdf] of papers()) {
    const notes = await notesOn(pdf);
    for (let round = 0; round < Number(ROUNDS); round++)
      for (const column of round % 2 ? columns.toReversed() : columns) {
        served.folder = column.build;
        if (column.kind === "pdf.js") await readInTheirs(column, pdf);
        else {
          if (parts.includes("first") && !column.kind.endsWith("+pane")) await openInOurs(column, pdf);
          if (parts.some((part) => part !== "first")) await readInOurs(column, pdf, notes);
        }
      }
    print(name);
    results.clear();
  }
} finally {
  await browser.close();
}
