// Fast Paxos as specified in TLA+ by L. N. X. Terry and G. Gandhi (tlaplus/Examples, SimplifiedFastPaxos): one
// coordinator, hence no phase 1, and a grow-only set of messages. After a collision it waits for a whole fast quorum
// and takes the majority's value. The simulation follows the paper instead: a classic quorum's last votes suffice,
// phase 1 can start a new round, and messages may be lost.
import type { PartsModel, PartsRule } from "#simulator/kernel/parts";

interface Acceptor {
  readonly ballot: number;
  readonly voted: number;
  readonly value: number | null;
}
/** A ballot's proposal; "any" opens a fast ballot. */
type Proposal = number | "any" | null;
/** Each acceptor's vote in a ballot. */
type Votes = readonly (number | null)[];
type Value = Acceptor | Proposal | Votes;

export interface Sizes {
  readonly acceptors: number;
  readonly values: number;
  /** The highest ballot. No message has ballot 0. */
  readonly ballotMax: number;
  readonly fast: readonly number[];
  /** The size of a classic quorum. */
  readonly quorum: number;
  readonly fastQuorum: number;
}

export function simplifiedFastPaxos({
  acceptors,
  values,
  ballotMax,
  fast,
  quorum,
  fastQuorum,
}: Sizes): PartsModel<Value> {
  const range = (size: number): readonly number[] => Array.from({ length: size }, (_, index) => index);
  const ballots = range(ballotMax + 1).slice(1);
  const classic = ballots.filter((b) => !fast.includes(b));
  const fastQuorums = subsets(range(acceptors), fastQuorum);

  /** Records acceptor `a`'s vote for `v` in ballot `b`. */
  const vote = (
    state: Value | undefined,
    votes: Value | undefined,
    a: number,
    b: number,
    v: number,
  ): readonly Value[] => [{ ...(state as Acceptor), ballot: b, voted: b, value: v }, (votes as Votes).with(a, v)];

  const rules = ballots.flatMap((b): PartsRule<Value>[] => [
    ...range(acceptors).map((a): PartsRule<Value> => ({
      name: `${fast.includes(b) ? "FastPropose" : "ClassicAccepted"}(${a}, ${b})`,
      parts: [`2a${b}`, `a${a}`, `2b${b}`],
      next: ([proposed = null, state, votes]) => {
        const { ballot, value } = state as Acceptor;
        if (proposed === null || ballot > b) return [];
        if (proposed !== "any") return [[proposed, ...vote(state, votes, a, b, Number(proposed))]];
        if ((votes as Votes)[a] !== null) return [];
        return range(values)
          .filter((v) => value === null || value === v)
          .map((v) => [proposed, ...vote(state, votes, a, b, v)]);
      },
    })),
    {
      name: `Decide(${b})`,
      parts: [`2b${b}`, "decision"],
      next: ([votes = null]) => decided(votes as Votes, fast.includes(b) ? fastQuorum : quorum).map((v) => [votes, v]),
    },
  ]);
  return {
    parts: [
      ...range(acceptors).map((a) => ({ name: `a${a}`, init: { ballot: 0, voted: 0, value: null } })),
      ...ballots.flatMap((b) => [
        { name: `2a${b}`, init: null },
        { name: `2b${b}`, init: range(acceptors).map(() => null) },
      ]),
      { name: "decision", init: null },
      { name: "cValue", init: null },
    ],
    rules: [
      ...rules,
      ...fast.map((b): PartsRule<Value> => ({ name: `FastAny(${b})`, parts: [`2a${b}`], next: () => [["any"]] })),
      ...classic.flatMap((b) =>
        fast
          .filter((f) => f < b)
          .map((f): PartsRule<Value> => ({
            name: `ClassicAccept(${b}, ${f})`,
            parts: [`2b${f}`, `2a${b}`, "cValue"],
            next: ([votes = null, proposed, taken]) =>
              proposed !== null
                ? []
                : fastQuorums
                    .flatMap((members) => afterCollision(members.map((a) => (votes as Votes)[a] ?? null)))
                    .filter((v) => taken === null || taken === v)
                    .map((v) => [votes, v, v]),
          })),
      ),
    ],
    properties: [
      {
        id: "agreement",
        title: "At most one value is chosen",
        kind: "always",
        parts: ballots.map((b) => `2b${b}`),
        holds: (all) =>
          new Set(all.flatMap((votes, at) => decided(votes as Votes, fast.includes(at + 1) ? fastQuorum : quorum)))
            .size <= 1,
      },
    ],
  };
}

const subsets = (of: readonly number[], size: number): readonly (readonly number[])[] =>
  size === 0 ? [[]] : of.flatMap((first, at) => subsets(of.slice(at + 1), size - 1).map((rest) => [first, ...rest]));

const count = (votes: Votes, value: number | null): number => votes.filter((one) => one === value).length;
const valuesIn = (votes: Votes): readonly number[] => [...new Set(votes.flatMap((one) => one ?? []))];
const decided = (votes: Votes, quorum: number): readonly number[] =>
  valuesIn(votes).filter((v) => count(votes, v) >= quorum);

/**
 * Returns the values that the coordinator may propose after a fast quorum's votes collide: the majority's value, or any
 * voted value if there is no majority.
 */
function afterCollision(votes: Votes): readonly number[] {
  const all = valuesIn(votes);
  if (votes.includes(null) || all.length < 2) return [];
  const most = all.filter((v) => count(votes, v) > Math.floor(votes.length / 2));
  return most.length > 0 ? most : all;
}
