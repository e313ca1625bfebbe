// Keeps whatever derives from a private simulation out of a request. A simulation may be tagged long after a remark or
// an answer about it was stored, so each request checks again.
import { type AnswerPicture, pictureOf } from "#reading/ask/pictures";
import { readSavedReply } from "#reading/ask/saved-reply";
import { type QuestionTurn, splitRun } from "#reading/model/asked-question";
import { labOf } from "#reading/model/scene";
import { readFence, subjectFence } from "./run-fence";

type LabIds = readonly (string | undefined)[];

/** Omits the items that come from a private simulation, or from one whose source cannot be read. */
export async function withoutPrivateLabs<Item>(
  isPrivate: (lab: string) => Promise<boolean>,
  items: readonly Item[],
  labsOf: (item: Item, at: number) => LabIds,
): Promise<Item[]> {
  const labs = [...new Set(items.flatMap(labsOf))].filter((lab) => lab !== undefined);
  const verdicts = await Promise.all(labs.map((lab) => isPrivate(lab).catch(() => true)));
  const withheld = new Set<string | undefined>(labs.filter((_, at) => verdicts[at]));
  return items.filter((item, at) => !labsOf(item, at).some((lab) => withheld.has(lab)));
}

export function labsOfPicture(picture: AnswerPicture | undefined): LabIds {
  if (picture?.kind === "rule") return [picture.rule.lab];
  return picture?.kind === "scene" ? [labOf(picture.remark.scene.cue)] : [];
}

/** Returns the simulations of the run that a question is about, and of its answer's run and picture. */
export function labsOfTurn(turns: readonly QuestionTurn[], index: number, menu: readonly AnswerPicture[]): LabIds {
  const answer = turns[index]?.answer?.text ?? "";
  const fences = [subjectFence(turns, index), splitRun(answer).run];
  return [
    ...fences.map((fence) => fence && readFence(fence)?.target.lab),
    ...labsOfPicture(pictureOf(readSavedReply(answer), menu)),
  ];
}
