// A website's search page, on a corpus that is served from memory.
import { expect, it, vi } from "vitest";
import type { SearchCorpus } from "#programs/wire/site";
import { openPage } from "./page";

const listing = (name: string, season: string): SearchCorpus["sessions"][number] => ({
  path: `${name}.html`,
  name,
  season,
  session: { id: name, title: "Heliographs", labs: [], readings: [], points: [], sections: [] },
  page: { text: "", blocks: [], sideNotes: [] },
  entries: {},
});

it("lists results that would look identical only once", async () => {
  const sessions = [listing("first", "Spring"), listing("second", "Spring"), listing("again", "Autumn")];
  const { page } = openPage('<input value="heliographs"><p id="result-count"></p><ol id="results"></ol>', {
    fetch: async () => Response.json({ labs: [], sessions }),
    location: new URL("https://club.example/search.html"),
    history: { replaceState() {} },
  });
  await import("#programs/webview/site/search");
  await vi.waitFor(() => expect(page.querySelector("#result-count")?.textContent).toBe("2 results"));
  const sources = [...page.querySelectorAll(".site-meta")].map(({ textContent }) => textContent.split(" ")[0]);
  expect(sources.toSorted()).toEqual(["Autumn", "Spring"]);
});
