// The JSON schemas that the package ships, keyed by their path.
import * as z from "zod/mini";
import { scheduleSchema } from "#reading/importer/formats/schedule-schema";
import { sessionSchema } from "#reading/session/session-schema";

const asFile = (schema: object): string => `${JSON.stringify(schema, undefined, 2)}\n`;

export const schemaFiles = {
  "media/session.schema.json": asFile(sessionSchema()),
  "media/schedule.schema.json": asFile(z.toJSONSchema(scheduleSchema, { target: "draft-7" })),
};
