// Versions are identified by their file names alone, so the names must be unique and ordered.
import { describe, expect, it } from "vitest";
import { isRetained } from "#simulations/protocols/cleaner/protocol";
import { paperRetention } from "#simulations/protocols/cleaner/state";
import {
  isIntact,
  nextVersion,
  parseFileNameTimestamp,
  type FileVersion,
  versionAt,
  parseVersionNames,
} from "#reading/notes/versions";

const start = Date.UTC(2030, 0, 31, 10, 20);

/** Returns the versions recorded when a file holds each of `texts` in turn, by default one minute apart. */
function after(texts: readonly string[], clock = (index: number) => start + index * 60_000): readonly FileVersion[] {
  return texts.reduce<readonly FileVersion[]>((all, text, index) => {
    const next = nextVersion(all, text, clock(index), ".md");
    return parseVersionNames([...all, ...(next ? [next] : [])].map(({ name }) => name).toReversed());
  }, []);
}

describe("file versions", () => {
  it("records a version for every change, including reverting and emptying the file", () => {
    const texts = ["", "a", "a", "b", "a", "", "a"];
    const versions = after(texts);
    expect(versions.map((version) => ["a", "b", ""].find((text) => isIntact(version, text)))).toEqual([
      "a",
      "b",
      "a",
      "",
      "a",
    ]);
    expect(versions.map(({ time: taken }) => (taken - start) / 60_000)).toEqual([1, 3, 4, 5, 6]);
  });

  it("keeps versions in order when the clock is set back", () => {
    const versions = after(["a", "b", "c"], (index) => start - index * 60_000);
    expect(versions.map((version) => ["a", "b", "c"].find((text) => isIntact(version, text)))).toEqual(["a", "b", "c"]);
  });

  it("treats a version as current from its timestamp until the next version", () => {
    const versions = after(["a", "b"]);
    expect(versionAt(versions, start - 1)).toBeUndefined();
    expect(
      [start, start + 59_999, start + 60_000, Infinity].map((time) =>
        versions.indexOf(versionAt(versions, time) as FileVersion),
      ),
    ).toEqual([0, 0, 1, 1]);
    expect(parseFileNameTimestamp("2030-01-31T10.20.00.000Z.md")).toBe(start);
  });

  it("ignores files whose names are not version names", () => {
    expect(
      parseVersionNames([
        "2030-01-31T10.20.00.000Z.md",
        "2030-13-31T10.20.00.000Z.abc.md",
        "2030-01-31T10.20.00.000Z.abc.md.tmp",
        "notes.md",
        "",
      ]),
    ).toEqual([]);
  });

  it("deduplicates a change that two windows stored", () => {
    const names = [
      "2030-01-31T10.20.00.000Z.abc.md",
      "2030-01-31T10.20.00.007Z.abc.md",
      "2030-01-31T10.21.00.000Z.def.md",
    ];
    expect(parseVersionNames(names).map(({ name }) => name)).toEqual([names[0], names[2]]);
  });
});

describe("retention policies, applied daily", () => {
  /**
   * Applies the policy daily until day 365, and returns the surviving versions, each given as the day it was created.
   */
  const left = (policy: "all" | "safe" | "landmarks" | "one", made: readonly number[]): readonly number[] => {
    let kept = made;
    for (let now = Math.ceil(made.at(-1) ?? 0); now < 365; now++) {
      const ages = kept.map((each, index) => ({ made: each, replaced: kept[index + 1] ?? Infinity }));
      kept = kept.filter((_, index) => isRetained(ages, index, { ...paperRetention, policy }, now));
    }
    return kept;
  };
  const minute = 1 / 1440;
  const burst = [1, 1 + minute / 2, 1 + minute, 40];

  it("drops nothing under Keep All", () => expect(left("all", burst)).toEqual(burst));
  it("keeps the last of a burst of changes under Keep Landmarks", () =>
    expect(left("landmarks", burst)).toEqual([1 + minute, 40]));
  it("keeps only the current version under Keep Safe and Keep One", () => {
    expect(left("safe", burst)).toEqual([40]);
    expect(left("one", burst)).toEqual([40]);
  });
});
