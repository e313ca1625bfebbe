// Runs the extension's services on the stand-in for the `vscode` module, and plays the part of their pages.
import { readFileSync } from "node:fs";
import type * as vscode from "vscode";
import { parseGuide } from "../../../scripts/build/parse-guide";
import { createServices } from "#programs/host/activation/create-services";
import type { Services } from "#programs/host/commands/services";
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { AddedNote } from "#reading/notes/note-change";
import type { PaperRequest } from "#programs/wire/paper";
import type { PaperIdentityMessage } from "#programs/wire/paper-file";
import { readerHostContract, readerPageContract } from "#programs/wire/reader";
import { type RpcHandlers, RpcPeer } from "#programs/wire/rpc";
import { MemoryStore } from "#test/programs/host/fixtures/memory-store";
import { fake } from "./fake";
import { Disposable, EventEmitter, Uri } from "./basics";
import { extensionUri, MemoryDisk } from "./memory-disk";
import { world } from "./vscode";

const { contributes } = JSON.parse(readFileSync("package.json", "utf8"));

export const home = "/reader/IDSRG Notes";
export const storage = "/reader/storage";

export const uriOf = (path: string): vscode.Uri =>
  (path.startsWith("/") ? Uri.file(path) : Uri.parse(path)) as unknown as vscode.Uri;

export const pause = (ms: number): Promise<void> => new Promise((resume) => void setTimeout(resume, ms));

/** The content of a PDF, as far as the host looks at it. */
export const pdfSaying = (text: string): string => `%PDF-1.4\n${text}\n%%EOF\n`;

export const highlight = (id: string, reading: string, quotation: string, body = ""): AddedNote => ({
  id,
  kind: "highlight",
  done: false,
  body,
  target: { session: "" },
  citation: { reading, page: "1", quotation },
});

export interface OpenWindow {
  readonly services: Services;
  close(): void;
}

let raftEntry: string | undefined;

/** Parses Raft's guide as the build does, so that each window need not. */
function parsedRaft(): string {
  raftEntry ??= parseGuide({ fileName: "1-raft.md", source: readFileSync("sessions/classics/1-raft.md", "utf8") });
  return JSON.stringify(Object.fromEntries([JSON.parse(raftEntry)]));
}

/** Among a machine's settings, stands for a member who chooses to share with every folder that they open. */
export const sharingAs = (member: string) => ({ sharingAs: member });

/** A computer, whose disk and profile outlast its windows. */
export class Machine {
  readonly disk = new MemoryDisk();
  readonly settings: Record<string, unknown>;
  /** The offer to become the default viewer has been made, so that it is not among the messages of every test. */
  globalState = new MemoryStore({ "idsrg.hasOfferedPdfViewer": true });
  workspaceState = new MemoryStore();
  readonly #windows: (() => void)[] = [];

  constructor(
    files: Readonly<Record<string, string | Uint8Array>> = {},
    settings: Readonly<Record<string, unknown>> = {},
  ) {
    for (const [path, text] of Object.entries(files)) this.disk.put(path, text);
    this.disk.parsedGuides = parsedRaft;
    this.settings = { "idsrg.notes.home": home, ...settings };
  }

  /** Opens a window in place of the previous ones, and waits for its library. */
  async open(folder?: string, remoteName?: string): Promise<Services> {
    this.boot(folder, remoteName);
    return (await this.addWindow()).services;
  }

  /** Closes every window, and makes this the machine that the stand-in runs on. */
  boot(folder?: string, remoteName?: string): void {
    this.close();
    const { disk, settings } = this;
    const fresh = {
      isInBrowser: false,
      answer: () => undefined,
      messages: [],
      opened: [],
      clipboard: "",
      languageModels: [],
      commands: [],
      problems: new Map(),
      context: {},
    };
    Object.assign(world, { disk, settings, remoteName, folder: folder && Uri.file(folder) }, fresh);
    this.workspaceState = new MemoryStore();
    const member = settings["sharingAs"];
    if (folder && member !== undefined) {
      const key = `idsrg.noteSharing ${remoteName ?? "local"} ${String(Uri.file(`${folder}/notes`))}`;
      this.globalState.values[key] ??= { isShared: true, member };
    }
  }

  /** Opens one more window on the same folder. */
  async addWindow(): Promise<OpenWindow> {
    const subscriptions: { dispose(): unknown }[] = [];
    const close = (): void => subscriptions.splice(0).forEach((each) => each.dispose());
    this.#windows.push(close);
    const context = {
      extensionUri,
      extensionPath: extensionUri.fsPath,
      globalStorageUri: Uri.file(storage),
      globalState: this.globalState,
      workspaceState: this.workspaceState,
      subscriptions,
      extension: { id: "idsrg.reading-group", packageJSON: { version: "0", contributes } },
    };
    const view = { onDidChangeCheckboxState: () => new Disposable(() => {}) };
    const services = await createServices(fake(context), fake(view));
    await services.library.catalogue();
    return { services, close };
  }

  close(): void {
    for (const close of this.#windows.splice(0)) close();
  }
}

export interface Page {
  readonly call: RpcPeer<typeof readerPageContract, typeof readerHostContract>["call"];
  readonly panel: vscode.WebviewPanel;
  /** The requests to show a paper that the page has received. */
  readonly shown: readonly PaperRequest[];
  readonly isOpen: () => boolean;
}

function createPage(): Page {
  const shown: PaperRequest[] = [];
  const handlers: Partial<RpcHandlers<typeof readerPageContract>> = {
    showPaper: (request) => void shown.push(request),
    // The second line of a test's PDF is its title.
    identify: ({ bytes }) => ({ title: new TextDecoder().decode(bytes).split("\n")[1] ?? "", authors: [] }),
  };
  const received = new EventEmitter<unknown>();
  const disposed = new EventEmitter<void>();
  let isOpen = true;
  disposed.event(() => (isOpen = false));
  const peer = new RpcPeer({
    serves: readerPageContract,
    handlers: new Proxy(handlers, {
      get: (own, method) => Reflect.get(own, method) ?? (() => ({ pages: [] })),
    }) as RpcHandlers<typeof readerPageContract>,
    calls: readerHostContract,
    post: (message) => received.fire(message),
    log: () => {},
  });
  const webview = {
    html: "",
    cspSource: "",
    asWebviewUri: (uri: Uri) => uri,
    postMessage: (message: unknown) => peer.receive(message),
    onDidReceiveMessage: received.event,
  };
  const panel = {
    webview,
    active: true,
    visible: true,
    onDidDispose: disposed.event,
    onDidChangeViewState: () => new Disposable(() => {}),
    reveal: () => {},
    dispose: () => disposed.fire(),
  };
  return {
    call: (method, params) => peer.call(method, params),
    panel: panel as unknown as vscode.WebviewPanel,
    shown,
    isOpen: () => isOpen,
  };
}

export async function openSession({ sessions }: Services, entry: SessionEntry): Promise<Page> {
  const page = createPage();
  sessions.adopt(page.panel, entry, {});
  await page.call("ready", {});
  return page;
}

/** Clicks a file in the Explorer. Returns before its page has started. */
export async function clickFile({ papers }: Services, path: string): Promise<Page> {
  const page = createPage();
  await papers.showFile(uriOf(path), page.panel);
  return page;
}

/** Opens a PDF, and makes the calls that its page would. Without `details`, the file turns out to be damaged. */
export async function openPdf(services: Services, path: string, details?: PaperIdentityMessage) {
  const page = await clickFile(services, path);
  const { reading = "", notes } = await page.call("ready", {});
  const { paper } = await page.call("paperInfo", { reading });
  const { file } = await page.call("paperFile", { reading });
  if (details && paper?.details) await page.call("identified", { reading, details });
  const add = (note: AddedNote) => page.call("changeNote", { change: { kind: "add", note }, records: [], reading });
  return { ...page, reading, notes, file, add };
}
