// `schedule`: prints what importing a page would produce, and with --out imports it.
import { readFileSync, statSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import { addToGroup } from "#base/maps";
import { ellipsise, formatCount } from "#base/text";
import { decodeText, encodingWarning } from "#reading/decode-text";
import { noCorrections } from "#reading/importer/corrections";
import { parseSchedule, pageToSchedule } from "#reading/importer/formats/schedule-json";
import type { ScheduleReading } from "#reading/importer/formats/schedule-schema";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { bytesMax, fileTooLarge } from "#reading/importer/limits";
import {
  describeAssumptions,
  describeMissingPapers,
  describeOpenOrder,
  describeOtherFields,
  describePrivateLines,
  type GroupPage,
  type PageSession,
} from "#reading/importer/page";
import { extraColumnLabel, extraColumns } from "#reading/importer/public-lines";
import { publicSource } from "#reading/importer/public-source";
import { readGroupPage } from "#reading/importer/read-page";
import { hereAndNow, importSource, withDataFile } from "#reading/importer/season/source";
import { findingsOf, proseLines } from "#reading/importer/marked-source/lines";
import { describeMisreading } from "#reading/importer/marked-source/misreading";
import { UsageError } from "./arguments";
import { commandUsage } from "./help";
import { localFiles } from "#programs/site/local-files";
import type { OptionValues } from "./options";
import { writeSeason } from "./write-season";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";

const previewNotice = "This is a preview, and no files were written. To create the season, add --out sessions/NAME.";

const privateLinesNotice = (count: number): string =>
  `${describePrivateLines(count)} Line numbers count only what remains.`;

/** Returns the exit code: 0 if there are sessions, otherwise 2. */
export async function scheduleCommand(options: OptionValues, [file]: readonly string[]): Promise<number> {
  const { out, json, "publish-column": publicColumns = [] } = options;
  if (file === undefined) throw new UsageError(`Which file?\n${commandUsage("schedule")}`);
  if (![undefined, "day-first", "month-first"].includes(options.dates))
    throw new UsageError("--dates must be day-first or month-first.");
  const dayFirst = options.dates === undefined ? undefined : options.dates === "day-first";
  const source = await withDataFile(localFiles, importSource(resolve(dirname(file)), basename(file), readInput(file)));
  const { page, report } =
    out === undefined
      ? {
          page: readGroupPage(source.text, source.name, {
            ...hereAndNow(),
            corrections: { ...noCorrections, dayFirst },
          }),
          report: previewNotice,
        }
      : await writeSeason(source, out, publicColumns, { usesSheet: options["use-sheet"] === true, dayFirst });
  console.log(json === true ? formatJson(page) : formatText(page));
  if (source.privateLines > 0) (json === true ? console.error : console.log)(privateLinesNotice(source.privateLines));
  if (page.sessions.length === 0) return 2;
  if (json !== true) console.log(`\n${report}`);
  else if (out !== undefined) console.error(report);
  return 0;
}

function readInput(file: string): string {
  if (file !== "-" && (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > bytesMax)
    throw new UsageError(`${file}: ${fileTooLarge}`);
  try {
    const bytes = readFileSync(file === "-" ? 0 : file);
    const warning = encodingWarning(bytes);
    if (warning !== undefined) console.error(`${file}: ${warning}`);
    return decodeText(bytes);
  } catch {
    throw new UsageError(`${file}: This file cannot be read.`);
  }
}

function formatJson(page: GroupPage): string {
  const overall = [describeMisreading(page), describeOpenOrder(page)].flatMap((warning) => warning ?? []);
  const findings = [...overall.map((warning) => ({ line: 1, text: "", warning })), ...findingsOf(page)];
  // Scripts know a finding's warning as `remark`.
  const check = findings.map(({ line, text, warning: remark }) => ({ line, text, remark }));
  return JSON.stringify({ ...pageToSchedule(page), check }, undefined, 2);
}

function guideLabel(reading: ScheduleReading): string {
  const { known, closest } = resolvePaper(reading);
  if (known?.hasGuide) return `  [guide: ${known.names[0] ?? known.title}]`;
  const chapter = chapterOf(reading);
  if (chapter) return `  [${chapterLabel(chapter).toLowerCase()}${chapter.book && ` of ${chapter.book}`}]`;
  return closest ? "  [simulation only]" : "";
}

function describeBook({ season: { book }, sessions }: GroupPage): readonly string[] {
  if (book) return [`Book: ${book.title}${book.link ? `  ${book.link}` : ""}`];
  return sessions.some(({ readings }) => readings.some((each) => chapterOf(each)?.book === ""))
    ? ["Which book are the chapters from? Name it in season.md as “book”, with a “bookLink” or a “bookFile”."]
    : [];
}

/** Lists each warning once, with all the lines that it applies to. */
function formatFindings(page: GroupPage): readonly string[] {
  const linesByWarning = new Map<string, number[]>();
  for (const { line, warning } of findingsOf(page)) addToGroup(linesByWarning, warning, line);
  return [...linesByWarning].map(
    ([warning, lines]) => `  line${lines.length > 1 ? "s" : ""} ${lines.join(", ")}: ${warning}`,
  );
}

/** Lists the rest of what a session's file will hold. */
function formatDetails(session: PageSession | undefined): readonly string[] {
  if (!session) return [];
  const { meeting, when, where, kept } = session;
  const lines = [
    !meeting && when && `When: ${when}`,
    where && `Where: ${where}`,
    ...describeOtherFields(session),
    ...kept.map((line) => line.trim() && `Also kept: ${ellipsise(line.trim(), 100)}`),
  ];
  return lines.flatMap((line) => (line ? `      ${line}` : []));
}

function formatText(page: GroupPage): string {
  const byNumber = new Map(page.sessions.map((session) => [session.number, session]));
  const rows = pageToSchedule(page).sessions.map(
    ({ number = -1, title = "", meeting = "no date", presenter, cancelled, readings = [] }) =>
      [
        `${meeting}  ${cancelled === true ? `no meeting${title === "" ? "" : ` (${title})`}` : title}${presenter === undefined ? "" : `, ${presenter}`}`,
        ...readings.map(
          ({ title: name, link, role, ...details }) =>
            `    ${name}${role === "related" ? " (optional)" : ""}${link === undefined ? "" : `  ${link}`}${role === "related" ? "" : guideLabel({ title: name, link, ...details })}`,
        ),
        ...formatDetails(byNumber.get(number)),
      ].join("\n"),
  );
  const misreading = describeMisreading(page);
  const findings = misreading === undefined ? formatFindings(page) : [];
  const missing = describeMissingPapers(
    page.sessions.filter((each) => each.readings.length === 0 && !each.isOpenSlot).length,
  );
  const prose = [...new Set(proseLines(page))];
  const withheld = extraColumns(page).filter((name) => !page.corrections.publicColumns?.includes(name));
  return [
    `${page.season.title}: ${formatCount(page.sessions.length, "session")}`,
    ...(page.cause === undefined ? [] : [page.cause]),
    ...(missing === "" ? [] : [missing]),
    ...describeBook(page),
    ...rows,
    ...describeAssumptions(page),
    ...(page.dateOrder?.isGuess
      ? ["The order of day and month is a guess. To import, add --dates day-first or --dates month-first."]
      : []),
    ...(withheld.length === 0
      ? []
      : [`Not on the website: ${withheld.map((name) => extraColumnLabel(page, name)).join(", ")}`]),
    ...(prose.length === 0 ? [] : [`Lines of text with no date or link, which are in no session: ${prose.join(", ")}`]),
    ...(findings.length === 0 ? [] : ["To check:", ...findings]),
    ...(misreading === undefined ? [] : [misreading]),
  ].join("\n");
}

/** For the MCP tool: lists the schema violations, or else the sessions as they would be imported, and any warnings. */
export function checkSchedule(json: string): string {
  const result = parseSchedule(json);
  if ("errors" in result) throw new Error(["The schedule is not valid.", ...result.errors].join("\n"));
  const { text, privateLines } = publicSource(json, "schedule");
  const page = readGroupPage(text, "Untitled");
  const verdict =
    findingsOf(page).length > 0 ? "The schedule matches the schema, but needs correcting." : "The schedule is valid.";
  return [verdict, formatText(page), describePrivateLines(privateLines)].filter(Boolean).join("\n");
}
