// "Explain this paper": reads what the commentary's file has so far, and adds to it.
import { formatCount } from "../../../base/text";
import {
  type CommentaryChange,
  type CommentaryProgress,
  commentaryTask,
  noProgress,
} from "../../../reading/ask/commentary-task";
import type { Prepared } from "../../../reading/ask/task";
import { locatePassage, locateRemarks } from "../../../reading/remarks/locate-remarks";
import { noRemarks } from "../../../reading/remarks/remark";
import { announce, announceUnseen } from "../../ui/status";
import type { PaperProps } from "../step-props";
import { type AnswerSource, loadSource } from "./answer-source";
import { Conversation } from "./conversation";
import type { CommentaryConversation } from "./conversations";
import { drawCrops } from "./crops";

/** Starts or continues a paper's commentary, unless one is already being written. */
export function writeCommentary({ path, reading, host }: Pick<PaperProps, "path" | "reading" | "host">): void {
  const { editor } = host;
  const { commentaries } = host.conversations;
  if (!editor || commentaries.state.has(reading.id)) return;
  let source: AnswerSource | undefined;
  const prepare = async (progress: CommentaryProgress): Promise<Prepared<CommentaryProgress, CommentaryChange>> => {
    const asked = { body: "", target: { session: path.session }, reading: reading.id };
    if ((await editor("isPrivateQuestion", asked)).isPrivate) return { kind: "private" };
    source = await loadSource(undefined, reading.id, path, host);
    const { title, consentKey, pdf, menu, drafted = noRemarks } = source;
    if (!pdf) throw new Error("This PDF has no text to send.");
    const [{ commentary }, { language }] = await Promise.all([
      editor("commentary", { reading: reading.id }),
      editor("editorLanguage", {}),
    ]);
    const deleted = (commentary?.deleted ?? []).flatMap((passage) => {
      const fragments = passage.split(" … ").map((words) => ({ words }));
      return locatePassage(fragments, pdf.passages)?.span ?? [];
    });
    const remarked = locateRemarks(drafted, pdf.passages).map(({ span }) => span);
    const figures = menu.filter(({ kind }) => kind === "figure");
    const file = { hasBrief: drafted.brief !== undefined, remarked, deleted };
    return commentaryTask({ ...pdf, ...file, title, consentKey, language, figures, steps: reading.steps }, progress);
  };
  const save = async (changes: readonly CommentaryChange[]): Promise<void> => {
    const isFinished = changes.some((change) => change.isFinished);
    await editor("addToCommentary", {
      reading: reading.id,
      model: changes[0]?.model ?? "",
      brief: changes.find(({ brief }) => brief !== undefined)?.brief,
      remarks: changes.flatMap(({ remarks }) => remarks),
      isFinished,
    });
    if (isFinished) announceEnd(conversation.state.progress);
  };
  const conversation: CommentaryConversation = new Conversation(host, {
    start: noProgress,
    prepare,
    save,
    draw: (crops) => drawCrops(crops, source),
  });
  conversation.subscribe(() => {
    const { phase, unsaved } = conversation.state;
    if (phase.kind === "idle" && unsaved.length === 0 && commentaries.state.get(reading.id) === conversation)
      commentaries.dispatch([reading.id]);
  });
  conversation.dispatch({ kind: "ask" });
  commentaries.dispatch([reading.id, conversation]);
}

/** The pane's foot has the count, but does not say what was dropped. */
function announceEnd({ droppedCount }: CommentaryProgress): void {
  const finished = "The commentary is finished.";
  if (droppedCount === 0) announceUnseen(finished);
  else announce(`${finished} ${formatCount(droppedCount, "more remark")} could not be placed in the paper.`);
}
