import { expect, it } from "vitest";
import { sessionLabel } from "#programs/host/library/session-names";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const sessions = shippedCatalogue().flatMap((season) => season.sessions.map(({ session }) => session));

it("every built-in session's label fits a 300-pixel sidebar", () => {
  expect(sessions.map(sessionLabel)).toContain("2. Paxos");
  expect(sessions.map(sessionLabel).filter((label) => label.length > 28)).toEqual([]);
});

it("a label falls back to the full title, and omits a missing number", () => {
  const [session] = sessions;
  if (session === undefined) throw new Error("There are no built-in sessions.");
  const { short: _, ...long } = { ...session, number: 3, title: "Third Evening" };
  expect(sessionLabel(long)).toBe("3. Third Evening");
  expect(sessionLabel({ ...long, number: 0 })).toBe("Third Evening");
});
