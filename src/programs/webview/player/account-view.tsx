// Shows the account of a run: in full in a column or a side panel, or as its last line under the picture.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { AccountLine } from "#simulator/lab-kit/play/account";

export interface Account {
  /** Lines beyond the cursor are dimmed. */
  readonly lines: readonly AccountLine[];
  readonly cursor: number;
  /** Introduces a move. Defaults to "You". */
  readonly mover?: string | undefined;
}

/** A list has only this many lines on either side of the current one, since it is rendered at every step. */
const LINES_MAX = 80;

export function textOf({ kind, text }: AccountLine, mover = "You"): string {
  if (kind === "move") return `${mover}: ${text}`;
  return kind === "goal" ? `Done: ${text}` : text;
}

export function AccountTail({ lines, cursor, mover }: Account): JSX.Element {
  const line = lines.findLast(({ at }) => at <= cursor);
  return (
    <div class="account-tail" role="log" aria-label="What happens">
      {line && (
        <p key={`${line.at} ${line.text}`} class={`is-${line.kind}`}>
          {textOf(line, mover)}
        </p>
      )}
    </div>
  );
}

interface ListProps extends Account {
  readonly seek: (cursor: number) => void;
}

/** A list is one tab stop, and ↑ and ↓ move between its lines. */
function moveFocus(event: KeyboardEvent): void {
  if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
  const line = event.target instanceof Element ? event.target.closest("li") : null;
  const next = event.key === "ArrowUp" ? line?.previousElementSibling : line?.nextElementSibling;
  next?.querySelector("button")?.focus();
  event.preventDefault();
}

/** Choosing a line goes back to it. The list scrolls its parent to keep the current line in view. */
export function AccountList({ lines, cursor, mover, seek }: ListProps): JSX.Element {
  const index = lines.findLastIndex(({ at }) => at <= cursor);
  const current = lines[index];
  const list = useRef<HTMLOListElement>(null);
  // Unlike `scrollIntoView`, this never scrolls the page around the list.
  const reveal = (): void => {
    const line = list.current?.querySelector<HTMLElement>("[aria-current]");
    const sheet = list.current?.parentElement;
    if (!line || !sheet) return;
    const lowest = line.offsetTop + line.offsetHeight - sheet.clientHeight;
    sheet.scrollTop = Math.min(Math.max(sheet.scrollTop, lowest), line.offsetTop);
  };
  useLayoutEffect(reveal, [current?.at, current?.text]);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(reveal);
    if (list.current?.parentElement) observer.observe(list.current.parentElement);
    return () => observer.disconnect();
  }, []);
  return (
    <ol class="account-list" ref={list} onKeyDown={moveFocus}>
      {lines.slice(Math.max(index - LINES_MAX, 0), index + LINES_MAX).map((line) => (
        <li
          key={`${line.at} ${line.kind} ${line.text}`}
          class={line.at > cursor ? `is-${line.kind} is-ahead` : `is-${line.kind}`}
          aria-current={line === current ? "step" : undefined}
        >
          <button type="button" tabIndex={line === (current ?? lines[0]) ? 0 : -1} onClick={() => seek(line.at)}>
            {textOf(line, mover)}
          </button>
        </li>
      ))}
    </ol>
  );
}

interface ColumnProps extends ListProps {
  readonly title: string;
  /** Follows the list. */
  readonly children?: ComponentChildren;
}

export const AccountColumn = ({ title, children, ...list }: ColumnProps): JSX.Element => (
  <section class="account" aria-label={title}>
    <h2>{title}</h2>
    <div role="log">
      <AccountList {...list} />
    </div>
    {children}
  </section>
);
