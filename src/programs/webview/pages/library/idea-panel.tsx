// An idea's explanation, which opens below its card.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { LibraryCard } from "#programs/wire/library";
import { Button, IconButton } from "../../ui/button";
import type { Actions } from "./actions";

interface Props {
  readonly title: string;
  readonly idea: NonNullable<LibraryCard["idea"]>;
  readonly actions: Actions;
  readonly close: () => void;
}

export function IdeaPanel({ title, idea: { id, text, notice, hasGuide }, actions, close }: Props): JSX.Element {
  const root = useRef<HTMLLIElement>(null);
  // A panel that reappears while the reader is typing in the filter leaves the focus there.
  useLayoutEffect(() => void (document.activeElement instanceof HTMLInputElement || root.current?.focus()), [id]);
  return (
    <li
      ref={root}
      class="card idea-panel"
      tabIndex={-1}
      aria-label={title}
      onKeyDown={({ key }) => key === "Escape" && close()}
    >
      <div class="flex-row spread">
        <h3>{title}</h3>
        <IconButton icon="close" name="Close" keys="Escape" press={close} />
      </div>
      <p>{text.split(/\*([^*]+)\*/).map((part, at) => (at % 2 === 0 ? part : <em>{part}</em>))}</p>
      <div class="flex-row">
        {notice !== undefined && (
          <Button variant="primary" onClick={() => actions.open({ kind: "clip", idea: id })}>
            Watch it
          </Button>
        )}
        {hasGuide && (
          <Button onClick={() => actions.open({ kind: "section", idea: id })}>Read more in the guide</Button>
        )}
        {notice && <span class="library-note">{notice}</span>}
      </div>
    </li>
  );
}
