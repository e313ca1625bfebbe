// Which drafts a page finds in the browser's storage, and its warning while it cannot store one.
import { expect, it } from "vitest";
import { pageDrafts } from "#programs/webview/notes/page-drafts";
import { MemoryStorage, openTab, settled } from "./memory-storage";
import { openPage } from "../page";

it("asks before the page closes, until a retry has stored the draft", async () => {
  const localStorage = new MemoryStorage();
  const { find, fire } = openPage("", { localStorage });
  const { store, open } = pageDrafts({ send: undefined });
  open([]);
  const warnings = () => [fire("beforeunload"), find("[role=alert]") !== null];
  expect(warnings()).toEqual([false, false]);
  localStorage.setFull(true);
  await store.put({ type: "answer", key: "q1", text: "Half", base: "" });
  expect(warnings()).toEqual([true, true]);
  localStorage.setFull(false);
  fire("click", "[role=alert] button");
  await settled();
  expect([warnings(), localStorage.length]).toEqual([[false, false], 1]);
});

const host = async (): Promise<void> => {};

function openDrafts(localStorage: MemoryStorage, options: Parameters<typeof pageDrafts>[0]) {
  const page = openPage('<body data-text="/raft.html"></body>', { localStorage });
  const { store, open } = pageDrafts(options);
  open([]);
  return { ...page, store };
}

it.each([
  ["a guide on a website", { send: undefined }, ["/raft.html"]],
  ["a guide in the editor", { send: host }, ["/raft.html"]],
  ["a paper on a website", { send: undefined, paper: "tides" }, ["/raft.htmlpaper:tides"]],
  ["a paper in the editor", { send: host, paper: "tides" }, ["/raft.htmlpaper:tides", "/raft.htmltides"]],
])("%s finds its own drafts, under the names that have been released, and no others", async (_, options, own) => {
  const storage = new MemoryStorage();
  for (const page of ["/raft.html", "/raft.htmlpaper:tides", "/raft.htmltides", "/paxos.html", ""])
    await openTab(storage, { page }).put({ type: "answer", key: page, text: "Half", base: "" });
  const { drafts } = openDrafts(storage, options).store.state;
  expect(drafts.map(({ key }) => key).toSorted()).toEqual(own);
});

const citation = { reading: "tides", page: "3", quotation: "neap" };

it.each([
  ["keeps its citation in a guide", undefined, "/raft.html", citation],
  ["leaves its note's citation alone in a paper", "tides", "/raft.htmlpaper:tides", undefined],
])("an earlier release's draft %s", (_, paper, page, expected) => {
  const draft = { key: "n-1", id: "n-1", kind: "note", target: { session: "" }, text: "Half", citation };
  const storage = new MemoryStorage({ [`idsrg ${page} drafts`]: JSON.stringify([draft]) });
  const { store } = openDrafts(storage, { send: undefined, ...(paper && { paper }) });
  expect(store.all("note")).toEqual([{ ...draft, type: "note", citation: expected }]);
});

it("keeps the extension's drafts when another panel writes to the journal", () => {
  const localStorage = new MemoryStorage();
  const { fire } = openPage('<body data-text="/raft.html"></body>', { localStorage });
  const { store, open } = pageDrafts({ send: host });
  const draft = { type: "answer", key: "q1", text: "Half", base: "" } as const;
  open([{ id: "a", at: 1, replaces: [], draft }]);
  fire("storage", "body", { key: 'idsrg.draft "/raft.html" b' });
  expect(store.all("answer")).toEqual([draft]);
});
