// What the latest gets returned.
import { type Ending, type NodeId, type Observation, receives, requestMove, type Trace } from "../lab-kit";
import { findInconsistentRead, findPrematureWrite, findStaleGet } from "./properties";
import { clients, type CopsTypes, type Entry, faceOf, get } from "./state";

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
  return { who: client, face: faceOf(client), text };
}

export const ending: Ending<CopsTypes> = {
  /** Says what Bob's first look at the album found. */
  outcome({ steps, settings }) {
    const look = steps.find(receives("Value", "Bob"));
    const album = look?.stateOf("Bob").results.find(({ key }) => key === "album");
    if (settings.workload !== "photo" || !look || !album) return undefined;
    if (album.version === 0)
      return {
        name: "old album",
        tone: "plain",
        sentence: "Bob asked before the east had both writes, so he gets the old album, which has no link.",
      };
    if (findPrematureWrite(look))
      return { name: "broken link", sentence: "Bob gets the new album before its photo, so its link leads nowhere." };
    return steps.slice(0, look.index).some((step) => findPrematureWrite(step))
      ? {
          name: "broken earlier",
          sentence: "The east showed a broken link until the photo arrived. Bob missed it only by luck.",
        }
      : { name: "new album", sentence: "The photo has reached E1, so Bob gets the new album." };
  },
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
    if (key === undefined) return requestMove("Bob", get(link));
    return key === link && version !== 0 ? requestMove("Bob", get("photo")) : undefined;
  },
};
