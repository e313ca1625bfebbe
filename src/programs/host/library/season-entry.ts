// Turns a parsed season into its entry in the catalogue.
import { memoize } from "#base/maps";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { isGuideFolder } from "#reading/session/guide-folder";
import type { Note } from "#reading/model/note";
import type { Problem } from "#reading/model/problem";
import type { ParsedSeason } from "#reading/season/read-season";
import type { Season, Session } from "#reading/model/session";
import type * as Typesetting from "#reading/typesetting";
import { type SeasonEntry, type SessionEntry, isGroupSeason } from "./catalogue";
import type { LabIndex } from "./simulations/known-labs";
import { topicTitleOf } from "./topics";

/** A guide with a doubt lends none of its text, which would otherwise be missing without a reason. */
const withheldGuides = ({ borrowed = [] }: Session, lenders: readonly Season[]): readonly Problem[] =>
  lenders
    .filter(
      ({ id, sessions }) => sessions.some(({ doubts }) => doubts) && borrowed.some(({ season }) => season.id === id),
    )
    .map(({ id }) => ({
      line: 0,
      severity: "warning",
      message: `The guide “${id}” has private text or a comment, so it is not shown here. Run Move Private Text.`,
    }));

interface SeasonContent extends ParsedSeason {
  readonly sessions: readonly Pick<SessionEntry, "session" | "problems" | "pdf">[];
}

interface SeasonLocation extends Pick<SeasonEntry, "folder" | "name" | "origin"> {
  readonly uriOf: (fileName: string) => string;
}

export interface SeasonContext {
  /** The built-in seasons and the guide folders, from which the others borrow guides. */
  readonly guides: readonly Season[];
  readonly labIndex: LabIndex;
  readonly typesetting: typeof Typesetting;
}

export function seasonEntry(parsed: SeasonContent, location: SeasonLocation, context: SeasonContext): SeasonEntry {
  const { folder, name, origin, uriOf } = location;
  const { guides, labIndex, typesetting } = context;
  const lenders = isGuideFolder(parsed.season) ? guides.filter((each) => !isGuideFolder(each)) : guides;
  const sessions = parsed.sessions.map(({ session: written, ...rest }) => {
    const session = origin === "built-in" ? written : typesetting.borrowGuides(written, lenders);
    const isGroups = isGroupSeason({ origin, season: parsed.season });
    return { session: isGroups ? typesetting.withSuggestedSimulation(session) : session, ...rest };
  });
  const season = { ...parsed.season, sessions: sessions.map(({ session }) => session) };
  // The built-in remarks are checked by tests, and are not parsed until a page asks for them.
  const checked = sessions.map(({ session, problems, pdf }) => {
    const found = origin === "workspace" ? typesetting.remarksProblems(season, session, labIndex) : [];
    const inFile = (path: string | undefined): readonly Problem[] => found.filter(({ file }) => file === path);
    const paths = new Set(found.flatMap(({ file }) => file ?? []));
    const remarksFiles = [...paths].map((path) => ({ uri: uriOf(path), problems: inFile(path) }));
    const all = [...problems, ...inFile(undefined), ...withheldGuides(session, lenders)];
    return { session, pdf, problems: all, remarksFiles };
  });
  const rendererOf = memoize((session: Session) => typesetting.createNoteRenderer(season, session, labIndex));
  const exported = (session: Session, notes: readonly Note[]) => {
    const shown = publicSession(session);
    return origin === "workspace" ? typesetting.forAudience(shown, season, notes) : shown;
  };
  return {
    folder,
    name,
    origin,
    season,
    problems: parsed.problems,
    uri: uriOf("season.md"),
    copies: parsed.copies.map(({ copy, original }) => ({
      uri: uriOf(copy.fileName),
      original: uriOf(original.fileName),
    })),
    sessions: checked.map(({ session, problems, pdf, remarksFiles }) => ({
      uri: uriOf(session.storedAs ?? session.fileName),
      origin,
      folder,
      seasonName: name,
      season,
      session,
      problems,
      pdf,
      remarksFiles,
      labs: labIndex.forSession(session),
      page: (unfolded = [], prerendered = {}) =>
        typesetting.renderPage(season, session, problems, labIndex, {
          showsCall: true,
          locale: "en-US",
          unfolded,
          ...prerendered,
          topic: topicTitleOf({ origin, seasonName: name, session }),
          own: isGroupSeason({ origin, season }),

          noun: origin === "pdf" ? "paper" : "session",
        }),
      remarks: (reading) => typesetting.renderRemarks({ season, session, reading }, labIndex),
      renderNote: (note, options) => rendererOf(session)(note, options),
      asHtml: (options, notes) =>
        typesetting.renderHtmlExport(publicSeason(season), exported(session, notes), labIndex, options),
      asMarkdown: (options, notes) =>
        typesetting.renderMarkdownExport(publicSeason(season), exported(session, notes), labIndex, options),
    })),
  };
}
