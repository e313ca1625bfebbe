// The pane of a session's page: its store, and the actions by which the text, its picture and the player change it.
import { deepEqual } from "#simulator/kernel/canonical";
import type { Casts } from "#reading/model/scene";
import { type LabTarget, namesOnlyLab, type SavedLab } from "#programs/wire/run";
import { createStore, type Store } from "../platform/store";
import type { Handover, HandoverPort } from "../stage/handover";
import {
  type PaneEvent,
  type PanePassage,
  type PaneQuestion,
  type PaneReports,
  type PaneRun,
  type PaneState,
  shownRun,
  update,
} from "./state";

interface PaneSession {
  /** Returns the latest of the stored runs of a simulation. */
  readonly lastRunOf: (lab: string) => Pick<PaneRun, "id" | "target"> | undefined;
  /** Returns the names that the text on screen gives to nodes and values. */
  readonly casts: () => Casts;
}

export class Pane implements HandoverPort {
  readonly store: Store<PaneState, PaneEvent>;
  readonly #session: PaneSession;
  #lastId = 0;

  constructor(state: PaneState, session: PaneSession) {
    this.store = createStore(state, update);
    this.#session = session;
  }

  get state(): PaneState {
    return this.store.state;
  }

  get run(): PaneRun | undefined {
    return shownRun(this.state);
  }

  get showsRun(): boolean {
    return this.state.content.kind === "run";
  }

  /** Whether a run or an answer hides the text's picture. */
  get isCovered(): boolean {
    return this.state.content.kind !== "picture";
  }

  /** Closes the reader's run and their answer, and shows the text's picture. */
  readonly close = (): void => this.store.dispatch({ kind: "cleared" });
  /** Shows what the run has covered. */
  readonly closeRun = (): void => this.store.dispatch({ kind: "closed" });
  /** Hides the run without raising the sheet or moving the focus. */
  readonly setRunAside = (): void => this.store.dispatch({ kind: "setAside" });
  readonly resume = (): void => this.store.dispatch({ kind: "resumed" });
  /** Keeps the request that has just been made from moving the focus. */
  readonly leaveFocus = (): void => this.store.dispatch({ kind: "focusLeft" });
  readonly setLowered = (isLowered: boolean): void => this.store.dispatch({ kind: "sheetMoved", isLowered });
  readonly report = (reports: PaneReports): void => this.store.dispatch({ kind: "reported", reports });

  reach(passage: PanePassage): void {
    if (!deepEqual(passage, this.state.passage)) this.report({ passage });
  }

  /** Reports that a passage has left the screen. */
  leave(id: string): void {
    if (this.state.passage?.id === id) this.report({ passage: undefined });
  }

  readonly offer = (handover: Handover): (() => void) => {
    this.report({ handover });
    return () => void (this.state.handover === handover && this.report({ handover: undefined }));
  };

  readonly takeControls = (): void => {
    const { target, hasFailed } = this.state.handover ?? {};
    if (target) this.store.dispatch({ kind: "taken", run: { ...this.#pictured(target()), isChallenge: hasFailed } });
  };

  readonly touch = (target: LabTarget): void => this.store.dispatch({ kind: "opened", run: this.#pictured(target) });

  /** Returns the run that the text's picture shows, at the pictured step. */
  get picturedRun(): PaneQuestion["pictured"] {
    const target = this.state.handover?.target();
    return target && { target: this.#pictured(target).target, vocabulary: this.state.passage?.vocabulary };
  }

  /** Opens the run that a simulation's entry describes. */
  enter(target: LabTarget): void {
    this.store.dispatch({ kind: "entered", run: { ...this.#begin(target), from: undefined } });
  }

  /** Follows a link, or the command of a simulation that has no entry. */
  open(target: LabTarget): void {
    if (!namesOnlyLab(target)) return this.openLink(target);
    if (!this.showsRun && this.state.handover?.lab === target.lab) return this.takeControls();
    const casts = this.#session.casts();
    const fresh = this.#begin(Object.hasOwn(casts, target.lab) ? { ...target, casts } : target);
    const { id, target: start } = this.#session.lastRunOf(target.lab) ?? fresh;
    this.store.dispatch({ kind: "named", run: { ...fresh, id, target: start } });
  }

  openLink(target: LabTarget, proposal?: string): void {
    this.store.dispatch({ kind: "opened", run: { ...this.#begin(target), proposal } });
  }

  /** Continues one of the reader's stored runs. */
  reopen(id: number, target: LabTarget): void {
    this.store.dispatch({ kind: "opened", run: { ...this.#begin(target), id } });
  }

  restore(saved: SavedLab): void {
    const run = this.#begin({ lab: saved.setup.lab, casts: saved.casts });
    this.store.dispatch({ kind: "restored", run: { ...run, id: saved.runId ?? run.id, saved } });
  }

  /** Switches a rule of the run on screen. Returns false if there is no such run. */
  switchRule({ lab, id }: { readonly lab: string; readonly id: string }): boolean {
    const { protocol } = this.state;
    return protocol?.rules.lab === lab && protocol.switchRule(id);
  }

  /** The run does not continue the passage's picture, so it does not inherit its title. */
  #begin(target: LabTarget): PaneRun {
    this.#lastId = Math.max(Date.now(), this.#lastId + 1);
    return { id: this.#lastId, target, from: this.state.passage && { ...this.state.passage, title: undefined } };
  }

  #pictured(target: LabTarget): PaneRun {
    const from = this.state.passage;
    return { ...this.#begin({ ...target, casts: from?.casts ?? this.#session.casts() }), from };
  }
}
