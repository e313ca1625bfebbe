// Shows what a run leaves people holding, after a win.
import type { JSX } from "preact";
import { describeEnding, type JudgedObservation, sentenceOf } from "#simulator/lab-kit/story/ending";
import { drawPortrait, PORTRAIT_SIZE } from "#simulator/views/diagram/board/props/portrait";
import { MarksView } from "#simulator/views/draw/marks-view.tsx";

const looks = {
  failure: { mood: "shocked", sign: "failure" },
  waiting: { mood: "calm", sign: "waiting" },
  mishap: { mood: "sad", sign: undefined },
  success: { mood: "glad", sign: "success" },
} as const;

function verdictOf(ending: readonly JudgedObservation[]): keyof typeof looks {
  if (ending.some(({ isWrong }) => isWrong)) return "failure";
  if (ending.at(-1)?.isWaiting) return "waiting";
  return ending.at(-1)?.isMishap ? "mishap" : "success";
}

/** A wrong observation, or else the last, is the verdict. The other is what that verdict should agree with. */
export function EndingView({ ending: observations }: { readonly ending: readonly JudgedObservation[] }): JSX.Element {
  const ending = observations.toSorted((one, other) => Number(one.isWrong ?? 0) - Number(other.isWrong ?? 0));
  const verdict = verdictOf(ending);
  const { mood, sign } = looks[verdict];
  // A thing, such as a bank card, borrows its owner's face. Whoever is waiting is a different person.
  const face = ending.findLast((one) => one.face ?? one.isWaiting)?.face;
  return (
    <span class={`run-ending ${verdict}`} role="img" aria-label={describeEnding(ending)}>
      <MarksView marks={drawPortrait(face, mood, sign)} size={PORTRAIT_SIZE} label={verdict} />
      <span>
        {ending.map((observation, at) => (
          <span key={at}>{sentenceOf(observation)}</span>
        ))}
      </span>
    </span>
  );
}
