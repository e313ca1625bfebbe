// The schemas and annotations that the tools share.
import * as z from "zod";

export const shortString = (description: string): z.ZodString => z.string().min(1).max(200).describe(description);

export const readOnly = { readOnlyHint: true, openWorldHint: false, idempotentHint: true } as const;
/** A user's file is code with network access, and editors ask for confirmation only if a tool is not read-only. */
export const executesFile = { readOnlyHint: false, openWorldHint: true } as const;
