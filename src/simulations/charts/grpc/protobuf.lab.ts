// Shows how a newer program decodes a message that was written with an older schema.
import { defineStudy, parseGuide } from "../chart-kit";
import { protobufCsvHeaders } from "../csv-headers";
import { addressTable, mismatchTable } from "./libraries";
import { asJson, exchange, message, readerSchemas, type Settings, sizeOf } from "./old-message";
import { personExchange } from "./person";
import { oldOrderPicture, personPicture, wirePicture } from "./wire-picture";

const countMisread = (settings: Settings): number =>
  exchange(settings).filter(({ outcome }) => outcome === "misread").length;

const onTheWire = { picture: wirePicture, controls: ["change", "amount"] } as const;

export default defineStudy<Settings>({
  id: "protobuf",
  featured: ["reused", "renamed", "deleted", "retyped"],
  csvHeaders: protobufCsvHeaders,
  title: "Protobuf schemas",
  session: "s6",
  paper: "Protocol Buffers, “Encoding” and “Updating A Message Type”",
  summary: "A message is written with one schema, and a newer program reads it with another.",
  simplifications: ["The message has only a few number and text fields, and no repeated fields."],
  parameters: {
    change: {
      kind: "choice",
      title: "Schema change",
      help: "What changed since the message was written.",
      initial: "reused",
      options: Object.entries(readerSchemas).map(([value, { title }]) => ({ value, title })),
    },
    amount: {
      kind: "integer",
      title: "Amount",
      help: "The value of field 3, in cents.",
      min: -1_000_000,
      max: 1_000_000,
      initial: 150,
    },
    signed: {
      kind: "switch",
      title: "Amount as sint32",
      help: "An encoding that keeps small negative numbers short.",
      initial: false,
    },
  },
  measures: {
    misread: { title: "Misread fields", unit: "fields", exact: true, of: countMisread },
    bytes: { title: "Bytes on the wire", unit: "bytes", exact: true, of: (settings) => sizeOf(message(settings)) },
    json: { title: "Bytes as JSON", unit: "bytes", exact: true, of: (settings) => asJson(settings).length },
  },
  exhibits: ({ change }) => (change === "retyped" ? [mismatchTable] : change === "twice" ? [addressTable] : []),
  findings: {
    reused: {
      title: "A reused field number",
      question: "What if a field’s number is used again?",
      claim:
        "A discount of 15 is read as “paid”. There is no error, because the bytes do not say what field 2 used to mean.",
      ...onTheWire,
      holds: (of) => of("misread") === 1,
    },
    "old-order": {
      title: "An old order, step by step",
      question: "What will today’s program read?",
      premise: "The order was written with last year's schema, and today's program reads it with a newer one.",
      claim: "The order takes 10 bytes, against 42 as JSON. Its field 2, a discount, is then read as “paid”.",
      at: { amount: 4200 },
      picture: oldOrderPicture,
      controls: [],
      holds: (of) => of("bytes") === 10 && of("json") === 42 && of("misread") === 1,
    },
    person: {
      title: "A Person, byte by byte",
      claim: "The Person of gRPC's Introduction is sent without its field names, so a reused number misreads its id.",
      picture: personPicture,
      controls: [],
      holds: () => personExchange.map(({ outcome }) => outcome).join() === "read,misread,read",
    },
    renamed: {
      title: "A renamed field",
      question: "Which changes to a field are safe?",
      claim: "Field names are never sent, so renaming a field is safe.",
      at: { change: "renamed" },
      ...onTheWire,
      holds: (of) => of("misread") === 0,
    },
    deleted: {
      title: "A deleted field",
      claim: "A reader skips field numbers that it does not know.",
      at: { change: "deleted" },
      ...onTheWire,
      holds: (of) => of("misread") === 0,
    },
    retyped: {
      title: "A changed field type",
      claim: "The old value is not encoded as a string, and each library handles this differently.",
      at: { change: "retyped" },
      ...onTheWire,
      holds: (of) => of("misread") === 0,
    },
    twice: {
      title: "A message in two parts",
      claim:
        "The street was written first and the city appended later. Some libraries read both, others only the city.",
      at: { change: "twice" },
      ...onTheWire,
      holds: (of) => of("misread") === 0,
    },
    negative: {
      title: "Small negative numbers",
      claim: "As int32, −2 is written as a very large number and takes ten bytes. As sint32, it takes one.",
      at: { change: "same", amount: -2 },
      picture: wirePicture,
      controls: ["amount", "signed"],
      holds: (of) => of("bytes") - of("bytes", { signed: true }) === 9,
    },
  },
  guide: parseGuide(`
# Numbers, not names
A field can safely [be renamed](renamed), and a [deleted field](deleted) is skipped. But if its number is [reused for
another field](reused), [old messages](old-order) are silently misread. If the wire type differs too, [libraries disagree](retyped)
about what to do, as they do about a message [written in two parts](twice). The same goes for [the Person](person) in gRPC's
Introduction.

# Small numbers
A number's size on the wire depends on its type: [−2](negative) takes ten bytes as an int32, but only one as an sint32.
`),
});
