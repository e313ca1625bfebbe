// How a drafted simulation is stored in a commentary's file.
import { describe, expect, it } from "vitest";
import { propertyIn, withoutFrontMatter } from "#reading/markdown/front-matter";
import type { LabRegistry } from "#reading/model/session";
import { withNoProtocol, withoutRemark } from "#reading/remarks/commentary-file";
import { type PlacedRun, withSimulation } from "#reading/remarks/commentary-simulation";
import { parseRemarks } from "#reading/remarks/parse-remarks";
import { sharedRemarks } from "#reading/remarks/shared-remarks";
import { simulationId } from "#reading/remarks/simulation-id";

const scenarios = [{ id: "late", title: "Late", watch: "", moments: [{ id: "sealed", title: "Sealed" }] }];
const registry: LabRegistry = {
  ids: ["ferry"],
  lab: (id) => (id === "ferry" ? { title: "Ferry", scenarios, isUneditedDraft: true } : undefined),
};

const commentary = `---
title: "Ferry"
---

## In brief

**The idea:** One log.

## §1 Introduction

> [Why not agree?](lab:none)

> We believe that

Because offices are far apart.

## §2 Sealing

> [Why seal?](reading:paper#Figure-1)

> A sealed segment

So that [nobody adds to it](evidence:2 "never accepts"), as I corrected it.

1. Ann's lease runs out.
2. Bob seals.

> [How long?](lab:none)

> A lease lasts

Twelve seconds.
`;

const run = (title: string, place: Partial<PlacedRun>): PlacedRun => ({
  heading: "§2 Sealing",
  markdown: `> [${title}](lab:sim/late#sealed "keep: sealed")\n\n> ${title} [in the paper](rule:sim/seal)\n\nIt is refused.\n\n**Differs from the paper:** One log.\n\n1. Bob [is refused](step:sealed).`,
  ...place,
});
const late = run("Late append", { follows: "a-sealed-segment" });

const added = (remarks: readonly PlacedRun[], text = commentary): string =>
  withSimulation(text, "ferry", { code: "", about: "Checked for two.\n\n**Left out:** crashes.", remarks }, registry);

const parse = (text: string, labs = registry) =>
  parseRemarks(
    withoutFrontMatter(text),
    { id: "paper", title: "" },
    { groups: [], registry: labs, home: () => undefined },
  );
const titles = (text: string): string[] => parse(text).remarks.map(({ scene }) => scene.headline);

it("a run on a remark's passage is a second remark, and leaves the first as it was", () => {
  const markdown = late.markdown.replace("> Late append [", "> A sealed segment … [");
  const { remarks, problems } = parse(added([{ ...late, markdown }]));
  expect([remarks.toSpliced(2, 1), problems]).toEqual([parse(commentary).remarks, []]);
  expect(remarks[2]).toMatchObject({
    paragraphs: ["It is refused.", expect.stringContaining("Differs from the paper:</strong> One log.")],
    scene: { headline: "Late append", cue: { kind: "run" }, keep: [{ step: "sealed" }], switches: [{ lab: "ferry" }] },
    simulation: { lab: "ferry", summary: "Checked for two.", details: ["<strong>Left out:</strong> crashes."] },
  });
});

it.each(["\n", "\r\n"])("other runs take their places in the paper's order, and no line changes (%j)", (ending) => {
  const before = commentary.replaceAll("\n", ending);
  const runs = [
    run("First", { heading: "Abstract" }),
    run("Second", { follows: "we-believe-that" }),
    run("Third", { follows: "a-sealed-segment" }),
    run("Fourth", { follows: "a-sealed-segment" }),
    run("Last", { heading: "§3 Evaluation", follows: "one-that-has-been-deleted" }),
  ];
  const after = added(runs, before);
  expect(titles(after)).toEqual([
    "First",
    "Why not agree?",
    "Second",
    "Why seal?",
    "Third",
    "Fourth",
    "How long?",
    "Last",
  ]);
  expect(after.match(/^## [^\r\n]*/gm)?.join("")).toBe(
    "## In brief## Abstract## §1 Introduction## §2 Sealing## §3 Evaluation## About the simulation ferry",
  );
  const lines = after.split(ending)[Symbol.iterator]();
  expect(before.split(ending).filter((line) => !lines.some((each) => each === line))).toEqual([]);
  expect(added(runs, after)).toBe(after);
});

describe("a commentary that 0.14.0 stored", () => {
  const departures = `**Left out:** retries. Safety does not depend on it.

**Differs from the paper:** messages arrive in order. Safety depends on it.`;
  const stored = `${commentary.replace(
    "> [How long?]",
    `> [Late append](lab:ferry/late#sealed "joins: a-sealed-segment; keep: sealed")

> A sealed segment … [never accepts](rule:ferry/seal)

It is refused.

**Ferry:** Ann and Bob share a log.

${departures}

1. Bob [is refused](step:sealed).

> [Mine](lab:none)

> A sealed segment

So.

$&`,
  )}
## About the simulation ferry

Checked for two.

${departures}
`;
  const words = (html: string): string => html.replaceAll(/<.*?>/g, "");

  it("shows a joined run under its own title, and every other remark under the id that it had", () => {
    const { remarks, problems } = parse(stored);
    expect([remarks[1], problems]).toEqual([parse(commentary).remarks[1], []]);
    expect(remarks.slice(2, 4)).toMatchObject([
      { scene: { headline: "Late append", keep: [{ step: "sealed" }] }, walkthrough: [{ phrase: 0 }] },
      { id: "a-sealed-segment-2", scene: { headline: "Mine" } },
    ]);
    expect(titles(withoutRemark(stored, remarks[2]!.id, registry))).toEqual(titles(stored).toSpliced(2, 1));
  });

  it.each(["\n", "\r\n"])("gives each claim about safety as the model's, and counts none (%j)", (ending) => {
    const { paragraphs, simulation, text } = parse(stored.replaceAll("\n", ending)).remarks[2]!;
    const ordered = "Differs from the paper: messages arrive in order. The model thinks that safety depends on it.";
    expect(paragraphs.map(words)).toEqual([
      "It is refused.",
      "About this run. Ferry: Ann and Bob share a log.",
      `About this run. ${ordered}`,
    ]);
    expect([simulation!.summary, ...simulation!.details.map(words)]).toEqual([
      "Checked for two.",
      "Left out: retries. The model thinks that this story does not depend on it, though the real protocol may.",
      ordered,
    ]);
    expect(text).not.toContain("Safety d");
  });

  it.each(["as I corrected it", "It is refused"])(
    "withholds a remark and its joined run if “%s” is private",
    (marked) => {
      const { text } = sharedRemarks(stored.replace(marked, `${marked} #private `));
      expect(titles(text)).toEqual(["Why not agree?", "Mine", "How long?"]);
    },
  );
});

it("a person's own claim about safety is not given to a model", () => {
  const text = commentary.replace("Twelve seconds.", "$&\n\n**Left out:** drift. Safety depends on it.");
  expect(parse(text).remarks[2]!.text).toContain("drift. Safety depends on it.");
});

it("tags that ended the file still stop its sharing once a simulation lies below them", () => {
  const tagged = `${commentary}\n#reading #private\n`;
  for (const text of [tagged, added([late], tagged)]) expect(sharedRemarks(text).text).toBe("");
});

it("a run from another section leaves the remarks below it in theirs", () => {
  const { remarks } = parse(added([run("Last", { heading: "§3 Evaluation", follows: "a-sealed-segment" })]));
  expect(remarks.slice(0, 3)).toEqual(parse(commentary).remarks);
  expect(remarks[3]!.step).not.toBe(remarks[2]!.step);
});

it("a remark that the reader adds at the end of the file leaves the report as it was", () => {
  const { remarks, problems } = parse(`${added([late])}\n> [Mine](lab:none)\n\n> The end\n\nSo.\n`);
  expect([remarks.length, remarks[2]!.simulation?.summary, problems]).toEqual([5, "Checked for two.", []]);
});

it("a simulation's id is a file's name, and changes with its code", () => {
  expect(simulationId("CRAQ: High/throughput", "a")).toMatch(/^craq-\w+$/);
  expect(simulationId("分散合意", "a")).toMatch(/^paper-\w+$/);
  expect(simulationId("CRAQ", "a")).not.toBe(simulationId("CRAQ", "b"));
});

it("the reason that a paper has no protocol is one field, whatever the model wrote", () => {
  const text = withNoProtocol(withNoProtocol(commentary, "Old"), 'A "benchmark"\n---\nprivate: true');
  expect(propertyIn(text, "noProtocol")).toBe('A "benchmark" --- private: true');
  expect(text.replace(/^noProtocol.*\n/m, "")).toBe(commentary);
});
