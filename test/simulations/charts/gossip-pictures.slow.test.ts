// Checks that the anti-entropy charts' diagrams match the runs that they draw.
import { describe, expect, it } from "vitest";
import { sum } from "#base/numbers";
import { countSquares, openPicture } from "./drawn-picture";

describe("the maps of one write", () => {
  it("print the latency and the share of calls that the chart measures", () => {
    const { texts, headline, measure } = openPicture("bandits");
    expect(texts).toContain(`${Math.round(measure("crossing"))} % of calls leave their continent`);
    expect(headline).toContain(`writes spread in ${measure("visibility").toFixed(1)} s instead of 2.3 s`);
  });

  it("race to all 45 replicas, and stop each watch near its run's mean", () => {
    const watches = (view: object) =>
      openPicture("bandits", {}, view).texts.flatMap((text) => {
        const [, count, seconds] = /^(\d+) of 45 in ([\d.]+)/.exec(text) ?? [];
        return count ? [[Number(count), Number(seconds)]] : [];
      });
    expect(watches({ cursor: 0 })).toEqual([
      [1, 0],
      [1, 0],
    ]);
    expect(watches({})).toEqual([
      [45, expect.closeTo(2.3, 0.5)],
      [45, expect.closeTo(1.8, 0.5)],
    ]);
  });

  it("do not claim that replicas learn their neighbours when the reward ignores speed", () => {
    expect(openPicture("bandits", { reward: "any-speed" }).headline).toMatch(/^On average, writes slow down/);
  });

  it("show only the random race until the reader starts the one without a bonus", () => {
    const { headline, texts, rows } = openPicture("bandits/no-speed", {}, { input: { text: "" } });
    expect(headline).not.toMatch(/slow/);
    expect(texts.filter((text) => /of 45|of calls/.test(text))).toHaveLength(2);
    expect(new Set(rows.map((row) => row.at(-1)))).toEqual(new Set(["not started"]));
  });
});

describe("the stomped writes", () => {
  it("are one square each, and match the wins that the chart measures", () => {
    const { marks, rows, measure } = openPicture("stomping");
    expect([countSquares(marks, "blue"), countSquares(marks, "red")]).toEqual([600, 600]);
    for (const [where = "", , , , share] of rows) expect(share).toBe(`${Math.round(measure("wins", { where }))} %`);
  });

  it.each([
    [{}, /Mumbai has the lowest, so all its writes get stomped/],
    [{ numbering: "reversed" }, /Oregon has the lowest/],
    [{ rule: "hashed" }, /Every region keeps about half/],
    [{ rule: "first" }, /Virginia keeps \d\d %/],
    [{ within: 2000 }, /the newer version wins/],
    [{ rule: "coin" }, /disagree after 100 %/],
  ])("have the right headline with %o", (at, headline) => {
    expect(openPicture("stomping", at).headline).toMatch(headline);
  });

  it("open on a conflict of the run", () => {
    expect(openPicture("stomping").texts.filter((text) => text.startsWith("→"))).toEqual([
      expect.stringMatching(/^→ \d\s%$/),
      expect.stringMatching(/^→ (9\d|100)\s%$/),
    ]);
    expect(openPicture("stomping", { numbering: "reversed" }).texts[0]).toBe("Oregon’s write, ID 1");
  });
});

describe("the grid of sites", () => {
  it.each([{}, { way: "pull" }, { tires: "coin", k: 2, sites: 37 }])("colours the residue red with %o", (at) => {
    const { marks, headline, settings, measure } = openPicture("rumours", at);
    const missed = Math.round(measure("residue") * Number(settings.sites));
    expect(countSquares(marks, "red")).toBe(missed);
    expect(countSquares(marks, "blue")).toBe(Number(settings.sites) - missed);
    expect(headline).toContain(`so ${missed} of`);
  });

  it("counts one spreading site for each message that is pushed", () => {
    const { rows, measure } = openPicture("rumours");
    expect(sum(rows.map(([, , spreading]) => Number(spreading)))).toBe(Math.round(1000 * measure("traffic")));
  });

  it("shows the sites that are spreading at the cursor", () => {
    const { marks, rows } = openPicture("rumours", {}, { cursor: 10 });
    expect(countSquares(marks, "orange")).toBe(Number(rows[10]?.[2]));
    expect(countSquares(marks, "orange")).toBeGreaterThan(100);
    expect(countSquares(marks, "red")).toBe(0);
  });
});

it("the calls to a slowed region are drawn beside those of a run without the fault", () => {
  const { headline, measure, texts } = openPicture("bandits/world-changes");
  const [slowed, control] = [...headline.matchAll(/([\d.]+) %/g)].map(([, share]) => Number(share));
  expect(texts).toContain("No incident");
  expect(slowed).toBeCloseTo(measure("attention"), 1);
  expect(control).toBeCloseTo(measure("attention", { incident: "none" }), 1);
});
