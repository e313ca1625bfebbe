// Holds the page's conversations with language models, and passes on what the host pushes to them.
import type { languageModelPageContract } from "#programs/wire/language-model";
import type { RpcParams } from "#programs/wire/rpc";
import { createStore } from "../../platform/store";
import type { Receivers } from "../../session/ask/conversation";
import type { CommentaryWork, Conversations, MapStore, SimulationWork } from "../../session/ask/conversations";
import type { Question } from "../../session/ask/question";

const mapStore = <Value>(): MapStore<Value> =>
  createStore<ReadonlyMap<string, Value>, readonly [string, Value?]>(
    new Map(),
    (all, [key, value]) => new Map(value ? [...all, [key, value]] : [...all].filter(([each]) => each !== key)),
  );

export class PageConversations implements Conversations {
  /** By the id of the note that was asked. */
  readonly questions = mapStore<Question>();
  readonly commentaries = mapStore<CommentaryWork>();
  readonly simulations = mapStore<SimulationWork>();
  readonly receivers: Receivers = new Map();

  /** Returns whether the rest of the reply is wanted. */
  receive({ reply, piece }: RpcParams<typeof languageModelPageContract, "replyGrew">): boolean {
    this.receivers.get(reply)?.(piece);
    return this.receivers.has(reply);
  }

  reportModelChange(): void {
    for (const { state } of [this.questions, this.commentaries, this.simulations])
      for (const { conversation } of state.values()) conversation.dispatch({ kind: "modelsChanged" });
  }
}
