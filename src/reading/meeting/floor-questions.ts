// Questions from the floor. Whatever is typed during a meeting is minutes, so such a question is only a heading there.
import { collapseWhitespace } from "#base/text";
import { hashText } from "../hash";
import type { MinutedQuestion, MinutesChange } from "../minutes/minutes";
import { floorQuestionId, isFloorQuestionId } from "../model/point-header";
import { questionKey } from "../model/question-key";
import { anonymous } from "../publishing/names";
import type { AgendaQuestion } from "./agenda";

const headingOf = (text: string, by: string): string => collapseWhitespace(`${by || anonymous} asks: ${text}`);

/** Returns the change that adds a question to the minutes. `by` is empty if the asker is unknown. */
export function askedFromFloor({ text, by }: { readonly text: string; readonly by: string }): MinutesChange {
  const base = { text: "", answered: false };
  return { ...base, base, question: { id: floorQuestionId(hashText(questionKey(text))), text: headingOf(text, by) } };
}

export const floorQuestions = (minuted: readonly MinutedQuestion[]): readonly AgendaQuestion[] =>
  minuted
    .filter(({ id }) => isFloorQuestionId(id))
    .map(({ id, text: heading }) => {
      const [, by, text = heading] = /^(.{1,80}?) asks: (.+)$/.exec(heading) ?? [];
      return { id, text, by: by === anonymous ? undefined : by };
    });

export function withoutAsker(change: MinutesChange): MinutesChange {
  const [asked] = floorQuestions([change.question]);
  return asked ? { ...change, question: { id: asked.id, text: headingOf(asked.text, "") } } : change;
}
