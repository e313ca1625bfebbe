// The closing article's model, its stored means, and the sentences that rest on them.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { mean } from "#base/numbers";
import { runToEnd } from "#base/generators";
import { computePicture } from "#simulator/lab-kit/charts/study-picture";
import { calmWorld, changesIn, periods, TYPICAL_SEED } from "#simulations/charts/bandits/bench";
import { benchLayout, benchMap } from "#simulations/charts/bandits/bench-map";
import { Network } from "#simulations/charts/bandits/conditions";
import { contenders, Ranking } from "#simulations/charts/bandits/contenders";
import { formatLag } from "#simulations/charts/bandits/scoreboard";
import { regionIndex } from "#simulations/charts/bandits/settings";
import { storedLags } from "#simulations/charts/bandits/stored-lags";
import {
  meanLag,
  ranked,
  savingOf,
  savingOnSurprises,
  SEEDS,
  surpriseIds,
  winnersOf,
} from "#simulations/charts/bandits/stored-results";
import { flattenMarks } from "#simulator/views/draw/marks";
import { plainText } from "#simulator/views/draw/rich-text";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { openPicture } from "./drawn-picture";
import { lagOf, storedExperiments } from "./learning-lag";

const article = readFileSync("sessions/summer-2021/7-when-to-learn.md", "utf8");
const atlantic = { slow: "Atlantic" };
const mumbai = { writers: "Mumbai" };

describe("the stored lags", () => {
  it.each(storedExperiments.map((experiment, nth) => ({ ...experiment, seed: (nth % SEEDS) + 1 })))(
    "match a fresh run of $key with seed $seed",
    ({ key, at, seed }) => {
      const stored = storedLags[key]!.split(" ").map(Number);
      expect(stored).toHaveLength(SEEDS);
      expect(lagOf(at, seed), "run `STORE=1 npm run bench learning`").toBe(stored[seed - 1]);
    },
  );

  it("are within 0.01 s of their mean for the seed that the figures show", () => {
    for (const key of Object.keys(storedLags).filter((each) => /^(?:never|Atlantic|Mumbai) /.test(each))) {
      const lags = storedLags[key]!.split(" ").map(Number);
      expect(Math.abs(lags[TYPICAL_SEED - 1]! - mean(lags)), key).toBeLessThan(10);
    }
  });
});

describe("the closing article", () => {
  it.each([
    ["Calm", { period: "never" }],
    ["Atlantic", atlantic],
    ["Mumbai", mumbai],
  ] as const)("tabulates the means for %s", (name, change) => {
    expect(article).toContain(`| ${name} | ${ranked.map((each) => formatLag(meanLag(change, each))).join(" | ")} |`);
  });

  it("puts the learner within 1% of the fixed rule in a calm world", () => {
    expect(article).toContain("within 1% of each other");
    expect(Math.abs(savingOf({ period: "never" }, "learner").mean)).toBeLessThan(1);
  });

  it("gives the stopwatch four-fifths of the learner's gain over the Atlantic", () => {
    expect(article).toContain("four-fifths");
    expect(savingOf(atlantic, "stopwatch").mean / savingOf(atlantic, "learner").mean).toBeCloseTo(0.8, 1);
  });

  it("keeps the stopwatch within five points of the learner at every rate", () => {
    expect(article).toContain("never more than five percentage points");
    const gaps = periods.map((period) => savingOf({ period }, "learner").mean - savingOf({ period }, "stopwatch").mean);
    expect(Math.max(...gaps)).toBeLessThan(5);
  });

  it("reports the winners of each surprise", () => {
    expect(Object.fromEntries(surpriseIds.map((surprise) => [surprise, winnersOf({ surprise })]))).toEqual({
      cable: ["learner"],
      rollout: ["fixed", "stopwatch", "patched", "learner"],
      router: ["stopwatch", "patched", "learner"],
      sale: ["learner"],
      firewall: ["stopwatch", "patched"],
    });
  });

  it("averages the surprises to 7% for the learner and the patched rule, a third of the foreseen gain", () => {
    expect(article).toContain("the learner has 7% less lag than the fixed rule, and so does the patched rule");
    expect([savingOnSurprises("learner"), savingOnSurprises("patched")].map(Math.round)).toEqual([7, 7]);
    const foreseen = mean([atlantic, mumbai].map((change) => savingOf(change, "learner").mean));
    expect(savingOnSurprises("learner") / foreseen).toBeCloseTo(1 / 3, 1);
  });
});

describe("the network", () => {
  const regions = ["Paris", "Paris", "Tokyo", "Tokyo"].map(regionIndex);
  const fault = { between: { regions: [regionIndex("Paris")], replica: 1 }, delay: 500 };
  const delaysAt = (now: number) => {
    const network = new Network(regions, [{ from: 10, faults: [fault] }, { from: 20 }], 125);
    network.advanceTo(now);
    return regions.map((_, caller) => regions.map((__, peer) => network.link(caller, peer).delay / 500).join(""));
  };

  it("applies a fault on one replica to all its links, in both directions", () => {
    expect(delaysAt(10)).toEqual(["0100", "1011", "0100", "0100"]);
  });

  it.each([9, 20])("is healthy at %i, outside the fault's time", (now) => {
    expect(delaysAt(now).join("")).toBe("0".repeat(16));
  });
});

describe("a ranking", () => {
  const regions = ["Paris", "London", "Tokyo"].map(regionIndex);
  const favouriteAfterSlowCall = (id: keyof typeof contenders) => {
    const ranking = new Ranking(contenders[id], regions[0]!, regions, () => 0);
    ranking.learn({ region: regions[0]!, roundTrip: 1000, duration: 2200, delivered: 0 });
    return ranking.choose();
  };

  it("ignores a slow call under the fixed rule, and demotes its region under the others", () => {
    expect(ranked.map(favouriteAfterSlowCall).map((region) => regions.indexOf(region))).toEqual([0, 1, 1, 1]);
  });

  it("follows a region after its third write in a row, under the patched rule", () => {
    const ranking = new Ranking(contenders.patched, regions[0]!, regions, () => 0);
    const choices = [1, 2, 3].map(() => {
      ranking.receive(regions[2]!);
      return regions.indexOf(ranking.choose());
    });
    expect(choices).toEqual([0, 0, 2]);
  });
});

describe("the figures", () => {
  const sizes = [
    { width: 328, height: 320 },
    { width: 450, height: 380 },
    { width: 760, height: 500 },
  ];

  it.each(["atlantic", "patched", "rate", "super-spreader", "five-surprises", "surprises"])(
    "%s has no overlapping or clipped text",
    (id) => {
      const { picture, settings } = openPicture(`learning/${id}`);
      const data = runToEnd(computePicture(picture, settings));
      for (const size of sizes)
        expect(findTextProblems(picture.draw(data, { ...size, progress: 1 }), size), `${size.width} px`).toEqual([]);
    },
  );

  it("withholds every result while the surprises are sealed", () => {
    const { texts, rows, picture, data } = openPicture("learning/five-surprises");
    expect([...texts, ...rows.flat(), picture.describe(data)].join(" ")).not.toMatch(/\d\.\d\d s/);
  });

  it("undoes a click on a region with a second click", () => {
    const setsOfVirginia = (slow: string) =>
      flattenMarks(openPicture("learning/atlantic", { slow }).marks).flatMap((mark) =>
        mark.kind === "target" && mark.id === "Virginia" ? [mark.sets] : [],
      );
    expect(setsOfVirginia("Atlantic")).toEqual([{ slow: "Virginia" }]);
    expect(setsOfVirginia("Virginia")).toEqual([{ slow: "Atlantic" }]);
  });
});

/** Returns the headline and labels of a picture once its rivals have been run too. */
function finished(id: string, at: object = {}): string {
  const { picture, settings } = openPicture(`learning/${id}`, at);
  const data = runToEnd(computePicture(picture, settings));
  const marks = flattenMarks(picture.draw(data, { width: 600, height: 560, progress: 1 }));
  const labels = marks.flatMap((mark) => (mark.kind === "text" ? [mark.text] : []));
  return [picture.headline(data), ...labels].map((text) => plainText(text)).join("\n");
}

describe("the reward puzzle", () => {
  it("is solved by the answer that the article offers", () => {
    expect(finished("both-fines")).toMatch(/by 12\s% on all three meters/);
  });

  it.each([
    [1.25, 0],
    [1.75, 0],
    [0, 2.5],
    [0, 3],
  ])("is not solved by one slider, at speed %s and money %s", (speed, money) => {
    expect(finished("own-reward", { speed, money })).toMatch(/on (none|one|two) of the three meters/);
  });
});

describe("the map", () => {
  it.each(["stopwatch", "patched", "rate", "surprises"])("is left out of %s, whose point is a number", (id) => {
    expect(openPicture(`learning/${id}`).texts).not.toContain("Virginia");
  });

  it("sets the learner's calls on bad links beside the fixed rule's", () => {
    const texts = finished("atlantic");
    expect(texts).toMatch(/^Fixed rule: 4\s%\n1\s% of calls on bad links$/m);
    expect(texts).not.toContain("Tokyo");
  });

  it.each([
    ["atlantic", "Paris", "Slow the Atlantic down instead of Paris"],
    ["bench", "Virginia", "Repair Virginia"],
  ])("of %s says what a second click on %s does", (finding, slow, label) => {
    expect(openPicture(`learning/${finding}`, { slow }).marks).toContainEqual(expect.objectContaining({ label }));
  });

  it.each([
    [0, true],
    [1000, false],
  ])("of links that went bad at %i ms counts calls on them only if they were bad throughout", (from, isCounted) => {
    const conditions = { ...changesIn({ ...calmWorld, period: "30" }, TYPICAL_SEED)[0], from };
    const { map } = benchLayout({ width: 600, height: 500 }, 164);
    const marks = benchMap(map, { contender: "learner", calls: [], since: 0, conditions }, 1, "");
    expect(JSON.stringify(marks).includes("of calls on bad links")).toBe(isCounted);
  });

  it("shows each set of congested links beside the next", () => {
    const times = openPicture("learning/churn", { period: "30" }).texts.filter((text) =>
      text.endsWith("25 congested links"),
    );
    expect(times.map((text) => text.split(":")[0])).toEqual(["At first", "After 30 s", "After 60 s", "After 90 s"]);
  });
});

it.each(["bench", "patched"])("%s shows no mean before its minutes have played", (finding) => {
  const means = (progress: number) =>
    openPicture(`learning/${finding}`, {}, { progress }).texts.filter((text) => /^\d\.\d\d s$/.test(text));
  expect([0.5, 1].map((progress) => means(progress).length)).toEqual([0, 1]);
});

it("names no winner while a contest plays, and does not replay one whose world is unchanged", () => {
  const { picture, data } = openPicture("learning/patched");
  expect([undefined, data].map((previous) => picture.interim?.(data, previous))).toEqual([
    "Writers move to Mumbai after one minute. Watch the lag.",
    undefined,
  ]);
});
