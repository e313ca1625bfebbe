// The mutable state that the layouts fill in while they read a page.
import { isOnlyDate } from "#reading/dates/dated-text";
import { buildCitation, roundTripSafeCitation } from "./citations/citation";
import type { ClassifiedText } from "./citations/entries";
import { canonicalLink, findPaperId } from "./citations/identifiers";
import type { Corrections, LineRole } from "./corrections";
import { findYear } from "./likely-year";
import { findKeptLineFences } from "./kept-lines";
import { LimitError, sessionsMax, tooManySessions } from "./limits";
import type { LabelledText, LineReport, PageReading, PageTable } from "./page";
import { DiscussionPointReader } from "./points";
import { lineShape } from "./similar";
import type { ValueField } from "./text/labels";
import type { SourceLine } from "./text/pipe-table";

export class PageBuilder {
  readonly lines: readonly string[];
  readonly sourceLines: readonly SourceLine[];
  readonly notes: readonly { isKept: boolean; session?: SessionBuilder }[];
  readonly corrections: Corrections;
  readonly fences: ReturnType<typeof findKeptLineFences>;
  readonly sessions: SessionBuilder[] = [];
  readonly tables: PageTable[] = [];
  /** The season's own text, and its lines that fit nowhere. */
  readonly text: string[] = [];
  readonly kept: string[] = [];
  title = "";
  description = "";
  /** The date in the front matter, as written and as an instant. */
  published = { text: "", instant: "" };
  /** The heading above all other text, or "" once other text has come first. */
  group: string | undefined;
  /** The years in the headings so far. Each starts a part of the page in which dates run on from that year. */
  readonly years: number[] = [];
  /** Why the file could not be read. */
  failure: string | undefined;
  /** The file is structured data rather than Markdown, so its lines are not searched for links. */
  isVerbatim = false;
  /** The file is a page of text, as opposed to a spreadsheet or a data file. */
  isProse = false;
  /** The page is nothing but a list, so every item names a paper, with or without a link. */
  isPlainList = false;
  /** The values on each line of a table or a data file. Empty for a line that is only syntax or settings. */
  readonly cells = new Map<number, LineReport["cells"]>();
  readonly #original: readonly string[];

  constructor(lines: readonly SourceLine[], original: readonly string[], corrections: Corrections) {
    this.lines = lines.map(({ text }) => text);
    this.sourceLines = lines;
    this.fences = findKeptLineFences(this.lines);
    this.notes = lines.map(() => ({ isKept: false }));
    this.corrections = corrections;
    this.#original = original;
  }

  line(at: number): string {
    return this.lines[at] ?? "";
  }

  cellsAt(at: number): LineReport["cells"] {
    return this.cells.get(at) ?? (this.isVerbatim ? [] : [{ name: "", text: this.line(at) }]);
  }

  /** Returns a line's unconverted text, by which a stored correction may refer to it. */
  originalLine(at: number): string {
    return this.#original[this.sourceLines[at]?.source ?? -1]?.trim() ?? "";
  }

  /** Returns the role that the user gave a line. */
  roleOf(at: number): LineRole | undefined {
    const { lines, similarLines } = this.corrections;
    const find = (roles: Corrections["lines"], key = ""): LineRole | undefined =>
      Object.hasOwn(roles, key) ? roles[key] : undefined;
    if (this.line(at).trim() === "") return undefined;
    const own = find(lines, this.line(at).trim()) ?? find(lines, this.originalLine(at));
    return own ?? (similarLines && find(similarLines, lineShape(this.line(at))));
  }

  /** Starts a session that owns the lines from `from` up to `to`. */
  addSession(title: string, from: number, to = from + 1): SessionBuilder {
    if (this.sessions.length >= sessionsMax) throw new LimitError(tooManySessions);
    const session = new SessionBuilder(this, title);
    for (let at = from; at < to; at++) session.claim(at);
    this.sessions.push(session);
    return session;
  }

  /** Returns the other sessions that start on the same line, as those in one week of a calendar do. */
  sharing(session: SessionBuilder): readonly SessionBuilder[] {
    const at = this.sessions.indexOf(session);
    const isSharing = (index: number): boolean =>
      index in this.sessions && this.sessions[index]?.lines[0] === session.lines[0];
    let from = at;
    let to = at + 1;
    while (isSharing(from - 1)) from--;
    while (isSharing(to)) to++;
    return this.sessions.slice(from, to).filter((other) => other !== session);
  }

  noteYear(heading: string): void {
    const year = findYear(heading);
    if (year !== undefined) this.years.push(year);
  }

  /** Keeps the lines from `from` up to `to` verbatim, with their session or else with the season. */
  keep(from: number, to = from + 1): void {
    this.notes.slice(from, to).forEach((note, index) => {
      const line = this.line(from + index);
      if (note.isKept || line.trim() === "") return;
      note.isKept = true;
      if (note.session === undefined) this.kept.push(line);
      else note.session.keep(line, from + index);
    });
  }
}

export class SessionBuilder {
  /** Empty if the page gives none. */
  title: string;
  /** A name such as "Week 3", used unless the session has exactly one main reading to be named after. */
  name = "";
  /** The number on the page. */
  number: number | undefined;
  isOff = false;
  hasHeading = false;
  /** The fields came from structured data, so the lines are not searched for links. */
  isVerbatim = false;
  /** The date in the heading, which counts unless a line below gives another. */
  headingDate = "";
  /** A warning from the layout that read the session. */
  warning: string | undefined;
  /** Words that were taken for a book's title, but may not be one. */
  doubtedBook: string | undefined;
  /** Why a reading may not be one, by its link or else its title. It stays, because progress is stored under its id. */
  readonly doubtedReadings = new Map<string, string>();
  /** Identifies the table column that holds the date. Dates outside tables count as one column. */
  dateColumn = "";
  /** The session has a topic, in a table without a column of readings. */
  hasOnlyTopic = false;
  /** The session is a day off in a table. */
  isRow = false;
  /** Set for sessions that a stored correction adds. */
  key: string | undefined;
  readings: PageReading[] = [];
  readonly lines: number[] = [];
  readonly values: Readonly<Record<ValueField, string[]>> = { date: [], length: [], where: [], presenter: [] };
  /** The texts whose meaning the source states. A value from anywhere else is reported as a guess. */
  readonly fields: LabelledText[] = [];
  readonly points: DiscussionPointReader;
  readonly kept: { readonly line: number; readonly text: string }[] = [];
  /** The lines below the label "Minutes". */
  readonly record: string[] = [];
  /** How many headings with a year precede the session. */
  part: number;
  readonly #page: PageBuilder;

  constructor(page: PageBuilder, title: string) {
    this.#page = page;
    this.part = page.years.length;
    this.points = new DiscussionPointReader((at) => page.keep(at));
    [this.title, this.headingDate] = isOnlyDate(title) ? ["", title] : [title, ""];
  }

  /** Times in several zones may come from separate lines. */
  get when(): string {
    return this.values.date.join(" / ") || this.headingDate;
  }

  /** The session's lines in the source or, in a table, its cells. */
  get texts(): readonly string[] {
    return this.isVerbatim ? [] : this.lines.flatMap((at) => this.#page.cellsAt(at).map(({ text }) => text));
  }

  get presenter(): string {
    return this.values.presenter.join(", ");
  }

  get where(): string {
    return this.values.where.join(" ");
  }

  /** Adds a line to the session. The report attributes a shared line to the first session that claimed it. */
  claim(at: number): void {
    const note = this.#page.notes[at];
    if (note === undefined || this.lines.at(-1) === at) return;
    this.lines.push(at);
    note.session ??= this;
  }

  set(field: ValueField, value: string): void {
    const text = value.replace(/\s+/g, " ").trim();
    if (text !== "" && !this.values[field].includes(text)) this.values[field].push(text);
  }

  addField(field: Omit<LabelledText, "line">): void {
    this.fields.push({ ...field, line: this.lines.at(-1) ?? 0 });
  }

  keep(text: string, line = this.lines.at(-1) ?? 0): void {
    this.kept.push({ line, text });
  }

  /** An untitled link completes the previous reading if that lacks one. Otherwise it takes the session's title. */
  add({ readings, points, kept }: ClassifiedText, at = this.lines.at(-1) ?? 0): void {
    for (const reading of readings) {
      const last = this.readings.at(-1);
      const { link = "", role } = reading;
      // Links to one paper are one reading, unless each has a title of its own, as the chapters of a book do.
      const id = findPaperId(link);
      const twin = id && this.readings.find((each) => canonicalLink(each.link ?? "") === canonicalLink(link));
      if (twin && ["", twin.title].includes(reading.title)) continue;
      if (twin && twin.title === id.name) this.readings[this.readings.indexOf(twin)] = reading;
      else if (reading.title !== "") this.readings.push(reading);
      else if (last !== undefined && last.link === undefined)
        this.readings.splice(-1, 1, { ...roundTripSafeCitation({ ...last, link }), role: last.role });
      else if (last === undefined && this.title !== "") {
        this.readings.push({ ...roundTripSafeCitation(buildCitation(this.title, reading, link)), role });
        if (/^[\w-]+$/.test(link))
          this.doubtedReadings.set(
            link,
            `The link “${link}” has no title and may lead nowhere. Check that it is a reading.`,
          );
      } else this.readings.push({ ...reading, title: findPaperId(link)?.name ?? link });
    }
    for (const point of points) this.points.add(point);
    for (const text of kept) this.keep(text, at);
  }
}
