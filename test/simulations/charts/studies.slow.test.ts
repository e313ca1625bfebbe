// Conformance tests that run against every study (chart simulation), so that a new one is covered automatically.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { getOrInsert } from "#base/maps";
import { canonicalJson } from "#simulator/kernel/canonical";
import { readChart } from "#simulator/lab-kit/charts/finding-chart";
import { splitLinks } from "#simulator/lab-kit/guide";
import { studies } from "#simulations/index";
import { resolveStudySettings, sampleStudy } from "#simulator/lab-kit/charts/evaluate-study";
import { chartSeedCount, type Study, type StudySettings } from "#simulator/lab-kit/charts/study";
import { curveRequestFor, findingRequest, sampleCurves } from "#simulator/lab-kit/charts/study-curves";
import { runStudyTask } from "#simulator/lab-kit/charts/study-task";
import { flattenMarks, type TextMark } from "#simulator/views/draw/marks";
import { evaluateStudy } from "#test/support/evaluate-study";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { isOfSummer2021 } from "./summer-2021";
import { findMisprints } from "./printed-values";
import { oneIn } from "#test/support/sample";
import { testedStudies } from "../selection";

const panels = [
  { width: 328, height: 480 },
  { width: 600, height: 560 },
  { width: 1200, height: 540 },
] as const;

/** Caches every sample, because a study's claims and charts ask for many of the same ones. */
function withSharedSamples(study: Study): Study {
  const measures = study.measures.map((measure) => {
    const cache = new Map<string, number>();
    const of = (settings: StudySettings, _?: unknown, seed = 1): number =>
      getOrInsert(cache, canonicalJson([settings, seed]), () => sampleStudy(study, measure.id, settings, seed));
    return { ...measure, of };
  });
  return { ...study, measures };
}

function chartOf(study: Study, finding: Study["findings"][number], seeds: number) {
  const settings = resolveStudySettings(study, finding.at);
  const request = findingRequest(study, { at: finding.at, over: finding.over! }, settings, seeds);
  const samples = runToEnd(sampleCurves(study, request));
  return { chart: readChart(study, finding, samples), samples };
}

const averagedFindings = new Set(
  oneIn(
    24,
    testedStudies.flatMap(({ findings }) => findings),
    1,
  ),
);

/** These findings claim that a setting makes no difference, so their checks must fail if it makes one. */
const levelFindings = [
  "bandits/together",
  "durability/elsewhere",
  "grpc-real/cancel",
  "learning/dead-heat",
  "timestamps/versions",
];

type Distortion = (value: number, all: readonly number[], index: number) => number;

const effectRemovals: Readonly<Record<string, Distortion>> = {
  reversed: (value, all) => Math.min(...all) + Math.max(...all) - value,
  "levelled down": (_, all) => Math.min(...all),
  "levelled up": (_, all) => Math.max(...all),
};
const effectAdditions: Readonly<Record<string, Distortion>> = {
  "made to differ": (value, _, index) => (index === 0 ? 2 * value + 1 : value),
};

/** Names the distortions that a finding's check overlooks. Each applies to every measure that the check compares. */
function overlooked(study: Study, { id, at, holds }: Study["findings"][number]): readonly string[] {
  const settings = resolveStudySettings(study, at);
  const read = new Map<string, Map<string, number>>();
  const valuesOf = (measure: string) => getOrInsert(read, measure, () => new Map<string, number>());
  const check = (distort: Distortion): boolean =>
    holds((measure, more) => {
      const changed = { ...settings, ...(more as StudySettings) };
      const key = canonicalJson(changed);
      const values = valuesOf(measure);
      const value = getOrInsert(values, key, () => evaluateStudy(study, measure, changed));
      return values.size > 1 ? distort(value, [...values.values()], [...values.keys()].indexOf(key)) : value;
    });
  check((value) => value);
  if ([...read.values()].every(({ size }) => size === 1)) return [];
  const distortions = levelFindings.includes(`${study.id}/${id}`) ? effectAdditions : effectRemovals;
  return Object.keys(distortions).filter((name) => check(distortions[name]!));
}

describe.each(testedStudies.map((study) => [study.id, withSharedSamples(study)] as const))("study %s", (_, study) => {
  it("has a kebab-case id, a session and a list of simplifications", () => {
    expect(study.id).toMatch(/^[a-z][a-z0-9-]*$/);
    expect(study.session).toMatch(/^[a-z][a-z0-9-]*$/);
    expect(study.simplifications.length).toBeGreaterThan(0);
  });

  it("computes every measure at its default settings, and cites a source for every published value", () => {
    const settings = resolveStudySettings(study, {});
    for (const { id, paper } of study.measures) {
      expect(evaluateStudy(study, id, settings, 1), id).not.toBeNaN();
      if (paper) expect(paper.source, id).toMatch(/§|Table|Figure|Fig\.|p\. /);
    }
  });

  it.each(study.findings.map((finding) => [finding.id, finding] as const))(
    "confirms finding %s",
    (__, { at, over, exhibit, holds }) => {
      const settings = resolveStudySettings(study, at);
      expect(settings, "nothing is set that cannot be").toMatchObject(at);
      expect(
        holds((measure, more = {}) => evaluateStudy(study, measure, { ...settings, ...(more as typeof settings) })),
      ).toBe(true);
      if (exhibit !== undefined)
        expect(study.exhibits?.(settings, 1).some(({ title }) => title.startsWith(exhibit))).toBe(true);
      if (over)
        expect([
          study.parameters.some(({ id }) => id === over.parameter),
          study.measures.some(({ id }) => id === over.measure),
        ]).toEqual([true, true]);
    },
  );

  if (isOfSummer2021(study))
    it("has no check that passes with its effect reversed, or with its cause removed", () => {
      const lax = study.findings.flatMap((finding) => overlooked(study, finding).map((how) => `${finding.id}, ${how}`));
      expect(lax).toEqual([]);
    });

  it.each(study.findings.flatMap((finding) => (finding.over ? [[finding.id, finding] as const] : [])))(
    "prints each value of finding %s at its own point",
    (__, finding) => {
      // One run per point is enough, unless the headline's point shows only in the mean. A rotating sample of findings
      // also gets the reader's number of runs, whose intervals may overrule the headline.
      let { chart, samples } = chartOf(study, finding, 1);
      if (!finding.picture && (chart.isNeutral || averagedFindings.has(finding))) {
        ({ chart, samples } = chartOf(study, finding, chartSeedCount(study)));
        expect(chart.isNeutral, "the headline holds at the finding's own settings").toBe(false);
      }
      for (const size of panels) {
        const marks = chart.draw(size);
        expect([...findMisprints(chart, marks, samples), ...findTextProblems(marks, size)], `${size.width} px`).toEqual(
          [],
        );
      }
    },
  );

  it("has no dead link in its guide", () => {
    const links = study.guide
      .flatMap(({ paragraphs }) => paragraphs.flatMap((paragraph) => splitLinks(paragraph)))
      .flatMap((passage) => (passage.kind === "link" ? [passage.scenario] : []));
    expect(links.filter((link) => !study.findings.some(({ id }) => id === link))).toEqual([]);
  });
});

describe("the check of printed values", () => {
  /** Returns what the check finds after two texts of a study's first plot have changed places. */
  function afterSwapping(id: string, pick: (texts: readonly TextMark[]) => readonly TextMark[]): readonly string[] {
    const study = studies.find((one) => one.id === id)!;
    const { chart, samples } = chartOf(
      study,
      study.findings.find(({ over }) => over)!,
      1,
    );
    const marks = flattenMarks(chart.draw(panels[1]));
    const [a, b] = pick(marks.filter((mark) => mark.kind === "text"));
    const swapped = marks.map((mark) =>
      mark === a ? { ...a, text: b!.text } : mark === b ? { ...b, text: a!.text } : mark,
    );
    return findMisprints(chart, swapped, samples);
  }

  it("finds values at the wrong dot or bar", () => {
    expect(
      afterSwapping("commit-wait", (texts) => texts.filter(({ halo, colour }) => halo && colour === "ink")),
    ).toHaveLength(2);
    expect(afterSwapping("emergent-consensus", (texts) => texts.filter(({ x, bold }) => x > 0 && bold))).toHaveLength(
      2,
    );
  });

  it("finds a headline that disagrees with its chart", () => {
    const study = studies.find(({ id }) => id === "emergent-consensus")!;
    const { chart, samples } = chartOf(
      study,
      study.findings.find(({ over }) => over)!,
      1,
    );
    const headline = chart.headline.map((span) => (span.cites ? { ...span, text: "30 times" } : span));
    expect(findMisprints({ ...chart, headline }, chart.draw(panels[1]), samples)).toHaveLength(1);
  });
});

it("the elections study caps an election that nobody wins at 10,000 ms", () => {
  const study = studies.find(({ id }) => id === "elections")!;
  expect(evaluateStudy(study, "longest", resolveStudySettings(study, { spread: 0, servers: 15 }), 1)).toBe(10_000);
});

it("the commit-wait study produces its three-row table with 50 participants", () => {
  const study = studies.find(({ id }) => id === "commit-wait")!;
  const [table] = study.exhibits?.(resolveStudySettings(study, { participants: 50 }), 1) ?? [];
  expect(table?.kind === "table" && table.rows.map(([where]) => where)).toHaveLength(3);
});

it("the bandits study includes the selected region even when only three regions are simulated", () => {
  const study = studies.find(({ id }) => id === "bandits")!;
  const ask = (measure: string, at: object): number =>
    evaluateStudy(study, measure, resolveStudySettings(study, { regions: 3, replicas: 1, learning: 1, ...at }), 1);
  expect(ask("there", { whose: "Sydney" }), "seconds until its writes are everywhere").toBeGreaterThan(0);
  expect(
    ask("reached", { incident: "cut", where: "Sydney" }),
    "replicas that a write reaches, in per cent",
  ).toBeLessThan(100);
  expect(ask("there", { incident: "cut", where: "Sydney", whose: "Sydney" }), "they never are everywhere").toBeNaN();
});

it("the cell-failures study caps failed racks at the number of racks, even with a setting meant for disks", () => {
  const study = studies.find(({ id }) => id === "cell-failures")!;
  const ofDisks = study.findings.find(({ id }) => id === "disks")!;
  const ofRacks = curveRequestFor(study, ofDisks.over!, { ...ofDisks.at, what: "racks" }, 1);
  expect(ofRacks.over.values).toEqual(Array.from({ length: 15 }, (_, failed) => failed));
  expect(evaluateStudy(study, "unavailable", { ...ofRacks.settings, failed: 3200 })).toBe(1);
});

describe("the parrots study with a user's text", () => {
  const parrots = studies.find(({ id }) => id === "parrots")!;
  const story = (lines: number): string =>
    Array.from({ length: lines }, (_, at) => `Zum ${["Glück", "Haus", "Fluss"][at % 3]}, wort${(at * at) % 97}.`).join(
      "\n",
    );

  it("trains on that text, with the same results in the worker and in the page", () => {
    const own = parrots.ofText!(story(2000));
    const question = curveRequestFor(own, own.findings[1]!.over!, resolveStudySettings(own, {}), 1);
    const ends = [
      runStudyTask(own, { curve: question }),
      runStudyTask(parrots, { curve: question, text: own.text! }),
    ].map((work) => {
      let step = work.next();
      while (!step.done) step = work.next();
      return step.value;
    });
    expect(ends[1]).toEqual(ends[0]);
    // "zum" and the punctuation are predictable from the preceding words.
    expect(evaluateStudy(own, "heldOut", resolveStudySettings(own, { order: 3 }))).toBeLessThan(
      evaluateStudy(own, "heldOut", resolveStudySettings(own, { order: 1 })) / 3,
    );
    for (const { id } of own.measures)
      expect(evaluateStudy(own, id, resolveStudySettings(own, {}), 1), id).not.toBeNaN();
    const picture = own.findings[0]!.picture!;
    const stitched = picture.compute(resolveStudySettings(own, {}), 1, { text: "" });
    expect(picture.describe(stitched)).toMatch(/wrote: “zum glück, wort/);
  });

  it("rejects a text that is too short, and gives its word count", () => {
    expect(() => parrots.ofText!("Once upon a time.")).toThrow(
      "This text has 5 words, but the model needs at least 2,000.",
    );
  });
});
