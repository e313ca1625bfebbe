// The box for text from the chat, with a line to tick for each message in it. The meeting's overview and the
// organiser's dialog both show it.
import type { ComponentChildren, JSX } from "preact";
import { useId, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { formatCount, joinList } from "#base/text";
import { parsePastedMessages, pastedLengthMax } from "#reading/chat/pasted-messages";
import { unfenceCode } from "#reading/markdown/code-quotation";
import { type Additions, type AgendaSession, authorLengthMax } from "#programs/wire/meeting";
import { Select, type SelectProps } from "../../ui/select";
import { additionsOf, describeRecap, type Paste, recapLines, reviewMessages, type Row, type RowChange } from "./review";

interface BoxProps {
  readonly paste: Paste;
  readonly change: (paste: Partial<Paste>) => void;
  readonly sessions: readonly AgendaSession[];
  readonly failure?: string | undefined;
  /** `label` names the additions, as in "Add 3 questions". They are undefined if nothing is ticked. */
  readonly buttons: (additions: Additions | undefined, label: string) => ComponentChildren;
}

export function PasteBox({ paste, change, sessions, failure, buttons }: BoxProps): JSX.Element {
  const { pasted, changes } = paste;
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => field.current?.focus(), []);
  const isTooLong = pasted.length > pastedLengthMax;
  const members = [...new Set(sessions.flatMap((session) => session.members))];
  const messages = useMemo(() => (isTooLong ? [] : parsePastedMessages(pasted, members)), [pasted, members.length]);
  const rows = reviewMessages(messages, sessions, changes);
  const meetings = meetingOptions(sessions);
  const additions = additionsOf(rows);
  const { questions, recaps } = additions;
  const counts = [
    ...(questions.length > 0 ? [formatCount(questions.length, "question")] : []),
    ...(recaps.length > 0 ? [recaps.length === 1 ? "the minutes" : `the minutes of ${recaps.length} meetings`] : []),
  ];
  const error = isTooLong ? `Paste at most ${pastedLengthMax.toLocaleString("en")} characters at a time.` : failure;
  return (
    <div class="paste-box">
      <label>
        Paste from the chat or from email, with the names and times
        <textarea
          ref={field}
          rows={rows.length > 0 ? 2 : 8}
          value={pasted}
          onInput={({ currentTarget }) => change({ pasted: currentTarget.value })}
        />
      </label>
      {rows.length > 0 && (
        <ul class="card" tabIndex={0} aria-label="Messages found">
          {rows.map((row) => (
            <MessageRow
              key={row.key}
              row={row}
              meetings={meetings}
              change={(edit) => change({ changes: { ...changes, [row.key]: { ...changes[row.key], ...edit } } })}
            />
          ))}
        </ul>
      )}
      {error !== undefined && <p role="alert">{error}</p>}
      <p class="paste-buttons">
        {buttons(counts.length > 0 ? additions : undefined, `Add ${joinList(counts)}`.trim())}
      </p>
    </div>
  );
}

function meetingOptions(sessions: readonly AgendaSession[]): SelectProps["options"] {
  const hasSeasons = new Set(sessions.map(({ season }) => season)).size > 1;
  return sessions.map(({ uri, season, number, title, isNext }) => ({
    id: uri,
    title: `${hasSeasons ? `${season}, session` : "Session"} ${number}${isNext ? " (next)" : ""}: ${title}`,
  }));
}

interface RowProps {
  readonly row: Row;
  readonly meetings: SelectProps["options"];
  readonly change: (change: RowChange) => void;
}

function MessageRow({ row, meetings, change }: RowProps): JSX.Element {
  const { message, session, obstacle, doubt, isTicked } = row;
  const noteId = useId();
  const subject = message.kind === "recap" ? `Recap: ${message.recap.title}` : message.text;
  const detail =
    message.kind === "recap"
      ? describeRecap(message.recap)
      : message.passage && `“${unfenceCode(message.passage) ?? message.passage}”`;
  return (
    <li class={isTicked ? undefined : "left-out"}>
      <input
        type="checkbox"
        aria-label={`Add “${subject}”`}
        aria-describedby={noteId}
        checked={isTicked}
        disabled={obstacle !== undefined}
        onChange={() => change({ isTicked: !isTicked })}
      />
      {message.kind === "recap" ? (
        <b>{subject}</b>
      ) : (
        <>
          <input
            type="text"
            aria-label={`Who asked “${subject}”`}
            placeholder="No name"
            maxLength={authorLengthMax}
            value={message.by}
            onInput={({ currentTarget }) => change({ by: currentTarget.value })}
          />
          <textarea
            aria-label={`Question from ${message.by || "an unknown member"}`}
            rows={1}
            value={message.text}
            onInput={({ currentTarget }) => change({ text: currentTarget.value })}
          />
        </>
      )}
      {meetings.length > 1 && (
        <Select
          aria-label={`Meeting for “${subject}”`}
          value={session?.uri}
          options={meetings}
          choose={(uri) => change({ session: uri })}
        />
      )}
      <small id={noteId}>{[obstacle ?? doubt, detail].filter(Boolean).join(" · ")}</small>
      {message.kind === "recap" && isTicked && <p>{recapLines(message.recap).join("\n")}</p>}
    </li>
  );
}
