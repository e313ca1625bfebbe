// “Make it work”: a reply at once gets Ben dated first, commit wait protects him, and a perfect clock does
// not shorten that wait.
import {
  type FirstMoves,
  type FreePlay,
  type Move,
  type NodeId,
  type PlayView,
  repairOf,
  requestMove,
} from "../lab-kit";
import { tenths } from "./album";
import { picturedWrites } from "./album-picture";
import { clockError } from "./picture";
import { groupOf, maxTimestamp, type Request, type SpannerTypes, type Transaction } from "./state";

type SpannerView = PlayView<SpannerTypes>;

export const writeAt = (node: NodeId): Move<Request> =>
  requestMove(node, { type: "write", groups: groupOf(node) === "A" ? "A" : "B" });

const WHOLE_RANGE = "Its start";

/** Returns a server's interval, as the picture labels it. */
function rangeOf(id: NodeId, view: SpannerView): readonly [start: number, end: number] {
  const middle = view.now + clockError(id, view);
  return [tenths(middle - view.settings.epsilon), tenths(middle + view.settings.epsilon)];
}

/** Returns a write, if its timestamp is the end of its server's interval, as the lesson says. */
function plainWrite(write: Transaction | undefined, { settings }: SpannerView) {
  if (write?.timestamp !== maxTimestamp((write?.clock ?? 0) + settings.epsilon) || !write) return undefined;
  const { timestamp: at, invokedAt: began, repliedAt: told, interruptedAt, clock } = write;
  const wait = told === undefined ? undefined : tenths(told - began);
  return interruptedAt === undefined ? { at, began, told, wait, error: tenths(clock - began) } : undefined;
}

/** Returns the writes in the picture, while both servers are running. A cut does not matter, as they never speak. */
function storyOf(view: SpannerView) {
  const pictured = picturedWrites(view);
  const lock = plainWrite(pictured.lock, view);
  const post = plainWrite(pictured.post, view);
  const repair = repairOf(view)?.kind;
  if (!lock || (pictured.post && !post) || repair === "restart" || repair === "resume") return undefined;
  return { lock, post, isSlow: clockError("B1", view) < -0.05 };
}

const relativeTo = (reference: number, timestamp: number): string =>
  `${timestamp < reference ? "Below" : timestamp > reference ? "Above" : "Exactly"} ${reference}`;

export const sliders: Required<FreePlay<SpannerTypes>>["sliders"] = {
  epsilon: {
    label: "Clock uncertainty",
    min: 1,
    max: 10,
    moves: [writeAt("A1"), writeAt("B1")],
    tell(view) {
      const { lock, post } = storyOf(view) ?? {};
      if (!lock || !post) return "";
      const order = post.at > lock.at ? "still after" : "before";
      return `With clocks good to ±${view.settings.epsilon} ms, Ann waits ${lock.wait} ms. Ben's ${post.at} is ${order} her ${lock.at}.`;
    },
  },
};

export const firstMoves: FirstMoves<SpannerTypes> = [
  (view) =>
    view.operations.length === 0 &&
    !repairOf(view) && {
      title: "Two clocks, and neither is right",
      text:
        "Ann will make the album private, and then Ben will add a photo that the boss must not see. That is safe as long as her write gets the earlier *timestamp*.\n\n" +
        "But each server goes by its own clock. It cannot see the line marked “true time”, and knows only a range that contains it: the coloured bar. A1's clock is fast, and B1's is slow.",
      move: writeAt("A1"),
      label: "Make the album private",
    },
  (view, tried) => {
    const { lock, post } = storyOf(view) ?? {};
    if (!lock || lock.told !== undefined || lock.began !== view.now || post) return undefined;
    const [start, end] = rangeOf("B1", view);
    if (tried.length === 0)
      return {
        title: `Ann's write is stamped ${lock.at}`,
        text:
          `A server takes the *end* of its range as the timestamp, so that a write is never dated before it arrived. That makes Ann's ${lock.at}.\n\n` +
          "Suppose that A1 now says “saved” at once. Ann calls Ben, and he immediately adds the photo at B1. Which timestamp will it get?",
        move: writeAt("B1"),
        label: "Add Ben's photo",
        options: [
          { label: String(start), reply: "That is the start of B1's range, which would date the photo earlier still." },
          { label: String(end) },
          {
            label: String(lock.at),
            reply: "That would take a message from A1, and B1 has only its own clock to go by.",
          },
        ].map((option) => ({ ...option, without: ["wait"] })),
      };
    return {
      title: "When may A1 tell Ann that it is done?",
      text: `So this time A1 keeps quiet until it is certain that ${lock.at} has passed. All it can see is its own range, sliding to the right. Which part of the range must pass ${lock.at}?`,
      move: { kind: "timer", node: "A1", timer: "commit wait" },
      label: "Let A1 wait",
      options: [
        WHOLE_RANGE,
        {
          label: "Its middle",
          reply: `That is only A1's best guess, and its clock is fast. It would tell Ann while ${lock.at} was still to come.`,
        },
        {
          label: "Its end",
          reply: `The end is at ${lock.at} already, so A1 would hardly wait, and the boss would see the photo again.`,
        },
      ],
    };
  },
  (view) => {
    const { lock, post } = storyOf(view) ?? {};
    if (lock?.told === undefined || post?.told === undefined || post.at >= lock.at) return undefined;
    const order = `B1 took the end of its own range, ${post.at}. Ben tapped second, but his photo is dated before Ann's ${lock.at}, when the album was still public.`;
    return {
      isAstray: true,
      title: "The boss sees the photo",
      text:
        post.began < lock.told
          ? `${order}\n\nSpanner allows this, because Ann had not yet been told that her write was done. It protects only a Ben who waits for her call.`
          : `${order} The boss can see it.\n\nBen did nothing wrong, and no server could have heard Ann's call. The mistake was A1's: it confirmed a write whose timestamp still lay in the future.`,
      answer: String(post.at),
      label: "Go back to Ann's write",
    };
  },
  (view) => {
    const { lock, post, isSlow } = storyOf(view) ?? {};
    if (!lock?.wait || post || !isSlow) return undefined;
    return {
      title: `Ann is told, ${lock.wait} ms later`,
      text:
        `The true time could be anywhere in the range, even at its very start, so A1 waited until all of it had passed ${lock.at}. This is *commit wait*.\n\n` +
        `Ann now calls Ben. He will tap at true time ${Math.ceil(view.now)}, and both ranges have moved on. Which timestamp will his photo get?`,
      answer: WHOLE_RANGE,
      move: writeAt("B1"),
      label: "Add Ben's photo",
      options: [
        {
          label: relativeTo(lock.at, -Infinity),
          reply: "Then B1's whole range would lie in the past, although it must contain the true time.",
        },
        {
          label: relativeTo(lock.at, lock.at),
          reply: `Then B1's range would end at ${lock.at}, which the true time has already passed.`,
        },
        relativeTo(lock.at, Infinity),
      ],
    };
  },
  (view) => {
    const { lock, post, isSlow } = storyOf(view) ?? {};
    if (lock?.told === undefined || post?.told === undefined || !isSlow) return undefined;
    return (
      post.began >= lock.told &&
      post.at > lock.at && {
        title: "The later write gets the later timestamp",
        text:
          `Ann's ${lock.at} was in the past before Ben began, and even a slow clock's range cannot end in the past. So his photo got ${post.at}, and the boss sees nothing. The servers never spoke.\n\n` +
          `Ben had to wait ${post.wait} ms for his own reply, and it is tempting to blame B1's bad clock. Let us set that clock exactly right, without telling B1.`,
        answer: relativeTo(lock.at, post.at),
        move: { kind: "clock", node: "B1", by: -tenths(clockError("B1", view)) },
        label: "Correct B1's clock",
      }
    );
  },
  (view) => {
    const { lock, post, isSlow } = storyOf(view) ?? {};
    if (!lock?.wait || !post?.wait || post.error === 0 || isSlow) return undefined;
    const { epsilon } = view.settings;
    return {
      title: "B1's clock is now perfect",
      text: `The true time is now exactly in the middle of B1's range. With a slow clock, Ben waited ${post.wait} ms. He now adds a caption and saves the photo again, so a new write takes the old one's place in the picture. How long will he wait this time?`,
      move: writeAt("B1"),
      label: "Save the photo again",
      options: [
        {
          label: "0 ms",
          reply: "B1 could skip the wait only if it knew that its clock was right, and nobody has told it.",
        },
        {
          label: `${epsilon} ms`,
          reply: "By then the timestamp has really passed, but only half of B1's range has, so B1 cannot be sure.",
        },
        `${2 * epsilon} ms`,
      ],
    };
  },
  (view) => {
    const { post } = storyOf(view) ?? {};
    if (!post?.wait || post.error !== 0) return undefined;
    return {
      title: "The wait is the price of not knowing",
      text:
        `B1's clock was right, but B1 could not know that, so it waited out all ${post.wait} ms of its range. Only a narrower range would help, as the slider below shows.\n\n` +
        "Spanner dates each write at the latest that the time could be, and confirms it only when that time has certainly passed. So if the ranges are honest, a write that begins after another is confirmed gets the later timestamp, on any server.",
      slider: "epsilon",
      answer: `${post.wait} ms`,
    };
  },
];
