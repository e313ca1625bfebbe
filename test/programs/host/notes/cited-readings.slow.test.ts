// The reader's summary and open questions on a cited paper are shown beside the citing paper, and nowhere else.
import { expect, it, vi } from "vitest";
import { highlight, openPdf, sharingAs } from "#test/support/stand-in/window";
import { noteSaying, offer, offerDetails, openBoats, openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("keeps them out of the citing session's meeting, export and website, and of the texts for a model", async () => {
  const { services, screen, settle, filesWith } = await openClub({
    settings: sharingAs("ada"),
    user: ({ kind, choices }) => (kind === "save" ? "/reader/out/a.html" : choices[0]),
  });
  const cited = await openPdf(services, offer, offerDetails);
  const question = (id: string, body: string) => ({
    ...highlight(id, cited.reading, id, body),
    kind: "question" as const,
  });
  await cited.add({ ...noteSaying("SECRET: the keeper moors the boats."), answers: "summary" });
  await cited.add(question("n-2", "SECRET: who moors the boats?"));
  await settle();

  const { call, change, entry } = await openBoats(services);
  await change({ kind: "add", note: noteSaying("A note on the citing session.", "n-3") });
  const { found } = await call("citedReadings", { entries: [`[1] The Keeper. ${offerDetails.title}. 2020.`] });
  expect(found).toMatchObject([
    { summary: "SECRET: the keeper moors the boats.", questions: ["SECRET: who moors the boats?"] },
  ]);

  // A meeting is built from the session's page.
  const page = JSON.stringify([await call("ready", {}), await call("background", {})]);
  expect(page).toContain("A note on the citing session.");
  expect(page).not.toContain("SECRET");
  const request = { question: "Who moors the boats?", selection: offerDetails.title, reading: "boats" };
  expect(JSON.stringify(await call("related", request))).not.toContain("SECRET");

  await services.run("idsrg.exportSession", { session: entry.uri });
  await settle();
  expect(screen.errors).toEqual([]);
  expect(filesWith("A note on the citing session.", "/reader/out")).toContain("a.html");
  expect(filesWith("SECRET", "/reader/out")).toEqual([]);
  // A website is built from the group's folder.
  expect(filesWith("A note on the citing session.", "/club")).not.toEqual([]);
  expect(filesWith("SECRET", "/club")).toEqual([]);
});
