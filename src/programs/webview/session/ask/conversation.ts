// Runs a conversation's state machine in a page: holds its state, and carries out its effects.
import { errorMessage } from "#base/errors";
import {
  type Command,
  type ConversationEvent,
  type ConversationState,
  type Effect,
  type ModelList,
  newConversation,
  type ReplyPiece,
  update,
} from "#reading/ask/conversation";
import { retryable, undrawnPicture } from "#reading/ask/failures";
import type { Crop, Prepared } from "#reading/ask/task";
import { ignoring } from "#programs/wire/failures";
import { createStore, type ReadableStore, type Store } from "../../platform/store";
import { announce } from "../../ui/status";
import { type ModelHost, setConsent } from "./consent";
import { encodePicture } from "./crops";

/** What one kind of conversation needs from its page. */
interface Subject<Progress, Change> {
  readonly start: Progress;
  /** `signal` is aborted if the result is no longer wanted. */
  readonly prepare: (progress: Progress, signal: AbortSignal) => Promise<Prepared<Progress, Change>>;
  readonly save: (changes: readonly Change[]) => Promise<unknown>;
  /** Draws crops of the paper that was last prepared. */
  readonly draw: (crops: readonly Crop[]) => Promise<HTMLCanvasElement>;
}

/** By the name of a reply that is arriving. */
export type Receivers = Map<string, (piece: ReplyPiece) => void>;

interface Host extends ModelHost {
  readonly conversations: { readonly receivers: Receivers };
}

const noModels: ModelList = { models: [] };

export class Conversation<Progress, Change> implements ReadableStore<ConversationState<Progress, Change>> {
  readonly #store: Store<ConversationState<Progress, Change>, ConversationState<Progress, Change>>;
  /** The name of the reply that is arriving. */
  #reply: string | undefined;
  /** Aborted when the conversation moves on to its next attempt. */
  #attempt = new AbortController();

  constructor(
    readonly host: Host,
    readonly subject: Subject<Progress, Change>,
  ) {
    this.#store = createStore(newConversation<Progress, Change>(subject.start), (_, next) => next);
  }

  get state(): ConversationState<Progress, Change> {
    return this.#store.state;
  }

  readonly subscribe = (listener: () => void): (() => void) => this.#store.subscribe(listener);

  readonly dispatch = (event: Command<Progress> | { readonly kind: "subjectChanged" | "modelsChanged" }): void =>
    this.#handle(event);

  #handle(event: ConversationEvent<Progress, Change>): void {
    const [state, ...effects] = update(this.state, event);
    const { attempt } = state;
    if (attempt !== this.state.attempt) {
      this.#attempt.abort();
      this.#attempt = new AbortController();
    }
    this.#store.dispatch(state);
    for (const effect of effects)
      this.#perform(effect, attempt).catch((error: unknown) => {
        const message = errorMessage(error);
        if (effect.kind === "save") this.#handle({ kind: "saveFailed", message });
        else this.#handle({ kind: "failed", attempt, failure: retryable(message) });
      });
  }

  async #perform(effect: Effect<Progress, Change>, attempt: number): Promise<void> {
    const { editor, conversations } = this.host;
    const listFor = async (paper: string): Promise<ModelList> =>
      (await editor?.("languageModels", { paper })) ?? noModels;
    switch (effect.kind) {
      case "prepare": {
        const prepared = await this.subject.prepare(effect.progress, this.#attempt.signal);
        const list = prepared.kind === "task" && effect.listsModels ? await listFor(prepared.consentKey) : noModels;
        return this.#handle({ kind: "prepared", attempt, prepared, list });
      }
      case "list":
        return this.#handle({ kind: "listed", attempt, list: await listFor(effect.consentKey) });
      case "allow":
        await setConsent(this.host, effect.consentKey, effect.model);
        return this.#handle({ kind: "allowed", attempt });
      case "send":
        return this.#send(effect, attempt);
      case "cancel": {
        const reply = this.#reply;
        if (reply !== undefined && conversations.receivers.delete(reply))
          await editor?.("stopReply", { reply }).catch(ignoring("closing the tab stops it too"));
        return;
      }
      case "save":
        await this.subject.save(effect.changes);
        return this.#handle({ kind: "saved" });
      case "announce":
        return announce(effect.message);
    }
  }

  async #send(
    { consentKey, model, request }: Effect<Progress, Change> & { kind: "send" },
    attempt: number,
  ): Promise<void> {
    const { editor, conversations } = this.host;
    const { messages, crops } = request;
    const picture =
      crops.length > 0
        ? await this.subject.draw(crops).then(encodePicture).catch(ignoring("the reader is told"))
        : undefined;
    if (this.state.attempt !== attempt) return;
    if (crops.length > 0 && !picture) return this.#handle({ kind: "failed", attempt, failure: undrawnPicture });
    const reply = (this.#reply = crypto.randomUUID());
    conversations.receivers.set(reply, (piece) => {
      if (piece.end) conversations.receivers.delete(reply);
      this.#handle({ kind: "received", attempt, piece });
    });
    await editor?.("askModel", { reply, paper: consentKey, id: model, messages, picture });
  }
}
