// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import type { GrpcTypes, Proposals, Rules } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<GrpcTypes>>> = {
  number: {
    title: "The server recognises a retry",
    section: "our own rule, based on § “Core concepts”",
    protects: "once",
    statement: "Every attempt at a payment carries the same ID, so the server charges the card only once.",
    withoutIt: "the server cannot recognise a duplicate.",
    cause: causes.number,
  },
  commit: {
    title: "No retry once the response has begun",
    section: "§ A6, “When Retries are Valid”",
    protects: "twice",
    settings: { kind: "server" },
    applies: ({ kind }) => kind === "server" || kind === "both",
    statement: "A failed call is retried only if no response headers have arrived.",
    withoutIt: "it is retried regardless.",
    cause: causes.commit,
  },
  first: {
    title: "The first response cancels the other hedged requests",
    section: "§ A6, “Hedging Policy”",
    protects: "twice",
    settings: { kind: "server", hedge: 100 },
    applies: ({ hedge }) => hedge > 0,
    statement: "As soon as a response begins on one stream, the client cancels the others.",
    withoutIt: "it accepts responses on all of them.",
    cause: causes.first,
  },
  throttle: {
    title: "Throttle retries after repeated failures",
    section: "§ A6, “Throttling Retry Attempts and Hedged RPCs”",
    protects: "load",
    settings: { tokens: 2 },
    applies: ({ tokens }) => tokens > 0,
    statement: "A client stops retrying when failures have used up half of its tokens.",
    withoutIt: "it keeps retrying.",
    cause: causes.throttle,
  },
  last: {
    title: "Resend only calls that were never started",
    section: "§ HTTP/2, 6.8",
    protects: "work",
    settings: { leaves: true },
    applies: ({ leaves }) => leaves,
    statement: "After GOAWAY, a client resends only the calls that the server never started.",
    withoutIt: "it resends every open call.",
    cause: causes.last,
  },
  status: {
    title: "The first outcome is final",
    section: "§ Core concepts",
    protects: "ends",
    statement: "A call ends with whichever comes first: the server's status, the deadline or a cancellation.",
    withoutIt: "a later status is reported too.",
    cause: causes.status,
  },
  window: {
    title: "Respect the flow-control window",
    section: "§ HTTP/2, flow control",
    protects: "room",
    settings: { kind: "client" },
    applies: ({ kind }) => kind === "client" || kind === "both",
    statement: "A sender waits when the receiver's window is full.",
    withoutIt: "it sends everything at once.",
    cause: causes.window,
  },
  oneDeadline: {
    title: "One deadline covers all attempts",
    section: "§ A6, “Maximum Number of Retries”",
    protects: "punctual",
    statement: "The library's retries share their call's deadline.",
    withoutIt: "every attempt starts the countdown again.",
    cause: causes.oneDeadline,
  },
};

// Changes that a reader might propose. Each is adopted by switching off the rule that it would replace.

export const proposals: Readonly<Record<Proposals, Rule<GrpcTypes>>> = {
  cancelLosers: {
    title: "Cancel the other hedged requests",
    statement: "When one response begins, the client resets the streams of the other hedged requests.",
    section: "§ A6, “Hedging Policy”",
    protects: "once",
    settings: { hedge: 100 },
    proposal: {
      text: "A client hedges by sending a slow request again. Once one copy is answered, why cancel the other, instead of letting it finish?",
      instead:
        "In a unary call, the client commits to the first response. It reads and discards the others, without resetting their streams.",
      verdict: "works",
      reason:
        "A cancellation can always arrive too late, so A6 allows hedging only for methods that are safe to run more than once, as payments with an ID are. A reset saves work and frees the stream sooner. A streaming call would need it, or might never end.",
      changes: "first",
      play: { hedge: 100 },
      unlike: ["number", "checkAtCharge"],
    },
  },
  checkAtCharge: {
    title: "Check the ID when charging",
    statement: "The server checks a payment's ID and charges the card in one atomic step.",
    section: "our own rule, based on § “Core concepts”",
    protects: "once",
    settings: { hedge: 100 },
    proposal: {
      text: "Duplicates should be turned away early. Could the server look up a payment's ID just once, as soon as the request arrives?",
      instead:
        "The server looks up the ID once it has the whole request, and records it later, when it charges the card.",
      verdict: "breaks",
      reason:
        "Two attempts can both arrive before either has been charged, so both pass the check. The lookup and the record have to be one atomic step, or else the ID must be reserved on arrival.",
      changes: "number",
      play: { hedge: 100 },
    },
  },
  rememberIds: {
    title: "Remember completed payments",
    statement: "The server keeps a payment's ID after it has responded.",
    section: "our own rule, based on § “Core concepts”",
    protects: "once",
    proposal: {
      text: "A table of every ID grows for ever. Could the server remember just the payments that it is still working on?",
      instead:
        "The server refuses a request while another with the same ID is in progress, and forgets the ID when it responds.",
      verdict: "breaks",
      reason:
        "The server has finished long before the client gives up on a slow response. The retry then finds no trace of its ID, and is charged as a new payment.",
      changes: "number",
    },
  },
  commitEarly: {
    title: "The first headers end all retries",
    statement: "A call is not retried once any of its response has arrived, however little.",
    section: "§ A6, “When Retries are Valid”",
    protects: "twice",
    settings: { kind: "server" },
    proposal: {
      text: "Little is lost if a response fails near its start. Could the library retry until half of it has arrived?",
      instead: "A failed call is retried if fewer than half of its response messages have arrived.",
      verdict: "breaks",
      reason:
        "The library passes each message on as it arrives, and cannot take it back. A retry starts from the beginning, so even one delivered message is repeated.",
      changes: "commit",
      play: { kind: "server" },
    },
  },
  neverResume: {
    title: "A broken response is not resumed",
    statement: "A call whose response breaks off fails, and the application decides what to do.",
    section: "§ A6, “When Retries are Valid”",
    protects: "twice",
    settings: { kind: "server" },
    proposal: {
      text: "Why give up on a response that breaks off? Could the library retry, and skip what it has already passed on?",
      instead:
        "A failed call is always retried. The library counts the messages that it has delivered, and discards that many from the new response.",
      verdict: "works",
      reason:
        "It works here because the server repeats exactly the same response. A general library cannot assume that, so under A6 the call fails instead, and resuming is left to the application.",
      changes: "commit",
      play: { kind: "server" },
      unlike: ["commit"],
    },
  },
  firstToBegin: {
    title: "The first response to begin wins",
    statement: "A hedged call commits to a stream when its response begins, not when it ends.",
    section: "§ A6, “Hedging Policy”",
    protects: "twice",
    settings: { kind: "server", hedge: 100 },
    proposal: {
      text: "The response that starts first may still be the slower one. Why not let both run, and keep whichever finishes first?",
      instead: "The client accepts messages on every hedged stream, and ignores the others once one has ended.",
      verdict: "breaks",
      reason:
        "A streamed response reaches the application message by message, long before it ends. Until one stream finishes, both deliver, so the application gets the same message twice.",
      changes: "first",
      play: { kind: "server", hedge: 100 },
    },
  },
  eitherWins: {
    title: "A hedged request can beat the original",
    statement: "A response to a hedged request cancels the earlier requests too.",
    section: "§ A6, “Hedging Policy”",
    protects: "twice",
    settings: { kind: "server", hedge: 100 },
    proposal: {
      text: "A hedged request is only a stand-in. Could the client switch back to the original if that is answered after all?",
      instead: "A response cancels only the requests that were sent after its own. Earlier ones stay open.",
      verdict: "breaks",
      reason:
        "By then, the application may have part of the stand-in's response, which cannot be taken back. The original starts from the beginning, so that part arrives twice.",
      changes: "first",
      play: { kind: "server", hedge: 100 },
    },
  },
};
