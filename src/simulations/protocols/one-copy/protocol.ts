// London accepts the writes and forwards them. Sydney answers reads according to each reader's policy.
import type { Handlers } from "../lab-kit";
import {
  type Call,
  type Config,
  highestSeen,
  isWrite,
  type OneCopyTypes,
  QUEUE_STEPS,
  quotaOf,
  type Request,
  satisfies,
  siteOf,
  type State,
  type Who,
} from "./state";

/** The length of a call that returns in the step in which it began. */
export const CALL_LENGTH = 0.92;

const initialState: State = {
  london: 0,
  sydney: 0,
  link: "up",
  hasMoved: false,
  calls: [],
  now: 0,
  isReordered: false,
};

/** Where two policies are compared, Ben reads locally and Cat follows the stricter one. */
export function policyOf(who: Who, { settings, rules }: Config): "local" | "session" | "primary" {
  if (settings.reads === "primary" || (who === "Cat" && settings.workload === "partition")) return "primary";

  const hasSession = who === "Cat" && settings.workload === "session";
  // In a session, a client reads only from a replica that has every write that it has seen. Without the rule, its local
  // replica answers, however far behind it is.
  if (hasSession && rules.session) return "session";
  return "local";
}

/** Returns the score that Sydney gives after asking London, or null if the read must wait. */
function confirmedScore({ london, sydney, link }: State, { settings, rules }: Config): number | null {
  const mayBeCutOff = settings.workload === "partition";
  // Sydney checks with London before it answers a read, so the read waits (null) while their link is cut. Without the
  // rule, it answers from its own replica.
  if (!rules.confirm && mayBeCutOff) return sydney;
  return link === "cut" ? null : london;
}

/** Returns the score that a read gets now, or null if it must wait. */
function readScore(state: State, who: Who, run: Config): number | null {
  if (siteOf(who, state, run) === "London") return state.london;
  switch (policyOf(who, run)) {
    case "local":
      return state.sydney;
    case "session":
      return state.sydney >= highestSeen(state.calls, who) ? state.sydney : null;
    case "primary":
      return confirmedScore(state, run);
  }
}

/** Lets one unit of time pass, in which every pending call returns if it can. */
function advance(state: State, run: Config): State {
  const calls = state.calls.map((call): Call => {
    if (call.to !== null) return call;
    const value = isWrite(call) ? call.value : readScore(state, call.who, run);
    // Only a slow write waits until Sydney has it.
    const isSlow = isWrite(call) && run.settings.workload === "overlap" && state.sydney < state.london;
    return value === null || isSlow ? call : { ...call, value, to: state.now + CALL_LENGTH };
  });
  return { ...state, calls, now: state.now + 1 };
}

function handle(before: State, request: Request, run: Config): State {
  const state = { ...before, isReordered: false };
  const withCall = (who: Who, value: number | null): State => ({
    ...state,
    calls: [...state.calls, { who, value, from: state.now, to: null }],
  });
  switch (request.type) {
    case "write":
      return advance({ ...withCall("Ann", state.london + 1), london: state.london + 1 }, run);
    case "read":
      return advance(withCall(request.who, null), run);
    case "deliver":
      return advance({ ...state, sydney: state.sydney + 1 }, run);
    case "heal":
      return advance({ ...state, link: "healed" }, run);
    case "next":
      return advance(state, run);
    case "cut":
      return { ...state, link: "cut" };
    case "move":
      return { ...state, hasMoved: true };
    case "reorder":
      return { ...state, isReordered: true };
  }
}

export function requestsOf(state: State, run: Config): readonly Request[] {
  const { workload } = run.settings;
  const mayCall = (who: Who): boolean => {
    const own = state.calls.filter((call) => call.who === who);
    return own.length < quotaOf(who, run) && own.every(({ to }) => to !== null);
  };
  const offers: readonly (readonly [Request, boolean])[] = [
    [{ type: "cut" }, workload === "partition" && state.link === "up"],
    [{ type: "write" }, mayCall("Ann")],
    [{ type: "read", who: "Ben" }, mayCall("Ben")],
    [{ type: "read", who: "Cat" }, mayCall("Cat")],
    [{ type: "move" }, workload === "session" && !state.hasMoved],
    [{ type: "deliver" }, state.link !== "cut" && state.sydney < state.london],
    [{ type: "heal" }, state.link === "cut"],
    [{ type: "reorder" }, workload === "stale" && !state.isReordered && !satisfies(state, "linearizable")],
    [{ type: "next" }, workload === "queues" && state.now < QUEUE_STEPS],
  ];
  return offers.flatMap(([request, isPossible]) => (isPossible ? [request] : []));
}

export const handlers: Handlers<OneCopyTypes> = {
  init: () => initialState,
  requests: (state, _, run) => requestsOf(state, run),
  onRequest: handle,
  onMessage: {},
};
