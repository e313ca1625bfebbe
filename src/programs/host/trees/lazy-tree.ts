// One view's tree data provider, which loads the real provider when the view is first shown.
import * as vscode from "vscode";
import { ignoring } from "#programs/wire/failures";
import { editorRoundTrip } from "../platform/editor-round-trip";

export class LazyTree<Node> implements vscode.TreeDataProvider<Node>, vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<Node | Node[] | undefined | null | void>();
  readonly onDidChangeTreeData = this.#changed.event;
  readonly #view: string;
  readonly #fetch: () => Promise<vscode.TreeDataProvider<Node>>;
  #tree: Promise<vscode.TreeDataProvider<Node>> | undefined;
  /**
   * Resolves once the editor has received the latest roots. Changes wait for this because VS Code drops a refresh that
   * arrives with a view's first roots, then shows those roots without their children.
   */
  #rootsDelivered: Promise<void> = Promise.resolve();

  constructor(view: string, fetch: () => Promise<vscode.TreeDataProvider<Node>>) {
    this.#view = view;
    this.#fetch = fetch;
  }

  getChildren(node?: Node): Promise<Node[]> {
    const children = this.#fetched().then(async (tree) => (await tree.getChildren(node)) ?? []);
    if (node === undefined)
      this.#rootsDelivered = children
        .then((roots) => this.#deliver(roots))
        .catch(ignoring("the editor reports a view that fails to load"));
    return children;
  }

  async getTreeItem(node: Node): Promise<vscode.TreeItem> {
    return (await this.#fetched()).getTreeItem(node);
  }

  async getParent(node: Node): Promise<Node | undefined> {
    return (await (await this.#fetched()).getParent?.(node)) ?? undefined;
  }

  dispose(): void {
    this.#changed.dispose();
  }

  async #deliver(roots: readonly Node[]): Promise<void> {
    // A view is also empty while it loads, so its `viewsWelcome` content depends on this context key.
    void vscode.commands.executeCommand("setContext", `${this.#view}.empty`, roots.length === 0);
    await editorRoundTrip();
  }

  #fetched(): Promise<vscode.TreeDataProvider<Node>> {
    return (this.#tree ??= this.#fetch().then((tree) => {
      tree.onDidChangeTreeData?.((changed) => void this.#rootsDelivered.then(() => this.#changed.fire(changed)));
      return tree;
    }));
  }
}
