// “Make it work”: private counters date an effect before its cause, Lamport's do not, and they promise nothing else.
import { type FirstMoves, type NodeId, type PlayView, requestMove } from "../lab-kit";
import { latestEvents, send } from "./play";
import { type ClocksTypes, findProcess } from "./state";

type ClocksView = PlayView<ClocksTypes>;

const counterOf = (id: NodeId, view: ClocksView): number => findProcess(view, id)?.clock ?? 0;

/** Returns the latest receipt of a message, with the message's timestamp and the clock before it. */
function latestReceipt({ steps, nodes }: ClocksView) {
  const [event] = latestEvents(
    steps.filter(({ kind }) => kind === "deliver"),
    nodes,
  );
  const step = event && steps[event.step];
  const message = event?.received?.message;
  if (!event || !step || !message || message.type === "call") return undefined;
  const node = `P${event.stamp.process}`;
  const before = findProcess(step.previous, node)?.clock ?? 0;
  return { node, at: event.stamp.clock, sentAt: message.clock, before, past: event.past };
}

/** Returns the latest receipt once every message has arrived, and a process that it knows nothing of. */
function storyOf(view: ClocksView) {
  const receipt = view.inFlight.length === 0 ? latestReceipt(view) : undefined;
  return receipt && { ...receipt, outsider: view.nodes.find((_, process) => receipt.past[process] === 0) };
}

/** Returns the process that is furthest behind, once a chain of messages has passed through them all. */
function stragglerIn(view: ClocksView) {
  const story = storyOf(view);
  const [id] = view.nodes.toSorted((a, b) => counterOf(a, view) - counterOf(b, view));
  if (!story || story.outsider !== undefined || id === undefined || story.sentAt < story.before) return undefined;
  const hasTicked = view.recent[0]?.request?.type === "act" && view.recent[0].node === id;
  return { ...story, id, counter: counterOf(id, view), hasTicked };
}

/** Lists the right number among the wrong ones, each of which has its reply. */
const numbers = (right: number, ...wrong: readonly (readonly [number, string])[]) =>
  [...new Map<number, string | undefined>([...wrong, [right, undefined]])]
    .toSorted(([a], [b]) => a - b)
    .map(([value, reply]) => ({ label: String(value), reply }));

export const firstMoves: FirstMoves<ClocksTypes> = [
  ({ inFlight }) =>
    inFlight.length === 0 && {
      title: "Three laptops, one album and no clock",
      text:
        "P0 makes the album private and tells P1, who has a photo that the boss must not see. Every laptop will sort these events by their numbers, so an effect had better get a larger number than its cause.\n\n" +
        "Their clocks disagree, so we shall do without them. Each laptop just *counts* its events.",
      move: send("P0", "P1"),
    },
  (view, tried) => {
    const [letter, other] = view.arriving;
    if (!letter || other || letter.message.type === "call" || latestReceipt(view)) return undefined;
    const { from, to, message } = letter;
    const own = counterOf(to, view) + 1;
    return (
      own <= message.clock && {
        title: `What number should ${to} give the arrival?`,
        text:
          tried.length > 0
            ? `The message is on its way again. It carries ${from}'s number, ${message.clock}, and this time ${to} will read it.`
            : `Sending was ${from}'s event ${message.clock}, and the message carries that number. Its arrival will be an event for ${to}, whose counter shows ${own - 1}. What number should that event get?`,
        move: { kind: "deliver", id: letter.id },
        options: [
          { label: `${own}, the next of its own`, without: ["IR2"] },
          `${message.clock + 1}, past the message's`,
        ],
      }
    );
  },
  (view) => {
    const story = storyOf(view);
    if (!story || view.rules.IR2) return undefined;
    const { node, at, sentAt, outsider } = story;
    return outsider === undefined
      ? {
          isAstray: true,
          title: "The photo arrives before it is sent",
          text: `The photo was sent at ${sentAt}, and arrived at ${at}. Anybody who sorts by number will put the effect before its cause. Private counters are no better than clocks that disagree.`,
          label: "Go back to the first message",
        }
      : {
          isAstray: true,
          title: `Sent at ${sentAt}, received at ${at}`,
          text: `The message was sent at ${sentAt} and received at ${at}, so the numbers no longer say which came first. It gets worse when ${node} passes the photo on.`,
          move: send(node, outsider),
        };
  },
  (view) => {
    const { node, at, sentAt, outsider } = storyOf(view) ?? {};
    if (node === undefined || outsider === undefined) return undefined;
    const own = counterOf(outsider, view);
    const latest = Math.max(own, counterOf(node, view) + 1);
    return {
      title: `Sent at ${sentAt}, received at ${at}`,
      text:
        `Sent at ${sentAt}, received at ${at}. That is the whole of a *logical clock*: count every event, and on receiving a message, count past its number.\n\n` +
        `Now ${node} sends the photo to ${outsider}, and sending is an event too. ${outsider}'s counter shows ${own}. What will it show on arrival?`,
      move: send(node, outsider),
      options: numbers(
        latest + 1,
        [own + 1, "That ignores the message's number, so the photo would arrive before it was sent."],
        [latest, "Then the sending and the arrival would tie, and a sort could put either first."],
      ),
    };
  },
  (view) => {
    const { id, counter = 0, node, before, at = 0, hasTicked } = stragglerIn(view) ?? {};
    if (id === undefined || hasTicked || counter + 1 >= at) return undefined;
    return {
      title: "A cause always has the smaller number",
      text:
        `${node} went from ${before} to ${at}, past every event that could have affected it. Along any chain of arrows, the numbers only rise.\n\n` +
        `Only now does ${id} do something else, and tell nobody. It is the latest event in real time. What number will it get?`,
      answer: String(at),
      move: requestMove(id, { type: "act" }),
      options: numbers(
        counter + 1,
        [at, `${id} would have to know that ${node} has reached ${at}, and no message has told it.`],
        [at + 1, `That would match real time, but no message has told ${id} of ${node}'s ${at}.`],
      ),
    };
  },
  (view) => {
    const { id, counter = 0, node, at = 0, hasTicked } = stragglerIn(view) ?? {};
    if (id === undefined || node === undefined || !hasTicked || counter + 1 >= at) return undefined;
    return {
      title: "A later event can have a smaller number",
      text:
        `${id}'s ${counter} came after ${node}'s ${at}, and no harm is done. No chain of arrows joins them, so neither could have affected the other. Such events are *concurrent*.\n\n` +
        `One case is left: a message from behind. ${id} now tells ${node}, so a message numbered ${counter + 1} will reach a counter that shows ${at}. What will it show then?`,
      answer: String(counter),
      move: send(id, node),
      options: numbers(
        at + 1,
        [counter + 1, `Copying the message's number would put the arrival before ${node}'s own last event.`],
        [counter + 2, `That is past the message, but not past ${node}'s own last event, which is a cause too.`],
      ),
    };
  },
  (view) => {
    const { node, before = 0, at, sentAt = 0, outsider } = storyOf(view) ?? {};
    return (
      outsider === undefined &&
      sentAt < before && {
        title: "A logical clock never goes back",
        text:
          `${node} went from ${before} to ${at}. The arrival has two causes, the message and ${node}'s own past, so it takes the larger of their numbers and adds one.\n\n` +
          "If one event could have affected another, it has the smaller number, so sorting never puts an effect before its cause. The reverse does not hold: a smaller number does not prove that an event came first.",
        answer: String(at),
      }
    );
  },
];
