// The cache that lets a save compute its change once for both files.
import { expect, it, vi } from "vitest";
import type { NoteFileContents } from "#reading/notes/notes";
import { reusingLast } from "#reading/notes/reuse-last";

const texts = { markdown: "a", anchors: "b" };
const append = ({ markdown, anchors }: NoteFileContents) => ({ markdown: `${markdown}!`, anchors: `${anchors}!` });

it("computes a change once for equal texts", () => {
  const change = vi.fn(append);
  const cached = reusingLast(change);
  cached(texts);
  expect(cached({ ...texts })).toEqual({ markdown: "a!", anchors: "b!" });
  expect(change).toHaveBeenCalledOnce();
});

it.each(["markdown", "anchors"] as const)("computes it again if another window has written the %s", (file) => {
  const cached = reusingLast(append);
  cached(texts);
  expect(cached({ ...texts, [file]: "theirs" })[file]).toBe("theirs!");
});

it("returns the caller's own object if nothing changes", () => {
  const cached = reusingLast((same) => same);
  cached({ ...texts });
  expect(cached(texts)).toBe(texts);
});
