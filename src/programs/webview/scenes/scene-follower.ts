// Joins a guide's text to its stage. It measures the text, dispatches what the reader does to `follow/state.ts`, and
// draws the result.
import { render } from "preact";
import { getOrInsert } from "#base/maps";
import { upperFirst } from "#base/text";
import { isExercise } from "#simulations/exercises";
import { type Forward, readOnLabel } from "#programs/prerendered/path-bar.tsx";
import type { PathProgress } from "#reading/path/progress";
import { type Cast, castsFor, type Scene, type GuideScenes } from "#reading/model/scene";
import { type Anchor, indexOf, type Layout, passageAfter, passageAt, type View } from "../follow/layout";
import { distanceBack, forwardMove, isFinished, pageOnward } from "../follow/paging";
import { TICK_MS } from "../follow/read-along";
import {
  anchorsIn,
  flippedOn,
  type FollowEvent,
  initialState,
  isPaced,
  isTicking,
  SCROLL_MIN,
  SETTLE_MS,
  update,
} from "../follow/state";
import { labTargetOf } from "../platform/clicks";
import { debounce } from "../platform/debounce";
import { operate } from "../platform/operate";
import { createStore, watch } from "../platform/store";
import type { StageProps } from "../stage/showing";
import { announceFailure } from "../ui/status";
import { addOwnQuestion, drawStage } from "./draw-stage";
import { GuideText } from "./guide-text";
import { destinationOf, handleFor, type Instructions, markInstructions, prepareInstructions } from "./instructions";
import { measureStop } from "./measure";
import { colourNames } from "./names";
import { PassageBars } from "./passage-bars";
import { isInView, isStageAway, isWithinGuide, type ScenePassage, passageOf, viewOf } from "./passages";
import { PassagePacing } from "./passage-pacing";
import { type Question, showVerdict, withAnswer } from "./questions";
import { causeWriter, Switches } from "./switches";
import { isReaderBusy, isWritingNote, listenToText, STOP } from "./text-input";
import { TextScroller } from "./text-scroller";
import type { Pane } from "../pane/pane";
import { shownRun } from "../pane/state";

interface SceneHost extends Pick<StageProps, "failed" | "stills"> {
  readonly pane: Pane;
  readonly story: () => GuideScenes;
  /** Whether another screen covers the guide. */
  readonly isCovered: () => boolean;
  /** Undefined until it has been loaded. */
  readonly progress: () => PathProgress | undefined;
  readonly update: (change: (before: PathProgress) => PathProgress) => void;
  /** Records that the reader has scrolled the guide, pressed something in it, or reached its end. */
  readonly reach: (event: "scrolled" | "pressed" | "ended") => void;
}

type Press = Extract<FollowEvent, { readonly by: unknown }>["kind"];

/** Up to this speed, in pixels per frame, the text is still legible, so the stage does not wait for a pause. */
const CREEP_MAX = 4;
const PASSAGE_PREFIX = "scene:";

export class SceneFollower {
  /** The forward button's action while there is more of the guide to read. */
  readonly forward = createStore<Forward | undefined, Forward | undefined>(undefined, (before, next) =>
    before?.label === next?.label ? before : next,
  );
  readonly #page: HTMLElement;
  readonly #host: SceneHost;
  readonly #text: GuideText;
  readonly #switches: Switches;
  readonly #bars = new PassageBars((passage, bar) => this.#request("pressed", bar, passage));
  readonly #scroller = new TextScroller();
  readonly #pacings = new WeakMap<ScenePassage, PassagePacing>();
  #state = initialState(scrollY);
  #stage: HTMLElement | null = null;
  #instructions: Instructions = new Map();
  /** The passage whose picture was rendered last. */
  #drawn: ScenePassage | undefined;
  /** Undefined unless the stage shows its passage's own picture. */
  #pacing: PassagePacing | undefined;
  #clock: ReturnType<typeof setInterval> | undefined;
  #stopColouring: (() => void) | undefined;
  /** Whether the reader has paused within the guide since the last jump. A jump to its end does not finish it. */
  #hasEntered = false;
  /** The scroll position in the last frame. */
  #scrolledTo = scrollY;

  constructor(page: HTMLElement, host: SceneHost) {
    this.#page = page;
    this.#host = host;
    this.#text = new GuideText(host.progress);
    this.#switches = new Switches(this.#text, host.pane);
    new ResizeObserver(this.#settleSoon).observe(page);
    watch(host.pane.store, shownRun, () => markInstructions(this.#instructions, this.#pictured));
    listenToText(page, {
      pointAtWord: (word, within) => this.#pointAtWord(word, within),
      dwell: (stop) => this.#choose(stop, "pointed"),
      enter: (node) => void (this.#text.unveilAt(node) && this.#settle()),
      focusStop: (stop) => this.#choose(stop),
      answer: (element, choice) => {
        const question = this.#text.questions.find((each) => each.element === element);
        if (question) this.#answer(question, choice);
      },
      followLink: (link, event) => this.#followLink(link, event),
      toggle: (sentence) => this.#toggle(sentence),
      pressPhrase: (phrase) => this.#request("chosen", phrase),
      pressInstruction: (instruction) => this.#carryOut(instruction),
      pressText: (block) => this.#press("pressed", block),
      turnPage: (direction) => this.#turnPage(direction),
    });
    for (const type of ["pointerdown", "click", "input", "focusin"])
      page.addEventListener(type, ({ target }) => {
        if (this.#stage?.contains(target as Node)) this.#dispatch({ kind: "touched" });
      });
    page.addEventListener("keydown", ({ key, target, defaultPrevented }) => {
      if (key === "Escape" && !defaultPrevented && this.#stage?.contains(target as Node)) this.#focusText();
    });
  }

  /** Adds the switches to a newly rendered text, and marks its exercises. */
  mount(): void {
    this.rest();
    this.#stage = this.#page.querySelector(".guide-stage");
    if (this.#stage) this.#page.querySelector(".article > .page")?.append(this.#bars.element);
    this.#switches.mount(this.#page);
    for (const link of this.#page.querySelectorAll<HTMLElement>("a[data-lab]"))
      link.classList.toggle("exercise-link", isExercise(link.dataset["lab"] ?? ""));
    this.locate();
  }

  /** Finds the passages again, after parts of the text have been shown or hidden. */
  locate(): void {
    this.#dispatch({ kind: "edited", kept: this.#text.locate(this.#page, this.#host.story().scenes) });
    const { passages, questions } = this.#text;
    // Unlike a button, a link may contain a glossary term.
    for (const phrase of this.#stage ? passages.flatMap(({ phrases }) => phrases) : [])
      Object.assign(phrase, { tabIndex: 0, role: "link" });
    this.#instructions = prepareInstructions(this.#page, this.#stage ? passages : []);
    this.#stopColouring?.();
    this.#stopColouring = colourNames(this.#page, (block) => this.#coloursAt(block));
    for (const question of questions.filter(({ element }) => element.querySelector("ul:empty"))) {
      const casts = castsFor(this.#host.story(), question.asked.scene.reading);
      announceFailure(addOwnQuestion(question, casts).then(() => this.refresh()));
    }
    this.refresh();
  }

  /** Brings the verdicts and the stage up to date with the reader's progress. */
  refresh(): void {
    const progress = this.#host.progress();
    if (progress) for (const question of this.#text.questions) showVerdict(question, progress);
    this.#settle();
  }

  /** Call this on every frame of a scroll. In most frames, it measures only the open questions. */
  follow(): void {
    const isCreeping = Math.abs(scrollY - this.#scrolledTo) <= CREEP_MAX;
    this.#scrolledTo = scrollY;
    this.#pacing?.word.dispatch(undefined);
    if (isCreeping && Math.abs(scrollY - this.#state.chosenAt) >= SCROLL_MIN) this.#settle();
    else this.#text.veil(this.#view());
    this.#settleSoon();
  }

  /** Empties the stage, so that nothing plays behind another screen. */
  rest(): void {
    if (this.#state.stage.kind !== "empty") this.#dispatch({ kind: "closed" });
  }

  /** Draws the stage again, with the version of a simulation that has just been loaded. */
  reload(): void {
    this.rest();
    this.#settle();
  }

  /**
   * Empties or refills the stage when the reader's run comes or goes. `shift` is how far the page has scrolled to keep
   * the text in place, which does not count as reading.
   */
  followPane(shift: number): void {
    this.followShift(shift);
    this.#dispatch({ kind: "paneChanged" });
    this.#settle();
  }

  /** Call this before the page moves the reader, so that the move does not count as reading. */
  expectJump(): void {
    this.#hasEntered = false;
  }

  /** Discounts a scroll that only kept the text in place. */
  followShift(distance: number): void {
    this.#dispatch({ kind: "shifted", distance });
  }

  /** Gives the stage to the passage that holds an element, such as a note to which the page has just scrolled. */
  showPassageOf(element: HTMLElement): void {
    const passage = this.#passageOf(element);
    if (passage) this.#dispatch({ kind: "visited", at: passage.scene.id, by: this.#anchorOf(element) });
    this.#settle();
  }

  /** Gives the pane up to another screen. */
  leave(): void {
    this.rest();
    this.#tellPane(undefined);
  }

  /** Tells the pane which of the guide's passages is being read, if any. */
  #tellPane(scene: Scene | undefined): void {
    const { pane } = this.#host;
    const before = pane.state.passage?.id;
    if (scene) pane.reach({ id: PASSAGE_PREFIX + scene.id, title: scene.headline, reading: scene.reading });
    else if (before?.startsWith(PASSAGE_PREFIX)) pane.leave(before);
  }

  /** Whether a link plays on the stage. Those in folds and notes, exercises and invitations open the simulator. */
  plays(link: HTMLElement): boolean {
    const isInProse = link.matches(".body a[data-scenario]") && !link.closest(".folded, .point, figure, .notes-slot");
    return isInProse && !link.matches("[data-invitation]") && this.#stage !== null;
  }

  /** Returns the element at which a scene's passage starts. */
  startOf({ id }: Scene): HTMLElement | undefined {
    return this.#page.querySelector<HTMLElement>(`[data-scene="${CSS.escape(id)}"]`) ?? undefined;
  }

  /** Measuring a covered guide would lay it out. It is refreshed when it returns. */
  readonly #settleSoon = debounce(() => void (this.#host.isCovered() || this.#settle()), SETTLE_MS);

  #view(): View {
    return viewOf(this.#stage);
  }

  #passageOf(element: Element): ScenePassage | undefined {
    return passageOf(this.#text.passages, element);
  }

  #coloursAt(element: Element): Cast | undefined {
    return castsFor(this.#host.story(), this.#passageOf(element)?.scene.reading)["colours"];
  }

  #pointAtWord(text: string | undefined, within: Element): void {
    const colours = text === undefined ? {} : (this.#coloursAt(within) ?? {});
    this.#pacing?.word.dispatch(text === undefined ? undefined : { text, isValue: Object.hasOwn(colours, text) });
  }

  /** The passage that owns the stage. */
  get #current(): ScenePassage | undefined {
    return this.#text.withId(this.#state.stage.at);
  }

  /** The passage whose own picture the pane shows: on the stage, or as a run that the reader has taken over. */
  get #pictured(): ScenePassage | undefined {
    const { run } = this.#host.pane;
    const { kind } = this.#state.stage;
    if (!run) return kind === "flipped" || kind === "linked" ? undefined : this.#current;
    // Only a run that continues a passage's picture has its title.
    return this.#text.passages.find(({ scene }) => run.from?.title && run.from.id === PASSAGE_PREFIX + scene.id);
  }

  get #flipped(): HTMLElement | undefined {
    return this.#text.elementAt(flippedOn(this.#state.stage));
  }

  #measure(): Layout {
    return this.#text.measure(this.#view(), this.#host.pane.showsRun);
  }

  readonly #dispatch = (event: FollowEvent): void => {
    const before = this.#state;
    const layout = this.#measure();
    this.#state = update(before, event, layout);
    const { stage, opening } = this.#state;
    this.#drawPlace(layout);
    this.#drawCursor();
    this.#runClock(isTicking(stage));
    if (opening !== before.opening || (stage.kind === "empty" && before.stage.kind !== "empty")) this.#drawStage();
    if (stage.at !== before.stage.at) this.#settleSoon();
  };

  #runClock(isOn: boolean): void {
    const tick = (): void => this.#dispatch({ kind: "ticked", isBusy: isReaderBusy(this.#view()) });
    if (!isOn) clearInterval(this.#clock);
    this.#clock = isOn ? (this.#clock ?? setInterval(tick, TICK_MS)) : undefined;
  }

  #settle(): void {
    const view = this.#view();
    const { passages, solutions, end } = this.#text;
    this.#text.veil(view);
    if (this.#host.progress() && this.#page.checkVisibility({ visibilityProperty: true })) {
      const isAway = isStageAway(this.#stage);
      this.#text.passSpoiled(view);
      // Making room for a note's editor is not reading, so the picture stays.
      if (this.#current && isWritingNote(view)) this.followShift(scrollY - this.#state.chosenAt);
      // A visitor who never scrolls down to the stage downloads no simulation.
      else if (!this.#stage || !isAway) this.#dispatch({ kind: "settled" });
      this.#tellPane(isAway ? undefined : this.#current?.scene);
      this.#hasEntered ||= scrollY > 0 && isWithinGuide(this.#page, end, view);
      const hasEnded = this.#hasEntered && end > view.top && end < view.bottom;
      if (scrollY > 0) this.#host.reach(hasEnded ? "ended" : "scrolled");
    }
    const layout = this.#measure();
    for (const { scene } of passages.slice(0, Math.max(indexOf(layout, this.#state.stage.at), 0)))
      solutions.reveal(scene.id);
    this.#bars.place(passages, layout);
    this.#drawPlace(layout);
  }

  /** Updates the marker, the instructions and the forward button. */
  #drawPlace(layout: Layout): void {
    const { kind } = forwardMove(this.#state, layout, this.#text.end);
    this.#bars.mark(this.#current);
    markInstructions(this.#instructions, this.#pictured);
    const question = this.#text.waitingAt(this.#current);
    if (kind === "leave") this.forward.dispatch(undefined);
    else if (kind === "skip" && question) this.#offerToSkip(question.element);
    else this.forward.dispatch({ label: readOnLabel, scrolls: true, act: () => this.#readOn() });
  }

  #drawCursor(): void {
    const passage = isPaced(this.#state.stage) ? this.#current : undefined;
    const pacing = passage && getOrInsert(this.#pacings, passage, () => new PassagePacing(passage, this.#dispatch));
    if (pacing !== this.#pacing) this.#pacing?.draw(undefined);
    this.#pacing = pacing;
    pacing?.draw(passage && this.#state.cursors.get(passage.scene.id));
  }

  #drawStage(): void {
    const { story, pane, failed, stills } = this.#host;
    const { stage, opening, hold } = this.#state;
    const passage = this.#current;
    const flipped = this.#flipped;
    this.#switches.showFlipped(flipped);
    if (!this.#stage) return;
    if (!passage || stage.kind === "empty" || stage.kind === "covered") return render(null, this.#stage);
    const link = stage.kind === "linked" ? this.#text.elementAt(stage.by) : undefined;
    const scene = link ? sceneOfLink(link, passage.scene) : passage.scene;
    const props: StageProps = {
      scenes: this.#text.passages.map((each) => each.scene),
      casts: castsFor(story(), scene.reading),
      showing: {
        ...opening,
        scene,
        topic: passage.topic,
        holder: link && passage.scene,
        pacing: this.#pacing,
        isRequested: hold !== undefined,
        crossedOut: flipped && this.#switches.of(flipped),
        explain: flipped && causeWriter(flipped, this.#view()),
      },
      stills,
      pane,
      failed,
      startOff: this.#switches.startOff,
      restore: () => void (this.#flipped && this.#toggle(this.#flipped)),
      won: () => this.#text.solutions.reveal(scene.id),
    };
    const isCurrent = (): boolean => this.#state.opening === opening && this.#state.stage.kind !== "empty";
    const reportDrawn = (): void => {
      if (!isCurrent()) return;
      this.#drawn = passage;
      this.#dispatch({ kind: "drawn" });
    };
    announceFailure(drawStage(this.#stage, props, isCurrent).then(reportDrawn));
  }

  #anchorOf(element: HTMLElement): Anchor {
    return this.#text.anchorOf(element, anchorsIn(this.#state));
  }

  /** Dispatches something that the reader has done to an element. Returns whether it had any effect. */
  #act(kind: Press, element: HTMLElement, passage = this.#passageOf(element)): boolean {
    const before = this.#state;
    const by = this.#anchorOf(element);
    if (passage) this.#dispatch({ kind, at: passage.scene.id, by, stop: measureStop(passage, element) });
    return this.#state !== before;
  }

  #press(kind: Press, element: HTMLElement, passage?: ScenePassage): void {
    if (!this.#act(kind, element, passage)) return;
    this.#host.reach("pressed");
    this.#settle();
  }

  /** Shows the step of a phrase, or the situation of a question. */
  #choose(stop: HTMLElement, kind: "chosen" | "pointed" = "chosen"): void {
    // A question may have been answered since the pointer or the focus arrived.
    if (stop.matches(STOP) && this.#act(kind, stop)) this.#settle();
  }

  /** A press that asks for a picture, even if the reader's run is in its place. */
  #request(kind: Press, element: HTMLElement, passage?: ScenePassage): void {
    this.#host.pane.close();
    this.#press(kind, element, passage);
  }

  #carryOut(instruction: HTMLElement): void {
    const passage = this.#instructions.get(instruction);
    const destination = destinationOf(instruction);
    if (destination) return this.#request("chosen", destination);
    const isDrag = instruction.matches(".is-drag");
    const words = instruction.textContent;
    // A chart that the reader has taken over keeps its handles, but a protocol's are only on the stage.
    const run = passage === this.#pictured ? document.querySelector(".simulation-beside") : null;
    const handle = isDrag && run ? handleFor(words, run) : undefined;
    if (passage !== this.#pictured || (isDrag && run && !handle)) this.#request("chosen", instruction);
    if (!isDrag) return;
    // The stage shows the previous picture until this one has loaded.
    const find = (): HTMLElement | undefined =>
      handle ?? (this.#stage && this.#drawn === passage ? handleFor(words, this.#stage) : undefined);
    operate(find, words, () => this.#pictured === passage);
  }

  #followLink(link: HTMLElement, event: MouseEvent): void {
    const cue = this.#stage ? link.closest<HTMLElement>("[data-cue]")?.dataset["cue"] : undefined;
    const isRun = this.plays(link) && labTargetOf(link) !== undefined;
    const passage = isRun ? this.#passageOf(link) : this.#text.withId(cue);
    if (!passage) return;
    event.preventDefault();
    this.#request(isRun ? "linked" : "cued", link, passage);
    if (cue !== undefined) this.#stage?.focus({ preventScroll: true });
  }

  /** Without an answer, the question is skipped. */
  #answer(question: Question, answer: HTMLElement | null): void {
    const { id, element, outcome } = question;
    const choice = answer ? Number(answer.dataset["choice"]) : undefined;
    // An answer's outcome plays on the stage.
    if (answer) this.#host.pane.close();
    if (!this.#text.isAnswered(question)) this.#host.update((before) => withAnswer(before, id, choice));
    else if (answer) return;
    if (outcome) this.#press("answered", element, outcome);
  }

  #offerToSkip(question: HTMLElement): void {
    const hasAnswers = question.querySelector("[data-choice]") !== null;
    const label = hasAnswers ? "Skip the question" : (question.lastElementChild?.textContent ?? "");
    // The store keeps an action while its label stays the same, so the question is looked up at the press.
    const act = (): void => {
      const current = this.#text.waitingAt(this.#current);
      if (current) this.#answer(current, null);
    };
    this.forward.dispatch({ label, scrolls: true, act });
  }

  #readOn(): void {
    this.#arrive();
    const move = forwardMove(this.#state, this.#measure(), this.#text.end);
    const phrase = move.kind === "phrase" ? this.#current?.phrases[move.index] : undefined;
    this.#host.reach("pressed");
    if (phrase) this.#choose(phrase);
    else this.#pageOnward(true);
    if (this.#host.pane.showsRun) this.#host.pane.close();
  }

  #turnPage(direction: 1 | -1): boolean {
    const { passages, end } = this.#text;
    const isEmpty = this.#state.stage.kind === "empty";
    if (isEmpty || passages.length < 2 || isStageAway(this.#stage) || end < this.#view().top) return false;
    this.#arrive();
    const layout = this.#measure();
    if (direction > 0) this.#pageOnward(isFinished(this.#state, layout));
    else {
      this.#dispatch({ kind: "pagedBack" });
      this.#scroller.scrollBy(distanceBack(layout.passages, layout.view));
    }
    return true;
  }

  /** Completes whatever the last press has started. */
  #arrive(): void {
    this.#scroller.arrive();
    this.#settle();
    this.#dispatch({ kind: "hurried" });
  }

  #pageOnward(isDone: boolean): void {
    const layout = this.#measure();
    const current = passageAt(layout, this.#state.stage.at);
    const next = current && passageAfter(layout, current);
    const { distance, isLeaving } = pageOnward(current ?? layout.view, next, layout.view, isDone);
    if (isLeaving && next) {
      this.#text.unveilAfter(current.id);
      this.#dispatch({ kind: "pagedTo", at: next.id });
    }
    this.#scroller.scrollBy(distance);
  }

  #toggle(sentence: HTMLElement): void {
    if (sentence !== this.#flipped) {
      const placed = this.#switches.of(sentence);
      if (!placed || this.#host.pane.switchRule(placed.rule)) return;
      this.#host.pane.close();
      if (!isInView(sentence, this.#view())) sentence.scrollIntoView({ block: "center", behavior: "instant" });
    } else if (this.#stage?.contains(document.activeElement)) this.#focusText(sentence);
    this.#press("toggled", sentence);
  }

  /** Focuses what the reader last pressed, or else the current passage's cue. */
  #focusText(pressed = this.#text.elementAt(this.#state.hold?.by)): void {
    const source = pressed ?? this.#page.querySelector(`[data-cue="${CSS.escape(this.#state.stage.at ?? "")}"]`);
    (source?.querySelector<HTMLElement>("button, figcaption a, p > a") ?? pressed)?.focus({ preventScroll: true });
  }
}

function sceneOfLink(link: HTMLElement, holder: Scene): Scene {
  const target = labTargetOf(link);
  if (!target) return holder;
  const headline = upperFirst(link.textContent);
  return { id: "link", cue: { kind: "run", target }, headline, switches: [], reading: holder.reading };
}
