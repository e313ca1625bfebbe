// Shortcuts on other keyboard layouts.
import { expect, it } from "vitest";
import { shortcutKey } from "#programs/webview/platform/shortcuts";

it.each([
  ["Russian", "я", 90, "z"],
  ["Hebrew", "ז", 90, "z"],
  ["Dvorak", "Z", 191, "z"],
  ["French", "é", 50, "é"],
  ["any", "Enter", 13, "enter"],
])("on a %s layout, the key %s with code %d is %s", (_, key, keyCode, expected) =>
  expect(shortcutKey({ key, keyCode })).toBe(expected),
);
