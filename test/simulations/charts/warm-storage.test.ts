// Checks the pictures beside f4's paper against its Figure 4 and its arithmetic.
import { describe, expect, it } from "vitest";
import { openPicture } from "./drawn-picture";

describe("Figure 4, redrawn", () => {
  it.each([
    [{}, ["92 × 4 TB = 368", "20", "3 months"], "needs 4.6 disks’ worth"],
    [{ days: 60 }, ["25 × 4 TB = 100"], "needs 1.3 disks’ worth"],
    [{ days: 90 }, ["19 × 4 TB = 76"], "is within its limit"],
    [{ days: 90, terabytes: 8 }, ["19 × 8 TB = 152", "10"], "needs 1.9 disks’ worth"],
    [{ days: 30 }, ["39 × 4 TB = 156"], "needs 1.9 disks’ worth"],
    [{ days: 30, older: 3 }, ["39 × 1 + 5.2 × 3 TB = 54.6"], "is within its limit"],
    [{ type: "profile" }, ["640 × 4 TB = 2,560", "7 months"], "needs 32 disks’ worth"],
  ])("at %o, shows %o", (at, labels, verdict) => {
    const { texts, headline } = openPicture("warm-storage/load", at);
    expect(texts).toEqual(expect.arrayContaining(labels));
    expect(headline).toContain(verdict);
  });

  it("counts the disks for which it has no room", () => {
    const { marks, texts } = openPicture("warm-storage/load", { type: "profile" });
    const platters = marks.filter((mark) => mark.kind === "circle" && mark.radius === 10);
    expect(texts).toContain(`+${32 - platters.length}`);
  });
});

describe("the replication factors", () => {
  it("are the paper's (§4.1, §5.4)", () => {
    const products = openPicture("warm-storage/factor").texts.filter((text) => text.includes(" = "));
    expect(products).toEqual(["3 × 1.2 = 3.6", "1 × 1.4 = 1.4", "2 × 1.4 = 2.8", "1.5 × 1.4 = 2.1"]);
  });

  it("fill only this volume's half of the XOR", () => {
    const { marks } = openPicture("warm-storage/factor");
    const blocks = marks.filter((mark) => mark.kind === "rect").filter(({ height }) => height > 12);
    expect(blocks.filter(({ fill }) => fill === "teal")).toHaveLength(7);
    expect(blocks.filter(({ stroke }) => stroke === "teal")).toHaveLength(7);
  });

  it.each([
    [65, "39.3 PB and 87.9 PB"],
    [50, "30.2 PB and 67.6 PB"],
  ])("on %i PB, save %s (§6.5)", (petabytes, savings) => {
    expect(openPicture("warm-storage/savings", { petabytes }).headline).toContain(savings);
  });
});
