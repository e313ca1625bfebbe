// Reads the lines below a session's heading or list item. A label selects the field that the following lines fill.
import { indentOf } from "#base/text";
import { splitLeadingLooseDate, containsOneDate, isOnlyDate } from "#reading/dates/dated-text";
import { undecidedRegex } from "#reading/dates/meeting-text";
import { isDayOff } from "#reading/dates/no-meeting";
import type { ReadingRole } from "#reading/model/session";
import { isAuthorList } from "../citations/author-names";
import { parseCitation } from "../citations/citation";
import { classifyText, withLinkLabelled } from "../citations/entries";
import type { LineRole } from "../corrections";
import type { PageBuilder, SessionBuilder } from "../builders";
import type { ColumnKind } from "../text/column-names";
import { fieldForLabel, labelEscapePattern, parseLabel, parseKnownLabel } from "../text/labels";
import type { LabelledField, LabelledLine } from "../text/labels";
import { isCourseMaterial, findLinks, looksLikePaper } from "../text/links";
import { cleanTitle, bulletPattern, isPlaceholder, stripMarkup, withoutBullet } from "../text/plain";
import { splitTrailingPresenter, parsePresenterLine } from "./presenters";
import { startsWithChapter } from "../books/chapter-text";

/** Parses "90 minutes" or "about 1.5 hours". */
export function parseDurationMinutes(text: string): number | undefined {
  const [, number, unit] = /^(?:about\s+)?(\d+(?:\.\d+)?)\s*(min|minutes|m|h|hours?)\.?$/i.exec(text) ?? [];
  const minutes = Number(number) * (unit?.toLowerCase().startsWith("h") === true ? 60 : 1);
  return Number.isInteger(minutes) && minutes > 0 && minutes <= 24 * 60 ? minutes : undefined;
}

/** Applies the role that the user gave a line. On a row or dated item, it replaces what was read from that line. */
export function applyLineRole(page: PageBuilder, session: SessionBuilder, at: number, role: LineRole): void {
  const line = withoutBullet(page.line(at).replace(/^\s*#+\s/, ""));
  const isFirst = at === session.lines[0];
  const { when = line, rest = line } = (isFirst ? splitLeadingLooseDate(line) : undefined) ?? {};
  const value = (text: string): string => stripMarkup(parseLabel(text, "start")?.rest || text);
  if (isFirst && (role === "date" || role === "presenter")) session.values[role].length = 0;
  if (isFirst && role === "reading") session.readings = [];
  switch (role) {
    case "title":
      session.title = cleanTitle(value(rest.replace(/(?<=\))\.$/, "")));
      return;
    case "date":
      return session.set(role, value(when));
    case "presenter":
      return session.set(role, splitTrailingPresenter(`; ${rest}`).presenter || value(rest));
    case "reading": {
      // In "Dynamo: A Store", the first word belongs to the title. A label is familiar, or starts other lines too.
      const [label = ""] = /^[*_]*[\p{L} ]{2,24}[*_]*:[*_]*\s+/u.exec(rest) ?? [];
      const isRepeated = page.lines.some((other) => withoutBullet(other).startsWith(label) && !other.includes(rest));
      const { field } = fieldForLabel(stripMarkup(label).replace(/\s*:/, ""));
      const isLabel = field === "title" || (field === "none" && isRepeated);
      return session.add(classifyText(isLabel ? rest.slice(label.length) : rest, "label"), at);
    }
    case "session":
    case "off":
      session.isOff = role === "off";
      return;
    case "text":
      return page.keep(at);
  }
}

export class SessionBodyReader {
  readonly #page: PageBuilder;
  readonly #session: SessionBuilder;
  /** Below a list item, nested items that are nothing else are discussion points. */
  readonly #isItem: boolean;
  #field: LabelledField | "start" = "start";
  #role: ReadingRole = "primary";
  /** If the label was a list item, its indentation: the label covers only what is nested below it. */
  #scope: number | undefined;
  #isAfterBlank = true;
  #endsAtBlank = false;
  /** A citation that may continue on the next line. */
  #pending: { text: string; readonly line: number } | undefined;

  constructor(page: PageBuilder, session: SessionBuilder, isItem = false) {
    this.#page = page;
    this.#session = session;
    this.#isItem = isItem;
  }

  /** `line` differs from the page's line if that holds several, as a table cell does. */
  read(at: number, line = this.#page.line(at)): void {
    this.#session.claim(at);
    const role = line === this.#page.line(at) ? this.#page.roleOf(at) : undefined;
    if (role !== undefined) return applyLineRole(this.#page, this.#session, at, role);
    if (line.trim() === "") return this.#blank(at, line);
    if (this.#field === "record" && !this.#endsMinutes(line)) return void this.#session.record.push(line);
    if (this.#scope !== undefined && indentOf(line) <= this.#scope) this.#switchTo("start");
    if (this.#field === "reading" && /^ {0,3}#+\s/.test(line)) this.#switchTo("start");
    if (this.#field !== "kept" && withLinkLabelled(line) !== line) {
      this.#flush();
      return this.#session.add(classifyText(line, "label", this.#role), at);
    }
    const label = this.#field === "kept" ? undefined : this.#labelIn(line);
    if (label) this.#open(label, line, at);
    else this.#content(line, at);
    this.#isAfterBlank = false;
  }

  finish(): void {
    this.#switchTo("start");
  }

  /** Minutes may say anything, so only a familiar label in bold ends them. */
  #endsMinutes(line: string): boolean {
    const name = /^(?:\*\*|__)/.test(line) ? parseLabel(line, "points")?.name : undefined;
    return name !== undefined && fieldForLabel(name).field !== "none";
  }

  #labelIn(line: string): LabelledLine | undefined {
    const label = parseLabel(line, this.#field);
    if (label !== undefined || this.#field !== "reading" || bulletPattern.test(line)) return label;
    // Among readings, "Time: a history" is a title. "Homework:" and "Optional:" are not.
    const plain = parseKnownLabel(line);
    return plain && (plain.rest === "" || isCourseMaterial(plain.name) || this.#endsAtBlank) ? plain : undefined;
  }

  #blank(at: number, line: string): void {
    const field = this.#field;
    this.#isAfterBlank = true;
    if (field === "kept") this.#session.keep(line, at);
    if (field === "record") this.#session.record.push("");
    const isValue = field === "date" || field === "length" || field === "where" || field === "presenter";
    if (this.#endsAtBlank || (isValue && this.#session.values[field].length > 0)) this.#switchTo("start");
  }

  #switchTo(field: LabelledField | "start"): void {
    this.#flush();
    this.#session.points.flush();
    this.#field = field;
    this.#scope = undefined;
    this.#endsAtBlank = false;
  }

  #open({ name, rest }: LabelledLine, line: string, at: number): void {
    const { field: named, role } = fieldForLabel(name);
    // "Minutes: 90" and "Minutes: [link](…)" introduce nothing, and nor does a label inside a list or a cell.
    const field =
      named === "record" && (rest !== "" || !this.#session.hasHeading || bulletPattern.test(line)) ? "none" : named;
    this.#session.points.flush();
    this.#isAfterBlank = true;
    // Among the points, an unknown bold line is a group title.
    if (field === "none" && this.#field === "points" && rest === "") return this.#content(name, at);
    // Below a heading that is only a date, bold text without a colon is the title.
    const isTitle = this.#session.title === "" && this.#session.readings.length === 0 && !/:\W*$/.test(line);
    if (field === "none" && rest === "" && isTitle) return this.#unlabelled(name, at);
    this.#switchTo(field);
    if (bulletPattern.test(line)) this.#scope = indentOf(line);
    this.#role = role ?? this.#role;
    this.#endsAtBlank = rest !== "" && (field === "reading" || field === "none" || field === "points");
    // The paper may be listed among the meeting's materials, and is then named after the heading.
    const paper = /^materials?$/i.test(name) && findLinks(rest).find(({ label }) => /^(?:the )?paper$/i.test(label));
    if (field === "none" && paper && this.#session.readings.length === 0)
      this.#session.add(classifyText(`Materials ${paper.text}`, "label"), at);
    if (field === "none") return this.#keep(line, at);
    if (rest === "") return;
    if (field === "points" && !undecidedRegex.test(rest)) this.#question(rest, at);
    else this.#content(rest, at);
    if (!bulletPattern.test(line) && (field === "points" || field === "title") && !/s$/i.test(name))
      this.#switchTo("start");
  }

  /** "Discussion: [Raft](…)" names the paper, whereas "Question: Who may vote?" is a point. */
  #question(text: string, at: number): void {
    const entries = classifyText(text, "none");
    if (entries.readings.length > 0) this.#session.add(entries, at);
    else if (!isPlaceholder(text)) this.#session.points.add(text);
  }

  #content(line: string, at: number): void {
    const session = this.#session;
    const field = this.#field;
    const text = withoutBullet(line);
    const label = (column: ColumnKind): void => session.addField({ name: field, column, text, origin: "named" });
    switch (field) {
      case "start":
        return this.#unlabelled(line, at);
      case "none":
      case "kept":
      case "record":
        return this.#keep(line, at);
      case "title":
        if (!/^(?:meeting|session|seminar|talk)?$/i.test(session.title)) return this.#unlabelled(line, at);
        session.title = cleanTitle(stripMarkup(text));
        return label("topic");
      case "date":
      case "where":
      case "presenter": {
        const continues =
          field === "presenter" ? isAuthorList(stripMarkup(line), false) : containsOneDate(line) === (field === "date");
        const value = field === "presenter" ? stripMarkup(text.replace(/\s*[[(]\[.*/, "")) : line;
        if (
          session.values[field].length === 0 ||
          (continues && !bulletPattern.test(line) && !findLinks(line).some(looksLikePaper))
        ) {
          label(field);
          return session.set(field, value);
        }
        this.#switchTo("start");
        return this.#unlabelled(line, at);
      }
      case "length":
        session.set("length", line);
        return parseDurationMinutes(session.values.length.join(" ")) === undefined ? this.#keep(line, at) : undefined;
      case "reading":
        label("paper");
        return this.#reading(line, at);
      case "points":
        return session.points.read(line, at, this.#isAfterBlank);
    }
  }

  #unlabelled(line: string, at: number): void {
    const session = this.#session;
    const text = withoutBullet(line);
    const presenter = session.presenter === "" ? parsePresenterLine(text) : undefined;
    if (session.when === "" && isOnlyDate(text)) return session.set("date", text);
    if (/^📍\s*\S/u.test(text)) return session.set("where", text.replace(/^📍\s*/u, ""));
    if (text === "") return;
    if (presenter !== undefined) return session.set("presenter", presenter);
    if (this.#readCitations(text, at)) return;
    const isBare = session.readings.length === 0 && findLinks(text).length === 0;
    const isTitle = text.length < 90 && !/:$|^#+\s|^\W*$/.test(text) && !isCourseMaterial(text);
    if (isBare && this.#isItem && stripMarkup(text).split(", ").some(isDayOff)) session.isOff = true;
    else if (isBare && isTitle && session.title + session.name === "") session.title = cleanTitle(stripMarkup(text));
    else if (this.#isItem && !isCourseMaterial(text) && (bulletPattern.test(line) || findLinks(text).length === 0))
      session.points.read(line, at, this.#isAfterBlank);
    else this.#keep(line, at);
  }

  /** Adds the evident citations in an unlabelled line, and returns whether there were any. */
  #readCitations(text: string, at: number): boolean {
    const session = this.#session;
    // Below a paper, or as a sentence, a line on a chapter is a discussion point.
    const isChapter =
      startsWithChapter(text) &&
      !/[.?!]$/.test(text) &&
      !startsWithChapter(session.title) &&
      session.readings.every(({ title }) => startsWithChapter(title));
    const entries = classifyText(text, isChapter ? "column" : "none");
    const hasLink = session.readings.some(({ link }) => link !== undefined);
    // Once the paper is known, a link in the middle of a nested item is more likely to be part of a point.
    const links = findLinks(text);
    const isAside =
      this.#isItem && hasLink && links.length > 0 && !links.some(looksLikePaper) && !/^\W*\[|["“]/.test(text);
    if (entries.readings.length === 0 || isAside) return false;
    session.add(entries, at);
    return true;
  }

  /** A new reading starts after a blank line, at a list item, and at or after a recognisable citation. */
  #reading(line: string, at: number): void {
    const text = withoutBullet(line).replace(labelEscapePattern, "");
    const last = this.#pending;
    const isItem = bulletPattern.test(line);
    if (text === "") return;
    const hasReadings = last !== undefined || this.#session.readings.length > 0;
    if (undecidedRegex.test(text) && !isItem) return hasReadings ? this.#keep(line, at) : undefined;
    const isPlain = (each: string): boolean => findLinks(each).length === 0 && parseCitation(each).form === "words";
    if (last !== undefined && !isItem && !this.#isAfterBlank && isPlain(last.text) && isPlain(text))
      last.text += ` ${text}`;
    else {
      this.#flush();
      this.#pending = { text, line: at };
    }
  }

  #flush(): void {
    if (this.#pending === undefined) return;
    const { text, line } = this.#pending;
    this.#pending = undefined;
    if (!isPlaceholder(text)) this.#session.add(classifyText(text, "label", this.#role), line);
  }

  #keep(line: string, at: number): void {
    if (this.#page.line(at) !== line && !this.#page.line(at).endsWith(line)) this.#session.keep(line, at);
    else this.#page.keep(at);
  }
}
