// The scenarios of the gRPC simulation.
import { receives, request, type Scenario, sends, type Step, type World } from "../lab-kit";
import { price } from "./payment";
import { callsIn, chargesIn, client, clientsIn, type GrpcTypes, type Request, server, statusesIn } from "./state";

type GrpcWorld = World<GrpcTypes>;
type GrpcStep = Step<GrpcTypes>;

const endMoment = {
  title: "The call ends for the client",
  when: (after: GrpcWorld) => statusesIn(after.states).length > 0,
};
const paidMoment = {
  title: "The server makes the payment",
  when: (after: GrpcWorld) => chargesIn(after.states) > 0,
};
const callsAgain = (step: GrpcStep): boolean => step.request?.type === "again";

const resendMoment = {
  title: "The client sends a hedged request",
  when: ({ node, kind, sent }: GrpcStep) => node === client && kind === "timer" && sent.length > 0,
};
const retryMoment = {
  title: "The library retries",
  when: ({ node, sent }: GrpcStep) => node === client && sent.some(({ message }) => message.stream === 3),
};
const goawayMoment = {
  title: "The server closes the connection",
  when: sends("GOAWAY"),
};
/** Counts the streams that the client opened. */
const streamsOf = (last: GrpcWorld): number =>
  clientsIn(Object.values(last.states)).reduce((sum, { nextStream }) => sum + (nextStream - 1) / 2, 0);

const callAt = (at: number) => request<Request>(at, client, { type: "call" });
const finished = (last: GrpcWorld): boolean => statusesIn(last.states).join() === "OK" && chargesIn(last.states) === 1;

export const scenarios: Readonly<Record<string, Scenario<GrpcTypes>>> = {
  unary: {
    title: "One successful call",
    question: "When does a client know that its call succeeded?",
    schedule: [callAt(0)],
    watch: "A request consists of headers and data. Watch which part of the response carries the status.",
    moments: {
      paid: paidMoment,
      trailers: {
        title: "The trailers deliver the status",
        when: (after) => statusesIn(after.states).includes("OK"),
      },
    },
    claim:
      "The client knows that the payment succeeded only when the last frame, the trailers, arrives with the status OK.",
    tryNext: { text: "Shorten the deadline", scenario: "deadline" },
    shows: finished,
  },
  streams: {
    title: "Bidirectional streaming",
    question: "What stops a fast client from overrunning the server?",
    settings: { kind: "both" },
    schedule: [callAt(0)],
    watch:
      "The server's flow-control window holds two messages. Watch the third one wait until the server has read the first.",
    moments: {
      room: { title: "The server reopens its window", when: receives("WINDOW_UPDATE") },
      paid: paidMoment,
      ends: endMoment,
    },
    claim:
      "Flow control keeps the client from overrunning the server. However many messages a call carries, it ends with a single status.",
    tryNext: { text: "Ignore the window", breakRule: "window" },
    shows: finished,
  },
  deadline: {
    title: "The deadline expires mid-call",
    question: "What does an expired deadline tell you?",
    premise: "The server has charged the card. Its reply is still on the way as the client's deadline arrives.",
    settings: { deadline: 200 },
    schedule: [callAt(0)],
    watch:
      "The client waits 200 ms. The server needs 150 ms, and each frame spends 30 ms in transit. Watch what each side believes.",
    moments: {
      paid: paidMoment,
      passes: {
        title: "The deadline expires",
        when: (after) => statusesIn(after.states).includes("DEADLINE_EXCEEDED"),
      },
      late: {
        title: "The response arrives too late",
        when: (after) => after.envelope?.to === client && statusesIn(after.states).length > 0,
      },
    },
    predictions: {
      who: {
        ask: "The client's deadline expires now. Has the payment been made?",
        when: (after) => statusesIn(after.states).includes("DEADLINE_EXCEEDED"),
        answers: [
          {
            text: "Yes.",
            reason:
              "The server made the payment after 180 ms. Its response is still in flight, so the client cannot know.",
            holds: (after) => chargesIn(after.states) === 1,
          },
          { text: "No.", holds: (after) => chargesIn(after.states) === 0 },
        ],
      },
    },
    claim:
      "The card was charged, yet the client got DEADLINE_EXCEEDED. An expired deadline says nothing about whether a call took effect.",
    tryNext: { text: "Retry the payment", scenario: "twice" },
    shows: (last) => statusesIn(last.states).join() === "DEADLINE_EXCEEDED" && chargesIn(last.states) === 1,
  },
  again: {
    title: "Retrying with a payment ID",
    question: "Is it safe to retry a payment that timed out?",
    premise: "The card was charged, but the reply came too late. The client sends the payment again, with the same ID.",
    opens: true,
    poster: "confirmed",
    settings: { deadline: 200 },
    schedule: [callAt(0), request(300, client, { type: "again" })],
    watch:
      "A shop's payment will time out, and the shop, unsure whether it went through, will retry it with the same ID. Watch the server recognise the duplicate.",
    moments: {
      paid: {
        ...paidMoment,
        meanwhile: `The client asks the server to charge ${price}, and gives the payment the ID 1.`,
      },
      ends: endMoment,
      again: {
        title: "The client retries the payment",
        meanwhile: "The response arrives too late, and the cancellation cannot undo the charge.",
        when: callsAgain,
      },
      confirmed: {
        title: "The retry succeeds without a second charge",
        meanwhile: "The server recognises ID 1, and answers without charging again.",
        when: (step) => statusesIn(step.states).includes("OK"),
      },
    },
    claim:
      "The client called twice, but the card was charged once. The payment ID makes the call idempotent, and so safe to retry.",
    tryNext: { text: "Remove the payment ID", scenario: "twice" },
    shows: (last) =>
      last.steps.some(callsAgain) &&
      chargesIn(last.states) === 1 &&
      statusesIn(last.states).join() === "DEADLINE_EXCEEDED,OK",
  },
  twice: {
    title: "Retrying without a payment ID",
    question: "What if a retry looks like a new payment?",
    premise: "The reply came too late, so the client tried again, without an ID. The card is charged twice.",
    poster: "violated",
    settings: { deadline: 200 },
    without: ["number"],
    schedule: [callAt(0), request(300, client, { type: "again" })],
    watch: "The client retries after its deadline expires, but the server cannot tell a duplicate from a new payment.",
    moments: {
      paid: paidMoment,
      again: { title: "The client retries the payment", when: callsAgain },
      violated: { title: "The card is charged twice", when: (after) => chargesIn(after.states) === 2 },
    },
    claim:
      "The card is charged twice, although neither side made a mistake. Retrying is safe only if the operation is idempotent.",
    tryNext: { text: "Add a payment ID", scenario: "again" },
    shows: (last) => chargesIn(last.states) === 2,
  },
  retry: {
    title: "The library retries a call",
    question: "When may the library retry a call on its own?",
    schedule: [callAt(0), request(100, server, { type: "fail" })],
    watch:
      "The server fails the call before it has responded. Watch the library retry on a second stream, unseen by the application.",
    moments: {
      fails: {
        title: "The server fails",
        when: ({ node, kind }) => kind === "request" && node === server,
      },
      second: retryMoment,
      ends: endMoment,
    },
    claim:
      "The application made one call and saw it succeed. The library could retry because the response had not yet begun.",
    tryNext: { text: "Retry after the response has begun", breakRule: "commit" },
    shows: finished,
  },
  "no-time": {
    title: "A retry runs out of time",
    question: "Does a retry get a deadline of its own?",
    settings: { deadline: 200 },
    schedule: [callAt(0), request(100, server, { type: "fail" })],
    watch: "The server fails the first attempt, and the library retries with only 70 of its 200 ms left.",
    moments: {
      second: retryMoment,
      ends: endMoment,
    },
    claim: "The call ended after 200 ms, in the middle of its second attempt. One deadline covers all the attempts.",
    tryNext: { text: "Give each attempt a new deadline", breakRule: "oneDeadline" },
    shows: (last) => statusesIn(last.states).join() === "DEADLINE_EXCEEDED" && streamsOf(last) === 2,
  },
  "in-time": {
    title: "A retry beats the deadline",
    question: "Can a call survive a failure and still meet its deadline?",
    settings: { deadline: 200, work: 60 },
    schedule: [callAt(0), request(40, server, { type: "fail" })],
    watch: "The server fails the first attempt early, and needs only 60 ms for the second.",
    moments: { second: retryMoment, ends: endMoment },
    claim: "Both attempts fitted within one deadline and carried the same ID, so the card was charged once.",
    tryNext: { text: "Fail later, on a slower server", scenario: "no-time" },
    shows: (last) => finished(last) && streamsOf(last) === 2,
  },
  hedge: {
    title: "A hedged request overtakes the original",
    question: "Can a second request make a slow call faster?",
    premise:
      "The first request is stuck at the server. The client sends a copy, and will take whichever reply comes first.",
    poster: "paid",
    settings: { attempts: 2, hedge: 100, busy: 300 },
    schedule: [callAt(0)],
    watch:
      "The first request is held up at the server for 300 ms, and after 100 ms the library hedges. Watch which request finishes first.",
    moments: {
      copy: resendMoment,
      paid: paidMoment,
      first: { title: "The hedged request wins", when: sends("RST_STREAM") },
      ends: endMoment,
    },
    claim:
      "The hedged request finished first and the original was cancelled, so the call was faster and the card was charged once.",
    tryNext: { text: "Hedge without a payment ID", scenario: "hedge-twice" },
    shows: finished,
  },
  "hedge-twice": {
    title: "Hedging without a payment ID",
    question: "Is it safe to hedge any call?",
    settings: { attempts: 2, hedge: 100, busy: 120 },
    without: ["number"],
    schedule: [callAt(0)],
    watch: "The library hedges a slow payment that has no ID. Watch the server execute both requests.",
    moments: {
      copy: resendMoment,
      paid: paidMoment,
      violated: { title: "The card is charged twice", when: (after) => chargesIn(after.states) === 2 },
    },
    claim: "The card is charged twice, although nothing failed. Hedging is safe only for idempotent operations.",
    tryNext: { text: "See when a client stops retrying", scenario: "throttle" },
    shows: (last) => chargesIn(last.states) === 2 && statusesIn(last.states).join() === "OK",
  },
  throttle: {
    title: "A server that always fails",
    question: "What stops retries from overwhelming a failing server?",
    settings: { attempts: 4, tokens: 10, calls: 2 },
    schedule: [
      callAt(0),
      callAt(300),
      ...Array.from({ length: 5 }, () => request<Request>(0, server, { type: "fail" })),
    ],
    watch:
      "Every attempt fails, and each failure costs one of ten tokens. Watch what the client does when half of them are gone.",
    moments: {
      fourth: { title: "Four attempts have failed", when: (after) => statusesIn(after.states).length === 1 },
      stops: { title: "The client stops retrying", when: (after) => statusesIn(after.states).length === 2 },
    },
    claim:
      "The first payment got four attempts and the second only one: with half its tokens gone, the client stops adding load to a failing server.",
    tryNext: { text: "Turn off throttling", breakRule: "throttle" },
    shows: (last) =>
      callsIn(Object.values(last.states))
        .map(({ made }) => made)
        .join() === "4,1" && statusesIn(last.states).join() === "UNAVAILABLE,UNAVAILABLE",
  },
  goaway: {
    title: "The server closes the connection before a call",
    question: "How does a client know that it may resend a call?",
    settings: { leaves: true },
    schedule: [callAt(0), request(10, server, { type: "leave" })],
    watch:
      "The server closes the connection while the request is in flight. Watch how the client learns that it is safe to resend the request.",
    moments: {
      leaves: goawayMoment,
      again: { title: "The client can safely resend the request", when: receives("GOAWAY") },
      paid: paidMoment,
      ends: endMoment,
    },
    claim:
      "GOAWAY told the client that the server had never started the call, so resending it could not charge the card twice.",
    tryNext: { text: "Close the connection during the call", scenario: "goaway-late" },
    shows: (run) => finished(run) && streamsOf(run) === 2,
  },
  "goaway-late": {
    title: "The server closes the connection during a call",
    question: "What happens to a running call when its connection closes?",
    settings: { leaves: true },
    schedule: [callAt(0), request(100, server, { type: "leave" })],
    watch:
      "The server has already started the call when it closes the connection. Watch the client wait instead of resending it.",
    moments: {
      leaves: goawayMoment,
      waits: { title: "The client waits, because the server has started the call", when: receives("GOAWAY") },
      paid: paidMoment,
      ends: endMoment,
    },
    claim:
      "The server had already started the call, so the client waited and received the response on the old connection.",
    tryNext: { text: "Resend the call anyway", breakRule: "last" },
    shows: (run) => finished(run) && streamsOf(run) === 1,
  },
  "goal-twice": {
    title: "Goal: charge the card twice",
    settings: { calls: 1, attempts: 2 },
    without: ["number"],
    steps: 0,
    watch: "Nothing happens by itself here. Make a payment, then make the call fail at the worst moment.",
    goal: {
      title: "Charge the card twice for one payment.",
      property: "once",
      hint: "The client has to give up after the server has made the payment.",
    },
    claim: "Without a payment ID, every request that the client sends can charge the card.",
    tryNext: { text: "Add a payment ID", scenario: "again" },
    shows: (run) => chargesIn(run.states) <= streamsOf(run),
  },
};
