// Compares the worked examples of “The Part-Time Parliament” with the numbers that the paper prints.
import { describe, expect, it } from "vitest";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import { openPicture } from "./drawn-picture";

/** Returns a picture's values for the margin, each on one line. */
function watchesOf(finding: string, at: object = {}): Record<string, string | undefined> {
  const { picture, data } = openPicture(`parliament/${finding}`, at);
  return Object.fromEntries(
    Object.entries(picture.watches!(data)).map(([name, watch]) => [name, watch?.text.replace("\n", " ")]),
  );
}

const quorums = Array.from({ length: 31 }, (_, nth) =>
  [..."ABGDE"].filter((_p, bit) => ((nth + 1) >> bit) & 1).join(""),
);

describe("Figure 1", () => {
  it("has the paper's decrees, quorums and voters, and the votes that its five paragraphs find", () => {
    expect(openPicture("parliament/ballots").rows).toEqual([
      ["2", "α", "{A,B,Γ,Δ}", "{Δ}", "null"],
      ["5", "β", "{A,B,Γ,E}", "{Γ}", "null"],
      ["14", "α", "{B,Δ,E}", "{B,E}", "2, α"],
      ["27", "β", "{A,Γ,Δ}", "{A,Γ,Δ}", "5, β"],
      ["29", "β", "{B,Γ,Δ}", "{B}", "27, β"],
    ]);
  });

  it("shows each MaxVote of ballot 27's quorum", () => {
    expect(openPicture("parliament/ballots").texts).toEqual(expect.arrayContaining(["null", "5, β", "2, α"]));
    expect(watchesOf("ballots")).toMatchObject({ priestVote: "Γ’s vote: 5, β", B3: "MaxVote is for β" });
    expect(watchesOf("ballots", { ballot: 14 })).toMatchObject({ vot: "vot: B,E", successful: "14 is not successful" });
  });

  it("does not say that a ballot waits for a vote that a promise may forbid", () => {
    const { headline } = openPicture("parliament/ballots", { ballot: 14, show: "parts" });
    expect(headline).toBe("Δ has not voted, so ballot 14 has not succeeded.");
  });

  it.each(["parts", "quorum", "votes"])(
    "does not use MaxVote in the view “%s”, which comes before its definition",
    (show) => {
      expect(openPicture("parliament/ballots", { ballot: 14, show }).texts.join(" ")).not.toMatch(/MaxVote|null/);
    },
  );

  it.each([1, 2, 3])("chooses both decrees without B%i, although the other two conditions hold", (nth) => {
    const { texts, measure } = openPicture("parliament/ballots", {
      ballot: 29,
      show: "votes",
      suppose: `withoutB${nth}`,
    });
    expect(measure("decrees")).toBe(2);
    expect(texts.filter((text) => /^. B\d$/.test(text))).toEqual(
      [1, 2, 3].map((each) => `${each === nth ? "✗" : "✓"} B${each}`),
    );
  });

  it("chooses β only with the last vote of ballot 27's quorum", () => {
    const chosen = (suppose: string) => openPicture("parliament/ballots", { suppose }).measure("decrees");
    expect(["begun", "open", "nothing"].map(chosen)).toEqual([0, 0, 1]);
  });

  it.each([
    [29, "nothing", ["E", "BE", "B"]],
    [30, "next", ["E"]],
  ])("lets ballot %i be for α only with a quorum that breaks B2", (ballot, suppose, expected) => {
    const watches = (quorum: string) => watchesOf("ballots", { ballot, suppose, quorum });
    const forAlpha = quorums.filter((quorum) => watches(quorum)["dec"] === "dec: α");
    expect(forAlpha.toSorted()).toEqual(expected.toSorted());
    for (const quorum of forAlpha) expect(watches(quorum)["B2"]).toBe("quorum misses 27’s");
  });

  it("has two winners once Δ votes late in ballot 14", () => {
    expect(watchesOf("ballots", { suppose: "late" })).toMatchObject({
      decided: "14 and 27: α and β",
      B3: "MaxVote α, not β",
    });
  });

  describe("in the proof of the lemma", () => {
    const stepsAt = (ballot: number, suppose: string) => {
      const watches = watchesOf("ballots", { ballot, suppose });
      return Array.from({ length: 11 }, (_, at) => watches[`step${at + 1}`]).filter(Boolean);
    };

    it("follows all eleven steps if C copied its decree from an earlier offender", () => {
      expect(stepsAt(29, "copied")).toEqual([
        "suppose C = 29",
        "ballot 29 > 27",
        "in both: Γ, Δ",
        "ballot 28 ≥ 27",
        "Γ’s vote in 28",
        "decree α = α",
        "decree α ≠ β",
        "ballot 28 > 27",
        "ballot 28 is in Ψ",
        "ballot 28 < 29",
        "29 is not the first",
      ]);
    });

    it.each([
      [29, "differs"],
      [28, "copied"],
    ])("stops at step 6 if C is %i and really is the first offender", (ballot, suppose) => {
      expect(stepsAt(ballot, suppose).slice(5)).toEqual(["B3 broken"]);
    });

    it("has no C in Figure 1 itself", () => expect(stepsAt(29, "nothing")).toEqual([]));

    it("marks ballot 28 as supposed and as breaking B3, and ticks no condition", () => {
      const { texts } = openPicture("parliament/ballots", { ballot: 29, suppose: "copied", show: "lemma" });
      expect(texts).toEqual(expect.arrayContaining(["28?", "breaks B3"]));
      expect(texts.join(" ")).not.toContain("✓");
    });
  });

  it("is dragged up and down, with a stop in each ballot's row", () => {
    const placed = placeMarks(openPicture("parliament/ballots").marks, 100, 10, 2);
    const { stops } = placed.find((mark) => mark.kind === "slider")!;
    const rows = stops.map(({ value }) => placed.find((mark) => mark.kind === "text" && mark.text === `${value}`)!);
    for (const [nth, { x }] of stops.entries())
      expect(Math.abs(rows[nth]!.y + rows[nth]!.height / 2 - x)).toBeLessThan(13);
  });
});

it.each([
  [{ act: "passed" }, "PPP--"],
  [{ group: 2 }, "PP-FF"],
  [{ group: 3 }, "PPPPP"],
  [{ act: "returned", ledger: "lost" }, "PP---"],
  [{ ledger: "lost" }, "PPFFF"],
])("under %o, the ledgers forbid Painting or guarantee Freedom as decree 37: %s", (at, initials) => {
  const entries = openPicture("parliament/ledgers", at).rows.map(([, , entry]) => entry!.replace("blank", "-")[0]);
  expect(entries.join("")).toBe(initials);
});

it.each([
  ["filled", 3, undefined],
  ["jumped", 6, "bad"],
  ["waiting", 6, undefined],
  ["ordered", 9, undefined],
  ["unordered", 4, "bad"],
])("with two taxes %s, the law is a tax of %i", (taxes, tax, tone) => {
  const { picture, data, texts } = openPicture("parliament/taxes", { taxes });
  expect(picture.watches!(data)["tax"]).toEqual({ text: `olive tax:\n${tax} drachmas`, tone });
  expect(texts).toContain(`The law: a tax of ${tax} drachmas`);
});

it("divides the 99 minutes into the paper's 22, 22 and 55", () => {
  expect(openPicture("parliament/minutes").texts.filter((text) => text.endsWith(" min"))).toEqual([
    "p times out: 22 min",
    "p is outbid: 22 min",
    "p succeeds: 55 min",
  ]);
});

it.each([
  [0, 0, 30],
  [0, 15, 15],
  [15, 14, 1],
  [15, 15, 0],
])("inspectors who stop %i minutes early and start %i late overlap for %i", (early, late, minutes) => {
  expect(watchesOf("inspector", { early, late })["overlap"]).toBe(`overlap ${minutes} min`);
});

it.each([
  ["plain", 76, "“illegal”"],
  ["plain", 77, "“legal”"],
  ["decree", 77, "“wait”"],
  ["decree", 86, "“legal”"],
  ["number", 276, "“wait”"],
  ["number", 277, "“legal”"],
  ["unnumbered", 276, "“illegal”"],
])("a %s inquiry to a ledger that ends at %i: %s", (inquiry, through, answer) => {
  expect(watchesOf("goats", { inquiry, through })["answer"]).toBe(`answer: ${answer}`);
});

it("marks the decrees that the goats' ledger leaves out", () => {
  const { texts } = openPicture("parliament/goats", { inquiry: "decree" });
  expect(texts.filter((text) => /^(\d+|…)$/.test(text))).toEqual(["76", "77", "…", "86", "87"]);
});

it("gives the new legislator a vote from decree 3255", () => {
  expect(openPicture("parliament/members").rows).toEqual([
    ["3253", "3250", "3 of 5"],
    ["3254", "3251", "3 of 5"],
    ["3255", "3252", "4 of 6"],
    ["3256", "3253", "4 of 6"],
  ]);
});
