// A stand-in for the `vscode` module, with enough of the API to run the extension's services without an editor. Tests
// and benchmarks use it where they must count file requests, or need hundreds of papers.
import { lazy } from "#programs/host/platform/lazy";
import { Disposable, EventEmitter, Uri } from "./basics";
import type { ScriptedModel } from "./language-models";
import { MemoryDisk } from "./memory-disk";
import { writerDisk } from "./writer-disk";
import { type Answer, createPrompts } from "./prompts";

export { Disposable, EventEmitter, FileSystemError, Uri } from "./basics";
export { LanguageModelChatMessage, LanguageModelDataPart, LanguageModelTextPart } from "./language-models";

/** What lies outside the extension. A test sets these before it opens a window. */
export const world = {
  disk: new MemoryDisk(),
  folder: undefined as Uri | undefined,
  settings: {} as Record<string, unknown>,
  remoteName: undefined as string | undefined,
  isInBrowser: false,
  answer: (() => undefined) as Answer,
  messages: [] as string[],
  /** The text editors and external links that have been opened, as "/a.md", "/a.md:2" or a URL. */
  opened: [] as string[],
  clipboard: "",
  languageModels: [] as readonly ScriptedModel[],
  /** The diagnostics that were last set for each file, by URI. */
  problems: new Map<string, readonly { readonly line: number; readonly message: string }[]>(),
  /** The content of the last read-only editor. */
  generatedText: (): string => "",
  context: {} as Record<string, unknown>,
  createPanel: (_viewType: string, _title: string, _place: unknown, _options?: object): object => inert(),
  /** The editor's own commands that a test relies on. */
  commands: [] as readonly string[],
  /** Runs any command but `setContext`. */
  runCommand: (_id: string, ..._args: readonly unknown[]): unknown => undefined,
};

// The host writes through Node, which has to reach the same disk as the editor's API.
Object.assign(lazy, {
  disk: async () => ({ asyncDisk: writerDisk(world.disk), toDiskPath: (path: string) => path }),
});

export const events = {
  focus: new EventEmitter<{ focused: boolean }>(),
  trust: new EventEmitter<void>(),
  willSave: new EventEmitter<{
    document: { uri: Uri; getText(): string };
    reason: number;
    waitUntil(work: PromiseLike<unknown>): void;
  }>(),
  save: new EventEmitter<{ uri: Uri }>(),
  activeEditor: new EventEmitter<undefined>(),
  configuration: new EventEmitter<{ affectsConfiguration: (section: string) => boolean }>(),
};

const nothing = (): Disposable => new Disposable(() => {});

/** Events that a test never raises, and registrations that it never uses, do nothing. */
const withDefaults = <T extends object>(api: T): T =>
  new Proxy(api, {
    get: (target, name) =>
      name in target || !/^(on|register)/.test(String(name)) ? Reflect.get(target, name) : nothing,
  });

/** An object whose methods all do nothing, such as a status bar item. */
const inert = (): object =>
  // With a `then`, awaiting it would never end.
  new Proxy({}, { get: (target, name) => Reflect.get(target, name) ?? (name === "then" ? undefined : () => {}) });

const isInside = (uri: Uri, folder: Uri): boolean =>
  uri.scheme === folder.scheme && `${uri.path}/`.startsWith(`${folder.path}/`);

const globParts: Readonly<Record<string, string>> = {
  "**/": "(.*/)?",
  "*": "[^/]*",
  ".": "\\.",
  "{": "(",
  ",": "|",
  "}": ")",
};
const regExpOf = (glob: string): RegExp =>
  new RegExp(`^${glob.replaceAll(/\*\*\/|[*.{,}]/g, (part) => globParts[part] ?? part)}$`);

export class RelativePattern {
  constructor(
    readonly base: Uri,
    readonly pattern: string,
  ) {}
}

let textProvider: { provideTextDocumentContent(uri: Uri): string } | undefined;

export const workspace = withDefaults({
  isTrusted: true,
  textDocuments: [],
  get fs() {
    return world.disk;
  },
  get workspaceFolders() {
    return world.folder && [{ uri: world.folder, name: "folder" }];
  },
  getWorkspaceFolder: (uri: Uri) => workspace.workspaceFolders?.find((folder) => isInside(uri, folder.uri)),
  asRelativePath: (file: Uri | string) =>
    (typeof file === "string" ? Uri.file(file) : file).path.replace(`${world.folder?.path}/`, ""),
  findFiles: async (glob: string) => {
    const root = `${world.folder?.path}/`;
    const pattern = regExpOf(glob);
    return world.disk.paths
      .filter((path) => path.startsWith(root) && pattern.test(path.slice(root.length)))
      .map(Uri.file);
  },
  decode: async (bytes: Uint8Array) => new TextDecoder().decode(bytes),
  registerTextDocumentContentProvider: (_scheme: string, provider: typeof textProvider) => {
    textProvider = provider;
    return nothing();
  },
  openTextDocument: async (uri: Uri) => {
    world.generatedText = () => textProvider?.provideTextDocumentContent(uri) ?? "";
    return { uri };
  },
  getConfiguration: (section: string) => ({
    get: (name: string) => world.settings[`${section}.${name}`],
    inspect: (name: string) => ({ globalValue: world.settings[`${section}.${name}`] }),
    update: async (name: string, value: unknown) => {
      world.settings[`${section}.${name}`] = value;
      events.configuration.fire({ affectsConfiguration: (asked) => `${section}.${name}.`.startsWith(`${asked}.`) });
    },
  }),
  createFileSystemWatcher: ({ base, pattern }: RelativePattern) => {
    const on = { create: new EventEmitter<Uri>(), change: new EventEmitter<Uri>(), delete: new EventEmitter<Uri>() };
    const root = Uri.joinPath(base, pattern.replace(/\/?\*\*$/, ""));
    const matches = (uri: Uri): boolean =>
      pattern.endsWith("**")
        ? isInside(uri, root)
        : root.path === (pattern === "*" ? Uri.joinPath(uri, "../*") : uri).path;
    const { dispose } = world.disk.changed.event(({ kind, uri }) => matches(uri) && on[kind].fire(uri));
    return { onDidChange: on.change.event, onDidCreate: on.create.event, onDidDelete: on.delete.event, dispose };
  },
  onWillSaveTextDocument: events.willSave.event,
  onDidSaveTextDocument: events.save.event,
  onDidGrantWorkspaceTrust: events.trust.event,
  onDidChangeConfiguration: events.configuration.event,
});

export const window = withDefaults({
  tabGroups: withDefaults({ all: [], activeTabGroup: {}, close: async () => {} }),
  createWebviewPanel: (...args: Parameters<typeof world.createPanel>) => world.createPanel(...args),
  createOutputChannel: inert,
  createStatusBarItem: inert,
  createTextEditorDecorationType: inert,
  onDidChangeActiveTextEditor: events.activeEditor.event,
  state: { focused: true },
  onDidChangeWindowState: events.focus.event,
  withProgress: (_options: object, task: (progress: object, token: object) => unknown) =>
    task(inert(), new CancellationTokenSource().token),
  setStatusBarMessage: nothing,
  visibleTextEditors: [],
  showTextDocument: async (file: Uri | { readonly uri: Uri }, { selection }: { readonly selection?: Range } = {}) => {
    const { path } = "uri" in file ? file.uri : file;
    world.opened.push(selection ? `${path}:${selection.startLine + 1}` : path);
    return inert();
  },
  ...createPrompts(world),
});

export const commands = withDefaults({
  getCommands: async () => world.commands,
  executeCommand: async (command: string, ...args: readonly unknown[]) => {
    if (command !== "setContext") return world.runCommand(command, ...args);
    return void (world.context[String(args[0])] = args[1]);
  },
});

export const languages = withDefaults({
  createDiagnosticCollection: () => {
    const own = new Set<string>();
    const clear = (): void => own.forEach((uri) => own.delete(uri) && world.problems.delete(uri));
    const set = (uri: Uri, all: readonly Diagnostic[] = []): void => {
      own.add(String(uri));
      world.problems.set(
        String(uri),
        all.map(({ range, message }) => ({ line: range.startLine + 1, message })),
      );
    };
    return { set, delete: set, clear, dispose: clear };
  },
});

export const env = {
  language: "en",
  uriScheme: "vscode",
  get uiKind() {
    return world.isInBrowser ? UIKind.Web : UIKind.Desktop;
  },
  clipboard: {
    readText: async () => world.clipboard,
    writeText: async (text: string) => void (world.clipboard = text),
  },
  openExternal: async (target: Uri | string) => world.opened.push(String(target)) > 0,
  get remoteName() {
    return world.remoteName;
  },
};

export const l10n = {
  t: (text: string, ...values: readonly unknown[]) => text.replaceAll(/\{(\d)\}/g, (_, at) => String(values[at])),
};

export class TreeItem {
  constructor(
    readonly label: string,
    readonly collapsibleState = 0,
  ) {}
}

export class ThemeIcon {
  constructor(readonly id: string) {}
}

export class Range {
  constructor(readonly startLine: number) {}
}

export class Selection {
  constructor(
    readonly anchor: unknown,
    readonly active: unknown,
  ) {}
}

export class WorkspaceEdit {
  replace(): void {}
}

export class Diagnostic {
  constructor(
    readonly range: Range,
    readonly message: string,
  ) {}
}

export class CancellationError extends Error {}

export class CancellationTokenSource {
  readonly token = { isCancellationRequested: false, onCancellationRequested: nothing };
  readonly cancel = (): void => void (this.token.isCancellationRequested = true);
  readonly dispose = (): void => {};
}

export const modelChanges = new EventEmitter<void>();

export const lm = { selectChatModels: async () => world.languageModels, onDidChangeChatModels: modelChanges.event };

export class TabInputWebview {
  constructor(readonly viewType: string) {}
}

export class TabInputTextDiff {
  constructor(readonly original: unknown) {}
}

export const ThemeColor = ThemeIcon;
// Nothing looks into instances of these, so any class serves.
export const TabInputCustom = ThemeIcon;
export const TabInputText = ThemeIcon;
export const CodeActionKind = {};
export const ConfigurationTarget = { Global: 1 };
export const DiagnosticSeverity = {};
export const FilePermission = { Readonly: 1 };
export const FileType = { File: 1, Directory: 2, SymbolicLink: 64 };
export const ProgressLocation = {};
export const QuickInputButtons = { Back: {} };
export const QuickPickItemKind = { Separator: -1 };
export const StatusBarAlignment = { Right: 2 };
export const TextDocumentSaveReason = { Manual: 1, AfterDelay: 2 };
export const TextEditorRevealType = {};
export const TreeItemCheckboxState = { Unchecked: 0, Checked: 1 };
export const TreeItemCollapsibleState = { None: 0, Collapsed: 1, Expanded: 2 };
export const UIKind = { Desktop: 1, Web: 2 };
export const ViewColumn = { Active: -1, Beside: -2, One: 1, Two: 2 };
