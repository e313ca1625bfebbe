// The `find` and `read` tools: search over guides and simulations, and the text of one section or discussion point.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { labDescriptions } from "#simulations/descriptions";
import { allFindings } from "#simulator/lab-kit/charts/study-parts";
import { findLab, studies } from "#simulations/index";
import { searchableLab } from "#simulations/searchable-lab";
import { decodeText } from "#reading/decode-text";
import { renderPage } from "#reading/page/page";
import { builtInGuideTo } from "#reading/path/borrow-guides";
import { pageWords } from "#reading/anchors/page-words";
import { withoutSyntaxComments } from "#reading/publishing/comments";
import { type Public, type PublicSeason, publicSeason } from "#reading/publishing/privacy";
import { renderRemarks } from "#reading/remarks/reading-remarks";
import { remarksFolder } from "#reading/session/remarks-file";
import { type IndexedSession, isPassage } from "#reading/search/documents";
import { type SearchHit, SearchIndex } from "#reading/search/search-index";
import { searchableSession } from "#reading/search/searchable-session";
import { readSeason } from "#reading/season/read-season";
import { currentSections } from "#reading/session/sections";
import type { BorrowedGuide, LabRegistry, Reading, Session } from "#reading/model/session";
import { writePlaceLink } from "#programs/wire/link-text";
import type { SharedPaper } from "#programs/wire/shared-paper";
import { linkBase } from "./simulate";

interface SessionEntry {
  readonly season: PublicSeason;
  readonly session: Public<Session>;
}

/** A section of the guide, or a discussion point. */
interface Part {
  readonly id: string;
  readonly title: string;
  readonly line: number;
  readonly kind: "section" | "point";
}

const hitsMax = 8;
const excerptLength = 200;

const labRegistry: LabRegistry = {
  lab: (id) => findLab(id) ?? studyOf(id),
  ids: labDescriptions.map(({ id }) => id),
};

function studyOf(id: string): ReturnType<LabRegistry["lab"]> {
  const match = studies.find((study) => study.id === id);
  return match && { title: match.title, scenarios: allFindings(match).map((finding) => ({ ...finding, moments: [] })) };
}

export class SessionLibrary {
  readonly #entries: ReadonlyMap<string, SessionEntry>;
  #index: SearchIndex | undefined;

  /** `folder` contains one folder per season, and may contain stray files such as macOS's .DS_Store. */
  constructor(folder: string) {
    const entries = (existsSync(folder) ? readdirSync(folder) : []).flatMap((name) =>
      existsSync(join(folder, name, "season.md")) ? loadSeason(join(folder, name), name) : [],
    );
    if (entries.length === 0) throw new Error(`The guides are missing from this installation: ${folder} has none.`);
    this.#entries = new Map(entries.map((entry) => [keyOf(entry), entry]));
  }

  /** `others` are the results from outside the guides, which come first. */
  find(question: string, others: readonly string[] = []): string {
    this.#index ??= buildIndex(this.#entries);
    const hits = this.#index.search(question, { excerptLength });
    const lines = hits
      .filter((hit, at) => hits.findIndex((other) => addressOf(other) === addressOf(hit)) === at)
      .slice(0, hitsMax)
      .map(formatHit);
    if (hits.some(({ isComplete }) => isComplete)) return [...others, ...lines].join("\n");
    if (others.length > 0) return others.join("\n");
    return lines.length > 0
      ? ["No passage has all of these words. The nearest:", ...lines].join("\n")
      : `Nothing is about “${question}”. Sessions: ${[...this.#entries].map(([key, { session }]) => `${key} (${session.title})`).join("; ")}.`;
  }

  /** Returns the built-in guide to a paper, or to a related one. */
  guideTo({ title, link, year }: SharedPaper): BorrowedGuide | undefined {
    const reading = { id: "", title, link, year };
    return builtInGuideTo(reading, [...new Set([...this.#entries.values()].map(({ season }) => season))]);
  }

  read(key: string, partId: string | undefined): string {
    const entry = this.#entries.get(key) ?? [...this.#entries.values()].find(({ session }) => session.id === key);
    if (!entry) throw new Error(`There is no session "${key}"; there are ${[...this.#entries.keys()].join(", ")}.`);
    const { session, season } = entry;
    const parts = partsOf(session);
    if (partId === undefined)
      return [formatHeader(session), ...parts.map(({ id, title }) => `${id}: ${title}`)].join("\n");
    const isAskedFor = (id: string): boolean => id === partId || id === `section-${partId}`;
    const successor = session.sections.find(({ anchor }) => isAskedFor(anchor))?.replacedBy;
    const at = parts.findIndex(({ id }) => isAskedFor(id) || id === successor);
    const part = parts[at];
    const text = part ? textBetween(session, part.line, parts[at + 1]?.line) : stepText(entry, partId);
    if (!part && text === "")
      throw new Error(`${key} has no part "${partId}"; it has ${parts.map(({ id }) => id).join(", ")}.`);
    const target =
      part?.kind === "point"
        ? ({ kind: "point", id: part.id, season: season.id } as const)
        : ({ kind: "session", id: session.id, season: season.id, at: part?.id ?? partId } as const);
    return [formatHeader(session), text, `Open this place: ${writePlaceLink(linkBase, target)}`].join("\n\n");
  }
}

const searchable = (entry: SessionEntry): IndexedSession =>
  searchableSession(entry.session, (reading) => renderRemarks({ ...entry, reading }, labRegistry));

/** Returns the texts of the step that an anchor names. Empty if it names none. */
const stepText = (entry: SessionEntry, anchor: string): string =>
  (searchable(entry).steps ?? [])
    .flatMap((step) => (step.anchor === anchor ? [`${step.title}: ${step.text}`] : []))
    .join("\n\n");

function buildIndex(entries: ReadonlyMap<string, SessionEntry>): SearchIndex {
  const index = new SearchIndex(labDescriptions.map(searchableLab));
  for (const [key, { season, session }] of entries)
    index.update(key, searchable({ season, session }), pageWords(renderPage(season, session, [], labRegistry)), []);
  return index;
}

/** Identifies a hit in terms that the other tools accept. */
function addressOf({ group, place }: SearchHit): string {
  switch (place.kind) {
    case "lab":
      return `simulation ${place.lab}`;
    case "scenario":
      return `simulation ${place.lab}, ${studyOf(place.lab) ? "finding" : "scenario"} ${place.scenario}`;
    case "rule":
      return `simulation ${place.lab}, rule ${place.rule}`;
    case "text":
    case "point":
      return place.part === undefined ? `session ${group}` : `session ${group}, part ${place.part}`;
    case "step":
      return `session ${group}, part ${place.anchor}`;
    case "session":
    case "reading":
    case "note":
      return `session ${group}`;
  }
}

function formatHit(hit: SearchHit): string {
  const [heading, detail] = isPassage(hit.place) ? [hit.title, hit.excerpt] : [hit.excerpt, hit.title];
  return `${addressOf(hit)}: ${heading} (paper: ${hit.paper})\n  ${detail}`.trimEnd();
}

const keyOf = ({ season, session }: SessionEntry): string => `${season.id}/${session.id}`;

function loadSeason(folder: string, name: string): readonly SessionEntry[] {
  const read = (file: string): string => decodeText(readFileSync(join(folder, file)));
  const remarks = existsSync(join(folder, remarksFolder)) ? readdirSync(join(folder, remarksFolder)) : [];
  const files = [...readdirSync(folder), ...remarks.map((file) => `${remarksFolder}/${file}`)].filter(
    (file) => file.endsWith(".md") && file !== "season.md",
  );
  const sources = files.map((fileName) => ({ fileName, source: read(fileName) }));
  const season = publicSeason(readSeason(read("season.md"), name, sources, labRegistry, undefined, true).season);
  return season.sessions.map((session) => ({ season, session }));
}

const partsOf = (session: Public<Session>): readonly Part[] =>
  [
    ...currentSections(session).map(({ anchor, title, line }): Part => ({ id: anchor, title, line, kind: "section" })),
    ...session.points.map(({ id, text, line }): Part => ({ id, title: text, line, kind: "point" })),
  ].toSorted((a, b) => a.line - b.line);

/** Returns lines of a session's source, without comments and container markers. */
const textBetween = ({ body, bodyLine }: Public<Session>, from: number, to = Infinity): string =>
  withoutSyntaxComments(body)
    .split("\n")
    .slice(from - bodyLine, to - bodyLine)
    .join("\n")
    .replaceAll(/^:::.*$/gm, "")
    .replaceAll(/\n{3,}/g, "\n\n")
    .trim();

const formatHeader = ({ title, readings }: Public<Session>): string =>
  [title, ...readings.filter(({ role }) => role === "primary").map(formatCitation)].join("\n");

const formatCitation = ({ title, authors, year, link }: Reading): string =>
  `Paper: ${[...authors, `“${title}”`, year, link].filter((part) => part !== undefined).join(", ")}`;
