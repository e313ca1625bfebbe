// The labels and icons of the Sessions view.
import * as vscode from "vscode";
import { upperFirst } from "#base/text";
import { composePage } from "#reading/path/compose-page";
import { labSummaries } from "#simulations/descriptions";
import { formatPlainCitation } from "#reading/model/citation";
import { type ListedPart, outlineOf } from "#reading/path/outline";
import type { ReadingStatus } from "#reading/path/parts";
import { isText } from "#reading/model/reading-kind";
import { readingNoun } from "#reading/session/reading-noun";
import { formatMinutes, partTitle, pointsOf } from "#reading/path/path";
import type { PathProgress } from "#reading/path/progress";
import { meetingTimeLabels } from "#reading/schedule/meeting";
import { formatMeetingDay, hasMet } from "#reading/schedule/meeting-day";
import type { Reading } from "#reading/model/session";
import type { SeasonEntry, SessionEntry } from "../library/catalogue";
import {
  guideRemainder,
  isOption,
  readingRemainder,
  readingStatus,
  type Remainder,
  sessionProgress,
  withOptionChosen,
} from "../library/reading-state";
import { authorAndYear, readingLabel, tabTitle } from "../library/session-names";
import type { LibraryTopic, TopicPaper } from "../library/topics";
import { childrenOf, type SidebarAction, type SidebarNode } from "./session-nodes";

interface Row {
  readonly label: string;
  readonly icon?: vscode.ThemeIcon;
  readonly description?: string | undefined;
  readonly tooltip?: string | undefined;
  /** The phrases for screen readers, if the label and description are not enough. */
  readonly spoken?: readonly (string | undefined)[];
  /** The value that the manifest's menus match on. */
  readonly context?: string;
}

/** What the rows below a session need from the reader's files. */
export interface SessionFacts {
  readonly noteCount: number;
  /** The ids of the readings that have a PDF attached. */
  readonly attached: readonly string[];
  /** The ids of the papers and articles that are not on this computer. */
  readonly missing: readonly string[];
}

export interface RowContext {
  readonly factsOf: (entry: SessionEntry) => SessionFacts | undefined;
  /** Returns the id of the furthest scene read in a session's guide. */
  readonly sceneIn: (entry: SessionEntry) => string | undefined;
  readonly pathIn: (entry: SessionEntry) => PathProgress;
  readonly isSharing: (season: SeasonEntry) => boolean;
  /** How many of the reader's notes on a season are in the group's folder. */
  readonly notesInGroup: (season: SeasonEntry) => number;
}

export function rowOf(node: SidebarNode, context: RowContext): Row {
  const { pathIn, isSharing, notesInGroup } = context;
  switch (node.kind) {
    case "season":
      return seasonRow(node.season);
    case "papers":
      return { label: vscode.l10n.t("My papers") };
    case "continue":
      return {
        label: vscode.l10n.t("Continue"),
        icon: new vscode.ThemeIcon("bookmark"),
        description: node.latest ? tabTitle(node.latest) : vscode.l10n.t("choose a session"),
      };
    case "reading":
      return readingRow(node.reading, node.entry, context);
    case "part":
      return partRow(
        node.part,
        node.entry,
        withOptionChosen(node.entry.session, pathIn(node.entry), node.paper?.reading.id),
        context,
      );
    case "library":
      return { label: vscode.l10n.t("Library"), description: vscode.l10n.t("{0} topics", node.topics.length) };
    case "simulations":
      return {
        label: vscode.l10n.t("Simulations"),
        icon: new vscode.ThemeIcon("beaker"),
        description: String(childrenOf(node).length),
        context: "simulations",
      };
    case "related":
      return {
        label: vscode.l10n.t("Related"),
        icon: new vscode.ThemeIcon("references"),
        description: String(childrenOf(node).length),
      };
    case "topic":
      return topicRow(node.topic, pathIn);
    case "allPapers":
      return node.count === 0
        ? { label: vscode.l10n.t("Import papers…"), icon: new vscode.ThemeIcon("folder-library") }
        : {
            label: vscode.l10n.t("All my papers"),
            icon: new vscode.ThemeIcon("list-filter"),
            description: String(node.count),
          };
    case "sharing":
      return sharingRow(isSharing(node.season), notesInGroup(node.season));
    case "session":
      return sessionRow(node.entry, node.paper, context);
    case "lab":
      return {
        label: node.lab.title,
        icon: new vscode.ThemeIcon("play"),
        spoken: [node.lab.title, vscode.l10n.t("simulation")],
        tooltip: labSummaries[node.lab.id]?.summary,
        context: "lab",
      };
    case "action":
      return actionRow(node.command);
  }
}

function actionRow(action: SidebarAction): Row {
  switch (action) {
    case "startHere":
      return { label: vscode.l10n.t("Start here"), icon: new vscode.ThemeIcon("home") };
    case "readPdf":
      return { label: vscode.l10n.t("Open a PDF…"), icon: new vscode.ThemeIcon("add") };
    case "newSession":
      return { label: vscode.l10n.t("Start a group…"), icon: new vscode.ThemeIcon("organization") };
    case "moveSeason":
      return { label: vscode.l10n.t("Schedule…"), icon: new vscode.ThemeIcon("calendar") };
  }
}

function sharingRow(isSharing: boolean, notesInGroup: number): Row {
  const icon = new vscode.ThemeIcon(isSharing || notesInGroup > 0 ? "organization" : "lock");
  if (isSharing) {
    const tooltip = vscode.l10n.t(
      "Your new notes on these sessions go to the group's folder, unless they are tagged #private.",
    );
    return { label: vscode.l10n.t("My notes are shared…"), icon, tooltip };
  }
  const tooltip = vscode.l10n.t("Your new notes on these sessions stay out of the group's folder.");
  if (notesInGroup === 0) return { label: vscode.l10n.t("My notes are personal…"), icon, tooltip };
  const label =
    notesInGroup === 1
      ? vscode.l10n.t("1 note is in the group's folder…")
      : vscode.l10n.t("{0} notes are in the group's folder…", notesInGroup);
  return { label, icon, tooltip };
}

function seasonRow({ season, origin, name }: SeasonEntry): Row {
  const { title, group, short, description } = season;
  const context = `season.${origin}`;
  if (origin !== "workspace") return { label: title, description: short, tooltip: description, context };
  const label = short || group || title;
  const tooltip = paragraphs([description, vscode.l10n.t("In this workspace: sessions/{0}", name)]);
  return { label, description: label === title ? undefined : title, tooltip, context };
}

function topicRow({ title, summary, papers }: LibraryTopic, pathIn: RowContext["pathIn"]): Row {
  const done = papers.filter(
    ({ entry, reading }) => readingStatus(entry.session, pathIn(entry), reading.id) === "done",
  );
  const description = done.length === 0 ? undefined : vscode.l10n.t("{0} of {1} read", done.length, papers.length);
  return { label: title, description, tooltip: summary };
}

function sessionRow(entry: SessionEntry, paper: TopicPaper | undefined, { pathIn, sceneIn }: RowContext): Row {
  const { session, season, problems, origin } = entry;
  const { status, remainder } = sessionProgress(session, pathIn(entry), sceneIn(entry), paper?.reading.id);
  const left = remainder && remainderLabel(remainder);
  const isDated = origin === "workspace" || (session.meeting !== undefined && !paper);
  const day = isDated ? formatMeetingDay(season, session, vscode.env.language, "short") : undefined;
  const date = session.cancelled ? vscode.l10n.t("cancelled") : day;
  const kind = session.closing ? vscode.l10n.t("closing article") : undefined;
  const problem = problems.length === 0 ? undefined : vscode.l10n.t("Problems in this file: {0}", problems.length);
  const byline = origin === "pdf" ? authorAndYear(session) : "";
  const name =
    origin === "pdf" || session.closing || session.number < 1
      ? session.title
      : vscode.l10n.t("Session {0}: {1}", session.number, session.title);
  const readings = paper ? [paper.reading] : session.readings.filter(({ role }) => role !== "related");
  return {
    // Titles are cut off, and would hide a description.
    label: paper?.name ?? (byline === "" ? tabTitle(entry) : `${byline} · ${tabTitle(entry)}`),
    icon: problem === undefined ? statusIcon(status) : new vscode.ThemeIcon("warning"),
    description:
      (origin === "workspace" ? [date ?? kind, left].filter(Boolean).join(" · ") : (kind ?? left ?? date)) ??
      paper?.reading.year?.toString(),
    tooltip: paragraphs([
      session.title,
      session.standfirst,
      ...(hasMet(session, Date.now()) ? [] : meetingTimeLabels(season, session, vscode.env.language)),
      session.presenter && vscode.l10n.t("Presented by {0}", session.presenter),
      ...readings.map((reading) => formatPlainCitation(reading)),
      problem,
    ]),
    spoken: [paper?.name ?? name, byline, kind, date, left ?? statusLabel(status), problem],
    // Marking as read or unread applies to a whole session, so the row of one option does not offer it.
    context: `session.${origin}.${entry.labs.length > 0 ? "runs." : ""}${isOption(session, paper?.reading.id) ? "option" : status}`,
  };
}

/** A part's icon never changes. Its description gives the progress, and the selection shows the reader's place. */
function partRow(part: ListedPart, entry: SessionEntry, path: PathProgress, context: RowContext): Row {
  const row = (icon: string, description: string | undefined): Row => ({
    label: partTitle(part),
    icon: new vscode.ThemeIcon(icon),
    description,
  });
  switch (part) {
    case "guide": {
      const remainder = remainderLabel(guideRemainder(entry.session, path, context.sceneIn(entry)));
      // Opening a second paper, or one of its simulations, adds its guide to the page.
      const { length } = composePage(outlineOf(entry.session), path).readings.filter((each) => each.isOption);
      return row("book", length > 1 ? vscode.l10n.t("{0}, {1} papers", remainder, length) : remainder);
    }
    case "check": {
      const { length } = pointsOf(composePage(outlineOf(entry.session), path));
      const points = length === 1 ? vscode.l10n.t("1 point") : vscode.l10n.t("{0} points", length);
      return row("comment-discussion", length > 0 ? points : undefined);
    }
    case "ready": {
      const count = context.factsOf(entry)?.noteCount;
      return row("note", count ? vscode.l10n.t("{0} written", count) : undefined);
    }
  }
}

const describedLabelMax = 15;

/** A related reading has no steps, and so no progress. Unless it is a paper, it opens in the browser. */
function readingRow(reading: Reading, entry: SessionEntry, { pathIn, factsOf }: RowContext): Row {
  const { id, kind, role, title, why } = reading;
  const noun = readingNoun(kind, title);
  const { readings } = outlineOf(entry.session);
  const name = readings.length > 1 ? readings.find((each) => each.id === id)?.name : undefined;
  const isRelated = role === "related";
  const isMissing = factsOf(entry)?.missing.includes(id) ?? false;
  const remainder = readingRemainder(entry.session, pathIn(entry), id);
  const absence = isMissing ? vscode.l10n.t("not downloaded") : undefined;
  const progress = remainder.status === "new" ? undefined : remainderLabel(remainder);
  const label = isRelated ? readingLabel(reading) : upperFirst(name ? `${noun}: ${name}` : noun);
  return {
    label,
    icon: new vscode.ThemeIcon(isMissing ? "cloud" : isText(kind) ? "file" : "link-external"),
    // The icon must do where the words would be cut off.
    description: progress ?? (isRelated || label.length > describedLabelMax ? undefined : absence),
    tooltip: paragraphs([formatPlainCitation(reading), why, absence && vscode.l10n.t("Not on this computer yet.")]),
    spoken: [label, label === title ? undefined : title, progress, absence],
    context: factsOf(entry)?.attached.includes(id) ? "reading.attached" : isText(kind) ? "reading" : "",
  };
}

function remainderLabel({ status, minutes, section }: Remainder): string {
  if (status === "new") return formatMinutes(minutes);
  if (status === "done") return vscode.l10n.t("read");
  return section ? vscode.l10n.t("at §{0}", section) : vscode.l10n.t("{0} left", formatMinutes(minutes));
}

const statusLabel = (status: ReadingStatus): string | undefined =>
  ({ new: undefined, started: vscode.l10n.t("in progress"), done: vscode.l10n.t("done") })[status];

const statusIcon = (status: ReadingStatus): vscode.ThemeIcon =>
  status === "new"
    ? new vscode.ThemeIcon("circle-large-outline")
    : new vscode.ThemeIcon(
        status === "done" ? "pass-filled" : "color-mode",
        new vscode.ThemeColor("textLink.foreground"),
      );

const paragraphs = (texts: readonly (string | undefined)[]): string => texts.filter(Boolean).join("\n\n");
