// The bar at the bottom of the shared screen: the one line in which the leader types, and the keys that move on.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { splitMessages } from "#reading/chat/copied-chat";
import { labels } from "#reading/chat/message-format";
import { pastedLengthMax } from "#reading/chat/pasted-messages";
import { Icon } from "#simulator/views/icon.tsx";
import { isTyping, shortcutKey } from "../platform/shortcuts";
import { Button, IconButton } from "../ui/button";
import { bottomLineOf } from "./line-actions";
import { MinutesEditor, saveMarkedEdit } from "./minutes-editor";
import { stopEditFor } from "./stop-edits";
import { useKeys } from "./use-keys";
import type { Meeting } from "./use-meeting";

export function Line({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { stops, stop, at, isOverview, progress, minutes, forward } = meeting;
  const field = useRef<HTMLTextAreaElement>(null);
  const line = bottomLineOf(meeting);
  const { isEditing = false } = progress;
  useLayoutEffect(() => (isEditing ? undefined : field.current?.focus()), [stop.id, isOverview, progress]);
  // The page may have closed while the box was open.
  useLayoutEffect(() => void meeting.drafts.opened.then(() => saveMarkedEdit(meeting, line.filedUnder)), []);
  const { typed } = line;
  const isNote = typed.kind === "note";
  /** Empties the line before the screen moves. Anything but a command or a note is kept as minutes. */
  const move = (act: () => void) => (): void => {
    field.current?.focus();
    if (isNote || typed.kind === "point") line.act?.();
    else if (
      typed.kind === "minutes" ||
      typed.kind === "question" ||
      (typed.kind === "find" && typed.query && !line.act)
    )
      line.addToMinutes();
    line.clear();
    act();
  };
  const goOn = move(typed.kind === "count" ? () => meeting.set({ hands: typed.hands, step: 1 }) : forward.act);
  const toggleOverview = move(() => (isOverview ? meeting.open(stop.id) : meeting.select(stop)));
  const toggleEditor = (): void => meeting.set({ isEditing: !isEditing });
  const endSearch = (): void => {
    line.clear();
    meeting.set({ detour: undefined });
  };
  const enter = (): void => {
    line.act?.();
    // A search stays for the next match, until typing replaces it.
    if (typed.kind === "find" || !line.act) field.current?.select();
    else line.clear();
  };
  const startNote = (): void => {
    meeting.set({ isEditing: false });
    line.startNote();
  };
  /** Several lines on the overview, or a chat's messages anywhere, are for the paste box. */
  const onPaste = (event: ClipboardEvent): void => {
    const pasted = event.clipboardData?.getData("text/plain").trim() ?? "";
    const isOurs = [labels.question, labels.recap].some((label) => pasted.startsWith(label));
    if (
      isNote ||
      typed.kind === "point" ||
      !pasted.includes("\n") ||
      !(isOverview || isOurs || splitMessages(pasted.slice(0, pastedLengthMax)).some(({ sender }) => sender))
    )
      return;
    event.preventDefault();
    meeting.setPaste({ pasted, changes: {} });
  };
  useKeys((event, isLineEmpty) => {
    const { key, shiftKey, ctrlKey, metaKey, target } = event;
    if ((ctrlKey || metaKey) && key === "Enter") return isNote ? enter : startNote;
    if (ctrlKey || metaKey) return shortcutKey(event) === "f" && !shiftKey ? move(() => line.setText("/")) : undefined;
    if (key === "PageDown") return goOn;
    if (key === "PageUp" && shiftKey) return isEditing ? undefined : line.moveBack;
    if (key === "PageUp") return move(meeting.back);
    if (key === "Escape" && isNote && !isEditing) return enter;
    if (key === "Escape" && typed.kind === "find") return endSearch;
    if (key === "Escape" && !document.querySelector(":popover-open")) return isEditing ? toggleEditor : toggleOverview;
    if (key === "Enter" && shiftKey && typed.kind === "point") return undefined;
    if (key === "Enter" && target === field.current)
      return shiftKey && typed.kind === "question" ? move(() => {}) : enter;
    // Typing always reaches the line, wherever the last click was.
    if (/^\S$/u.test(key) && !isTyping(target) && !(target instanceof HTMLSelectElement)) field.current?.focus();
    if (!isLineEmpty) return undefined;
    if (!isOverview) return { ArrowRight: forward.act, ArrowLeft: meeting.back, ArrowUp: toggleEditor }[key];
    const edit = stopEditFor(meeting, key, shiftKey);
    if (edit) return edit;
    const grid = getComputedStyle(document.querySelector(".meeting-overview ol") ?? document.body);
    const row = grid.gridTemplateColumns.split(" ").length;
    const offset = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: row, ArrowUp: -row, Home: -at, End: stops.length }[key];
    return offset === undefined ? undefined : () => meeting.select(stops[Math.min(at + offset, stops.length - 1)]);
  });
  return (
    <footer>
      {isEditing && (
        <MinutesEditor key={line.filedUnder.id} meeting={meeting} stop={line.filedUnder} close={toggleEditor} />
      )}
      {minutes.status.kind === "failed" && (
        <p class="meeting-minutes" role="alert">
          {minutes.status.reason}{" "}
          <Button variant="link" onClick={() => void minutes.sync()}>
            Try again
          </Button>
        </p>
      )}
      <Button
        title="Overview (Escape)"
        aria-label={`Overview, at stop ${at + 1} of ${stops.length}`}
        onClick={toggleOverview}
      >
        <Icon name="overview" /> {isOverview || stop.kind === "recap" ? "Overview" : `${at + 1} of ${stops.length}`}
      </Button>
      <textarea
        id="meeting-line"
        ref={field}
        rows={1}
        aria-label={isNote ? "Note to myself" : "Minutes, a question or a place"}
        aria-describedby="meeting-hint"
        placeholder={isNote ? "A note to yourself. The room sees only dots" : placeholderOf(meeting, line.isCounting)}
        class={isNote && line.text !== "" ? "masked" : undefined}
        value={line.text}
        onPaste={onPaste}
        onInput={({ currentTarget }) => line.setText(currentTarget.value)}
      />
      <button type="button" id="meeting-hint" hidden={line.hint === ""} onClick={enter}>
        {line.act && <kbd>Enter</kbd>} {line.hint}
      </button>
      {line.hint === "" && !isEditing && !meeting.isPreparing && (
        <Button variant="link" title="Hides what you type, and saves it in your notes (Ctrl+Enter)" onClick={startNote}>
          Note to myself
        </Button>
      )}
      {line.hint === "" && minutes.entry(line.filedUnder.id).text !== "" && (
        <Button variant="link" aria-expanded={isEditing} onClick={toggleEditor}>
          <Icon name="minutes" /> Edit <kbd aria-hidden="true">↑</kbd>
        </Button>
      )}
      {line.hint === "" && line.moveBack && (
        <Button
          variant="link"
          title="Files the last line under the previous stop (Shift+Page Up)"
          onClick={line.moveBack}
        >
          Move to previous stop
        </Button>
      )}
      {!isOverview && <IconButton name="Back" keys="Page Up" icon="back" press={move(meeting.back)} />}
      <Button variant="primary" onClick={goOn}>
        {forward.label} <kbd aria-hidden="true">PgDn</kbd>
      </Button>
    </footer>
  );
}

function placeholderOf({ isOverview, isPreparing, stop, source }: Meeting, isCounting: boolean): string {
  if (isOverview && isPreparing) return "Type a point for your talk";
  if (isOverview) return "Paste the chat’s questions here, or type one";
  if (isCounting) return "Type the three counts, such as “4 2 1”";
  if (stop.kind === "recap") return "More minutes, or “To do: a task”";
  return source.paper
    ? "Minutes, “@Name: a question?”, “To do: a task”, “fig 3” or “/search”"
    : "Minutes, “@Name: a question?” or “To do: a task”";
}
