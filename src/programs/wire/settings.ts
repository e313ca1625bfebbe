// The editor's settings that a session's page can read. Each key is a setting's name in the manifest, without "idsrg.".
import * as z from "zod/mini";

/** The editor does not enforce a setting's declared type, so a missing or invalid value becomes the default. */
export const pageSettingsSchema = z.object({
  /** In pixels. With 0, the text has the size that the page's HTML gives it. */
  textSize: z.catch(z.number().check(z.gte(6), z.lte(72)), 0),
});
export type PageSettings = Readonly<z.infer<typeof pageSettingsSchema>>;

export const defaultPageSettings: PageSettings = pageSettingsSchema.parse({});
