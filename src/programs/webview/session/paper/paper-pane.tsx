// The commentary beside a paper: the remark on the passage that is being read, or else the note on its section, and
// one picture: their own, or what the text in view cites. A reading that has neither gets the reader's summary, to
// write as they go.
import type { ComponentProps, JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { besideWords, choosePicture, type InView, nothingInView } from "#reading/papers/references/beside";
import { findMentions } from "#reading/papers/references/mentions";
import { floatsCitedIn } from "#reading/papers/references/reference";
import { castsFor } from "#reading/model/scene";
import { Icon } from "#simulator/views/icon.tsx";
import { isOutsideChapter, type Pressed } from "../../pdf/paper-state";
import { WatchContext } from "../../player/watches";
import { IconButton } from "../../ui/button";
import { MenuButton } from "../../ui/menu";
import { useTalkItems } from "../../ui/talk-item";
import { remarkStopId } from "#reading/path/talk";
import { BriefWords } from "./brief-words";
import { BrokenChart, BrokenChartWords } from "./broken-chart";
import { CitedView } from "./cited/cited-view";
import { IdeaLink, UncitedPassage } from "./cited/uncited-passage";
import { type Cited, useCited, usePointedFigures } from "./cited/use-cited";
import { CitedClaims } from "../ask/cited-claims";
import { focusQuestionBox, QuestionBox } from "../ask/question-box";
import { DraftedNotice, SimulationLabel } from "../drafted-notice";
import { UnopenedRemarks, useDraftedItems } from "./drafted-remarks";
import { useBodyClass } from "./use-body-class";
import { CommentaryOffer, type OfferProps, offersCommentary } from "./commentary-offer";
import { Glossary } from "./glossary";
import { ClipNote } from "../ideas/idea-card";
import { type PaperProps, renderedWithImages } from "../step-props";
import { GuideNotes } from "./guide-notes";
import { MoreInGuide } from "./more-in-guide";
import { OtherPaperNotice, useOtherPaper } from "./other-paper";
import { NoteEntry, UnplacedRemarks, useRemarkList } from "./remark-list";
import { FailureButton } from "./remark-failures";
import { hasPicture, RemarkPicture, RemarkValues, RemarkWords, SymbolKey } from "./remark-view";
import type { Annotations } from "./use-annotations";
import { useAwaitsPages } from "./use-awaits-pages";
import { useSectionScene } from "./section-scene";
import { sectionName, stepFacts } from "./step-facts";
import { SwitchHint } from "./switch-hint";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { briefTitle, type Remark } from "#reading/remarks/remark";
import { uniqueBy } from "#base/maps";
import { capitalise } from "#base/text";
import { readingNoun } from "#reading/session/reading-noun";
import { Beside } from "../../pane/beside";
import { PaneHeader } from "../../pane/pane-header";
import { OpeningScene, PathScene } from "../path-scene";
import type { ShownScene } from "../rule-picture";
import { NoteList, OwnSummary } from "./note-list";
import { PressedPicture } from "./pressed-picture";

interface Props extends OfferProps {
  /** Set on the pages that precede the plan's first section, or lie outside the chapter: the forward button's label. */
  readonly startLabel: string | undefined;
  /** False if the paper is read without a plan, so that the pane shows only what it cites. */
  readonly hasPlan: boolean;
  readonly annotations: Annotations;
  /** Gives the paper the whole width. */
  readonly hide: () => void;
}

type Content = Omit<ComponentProps<typeof Beside>, "pane" | "passage"> & { readonly title: string | undefined };

/** What the reader may ask for in the picture's place. */
const sheetTitles = { more: "More on this section", words: "The paper’s words, and today’s" } as const;
type Sheet = keyof typeof sheetTitles;

export function PaperPane(props: Props): JSX.Element {
  const { step, paper, host, startLabel, annotations } = props;
  const { pressed, listed, stated } = paper.state;
  const picture = usePicture(props);
  const section = useSection(props, picture);
  const { title, ...content } = listed
    ? noteList(props)
    : pressed && !annotations.ownsSwitch
      ? pressedContent(props, pressed, picture)
      : startLabel === undefined || !props.hasPlan || annotations.listed.length > 0 || annotations.held.showsBrief
        ? section
        : beforePlan(props, startLabel, picture);
  const { current, remarks } = annotations;
  useBodyClass("with-question-box", remarks.remarks.length === 0 || offersCommentary(props));
  useLayoutEffect(() => {
    host.pane.report({ box: <QuestionBox {...{ host, paper }} /> });
    return () => host.pane.report({ box: undefined });
  }, [paper]);
  const passage = {
    // The list keeps its own position as the passages go by.
    id: listed ? "notes" : annotations.held.showsBrief ? "brief" : (current?.id ?? step.id),
    name: sectionName(step),
    title,
    vocabulary: stated?.vocabulary,
    ...(remarks.remarks.some(hasPicture) && !pressed && { casts: remarks.casts }),
  };
  return <Beside pane={host.pane} passage={passage} {...content} />;
}

const commentaryTitle = ({ step, reading }: PaperProps): string =>
  reading.hasWrittenPlan
    ? `Commentary on ${sectionName(step) ?? "this reading"}`
    : capitalise(sectionName(step) ?? "this reading");

interface Picture {
  readonly view: JSX.Element | undefined;
  readonly headline?: string | undefined;
  /** Set if a simulation has taken the place of the paper's figures. */
  readonly showFigures?: (() => void) | undefined;
  /** Set if a drafted simulation has taken the place of a remark's figure. */
  readonly figure?: { readonly name: string; readonly show: () => void } | undefined;
  /** Set if the reader has put a figure in the place of a remark's own picture. */
  readonly showScene?: (() => void) | undefined;
  /** Set if the picture is a scene. */
  readonly shown?: ShownScene;
  /** Set if the picture is a figure that the page cites, and that the section's note is not about. */
  readonly foldsNote?: boolean | undefined;
  /** Set once it is known that the paper cites no figure or statement, and that the section has no simulation. */
  readonly isBare?: boolean | undefined;
  /** Heads the pane if the paper is read without a plan. */
  readonly heading?: string;
}

function headingOf({ isAtTop, idea }: Cited, { works, acronyms, terms = [] }: InView, hasFigures: boolean): string {
  if (isAtTop && !hasFigures) return "At a glance";
  if (hasFigures || works.length > 0) return "Cited here";
  return idea || acronyms.length + terms.length > 0 ? "Background" : "Nothing to add here";
}

/**
 * Whether a remark's picture would only repeat a figure that is on screen. One that also names another figure keeps its
 * own, since the other would otherwise be shown as its subject.
 */
function repeatsFigure({ scene: { cue, crop }, text }: Remark, onScreen: readonly string[]): boolean {
  if (cue.kind !== "paper" || crop) return false;
  return onScreen.includes(cue.name) && floatsCitedIn(text).every(({ name }) => name === cue.name);
}

/** Drops a figure that the section merely goes on about, because under a remark it would seem to be its subject. */
function citedOnScreen(inView: InView, { navigation }: Props["paper"]): InView {
  const visible = navigation.visibleLines();
  return inView.isDiscussed
    ? inView
    : { ...inView, figures: inView.figures.filter(({ line }) => visible.includes(line)) };
}

/** Puts the figures that a remark names before those that the text cites, and drops those that are on the page. */
function withFiguresFirst(inView: InView, named: InView["figures"], onScreen: readonly string[]): InView {
  const own = named.map((each) => inView.figures.find(({ target }) => target === each.target) ?? each);
  const figures = uniqueBy([...own, ...inView.figures], ({ target }) => target);
  return { ...inView, figures: figures.filter(({ target }) => !onScreen.includes(target.name)) };
}

function usePicture(props: Props): Picture {
  const { path, host, reading, step, paper, startLabel, hasPlan, annotations, hide } = props;
  const { current: remark, remarks, pacing } = annotations;
  const cited = useCited(props, remark?.id);
  const section = useSectionScene(path, reading, step, remarks, annotations.unplaced);
  const awaitsPages = useAwaitsPages(paper, step.id, remark?.id ?? step.id);
  const isOpening = startLabel !== undefined;
  const hasSectionScene = isOpening ? hasPlan && reading.hasWrittenPlan : section.scene !== undefined;
  const { inView: all = nothingInView, onScreen } = cited;
  const { pdf, passages } = paper.state.content ?? {};
  const mentions = passages && paper.state.remarks ? findMentions(passages, paper.state.links).figures : [];
  // No author has chosen what goes with a drafted remark, so it keeps whatever the text cites, with its figure first.
  const hasDraftedRemarks = remarks.remarks.some(({ isDrafted }) => isDrafted);
  const { cue, crop } = remark?.scene ?? {};
  const figure =
    hasDraftedRemarks && cue?.kind === "paper" && !crop && mentions.find(({ target }) => target.name === cue.name);
  const hasOwn = remark ? hasPicture(remark) && !figure && !repeatsFigure(remark, onScreen) : hasSectionScene;
  // A note ranges over a whole section, so only the figures that are cited here count for it.
  const named = floatsCitedIn(remark ? `${remark.scene.headline} ${remark.text}` : step.html).flatMap(
    ({ name }) => (remark ? mentions : all.figures).find(({ target }) => target.name === name) ?? [],
  );
  const passage = paper.state.remarks?.current?.lines;
  const isFixed = remark !== undefined || annotations.isArrival || hasOwn;
  const inView = !paper.state.remarks
    ? all
    : hasDraftedRemarks && !hasOwn
      ? withFiguresFirst(remark ? citedOnScreen(all, paper) : all, [...(figure ? [figure] : []), ...named], onScreen)
      : besideWords(all, { onScreen, named, passage, isFixed });
  const scene = hasOwn ? (remark ? "remark" : "section") : undefined;
  const picture = choosePicture({ ...cited, inView, scene });
  usePointedFigures(props, cited, picture.kind === "scene");
  const [nearest] = all.figures;
  const showFigures = nearest && (() => cited.choose(nearest));
  const displaced = remark?.simulation && (named[0] ?? nearest);
  const ways = {
    showFigures,
    figure: displaced && { name: displaced.target.name, show: () => cited.choose(displaced) },
  };
  // A simulation is costly to start, and a figure may yet take its place.
  if (picture.kind === "scene" && (cited.isPassing || awaitsPages)) return { view: undefined, ...ways };
  if (picture.kind === "scene" && remark) {
    const view = <RemarkPicture key={remark.id} {...{ remark, remarks, pacing, host }} />;
    return { view, ...ways, shown: { scene: remark.scene, casts: remarks.casts } };
  }
  if (picture.kind === "scene")
    return section.scene && !isOpening
      ? {
          view: <PathScene host={host} path={section.names} scene={section.scene} isStill />,
          headline: section.scene.headline,
          shown: { scene: section.scene, casts: castsFor(section.names, section.scene.reading) },
          showFigures,
        }
      : { view: <OpeningScene {...{ path, host }} reading={reading.id} /> };
  if (paper.state.remarks && !hasDraftedRemarks && picture.kind === "list" && inView.acronyms.length === 0)
    return { view: undefined, showFigures };
  const [first] = inView.figures;
  const isBare = passages && cited.inView && findMentions(passages, paper.state.links).figures.length === 0;
  const isUncited = picture.kind === "list" && cited.inView !== undefined;
  const { idea, isAtTop } = cited;
  const unopened = remark && <UnopenedRemarks {...{ paper, annotations }} />;
  return {
    foldsNote: paper.state.remarks && first && !named.some(({ target }) => target === first.target),
    view: pdf && (
      <CitedView {...{ paper, pdf, cited, inView, picture }} hasScene={scene !== undefined} remarks={unopened}>
        {/* Under a remark, an idea's card would seem to describe this paper. */}
        {isUncited && remark && hasDraftedRemarks && idea && <IdeaLink {...{ paper, idea }} />}
        {isUncited && !remark && step.html === "" && (
          <UncitedPassage {...{ paper, isAtTop, hide }} idea={reading.hasWrittenPlan ? undefined : idea} />
        )}
      </CitedView>
    ),
    showScene: scene === "remark" ? () => cited.choose("scene") : undefined,
    isBare,
    heading: headingOf(cited, inView, picture.kind === "figures"),
  };
}

function useSection(props: Props, picture: Picture): Content {
  const { path, reading, step, paper, host, hide, hasPlan, annotations } = props;
  const { current: remark, remarks, hidesMarks, toggleMarks, held } = annotations;
  const { brief } = remarks;
  const lab = reading.hasWrittenPlan ? undefined : (paper.state.guide?.lab ?? paper.state.lab);
  const [opened, open] = useState<{ readonly passage: string; readonly sheet: Sheet }>();
  const passage = remark?.id ?? step.id;
  const sheet = opened?.passage === passage ? opened.sheet : undefined;
  const offer = (name: Sheet) => ({ title: sheetTitles[name], choose: () => open({ passage, sheet: name }) });
  const items = [
    ...(brief && !held.showsBrief ? [{ title: briefTitle, choose: held.openBrief }] : []),
    ...useTalkItems(
      remark && !remark.isPrivate && !remark.isUntitled && !held.showsBrief
        ? remarkStopId(reading.id, remark.id)
        : undefined,
    ),
    { title: "Ask about this paper", choose: focusQuestionBox },
    ...(picture.showFigures ? [{ title: "Show the figures", choose: picture.showFigures }] : []),
    ...(step.passages?.length ? [offer("more")] : []),
    ...(path.words.length > 0 ? [offer("words")] : []),
    ...(reading.article ? [{ title: "Read the guide", choose: () => host.reveal("guide") }] : []),
    ...(lab ? [{ title: "Show the related simulation", choose: () => paper.actions.play({ lab }) }] : []),
    ...(remarks.remarks.length > 0
      ? [{ title: "Hide the marks on the page", isChecked: hidesMarks, choose: toggleMarks }]
      : []),
    { title: `Give the ${readingNoun(reading.kind, reading.title)} the whole width`, choose: hide },
    ...useDraftedItems(props, held.showsBrief && brief?.isDrafted ? "brief" : remark?.isDrafted && remark),
  ];
  const close = (): void => {
    open(undefined);
    paper.actions.focus();
  };
  const action = <MenuButton label="Pane options" class="icon-button" icon={<Icon name="options" />} items={items} />;
  const { head, foot } = useRemarkList(props);
  // The titles keep one place in the tree under a note and under a remark, so that the one that is opened keeps focus.
  const footWith = (below?: JSX.Element): JSX.Element => (
    <>
      {below}
      {withOffer(props, foot)}
    </>
  );
  const noteEntry = <NoteEntry {...{ step, paper }} open={() => annotations.choose(undefined)} />;
  if (brief && held.showsBrief && !sheet)
    return {
      title: briefTitle,
      heading: briefTitle,
      action,
      words: (
        <CitedClaims paper={paper} follow={held.follow}>
          <BriefWords {...brief} />
        </CitedClaims>
      ),
      foot: footWith(),
    };
  if (remark && !sheet) {
    const { words, children, below } = remarkParts(props, remark, picture);
    const hasNote = annotations.isArrival && step.html !== "";
    return {
      title: remark.scene.headline,
      heading: noteEntry,
      action,
      words: (
        <>
          {hasNote && <p class="section-note" {...shadingIf(step.isPrivate)} {...renderedWithImages(step.html)} />}
          {head}
          {words}
        </>
      ),
      children,
      foot: footWith(below),
    };
  }
  if (picture.foldsNote && !sheet)
    return { title: undefined, heading: noteEntry, action, children: picture.view, foot: footWith() };
  return {
    title: picture.headline || (step.html === "" ? undefined : commentaryTitle(props)),
    heading: !hasPlan ? (
      (picture.heading ?? "Cited here")
    ) : (
      <>
        {commentaryTitle(props)} <span>{stepFacts(step, reading, paper.state.savedArticle !== undefined)}</span>
      </>
    ),
    action,
    words: (
      <>
        {hasPlan && <SectionWords key={step.id} {...props} />}
        {!reading.hasWrittenPlan && picture.isBare && <OwnSummary {...{ paper, path }} />}
        {sheet && (
          <section class="read-sheet" aria-label={sheetTitles[sheet]}>
            <PaneHeader heading={sheetTitles[sheet]}>
              <IconButton name="Close" icon="close" press={close} />
            </PaneHeader>
            {sheet === "more" ? (
              <MoreInGuide step={step} />
            ) : (
              <Glossary words={path.words} text={paper.state.content?.passages.paper.text} />
            )}
          </section>
        )}
      </>
    ),
    children: !sheet && picture.view,
    foot: !sheet && footWith(),
  };
}

/** Keeps the offer to explain the paper, or what has come of it, in view below the titles at the pane's foot. */
const withOffer = (props: Props, titles?: JSX.Element | false): JSX.Element | false | undefined =>
  offersCommentary(props) ? (
    <div class="commentary-foot">
      {titles}
      <CommentaryOffer {...props} />
    </div>
  ) : (
    titles
  );

function SectionWords(props: Props): JSX.Element {
  const { reading, step, paper } = props;
  const { content, extent, textProblem } = paper.state;
  const isUnmatched = !useOtherPaper(props) && content && !extent && !step.headings && sectionName(step) !== undefined;
  const advice =
    step.link && paper.state.savedArticle
      ? `Its page may be missing, or may have changed: ${step.link}`
      : "It may be another edition, so look for the topic.";
  const isUnplanned = reading.steps.length === 1 && step.html === "";
  return (
    <>
      <OtherPaperNotice {...props} />
      <p class="path-voice" hidden={step.html === ""} {...renderedWithImages(step.html)} />
      {step.isDrafted && step.html !== "" && <DraftedNotice />}
      <UnplacedRemarks {...props} />
      {isUnplanned && reading.why && <p class="path-voice">{withCurlyQuotes(reading.why)}</p>}
      {(isUnmatched || textProblem) && (
        <p class="path-meta">{textProblem ?? `This copy has no section that matches ${step.name}. ${advice}`}</p>
      )}
      <GuideNotes {...props} />
      {!paper.state.remarks && <SwitchHint paper={paper} passage={step.id} />}
    </>
  );
}

interface RemarkParts extends Pick<Content, "words" | "children"> {
  /** What goes under the picture. */
  readonly below?: JSX.Element | undefined;
}

/** A remark's words describe its picture with the rule, so they step aside while its switch is off. */
function remarkParts(props: Props, remark: Remark, picture: Picture): RemarkParts {
  const { paper, annotations } = props;
  const { remarks, pacing } = annotations;
  const { pressed } = paper.state;
  const { simulation } = remark;
  const key = <SymbolKey {...{ remark, remarks }} />;
  const label = simulation && <SimulationLabel key={remark.id} {...remark} simulation={simulation} />;
  if (!pressed) {
    const hint = paper.state.remarks?.current && !annotations.hidesMarks && (
      <SwitchHint paper={paper} passage={remark.id} remark={paper.state.remarks.current} />
    );
    const showFigure = (): void => {
      picture.figure?.show();
      // The button disappears, and would lose the focus.
      paper.actions.focus();
    };
    const words = (
      <>
        <CitedClaims paper={paper} follow={(evidence) => annotations.held.follow(evidence, remark.id)}>
          <RemarkWords key={remark.id} {...{ remark, pacing }} choose={picture.showScene} clicked={paper.actions.focus}>
            {simulation && <FailureButton {...{ paper, remark }} />}
            {picture.figure && (
              <button type="button" onClick={showFigure}>
                {picture.figure.name}
              </button>
            )}
          </RemarkWords>
        </CitedClaims>
        <RemarkValues {...{ remark, pacing }} />
        {!simulation && hint}
      </>
    );
    // A drafted remark's words take more room, so nothing else comes between them and their picture.
    const below = (
      <>
        {key}
        {simulation && hint}
        {label}
      </>
    );
    return { words, children: picture.view, below };
  }
  const rule = remark.scene.switches.find(({ id }) => pressed.kind === "rule" && id === pressed.id);
  if (rule?.settings === undefined) return { children: pressedContent(props, pressed, picture).children, below: label };
  const broken = { ...props, remark, remarks, rule, pacing };
  return { words: <BrokenChartWords {...broken} />, children: <BrokenChart {...broken} />, below: key };
}

function pressedContent(props: Props, pressed: Pressed, picture: Picture): Content {
  const { state, actions } = props.paper;
  const rule = [...state.rules, ...state.missingRules].find(({ id }) => pressed.kind === "rule" && id === pressed.id);
  const { idea, figure } = pressed.kind === "run" ? pressed : {};
  const { current, pacing } = props.annotations;
  const isOwn = current && props.annotations.ownsSwitch && hasPicture(current);
  const example = isOwn ? { scene: current.scene, casts: props.annotations.remarks.casts } : picture.shown;
  const title = rule?.title ?? idea?.title ?? figure ?? commentaryTitle(props);
  return {
    title,
    heading: title,
    action: <IconButton name="Close" keys="Escape" icon="close" press={actions.release} />,
    words: idea && <ClipNote idea={idea} />,
    children: (
      <WatchContext.Provider value={isOwn ? pacing.watches.dispatch : undefined}>
        <PressedPicture {...props} pressed={pressed} remark={example} />
      </WatchContext.Provider>
    ),
  };
}

function noteList(props: PaperProps): Content {
  const { actions } = props.paper;
  const close = (): void => {
    actions.set({ listed: undefined });
    actions.focus();
  };
  return {
    title: "My notes",
    heading: "My notes",
    action: <IconButton name="Close" icon="close" press={close} />,
    words: <NoteList {...props} />,
  };
}

function beforePlan(props: Props, startLabel: string, picture: Picture): Content {
  const { reading, paper } = props;
  const isOutside = isOutsideChapter(paper.state);
  return {
    title: undefined,
    heading: isOutside ? "Outside the chapter" : "Opening pages",
    words: (
      <>
        <OtherPaperNotice {...props} />
        {isOutside && <p class="path-meta">This session’s notes and search cover only its chapter.</p>}
        {reading.hasWrittenPlan && !isOutside && (
          <p class="path-voice">
            The commentary begins further on. Read on from here, or press “{startLabel}”, the arrow in the bottom bar.
          </p>
        )}
      </>
    ),
    children: picture.view,
    foot: withOffer(props),
  };
}
