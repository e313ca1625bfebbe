// What the reader last saw, beside the answer that it should agree with.
import { type Ending, type Observation, type Operation, requestMove, type Trace } from "../lab-kit";
import { isInSequence, updatesIn } from "./properties";
import { type ChainTypes, master, updateName, updatesText } from "./state";

/** Returns the history that a query returned, or that an update extends. */
const answered = ({ operations }: Trace<ChainTypes>): readonly Operation[] =>
  operations.filter(({ returned }) => returned !== undefined);

function observationOf(operation: Operation): Observation {
  const updates = updatesIn(operation);
  if (operation.kind !== "read")
    return { who: "Writer", face: "long hair", text: `is told: “${updateName(updates.at(-1) ?? 0)}” is saved` };
  return { who: "Reader", face: "short hair", text: `sees ${updates.length > 0 ? updatesText(updates) : "nothing"}` };
}

export const ending: Ending<ChainTypes> = {
  // Compares the first query with the first update.
  outcome({ operations }) {
    const read = operations.find(({ kind }) => kind === "read");
    const write = operations.find(({ kind }) => kind !== "read");
    if (!read) return undefined;
    if (!write || write.invoked > read.invoked)
      return { name: "not sent", tone: "plain", sentence: "Nothing has been sent yet, so the reader sees nothing." };
    const update = updatesText(updatesIn(write));
    if (updatesIn(read).length > 0)
      return { name: "seen", sentence: `${update} has reached the server that answers, so the reader sees it.` };
    const unseen = `${update} has not reached the tail, so the reader sees nothing`;
    return (write.returned ?? Infinity) < read.invoked
      ? { name: "saved, yet not seen", sentence: `${unseen}, although the writer has been told that it is saved.` }
      : { name: "not seen, not confirmed", tone: "waiting", sentence: `${unseen}, and the writer is still waiting.` };
  },
  observe(view) {
    const operations = answered(view);
    const read = operations.findLast(({ kind }) => kind === "read");
    const write = operations.findLast(({ kind }) => kind !== "read");
    if (!read) return [write && observationOf(write)];
    const seen = updatesIn(read);
    const lacksPartOf = (other: Operation): boolean => updatesIn(other).some((update) => !seen.includes(update));
    const missed = operations.find((other) => (other.returned ?? 0) < read.invoked && lacksPartOf(other));
    if (!missed && !isInSequence(seen))
      return [{ ...observationOf(read), text: `sees ${updatesText(seen)}, out of sequence`, isWrong: true }];
    const earlier = missed ?? write;
    const sight = seen.length > 0 ? `${missed ? "only " : ""}${updatesText(seen)}` : "nothing";
    const text = `${missed ? "then sees" : "sees"} ${sight}`;
    return [earlier && observationOf(earlier), { ...observationOf(read), text, isWrong: missed !== undefined }];
  },
  followUp(view) {
    const last = answered(view)
      .toSorted((a, b) => (a.returned ?? 0) - (b.returned ?? 0))
      .at(-1);
    const tail = view.stateOf(master).chain.at(-1);
    if (tail === undefined) return undefined;
    const hasNews = last?.kind === "write" || !isInSequence(view.stateOf(tail).history);
    return hasNews ? requestMove(tail, { type: "read" }) : undefined;
  },
};
