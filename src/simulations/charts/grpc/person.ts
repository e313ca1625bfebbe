// The Person message of gRPC's Introduction, and what a program reads from it once the number of `id` has been reused.
import { exchangeFields } from "./old-message";
import { encodeField, type FieldType } from "./protobuf";

const fields = [
  { number: 1, name: "name", type: "string", value: "Ada" },
  { number: 2, name: "id", type: "int32", value: 42 },
  { number: 3, name: "has_ponycopter", type: "bool", value: true },
] as const;

const admin: FieldType = { number: 2, name: "is_admin", type: "bool" };

export const personExchange = exchangeFields(
  fields.map((field) => encodeField(field, field.value)),
  fields,
  fields.map((field) => (field.number === admin.number ? admin : field)),
);

export const personJson = JSON.stringify(Object.fromEntries(fields.map(({ name, value }) => [name, value])));
