// What a script's move leaves of one text, without a disk.
import { withLineFeeds } from "#reading/lossless";
import { isPrivateFile } from "#reading/publishing/private-files";
import { movedTextBetween, withoutLines } from "#reading/season/moved-text";
import { fileDoubts } from "#programs/site/check/doubts";
import { hiddenPointsIn, leftoverLines, privateAnchorTest } from "#programs/site/check/leftovers";

/** `stops` is set if publishing would then stop at the text, or leave it out. */
export function afterScriptMove(source: string, whole = source): { readonly text: string; readonly stops: boolean } {
  const text = withLineFeeds(source);
  if (isPrivateFile(text)) return { text, stops: true };
  const answers = fileDoubts({ folder: "", fileName: "1.md", source: text }, {}).map((doubt) => doubt.answers());
  const lines = answers.find(({ isCertain }) => isCertain)?.moves[0]?.lines;
  if (lines) return afterScriptMove(withoutLines(text, lines), whole);
  const moved = movedTextBetween(whole, text);
  const hasLeftovers = leftoverLines(text, moved, hiddenPointsIn(moved)).length > 0;
  return { text, stops: answers.length > 0 || hasLeftovers || text.split("\n").some(privateAnchorTest(moved, text)) };
}
