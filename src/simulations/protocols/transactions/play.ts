// Free play: the user decides whose statement runs next.
import { type FreePlay, type Move, type Outlook, type PlayView, requestMove, type WinReport } from "../lab-kit";
import { rowNames } from "./narration";
import { equivalentOrder } from "./properties";
import { awaitedRows, isDeadlocked } from "./protocol";
import {
  database,
  isActive,
  isDone,
  other,
  people,
  type Request,
  type TransactionTypes,
  valuesOf,
  type Who,
  workloadOf,
} from "./state";

const move = (request: Request): Move<Request> => requestMove(database, request);
const next = (who: Who): Move<Request> => move({ type: "statement", who });

/** Says what the latest statement did, as in “Ann counts 2 doctors on call.” */
function describeStatement(view: PlayView<TransactionTypes>): string | undefined {
  const state = view.stateOf(database);
  if (state.last?.did !== "read" && state.last?.did !== "write") return undefined;
  const { who } = state.last;
  const statement = workloadOf(view)[who].statements[state[who].next - 1];
  return statement && `${who} ${statement.says(valuesOf(state[who].read))}.`;
}

export function situation(view: PlayView<TransactionTypes>): Outlook<Request> {
  const outlook = describeProgress(view);
  const detail = describeStatement(view);
  return { ...(detail && { detail }), ...outlook };
}

function describeProgress(view: PlayView<TransactionTypes>): Outlook<Request> {
  const state = view.stateOf(database);
  if (isDone(state)) {
    const order = equivalentOrder(state, view);
    return order
      ? {
          headline: "Both have committed.",
          detail: `It is as if ${order.join(" had run before ")}.`,
          tone: "good",
          isOver: true,
        }
      : { headline: "Both have committed, but no serial order gives this outcome.", tone: "bad", isOver: true };
  }
  if (isDeadlocked(state, view))
    return {
      headline: "Ann and Ben are deadlocked.",
      detail: "Each waits for a lock that the other holds, so the database must abort one of them.",
      tone: "warning",
      offer: move({ type: "break deadlock" }),
    };
  const waiter = people.find((who) => awaitedRows(state, who, view).length > 0);
  if (waiter) {
    const rows = rowNames(awaitedRows(state, waiter, view), view);
    return { headline: `${waiter} waits for ${rows}, which ${other(waiter)} has locked.`, offer: next(other(waiter)) };
  }
  const victim = people.find((who) => state[who].status === "aborted");
  if (victim) return { headline: `${victim} was aborted, and can start again.`, tone: "warning", offer: next(victim) };
  const winner = people.find((who) => state[who].status === "committed");
  if (winner) return { headline: `Only ${winner} has committed.`, offer: next(other(winner)) };
  const [first, second] = people.filter((who) => isActive(state[who]));
  if (second) return { headline: "The two transactions overlap.", offer: next(other(state.last?.who ?? second)) };
  return first
    ? { headline: `Only ${first} has started.`, offer: next(other(first)) }
    : { headline: "Neither transaction has started.", offer: next("Ann") };
}

function describeDeadlock(view: PlayView<TransactionTypes>): WinReport {
  const waits = people.map(
    (who) => `${who} waits for ${rowNames(awaitedRows(view.stateOf(database), who, view), view)}`,
  );
  return { title: "Deadlock", text: `${waits.join(", and ")}. Each has locked what the other needs.` };
}

export const play: FreePlay<TransactionTypes> = {
  from: "write-skew#0",
  settings: ["control", "workload"],
  faults: [],
  challenges: {
    "nobody-on-call": {
      title: "Leave the hospital with no doctor on call",
      hint: "Let both doctors count before either commits. Then let each sign off and commit.",
      settings: { control: "snapshot" },
      opening: [next("Ann")],
      reached: ({ violated }) => violated.includes("serializable"),
      showMe: [next("Ben"), next("Ann"), next("Ben"), next("Ann"), next("Ben")],
    },
    "wrong-total": {
      title: "Make Ann report the wrong total",
      hint: "Let Ben move the money between her two reads.",
      from: "mvcc#0",
      settings: { control: "none" },
      opening: [next("Ann")],
      reached: ({ violated }) => violated.includes("serializable"),
      showMe: [next("Ben"), next("Ben"), next("Ann"), next("Ann")],
    },
    "deadlocked-doctors": {
      title: "With locks, deadlock the two doctors",
      hint: "Readers may share a lock, but a writer needs it alone. Let both count before either signs off.",
      settings: { control: "locking" },
      opening: [next("Ann")],
      reached: (view) => isDeadlocked(view.stateOf(database), view),
      won: describeDeadlock,
      showMe: [next("Ben"), next("Ann"), next("Ben")],
    },
  },
};
