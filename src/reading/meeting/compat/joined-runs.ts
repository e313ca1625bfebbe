// 0.14.0 showed a remark and the run that joined it as one stop, so its talks have an entry only for the remark.
import { remarkStopId, type Talk, withEntry } from "../../path/talk";
import type { Remark } from "../../remarks/remark";

/** Puts each such run directly after its remark, or leaves it out with it, until the presenter decides on the run. */
export const withJoinedRuns = (stored: Talk, reading: string, remarks: readonly Remark[] = []): Talk =>
  remarks.reduce((talk, { id, joinedTo }) => {
    const entry = joinedTo === undefined ? undefined : talk[remarkStopId(reading, joinedTo)];
    const stop = remarkStopId(reading, id);
    if (!entry || (talk[stop]?.isIncluded ?? talk[stop]?.position) !== undefined) return talk;
    const { isIncluded, position } = entry;
    return withEntry(talk, stop, { isIncluded, position: position === undefined ? undefined : position + 0.5 });
  }, stored);
