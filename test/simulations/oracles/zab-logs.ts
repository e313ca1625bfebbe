// An abstract Zab without messages: discovery is a single step, as is accepting one proposal. Transactions are
// represented by their epochs. An equivalent TLA+ specification was checked with TLC.
import type { Model } from "#simulator/kernel/model";

type History = readonly number[];

interface Follower {
  readonly promised: number;
  readonly accepted: number;
  readonly history: History;
}

interface Epoch {
  readonly initial: History;
  /** The initial history, followed by the leader's proposals. */
  readonly sent: History;
  /** The length of the prefix that each server has accepted; null until it has accepted the leader. */
  readonly taken: readonly (number | null)[];
}

export interface ZabState {
  readonly servers: readonly Follower[];
  /** Starts at epoch 1; null for an epoch that has no leader. */
  readonly epochs: readonly (Epoch | null)[];
  /** Delivered transactions as "index epoch", sorted. */
  readonly delivered: readonly string[];
}

const majorities = [
  [0, 1],
  [0, 2],
  [1, 2],
  [0, 1, 2],
];

const isHeld = ({ taken }: Epoch, length: number): boolean =>
  taken.filter((count) => count !== null && count >= length).length >= 2;

/** Positive if the first history is more recent, comparing the accepted epoch and then the zxid. */
const newer = (a: Follower, b: Follower): number =>
  a.accepted - b.accepted || (a.history.at(-1) ?? 0) - (b.history.at(-1) ?? 0) || a.history.length - b.history.length;

const discoveries = (state: ZabState, number: number): readonly ZabState[] =>
  majorities.flatMap((majority) => {
    const asked = state.servers.filter((_, at) => majority.includes(at));
    if (asked.some(({ promised }) => promised >= number)) return [];
    const servers = state.servers.map((one, at) => (majority.includes(at) ? { ...one, promised: number } : one));
    return asked
      .filter((best) => asked.every((other) => newer(best, other) >= 0))
      .map(({ history }) => ({ initial: history, sent: history, taken: servers.map(() => null) }))
      .map((epoch) => ({ ...state, servers, epochs: state.epochs.with(number - 1, epoch) }));
  });

function stepsIn(state: ZabState, epoch: Epoch, number: number, lengthMax: number): readonly ZabState[] {
  const { initial, sent, taken } = epoch;
  const changed = (change: Partial<Epoch>) => state.epochs.with(number - 1, { ...epoch, ...change });
  const takes = (at: number, history: History): ZabState => ({
    ...state,
    servers: state.servers.with(at, { promised: number, accepted: number, history }),
    epochs: changed({ taken: taken.with(at, history.length) }),
  });
  const followed = state.servers.flatMap(({ promised, accepted, history }, at) => {
    if (promised > number) return [];
    if (accepted < number) return [takes(at, initial)];
    return history.length < sent.length ? [takes(at, sent.slice(0, history.length + 1))] : [];
  });
  const canPropose = sent.length < lengthMax && isHeld(epoch, initial.length);
  const deliveries = sent.flatMap((_, last) => {
    const fresh = sent.slice(0, last + 1).map((transaction, at) => `${at + 1} ${transaction}`);
    const delivered = [...new Set([...state.delivered, ...fresh])].toSorted();
    return isHeld(epoch, last + 1) ? [{ ...state, delivered }] : [];
  });
  return [
    ...followed,
    ...(canPropose ? [{ ...state, epochs: changed({ sent: [...sent, number] }) }] : []),
    ...deliveries,
  ];
}

/** Models three servers. An action is represented by its successor state. */
export const abstractZabModel = (epochMax: number, lengthMax: number): Model<ZabState, ZabState> => ({
  init: {
    servers: Array.from({ length: 3 }, () => ({ promised: 0, accepted: 0, history: [] })),
    epochs: Array.from({ length: epochMax }, () => null),
    delivered: [],
  },
  enabled: (state) =>
    state.epochs.flatMap((epoch, at) =>
      epoch ? stepsIn(state, epoch, at + 1, lengthMax) : discoveries(state, at + 1),
    ),
  next: (_, next) => next,
  properties: [],
});
