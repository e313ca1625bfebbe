// The structure of the Sessions view as plain data. Labels and icons are in session-rows.ts.
import { memoize } from "#base/maps";
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import type { LabDescription } from "#simulations/descriptions";
import { type ListedPart, outlineSteps } from "#reading/path/outline";
import { partOf } from "#reading/path/parts";
import { isMeeting } from "#reading/schedule/calendar";
import type { Reading } from "#reading/model/session";
import {
  type Catalogue,
  workspaceFirst,
  type SeasonEntry,
  type SessionEntry,
  isGroupSeason,
} from "../library/catalogue";
import { homeSeason } from "../library/featured-session";
import { isListedByTopic, type LibraryTopic, type TopicPaper, topicsOf } from "../library/topics";

interface InSession {
  readonly entry: SessionEntry;
  /** Set under a topic, where a session of Summer 2021 appears a second time, and once for each of its papers. */
  readonly paper?: TopicPaper | undefined;
}

/** A node that commands accept as their argument. */
export type SessionNode =
  | { readonly kind: "season"; readonly season: SeasonEntry; readonly isHome: boolean }
  | ({ readonly kind: "session" } & InSession)
  | ({ readonly kind: "part"; readonly part: ListedPart } & InSession)
  | ({ readonly kind: "reading"; readonly reading: Reading } & InSession)
  | ({ readonly kind: "simulations" } & InSession)
  | ({ readonly kind: "related" } & InSession)
  | ({ readonly kind: "lab"; readonly lab: LabDescription } & InSession);

export type SidebarAction = "startHere" | "readPdf" | "newSession" | "moveSeason";

export type SidebarNode =
  | SessionNode
  | { readonly kind: "library"; readonly topics: readonly LibraryTopic[] }
  | { readonly kind: "topic"; readonly topic: LibraryTopic }
  | { readonly kind: "papers" }
  /** `latest` is the session that "Start here" offers. The row is always there, so that the others hold still. */
  | { readonly kind: "continue"; readonly latest: SessionEntry | undefined }
  /** Leads to My papers in the library. */
  | { readonly kind: "allPapers"; readonly count: number }
  /** Says where the reader's notes on a group's season go. */
  | { readonly kind: "sharing"; readonly season: SeasonEntry }
  /** `season` is the URI of the folder that the command acts on. */
  | { readonly kind: "action"; readonly command: SidebarAction; readonly season?: string };

const recentPapersMax = 6;

export function rootNodes(catalogue: Catalogue, now: number, latest?: SessionEntry): readonly SidebarNode[] {
  const home = homeSeason(catalogue, now);
  return [
    { kind: "action", command: "startHere" },
    { kind: "continue", latest },
    ...workspaceFirst(catalogue)
      .filter(({ origin, name }) => origin !== "pdf" && !isListedByTopic(origin, name))
      .map((season) => ({ kind: "season" as const, season, isHome: season === home })),
    { kind: "library", topics: topicsOf(catalogue) },
    { kind: "papers" },
    ...(home?.origin === "workspace" ? [] : [{ kind: "action", command: "newSession" } as const]),
  ];
}

const sessionNode = (entry: SessionEntry): SidebarNode => ({ kind: "session", entry });

/** Returns the rows of My papers, of which there are `count`. `recent` has the most recent first. */
export function paperNodes(recent: readonly SessionEntry[], count: number): readonly SidebarNode[] {
  return [
    { kind: "action", command: "readPdf" },
    ...recent.slice(0, recentPapersMax).map(sessionNode),
    { kind: "allPapers", count },
  ];
}

/** A paper of the reader's own is one screen, and a day off has nothing to read. */
const hasParts = ({ origin, session }: SessionEntry): boolean =>
  origin !== "pdf" && (isMeeting(session) || Boolean(session.closing));

const partsIn = memoize(({ session }: SessionEntry) => new Set(outlineSteps(session).map(partOf)));

const labNodes = ({ entry, paper }: InSession): readonly SidebarNode[] =>
  withoutParts(entry.labs).map((lab) => ({ kind: "lab", lab, entry, paper }));

/** Under a topic, alternative papers have rows elsewhere. */
const readingNodes = ({ entry, paper }: InSession, areRelated: boolean): readonly SidebarNode[] =>
  entry.session.readings
    .filter(({ role }) => (role === "related") === areRelated)
    .filter(({ id, role }) => !paper || role !== "choose-one" || id === paper.reading.id)
    .map((reading) => ({ kind: "reading", reading, entry, paper }));

/** Repeats the session's bar, and folds the rest into two rows. */
function partNodes({ entry, paper }: InSession): readonly SidebarNode[] {
  const nodesFor = (...parts: readonly ListedPart[]): readonly SessionNode[] =>
    parts.filter((part) => partsIn(entry).has(part)).map((part) => ({ kind: "part", part, entry, paper }));
  const folders = (["simulations", "related"] as const).map((kind) => ({ kind, entry, paper }));
  return [
    ...nodesFor("guide"),
    ...readingNodes({ entry, paper }, false),
    ...nodesFor("check", "ready"),
    ...folders.filter((folder) => childrenOf(folder).length > 0),
  ];
}

export function childrenOf(node: Exclude<SidebarNode, { kind: "papers" }>): readonly SidebarNode[] {
  switch (node.kind) {
    case "season": {
      const { sessions, folder } = node.season;
      const plan = { kind: "action", command: "moveSeason", season: folder } as const;
      return [
        ...sessions.map(sessionNode),
        ...(isGroupSeason(node.season) ? [plan, { kind: "sharing", season: node.season } as const] : []),
      ];
    }
    case "topic":
      return node.topic.papers.map((paper) => ({ kind: "session", entry: paper.entry, paper }));
    case "session":
      return hasParts(node.entry) ? partNodes(node) : labNodes(node);
    case "simulations":
      return labNodes(node);
    case "related":
      return readingNodes(node, true);
    case "library":
      return node.topics.map((topic) => ({ kind: "topic", topic }));
    case "part":
    case "reading":
    case "continue":
    case "allPapers":
    case "lab":
    case "action":
    case "sharing":
      return [];
  }
}

const sessionId = ({ entry, paper }: InSession): string => (paper ? `${entry.uri}#${paper.reading.id}` : entry.uri);

/** Returns a unique id that is stable across reloads. */
export function nodeId(node: SidebarNode): string {
  switch (node.kind) {
    case "season":
      return node.season.folder;
    case "session":
      return sessionId(node);
    case "lab":
      return `${sessionId(node)}?simulations/${node.lab.id}`;
    case "part":
      return `${sessionId(node)}?parts/${node.part}`;
    case "reading":
      return `${sessionId(node)}?readings/${node.reading.id}`;
    case "topic":
      return `topic:${node.topic.title}`;
    case "simulations":
    case "related":
      return `${sessionId(node)}?${node.kind}`;
    case "library":
    case "papers":
    case "continue":
    case "allPapers":
      return node.kind;
    case "sharing":
      return `${node.season.folder}?sharing`;
    case "action":
      return `${node.season ?? ""}?${node.command}`;
  }
}
