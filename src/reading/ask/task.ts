// What a conversation with a language model is for. A task writes the next request and reads its reply, and
// `conversation.ts` does everything else. Each reply leads to a new task, until nothing is left to ask.
import type { Failure } from "./failures";

export interface Message {
  readonly role: "user" | "assistant";
  readonly text: string;
}

/** A figure by its name, or the area or the formulas that a question's note is on. */
export type Crop = { readonly kind: "figure"; readonly name: string } | { readonly kind: "note" };

export interface ModelRequest {
  readonly messages: readonly Message[];
  /** They go with the last message, as one picture, because some models take no more. */
  readonly crops: readonly Crop[];
  /** The share of the paper or of the work that it covers, unless that is all: "from page 5 only", "part 2 of 3". */
  readonly scope: string | undefined;
  readonly replyLengthMax: number;
}

/** What one request may hold. */
export interface Limits {
  /** In characters. */
  readonly room: number;
  readonly takesPictures: boolean;
}

/** A reply, or as much of it as has arrived. */
export interface Received {
  readonly text: string;
  readonly model: string;
  /** "cutOff" is the model's own limit, and "broken" is Stop or a failure. "whole" only means without an error. */
  readonly ending: "open" | "whole" | "cutOff" | "broken";
}

export interface Outcome<Progress, Change> {
  readonly progress: Progress;
  /** What to save, beyond the changes from earlier readings of the same reply. */
  readonly changes: readonly Change[];
  /** Counts only once the model has ended its reply. With "more", the next task is prepared unasked. */
  readonly next: "done" | "more" | Failure;
}

/** One request, and how to read its reply. */
export interface Exchange<Progress, Change> {
  readonly request: ModelRequest;
  /** Called whenever the reply grows, with the progress that the last call returned. */
  readonly read: (reply: Received, progress: Progress) => Outcome<Progress, Change>;
}

/** What the reader is told about a request before it leaves. */
export interface Contents {
  readonly title: string;
  readonly hasPaper: boolean;
  /** Whatever goes with the paper, as a clause that follows its title. */
  readonly extras: string;
  /** The pictures without which the reply would be a guess. */
  readonly neededCrops: readonly Crop[];
  /** Replaces the usual heading above a request that is to be copied into a chat. */
  readonly chatHeading?: string | undefined;
}

/** `Progress` is what the replies so far have established, and `Change` is something to save. */
export interface Task<Progress, Change> {
  readonly kind: "task";
  /** Identifies the paper for which the reader's consent is needed. */
  readonly consentKey: string;
  readonly contents: Contents;
  readonly progress: Progress;
  /** Returns undefined if too little would fit. */
  readonly exchange: (limits: Limits) => Exchange<Progress, Change> | undefined;
}

export type Prepared<Progress, Change> =
  | Task<Progress, Change>
  | { readonly kind: "private" }
  /** The reader's text may hold more than they meant to send, so they must see it first. */
  | { readonly kind: "review"; readonly text: string }
  /** The replies have led nowhere. Another attempt starts from `progress`. */
  | { readonly kind: "failed"; readonly failure: Failure; readonly progress: Progress }
  | { readonly kind: "done"; readonly changes: readonly Change[] };

/** The author of a reply that the reader has pasted. */
export const pastedModel = "a chat assistant";

export const lengthOfRequest = ({ messages }: Pick<ModelRequest, "messages">): number =>
  messages.reduce((length, { text }) => length + text.length, 0);

/** Returns the messages that follow up a request's reply. */
export const followingUp = (request: string, reply: string, followUp: string): readonly Message[] => [
  { role: "user", text: request },
  { role: "assistant", text: reply },
  { role: "user", text: followUp },
];
