// The season's table. While an import is unsaved, each row stands beside the lines that it came from.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { guessesOf } from "#reading/importer/guesses";
import { describeDoubts, describeOtherFields } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { isProse, type MarkedLine, markLines, unusedIn } from "#reading/importer/marked-source/lines";
import { marksOf } from "#reading/importer/marked-source/marks";
import { describeMisreading } from "#reading/importer/marked-source/misreading";
import { planRows } from "#reading/importer/marked-source/rows";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import type { PlannerProps } from "./actions";
import { Differences } from "./differences";
import { pageOf } from "./import-actions";
import { MeetingDetails } from "./meeting-details";
import { FreeDayCells, MeetingCells } from "./meeting-row";
import { type NoteRules, noteRules } from "./notes";
import { SourceBar } from "./source-bar";
import { LineActions, SourceLines, type SourceProps } from "./source-lines";
import { type TableRow, tableRows } from "./table-rows";

const hasMarks = (line: MarkedLine): boolean => unusedIn(line).length > 0;

/** Returns the keys of the rows that start a year. */
function yearStarts(rows: readonly TableRow[]): ReadonlySet<string> {
  const dated = rows.flatMap(({ entry }) => (entry?.day ? entry : []));
  return new Set(dated.flatMap(({ key, day }, at) => (dated[at - 1]?.day.startsWith(day.slice(0, 4)) ? [] : key)));
}

export function Schedule({ state, actions }: PlannerProps): JSX.Element {
  const { plan, pending, today } = state;
  const [isHidden, setHidden] = useState(false);
  const [isFiltered, setFiltered] = useState(false);
  const page = useMemo(() => pending && pageOf(pending, today), [pending, today]);
  const lines = useMemo(
    () => (page && pending ? markLines(page, planRows(page, plan, pending.keys)) : []),
    [page, pending, plan.meetings, plan.daysOff, plan.zone],
  );
  const { imported } = state.stored;
  const rules = useMemo(
    () => noteRules(page ?? readGroupPage(imported?.text ?? "", "", imported && { corrections: imported.corrections })),
    [page, imported],
  );
  const marks = useMemo(() => marksOf(lines), [lines]);
  const showsSource = page !== undefined && !isHidden;
  const all = tableRows(plan, showsSource ? lines : [], pending?.plan);
  const canFilter = showsSource && lines.some(hasMarks);
  const rows = canFilter && isFiltered ? all.filter((row) => row.lines.some(hasMarks)) : all;
  const years = yearStarts(rows);
  // Typing the book's name confirms the import's guess.
  const confirmedBook = plan.book === page?.season.book?.title ? undefined : plan.book.trim();
  const guesses = useMemo(() => (page ? guessesOf(page) : []), [page]);
  const doubts = page?.sources.map((source, at) => {
    const own = guesses.flatMap(({ text, sessions }) => (sessions.length === 1 && sessions[0] === at ? text : []));
    return [describeDoubts(source, confirmedBook) ?? [], own].flat().join(" ");
  });
  const sharedGuesses = guesses.flatMap(({ text, sessions }) => (sessions.length > 1 ? text : []));
  const warnings = new Map(pending?.keys.map((key, at) => [key, doubts?.[at]]));
  const fields = page?.sessions.map(describeOtherFields);
  const otherFields = new Map(pending?.keys.map((key, at) => [key, fields?.[at]]));
  const section = useRef<HTMLElement>(null);
  // A control loses the focus when its row is moved or removed.
  const focused = document.activeElement;
  const hadFocus = section.current?.contains(focused);
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body)
      (focused instanceof HTMLElement && focused.isConnected ? focused : section.current)?.focus({
        preventScroll: true,
      });
  });
  const sourceName = pending?.source.file ? "Your file" : "Your rows";
  const toggle = (
    <Button variant="link" onClick={() => setHidden(!isHidden)}>
      {isHidden ? `Show ${sourceName.toLowerCase()}` : "Hide"}
    </Button>
  );
  return (
    <section ref={section} class="schedule" aria-label="Schedule" tabIndex={-1}>
      <SourceBar state={state} actions={actions} page={page} hasMarks={canFilter}>
        {canFilter && (
          <Button variant="link" onClick={() => setFiltered(!isFiltered)}>
            {isFiltered ? "Show all rows" : "Show only those rows"}
          </Button>
        )}
        {page && isHidden && toggle}
        {!page && all.length > 0 && (
          <Button variant="link" onClick={() => actions.copyRows(rules.columns)}>
            Copy for a spreadsheet
          </Button>
        )}
      </SourceBar>
      <Alert kind="banner" text={page && describeMisreading(page, lines)} />
      {sharedGuesses.map((text) => (
        <p key={text} class="shared-guess">
          {text}
        </p>
      ))}
      {page && state.season !== undefined && <Differences {...{ page, state, actions }} />}
      {all.length > 0 && (
        <table class={showsSource ? "with-source" : ""}>
          <thead>
            <tr>
              {showsSource && (
                <th class="source">
                  {sourceName} {toggle}
                </th>
              )}
              <th class="date">Date</th>
              <th class="paper">Paper</th>
              <th class="presenter">Presenter</th>
              <th class="more">
                <span class="visually-hidden">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Row
                key={row.key}
                {...{ row, state, actions, marks, rules }}
                page={showsSource ? page : undefined}
                showsYear={years.has(row.key)}
                warning={warnings.get(row.key)}
                otherFields={otherFields.get(row.key) ?? []}
              />
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

interface RowProps extends Omit<SourceProps, "page"> {
  readonly page: SourceProps["page"] | undefined;
  readonly row: TableRow;
  readonly rules: NoteRules;
  readonly showsYear: boolean;
  readonly warning: string | undefined;
  readonly otherFields: readonly string[];
}

function Row({
  row: { entry, lines, fold },
  page,
  showsYear,
  warning,
  otherFields,
  rules,
  ...props
}: RowProps): JSX.Element {
  const { state, actions } = props;
  const meeting = entry?.meeting?.status === "cancelled" ? undefined : entry?.meeting;
  const [line] = lines;
  const isUnused = !entry && !fold && line !== undefined && !line.isHeader && !isProse(line) && hasMarks(line);
  const kind = entry ? (meeting?.status ?? "off") : isUnused ? "unused" : "aside";
  return (
    <>
      <tr class={`${kind}${entry && state.replacing === entry.key ? " target" : ""}`}>
        {page && (
          <td class="source">
            <SourceLines {...props} page={page} lines={lines} fold={fold} />
          </td>
        )}
        {meeting ? (
          <MeetingCells {...{ meeting, state, actions, showsYear, warning, otherFields, rules }} />
        ) : entry ? (
          <FreeDayCells {...{ state, actions, showsYear }} day={entry.day} cancelled={entry.meeting} />
        ) : (
          <td class="offers" colSpan={4}>
            {isUnused && page && <LineActions {...props} page={page} line={line} />}
          </td>
        )}
      </tr>
      {meeting && state.unfolded === meeting.key && (
        <tr>
          {page && <td class="source" />}
          <td colSpan={4}>
            <MeetingDetails {...{ meeting, state, actions, rules }} />
          </td>
        </tr>
      )}
    </>
  );
}
