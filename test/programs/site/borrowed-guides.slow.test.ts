// A group's session on each recognised paper, in the editor and on the group's website.
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DomUtils, parseDocument } from "htmlparser2";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { knownPapers } from "#reading/papers/identity/known-papers";
import { composePage } from "#reading/path/compose-page";
import { outlineSteps } from "#reading/path/outline";
import type { FullPath } from "#reading/path/path";
import { prepareSite } from "#programs/site/publishing";
import { type SessionData, siteDataId } from "#programs/wire/site";
import { projectRoot } from "#test/editor/paths";
import { siteProject } from "#test/support/site-project";
import { groupFile, groupSeason, groupSessions, memberQuestion } from "../host/fixtures/group-sessions";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

const files = knownPapers.map(({ title }, at) => groupFile(at + 1, [title]));
const entries = groupSessions(files);
const shippedGuides = shippedSeasons.flatMap(({ season }) => season.sessions);
const { root, out, write } = siteProject();

beforeAll(async () => {
  // The guides link to the closing article, which has no paper and is published only if the group links to it too.
  write("club/season.md", `${groupSeason}\n\nSee [the closing article](session:summer-2021/closing).\n`);
  for (const { fileName, source } of files) write(`club/${fileName}`, source);
  await (await prepareSite({ folders: [join(root, "club")], out, installation: projectRoot })).write();
});
afterAll(() => rmSync(root, { recursive: true }));

const pathIn = (html: string): FullPath =>
  JSON.parse(
    DomUtils.findOne(({ attribs }) => "data-path" in attribs, parseDocument(html).children)!.attribs["data-path"]!,
  );

describe.each(knownPapers.map((paper, at) => ({ ...paper, entry: entries[at]! })))(
  "a session on $id",
  ({ id, title, labs, guide, entry }) => {
    const { plan, link, pdf } =
      shippedGuides.find((each) => each.id === guide.session)?.readings.find((reading) => reading.id === id) ?? {};
    function readPages() {
      const editor = entry.page();
      const site = readFileSync(join(out, `sessions/club/${entry.session.id}.html`), "utf8");
      const page = composePage(pathIn(editor), {});
      const data: SessionData = JSON.parse(
        DomUtils.textContent(DomUtils.getElementById(siteDataId, parseDocument(site))!),
      );
      return { editor, site, page, data };
    }
    let pages: ReturnType<typeof readPages>;
    beforeAll(() => void (pages = readPages()));

    it("has the same path in the editor, its sidebar and the website", () => {
      const { site, page } = pages;
      expect(composePage(pathIn(site), {})).toEqual(page);
      expect(outlineSteps(entry.session, {})).toMatchObject(
        page.steps.map((step) => ({ id: step.id, minutes: step.minutes })),
      );
      expect(site).toMatch(/href="#\/path">.{0,250}Start the session/);
    });

    it("keeps the group's date and questions", () => {
      const { page } = pages;
      expect(page.meeting).toContain("2099");
      expect(page.topics[0]).toMatchObject({ source: "members", questions: [{ text: memberQuestion }] });
    });

    it("leads to that paper alone, with its guide's plan", () => {
      const { page, data } = pages;
      expect(page.readings.map((reading) => [reading.title, reading.link])).toEqual([[title, link]]);
      expect(data.paperUrls[`${entry.session.id}/r1`]).toBe(pdf ?? link);
      expect(page.readings[0]!.steps.map((step) => step.title)).toEqual(plan?.map((step) => step.title) ?? [undefined]);
      // A citation that names no session opens this session's paper.
      expect(JSON.stringify(page)).not.toMatch(/data-paper=\\"(?!r1)[\w-]+\\"(?! data-session)/);
    });

    it("shows no other paper's simulation", () => {
      const { page } = pages;
      const ofOthers = knownPapers
        .filter((other) => other.hasGuide)
        .flatMap((other) => other.labs)
        .filter((lab) => !labs.includes(lab));
      expect(page.picture === undefined).toBe(labs.length === 0);
      for (const lab of page.picture ? [page.picture.lab] : []) {
        expect(ofOthers).not.toContain(lab);
        expect(readFileSync(join(out, `simulations/${lab}.html`), "utf8")).toContain(lab);
      }
    });

    it("says so if its guide is a related paper's, and then borrows no lesson", () => {
      const { editor, site, page } = pages;
      const isRelated = plan === undefined;
      for (const html of [editor, site])
        expect(html.includes("comes from the guide to a related paper")).toBe(isRelated);
      expect(page.steps.some((step) => step.part === "check" && step.standard)).toBe(isRelated);
      if (isRelated) expect([...page.suggestions, ...page.recapHtml, ...page.words]).toEqual([]);
    });
  },
);

it("has the picture of every guide's card, which for the library's guides is their own", () => {
  const pages = readdirSync(out, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".html"));
  const posters = new Set(
    pages.flatMap((name) => readFileSync(join(out, name), "utf8").match(/assets\/\w+\/posters\/[\w-]+\.svg/g) ?? []),
  );
  expect([...posters].filter((path) => !existsSync(join(out, path)))).toEqual([]);
  expect([...posters].join()).toContain("guide-bayou.svg");
});
