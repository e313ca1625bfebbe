// What a page holds of its conversations with language models. They outlive the pane, so a reply is saved wherever the
// reader goes.
import type { CommentaryChange, CommentaryProgress } from "#reading/ask/commentary-task";
import type { Arrival } from "#reading/ask/simulation-report";
import type { SimulationChange, SimulationProgress } from "#reading/ask/simulation-task";
import type { DraftedLabProgress } from "#reading/model/drafted-lab-report";
import type { Store } from "../../platform/store";
import type { Conversation, Receivers } from "./conversation";

/** An event sets the entry for a key, or else removes it. */
export type MapStore<Value> = Store<ReadonlyMap<string, Value>, readonly [string, Value?]>;

/** Whether a simulation is to follow a commentary. */
export interface SimulationChoice {
  readonly isWanted: boolean;
  /** Set once a card has offered it. */
  readonly wasOnCard: boolean;
}

export interface CommentaryWork {
  readonly conversation: Conversation<CommentaryProgress, CommentaryChange>;
  readonly simulation: Store<SimulationChoice, Partial<SimulationChoice>>;
}

export interface SimulationStatus {
  /** Set while a draft is being checked. */
  readonly check?: DraftedLabProgress;
  /** Set from when the simulation has been saved until the reader closes its card. */
  readonly arrival?: Arrival & { readonly lab: string };
}

export interface SimulationWork {
  readonly conversation: Conversation<SimulationProgress, SimulationChange>;
  readonly status: Store<SimulationStatus, SimulationStatus>;
}

export interface Conversations {
  /** By reading, until the work is done or closed. */
  readonly commentaries: MapStore<CommentaryWork>;
  readonly simulations: MapStore<SimulationWork>;
  readonly receivers: Receivers;
}
