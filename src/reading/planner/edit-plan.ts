// The planner's edits. Dates belong to the schedule rather than to papers: reordering deals the same slots out again.
import { resolvePaper } from "../papers/resolve-paper";
import { addDays, parseDay } from "../schedule/instant";
import { type Audience, openSlotTitle, type PrivateMaterial } from "../session/session";
import { claimUniqueName } from "../slug";
import {
  findMeeting,
  inDateOrder,
  isSaved,
  type meetingTexts,
  nextDayOf,
  type Plan,
  type PlannedMeeting,
  plannedMeetings,
  type PlannedPaper,
  type seasonTexts,
  type Slot,
} from "./plan";
import { dayAfter, inferRhythm, inSameWeek, type Rhythm, weekdayOf } from "./rhythm";

export interface AddedPaper {
  readonly paper: PlannedPaper;
  /** The session's short name. */
  readonly name: string;
}

export type NewMeeting = Omit<PlannedMeeting, "key" | "number">;

type MeetingEdit = { readonly key: string } & (
  | { readonly kind: "move"; readonly to: number }
  | { readonly kind: "skip" | "remove" | "restore" }
  | { readonly kind: "date"; readonly slot: Slot }
  /** Moves the meetings after the day `from` as far as this one has moved from it. */
  | { readonly kind: "follow"; readonly from: string }
  | { readonly kind: "replace"; readonly by: AddedPaper }
  /** Fills in the presenters from this meeting onwards. */
  | { readonly kind: "presenters"; readonly names: readonly string[] }
  | { readonly kind: "describe"; readonly field: (typeof meetingTexts)[number]; readonly text: string }
  | { readonly kind: "paper"; readonly index: number; readonly paper: PlannedPaper }
);

export type PlanEdit =
  | MeetingEdit
  | { readonly kind: "set"; readonly field: (typeof seasonTexts)[number] | "zone"; readonly text: string }
  | { readonly kind: "time"; readonly time: string }
  | { readonly kind: "schedule"; readonly start: string; readonly rhythm: Rhythm }
  | { readonly kind: "add"; readonly papers: readonly AddedPaper[] }
  /** Adds meetings that bring their own dates. One without a date gets the next free one. */
  | { readonly kind: "insert"; readonly meetings: readonly NewMeeting[]; readonly daysOff: readonly string[] }
  | { readonly kind: "audience"; readonly audience: Audience }
  | { readonly kind: "publish"; readonly material: PrivateMaterial; readonly isOn: boolean }
  /** Uses a free day, by moving the later meetings up. */
  | { readonly kind: "fill"; readonly day: string };

export function editPlan(plan: Plan, edit: PlanEdit): Plan {
  const planned = plannedMeetings(plan);
  switch (edit.kind) {
    case "set":
      return { ...plan, [edit.field]: edit.text };
    case "time": {
      const slots = planned.map(({ day }) => ({ day, time: day && edit.time }));
      return deal({ ...plan, time: edit.time }, planned, slots);
    }
    case "schedule":
      return reschedule(plan, edit.start, edit.rhythm);
    case "add":
      return deal(plan, [...planned, ...withKeys(plan, edit.papers.map(meetingOn))], planned);
    case "insert":
      return insert(plan, withKeys(plan, edit.meetings), edit.daysOff);
    case "audience":
      return { ...plan, audience: edit.audience };
    case "publish": {
      const others = plan.publish?.filter((each) => each !== edit.material) ?? [];
      return { ...plan, publish: edit.isOn ? [...others, edit.material] : others };
    }
    case "fill": {
      const daysOff = plan.daysOff.filter((day) => day !== edit.day);
      return deal({ ...plan, daysOff }, planned, inDateOrder([...planned, { day: edit.day, time: plan.time }]));
    }
    default: {
      const meeting = findMeeting(plan, edit.key);
      return meeting ? editMeeting(plan, meeting, edit) : plan;
    }
  }
}

function editMeeting(plan: Plan, meeting: PlannedMeeting, edit: MeetingEdit): Plan {
  const planned = plannedMeetings(plan);
  const others = planned.filter((each) => each !== meeting);
  const change = (fields: Partial<PlannedMeeting>): Plan => ({
    ...plan,
    meetings: inDateOrder(plan.meetings.map((each) => (each === meeting ? { ...each, ...fields } : each))),
  });
  switch (edit.kind) {
    case "move":
      return meeting.status === "planned" ? deal(plan, others.toSpliced(edit.to, 0, meeting), planned) : plan;
    case "skip": {
      if (meeting.status !== "planned" || meeting.day === "") return plan;
      const dated = planned.filter(({ day }) => day !== "");
      const skipping = { ...plan, daysOff: [...new Set([...plan.daysOff, meeting.day])].toSorted() };
      const count = dated.length + dated.filter(({ day }) => day === meeting.day).length;
      const slots = extend(skipping, dated, count).filter(({ day }) => day !== meeting.day);
      return deal(skipping, planned, [...slots, ...planned.slice(dated.length)]);
    }
    case "remove":
      // Members may have a saved meeting in their calendars, and notes on it, so it is cancelled and nothing moves.
      return isSaved(meeting) ? change({ status: "cancelled" }) : deal(plan, others, planned);
    case "restore": {
      if (meeting.status !== "cancelled") return plan;
      const restored = change({ status: "planned" });
      const isTaken = plan.daysOff.includes(meeting.day) || others.some(({ day }) => day === meeting.day);
      return isTaken ? deal(restored, inDateOrder([{ ...meeting, status: "planned" }, ...others]), others) : restored;
    }
    case "date":
      return {
        ...change({ ...edit.slot, status: "planned" }),
        daysOff: plan.daysOff.filter((day) => day !== edit.slot.day),
      };
    case "follow":
      return follow(plan, meeting, edit.from);
    case "replace": {
      const { title, short, papers } = meetingOn(edit.by);
      return editPlan(change({ title, short, papers }), { kind: "restore", key: meeting.key });
    }
    case "presenters":
      return withPresenters(plan, meeting, edit.names);
    case "describe":
      return change({ [edit.field]: edit.text });
    case "paper": {
      const isNamedAfterIt = edit.index === 0 && meeting.title === (meeting.papers[0]?.title ?? openSlotTitle);
      const { id, title, link } = edit.paper;
      // Emptying the fields takes back a paper that was typed into a session without one.
      if (isSaved(meeting) && id === undefined && title + link === "")
        return change({
          papers: meeting.papers.toSpliced(edit.index, 1),
          title: isNamedAfterIt ? openSlotTitle : meeting.title,
        });
      const papers = meeting.papers.toSpliced(
        edit.index,
        1,
        withoutStaleDetails(meeting.papers[edit.index], edit.paper),
      );
      return change({ papers, title: isNamedAfterIt ? title : meeting.title });
    }
  }
}

/** A remark such as "(§6–8)" or "(part two)" tells two meetings on one paper apart. */
function identify(paper: PlannedPaper): string {
  const title = paper.title.toLowerCase();
  const [part = ""] = /\((?:§|(?:ch(?:apter)?|part|section)s?\b).*\)/.exec(title) ?? [];
  return (resolvePaper(paper).id ?? (title || paper.link)) + part;
}

/** Leaves out the rows that the plan has already, as it does when a whole sheet is pasted again. */
export const withoutRepeatedRows = (rows: readonly NewMeeting[], { meetings }: Plan): readonly NewMeeting[] =>
  rows.filter((row) => !meetings.some(({ title, day }) => title === row.title && [day, ""].includes(row.day)));

/** Leaves out the papers that are planned already, or that come earlier in the list. */
export function withoutRepeats(offered: readonly AddedPaper[], plan: Plan): readonly AddedPaper[] {
  const seen = new Set(plannedMeetings(plan).flatMap(({ papers }) => papers.map(identify)));
  return offered.filter(({ paper }) => !seen.has(identify(paper)) && seen.add(identify(paper)));
}

/** The citation and the download belong to the link that they came with, so a new link clears them. */
function withoutStaleDetails(was: PlannedPaper | undefined, now: PlannedPaper): PlannedPaper {
  const { id, title, link, file, kind } = now;
  return was && was.link !== "" && was.link !== link ? { id, title, link, file, kind } : now;
}

const meetingOn = ({ paper, name }: AddedPaper): NewMeeting => ({
  status: "planned",
  title: paper.title,
  short: name,
  presenter: "",
  papers: [paper],
  day: "",
  time: "",
});

function withKeys({ meetings }: Plan, added: readonly NewMeeting[]): readonly PlannedMeeting[] {
  const keys = new Set(meetings.map(({ key }) => key));
  return added.map((meeting) => ({ ...meeting, key: claimUniqueName("new", keys) }));
}

/** The first meetings of a plan also set its rhythm and its usual time. */
function insert(plan: Plan, added: readonly PlannedMeeting[], daysOff: readonly string[]): Plan {
  const dated = added.filter(({ day }) => day !== "");
  const days = dated.map(({ day }) => day);
  const isFirst = plan.meetings.length === 0 && dated.length > 0;
  const time = (isFirst && dated.find((each) => each.time !== "")?.time) || plan.time;
  const meetings = inDateOrder([...plan.meetings, ...dated.map((each) => ({ ...each, time: each.time || time }))]);
  const changed = {
    ...plan,
    time,
    meetings,
    rhythm: isFirst && days.length > 1 ? inferRhythm([...days, ...daysOff]) : plan.rhythm,
    daysOff: [...new Set([...plan.daysOff, ...daysOff])]
      .filter((day) => !meetings.some((each) => each.day === day))
      .toSorted(),
  };
  const planned = plannedMeetings(changed);
  return deal(changed, [...planned, ...added.filter(({ day }) => day === "")], planned);
}

/** Skips the days off among the rows, as the schedule's column of presenters does. */
function withPresenters(plan: Plan, first: PlannedMeeting, names: readonly string[]): Plan {
  const held = plan.meetings.filter(({ status }) => status !== "cancelled");
  const byMeeting = new Map(held.slice(held.indexOf(first)).map((meeting, index) => [meeting, names[index]?.trim()]));
  return {
    ...plan,
    meetings: plan.meetings.map((each) => ({ ...each, presenter: byMeeting.get(each) ?? each.presenter })),
  };
}

/** Returns the planned meetings that came after `moved` while it was on the day `from`. */
export const laterMeetings = (plan: Plan, moved: PlannedMeeting, from: string): readonly PlannedMeeting[] =>
  plannedMeetings(plan).filter((each) => each !== moved && each.day > from);

const dayMs = 86_400_000;

/** A meeting that would land on a day off moves on to the next usual day, and takes the later ones along. */
function follow(plan: Plan, moved: PlannedMeeting, from: string): Plan {
  const daysBetween = (one: string, other: string): number => ((parseDay(other) ?? 0) - (parseDay(one) ?? 0)) / dayMs;
  const later = laterMeetings(plan, moved, from);
  let distance = daysBetween(from, moved.day);
  const meetings = plan.meetings.map((meeting) => {
    if (!later.includes(meeting)) return meeting;
    let day = addDays(meeting.day, distance);
    while (plan.daysOff.includes(day)) day = dayAfter(day, plan.rhythm);
    distance = daysBetween(meeting.day, day);
    return { ...meeting, day };
  });
  return { ...plan, meetings: inDateOrder(meetings) };
}

/** Gives all planned meetings new days. A week off stays off when the weekday changes. */
function reschedule(plan: Plan, start: string, rhythm: Rhythm): Plan {
  const planned = plannedMeetings(plan);
  const next = nextDayOf(plan);
  const moved = plan.daysOff.map((day) => (day < next ? day : inSameWeek(day, weekdayOf(start))));
  const changed = { ...plan, start, rhythm, daysOff: [...new Set(moved)].filter((day) => day !== start).toSorted() };
  const slots = extend(changed, [{ day: start, time: plan.time }], planned.length);
  const timed = slots.map(({ day, time }, index) => ({ day, time: planned[index]?.time || time }));
  return deal(changed, planned, timed);
}

/** Continues the slots in the plan's rhythm, avoiding its days off. An undated slot is followed by undated ones. */
function extend({ start, rhythm, time, daysOff }: Plan, slots: readonly Slot[], count: number): readonly Slot[] {
  const all = [...slots];
  while (all.length < count) {
    const last = all.at(-1)?.day;
    let day = last === undefined ? start : last && dayAfter(last, rhythm);
    while (daysOff.includes(day)) day = dayAfter(day, rhythm);
    all.push({ day, time: day && time });
  }
  return all;
}

/** Replaces the planned meetings, giving them the slots in order. */
function deal(plan: Plan, planned: readonly PlannedMeeting[], slots: readonly Slot[]): Plan {
  const all = extend(plan, slots, planned.length);
  const dealt = planned.map((meeting, index) => ({
    ...meeting,
    day: all[index]?.day ?? "",
    time: all[index]?.time ?? "",
  }));
  return { ...plan, meetings: inDateOrder([...plan.meetings.filter(({ status }) => status !== "planned"), ...dealt]) };
}
