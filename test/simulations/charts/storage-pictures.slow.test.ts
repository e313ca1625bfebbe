// Checks that the storage charts' diagrams match the runs that they draw.
import { describe, expect, it } from "vitest";
import { seededChoose } from "#simulator/kernel/choice-source";
import { diskCount, type Settings, simulateLifetime } from "#simulations/charts/cell-years/cell";
import { disksDownOn, failureLog } from "#simulations/charts/cell-years/disks";
import { openPicture } from "./drawn-picture";

describe("a volume's year", () => {
  it("is overloaded in exactly the weeks in which its reads exceed the limit of warm storage", () => {
    const { rows, texts, headline } = openPicture("placement");
    const overloaded = rows.filter(([, reads, tier]) => tier === "warm" && Number(reads) > 20);
    expect(overloaded).toHaveLength(40);
    expect(texts).toEqual(expect.arrayContaining(["Overloaded for 40 weeks", "Never overloaded"]));
    expect(headline).toMatch(/works for ordinary photos, but a celebrity’s, kept together, overload/);
  });

  it("shows ordinary photos first, then the celebrity's, and the learner last", () => {
    const verdicts = ["", ".", ".."].map((text) =>
      openPicture("placement", {}, { input: { text } }).texts.filter((words) => /overloaded/i.test(words)),
    );
    expect(verdicts).toEqual([
      ["Ordinary photos: never overloaded"],
      ["Overloaded for 40 weeks"],
      ["Overloaded for 40 weeks", "Never overloaded"],
    ]);
  });

  it("draws the celebrity's reads before they are tried", () => {
    expect(openPicture("placement", {}, { input: { text: "" } }).texts).toContain("A celebrity’s photos?");
  });

  it("is a rediscovered one if there are revivals but no celebrities", () => {
    const { headline } = openPicture("placement", { creators: 0, revivals: 10 });
    expect(headline).toMatch(/ordinary photos overload the cheap storage for \d+ weeks/);
  });

  it("follows ordinary photos if there are no celebrities, and finds a celebrity's from 1 %", () => {
    expect(openPicture("placement", { creators: 0 }).headline).toMatch(/ordinary photos without overloading/);
    expect(openPicture("placement", { creators: 1 }).headline).toMatch(/celebrity/);
  });
});

describe("a cell's life", () => {
  it("identifies as many distinct disks as the simulation has down", () => {
    const settings: Settings = { rate: 60, rebuild: 30, outages: 12, dead: 5, placement: "any", parity: 4, years: 1 };
    const life = simulateLifetime(settings, seededChoose(1));
    const log = failureLog(life, settings.rebuild);
    for (const { day, down } of life.events.filter((_, at) => at % 50 === 0))
      expect(new Set(disksDownOn(log, day)).size).toBe(down);
    expect(log.disks.every((disk) => disk >= 0 && disk < diskCount)).toBe(true);
  });

  it("draws a dot for each disk that a power cut takes down, and the run's own risk", () => {
    const { headline, texts, marks, rows, measure } = openPicture("cell-years");
    const down = Number(/(\d+) disks down at once/.exec(headline)?.[1]);
    const dots = marks.flatMap((mark) =>
      mark.kind === "path" && mark.stroke === "red" ? (mark.d.match(/h\.01/g) ?? []) : [],
    );
    expect(dots).toHaveLength(down);
    expect(texts).toContain(`${down} disks down`);
    expect(Math.max(...rows.map(([, most]) => Number(most)))).toBe(measure("most"));
    expect(texts.at(-1)).toContain(`${Math.round(100 * measure("chance"))} % with them`);
  });

  it("calls a power cut dangerous only if it is", () => {
    expect(openPicture("cell-years").headline).toMatch(/The danger is a power cut/);
    expect(openPicture("cell-years", { placement: "groups" }).headline).toMatch(/almost always survives/);
    expect(openPicture("cell-years", { parity: 1 }).headline).toMatch(/Even without power cuts/);
  });
});

describe("a file's versions", () => {
  it.each([
    { policy: "landmarks" },
    { policy: "landmarks", newest: false },
    { policy: "safe", noticed: 6 },
    { policy: "safe", noticed: 8 },
  ])("are drawn as the chart measures them, with %o", (at) => {
    const { headline, marks, measure } = openPicture("elephant", at);
    const blocks = marks.filter((mark) => mark.kind === "rect").filter(({ radius }) => radius === 1.5);
    const kept = blocks.filter(({ fill }) => typeof fill === "string");
    expect((100 * kept.length) / blocks.length).toBeCloseTo(measure("kept"));
    expect(headline).toContain(`${kept.length} of ${blocks.length} versions`);
    expect(headline.endsWith("is still there.")).toBe(measure("found") === 100);
  });
});

describe("a cooling photo", () => {
  it("draws a square for each gigabyte that the durability chart computes", () => {
    const { marks } = openPicture("placement/cooling");
    const squares = marks.filter(
      (mark) => mark.kind === "rect" && mark.fill && mark.width === mark.height && mark.width > 10,
    );
    const { measure } = openPicture("durability/elsewhere");
    expect(squares).toHaveLength(
      Math.round(10 * (measure("overhead", { scheme: "haystack" }) + measure("overhead", { scheme: "xor" }))),
    );
  });

  it("says that day-old photos overload only a disk that holds nothing else", () => {
    expect(openPicture("placement/cooling", {}, { input: { text: "0" } }).headline).toBe(
      "At a day old, photos would overload a disk 72 times over, if it held nothing else.",
    );
  });

  it("stays finished when the reader drags it back", () => {
    const { picture, data, headline } = openPicture("placement/cooling", {}, { input: { text: "80" } });
    expect([picture.next!(data), headline]).toEqual([undefined, expect.stringContaining("At a day old")]);
  });
});

describe("the codes in miniature", () => {
  const rowsAfter = (target: string, text: string) => openPicture(target, {}, { input: { text } }).rows;

  it("recovers dragged values from the parity alone, and nothing from one point", () => {
    const values = (text: string) => rowsAfter("durability/line", text).map(([, value]) => value);
    expect(values("kA03")).toEqual(["30", "20", "10", "0"]);
    expect(values("kA031")).toEqual(["unknown", "unknown", "10", "unknown"]);
  });

  it("recovers a photo's pixel from the other two datacentres, and nothing from one", () => {
    const bits = (text: string) => rowsAfter("durability/xor", text).map(([, value]) => value);
    const [moon, buddy, both] = bits("");
    expect(Number.parseInt(moon!, 2) ^ Number.parseInt(buddy!, 2)).toBe(Number.parseInt(both!, 2));
    expect(bits("0")).toEqual([moon, buddy, both]);
    expect(bits("02")).toEqual(["unknown", buddy, "unknown"]);
  });

  it("rests on the bad batch, and gives no odds beside the lost building, which they leave out", () => {
    const verdicts = (input?: { text: string }) =>
      openPicture("durability/elsewhere", {}, input && { input }).texts.filter((text) =>
        /photo (safe|lost)|^Loss/i.test(text),
      );
    expect(verdicts()).toEqual([
      expect.stringMatching(/^With neither: photo lost \(9 blocks left, 10 needed\)\. Risk/),
      "✓ Photo safe: 13 blocks left, 10 needed",
      expect.stringMatching(/^Loss to disk failures/),
      "✓ Photo safe: rebuilt from B and X",
      expect.stringMatching(/^Loss to disk failures/),
    ]);
    expect(verdicts({ text: ".!" })).toEqual([
      "With neither: photo lost (0 blocks left, 10 needed)",
      "× Photo lost: 0 blocks left, 10 needed",
      "✓ Photo safe: rebuilt from B and X",
    ]);
  });
});
