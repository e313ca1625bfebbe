// A subset of the protobuf encoding (encoding guide): integers, booleans, strings, submessages and unknown fields.

type WireType = "varint" | "length";
export interface FieldType {
  readonly number: number;
  readonly name: string;
  readonly type: "int32" | "sint32" | "string" | "bool" | "message";
  /** The fields of a submessage. */
  readonly fields?: readonly FieldType[];
}
export interface WireField {
  readonly number: number;
  readonly wire: WireType;
  readonly tag: readonly number[];
  readonly bytes: readonly number[];
}

/** Encodes a base-128 varint, least significant group first. Negative numbers use 64-bit two's complement. */
function encodeVarint(of: number): readonly number[] {
  let left = BigInt.asUintN(64, BigInt(of));
  const bytes: number[] = [];
  do {
    const low = Number(left & 127n);
    left >>= 7n;
    bytes.push(left > 0n ? low | 128 : low);
  } while (left > 0n);
  return bytes;
}

const toNumber = (bytes: readonly number[]): bigint =>
  bytes.reduceRight((sum, byte) => (sum << 7n) | BigInt(byte & 127), 0n);

/** The simulation's strings are ASCII, so each character is one byte. */
const asciiBytes = (text: string): readonly number[] => [...text].map((letter) => letter.charCodeAt(0) & 127);

const wireOf = ({ type }: FieldType): WireType => (type === "string" || type === "message" ? "length" : "varint");

export function encodeField(field: FieldType, of: string | number | boolean | readonly WireField[]): WireField {
  const wire = wireOf(field);
  const tag = encodeVarint((field.number << 3) | (wire === "length" ? 2 : 0));
  if (wire === "length") {
    const inside = typeof of === "object" ? of.flatMap((part) => [...part.tag, ...part.bytes]) : asciiBytes(String(of));
    return { number: field.number, wire, tag, bytes: [...encodeVarint(inside.length), ...inside] };
  }
  const number = Number(of);
  return {
    number: field.number,
    wire,
    tag,
    bytes: encodeVarint(field.type === "sint32" ? (number < 0 ? -2 * number - 1 : 2 * number) : number),
  };
}

/** Returns the varint at an offset, and the offset after it. */
function readVarint(bytes: readonly number[], at: number): readonly [number, number] {
  const length = bytes.slice(at).findIndex((byte) => byte < 128) + 1;
  return [Number(toNumber(bytes.slice(at, at + length))), at + length];
}

/** Splits a message into its fields, in wire order. */
export function parseWireFields(bytes: readonly number[]): readonly WireField[] {
  const fields: WireField[] = [];
  for (let at = 0; at < bytes.length;) {
    const [head, from] = readVarint(bytes, at);
    const wire = (head & 7) === 2 ? "length" : "varint";
    const [number, after] = readVarint(bytes, from);
    const end = wire === "length" ? after + number : after;
    fields.push({ number: head >> 3, wire, tag: bytes.slice(at, from), bytes: bytes.slice(from, end) });
    at = end;
  }
  return fields;
}

/** Decodes a field with a schema. Returns undefined if the field number is unknown or the wire type differs. */
export function decodeField(
  schema: readonly FieldType[],
  { number, wire, bytes }: WireField,
): { readonly name: string; readonly value: string } | undefined {
  const field = schema.find((one) => one.number === number);
  if (!field || wireOf(field) !== wire) return undefined;
  if (wire === "length") {
    const inside = bytes.slice(readVarint(bytes, 0)[1]);
    if (field.type !== "message") return { name: field.name, value: `"${String.fromCharCode(...inside)}"` };
    const parts = parseWireFields(inside).flatMap((part) => decodeField(field.fields ?? [], part) ?? []);
    return { name: field.name, value: `{ ${parts.map(({ name, value }) => `${name} = ${value}`).join(", ")} }` };
  }
  const raw = toNumber(bytes);
  switch (field.type) {
    case "bool":
      return { name: field.name, value: String(raw !== 0n) };
    case "sint32":
      return { name: field.name, value: String(raw & 1n ? -(raw >> 1n) - 1n : raw >> 1n) };
    default:
      return { name: field.name, value: String(BigInt.asIntN(32, raw)) };
  }
}
