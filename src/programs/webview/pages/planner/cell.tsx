// A cell of the table, which is filled in like a spreadsheet's: Enter and the arrow keys move along its column.
import type { HTMLAttributes, JSX, TargetedEvent, TargetedKeyboardEvent } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

type Field = HTMLInputElement | HTMLTextAreaElement;

interface CellProps extends Pick<HTMLAttributes<Field>, "onPaste" | "onInput" | "onBlur" | "onKeyUp" | "aria-invalid"> {
  readonly placeholder: string;
  readonly column: "date" | "paper" | "presenter";
  readonly label: string;
  readonly value: string;
}

/** Selects a meeting's date, so that typing replaces it. */
export const focusDate = (key: string): void =>
  document.querySelector<HTMLElement>(`[data-date-of="${CSS.escape(key)}"] input`)?.focus();

function moveAlongColumn(event: TargetedKeyboardEvent<Field>): void {
  const { currentTarget: cell, key, shiftKey, ctrlKey, metaKey } = event;
  const step = { Enter: shiftKey ? -1 : 1, ArrowDown: 1, ArrowUp: -1 }[key];
  if (step === undefined || ctrlKey || metaKey) return;
  event.preventDefault();
  const cells = [...document.querySelectorAll<Field>(`.cell[name=${cell.name}]`)];
  const next = cells[cells.indexOf(cell) + step] ?? cell;
  // Leaving the cell commits it, even in the last row.
  cell.blur();
  next.focus();
}

/** A title wraps, so that all of it can be compared with its source. */
export function Cell({ column, label, ...handlers }: CellProps): JSX.Element {
  const attributes = {
    class: "cell",
    name: column,
    "aria-label": label,
    autocomplete: "off",
    onFocus: ({ currentTarget }: TargetedEvent<Field>) => currentTarget.select(),
    onKeyDown: moveAlongColumn,
    ...handlers,
  };
  return column === "paper" ? <textarea rows={1} {...attributes} /> : <input {...attributes} />;
}

interface ParsedCellProps extends CellProps {
  /** Returns why the text cannot be used, if it cannot. */
  readonly commit: (text: string) => string | undefined;
  /** Called when the cell starts or ceases to hold such a text. */
  readonly onRejected?: (isRejected: boolean) => void;
}

/** A cell whose text is read only once the focus leaves it. Escape restores its value. */
export function ParsedCell({ value, commit, onRejected, ...props }: ParsedCellProps): JSX.Element {
  const [typed, setTyped] = useState<{ readonly text: string; readonly problem?: string }>();
  const isRejected = typed?.problem !== undefined;
  useLayoutEffect(() => {
    if (!isRejected) return undefined;
    onRejected?.(true);
    return () => onRejected?.(false);
  }, [isRejected]);
  const leave = (text: string): void => {
    const problem = typed === undefined || text === value || text.trim() === "" ? undefined : commit(text.trim());
    setTyped(problem === undefined ? undefined : { text, problem });
  };
  return (
    <>
      <Cell
        {...props}
        value={typed?.text ?? value}
        aria-invalid={isRejected}
        data-is-typing={typed && ""}
        onInput={({ currentTarget }) => setTyped({ text: currentTarget.value.replaceAll("\n", " ") })}
        onBlur={({ currentTarget }) => leave(currentTarget.value)}
        onKeyUp={({ key }) => key === "Escape" && setTyped(undefined)}
      />
      {typed?.problem && (
        <small class="needed" role="alert">
          {typed.problem}
        </small>
      )}
    </>
  );
}
