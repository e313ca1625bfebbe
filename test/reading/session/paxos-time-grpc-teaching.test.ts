// Checks the runs and pictures that the guides to time and gRPC rely on. Their written answers are in
// test/sessions.
import { describe, expect, it } from "vitest";
import { links, relationOf } from "#simulations/charts/happened-before/figure";
import { findLab } from "#simulations/index";
import { playCue } from "#simulator/lab-kit/story/cue-run";
import { openPicture } from "#test/simulations/charts/drawn-picture";
import { findTextProblems } from "#test/simulator/views/text-problems";

const played = (name: string, text: string) => openPicture(name, {}, { input: { text } });

it("Spanner's write waits 8 ms, and ten seconds if its leader crashes", () => {
  const spanner = findLab("spanner")!;
  const target = { lab: "spanner", scenario: "one-write", moment: "waits" };
  const { run: intact, to: waiting } = playCue(spanner, target, {});
  expect(intact.events[5]!.at - intact.events[0]!.at).toBeCloseTo(8, 0);
  const { run, to } = playCue(spanner, target, { fault: { type: "crash", node: "A1" }, until: "7" });
  expect((run.events[to - 1]!.at - run.events[waiting]!.at) / 1000).toBeCloseTo(10, 0);
});

describe("Lamport's Figure 1", () => {
  it("has the relations that the paper states", () => {
    expect(links.filter(([from, to]) => from.process !== to.process)).toHaveLength(6);
    expect([relationOf("p1", "r4"), relationOf("r4", "p1"), relationOf("q3", "p4")]).toEqual([
      "before",
      "after",
      "before",
    ]);
    expect(["q2", "q3", "q4"].map((event) => relationOf(event, "p3"))).toEqual(Array(3).fill("concurrent"));
  });

  it("opens on r₄, and ends on p₃ and q₃", () => {
    const { picture, data, headline } = played("happened-before/figure-1", "");
    expect(headline).toMatch(/^8 events happened before r₄/);
    const last = played("happened-before/figure-1", picture.next!(data)!.move);
    expect(last.headline).toMatch(/p₃ and q₃ .* concurrent/);
    expect(picture.next!(last.data)).toBeUndefined();
  });
});

describe("the payment", () => {
  it("sends the same messages to the same server from either language", () => {
    const python = played("grpc-real/stub", "p");
    const java = played("grpc-real/stub", "pj");
    expect(python.texts).toEqual(expect.arrayContaining(["payments.proto", "Stub", "order: 4200 cents", "receipt"]));
    expect(java.texts.filter((text) => !python.texts.includes(text))).toEqual([
      "Receipt receipt =",
      "stub.pay(order);",
    ]);
  });

  it("shows HTTP 200 before the question, and the status only in the trailers", () => {
    const before = played("grpc-real/status", "").texts;
    const after = played("grpc-real/status", "r").texts;
    expect(before).toContain("HTTP 200");
    expect(before).not.toContain("trailers");
    expect(after).toEqual(expect.arrayContaining(["trailers", "status OK", "INTERNAL"]));
  });

  it("reads the old discount as paid, but not before the question", () => {
    const before = played("protobuf/old-order", "");
    const after = played("protobuf/old-order", "r");
    expect(before.measure("bytes")).toBeLessThan(before.measure("json")!);
    const shown = [before.headline, before.texts, before.picture.describe(before.data)].join(" ");
    expect(shown).not.toMatch(/true|Wrong|“paid”/);
    expect(after.headline).toContain("a discount of 15 is read as “paid”");
  });
});

it.each([
  ["grpc-real/stub", ["", "p", "pj"]],
  ["grpc-real/status", ["", "r"]],
  ["protobuf/old-order", ["", "r"]],
  ["happened-before/figure-1", [..."abcdefghijklmno"]],
])("every state of %s is legible", (name, states) => {
  for (const size of [328, 480, 640, 860].map((width) => ({ width, height: width < 480 ? 480 : 540 })))
    for (const moves of states) {
      const { picture, data } = played(name, moves);
      expect(findTextProblems(picture.draw(data, { ...size, progress: 1 }), size), `${size.width}`).toEqual([]);
    }
});
