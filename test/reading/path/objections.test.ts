// The objections that Discussion takes from a guide.
import { expect, it } from "vitest";
import { outlineOf } from "#reading/path/outline";
import { withPrivateFlags } from "#reading/path/private-flags";
import { publicSession } from "#reading/publishing/privacy";
import { movedSession } from "#test/programs/site/moved-files";
import { sessionText } from "../session/session-text";

it("shades a private objection for its author, and leaves it out of the public version", () => {
  const objections = "[{ section: Costs }, { section: Rumours }]";
  const body = "## Costs\n\nIt is slow.\n\n## Rumours #private\n\nIt was never run.\n";
  const session = movedSession(sessionText({ objections }, body));
  const own = withPrivateFlags(outlineOf(session), session).objections;
  expect(own.map(({ isPrivate = false }) => isPrivate)).toEqual([false, true]);
  expect(outlineOf(publicSession(session)).objections.map(({ title }) => title)).toEqual(["Costs"]);
});
