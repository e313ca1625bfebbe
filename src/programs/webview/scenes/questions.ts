// The predictions in a guide's text. What follows an open one is blurred, but only while its question is visible, and
// only for the eye: the text can still be found, selected, focused and heard, each of which clears it.
import { type PathProgress, withStepDone } from "#reading/path/progress";
import { isStill } from "#reading/model/scene";
import type { View } from "../follow/layout";
import { type ScenePassage, topOf } from "./passages";

export interface Question {
  /** The key under which the reader's choice is stored. */
  readonly id: string;
  readonly element: HTMLElement;
  readonly asked: ScenePassage;
  readonly outcome: ScenePassage | undefined;
  /** The blocks that would give the answer away: the outcome's first, and the rest of its section. */
  readonly spoilers: readonly Element[];
}

/** How far the answers may slide out of view before the question counts as left behind, in pixels. */
const OVERSHOOT = 24;
export const SECTION_END = "h2, .closing, .guide-part, .borrowed";
/** A simulation's entry gives nothing away, and a command may open the guide there, so it is never blurred. */
export const ENTRY = ".entry";

export function questionsIn(page: Element, passages: readonly ScenePassage[]): readonly Question[] {
  return passages.flatMap((asked, at) => {
    const id = asked.scene.prediction?.id;
    const element = id && page.querySelector<HTMLElement>(`[data-prediction="${CSS.escape(id)}"]`);
    if (!id || !element) return [];
    const following = passages[at + 1];
    // Without a run, the next section does not have to continue the question.
    const isApart = (isStill(asked.scene.cue) || asked.scene.cue.kind === "title") && following?.start.matches("h2");
    const outcome = isApart ? undefined : following;
    const spoilers: Element[] = [];
    for (let next = element.nextElementSibling; next; next = next.nextElementSibling) {
      if (next !== outcome?.start && next.matches(SECTION_END)) break;
      if (!next.matches(ENTRY)) spoilers.push(next);
    }
    return { id, element, asked, outcome, spoilers };
  });
}

const answersOf = ({ element }: Question): readonly HTMLElement[] => [
  ...element.querySelectorAll<HTMLElement>("[data-choice]"),
];

/** A question that is done without a choice was skipped. If an edit has removed the chosen answer, it is open again. */
export function isAnswered(question: Question, { choices, done }: PathProgress): boolean {
  const choice = choices?.[question.id];
  const answers = answersOf(question);
  if (choice === undefined || answers.length === 0) return done.includes(question.id);
  return answers.some(({ dataset }) => Number(dataset["choice"]) === choice);
}

/** Without a choice, the question is skipped. */
export function withAnswer(progress: PathProgress, id: string, choice: number | undefined): PathProgress {
  const { [id]: _, ...others } = progress.choices ?? {};
  return withStepDone({ ...progress, choices: choice === undefined ? others : { ...others, [id]: choice } }, id);
}

export const isLeftBehind = ({ element }: Question, view: View): boolean => topOf(element) < view.top - OVERSHOOT;

export function setVeil({ spoilers }: Question, isVeiled: boolean): void {
  for (const block of spoilers) block.classList.toggle("veiled", isVeiled);
}

/** Marks the chosen and the right answer, and shows their feedback. */
export function showVerdict(question: Question, progress: PathProgress): void {
  const isOver = isAnswered(question, progress);
  const choice = progress.choices?.[question.id];
  question.element.classList.toggle("answered", isOver);
  for (const answer of answersOf(question)) {
    const isRight = "right" in answer.dataset;
    const isChosen = Number(answer.dataset["choice"]) === choice;
    const verdict = !isOver ? "" : isRight ? "right" : isChosen ? "wrong" : "other";
    if (answer.className === verdict) continue;
    answer.className = verdict;
    answer.querySelector("button")?.setAttribute("aria-disabled", String(isOver));
    answer.querySelector("p")?.toggleAttribute("hidden", verdict !== "right" && verdict !== "wrong");
    const opening = !isRight ? "Not quite." : isChosen ? "Right." : "This is the answer.";
    answer.querySelector("p > b")?.replaceChildren(isOver ? opening : "");
  }
}
