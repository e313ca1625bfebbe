// Describes the reader's latest move in the Tokyo that they steer, for the goal and for a lesson's detours.
import * as kit from "../chart-kit";
import { type Call, slowed } from "./simulation";
import { countCalls, favouriteOf, nameOf, plainNameOf, totalOf, usualRoundTrip } from "./tokyo";
import { averageAfter, earningsOf, milliseconds, score } from "./tokyo-frame";
import { BATCH_CALLS, type SteeredTokyo } from "./tokyo-steering";

type Words = readonly [title: string, text: kit.Headline];

const earnsSpeedBonus = (arm: number): boolean => usualRoundTrip(arm) <= 100;

/** Returns the favourite after `count` calls, or −1 before the first. */
export function favouriteAfter({ calls }: SteeredTokyo, count = calls.length): number {
  const call = calls[count - 1];
  return call ? favouriteOf(call) : -1;
}

export const callTitle = ({ arm, roundTrip }: Call): string =>
  `${kit.upperFirst(plainNameOf(arm))} answers in ${milliseconds(roundTrip)}`;

const ownCallWords = (call: Call): Words => [
  callTitle(call),
  kit.rich`${earningsOf(call)} The bar for ${nameOf(call.arm)} shows its average reward, now ${averageAfter(call, call.arm)}.`,
];

function learnerCallWords({ arm, reward, isRandom }: Call): Words {
  const choice = isRandom
    ? kit.rich`picks ${nameOf(arm)} at random`
    : kit.rich`calls ${nameOf(arm)}, whose bar was the longest`;
  return [
    isRandom ? "The coin says: explore" : "The coin says: exploit",
    kit.rich`The learner tosses a weighted coin between habit and curiosity. This time it ${choice}, and earns ${score(reward)}.`,
  ];
}

function batchWords(tokyo: SteeredTokyo): Words {
  const recent = tokyo.calls.slice(-BATCH_CALLS);
  const favourite = favouriteAfter(tokyo);
  const since = tokyo.calls.length - BATCH_CALLS;
  const isNew = favourite !== favouriteAfter(tokyo, since);
  const share = `${countCalls(recent, favourite)} of these ${BATCH_CALLS} calls`;
  if (tokyo.slow.includes(favourite)) {
    const paid = recent.filter(({ arm }) => arm === favourite);
    const mean = totalOf(paid) / paid.length;
    const average = recent.at(-1)?.estimates[favourite] ?? 0;
    if (!isNew && average > mean + 0.05)
      return [
        "Tokyo is living in the past",
        kit.rich`It sent ${kit.red(share)} over the slow link, for a mean reward of ${score(mean)}. Old rewards still prop up ${nameOf(favourite)}, at ${score(average)}.`,
      ];
  }
  return [
    `Tokyo ${isNew ? "has come to prefer" : "stays with"} ${plainNameOf(favourite)}`,
    kit.rich`With nothing to go on but its rewards, Tokyo sent ${share} to ${nameOf(favourite)}. It still explores now and then, in case another peer is better.`,
  ];
}

function linkWords(tokyo: SteeredTokyo, arm: number): Words {
  const usual = usualRoundTrip(arm);
  if (!tokyo.slow.includes(arm))
    return [
      "The link is back to normal",
      kit.rich`A round trip to ${nameOf(arm)} takes ${milliseconds(usual)} again, but Tokyo can find that out only by calling.`,
    ];
  const question = arm === favouriteAfter(tokyo) ? "How long will it stay loyal?" : "It can find out only by calling.";
  const effect = earnsSpeedBonus(arm)
    ? `Nobody tells Tokyo. ${question}`
    : "It was already too far away to earn a bonus for speed.";
  return [
    "The link slows to a crawl",
    kit.rich`A round trip to ${nameOf(arm)} now takes ${kit.red(milliseconds(slowed(usual)))}, instead of ${milliseconds(usual)}. ${effect}`,
  ];
}

export function latestWords(tokyo: SteeredTokyo): Words | undefined {
  const { latest, calls, step } = tokyo;
  const call = calls.at(-1);
  switch (latest?.kind) {
    case undefined:
      return undefined;
    case "call":
      return call && ownCallWords(call);
    case "learn":
      return latest.count === 1 ? call && learnerCallWords(call) : batchWords(tokyo);
    case "link":
      return linkWords(tokyo, latest.arm);
    case "memory":
    case "replay":
      return step === undefined
        ? [
            "Tokyo stops forgetting",
            kit.rich`The more often it has called a peer, the less the next reward will move that peer’s bar.`,
          ]
        : [
            "Old rewards will now fade",
            kit.rich`Each bar becomes a moving average: the latest reward counts for ${kit.wholePercent(100 * step)}, however many calls came before it.`,
          ];
  }
}
