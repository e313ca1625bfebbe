// The lesson, whose stops are in `tokyo-stops.ts`, and the goal of misleading its learner.
import * as kit from "../chart-kit";
import type { Settings } from "./settings";
import { favouriteOf, nameOf, nextDoor, plainNameOf, storySeed } from "./tokyo";
import { averageAfter, describePeers, peerTable } from "./tokyo-frame";
import { drawSteeredTokyo, type LessonPicture } from "./tokyo-lesson-view";
import { favouriteAfter, latestWords } from "./tokyo-narration";
import {
  BATCH_CALLS,
  batchMove,
  isMove,
  learnerMoves,
  linkMove,
  memoryMove,
  oneCallMove,
  type SteeredTokyo,
  steerTokyo,
} from "./tokyo-steering";
import { LESSON_CALLS_MAX, playLesson, stopsFor } from "./tokyo-stops";

type Frame = LessonPicture & kit.LessonFrame;

const GOAL_CALLS_MAX = 100;
/** The claims are checked after this many calls by the learner. */
const TRAINING_CALLS = 2 * BATCH_CALLS;

const batch = { label: `Make ${BATCH_CALLS} calls`, move: batchMove };
const oneCall = { label: "One call", move: oneCallMove };

const hasLearner = ({ plans }: SteeredTokyo): boolean => plans.some(({ arm }) => arm === undefined);

function detour(tokyo: SteeredTokyo) {
  if (tokyo.calls.length >= LESSON_CALLS_MAX) {
    const text = kit.rich`The simulation stops after ${`${tokyo.calls.length}`} calls.`;
    return { title: "Tokyo hangs up", paragraphs: [text], others: [] };
  }
  const [title = "", text = []] = latestWords(tokyo) ?? [];
  return { title, paragraphs: [text], others: hasLearner(tokyo) ? [batch, oneCall] : [] };
}

function lessonFrame(input: string, seed: number): Frame {
  const frame = kit.lessonFrameOf(
    { stops: stopsFor(seed), isMove, detour, play: (moves) => playLesson(moves, seed) },
    input,
  );
  return { ...frame, offers: hasLearner(frame) ? ["call", "link", "memory"] : ["call"] };
}

/** Counts the calls of the latest batch after which Tokyo shunned a neighbour that had been slow, with no link slow. */
function shunningCalls({ calls, plans }: SteeredTokyo): number {
  const wasHealthy = plans.slice(-BATCH_CALLS).every(({ slow }) => slow.length === 0);
  const wasMisled = calls.some(({ arm }, at) => arm === nextDoor && plans[at]?.slow.includes(arm));
  const recent = wasHealthy && wasMisled ? calls.slice(-BATCH_CALLS) : [];
  return recent.filter((call) => favouriteOf(call) !== nextDoor).length;
}

const isMisled = (tokyo: SteeredTokyo): boolean =>
  tokyo.latest?.kind === "learn" && shunningCalls(tokyo) === BATCH_CALLS;

function goalFrame(moves: string, seed: number): Frame {
  const tokyo = steerTokyo(moves, seed, GOAL_CALLS_MAX);
  const title = "Make Tokyo shun a perfectly good neighbour";
  const last = tokyo.calls.at(-1);
  const favourite = favouriteAfter(tokyo);
  if (isMisled(tokyo)) {
    const text = kit.rich`Every link is healthy, yet ${nameOf(nextDoor)} averages ${averageAfter(last, nextDoor)} and ${nameOf(favourite)} ${averageAfter(last, favourite)}. A learner seldom calls a peer that it thinks little of, so a bad impression lasts.`;
    return { ...tokyo, offers: [], text, card: { title: "Tokyo has learned an accident", status: "won", others: [] } };
  }
  if (tokyo.calls.length >= GOAL_CALLS_MAX) {
    const text = kit.rich`Tokyo has made its ${`${GOAL_CALLS_MAX}`} calls, and never shunned ${nameOf(nextDoor)} for a whole batch with every link healthy.`;
    return { ...tokyo, offers: [], text, card: { title: "Not this time", status: "lost", others: [] } };
  }
  const news = latestWords(tokyo)?.[0] ?? "Click a snail to slow or repair a link";
  const text = kit.rich`${news}. To win, Tokyo must prefer another peer to ${nameOf(nextDoor)} for ${`${BATCH_CALLS}`} calls with every link healthy. So far, ${kit.strong(`${shunningCalls(tokyo)} of ${BATCH_CALLS}`)} count, and ${`${GOAL_CALLS_MAX - tokyo.calls.length}`} calls are left.`;
  const hint =
    "First impressions count. From the start, slow the link next door, let Tokyo make 40 calls, and only then repair it.";
  return {
    ...tokyo,
    offers: ["link"],
    text,
    next: batch,
    card: { title, status: "open", others: [], hint },
  };
}

function interim({ calls, isAboutLast }: Frame, previous: Frame | undefined): string | undefined {
  const last = calls.at(-1);
  if (!last || !previous || previous.calls.length >= calls.length) return undefined;
  return isAboutLast ? `Calling ${plainNameOf(last.arm)}…` : "The learner is choosing its peers…";
}

const steered = (frameOf: (moves: string, seed: number) => Frame) =>
  kit.definePicture<Settings, Frame>({
    seed: storySeed,
    ignoresSettings: true,
    isFluid: true,
    isGame: true,
    motion: { change: 1500 },
    compute: (_, seed, { text }) => frameOf(text, seed),
    next: ({ next }) => next,
    card: ({ card }) => card,
    interim,
    headline: ({ text }) => text,
    draw: drawSteeredTokyo,
    describe: describePeers,
    table: peerTable,
  });

export const lessonFindings: Readonly<Record<string, kit.Finding<Settings>>> = {
  lesson: {
    title: "Teach Tokyo whom to call",
    claim: "A learner finds its nearest peer from rewards alone, and leaves a slow one sooner if old rewards fade.",
    picture: steered(lessonFrame),
    holds() {
      const disturbed = learnerMoves(TRAINING_CALLS) + linkMove(nextDoor);
      const after = (moves: string): number => favouriteAfter(playLesson(disturbed + moves, storySeed));
      return after(batchMove) === nextDoor && after(memoryMove + batchMove) !== nextDoor;
    },
  },
  "first-impression": {
    title: "A bad first impression",
    claim: "A learner that first meets its best peer over a slow link still shuns it after the link is repaired.",
    picture: steered(goalFrame),
    holds: () =>
      isMisled(
        goalFrame(linkMove(nextDoor) + learnerMoves(TRAINING_CALLS) + linkMove(nextDoor) + batchMove, storySeed),
      ),
  },
};
