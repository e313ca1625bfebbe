// Follows each client's session in the store's own order of writes, by which Terry et al. define the session
// guarantees. A history alone can hide a step back, because it may be explained by another order of the writes.
import type { Assumption, ConsistencyModel, HistoryInvariant, HistoryVariables, LocalStep, Run } from "../lab-kit";
import {
  type Accepted,
  type Client,
  type Lapses,
  laterVersion,
  type Replica,
  type Session,
  type Settings,
  type StoreTypes,
  stories,
  type Version,
} from "./state";

type Nodes = readonly StoreTypes["projection"][];

/** A read through the log gives a value a new number, so under that policy only another value is a step back. */
const isBehind = (version: Version, known: Version | null, { reads }: Settings): boolean =>
  known !== null && (reads !== "log" || version.value !== known.value) && laterVersion(version, known) !== version;

const lapsesAfterWrite = ({ lapses, read, toldBefore }: Session, version: Version, settings: Settings): Lapses => ({
  ...lapses,
  wroteBehind: lapses.wroteBehind || isBehind(version, read, settings),
  reusedNumber: lapses.reusedNumber || version.number <= (read?.number ?? 0),
  missedNews: lapses.missedNews || version.number <= toldBefore,
});

function updateSession(past: Session, { before, message, recorded, settings }: LocalStep<StoreTypes>): Session {
  if (before.role !== "person") return past;
  if (message?.type === "Told") return { ...past, told: Math.max(past.told, message.number) };
  const [event] = recorded;
  if (!event) return past;
  const storyValue = stories[settings.story].values.filter(
    (value) => value === (event.type === "call" ? event.input : event.output),
  );
  if (event.type === "call")
    return { ...past, toldBefore: past.told, valuesWritten: [...past.valuesWritten, ...storyValue] };
  if (message?.type !== "Answer" || message.refused) return past;
  if (before.open?.kind !== "read")
    return { ...past, wrote: message.version, lapses: lapsesAfterWrite(past, message.version, settings) };
  const returned = [...before.open.heard, message.version].filter(({ value }) => value === event.output);
  if (returned.length === 0) return past;
  const version = returned.reduce(laterVersion);
  const { lapses } = past;
  return {
    ...past,
    read: laterVersion(past.read ?? version, version),
    valuesRead: [...new Set([...past.valuesRead, ...storyValue])].sort(),
    lapses: {
      ...lapses,
      missedOwnWrite: lapses.missedOwnWrite || isBehind(version, past.wrote, settings),
      wentBack: lapses.wentBack || isBehind(version, past.read, settings),
      missedNews: lapses.missedNews || version.number < past.toldBefore,
    },
  };
}

/**
 * A read through the log and a duplicated write both give an old value a new version. That is harmless only if the
 * replica already had the value, and no other replica can have accepted a write in the meantime.
 */
function updateAccepted(past: Accepted, { before, after, message, from, rules }: LocalStep<StoreTypes>): Accepted {
  if (before.role !== "replica" || after.role !== "replica" || message?.type !== "Decide" || !from) return past;
  const { nth, wish } = message;
  const version = after.copy;
  if (version.number === before.copy.number) return past;
  if (wish.type !== "read" && nth > (past.writes[from]?.nth ?? 0))
    return { ...past, writes: { ...past.writes, [from]: { nth, version } } };
  const isHarmless = version.value === null || (rules.oneLeader && version.value === before.copy.value);
  return isHarmless ? past : { ...past, hasReissued: true };
}

export const historyVariables: HistoryVariables<StoreTypes> = { session: updateSession, accepted: updateAccepted };

const clientsIn = (nodes: Nodes) => nodes.filter((node) => node.role === "person");
const replicasIn = (nodes: Nodes) => nodes.filter((node) => node.role === "replica");

/** Returns every client's lapses, including those of a write that has been accepted but not answered. */
const lapsesIn = (nodes: Nodes, settings: Settings): readonly Lapses[] =>
  clientsIn(nodes).map(({ id, nth, session }) => {
    const open = replicasIn(nodes)
      .map(({ accepted }) => accepted.writes[id])
      .find((write) => write?.nth === nth);
    return open ? lapsesAfterWrite(session, open.version, settings) : session.lapses;
  });

/** Whether version numbers have ceased to give the order of the writes. */
const hasReissuedValue = (nodes: Nodes): boolean => replicasIn(nodes).some(({ accepted }) => accepted.hasReissued);

const hasWordOfMouth = (nodes: Nodes): boolean => clientsIn(nodes).some(({ session }) => session.toldBefore > 0);

/** Returns true if a client has read a value that was written twice, so the history cannot tell which write it saw. */
function hasAmbiguousRead(nodes: Nodes): boolean {
  const sessions = clientsIn(nodes).map(({ session }) => session);
  const written = sessions.flatMap(({ valuesWritten }) => valuesWritten);
  return sessions.some(({ valuesRead }) =>
    valuesRead.some((value) => written.indexOf(value) !== written.lastIndexOf(value)),
  );
}

// When the clients' history has too little evidence for a consistency model to be reported as holding.

interface BlindSpot {
  readonly isPresent: (nodes: readonly StoreTypes["projection"][], settings: Settings) => boolean;
  readonly reason: string;
}

const equalValues: BlindSpot = {
  isPresent: hasAmbiguousRead,
  reason: "If two writes have the same value, the history does not show which of them a read saw.",
};

/** What one client tells another orders their operations, but is not part of the history. */
const wordOfMouth: BlindSpot = {
  isPresent: (nodes, settings) =>
    hasWordOfMouth(nodes) &&
    (hasReissuedValue(nodes) || lapsesIn(nodes, settings).some((lapses) => Object.values(lapses).includes(true))),
  reason: "The check follows only reads and writes, so it can miss an order that arises when one client tells another.",
};

const oldValues: BlindSpot = {
  isPresent: hasReissuedValue,
  reason: "Clients may not notice when an old value is given a new version.",
};

const inStoreOrder = (lapse: keyof Lapses): BlindSpot => ({
  isPresent: (nodes, settings) => lapsesIn(nodes, settings).some((one) => one[lapse]),
  reason:
    "An operation can violate this guarantee under the store's actual write order, even though a different order would explain what clients saw.",
});

/** Version numbers tell equal values apart within one session, so two of the guarantees are not blind to them. */
const blindSpots: Readonly<Record<ConsistencyModel, readonly BlindSpot[]>> = {
  linearizable: [equalValues],
  sequential: [equalValues],
  causal: [wordOfMouth, equalValues],
  pram: [equalValues],
  "read-your-writes": [inStoreOrder("missedOwnWrite"), oldValues],
  "monotonic-reads": [inStoreOrder("wentBack"), oldValues],
  "monotonic-writes": [oldValues, equalValues],
  "writes-follow-reads": [inStoreOrder("wroteBehind"), oldValues, equalValues],
};

export const exemptionOf = (model: ConsistencyModel): Pick<HistoryInvariant<StoreTypes>, "applies" | "exemption"> => ({
  applies: (nodes, { settings }) => !blindSpots[model].some(({ isPresent }) => isPresent(nodes, settings)),
  exemption: blindSpots[model].map(({ reason }) => reason).join(" "),
});

/** Whether the replicas agree, or still have something to send. */
export function isConverging(all: readonly (Replica | Pick<Client, "role">)[]): boolean {
  const copies = all.filter((state) => state.role === "replica");
  const [first] = copies;
  return (
    copies.some(({ queue, retries }) => queue.length > 0 || Boolean(retries?.outbox.length)) ||
    copies.every(({ copy }) => copy.number === first?.copy.number && copy.value === first.copy.value)
  );
}

/** With retries, lost messages are resent and duplicates are filtered out. */
export const assumptions = ({
  settings,
}: Run<StoreTypes>): Readonly<Record<string, Assumption<StoreTypes> | false>> => ({
  delivered: !settings.retries && { that: "no message is lost", excludes: ["drop"], invariants: ["eventual"] },
  once: !settings.retries && { that: "no message is duplicated", excludes: ["duplicate"] },
});
