// The repairs that the user can choose from. One that an attack has already got past is crossed out.
import type { JSX } from "preact";
import type { Flaw, Repair } from "../../../lab-kit/invent/design";
import { applyVocabulary, type Presenter } from "../../../views/presenter";

interface HandProps {
  readonly flaw: Flaw;
  readonly beaten: readonly string[];
  readonly presenter: Presenter;
  readonly choose: (repair: Repair) => void;
}

export function Hand({ flaw, beaten, presenter, choose }: HandProps): JSX.Element {
  const question = applyVocabulary(flaw.question, presenter);
  return (
    <>
      <h2 aria-live="polite" tabIndex={-1}>
        {question}
      </h2>
      <div class="invent-hand" role="group" aria-label={question}>
        {flaw.repairs.map((repair) => {
          const isBeaten = beaten.includes(repair.id);
          return (
            <button
              key={repair.id}
              type="button"
              disabled={isBeaten}
              onClick={({ detail }) => detail < 2 && choose(repair)}
            >
              <b>{applyVocabulary(repair.title, presenter)}</b> {applyVocabulary(repair.text, presenter)}
              {isBeaten && <span class="visually-hidden"> (beaten)</span>}
            </button>
          );
        })}
      </div>
    </>
  );
}
