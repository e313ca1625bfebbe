// Puts everything that the extension can ask a user, from quick picks to a progress tab, to one function.
import { isObject } from "#base/json";
import { identifyHostContract, identifyPageContract } from "#programs/wire/identify";
import { questionsHostContract } from "#programs/wire/meeting";
import { RpcPeer } from "#programs/wire/rpc";
import { EventEmitter, type Uri } from "#test/support/stand-in/basics";
import type { Prompt as EditorPrompt } from "#test/support/stand-in/prompts";
import { window, workspace, world } from "#test/support/stand-in/vscode";
import { pause } from "#test/support/stand-in/window";

export interface Prompt {
  readonly kind: EditorPrompt["kind"] | "progress" | "tab";
  readonly title: string;
  readonly detail?: string | undefined;
  /** For a Save dialog, the path that it proposes. */
  readonly choices: readonly string[];
}

/** Undefined dismisses the prompt. */
export type User = (prompt: Prompt) => Promise<string | undefined> | string | undefined;

export interface Screen {
  readonly errors: string[];
  /** The number of edits to text editors, which are not saved. */
  edits: number;
  readonly tabs: Tab[];
  /** The editor's commands that were run, each with its arguments. */
  readonly commands: string[];
  /** Called before the progress tab reads each PDF. */
  beforePdf: (tab: Tab) => void;
}

const documentAt = (uri: Uri) => ({
  uri,
  getText: () => world.disk.textsUnder("")[uri.path.slice(1)] ?? "",
  positionAt: (offset: number) => ({ offset, with: () => ({}) }),
});

/** Call this after the machine has booted. */
export function putPromptsTo(user: User): Screen {
  const screen: Screen = { errors: [], edits: 0, tabs: [], commands: [], beforePdf: () => {} };
  world.runCommand = (...words) => void screen.commands.push(words.join(" "));
  world.answer = (labels, { kind, title = "", detail }) => {
    if (kind === "error") return void screen.errors.push(title);
    const choices = labels.filter(Boolean);
    return kind === "notification" && choices.length === 0 ? undefined : user({ kind, title, detail, choices });
  };
  Object.assign(window, {
    withProgress: async (
      { title, cancellable }: { readonly title: string; readonly cancellable?: boolean },
      task: (progress: object, token: object) => unknown,
    ) => {
      const isCancellationRequested = cancellable && !(await user({ kind: "progress", title, choices: ["Wait"] }));
      return task({ report: () => {} }, { isCancellationRequested });
    },
    showTextDocument: async (file: Uri | { readonly uri: Uri }) => ({
      document: documentAt("uri" in file ? file.uri : file),
      revealRange: () => {},
    }),
  });
  Object.assign(workspace, {
    openTextDocument: async (uri: Uri) => documentAt(uri),
    applyEdit: async () => ++screen.edits > 0,
  });
  world.createPanel = (viewType, title, _place, options = {}) => {
    const tab = new Tab(viewType, title, options);
    screen.tabs.push(tab);
    const play = dialogPages[viewType];
    if (play)
      void Promise.resolve(user({ kind: "tab", title, choices: ["Go on"] })).then((answer) =>
        answer ? play(tab, screen) : tab.dispose(),
      );
    return tab;
  };
  return screen;
}

/** A webview panel. Unless it is one of the `dialogPages`, its page never starts. */
class Tab {
  readonly toHost = new EventEmitter<unknown>();
  readonly toPage = new EventEmitter<unknown>();
  readonly #disposed = new EventEmitter<void>();
  readonly #viewState = new EventEmitter<{ readonly webviewPanel: Tab }>();
  readonly onDidDispose = this.#disposed.event;
  readonly onDidChangeViewState = this.#viewState.event;
  readonly webview = {
    html: "",
    cspSource: "",
    asWebviewUri: (uri: Uri) => uri,
    postMessage: (message: unknown) => this.toPage.fire(message),
    onDidReceiveMessage: this.toHost.event,
  };
  visible = true;

  constructor(
    readonly viewType: string,
    public title: string,
    readonly options: object,
  ) {}

  reveal(): void {}

  hide(): void {
    this.visible = false;
    this.#viewState.fire({ webviewPanel: this });
  }

  show(): void {
    this.visible = true;
    this.#viewState.fire({ webviewPanel: this });
  }

  /** Starts the page, and returns the requests that the host was holding for it. */
  async requestsOnStart(): Promise<readonly unknown[]> {
    const requests: unknown[] = [];
    this.toPage.event((message) => isObject(message) && message["kind"] === "request" && requests.push(message));
    this.toHost.fire({ kind: "request", id: 1, method: "ready", params: {} });
    await pause(10_000);
    return requests;
  }

  dispose(): void {
    this.#disposed.fire();
    this.#disposed.dispose();
  }
}

const noMethods = { serves: {}, handlers: {} };
const wireTo = (tab: Tab) => ({ post: (message: unknown) => tab.toHost.fire(message), log: () => {} });

/** The tabs that a command waits for. Each function plays a user who goes through with it. */
const dialogPages: Readonly<Record<string, (tab: Tab, screen: Screen) => Promise<unknown>>> = {
  "idsrg.identify": (tab, screen) => {
    const handlers = {
      // The second line of a test's PDF is its title.
      identify: ({ bytes }: { readonly bytes: Uint8Array }) => {
        screen.beforePdf(tab);
        return { title: new TextDecoder().decode(bytes).split("\n")[1] ?? "", authors: [] };
      },
      extractText: () => ({ pages: [] }),
      extractContent: () => ({ pages: [], labels: [] }),
      extractFigures: () => [],
      findArticle: () => ({ refusal: "empty" as const }),
      typesetArticles: () => ({ bytes: new Uint8Array() }),
    };
    const peer = new RpcPeer({ serves: identifyPageContract, handlers, calls: identifyHostContract, ...wireTo(tab) });
    tab.toPage.event((message) => peer.receive(message));
    return peer.call("ready", {});
  },
  "idsrg.questions": async (tab) => {
    const peer = new RpcPeer({ ...noMethods, calls: questionsHostContract, ...wireTo(tab) });
    tab.toPage.event((message) => peer.receive(message));
    const { sessions } = await peer.call("ready", {});
    void peer.call("add", {
      questions: [{ session: sessions[0]!.uri, text: "Why boats?", by: "" }],
      recaps: [],
      publish: false,
    });
  },
};
