// What a reader sees after the latest write or, without a write, how much work the database has.
import { type Ending, formatCount, receives, requestMove, type Trace } from "../lab-kit";
import { faceOf, isRemoteRegion, type MemcacheTypes, valueName, versionOf, webServers } from "./state";

/** Returns the latest read that began after the database's latest write, with the step that answered it, if any. */
function readAfterWrite({ steps }: Trace<MemcacheTypes>) {
  const written = steps.findLastIndex(({ before, stateOf }) => before["DB"]?.value !== stateOf("DB").value);
  const start = steps.findLast(({ index, request }) => index > written && request?.type === "read");
  const reader = start?.node;
  if (!start || reader === undefined) return undefined;
  return {
    reader,
    seen: steps
      .slice(start.index)
      .find((step) => step.stateOf(reader).phase === "idle")
      ?.stateOf(reader).seen,
  };
}

const hasWrite = ({ stateOf }: Trace<MemcacheTypes>): boolean => versionOf(stateOf("DB").value) > 0;

export const ending: Ending<MemcacheTypes> = {
  /** Says what becomes of the first set, if a write has replaced its value. */
  outcome({ steps, stateOf }) {
    const set = steps.find(receives("Set", "Cache"));
    if (set?.message?.type !== "Set" || set.message.value === stateOf("DB").value) return undefined;
    const { value } = set.message;
    const old = `“${valueName(value)}”`;
    if (set.stateOf("Cache").value !== value)
      return { name: "refused", sentence: `A delete has cancelled the lease, so the cache refuses ${old}.` };
    return stateOf("Cache").value === value
      ? { name: "stale for good", sentence: `The cache stores ${old} after the last delete, so nothing removes it.` }
      : { name: "deleted", tone: "plain", sentence: `The cache stores ${old}, but a delete is behind it.` };
  },
  observe(view) {
    const { steps, stateOf } = view;
    if (!hasWrite(view)) {
      const reads = steps.filter(({ request }) => request?.type === "read").length;
      const queries = steps.filter(({ message }) => message?.type === "Select").length;
      return [
        { who: "Cache", text: `gets ${formatCount(reads, "read")} of one key` },
        {
          who: "DB",
          text: `has to fetch it ${["not at all", "once", "twice"][queries] ?? `${queries} times`}`,
          isWrong: queries > 1,
        },
      ];
    }
    const value = stateOf("DB").value ?? "old";
    const truth = { who: "DB", text: `has saved Ann's status: “${valueName(value)}”` };
    const { reader, seen } = readAfterWrite(view) ?? {};
    if (reader === undefined) return [truth];
    const person = { who: reader, face: faceOf(reader) };
    if (seen === undefined || seen === null) return [truth, { ...person, text: "is reading it", isWaiting: true }];
    // A far region is repaired straight after the read.
    const isFinal = isRemoteRegion(view);
    return [truth, { ...person, text: `then sees “${valueName(seen)}”`, isWrong: seen !== value, isFinal }];
  },
  followUp(view) {
    const reader = webServers.find((node) => view.stateOf(node).phase === "idle" && !view.down.includes(node));
    const isUnread = hasWrite(view) && !readAfterWrite(view);
    return isUnread && reader !== undefined ? requestMove(reader, { type: "read" }) : undefined;
  },
};
