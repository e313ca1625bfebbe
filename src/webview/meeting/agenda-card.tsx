// The list of a meeting's questions.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { authorLabel, guideAuthor } from "../../reading/session/point-header";
import { Icon } from "../../views/icon";
import { Button } from "../ui/button";
import type { Meeting } from "./meeting-model";

interface AgendaProps {
  readonly meeting: Meeting;
  readonly turnTo: (point: string) => void;
  readonly add: () => void;
}

export function AgendaCard({ meeting: { agenda, current, minutes }, turnTo, add }: AgendaProps): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const [scroller, row] = [list.current, list.current?.querySelector<HTMLElement>("[aria-current]")];
    if (scroller && row) scroller.scrollTop = row.offsetTop - (scroller.clientHeight - row.offsetHeight) / 2;
  }, [current?.id]);
  return (
    <nav class="card meeting-agenda" aria-label="Agenda">
      <div class="meeting-row">
        <h2>Agenda</h2>
        <Button onClick={add}>
          <Icon name="plus" /> Add a question
        </Button>
      </div>
      <ol ref={list}>
        {agenda.questions.map(({ id, text, by, credit }, at) => {
          const { answered } = minutes.entry(id);
          return (
            <li key={id}>
              <button
                type="button"
                class={answered ? "answered" : ""}
                aria-current={id === current?.id ? "step" : undefined}
                onClick={() => turnTo(id)}
              >
                <span>{answered ? <Icon name="tick" /> : at + 1}</span> <span>{text}</span>{" "}
                <span class="meeting-soft">
                  {by ? authorLabel(by) : credit && !credit.url && authorLabel(guideAuthor)}
                </span>
                {answered && <span class="visually-hidden"> (answered)</span>}
              </button>
            </li>
          );
        })}
      </ol>
    </nav>
  );
}
