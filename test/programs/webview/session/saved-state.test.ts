// A panel's saved state may come from another version of the page, or be invalid.
import { describe, expect, it } from "vitest";
import { releasedPanelDrafts } from "#programs/migrations/page-drafts";
import { parseSavedState } from "#programs/webview/pages/session/saved-state";
import { readerStateSchema } from "#programs/wire/reader";

const kept = {
  version: 1,
  session: "file:///2.md",
  place: { block: 12, offset: -3.5 },
  drafts: [
    { key: "n-1", id: "n-1", kind: "todo", target: { session: "s2", point: "s2.metaphor.1" }, text: "half a thou" },
  ],
};

describe("saved reader state", () => {
  it("restores the scroll position and the drafts", () => {
    expect(parseSavedState(JSON.parse(JSON.stringify(kept)))).toEqual(kept);
    expect(parseSavedState({ version: 1, session: "file:///2.md" })).toEqual({ version: 1, session: "file:///2.md" });
  });

  it("defaults the kind of a draft from an earlier version to note", () => {
    const [{ kind: _, ...draft }] = kept.drafts as [(typeof kept.drafts)[number]];
    const drafts = parseSavedState({ ...kept, drafts: [{ text: "no key" }, draft] })?.drafts;
    expect(releasedPanelDrafts(drafts, false, [])).toMatchObject([{ draft: { ...draft, kind: "note" } }]);
  });

  it("satisfies the schema that the host uses to restore the panel", () => {
    expect(readerStateSchema.safeParse(kept).success).toBe(true);
  });

  it.each([undefined, null, "state", {}, { ...kept, version: 2 }])("rejects an invalid state: %j", (state) =>
    expect(parseSavedState(state)).toBeUndefined(),
  );
});
