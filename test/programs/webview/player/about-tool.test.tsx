// What “About this simulation” says of a simulation's simplifications.
import { renderToString } from "preact-render-to-string";
import { expect, it, vi } from "vitest";
import { AboutTool } from "#programs/webview/player/tools/about-tool.tsx";
import type { ToolProps } from "#programs/webview/player/tools/tool-props";

vi.mock("#programs/webview/player/code/lab-code", () => ({ isDraftedLab: (id: string) => id === "drafted" }));
vi.mock("#programs/webview/player/linked-notes.tsx", () => ({ LinkedNotes: () => null }));

it.each([
  ["drafted", "<li>Left out: disks. The model thinks that safety depends on it.</li>"],
  ["handwritten", "<li>Left out: disks. Safety depends on it.</li>"],
])("attributes a claim about safety to the author of a %s simulation", (id, item) => {
  const lab = {
    id,
    guide: [{ title: "Guide", paragraphs: [] }],
    paper: "",
    simplifications: ["Left out: disks. Safety depends on it."],
  };
  const props = { state: { lab, scenario: { claim: "" } } } as unknown as ToolProps;
  expect(renderToString(<AboutTool {...props} />)).toContain(item);
});
