// After a reload, the editor restores a hidden tab only when it is first shown, and until then gives only its title.
// Opening its session must show that tab, which holds the reader's run, instead of a second one.
import * as vscode from "vscode";
import { viewTypes } from "../../platform/view-types";

/** The tab may never report back: it can be one that only says that its session is gone. */
const patienceMs = 3000;

export class UnrestoredTabs {
  readonly #waiting: (() => void)[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  /**
   * Shows the active group's hidden session tab with this title, and calls `proceed` once it is restored. Requests
   * that come meanwhile wait their turn. Returns false if there is nothing to wait for.
   */
  restore(title: string, proceed: () => void): boolean {
    if (this.#waiting.length === 0) {
      const index = hiddenTabIndex(title);
      if (index === -1) return false;
      this.#timer = setTimeout(() => this.release(), patienceMs);
      void vscode.commands.executeCommand("workbench.action.openEditorAtIndex", index);
    }
    this.#waiting.push(proceed);
    return true;
  }

  /** Lets the waiting requests proceed. */
  release(): void {
    clearTimeout(this.#timer);
    for (const proceed of this.#waiting.splice(0)) proceed();
  }
}

function hiddenTabIndex(title: string): number {
  const tabs = vscode.window.tabGroups.all.find(({ isActive }) => isActive)?.tabs ?? [];
  return tabs.findIndex(({ input, label, isActive }) => {
    const isSession = input instanceof vscode.TabInputWebview && input.viewType.endsWith(viewTypes.reader);
    return isSession && label === title && !isActive;
  });
}
