// How real protobuf libraries read the two messages on which they disagree, measured in December 2026.
import type { Exhibit } from "../chart-kit";

/** The address that each library reads from a message written in two parts. */
export const addressesRead = [
  { library: "protobufjs 8.8.1", merges: true },
  { library: "@bufbuild/protobuf 2.17.0", merges: true },
  { library: "Python protobuf 4.21.12", merges: true },
  { library: "protobufjs 7.6.6", merges: false },
  { library: "google-protobuf 4.0.3", merges: false },
] as const;

/** What each library does with a field whose wire type is not the expected one. */
export const mismatchReactions = [
  ["protobufjs 8.8.1", "silently drops the field"],
  ["@bufbuild/protobuf 2.17.0", "rejects the message"],
  ["google-protobuf 4.0.3", "fails an assertion"],
  ["Python protobuf 4.21.12", "keeps it as an unknown field"],
] as const;

export const addressTable: Exhibit = {
  kind: "table",
  title: "What libraries read as the address",
  says: "According to the encoding guide, the parts are merged. Measured in December 2026.",
  columns: ["Library", "Address"],
  rows: addressesRead.map(({ library, merges }) => [
    library,
    merges ? "Elm, Rome" : { text: "Rome", mark: "bad", says: "street lost" },
  ]),
};

export const mismatchTable: Exhibit = {
  kind: "table",
  title: "A field number reused with another type",
  says: "Four libraries react in four ways (measured in December 2026).",
  columns: ["Library", "What it does"],
  rows: mismatchReactions,
};
