// The Add Questions dialog: the pasted messages, and below them the questions found, each with its author and session.
import type { JSX } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { formatCount } from "../../../base/text";
import { type AgendaSession, questionLengthMax } from "../../../wire/meeting";
import { parsePastedQuestions, pastedLengthMax } from "../../../wire/pasted-questions";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { type ReadableStore, useStore } from "../../platform/store";
import { type Choice, type ReviewedQuestion, reviewQuestions } from "./review";
import type { Actions } from "./actions";
import type { State } from "./state";

interface PageProps {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
}

export function QuestionsDialog({ store, actions }: PageProps): JSX.Element {
  const { sessions, pasted, choices, failure } = useStore(store);
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => field.current?.focus(), []);
  const isTooLong = pasted.length > pastedLengthMax;
  const found = useMemo(() => (isTooLong ? [] : parsePastedQuestions(pasted)), [pasted]);
  const rows = reviewQuestions(found, sessions, choices);
  const questions = rows.flatMap(({ question: { text, by, passage }, session, isTicked }) =>
    isTicked && session ? [{ text, by, passage, session: session.uri }] : [],
  );
  const error = isTooLong ? `Paste at most ${pastedLengthMax.toLocaleString("en")} characters at a time.` : failure;
  return (
    <div class="questions">
      <header>
        <p class="eyebrow">Before the meeting</p>
        <h1>Add questions</h1>
      </header>
      <label>
        Paste from email, GitHub or chat
        <textarea
          ref={field}
          rows={10}
          value={pasted}
          onInput={({ currentTarget }) => actions.paste(currentTarget.value)}
        />
      </label>
      {rows.length > 0 && (
        <Card as="ul" class="meeting-list" aria-label="Questions found">
          {rows.map((row) => (
            <Row key={row.key} row={row} sessions={sessions} choose={(choice) => actions.choose(row.key, choice)} />
          ))}
        </Card>
      )}
      {error !== undefined && <p role="alert">{error}</p>}
      <p class="meeting-actions">
        <Button onClick={actions.cancel}>Cancel</Button>
        <Button
          aria-disabled={questions.length === 0}
          onClick={() => questions.length > 0 && actions.add(questions, true)}
        >
          Add and update the site
        </Button>
        <Button
          variant="primary"
          aria-disabled={questions.length === 0}
          onClick={() => questions.length > 0 && actions.add(questions, false)}
        >
          Add {questions.length === 0 ? "questions" : formatCount(questions.length, "question")}
        </Button>
      </p>
    </div>
  );
}

interface RowProps {
  readonly row: ReviewedQuestion;
  readonly sessions: readonly AgendaSession[];
  readonly choose: (choice: Choice) => void;
}

function Row({ row, sessions, choose }: RowProps): JSX.Element {
  const { question, session, isGuess, obstacle, phoneNumber, isTicked } = row;
  return (
    <li class={(isGuess || phoneNumber) && !isTicked && !obstacle ? "undecided" : ""}>
      <label>
        <input
          type="checkbox"
          checked={isTicked}
          disabled={!session || obstacle !== undefined}
          onChange={({ currentTarget }) => choose({ isTicked: currentTarget.checked })}
        />
        <span>{question.text}</span>
      </label>
      {phoneNumber && (
        <p role="alert">
          {phoneNumber} looks like a telephone number, and would be public. Remove anything personal above.
        </p>
      )}
      <p class="meeting-soft">{[question.by, describeDestination(row)].filter(Boolean).join(" · ")}</p>
      <select
        aria-label={`Session for “${question.text}”`}
        value=""
        onChange={({ currentTarget }) => choose({ session: currentTarget.value, isTicked: isTicked || !phoneNumber })}
      >
        <option value="" disabled>
          {isGuess ? "Choose a session…" : "Change session…"}
        </option>
        {sessions.map(({ uri, season, number, title }) => (
          <option key={uri} value={uri}>
            {season}, session {number}: {title}
          </option>
        ))}
      </select>
    </li>
  );
}

function describeDestination({ question, session, isGuess, obstacle, isTicked }: ReviewedQuestion): string {
  const name = session && `${session.season}, session ${session.number}`;
  if (obstacle === "too long")
    return `Longer than ${questionLengthMax.toLocaleString("en")} characters. Shorten it above.`;
  if (obstacle === "duplicate") return `Skipped: ${name} already has it`;
  if (name !== undefined && (!isGuess || isTicked)) return name;
  const cause = question.page === undefined ? "No link." : "Its link does not identify one of your sessions.";
  return name === undefined ? cause : `${cause} Is it for ${name}?`;
}
