// What a reader finds in the chunk, beside what was saved or read before.
import {
  type Ending,
  formatCount,
  joinList,
  type NodeId,
  type Observation,
  requestMove,
  type Run,
  type Trace,
} from "../lab-kit";
import { clientsOf, faceOf, type GfsTypes, recordName, recordsIn, scanTrafficOf } from "./state";

const personOf = (who: NodeId): Pick<Observation, "who" | "face"> => ({ who, face: faceOf(who) });

export const readsIn = ({ steps }: Trace<GfsTypes>) =>
  steps.flatMap(({ index, node = "", message, states, recorded }) => {
    const result = states[node]?.reader?.result;
    return message?.type === "Data" && recorded.length > 0 && result ? [{ ...result, index, node }] : [];
  });

const successesIn = ({ steps }: Trace<GfsTypes>) =>
  steps.flatMap(({ index, node = "", before, states }) =>
    (states[node]?.succeeded ?? []).slice(before[node]?.succeeded.length).map((one) => ({ ...one, index, node })),
  );

type Read = ReturnType<typeof readsIn>[number];

function describeRead({ node, from, chunk }: Read, lead = "reads"): Observation {
  const records = [...new Set(recordsIn(chunk))].flatMap((name) => (name === null ? [] : `“${name}”`));
  return {
    ...personOf(node),
    text: `${records.length > 0 ? `${lead} ${joinList(records)}` : "reads nothing"} from ${from}`,
  };
}

/** Returns the saved append that a read should have found at its offset, if it did not. */
const missedBy = (read: Read, trace: Trace<GfsTypes>) =>
  successesIn(trace).find(({ index, record, offset }) => index < read.index && read.chunk[offset] !== record);

/**
 * Returns the latest read if it misses a saved append or, since a write may replace another, contradicts the last
 * although no write has succeeded between them.
 */
export function wrongReadIn(view: Run<GfsTypes> & Trace<GfsTypes>): Read | undefined {
  const [read, before] = readsIn(view).toReversed();
  if (!read) return undefined;
  const isRewritten = successesIn(view).some(({ index }) => index > (before?.index ?? 0) && index < read.index);
  const differs = before !== undefined && !isRewritten && read.chunk.join() !== before.chunk.join();
  return (view.settings.mutation === "write" ? differs : missedBy(read, view)) ? read : undefined;
}

export const ending: Ending<GfsTypes> = {
  outcome(view) {
    if (!view.settings.wholeFile) return undefined;
    const { lookups, ranges } = scanTrafficOf(view);
    const chunks = formatCount(new Set(ranges.map(({ index }) => index)).size, "chunk");
    const name = formatCount(lookups.length, "lookup");
    const total = view.stateOf("Bob").scan?.offset ?? 0;
    return {
      name,
      sentence: `The read touches ${chunks}, so it costs the master ${name}. All ${total} MB come from chunkservers.`,
    };
  },
  observe(view) {
    const reads = readsIn(view);
    const read = reads.at(-1);
    const before = reads.at(-2);
    // A write may replace another, so two reads are compared instead.
    if (view.settings.mutation === "write" && read && before)
      return [describeRead(before), { ...describeRead(read), isWrong: wrongReadIn(view) !== undefined }];
    const saved = successesIn(view).filter(({ index }) => index < (read?.index ?? Infinity));
    const missed = view.settings.mutation === "append" && read ? missedBy(read, view) : undefined;
    const success = missed ?? saved.at(-1);
    return [
      success && { ...personOf(success.node), text: `is told: “${recordName(success.record)}” is saved` },
      read && { ...describeRead(read, missed && "reads only"), isWrong: missed !== undefined },
    ];
  },
  /** Another client reads from the closest replica, and then from the farthest. */
  followUp(view) {
    const writer = successesIn(view).at(-1)?.node;
    const client = clientsOf(view).find((one) => one !== writer);
    if (writer === undefined || client === undefined) return undefined;
    const { reads = 0, cached } = view.stateOf(client).reader ?? {};
    if (reads === 0) return requestMove(client, { type: "read" });
    const from = cached?.replicas.at(-1);
    return reads === 1 && from !== undefined ? requestMove(client, { type: "read", from }) : undefined;
  },
};
