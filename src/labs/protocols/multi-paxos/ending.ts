// What the leaders have had chosen for one entry: one that was chosen twice, or else the last.
import { type Ending, majority } from "../lab-kit";
import { findDoubleChoice } from "./properties";
import { decreeText, isSameDecree, type Parliament, type Vote } from "./state";

export const ending: Ending<Parliament> = {
  observe({ nodes, stateOf }) {
    const priests = nodes.map(stateOf);
    const votes = priests.flatMap(({ cast }) => cast);
    const number = findDoubleChoice(priests)?.one.number ?? Math.max(...votes.map((vote) => vote.number));
    const votesIn = (ballot: number): readonly Vote[] =>
      votes.filter((vote) => vote.number === number && vote.ballot === ballot);
    const ballots = [...new Set(votes.map(({ ballot }) => ballot))].toSorted((a, b) => a - b);
    const chosen = ballots.flatMap((ballot) => votesIn(ballot)[majority(nodes) - 1] ?? []);
    return chosen.map(({ ballot, decree }) => ({
      // Ballots belong to the priests in rotation.
      who: nodes[(ballot - 1) % nodes.length] ?? "",
      text: `gets “${decreeText(decree)}” chosen as entry ${number}`,
      isWrong: chosen[0] && !isSameDecree(decree, chosen[0].decree),
    }));
  },
};
