// Finds, describes and compiles users' simulations: each NAME.lab.ts in `labs`, in a guide folder or among the reader's
// commentaries. They run only in webviews. Those in `labs` need a trusted workspace, and the others are sandboxed.
import * as vscode from "vscode";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { baseName, exists, listFolder } from "../../platform/files";
import type { LabDescription } from "#simulations/descriptions";
import { hasDraftMark, withoutDraftMark } from "#simulator/lab-kit/draft-mark";
import { isSourceError } from "#simulator/lab-kit/source-error";
import { decodeText } from "#reading/decode-text";
import { uneditedFlag } from "#reading/remarks/simulation-id";
import { guideFileName } from "#reading/session/guide-folder";
import { ignoring } from "#programs/wire/failures";
import type { UserLabProblem } from "#programs/wire/lab";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import { Queue } from "#programs/wire/queue";
import type { StateStore } from "../progress";
import { HungLabs } from "./hung-labs";
import { areOwnFiles, refuseLink } from "./own-code";
import { builtInLabs, indexLabs, knownLabs, type LabIndex } from "./known-labs";
import { lazy } from "../../platform/lazy";
import { watchInWorkspace } from "../../platform/watch-file";
import { UserLabDiagnostics } from "./user-lab-diagnostics";

export const labsFolder = "labs";
const sessionsFolder = "sessions";
const labFileSuffix = ".lab.ts";

/** Whether a change in the simulations' folder can add, remove or rename a simulation. */
export const affectsLabList = (uri: vscode.Uri): boolean =>
  uri.path.endsWith(labFileSuffix) || baseName(uri) === labsFolder;

interface FoundFile {
  readonly uri: vscode.Uri;
  readonly origin: "labs" | "guide" | "personal";
}

interface UserFile extends FoundFile {
  readonly id: string;
  readonly text: string;
  readonly description: LabDescription;
}

interface Compilation {
  readonly code: UserLabCode;
  /** The URIs of its source files. */
  readonly files: readonly string[];
  /** The error reported when it ran. */
  problem?: UserLabProblem | undefined;
}

interface FailedVersion {
  readonly lab: string;
  readonly problem: UserLabProblem;
}

export class UserLabs implements vscode.Disposable {
  readonly #files = new Map<string, UserFile>();
  readonly #compilations = new Map<string, Compilation>();
  readonly #problems = new UserLabDiagnostics();
  readonly #changed = new vscode.EventEmitter<UserLabCode>();
  /** Fires when a save changes a simulation's compiled code. */
  readonly onDidChange = this.#changed.event;
  readonly #failed = new vscode.EventEmitter<FailedVersion>();
  /** Fires when a saved or requested simulation fails to compile. */
  readonly onDidFail = this.#failed.event;
  /** The current compile error of each simulation. */
  readonly #broken = new Map<string, UserLabProblem>();
  readonly #subscriptions: vscode.Disposable[] = [this.#problems, this.#changed, this.#failed];
  #isWatching = false;
  /** Serialises compilations, because a save is often reported twice, and a new file while it is being opened. */
  readonly #queue = new Queue();
  #index = knownLabs;
  readonly #hung: HungLabs;
  readonly #personalFolders: () => readonly vscode.Uri[];

  /** `personalFolders` lists the folders outside the workspace whose simulations are registered too. */
  constructor(state: StateStore, personalFolders: () => readonly vscode.Uri[] = () => []) {
    this.#hung = new HungLabs(state);
    this.#personalFolders = personalFolders;
  }

  /** Every simulation that can be opened, as of the last scan. */
  get known(): LabIndex {
    return this.#index;
  }

  /** Scans the workspace, and registers its simulations for links, lists and sessions. */
  async read(): Promise<LabIndex> {
    if (!this.#isWatching) this.#watch();
    const found = await filesIn(vscode.workspace.workspaceFolders ?? [], this.#personalFolders());
    const files = await Promise.all(found.map((file) => this.#read(file)));
    const earlier = new Map(this.#files);
    this.#files.clear();
    for (const file of files.filter((each) => each !== undefined)) {
      const isDuplicate = builtInLabs.some(({ id }) => id === file.id) || this.#files.has(file.id);
      if (!isDuplicate) this.#files.set(file.id, file);
      // A draft that has been shared is also in a guide folder.
      else if (file.origin !== "personal") this.#problems.set(file.uri, { reason: duplicateIdMessage(file.id) });
    }
    // A simulation that reappears, for example after a checkout, may have changed while it was missing, and
    // nothing watches the personal folders.
    for (const file of this.#files.values())
      if (earlier.get(file.id) !== file && this.#compilations.has(file.id))
        void this.#queue.run(() => this.#recompile(file));
    this.#index = indexLabs([...this.#files.values()].map(({ description }) => description));
    return this.#index;
  }

  fileOf(id: string): vscode.Uri | undefined {
    return this.#files.get(id)?.uri;
  }

  /** Whether only this reader has the simulation. */
  isPersonal(id: string): boolean {
    return this.#files.get(id)?.origin === "personal";
  }

  /** Whether a simulation cannot run until the user trusts the workspace. */
  awaitsTrust(id: string): boolean {
    const file = this.#files.get(id);
    return file?.origin === "labs" && !hasDraftMark(file.text) && !vscode.workspace.isTrusted;
  }

  /** Rejects with a message for the user if the simulation cannot run. */
  async codeOf(id: string): Promise<UserLabCode> {
    const file = this.#files.get(id);
    if (!file) throw new Error(vscode.l10n.t("This workspace has no simulation “{0}”.", id));
    const { code } = this.#compilations.get(id) ?? (await this.#queue.run(() => this.#compile(file)));
    if (lacksTrust(code)) throw new Error(untrustedWorkspaceMessage());
    if (this.#hung.has(code)) {
      // The title is not named, because a notification would turn Markdown in it into a link.
      const message = vscode.l10n.t(
        "The simulation “{0}” had to be stopped when it last ran, so it was not started.",
        id,
      );
      void this.#hung.offerRetry(id, message).then((isWanted) => isWanted && this.#changed.fire(code));
      throw new Error(message);
    }
    const problem = this.#broken.get(id);
    if (problem) this.#failed.fire({ lab: id, problem });
    return code;
  }

  /** Records a webview's report on a version that it ran. Reports on earlier versions are ignored. */
  recordTrial({ lab, version }: Pick<UserLabCode, "lab" | "version">, problem: UserLabProblem | undefined): void {
    const file = this.#files.get(lab);
    const compiled = this.#compilations.get(lab);
    if (!file || compiled?.code.version !== version) return;
    if (problem?.hasHung && !compiled.code.isTrusted) this.#hung.add(compiled.code);
    compiled.problem = problem;
    this.#problems.set(file.uri, problem);
  }

  dispose(): void {
    for (const disposable of this.#subscriptions) disposable.dispose();
  }

  #watch(): void {
    this.#isWatching = true;
    this.#subscriptions.push(
      ...[labsFolder, sessionsFolder].map((folder) =>
        watchInWorkspace(folder, (uri) =>
          this.#queue.run(async () => {
            // Ignore deletions: Git and many editors delete a file just before they write it again.
            for (const file of this.#affectedBy(uri))
              if ((await exists(uri)) && (await exists(file.uri))) await this.#reload(file);
          }),
        ),
      ),
      // The editor's own events arrive sooner than the watcher's, and the will-save event is the earliest.
      vscode.workspace.onDidSaveTextDocument(({ uri }) =>
        this.#queue.run(async () => {
          for (const file of this.#affectedBy(uri)) await this.#reload(file);
        }),
      ),
      vscode.workspace.onWillSaveTextDocument(({ document }) => {
        const name = document.uri.toString();
        const text = document.getText();
        const readSource: typeof textOf = (at) => (at.toString() === name ? Promise.resolve(text) : textOf(at));
        void this.#queue.run(async () => {
          for (const file of this.#affectedBy(document.uri)) await this.#recompile(file, readSource);
        });
      }),
    );
  }

  /** Returns the simulations that depend on a file, or on any file in a folder. */
  #affectedBy(uri: vscode.Uri): readonly UserFile[] {
    const name = uri.toString();
    const isAffected = (source: string): boolean => source === name || source.startsWith(`${name}/`);
    return [...this.#files.values()].filter(
      (file) => file.uri.toString() === name || this.#compilations.get(file.id)?.files.some(isAffected),
    );
  }

  /** Updates the description only after the new code has been sent to the webview. */
  async #reload(file: UserFile): Promise<void> {
    await this.#recompile(file);
    const reread = await this.#read(file);
    if (reread) this.#files.set(file.id, reread);
  }

  async #recompile(file: UserFile, readSource = textOf): Promise<void> {
    const before = this.#compilations.get(file.id);
    try {
      const after = await this.#compile(file, readSource);
      const wasBroken = this.#broken.delete(file.id);
      // Compiling runs nothing, but a webview runs any new code that it receives.
      const mayRun = !lacksTrust(after.code) && !this.#hung.has(after.code);
      if ((wasBroken || after !== before) && mayRun) this.#changed.fire(after.code);
    } catch (error) {
      const problem = problemIn(error);
      this.#broken.set(file.id, problem);
      this.#failed.fire({ lab: file.id, problem });
    }
  }

  async #read({ uri, origin }: FoundFile): Promise<UserFile | undefined> {
    const id = baseName(uri).slice(0, -labFileSuffix.length);
    const text = await textOf(uri);
    if (text === undefined) return undefined;
    const before = this.#files.get(id);
    if (before?.text === text && before.uri.toString() === uri.toString()) return before;
    if (!/^[\w-]+$/.test(id)) {
      this.#problems.set(uri, { reason: vscode.l10n.t("Use only letters, digits and hyphens in the file's name.") });
      return undefined;
    }
    const { extractDescription } = await lazy.compiling();
    try {
      const described = extractDescription(baseName(uri), text, id);
      const { title, session, scenarios, declaredRules, statedRules, partial } = described;
      const description = {
        kind: "lab" as const,
        id,
        title,
        // A model's draft belongs to its commentary, whichever session it names.
        session: origin === "personal" ? "" : session,
        scenarios,
        declaredRules,
        statedRules,
        ...(partial && { partial }),
        ...uneditedFlag(id, withoutDraftMark(text)),
      };
      return { id, uri, origin, text, description };
    } catch (error) {
      this.#problems.set(uri, problemIn(error));
      // Keep the previous description while the file has a syntax error.
      const { isUneditedDraft: _, ...description }: LabDescription = before?.description ?? {
        kind: "lab",
        id,
        title: id,
        session: "",
        scenarios: [],
        partial: true,
      };
      return { id, uri, origin, text, description };
    }
  }

  /** On failure, shows the problem in the editor and rethrows it. */
  async #compile({ id, uri, origin }: UserFile, readSource = textOf): Promise<Compilation> {
    const { compileSimulation } = await lazy.compiling();
    const folder = vscode.Uri.joinPath(uri, "..");
    const compiling = compileSimulation(baseName(uri));
    const before = this.#compilations.get(id);
    let isPrivate = false;
    try {
      let step = compiling.next();
      while (!step.done) {
        if (origin === "guide") await refuseLink(folder, step.value);
        const text = await readSource(vscode.Uri.joinPath(folder, step.value));
        isPrivate ||= hasPrivateTag(text ?? "");
        step = compiling.next(text);
      }
      const { code, paths, isDraft } = step.value;
      const isTrusted = origin === "labs" && !isDraft && (await areOwnFiles(folder, paths));
      const isSame =
        before?.code.code === code && before.code.isTrusted === isTrusted && before.code.isPrivate === isPrivate;
      this.#problems.set(uri, isSame ? before.problem : undefined);
      if (isSame) return before;
      const compilation: Compilation = {
        code: {
          lab: id,
          version: (before?.code.version ?? 0) + 1,
          code,
          isTrusted,
          isPrivate,
          ...(isDraft && { isDraft }),
        },
        files: paths.map((path) => vscode.Uri.joinPath(folder, path).toString()),
      };
      this.#compilations.set(id, compilation);
      return compilation;
    } catch (error) {
      // The last working version stays in use.
      if (before && isPrivate) this.#compilations.set(id, { ...before, code: { ...before.code, isPrivate } });
      this.#problems.set(uri, problemIn(error));
      throw error;
    }
  }
}

const lacksTrust = ({ isTrusted }: UserLabCode): boolean => isTrusted === true && !vscode.workspace.isTrusted;

const problemIn = (error: unknown): UserLabProblem => (isSourceError(error) ? error : { reason: String(error) });

/** Returns the message for an untrusted workspace. */
export const untrustedWorkspaceMessage = (): string =>
  vscode.l10n.t("This simulation is code from the workspace. It runs once you trust the workspace.");

const duplicateIdMessage = (id: string): string =>
  vscode.l10n.t("There is another simulation called “{0}”. Give this file a different name.", id);

/** Of two files with one name, the earlier is used. */
async function filesIn(
  projects: readonly vscode.WorkspaceFolder[],
  personalFolders: readonly vscode.Uri[],
): Promise<readonly FoundFile[]> {
  const inProjects = projects.flatMap(({ uri }) => [
    labFilesIn([vscode.Uri.joinPath(uri, labsFolder)], "labs"),
    guideFoldersIn(uri).then((folders) => labFilesIn(folders, "guide")),
  ]);
  return (await Promise.all([...inProjects, labFilesIn(personalFolders, "personal")])).flat();
}

async function labFilesIn(folders: readonly vscode.Uri[], origin: FoundFile["origin"]): Promise<readonly FoundFile[]> {
  const found = await Promise.all(
    folders.map(async (folder) =>
      (await listFolder(folder))
        .filter((name) => name.endsWith(labFileSuffix))
        .toSorted()
        .map((name) => ({ uri: vscode.Uri.joinPath(folder, name), origin })),
    ),
  );
  return found.flat();
}

async function guideFoldersIn(project: vscode.Uri): Promise<readonly vscode.Uri[]> {
  const root = vscode.Uri.joinPath(project, sessionsFolder);
  const folders = (await listFolder(root)).toSorted().map((name) => vscode.Uri.joinPath(root, name));
  const hasGuide = await Promise.all(
    folders.map((folder) =>
      exists(vscode.Uri.joinPath(folder, guideFileName)).catch(ignoring("the next refresh looks again")),
    ),
  );
  return folders.filter((_, at) => hasGuide[at]);
}

/** Resolves to undefined if the file does not exist. */
const textOf = (uri: vscode.Uri): Promise<string | undefined> =>
  Promise.resolve(vscode.workspace.fs.readFile(uri)).then(decodeText, ignoring("the file may not exist"));
