// Three pictures of Tokyo that the reader plays: choosing its peers, watching it learn, and slowing its best link.
// Every caption is found in the run and takes its numbers from it.
import * as kit from "../chart-kit";
import type { Settings } from "./settings";
import { type Call, slowRoundTrip } from "./simulation";
import {
  callsOfTokyo,
  countCalls,
  favouriteOf,
  inHueOf,
  movingWeight,
  nameOf,
  nextDoor,
  peers,
  practice,
  slowCalls,
  slowedCalls,
  storySeed,
  switchOf,
  totalOf,
} from "./tokyo";
import {
  averageAfter,
  describePeers,
  earningsOf,
  letterOf,
  milliseconds,
  peerTable,
  score,
  type Tokyo,
  total,
} from "./tokyo-frame";
import { playCalls, rivalScores, rounds } from "./tokyo-game";
import { learnerMoves, linkMove } from "./tokyo-steering";
import { drawTokyo, hueOf, playAgain } from "./tokyo-view";

interface Frame extends Tokyo {
  readonly caption: kit.Headline;
  readonly next?: kit.NextMove | undefined;
}

const played = (change: number, compute: (moves: string, seed: number) => Frame) =>
  kit.definePicture<Settings, Frame>({
    seed: storySeed,
    ignoresSettings: true,
    motion: { change },
    compute: (_, seed, { text }) => compute(text, seed),
    next: ({ next }) => next,
    headline: ({ caption }) => caption,
    draw: drawTokyo,
    describe: (frame) => `${kit.plainText(frame.caption)} ${describePeers(frame)}`,
    table: peerTable,
  });

const rivalsOnce = kit.memoizeRecent(rivalScores);

/** A move is the digit of an arm, "?" for a random one, or `playAgain`, which reorders the peers. */
function playGame(moves: string, seed: number): Frame {
  const games = moves.split(playAgain);
  const random = (index: number): number => kit.keyedRandom(seed, kit.randomPurpose.clock, 1000 * games.length + index);
  const arms = [...peers.keys()];
  const order = games.length === 1 ? arms : arms.toSorted((a, b) => random(rounds + a) - random(rounds + b));
  const byHand = (games.at(-1) ?? "")
    .slice(0, rounds)
    .split("")
    .map((move, at) => (move === "?" ? kit.uniformIndex(random(at), peers.length) : Number(move)));
  const { calls, news } = playCalls(byHand);
  const last = calls.at(-1);
  const left = rounds - calls.length;
  if (left === 0) {
    const rivals = rivalsOnce();
    const caption = kit.rich`You earned ${total(totalOf(calls))}. Random choice earns ${total(rivals.random)}, and trying each peer, then calling the best so far, ${total(rivals.learner)}.`;
    return { calls, isAboutLast: true, game: { order, news, rivals }, caption };
  }
  const caption = last
    ? kit.rich`${kit.styled(`Peer ${letterOf(last.arm, order)}`, { colour: hueOf(last.arm, order) })} answers in ${milliseconds(last.roundTrip)}. ${earningsOf(last)}`
    : kit.rich`You have ${kit.formatCount(left, "call")}, and no idea where your peers are. Click one to call it.`;
  const next = { label: "Pick a peer for me", move: "?" };
  return { calls, isAboutLast: true, game: { order, news, rivals: undefined }, caption, next };
}

/** Returns the frame of the first call from `from` on that passes `test`, if there is one. */
function frameOf(
  calls: readonly Call[],
  from: number,
  test: (call: Call, before: Call | undefined, at: number) => boolean,
  caption: (call: Call, before: Call | undefined, at: number) => kit.Headline,
): readonly Frame[] {
  const at = calls.findIndex((call, index) => index >= from && test(call, calls[index - 1], index));
  const call = calls[at];
  return call ? [{ calls: calls.slice(0, at + 1), isAboutLast: true, caption: caption(call, calls[at - 1], at) }] : [];
}

const inOrder = (frames: readonly Frame[]): readonly Frame[] =>
  frames.toSorted((a, b) => a.calls.length - b.calls.length);

function learningFrames(seed: number): readonly Frame[] {
  const calls = callsOfTokyo(seed, { calls: practice });
  const overtakes = (call: Call, before: Call | undefined): boolean =>
    before !== undefined && favouriteOf(before) !== call.arm && favouriteOf(call) === call.arm;
  const firstExploit = calls.findIndex(({ isRandom }) => !isRandom);
  const best = favouriteOf(calls.at(-1) as Call);
  return inOrder([
    {
      calls: [],
      isAboutLast: false,
      caption: kit.rich`You know where these peers are, but Tokyo does not. All it has is an empty bar for each.`,
    },
    ...frameOf(
      calls,
      0,
      () => true,
      ({ arm, reward }) =>
        kit.rich`Tokyo picks ${nameOf(arm)} at random. The call earns ${score(reward)}, which becomes that peer’s bar.`,
    ),
    ...frameOf(
      calls.slice(0, firstExploit),
      1,
      overtakes,
      ({ arm, reward, roundTrip }) =>
        kit.rich`More random calls. It takes only ${milliseconds(roundTrip)} to reach ${nameOf(arm)}, which earns ${score(reward)} and the longest bar.`,
    ),
    ...frameOf(
      calls,
      firstExploit,
      () => true,
      ({ arm, reward }) =>
        kit.rich`Now Tokyo exploits: it calls ${nameOf(arm)} because that bar is the longest, and earns ${score(reward)}.`,
    ),
    ...frameOf(
      calls,
      firstExploit,
      (call) => call.isRandom && call.arm !== favouriteOf(call),
      (call) =>
        kit.rich`Sometimes it explores instead, which has a price: ${nameOf(call.arm)} earns ${score(call.reward)}, while ${nameOf(favouriteOf(call))} averages ${averageAfter(call, favouriteOf(call))}.`,
    ),
    ...frameOf(
      calls,
      firstExploit,
      (call, before) => call.isRandom && overtakes(call, before),
      ({ arm, reward }) =>
        kit.rich`But this random call finds ${nameOf(arm)}, which earns ${score(reward)}. Tokyo has a new favourite.`,
    ),
    ...frameOf(
      calls,
      firstExploit,
      ({ arm, reward }) => arm === best && reward < 0.5,
      (call, before) =>
        kit.rich`This time there is little to swap. A reward of ${score(call.reward)} pulls ${inHueOf(call.arm, "the favourite’s")} average down from ${averageAfter(before, call.arm)} to ${averageAfter(call, call.arm)}.`,
    ),
    {
      calls,
      isAboutLast: false,
      caption: kit.rich`Without a map, Tokyo has sent ${`${countCalls(calls, best)} of its ${calls.length}`} calls to ${nameOf(best)}.`,
    },
  ]);
}

function slowingFrames(seed: number): readonly Frame[] {
  const all = slowedCalls(seed);
  const forgetful = slowedCalls(seed, movingWeight);
  const length = Math.min(switchOf(all) + 20, all.length);
  const calls = all.slice(0, length);
  const good = calls.slice(0, practice);
  const slowSoFar = (at: number): number => slowCalls(calls, at + 1);
  const favourite = inHueOf(nextDoor, "the favourite");
  const later: readonly Frame[] = inOrder([
    ...frameOf(
      calls,
      practice,
      ({ arm }) => arm === nextDoor,
      (call, before) =>
        kit.rich`The link now takes ${kit.red(milliseconds(slowRoundTrip))}, and the call earns only ${score(call.reward)}. Yet the bar barely moves, from ${averageAfter(before, nextDoor)} to ${averageAfter(call, nextDoor)}.`,
    ),
    ...frameOf(
      calls.slice(0, switchOf(all) - 1),
      practice,
      (_, __, at) => slowSoFar(at) === 10,
      (call, _, at) =>
        kit.rich`After ${kit.red(`${slowSoFar(at)} slow calls`)}, ${favourite} still averages ${averageAfter(call, nextDoor)}, because ${`${countCalls(good, nextDoor)}`} fast calls from the past prop it up.`,
    ),
    ...frameOf(
      calls.slice(0, switchOf(all) - 1),
      practice + 15,
      ({ arm, reward }) => arm !== nextDoor && reward > 0.65,
      ({ arm, reward }) =>
        kit.rich`A random call to ${nameOf(arm)} earns ${score(reward)}, more than any slow call. Its bar is still shorter, so Tokyo goes back.`,
    ),
    ...frameOf(
      calls,
      switchOf(all) - 1,
      () => true,
      (call) =>
        kit.rich`Only after ${kit.red(`${slowCalls(calls)} slow calls`)} does the bar slip just behind, and ${nameOf(favouriteOf(call))} become the favourite.`,
    ),
    {
      calls,
      isAboutLast: false,
      caption: kit.rich`At last, most of Tokyo’s calls go to ${nameOf(favouriteOf(calls.at(-1) as Call))}. Could it have noticed sooner?`,
    },
    {
      calls,
      isAboutLast: false,
      forgetful: forgetful.slice(0, length),
      caption: kit.rich`Replay the fault with a moving average, in which old rewards fade. Tokyo switches after ${kit.red(`${slowCalls(forgetful)} slow calls`)} instead of ${kit.red(`${slowCalls(calls)}`)}.`,
    },
  ]);
  const opening = kit.rich`After ${`${practice}`} calls, ${nameOf(nextDoor)} averages ${averageAfter(good.at(-1), nextDoor)}. Its link is about to become slow.`;
  return [
    { calls: good, isAboutLast: false, length, caption: opening },
    ...later.map((frame) => ({ ...frame, length, slow: [nextDoor] })),
  ];
}

/** A picture in which every move shows the next frame. */
const story = (framesOf: (seed: number) => readonly Frame[], start: string): kit.StudyPicture<Settings, unknown> => ({
  ...played(1500, (moves, seed) => {
    const frames = framesOf(seed);
    const at = Math.min(moves.length, frames.length - 1);
    const label = at === 0 ? start : "Go on";
    return { ...(frames[at] as Frame), next: at < frames.length - 1 ? { label, move: "." } : undefined };
  }),
  lessonMoves(moves, seed) {
    const { calls, slow, forgetful } = framesOf(seed)
      .slice(0, moves.length + 1)
      .at(-1) as Frame;
    // The lesson has one run, so it cannot go on from a comparison of two.
    if (forgetful) return undefined;
    return slow
      ? learnerMoves(practice) + linkMove(nextDoor) + learnerMoves(calls.length - practice)
      : learnerMoves(calls.length);
  },
});

export const tokyoFindings: Readonly<Record<string, kit.Finding<Settings>>> = {
  "be-tokyo": {
    title: "Choose Tokyo's peers yourself",
    premise: "Each call earns a reward, and a bar shows each peer's average. A call that swaps nothing earns nothing.",
    claim: "Trying each peer and then calling the best beats random choice, although even the best runs out of news.",
    controls: [],
    picture: { ...played(1200, playGame), isGame: true },
    holds: () => {
      const { random, learner } = rivalScores();
      return learner > 1.1 * random;
    },
  },
  "one-learner": {
    title: "One replica learns whom to call",
    question: "Whom will Tokyo learn to call?",
    premise: "Tokyo knows only the rewards that its calls have earned. Each bar is the average for one peer.",
    claim: "A random call finds the replica next door, which then gets most of Tokyo's calls.",
    controls: [],
    picture: story(learningFrames, "Make the first call"),
    holds: () => countCalls(callsOfTokyo(storySeed, { calls: practice }), nextDoor) > practice / 2,
  },
  "slow-link": {
    title: "The favourite's link slows down",
    question: "When will Tokyo notice?",
    premise: "Tokyo has learned which peer pays best. How long will it take to notice that this has changed?",
    claim: "An average over all calls takes dozens of calls to notice a change. A moving average takes a few.",
    controls: [],
    picture: story(slowingFrames, "Slow the link down"),
    holds: () => slowCalls(slowedCalls(storySeed)) >= 24 && slowCalls(slowedCalls(storySeed, movingWeight)) < 8,
  },
};
