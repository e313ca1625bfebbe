// Installing the extension changes nobody's PDF viewer.
import { readFileSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { clickFile } from "#test/support/stand-in/window";
import { offer, openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const setting = "workbench.editorAssociations";

it("the manifest claims no PDF", () => {
  const { customEditors, configurationDefaults } = JSON.parse(readFileSync("package.json", "utf8")).contributes;
  expect(customEditors).toContainEqual(expect.objectContaining({ viewType: "idsrg.paper", priority: "option" }));
  expect(configurationDefaults?.[setting]).toBeUndefined();
});

it.each([
  ["accepts", { "*.svg": "default" }, true, 1, { "*.svg": "default", "*.pdf": "idsrg.paper" }],
  ["declines", undefined, false, 1, undefined],
  ["has chosen a viewer", { "*.pdf": "latex" }, true, 0, { "*.pdf": "latex" }],
])("the offer to a user who %s", async (_, before, accepts, count, after) => {
  let offers = 0;
  const { machine, services, settle } = await openClub({
    settings: { [setting]: before },
    user: ({ choices }) => (choices.includes("Make Default") && ++offers && accepts ? "Make Default" : undefined),
  });
  await machine.globalState.update("idsrg.hasOfferedPdfViewer", undefined);
  for (const path of [offer, "/club/boats.pdf", offer]) {
    (await clickFile(services, path)).panel.dispose();
    await settle();
  }
  expect([offers, machine.settings[setting]]).toEqual([count, after]);
});
