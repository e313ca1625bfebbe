// A paper with its PDF: a row of tools above the pages, and its commentary and figures in the pane. Without either,
// any spare room beside the pages holds the reader's notes.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { sentenceCase } from "#reading/papers/plans/suggested-plan";
import { withStepOpen } from "#reading/path/progress";
import type { Remarks } from "#reading/remarks/remark";
import { DetailsForm } from "../../pdf/details-form";
import { PaperBar } from "../../pdf/paper-bar";
import type { PaperController } from "../../pdf/paper-controller";
import { isOutsideChapter } from "../../pdf/paper-state";
import { labTargetOf } from "../../platform/clicks";
import { isTyping, shortcutKey } from "../../platform/shortcuts";
import { Button, IconButton } from "../../ui/button";
import { useMediaQuery } from "../../ui/use-media-query";
import { type PaperProps, useForward } from "../step-props";
import { IdeaPopover } from "../ideas/idea-popover";
import { WayBack } from "../ask/evidence-views";
import { useStore } from "../../platform/store";
import { useBodyClass } from "./use-body-class";
import { CommentaryButton, type OfferProps, offersCommentary } from "./commentary-offer";
import { Outline } from "./outline";
import { sectionName } from "./step-facts";
import { focusPages, type FollowedPlan, useFollowedPlan } from "./use-followed-plan";
import { PaperPane } from "./paper-pane";
import { hasLongLines, roomForFigures, storedLayout } from "./stored-layout";
import { useAnnotations, usePlacedRemarks } from "./use-annotations";
import { usePaneLink } from "./use-pane-link";
import { PaperSwitch } from "./alternatives";
import { ContentsButton, NotesButton, readingText } from "./bar-buttons";
import { ChapterPicker } from "./chapter-picker";

export function PaperScreen(props: OfferProps & { readonly remarks: Remarks }): JSX.Element {
  const { paper, reading, step, update } = props;
  const { state, actions } = paper;
  const { editor } = paper.host;
  const isOwn = state.details !== undefined && !reading.hasWrittenPlan;
  const [hasPlan, setPlan] = useState(() => storedLayout.get()?.hasPlan === true);
  const togglePlan = (): void => {
    setPlan(!hasPlan);
    setWide(hasPlan && storedLayout.get()?.isWide === true);
    storedLayout.set({ ...storedLayout.get(), hasPlan: !hasPlan });
  };
  // A paper of the reader's own has only a derived plan, which waits to be asked for.
  const isPlain = isOwn && !hasPlan;
  const hasGuide = !isPlain && props.path.readings.some(({ id }) => id === reading.id);
  const geometry = paper.viewer.map.stacks?.geometry;
  const isBeingWritten = useStore(props.host.conversations.commentaries).has(reading.id);
  const isAnnotated = reading.hasRemarks === true || props.own.commentary !== undefined || isBeingWritten;
  const hasCommentary = hasGuide || isAnnotated;
  // A derived plan is not worth making an article's code illegible.
  const needsPane = isAnnotated || (hasGuide && (reading.hasWrittenPlan || !geometry?.isArticle));
  const offersPane = useMediaQuery(roomForFigures) || needsPane;
  const [isWide, setWide] = useState(() => !hasGuide && storedLayout.get()?.isWide === true);
  useLayoutEffect(() => void (isBeingWritten && setWide(false)), [isBeingWritten]);
  const [showsContents, setShowsContents] = useState(false);
  const { pages, notes } = useAttachment(paper, () => plan.scrolled());
  const placed = usePlacedRemarks(paper, props.remarks);
  const plan = useFollowedPlan(paper, reading, step, (id) => update((before) => withStepOpen(before, id)), placed);
  const annotations = useAnnotations(props, props.remarks, placed, plan, hasCommentary && !isWide);
  usePaneLink(props, plan.remark ?? plan.shown.id);
  useSectionNotes(props, plan);
  const hasListButton = !(hasGuide && reading.hasWrittenPlan);
  const startLabel = plan.isAhead || isOutsideChapter(state) ? startLabelOf(props) : undefined;
  const forwardLabel = plan.isAway ? startLabelOf(props) : startLabel;
  useForward(props.setForward, forwardLabel === undefined ? undefined : { label: forwardLabel, act: plan.resume });
  useBodyClass("on-paper", true);
  useBodyClass("on-plain-paper", isPlain);
  useBodyClass(
    "with-commentary",
    (annotations.ownsSwitch || ((placed.length > 0 || annotations.held.showsBrief) && hasCommentary && !isWide)) &&
      !state.listed,
  );
  useBodyClass("on-wide-paper", hasLongLines(geometry));
  const closeContents = (): void => {
    if (!showsContents) return;
    setShowsContents(false);
    actions.focus();
  };
  const openContents = (): void => {
    // A selection's toolbar would lie over the contents.
    getSelection()?.removeAllRanges();
    setShowsContents(true);
  };
  const toggleWidth = (): void => {
    setWide(!isWide);
    if (!hasGuide) storedLayout.set({ ...storedLayout.get(), isWide: !isWide });
    actions.focus();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, altKey, defaultPrevented } = event;
    const isFree = !(ctrlKey || metaKey || altKey || defaultPrevented) && !isTyping(document.activeElement);
    if (key === "Escape" && showsContents) {
      event.preventDefault();
      closeContents();
    } else if (key === "Escape" && isFree && state.pressed && !props.host.pane.isCovered) actions.release();
    else if (key === "Escape" && isFree && !props.host.pane.isCovered && annotations.held.visit.goBack())
      event.preventDefault();
    else if (key === "Escape" && isFree && annotations.current && document.activeElement?.closest(".beside"))
      annotations.leave();
    else if (shortcutKey(event) === "w" && offersPane && isFree) toggleWidth();
  };
  const { subsection, shown } = plan;
  const heading = subsection
    ? [subsection.printedNumber, sentenceCase(subsection.title, state.content?.passages.paper.lines ?? [])]
    : [shown.number, shown.title];
  const section = startLabel === undefined ? heading.filter(Boolean).join(" ") : "";
  const title = (!isPlain && section) || reading.title;
  const work = state.step !== step.id && section !== "" && !isPlain ? `Finding ${sectionName(step)}…` : readingText;
  return (
    <div
      class={["read-paper", isPlain && "plain", !hasGuide && "with-cards"].filter(Boolean).join(" ")}
      aria-busy={!state.content}
      onClick={(event) => followLinkInPane(event, paper)}
      onKeyDown={onKeyDown}
    >
      <h1 class="visually-hidden">{reading.title}</h1>
      {showsContents && <Outline {...props} {...{ plan, isPlain }} used={closeContents} />}
      <div class="read-stage">
        <PaperBar {...{ paper, hasListButton }} plan={isOwn ? { isShown: hasPlan, toggle: togglePlan } : undefined}>
          <PaperSwitch {...props} />
          <ContentsButton
            title={title}
            work={state.content ? undefined : work}
            isOpen={showsContents}
            press={showsContents ? closeContents : openContents}
          />
          {!offersPane && offersCommentary(props) && <CommentaryButton {...props} isInBar />}
          {hasListButton && !state.listed && (
            <NotesButton isSpare={hasGuide} press={() => actions.set({ listed: {} })} />
          )}
          {isOwn && (isAnnotated || state.notes.length > 0 || props.progress.talk) && (
            <Button
              variant="quiet"
              class="list-notes spare"
              title="Lead the meeting"
              onClick={() => props.host.discuss()}
            >
              My talk
            </Button>
          )}
          {offersPane && isWide && (
            <IconButton
              name={hasCommentary ? "Show the commentary" : "Show the figures"}
              keys="W"
              icon="width"
              press={toggleWidth}
            />
          )}
        </PaperBar>
        {state.chapter && state.chapterQuestion && (
          <ChapterPicker paper={paper} chapter={state.chapter} question={state.chapterQuestion} />
        )}
        {state.isEditingDetails && state.details && editor && (
          <DetailsForm
            details={state.details}
            save={async (details) => actions.describe(await editor("saveDetails", { reading: reading.id, details }))}
            lookUp={(link) => editor("lookUpDetails", { link })}
            readBibtex={(text) => editor("readBibtex", { text })}
            close={() => {
              actions.set({ isEditingDetails: false });
              actions.focus();
            }}
          />
        )}
        <div class="sheets-room" onPointerDown={closeContents}>
          <div ref={pages} />
        </div>
      </div>
      <div class="read-margin" ref={notes} onWheel={(event) => scrollPages(event, paper)} />
      {((offersPane && !isWide) || state.pressed || state.listed) && (
        <PaperPane
          {...props}
          step={plan.shown}
          {...{ startLabel, annotations }}
          hasPlan={hasGuide}
          hide={toggleWidth}
        />
      )}
      <WayBack visit={annotations.held.visit} />
      {state.openIdea && <IdeaPopover paper={paper} card={state.openIdea} />}
    </div>
  );
}

function startLabelOf({ reading, step, paper }: PaperProps): string {
  if (isOutsideChapter(paper.state)) return "Back to the chapter";
  const isFirst = step.id === reading.steps.find(({ depth }) => depth !== "skip")?.id;
  return isFirst ? "Start reading" : `Back to ${sectionName(step) ?? "your place"}`;
}

/** Tells the paper where its sections start, so that each one's note stands under its heading. */
function useSectionNotes({ paper, reading, progress }: PaperProps, { ranges }: FollowedPlan): void {
  useLayoutEffect(() => {
    if (!ranges) return;
    paper.notes.placeSections(
      reading.steps.map(({ id }, at) => ({ step: id, linkedNote: progress.notes?.[id], start: ranges[at]?.start })),
    );
  }, [ranges]);
}

/** Puts the paper's own elements on the screen. Returns the refs for their containers. */
function useAttachment(paper: PaperController, onScroll: () => void) {
  const pages = useRef<HTMLDivElement>(null);
  const notes = useRef<HTMLDivElement>(null);
  const scrolled = useRef(onScroll);
  scrolled.current = onScroll;
  useLayoutEffect(() => {
    const margin = notes.current;
    if (!pages.current || !margin) return undefined;
    const detach = paper.attach({
      pages: pages.current,
      notes: margin,
      marginTop: () => (margin.offsetWidth > 0 ? margin.getBoundingClientRect().top : undefined),
      scrolled: () => scrolled.current(),
    });
    focusPages(paper);
    const resizes = new ResizeObserver(() => paper.notes.arrange());
    for (const element of [margin, paper.elements.notes]) resizes.observe(element);
    return () => {
      resizes.disconnect();
      detach();
    };
  }, []);
  const { content, pinned } = paper.state;
  useLayoutEffect(() => paper.previews.setPinned(pinned), [content, pinned]);
  return { pages, notes };
}

/** The reader's notes move with the pages, so the wheel scrolls the pages from there too. */
function scrollPages({ target, deltaY }: WheelEvent, { elements }: PaperController): void {
  const own = target instanceof Element ? target.closest("textarea, .notes-slot") : null;
  if (!own || own.scrollHeight <= own.clientHeight + 1) elements.scroller.scrollBy(0, deltaY);
}

/** Shows the figure or scenario that the pane's words link to. The page handles other links, such as those in notes. */
function followLinkInPane(event: MouseEvent, { actions, previews, host }: PaperController): void {
  const link =
    event.target instanceof Element && !event.defaultPrevented ? event.target.closest<HTMLElement>("a[href]") : null;
  if (!link?.closest(".beside") || link.closest(".note")) return;
  const { paper, place = "" } = link.dataset;
  if (paper === host.reading && previews.showBeside(place)) return event.preventDefault();
  const target = labTargetOf(link);
  if (target?.scenario === undefined) return;
  event.preventDefault();
  actions.play(target);
}
