// How a drafted simulation is stored in a commentary's file, and joins its remarks.
import { expect, it } from "vitest";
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
  joins: false,
  ...place,
});
const joining = run("Late append", { follows: "a-sealed-segment", joins: true });

const added = (remarks: readonly PlacedRun[], text = commentary): string =>
  withSimulation(text, "ferry", { code: "", about: "Checked for two.\n\n**Left out:** crashes.", remarks }, registry);

const parse = (text: string, labs = registry) =>
  parseRemarks(
    withoutFrontMatter(text),
    { id: "paper", title: "" },
    { groups: [], registry: labs, home: () => undefined },
  );
const titles = (text: string): string[] => parse(text).remarks.map(({ scene }) => scene.headline);

it("a run joins the remark on its passage, which keeps its id, its words, its evidence and its figure", () => {
  const [, before] = parse(commentary).remarks;
  const { remarks, problems } = parse(added([joining]));
  expect([remarks.length, problems]).toEqual([3, []]);
  expect(remarks[1]).toMatchObject({
    id: before!.id,
    fragments: before!.fragments,
    figure: "Figure 1",
    paragraphs: [before!.paragraphs[0], expect.stringContaining("Differs from the paper:</strong> One log.")],
    scene: { headline: "Why seal?", cue: { kind: "run" }, keep: [{ step: "sealed" }], switches: [{ lab: "ferry" }] },
    simulation: { lab: "ferry", summary: "Checked for two.", details: ["<strong>Left out:</strong> crashes."] },
  });
  expect(remarks[1]!.walkthrough.map(({ html, phrase }) => [html.replaceAll(/<.*?>/g, ""), phrase])).toEqual([
    ["Late append It is refused.", undefined],
    ["Bob is refused.", 0],
    ["Why seal? Ann’s lease runs out.", undefined],
    ["Bob seals.", undefined],
  ]);
});

it("a run's harmless departures are counted in its label, and any other stays beside its answer", () => {
  const departures = [
    "**Left out:** retries. Safety does not depend on it.",
    "**The paper is silent:** Bob waits. Safety depends on it.",
    "**Left out:** reads. Safety does not depend on it.",
  ];
  const markdown = joining.markdown.replace("**Differs from the paper:** One log.", departures.join("\n\n"));
  const { paragraphs, simulation } = parse(added([{ ...joining, markdown }])).remarks[1]!;
  const words = (html: string): string => html.replaceAll(/<.*?>/g, "");
  expect(paragraphs.slice(1).map(words)).toEqual([
    "About this run. The paper is silent: Bob waits. Safety depends on it.",
  ]);
  expect(simulation!.summary).toBe("Checked for two. This run has 2 simplifications.");
  expect(simulation!.details.map((html) => words(html).split(".")[0])).toEqual([
    "Left out: retries",
    "Left out: reads",
    "Left out: crashes",
  ]);
});

it.each(["\n", "\r\n"])("other runs take their places in the paper's order, and no line changes (%j)", (ending) => {
  const before = commentary.replaceAll("\n", ending);
  const runs = [
    run("First", { heading: "Abstract" }),
    run("Second", { follows: "we-believe-that" }),
    run("Third", { follows: "a-sealed-segment" }),
    joining,
    run("Fourth", { follows: "a-sealed-segment" }),
    run("Last", { heading: "§3 Evaluation", follows: "one-that-has-been-deleted", joins: true }),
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

it("a joined remark is deleted whole, and is as it was if its simulation has gone", () => {
  const text = added([joining]);
  expect(withoutRemark(text, "a-sealed-segment", registry)).not.toMatch(/Why seal|Late append/);
  expect(parse(text, { ids: [], lab: () => undefined }).remarks).toEqual(parse(commentary).remarks);
});

it.each(["as I corrected it", "It is refused"])(
  "a private mark after “%s” withholds the whole joined remark",
  (words) => {
    const { text } = sharedRemarks(added([joining]).replace(words, `${words} #private `));
    expect(titles(text)).toEqual(["Why not agree?", "How long?"]);
  },
);

it("tags that ended the file still stop its sharing once a simulation lies below them", () => {
  const tagged = `${commentary}\n#reading #private\n`;
  for (const text of [tagged, added([joining], tagged)]) expect(sharedRemarks(text).text).toBe("");
});

it("a run from another section leaves the remarks below it in theirs", () => {
  const { remarks } = parse(added([run("Last", { heading: "§3 Evaluation", follows: "a-sealed-segment" })]));
  expect(remarks.slice(0, 3)).toEqual(parse(commentary).remarks);
  expect(remarks[3]!.step).not.toBe(remarks[2]!.step);
});

it("a remark that the reader adds at the end of the file leaves the report as it was", () => {
  const { remarks, problems } = parse(`${added([joining])}\n> [Mine](lab:none)\n\n> The end\n\nSo.\n`);
  expect([remarks.length, remarks[1]!.simulation?.summary, problems]).toEqual([4, "Checked for two.", []]);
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
