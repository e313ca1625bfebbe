// The editor answers a page's request for remarks.
import { expect, it, vi } from "vitest";
import { remarkOn, remarksPath, sessionSource } from "#test/reading/remarks/annotated";
import { boats, openBoats, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const file = `/club/sessions/spring/${remarksPath}`;
const files = { [sessionFile]: sessionSource, [file]: `## Nowhere\n\n${remarkOn("A lease", "It expires.")}` };

it("serves a workspace's remarks, and reports their mistakes in their own file", async () => {
  const { services } = await openClub({ files });
  const { call, entry } = await openBoats(services);
  expect((await call("remarks", { reading: "tides" })).remarks).toMatchObject([{ text: "It expires." }]);
  expect(entry.remarksFiles).toMatchObject([{ uri: expect.stringContaining(file), problems: [{ line: 0 }] }]);
  expect(entry.season.sessions).toHaveLength(1);
});

it("serves a guide folder's remarks to a session that borrows it", async () => {
  const guide = sessionSource.replace("title: Tides", `title: ${boats}`);
  const folder = {
    "/club/sessions/tides/guide.md": guide,
    [`/club/sessions/tides/${remarksPath}`]: `## §2\n\n${remarkOn("A lease")}`,
  };
  const { services } = await openClub({ files: folder });
  const { call } = await openBoats(services);
  expect((await call("remarks", { reading: "boats" })).remarks).toMatchObject([{ step: "read:boats/2" }]);
});
