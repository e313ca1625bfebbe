// A tree data provider that loads the real provider when its view is first shown.
import * as vscode from "vscode";

export class LazyTree<Node> implements vscode.TreeDataProvider<Node>, vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<Node | Node[] | undefined | null | void>();
  readonly onDidChangeTreeData = this.#changed.event;
  readonly #fetch: () => Promise<vscode.TreeDataProvider<Node>>;
  #tree: Promise<vscode.TreeDataProvider<Node>> | undefined;

  readonly #view: string;

  constructor(view: string, fetch: () => Promise<vscode.TreeDataProvider<Node>>) {
    this.#view = view;
    this.#fetch = fetch;
  }

  async getChildren(node?: Node): Promise<Node[]> {
    const children = (await (await this.#fetched()).getChildren(node)) ?? [];
    // A view is also empty while it loads, so its `viewsWelcome` content depends on this context key.
    if (node === undefined)
      void vscode.commands.executeCommand("setContext", `${this.#view}.empty`, children.length === 0);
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

  #fetched(): Promise<vscode.TreeDataProvider<Node>> {
    return (this.#tree ??= this.#fetch().then((tree) => {
      tree.onDidChangeTreeData?.((changed) => this.#changed.fire(changed));
      return tree;
    }));
  }
}
