// “Make it work”: habit misses the best peer, a long memory clings to a slow one, and forgetting cannot find a repaired
// link without exploration.
import { type LessonStop, memoizeRecent, red, rich, spellNumber, strong, upperFirst } from "../chart-kit";
import { type Call, slowed } from "./simulation";
import {
  countCalls,
  favouriteOf,
  nameOf,
  nextDoor,
  peers,
  plainNameOf,
  practice,
  slowCalls,
  slowedCalls,
  totalOf,
  usualRoundTrip,
} from "./tokyo";
import { averageAfter, earningsOf, milliseconds, score, total } from "./tokyo-frame";
import { callTitle, favouriteAfter } from "./tokyo-narration";
import {
  BATCH_CALLS,
  batchMove,
  callMove,
  learnerMoves,
  linkMove,
  replayMove,
  type SteeredTokyo,
  steerTokyo,
} from "./tokyo-steering";

export const LESSON_CALLS_MAX = 1000;
/** The reader has this many calls before the learner takes over. */
const OWN_CALLS = 12;
/** The learner gets at most this many batches to notice a repair. */
const RETURN_BATCHES = 20;

export const playLesson = memoizeRecent((moves: string, seed: number) => steerTokyo(moves, seed, LESSON_CALLS_MAX));

const slowCallsWithoutFading = memoizeRecent((seed: number) => slowCalls(slowedCalls(seed)));

const arms = [...peers.keys()];
const armOf = (name: string): number => peers.findIndex((peer) => peer.name === name);
const callOffer = (arm: number, moves: string) => ({ label: `Call ${plainNameOf(arm)}`, moves: moves + callMove(arm) });
const untried = ({ calls }: SteeredTokyo): readonly number[] => arms.filter((arm) => countCalls(calls, arm) === 0);
const barOf = ({ calls }: SteeredTokyo, arm: number): string => averageAfter(calls.at(-1), arm);
const lastCall = ({ calls }: SteeredTokyo): Call => calls.at(-1) as Call;

/** The reader's first calls leave the best peer undiscovered. */
const callsStranger = (tokyo: SteeredTokyo) => (move: string) =>
  untried(tokyo).some((arm) => arm !== nextDoor && callMove(arm) === move);

const NEVER = "Never";
const SOON = "Within a few calls";
const LATER = "After a dozen or so";

/** The reader takes Tokyo's seat. Each of their moves is one call. */
function ownStops(play: (moves: string) => SteeredTokyo): readonly LessonStop<SteeredTokyo>[] {
  const staying = (moves: string): string => moves.padEnd(OWN_CALLS, callMove(favouriteAfter(play(moves))));
  const exploring = (moves: string): string => staying(moves + untried(play(moves)).map(callMove).join(""));
  const earned = (moves: string): string => total(totalOf(play(moves).calls));
  const opening = (moves: string): string => moves.slice(0, 2);
  return [
    (tokyo) => ({
      title: "You are Tokyo",
      paragraphs: [
        rich`You have five peers, and ${`${OWN_CALLS}`} calls to make. A call tells you only about the peer that you called, and earns you a ${strong("reward")}.`,
      ],
      offers: [callOffer(armOf("Paris"), "")],
      accepts: callsStranger(tokyo),
    }),
    (tokyo, moves) => ({
      title: callTitle(lastCall(tokyo)),
      paragraphs: [
        rich`${earningsOf(lastCall(tokyo))} The bar on a peer’s card is its average reward. One number means little, so try somebody else.`,
      ],
      offers: [callOffer(armOf(countCalls(tokyo.calls, armOf("Seoul")) === 0 ? "Seoul" : "Paris"), moves)],
      accepts: callsStranger(tokyo),
    }),
    (tokyo, moves) => ({
      title: callTitle(lastCall(tokyo)),
      paragraphs: [
        rich`${earningsOf(lastCall(tokyo))} Your best peer so far is ${nameOf(favouriteAfter(tokyo))}, and any call to a stranger may pay less. How will you spend the other ${`${OWN_CALLS - moves.length}`} calls?`,
      ],
      offers: [
        { label: `Stay with ${plainNameOf(favouriteAfter(tokyo))}`, moves: staying(moves) },
        { label: "Try the strangers first", moves: exploring(moves), skips: 1 },
      ],
    }),
    (tokyo, moves) => ({
      title: `You earn ${earned(moves)}, and nothing seems wrong`,
      paragraphs: [
        rich`Every call paid about what you expected, and that is the trap. ${upperFirst(spellNumber(untried(tokyo).length))} bars are still empty, and no reward will ever tell you what you are missing.`,
      ],
      offers: [{ label: "Go back, and try the strangers", moves: exploring(opening(moves)) }],
    }),
    (tokyo, moves) => ({
      title: "One stranger was worth it",
      paragraphs: [
        rich`You wasted some calls, but found ${nameOf(favouriteAfter(tokyo))}, and earned ${earned(moves)} where loyalty earns ${earned(staying(opening(moves)))}. Calling the best peer so far is ${strong("exploiting")}, and trying another is ${strong("exploring")}.`,
        rich`A program can do both. It tosses a weighted coin, and either calls the peer with the longest bar or picks one at random. Wipe the bars, and give it your seat.`,
      ],
      offers: [{ label: "Hand over to the learner", moves: learnerMoves(practice) }],
    }),
  ];
}

/** The learner meets a fault, and then its repair. */
function learnerStops(play: (moves: string) => SteeredTokyo, seed: number): readonly LessonStop<SteeredTokyo>[] {
  const slowedDown = learnerMoves(practice) + linkMove(nextDoor) + batchMove;
  const fading = slowedDown + batchMove + replayMove;
  const repaired = fading + linkMove(nextDoor);
  const rivals = arms.filter((arm) => arm !== nextDoor);
  const sinceRepair = ({ calls }: SteeredTokyo): readonly Call[] => calls.slice(play(repaired).calls.length);
  const untilReturn = (moves: string, batches = RETURN_BATCHES): string =>
    batches === 0 || favouriteAfter(play(moves)) === nextDoor ? moves : untilReturn(moves + batchMove, batches - 1);
  const fade = { label: "Let old rewards fade", moves: fading };
  return [
    (tokyo) => ({
      title: "It has learned geography without a map",
      paragraphs: [
        rich`Of its last ${`${BATCH_CALLS}`} calls, ${`${countCalls(tokyo.calls.slice(-BATCH_CALLS), nextDoor)}`} went to ${nameOf(nextDoor)}. The hollow columns are the random ones. But networks change, so let us slow that link from ${milliseconds(usualRoundTrip(nextDoor))} to ${milliseconds(slowed(usualRoundTrip(nextDoor)))}, and tell nobody.`,
      ],
      offers: [{ label: "Slow its favourite down", moves: slowedDown }],
    }),
    (tokyo, moves) => {
      const wasted = tokyo.calls.slice(practice).filter(({ arm }) => arm === nextDoor);
      return {
        title: "Tokyo is living in the past",
        paragraphs: [
          rich`It has sent ${red(`${wasted.length} of ${BATCH_CALLS} calls`)} over the slow link, for about ${score(totalOf(wasted) / wasted.length)} each. Yet that peer’s bar still shows ${barOf(tokyo, nextDoor)}, and is the longest. What would cure this?`,
        ],
        offers: [
          { label: "Explore more", moves: moves + rivals.map(callMove).join("").repeat(2) },
          { ...fade, skips: 1 },
        ],
      };
    },
    (tokyo) => ({
      title: "Exploring does not help",
      paragraphs: [
        rich`You have called every other peer twice, and the favourite is still ${nameOf(favouriteAfter(tokyo))}. Their bars were right all along. The wrong one is its own, which averages in ${`${countCalls(tokyo.calls.slice(0, practice), nextDoor)}`} rewards from before the fault.`,
      ],
      offers: [{ ...fade, label: "Go back, and let old rewards fade" }],
    }),
    (tokyo) => ({
      title: "Tokyo lets go",
      paragraphs: [
        rich`Each bar is now a ${strong("moving average")}, in which recent rewards count most. The same fault changes Tokyo’s favourite after ${red(`${slowCalls(tokyo.calls)} slow calls`)} instead of ${`${slowCallsWithoutFading(seed)}`}, and it settles on ${nameOf(favouriteAfter(tokyo))}.`,
        rich`With so nimble a memory, perhaps the coin can go. Suppose that the link is repaired, and you always call the longest bar. When will you return to ${nameOf(nextDoor)}?`,
      ],
      offers: [
        { label: SOON, reply: "You would, if time alone wore away a bad impression. But only a new reward can." },
        { label: LATER, reply: "You would, if that bar crept back up by itself. But it has not moved at all." },
        { label: NEVER },
      ].map((answer) => ({ ...answer, moves: repaired + callMove(favouriteAfter(tokyo)).repeat(BATCH_CALLS) })),
    }),
    (tokyo) => {
      const returnAt = sinceRepair(tokyo).findIndex((call) => favouriteOf(call) === nextDoor);
      return {
        title: "The best peer is back, and nobody calls",
        paragraphs: [
          rich`All ${`${countCalls(sinceRepair(tokyo), favouriteAfter(tokyo))}`} calls went to ${nameOf(favouriteAfter(tokyo))}. A bar changes only when its peer is called, so ${nameOf(nextDoor)} is stuck at ${barOf(tokyo, nextDoor)}, and will stay there for as long as the favourite pays more.`,
        ],
        answer: returnAt < 0 ? NEVER : returnAt < 6 ? SOON : LATER,
        offers: [{ label: "Go back, and toss the coin", moves: untilReturn(repaired) }],
      };
    },
    (tokyo) => {
      const calls = sinceRepair(tokyo);
      const taken = calls.findIndex((call) => favouriteOf(call) === nextDoor) + 1;
      return {
        title: "Chance finds the repair",
        paragraphs: [
          rich`It took ${`${taken}`} calls, of which the coin sent ${`${countCalls(calls.slice(0, taken), nextDoor)}`} next door. Those paid well enough to make it the favourite again.`,
          rich`So a learner needs two things in a network that changes. Forgetting lets it leave a peer that has got worse, and only exploring finds one that has got better. Both cost a few poor calls, but the replicas converge whomever they call, which is why it is safe to let a replica gamble.`,
          rich`The network is now yours. Click a snail to slow any link.`,
        ],
        offers: [],
      };
    },
  ];
}

export function stopsFor(seed: number): readonly LessonStop<SteeredTokyo>[] {
  const play = (moves: string): SteeredTokyo => playLesson(moves, seed);
  return [...ownStops(play), ...learnerStops(play, seed)];
}
