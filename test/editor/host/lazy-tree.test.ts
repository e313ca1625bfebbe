// The first load of a tree view, which the editor does not guard against a refresh.
import * as vscode from "vscode";
import { LazyTree } from "#programs/host/trees/lazy-tree";
import { eventually, theReader } from "./the-reader";

describe("a tree view", () => {
  it("gets its rows although it changes just as its first roots are sent", async () => {
    const changed = new vscode.EventEmitter<void>();
    const asked: string[] = [];
    const provider: vscode.TreeDataProvider<string> = {
      onDidChangeTreeData: changed.event,
      getTreeItem: (id) => ({ id, label: id, collapsibleState: vscode.TreeItemCollapsibleState.Expanded }),
      getChildren: (id = "roots") => {
        if (asked.length === 0) setImmediate(() => changed.fire());
        asked.push(id);
        return id === "roots" ? ["group"] : [];
      },
    };
    // Only a view in the manifest can be shown. The test takes over one that no other test opens, once the extension
    // has registered it and decided whether to offer it.
    const { library } = await theReader();
    await Promise.all([library.catalogue(), library.standalone()]);
    const tree = new LazyTree("idsrg.papers", () => Promise.resolve(provider));
    const view = vscode.window.registerTreeDataProvider("idsrg.papers", tree);
    try {
      await vscode.commands.executeCommand("setContext", "idsrg.hasPapers", true);
      await vscode.commands.executeCommand("idsrg.papers.focus");
      await eventually("the editor to fetch the roots again, and their rows", () =>
        asked.lastIndexOf("roots") > 0 && asked.at(-1) === "group" ? true : undefined,
      );
    } finally {
      vscode.Disposable.from(view, tree, changed).dispose();
    }
  });
});
