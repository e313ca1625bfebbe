// The planner's edits. A date belongs to its row: only skipping a week, swapping two meetings or choosing another day
// for the whole season moves other rows.
import { addDays } from "../dates/instant";
import { namesWithoutAdvice } from "../papers/identity/reading-advice";
import { resolvePaper } from "../papers/identity/resolve-paper";
import { type Audience, openSlotTitle, type PrivateMaterial } from "../model/session";
import { claimUniqueName } from "../slug";
import {
  findMeeting,
  inDateOrder,
  isOpen,
  isSaved,
  type MeetingText,
  nextDayOf,
  type Plan,
  type PlannedMeeting,
  plannedMeetings,
  type PlannedPaper,
  type seasonTexts,
  type Slot,
  usualDayOf,
} from "./plan";
import { dayAfter, inSameWeek, onWeekday, type Rhythm, weekdayOf } from "./rhythm";

export interface AddedPaper {
  readonly paper: PlannedPaper;
  /** The session's short name. */
  readonly name: string;
}

type NewMeeting = Omit<PlannedMeeting, "key" | "number">;

type MeetingEdit = { readonly key: string } &
  /** Swaps dates with the planned meeting before or after this one. */
  (
    | { readonly kind: "swap"; readonly step: -1 | 1 }
    | { readonly kind: "skip" | "remove" | "delete" | "restore" }
    | { readonly kind: "date"; readonly slot: Slot }
    | { readonly kind: "replace"; readonly by: AddedPaper }
    | ({ readonly kind: "papers" } & Pick<PlannedMeeting, "title" | "papers">)
    /** Fills in the presenters from this meeting onwards. */
    | { readonly kind: "presenters"; readonly names: readonly string[] }
    | { readonly kind: "describe"; readonly field: MeetingText; readonly text: string }
    | { readonly kind: "paper"; readonly index: number; readonly paper: PlannedPaper }
    | { readonly kind: "removePaper"; readonly index: number }
  );

export type PlanEdit =
  | MeetingEdit
  | { readonly kind: "set"; readonly field: (typeof seasonTexts)[number] | "zone"; readonly text: string }
  | { readonly kind: "time"; readonly time: string }
  | { readonly kind: "schedule"; readonly start: string; readonly rhythm: Rhythm }
  /** `weekday` is 0 for Monday. No meeting moves to a day before `today`. */
  | { readonly kind: "weekday"; readonly weekday: number; readonly today: string }
  | { readonly kind: "add"; readonly papers: readonly AddedPaper[] }
  /** Adds a meeting on its own date, or without one. */
  | { readonly kind: "insert"; readonly meeting: NewMeeting }
  | { readonly kind: "audience"; readonly audience: Audience }
  | { readonly kind: "publish"; readonly material: PrivateMaterial; readonly isOn: boolean }
  | { readonly kind: "dayOff"; readonly day: string; readonly isOff: boolean };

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
    case "weekday":
      return withWeekday(plan, edit.weekday, edit.today);
    case "add":
      return deal(plan, [...planned, ...withKeys(plan, edit.papers.map(meetingOn))], planned);
    case "insert": {
      const meetings = inDateOrder([...plan.meetings, ...withKeys(plan, [edit.meeting])]);
      return withDayOff({ ...plan, meetings }, edit.meeting.day, false);
    }
    case "audience":
      return { ...plan, audience: edit.audience };
    case "publish": {
      const others = plan.publish?.filter((each) => each !== edit.material) ?? [];
      return { ...plan, publish: edit.isOn ? [...others, edit.material] : others };
    }
    case "dayOff":
      return withDayOff(plan, edit.day, edit.isOff && !isHeldOn(plan.meetings, edit.day));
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
    case "swap": {
      const to = planned.indexOf(meeting) + edit.step;
      return meeting.status === "planned" && to in planned
        ? move(plan, others.toSpliced(to, 0, meeting), planned)
        : plan;
    }
    case "skip": {
      if (meeting.status !== "planned" || meeting.day === "") return plan;
      const dated = planned.filter(({ day }) => day !== "");
      const skipping = withDayOff(plan, meeting.day, true);
      const count = dated.length + dated.filter(({ day }) => day === meeting.day).length;
      const slots = extend(skipping, dated, count).filter(({ day }) => day !== meeting.day);
      return move(skipping, planned, [...slots, ...planned.slice(dated.length)]);
    }
    case "remove": {
      // Members may have a saved meeting in their calendars, and notes on it, so it is cancelled instead.
      if (isSaved(meeting)) return change({ status: "cancelled" });
      const meetings = plan.meetings.filter((each) => each !== meeting);
      return withDayOff(
        { ...plan, meetings },
        meeting.day,
        !isHeldOn(meetings, meeting.day) && meetings.some(({ day }) => day > meeting.day),
      );
    }
    case "delete":
      return { ...plan, meetings: plan.meetings.filter((each) => each !== meeting) };
    case "restore": {
      if (meeting.status !== "cancelled") return plan;
      const restored = change({ status: "planned" });
      const isTaken = plan.daysOff.includes(meeting.day) || others.some(({ day }) => day === meeting.day);
      // A meeting whose day has been taken goes to the end.
      return isTaken ? deal(restored, [...others, { ...meeting, status: "planned" }], others) : restored;
    }
    case "date":
      return withDayOff(change({ ...edit.slot, status: "planned" }), edit.slot.day, false);
    case "replace": {
      const { title, short, papers } = meetingOn(edit.by);
      return editPlan(change({ title, short, papers }), { kind: "restore", key: meeting.key });
    }
    case "papers":
      return change({
        title: edit.title,
        papers: edit.papers,
        short: edit.title === meeting.title ? meeting.short : "",
      });
    case "presenters":
      return withPresenters(plan, meeting, edit.names);
    case "describe":
      return change({ [edit.field]: edit.text });
    case "paper": {
      const paper = withoutStaleDetails(meeting.papers[edit.index], edit.paper);
      return change(withPapers(meeting, meeting.papers.toSpliced(edit.index, 1, paper)));
    }
    case "removePaper":
      return change({
        ...withPapers(meeting, meeting.papers.toSpliced(edit.index, 1)),
        ...(edit.index === 0 && { short: "" }),
      });
  }
}

const isHeldOn = (meetings: readonly PlannedMeeting[], on: string): boolean =>
  meetings.some(({ day, status }) => day === on && status !== "cancelled");

function withDayOff(plan: Plan, day: string, isOff: boolean): Plan {
  const others = plan.daysOff.filter((each) => each !== day);
  return { ...plan, daysOff: isOff && day !== "" ? [...others, day].toSorted() : others };
}

/** A meeting that is named after its first paper, or has no name yet, takes the name of the new first paper. */
function withPapers(meeting: PlannedMeeting, papers: readonly PlannedPaper[]): Partial<PlannedMeeting> {
  const isNamedAfterIt = meeting.title === meeting.papers[0]?.title || isOpen(meeting);
  const title = isNamedAfterIt ? (papers[0]?.title ?? openSlotTitle) : meeting.title;
  return { papers, title };
}

/** An aside such as "(§6–8)" or "(part two)" tells two meetings on one paper apart. */
function identify(paper: PlannedPaper): string {
  const title = paper.title.toLowerCase();
  const [part = ""] = /\((?:§|(?:ch(?:apter)?|part|section)s?\b).*\)/.exec(title) ?? [];
  const { known, id } = resolvePaper(paper);
  return (known?.id ?? id ?? (title || paper.link)) + (namesWithoutAdvice(title).length > 0 ? title : part);
}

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

export const meetingOn = ({ paper, name }: AddedPaper): NewMeeting => ({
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

/** Skips the days off among the rows, as the schedule's column of presenters does. */
function withPresenters(plan: Plan, first: PlannedMeeting, names: readonly string[]): Plan {
  const held = plan.meetings.filter(({ status }) => status !== "cancelled");
  const byMeeting = new Map(held.slice(held.indexOf(first)).map((meeting, index) => [meeting, names[index]?.trim()]));
  return {
    ...plan,
    meetings: plan.meetings.map((each) => ({ ...each, presenter: byMeeting.get(each) ?? each.presenter })),
  };
}

/**
 * Moves each planned meeting within its week, so that the season keeps its gaps. A meeting stays if its new day has
 * passed, is a day off or is taken, and so does an extra meeting in a week that has one on the usual day.
 */
function withWeekday(plan: Plan, weekday: number, today: string): Plan {
  const planned = plannedMeetings(plan);
  const days = new Set(planned.flatMap(({ day }) => day || []));
  const target = (day: string): string => onWeekday(day, weekday, plan.rhythm);
  if (days.size < 2) {
    const [day = plan.start] = days;
    const hasPassed = target(day) < today && day >= today;
    const next = plan.rhythm.startsWith("month") ? dayAfter(target(day), plan.rhythm) : addDays(target(day), 7);
    return reschedule(plan, hasPassed ? next : target(day), plan.rhythm);
  }
  const usual = weekdayOf(usualDayOf(plan));
  const taken = new Set([...days, ...plan.daysOff]);
  const moves = new Map<string, string>();
  for (const day of [...days].toSorted((a, b) => Number(weekdayOf(b) === usual) - Number(weekdayOf(a) === usual))) {
    if (taken.has(target(day)) || (target(day) < today && day >= today)) continue;
    moves.set(day, target(day));
    taken.add(target(day));
  }
  const slots = planned.map(({ day, time }) => ({ day: moves.get(day) ?? day, time }));
  const daysOff = plan.daysOff.map((day) => (day < today || taken.has(target(day)) ? day : target(day)));
  return deal({ ...plan, start: target(plan.start), daysOff: [...new Set(daysOff)].toSorted() }, planned, slots);
}

/** Returns the days between the planned meetings on which the plan's rhythm would have had another. */
function gapsOf(plan: Plan): readonly string[] {
  const days = plannedMeetings(plan).flatMap(({ day }) => day || []);
  return days.flatMap((from, at) => {
    const until = inSameWeek(days[at + 1] ?? from, 0);
    const gap: string[] = [];
    for (let day = dayAfter(from, plan.rhythm); day < until; day = dayAfter(day, plan.rhythm)) gap.push(day);
    return gap;
  });
}

/** Gives all planned meetings new days. A week off stays off and, unless the rhythm changes, so does a gap. */
function reschedule(plan: Plan, start: string, rhythm: Rhythm): Plan {
  const planned = plannedMeetings(plan);
  const next = nextDayOf(plan);
  const moved = plan.daysOff.map((day) => (day < next ? day : inSameWeek(day, weekdayOf(start))));
  const changed = { ...plan, start, rhythm, daysOff: [...new Set(moved)].filter((day) => day !== start).toSorted() };
  const gaps = rhythm === plan.rhythm ? gapsOf(plan).map((day) => onWeekday(day, weekdayOf(start), rhythm)) : [];
  const avoiding = { ...changed, daysOff: [...changed.daysOff, ...gaps] };
  const slots = extend(avoiding, [{ day: start, time: plan.time }], planned.length);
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

/** Moves meetings to other meetings' slots. A time goes with its room, so a meeting that keeps one keeps both. */
function move(
  plan: Plan,
  planned: readonly PlannedMeeting[],
  slots: readonly (Slot & Pick<PlannedMeeting, "where" | "call">)[],
): Plan {
  const moved = planned.map((meeting, index) => {
    const { day, time, where, call } = slots[index] ?? meeting;
    const isSamePlace =
      (where || plan.where) === (meeting.where || plan.where) && (call || plan.call) === (meeting.call || plan.call);
    if (day === "" || meeting.time === "" || isSamePlace) return { ...meeting, day, time };
    // Two meetings on one day differ only in their times.
    return day === meeting.day ? { ...meeting, time, where, call } : { ...meeting, day };
  });
  return deal(plan, moved, moved);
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
