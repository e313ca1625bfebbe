// The line above the table: what the season holds, and the guesses that an import has had to make.
import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import { formatCount } from "#base/text";
import type { Corrections } from "#reading/importer/corrections";
import { describeMissingPapers, describePrivateLines, type GroupPage } from "#reading/importer/page";
import { cityOf } from "#reading/dates/zones";
import type { Plan, PlannedMeeting } from "#reading/planner/plan";
import { openSlotTitle } from "#reading/model/session";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import { Select } from "../../ui/select";
import type { PlannerProps } from "./actions";
import { zoneOptions } from "./when-fields";
import { extraColumns } from "#reading/importer/public-lines";

export const heldCount = ({ meetings }: Plan): number => meetings.filter(({ status }) => status !== "cancelled").length;

const lacksPaper = ({ status, title, papers }: PlannedMeeting): boolean =>
  status !== "cancelled" && papers.length === 0 && title !== openSlotTitle;

function describePlan(plan: Plan): string {
  const { length } = plan.daysOff;
  if (plan.meetings.length === 0) return "No meetings yet.";
  const time = plan.time && ` at ${plan.time} (${cityOf(plan.zone)})`;
  return `${formatCount(heldCount(plan), "meeting")}${time}${length === 0 ? "" : ` and ${formatCount(length, "day")} off`}.`;
}

interface BarProps extends PlannerProps {
  readonly page: GroupPage | undefined;
  readonly hasMarks: boolean;
  readonly children: ComponentChildren;
}

export function SourceBar({ page, hasMarks, children, state, actions }: BarProps): JSX.Element {
  const file = state.pending?.source.file;
  const redacted = state.pending?.redacted;
  const lacking = state.plan.meetings.filter(lacksPaper).length;
  return (
    <>
      <div class="bar">
        <p role="status">
          {file && <b>{file}: </b>}
          {describePlan(state.plan)} {page && <b>{describeMissingPapers(lacking)}</b>}
          {redacted && ` ${describePrivateLines(redacted.privateLines)}`}
          {hasMarks && (
            <>
              {" "}
              <mark>Marked text</mark> fits no field.
              {page && extraColumns(page).length > 0 && " A column’s menu can put it on the website."}
            </>
          )}
        </p>
        {page && lacking > 0 && <TopicsOffer page={page} correct={actions.correct} />}
        {children}
        {page && <Guesses page={page} correct={actions.correct} />}
      </div>
      <Alert kind="banner" text={page?.cause && `No meetings were found. ${page.cause}`} />
    </>
  );
}

type CorrectionProps = { readonly page: GroupPage } & Pick<PlannerProps["actions"], "correct">;

function TopicsOffer({ page, correct }: CorrectionProps): JSX.Element | null {
  const topics = page.tables
    .filter(({ columns }) => !columns.some(({ column }) => column === "paper"))
    .flatMap(({ columns }) => columns.filter(({ column }) => column === "topic"));
  const columns = Object.fromEntries(topics.map(({ name }) => [name, "paper" as const]));
  return topics.length === 0 ? null : (
    <Button variant="link" onClick={() => correct((all) => ({ ...all, columns: { ...all.columns, ...columns } }))}>
      Use the topics as readings
    </Button>
  );
}

function Guesses({ page, correct }: CorrectionProps): JSX.Element | null {
  const { year, dateOrder, place, lists } = page;
  const set = (fields: Partial<Corrections>): void => correct((all) => ({ ...all, ...fields }));
  const zones = useMemo(() => (place === undefined ? [] : zoneOptions([place])), [place]);
  const years = Array.from({ length: 21 }, (_, age) => String((year ?? 0) + 5 - age));
  if ([year, dateOrder, place, lists].every((guess) => guess === undefined)) return null;
  return (
    <p class="guesses push">
      Read as:
      {year !== undefined && (
        <Select
          aria-label="Year of the first meeting"
          value={String(year)}
          options={years.map((id) => ({ id, title: `Year ${id}` }))}
          choose={(id) => set({ year: Number(id) })}
        />
      )}
      {dateOrder && (
        <Select
          aria-label={`Order of day and month in ${dateOrder.example}`}
          value={dateOrder.isGuess ? "" : dateOrder.dayFirst ? "day" : "month"}
          class={dateOrder.isGuess ? "unused" : ""}
          options={[
            ...(dateOrder.isGuess ? [{ id: "", title: "Day or month first?" }] : []),
            { id: "day", title: "Day, then month" },
            { id: "month", title: "Month, then day" },
          ]}
          choose={(id) => id && set({ dayFirst: id === "day" })}
        />
      )}
      {place !== undefined && (
        <Select aria-label="Zone of the times" value={place} options={zones} choose={(id) => set({ place: id })} />
      )}
      {lists !== undefined && (
        <Select
          aria-label="Meaning of the lists"
          value={lists}
          options={[
            { id: "points", title: "Lists are questions" },
            { id: "minutes", title: "Lists are minutes" },
          ]}
          choose={(id) => set({ lists: id === "minutes" ? id : "points" })}
        />
      )}
    </p>
  );
}
