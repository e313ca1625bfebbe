// A session has one tab and one name, even if its PDF is clicked in the Explorer or chosen in Quick Open.
import { expect, it, vi } from "vitest";
import { clickFile, openPdf, openSession, type Page, pdfSaying, uriOf } from "#test/support/stand-in/window";
import { boats, openBoats, openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const download = "/reader/Downloads/paper.pdf";
const files = { [download]: pdfSaying("a download") };
const raft = { title: "In Search of an Understandable Consensus Algorithm", authors: ["Diego Ongaro"] };

const papersShownIn = ({ shown }: Page) => shown.map(({ reading }) => reading);

it("shows a clicked PDF in its open guide, when it is first recognised and afterwards", async () => {
  const { services, settle } = await openClub({ files });
  const guide = await openSession(services, (await services.library.session("raft"))!);
  const first = await clickFile(services, download);
  const { reading = "" } = await first.call("ready", {});
  // The tab closes before it gets an answer.
  void first.call("identified", { reading, details: raft });
  await settle();
  const second = await clickFile(services, download);
  await settle();
  expect([guide, first, second].map((page) => page.isOpen())).toEqual([true, false, false]);
  expect(papersShownIn(guide)).toEqual(["ongaro-raft", "ongaro-raft"]);
});

it("shows a copy of an attached PDF in its open guide", async () => {
  const { services, settle } = await openClub({ files: { ...files, "/club/copy.pdf": files[download] } });
  const entry = (await services.library.session("raft"))!;
  await services.paperFiles.attach(entry, "ongaro-raft", uriOf(download));
  const guide = await openSession(services, entry);
  const clicked = await clickFile(services, "/club/copy.pdf");
  await settle();
  expect([clicked.isOpen(), papersShownIn(guide)]).toEqual([false, ["ongaro-raft"]]);
});

it("shows a group's own PDF in its open session", async () => {
  const { services, settle } = await openClub();
  const session = await openBoats(services);
  const clicked = await clickFile(services, "/club/boats.pdf");
  await settle();
  expect([clicked.isOpen(), papersShownIn(session)]).toEqual([false, ["boats"]]);
});

it("keeps a PDF that was opened beside its session", async () => {
  const { services, settle } = await openClub();
  const session = await openBoats(services);
  Object.assign(session.panel, { viewColumn: 2 });
  const clicked = await clickFile(services, "/club/boats.pdf");
  await settle();
  expect([clicked.isOpen(), papersShownIn(session)]).toEqual([true, []]);
});

it("keeps another edition, which the session would not show", async () => {
  const { services, settle } = await openClub({ files });
  const session = await openBoats(services);
  const clicked = await openPdf(services, download, { title: boats, authors: [] });
  await settle();
  expect([clicked.isOpen(), papersShownIn(session)]).toEqual([true, []]);
});

it.each(["pages", "guide"])("keeps a PDF that has a draft on its %s", async (place) => {
  const { services, settle } = await openClub({ files });
  const earlier = await openPdf(services, download, raft);
  const draft = { type: "question", key: "asking", text: "Why terms?" } as const;
  const scope = place === "pages" ? earlier.reading : "";
  await services.drafts.keep(services.sessions.current!.uri, scope, { id: "d", at: 1, replaces: [], draft });
  earlier.panel.dispose();
  await openSession(services, (await services.library.session("raft"))!);
  const clicked = await clickFile(services, download);
  await settle();
  expect(clicked.isOpen()).toBe(true);
});

it.each([false, true])(
  "moves a PDF that is opened again to its guide, unless it has a draft (%s)",
  async (hasDraft) => {
    const { services, settle } = await openClub({ files });
    const page = await openPdf(services, download, raft);
    const draft = { type: "question", key: "asking", text: "Why terms?" } as const;
    const record = { id: "d", at: 1, replaces: [], draft };
    if (hasDraft) await services.drafts.keep(services.sessions.current!.uri, page.reading, record);
    await services.run("idsrg.readPdf", uriOf(download));
    await settle();
    expect(page.isOpen()).toBe(hasDraft);
  },
);

it("does not take the focus from another tab when a PDF is recognised", async () => {
  const { services, settle } = await openClub({ files });
  await openSession(services, (await services.library.session("raft"))!);
  const clicked = await clickFile(services, download);
  const { reading = "" } = await clicked.call("ready", {});
  Object.assign(clicked.panel, { active: false });
  void clicked.call("identified", { reading, details: raft });
  await settle();
  expect(clicked.isOpen()).toBe(true);
});

it("names a clicked PDF after its guide", async () => {
  const { services } = await openClub({ files });
  expect((await openPdf(services, download, raft)).panel.title).toBe("Raft");
});
