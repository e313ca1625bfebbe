// What the processes have decided, in the order in which they did.
import { type Ending, joinList } from "../lab-kit";
import { type FlpTypes, hasVoted, valueName } from "./state";
import { possibleDecisions } from "./valency";

export const ending: Ending<FlpTypes> = {
  // The valency at the moment when every process has voted or abstained in round 1.
  outcome(view) {
    const step = view.steps.find(({ states }) => Object.values(states).every(hasVoted));
    const [only, other] = step ? possibleDecisions(step, view) : [];
    if (only === undefined) return undefined;
    const votes = view.steps.flatMap(({ node, sent }) => {
      const vote = sent.find(({ message }) => message.type === "Vote" && message.round === 1)?.message.value ?? null;
      return vote === null ? [] : `${node} votes for ${valueName(vote)}`;
    });
    const cause = joinList(votes) || "All three abstain";
    return other === undefined
      ? {
          name: `${valueName(only)} must win`,
          tone: "plain",
          sentence: `${cause}, so only ${valueName(only)} can win.`,
        }
      : { name: "still open", tone: "waiting", sentence: `${cause}, and either drink can still win.` };
  },
  observe({ steps }) {
    const decisions = steps.flatMap(({ node = "", before, states }) => {
      const value = states[node]?.decision ?? null;
      return value !== null && before[node]?.decision === null ? [{ node, value }] : [];
    });
    return decisions.map(({ node, value }) => ({
      who: node,
      text: `has decided on ${valueName(value)}`,
      isWrong: value !== decisions[0]?.value,
    }));
  },
};
