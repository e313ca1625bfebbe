// Finds what the library already says about a reader's question on one session, in the editor and on a website alike.
import { uniqueBy } from "#base/maps";
import { escapeRegExp } from "#base/text";
import type { Idea } from "../ideas/idea";
import { passageAnchor, pathAnchor } from "../model/anchor";
import {
  type IndexedPage,
  type IndexedSession,
  type Loan,
  namesOf,
  passageDocuments,
  type SearchDocument,
  sourceOf,
  withoutSectionNumber,
} from "./documents";
import { guideTexts, namesOfPaper } from "./guide-texts";
import { closeEnough, type Inquiry, type RankedText, type ScoredText, TextRanker } from "./rank-texts";

/** Without `session`, the anchor is on the reader's own page. */
interface TextLink {
  readonly session?: string | undefined;
  readonly anchor?: string | undefined;
}

/** All of its texts are plain. */
export interface RelatedText extends Pick<RankedText, "kind" | "title" | "text"> {
  /** The first paragraph. */
  readonly lead: string;
  /** A short label, such as "Spanner §4.1.1". Empty for an idea. */
  readonly source: string;
  /** Absent for an idea that no guide teaches. */
  readonly link?: TextLink | undefined;
  /** The simulation that a remark shows. The remark must not be sent to a model if that is private. */
  readonly lab?: string | undefined;
}

export interface Related {
  /** At most two texts that are close enough to show, the better first. */
  readonly items: readonly RelatedText[];
  /**
   * Texts for a language model to choose from: the guide to each other paper that the question names, and then the
   * closest ones, however poor, apart from unrelated ideas. None is a session's own prose.
   */
  readonly context: readonly RelatedText[];
}

/** A session's public text. */
export interface IndexedGuide {
  readonly session: IndexedSession;
  readonly page: IndexedPage;
}

export interface LibraryGuide {
  /** "SEASON/SESSION". */
  readonly name: string;
  /** Its short title or, without one, its title. */
  readonly title: string;
  /** The guide's text in any form, which tells whether it mentions a system without the cost of `read`. */
  readonly text: string;
  readonly read: () => IndexedGuide;
}

/** No text in here may be private. */
export interface RelatedSources {
  /** Undefined if the session has no public text. */
  readonly own: IndexedGuide | undefined;
  /** Whether `own` is a guide to a paper. Of any other session, a model gets only the remarks. */
  readonly isOwnAGuide: boolean;
  readonly loans: readonly Loan[];
  /** The built-in guides and the lenders, without the session itself. */
  readonly library: readonly LibraryGuide[];
  readonly ideas: readonly Idea[];
  /** Where to read more, by the idea's id. */
  readonly more: Readonly<Record<string, TextLink>>;
}

type Candidate = RelatedText & RankedText;

const itemsMax = 2;
const contextMax = 10;
const openingLength = 30;
const namedGuidesMax = 2;
/** The number of texts that the named guides share. */
const namedTextsMax = 6;

/** Indexes the texts on a reading or, without one, on all the session's papers. */
export function relatedFinder(sources: RelatedSources, reading: string | undefined): (inquiry: Inquiry) => Related {
  const { own, library, ideas, more } = sources;
  const loans = sources.loans.filter((loan) => loan.reading === (reading ?? loan.reading));
  const lent = loans.flatMap((loan) => {
    const guide = library.find(({ name }) => name === loan.guide)?.read();
    return guide ? [{ guide, loan }] : [];
  });
  const isListed = own?.session.readings.some(({ id, role }) => id === reading && role !== "related");
  const ownTexts = own ? candidatesIn(own, reading, (anchor) => ({ anchor })) : [];
  const names = [
    ...(own && (isListed || reading === undefined) && ownTexts.length > 0
      ? namesOfPaper(own.session, own.page, reading)
      : []),
    ...lent.flatMap(({ guide, loan }) => namesOfPaper(guide.session, guide.page, loan.listed)),
  ];
  const others = library.filter(({ name }) => !loans.some(({ guide }) => guide === name));
  const ranker = new TextRanker<Candidate>(
    [
      ...ownTexts,
      ...lent.flatMap(({ guide, loan }) =>
        candidatesIn(guide, loan.listed, (anchor, document) => borrowedLink(anchor, document, loan)),
      ),
      ...mentionsOf(names, others),
      ...ideas.map((idea) => ideaCandidate(idea, more[idea.id])),
    ],
    names,
  );
  const ownProse = new Set(sources.isOwnAGuide ? [] : ownTexts.filter(({ kind }) => kind !== "remark"));
  return (inquiry) => {
    const ranked = ranker.rank(inquiry);
    const close = closeEnough(ranked.slice(0, contextMax));
    const isUnrelatedIdea = (scored: ScoredText<Candidate>): boolean =>
      scored.text.kind === "idea" && scored.signals.unnamed > 0 && !close.includes(scored);
    const closest = ranked.filter((scored) => !ownProse.has(scored.text) && !isUnrelatedIdea(scored));
    const context = [...fromNamedGuides(inquiry.question, others, names), ...closest.map(({ text }) => text)];
    return {
      items: close.slice(0, itemsMax).map(({ text }) => asRelated(text)),
      context: context.slice(0, contextMax).map(asRelated),
    };
  };
}

const asRelated = ({ kind, title, lead, text, source, link, lab }: Candidate): RelatedText => ({
  kind,
  title: withoutSectionNumber(title),
  lead,
  text,
  source,
  link,
  lab,
});

function candidatesIn(
  { session, page }: IndexedGuide,
  reading: string | undefined,
  linkTo: (anchor: string | undefined, document: SearchDocument) => TextLink,
): readonly Candidate[] {
  return guideTexts(session, passageDocuments("", session, page), reading).map(({ document, ...text }) => ({
    ...text,
    source: sourceOf(session, document),
    link: linkTo(anchorOf(document, page), document),
    lab: document.remark?.lab,
  }));
}

function anchorOf({ place, text }: SearchDocument, page: IndexedPage): string | undefined {
  if (place.kind === "step") return place.anchor;
  if (place.kind === "text" && page.text.includes(text.slice(0, openingLength))) return passageAnchor(text);
  // A point has an anchor of its own. A glossary's entry is not worded as on the page, so it leads to its section.
  return "part" in place ? place.part : undefined;
}

/** Leads to the borrower's own page if that shows the text. */
function borrowedLink(anchor: string | undefined, { place }: SearchDocument, loan: Loan): TextLink {
  const prefix = pathAnchor(`read:${loan.listed}/`);
  if (loan.showsRemarks && anchor?.startsWith(prefix))
    return { anchor: pathAnchor(`read:${loan.reading}/`) + anchor.slice(prefix.length) };
  return loan.showsArticle && place.kind === "text" ? { anchor } : { session: loan.guide, anchor };
}

/** Returns the texts in other guides that name the paper's system, as the guide to CAP names Spanner. */
function mentionsOf(names: readonly string[], guides: readonly LibraryGuide[]): readonly Candidate[] {
  if (names.length === 0) return [];
  const mention = new RegExp(String.raw`\b(?:${names.map(escapeRegExp).join("|")})\b`);
  return uniqueBy(guides, ({ name }) => name)
    .filter(({ text }) => mention.test(text))
    .flatMap(({ name, read }) => {
      const guide = read();
      const { terms = [] } = guide.session;
      const acronyms = terms.filter((term) => /^\p{Lu}+$/u.test(term) && !mention.test(term));
      const otherSystem = [
        ...namesOfPaper(guide.session, guide.page, undefined).filter((each) => !mention.test(each)),
        ...acronyms,
      ];
      return candidatesIn(guide, undefined, (anchor) => ({ session: name, anchor }))
        .filter(({ title, text }) => mention.test(`${title} ${text}`))
        .map((text) => ({ ...text, otherSystem, keywords: [...otherSystem, ...terms].join(", ") }));
    });
}

/** Returns the opening and the closest texts of the guides to other papers that a question names. */
function fromNamedGuides(
  question: string,
  guides: readonly LibraryGuide[],
  own: readonly string[],
): readonly Candidate[] {
  const isNamed = (name: string): boolean =>
    !own.includes(name) && new RegExp(String.raw`\b${escapeRegExp(name)}\b`, "i").test(question);
  const named = uniqueBy(guides, ({ name }) => name)
    .filter(({ title }) => namesOf({ title }).some(isNamed))
    .flatMap(({ name, read }) => {
      const guide = read();
      const names = namesOfPaper(guide.session, guide.page, undefined).filter(isNamed);
      return names.length > 0 ? { name, guide, names } : [];
    })
    .slice(0, namedGuidesMax);
  return named.flatMap(({ name, guide, names }) => {
    const all = candidatesIn(guide, undefined, (anchor) => ({ session: name, anchor }));
    const closest = new TextRanker(all, names).rank({ question, selection: "" }).map(({ text }) => text);
    // A guide may be on two papers.
    const onPaper = all.filter(({ title, text }) => names.some((each) => `${title} ${text}`.includes(each)));
    return uniqueBy([...onPaper.slice(0, 2), ...closest, ...onPaper], ({ text }) => text)
      .slice(0, namedTextsMax / named.length)
      .map((text) => ({
        ...text,
        title: `From our guide to ${names.join(" and ")}: ${withoutSectionNumber(text.title)}`,
      }));
  });
}

function ideaCandidate({ title, summary, text, names }: Idea, more: TextLink | undefined): Candidate {
  const lead = text.replaceAll("*", "");
  const keywords = names.map((name) => name.text).join(", ");
  const link = more && { session: more.session, anchor: more.anchor };
  return { kind: "idea", title, lead, text: `${summary} ${lead}`, source: "", link, keywords };
}
