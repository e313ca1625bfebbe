// ZooKeeper, §2.4.
import type { LockRecipeTypes } from "#simulations/protocols/locks-zookeeper/state";
import type { Referees } from "../../referees/referee";

export const zookeeperLock: Referees<LockRecipeTypes, "phase" | "p" | "znodes" | "ended" | "session" | "sessions"> = {
  // A client holds the lock from taking it until it unlocks or the session ends, even if it restarts in between.
  exclusive: ({ nodes, moments, steps }) =>
    moments.some(({ states }, index) => {
      const { ended, sessions } = states["ZK"]!;
      const holds = (client: string): boolean => {
        const last = steps.findLast(
          (step) =>
            step.index < index &&
            step.node === client &&
            (step.after.phase === "holding" || step.request?.type === "unlock"),
        );
        const isSuperseded = (last?.after.session ?? 1) < (sessions?.[client] ?? 1);
        return last?.after.phase === "holding" && !isSuperseded && !ended.includes(client);
      };
      return nodes.filter(holds).length > 1;
    }),
  noOrphan: ({ everHeld }) => {
    const owners = new Map(everHeld.flatMap(({ state }) => state.znodes.map(({ n, owner }) => [n, owner] as const)));
    return everHeld.some(({ node, state }) => state.phase === "watch" && owners.get(state.p) === node);
  },
};
