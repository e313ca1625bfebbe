// A paper's figures and tables as images, which only a page can draw.
import * as z from "zod/mini";

/** `name` is such as "Figure 8", and `png` is in base64. */
export const figureImagesSchema = z.readonly(z.array(z.object({ name: z.string(), png: z.string() })));
export type FigureImages = z.infer<typeof figureImagesSchema>;
