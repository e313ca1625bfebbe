// The state of the rollout simulation: a schema, two programs built from versions of it, and one stored order.
import { type Context, joinList } from "../lab-kit";

/** A field of the Protobuf message. Only its number is sent on the wire. */
export interface Field {
  readonly number: number;
  readonly name: string;
}
export type Program = "shop" | "office";
/** Each program knows the fields of the schema from which it was built. */
export type State = Readonly<Record<Program, readonly Field[]>> & {
  readonly schema: readonly Field[];
  readonly reserved: readonly number[];
  /** The fields as their writer meant them. A field is `lost` once the order has been saved without it. */
  readonly order: readonly (Field & { readonly lost?: true })[];
  /** A history variable: the fields that the order had when the shop wrote it. */
  readonly written: readonly Field[];
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "reserved" | "unknown" | "optional";
/** Changes the schema, updates a program to it, or lets the shop write an order or the office save it again. */
export type Action = "delete" | (typeof addableFieldNames)[number] | Program | "write" | "save";

export interface RolloutTypes {
  readonly state: State;
  readonly message: never;
  readonly request: { readonly type: Action };
  readonly rule: Rules;
  readonly settings: { readonly added: number; readonly amount: boolean };
}

/** The only node. */
export const system = "System";
export const programs: readonly Program[] = ["shop", "office"];

export const initialFields = ({ amount }: RolloutTypes["settings"]): readonly Field[] => [
  { number: 1, name: "buyer" },
  { number: 2, name: "discount" },
  ...(amount ? [{ number: 3, name: "cents" }] : []),
];
export const addableFieldNames = ["paid", "gift"] as const;

export const findField = (fields: readonly Field[], number: number): Field | undefined =>
  fields.find((field) => field.number === number);

export const quoted = (fields: readonly Field[]): string => joinList(fields.map(({ name }) => `“${name}”`));

export const isUpToDate = (state: State, program: Program): boolean =>
  JSON.stringify(state[program]) === JSON.stringify(state.schema);

/** Returns the stored fields that a program would silently read as different ones. */
export const misreadFields = (
  fields: readonly Field[],
  order: State["order"],
): readonly (readonly [was: string, is: string])[] =>
  order.flatMap(({ number, name, lost }) => {
    const readAs = findField(fields, number)?.name;
    return lost || readAs === undefined || readAs === name ? [] : [[name, readAs]];
  });
/** Returns the fields that the stored order does not have. */
export const missingFields = (fields: readonly Field[], order: State["order"]): readonly Field[] =>
  fields.filter(({ number }) => !order.some((field) => field.number === number && !field.lost));

export type Config = { readonly rules: { readonly optional: boolean } };

export type Here = Context<RolloutTypes>;

export const sections = {
  reserved: "§ “Reserve Tag Numbers”",
  unknown: "§ “Retaining Unknown Fields”",
  optional: "§ “Add a Required Field”",
} as const;
