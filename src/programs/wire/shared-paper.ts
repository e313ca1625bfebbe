// A paper that the user has shared with assistants. Sharing writes a copy of its text and figures to ID.json in a
// personal folder, and withdrawing deletes that file. The MCP server reads these copies, and never a PDF.
import * as z from "zod/mini";
import { parseJson } from "#base/json";
import { uniquePaperId } from "#reading/papers/identity/paper-session";
import { figureImagesSchema } from "./figure-images";
import { paperContentSchema } from "./paper-content";
import { paperIdentitySchema } from "./paper-file";

const sharedPaperSchema = z.extend(paperIdentitySchema, {
  /** The PDF's absolute path. */
  pdf: z.string(),
  /** The folder whose `sessions` receives the draft. */
  project: z.string(),
  content: paperContentSchema,
  /** Absent if only the text was shared, as in the terminal, which has no canvas. */
  figures: z.optional(figureImagesSchema),
});
export type SharedPaperRecord = z.infer<typeof sharedPaperSchema>;
export type SharedPaper = SharedPaperRecord & { readonly id: string };

interface Machine {
  readonly platform: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** The folder is outside every workspace, so that a cloned repository cannot consent on the user's behalf. */
export function sharedPapersFolder({ platform, env }: Machine): string | undefined {
  const home = env[platform === "win32" ? "USERPROFILE" : "HOME"];
  return env["IDSRG_SHARED_PAPERS"] || (home ? `${home}/.idsrg/shared-papers` : undefined);
}

/** Returns undefined for a stray or damaged file. */
export function parseSharedPaper(fileName: string, text: string): SharedPaper | undefined {
  const id = /^([a-z\d-]+)\.json$/.exec(fileName)?.[1];
  const { data } = sharedPaperSchema.safeParse(parseJson(text));
  return id === undefined ? undefined : data && { ...data, id };
}

/** Compares absolute paths. On Windows, the editor and the terminal differ even in the case of the drive letter. */
export const isSamePath = (one: string, other: string): boolean =>
  /^[a-z]:\\/i.test(one) ? one.toLowerCase() === other.toLowerCase() : one === other;

/** Names a paper after the first words of its title. Sharing the same PDF again keeps its id. */
export const sharedPaperId = ({ pdf, title }: SharedPaperRecord, shared: readonly SharedPaper[]): string =>
  shared.find((paper) => isSamePath(paper.pdf, pdf))?.id ??
  uniquePaperId(title.replace(/:.*/s, "").split(/\s+/, 5).join(" "), new Set(shared.map(({ id }) => id)));
