// Reading progress survives a reload, and invalid stored state is ignored.
import { describe, expect, it } from "vitest";
import { ReadingProgress } from "#programs/host/library/progress";
import { MemoryStore } from "../fixtures/memory-store";

const memory = (stored?: unknown): MemoryStore => new MemoryStore({ "idsrg.progress": stored });

const lab = {
  version: 1 as const,
  scenario: "one-president",
  cursor: 3,
  tab: "events",
  setup: { lab: "paxos", parameters: {}, off: [], seed: 1 },
  title: "The run",
  steps: [],
};

describe("ReadingProgress", () => {
  it("keeps the view of each paper, and forgets only how far a guide was read", () => {
    const progress = new ReadingProgress(memory());
    const views = [2, 5].map((page) => ({ page, left: 0, top: 0, scale: 1 }));
    for (const [at, view] of views.entries()) progress.reachedInPaper("file:///1.md", `r${at}`, view);
    progress.reached("file:///1.md", { block: 7, offset: 3, scene: "a", furthest: "b" });
    for (const session of ["file:///1.md", "file:///2.md"]) progress.forgetFurthest(session);
    expect(["r0", "r1"].map((reading) => progress.paperView("file:///1.md", reading))).toEqual(views);
    expect(["file:///1.md", "file:///2.md"].map((session) => progress.placeIn(session))).toEqual([
      { block: 7, offset: 3, scene: "a", furthest: "" },
      undefined,
    ]);
  });

  it("persists the last session, the position in each session and the open simulation", () => {
    const box = memory();
    const before = new ReadingProgress(box);
    before.opened("file:///1.md");
    before.reached("file:///1.md", { block: 7, offset: 3 });
    before.reached("file:///2.md", { block: 1, offset: 0 });
    before.ran(lab);
    const after = new ReadingProgress(box);
    expect(after.session).toBe("file:///2.md");
    expect(after.placeIn("file:///1.md")).toEqual({ block: 7, offset: 3 });
    expect(after.lab).toEqual(lab);
  });

  it("returns a simulation's stored state only if it is newer than the page's own", () => {
    const progress = new ReadingProgress(memory());
    expect(progress.laterLab("paxos", null)).toBeUndefined();
    progress.ran({ ...lab, keptAt: 2000 });
    expect([1000, 2000, 3000].map((kept) => progress.laterLab("paxos", kept)?.keptAt)).toEqual([
      2000,
      undefined,
      undefined,
    ]);
    expect(progress.laterLab("paxos", null)?.keptAt).toBe(2000);
    expect(progress.laterLab("clocks", null)).toBeUndefined();
    progress.ran(lab);
    expect([0, null].map((kept) => progress.laterLab("paxos", kept))).toEqual([undefined, lab]);
  });

  it.each([
    [undefined],
    ["text"],
    [{ version: 2 }],
    [{ version: 1, places: "many" }],
    [{ version: 1, places: [["x"]] }],
  ])("starts afresh when the stored state is %s", (kept) => {
    const progress = new ReadingProgress(memory(kept));
    expect(progress.session).toBeUndefined();
    progress.reached("file:///1.md", { block: 1, offset: 0 });
    expect(progress.placeIn("file:///1.md")).toEqual({ block: 1, offset: 0 });
  });

  it("forgets a simulation only when that simulation is closed", () => {
    const progress = new ReadingProgress(memory());
    progress.closedLab("paxos");
    progress.ran(lab);
    progress.closedLab("clocks");
    expect(progress.lab?.setup.lab).toBe("paxos");
    progress.closedLab("paxos");
    expect(progress.lab).toBeUndefined();
  });

  it("keeps what another window has stored, and the entries that it cannot read", () => {
    const unreadable = { lab: { version: 99 }, paths: [["file:///1.md", { drafts: { a: "Half" } }], 7] };
    const box = memory({ ...unreadable, unfolded: [null, ["file:///1.md", ["section-a"]]] });
    const one = new ReadingProgress(box);
    const other = new ReadingProgress(box);
    one.unfolded("file:///2.md", ["section-b"]);
    other.opened("file:///2.md");
    expect([1, 2].map((each) => other.unfoldedIn(`file:///${each}.md`))).toEqual([["section-a"], ["section-b"]]);
    expect(other.lab).toBeUndefined();
    expect(box.get("idsrg.progress")).toMatchObject(unreadable);
  });

  it("stores a row only for a session in which the reader has been", () => {
    const box = memory();
    const progress = new ReadingProgress(box);
    progress.unfolded("file:///1.md", ["section-a"]);
    progress.forgetFurthest("file:///2.md");
    expect(box.get("idsrg.progress")).toEqual({ unfolded: [["file:///1.md", ["section-a"]]] });
    expect(progress.unfoldedIn("file:///2.md")).toEqual([]);
  });

  it("announces a move only if it leads to another scene", () => {
    const progress = new ReadingProgress(memory());
    const announced: unknown[] = [];
    const listener = progress.onDidReachScene(() => announced.push(progress.placeIn("file:///1.md")?.scene));
    for (const [block, scene] of ["a", "a", "b"].entries())
      progress.reached("file:///1.md", { block, offset: 0, scene });
    listener.dispose();
    progress.reached("file:///1.md", { block: 3, offset: 0, scene: "c" });
    expect(announced).toEqual(["a", "b"]);
  });

  it("reports a failed write", async () => {
    const box = Object.assign(memory(), { isFull: true });
    const failure = await new Promise((report) => new ReadingProgress(box, report).opened("file:///1.md"));
    expect(failure).toEqual(new Error("The disk is full."));
  });

  it("keeps the 100 most recent positions", () => {
    const progress = new ReadingProgress(memory());
    for (let at = 0; at < 150; at++) progress.reached(`file:///${at}.md`, { block: at, offset: 0 });
    expect(progress.placeIn("file:///49.md")).toBeUndefined();
    expect(progress.placeIn("file:///50.md")).toEqual({ block: 50, offset: 0 });
  });
});
