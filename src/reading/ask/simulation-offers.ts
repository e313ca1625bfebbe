// Chooses the simulations in which an answer may direct a run: the paper's, and those of related protocols.
import { foldedWords } from "#base/text";
import type { FoundIdea, IdeaMention } from "../ideas/find-ideas";

export interface SimulationOffer {
  readonly lab: string;
  /** What it shows, in a few words. */
  readonly topics: string;
  /** Set if it simulates a related protocol, and not the paper's design. */
  readonly isPlain: boolean;
  /** Whether the first request describes it. Any other is described when the model asks for it. */
  readonly isDescribed: boolean;
}

/** A scene or a rule of a simulation. */
export interface SimulationUse {
  readonly lab: string;
  readonly title: string;
}

type Mention = Pick<IdeaMention, "name">;
type UsedIdea = Pick<FoundIdea, "idea" | "isCentral"> & {
  readonly firstUse: Mention;
  readonly mentions: readonly Mention[];
};

export interface OfferSources {
  /** The paper's. */
  readonly title: string;
  /** The rules that the paper states. */
  readonly rules: readonly SimulationUse[];
  /** The scenes of its guide and its remarks. */
  readonly scenes: readonly SimulationUse[];
  /** The ideas that its text uses, most important first. */
  readonly ideas: readonly UsedIdea[];
  /** A chart has no runs. */
  readonly kindOf: (lab: string) => "built-in" | "user's" | "chart";
}

const offersMax = 6;

const includesWords = (text: string, part: string): boolean =>
  foldedWords(text).join(" ").includes(foldedWords(part).join(" "));

/**
 * Returns what the paper calls an idea. The name of the paper's own system will not do, unless it is the idea's too,
 * because the idea's simulation would then pass for that system.
 */
const nameOf = ({ idea, firstUse, mentions }: UsedIdea, paperTitle: string): string | undefined =>
  [firstUse, ...mentions].find(({ name }) => !includesWords(paperTitle, name) || includesWords(idea.title, name))?.name;

/** `onScreen` is the simulation of the run that the question is about. */
export function offerSimulations(
  sources: OfferSources,
  question: string,
  onScreen?: string,
): readonly SimulationOffer[] {
  const { kindOf } = sources;
  const hasRuns = ({ lab }: { readonly lab: string }): boolean => kindOf(lab) !== "chart";
  const rules = sources.rules.filter(hasRuns);
  const scenes = sources.scenes.filter(hasRuns);
  // A group's ideas may be private, so each goes by the paper's name for it, and offers only a built-in simulation.
  const ideas = sources.ideas.flatMap((used) => {
    const lab = used.idea.clip?.target.lab;
    const title = nameOf(used, sources.title);
    return lab !== undefined && title !== undefined && kindOf(lab) === "built-in"
      ? { lab, title, isCentral: used.isCentral }
      : [];
  });
  const uses = [...rules, ...scenes];
  const countOf = (lab: string): number => uses.filter((use) => use.lab === lab).length;
  const used = [...new Set(uses.map(({ lab }) => lab))].toSorted((one, other) => countOf(other) - countOf(one));
  const own = used.filter(
    (lab, rank) => rank === 0 || kindOf(lab) === "user's" || rules.some((rule) => rule.lab === lab),
  );
  const asked = ` ${foldedWords(question).join(" ")} `;
  const named = ideas.filter(({ title }) => asked.includes(` ${foldedWords(title).join(" ")} `));
  const ranked = [
    ...(onScreen === undefined ? [] : [onScreen]),
    ...own,
    ...named.map(({ lab }) => lab),
    ...used,
    ...ideas.map(({ lab }) => lab),
  ];
  return [...new Set(ranked)].slice(0, offersMax).map((lab, rank) => {
    const ownIdeas = ideas.filter((idea) => idea.lab === lab);
    const sightings = [...ownIdeas, ...uses.filter((use) => use.lab === lab)];
    const topics = [...new Set(sightings.flatMap(({ title }) => title || []))].slice(0, 3);
    const isLikely = [...named, ...ideas.filter(({ isCentral }) => isCentral)].some((idea) => idea.lab === lab);
    return {
      lab,
      topics: topics.join("; "),
      // A simulation that the reader has opened by itself is not being offered in place of any other.
      isPlain: !own.includes(lab) && sightings.length > 0,
      isDescribed: rank === 0 && (lab === onScreen || used.includes(lab) || isLikely),
    };
  });
}

/** Returns the caption of a directed run. Some titles, such as "A shared register", name no protocol. */
export function directedCaption(title: string, isPlain: boolean): string {
  if (!isPlain) return `The model’s moves, in “${title}”`;
  return `The model’s moves, in ${/^(?!An? )\S+(?: \S+)?$/.test(title) ? `plain ${title}` : `the general simulation “${title}”`}`;
}
