// Users' notes and links point to sections that the guides have since renamed or merged. Those anchors must still
// resolve, and sections that were read must stay read.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { renderPage } from "#reading/page/page";
import { readSeason } from "#reading/season/read-season";
import { mainSections, anchorsOfReadSections } from "#programs/migrations/read-marks";
import type { Season, Session } from "#reading/model/session";
import { known } from "../session/known-labs";

/** The former section anchors of each guide, without the `section-` prefix. */
const former: Readonly<Record<string, readonly string[]>> = {
  "1-stochastic-parrots.md": [
    "before-you-read",
    "the-idea",
    "how-models-came-to-be-large",
    "what-size-costs",
    "what-the-data-holds",
    "who-supplies-the-meaning",
    "one-step-slowly-from-a-tendency-to-a-rule",
    "what-is-often-misunderstood",
    "the-figures-that-matter",
    "what-came-after",
    "more-simulations-by-question",
  ],
  "2-part-time-parliament.md": [
    "before-you-read",
    "the-idea",
    "one-step-slowly-why-the-latest-vote-is-enough",
    "ledger-slip-and-five-messages",
    "chosen-before-anyone-knows",
    "safety-always-progress-sometimes",
    "from-one-decree-to-a-parliament",
    "breaking-the-rules",
    "what-is-often-misunderstood",
    "the-figures-that-matter",
    "what-came-after",
    "more-simulations-by-question",
  ],
  "3-fantastic-failures.md": [
    "before-you-read",
    "the-idea",
    "what-is-warm",
    "where-the-factors-come-from",
    "one-step-slowly-how-any-ten-can-stand-for-fourteen",
    "reading-through-a-failure",
    "when-failures-arrive-together",
    "the-two-related-papers",
    "what-is-often-misunderstood",
    "the-figures-that-matter",
    "what-came-after",
    "more-simulations-by-question",
  ],
  "4-time.md": [
    "before-you-read",
    "the-idea",
    "what-to-look-for",
    "lamport-s-choice-order-first",
    "one-step-slowly-three-clocks-and-a-queue",
    "when-the-world-outside-is-watching",
    "spanner-s-choice-time-with-its-margin",
    "what-waiting-costs",
    "what-is-often-misunderstood",
    "the-figures-that-matter",
    "what-came-after",
    "more-simulations-by-question",
  ],
  "5-anti-entropy-bandits.md": [
    "before-you-read",
    "the-idea",
    "what-a-session-is-worth",
    "one-step-slowly-learning-and-forgetting",
    "what-was-measured",
    "what-one-more-model-suggests",
    "what-is-often-misunderstood",
    "the-figures-that-matter",
    "what-came-after",
    "more-simulations-by-question",
  ],
  "6-grpc.md": [
    "before-you-read",
    "the-idea",
    "a-call-on-the-wire",
    "one-step-slowly-a-deadline-that-passes-in-the-middle",
    "retries-and-how-not-to-finish-off-a-server",
    "bytes-that-outlive-programs",
    "what-is-often-misunderstood",
    "the-figures-that-matter",
    "what-came-after",
    "more-simulations-by-question",
  ],
};

function shipped(fileName: string): { readonly season: Season; readonly session: Session } {
  const folder = join(import.meta.dirname, "../../../sessions/summer-2021");
  const text = (name: string): string => readFileSync(join(folder, name), "utf8");
  const { season } = readSeason(text("season.md"), "summer-2021", [{ fileName, source: text(fileName) }], known);
  const [session] = season.sessions;
  if (session === undefined) throw new Error(`${fileName} is no session.`);
  return { season, session };
}

const marks = (...anchors: readonly string[]): readonly string[] => anchors.map((anchor) => `section-${anchor}`);

describe.each(Object.entries(former))("former sections of %s", (fileName, anchors) => {
  it("keeps an anchor for each former section, without linking to the old “Before you read”", () => {
    const { season, session } = shipped(fileName);
    const html = renderPage(season, session, [], known);
    expect(marks(...anchors).filter((anchor) => !html.includes(`id="${anchor}"`))).toEqual([]);
    expect(session.sections.map(({ anchor }) => anchor)).toEqual(expect.arrayContaining([...marks(...anchors)]));
    expect(html).not.toContain('href="#section-before-you-read"');
  });

  it("counts the sections that took over their text as read if all former sections were read", () => {
    const { session } = shipped(fileName);
    const old = session.sections.filter(({ replacedBy }) => replacedBy !== undefined);
    const heirs = mainSections(session)
      .map(({ anchor }) => anchor)
      .filter((anchor) => old.some(({ replacedBy }) => replacedBy === anchor));
    expect(heirs.length).toBeGreaterThan(2);
    expect(
      anchorsOfReadSections(
        session,
        old.map(({ anchor }) => anchor),
      ),
    ).toEqual(expect.arrayContaining(heirs));
  });
});

describe("renamed sections", () => {
  const source = `---
id: s1
number: 1
title: Renamed
readings: []
---
<!-- renamed from: First title; Second title -->
## Third title

Text.

<!-- formerly: One half; Other half -->
<!-- renamed from: Both halves -->
## The whole

Text.

<!-- renamed from: Terms; First title -->
::: more Glossary
Text.
:::
`;
  const { season } = readSeason("---\nid: x\ntitle: X\n---\n", "x", [{ fileName: "1-renamed.md", source }], known);
  const session = season.sessions[0]!;

  it.each([
    [["first-title"], ["third-title"]],
    [["second-title"], ["third-title"]],
    [["both-halves"], ["the-whole"]],
    [["one-half", "other-half"], ["the-whole"]],
    [["one-half"], []],
    [["terms"], []],
  ])("given the read marks %j, counts %j as read", (marked, read) => {
    expect(anchorsOfReadSections(session, marks(...marked))).toEqual(marks(...read));
  });

  it("keeps an anchor for every earlier title", () => {
    const html = renderPage(season, session, [], known);
    for (const anchor of marks("first-title", "one-half", "both-halves", "terms"))
      expect(html.split(`id="${anchor}"`)).toHaveLength(2);
  });
});
