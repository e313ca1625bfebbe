// What a page holds of its conversations with language models. They outlive the pane, so a reply is saved wherever the
// reader goes.
import type { CommentaryChange, CommentaryProgress } from "../../../reading/ask/commentary-task";
import type { Store } from "../../platform/store";
import type { Conversation, Receivers } from "./conversation";

/** An event sets the entry for a key, or else removes it. */
export type MapStore<Value> = Store<ReadonlyMap<string, Value>, readonly [string, Value?]>;

export type CommentaryConversation = Conversation<CommentaryProgress, CommentaryChange>;

export interface Conversations {
  /** By reading, until the work is done or closed. */
  readonly commentaries: MapStore<CommentaryConversation>;
  readonly receivers: Receivers;
}
