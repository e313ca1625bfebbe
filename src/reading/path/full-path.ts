// Gathers everything that a session's path can show. Each part comes from the session's own file, or else from the
// first of the paper's borrowed guides that has it.
import { hashText } from "../hash";
import { type Drafted, draftedFlag } from "../model/drafted";
import { listingsOf } from "../papers/identity/pdf-url";
import { hasArticle, lendersTo } from "../session/guide-folder";
import { remarksSourceOf } from "../session/remarks-file";
import { shortAuthors } from "../model/citation";
import { questionKey } from "../model/question-key";
import type { BorrowedGuide, GlossaryEntry, Reading, Session } from "../model/session";
import { type Cast, type Casts, type Cue, type GuideScenes, type Scene, sceneIdOnPage } from "../model/scene";
import { renderReadSteps } from "./derived-plans";
import {
  checkSuffixIn,
  type Guide,
  guideName,
  lentGuide,
  type Teaching,
  teachingOf,
  readingsWithoutChecks,
  splitDocument,
} from "./guide";
import { renderCheckStep } from "./check-steps";
import type { CheckStep, FullPath, GuideStep, PathReading } from "./path";
import { withGuidePassages } from "./guide-passages";
import { standardChecks } from "./standard-checks";
import { readingNoun } from "../session/reading-noun";
import { askedOf, guideStep, mainReadings, readyStep, sceneSteps } from "./steps";
import { topicsOf } from "./topics";

/** Renders a guide's Markdown in the context of its own file. */
interface GuideRenderer {
  /** References such as "§2.3" lead into `reading`. Without `source`, the text is the session's own. */
  inline(text: string, reading: string | undefined, source?: BorrowedGuide): string;
  excerpt(anchor: string, source: BorrowedGuide): string | undefined;
}

const withoutText: GuideRenderer = { inline: () => "", excerpt: () => undefined };

interface Loan {
  readonly source: BorrowedGuide;
  readonly lent: Guide;
}

/** The guides to one reading. */
interface Guides {
  readonly own: Guide;
  /** The main guide, which may be to a related paper. */
  readonly source: BorrowedGuide | undefined;
  /** In order of precedence. */
  readonly loans: readonly Loan[];
}

/** Without a renderer the path has no HTML, which is enough to measure progress. */
export function fullPath(session: Session, renderer: GuideRenderer = withoutText): FullPath {
  const guides = splitDocument(session).map((own): Guides => {
    const source = session.borrowed?.find(({ reading }) => reading === own.reading.id);
    const loans = lendersTo(session, own.reading.id).flatMap((lender) => {
      const lent = lentGuide(lender);
      return lent ? { source: lender, lent } : [];
    });
    return { own, source, loans };
  });
  const main = mainReadings(session);
  const owner = main.length === 1 ? main[0]?.id : undefined;
  const teachings = [
    renderTeaching({ ...teachingOf(session), ...draftedFlag(session) }, renderer, owner),
    ...guides.flatMap(({ own, loans }) =>
      loans.map(({ source, lent }, at) => {
        const earlier = [own, ...loans.slice(0, at).map((loan) => loan.lent)];
        const teaching = { ...borrowedTeaching(lent, earlier), ...draftedFlag(source.session) };
        return renderTeaching(teaching, renderer, own.reading.id, source);
      }),
    ),
  ];
  const readings = guides.map((each) => renderReading(each, session, renderer));
  const staged = scenesOnPage(session, guides, readings);
  const summaries = new Set(guides.map(({ loans }) => loans.find(({ lent }) => lent.summary)?.lent.summary));
  const lenders = guides.flatMap(({ loans }) => loans.map(({ source }) => source.session));
  return {
    ...staged,
    session: session.id,
    title: session.short ?? session.title,
    summary: session.standfirst ?? (summaries.size === 1 ? [...summaries][0] : undefined),
    steps: [
      ...sceneSteps(staged.scenes).map((step) => ({
        ...step,
        reading: step.reading ?? owner,
        ...(!session.scenes.some(({ id }) => id === step.id) && { isBorrowed: true }),
      })),
      ...readings.flatMap(articleStep),
      ...closingStep(session),
      ...readings.flatMap(({ steps }) => steps.filter(({ depth }) => depth !== "skip")),
      ...teachings.flatMap(({ check }) => check),
      ...standardSteps(session, renderer),
      readyStep,
    ],
    readings,
    related: session.readings
      .filter((reading) => reading.role === "related" && !main.includes(reading))
      .map(({ id, kind, title, authors, year, why, link }) => ({
        id,
        kind,
        title,
        name: shortName({ title, authors }),
        authors,
        ...(year !== undefined && { year }),
        ...(why && { why }),
        ...(link && { link }),
      })),
    picture: session.picture ?? readings.find(({ picture }) => picture)?.picture,
    relatedIdea: session.relatedIdea,
    words: groupSynonyms([session, ...lenders].flatMap(({ key }) => key)),
    recap: teachings.flatMap(({ recap }) => recap),
    objections: teachings.flatMap(({ objections }) => objections),
    nextHtml: renderNext(session, guides, renderer),
    topics: topicsOf(session, renderer.excerpt),
    suggestions: guides.flatMap(({ loans }) => loans.flatMap((loan) => suggestionsOf(loan, session))),
    exercises: teachings.flatMap(({ exercises }) => exercises),
  };
}

/** An article is an addition, so a path that is complete without it stays complete. */
const articleStep = ({ id: reading, article }: PathReading): GuideStep | readonly [] =>
  article
    ? {
        ...guideStep,
        id: article.step,
        minutes: article.minutes,
        reading,
        isAddition: true,
        isBorrowed: !!article.guide,
      }
    : [];

/** A closing article is a guide in its own right, with no reading to belong to. */
function closingStep({ id, closing, articleWords }: Session): readonly GuideStep[] {
  const minutes = Math.ceil(articleWords.shared / WORDS_PER_MINUTE);
  return closing ? [{ ...guideStep, id: `${guideStep.id}:${id}`, minutes }] : [];
}

/** Returns the session's scenes that stand above its text, then those of the borrowed articles, and then the rest. */
function scenesOnPage(session: Session, guides: readonly Guides[], readings: readonly PathReading[]): GuideScenes {
  const sources = guides.flatMap(({ source }, at) => (source && readings[at]?.article?.guide ? [source] : []));
  const borrowed = sources.flatMap((source) =>
    source.session.scenes
      .filter(({ reading }) => reading === undefined || reading === source.listed?.id)
      .map((scene) => ({
        ...scene,
        // Readers' ticks are stored under the id of a scene that has its own passage.
        id: scene.passage ? scene.id : sceneIdOnPage(scene.id, guideName(source)),
        cue: borrowedCue(scene.cue, source),
        reading: source.reading,
      })),
  );
  const above = session.scenes.filter(({ passage }) => passage);
  const scenes = [...above, ...borrowed, ...session.scenes.slice(above.length)];
  return {
    scenes: scenes.map((scene) => (scene.passage ? withStatedRules(scene, scenes) : scene)),
    casts: mergeCasts([...sources.map((source) => source.session), session]),
    castsByReading: Object.fromEntries(
      sources.map((source) => [source.reading, mergeCasts([source.session, session])]),
    ),
  };
}

/** Words each switch as the text's own switch for that rule does, if that is a whole sentence. */
function withStatedRules(scene: Scene, all: readonly Scene[]): Scene {
  const inText = all.flatMap(({ passage, switches }) => (passage ? [] : switches));
  const switches = scene.switches.map((rule) => {
    const { sentence = "" } = inText.find(({ lab, id }) => lab === rule.lab && id === rule.id) ?? {};
    return /^\P{Ll}.*[.!]$/u.test(sentence) ? { ...rule, sentence } : rule;
  });
  return { ...scene, switches };
}

/** A simulation takes all its names from the last text that casts it, whereas colours and pictures accumulate. */
function mergeCasts(texts: readonly Session[]): Casts {
  const merged = new Map<string, Cast>();
  for (const [key, cast] of texts.flatMap(({ casts }) => Object.entries(casts)))
    merged.set(key, key === "colours" || key === "pictures" ? { ...merged.get(key), ...cast } : cast);
  return Object.fromEntries(merged);
}

/** An image stays in its guide's folder, whereas a figure comes from the borrowing session's copy of the paper. */
export function borrowedCue(cue: Cue, source: BorrowedGuide): Cue {
  if (cue.kind === "paper" && cue.reading === source.listed?.id) return { ...cue, reading: source.reading };
  return cue.kind === "image" || cue.kind === "paper" ? { ...cue, guide: guideName(source) } : cue;
}

/** A session with a date leaves the next paper to its group's schedule, so it borrows no advice. */
function renderNext({ next, meeting }: Session, guides: readonly Guides[], renderer: GuideRenderer): readonly string[] {
  if (next) return next.map((text) => renderer.inline(text, undefined));
  const loans = meeting === undefined ? guides.find((each) => each.loans.length > 0)?.loans : undefined;
  const source = loans?.find((loan) => loan.source.session.next)?.source;
  return source?.session.next?.map((text) => renderer.inline(text, undefined, source)) ?? [];
}

/** Returns the parts that the `earlier` guides lack. */
function borrowedTeaching(lent: Teaching, earlier: readonly Teaching[]): Teaching {
  const isLacking = (name: keyof Teaching): boolean => earlier.every((guide) => guide[name].length === 0);
  const part = <K extends keyof Teaching>(name: K): Teaching[K] | readonly [] => (isLacking(name) ? lent[name] : []);
  return {
    checks: part("checks"),
    recap: part("recap"),
    objections: part("objections"),
    exercises: part("exercises"),
  };
}

/** `owner` is the id of the reading to which borrowed and untagged items belong. */
function renderTeaching(
  teaching: Teaching & Drafted,
  renderer: GuideRenderer,
  owner: string | undefined,
  source?: BorrowedGuide,
) {
  type Item = { readonly reading?: string | undefined };
  const readingOf = (item: Item): string | undefined => (source ? owner : (item.reading ?? owner));
  const htmlOf =
    (item: Item) =>
    (text: string): string =>
      renderer.inline(text, source ? owner : item.reading, source);
  const draft: Drafted = teaching.isDrafted ? { isDrafted: true } : {};
  const origin = (item: Item) => ({ reading: readingOf(item), ...draft, ...(source && { isBorrowed: true }) });
  const renderPoint = (point: Teaching["recap"][number]) => ({
    html: htmlOf(point)(point.text),
    reading: readingOf(point),
    ...draft,
  });
  return {
    check: teaching.checks.map((step) => ({
      ...renderCheckStep(step, htmlOf(step), (anchor) => source && renderer.excerpt(anchor, source)),
      ...origin(step),
    })),
    recap: teaching.recap.map(renderPoint),
    objections: teaching.objections.map((objection) => ({
      ...objection,
      html: source && renderer.excerpt(objection.anchor, source),
      reading: readingOf(objection),
    })),
    exercises: teaching.exercises.map((exercise) => ({ ...exercise, reading: readingOf(exercise) })),
  };
}

/** Returns the standard questions for each paper that has none in the file. Talks and docs beside it get none. */
const standardSteps = (session: Session, renderer: GuideRenderer): readonly CheckStep[] =>
  readingsWithoutChecks(session)
    .filter(({ kind, role }, at) => at === 0 || kind === "paper" || kind === "article" || role === "choose-one")
    .flatMap(({ id: reading, kind, title }) =>
      standardChecks.map((step, at) => ({
        ...renderCheckStep({ ...step, ask: askedOf(step.ask, readingNoun(kind, title)) }, (text) =>
          renderer.inline(text, undefined),
        ),
        id: step.id + checkSuffixIn(session, reading),
        reading,
        standard: (["problem", "idea", "evidence"] as const)[at],
      })),
    );

function renderReading(guides: Guides, session: Session, renderer: GuideRenderer): PathReading {
  const { own, source, loans } = guides;
  const { id, kind, title, role } = own.reading;
  const [listed] = listingsOf(session, id);
  const { year, why } = { ...listed, ...own.reading };
  // The group's link may lead to another edition, so it is never combined with the guide's PDF.
  const { link, pdf } = own.reading.link === undefined ? (listed ?? own.reading) : own.reading;
  const lab = source?.labs[0];
  const remarks = remarksSourceOf(session, own.reading);
  const chronicle = own.reading.since ? undefined : loans.find(({ lent }) => lent.reading.since);
  const guide = source && hasArticle(source.session) ? source : undefined;
  return {
    id,
    kind,
    // A nickname such as "Raft" is not enough to find the paper.
    title: title.length <= NAME_LENGTH_MAX ? (listed?.title ?? title) : title,
    authors: own.reading.authors.length > 0 ? own.reading.authors : (listed?.authors ?? []),
    ...(year && { year }),
    ...(why && { why }),
    ...(link && { link }),
    ...(pdf && { pdf }),
    noun: readingNoun(own.reading.kind, title),
    steps: renderPlan(guides, session, renderer),
    hasWrittenPlan: [own, ...loans.map(({ lent }) => lent)].some(({ reading }) => reading.plan),
    ...(remarks && { hasRemarks: true, remarksVersion: hashText(remarks.text + JSON.stringify(remarks.reading.plan)) }),
    isOption: role === "choose-one" && session.readings.filter((each) => each.role === role).length > 1,
    name: mainReadings(session).some((each) => each !== own.reading && shortName(each) === shortName(own.reading))
      ? title
      : shortName(own.reading),
    picture:
      own.picture ?? loans.find(({ lent }) => lent.picture)?.lent.picture ?? (lab === undefined ? undefined : { lab }),
    article: articleOf(guides, session),
    since: (own.reading.since ?? chronicle?.lent.reading.since ?? []).map(({ year, text }) => ({
      year,
      html: renderer.inline(text, id, chronicle?.source),
    })),
    guide: guide && {
      session: guideName(guide),
      title: mainReadings(guide.session)[0]?.title ?? guide.session.title,
      isRelated: guide.isRelated,
      lab,
    },
  };
}

/** A shorter text only introduces its session. */
const ARTICLE_WORDS_MIN = 300;
/** Careful reading, with glances at the simulation. */
const WORDS_PER_MINUTE = 180;

/** A session's text is its guide to a reading if the session also has a plan for it, or marks sections as its. */
function articleOf({ own, loans }: Guides, session: Session): PathReading["article"] {
  const text = (guide: string, { id, articleWords }: Session, reading: string) => ({
    guide,
    // Readings that share an article share its step.
    step: `${guideStep.id}:${Object.hasOwn(articleWords.byReading, reading) ? reading : id}`,
    minutes: Math.ceil(wordsOn(articleWords, reading) / WORDS_PER_MINUTE),
  });
  const { id, plan } = own.reading;
  const isWritten = plan !== undefined || Object.hasOwn(session.articleWords.byReading, id);
  if (isWritten && wordsOn(session.articleWords, id) >= ARTICLE_WORDS_MIN) return text("", session, id);
  const loan = loans.find(({ source }) => hasArticle(source.session));
  return loan && text(guideName(loan.source), loan.source.session, loan.lent.reading.id);
}

const wordsOn = ({ shared, byReading }: Session["articleWords"], reading: string): number =>
  shared + (Object.hasOwn(byReading, reading) ? (byReading[reading] ?? 0) : 0);

function renderPlan(
  { own: { reading }, loans }: Guides,
  session: Session,
  renderer: GuideRenderer,
): PathReading["steps"] {
  const { source, lent } = loans.find((loan) => loan.lent.reading.plan) ?? {};
  const plan = lent?.reading.plan;
  if (reading.plan || !source || !plan) {
    const paper = reading.kind === "paper" ? reading.id : undefined;
    return withGuidePassages(
      renderReadSteps(reading, (text) => renderer.inline(text, paper)).map((step) => ({
        ...step,
        ...draftedFlag(session),
      })),
      session,
      reading.id,
    );
  }
  const steps = renderReadSteps({ ...reading, plan }, (text) => renderer.inline(text, reading.id, source));
  return withGuidePassages(steps, source.session, lent.reading.id).map(({ passages, ...step }) => ({
    ...step,
    ...draftedFlag(source.session),
    isBorrowed: true,
    ...(passages && {
      passages: passages.map((each) => ({ ...each, html: renderer.excerpt(each.anchor, source) })),
    }),
  }));
}

const NAME_LENGTH_MAX = 24;

function shortName({ title, authors }: Pick<Reading, "title" | "authors">): string {
  const main = title.replace(/:.*/s, "");
  return main.length <= NAME_LENGTH_MAX || authors.length === 0 ? main : shortAuthors(authors);
}

const groupSynonyms = (glossary: readonly GlossaryEntry[]): FullPath["words"] =>
  [...new Set(glossary.map(({ meaning }) => meaning))].map((meaning) => ({
    terms: [...new Set(glossary.filter((entry) => entry.meaning === meaning).map(({ word }) => word))].join(", "),
    meaning,
  }));

function suggestionsOf({ source, lent }: Loan, { points }: Session): FullPath["suggestions"] {
  const asked = new Set(points.map(({ text }) => questionKey(text)));
  return lent.questions
    .filter(({ text }) => !asked.has(questionKey(text)))
    .map(({ id, text }) => ({ id, text, reading: source.reading, guide: guideName(source) }));
}
