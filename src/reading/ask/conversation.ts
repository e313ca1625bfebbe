// A conversation with a language model, as a pure state machine. It serves any task, and is the only place that decides
// on consent, sending, Stop, failures, pasted replies and the order of saves.
//
//   idle → preparing → consent → preparing → writing → preparing → … → idle
//                    ↘ copy ───────────────────────────↗
//
// Every request is prepared afresh once all earlier changes are saved, so it is checked for privacy and consent as the
// paper and the question are at that moment.
import {
  emptyReply,
  type Failure,
  failureOf,
  isRefusal,
  type ProviderError,
  refusal,
  retryable,
  tooSmall,
} from "./failures";
import { isPublicRequest } from "./public-request";
import { replySource } from "./reply-source";
import { isRequest, tagged } from "./request";
import {
  type Exchange,
  lengthOfRequest,
  type Limits,
  type ModelRequest,
  pastedModel,
  type Prepared,
  type Received,
  type Task,
} from "./task";

export interface LanguageModel {
  readonly id: string;
  readonly name: string;
  readonly vendor: string;
  readonly maxInputTokens: number;
  readonly takesPictures: boolean;
}

export interface ModelList {
  readonly models: readonly LanguageModel[];
  /** The id of the model to which the reader has agreed to send this paper. */
  readonly allowed?: string | undefined;
  /** The id of the model that last answered. */
  readonly last?: string | undefined;
  /** Why there is no model, if the reader can change that. */
  readonly obstacle?: "signedOut" | "turnedOff" | undefined;
}

/** Only "usual" sends without a further click. */
export type Route = "usual" | "choose" | "copy";

type Phase<Progress, Change> =
  /** `isDismissed` is set if the reader has closed a failure, so that another would only bring it back. */
  | { readonly kind: "idle"; readonly isDismissed?: boolean }
  | { readonly kind: "private" }
  | { readonly kind: "review"; readonly text: string }
  /** `step` is "saving" while the changes so far are being written, and "allowing" while the reader's consent is. */
  | { readonly kind: "preparing"; readonly step: "saving" | "allowing" | "loading" }
  | { readonly kind: "consent"; readonly task: Task<Progress, Change>; readonly list: ModelList }
  | {
      readonly kind: "copy";
      readonly task: Task<Progress, Change>;
      readonly exchange: Exchange<Progress, Change>;
      /** What the reader copies. */
      readonly text: string;
      /** Set if that is only the last message, because the chat has the others. */
      readonly isFollowUp: boolean;
      readonly obstacle: ModelList["obstacle"];
      /** Why the last pasted text was not taken. */
      readonly problem?: string;
    }
  | {
      readonly kind: "writing";
      readonly exchange: Exchange<Progress, Change>;
      readonly model: string;
      readonly text: string;
    }
  | { readonly kind: "failed"; readonly failure: Failure };

export interface ConversationState<Progress, Change> {
  readonly phase: Phase<Progress, Change>;
  readonly progress: Progress;
  readonly route: Route;
  /** Increases whenever work begins or is abandoned, so that the results of earlier work are ignored. */
  readonly attempt: number;
  /** Lowered by a request that was too long, or whose picture was not accepted. */
  readonly limits: Limits;
  /** The id of a model that the reader has chosen, having been told whether it takes pictures. */
  readonly chosen?: string | undefined;
  /** Set if the last reply was pasted, and led to the next request. */
  readonly isInChat?: boolean;
  /** In order. The first `savingCount` of them are being written. */
  readonly unsaved: readonly Change[];
  readonly savingCount: number;
}

/** What the reader does. */
export type Command<Progress> =
  /** With `progress`, the conversation starts again from there, and tries pictures again. */
  | { readonly kind: "ask"; readonly route?: Route; readonly progress?: Progress }
  | { readonly kind: "allow"; readonly model: string }
  | { readonly kind: "paste"; readonly text: string }
  | { readonly kind: "stop" | "close" };

/** A piece of a reply. The last one has `end`, which names the model that wrote it. */
export interface ReplyPiece {
  readonly text: string;
  readonly end?: { readonly model: string; readonly error?: ProviderError | undefined } | undefined;
}

type Result<Progress, Change> =
  | { readonly kind: "prepared"; readonly prepared: Prepared<Progress, Change>; readonly list: ModelList }
  | { readonly kind: "listed"; readonly list: ModelList }
  | { readonly kind: "allowed" }
  | { readonly kind: "received"; readonly piece: ReplyPiece }
  | { readonly kind: "failed"; readonly failure: Failure };

export type ConversationEvent<Progress, Change> =
  | Command<Progress>
  | (Result<Progress, Change> & { readonly attempt: number })
  | { readonly kind: "saved" | "subjectChanged" | "modelsChanged" }
  | { readonly kind: "saveFailed"; readonly message: string };

export type Effect<Progress, Change> =
  | { readonly kind: "prepare"; readonly progress: Progress; readonly listsModels: boolean }
  | { readonly kind: "list"; readonly consentKey: string }
  | { readonly kind: "allow"; readonly consentKey: string; readonly model: string }
  | { readonly kind: "send"; readonly consentKey: string; readonly model: string; readonly request: ModelRequest }
  | { readonly kind: "cancel" }
  | { readonly kind: "save"; readonly changes: readonly Change[] }
  | { readonly kind: "announce"; readonly message: string };

type Step<P, C> = readonly [ConversationState<P, C>, ...(readonly Effect<P, C>[])];

const unlimited: Limits = { room: Infinity, takesPictures: true };
/** A cautious figure for a paper with formulas. The provider's own count would hand it the text before consent. */
const charactersPerToken = 3.2;

export const newConversation = <P, C>(progress: P): ConversationState<P, C> => ({
  phase: { kind: "idle" },
  progress,
  route: "usual",
  attempt: 0,
  limits: unlimited,
  unsaved: [],
  savingCount: 0,
});

export const isBusy = <P, C>({ phase }: ConversationState<P, C>): boolean =>
  phase.kind === "preparing" || phase.kind === "writing";

export const limitsOf = (model: LanguageModel, { room, takesPictures }: Limits = unlimited): Limits => ({
  room: Math.min(room, model.maxInputTokens * charactersPerToken),
  takesPictures: takesPictures && model.takesPictures,
});

export function update<P, C>(state: ConversationState<P, C>, event: ConversationEvent<P, C>): Step<P, C> {
  if ("attempt" in event && event.attempt !== state.attempt) return [state];
  const [next, ...effects] = transition(state, event);
  const cancels = state.phase.kind === "writing" && next.attempt !== state.attempt;
  // After a save has failed, only a new change or the reader tries it again.
  const maySave =
    event.kind !== "saveFailed" &&
    (event.kind !== "received" || next.unsaved !== state.unsaved || next.phase.kind !== "writing");
  const [settled, ...more] = maySave ? saveThenPrepare(next) : [next];
  return [settled, ...(cancels ? [{ kind: "cancel" } as const] : []), ...effects, ...more];
}

/** Saves one batch at a time, and prepares the next request only when nothing is left to save. */
function saveThenPrepare<P, C>(state: ConversationState<P, C>): Step<P, C> {
  const { phase, unsaved, savingCount, progress, route } = state;
  if (savingCount > 0) return [state];
  if (unsaved.length > 0)
    return [
      { ...state, savingCount: unsaved.length },
      { kind: "save", changes: unsaved },
    ];
  if (phase.kind !== "preparing" || phase.step !== "saving") return [state];
  return [
    { ...state, phase: { kind: "preparing", step: "loading" } },
    { kind: "prepare", progress, listsModels: route !== "copy" },
  ];
}

function transition<P, C>(state: ConversationState<P, C>, event: ConversationEvent<P, C>): Step<P, C> {
  const { phase, route } = state;
  switch (event.kind) {
    case "ask": {
      if (isBusy(state)) return [state];
      const afresh = event.progress && { progress: event.progress, limits: { ...state.limits, takesPictures: true } };
      return [prepare({ ...state, ...afresh, isInChat: false }, event.route ?? "usual")];
    }
    case "allow": {
      if (phase.kind !== "consent") return [state];
      const allowing = enter(
        { ...state, chosen: event.model, limits: unlimited },
        { kind: "preparing", step: "allowing" },
      );
      return [allowing, { kind: "allow", consentKey: phase.task.consentKey, model: event.model }];
    }
    case "allowed":
      return [prepare(state, "usual")];
    case "prepared":
      return proceed(state, event.prepared, event.list);
    case "received":
      return [phase.kind === "writing" ? receive(state, phase, event.piece) : state];
    case "paste":
      return [phase.kind === "copy" ? paste(state, phase, event.text) : state];
    case "failed":
      return [fail(breakOff(state), event.failure)];
    case "stop":
      return [isBusy(state) ? fail(breakOff(state), retryable("Stopped.")) : state];
    case "close":
      return [enter(breakOff(state), { kind: "idle", isDismissed: phase.kind === "failed" })];
    case "subjectChanged":
      if (phase.kind === "review") return [enter(state, { kind: "idle" })];
      // A request that is being gathered, or that waits to be copied, may have become private.
      if (phase.kind === "preparing" && phase.step === "loading") return [prepare(state, route)];
      return [phase.kind === "copy" ? prepare(state, route === "copy" ? route : "choose") : state];
    case "modelsChanged":
      return phase.kind === "copy" && route !== "copy"
        ? [state, { kind: "list", consentKey: phase.task.consentKey }]
        : [state];
    case "listed":
      return [
        phase.kind === "copy" && event.list.models.length > 0
          ? enter(state, { kind: "consent", task: phase.task, list: event.list })
          : state,
      ];
    case "saved":
      return [{ ...state, unsaved: state.unsaved.slice(state.savingCount), savingCount: 0 }];
    case "saveFailed": {
      const failed = { ...state, savingCount: 0 };
      if (phase.kind === "idle" && phase.isDismissed)
        return [
          { ...failed, unsaved: [] },
          { kind: "announce", message: event.message },
        ];
      // The rest of the reply has been paid for, so it is still read.
      return [phase.kind === "writing" ? failed : fail(failed, retryable(event.message))];
    }
  }
}

const enter = <P, C>(state: ConversationState<P, C>, phase: Phase<P, C>): ConversationState<P, C> => ({
  ...state,
  phase,
  attempt: state.attempt + 1,
});

const prepare = <P, C>(state: ConversationState<P, C>, route: Route): ConversationState<P, C> =>
  enter({ ...state, route }, { kind: "preparing", step: "saving" });

function fail<P, C>(state: ConversationState<P, C>, failure: Failure): ConversationState<P, C> {
  const { phase, limits } = state;
  const isTooLong = failure.remedy === "less" && phase.kind === "writing";
  const room = isTooLong ? lengthOfRequest(phase.exchange.request) / 2 : limits.room;
  const takesPictures = limits.takesPictures && failure.remedy !== "text";
  return enter({ ...state, limits: { room, takesPictures } }, { kind: "failed", failure });
}

/** Sends the task's request if the reader has agreed to that, and otherwise offers the models or a chat. */
function proceed<P, C>(before: ConversationState<P, C>, task: Prepared<P, C>, list: ModelList): Step<P, C> {
  if (task.kind === "private" || task.kind === "review") return [enter(before, task)];
  if (task.kind === "done")
    return [enter({ ...before, unsaved: [...before.unsaved, ...task.changes] }, { kind: "idle" })];
  const state = { ...before, progress: task.progress };
  if (task.kind === "failed") return [fail(state, task.failure)];
  const model = state.route === "usual" && list.models.find(({ id }) => id === list.allowed);
  const needsWarning =
    model && !model.takesPictures && task.contents.neededCrops.length > 0 && state.chosen !== model.id;
  if (model && !needsWarning) {
    const exchange = task.exchange(limitsOf(model, state.limits));
    if (!exchange) return [fail(state, tooSmall(model.name))];
    if (!isPublicRequest(exchange.request)) return [enter(state, { kind: "private" })];
    return [
      enter(state, { kind: "writing", exchange, model: model.name, text: "" }),
      { kind: "send", consentKey: task.consentKey, model: model.id, request: exchange.request },
    ];
  }
  if (list.models.length > 0) return [enter(state, { kind: "consent", task, list })];
  const exchange = task.exchange({ room: Infinity, takesPictures: false });
  if (!exchange) return [fail(state, retryable("This PDF has no pages to send."))];
  if (!isPublicRequest(exchange.request)) return [enter(state, { kind: "private" })];
  const messages = exchange.request.messages.map(({ role, text }) =>
    role === "user" ? text : tagged("your-reply", text),
  );
  const isFollowUp = state.isInChat === true && messages.length > 1;
  const text = messages.slice(isFollowUp ? -1 : 0).join("\n\n");
  return [enter(state, { kind: "copy", task, exchange, text, isFollowUp, obstacle: list.obstacle })];
}

/** Has the task read a reply, and queues its changes. Returns the new state, and what the task wants next. */
function read<P, C>(state: ConversationState<P, C>, exchange: Exchange<P, C>, reply: Received) {
  const { progress, changes, next } = exchange.read(reply, state.progress);
  const unsaved = changes.length > 0 ? [...state.unsaved, ...changes] : state.unsaved;
  return [{ ...state, progress, unsaved }, next] as const;
}

/** Keeps whatever has arrived of a reply that will get no further. */
function breakOff<P, C>(state: ConversationState<P, C>): ConversationState<P, C> {
  const { phase } = state;
  if (phase.kind !== "writing") return state;
  return read(state, phase.exchange, { text: phase.text, model: phase.model, ending: "broken" })[0];
}

function receive<P, C>(
  before: ConversationState<P, C>,
  writing: Phase<P, C> & { readonly kind: "writing" },
  { text: added, end }: ReplyPiece,
): ConversationState<P, C> {
  const { exchange } = writing;
  const text = writing.text + added;
  const model = end?.model ?? writing.model;
  if (text.length > exchange.request.replyLengthMax)
    return fail(breakOff(before), retryable(`${model} did not finish: its reply was too long.`));
  const state = { ...before, phase: { ...writing, text, model } };
  if (!end) return read(state, exchange, { text, model, ending: "open" })[0];
  const failure = end.error && failureOf(end.error, model, exchange.request.crops.length > 0);
  if (failure && failure.remedy !== "continue") return fail(breakOff(state), failure);
  if (text.trim() === "") return fail(state, failure ?? emptyReply(model));
  if (isRefusal(replySource(text, true))) return fail(state, refusal(model));
  const [after, next] = read(state, exchange, { text, model, ending: failure ? "cutOff" : "whole" });
  if (next === "done") return enter(after, { kind: "idle" });
  return next === "more" ? prepare(after, "usual") : fail(after, next);
}

function paste<P, C>(
  state: ConversationState<P, C>,
  copy: Phase<P, C> & { readonly kind: "copy" },
  text: string,
): ConversationState<P, C> {
  const { exchange } = copy;
  const reject = (problem: string): ConversationState<P, C> => ({ ...state, phase: { ...copy, problem } });
  if (isRequest(text) || text.trim() === copy.text)
    return reject("That is the request. Paste it into your chat, and then copy the reply.");
  if (text.length > exchange.request.replyLengthMax)
    return reject("That is too long for a reply. Copy only the chat’s last message.");
  if (text.trim() === "") return reject("The clipboard has no text. Copy the chat’s reply first.");
  if (isRefusal(text)) return reject("The chat declined to answer. Try another.");
  const [after, next] = read(state, exchange, { text, model: pastedModel, ending: "whole" });
  if (next === "done") return enter(after, { kind: "idle" });
  return next === "more" ? prepare({ ...after, isInChat: true }, "copy") : reject(next.message);
}
