// Suggests a simulation for a session that has none, from the idea that its titles name. A wrong suggestion is worse
// than none, so a word such as "consensus" counts only as a subject of its own, and not within a longer phrase.
import { chapterOf } from "../papers/books/chapter";
import { mainReadings } from "../path/steps";
import { referencedLabIds } from "../model/referenced-labs";
import type { Session } from "../model/session";
import { hasArticle } from "../session/guide-folder";
import { PhraseFinder } from "./phrases";
import { titleIdeas } from "./title-ideas";

type TitleIdea = (typeof titleIdeas)[number];

/** Created on first use. */
let finder: PhraseFinder | undefined;

/** Splits "Timeouts, retries and backoff" into its three subjects. */
const subjectsOf = (title: string): readonly string[] =>
  title.split(/[,:;()&?/]|\s(?:and|or|vs\.?|versus|[–—-])\s/i).map((part) => part.trim().replace(/^(?:the|on) /i, ""));

/** Returns the idea with the longest name in the title. */
export function ideaNamedIn(title: string): TitleIdea | undefined {
  const phrases = (finder ??= new PhraseFinder(
    titleIdeas.flatMap(({ names, ambiguous, unless }) => [...names, ...ambiguous, ...unless]),
  ));
  const found = new Set(phrases.find(title).map(({ phrase }) => phrase));
  const subjects = subjectsOf(title).flatMap((subject) =>
    phrases.find(subject).flatMap(({ phrase, start, end }) => (end - start === subject.length ? [phrase] : [])),
  );
  return titleIdeas
    .filter(({ unless }) => !unless.some((phrase) => found.has(phrase)))
    .flatMap((idea) =>
      [
        ...idea.names.filter((name) => found.has(name)),
        ...idea.ambiguous.filter((name) => subjects.includes(name)),
      ].map(({ length }) => ({ idea, length })),
    )
    .toSorted((one, other) => other.length - one.length)[0]?.idea;
}

/** A book's title says nothing about one of its chapters. */
const withoutBook = (title: string): string => chapterOf({ title })?.name ?? title;

/** Call this after `borrowGuides`. A session with a guide, a simulation or `labs: []` is returned as it is. */
export function withSuggestedSimulation(session: Session): Session {
  const { borrowed, listsLabs, scenes, readings } = session;
  const lendsPictures = borrowed?.some((guide) => hasArticle(guide.session) || guide.labs.length > 0);
  const hasGuide = lendsPictures === true || scenes.length > 0 || readings.some(({ plan }) => plan);
  if (hasGuide || listsLabs || referencedLabIds(session).length > 0) return session;
  const idea = [...mainReadings(session), session].map(({ title }) => ideaNamedIn(withoutBook(title))).find(Boolean);
  if (!idea) return session;
  const publicVersion = session.publicVersion && withSuggestedSimulation(session.publicVersion);
  const suggestion = { labs: [idea.target.lab], picture: idea.target, relatedIdea: idea.title };
  return { ...session, ...suggestion, ...(publicVersion && { publicVersion }) };
}
