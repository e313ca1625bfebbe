// A row of cards for each topic. A shelf shows all its guides, but only its first ideas or simulations until it is
// unfolded.
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { ComparisonTable } from "#simulator/views/comparison-table.tsx";
import { Icon } from "#simulator/views/icon.tsx";
import type { LibraryCard, Shelf } from "#programs/wire/library";
import { breakpoints } from "../../ui/breakpoints";
import { Button } from "../../ui/button";
import { useSize } from "../../ui/use-size";
import type { Actions, PosterImages } from "./actions";
import { IdeaPanel } from "./idea-panel";
import { pageWidth } from "../../platform/page-width";
import type { View } from "./state";

interface Props {
  readonly shelves: readonly Shelf[];
  readonly view: View;
  readonly actions: Actions;
}

/** In pixels, including the gap. */
const headingWidth = 182;
const cardWidthMin = 190;

export function Shelves({ shelves, view, actions }: Props): JSX.Element {
  const [root, { width }] = useSize<HTMLDivElement>({ width: pageWidth(), height: 0 });
  const isStacked = width < breakpoints.medium;
  const columns = Math.max(2, Math.floor((width - (isStacked ? 0 : headingWidth)) / cardWidthMin));
  return (
    <div ref={root} class={isStacked ? "shelves stacked" : "shelves"} style={{ "--columns": columns }}>
      {shelves.map((shelf) => (
        <ShelfView key={shelf.title} {...{ shelf, columns, view, actions }} />
      ))}
    </div>
  );
}

interface ShelfProps extends Omit<Props, "shelves"> {
  readonly shelf: Shelf;
  readonly columns: number;
}

function ShelfView({ shelf: { title, summary, cards, questions }, columns, view, actions }: ShelfProps): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  const key = `${view.tab}/${title}`;
  const isFiltered = view.query.trim() !== "";
  const isUnfolded = view.unfolded.includes(key);
  const unfolded = isUnfolded ? view.unfolded.filter((each) => each !== key) : [...view.unfolded, key];
  // An idea's card has no picture, so two lines of them take the room of one.
  const foldedCount = view.tab === "papers" ? cards.length : cards[0]?.idea ? 2 * columns : columns;
  const shown = cards.slice(0, isUnfolded || isFiltered ? undefined : foldedCount);
  const open = shown.find(({ idea }) => idea && idea.id === view.idea);
  const close = (): void => {
    list.current?.querySelector<HTMLElement>("[aria-expanded=true]")?.focus();
    actions.view({ idea: "" });
  };
  const items = shown.map((card) => (
    <ShelfCard key={card.idea?.id ?? JSON.stringify(card.target)} isOpen={card === open} {...{ card, actions }} />
  ));
  if (open?.idea) {
    const endOfLine = Math.ceil((shown.indexOf(open) + 1) / columns) * columns;
    items.splice(endOfLine, 0, <IdeaPanel key="" title={open.title} idea={open.idea} {...{ actions, close }} />);
  }
  return (
    <section class="shelf" aria-label={title}>
      <div>
        <h2>{title}</h2>
        <p class="library-note">{summary}</p>
        {cards.length > foldedCount && !isFiltered && (
          <Button variant="link" aria-expanded={isUnfolded} onClick={() => actions.view({ unfolded })}>
            {isUnfolded ? "Fewer" : `All ${cards.length}`}
          </Button>
        )}
      </div>
      <ol ref={list}>{items}</ol>
      {questions && !isFiltered && (
        <ComparisonTable
          questions={questions}
          papers={cards.map(({ title: name, answers = [] }) => ({ name, answers }))}
        />
      )}
    </section>
  );
}

interface CardProps {
  readonly card: LibraryCard;
  readonly isOpen: boolean;
  readonly actions: Actions;
}

function ShelfCard({ card, isOpen, actions }: CardProps): JSX.Element {
  const { poster, target, idea } = card;
  const [images, setImages] = useState<PosterImages>();
  useEffect(() => void (poster && actions.poster(poster).then(setImages)), [poster]);
  const press = (): void => (target ? actions.open(target) : actions.view({ idea: isOpen ? "" : (idea?.id ?? "") }));
  return (
    <li>
      <button type="button" class="card" title={card.tooltip} aria-expanded={idea && isOpen} onClick={press}>
        {target && (
          <span class="poster">
            {images && <img class="light" alt="" src={images.light} />}
            {images && <img class="dark" alt="" src={images.dark} />}
            {!poster && <Icon name={target.kind === "simulation" ? "simulation" : "paper"} />}
          </span>
        )}
        <b>
          {card.title}
          {card.status === "done" && <Icon name="tick" />}
          {idea?.notice !== undefined && <Icon name="play" />}
        </b>{" "}
        {card.line && <span class="library-line">{card.line} </span>}
        <span class="library-note">
          {[card.detail, card.hasSimulation && "With a simulation"].filter(Boolean).join(" · ")}
        </span>
      </button>
    </li>
  );
}
