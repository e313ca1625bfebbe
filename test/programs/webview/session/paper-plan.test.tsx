// "The paper" shades a private reading, even before its text has been fetched.
import type { ComponentProps } from "preact";
import { render } from "preact-render-to-string";
import { expect, it, vi } from "vitest";
import { renderPath } from "#reading/path/render-path";
import { noRemarks } from "#reading/remarks/remark";
import { readSeason } from "#reading/season/read-season";
import { PaperPlan } from "#programs/webview/session/paper/paper-plan.tsx";
import { Pane } from "#programs/webview/pane/pane";

vi.mock("#programs/webview/session/paper/get-paper.tsx", () => ({ GetPaper: () => null }));
vi.mock("#programs/webview/session/paper/section-notes.tsx", () => ({ SectionNotes: () => null }));

const registry = { lab: () => undefined, ids: [] };

function renderPlan(tags: string): string {
  const source = `---
id: s1
number: 1
title: Boats
when: soon
readings:
  - id: a
    role: primary
    kind: article
    title: Outage
    authors: [Writer]
    why: Because
    tags: [${tags}]
    plan:
      - { read: Timeline, minutes: 5, text: Slowly }
      - { read: Causes, minutes: 5, text: Twice }
---
`;
  const { season } = readSeason(undefined, "club", [{ fileName: "1.md", source }], registry);
  const path = renderPath(season, season.sessions[0]!, registry, "en");
  const pane = new Pane({ content: { kind: "picture" } }, { lastRunOf: () => undefined, casts: () => ({}) });
  const props = {
    path,
    host: { pane, planPositions: new Map() },
    progress: { done: [] },
    reading: path.readings[0],
    remarks: noRemarks,
  } as unknown as ComponentProps<typeof PaperPlan>;
  return render(<PaperPlan {...props} />);
}

const words = /Outage|Writer|Because|Timeline|Slowly|Causes|Twice/g;
const unshaded = (html: string) => new Set(html.replaceAll(/<(\w+)[^>]* data-private.*?<\/\1>/g, "").match(words));

it("shades all the words of a private reading, and none of a public one", () => {
  expect(unshaded(renderPlan("ops")).size).toBe(7);
  expect([...unshaded(renderPlan("private"))]).toEqual([]);
});
