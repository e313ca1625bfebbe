// What the leaders have had chosen or, once two of them overlap, what their clients are told.
import { type Ending, majority, type Observation, type Operation, type PlayView, requestMove } from "../lab-kit";
import { findDoubleChoice, findRivals } from "./properties";
import { decreeText, isSameDecree, lawName, lawOf, missedLaw, type Parliament, type Vote } from "./state";

/** Lists the choices for one entry: one that was chosen twice, or else the last. */
function choicesIn({ nodes, stateOf }: PlayView<Parliament>): readonly Observation[] {
  const priests = nodes.map(stateOf);
  const votes = priests.flatMap(({ cast }) => cast);
  const number = findDoubleChoice(priests)?.one.number ?? Math.max(...votes.map((vote) => vote.number));
  const votesIn = (ballot: number): readonly Vote[] =>
    votes.filter((vote) => vote.number === number && vote.ballot === ballot);
  const ballots = [...new Set(votes.map(({ ballot }) => ballot))].toSorted((a, b) => a - b);
  const chosen = ballots.flatMap((ballot) => votesIn(ballot)[majority(nodes) - 1] ?? []);
  return chosen.map(({ ballot, decree }, at) => {
    const name = `“${decreeText(decree)}”`;
    const isWrong = chosen[0] && !isSameDecree(decree, chosen[0].decree);
    return {
      // Ballots belong to the priests in rotation.
      who: nodes[(ballot - 1) % nodes.length] ?? "",
      text: at > 0 && !isWrong ? `recovers ${name} as entry ${number}` : `gets ${name} chosen as entry ${number}`,
      isWrong,
    };
  });
}

function replyTo(operation: Operation, operations: readonly Operation[]): Observation {
  const who = "Client";
  if (operation.returned === undefined) return { who, text: "is waiting for a reply", isWaiting: true };
  const law = lawOf(operation);
  const item = law === undefined ? "nothing" : `“${lawName(law)}”`;
  return operation.kind === "read"
    ? { who, text: `reads ${item} as the latest entry`, isWrong: missedLaw(operation, operations) !== undefined }
    : { who, text: `is told: ${item} is added` };
}

export const ending: Ending<Parliament> = {
  observe: (view) =>
    findRivals(view.states) ? view.operations.slice(-2).map((one) => replyTo(one, view.operations)) : choicesIn(view),
  /** Separates two overlapping leaders, writes to the new one, and reads from the old one. */
  followUp({ states, stateOf, connected }) {
    const rivals = findRivals(states);
    if (!rivals) return undefined;
    const { first, second } = rivals;
    if (![first, second].every((id) => stateOf(id).reign?.answered === null)) return undefined;
    if (connected(first, second)) return { kind: "cut", links: [[first, second]] };
    return stateOf(second).asked === 0
      ? requestMove(second, { type: "pass", law: `${second}1` })
      : requestMove(first, { type: "read" });
  },
};
