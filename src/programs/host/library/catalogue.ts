// The catalogue of seasons and sessions as plain data. It does not access the file system, and its URIs are strings.
import { memoize } from "#base/maps";
import type { Prerendered } from "#reading/page/session-header";
import type { LabDescription } from "#simulations/descriptions";
import type { HtmlExportOptions } from "#reading/export/export-html";
import type { MarkdownExportOptions } from "#reading/export/export-markdown";
import type { Note } from "#reading/model/note";
import type { NoteRenderer } from "#reading/notes/note-html";
import type { Remarks } from "#reading/remarks/remark";
import { isGuideFolder } from "#reading/session/guide-folder";
import type { Problem } from "#reading/model/problem";
import type { Season, Session } from "#reading/model/session";
import type { ListedPaper } from "./papers/paper-list";

/** "built-in" ships with the extension and is read-only. A "pdf" session is generated for a standalone paper. */
export type SessionOrigin = "built-in" | "workspace" | "pdf";

export interface SeasonEntry {
  /** The URI of the season's folder. */
  readonly folder: string;
  /** The folder's name, which also names the season's notes folder. */
  readonly name: string;
  readonly origin: SessionOrigin;
  readonly season: Season;
  /** The URI of season.md. `problems` refers to this file. */
  readonly uri: string;
  readonly problems: readonly Problem[];
  readonly sessions: readonly SessionEntry[];
  /** The URIs of the conflict copies in the folder, each with its original's. */
  readonly copies?: readonly { readonly uri: string; readonly original: string }[];
}

export interface SessionEntry {
  /** The URI of the session's file, which identifies the session throughout the host. */
  readonly uri: string;
  readonly origin: SessionOrigin;
  /** The URI of the season's folder. `seasonName` is that folder's name. */
  readonly folder: string;
  readonly seasonName: string;
  /** The folder's name before it was renamed. Notes and papers may still be stored under it. */
  readonly formerSeasonName?: string;
  /** For a standalone paper, the notes folders that it belongs to. */
  readonly pdf?: ListedPaper | undefined;
  /** Set if the session no longer exists, and has been reconstructed from its notes in `root`/`seasonName`. */
  readonly removed?: { readonly root: string };
  readonly season: Season;
  readonly session: Session;
  readonly problems: readonly Problem[];
  /** The simulations listed under the session. */
  readonly labs: readonly LabDescription[];
  /** Renders the page as HTML. */
  page(unfolded?: readonly string[], prerendered?: Prerendered): string;
  /** Returns the remarks on a reading, which may be borrowed. */
  readonly remarks: (reading: string) => Remarks;
  /** The problems in the remarks files of a workspace's session. */
  readonly remarksFiles: readonly { readonly uri: string; readonly problems: readonly Problem[] }[];
  /** Renders the body of a note for the session's page. */
  renderNote: NoteRenderer;
  /** Exports the session as a standalone document. `notes` show which of its minuted questions are still shared. */
  asHtml(options: HtmlExportOptions, notes: readonly Note[]): string;
  asMarkdown(options: MarkdownExportOptions, notes: readonly Note[]): string;
}

export type Catalogue = readonly SeasonEntry[];

/** Whether a season, or that of a session, holds the group's meetings. A guide folder does not. */
export const isGroupSeason = ({ origin, season }: Pick<SeasonEntry, "origin" | "season">): boolean =>
  origin === "workspace" && !isGuideFolder(season);

/** Sorts the workspace's seasons first, and then its guides, because the built-in ones alone would fill a list. */
export function workspaceFirst(catalogue: Catalogue): Catalogue {
  const rank = (entry: SeasonEntry): number => Number(entry.origin !== "workspace") + Number(!isGroupSeason(entry));
  return catalogue.toSorted((one, other) => rank(one) - rank(other));
}

export const allSessions = memoize((catalogue: Catalogue): readonly SessionEntry[] =>
  catalogue.flatMap(({ sessions }) => sessions),
);

/**
 * Sets `formerSeasonName` on the sessions of renamed season folders. A season's id is its folder's original name. Skips
 * a season if another one has that folder name or id (as a copy does), or if the id is not a valid folder name.
 */
export function withFormerNames(catalogue: Catalogue): Catalogue {
  return catalogue.map((entry) => {
    const {
      season: { id },
      sessions,
    } = entry;
    const isTaken = catalogue.some(({ name, season }) => name === id || (season !== entry.season && season.id === id));
    if (isTaken || !/^[\p{L}\p{N}][\p{L}\p{N} ._-]*$/u.test(id)) return entry;
    return { ...entry, sessions: sessions.map((each) => ({ ...each, formerSeasonName: id })) };
  });
}

/**
 * Finds a session by URI, by qualified id such as “classics/raft”, or by bare id. Ids are unique only within a season,
 * so a bare id is looked up in the season of `origin` first.
 */
export function findSession(catalogue: Catalogue, name: string, origin?: SessionEntry): SessionEntry | undefined {
  const all = allSessions(catalogue);
  const neighbours = origin === undefined ? [] : all.filter(({ folder }) => folder === origin.folder);
  const exactMatch = all.find(({ uri, season, session }) => uri === name || `${season.id}/${session.id}` === name);
  return exactMatch ?? [...neighbours, ...all].find(({ session }) => session.id === name);
}
