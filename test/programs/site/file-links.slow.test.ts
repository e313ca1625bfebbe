// The files that a website links to are found, and checked, before any page is rendered.
import { existsSync } from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import * as rendering from "#programs/site/pages/render-site.tsx";
import { season, session } from "./club-folder";
import { website } from "./website";

const call = "Join at https://uni.zoom.us/j/123456789";

const withFields = (fields: string) => ({ "1-a.md": session(1).replace("readings:", `${fields}\nreadings:`) });

const places: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "a link": { "1-a.md": session(1, "[Notes](a.txt)") },
  "a reference": { "1-a.md": session(1, "[Notes][n]\n\n[n]:\n  a.txt") },
  "a wiki link": { "1-a.md": session(1, "[[a.txt]]") },
  "a field": withFields('recap: ["[Notes](a.txt)"]'),
  "the slides": withFields("slides: a.txt"),
  "a cancelled meeting's slides": withFields("cancelled: true\nslides: a.txt"),
  "a closing article's slides": withFields("closing: true\nslides: a.txt"),
  "the season's text": { "season.md": `${season()}\n[Notes](a.txt)\n` },
  "a page's page": { "about.md": "[One](one.md)", "one.md": "[Two](two.md)", "two.md": "[Notes](a.txt)" },
};

it.each(Object.entries(places))("stops at a doubt in a file named by %s, and renders nothing", async (_, files) => {
  const renderSite = vi.spyOn(rendering, "renderSite");
  onTestFinished(() => renderSite.mockRestore());
  const doubts = await website("Words.", { ...files, "a.txt": call }).doubts();
  expect(doubts.map(({ path }) => path)).toEqual([expect.stringMatching(/a\.txt$/)]);
  expect(renderSite).not.toHaveBeenCalled();
});

it("neither checks nor shows a file whose link is not rendered", async () => {
  const site = website("`[Notes](a.txt)`\n\n[unused]: a.txt", { "a.txt": `SECRET ${call}` });
  expect(JSON.stringify((await site.prepare()).unseen)).not.toContain("SECRET");
});

it("writes nothing if it is cancelled while it renders", async () => {
  const site = website("Words.");
  await expect((await site.prepare()).write({ isCancelled: () => true })).rejects.toThrow("cancelled");
  expect(existsSync(site.out)).toBe(false);
});
