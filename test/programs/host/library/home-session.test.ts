// A simulation links back to its own session, even if the user's season has an unrelated session with the same id.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { homeSessionOf } from "#programs/host/library/simulations/lab-sentences";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const paxos = knownLabs.find("paxos")!;
const shipped = shippedCatalogue();
const home = "2-part-time-parliament.md";

it("homeSessionOf returns the built-in session rather than an unrelated one with the same id", () => {
  const own = shippedCatalogue("file:///own").map((season) => ({
    ...season,
    sessions: season.sessions.flatMap((entry) =>
      entry.session.id === "s4" ? [{ ...entry, session: { ...entry.session, id: "s2" } }] : [],
    ),
  }));
  const near = own[0]?.sessions[0];
  expect(near?.session.id).toBe("s2");
  expect(homeSessionOf(paxos, [...own, ...shipped], near)?.uri).toBe(`file:///sessions/summer-2021/${home}`);
});

it("homeSessionOf prefers the user's own copy of the session", () => {
  const copy = shippedCatalogue("file:///copy");
  expect(homeSessionOf(paxos, [...shipped, ...copy], copy[0]?.sessions[0])?.uri).toBe(
    `file:///copy/summer-2021/${home}`,
  );
});
