// A guide without a simulation, which has been copied into a group's folder.
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { ferryPdf } from "#test/support/papers/ferry";
import { ferryDrawing, ferryFolderGuide, sessionOnFerry } from "#test/support/papers/ferry-folder";
import { movedFiles } from "#test/programs/site/moved-files";
import { openWorkspace } from "../journeys/workspace";
import { readAt, stageOf, untilStaged } from "./article-parts";

test("a copied guide attaches to the session, with its drawing, its prediction and the paper's figure", async () => {
  const { window, write } = await openWorkspace(
    { "sessions/club/7.md": sessionOnFerry(", file: ferry.pdf"), "sessions/ferry/log.svg": ferryDrawing },
    { guides: "none", viewport: { width: 900, height: 600 } },
  );
  const { page } = await window.openSession("night");
  const stage = stageOf(page);
  const readScene = async (id: string, headline: string): Promise<void> => {
    await readAt(page.locator(`[data-scene$="${id}"]`), 0.2);
    await untilStaged(page, headline);
  };
  await step("the guide appears once it has been copied, with no picture before its first cue", async () => {
    for (const { fileName, source } of movedFiles({ fileName: "guide.md", source: ferryFolderGuide }))
      write(`sessions/ferry/${fileName}`, source);
    await untilStaged(page, "Two harbours");
    await page.locator(".borrowed .draft-mark").waitFor();
  });
  await step("the drawing is at its scene's step", async () => {
    await readScene("log.svg#2", "A sealed segment");
    const url = await stage.getByRole("img", { name: "The segment is sealed." }).getAttribute("src");
    expect(atob(url!.split(",")[1]!)).toMatch(/"x-hidden"[^>]*>open.*data-step="2"[^>]*>sealed/);
  });
  await step("a prediction needs no run", async () => {
    await readScene("who-may-write", "Who may write?");
    await page.getByRole("button", { name: "Its owner." }).click();
    await page.getByText("Not even its owner.").waitFor();
    expect(await stage.innerText()).toBe("Who may write?");
  });
  await step("the figure is described until there is a PDF to crop it from", async () => {
    await readScene("Figure-1", "Latency falls");
    await stage.getByText("Latency falls during a crossing.").waitFor();
    await eventually(() => stage.innerText()).not.toContain("Loading");
    write("sessions/club/ferry.pdf", ferryPdf());
    await readScene("log.svg#2", "A sealed segment");
    await readScene("Figure-1", "Latency falls");
    await stage.getByRole("img", { name: "Latency falls during a crossing." }).waitFor();
  });
});
