// Articles that belong to no session, and a copy of Session 6's that the reader has printed.
import { expect, test } from "vitest";
import { makePdf } from "../../papers/make-pdf";
import { type Block, preprint, setPaper } from "../../papers/set-paper";
import { blogPage, paragraphsOf, proseOf } from "../../papers/web-pages";
import { uriOf } from "../../stand-in/window";
import { currentPart } from "../../e2e/path-bar";
import { line, textIsRead } from "../paper-parts";
import { folder, openWorkspace } from "./workspace";

test("a saved page opens as an article of its own, with its original a click away", async () => {
  const head = `<link rel="canonical" href="https://blog.example/ferries">`;
  const { window } = await openWorkspace(
    { "ferries.html": blogPage("Counting ferries", paragraphsOf(6), head) },
    { guides: "none" },
  );
  await window.run("idsrg.readPdf", uriOf(`${folder}/ferries.html`));
  await textIsRead(window.page);
  await line(window.page, "blog.example/ferries").waitFor();
  await window.page.getByRole("button", { name: "Open the original" }).waitFor();
  expect(window.tabs.map(({ panel }) => panel.title)).toEqual(["Counting ferries"]);
  expect(await currentPart(window.page).innerText()).toContain("Article");
});

test("one printed page of Session 6's reading is not taken for another paper", async () => {
  const text = proseOf(8).map((each): Block => ({ kind: "text", text: each }));
  const pdf = makePdf(setPaper([{ kind: "title", text: "Introduction to gRPC" }, ...text], preprint), preprint);
  const { window } = await openWorkspace({ "printed.pdf": pdf });
  await window.act(async ({ library, paperFiles }) =>
    paperFiles.attach((await library.session("s6"))!, "grpc-what-is", uriOf(`${folder}/printed.pdf`)),
  );
  await window.run("idsrg.openPaper", { session: "s6", reading: "grpc-what-is" });
  await textIsRead(window.page);
  expect(await window.page.locator(".read-other-paper").count()).toBe(0);
});
