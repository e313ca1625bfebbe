import { expect, it } from "vitest";
import { withSection } from "#programs/webview/session/notes/with-section";

it("names a question's section once", () => {
  expect(withSection("Why is this safe?\n", "§5.3")).toBe("Why is this safe? (§5.3)");
  expect(withSection("Is §5.3 safe?", "§5.3")).toBe("Is §5.3 safe?");
});
