// Turns the edits of a plan into changes to a season's files. Only edited fields are written. No file is renamed or
// deleted and no id changes, because notes, links and calendars refer to them.
import { type Document, isMap, isScalar, isSeq, type Scalar, stringify, YAMLSeq } from "yaml";
import { cityOf } from "../dates/zones";
import { instantInZone, isoInstant, zoneOffsetMinutes } from "../dates/instant";
import {
  commentOutField,
  editField,
  type FileChange,
  quoted,
  setField,
  setValue,
  type TextEdit,
} from "../session/edit-front-matter";
import { newSeasonText } from "../session/season-file";
import { setKeptLines } from "../session/kept-lines";
import { openSlotTitle, type Season, type Session } from "../model/session";
import { claimUniqueName, slugify } from "../slug";
import { quoteYaml } from "../yaml-string";
import {
  attachmentOf,
  deletedMeetings,
  findMeeting,
  isReplaced,
  kindOfPaper,
  meetingNumbers,
  meetingTexts,
  parsePdfPath,
  type Plan,
  type PlannedMeeting,
  type PlannedPaper,
  seasonTexts,
  type Slot,
  withReplacements,
} from "./plan";
import { clearPaper } from "./replace-paper";
import { hasMoved } from "./review-plan";

type StoredSeason = Pick<Season, "id" | "uid" | "from" | "to" | "sessions" | "deleted">;

/** Returns a new season's files. `uid` must be globally unique, because calendars identify its meetings by it. */
export function newSeasonChanges(plan: Plan, id: string, uid: string): readonly FileChange[] {
  const nothing = {
    ...plan,
    group: "",
    title: "",
    where: "",
    call: "",
    ask: "",
    site: "",
    book: "",
    bookLink: "",
    bookFile: "",
    zone: "",
    meetings: [],
    daysOff: [],
    audience: undefined,
    publish: [],
  };
  return planChanges(nothing, plan, { id, uid, from: "", to: "", sessions: [] }, []);
}

/** `base` is the plan that `season` was read as, and `fileNames` lists its folder. Every change is idempotent. */
export function planChanges(
  base: Plan,
  edited: Plan,
  season: StoredSeason,
  fileNames: readonly string[],
): readonly FileChange[] {
  const plan = withReplacements(base, edited);
  const numbers = meetingNumbers(base, plan);
  const stems = new Set(fileNames.map((name) => name.toLowerCase().replace(/\.md$/, "")));
  const ids = new Set([...season.sessions, ...(season.deleted ?? [])].map(({ id }) => id));
  const readingIds = new Set(season.sessions.flatMap(({ readings }) => readings.map(({ id }) => id)));
  const moved = plan.meetings.filter((meeting) => hasMoved(base, plan, meeting));
  const sessions = plan.meetings.flatMap((meeting) => {
    const was = findMeeting(base, meeting.key);
    const session = season.sessions.find(({ fileName }) => fileName === meeting.key);
    const number = numbers.get(meeting.key);
    const isCancelled = meeting.status === "cancelled";
    const replaced = was && session && isReplaced(was, meeting) ? session : undefined;
    const { notes = "" } = meeting;
    const edits = [
      ...(number === was?.number ? [] : [setField("number", String(number))]),
      ...textEdits(meetingTexts, was, meeting),
      ...(!was || moved.includes(meeting) ? dateEdits(meeting, plan.zone, session) : []),
      ...(session && moved.includes(meeting)
        ? moveEdits(session, meeting, plan.zone, moved.length === 1 && plan.zone === base.zone)
        : []),
      ...(isCancelled === (was?.status === "cancelled")
        ? []
        : [setField("cancelled", isCancelled ? "true" : undefined)]),
      ...(replaced
        ? [replacePapers(replaced, meeting.papers, readingIds)]
        : [...meeting.papers.flatMap((paper) => paperEdits(paper, was, readingIds)), ...removals(was, meeting)]),
      ...(was?.papers.length === 0 || meeting.papers.length > 0 ? [] : withoutPaper(meeting)),
      // Replacing a paper clears the text, but the notes belong to the row.
      ...(notes === ((!replaced && was?.notes) || "") ? [] : [setKeptLines(notes === "" ? [] : notes.split("\n"))]),
    ];
    if (was) return changeOf(meeting.key, edits);
    if (season.deleted?.some(({ fileName }) => fileName === meeting.key))
      return changeOf(meeting.key, [setField("deleted", undefined), ...edits]);
    const slug = slugify(meeting.short || meeting.title) || "session";
    // The id is the session's address on the website, so it must not name a paper that may yet be replaced.
    const id = claimUniqueName(`s${number}`, ids);
    const create: TextEdit = (text) => text || `---\nid: ${quoteYaml(id)}\n---\n`;
    return changeOf(`${claimUniqueName(`${number}-${slug}`, stems)}.md`, [create, ...edits]);
  });
  const deletions = deletedMeetings(base, plan).flatMap(({ key }) => changeOf(key, [setField("deleted", "true")]));
  return [...changeOf("season.md", seasonEdits(base, plan, season)), ...deletions, ...sessions];
}

const inTurn =
  (edits: readonly TextEdit[]): TextEdit =>
  (text) =>
    edits.reduce((result, edit) => edit(result), text);

const changeOf = (name: string, edits: readonly TextEdit[]): readonly FileChange[] =>
  edits.length === 0 ? [] : [{ name, change: inTurn(edits) }];

const optional = (text = ""): Scalar | undefined => (text.trim() === "" ? undefined : quoted(text.trim()));

type Texts<Field extends string> = Readonly<Partial<Record<Field, string | undefined>>>;

const textEdits = <Field extends string>(
  fields: readonly Field[],
  was: Texts<Field> | undefined,
  now: Texts<Field>,
): readonly TextEdit[] =>
  fields
    .filter((field) => (now[field] ?? "") !== (was?.[field] ?? ""))
    .map((field) => setField(field, optional(now[field])));

const undated = "not yet known";

function meetingField({ day, time }: Slot, zone: string): string {
  if (day === "" || time === "") return day;
  const instant = instantInZone(day, Number(time.slice(0, 2)) * 60 + Number(time.slice(3)), zone);
  return isoInstant(instant, zoneOffsetMinutes(instant, zone));
}

/** Records the move of a meeting that moves alone. A shift of several is a new schedule, and a move back is no move. */
function moveEdits(session: Session, slot: Slot, zone: string, isAlone: boolean): readonly TextEdit[] {
  const now = meetingField(slot, zone);
  const first = session.movedFrom ?? session.meeting;
  // A meeting that has only gained its time has not moved.
  const isMove = isAlone && now !== "" && Date.parse(now) !== Date.parse(first ?? "") && slot.day !== first;
  const from = isMove ? first : undefined;
  return from === session.movedFrom ? [] : [setField("movedFrom", from)];
}

function dateEdits({ day, time }: Slot, zone: string, session: Session | undefined): readonly TextEdit[] {
  if (day === "")
    return [setField("meeting", undefined), ...(session?.when ? [] : [setField("when", quoted(undated))])];
  return [
    setField("meeting", meetingField({ day, time }, zone)),
    // `when` described the old date.
    session?.when === undated ? setField("when", undefined) : commentOutField("when"),
  ];
}

/** Returns the list in a field, creating it if necessary. */
function listIn(fields: Document, field: string): YAMLSeq {
  const found = fields.get(field);
  if (isSeq(found)) return Object.assign(found, { flow: found.flow === true && found.items.length > 0 });
  const list = new YAMLSeq();
  setValue(fields, [field], undefined);
  fields.set(field, list);
  return list;
}

const indexOfReading = (fields: Document, id: string): number =>
  listIn(fields, "readings").items.findIndex((item) => isMap(item) && item.get("id") === id);

/** `path` is relative to the session's file. */
export const attachPdf = (id: string, path: string, kind?: PlannedPaper["kind"]): TextEdit =>
  editField("readings", (fields) => {
    const index = indexOfReading(fields, id);
    if (index < 0) throw new Error(`It has no reading with the id “${id}”.`);
    setValue(fields, ["readings", index, "file"], quoted(path));
    if (kind) setValue(fields, ["readings", index, "kind"], kind);
  });

const newReadingId = ({ title }: PlannedPaper, ids: Set<string>): string =>
  claimUniqueName(slugify(title.replace(/:.*/, "")) || "reading", ids);

const withoutPaper = ({ title }: PlannedMeeting): readonly TextEdit[] => [
  editField("readings", (fields) => Object.assign(listIn(fields, "readings"), { flow: true })),
  ...(title === openSlotTitle ? [setField("openSlot", "true")] : []),
];

function replacePapers(session: Session, papers: readonly PlannedPaper[], taken: Set<string>): TextEdit {
  const ids = papers.map((paper) => newReadingId(paper, taken));
  const replace = inTurn([...clearPaper(session), ...papers.map((paper, at) => addReading(ids[at] ?? "", paper))]);
  return (text) => {
    let isDone = false;
    editField("readings", (fields) => {
      const has = (id: string): boolean => indexOfReading(fields, id) >= 0;
      isDone = ids.length > 0 ? ids.some(has) : !session.readings.some(({ id }) => has(id));
    })(text);
    return isDone ? text : replace(text);
  };
}

/** Returns a paper's texts as its reading stores them. */
function readingTexts(paper: PlannedPaper) {
  const { title, venue, link, pdf, mirror, sameAs } = paper;
  const path = attachmentOf(paper);
  return { title, venue, link: parsePdfPath(link) ? "" : link, file: path && `../../${path}`, pdf, mirror, sameAs };
}

const authorList = (fields: Document, { authors = [] }: PlannedPaper): unknown =>
  fields.createNode(authors.map(quoted), { flow: true });

function paperEdits(paper: PlannedPaper, meeting: PlannedMeeting | undefined, ids: Set<string>): readonly TextEdit[] {
  const was = meeting?.papers.find(({ id }) => id === paper.id);
  const id = paper.id ?? newReadingId(paper, ids);
  if (was === undefined) return [addReading(id, paper), setField("openSlot", undefined)];
  if ((["title", "link", "file", "kind", "sameAs"] as const).every((field) => paper[field] === was[field])) return [];
  const before = new Map(Object.entries(readingTexts(was)));
  const edit = editField("readings", (fields) => {
    const path = ["readings", indexOfReading(fields, id)];
    for (const [field, text] of Object.entries(readingTexts(paper)))
      if (text !== before.get(field)) setValue(fields, [...path, field], optional(text));
    if (paper.kind && paper.kind !== was.kind) setValue(fields, [...path, "kind"], paper.kind);
    if (paper.year !== was.year) setValue(fields, [...path, "year"], paper.year?.toString());
    if (String(paper.authors ?? "") !== String(was.authors ?? ""))
      fields.setIn([...path, "authors"], authorList(fields, paper));
  });
  return [edit];
}

/** Keeps a removed reading as a comment, since it may contain the organiser's own text. */
function removals(was: PlannedMeeting | undefined, { papers }: PlannedMeeting): readonly TextEdit[] {
  const removed = was?.papers.filter(({ id }) => !papers.some((paper) => paper.id === id)) ?? [];
  return removed.map(({ id = "" }) =>
    editField("readings", (fields) => {
      const index = indexOfReading(fields, id);
      const items = index < 0 ? [] : listIn(fields, "readings").items.splice(index, 1);
      const lines = items.map((item) =>
        stringify(item, { lineWidth: 0 })
          .trimEnd()
          .replace(/(?<=^|\n)/g, " "),
      );
      fields.comment = [fields.comment, ...lines].filter(Boolean).join("\n") || null;
    }),
  );
}

function addReading(id: string, paper: PlannedPaper): TextEdit {
  return editField("readings", (fields) => {
    if (indexOfReading(fields, id) >= 0) return;
    const { title, ...texts } = readingTexts(paper);
    const reading = {
      id: quoted(id),
      role: "primary",
      kind: kindOfPaper(paper),
      title: optional(title),
      authors: authorList(fields, paper),
      year: paper.year?.toString(),
      ...Object.fromEntries(Object.entries(texts).map(([field, text]) => [field, optional(text)])),
    };
    listIn(fields, "readings").add(fields.createNode(reading));
  });
}

function seasonEdits(base: Plan, plan: Plan, season: StoredSeason): readonly TextEdit[] {
  const before = monthsOf(base);
  const after = monthsOf(plan);
  const edits = [
    ...textEdits(seasonTexts, base, plan),
    ...(["from", "to"] as const)
      .filter((field) => /^\d{4}-\d\d$/.test(season[field]) && after[field] && after[field] !== before[field])
      .map((field) => setField(field, after[field])),
    ...(plan.zone === base.zone ? [] : [setZone(plan.zone)]),
    ...(plan.audience === base.audience ? [] : [setField("audience", plan.audience)]),
    ...(["daysOff", "publish"] as const).flatMap((field) => listEdits(field, base[field], plan[field])),
  ];
  // A season without a `uid` is not given one, which would change its meetings' ids in calendars.
  const frontMatter = newSeasonText({ id: season.id, uid: season.uid, title: plan.title });
  return edits.length === 0 ? [] : [(text) => text || frontMatter, ...edits];
}

function monthsOf({ meetings }: Plan): Readonly<Record<"from" | "to", string | undefined>> {
  const months = meetings.flatMap(({ day }) => day.slice(0, 7) || []);
  return { from: months[0], to: months.at(-1) };
}

export const setZone = (zone: string): TextEdit =>
  editField("zones", (fields) => {
    const list = listIn(fields, "zones");
    if (!isMap(list.items[0])) list.items.unshift(fields.createNode({}));
    setValue(fields, ["zones", 0, "name"], cityOf(zone));
    setValue(fields, ["zones", 0, "zone"], zone);
  });

function listEdits(field: string, before: readonly string[] = [], after: readonly string[] = []): readonly TextEdit[] {
  const edit = editField(field, (fields) => {
    const list = listIn(fields, field);
    const indexOf = (entry: string): number => list.items.findIndex((item) => isScalar(item) && item.value === entry);
    for (const entry of after) if (!before.includes(entry) && indexOf(entry) < 0) list.add(fields.createNode(entry));
    for (const entry of before) if (!after.includes(entry)) setValue(fields, [field, indexOf(entry)], undefined);
    if (list.items.length === 0) setValue(fields, [field], undefined);
  });
  return before.toSorted().join() === after.toSorted().join() ? [] : [edit];
}
