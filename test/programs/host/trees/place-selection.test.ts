// Which row of the Sessions view is selected as the reader moves.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { findSession } from "#programs/host/library/catalogue";
import { topicsOf } from "#programs/host/library/topics";
import { PlaceSelection } from "#programs/host/trees/place-selection";
import { childrenOf, nodeId, rootNodes, type SidebarNode } from "#programs/host/trees/session-nodes";
import { rowOf } from "#programs/host/trees/session-rows";
import { pathNotStarted, withStepOpen } from "#reading/path/progress";
import { fake } from "#test/support/stand-in/fake";
import { EventEmitter } from "#test/support/stand-in/vscode";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const catalogue = shippedCatalogue();
const session = (id: string) => findSession(catalogue, id)!;

/** Summer 2021, Session 2 and its simulations start unfolded. */
function openTree() {
  let path = pathNotStarted;
  const selection = new PlaceSelection(() => path);
  const selected: string[] = [];
  const clicked: SidebarNode[] = [];
  const { event } = new EventEmitter<{ element: SidebarNode }>();
  selection.connect(
    fake({
      visible: true,
      selection: clicked,
      onDidCollapseElement: event,
      onDidExpandElement: event,
      reveal: async (row: SidebarNode) => void selected.push(nodeId(row).replace(/.*\//, "")),
    }),
  );
  const rows = [...rootNodes(catalogue, 0)];
  selection.addRows(undefined, rows);
  const unfold = (id: string): void => {
    const node = rows.find((each) => nodeId(each).endsWith(id))!;
    const children = node.kind === "papers" ? [] : childrenOf(node);
    rows.push(...children);
    selection.addRows(node, children);
  };
  for (const id of ["summer-2021", session("s2").uri, "?simulations"]) unfold(id);
  const show = (id: string, step = "guide"): void => {
    path = withStepOpen(path, step);
    selection.follow(session(id), undefined);
    vi.runAllTimers();
  };
  const click = (lab: string, hasEntry = true): void => {
    const row = rows.filter((each) => each.kind === "lab").find((each) => each.lab.id === lab)!;
    const { session: own } = row.entry;
    selection.keep({ ...row, entry: { ...row.entry, session: hasEntry ? own : { ...own, entries: [] } } });
  };
  const clickPart = (part: string): void => void clicked.push(rows.find((each) => nodeId(each).endsWith(part))!);
  /** Leaves the editor with only the top rows, as it has early in a refresh. */
  const refresh = (): void => {
    selection.clearRows();
    rows.splice(0, Infinity, ...rootNodes(catalogue, 0));
    selection.addRows(undefined, [...rows]);
  };
  return { selected, unfold, show, click, clickPart, refresh };
}

it("does not reveal the row that was clicked, which could unfold its parents again", () => {
  const { selected, show, clickPart } = openTree();
  clickPart("parts/guide");
  show("s2");
  show("s2", "ready");
  expect(selected).toEqual(["ready"]);
});

it("selects the folded row that hides the session in front", () => {
  const { selected, unfold, show } = openTree();
  show("s2", "ready");
  show("raft");
  unfold("library");
  show("raft");
  expect(selected).toEqual(["ready", "library", "topic:Consensus"]);
});

it("waits for an unfolded season's rows after a refresh, instead of selecting the library", () => {
  const { selected, unfold, show, refresh } = openTree();
  show("s3");
  refresh();
  show("s3", "ready");
  unfold("summer-2021");
  show("s3", "ready");
  expect(selected).toEqual([nodeId({ kind: "session", entry: session("s3") }).replace(/.*\//, "")]);
});

it.each([
  ["multi-paxos", true, "guide", "discuss", "check"],
  ["consistency", true, "guide", "discuss", "check"],
  // Without an entry, it opens at the discussion point that first shows it.
  ["consistency", false, "discuss", "guide", "guide"],
])(
  "keeps the clicked row of %s selected until the reader leaves its part (entry: %s)",
  (lab, hasEntry, passage, next, row) => {
    const { selected, show, click } = openTree();
    show("raft");
    click(lab, hasEntry);
    show("s2", "ready");
    show("s2", passage);
    expect(selected).toEqual(["library"]);
    show("s2", next);
    expect(selected).toEqual(["library", row]);
  },
);

it("lets go of a simulation's row when another session comes to the front", () => {
  const { selected, show, click } = openTree();
  show("raft");
  click("paxos");
  show("s2");
  show("raft");
  expect(selected).toEqual(["library", "library"]);
});

it("says when the guide's time covers two papers", () => {
  const entry = session("s4");
  const describe = (chosen: readonly string[]) =>
    rowOf(
      { kind: "part", part: "guide", entry },
      fake({
        pathIn: () => ({ ...pathNotStarted, chosen }),
        sceneIn: () => undefined,
      }),
    ).description;
  expect(describe([])).toMatch(/^\d+ min$/);
  expect(describe(["lamport-clocks", "corbett-spanner"])).toMatch(/^\d+ min, 2 papers$/);
});

it("leaves room for the progress after each name in the library", () => {
  const names = topicsOf(catalogue).flatMap(({ papers }) => papers.map(({ name }) => name));
  expect(names.filter((name) => name.length > 20)).toEqual([]);
});
