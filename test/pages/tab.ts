// A webview panel whose content is a page in the browser.
import { posix } from "node:path";
import type { BrowserContext, Page, Request } from "playwright-core";
import type * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { EventEmitter } from "#test/support/stand-in/basics";
import { outsideHost } from "./host-timers";
import { address, connect, deliver, documents, type Message, savedState, serialise, unfinishedWork } from "./webview";

export interface TabOptions {
  /** Runs before each tab's page is loaded. */
  readonly prepare?: ((page: Page) => Promise<unknown>) | undefined;
  /**
   * Sees the page's calls to these methods before the host does, to delay or fail them. The host gets the call only if
   * the function returns undefined; otherwise its result or error is the answer.
   */
  readonly intercept?: Readonly<Record<string, ((params: never) => unknown) | undefined>>;
}

interface Placement {
  readonly panel: Pick<vscode.WebviewPanel, "viewType" | "title" | "viewColumn" | "options">;
  readonly state: unknown;
  readonly inHost: (task: () => void) => void;
  readonly onReveal: () => void;
  readonly onDispose: () => void;
}

let tabCount = 0;

export class Tab {
  readonly panel: vscode.WebviewPanel;
  /** The file that a custom editor shows. */
  file: vscode.Uri | undefined;
  readonly #path = `/tab-${++tabCount}`;
  readonly #received = new EventEmitter<unknown>();
  readonly #viewStateChanged = new EventEmitter<unknown>();
  readonly #requests = new Set<Request>();
  readonly #heard: Message[] = [];
  /** The test's own calls. Their ids are negative, so that they differ from the host's. */
  readonly #calls = new Map<number, (answer: Message) => void>();
  #page: Page | undefined;
  /** Loads and messages reach the page in order. */
  #queue: Promise<unknown> = Promise.resolve();
  #queued = 0;
  #isClosed = false;
  #html = "";
  /** The editor discards a hidden page, unless the panel retains it, and loads it afresh when it is shown. */
  #isDiscarded = false;

  constructor(context: BrowserContext, { prepare, intercept = {} }: TabOptions, placement: Placement) {
    this.forge = (message) => placement.inHost(() => this.#received.fire(message));
    const disposed = new EventEmitter<void>();
    const load = this.#load.bind(this);
    const loaded = (): string => this.#html;
    const webview = {
      get html() {
        return loaded();
      },
      set html(html: string) {
        load(html);
      },
      cspSource: address,
      asWebviewUri: ({ path }: vscode.Uri) => address + posix.basename(path),
      postMessage: (message: unknown) => this.#post(message),
      onDidReceiveMessage: this.#received.event,
    };
    this.panel = {
      ...placement.panel,
      webview,
      onDidChangeViewState: this.#viewStateChanged.event,
      onDidDispose: disposed.event,
      reveal: placement.onReveal,
      dispose: () => {
        void this.closePage();
        placement.onDispose();
        disposed.fire();
        disposed.dispose();
      },
    } as unknown as vscode.WebviewPanel;
    this.#enqueue(async () => {
      const page = (this.#page = await context.newPage());
      page.on("request", (request) => request.url().startsWith(address) && this.#requests.add(request));
      page.on("requestfinished", (request) => this.#requests.delete(request));
      page.on("requestfailed", (request) => this.#requests.delete(request));
      await connect(page, (message) => void this.#hear(message, intercept[message.method ?? ""]), placement.state);
      await prepare?.(page);
    });
  }

  get page(): Page {
    if (!this.#page) throw new Error("The tab has no page yet. Wait until the editor has settled.");
    return this.#page;
  }

  /** Waits only until the page has begun to load. */
  async loaded(): Promise<Page> {
    await this.#queue;
    return this.page;
  }

  /** Calls a method of the page, as the host would. */
  readonly call = (method: string, params: unknown): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const id = -1 - this.#calls.size;
      this.#calls.set(id, ({ kind, value, reason }) =>
        kind === "answer" ? resolve(value) : reject(new Error(reason)),
      );
      this.#post({ kind: "request", id, method, params });
    });

  /** Hands the host any value, as a script inside the page could. */
  readonly forge: (message: unknown) => void;

  /** Returns the parameters of the page's calls to a method so far. */
  sent(method: string): readonly unknown[] {
    return this.#heard.filter((message) => message.method === method).map(({ params }) => params);
  }

  /** Returns whether the state has changed. */
  setViewState(state: Pick<vscode.WebviewPanel, "active" | "visible">): boolean {
    const hasChanged = state.active !== this.panel.active || state.visible !== this.panel.visible;
    Object.assign(this.panel, state);
    return hasChanged;
  }

  reportViewState(): void {
    const { visible, options } = this.panel;
    this.#viewStateChanged.fire({ webviewPanel: this.panel });
    if (!visible) this.#isDiscarded = !options.retainContextWhenHidden;
    else if (this.#isDiscarded) this.#load(this.#html);
  }

  async savedState(): Promise<unknown> {
    await this.#queue;
    return savedState(this.page);
  }

  /** Describes the work that is under way in the page, or between it and the host. */
  async work(): Promise<readonly string[]> {
    await this.#queue;
    if (this.#isClosed || !documents.has(this.#path)) return [];
    return [
      ...(await unfinishedWork(this.page)),
      ...[...this.#requests].map((request) => request.url()),
      ...(this.#queued > 0 ? ["a message to the page"] : []),
    ];
  }

  async closePage(): Promise<void> {
    this.#isClosed = true;
    await outsideHost(() => this.#queue.then(() => this.#page?.close()));
    documents.delete(this.#path);
  }

  async #hear(message: Message, interceptor: ((params: never) => unknown) | undefined): Promise<void> {
    const { kind, id, params } = message;
    if (kind !== "request" && id < 0) return this.#calls.get(id)?.(message);
    this.#heard.push(message);
    if (!interceptor) return this.forge(message);
    try {
      const value = await interceptor(params as never);
      if (value === undefined) this.forge(message);
      else this.#post({ kind: "answer", id, value });
    } catch (error) {
      this.#post({ kind: "refusal", id, reason: errorMessage(error) });
    }
  }

  #load(html: string): void {
    this.#html = html;
    this.#isDiscarded &&= !this.panel.visible;
    this.#enqueue(async () => {
      documents.set(this.#path, html);
      this.#requests.clear();
      await this.page.goto(new URL(this.#path, address).href, { waitUntil: "commit" });
    });
  }

  #post(message: unknown): void {
    const json = serialise(message);
    this.#enqueue(() => deliver(this.page, json));
  }

  #enqueue(task: () => Promise<unknown>): void {
    this.#queued++;
    this.#queue = outsideHost(() => this.#queue.then(() => this.#isClosed || task()).finally(() => this.#queued--));
  }
}
