// When a click that was held back on the static copy is repeated, and on which live control.
import { expect, test, vi } from "vitest";
import { takeOver } from "#programs/webview/platform/first-paint";
import { openPage } from "./page";

const pane = (html: string): string =>
  `<section class="simulation-beside"><div class="simulation-body">${html}</div></section>`;
const buttons = (...labels: string[]): string => labels.map((label) => `<button>${label}</button>`).join("");

/** Takes over after a click on the copy's “Break it”. Returns the labels of the controls that get clicks. */
async function takeOverWith(live: string): Promise<readonly string[]> {
  const { find } = openPage(`<div id="screen">${live}</div><div id="first-paint">${pane(buttons("Break it"))}</div>`);
  vi.stubGlobal("MouseEvent", document.defaultView!.MouseEvent);
  Object.assign(find("#first-paint"), { clicks: [{ target: find("#first-paint button"), detail: 1 }] });
  const clicked: string[] = [];
  find("#screen").addEventListener("click", ({ target }) => clicked.push((target as Element).textContent));
  void takeOver();
  await vi.advanceTimersByTimeAsync(100);
  return clicked;
}

test.each([
  ["the button with its text", ["An answer", "Break it"], ["Break it"]],
  ["that button once it has been ticked", ["An answer", "Break it (done)"], ["Break it (done)"]],
  ["the only button of its kind, whatever that says", ["Continue"], ["Continue"]],
  ["no unrelated button", ["An answer", "Another answer"], []],
])("a held click reaches %s", async (_, labels, expected) => {
  expect(await takeOverWith(buttons(...labels))).toEqual(expected);
});

test.each([
  ["its player", pane(buttons("Break it")), ["Break it"]],
  ["an error", '<section class="simulation-beside"><p role="alert"></p></section>', []],
  ["no run", "", []],
])("the copy stays until the pane shows %s", async (_, html, expected) => {
  const clicked = await takeOverWith(pane(""));
  expect(document.getElementById("first-paint")).not.toBeNull();
  document.getElementById("screen")!.innerHTML = html;
  await vi.advanceTimersByTimeAsync(100);
  expect([document.getElementById("first-paint"), clicked]).toEqual([null, expected]);
});
