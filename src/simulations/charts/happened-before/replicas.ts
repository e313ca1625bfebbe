// Three replicas of the paper's State Machine, whose state is the queue of requests for the resource.

export type ReplicaSettings = {
  /** The number of rounds of deliveries that have happened. */
  readonly round: number;
  readonly order: "timestamp" | "arrival";
  /** Whether P2 has failed before sending anything. */
  readonly fails: boolean;
};

interface Stamped {
  readonly stamp: number;
  /** The sender. */
  readonly process: number;
}

export interface Command extends Stamped {
  readonly verb: "requests" | "releases";
}

export interface Replica {
  readonly isDown: boolean;
  /** The commands that it knows, in the order in which it learned them. */
  readonly learned: readonly Command[];
  /** The acknowledgments that it has received. */
  readonly acks: readonly Stamped[];
  readonly executed: readonly Command[];
  /** The state: the processes that have requested the resource, with its holder first. */
  readonly queue: readonly number[];
  /** The processes that could still send a command that precedes the next one. */
  readonly awaited: readonly number[];
}

/** Each process issues one command. They are listed in timestamp order. */
const commands: readonly Command[] = [
  { stamp: 1, process: 1, verb: "requests" },
  { stamp: 2, process: 2, verb: "requests" },
  { stamp: 3, process: 0, verb: "releases" },
];

/** For each process, the senders of the commands that reach it in rounds 1 and 2. */
const senders = [
  [2, 1],
  [0, 2],
  [0, 1],
] as const;

/** In this round, each process sends every other an acknowledgment. */
export const LAST_ROUND = 3;

/** The paper's function e. */
const execute = (queue: readonly number[], { process, verb }: Command): readonly number[] =>
  verb === "requests" ? [...queue, process] : queue.filter((each) => each !== process);

export function replicasOf({ round, order, fails }: ReplicaSettings): readonly Replica[] {
  const isDown = (process: number): boolean => fails && process === 2;
  const learnedBy = (self: number): readonly Command[] =>
    [self, ...(senders[self] ?? []).slice(0, round)]
      .filter((process) => !isDown(process) && !isDown(self))
      .flatMap((sender) => commands.filter(({ process }) => process === sender));
  /** Stamps the acknowledgment by IR1 and IR2: it follows the process's own command and each receipt. */
  const ackFrom = (process: number): Stamped => {
    const [own, ...received] = learnedBy(process);
    return { process, stamp: received.reduce((clock, { stamp }) => Math.max(clock, stamp) + 1, own?.stamp ?? 0) + 1 };
  };
  return senders.map((others, self) => {
    const learned = learnedBy(self);
    const acks = round === LAST_ROUND && !isDown(self) ? others.filter((other) => !isDown(other)).map(ackFrom) : [];
    const latestFrom = (other: number): number =>
      [...learned, ...acks].findLast(({ process }) => process === other)?.stamp ?? 0;
    // Channels are FIFO, so a message stamped T or later shows that its sender has no earlier command in flight.
    const awaitedFor = ({ stamp }: Command): readonly number[] => others.filter((other) => latestFrom(other) < stamp);
    const sorted = learned.toSorted((a, b) => a.stamp - b.stamp);
    const executed = order === "arrival" ? learned : sorted.filter((command) => awaitedFor(command).length === 0);
    const next = sorted.find((command) => !executed.includes(command));
    return {
      isDown: isDown(self),
      learned,
      acks,
      executed,
      queue: executed.reduce(execute, [0]),
      awaited: next ? awaitedFor(next).toSorted((a, b) => a - b) : [],
    };
  });
}

/** Whether two replicas have executed different commands at the same position. */
export const haveDiverged = (replicas: readonly Replica[]): boolean =>
  replicas.some((one) =>
    replicas.some((other) => one.executed.some((command, at) => (other.executed[at] ?? command) !== command)),
  );
