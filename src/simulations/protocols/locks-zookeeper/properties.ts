// What the lock recipe guarantees (§2.4).
import type { HistoryVariables, Snapshot } from "../lab-kit";
import { awaitedOrphan, type LockRecipeTypes, znodeName } from "./state";

export const historyVariables: HistoryVariables<LockRecipeTypes> = {
  // A holder that restarts forgets the lock, but keeps it for as long as its session lasts.
  heldIn: (past, { after, request }) =>
    after.phase === "holding"
      ? (after.session ?? 1)
      : request?.type === "unlock" || after.phase === "expired"
        ? 0
        : past,
  owners: (past, { before, after }) => {
    const created = after.znodes.find(({ n }) => n > before.n);
    return created ? [...past, created.owner] : past;
  },
  expired: (past, { kind, before, after }) =>
    before.ended === after.ended
      ? past
      : after.ended.filter((client) => past.includes(client) || (kind === "timer" && !before.ended.includes(client))),
};

/** Finds a client that waits for its own znode. `isGone` means that the znode has been deleted in the meantime. */
export function findOrphanWaiter(run: Snapshot<LockRecipeTypes>) {
  for (const [client, { phase, p }] of Object.entries(run.states)) {
    const orphan = awaitedOrphan(client, run);
    if (orphan) return { client, orphan: znodeName(orphan.n), isGone: false };
    if (phase === "watch" && run.stateOf("ZK").owners[p - 1] === client)
      return { client, orphan: znodeName(p), isGone: true };
  }
  return undefined;
}

export function liveHolders({ states, stateOf }: Snapshot<LockRecipeTypes>): readonly string[] {
  const { ended, sessions } = stateOf("ZK");
  return Object.entries(states).flatMap(([id, { heldIn }]) =>
    heldIn >= (sessions?.[id] ?? 1) && !ended.includes(id) ? id : [],
  );
}

/** Whether every client has joined the queue, and the owner of the last znode in it holds the lock. */
export function isLastServed(run: Snapshot<LockRecipeTypes>): boolean {
  const { znodes, owners } = run.stateOf("ZK");
  const last = znodes.at(-1);
  if (!last || new Set(owners).size < Object.keys(run.states).length - 1) return false;
  return run.stateOf(last.owner).n === last.n && liveHolders(run).includes(last.owner);
}

/** Whether a client whose session has expired, and a later one, both believe that they hold the lock. */
export function hasUnawareHolder({ states, stateOf, down }: Snapshot<LockRecipeTypes>): boolean {
  const believers = Object.keys(states).filter((id) => stateOf(id).phase === "holding" && !down.includes(id));
  return believers.some(
    (id) => stateOf("ZK").expired.includes(id) && believers.some((other) => stateOf(other).n > stateOf(id).n),
  );
}
