// A guide's text as the stage sees it: its passages, their positions, and the questions and turns that blur them.
import type { PathProgress } from "#reading/path/progress";
import type { Scene } from "#reading/model/scene";
import type { Anchor, Extent, Layout, Passage, Phrase, View } from "../follow/layout";
import { measurePhrases, paceIn } from "./measure";
import { isInView, lastBlockIn, type ScenePassage, passagesIn, topOf } from "./passages";
import { isAnswered, isLeftBehind, type Question, questionsIn, setVeil } from "./questions";
import { Solutions } from "./solutions";

export class GuideText {
  readonly solutions = new Solutions();
  passages: readonly ScenePassage[] = [];
  questions: readonly Question[] = [];
  readonly #progress: () => PathProgress | undefined;
  /** The elements that the reader has pressed. */
  readonly #anchors: HTMLElement[] = [];
  /** The ids of the questions that the reader has read past without answering. */
  readonly #passed = new Set<string>();
  #waiting: readonly Question[] = [];
  #lastBlock: Element | undefined;

  constructor(progress: () => PathProgress | undefined) {
    this.#progress = progress;
  }

  /** Returns the ids of the passages that have not changed, which keep their identity. */
  locate(page: HTMLElement, scenes: readonly Scene[]): readonly string[] {
    const before = this.passages;
    this.passages = passagesIn(page, scenes).map(
      (found) => before.find(({ start, scene }) => start === found.start && scene === found.scene) ?? found,
    );
    this.questions = questionsIn(page, this.passages);
    this.solutions.locate(this.passages);
    this.#lastBlock = lastBlockIn(page);
    return before.filter((passage) => this.passages.includes(passage)).map(({ scene }) => scene.id);
  }

  /** The position of the guide's end, in pixels from the top of the window. */
  get end(): number {
    return this.#lastBlock?.getBoundingClientRect().bottom ?? 0;
  }

  withId(id: string | undefined): ScenePassage | undefined {
    return this.passages.find(({ scene }) => scene.id === id);
  }

  /** A new element takes the place of one that is no longer in use, so that few are ever measured. */
  anchorOf(element: HTMLElement, inUse: readonly Anchor[]): Anchor {
    const free = this.#anchors.findIndex((_, anchor) => !inUse.includes(anchor));
    if (!this.#anchors.includes(element)) this.#anchors[free < 0 ? this.#anchors.length : free] = element;
    return this.#anchors.indexOf(element);
  }

  elementAt(anchor: Anchor | undefined): HTMLElement | undefined {
    return anchor === undefined ? undefined : this.#anchors[anchor];
  }

  isAnswered(question: Question): boolean {
    const progress = this.#progress();
    return progress !== undefined && isAnswered(question, progress);
  }

  /** Returns a passage's question, if it blurs what follows it. */
  waitingAt(passage: ScenePassage | undefined): Question | undefined {
    return this.#waiting.find(({ asked }) => asked === passage);
  }

  /** Blurs what follows each question that is open and has not been left behind. */
  veil(view: View): void {
    this.#waiting = this.#openQuestions().filter((question) => !isLeftBehind(question, view));
    // Of two questions in one section, the first one's veil covers the second one's text.
    for (const question of this.questions) if (!this.#waiting.includes(question)) setVeil(question, false);
    for (const question of this.#waiting) setVeil(question, true);
  }

  /** Stops blurring the text around a node. Returns whether a question was blurring it. */
  unveilAt(node: Node | null | undefined): boolean {
    this.solutions.revealAt(node);
    return this.#pass(({ spoilers }) => spoilers.some((block) => block.contains(node ?? null)));
  }

  /** Stops blurring what follows a passage. */
  unveilAfter(id: string): void {
    this.solutions.reveal(id);
    this.#pass(({ asked }) => asked.scene.id === id);
  }

  /** An outcome that has been legible is never blurred again. */
  passSpoiled(view: View): void {
    this.#pass((each) => !this.#waiting.includes(each) && each.spoilers.some((block) => isInView(block, view)));
  }

  measure(view: View, isCovered: boolean): Layout {
    const tops = this.passages.map((passage) => this.#topOf(passage));
    return {
      view,
      isCovered,
      passages: this.passages.map((passage, at) =>
        this.#measurePassage(passage, { top: tops[at] ?? 0, bottom: tops[at + 1] ?? this.end }),
      ),
      anchors: this.#anchors.map((element) => element.getBoundingClientRect()),
      scrollTop: scrollY,
      now: performance.now(),
      pace: paceIn(this.passages[0]?.start.parentElement ?? document.body),
    };
  }

  #measurePassage(passage: ScenePassage, extent: Extent): Passage {
    const { scene, start } = passage;
    let phrases: readonly Phrase[] | undefined;
    return {
      id: scene.id,
      top: extent.top,
      bottom: extent.bottom,
      start: topOf(start),
      // An event needs the phrases of only one or two passages.
      get phrases() {
        return (phrases ??= measurePhrases(passage));
      },
      picture: scene.handles ? "handles" : scene.cue.kind === "turn" ? "turn" : "clip",
      invitation: passage.invitation?.getBoundingClientRect(),
      isCover: passage === this.passages[0],
      // The first picture replaces a still of its end, unless its cue says where to start.
      playsOnOpening: scene.from !== undefined && !scene.phrases,
      hasSwitches: scene.switches.length > 0,
      isSolution: this.solutions.hides(start),
      isAsking: this.questions.some((question) => question.asked === passage && !this.isAnswered(question)),
      question: this.waitingAt(passage)?.element.getBoundingClientRect(),
    };
  }

  /** Once a question has been answered, its answers belong to its outcome. */
  #topOf(passage: ScenePassage): number {
    const question = this.questions.find(({ outcome }) => outcome === passage);
    return topOf(question && this.isAnswered(question) ? question.element : passage.start);
  }

  #openQuestions(): readonly Question[] {
    return this.questions.filter((question) => !this.#passed.has(question.id) && !this.isAnswered(question));
  }

  #pass(isPassed: (question: Question) => boolean): boolean {
    const passed = this.#openQuestions().filter(isPassed);
    for (const { id } of passed) this.#passed.add(id);
    return passed.length > 0;
  }
}
