// References such as §5.2 link into the paper, and the paper links back to the sentences that mention them.
import { describe, expect, it } from "vitest";
import { sourceReadingOf } from "#programs/site/paper-mentions";
import { describePaper } from "#programs/host/library/papers/mentions";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";
import { allSessions } from "#programs/host/library/catalogue";
import { renderMarkdown } from "#reading/render/markdown";
import { parsePaperLocation } from "#reading/papers/references/location";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";
import { known } from "../session/known-labs";

const linked = (text: string, defaultPaper: string | undefined = "raft"): readonly string[] => {
  const html = renderMarkdown(text, { groups: [], registry: known, defaultPaper, home: () => "s1" });
  return [...html.matchAll(/data-paper="([^"]*)"[^>]*data-place="([^"]*)"/g)].map((match) => `${match[1]} ${match[2]}`);
};

describe("paper references in a sentence", () => {
  it("links section, figure and page references to the paper", () => {
    expect(linked("It votes once (§5.2, Figure 2), as *p. 7* says.[^a]\n\n[^a]: See §5.4.")).toEqual([
      "raft §5.2",
      "raft Figure 2",
      "raft p. 7",
      "raft §5.4",
    ]);
  });

  it("does not link references to another paper, or those inside code or a link", () => {
    expect(
      linked("Dear link (Demers and others, Table 4), (TAO paper, §8), (there, §3), `§4`, [§5](https://example.org)."),
    ).toEqual([]);
    expect(linked("Nothing is read (§2).", "")).toEqual([" §2"]);
  });

  it("accepts an explicit reading: link with a location", () =>
    expect(linked("[p. 558](reading:clocks#p.558)")).toEqual(["clocks p.558"]));
});

describe("paper references in the shipped sessions", () => {
  const sessions = allSessions(shippedCatalogue());
  const mentionsOf = (id: string) =>
    sessions.flatMap((entry) =>
      entry.session.readings
        .filter((reading) => reading.id === id)
        .flatMap((reading) => describePaper(entry, reading, shippedCatalogue(), builtInLabs).mentions),
    );

  it("records a parseable location, a sentence and an anchor for every reference", () => {
    const all = sessions.flatMap(({ session }) => session.paperMentions);
    expect(all.length).toBeGreaterThan(80);
    expect(
      all.filter(({ place, sentence, anchor }) => !parsePaperLocation(place) || sentence.length < 2 || !anchor),
    ).toEqual([]);
  });

  it("lists a paper's mentions from all sessions and from the rules of its simulations", () => {
    const parliament = mentionsOf("lamport-parliament");
    expect(parliament.some(({ leadsTo, place }) => leadsTo.kind === "session" && place === "Figure 1")).toBe(true);
    expect(parliament.filter(({ leadsTo }) => leadsTo.kind === "lab").map(({ place }) => place)).toContain("§2.1");
    expect(mentionsOf("lamport-clocks").map(({ place }) => place)).toContain("p.558");
  });

  it("finds the Parliament and Clocks papers among the readings that simulations cite", () => {
    const found = builtInLabs.map(
      (lab) =>
        sourceReadingOf(lab, sessions.find(({ session }) => session.id === lab.session)?.session.readings ?? [])?.id,
    );
    expect(found).toEqual(expect.arrayContaining(["lamport-parliament", "lamport-clocks"]));
  });

  it("finds no reading for a simulation whose paper is not in its session", () => {
    const lab = builtInLabs.find(({ id }) => id === "fast-paxos");
    const session = sessions.find(({ session: { id } }) => id === "s2")?.session;
    expect(lab && session && sourceReadingOf(lab, session.readings)).toBeUndefined();
    expect(session?.readings.length).toBeGreaterThan(0);
  });
});
