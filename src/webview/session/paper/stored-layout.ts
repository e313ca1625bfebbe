// Whether the reader's own papers open with their derived reading plan.
import * as z from "zod/mini";
import { storedValue } from "../../platform/stored";

export const storedLayout = storedValue("paper layout", z.looseObject({ hasPlan: z.optional(z.boolean()) }));
