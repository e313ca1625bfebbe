// A guide folder that holds only remarks: what it lends to a session, and what its remarks become in a meeting.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { stepForward } from "#reading/meeting/moves";
import { agendaOf } from "#reading/meeting/render-agenda";
import { runningOrder, spareStops, viewsOf } from "#reading/meeting/running-order";
import { borrowGuides } from "#reading/path/borrow-guides";
import { outlineOf } from "#reading/path/outline";
import { hasGuide } from "#reading/path/path";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { renderRemarks } from "#reading/remarks/reading-remarks";
import { readSeason } from "#reading/season/read-season";
import { shippedSeasons } from "../session/shipped-sessions";
import { annotated, remarkOn, sessionSource } from "./annotated";

const seasonOf = (name: string, files: Readonly<Record<string, string>>) =>
  readSeason(
    undefined,
    name,
    Object.entries(files).map(([fileName, source]) => ({ fileName, source })),
    knownLabs,
  ).season;

const readingOn = (title: string, fields = ""): string =>
  `readings: [{ id: r, role: primary, kind: paper, title: "${title}", authors: []${fields} }]`;

/** Returns a group's session on a paper, which borrows from a folder if that is described. */
function borrowing(title: string, folder?: Partial<Record<"fields" | "body" | "plan", string>>, ownFields = "") {
  const season = seasonOf("club", { "1.md": `---\nid: s\nnumber: 1\ntitle: S\n${readingOn(title, ownFields)}\n---\n` });
  const { fields = "", body = "", plan = "" } = folder ?? {};
  const guide = seasonOf("ours", {
    "guide.md": `---\nid: ours\ntitle: Ours\ndrafted: assistant\n${readingOn(title, `, remarks: remarks/r.md${plan}`)}\n${fields}\n---\n${body}`,
    "remarks/r.md": `## §4.4\n\n${remarkOn("Some words", "Ours.")}`,
  });
  const lenders = [...shippedSeasons.map((each) => each.season), ...(folder ? [guide] : [])];
  const session = borrowGuides(season.sessions[0]!, lenders);
  const { remarks } = renderRemarks({ season, session, reading: "r" }, knownLabs);
  const { questions, papers } = agendaOf(publicSeason(season), publicSession(session), knownLabs, false);
  const material = {
    questions,
    guide: papers[0]?.guide,
    remarks,
    paper: undefined,
    reading: "r",
    runs: [],
    askedAt: {},
  };
  return { path: outlineOf(session), remarks, material };
}

const dynamo = "Dynamo: Amazon's Highly Available Key-value Store";

describe("the label “Drafted by an assistant”", () => {
  const labelled = (...input: Parameters<typeof borrowing>): readonly string[] => {
    const { path, remarks, material } = borrowing(...input);
    const stops = runningOrder(material);
    const parts = {
      remarks,
      plan: path.readings.flatMap(({ steps }) => steps),
      points: path.topics,
      checks: path.steps.filter((step) => step.part === "check"),
      takeaways: path.recap,
      "remarks' stops": stops.flatMap(({ remark, question }) => (remark && question) ?? []),
      "other stops": stops.flatMap(({ remark, question, design }) => (remark ? [] : (question ?? design ?? []))),
    };
    return Object.entries(parts).flatMap(([name, items]) => (items.some(({ isDrafted }) => isDrafted) ? name : []));
  };

  it("is on drafted remarks and their stops, and not on the built-in guide beside them", () => {
    expect(labelled(dynamo)).toEqual([]);
    expect(labelled(dynamo, {})).toEqual(["remarks", "remarks' stops"]);
  });

  it("is on every other part that the draft supplies", () => {
    const fields =
      'groups: [{ id: questions, title: Ours }]\nrecap: [Our point.]\ncheck: [{ id: q, ask: "Why?", answer: "Because." }]';
    const body = "## Discussion\n\n::: point ours.questions.1\nWho pays?\n\nThe reader.\n:::\n";
    expect(
      labelled("Tides: Replicating a Log Across Unreliable Harbours", {
        fields,
        body,
        plan: ', plan: [{ read: "§4.4", text: "Look." }]',
      }),
    ).toEqual(["remarks", "plan", "points", "checks", "takeaways", "remarks' stops", "other stops"]);
  });
});

describe("a folder without an article", () => {
  const builtIn = borrowing(dynamo).path;

  it("adds its remarks to the built-in guide, and removes nothing else", () => {
    const { path, remarks } = borrowing(dynamo, {});
    expect(remarks).toMatchObject([{ text: "Ours.", step: "read:r/4.4" }]);
    expect(path.readings[0]?.article?.guide).toBe("classics/dynamo");
    const rest = { readings: [] };
    expect({ ...path, ...rest }).toEqual({ ...builtIn, ...rest });
  });

  it("replaces only the parts that it has", () => {
    const { path } = borrowing(dynamo, { fields: "recap: [Our point.]" });
    expect(path.recap).toHaveLength(1);
    expect(path.steps).toEqual(builtIn.steps);
  });

  it("reaches a session that has a plan of its own", () => {
    expect(borrowing(dynamo, {}, ', plan: [{ read: "§4.4" }]').remarks).toMatchObject([{ text: "Ours." }]);
  });

  it("is no guide to a paper that has none", () => {
    const { path } = borrowing("Virtual Consensus in Delos", {});
    expect(path.readings).toMatchObject([{ hasRemarks: true, article: undefined, guide: undefined }]);
    expect(hasGuide(path)).toBe(false);
  });

  it("takes the built-in guide's place once it has an article", () => {
    const { path } = borrowing(dynamo, { body: "Our own account of the cart." });
    expect([path.readings[0]?.article?.guide, path.scenes, path.topics]).toEqual(["ours/ours", [], []]);
  });
});

describe("in a meeting", () => {
  const remark = (name: string, cue = "lab:none", quotation = name): string =>
    remarkOn(quotation, `About ${name}.`, cue).replace("A headline", name);
  const withSwitch = (name: string): string =>
    remark(name, "lab:paxos/leader-leaves#again", `${name} [adopts a vote](rule:paxos/B3)`);
  const materialOf = (...written: readonly string[]) => {
    const { remarks } = annotated(`## §2\n\n${written.join("")}`);
    return { questions: [], paper: undefined, reading: "tides", runs: [], askedAt: {}, remarks };
  };
  const labelsOf = (...written: readonly string[]) => runningOrder(materialOf(...written)).map(({ label }) => label);

  it("remarks take the place of the standard questions, unless there are too few", () => {
    const hard = "A hard passage";
    expect(labelsOf(remark("a"), withSwitch("b"), remark("c"))).toEqual([
      "To begin",
      hard,
      "A rule to break",
      hard,
      "To end",
      "Recap",
    ]);
    expect(labelsOf(remark("a"))).toEqual(["To begin", "The idea", hard, ...labelsOf().slice(2)]);
  });

  it("switches come first, and those that do not fit are spares", () => {
    const material = materialOf(remark("plain"), ..."abcdefg".split("").map(withSwitch));
    const stops = runningOrder(material);
    expect(stops.flatMap((stop) => (stop.remark ? stop.heading : [])).join("")).toBe("abcdef");
    expect(spareStops(material, stops).map(({ heading }) => heading)).toEqual(["g", "plain"]);
  });

  it("any remark can be added", () => {
    const { material } = borrowing(dynamo);
    const added = spareStops(material, runningOrder(material)).map(({ id }) => id);
    const stops = runningOrder({ ...material, added });
    expect(stops.filter((stop) => stop.remark)).toHaveLength(material.remarks.length);
  });

  it("a remark that asks what the guide asks is only a spare", () => {
    const { material } = borrowing(dynamo);
    const stops = runningOrder(material);
    const onDeletion = (some: typeof stops) => some.filter(({ text }) => text.includes("deleted item"));
    expect(onDeletion(stops).map(({ label }) => label)).toEqual(["From the guide"]);
    expect(onDeletion(spareStops(material, stops))).toHaveLength(1);
    expect(stops.filter((stop) => stop.remark)).toHaveLength(3);
  });

  it("a stop asks, reveals and then breaks the rule", () => {
    const stop = runningOrder(materialOf(withSwitch("b"))).find((each) => each.remark)!;
    expect([0, 1, 2].map((step) => stepForward(stop, [], { step })?.label)).toEqual([
      "Reveal",
      "Break the rule",
      undefined,
    ]);
    expect(viewsOf(stop, []).map(({ without }) => without?.id)).toEqual([undefined, undefined, "B3"]);
  });

  it("a plan's beside links are no stops, and leave the standard questions in place", () => {
    const links = ["one", "two", "three"].map((name) => `[About ${name}.](beside:case-${name})`).join(" ");
    const { remarks } = annotated(
      "",
      sessionSource.replace("Leases expire.", `"${links}"`).replace(/ +remarks:.*\n/, ""),
    );
    expect(remarks).toHaveLength(3);
    const material = { ...materialOf(), remarks };
    const stops = runningOrder(material);
    expect(stops.map(({ label }) => label)).toEqual(labelsOf());
    expect(spareStops(material, stops)).toEqual([]);
  });

  it("a private remark is never a stop, even if a public one has the same answer", () => {
    const material = materialOf(remark("a"), withSwitch("SECRET").replace("About SECRET.", "About a. #private"));
    expect(material.remarks).toHaveLength(2);
    const stops = runningOrder(material);
    expect(JSON.stringify([stops, spareStops(material, stops)])).not.toContain("SECRET");
  });
});
