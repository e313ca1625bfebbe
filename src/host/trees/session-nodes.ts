// The structure of the Sessions view as plain data. Labels and icons are in session-rows.ts.
import { withoutParts } from "../../lab-kit/charts/study-parts";
import type { LabDescription } from "../../labs/descriptions";
import { outlineSteps } from "../../reading/path/outline";
import { type PartSummary, summariseParts } from "../../reading/path/parts";
import type { PathProgress } from "../../reading/path/progress";
import { type Catalogue, workspaceFirst, type SeasonEntry, type SessionEntry } from "../library/catalogue";
import { homeSeason } from "../library/featured-session";

/** A node that commands accept as their argument. */
export type SessionNode =
  | { readonly kind: "season"; readonly season: SeasonEntry; readonly isHome: boolean }
  | { readonly kind: "session"; readonly entry: SessionEntry }
  | ({ readonly kind: "part"; readonly entry: SessionEntry } & PartSummary)
  | { readonly kind: "lab"; readonly entry: SessionEntry; readonly lab: LabDescription };

export type SidebarAction = "startHere" | "readPdf" | "newSession" | "moveSeason";

export type SidebarNode =
  | SessionNode
  | { readonly kind: "papers" }
  /** The papers that are not among the most recent. */
  | { readonly kind: "earlier"; readonly papers: readonly SessionEntry[] }
  /** Says where the reader's notes on a group's season go. */
  | { readonly kind: "sharing"; readonly season: SeasonEntry }
  /** `season` is the URI of the folder that the command acts on. */
  | { readonly kind: "action"; readonly command: SidebarAction; readonly season?: string };

const recentPapersMax = 6;

export function rootNodes(catalogue: Catalogue, now: number): readonly SidebarNode[] {
  const home = homeSeason(catalogue, now);
  return [
    { kind: "action", command: "startHere" },
    ...workspaceFirst(catalogue)
      .filter(({ origin }) => origin !== "pdf")
      .map((season) => ({ kind: "season" as const, season, isHome: season === home })),
    { kind: "papers" },
    ...(home?.origin === "workspace" ? [] : [{ kind: "action", command: "newSession" } as const]),
  ];
}

const sessionNode = (entry: SessionEntry): SidebarNode => ({ kind: "session", entry });

/** Returns the rows of My papers. `papers` has the most recent first. */
export function paperNodes(papers: readonly SessionEntry[]): readonly SidebarNode[] {
  const earlier = papers.slice(recentPapersMax);
  return [
    { kind: "action", command: "readPdf" },
    ...papers.slice(0, recentPapersMax).map(sessionNode),
    ...(earlier.length === 0 ? [] : [{ kind: "earlier", papers: earlier } as const]),
  ];
}

const titles = new Intl.Collator();

export function childrenOf(
  node: Exclude<SidebarNode, { kind: "papers" }>,
  pathIn: (entry: SessionEntry) => PathProgress,
): readonly SidebarNode[] {
  switch (node.kind) {
    case "season": {
      const { sessions, origin, folder } = node.season;
      const plan = { kind: "action", command: "moveSeason", season: folder } as const;
      return [
        ...sessions.map(sessionNode),
        ...(origin === "workspace" ? [plan, { kind: "sharing", season: node.season } as const] : []),
      ];
    }
    case "earlier":
      return node.papers
        .toSorted((one, other) => titles.compare(one.session.title, other.session.title))
        .map(sessionNode);
    case "session": {
      const { entry } = node;
      const progress = pathIn(entry);
      const parts = summariseParts(outlineSteps(entry.session, progress), progress);
      return [
        ...parts.map((part) => ({ kind: "part" as const, entry, ...part })),
        ...withoutParts(entry.labs).map((lab) => ({ kind: "lab" as const, entry, lab })),
      ];
    }
    case "part":
    case "lab":
    case "action":
    case "sharing":
      return [];
  }
}

/** Returns a unique id that is stable across reloads. */
export function nodeId(node: SidebarNode): string {
  switch (node.kind) {
    case "season":
      return node.season.folder;
    case "session":
      return node.entry.uri;
    case "part":
      return `${node.entry.uri}?${node.part}`;
    case "lab":
      return `${node.entry.uri}?simulations/${node.lab.id}`;
    case "papers":
    case "earlier":
      return node.kind;
    case "sharing":
      return `${node.season.folder}?sharing`;
    case "action":
      return `${node.season ?? ""}?${node.command}`;
  }
}
