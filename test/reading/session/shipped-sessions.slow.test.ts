// The six sessions of summer 2021 are valid and match the group's original page.
import { describe, expect, it } from "vitest";
import { builtInLabs, knownLabs } from "#programs/host/library/simulations/known-labs";
import { findLab } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { resolveLabReference } from "#reading/model/destination";
import { formatLongDateTime, parseInstant } from "#reading/dates/instant";
import { renderPage } from "#reading/page/page";
import { referencedLabIds } from "#reading/model/referenced-labs";
import { openTarget } from "#programs/webview/player/state/opening";
import { firstRelease } from "./first-release";
import { shippedSeasons, summer } from "./shipped-sessions";
import { unsourcedFigures } from "../figures/sourced-figures";

const sessions = summer.season.sessions.filter(({ closing }) => !closing);

describe("summer 2021 sessions", () => {
  it("parses six sessions without problems", () => {
    expect(sessions.map(({ id, number }) => [id, number])).toEqual([
      ["s1", 1],
      ["s2", 2],
      ["s3", 3],
      ["s4", 4],
      ["s5", 5],
      ["s6", 6],
    ]);
    expect(summer.problems).toEqual([]);
    for (const { session, problems } of summer.sessions) expect(problems, session.fileName).toEqual([]);
  });

  it("uses the titles from the group's page", () => {
    expect(sessions.map(({ title }) => title)).toEqual([
      "The Promise and the Peril of Really Big Models",
      "What Archeology Can Teach Us about Distributed Systems",
      "Fantastic Failures and Where to Find Them",
      'What is "Time" in a Distributed System?',
      "Can Distributed Systems Learn?",
      "Languages of Distributed Systems",
    ]);
  });

  it("schedules each meeting at 8:30 PM in New York, which is the next morning in Hong Kong", () => {
    const clocks = sessions.map(({ meeting = "" }) =>
      summer.season.zones.map(({ zone }) =>
        formatLongDateTime(parseInstant(meeting) ?? 0, zone, "en-US").replaceAll("\u00a0", " "),
      ),
    );
    const days = ["June 16", "June 23", "June 30", "July 7", "July 14", "July 21"];
    const nextDays = ["June 17", "June 24", "July 1", "July 8", "July 15", "July 22"];
    expect(clocks).toEqual(
      days.map((day, index) => [`Wednesday, ${day}, 2021 at 8:30 PM`, `Thursday, ${nextDays[index]}, 2021 at 8:30 AM`]),
    );
    expect(summer.season.zones.map(({ name }) => name)).toEqual(["EDT", "HKT"]);
  });

  it("contains the group's 79 points and six of ours, grouped and in order", () => {
    const counts = sessions.map(({ groups, points }) =>
      groups
        .filter(({ ours }) => !ours)
        .map(({ title, id }) => [title, points.filter(({ group }) => group === id).length]),
    );
    expect(counts).toEqual([
      [
        ["Model Architectures", 4],
        ['"Good Models"', 3],
        ["Data Sourcing", 2],
        ["Energy Efficiency", 2],
        ["Distributed Systems", 5],
      ],
      [
        ["The Consensus Metaphor", 3],
        ["Consistency of the Distributed Log", 4],
        ["Paxos & Optimizations", 2],
      ],
      [
        ["Optimization vs. Flexibility", 4],
        ["The UX of Failure", 8],
        ["Planning for Failure", 2],
      ],
      [
        ['"Happened Before"', 4],
        ["Synchronization for the Rich and Famous", 5],
        ["To Tick or Not to Tick", 2],
      ],
      [
        ["Punishment and Reward", 2],
        ["Lessons Learned", 5],
        ["Experimental Design", 4],
        ["Achieving Fairness", 6],
        ["Future Research", 5],
      ],
      [
        ["HTTP vs HTTP2: A Major Upgrade", 2],
        ["API Design", 3],
        ["Protocol Buffers in The Wild", 1],
        ["Programming Languages & Distributed Systems", 1],
      ],
    ]);
    expect(sessions.flatMap(({ points }) => points)).toHaveLength(79 + 6);
    expect(sessions[5]?.points.filter(({ group }) => group === "ours")).toHaveLength(6);
    for (const { groups, points } of sessions) {
      const order = points.map(({ group }) => groups.findIndex(({ id }) => id === group));
      expect(order).toEqual(order.toSorted((a, b) => a - b));
      for (const { text } of points) expect(text).not.toBe("");
    }
  });

  it("nests the five stories of session 3 under their parent points", () => {
    const nested = sessions[2]?.points.filter(({ under }) => under !== undefined);
    expect(nested?.map(({ id, under }) => [id, under])).toEqual([
      ["s3.ux.2", "s3.ux.1"],
      ["s3.ux.3", "s3.ux.1"],
      ["s3.ux.4", "s3.ux.1"],
      ["s3.ux.6", "s3.ux.5"],
      ["s3.ux.7", "s3.ux.5"],
    ]);
  });

  it("links to each reading, with its role", () => {
    expect(sessions.map(({ readings }) => readings.map(({ role, link }) => [role, link]))).toEqual([
      [["primary", "https://dl.acm.org/doi/pdf/10.1145/3442188.3445922"]],
      [["primary", "https://lamport.azurewebsites.net/pubs/lamport-paxos.pdf"]],
      [
        ["primary", "https://www.usenix.org/system/files/conference/osdi14/osdi14-paper-muralidhar.pdf"],
        ["related", "https://sigops.org/s/conferences/sosp/2015/current/2015-Monterey/printable/240-lu.pdf"],
        ["related", "http://www.cs.fsu.edu/~awang/courses/cop5611_s2004/elephant.pdf"],
      ],
      [
        ["choose-one", "https://lamport.azurewebsites.net/pubs/time-clocks.pdf"],
        ["choose-one", "https://research.google/pubs/pub39966"],
        ["related", "https://www.se-radio.net/2019/08/episode-377-heidi-howard-on-distributed-consensus/"],
        ["related", "https://www.youtube.com/watch?v=oeycOVX70aE&list=PLeKd45zvjcDFUEv_ohr_HdUFe97RItdiB&index=25"],
      ],
      [["primary", "https://kelehers.me/papers/get.pl?tag=icdcs018"]],
      [
        ["primary", "https://grpc.io/docs/what-is-grpc/"],
        ["related", "https://zguide.zeromq.org/docs/chapter4/"],
        ["related", "https://www.se-radio.net/2020/08/episode-421-doug-fawley-on-grpc/"],
      ],
    ]);
  });

  it("gives each point an answer", () => {
    for (const session of sessions) {
      for (const { id } of session.points) {
        const text =
          new RegExp(`^::: point ${id.replaceAll(".", "\\.")}\\b.*\\n[\\s\\S]*?^:::$`, "m").exec(session.body)?.[0] ??
          "";
        const [, answer] = text.split("\n\n");
        expect(answer ?? "", id).not.toBe("");
      }
    }
  });

  it("cites a source for every quoted number", () => {
    // Session 5 states once that all its numbers come from the authors' published results.
    for (const { id, body } of sessions.filter((session) => session.id !== "s5"))
      expect(unsourcedFigures(body), id).toEqual([]);
    expect(
      unsourcedFigures(
        "## The figures\n\nA write takes 14.4 milliseconds.\n\nIt takes 9.4 without the wait (Table 3, §5.1).\n",
      ),
    ).toHaveLength(1);
  });

  it("notes the corrections to the citations on the group's page", () => {
    const said = new Map(sessions.flatMap(({ readings }) => readings.map(({ id, note = "" }) => [id, note] as const)));
    for (const [reading, words] of [
      ["lamport-parliament", /1998/],
      ["lu-existential", /Existential Consensus/],
      ["santry-elephant", /1999/],
      ["bengfort-bandits", /2018.*ICDCS/],
    ] as const)
      expect(said.get(reading), reading).toMatch(words);
  });

  it("keeps every anchor of the first release", () => {
    for (const { session } of summer.sessions) {
      const html = renderPage(summer.season, session, [], knownLabs);
      const ids = new Set([...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id));
      for (const anchor of firstRelease[session.id] ?? []) expect(ids, `${session.id}: ${anchor}`).toContain(anchor);
    }
  });

  it("explains why each reading is worth reading", () => {
    for (const { readings } of sessions)
      for (const { id, why = "" } of readings) expect(why.length, id).toBeGreaterThan(60);
  });

  it("links only to simulations, scenarios and moments that exist", () => {
    for (const { id, labLinks, embeds, labs } of sessions) {
      for (const { reference } of [...labLinks, ...embeds]) {
        expect(resolveLabReference(reference, knownLabs).kind, `${id}: ${JSON.stringify(reference)}`).not.toBe(
          "unknown",
        );
      }
      for (const lab of labs) expect(knownLabs.lab(lab), lab).toBeDefined();
    }
  });

  it("shows a simulation in each session, at a step that the run reaches", () => {
    for (const { id, embeds, labLinks } of sessions) {
      const shown = [...embeds, ...labLinks];
      expect(shown.length, id).toBeGreaterThan(0);
      for (const { reference } of shown) {
        if (reference.step === undefined) continue; // the previous test checks moments and findings
        const lab = findLab(reference.lab);
        if (!lab && reference.step === 0) continue; // a chart that opens unplayed
        const { cursor, notice } = openTarget(lab as Lab, reference);
        expect({ cursor, notice }, `${id}: ${JSON.stringify(reference)}`).toEqual({
          cursor: reference.step,
          notice: undefined,
        });
      }
    }
  });

  it("lists or links to every simulation in the session that it belongs to", () => {
    const all = shippedSeasons.flatMap(({ season }) => season.sessions);
    for (const { id, session } of builtInLabs.filter((lab) => lab.session !== ""))
      expect(referencedLabIds(all.find((one) => one.id === session)!), session).toContain(id);
  });

  it("links to the key steps of the Paxos simulation", () => {
    const references = [...sessions[1]!.embeds, ...sessions[1]!.labLinks].map(({ reference }) => reference);
    expect(references).toContainEqual({ lab: "paxos", scenario: "leader-leaves", moment: "chosen" });
    expect(references).toContainEqual({ lab: "paxos", scenario: "figure-1", moment: "latest" });
  });
});
