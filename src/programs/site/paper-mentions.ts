// Collects references to locations in a paper: sentences in guides, and the rules and scenarios of simulations. The
// editor uses this module too, so it must not depend on Node.
import { getOrInsert } from "#base/maps";
import { findCitedPaper } from "#simulator/lab-kit/cited-paper";
import { type LabDescription, labSummaries, ruleDescriptions, statedRules } from "#simulations/descriptions";
import { findLocationMentions } from "#reading/papers/references/location";
import { haveSameGuide, resolvePaper } from "#reading/papers/identity/resolve-paper";
import { lendersTo } from "#reading/session/guide-folder";
import { simulationsIn } from "#reading/remarks/remark";
import { remarksSourceOf } from "#reading/session/remarks-file";
import { referencedLabIds } from "#reading/model/referenced-labs";
import type { Reading, Session } from "#reading/model/session";
import type { PaperDescription, PaperMention } from "#programs/wire/paper";
import { isArticle } from "#reading/model/reading-kind";

interface NamedSession {
  /** The name by which the host opens the session. */
  readonly uri: string;
  readonly session: Session;
}

export const labsOf = (
  reading: Reading,
  sessions: readonly NamedSession[],
  labs: readonly LabDescription[],
): readonly LabDescription[] =>
  labs.filter((lab) =>
    sessions.some(
      ({ session }) => session.id === lab.session && sourceReadingOf(lab, session.readings)?.id === reading.id,
    ),
  );

export function mentionsOf(
  reading: Reading,
  season: readonly NamedSession[],
  labs: readonly LabDescription[],
): PaperMention[] {
  const simulations = labsOf(reading, season, labs);
  const inGuides = season.flatMap(({ uri, session }) =>
    session.paperMentions
      .filter((each) => each.reading === reading.id)
      .map(({ place, sentence, anchor }): PaperMention => ({
        place,
        sentence,
        leadsTo: { kind: "session", session: uri, ...(anchor === undefined ? {} : { anchor }) },
        title:
          session.sections.find((section) => section.anchor === anchor)?.title ??
          session.points.find(({ id }) => id === anchor)?.text ??
          session.title,
      })),
  );
  return [...simulations.flatMap(scenarioMentions), ...inGuides, ...simulations.flatMap(ruleMentions)];
}

/** A scenario reproduces the figures that its title names, as in "Seven different logs (Figure 7)". */
const scenarioMentions = ({ id: lab, scenarios }: LabDescription): readonly PaperMention[] =>
  scenarios
    .filter(({ isBorrowed }) => !isBorrowed)
    .flatMap(({ id: scenario, title, watch }) =>
      findLocationMentions(title).map(({ place }) => ({
        place,
        title,
        sentence: watch,
        leadsTo: { kind: "lab", target: { lab, scenario } },
      })),
    );

const ruleMentions = (lab: LabDescription): readonly PaperMention[] =>
  ruleDescriptions
    .filter((rule) => rule.lab === lab.id)
    .map(({ section, title, statement }) => ({
      place: section,
      title: lab.title,
      sentence: `${title}. ${statement}`,
      leadsTo: { kind: "lab", target: { lab: lab.id, tab: "rules" } },
    }));

/** Resolving a citation is slow and is cached by identity, so all the rules of one paper share theirs. */
const citations = new Map<string, { readonly title: string }>();
const citationOf = (title: string): { readonly title: string } => getOrInsert(citations, title, () => ({ title }));

/**
 * Returns the rules that a reading states: those of its guides' own simulations, or else of the built-in ones, and then
 * those of its commentary's. `personal` has the ids of the simulations in a commentary that has not been shared.
 */
export function rulesStatedIn(
  reading: Reading,
  session: Session,
  labs: readonly LabDescription[],
  personal: readonly string[] = [],
): Pick<PaperDescription, "stated"> {
  const drafted = [...personal, ...simulationsIn(remarksSourceOf(session, reading)?.text ?? "")];
  const guides = lendersTo(session, reading.id);
  const paper = guides.at(-1)?.listed ?? reading;
  const used = [session, ...guides.map((guide) => guide.session)].flatMap((each) => referencedLabIds(each));
  const rulesOf = (ids: readonly string[]) => labs.flatMap((lab) => (ids.includes(lab.id) && lab.statedRules) || []);
  const written = [rulesOf(used.filter((id) => !drafted.includes(id))), statedRules]
    .map((all) => all.filter(({ paper: title }) => haveSameGuide(citationOf(title), paper)))
    .find(({ length }) => length > 0);
  // A draft was checked against this paper, however it cites it.
  const found = [...(written ?? []), ...rulesOf(drafted)];
  if (found.length === 0) return {};
  const vocabulary = found.find((rule) => rule.vocabulary)?.vocabulary;
  const rules = found.map(({ paper: _paper, vocabulary: _vocabulary, section: _section, ...rule }) => rule);
  // One page of an article need not bear the reading's title, and a commentary's may only have been guessed.
  const title = isArticle(paper.kind) || !written ? "" : (resolvePaper(paper).known ?? paper).title;
  return { stated: { title, rules, ...(vocabulary !== undefined && { vocabulary }) } };
}

/** Returns the reading that a simulation is based on. */
export const sourceReadingOf = (
  { id }: Pick<LabDescription, "id">,
  readings: readonly Reading[],
): Reading | undefined => findCitedPaper(labSummaries[id]?.paper ?? "", readings);
