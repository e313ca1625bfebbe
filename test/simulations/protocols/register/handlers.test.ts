// The two phases of a read or a write, one message at a time.
import { describe, expect, it } from "vitest";
import { register } from "#simulations/index";
import { loneNode } from "../../lone-node";

const version = (number: number, writer = "R2") => ({ value: `${writer}.${number}`, number, writer });
const reports = (number: number, nth = 2) => ({ type: "Version", nth, version: version(number) }) as const;
const stored = (nth = 2) => ({ type: "Stored", nth }) as const;

describe.each([4, 5])("among %i replicas", (nodes) => {
  const replica = loneNode(register, "R1", { parameters: { nodes } }).having({ nth: 1 });
  const asking = replica.request({ type: "read" }).receive("R2", reports(5));
  const storing = asking.receive("R3", reports(3));

  it("a read writes back the newest of three different replicas' versions", () => {
    expect([asking.sent, asking.receive("R2", reports(5)).sent, storing.recorded]).toEqual([[], [], []]);
    expect([storing.sent[0], storing.state.stored]).toMatchObject([{ type: "Store", version: version(5) }, version(5)]);
  });

  it("an operation completes when three different replicas have stored it", () => {
    const short = storing.receive("R2", stored()).receive("R2", stored());
    expect(short.receive("R3", stored()).recorded).toMatchObject([{ output: "R2.5" }]);
  });

  it("a write is numbered above every reported version", () => {
    const { sent } = replica
      .request({ type: "write", value: "new" })
      .receive("R2", reports(5))
      .receive("R3", reports(3));
    expect(sent[0]).toMatchObject({ version: { value: "new", number: 6, writer: "R1" } });
  });

  it("a reply for another operation or phase is ignored", () => {
    for (const late of [reports(9, 1), stored()]) expect(asking.receive("R4", late).isIgnored).toBe(true);
    for (const late of [reports(9), stored(1)]) expect(storing.receive("R4", late).isIgnored).toBe(true);
  });

  it("a late version is acknowledged but not stored, and the writer breaks a tie", () => {
    const after = [version(4, "R4"), version(5, "R1"), version(5, "R3")].map((each) =>
      storing.receive("R4", { type: "Store", nth: 7, version: each }),
    );
    expect(after).toMatchObject(
      ["R2.5", "R2.5", "R3.5"].map((value) => ({ state: { stored: { value } }, sent: [stored(7)] })),
    );
  });
});
