// The reader's position in a paper, and the request that opens it there. The bundle that draws a PDF's first page loads
// these without the other messages about papers.
import * as z from "zod/mini";
import { paperFileSchema, resourceHostContract } from "./paper-file";
import type { RpcContract } from "./rpc";

/** A reading position: a 1-based page and a point on it, in PDF units from the lower left corner. */
export const paperViewportSchema = z.object({
  page: z.int().check(z.gte(1)),
  left: z.number(),
  top: z.number(),
  /** How far below the point the viewport starts, in pixels, if it starts in a note or between two columns. */
  offset: z.optional(z.number()),
  /** "page-width", or a zoom factor, where 1 is the printed size. The limits are those of pdf.js. */
  scale: z.union([z.literal("page-width"), z.number().check(z.gte(0.1), z.lte(25))]),
});
export type PaperViewport = z.infer<typeof paperViewportSchema>;

export const topOfPage = (page: number): PaperViewport => ({ page, left: 0, top: 10_000, scale: "page-width" });

/** All that a standalone paper's tab asks before it draws. */
export const firstPageContract = {
  ...resourceHostContract,
  firstPage: {
    params: z.object({}),
    result: z.object({
      reading: z.string(),
      version: z.string(),
      file: paperFileSchema,
      view: z.optional(paperViewportSchema),
    }),
  },
} as const satisfies RpcContract;
