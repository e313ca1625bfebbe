// Keeps whatever derives from a private simulation out of a request. A simulation may be tagged long after a remark or
// an answer about it was stored, so each request checks again.
import { type AnswerPicture, pictureOf } from "#reading/ask/pictures";
import { readSavedReply } from "#reading/ask/saved-reply";
import { type QuestionTurn, splitRun } from "#reading/model/asked-question";
import { labOf } from "#reading/model/scene";
import { readFence } from "./run-fence";

type LabIds = readonly (string | undefined)[];

/** Omits the items that come from a private simulation, or from one whose source cannot be read. */
export async function withoutPrivateLabs<Item>(
  isPrivate: (lab: string) => Promise<boolean>,
  items: readonly Item[],
  labsOf: (item: Item) => LabIds,
): Promise<Item[]> {
  const labs = [...new Set(items.flatMap(labsOf))].filter((lab) => lab !== undefined);
  const verdicts = await Promise.all(labs.map((lab) => isPrivate(lab).catch(() => true)));
  const withheld = new Set<string | undefined>(labs.filter((_, at) => verdicts[at]));
  return items.filter((item) => !labsOf(item).some((lab) => withheld.has(lab)));
}

export function labsOfPicture(picture: AnswerPicture | undefined): LabIds {
  if (picture?.kind === "rule") return [picture.rule.lab];
  return picture?.kind === "scene" ? [labOf(picture.remark.scene.cue)] : [];
}

/**
 * Returns all of a conversation's turns, or none if any could have drawn on a private simulation. An answer does not
 * record which of the `offered` simulations it was told about, and it may repeat what an earlier answer said.
 */
export async function sendableTurns(
  isPrivate: (lab: string) => Promise<boolean>,
  turns: readonly QuestionTurn[],
  menu: readonly AnswerPicture[],
  offered: LabIds,
): Promise<readonly QuestionTurn[]> {
  const replies = turns.map(({ answer }) => readSavedReply(answer?.text ?? ""));
  // A rule or a remark that has left the menu no longer tells which simulation it showed.
  if (replies.some((reply) => /^(rule|scene)-/.test(reply.picture ?? "") && !pictureOf(reply, menu))) return [];
  const fences = turns.flatMap(({ run, answer }) => [run, answer && splitRun(answer.text).run]);
  const shown = fences.map((fence) => fence && readFence(fence)?.target.lab);
  const labs = [...offered, ...menu.flatMap(labsOfPicture), ...shown];
  return await withoutPrivateLabs(isPrivate, turns, () => labs);
}
