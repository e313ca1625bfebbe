// The messages of the page that reads titles, authors and text from PDFs, and typesets articles.
import * as z from "zod/mini";
import { figureImagesSchema } from "./figure-images";
import { paperContentSchema } from "./paper-content";
import { bytesSchema, resourceHostContract, textPageContract } from "./paper-file";
import type { RpcContract } from "./rpc";
import { articlePageContract } from "./article";

export const identifyHostContract = {
  ...resourceHostContract,
  ready: { params: z.object({}) },
} as const satisfies RpcContract;

export const identifyPageContract = {
  ...textPageContract,
  ...articlePageContract,
  /** Rejects if the file is damaged, needs a password or has no text. */
  extractContent: { params: z.object({ bytes: bytesSchema }), result: paperContentSchema },
  /** The images show no annotations. */
  extractFigures: { params: z.object({ bytes: bytesSchema }), result: figureImagesSchema },
} as const satisfies RpcContract;
