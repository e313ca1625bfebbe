// Selects the row of the part that is on screen. It unfolds nothing, so the other rows hold still.
import * as vscode from "vscode";
import { outlineSteps } from "#reading/path/outline";
import { partOf } from "#reading/path/parts";
import type { PathPart } from "#reading/path/path";
import { currentStep, type PathProgress } from "#reading/path/progress";
import { introductionOf } from "#reading/path/introduction";
import { ignoring } from "#programs/wire/failures";
import type { SessionEntry } from "../library/catalogue";
import { childrenOf, nodeId, type SidebarNode } from "./session-nodes";

/** Lets the editor finish a refresh, during which it would fetch the rows a second time in order to reveal one. */
const delayMs = 100;

type LabNode = Extract<SidebarNode, { readonly kind: "lab" }>;

interface Shown {
  readonly entry: SessionEntry;
  readonly reading: string | undefined;
}

interface Place extends Shown {
  readonly part: PathPart;
}

export class PlaceSelection {
  readonly #pathIn: (entry: SessionEntry) => PathProgress;
  /** The parent of each row that the editor has fetched since the last refresh. */
  readonly #parents = new Map<SidebarNode, SidebarNode | undefined>();
  /** The ids of the rows whose children the editor has ever fetched. The others have been folded from the start. */
  readonly #fetched = new Set<string>();
  readonly #folded = new Set<string>();
  #view: vscode.TreeView<SidebarNode> | undefined;
  #shown: Shown | undefined;
  #place: Place | undefined;
  /** The row of the simulation that was clicked, while it stands for the place. */
  #simulation: LabNode | undefined;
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

  /** Leaves a clicked simulation's row selected while the text moves to its passage. */
  keep(simulation: LabNode): void {
    this.#simulation = simulation;
    this.#selected = undefined;
  }

  addRows(parent: SidebarNode | undefined, children: readonly SidebarNode[]): void {
    if (parent) this.#fetched.add(nodeId(parent));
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
    const before = this.#place;
    const place = this.#shown && placeIn(this.#shown, this.#pathIn(this.#shown.entry));
    this.#place = place;
    if (this.#simulation && !staysSelected(this.#simulation, before, place)) this.#simulation = undefined;
    const row = place && !this.#simulation && this.#view?.visible ? this.#rowOf(place) : undefined;
    if (!row || nodeId(row) === this.#selected) return;
    this.#selected = nodeId(row);
    // Revealing takes a while, and would unfold again whatever the reader has folded since clicking the row.
    if (this.#view?.selection.some((each) => nodeId(each) === this.#selected)) return;
    void this.#view?.reveal(row).then(undefined, ignoring("only the selection is out of date"));
  }

  /** Returns the place's own row, or else the folded row that hides it. */
  #rowOf({ entry, part, reading }: Place): SidebarNode | undefined {
    const visible = [...this.#parents.keys()].filter((node) => this.#isVisible(node));
    const rows = visible.filter((node) => "entry" in node && node.entry.uri === entry.uri);
    if (rows.length === 0) {
      const ancestors = visible.filter((node) => lists(node, entry));
      return ancestors.some((node) => this.#awaitsRows(node))
        ? undefined
        : ancestors.find((node) => this.#isFolded(node));
    }
    const isPlace = (node: SidebarNode): boolean =>
      reading === undefined
        ? node.kind === "part" && node.part === part
        : node.kind === "reading" && node.reading.id === reading;
    // A session may be listed under its season and under a topic. Stay near the row that the reader chose.
    const [chosen] = this.#view?.selection ?? [];
    const paperOf = (node?: SidebarNode) => (node && "entry" in node ? node.paper?.reading.id : undefined);
    const near = rows.filter((node) => paperOf(node) === paperOf(chosen));
    const candidates = near.length > 0 ? near : rows;
    return candidates.find(isPlace) ?? candidates.find(({ kind }) => kind === "session");
  }

  #isFolded(node: SidebarNode): boolean {
    return this.#folded.has(nodeId(node)) || !this.#fetched.has(nodeId(node));
  }

  /** During a refresh, the editor fetches the children of unfolded rows some time after the rows themselves. */
  #awaitsRows(node: SidebarNode): boolean {
    return !this.#isFolded(node) && ![...this.#parents.values()].includes(node);
  }

  #isVisible(node: SidebarNode): boolean {
    const parent = this.parentOf(node);
    return !parent || (!this.#folded.has(nodeId(parent)) && this.#isVisible(parent));
  }
}

function placeIn({ entry, reading }: Shown, path: PathProgress): Place {
  const steps = outlineSteps(entry.session, path).filter(({ part }) => part !== "guide");
  const step = path.isOpen ? currentStep(steps, path) : undefined;
  return {
    entry,
    part: step ? partOf(step) : "guide",
    reading: reading ?? (step?.part === "read" ? step.reading : undefined),
  };
}

/** A simulation's row stays selected until the reader moves to a part other than the one that introduces it. */
function staysSelected({ entry, lab }: LabNode, before: Place | undefined, place: Place | undefined): boolean {
  const isSameSession = before?.entry.uri === place?.entry.uri;
  if (isSameSession && before?.part === place?.part && before?.reading === place?.reading) return true;
  if (place?.entry.uri !== entry.uri) return false;
  const anchor = introductionOf(entry.session, { lab: lab.id })?.anchor;
  const part = entry.session.points.some(({ id }) => id === anchor) ? "check" : "guide";
  // A session comes to the front at its stored place, and only then jumps to the simulation's passage.
  return !isSameSession || place.part === part;
}

const lists = (node: SidebarNode, entry: SessionEntry): boolean =>
  node.kind === "papers"
    ? entry.origin === "pdf"
    : node.kind === "session"
      ? node.entry.uri === entry.uri
      : childrenOf(node).some((child) => lists(child, entry));
