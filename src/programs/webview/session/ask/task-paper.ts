// Gathers what a commentary or a simulation is written from.
import type { CommentarySetting } from "#reading/ask/commentary-reply";
import { type LocatedRemark, locateRemarks } from "#reading/remarks/locate-remarks";
import { noRemarks } from "#reading/remarks/remark";
import type { Commentary } from "#programs/wire/commentary";
import type { PaperProps } from "../step-props";
import { type AnswerSource, loadSource } from "./answer-source";

export type PaperTaskProps = Pick<PaperProps, "path" | "reading" | "host">;

interface TaskPaper extends CommentarySetting {
  readonly title: string;
  readonly consentKey: string;
  readonly language: string | undefined;
  readonly source: AnswerSource;
  readonly commentary: Commentary | undefined;
  /** Those of the commentary's remarks that this copy has, in its order. */
  readonly remarks: readonly LocatedRemark[];
}

/** Returns undefined if the paper is private. Rejects if it has no text. */
export async function loadTaskPaper({ path, reading, host }: PaperTaskProps): Promise<TaskPaper | undefined> {
  const { editor } = host;
  const asked = { body: "", target: { session: path.session }, reading: reading.id };
  if (!editor || (await editor("isPrivateQuestion", asked)).isPrivate) return undefined;
  const source = await loadSource(undefined, reading.id, path, host);
  const { title, consentKey, pdf, menu } = source;
  if (!pdf) throw new Error("This PDF has no text to send.");
  const [{ commentary }, { language }] = await Promise.all([
    editor("commentary", { reading: reading.id }),
    editor("editorLanguage", {}),
  ]);
  const remarks = locateRemarks(commentary?.remarks ?? noRemarks, pdf.passages);
  const figures = menu.filter(({ kind }) => kind === "figure");
  return { ...pdf, title, consentKey, language, figures, steps: reading.steps, source, commentary, remarks };
}
