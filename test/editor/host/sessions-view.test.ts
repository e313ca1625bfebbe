// The Sessions view's tree data provider.
import { nodeId, type SidebarNode } from "#programs/host/trees/session-nodes";
import { assert, assertEqual } from "./assert";
import { theReader } from "./the-reader";

async function everything(): Promise<readonly SidebarNode[]> {
  const { sessionsTree, library } = await theReader();
  const below = async (node: SidebarNode): Promise<readonly SidebarNode[]> => {
    const children = await sessionsTree.getChildren(node);
    return [...children, ...(await Promise.all(children.map(below))).flat()];
  };
  const shipped = (await library.catalogue()).find(({ origin }) => origin === "built-in");
  const roots = (await sessionsTree.getChildren()).filter(
    (node) => node.kind === "season" && node.season.folder === shipped?.folder,
  );
  return (await Promise.all(roots.map(below))).flat();
}

describe("the Sessions view", () => {
  it("lists the built-in sessions, and gives every item an id, an icon, a tooltip and an accessible label", async () => {
    const { sessionsTree } = await theReader();
    const nodes = await everything();
    assertEqual(nodes.filter(({ kind }) => kind === "session").length, 7, "six sessions and the closing article");
    for (const node of nodes) {
      const item = sessionsTree.getTreeItem(node);
      assertEqual(item.id, nodeId(node), "its id");
      assert(item.iconPath !== undefined && item.tooltip !== undefined, `${nodeId(node)} lacks an icon or a tooltip`);
      assert((item.accessibilityInformation?.label ?? "") !== "", `${nodeId(node)} says nothing to a screen reader`);
    }
  });
});
