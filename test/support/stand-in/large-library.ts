// A personal folder with many annotated papers, and the reader's commonest actions in it.
import type * as vscode from "vscode";
import type { Services } from "#programs/host/commands/services";
import { fingerprintsOf } from "#programs/host/library/papers/fingerprint";
import { hashText } from "#reading/hash";
import { addNotes } from "#reading/notes/notes";
import { undatedSession } from "#reading/papers/identity/paper-session";
import { world } from "./vscode";
import { highlight, home, Machine, pdfSaying, storage, uriOf } from "./window";

const notesPerPaper = 10;

export const pathOfPaper = (number: number): string => `/reader/papers/paper-${number}.pdf`;
export const detailsOfPaper = (number: number) => ({
  title: `Keeping ${number} Lighthouses in Step`,
  authors: ["First Author"],
  year: 1990 + (number % 30),
});

/** Paper 1 has the oldest notes. Each PDF is `pdfBytes` long. */
export async function machineWithPapers(count: number, pdfBytes = 100): Promise<Machine> {
  const machine = new Machine();
  const { disk } = machine;
  world.disk = disk;
  const details: Record<string, unknown> = {};
  const fingerprints: Record<string, unknown> = {};
  const papers: Record<string, string> = {};
  for (let number = 1; number <= count; number++) {
    const id = `paper-${number}`;
    disk.put(pathOfPaper(number), pdfSaying(id).padEnd(pdfBytes));
    details[id] = detailsOfPaper(number);
    [fingerprints[id]] = await fingerprintsOf(uriOf(pathOfPaper(number)));
    papers[id] = uriOf(pathOfPaper(number)).toString();
    const at = new Date(Date.UTC(2020, 0, number)).toISOString();
    const notes = Array.from({ length: notesPerPaper }, (_, row) => ({
      ...highlight(
        `n-${number}-${row}`,
        id,
        `The keeper writes hour ${row} into the ledger`,
        `Thought ${number}x${row}.`,
      ),
      created: at,
      modified: at,
    }));
    const texts = addNotes({ markdown: "", anchors: "" }, undatedSession(id, 0, detailsOfPaper(number)), notes)!;
    disk.put(`${home}/pdfs/${id}.md`, texts.markdown);
    disk.put(`${home}/pdfs/${id}.anchors.json`, texts.anchors);
  }
  const index = `${home}/pdfs/papers.json`;
  disk.put(index, JSON.stringify({ version: 1, papers, fingerprints, details }));
  const links = `${storage}/papers/.links/${hashText(uriOf(index).toString())}.json`;
  disk.put(links, JSON.stringify({ version: 1, papers, fingerprints }));
  disk.requests.length = 0;
  return machine;
}

/** Returns the labels of the rows that the editor would show, indented by their depth. */
export async function visibleRows<Node>(tree: vscode.TreeDataProvider<Node>, parent?: Node): Promise<string[]> {
  const rows: string[] = [];
  for (const node of (await tree.getChildren(parent)) ?? []) {
    const { label, collapsibleState } = await tree.getTreeItem(node);
    const below = collapsibleState === 2 ? await visibleRows(tree, node) : [];
    rows.push(String(label), ...below.map((row) => `  ${row}`));
  }
  return rows;
}

/** Keeps both views of the sidebar drawn, as the editor does while they are unfolded. */
export async function showSidebar({ sessionsTree, notesTree }: Services): Promise<void> {
  sessionsTree.onDidChangeTreeData(() => visibleRows(sessionsTree));
  notesTree.onDidChangeTreeData(() => visibleRows(notesTree));
  await Promise.all([visibleRows(sessionsTree), visibleRows(notesTree)]);
}
