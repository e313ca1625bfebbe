// A message that was written with an old schema, and what a program with a changed schema reads from it.
import { decodeField, encodeField, type FieldType, type WireField } from "./protobuf";

export type Settings = { readonly change: string; readonly amount: number; readonly signed: boolean };

const street: FieldType = { number: 1, name: "street", type: "string" };
const city: FieldType = { number: 2, name: "city", type: "string" };
const address: FieldType = { number: 4, name: "address", type: "message", fields: [street, city] };

const writerSchema = (signed: boolean): readonly FieldType[] => [
  { number: 1, name: "buyer", type: "string" },
  { number: 2, name: "discount", type: "int32" },
  { number: 3, name: "cents", type: signed ? "sint32" : "int32" },
  address,
];
/** The address field, written twice with one subfield each time. */
const inParts: readonly WireField[] = [encodeField(street, "Elm"), encodeField(city, "Rome")].map((part) =>
  encodeField(address, [part]),
);

/** The reader's schema after each kind of change. */
export const readerSchemas: Readonly<
  Record<string, { readonly title: string; readonly read: (old: readonly FieldType[]) => readonly FieldType[] }>
> = {
  same: { title: "No change", read: (old) => old },
  renamed: {
    title: "Field renamed",
    read: (old) => old.map((field) => (field.number === 3 ? { ...field, name: "price" } : field)),
  },
  deleted: { title: "Field deleted", read: (old) => old.filter(({ number }) => number !== 2) },
  reused: {
    title: "Number reused for a bool",
    read: (old) => [...old.filter(({ number }) => number !== 2), { number: 2, name: "paid", type: "bool" }],
  },
  twice: { title: "Message written in two parts", read: (old) => old },
  retyped: {
    title: "Number reused for a string",
    read: (old) => [...old.filter(({ number }) => number !== 2), { number: 2, name: "street", type: "string" }],
  },
};

/** proto3 omits default values from the wire. */
const isDefault = (value: string | number): boolean => value === 0 || value === "";

export const message = ({ change, amount, signed }: Settings): readonly WireField[] => {
  const values = ["Ada", 15, amount] as const;
  const [...fields] = writerSchema(signed);
  return [
    ...values.flatMap((value, at) => (fields[at] && !isDefault(value) ? [encodeField(fields[at], value)] : [])),
    ...(change === "twice" ? inParts : []),
  ];
};
export const sizeOf = (fields: readonly WireField[]): number =>
  fields.reduce((sum, { tag, bytes }) => sum + tag.length + bytes.length, 0);
export const asJson = ({ change, amount }: Settings): string =>
  JSON.stringify({
    buyer: "Ada",
    discount: 15,
    cents: amount,
    ...(change === "twice" && { address: { street: "Elm", city: "Rome" } }),
  });

type Decoded = NonNullable<ReturnType<typeof decodeField>>;

export interface ExchangedField {
  readonly wire: WireField;
  readonly written: Decoded;
  /** Missing if the reader does not know the number, or expects another wire type. */
  readonly read: Decoded | undefined;
  /** The field that has this number in the reader's schema. */
  readonly expected: FieldType | undefined;
  readonly outcome: "read" | "misread" | "unknown" | "mismatched";
}

export function exchange(settings: Settings): readonly ExchangedField[] {
  const old = writerSchema(settings.signed);
  return exchangeFields(message(settings), old, readerSchemas[settings.change]?.read(old) ?? old);
}

/** Follows each field from the writer, whose schema is `old`, through the wire to the reader. */
export function exchangeFields(
  fields: readonly WireField[],
  old: readonly FieldType[],
  now: readonly FieldType[],
): readonly ExchangedField[] {
  return fields.flatMap((wire) => {
    const written = decodeField(old, wire);
    const read = decodeField(now, wire);
    const [original, expected] = [old, now].map((schema) => schema.find(({ number }) => number === wire.number));
    const failure = expected ? "mismatched" : "unknown";
    const outcome = read ? (original?.type === expected?.type ? "read" : "misread") : failure;
    return written ? [{ wire, written, read, expected, outcome }] : [];
  });
}
