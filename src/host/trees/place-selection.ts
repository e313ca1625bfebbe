// Selects the row of the part that is on screen. It unfolds nothing, so the other rows hold still.
import * as vscode from "vscode";
import { outlineSteps } from "../../reading/path/outline";
import { partOf } from "../../reading/path/parts";
import { currentStep, type PathProgress } from "../../reading/path/progress";
import { ignoring } from "../../wire/failures";
import type { SessionEntry } from "../library/catalogue";
import { nodeId, type SidebarNode } from "./session-nodes";

/** Lets the editor finish a refresh, during which it would fetch the rows a second time in order to reveal one. */
const delayMs = 100;

export class PlaceSelection {
  readonly #pathIn: (entry: SessionEntry) => PathProgress;
  /** The parent of each row that the editor has fetched since the last refresh. */
  readonly #parents = new Map<SidebarNode, SidebarNode>();
  readonly #folded = new Set<string>();
  #view: vscode.TreeView<SidebarNode> | undefined;
  #shown: { readonly entry: SessionEntry; readonly reading: string | undefined } | undefined;
  /** Each place is selected once, so that the reader can go on to select other rows. */
  #selected: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(pathIn: (entry: SessionEntry) => PathProgress) {
    this.#pathIn = pathIn;
  }

  connect(view: vscode.TreeView<SidebarNode>): vscode.Disposable {
    this.#view = view;
    return vscode.Disposable.from(
      view.onDidCollapseElement(({ element }) => this.#folded.add(nodeId(element))),
      view.onDidExpandElement(({ element }) => this.#folded.delete(nodeId(element)) && this.#selectSoon()),
      { dispose: () => clearTimeout(this.#timer) },
    );
  }

  /** `reading` is the id of the PDF on screen, which need not be on the session's path. */
  follow(entry: SessionEntry | undefined, reading: string | undefined): void {
    this.#shown = entry && { entry, reading };
    this.#selectSoon();
  }

  addRows(parent: SidebarNode, children: readonly SidebarNode[]): void {
    for (const child of children) this.#parents.set(child, parent);
    this.#selectSoon();
  }

  clearRows(): void {
    this.#parents.clear();
  }

  parentOf(node: SidebarNode): SidebarNode | undefined {
    return this.#parents.get(node);
  }

  #selectSoon(): void {
    clearTimeout(this.#timer);
    if (this.#view) this.#timer = setTimeout(() => this.#select(), delayMs);
  }

  #select(): void {
    const row = this.#view?.visible ? this.#currentRow() : undefined;
    if (!row || nodeId(row) === this.#selected) return;
    this.#selected = nodeId(row);
    void this.#view?.reveal(row).then(undefined, ignoring("only the selection is out of date"));
  }

  #currentRow(): SidebarNode | undefined {
    if (!this.#shown) return undefined;
    const { entry } = this.#shown;
    const path = this.#pathIn(entry);
    const steps = outlineSteps(entry.session, path).filter(({ part }) => part !== "guide");
    const step = path.isOpen ? currentStep(steps, path) : undefined;
    const reading = this.#shown.reading ?? (step?.part === "read" ? step.reading : undefined);
    const rows = [...this.#parents.keys()].filter(
      (node) => "entry" in node && node.entry.uri === entry.uri && this.#isVisible(node),
    );
    const isPlace = (node: SidebarNode): boolean =>
      reading === undefined
        ? node.kind === "part" && node.part === (step ? partOf(step) : "guide")
        : node.kind === "reading" && node.reading.id === reading;
    // A session may be listed under its season and under a topic. Stay near the row that the reader chose.
    const [chosen] = this.#view?.selection ?? [];
    const paperOf = (node?: SidebarNode) => (node && "entry" in node ? node.paper?.reading.id : undefined);
    const near = rows.filter((node) => paperOf(node) === paperOf(chosen));
    const candidates = near.length > 0 ? near : rows;
    return candidates.find(isPlace) ?? candidates.find(({ kind }) => kind === "session");
  }

  #isVisible(node: SidebarNode): boolean {
    const parent = this.parentOf(node);
    return !parent || (!this.#folded.has(nodeId(parent)) && this.#isVisible(parent));
  }
}
