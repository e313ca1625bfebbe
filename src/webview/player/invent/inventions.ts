// Remembers the design with which the user last finished “Invent it”, for the act's tick and the reader's brief.
import * as z from "zod/mini";
import { storedValue } from "../../platform/stored";

/** Holds the fields of a `Game` that the brief reports. */
export const storedInvention = (lab: string) =>
  storedValue(`invention ${lab}`, z.object({ design: z.array(z.string()), beaten: z.array(z.string()) }));
