// The ideas that papers assume: the built-in ones, and those in each workspace folder's sessions/ideas.yaml.
import * as vscode from "vscode";
import { type Idea, ideasFileName, mergeIdeas } from "#reading/ideas/idea";
import type { IdeasFile } from "#reading/ideas/read-ideas";
import { movedTextFileOf } from "#reading/publishing/audience";
import { decodeText } from "#reading/decode-text";
import { toDiagnostic } from "../platform/diagnostic";
import { lazy } from "../platform/lazy";
import type { UserLabs } from "./simulations/user-labs";

interface Sources {
  readonly extensionUri: vscode.Uri;
  readonly userLabs: UserLabs;
}

export class IdeaLibrary {
  #builtIn: Promise<IdeasFile> | undefined;

  constructor(readonly sources: Sources) {}

  /** A group's file is small and read on each call, so that an edit applies to the next paper that is opened. */
  all(): Promise<readonly Idea[]> {
    return this.#read(async (root) => {
      const { withMovedText } = await lazy.typesetting();
      return withMovedText(await readCatalogue(root), await readCatalogue(root, movedTextFileOf(ideasFileName)));
    });
  }

  /** Returns the ideas that may go to a model. A group's file goes whole or not at all. */
  withoutPrivateText(): Promise<readonly Idea[]> {
    return this.#read(async (root) => {
      const source = await readCatalogue(root);
      return (await lazy.typesetting()).doubtsInYaml(source).length === 0 ? source : "";
    });
  }

  async #read(textIn: (root: vscode.Uri) => Promise<string>): Promise<readonly Idea[]> {
    const folders = vscode.workspace.workspaceFolders ?? [];
    const own = await Promise.all(folders.map(async ({ uri }) => this.check(await textIn(uri))));
    return mergeIdeas([await this.#readBuiltIn(), ...own].map(({ ideas }) => ideas));
  }

  /** Parses the text of a group's file. */
  async check(source: string): Promise<IdeasFile> {
    return this.#parse(source, (await this.#readBuiltIn()).ideas);
  }

  #readBuiltIn(): Promise<IdeasFile> {
    return (this.#builtIn ??= readCatalogue(this.sources.extensionUri).then((source) => this.#parse(source, [])));
  }

  async #parse(source: string, earlier: readonly Idea[]): Promise<IdeasFile> {
    const [{ readIdeas }, labs] = await Promise.all([lazy.typesetting(), this.sources.userLabs.read()]);
    return readIdeas(source, labs, earlier);
  }
}

const readCatalogue = async (root: vscode.Uri, name = ideasFileName): Promise<string> =>
  vscode.workspace.fs.readFile(vscode.Uri.joinPath(root, "sessions", name)).then(decodeText, () => "");

/** Checks a catalogue while it is open. */
export function registerIdeaDiagnostics(ideas: IdeaLibrary): vscode.Disposable {
  const collection = vscode.languages.createDiagnosticCollection("idsrg-ideas");
  const check = async (document: vscode.TextDocument): Promise<void> => {
    if (!document.uri.path.endsWith(`/sessions/${ideasFileName}`)) return;
    const { version } = document;
    const { problems } = await ideas.check(document.getText());
    if (document.isClosed) collection.delete(document.uri);
    else if (document.version === version) collection.set(document.uri, problems.map(toDiagnostic));
  };
  for (const document of vscode.workspace.textDocuments) void check(document);
  return vscode.Disposable.from(
    collection,
    vscode.workspace.onDidOpenTextDocument(check),
    vscode.workspace.onDidChangeTextDocument(({ document }) => check(document)),
    vscode.workspace.onDidCloseTextDocument(check),
  );
}
