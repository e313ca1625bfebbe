// Checks the parsed HTML of a session's page.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { blocksPerText } from "#reading/anchors/page-words";
import { renderPage } from "#reading/page/page";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";
import { elements, readHtml, textOf, withClass, type Element } from "./read-html";
import { sessionText } from "../session/session-text";
import { summer } from "../session/shipped-sessions";

function page(number: number): Element {
  const parsed = summer.sessions[number - 1];
  if (!parsed) throw new Error(`There is no session ${number}.`);
  return readHtml(renderPage(summer.season, parsed.session, parsed.problems, knownLabs));
}

function pageOf(body: string): Element {
  const { season, sessions } = readSeason(
    undefined,
    "season",
    [{ fileName: "9.md", source: sessionText({}, body) }],
    known,
  );
  const [parsed] = sessions;
  if (!parsed) throw new Error("Nothing was read.");
  return readHtml(renderPage(season, parsed.session, parsed.problems, known));
}

describe("renderPage", () => {
  it("shows the title and the meeting time in both zones, with a placeholder for the local time", () => {
    const head = ["masthead", "when"].flatMap((name) => withClass(page(2), name));
    expect(head.map(textOf).join("").replaceAll("\u00a0", " ").replaceAll(/\s+/g, " ")).toBe(
      "Summer 2021 · Session 2What Archeology Can Teach Us about Distributed SystemsHow three unreliable servers can make a " +
        "decision that nothing will ever undo.Wednesday, June 23, 2021 at 8:30 PM EDT Thursday, June 24, 2021 at 8:30 AM HKT " +
        "",
    );
    expect(withClass(page(2), "own-clock")[0]?.attributes["data-meeting"]).toBe(String(1624494600000));
  });

  it("groups the readings by role, with their links and corrections", () => {
    const [readings] = withClass(page(4), "readings");
    expect(readings && elements(readings, ({ tag }) => tag === "h2").map(textOf)).toEqual([
      "Choose one of these",
      "Related",
    ]);
    expect(readings && withClass(readings, "correction").map(textOf)).toEqual([
      "Its sections are unnumbered, so this guide refers to them by name.",
    ]);
    expect(
      readings && elements(readings, ({ tag }) => tag === "a").map(({ attributes }) => attributes["href"]),
    ).toHaveLength(4);
  });

  it("renders each group heading once, before its first point, and every point with its id", () => {
    for (const { session } of summer.sessions) {
      const root = page(session.number || summer.sessions.length);
      expect(withClass(root, "group").map(textOf)).toEqual(
        session.groups.map(({ title, credit }) => (credit ? `${title} ${credit.label}` : title)),
      );
      expect(withClass(root, "point").map(({ attributes }) => attributes["data-point"])).toEqual(
        session.points.map(({ id }) => id),
      );
    }
    const order = elements(page(2), ({ attributes }) => /^(group-|s2\.)/.test(attributes["id"] ?? "")).map(
      ({ attributes }) => attributes["id"],
    );
    expect(order.slice(0, 5)).toEqual([
      "group-metaphor",
      "s2.metaphor.1",
      "s2.metaphor.2",
      "s2.metaphor.3",
      "group-log",
    ]);
    expect(withClass(page(3), "under")).toHaveLength(5);
  });

  it("links sentences to moments of a run", () => {
    const [link] = withClass(pageOf("It is chosen [at the last vote](lab:paxos/one-leader#chosen)."), "run-link");
    expect(link).toMatchObject({
      tag: "a",
      attributes: {
        "data-lab": "paxos",
        "data-scenario": "one-leader",
        "data-moment": "chosen",
      },
    });
  });

  it("renders each embedded simulation with a caption and a fallback link", () => {
    const fence = (at: string) => `\`\`\`lab\nlab: paxos\nscenario: one-leader\nat: ${at}\ncaption: A ballot.\n\`\`\``;
    const figures = withClass(pageOf([fence("promised"), fence("chosen")].join("\n\nThen:\n\n")), "lab");
    expect(figures.map(({ attributes }) => [attributes["data-scenario"], attributes["data-moment"]])).toEqual([
      ["one-leader", "promised"],
      ["one-leader", "chosen"],
    ]);
    for (const figure of figures) {
      expect(elements(figure, ({ tag }) => tag === "figcaption")).toHaveLength(1);
      expect(withClass(figure, "run-link")).toHaveLength(1);
    }
  });

  it("leaves a space-time diagram in the text, and reports an unknown view", () => {
    const fence = (view: string): Element => pageOf(`\`\`\`lab\nlab: paxos\n${view}\n\`\`\``);
    const viewOf = (view: string): string | undefined => withClass(fence(view), "lab")[0]?.attributes["data-view"];
    expect(["", "view: picture", "view: space-time"].map(viewOf)).toEqual([undefined, undefined, "space-time"]);
    expect(textOf(fence("view: diagram"))).toContain("must be one of picture, space-time.");
  });

  it("resolves links to other sessions and their points, with no previous or next link at the season's ends", () => {
    expect(withClass(page(2), "point-link").map(({ attributes }) => attributes)).toContainEqual(
      expect.objectContaining({ "data-session": "s4", "data-anchor": "s4.happened-before.3" }),
    );
    expect(withClass(page(2), "session-link").map(({ attributes }) => attributes["data-session"])).toEqual([
      "s3",
      "closing",
      "more-classics/paxos-simple",
      "s4",
      "more-classics/paxos-live",
      "more-classics/paxos-simple",
      "classics/zab",
      "s1",
      "s3",
    ]);
    expect(withClass(page(1), "prev")).toEqual([]);
    expect(withClass(page(7), "next")).toEqual([]);
  });

  it("links every outline entry to an existing id", () => {
    for (const { session } of summer.sessions) {
      const root = page(session.number || summer.sessions.length);
      const ids = new Set(elements(root).map(({ attributes }) => attributes["id"]));
      const links = withClass(root, "outline").flatMap((nav) => elements(nav, ({ tag }) => tag === "a"));
      const targets = links.map(({ attributes }) => attributes["href"]?.slice(1));
      expect(targets.length).toBeGreaterThan(2);
      for (const target of targets) expect(ids).toContain(target);
    }
  });

  it("numbers the text's blocks consecutively from zero, and those of the plan's notes apart", () => {
    const blocks = elements(page(2), ({ attributes }) => attributes["data-block"] !== undefined).map(({ attributes }) =>
      Number(attributes["data-block"]),
    );
    // The upper half is for the scenes that carry their own passages.
    const own = blocks.filter((each) => each < blocksPerText / 2);
    const notes = blocks.filter((each) => each >= blocksPerText);
    // The blocks of the simulations' entries are numbered last.
    expect(own.toSorted((one, other) => one - other)).toEqual(own.map((_, index) => index));
    expect(notes).toEqual(notes.map((_, index) => blocksPerText + index));
    expect(Math.min(own.length, notes.length)).toBeGreaterThan(30);
  });

  it("gives every element a unique id", () => {
    for (const { session } of summer.sessions) {
      const ids = elements(page(session.number || summer.sessions.length)).flatMap(
        ({ attributes }) => attributes["id"] ?? [],
      );
      expect(new Set(ids).size).toBe(ids.length);
    }
  });

  it("ends an unclosed point at the next section", () => {
    const root = pageOf("::: point s9.first.1\nA\n\n## After\n\nText\n");
    expect(
      withClass(root, "point")
        .map(textOf)
        .map((text) => text.trim()),
    ).toEqual(["1\nA"]);
  });

  it("gives distinct ids to sections with the same title", () => {
    const ids = elements(pageOf("## Again\n\n## Again\n\n## again!\n"), ({ tag }) => tag === "h2").flatMap(
      ({ attributes }) => attributes["id"] ?? [],
    );
    expect(ids).toEqual(["section-again", "section-again--2", "section-again--3"]);
  });

  it("does not treat an image with a lab: URL as a simulation link", () => {
    const root = pageOf("![picture](lab:paxos) [words](lab:paxos)\n");
    expect(withClass(root, "run-link").map(textOf)).toEqual(["words"]);
  });

  it("lists the file's problems with their lines in a banner, and still renders the rest", () => {
    const root = pageOf("[x](lab:nothing)\n\nStill here.\n");
    const [banner] = withClass(root, "banner");
    expect(banner && elements(banner, ({ tag }) => tag === "li").map(textOf)).toEqual([
      'Line 11 Unknown simulation "nothing".',
    ]);
    expect(textOf(root)).toContain("Still here.");
    expect(withClass(page(2), "banner")).toEqual([]);
  });
});
