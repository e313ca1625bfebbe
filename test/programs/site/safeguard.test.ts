// A published season holds nothing private. `npm test` relies on this test, so keep it quick.
import { join } from "node:path";
import { expect, it } from "vitest";
import { folderWith, publishable, publishableAfterMove } from "./publishable";

it("publishes every public word of a season, and no planted secret", async () => {
  const session = (id: string, fields: string, body: string): string =>
    `---\nid: ${id}\nnumber: 1\ntitle: T\nwhen: soon\nreadings: []\n${fields}---\n${body}\n`;
  const blocks = [
    "## Plan",
    "PUBLIC1 %%SECRET1%% <!-- SECRET2 -->",
    "#private/start\n\nSECRET3\n\n#private/end",
    "PUBLIC2",
    "## SECRET4 #private",
    "SECRET5",
    "## Later",
    "PUBLIC3",
  ];
  const root = folderWith({
    "sessions/club/season.md": "---\nid: club\ntitle: Club\npublish: [notes]\n---\n",
    "sessions/club/1-a.md": session("a", 'recap:\n  - PUBLIC4\n  - "SECRET6 #private"\n', blocks.join("\n\n")),
    "sessions/club/2-b.md": session("b", "tags: [private]\n", "SECRET7"),
    "notes/club/1-a.ada.md": "# Notes\n\n## Note ^n-1\n\nPUBLIC5\n\n## Note ^n-2\n\nSECRET8 #private\n",
  });
  await expect(publishable(join(root, "sessions/club"))).rejects.toThrow("whole or not at all");
  const { text } = await publishableAfterMove(join(root, "sessions/club"));
  const words = new Set(text.match(/(?:public|secret)\d/gi));
  expect([...words].toSorted()).toEqual(["PUBLIC1", "PUBLIC2", "PUBLIC3", "PUBLIC4", "PUBLIC5"]);
});
