// Checks the protobuf encoding against the examples in its guide.
import { expect, it } from "vitest";
import schemaEvolutionStudy from "#simulations/charts/grpc/protobuf.lab";
import { decodeField, encodeField, type FieldType, parseWireFields } from "#simulations/charts/grpc/protobuf";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { openPicture } from "./drawn-picture";

const inner: FieldType = { number: 1, name: "a", type: "int32" };
const outer: FieldType = { number: 3, name: "c", type: "message", fields: [inner] };

it("round-trips a submessage with the guide's bytes (Encoding, “Submessages”)", () => {
  const { tag, bytes } = encodeField(outer, [encodeField(inner, 150)]);
  expect([...tag, ...bytes]).toEqual([0x1a, 0x03, 0x08, 0x96, 0x01]);
  const [field, ...others] = parseWireFields([...tag, ...bytes, 0x08, 0x01]);
  expect(decodeField([outer], field!)).toEqual({ name: "c", value: "{ a = 150 }" });
  expect(others.map((one) => decodeField([inner], one)?.value)).toEqual(["1"]);
});

it("names the library versions that merge a message written in two parts", () => {
  const { picture, data, settings } = openPicture("protobuf/twice");
  const shown = JSON.stringify([picture.table(data), schemaEvolutionStudy.exhibits?.(settings, 1)]);
  for (const said of [
    '{ street = \\"Elm\\" }',
    '{ city = \\"Rome\\" }',
    '"protobufjs 8.8.1","Elm, Rome"',
    '"google-protobuf 4.0.3",{"text":"Rome"',
  ]) {
    expect(shown).toContain(said);
  }
});

it("omits a zero, as proto3 does (protobufjs 8.8.1 writes 7 bytes)", () => {
  const bytes = schemaEvolutionStudy.measures.find(({ id }) => id === "bytes");
  const sizeAt = (amount: number): number =>
    bytes?.exact ? bytes.of(resolveStudySettings(schemaEvolutionStudy, { change: "same", amount })) : NaN;
  expect([sizeAt(0), sizeAt(1)]).toEqual([7, 9]);
});
