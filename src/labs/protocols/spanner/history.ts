// What each replica has done, recorded for the invariants where no crash, abort or edited handler can change it.
import { type HistoryVariables, type LocalStep, trackLease } from "../lab-kit";
import { groupOf, holdsLease, type SpannerTypes } from "./state";

/** A read-write transaction's id, such as "A1.u2". */
const isUpdate = (id: string): boolean => id.includes(".u");

/** Returns the read-write transactions that read the row in this step, each with the timestamp that it was given. */
function rowReads({ self, before, after, sent }: LocalStep<SpannerTypes>) {
  const group = groupOf(self);
  const remote = sent.flatMap(({ message }) => (message.type === "found" ? [message] : []));
  const at = after.open?.found[group];
  const local = after.open && at !== undefined ? [{ id: after.open.id, at }] : [];
  // A transaction that reads its last row here begins to commit in the same step, and may even finish.
  const committing = [after.task?.id, after.log.entries.at(-1)?.id].flatMap((id) =>
    id !== undefined &&
    (id === before.open?.id || after.done.updates > before.done.updates) &&
    id.startsWith(`${self}.`)
      ? [{ id, at: undefined }]
      : [],
  );
  return [...remote, ...local, ...committing].filter(({ id }) => isUpdate(id));
}

export const historyVariables: HistoryVariables<SpannerTypes> = {
  // A leader relies on its lease until TT.now().latest reaches the end of it, whatever the true time is by then.
  led: (past, { self, after, settings, time }) =>
    trackLease(
      past,
      time,
      after.lease && holdsLease(after, self) ? after.lease.to - after.ahead - settings.epsilon : "released",
    ),
  // Versions are told apart by their writers, since a timestamp is unique only while timestamps increase.
  served: (past, step) =>
    rowReads(step).reduce((served, { id, at }) => {
      if (id in served || step.before.log.entries.some((entry) => entry.id === id)) return served;
      const version = step.after.log.entries.findLast(
        (entry) => entry.applied && entry.id !== id && (at === undefined || entry.at === at),
      );
      return { ...served, [id]: version?.id ?? null };
    }, past),
  assigned: (past, { before, after, message }) => {
    const entry = after.log.entries.at(-1);
    const isCopied = message?.type === "accept" || message?.type === "lease vote";
    if (past.length > 1 || !entry || isCopied || before.log.entries.some(({ id }) => id === entry.id)) return past;
    return [
      ...past.filter(({ id, at }) => id !== entry.id && at >= entry.at),
      { id: entry.id, at: entry.at, ballot: after.log.ballot },
    ];
  },
};
