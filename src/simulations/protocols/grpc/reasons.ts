// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { phrase, ruleRef, valueRef } from "../lab-kit";
import {
  type Attempt,
  type Call,
  type Client,
  hasEnded,
  type Here,
  requestMessageCount,
  type Server,
  type Status,
  type Stream,
} from "./state";

export const why = {
  fillsWindow(attempt: Attempt, now: number, here: Here) {
    const { unsent, unread } = attempt;
    const room = here.settings.window;
    const size = requestMessageCount(here.settings);
    if (unsent > now)
      here.explain(
        () =>
          `The client holds back ${unsent - now} of its ${size} messages, because the server's window holds only ${room}.`,
        { rule: "window" },
      );
    if (!here.rules.window && unread + now > room)
      here.explain(
        () =>
          phrase`${ruleRef("window")} is off, so the client sends ${now} messages, although the server's window holds only ${room}.`,
        { rule: "window" },
      );
  },
  ends: (call: Call, status: Status, here: Here) =>
    here.explain(
      () =>
        hasEnded(call)
          ? phrase`${ruleRef("status")} is off, so the application is told ${valueRef(status)} after the call has already ended with ${valueRef(call.told[0] ?? "")}.`
          : phrase`For the client, the call ends with ${valueRef(status)}${here.rules.status ? ", whatever the server does next" : ""}.`,
      { rule: "status" },
    ),
  /** Explains why throttling suppresses an attempt, or would have with the rule on. */
  throttles: ({ tokens }: Client, here: Here) =>
    here.explain(
      () =>
        here.rules.throttle
          ? phrase`Retries stop when half the tokens or fewer remain, and the client has ${valueRef(tokens ?? 0)} of ${here.settings.tokens}.`
          : phrase`${ruleRef("throttle")} is off, so the client retries with only ${valueRef(tokens ?? 0)} of ${here.settings.tokens} tokens left.`,
      { rule: "throttle" },
    ),
  retries: (call: Call, attempt: Attempt, here: Here) =>
    here.explain(
      () =>
        attempt.headers
          ? phrase`${ruleRef("commit")} is off, so the client retries although the response had already begun.`
          : phrase`A retry is allowed because the response had not begun. This is attempt ${valueRef(call.made + 1)}.`,
      { rule: "commit" },
    ),
  keepsDeadline: (here: Here) => here.cite("oneDeadline"),
  hedges: (here: Here) =>
    here.explain("A second request may overtake the first, which cuts tail latency.", {
      section: "§ A6, “Hedging Policy”",
    }),
  awaitsOriginal: (here: Here) =>
    here.explain("This response is only a stand-in, so the client keeps the original request open.", {
      rule: "eitherWins",
    }),
  commits: (attempt: Attempt, others: readonly Attempt[], here: Here) =>
    here.explain(
      () => {
        if (!here.rules.first)
          return phrase`${ruleRef("first")} is off, so the client keeps its other requests open too.`;
        const stream = valueRef(attempt.stream);
        return others.some(({ headers }) => headers)
          ? phrase`The client switches to stream ${stream}, and cancels the response that had already begun.`
          : phrase`The first response commits the call to stream ${stream}, so the client ${here.rules.cancelLosers ? "cancels" : "ignores"} its other requests.`;
      },
      { rule: "first" },
    ),
  reconnects: (toResend: readonly Attempt[], lastStream: number, here: Here) =>
    here.explain(
      () =>
        toResend.length === 0
          ? phrase`The server has already started the call on stream ${valueRef(lastStream)}, so the client waits for its response.`
          : toResend.some(({ stream }) => stream <= lastStream)
            ? phrase`${ruleRef("last")} is off, so the client resends the call, although the server has already started it.`
            : phrase`The server never started the call, so resending it is safe.`,
      { rule: "last" },
    ),
  pays: (open: Stream, times: number, isDuplicate: boolean, here: Here) =>
    here.explain(
      () =>
        isDuplicate
          ? phrase`The server recognises the ID of payment ${valueRef(open.payment + 1)} and repeats its original response.`
          : open.wasPaid === false
            ? phrase`The ID of payment ${valueRef(open.payment + 1)} was new when this request arrived.`
            : here.rules.number
              ? phrase`The server records the ID of payment ${valueRef(open.payment + 1)}, so that it can recognise a duplicate.`
              : times > 0
                ? phrase`${ruleRef("number")} is off, so the server cannot tell that it has already made this payment.`
                : phrase`The payment has no ID, so the server will not be able to recognise a duplicate.`,
      { section: "§ Core concepts", rule: "number" },
    ),
  fails: (here: Here) =>
    here.explain(() => phrase`The HTTP status is still 200; only the trailers say ${valueRef("UNAVAILABLE")}.`, {
      section: "§ Protocol document, Responses",
    }),
  leaves: (state: Server, here: Here) =>
    here.explain(
      () =>
        state.lastStream === 0
          ? phrase`The frame tells the client that the server has not started any call.`
          : phrase`The frame names stream ${valueRef(state.lastStream)} as the last one that the server has started.`,
      { rule: "last" },
    ),
  refusesStream: (here: Here) => here.explain("After GOAWAY, the connection accepts no new streams.", { rule: "last" }),
  cancels: (here: Here) =>
    here.explain("Cancellation stops further work, but does not undo a payment that has already been made.", {
      section: "§ Core concepts",
    }),
};
