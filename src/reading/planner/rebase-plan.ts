// Carries unsaved edits over to a season whose files have changed meanwhile. Where both changed, the edit wins.
import {
  findMeeting,
  inDateOrder,
  isSaved,
  type Plan,
  type PlannedMeeting,
  type PlannedPaper,
  seasonTexts,
} from "./plan";

interface RebasedPlan {
  readonly plan: Plan;
  /** Describes each edit that was dropped, with its value, so that it can be entered again. */
  readonly dropped: readonly string[];
  /** Describes each new value in the files that an edit would replace. */
  readonly contested: readonly string[];
}

const meetingLabels = [
  ["title", "the title"],
  ["short", "the name"],
  ["presenter", "the presenter"],
  ["where", "the room"],
  ["call", "the call"],
  ["notes", "the notes"],
  ["day", "the date"],
  ["time", "the time"],
] as const;

/** Lists the edits to a meeting whose file is gone. */
function lostEdits(was: PlannedMeeting, mine: PlannedMeeting): readonly string[] {
  const fields = meetingLabels.flatMap(([field, label]) =>
    mine[field] === was[field] ? [] : `${label} “${mine[field]}”`,
  );
  const papers = mine.papers.flatMap((paper) => {
    const old = was.papers.find(({ id }) => id === paper.id);
    return (["title", "link"] as const).flatMap((field) =>
      paper[field] === (old?.[field] ?? "") ? [] : `the ${field} “${paper[field]}”`,
    );
  });
  const status = mine.status === "cancelled" && was.status !== "cancelled" ? ["the cancellation"] : [];
  return [...fields, ...papers, ...status].map((edit) => `${edit} for ${was.short || was.title}`);
}

/** Removes and returns the meeting that is `was` under another file name. */
function takeRenamed(appeared: PlannedMeeting[], was: PlannedMeeting): PlannedMeeting | undefined {
  const index = appeared.findIndex(
    ({ title, number, day }) => title === was.title && (number === was.number || day === was.day),
  );
  return index < 0 ? undefined : appeared.splice(index, 1)[0];
}

/** Keeps what either side added, and drops what either side removed. */
const mergeSets = <T>(was: readonly T[] = [], mine: readonly T[] = [], theirs: readonly T[] = []): readonly T[] =>
  [...new Set([...mine, ...theirs])].filter(
    (each) => !was.includes(each) || (mine.includes(each) && theirs.includes(each)),
  );

/** `plan` is an edited `base`, and `current` is what the files hold now. With `givesWay`, `current` wins. */
export function rebasePlan(base: Plan, plan: Plan, current: Plan, givesWay = false): RebasedPlan {
  const dropped: string[] = [];
  const contested: string[] = [];
  const merger =
    <T>(was: T, mine: T, theirs: T, owner = "") =>
    <Field extends keyof T>(field: Field, label?: string): T[Field] => {
      if (theirs[field] === was[field]) return mine[field];
      if (label === undefined || mine[field] === was[field] || mine[field] === theirs[field]) return theirs[field];
      const [winner, loser, losses] = givesWay ? [theirs, mine, dropped] : [mine, theirs, contested];
      losses.push(`${label} “${String(loser[field] ?? "")}”${owner && ` for ${owner}`}`);
      return winner[field];
    };
  const mergeMeeting = (was: PlannedMeeting, mine: PlannedMeeting, theirs: PlannedMeeting): PlannedMeeting => {
    const owner = theirs.short || theirs.title;
    const merge = merger(was, mine, theirs, owner);
    const mergePaper = (paper: PlannedPaper): PlannedPaper => {
      const [old = paper, edited = old] = [was, mine].map(({ papers }) => papers.find(({ id }) => id === paper.id));
      const mergeField = merger(old, edited, paper, owner);
      const title = mergeField("title", "the title");
      const link = mergeField("link", "the link");
      // The citation goes with the link.
      const citation = link === paper.link ? { ...paper, sameAs: mergeField("sameAs") } : edited;
      return { ...citation, title, link, file: mergeField("file", "the PDF") };
    };
    const isKept = ({ id }: PlannedPaper): boolean =>
      mine.papers.some((each) => each.id === id) || !was.papers.some((each) => each.id === id);
    const isAdded = ({ id, title }: PlannedPaper): boolean =>
      id === undefined && !theirs.papers.some((each) => each.title === title.trim());
    // Time passing is no change to the file, so it does not override a postponement or a cancellation.
    const isPostponed = mine.day !== was.day && (theirs.day === was.day || !givesWay);
    const keepsStatus = theirs.status === "past" && (isPostponed || mine.status !== was.status);
    return {
      ...theirs,
      status: keepsStatus ? mine.status : merge("status"),
      ...Object.fromEntries(meetingLabels.map(([field, label]) => [field, merge(field, label)])),
      papers: [...theirs.papers.filter(isKept).map(mergePaper), ...mine.papers.filter(isAdded)],
    };
  };
  const appeared = current.meetings.filter(({ key }) => !findMeeting(base, key));
  const kept = plan.meetings.flatMap((mine) => {
    // An interrupted save may have written a new meeting's file already.
    if (!isSaved(mine)) return appeared.some(({ title }) => title === mine.title.trim()) ? [] : mine;
    const was = findMeeting(base, mine.key);
    if (!was) return [];
    const theirs = findMeeting(current, mine.key) ?? takeRenamed(appeared, was);
    if (theirs) return mergeMeeting(was, mine, theirs);
    dropped.push(...lostEdits(was, mine));
    return [];
  });
  const merge = merger(base, plan, current);
  const rebased = {
    group: merge("group", "the group"),
    title: merge("title", "the season"),
    where: merge("where", "the room"),
    call: merge("call", "the call"),
    ask: merge("ask", "the address"),
    site: merge("site", "the website’s address"),
    zone: merge("zone", "the time zone"),
    rhythm: merge("rhythm"),
    time: merge("time"),
    start: merge("start"),
    meetings: inDateOrder([...kept, ...appeared]),
    daysOff: mergeSets(base.daysOff, plan.daysOff, current.daysOff).toSorted(),
    book: merge("book", "the book"),
    bookLink: merge("bookLink", "the book’s address"),
    bookFile: merge("bookFile", "the book’s PDF"),
    audience: merge("audience", "the website’s audience"),
    publish: mergeSets(base.publish, plan.publish, current.publish),
  };
  return { plan: rebased, dropped: [...new Set(dropped)], contested: [...new Set(contested)] };
}

/**
 * Carries unsaved edits over to the result of an import. What the user has typed about the season itself wins, and a
 * meeting that the import adds or moves without giving a time starts at `usualTime`.
 */
export function rebaseOntoImport(
  base: Plan,
  plan: Plan,
  imported: Plan,
  usualTime: string,
): Omit<RebasedPlan, "contested"> {
  const edited = [...seasonTexts, "zone", "time"] as const;
  const typed = Object.fromEntries(
    edited.filter((field) => plan[field] !== base[field]).map((field) => [field, base[field]]),
  );
  const was = withKeysOf(imported, base, base);
  const mine = withKeysOf(imported, base, plan);
  const rebase = (meetings: readonly PlannedMeeting[]): RebasedPlan =>
    rebasePlan(was, { ...mine, meetings }, { ...imported, ...typed }, true);
  const rebased = rebase(mine.meetings).plan;
  const meetings = rebased.meetings.map((meeting) => {
    const lacksTime = meeting.day !== "" && meeting.time === "" && meeting.day !== findMeeting(mine, meeting.key)?.day;
    return lacksTime ? { ...meeting, time: usualTime } : meeting;
  });
  // The usual time was filled in by an earlier call, so it is no edit of the user's.
  const asTyped = mine.meetings.map((meeting) =>
    meeting.time === usualTime && findMeeting(was, meeting.key)?.time === "" ? { ...meeting, time: "" } : meeting,
  );
  return { plan: { ...rebased, meetings }, dropped: rebase(asTyped).dropped };
}

/**
 * A row that an import adds is keyed by its position, so removing another passes its key on. Gives each meeting of
 * `plan`, an edited `base`, the key that its title and day now have in `imported`.
 */
function withKeysOf(imported: Plan, base: Plan, plan: Plan): Plan {
  const isSame = (one: PlannedMeeting, other: PlannedMeeting | undefined): boolean =>
    one.title === other?.title && one.day === other.day;
  const shifted = imported.meetings.filter((now) => !isSame(now, findMeeting(base, now.key)));
  const keys = new Map<string, string>();
  for (const was of base.meetings) {
    const index = isSame(was, findMeeting(imported, was.key)) ? -1 : shifted.findIndex((now) => isSame(now, was));
    for (const { key } of index < 0 ? [] : shifted.splice(index, 1)) keys.set(was.key, key);
  }
  const passedOn = new Set(keys.values());
  const keyOf = (key: string): string => keys.get(key) ?? (passedOn.has(key) ? `former ${key}` : key);
  return { ...plan, meetings: plan.meetings.map((meeting) => ({ ...meeting, key: keyOf(meeting.key) })) };
}
