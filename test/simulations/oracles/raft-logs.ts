// An abstract Raft without messages: an election is a single step, as is replicating one entry. Entries are represented
// by their terms. An equivalent TLA+ specification was checked with TLC.
import type { Model } from "#simulator/kernel/model";

export interface Logs {
  readonly term: readonly number[];
  readonly leads: readonly boolean[];
  readonly logs: readonly (readonly number[])[];
  /** Committed entries as [index, term], sorted. */
  readonly committed: readonly (readonly [number, number])[];
}

type Action =
  | { readonly type: "elect"; readonly who: number; readonly voters: readonly number[]; readonly term: number }
  | { readonly type: "request"; readonly who: number }
  | { readonly type: "copy"; readonly who: number; readonly to: number; readonly index: number }
  | { readonly type: "commit"; readonly who: number; readonly index: number };

export interface Sizes {
  readonly servers: number;
  readonly termMax: number;
  readonly lengthMax: number;
  /** Only this many servers, counting from the first, may stand for election. */
  readonly candidates?: number;
  /** The maximum number of entries per term. */
  readonly entriesMax?: number;
}

const range = (size: number): readonly number[] => Array.from({ length: size }, (_, at) => at);
const last = (log: readonly number[]): number => log.at(-1) ?? 0;
const isUpToDate = (a: readonly number[], b: readonly number[]): boolean =>
  last(a) > last(b) || (last(a) === last(b) && a.length >= b.length);

function subsets(of: readonly number[]): readonly (readonly number[])[] {
  const [first, ...others] = of;
  return first === undefined ? [[]] : subsets(others).flatMap((rest) => [rest, [first, ...rest]]);
}

export function raftLogs({
  servers,
  termMax,
  lengthMax,
  candidates = servers,
  entriesMax = lengthMax,
}: Sizes): Model<Logs, Action> {
  const all = range(servers);
  const majorities = subsets(all).filter(({ length }) => 2 * length > servers);
  const holders = ({ term, logs }: Logs, who: number, index: number): readonly number[] =>
    all.filter((at) => term[at] === term[who] && logs[at]?.[index - 1] === logs[who]?.[index - 1]);
  return {
    init: { term: all.map(() => 0), leads: all.map(() => false), logs: all.map(() => []), committed: [] },
    enabled: (state) => {
      const { term, leads, logs, committed } = state;
      const elections = range(candidates).flatMap((who) =>
        majorities
          .filter((voters) => voters.includes(who) && voters.every((at) => isUpToDate(logs[who] ?? [], logs[at] ?? [])))
          .flatMap((voters) =>
            range(termMax)
              .map((at) => at + 1)
              .filter((next) => voters.every((at) => next > (term[at] ?? 0)))
              .map((next): Action => ({ type: "elect", who, voters, term: next })),
          ),
      );
      return [
        ...elections,
        ...all
          .filter((who) => leads[who])
          .flatMap((who): readonly Action[] => {
            const log = logs[who] ?? [];
            const own = log.filter((entry) => entry === term[who]).length;
            return [
              ...(log.length < lengthMax && own < entriesMax ? [{ type: "request", who } as const] : []),
              ...log.flatMap((_, before) =>
                all
                  .filter(
                    (to) =>
                      to !== who &&
                      (term[to] ?? 0) <= (term[who] ?? 0) &&
                      (before === 0 || logs[to]?.[before - 1] === log[before - 1]),
                  )
                  .map((to) => ({ type: "copy", who, to, index: before + 1 }) as const),
              ),
              ...log.flatMap((entry, before) =>
                entry === term[who] &&
                2 * holders(state, who, before + 1).length > servers &&
                log.slice(0, before + 1).some((one, at) => !committed.some(([i, t]) => i === at + 1 && t === one))
                  ? [{ type: "commit", who, index: before + 1 } as const]
                  : [],
              ),
            ];
          }),
      ];
    },
    next: (state, action) => apply(state, action),
    properties: [
      {
        id: "electionSafety",
        title: "Each term has at most one leader",
        kind: "always",
        holds: ({ term, leads }) => {
          const led = term.filter((_, at) => leads[at]);
          return new Set(led).size === led.length;
        },
      },
      {
        id: "stateMachineSafety",
        title: "No two entries are committed at one index",
        kind: "always",
        holds: ({ committed }) => new Set(committed.map(([index]) => index)).size === committed.length,
      },
    ],
  };
}

function apply(state: Logs, action: Action): Logs {
  const { term, leads, logs, committed } = state;
  const log = logs[action.who] ?? [];
  const own = term[action.who] ?? 0;
  switch (action.type) {
    case "elect":
      return {
        ...state,
        term: term.map((now, at) => (action.voters.includes(at) ? action.term : now)),
        leads: leads.map((now, at) => at === action.who || (now && !action.voters.includes(at))),
      };
    case "request":
      return { ...state, logs: logs.with(action.who, [...log, own]) };
    case "copy": {
      const { to, index } = action;
      const theirs = logs[to] ?? [];
      const entry = log[index - 1] ?? 0;
      return {
        ...state,
        term: term.with(to, own),
        leads: leads.with(to, leads[to] === true && term[to] === own),
        logs: theirs[index - 1] === entry ? logs : logs.with(to, [...theirs.slice(0, index - 1), entry]),
      };
    }
    case "commit": {
      const known = new Map(
        [...committed, ...log.slice(0, action.index).map((one, at) => [at + 1, one] as const)].map((one) => [
          one.join(),
          one,
        ]),
      );
      return { ...state, committed: [...known.values()].toSorted(([a, x], [b, y]) => a - b || x - y) };
    }
  }
}
