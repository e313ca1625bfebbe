// The contract between a published website's documents and the script that hosts them in the browser.
import * as z from "zod/mini";
import type { IndexedLab, IndexedPage, IndexedSession } from "#reading/search/documents";
import { routeFactsSchema } from "./compat/route-facts";
import { linkingSentenceSchema } from "./lab";
import { noteSchema } from "./note";
import { citablePaperSchema } from "./reader";

const urls = z.record(z.string(), z.string());

const namingSchema = z.object({ reading: z.string(), checkSuffix: z.string() });
const paperOnPathSchema = z.extend(namingSchema, {
  id: z.string(),
  title: z.string(),
  steps: z.readonly(z.array(z.string())),
  aliases: z.optional(z.object({ pdf: z.optional(z.string()) })),
});
const scopeSchema = z.object({ session: z.string(), papers: z.readonly(z.array(paperOnPathSchema)) });

/** Every URL in a page's data is absolute or relative to that page. */
const sessionData = z.object({
  page: z.literal("session"),
  root: z.string(),
  /** The page's path from the site's root. */
  path: z.string(),
  id: z.string(),
  title: z.string(),
  /** The id of the session's season. */
  season: z.string(),
  readings: z.array(z.object({ id: z.string(), link: z.optional(z.string()) })),
  papers: z.array(citablePaperSchema),
  /** For each chapter, by reading id: the paper ids of the other chapters of its book. */
  otherChapters: z.optional(z.record(z.string(), z.readonly(z.array(z.string())))),
  /** The URLs of the readings that the page can open, by "SESSION/READING". */
  paperUrls: urls,
  /** The folder of each season (a series of meetings), by id. */
  seasons: urls,
  /** The URL of each simulation's paper, if the session reads it, by the simulation's id. */
  labPapers: urls,
  /** The module URL of each user-written simulation, by id, relative to the assets folder. */
  code: urls,
  /** The anchor that the page's own address leads to: the minutes, once there are any. */
  opensAt: z.optional(z.string()),
  /** The notes that the organiser chose to publish. */
  notes: z.array(noteSchema),
  scope: scopeSchema,
  /** The site's other pages that have a paper in common with this one. */
  samePaper: z.array(
    z.object({
      path: z.string(),
      /** The page's name, as the origin of its notes. */
      name: z.string(),
      scope: scopeSchema,
      papers: z.readonly(z.array(z.object({ from: namingSchema, to: namingSchema, isSubject: z.boolean() }))),
    }),
  ),
  migration: routeFactsSchema,
});
export type SessionData = z.infer<typeof sessionData>;

const simulationData = z.object({
  page: z.literal("simulation"),
  root: z.string(),
  id: z.string(),
  title: z.string(),
  code: urls,
  /** The path of the session that explains the simulation. */
  home: z.optional(z.string()),
  paperUrl: z.optional(z.string()),
  /** The sentences that link to this simulation. Each identifies its session by its path on the site. */
  sentences: z.array(linkingSentenceSchema),
});
export type SimulationData = z.infer<typeof simulationData>;

export const siteDataSchema = z.discriminatedUnion("page", [
  sessionData,
  simulationData,
  z.object({ page: z.literal("list"), root: z.string() }),
]);
export type SiteData = z.infer<typeof siteDataSchema>;

/** The id of the element that holds a page's data as JSON. */
export const siteDataId = "site-data";

/** The text that the search page downloads and indexes. */
export interface SearchCorpus {
  readonly labs: readonly IndexedLab[];
  readonly sessions: readonly {
    readonly path: string;
    /** "SEASON/SESSION", by which other sessions refer to this one. */
    readonly name: string;
    readonly season: string;
    readonly session: IndexedSession;
    readonly page: IndexedPage;
    /** The anchors of the simulations' entries on the page, by the simulation's id. */
    readonly entries: Readonly<Record<string, string>>;
  }[];
}
