// Links in notes, whether typed or made by Copy Link, and their backlinks.
import { describe, expect, it } from "vitest";
import { readLink, writePlaceLink, writeRunLink } from "#programs/wire/link-text";
import { passageAnchor, parseAnchor } from "#reading/model/anchor";
import { parseDestination } from "#reading/model/destination";
import { linkedLabIds, sessionLinksIn } from "#reading/notes/note-links";

const base = "vscode-insiders://idsrg.reading-group";
const passage = passageAnchor("“Any two majorities” share a priest; 算法 & more, = 100 %");

describe("links made by Copy Link", () => {
  it("round-trips a section or passage anchor through an external URL", async () => {
    for (const at of ["section-the-idea", passage]) {
      const link = { kind: "session", id: "s2", season: "summer-2021", at } as const;
      const url = new URL(writePlaceLink(base, link));
      const arrived = await readLink(url.pathname, decodeURIComponent(url.search.slice(1)));
      expect(arrived).toMatchObject({ kind: "session", id: "s2" });
      expect(arrived.kind === "session" && parseAnchor(arrived.at ?? "")).toEqual(parseAnchor(at));
    }
    expect(parseAnchor(passage)).toEqual({ kind: "passage", words: "Any two majorities share a priest 算法 more 100" });
  });

  it("resolves the extension's own links in a note, and rejects foreign or malformed ones", async () => {
    expect(parseDestination(writePlaceLink(base, { kind: "session", id: "s2", at: passage }))).toEqual({
      kind: "session",
      id: "s2",
      at: passage,
    });
    expect(parseDestination(writePlaceLink(base, { kind: "point", id: "s2.log.1", season: "x" }))).toEqual({
      kind: "point",
      id: "s2.log.1",
    });
    expect(parseDestination(await writeRunLink(base, { lab: "paxos", scenario: "b3-bites", step: 4 }))).toEqual({
      kind: "lab",
      reference: { lab: "paxos", scenario: "b3-bites", step: 4 },
    });
    for (const href of ["vscode://other.extension/session?id=s2", `${base}/quit?id=1`, `${base}/session?id=`])
      expect(parseDestination(href).kind).toBe("nowhere");
  });
});

it("sessionLinksIn lists the points, sections and readings that a note links to", () => {
  const body =
    `[a](point:s2.log.1) [b](#the-idea) [c](session:s4#clocks) [d](session:s4) [e](https://a.example)\n` +
    `[f](reading:synod) ${base}/point?id=s1.data.2`;
  expect(sessionLinksIn(body, "s2")).toEqual([
    { session: undefined, anchor: "s2.log.1" },
    { session: "s2", anchor: "section-the-idea" },
    { session: "s4", anchor: "section-clocks" },
    { session: undefined, anchor: "reading-synod" },
    { session: undefined, anchor: "s1.data.2" },
  ]);
});

it("linkedLabIds lists the simulations that a note links to, including shared runs", async () => {
  const run = await writeRunLink(base, { lab: "f4", steps: [3] });
  expect(linkedLabIds(`[a](lab:paxos/b3-bites) [b](${run}) [c](point:s2.log.1) ${base}/run?lab=clocks&seed=2`)).toEqual(
    ["paxos", "f4", "clocks"],
  );
});
