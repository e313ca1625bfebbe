// Finds what the library already says about a reader's question on one session, in the editor and on a website alike.
import { uniqueBy } from "../../base/maps";
import { escapeRegExp } from "../../base/text";
import type { Idea } from "../ideas/idea";
import { passageAnchor, pathAnchor } from "../model/anchor";
import {
  type IndexedPage,
  type IndexedSession,
  type Loan,
  passageDocuments,
  type SearchDocument,
  sourceOf,
  withoutSectionNumber,
} from "./documents";
import { guideTexts, namesOfPaper } from "./guide-texts";
import { closeEnough, type Inquiry, type RankedText, TextRanker } from "./rank-texts";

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
}

export interface Related {
  /** At most two texts that are close enough to show, the better first. */
  readonly items: readonly RelatedText[];
  /** The closest texts, however poor, for a language model to choose from. None is a session's own prose. */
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
    const context = ranked.filter(({ text }) => !ownProse.has(text)).slice(0, contextMax);
    const items = closeEnough(ranked.slice(0, contextMax)).slice(0, itemsMax);
    return { items: items.map(({ text }) => asRelated(text)), context: context.map(({ text }) => asRelated(text)) };
  };
}

const asRelated = ({ kind, title, lead, text, source, link }: Candidate): RelatedText => ({
  kind,
  title: withoutSectionNumber(title),
  lead: withoutDragging(lead),
  text: withoutDragging(text),
  source,
  link,
});

/** Drops the invitations to handle a picture, because a related text is shown without its picture. */
const withoutDragging = (text: string): string =>
  text.replaceAll(/(?<=^|[.?!] )(?:Now d|D)rag .*?[.?!](?: |$)/g, "").trim() || text;

function candidatesIn(
  { session, page }: IndexedGuide,
  reading: string | undefined,
  linkTo: (anchor: string | undefined, document: SearchDocument) => TextLink,
): readonly Candidate[] {
  return guideTexts(session, passageDocuments("", session, page), reading).map(({ document, ...text }) => ({
    ...text,
    source: sourceOf(session, document),
    link: linkTo(anchorOf(document, page), document),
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

function ideaCandidate({ title, summary, text, names }: Idea, more: TextLink | undefined): Candidate {
  const lead = text.replaceAll("*", "");
  const keywords = names.map((name) => name.text).join(", ");
  const link = more && { session: more.session, anchor: more.anchor };
  return { kind: "idea", title, lead, text: `${summary} ${lead}`, source: "", link, keywords };
}
