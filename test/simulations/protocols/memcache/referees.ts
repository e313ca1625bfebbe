// Scaling Memcache at Facebook, §3.2.1, §4.1 and §5.
import type { MemcacheTypes } from "#simulations/protocols/memcache/state";
import type { Referees } from "../../referees/referee";
import { conflict, sentOfType } from "../../referees/relations";

const versionOf = (value: "old" | "new" | number): number => (value === "old" ? 0 : value === "new" ? 1 : value);

export const memcache: Referees<MemcacheTypes, "value" | "token" | "pending" | "phase" | "seen" | "marker"> = {
  fresh: ({ moments, steps }) =>
    moments.some(({ states, inFlight, up }, at) => {
      // A write owes no invalidation until it has reached the database.
      const hasReachedDatabase = (writer: string): boolean => {
        const own = steps.filter(({ index, node, from }) => index < at && (node === writer || from === writer));
        const since = own.slice(own.findLastIndex(({ request }) => request?.type === "write"));
        return since.some(({ received }) => received?.type === "Update");
      };
      const isOwed = Object.entries(states).some(
        ([node, { pending, phase }]) => pending.length > 0 || (phase === "update" && hasReachedDatabase(node)),
      );
      const isInFlight = inFlight.some(({ message }) => message.type === "Delete" || message.type === "Put");
      if (isOwed || isInFlight || !up.includes("Cache")) return false;
      return states["Cache"]!.value !== null && states["Cache"]!.value !== states["DB"]!.value;
    }),
  noHerd: ({ steps }) =>
    conflict(
      sentOfType(steps, "Select").flatMap(({ step: { node, after } }) =>
        after.token === null ? [] : [[after.token, node] as const],
      ),
    ),
  // Until a write's own delete reaches the pool, its marker can be lost in a crash, or to the delete of an earlier one.
  ownWrite: ({ steps }) =>
    steps.some(({ index, node, from, before, after: { seen } }) => {
      if (before.seen !== null || seen === null || from === "Gutter") return false;
      const past = steps.filter((step) => step.index < index);
      const writes = past.filter((step) => step.node === node && step.request?.type === "write");
      return writes.some((write, earlier) => {
        const since = past.filter((step) => step.index > write.index);
        const own = since.filter((step) => step.node === node);
        const during = own.slice(0, own.findIndex(({ after }) => after.phase === "idle") + 1);
        const isInterrupted = during.some(({ kind }) => kind === "fire" || kind === "crash");
        const mayLackMarker = since.some(
          (step) =>
            step.before.marker &&
            (step.kind === "crash" || !step.after.marker) &&
            !since.some(
              ({ index: at, node: to, received }) =>
                at <= step.index && to === "Pool" && received?.type === "Delete" && received.id >= earlier,
            ),
        );
        // With two writers, the database numbers the writes.
        const versions = during.flatMap(({ received }) =>
          received?.type === "Updated" ? (received.version ?? []) : [],
        );
        return !isInterrupted && !mayLackMarker && versionOf(seen) < Math.max(earlier + 1, ...versions);
      });
    }),
  // A region of its own, or a second writer, is outside the claim.
  current: ({ steps, moments }) =>
    !("Replica" in moments[0]!.states) &&
    !steps.some(({ sent }) => sent.some(({ message }) => "write" in message)) &&
    steps.some(({ index, node, before, after: { seen } }) => {
      if (before.seen !== null || seen === null) return false;
      const began = steps.findLast((step) => step.index < index && step.node === node && step.request)!.index;
      const completed = steps.filter(
        (step) =>
          step.index < began && step.kind !== "crash" && step.before.phase === "delete" && step.after.phase === "idle",
      );
      return versionOf(seen) < completed.length;
    }),
};
