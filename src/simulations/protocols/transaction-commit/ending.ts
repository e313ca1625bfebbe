// How a transaction turns out for its participants.
import type { Ending } from "../lab-kit";
import { outcome, phase } from "./outcomes";
import { goodsAt } from "./stakes";
import type { CommitTypes, Server } from "./state";

const hasDecided = (server: Server | undefined): boolean =>
  server?.participant === "committed" || server?.participant === "aborted";

export const ending: Ending<CommitTypes> = {
  outcome,
  phase,
  observe({ steps, stateOf }) {
    const decided = steps.flatMap(({ node, before, states }) =>
      node !== undefined && hasDecided(states[node]) && !hasDecided(before[node]) ? [node] : [],
    );
    const [first] = decided;
    return decided.map((node) => {
      const { participant } = stateOf(node);
      const { name, verb } = goodsAt(node);
      const isWrong = first !== undefined && participant !== stateOf(first).participant;
      const deed = participant === "committed" ? `${verb}s` : `does not ${verb}`;
      return { who: node, text: `${deed} your ${name}`, isWrong };
    });
  },
};
