// Checks that the diagrams of the retry storm and of Protobuf's bytes match the underlying runs.
import { describe, expect, it } from "vitest";
import { sum } from "#base/numbers";
import type { Storm } from "#simulations/charts/grpc/retries-picture";
import { sizeOf } from "#simulations/charts/grpc/old-message";
import { personExchange } from "#simulations/charts/grpc/person";
import protobuf from "#simulations/charts/grpc/protobuf.lab";
import { evaluateStudy } from "#test/support/evaluate-study";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { openPicture } from "./drawn-picture";

describe("the retry storm", () => {
  it.each([100, 60, 10, 0])("draws one envelope per request when %i % of them fail", (fails) => {
    const { data, marks, texts } = openPicture<Storm>("grpc-retries/storm", { fails });
    const requests = [data.unthrottled, data.throttled].map((calls) => sum(calls.map(({ attempts }) => attempts)));
    const envelopes = marks.filter((mark) => mark.kind === "rect" && (mark.fill === "blue" || mark.fill === "orange"));
    expect(envelopes).toHaveLength(sum(requests));
    expect(texts.filter((text) => text.startsWith("40 calls"))).toEqual(
      requests.map((count) => `40 calls become ${count} requests`),
    );
  });

  it("stops retrying once half of the tokens are gone (A6)", () => {
    const { data, headline } = openPicture<Storm>("grpc-retries/storm");
    expect(data.throttled.slice(0, 3).map(({ attempts, tokens }) => [attempts, tokens])).toEqual([
      [4, 6],
      [1, 5],
      [1, 4],
    ]);
    expect(headline).toMatch(/four times its usual load. Throttling stops them/);
    expect(openPicture("grpc-retries/storm", { tokens: 1000 }).headline).toContain("saves nothing");
  });
});

it.each([
  [140, "DEADLINE_EXCEEDED", "€250.00"],
  [160, "DEADLINE_EXCEEDED", "€208.00"],
  [200, "DEADLINE_EXCEEDED", "€208.00"],
  [220, "OK", "€208.00"],
])("with a deadline of %i ms, the shop is told %s and Ada's balance is %s", (deadline, status, balance) => {
  expect(openPicture("grpc-deadlines/payment", { deadline }).texts).toEqual(expect.arrayContaining([status, balance]));
});

describe("the Protobuf message", () => {
  const values = new Set(["15", "42"]);
  const bytesIn = (texts: readonly string[]) => texts.filter((text) => /^[\da-f]{2}$/.test(text) && !values.has(text));

  const personBytes = sizeOf(personExchange.map(({ wire }) => wire));

  it("draws the bytes of the encoding guide, and the discount that is read as paid", () => {
    const { texts, headline } = openPicture("protobuf/reused");
    expect(bytesIn(texts).join(" ")).toBe("0a 03 41 64 61 10 0f 18 96 01");
    expect(texts).toEqual(expect.arrayContaining(["discount", "paid", "true", "Wrong, and no error is raised"]));
    expect(headline).toContain("a discount of 15 is read as “paid”");
  });

  it.each(protobuf.findings.map(({ id }) => id))("%s: draws every byte legibly, whatever the amount", (id) => {
    for (const amount of [-1_000_000, 0, 300])
      for (const size of [
        { width: 328, height: 480 },
        { width: 480, height: 540 },
      ]) {
        const { texts, settings, picture, data } = openPicture(`protobuf/${id}`, { amount }, size);
        const bytes = id === "person" ? personBytes : evaluateStudy(protobuf, "bytes", settings);
        expect(bytesIn(texts)).toHaveLength(bytes);
        expect(findTextProblems(picture.draw(data, { ...size, progress: 1 }), size)).toEqual([]);
      }
  });

  it("lights both of a field's cards when its bytes are pointed at", () => {
    const lit = (pointed?: string) =>
      openPicture("protobuf/reused", {}, { pointed }).marks.flatMap((mark) =>
        mark.kind === "rect" && mark.stroke === "bright" ? [mark.x > 200 && mark.x < 400] : [],
      );
    expect([lit(), lit("1")]).toEqual([[], [true, true]]);
  });
});
