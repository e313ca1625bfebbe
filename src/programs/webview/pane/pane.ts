// The pane of a session's page: its state, and what the text, its picture and the reader's run tell each other.
import type { JSX } from "preact";
import { deepEqual } from "#simulator/kernel/canonical";
import type { Casts } from "#reading/model/scene";
import { type LabTarget, namesOnlyLab, type SavedLab } from "#programs/wire/run";
import { createStore, type Store } from "../platform/store";
import type { RulesInPlay } from "../player/rules-in-play";
import type { Handover, HandoverPort } from "../stage/handover";
import { type PaneEvent, type PaneState, type PanePassage, type PaneQuestion, type PaneRun, update } from "./state";

/** The protocol that the reader is running. */
interface RunningProtocol {
  readonly rules: RulesInPlay;
  /** Switches a rule off or on. Returns false if the protocol has no such rule. */
  readonly switchRule: (id: string) => boolean;
}

interface PaneSession {
  /** Returns the latest of the stored runs of a simulation. */
  readonly lastRunOf: (lab: string) => Pick<PaneRun, "id" | "target"> | undefined;
  /** Returns the names that the text on screen gives to nodes and values. */
  readonly casts: () => Casts;
}

const slot = <T>(): Store<T | undefined, T | undefined> =>
  createStore<T | undefined, T | undefined>(undefined, (_, next) => next);

export class Pane implements HandoverPort {
  readonly store: Store<PaneState, PaneEvent>;
  /** The passage that is being read. Undefined if the text has nothing for the pane. */
  readonly passage = slot<PanePassage>();
  /** A run covers its answer in turn. */
  readonly question = slot<PaneQuestion>();
  /** The box in which the reader asks about the paper on screen. */
  readonly box = slot<JSX.Element>();
  readonly handover = slot<Handover>();
  /** The place for the run's card, in the unfolded entry at which the run began. */
  readonly column = slot<HTMLElement>();
  readonly protocol = slot<RunningProtocol>();
  /** Counts the reader's requests to see something in the pane. */
  readonly requests = createStore<number, void>(0, (count) => count + 1);
  readonly #session: PaneSession;
  #lastId = 0;
  #requestWithoutFocus = 0;

  constructor(state: PaneState, session: PaneSession) {
    this.store = createStore(state, update);
    this.#session = session;
  }

  get showsRun(): boolean {
    return this.store.state.run !== undefined;
  }

  /** Whether a run or an answer hides the text's picture. */
  get isCovered(): boolean {
    return this.showsRun || this.question.state !== undefined;
  }

  /** Whether the run that was requested last should take the focus. */
  get takesFocus(): boolean {
    return this.requests.state !== this.#requestWithoutFocus;
  }

  /** Keeps the run that has just been requested from taking the focus. */
  leaveFocus(): void {
    this.#requestWithoutFocus = this.requests.state;
  }

  reach(passage: PanePassage): void {
    if (!deepEqual(passage, this.passage.state)) this.passage.dispatch(passage);
  }

  /** Reports that a passage has left the screen. */
  leave(id: string): void {
    if (this.passage.state?.id === id) this.passage.dispatch(undefined);
  }

  /** Closes the reader's run and their answer, and shows the text's picture. */
  readonly close = (): void => {
    this.question.dispatch(undefined);
    this.closeRun();
  };

  /** Shows what the run has covered. */
  readonly closeRun = (): void => this.#request({ kind: "closed" });

  /** Hides the run without raising the sheet or moving the focus. “Resume” brings it back. */
  readonly setRunAside = (): void => this.store.dispatch({ kind: "setAside" });

  setLowered(isLowered: boolean): void {
    this.store.dispatch({ kind: "sheetMoved", isLowered });
  }

  readonly showQuestion = (question: PaneQuestion): void => {
    this.question.dispatch(question);
    this.closeRun();
  };

  /** Shows the run that is closed. */
  readonly resume = (): void => this.#request({ kind: "resumed" });

  readonly offer = (handover: Handover): (() => void) => {
    this.handover.dispatch(handover);
    return () => void (this.handover.state === handover && this.handover.dispatch(undefined));
  };

  readonly takeControls = (): void => {
    const { target, hasFailed } = this.handover.state ?? {};
    if (target) this.#request({ kind: "taken", run: { ...this.#pictured(target()), isChallenge: hasFailed } });
  };

  readonly touch = (target: LabTarget): void => this.#request({ kind: "opened", run: this.#pictured(target) });

  /** Returns the run that the text's picture shows, at the pictured step. */
  get picturedRun(): PaneQuestion["pictured"] {
    const target = this.handover.state?.target();
    return target && { target: this.#pictured(target).target, vocabulary: this.passage.state?.vocabulary };
  }

  /** Opens the run that a simulation's entry describes. */
  enter(target: LabTarget): void {
    this.#request({ kind: "entered", run: { ...this.#begin(target), from: undefined } });
  }

  /** Follows a link, or the command of a simulation that has no entry. */
  open(target: LabTarget): void {
    if (!namesOnlyLab(target)) return this.openLink(target);
    if (!this.showsRun && this.handover.state?.lab === target.lab) return this.takeControls();
    const casts = this.#session.casts();
    const fresh = this.#begin(Object.hasOwn(casts, target.lab) ? { ...target, casts } : target);
    const { id, target: start } = this.#session.lastRunOf(target.lab) ?? fresh;
    this.#request({ kind: "named", run: { ...fresh, id, target: start } });
  }

  openLink(target: LabTarget, proposal?: string): void {
    this.#request({ kind: "opened", run: { ...this.#begin(target), proposal } });
  }

  /** Continues one of the reader's stored runs. */
  reopen(id: number, target: LabTarget): void {
    this.#request({ kind: "opened", run: { ...this.#begin(target), id } });
  }

  restore(saved: SavedLab): void {
    const run = this.#begin({ lab: saved.setup.lab, casts: saved.casts });
    this.store.dispatch({ kind: "restored", run: { ...run, id: saved.runId ?? run.id, saved } });
  }

  /** Switches a rule of the run on screen. Returns false if there is no such run. */
  switchRule({ lab, id }: { readonly lab: string; readonly id: string }): boolean {
    const protocol = this.protocol.state;
    return protocol?.rules.lab === lab && protocol.switchRule(id);
  }

  #request(event: PaneEvent): void {
    this.store.dispatch(event);
    this.requests.dispatch();
  }

  /** The run does not continue the passage's picture, so it does not inherit its title. */
  #begin(target: LabTarget): PaneRun {
    this.#lastId = Math.max(Date.now(), this.#lastId + 1);
    return { id: this.#lastId, target, from: this.passage.state && { ...this.passage.state, title: undefined } };
  }

  #pictured(target: LabTarget): PaneRun {
    const from = this.passage.state;
    return { ...this.#begin({ ...target, casts: from?.casts ?? this.#session.casts() }), from };
  }
}
