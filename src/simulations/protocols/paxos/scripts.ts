// The orders of events that several scenarios share.
import { cue, type Cue } from "../lab-kit";
import type { Cast, Settings } from "./state";

/** Runs phase 1 with `others`, after which the president proposes a decree and votes for it. */
export const openBallot = (president: string, decree: string, ...others: readonly string[]): readonly Cue[] => [
  cue.request(president, { decree }),
  ...others.flatMap((other) => [
    cue.deliver("NextBallot", president, other),
    cue.deliver("LastVote", other, president),
  ]),
];

/** Lets `rival` win the voter's promise just before `president` asks for its vote. */
export const preempt = (rival: string, president: string, voter = "Γ"): readonly Cue[] => [
  cue.deliver("NextBallot", rival, voter),
  cue.deliver("BeginBallot", president, voter),
  cue.deliver("LastVote", voter, rival),
  cue.deliver("HigherBallot", voter, president),
  cue.timer(president),
];

/** Like `preempt`, but fair: every message is delivered before the president times out. */
export const preemptFairly = (rival: string, president: string, voter = "Γ"): readonly Cue[] => [
  ...preempt(rival, president, voter).slice(0, -1),
  cue.deliver("NextBallot", rival, president),
  cue.deliver("LastVote", president, rival),
  cue.timer(president),
];

/** Returns the stories of three servers in a cast's names. The witness stands between the two that lead. */
export function scriptsFor({ priests: [first, rival, witness], decrees: [own, other] }: Cast) {
  /** Runs a ballot among the pair that the setting `asks` names. Each pair is a leader and the server that it asks. */
  function ballotAmong(
    pairs: Readonly<Record<Settings["asks"], readonly [string, string]>>,
    start: (leader: string) => Cue,
  ): readonly Cue[] {
    const lines: readonly ((leader: string, asked: string) => Cue)[] = [
      start,
      (leader, asked) => cue.deliverLatest("NextBallot", leader, asked),
      (leader, asked) => cue.deliverLatest("LastVote", asked, leader),
      (leader, asked) => cue.deliverLatest("BeginBallot", leader, asked),
    ];
    return lines.map((line) =>
      cue.bySetting("asks", Object.fromEntries(Object.entries(pairs).map(([name, pair]) => [name, line(...pair)]))),
    );
  }
  const proposed = openBallot(first, own, witness);
  const chosen = [...proposed, cue.deliver("BeginBallot", first, witness)];
  const succession = [...openBallot(rival, other, witness), cue.deliver("BeginBallot", rival, witness)];
  // The first request for the witness's vote is still on its way when the rival proposes.
  const overtaking = [...proposed, ...openBallot(rival, other, witness)];
  const threeLoneVotes = [...overtaking, ...openBallot(witness, own, first)];
  const challenge = ballotAmong({ left: [witness, first], outer: [rival, first], right: [rival, witness] }, (leader) =>
    cue.request(leader, { decree: other }),
  );
  const retry = ballotAmong({ left: [first, witness], outer: [first, rival], right: [rival, witness] }, (leader) =>
    cue.timer(leader, "patience"),
  );
  return {
    leaderLeaves: [...chosen, cue.crash(first), ...succession],
    powerCut: [...chosen, cue.crash(first), cue.crash(witness), cue.restart(witness), ...succession],
    askAfterChoice: [...chosen, ...challenge],
    askAfterThreeVotes: [...threeLoneVotes, ...retry],
    // Three ballots each get only their leader's vote, two of them for one value. The fourth passes the other.
    falseMajority: [
      ...threeLoneVotes,
      cue.timer(first),
      cue.deliverLatest("NextBallot", first, rival),
      cue.deliver("LastVote", rival, first),
      cue.deliver("BeginBallot", first, rival),
    ],
    lateLetter: [...overtaking, cue.deliver("BeginBallot", first, witness), cue.deliver("BeginBallot", rival, witness)],
    lostLetter: [
      ...overtaking,
      cue.drop("BeginBallot", first, witness),
      cue.drop("NextBallot", first, rival),
      cue.deliver("BeginBallot", rival, witness),
      cue.crash(witness),
      cue.timer(first),
      cue.deliver("NextBallot", first, rival),
      cue.deliver("LastVote", rival, first),
      cue.deliver("BeginBallot", first, rival),
    ],
    duel: [
      ...openBallot(first, own, witness, rival),
      cue.request(rival, { decree: other }),
      ...preemptFairly(rival, first, witness),
      ...preemptFairly(first, rival, witness),
      ...preemptFairly(rival, first, witness),
    ],
  };
}
