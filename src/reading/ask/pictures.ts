// The pictures that may accompany an answer. A model only picks an id from this menu, so it can draw nothing itself.
import { uniqueBy } from "#base/maps";
import { collapseWhitespace, ellipsise, escapeRegExp, lettersAndDigits } from "#base/text";
import type { PaperFloat } from "../papers/structure/floats";
import type { Remark } from "../remarks/remark";
import type { Reply } from "./reply";

export interface OfferedRule {
  readonly lab: string;
  readonly id: string;
  readonly statement: string;
}

export type AnswerPicture = { readonly id: string; readonly description: string } & (
  | { readonly kind: "figure"; readonly name: string }
  | { readonly kind: "scene"; readonly remark: Remark }
  | { readonly kind: "rule"; readonly rule: OfferedRule }
);

interface PictureSources {
  readonly floats: readonly PaperFloat[];
  readonly remarks: readonly Remark[];
  readonly rules: readonly OfferedRule[];
}

const captionMax = 140;

/** The ids are names rather than positions, so that a saved answer still finds its picture after an update. */
export function pictureMenu({ floats, remarks, rules }: PictureSources): readonly AnswerPicture[] {
  const figures = floats.map(({ name, captionLines }): AnswerPicture => {
    const caption = collapseWhitespace(captionLines.map(({ text }) => text).join(" "));
    return { kind: "figure", id: name.replaceAll(" ", "-"), name, description: ellipsise(caption, captionMax) };
  });
  const scenes = remarks
    .filter(({ scene, isPrivate }) => scene.cue.kind === "run" && !isPrivate && !scene.isPrivate)
    .map((remark): AnswerPicture => ({
      kind: "scene",
      id: `scene-${remark.joinedTo ?? remark.id}`,
      remark,
      description: remark.scene.headline,
    }));
  const switches = rules.map((rule): AnswerPicture => ({
    kind: "rule",
    id: `rule-${rule.lab}-${rule.id}`,
    rule,
    description: rule.statement,
  }));
  return uniqueBy([...figures, ...scenes, ...switches], ({ id }) => id);
}

/** Keeps Figure 1.1 apart from Figure 11. */
const spellingOf = (id: string): string =>
  id
    .split(/(?<=\d)\.(?=\d)/)
    .map(lettersAndDigits)
    .join(".");

/** Forgives the spacing, case and backticks that a model adds, and nothing else. */
export const pictureOf = ({ picture = "" }: Reply, menu: readonly AnswerPicture[]): AnswerPicture | undefined =>
  menu.find(({ id }) => spellingOf(id) === spellingOf(picture));

/**
 * Whether a picture is the answer's own, and so opens: a rule that is switched off, or a figure that the question or
 * the answer names. Any other was made for a different question, and is only linked.
 */
export function isOwnPicture(picture: AnswerPicture, question: string, { blocks }: Reply): boolean {
  if (picture.kind !== "figure") return picture.kind === "rule";
  const words = blocks.flatMap(({ inlines }) => inlines.flatMap(({ kind, text }) => (kind === "evidence" ? [] : text)));
  return new RegExp(`${escapeRegExp(picture.name)}(?!\\.?\\d)`, "i").test([question, ...words].join(" "));
}

/** Drops a picture that is not on the menu. */
export const withOfferedPicture = (reply: Reply, menu: readonly AnswerPicture[]): Reply => ({
  ...reply,
  picture: pictureOf(reply, menu)?.id,
});
