// An update installs the extension into a new folder, so stored URIs of built-in sessions must be migrated.
import { expect, it } from "vitest";
import { releasedHostDrafts } from "#programs/migrations/host-drafts";
import { migrateUri, withMigratedUris } from "#programs/migrations/session-uris";
import { ReadingProgress } from "#programs/host/library/progress";

const extensions = "file:///home/ada/.vscode/extensions";
const now = `${extensions}/idsrg.reading-group-0.2.0`;
const file = "sessions/summer-2021/2-part-time-parliament.md";

it.each([
  [`${extensions}/idsrg.reading-group-0.1.0/${file}`, `${now}/${file}`],
  [`file:///c%3A/Users/ada/.vscode/extensions/idsrg.reading-group-0.1.0/${file}`, `${now}/${file}`],
  [`https://idsrg.vscode-unpkg.net/idsrg/reading-group/0.1.0/extension/${file}`, `${now}/${file}`],
  [`session:${extensions}/idsrg.reading-group-0.1.0/${file}`, `session:${now}/${file}`],
  [`${now}/${file}`, `${now}/${file}`],
  [`file:///home/ada/reading/${file}`, `file:///home/ada/reading/${file}`],
  [`${extensions}/idsrg.reading-group-0.1.0/README.md`, `${extensions}/idsrg.reading-group-0.1.0/README.md`],
  ["s2", "s2"],
])("migrateUri maps %s to %s", (before, after) => expect(migrateUri(before, now)).toBe(after));

it("keeps reading positions, read marks and drafts across an update", () => {
  const stored = new Map<string, unknown>();
  const memory = {
    keys: () => [...stored.keys()],
    get: (key: string) => stored.get(key),
    update: async (key: string, value: unknown) => void stored.set(key, JSON.parse(JSON.stringify(value))),
  };
  const old = `${extensions}/idsrg.reading-group-0.1.0/${file}`;
  const progress = new ReadingProgress(memory);
  progress.reached(old, { block: 7, offset: 3 });
  progress.unfolded(old, ["section-the-idea"]);
  progress.reachedInPaper(old, "lamport-parliament", { page: 3, left: 0, top: 100, scale: "page-width" });
  const draft = { key: "session", kind: "note" as const, target: { session: "s2" }, text: "Half a thou" };
  // Earlier releases stored drafts under this key.
  stored.set("idsrg.drafts", [[old, "", [draft]]]);

  const updated = withMigratedUris(memory, now);
  const after = new ReadingProgress(updated);
  expect(after.session).toBe(`${now}/${file}`);
  expect(after.placeIn(`${now}/${file}`)).toEqual({ block: 7, offset: 3 });
  expect(after.paperView(`${now}/${file}`, "lamport-parliament")?.page).toBe(3);
  expect(after.unfoldedIn(`${now}/${file}`)).toEqual(["section-the-idea"]);
  expect(releasedHostDrafts("", (key) => updated.get(key), undefined)).toMatchObject([
    { session: `${now}/${file}`, draft: draft },
  ]);
});
