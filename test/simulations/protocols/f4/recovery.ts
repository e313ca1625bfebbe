// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { type F4Node, type Message, nodeIds } from "#simulations/protocols/f4/state";
import { liveStates, recovery } from "../../recovery/recovery";

const smallStripe = { data: 2, parity: 2 };

export const f4 = recovery<F4Node, Message>({
  scenarios: ["one-read", "lost-disk", "rebuild", "deleted", "volume-locks"].map((scenario) => ({
    scenario,
    parameters: smallStripe,
  })),
  finished: (world, { repair }) =>
    liveStates(world).every((state) => {
      if (state.role === "cell") return !repair || !Object.values(state.disk.volumes).flat().includes(null);
      if (state.role !== "router") return true;
      const { home, deleting, deleted, last } = state.disk;
      const hasFailed = last !== null && last.text === null && !deleted.includes(last.blob);
      return state.memory === null && deleting === null && !hasFailed && home === nodeIds.a;
    }),
  blocks: [
    {
      reason: "§5.3 does not say how keys are replicated. Here, a deletion waits for every replica of the key store.",
      when: (fault, { nodes }) => {
        const router = nodes[nodeIds.router]?.state;
        return (
          fault.kind === "crash" &&
          fault.node.startsWith("Keys") &&
          router?.role === "router" &&
          router.disk.deleting !== null
        );
      },
    },
    {
      reason: "§5.3 leaves repairs to the rebuilders, and this simulation has only one.",
      when: (fault) => fault.kind === "crash" && fault.node === nodeIds.rebuilder,
    },
    {
      reason:
        "§4 leaves hot storage to Haystack. Here it is a single node, and neither its requests nor the migration are retried.",
      when: (fault, { nodes }) => {
        const router = nodes[nodeIds.router]?.state;
        if (router?.role !== "router" || router.memory !== null) return false;
        return router.disk.home === nodeIds.haystack || (fault.kind === "restart" && fault.node === nodeIds.haystack);
      },
    },
  ],
  steps: 80,
});
