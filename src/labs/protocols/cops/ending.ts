// What the latest gets returned.
import { type Ending, type NodeId, type Observation, requestMove, type Trace } from "../lab-kit";
import { findInconsistentRead, findStaleGet } from "./properties";
import { clients, type CopsTypes, type Entry, get } from "./state";

interface Result {
  readonly client: NodeId;
  readonly entry: Entry;
}

/** Returns the results of every completed get, oldest first. */
const resultsIn = ({ steps }: Trace<CopsTypes>): readonly Result[] =>
  steps.flatMap(({ node: client = "", before, states }) => {
    const isAnswered = before[client]?.operation?.type === "get" && states[client]?.operation === null;
    return isAnswered ? (states[client]?.results ?? []).map((entry) => ({ client, entry })) : [];
  });

const absences: Readonly<Record<string, string>> = { photo: "finds no photo", post: "is not shown the post yet" };

function observationOf({ client, entry: { key, value, version } }: Result): Observation {
  const text = (version === 0 && absences[key]) || `reads the ${key}: “${value}”`;
  return { who: client, face: client === "Alice" ? "long hair" : "short hair", text };
}

export const ending: Ending<CopsTypes> = {
  observe(view) {
    const [earlier, latest] = resultsIn(view).slice(-2);
    if (!earlier || !latest) return [earlier && observationOf(earlier)];
    const disagree = earlier.entry.key === latest.entry.key && earlier.entry.version !== latest.entry.version;
    const isWrong =
      findInconsistentRead(view) !== undefined ||
      findStaleGet(view) !== undefined ||
      (disagree && earlier.client !== latest.client);
    return [observationOf(earlier), { ...observationOf(latest), isWrong }];
  },
  /** Both clients look at a contested key. Otherwise Bob looks for the latest link, and follows it to the photo. */
  followUp(view) {
    const { workload } = view.settings;
    const results = resultsIn(view);
    if (workload === "conflict") {
      const reader = clients.find((client) => results.every((result) => result.client !== client));
      return reader === undefined ? undefined : requestMove(reader, get("event"));
    }
    if (workload !== "photo" && workload !== "chain") return undefined;
    const link = workload === "chain" ? "post" : "album";
    const { key, version } = results.at(-1)?.entry ?? {};
    const isUnseen = key === undefined || (key === "album" && version === 0 && results.length === 1);
    if (isUnseen) return requestMove("Bob", get(link));
    return key === link && version !== 0 ? requestMove("Bob", get("photo")) : undefined;
  },
};
