// Builds the quick pick rows for sessions, simulations, scenarios and readings, as plain data.
import { foldedWords, matchesWords } from "#base/text";
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import {
  challengeTitles,
  type LabDescription,
  labSummaries,
  type ScenarioDescription,
} from "#simulations/descriptions";
import { formatPlainCitation } from "#reading/model/citation";
import { withNumber, type Reading } from "#reading/model/session";
import { keywordsOf } from "#simulations/lab-keywords";
import { labQuestions } from "#simulations/lab-questions";
import { simulationsByTopic } from "#reading/library-topics";
import { allSessions, type Catalogue, type SessionEntry } from "./catalogue";
import { searchKeywordsOf, readingShortName, readingsSummary } from "./session-names";
import { papersSimulatedBy } from "./simulations/paper-names";
import { topicTitleOf } from "./topics";
import { isArticle, isText } from "#reading/model/reading-kind";
import { uniqueBy } from "#base/maps";

/** The fields of vscode.QuickPickItem in use, plus the value that the row represents. */
export interface QuickPickRow<T> {
  readonly label: string;
  readonly description?: string;
  readonly detail?: string;
  /** A short title or an id, which finds the row as its label does. It is not shown. */
  readonly name?: string | undefined;
  /** Further words that find the row. They are not shown. */
  readonly keywords?: string;
  readonly value: T;
}

/** Whether a row's texts and keywords have every word of the query, in any order. */
export const rowMatches = (row: QuickPickRow<unknown>, query: string): boolean =>
  matchesWords(query, [row.label, row.name, row.description, row.detail, row.keywords]);

/** Orders the rows by how they match a query: by their whole name, by words of it, by other words, or not at all. */
export function rankRows<T>(rows: readonly QuickPickRow<T>[], query: string): readonly QuickPickRow<T>[] {
  const wanted = foldedWords(query).join(" ");
  const rankOf = (row: QuickPickRow<T>): number => {
    const names = [row.label, row.name ?? row.label];
    if (names.some((name) => foldedWords(name).join(" ") === wanted)) return 0;
    return matchesWords(query, names) ? 1 : rowMatches(row, query) ? 2 : 3;
  };
  const ranked = rows.map((row) => ({ row, rank: rankOf(row) }));
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ row }) => row);
}

/** Escapes text such as "$(zap)", which a quick pick would render as an icon. */
export const escapeIcons = (text: string): string => text.replaceAll("$(", "\\$(");

export function sessionRows(catalogue: Catalogue, current: string | undefined): readonly QuickPickRow<SessionEntry>[] {
  const hasSeveralSeasons = catalogue.length > 1;
  const rows = allSessions(catalogue).map((entry) => ({
    label: escapeIcons(topicTitleOf(entry) ? entry.session.title : withNumber(entry.session, entry.session.title)),
    name: entry.session.short ?? entry.session.title,
    description: [
      readingsSummary(entry.session),
      ...(hasSeveralSeasons ? [topicTitleOf(entry) ?? entry.season.title] : []),
    ]
      .filter((name) => name !== "")
      .map(escapeIcons)
      .join(" · "),
    detail: escapeIcons([...searchKeywordsOf(entry), ...new Set(entry.session.labs.flatMap(keywordsOf))].join(" · ")),
    value: entry,
  }));
  // List the last-read session first, so that Enter resumes it.
  return [...rows.filter(({ value }) => value.uri === current), ...rows.filter(({ value }) => value.uri !== current)];
}

/** A navigation target: a session, or one of its papers. */
export interface SessionOrPaper {
  readonly entry: SessionEntry;
  readonly reading?: Reading;
}

/** Returns rows for all sessions and then all papers, each searchable by its common names. */
export function sessionAndPaperRows(
  catalogue: Catalogue,
  current: string | undefined,
): readonly QuickPickRow<SessionOrPaper>[] {
  const papers = allSessions(catalogue).flatMap((entry) =>
    entry.session.readings
      .filter(({ kind }) => isText(kind))
      .map((reading) => ({
        // Matches in a label rank first, so with its title there a paper would outrank its session.
        label: isArticle(reading.kind) ? "$(globe) Article" : "$(file-pdf) Paper",
        description: escapeIcons([...new Set([reading.title, readingShortName(reading, entry.session)])].join(" · ")),
        detail: escapeIcons(formatPlainCitation(reading)),
        value: { entry, reading },
      })),
  );
  return [...sessionRows(catalogue, current).map((row) => ({ ...row, value: { entry: row.value } })), ...papers];
}

/** Returns the words by which readers look for a simulation: its topic, its papers, its parts and its challenges. */
export function simulationKeywords(lab: LabDescription, all: readonly LabDescription[]): string {
  const topic = simulationsByTopic([lab]).find(({ labs }) => labs.length > 0)?.title;
  const words = [lab, ...all.filter(({ partOf }) => partOf === lab.id)].flatMap(({ id, title }) => [
    title,
    labSummaries[id]?.paper,
    labQuestions[id],
    ...keywordsOf(id),
    ...papersSimulatedBy(id).flatMap((paper) => [paper.title, ...paper.names, ...paper.authors]),
    ...(challengeTitles[id] ?? []).map((challenge) => `your turn challenges ${challenge}`),
  ]);
  return [topic, lab.kind === "study" ? "charts" : "protocols", ...words].join(" ");
}

/** Returns whether a chart is a single picture, which has no lesson to offer apart from its guide. */
export const isFigure = ({ kind, scenarios, partOf }: LabDescription): boolean =>
  kind === "study" && partOf === undefined && scenarios.length === 1;

export const labRows = (labs: readonly LabDescription[]): readonly QuickPickRow<LabDescription>[] =>
  withoutParts(labs).map((lab) => {
    const { paper = "", summary = "" } = labSummaries[lab.id] ?? {};
    return {
      label: escapeIcons(lab.title),
      name: lab.id,
      description: paper,
      detail: summary,
      keywords: simulationKeywords(lab, labs),
      value: lab,
    };
  });

/** Splits the rows into those of `first`, in its order, and the rest. */
export function groupLabRows(
  labs: readonly LabDescription[],
  first: readonly LabDescription[],
): Readonly<Record<"preferred" | "others", readonly QuickPickRow<LabDescription>[]>> {
  const rows = labRows(labs);
  const ids = new Set(first.map(({ id, partOf }) => partOf ?? id));
  return {
    preferred: [...ids].flatMap((id) => rows.filter(({ value }) => value.id === id)),
    others: rows.filter(({ value }) => !ids.has(value.id)),
  };
}

/** Moves the simulations of the first built-in season ahead of the other built-in ones, and names their sessions. */
export function inSessionOrder(
  rows: readonly QuickPickRow<LabDescription>[],
  catalogue: Catalogue,
): readonly QuickPickRow<LabDescription>[] {
  const { sessions = [] } = catalogue.find(({ origin }) => origin === "built-in") ?? {};
  const ofSeason = sessions.flatMap(({ session, labs }) =>
    labs
      .flatMap(({ id }) => rows.filter(({ value }) => value.id === id))
      .map((row) => ({
        ...row,
        description: [`Session ${session.number}`, row.description].filter(Boolean).join(" · "),
      })),
  );
  const own = rows.filter(({ value }) => !(value.id in labSummaries));
  return uniqueBy([...own, ...ofSeason, ...rows], ({ value }) => value.id);
}

export function scenarioRows(lab: LabDescription): readonly QuickPickRow<ScenarioDescription>[] {
  return lab.scenarios.map((scenario) => ({ label: scenario.title, detail: scenario.watch, value: scenario }));
}

export function readingRows(readings: readonly Reading[]): readonly QuickPickRow<Reading>[] {
  return readings.map((reading) => ({
    label: escapeIcons(reading.title),
    detail: escapeIcons(formatPlainCitation(reading)),
    value: reading,
  }));
}
