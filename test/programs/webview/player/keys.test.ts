import { describe, expect, it } from "vitest";
import { commandForKey, type KeyPress } from "#programs/webview/player/state/keys";
import { itemAfterKey } from "#programs/webview/player/use-stage-keys";

const press = (key: string, over: Partial<KeyPress> = {}) =>
  commandForKey({ key, keyCode: 0, plain: true, tag: "DIV", role: "", type: "", ...over });

describe("player shortcuts", () => {
  it("reads a letter with Caps Lock on, and on a Russian layout", () => {
    expect([press("N", { keyCode: 78 }), press("т", { keyCode: 78 }), press("ч", { keyCode: 88 })]).toEqual([
      "next moment",
      "next moment",
      "swap",
    ]);
  });

  it("maps each key to its command", () => {
    expect(
      [" ", "ArrowRight", "ArrowLeft", "Home", "End", "n", "p", "e", "Escape", "c", "x"].map((key) => press(key)),
    ).toEqual([
      "toggle",
      "step",
      "back",
      "start",
      "end",
      "next moment",
      "previous moment",
      "select event",
      "dismiss",
      "compare",
      "swap",
    ]);
  });

  it("takes a checkbox's keys, and Space from a control that has the focus only because it was clicked", () =>
    expect([press("n", { tag: "INPUT", type: "checkbox" }), press(" ", { tag: "BUTTON", wasClicked: true })]).toEqual([
      "next moment",
      "toggle",
    ]));

  it("ignores keys pressed in a slider, text field, dropdown or menu", () => {
    expect(press("ArrowRight", { tag: "INPUT", type: "range" })).toBeUndefined();
    expect(press("n", { tag: "INPUT", type: "number" })).toBeUndefined();
    expect(press("ArrowRight", { tag: "SELECT" })).toBeUndefined();
    expect(press("Home", { role: "menuitem", tag: "BUTTON" })).toBeUndefined();
    expect(press("n", { tag: "TEXTAREA" })).toBeUndefined();
  });

  it("leaves Space to a focused button, and the arrow keys to a focused tab", () => {
    expect(press(" ", { tag: "BUTTON" })).toBeUndefined();
    expect(press("ArrowRight", { tag: "BUTTON" })).toBe("step");
  });

  it("ignores keys pressed with Ctrl, Alt or Cmd", () => {
    expect(press("n", { plain: false })).toBeUndefined();
    expect(press("ArrowRight", { plain: false })).toBeUndefined();
  });
});

describe("keyboard navigation on the stage", () => {
  const things = ["node A", "node B", "link A B", "packet 4", "packet 7"];
  const from = (key: string, at: number): string | undefined => things[itemAfterKey(key, things, at) ?? -1];

  it("cycles through items with Up and Down, and ignores the playback keys", () => {
    expect(things.map((_, at) => from("ArrowDown", at))).toEqual([
      "node B",
      "link A B",
      "packet 4",
      "packet 7",
      "node A",
    ]);
    expect(from("ArrowUp", 0)).toBe("packet 7");
    expect(["ArrowLeft", "ArrowRight", "Home", "End", " ", "Enter"].map((key) => from(key, 1))).toEqual(
      Array.from({ length: 6 }, () => undefined),
    );
  });

  it("jumps to the first item of the next or previous kind with Page Down and Page Up", () => {
    expect(["PageDown", "PageUp"].map((key) => things.map((_, at) => from(key, at)))).toEqual([
      ["link A B", "link A B", "packet 4", "node A", "node A"],
      ["packet 4", "packet 4", "node A", "link A B", "link A B"],
    ]);
  });
});
