// Reading plans in a PDF: anchoring them in any edition, and deriving one.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { PaperLine } from "#reading/papers/text/lines";
import { anchorPlan, stepInView, withoutLabels } from "#reading/papers/plans/plan-anchors";
import { suggestPlan } from "#reading/papers/plans/suggested-plan";
import { renderPath } from "#reading/path/render-path";
import { parseSession } from "#reading/session/parse-session";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";
import { outlineRows } from "#reading/papers/plans/outline-rows";

const prose = Array.from({ length: 34 }, () => "the keeper lights the lamp and writes down the hour.");

/** Sets one long page. A line that starts with "#" is a heading, and "…" stands for 340 words. */
function paper(...texts: readonly string[]): readonly PaperLine[] {
  let top = 10_000;
  return texts
    .flatMap((text) => (text === "…" ? prose : [text]))
    .map((text, index) => {
      const isHeading = text.startsWith("#");
      top -= isHeading ? 30 : 12;
      const style = isHeading ? { font: "bold", height: 12 } : { font: "roman", height: 10 };
      return { page: 1, text: text.replace("#", ""), top, left: 50, right: 300, pieces: [index, index], ...style };
    });
}

const lines = paper(
  "#Abstract",
  "We keep a lamp lit.",
  "#1 Introduction",
  "…",
  "#2 Design",
  "…",
  "#2.1 Overview",
  "It stores its log in a file system [2,",
  "3] and elects a keeper with Paxos. A spark lights the lamp.",
  "…",
  "#2.2 Failures and Replication",
  "…",
  "2.2.1 Learning the Law In addition to this, the keeper reads.",
  "…",
  "#3 Simulation and Experimental Results",
  "#3.1 Overview",
  "…",
  "#4 Related Work",
  "…",
  "#References",
  "[1] L. Lamport. Paxos made simple, 2001.",
  "[2] A. Keeper. Tide tables. 1990.",
  "[3] S. Ghemawat, H. Gobioff, and S. Leung. The Google file system. In SOSP, 2003.",
);
const anchored = (...steps: Parameters<typeof anchorPlan>[0]) =>
  anchorPlan(steps, lines).map((range) => range && lines[range.start]?.text);

describe("a step is anchored", () => {
  it.each([
    ["by title in an edition with other numbers", "IV.E.3", "Failure and Replication", "2.2 Failures and Replication"],
    ["by number among equal titles", "3.1", "Overview", "3.1 Overview"],
    [
      "at a heading that runs into its text",
      "2.2.1",
      "Learning the Law",
      "2.2.1 Learning the Law In addition to this, the keeper reads.",
    ],
    ["at an extended title", "V", "Simulation Results", "3 Simulation and Experimental Results"],
    ["by a bare number", "2.2", undefined, "2.2 Failures and Replication"],
    ["nowhere if only its number matches", "2.2", "Voluntary Departures", undefined],
    ["nowhere if its title is ambiguous", "5.1", "Overview", undefined],
  ])("%s", (_, number, title, expected) => expect(anchored({ number, title })).toEqual([expected]));

  it.each(["A The LAMP+ Specifications 25", "A The LAMP+ Specifications . . . . 25"])(
    "at an appendix, and not at “%s” in the table of contents",
    (entry) => {
      const report = [...paper("#Contents", `#${entry}`), ...lines, ...paper("#A The LAMP+ Specifications", "…")];
      const [range] = anchorPlan([{ number: "A", title: "The LAMP+ Specifications" }], report);
      expect(range?.start).toBe(2 + lines.length);
    },
  );

  it("not by a bare number once the edition turns out to be renumbered", () =>
    expect(anchored({ number: "3", title: "Design" }, { number: "4" })).toEqual(["2 Design", undefined]));

  it("until the next step or the bibliography, under its enclosing section", () => {
    const ranges = anchorPlan([{ number: "1" }, { number: "2.1" }, { number: "2.2" }], lines);
    expect(ranges.map((range) => range && lines[range.end]?.text)).toEqual([
      "2.1 Overview",
      "2.2 Failures and Replication",
      "References",
    ]);
    const steps = [{ number: "1" }, { number: "2.1" }, { number: "2.2" }];
    const rows = outlineRows(steps, ranges, lines).map(({ number, step }) => `${number} in ${step?.number ?? "none"}`);
    expect(rows.slice(1, 6)).toEqual(["1 in 1", "2 in none", "2.1 in 2.1", "2.2 in 2.2", "3 in 2.2"]);
  });
});

it("the current step stays while any of it is visible, or if it has no position", () => {
  const ranges = [{ start: 0, end: 10 }, { start: 10, end: 12 }, { start: 12, end: 30 }, undefined];
  expect(stepInView(ranges, 0, [9, 10, 11, 12, 13, 14])).toBe(0);
  expect(stepInView(ranges, 0, [11, 12, 13, 14])).toBe(2);
  expect(stepInView(ranges, 3, [11, 12])).toBe(3);
  expect(stepInView(ranges, 1, [40])).toBe(1);
});

it("the labels of a figure do not count for the section after which the PDF draws them", () => {
  const text = paper("#1 Lamps", "…", "#2 Logs", "…");
  const labels = Array.from({ length: 9 }, (_, at) => ({ ...text[at]!, text: "Public Key", height: 7 }));
  const all = [...text, ...labels];
  const visible = withoutLabels(all, [0, 1, 2, ...labels.map((label) => all.indexOf(label))]);
  const ranges = anchorPlan([{ title: "Lamps" }, { title: "Logs" }], all);
  expect([0, 1].map((current) => stepInView(ranges, current, visible))).toEqual([0, 0]);
});

it("a suggested plan skims the evaluation and skips related work", () => {
  const plan = suggestPlan(lines);
  expect(plan.map(({ depth, number, minutes }) => [number, depth, minutes])).toEqual([
    ["1", "read", 2],
    ["2", "read", 8],
    ["3", "skim", 1],
    ["4", "skip", 0],
  ]);
  expect(suggestPlan(paper("…"))).toEqual([]);
});

it("a derived plan divides a long section, uses the printed numbers, and allows time for proofs and figures", () => {
  const long = ["…", "…", "…", "…"];
  const figures = [1, 2, 3, 4].map((number) => `Figure ${number}: A chart.`);
  const roman = paper(
    "#I. Design",
    "#A. Lamps",
    ...long,
    "#B. Logs",
    ...long,
    "Proof. Clear.",
    "#II. Evaluation",
    "…",
    ...figures,
    "#III. Related Work and Discussion",
    "…",
  );
  const plan = suggestPlan(roman);
  expect(plan.map(({ number, depth, minutes }) => `${number} ${depth} ${minutes}`)).toEqual([
    "I.A read 8",
    "I.B read 10",
    "II skim 4",
    "III skim 1",
  ]);
  expect(anchorPlan(plan, roman)).not.toContain(undefined);
});

it("a passage of the guide appears beside each section that it cites, the most specific first", () => {
  const more = (title: string, text: string) => `::: more ${title}\n${text}\n:::\n`;
  const source = `---\nid: a\nnumber: 1\ntitle: A\nwhen: soon\nreadings:\n  - id: p\n    role: primary\n    kind: paper\n    title: P\n    authors: [A]\n    plan:\n      - read: "§2.1"\n      - read: "§2.10"\n      - read: "§3"\n---\n\n## Text\n\n${more("Why?", "See §2.9 and §3.")}\n${more("How?", "See Figure 1 and §3.4.")}\n${more("No question", "See §2.10.")}`;
  const { session } = parseSession(source, "1-a.md", knownLabs);
  const titles = shippedCatalogue()
    .slice(0, 1)
    .flatMap(({ season }) => renderPath(season, session, knownLabs, "en").readings[0]?.steps ?? [])
    .map(({ passages }) => passages?.map(({ title }) => title));
  expect(titles).toEqual([["Why?"], ["No question"], ["How?", "Why?"]]);
});
