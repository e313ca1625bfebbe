// The day, time and time zone of the meetings to come.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { cityOf } from "#reading/dates/zones";
import { nextDayOf, usualDayOf } from "#reading/planner/plan";
import { monthEndOf, type Rhythm, rhythms, weekdayOf, weekOfMonth } from "#reading/planner/rhythm";
import { Select, type SelectProps } from "../../ui/select";
import type { PlannerProps } from "./actions";
import { ClockField } from "./fields";

const weekdays = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

function rhythmTitle(rhythm: Rhythm, day: string): string {
  const weekday = weekdays[weekdayOf(day)];
  return {
    weekly: "Every week",
    fortnightly: "Every other week",
    "three-weekly": "Every three weeks",
    "four-weekly": "Every four weeks",
    monthly: `${["First", "Second", "Third", "Fourth"][weekOfMonth(day)]} ${weekday} of the month`,
    "month-end": `Last ${weekday} of the month`,
  }[rhythm];
}

/** Titles start with the city, so that typing its name finds it. */
export const zoneOptions = (current: readonly string[]): SelectProps["options"] =>
  [...new Set([...current, "UTC", ...Intl.supportedValuesOf("timeZone")])]
    .map((id) => ({ id, title: /^(?!Etc).*\//.test(id) ? `${cityOf(id)} (${id.split("/")[0]})` : cityOf(id) }))
    .toSorted((a, b) => a.title.localeCompare(b.title));

export function WhenFields({ state: { plan, stored, today }, actions: { edit } }: PlannerProps): JSX.Element {
  const next = nextDayOf(plan);
  const day = next || plan.start;
  const schedule = (start: string, rhythm: Rhythm): void =>
    edit({ kind: "schedule", start: rhythm === "month-end" ? monthEndOf(start) : start, rhythm });
  const chooseDay = (name: string): void => edit({ kind: "weekday", weekday: weekdays.indexOf(name), today });
  const days = weekdays.map((title) => ({ id: title, title }));
  const zones = useMemo(() => zoneOptions([stored.plan.zone, plan.zone]), [stored.plan.zone, plan.zone]);
  return (
    <div class="fields">
      <label class="field">
        <span>Day</span>
        <Select
          value={next && weekdays[weekdayOf(usualDayOf(plan))]}
          options={next === "" ? [{ id: "", title: "Not chosen yet" }, ...days] : days}
          choose={chooseDay}
        />
      </label>
      <label class="field">
        <span>How often</span>
        <Select
          value={plan.rhythm}
          options={rhythms.map((id) => ({ id, title: rhythmTitle(id, day) }))}
          choose={(rhythm) => schedule(day, rhythm)}
        />
      </label>
      <ClockField label="Time" type="time" value={plan.time} change={(time) => edit({ kind: "time", time })} />
      <label class="field">
        <span>Time zone</span>
        <Select value={plan.zone} options={zones} choose={(text) => edit({ kind: "set", field: "zone", text })} />
      </label>
      <ClockField
        label={plan.meetings.some(({ status }) => status === "past") ? "Next meeting" : "First meeting"}
        type="date"
        value={next}
        change={(start) => edit({ kind: "schedule", start, rhythm: plan.rhythm })}
      />
    </div>
  );
}
