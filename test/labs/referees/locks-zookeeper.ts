// ZooKeeper, §2.4.
import type { LockRecipeTypes } from "../../../src/labs/protocols/locks-zookeeper/recipe";
import type { Referees } from "./referee";

export const zookeeperLock: Referees<LockRecipeTypes, "phase" | "p" | "znodes" | "ended" | "session" | "sessions"> = {
  exclusive: ({ nodes, moments }) =>
    moments.some(({ states }) => {
      const { ended, sessions } = states["ZK"]!;
      const isLive = (client: string): boolean =>
        !ended.includes(client) && states[client]!.session === sessions?.[client];
      return nodes.filter((client) => states[client]!.phase === "holding" && isLive(client)).length > 1;
    }),
  noOrphan: ({ moments }) =>
    moments.some(({ states }) =>
      states["ZK"]!.znodes.some(({ n, owner }) => states[owner]!.phase === "watch" && states[owner]!.p === n),
    ),
};
