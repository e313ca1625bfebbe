// A meeting's cell in the column of presenters, which is filled in like a spreadsheet's.
import type { JSX, TargetedKeyboardEvent } from "preact";
import type { MeetingProps } from "./meeting-details";

export function PresenterCell({ meeting, state, actions: { edit } }: MeetingProps): JSX.Element {
  const { key, presenter, short, title } = meeting;
  const move = (event: TargetedKeyboardEvent<HTMLInputElement>): void => {
    const step = { Enter: event.shiftKey ? -1 : 1, ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined || event.ctrlKey || event.metaKey || event.isComposing) return;
    event.preventDefault();
    const cells = [...document.querySelectorAll<HTMLInputElement>("input.presenter")];
    const next = cells[cells.indexOf(event.currentTarget) + step];
    next?.focus();
    next?.select();
  };
  const paste = (event: ClipboardEvent): void => {
    const names = (event.clipboardData?.getData("text/plain") ?? "").replace(/\r?\n$/, "").split(/\r?\n/);
    if (names.length < 2) return;
    event.preventDefault();
    edit({ kind: "presenters", key, names });
  };
  return (
    <input
      class="presenter"
      aria-label={`Presenter of ${short || title || `meeting ${state.plan.meetings.indexOf(meeting) + 1}`}`}
      placeholder="Presenter"
      title={presenter}
      value={presenter}
      onKeyDown={move}
      onPaste={paste}
      onInput={({ currentTarget }) => edit({ kind: "describe", key, field: "presenter", text: currentTarget.value })}
    />
  );
}
