// The repairs that the user can choose from. One that an attack has already got past is crossed out.
import type { JSX } from "preact";
import type { RepairCard } from "#simulator/lab-kit/contract/contract";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";

interface HandProps<Card> {
  readonly question: string;
  readonly cards: readonly Card[];
  readonly beaten: readonly string[];
  readonly presenter: Presenter;
  readonly choose: (card: Card) => void;
}

export function Hand<Card extends RepairCard & { readonly id: string }>(props: HandProps<Card>): JSX.Element {
  const { cards, beaten, presenter, choose } = props;
  const question = applyVocabulary(props.question, presenter);
  return (
    <>
      <h2 aria-live="polite" tabIndex={-1}>
        {question}
      </h2>
      <div class="invent-hand" role="group" aria-label={question}>
        {cards.map((repair) => {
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
