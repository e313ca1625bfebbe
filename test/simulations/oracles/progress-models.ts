// Small systems with a goal, and their expected liveness verdicts. An action's name is also its fairness class.
import type { Model } from "#simulator/kernel/model";

/**
 * Maps each action to its successor state, to several for a non-deterministic choice, or to undefined if it is
 * disabled.
 */
type Actions<S> = Readonly<Record<string, (state: S) => S | readonly S[] | undefined>>;

export interface ProgressModel {
  readonly title: string;
  readonly model: Model<unknown, string>;
  readonly verdict: "reached" | "no way out" | "endless";
}

function of<S extends object>(
  title: string,
  verdict: ProgressModel["verdict"],
  init: S,
  actions: Actions<S>,
  ...goals: readonly ((state: S) => boolean)[]
): ProgressModel {
  const after = (state: S, action: string): readonly S[] => [actions[action]?.(state) ?? []].flat() as readonly S[];
  const model: Model<S, string> = {
    init,
    enabled: (state) => Object.keys(actions).filter((action) => after(state, action).length > 0),
    next: (state, action, pick) => pick(after(state, action)),
    properties: goals.map((holds, at) => ({ id: `goal${at}`, title: `Goal ${at}`, kind: "reachable", holds })),
  };
  return { title, verdict, model: model as Model<unknown, string> };
}

const each = <T>(count: number, make: (at: number) => T): readonly T[] =>
  Array.from({ length: count }, (_, at) => make(at));
const actionsFor = <S>(count: number, make: (at: number) => Actions<S>): Actions<S> =>
  Object.assign({}, ...each(count, make)) as Actions<S>;

type Vote = "working" | "prepared" | "commit" | "abort";
interface Commit {
  readonly managers: readonly Vote[];
  readonly decision: "" | "commit" | "abort" | "gone";
}

const twoPhaseCommit = (canBeGone: boolean): ProgressModel =>
  of<Commit>(
    `two-phase commit${canBeGone ? " whose coordinator can be gone" : ""}`,
    canBeGone ? "no way out" : "reached",
    { managers: ["working", "working"], decision: "" },
    {
      ...actionsFor<Commit>(2, (r) => ({
        [`vote${r}`]: ({ managers, decision }) =>
          managers[r] === "working"
            ? [
                { managers: managers.with(r, "prepared"), decision },
                { managers: managers.with(r, "abort"), decision },
              ]
            : undefined,
        [`obey${r}`]: ({ managers, decision }) =>
          managers[r] === "prepared" && (decision === "commit" || decision === "abort")
            ? { managers: managers.with(r, decision), decision }
            : undefined,
      })),
      decide: ({ managers, decision }) =>
        decision === "" && !managers.includes("working")
          ? { managers, decision: managers.includes("abort") ? "abort" : "commit" }
          : undefined,
      ...(canBeGone && {
        leave: ({ managers, decision }: Commit) => (decision === "" ? { managers, decision: "gone" } : undefined),
      }),
    },
    ({ managers }) => managers.every((vote) => vote === "commit"),
    ({ managers }) => managers.every((vote) => vote === "abort"),
  );

interface Synod {
  /** Each proposer's ballot (0 before its first), and the acceptors that have promised it. */
  readonly ballots: readonly number[];
  readonly promises: readonly (readonly boolean[])[];
  /** Each acceptor's highest known ballot, and the last ballot in which it voted. */
  readonly known: readonly number[];
  readonly voted: readonly number[];
}

/** Renumbers ballots by rank. Only their order matters, so this keeps the state space finite. */
function ranked({ ballots, promises, known, voted }: Synod): Synod {
  const all = [...new Set([0, ...ballots, ...known, ...voted])].sort((a, b) => a - b);
  const rank = (ballot: number): number => all.indexOf(ballot);
  return { ballots: ballots.map(rank), promises, known: known.map(rank), voted: voted.map(rank) };
}

/**
 * Paxos without values, with two acceptors that are both needed for a majority. With `elected`, only the first proposer
 * retries.
 */
const paxos = (proposers: number, elected: boolean, verdict: ProgressModel["verdict"]): ProgressModel =>
  of<Synod>(
    `Paxos with ${proposers === 1 ? "one proposer" : "two proposers"}${elected ? ", one of them elected" : ""}`,
    verdict,
    {
      ballots: each(proposers, () => 0),
      promises: each(proposers, () => [false, false]),
      known: [0, 0],
      voted: [0, 0],
    },
    actionsFor<Synod>(proposers, (p) => ({
      [`begin${p}`]: (state) => {
        const { ballots, promises, known } = state;
        const mine = ballots[p] ?? 0;
        const isOutbid = known.some((ballot) => ballot > mine) && (p === 0 || !elected);
        return mine === 0 || isOutbid
          ? ranked({
              ...state,
              ballots: ballots.with(p, Math.max(...ballots, ...known) + 1),
              promises: promises.with(p, [false, false]),
            })
          : undefined;
      },
      ...actionsFor<Synod>(2, (a) => ({
        [`promise${p}${a}`]: (state) => {
          const { ballots, promises, known } = state;
          const mine = ballots[p] ?? 0;
          return mine > (known[a] ?? 0)
            ? ranked({
                ...state,
                known: known.with(a, mine),
                promises: promises.with(p, (promises[p] ?? []).with(a, true)),
              })
            : undefined;
        },
        [`vote${p}${a}`]: (state) => {
          const { ballots, promises, known, voted } = state;
          const mine = ballots[p] ?? 0;
          const isMajority = promises[p]?.every(Boolean) === true;
          return isMajority && mine >= (known[a] ?? 0) && voted[a] !== mine
            ? ranked({ ...state, known: known.with(a, mine), voted: voted.with(a, mine) })
            : undefined;
        },
      })),
    })),
    ({ voted: [one = 0, other = 0] }) => one > 0 && one === other,
  );

interface Lock {
  readonly at: readonly ("idle" | "waits" | "inside")[];
  readonly turn: number;
}

/**
 * The goal is that the second process enters. With `turns` this is Peterson's algorithm; without, any process may take
 * a free lock.
 */
const mutualExclusion = (turns: boolean): ProgressModel =>
  of<Lock>(
    turns ? "Peterson's mutual exclusion" : "a mutual exclusion that starves",
    turns ? "reached" : "endless",
    { at: ["idle", "idle"], turn: 0 },
    actionsFor<Lock>(2, (p) => ({
      [`process${p}`]: ({ at, turn }) => {
        const other = at[1 - p];
        if (at[p] === "idle") return { at: at.with(p, "waits"), turn: turns ? 1 - p : 0 };
        if (at[p] === "inside") return { at: at.with(p, "idle"), turn };
        return (turns ? other === "idle" || turn === p : other !== "inside")
          ? { at: at.with(p, "inside"), turn }
          : undefined;
      },
    })),
    ({ at }) => at[1] === "inside",
  );

/** The goal is that the last node has the token. */
const tokenRing = (canBeLost: boolean): ProgressModel =>
  of<{ readonly at: number }>(
    `a token ring${canBeLost ? " that can lose its token" : ""}`,
    canBeLost ? "no way out" : "reached",
    { at: 0 },
    {
      ...actionsFor<{ readonly at: number }>(4, (node) => ({
        [`pass${node}`]: ({ at }) => (at === node ? { at: (node + 1) % 4 } : undefined),
      })),
      ...(canBeLost && { lose: ({ at }: { readonly at: number }) => (at === 1 ? { at: -1 } : undefined) }),
    },
    ({ at }) => at === 3,
  );

interface Table {
  /** The holder of each fork, or -1 if it is free. */
  readonly forks: readonly number[];
}

/** The goal is that the first philosopher eats. With `leftHanded`, one of them takes the other fork first. */
const philosophers = (leftHanded: boolean): ProgressModel =>
  of<Table>(
    `three philosophers${leftHanded ? ", one of them left-handed" : ""}`,
    leftHanded ? "endless" : "no way out",
    { forks: [-1, -1, -1] },
    actionsFor<Table>(3, (p) => ({
      [`philosopher${p}`]: ({ forks }) => {
        const [first, second] = leftHanded && p === 2 ? [0, 2] : [p, (p + 1) % 3];
        if (forks[first] !== p) return forks[first] === -1 ? { forks: forks.with(first, p) } : undefined;
        if (forks[second] !== p) return forks[second] === -1 ? { forks: forks.with(second, p) } : undefined;
        return { forks: forks.map((holder) => (holder === p ? -1 : holder)) };
      },
    })),
    ({ forks }) => forks[0] === 0 && forks[1] === 0,
  );

const lossyLine: ProgressModel = of<{ readonly line: string }>(
  "a message sent again over a line that loses it",
  "endless",
  { line: "" },
  {
    send: ({ line }) => (line === "" ? { line: "sent" } : undefined),
    lose: ({ line }) => (line === "sent" ? { line: "" } : undefined),
    receive: ({ line }) => (line === "sent" ? { line: "received" } : undefined),
  },
  ({ line }) => line === "received",
);

export const progressModels: readonly ProgressModel[] = [
  twoPhaseCommit(false),
  twoPhaseCommit(true),
  paxos(1, false, "reached"),
  paxos(2, false, "endless"),
  paxos(2, true, "reached"),
  mutualExclusion(true),
  mutualExclusion(false),
  tokenRing(false),
  tokenRing(true),
  philosophers(false),
  philosophers(true),
  lossyLine,
];
