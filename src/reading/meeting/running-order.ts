// Turns an agenda and a PDF into the *stops* of a meeting. Each stop has a heading, under which its minutes are filed,
// and may have a spot in the paper and a run to show.
import { isFromMember } from "../model/point-header";
import { uniqueBy } from "#base/maps";
import { clamp } from "#base/numbers";
import { ellipsise } from "#base/text";
import { sectionNamedIn } from "../articles/heading-places";
import { firstLook, type PaperFigure } from "../papers/plans/first-look";
import { pagesRead } from "../papers/text/paper-text";
import { findSections, type Section } from "../papers/plans/plan-anchors";
import { sentencesOf } from "../papers/text/prose";
import { canonicalFloatName } from "../papers/references/reference";
import { isEvaluation } from "../papers/plans/suggested-plan";
import { askedOf } from "../path/steps";
import { paperStopId } from "../path/talk";
import type { SavedAnswer } from "../model/asked-question";
import type { Drafted } from "../model/drafted";
import { type Brief, doubtLabel, type Remark } from "../remarks/remark";
import { bestRemarks, remarkStops, repeatsQuestion } from "./remark-stops";
import { type Casts, type QuestionRun, runOfScene, type Switch } from "../model/scene";
import type { LabReference } from "../model/session";
import { type Agenda, type AgendaGuide, type AgendaQuestion, unlinked } from "./agenda";
import { guidedFigures, highlightsOf, isUncaptioned, leadInTo, mainSections } from "./highlights";
import type { MinutedQuestion } from "../minutes/minutes";
import { questionKey } from "../model/question-key";
import {
  abstractSpot,
  codeSpot,
  figureSpot,
  linesSpot,
  pageSpot,
  placeSpot,
  quotationSpot,
  type ReadPaper,
  type Spot,
  spotsQuotedIn,
} from "./spots";
import { fixedTopics } from "./stop-topics";
import { placeNamedIn } from "./typed-line";
import { findListings } from "./listings";
import { unfenceCode } from "../markdown/code-quotation";

export interface Stop extends MinutedQuestion, Drafted {
  /** An "own" stop is one of the presenter's notes, answers or runs. */
  readonly kind: "standard" | "paper" | "member" | "guide" | "own" | "recap";
  /** Set if it has the words of the presenter's notes or commentary, which the group has not seen. */
  readonly isPersonal?: true;
  /** For example, "Figure 3" or "Mei asks". */
  readonly label: string;
  readonly heading: string;
  readonly question?: AgendaQuestion;
  readonly spot?: Spot | undefined;
  readonly run?: QuestionRun | undefined;
  /** Only for the stop that shows the design. */
  readonly design?: AgendaGuide["design"];
  readonly remark?: Remark;
  /** A remark's passage, which may be pages away from the figure that is its `spot`. */
  readonly passageSpot?: Spot | undefined;
  /** Words that are shown at once. */
  readonly wordsHtml?: string | undefined;
  /** A model's answer to the presenter's question, and the rule that it chose to switch off. */
  readonly answer?: SavedAnswer | undefined;
  readonly rule?: Switch | undefined;
  /** Says which simulation an answer's run is in. */
  readonly runCaption?: string | undefined;
  /** The steps that an answer cites. Set only if `run` is the one below that answer. */
  readonly answerSteps?: readonly Readonly<Record<"first" | "last", number>>[] | undefined;
  /** The names with which the presenter saw their run. */
  readonly casts?: Casts | undefined;
  /** Set on a figure that was chosen because the presenter asked about it. */
  readonly isAskedAbout?: true;
}

export interface Material extends Pick<Agenda, "leftOver" | "noun" | "simulation"> {
  readonly questions: readonly AgendaQuestion[];
  /** The id of the paper that is shown, and its text once that has been read. */
  readonly reading: string;
  readonly paper: ReadPaper | undefined;
  /** The paper's title, which a talk shows before the brief. */
  readonly title?: string;
  readonly guide?: AgendaGuide | undefined;
  readonly remarks?: readonly Remark[];
  readonly brief?: Brief;
  /** Whether the remarks and the brief are the presenter's commentary. */
  readonly hasPersonalRemarks?: boolean;
  /** The names of the figures that the presenter has asked about. */
  readonly askedFigures?: readonly string[];
  /** The presenter's notes, answers and runs that are in their talk. */
  readonly own?: readonly Stop[];
  /** The ids of the stops that the presenter has added or accepted, which stay even if they would not be chosen. */
  readonly added?: readonly string[];
  /** The runs that reproduce the paper's figures. */
  readonly runs: readonly { readonly place: string; readonly target: LabReference }[];
  /** For each question from the floor, by its `questionKey`: the stop at which it was asked. */
  readonly askedAt: Readonly<Record<string, string>>;
}

export const recapStop: Stop = {
  ...fixedTopics.general,
  kind: "recap",
  label: "Recap",
  heading: "What we concluded",
};

/** Returns the run that reproduces a figure or a table, or that the guide shows beside a section. */
export function runOfPlace({ runs, guide }: Pick<Material, "runs" | "guide">, place: string): QuestionRun | undefined {
  const name = canonicalFloatName(place);
  const found =
    name === undefined
      ? guide?.sectionRuns?.find((run) => run.place === place)
      : runs.find((run) => canonicalFloatName(run.place) === name);
  return found && { target: found.target };
}

const headingLengthMax = 150;
/** A scan with more pages than this is left to jumps. */
const pageStopsMax = 40;

function paperStop(material: Pick<Material, "reading" | "runs">, label: string, heading: string, spot?: Spot): Stop {
  const text = label === heading ? label : `${label}: ${heading}`;
  return {
    id: paperStopId(material.reading, label),
    text,
    kind: "paper",
    label,
    heading,
    spot,
    run: runOfPlace(material, label),
  };
}

function figureStop(material: Pick<Material, "reading" | "runs">, paper: ReadPaper, figure: PaperFigure): Stop {
  const text = sentencesOf(figure.caption)[0] || leadInTo(paper.passages.paper, figure);
  const sentence = ellipsise(text ?? "", headingLengthMax).replace(/,? \S*…$/, "…");
  const stop = paperStop(
    material,
    figure.name,
    sentence.replace(/[.:]$/, "") || figure.name,
    figureSpot(paper, figure),
  );
  if (!isUncaptioned(paper.passages.paper, figure)) return stop;
  // Those who read the original have never seen the number.
  const label = labelIn(paper, "Picture", stop.spot?.line ?? 0);
  return { ...stop, label, heading: sentence === "" ? label : stop.heading };
}

function labelIn({ passages }: ReadPaper, noun: string, line: number): string {
  const section = findSections(passages.paper.lines).findLast(({ start }) => start <= line);
  return section ? `${noun} in ${section.printedNumber ? `§${section.printedNumber}` : `“${section.title}”`}` : noun;
}

function listingStops(material: Pick<Material, "reading" | "runs">, paper: ReadPaper): readonly Stop[] {
  const text = paper.passages.paper;
  return findListings(text).map(({ start, end }, index) => ({
    ...paperStop(
      material,
      labelIn(paper, "Code", start),
      text.lines[start]?.text ?? "",
      linesSpot(paper, start, end - start),
    ),
    id: paperStopId(material.reading, `Code ${index + 1}`),
  }));
}

/** Returns the first picture under an article's heading that is not `shown` already, or else its first listing. */
function exhibitSpot(paper: ReadPaper, section: Section, shown: readonly PaperFigure[]): Spot | undefined {
  const text = paper.passages.paper;
  // A picture under the title is usually an ornament.
  if (!section.heading.line.isInArticle || section === findSections(text.lines)[0]) return undefined;
  const isOwn = (line: number): boolean => findSections(text.lines).findLast(({ start }) => start <= line) === section;
  const figure = firstLook(text).figures.find((each) => !shown.includes(each) && isOwn(text.lines.indexOf(each.line)));
  const listing = findListings(text).find(({ start }) => isOwn(start));
  return figure ? figureSpot(paper, figure) : listing && linesSpot(paper, listing.start, listing.end - listing.start);
}

/** Returns the main figures and claims or, for a scan, the pages. */
function paperStops(material: Material, paper: ReadPaper, hasGuide: boolean): readonly Stop[] {
  const text = paper.passages.paper;
  if (hasGuide) {
    // A figure that an answer cites is shown with its question.
    const names = material.guide?.figures.filter((name) => !material.questions.some(({ figure }) => figure === name));
    return guidedFigures(text, names ?? []).map((figure) => figureStop(material, paper, figure));
  }
  const { figures, claims } = highlightsOf(text);
  const sections = (material.noun ?? "paper") === "paper" ? [] : mainSections(text);
  const sectionStop = ({ title, printedNumber }: Section, spot: Spot | undefined): Stop | readonly Stop[] =>
    spot ? paperStop(material, printedNumber ? `§${printedNumber}` : title, title, spot) : [];
  const spotOf = (section: Section): Spot | undefined => {
    const claim = claims.find((each) => each.section === section);
    return (
      exhibitSpot(paper, section, figures) ??
      (claim ? quotationSpot(paper, claim.sentence) : linesSpot(paper, section.start))
    );
  };
  if (figures.length + findSections(text.lines).length > 0)
    return [
      ...figures.map((figure) => figureStop(material, paper, figure)),
      ...[...new Set([...claims.map(({ section }) => section), ...sections])].flatMap((section) =>
        sectionStop(section, spotOf(section)),
      ),
    ];
  return pagesRead(text)
    .slice(1, pageStopsMax)
    .map((page) => {
      const label = `Page ${paper.labels.labelOf(page)}`;
      return paperStop(material, label, label, pageSpot(paper, page));
    });
}

/** Returns what no stop shows: the switches, then the figures and listings, and then the other remarks. */
export function spareStops(
  material: Pick<Material, "reading" | "runs" | "paper" | "remarks" | "hasPersonalRemarks">,
  stops: readonly Stop[],
): readonly Stop[] {
  const { paper } = material;
  const isUnused = ({ id }: Stop): boolean => !stops.some((stop) => stop.id === id);
  const remarks = remarkStops(material.remarks ?? [], material).filter(isUnused);
  const switches = remarks.filter(({ remark }) => remark.scene.switches.length > 0);
  const others = remarks.filter((stop) => !switches.includes(stop) && !stop.remark.isUntitled);
  if (!paper) return [...switches, ...others];
  const figures = firstLook(paper.passages.paper)
    .figures.filter((figure) => !figure.line.isOutsideChapter && !stops.some(({ spot }) => spot?.figure === figure))
    .map((figure) => figureStop(material, paper, figure));
  return [...switches, ...figures, ...listingStops(material, paper).filter(isUnused), ...others];
}

/** Returns a warning for a figure's run, if the guide's note on editions names that figure. */
export function editionWarning(note: string | undefined, figure: string | undefined): string | undefined {
  const sentence = figure && sentencesOf(note ?? "").find((each) => placeNamedIn(each) === figure);
  return sentence && `This run follows the guide’s edition of the paper. ${sentence}`;
}

/** Finds a question's passage, or else the words that a member quotes. `section` is the one that it names. */
function quotedSpot(paper: ReadPaper, question: AgendaQuestion, section: Section | undefined): Spot | undefined {
  const { text, passage, printed } = question;
  if (passage === undefined)
    return isFromMember(question) ? spotsQuotedIn(paper, text).find(({ line }) => line !== section?.start) : undefined;
  const code = unfenceCode(passage);
  return code === undefined ? quotationSpot(paper, printed ?? passage) : codeSpot(paper, code, section);
}

function questionStop(material: Material, question: AgendaQuestion): Stop {
  const { id, text, by, credit, passage, figure, run, hands, reading = material.reading } = question;
  const isOnPaper = reading === material.reading;
  const paper = isOnPaper ? material.paper : undefined;
  const place = isOnPaper ? placeNamedIn(text) : undefined;
  const isMember = isFromMember(question);
  const section = paper && sectionNamedIn(paper.passages.paper.lines, text);
  const quoted = paper && quotedSpot(paper, question, section);
  const named =
    (paper && place !== undefined ? placeSpot(paper, place) : undefined) ??
    (paper && section && linesSpot(paper, section.start));
  const cited = paper && figure !== undefined ? placeSpot(paper, figure) : undefined;
  const asker = by
    ? `${by} asks`
    : Object.hasOwn(material.askedAt, questionKey(text))
      ? "From the floor"
      : "A member asks";
  const source = credit?.url
    ? credit.label
    : (by ?? credit ?? question.answerHtml)
      ? "From the guide"
      : "From the group";
  return {
    id,
    text,
    question,
    heading: text,
    kind: isMember ? "member" : "guide",
    label: hands ? "A show of hands" : isMember ? asker : source,
    spot: named?.figure ? named : (quoted ?? (passage === undefined ? (named ?? cited) : undefined)),
    run: run ?? (place === undefined || (place.startsWith("§") && !isMember) ? undefined : runOfPlace(material, place)),
  };
}

function openingSpot(paper: ReadPaper): Spot {
  const { lines, chapter } = paper.passages.paper;
  return (
    linesSpot(
      paper,
      lines.findIndex(({ bookHeading }) => bookHeading),
    ) ??
    abstractSpot(paper) ??
    pageSpot(paper, chapter?.first ?? 1)
  );
}

/** The first section after the introduction, or else the opening. */
function ideaSpot(paper: ReadPaper): Spot {
  const sections = findSections(paper.passages.paper.lines).slice(1);
  const section = sections.find(({ title }) => !/abstract|introduction|background|related work/i.test(title));
  return (section && linesSpot(paper, section.start)) ?? openingSpot(paper);
}

/** The standard questions, by their position relative to the stops in the text. */
type StandardStops = Readonly<{ opening: Stop; idea: readonly Stop[]; closing: readonly Stop[] }>;

/** A textbook's chapter has no single idea and offers no evidence, so it gets a book club's questions. */
const chapterStops = ({ paper }: Material): StandardStops => ({
  opening: standardStop(fixedTopics.new, "To begin", paper && openingSpot(paper)),
  idea: [],
  closing: [standardStop(fixedTopics.unclear, "The hard parts"), standardStop(fixedTopics.met, "To end")],
});

function standardStops({ paper, noun = "paper" }: Material): StandardStops {
  const sections = paper ? findSections(paper.passages.paper.lines) : [];
  const evidence =
    sections.find((section) => isEvaluation(section, sections)) ??
    sections.findLast(({ title }) => /conclu/i.test(title));
  const problem = { ...fixedTopics.problem, text: askedOf(fixedTopics.problem.text, noun) };
  return {
    opening: standardStop(problem, "To begin", paper && openingSpot(paper)),
    idea: [standardStop(fixedTopics.idea, "The idea", paper && ideaSpot(paper))],
    closing: [
      standardStop(fixedTopics.assumptions, "The price"),
      standardStop(fixedTopics.evidence, "The evidence", paper && evidence && linesSpot(paper, evidence.start)),
      standardStop(fixedTopics.use, "To end"),
    ],
  };
}

const standardStop = (topic: MinutedQuestion, label: string, spot?: Spot): Stop => ({
  ...topic,
  kind: "standard",
  heading: topic.text,
  label,
  spot,
});

const titleStop = (heading: string): Stop => ({ ...standardStop(fixedTopics.title, "Today"), heading, wordsHtml: "" });

const leftOverStop = (title: string): Stop => ({
  ...standardStop(fixedTopics.leftOver, "From last time"),
  heading: `Left over from ${title}`,
});

const simulationStop = ({ title, isRelated, run }: NonNullable<Material["simulation"]>): Stop => ({
  ...standardStop(fixedTopics.simulation, isRelated ? "A related simulation" : "The simulation"),
  heading: title,
  run,
});

const designStop = (design: NonNullable<Stop["design"]>): Stop => ({
  ...standardStop(fixedTopics.design, fixedTopics.design.text),
  heading: design.scene.headline,
  run: runOfScene(design.scene),
  design,
});

/** A guide's own questions leave little time for remarks. */
const remarkStopsMax = { guided: 3, unguided: 6 };
/** This many remarks take the place of the standard questions, apart from the first and the last. */
const remarkStopsMin = 3;

/** Beside remarks there is time for only two figures: the main one of the design, and the main result. */
function mainFigures(stops: readonly Stop[]): readonly Stop[] {
  return [false, true].flatMap((isEvidence) => stops.find(({ spot }) => spot?.figure?.isEvidence === isEvidence) ?? []);
}

const askedFiguresMax = 4;

function askedFigureStops(material: Material): readonly Stop[] {
  const { paper, askedFigures = [] } = material;
  return askedFigures.slice(0, askedFiguresMax).flatMap((name): Stop | [] => {
    const figure = paper && placeSpot(paper, name)?.figure;
    return figure ? { ...figureStop(material, paper, figure), isAskedAbout: true } : [];
  });
}

/** Returns the stop with the brief, and the question on the evidence with the brief's doubts as its answer. */
function briefStops(
  { brief, hasPersonalRemarks, reading }: Material,
  evidence: Stop | undefined,
): Partial<Record<"summary" | "doubts", Stop>> {
  if (!brief || brief.isPrivate) return {};
  const draft = brief.isDrafted && { isDrafted: brief.isDrafted };
  // A stop is accepted by its id, so a personal one cannot share that with another paper's or with a standard question.
  const personal = (name: string) =>
    hasPersonalRemarks && ({ isPersonal: true, id: paperStopId(reading, name) } as const);
  const doubt = brief.paragraphs.find((html) => html.startsWith(`<strong>${doubtLabel}`));
  const htmlOf = (paragraphs: readonly string[]): string =>
    paragraphs.map((html) => `<p>${unlinked(html)}</p>`).join("");
  const wordsHtml = htmlOf(brief.paragraphs.filter((html) => html !== doubt));
  const summary = { ...standardStop(fixedTopics.brief, "To begin"), wordsHtml, ...draft, ...personal("in brief") };
  const question = evidence && doubt && { id: evidence.id, text: evidence.text, answerHtml: htmlOf([doubt]), ...draft };
  return {
    ...(wordsHtml !== "" && { summary }),
    ...(question && { doubts: { ...evidence, label: doubtLabel, question, ...personal("doubts") } }),
  };
}

/** A personal commentary has not been chosen for a room, so its plain remarks only make up the minimum. */
function remarkCount({ hasPersonalRemarks }: Material, candidates: readonly Remark[], countMax: number): number {
  const pictured = candidates.filter(({ scene, isPrivate }) => scene.cue.kind !== "title" && !isPrivate);
  return hasPersonalRemarks ? clamp(pictured.length, remarkStopsMin, countMax) : countMax;
}

const linesPerPageMax = 1e6;

/**
 * A question about a whole page follows any section that starts on that page. A figure comes just after a nearby
 * line that cites it, because the passages that follow may need it.
 */
function positionOf({ kind, ...stop }: Stop, paper: ReadPaper | undefined): number {
  const spot = stop.passageSpot ?? stop.spot;
  if (!spot) return Number.MAX_SAFE_INTEGER;
  const printed = spot.page * linesPerPageMax + (kind === "member" && !spot.box ? linesPerPageMax - 1 : spot.line);
  const cited = (spot.figure?.mentions ?? []).flatMap((line) => {
    const page = paper?.passages.paper.lines[line]?.page ?? 0;
    return page >= spot.page - 1 ? page * linesPerPageMax + line + 0.5 : [];
  });
  return Math.min(printed, ...cited);
}

export function runningOrder(material: Material): readonly Stop[] {
  const { paper, askedAt } = material;
  const questions = material.questions.map((question) => questionStop(material, question));
  const originOf = ({ text, question }: Stop): string | undefined =>
    Object.hasOwn(askedAt, questionKey(text)) ? askedAt[questionKey(text)] : question?.under;
  const prepared = questions.filter((stop) => originOf(stop) === undefined);
  const members = prepared.filter(({ kind }) => kind === "member");
  const guide = prepared.filter(({ kind }) => kind === "guide");
  const inPaperOrder = (stops: readonly Stop[]): readonly Stop[] =>
    stops.toSorted((one, other) => positionOf(one, paper) - positionOf(other, paper));
  const hasAnswers = guide.some(({ question }) => question?.answerHtml);
  const candidates = (material.remarks ?? []).filter((remark) => !repeatsQuestion(remark, guide));
  const count = remarkCount(material, candidates, remarkStopsMax[hasAnswers ? "guided" : "unguided"]);
  const remarks = remarkStops(bestRemarks(candidates, count), material);
  const isAnnotated = remarks.length >= remarkStopsMin;
  const asked = askedFigureStops(material);
  const inPaper = [...asked, ...(paper ? paperStops(material, paper, hasAnswers) : [])];
  const unremarked = inPaper.filter(({ spot }) => !remarks.some((stop) => stop.spot?.figure === spot?.figure));
  const figures = isAnnotated && !hasAnswers ? [...asked, ...mainFigures(unremarked)] : inPaper;
  const { noun, own = [], added: addedIds = [] } = material;
  const isAdded = ({ id }: Stop): boolean => addedIds.includes(id);
  const added = addedIds.length > 0 ? spareStops(material, []).filter(isAdded) : [];
  // A question about a figure takes the place of a suggested stop for that figure.
  const unasked = uniqueBy<Stop>([...remarks, ...figures, ...added, ...own], ({ id }) => id).filter(
    (stop) =>
      stop.kind !== "paper" ||
      !stop.spot?.figure ||
      isAdded(stop) ||
      ![...members, ...guide, ...remarks, ...own].some(({ spot }) => spot?.figure === stop.spot?.figure),
  );
  const { opening, idea, closing } = noun === "chapter" ? chapterStops(material) : standardStops(material);
  const { summary, doubts } = briefStops(material, closing.at(-2));
  // The standard questions only fill the gaps that the brief and the remarks leave.
  const isCovered = isAnnotated || summary !== undefined;
  const ending = [
    ...(isCovered ? [] : closing.slice(0, -2)),
    ...(doubts ? [doubts] : isAnnotated ? [] : closing.slice(-2, -1)),
    ...closing.slice(-1),
  ];
  const { title, guide: { design } = {} } = material;
  const order = [
    ...(title && summary && !design ? [titleStop(title)] : []),
    ...(material.leftOver ? [leftOverStop(material.leftOver.title)] : []),
    design ? designStop(design) : (summary ?? opening),
    // Without a guide, a paper's figures are only a guess, so what the members have asked comes first.
    ...(hasAnswers || noun === "chapter"
      ? inPaperOrder([...unasked, ...members])
      : [...inPaperOrder(members), ...(isCovered ? [] : idea), ...inPaperOrder(unasked)]),
    ...(material.simulation ? [simulationStop(material.simulation)] : []),
    ...guide,
    ...(hasAnswers ? [] : ending),
  ];
  for (const stop of questions.filter((each) => !prepared.includes(each))) {
    const origin = order.find(({ id }) => id === originOf(stop));
    const last = order.findLastIndex((each) => each === origin || originOf(each) === originOf(stop));
    // A question from the floor keeps a figure on the stage unless it names another place. A passage is too specific.
    const namesPlace = placeNamedIn(stop.text) ?? (paper && sectionNamedIn(paper.passages.paper.lines, stop.text));
    const keepsStage = origin?.spot?.figure && stop.question?.under === undefined && namesPlace === undefined;
    order.splice(last < 0 ? order.length : last + 1, 0, keepsStage ? { ...stop, spot: origin.spot } : stop);
  }
  return [...order, recapStop];
}

/** One press of Page Down within a stop. Its `subject` is the spot, the quotation or the question alone. */
export interface View {
  readonly shows: "subject" | "run";
  readonly isRevealed: boolean;
  /** Set if the run moves by one beat with each press. */
  readonly isStepped?: true;
  /** The rule that the run is shown without. */
  readonly without?: Switch;
}

/** `charts` lists the simulations that have no set-up to wait at. */
export function viewsOf(stop: Stop, charts: readonly string[]): readonly View[] {
  const { id, kind, question, spot, run, design, remark, answer, rule, wordsHtml } = stop;
  const subject = { shows: "subject", isRevealed: false } as const;
  const revealed = { shows: run ? "run" : "subject", isRevealed: true } as const;
  if (design || wordsHtml !== undefined || id === fixedTopics.simulation.id) return [revealed];
  const stepped = { shows: "run", isRevealed: false, isStepped: true } as const;
  // A run that was asked about stands at its step beside the question. Any other leads up to the answer.
  if (answer && run?.waits) return [{ shows: "run", isRevealed: false }, revealed];
  if (answer && run && !charts.includes(run.target.lab)) return [...(spot ? [subject] : []), stepped, revealed];
  if (remark ?? answer) {
    const switches = remark?.scene.switches ?? (rule ? [rule] : []);
    return [subject, revealed, ...switches.map((without): View => ({ shows: "run", isRevealed: true, without }))];
  }
  if (kind === "own" && run) return [run.waits ? stepped : revealed];
  if (!run) return (question?.answerHtml ?? question?.hands) ? [subject, { ...subject, isRevealed: true }] : [subject];
  // The run of a written answer would give it away. Any other run can wait at its set-up.
  const hasSetUp = question?.answerHtml === undefined && !charts.includes(run.target.lab);
  const waits = question !== undefined && (run.waits === true || hasSetUp);
  return [
    ...(!waits || (spot ?? question.passage ?? question.contextHtml) ? [subject] : []),
    ...(waits ? [{ shows: "run", isRevealed: false } as const] : []),
    { shows: "run", isRevealed: true },
  ];
}
