// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { MemcacheTypes, State } from "#simulations/protocols/memcache/state";
import { liveStates, recovery } from "../../recovery/recovery";

export const memcache = recovery<State, MemcacheTypes["message"]>({
  scenarios: ["figure-1", "remote-marker"],
  finished: (world) =>
    liveStates(world).every(({ phase, pending }) => phase === "idle" && pending.every((to) => !world.nodes[to]?.up)),
  blocks: [
    {
      reason: "§5 concedes that a read can be stale if its remote marker is lost.",
      violates: "ownWrite",
      when: (fault) => fault.kind === "restart" && fault.node === "Pool",
    },
    {
      reason:
        "§5: every write goes to the master database. Failover is not modelled, so web servers wait for the master database to return.",
      when: (fault) => fault.kind === "crash" && fault.node === "DB",
    },
  ],
});
