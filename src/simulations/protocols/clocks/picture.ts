// Lamport's space-time diagram, with a lane for each friend and a timestamp on each event. With a resource, they take
// turns. Without one, it shades an event's causal past and future or, in the album's story, sorts the events.
import { type Board, type BoardArrow, type BoardFocus, draw, type Extent, type Mark } from "../lab-kit";
import type { BoardClick, Pin, Stroke } from "../lab-kit";
import { bossView, eventName, eventNames, friend, shortNames } from "./album";
import { fitsPaperPicture, paperPicture } from "./paper-picture";
import { arrowInto, type ClocksView, disc, isCrowded, laneHead, markOf, messageLooks } from "./plotted-events";
import { COLUMNS_MIN, nameOf, type PlottedEvent, plotEvents } from "./plotted-events";
import { totalOrderOf } from "./protocol";
import {
  type ClocksEvent,
  type ClocksStep,
  findProcess,
  happenedBefore,
  type Message,
  processesIn,
  requestTint,
} from "./state";
import { precedes } from "./total-order";
import { turnsPicture } from "./turns-picture";

const { board, callout, cell, column, label, lanes, message, pin, row, sign, stroke } = draw;

type Item = Pin | Stroke;

const relationTints = { before: "happened before", after: "happened after" };

const highestClock = (states: ClocksView["states"]): number =>
  Math.max(...Object.values(states).map((state) => (state.kind === "process" ? state.clock : 0)));

/** The events that the album's story names, in order. A turn may leave out the two in which nobody else is involved. */
const storyEvents = ["P0 act", "P0 write P1", "P1 hears", "P2 act", "P1 write P2", "P2 hears"];
const isAside = (name: string): boolean => name.endsWith("act");

function storyNameOf({ node, request, kind }: ClocksStep): readonly string[] {
  if (request) return [`${node} ${request.type}${request.type === "write" ? ` ${request.to}` : ""}`];
  return kind === "deliver" ? [`${node} hears`] : [];
}

/** Returns the events of the album's story that the run has or will have. Undefined if it has any others. */
function albumStoryOf({ live, nodes, steps, whole }: ClocksView): readonly string[] | undefined {
  const names = (live ? steps : whole.steps).flatMap(storyNameOf);
  const story = storyEvents.filter((name) => !live || !isAside(name) || names.includes(name));
  return nodes.length <= 3 && names.every((name, nth) => name === story[nth]) ? story : undefined;
}

export function picture(_: unknown, view: ClocksView): Board<Message> {
  if (view.telling === "paper" && fitsPaperPicture(view)) return paperPicture(view);
  return view.settings.requests > 0 ? turnsPicture(view) : eventsPicture(view);
}

function eventsPicture(view: ClocksView): Board<Message> {
  const { live, nodes } = view;
  const story = albumStoryOf(view);
  const isStory = story !== undefined;
  const columns = view.peak(highestClock) > 99 ? COLUMNS_MIN : 8;
  const recent = plotEvents(view, live && !isStory);
  const latest = recent.at(-1);
  const last = latest?.column ?? 0;
  const first = Math.max(last - columns + 1, 0);
  // The story's chain of messages takes one column for each event. Cleo's caption needs none.
  const storyEnd = story?.includes("P0 act") ? 4.4 : 3.5;
  const time: Extent = [first - (storyEnd < 4 && isStory ? 0.75 : 0.3), isStory ? storyEnd : first + columns - 0.5];
  const events = recent.filter((event) => event.column >= first);
  const pointedAt = events.findLast((event) => [nodes[event.stamp.process], markOf(event)].includes(view.focus ?? ""));
  // The shading would distract from a violation.
  const selected = isStory ? undefined : (pointedAt ?? (view.violation ? undefined : latest));
  const items = [
    ...(selected ? cones(events, selected, nodes.length, [first - 0.3, time[1]]) : []),
    ...events.flatMap((event) => [
      disc(event, view, {
        ...(event === selected ? { state: "selected" } : { tint: requestTint(event.stamp) }),
        click: live && !isStory ? selection(event) : undefined,
      }),
      isStory && eventName(event.stamp.process, nthOf(event, view), event.column, 0.6),
    ]),
    latest && stroke("latest event", [[latest.column, latest.stamp.process - 0.15]]),
  ];
  const heads = nodes.map((id, process) =>
    live && !isCrowded(view)
      ? ({
          ...friend(id, process),
          nameAt: "below",
          role: `counter ${findProcess(view, id)?.clock}`,
        } as const)
      : laneHead(id, process, view),
  );
  const size = isStory ? { width: 440, height: 300 } : { height: Math.min(130 * nodes.length, 430) };
  const diagram = lanes("diagram", items, { heads, time, now: last + 1, ...size });
  const history = story ? historyOf(events, story.length, view) : undefined;
  const top = history && live ? row([diagram, history.album], { gap: "tight" }) : diagram;
  const marks = history ? [top, ...history.marks] : [callout(focusOf(events, view)), diagram];
  const clocks = processesIn(view).map(({ id, clock }) => `${id}'s clock is ${clock}.`);
  return board(column(marks, { gap: "tight" }), {
    arrows: events.map((event) => messageArrow(event, events, view)),
    message: messageLooks(events, view),
    description: history?.description ?? [...clocks, selected ? describeRelations(events, selected) : ""].join(" "),
  });
}

const selection = (event: PlottedEvent): BoardClick => ({
  label: `${nameOf(event)}'s event with timestamp ${event.stamp.clock}`,
  node: [],
  requests: [],
  selects: true,
});

/** Draws a message in its sender's colour, with the timestamp that it carries. */
function messageArrow(event: PlottedEvent, events: readonly PlottedEvent[], view: ClocksView): BoardArrow | undefined {
  const arrow = arrowInto(event, events);
  if (!arrow || !event.cause) return undefined;
  const { stamp } = event.cause;
  return {
    ...arrow,
    ...(!isCrowded(view) && { icon: "envelope", text: `${stamp.clock}` }),
    ...(arrow.state === "context" && { state: undefined, tint: requestTint(stamp) }),
  };
}

type CausalRelation = "before" | "after" | "concurrent" | "selected";

const causalRelation = (event: ClocksEvent, selected: ClocksEvent): CausalRelation =>
  event === selected
    ? "selected"
    : happenedBefore(event, selected)
      ? "before"
      : happenedBefore(selected, event)
        ? "after"
        : "concurrent";

function describeRelations(events: readonly PlottedEvent[], selected: PlottedEvent): string {
  const count = (relation: CausalRelation): number =>
    events.filter((event) => causalRelation(event, selected) === relation).length;
  return (
    `Relative to P${selected.stamp.process}'s event with timestamp ${selected.stamp.clock}, ${count("before")} of the ` +
    `events shown happened before, ${count("after")} happened after and ${count("concurrent")} are concurrent.`
  );
}

/** Shades and names the causal past and future of an event. */
function cones(events: readonly PlottedEvent[], selected: PlottedEvent, count: number, time: Extent): readonly Item[] {
  const related = (relation: CausalRelation) => events.filter((event) => causalRelation(event, selected) === relation);
  const cone = (relation: "before" | "after", edge: number): readonly Item[] => {
    const members = related(relation);
    const tint = relationTints[relation];
    const isBefore = relation === "before";
    const furthest = isBefore ? Math.max : Math.min;
    const margin = isBefore ? 0.5 : -0.5;
    const reach = Array.from({ length: count }, (_, lane) =>
      lane === selected.stamp.process
        ? selected.column
        : furthest(edge, ...members.flatMap((event) => (event.stamp.process === lane ? event.column + margin : []))),
    );
    // The outline is upright beside each lane, and eases across to the next one.
    const outline = reach.flatMap((x, lane) =>
      Array.from({ length: 11 }, (_, tenth) => {
        const share = (1 - Math.cos((Math.PI * tenth) / 10)) / 2;
        return [x + share * ((reach[lane + 1] ?? x) - x), Math.min(lane + 0.15 + tenth * 0.07, count - 0.52)] as const;
      }),
    );
    const widest = reach.lastIndexOf(furthest(...reach));
    // No message passes outside the first lane or the last.
    const outer = [count - 1, 0].find((lane) => members.some(({ stamp }) => stamp.process === lane));
    const nameAt = outer === 0 ? -0.34 : (outer ?? widest) + 0.34;
    const points = [[edge, -0.48], [reach[0] ?? edge, -0.48], ...outline, [edge, count - 0.52]] as const;
    const text = `${tint}: possible ${relation === "before" ? "causes" : "effects"}`;
    const name = label(`${tint} name`, text, {
      tint,
      short: tint,
      width: 2.6,
      align: relation === "before" ? "start" : "end",
    });
    return members.length === 0 ? [] : [stroke(tint, points, { style: "area", tint }), pin(edge, nameAt, name)];
  };
  const example = related("concurrent").at(-1);
  const unrelated = label("concurrent", "concurrent with this event", {
    short: "concurrent",
    width: 2.4,
    align: "start",
  });
  return [
    ...cone("before", time[0]),
    ...cone("after", time[1]),
    pin(
      selected.column + 0.15,
      selected.stamp.process + (isFromAbove(selected) ? 0.25 : -0.25),
      label("selected", "this event", { tone: "strong", align: "start" }),
    ),
    ...(example
      ? [pin(example.column - 0.2, example.stamp.process + (isFromAbove(example) ? 0.26 : -0.26), unrelated)]
      : []),
  ];
}

const isFromAbove = ({ cause, stamp }: PlottedEvent): boolean =>
  cause !== undefined && cause.stamp.process < stamp.process;

function focusOf(events: readonly PlottedEvent[], view: ClocksView): BoardFocus | undefined {
  const latest = events.at(-1);
  if (!latest || latest.step !== view.step?.index) return undefined;
  const sent = latest.cause?.stamp.clock ?? -1;
  const before = latest.previous?.stamp.clock ?? 0;
  if (sent <= before || latest.stamp.clock <= sent) return undefined;
  const text = `${nameOf(latest)} receives ${sent}, so it jumps from ${before} to ${latest.stamp.clock}.`;
  return { on: [markOf(latest)], title: "An effect gets a larger timestamp", text };
}

/** Returns which of its process's two events in the story an event is. */
const nthOf = ({ step }: PlottedEvent, { steps }: ClocksView): number =>
  Number(
    ["P0 write P1", "P1 write P2", "P2 hears"].includes(steps.slice(step, step + 1).flatMap(storyNameOf)[0] ?? ""),
  );

/** An event of the story, with its name in full and in short. */
interface NamedEvent extends PlottedEvent {
  readonly name: string;
  readonly shortName: string;
}

const withNames = (event: PlottedEvent, view: ClocksView): NamedEvent => ({
  ...event,
  name: eventNames[event.stamp.process]?.[nthOf(event, view)] ?? "",
  shortName: shortNames[event.stamp.process]?.[nthOf(event, view)] ?? "",
});

const describeHistory = (history: readonly NamedEvent[]): string =>
  history.map(({ shortName, stamp }) => `${shortName}, ${stamp.clock}`).join("; ") || "nothing yet";

/** Draws a sorted history, in which the `misplaced` events are red. */
function historyRow(
  id: string,
  title: string,
  history: readonly NamedEvent[],
  misplaced: readonly NamedEvent[],
  count: number,
): Mark {
  const cells = Array.from({ length: count }, (_, at) => {
    const event = history[at];
    if (!event) return cell(`${id} slot ${at}`, { state: "empty" });
    return cell(`${id} ${event.step}`, {
      text: `${event.stamp.clock}`,
      detail: event.shortName,
      tint: requestTint(event.stamp),
      state: misplaced.includes(event) ? "wrong" : "context",
    });
  });
  return row(cells, { title, gap: "tight" });
}

/** Draws the one history that the timestamps allow, and says whether it puts causes first. */
function agreedHistory(sorted: readonly NamedEvent[], count: number): readonly Mark[] {
  const pairs = sorted.flatMap((early, at) => sorted.slice(at + 1).map((late) => [early, late] as const));
  const reversed = pairs.find(([early, late]) => happenedBefore(late, early));
  const history = historyRow("history", "The album’s history, sorted by timestamp", sorted, reversed ?? [], count);
  const size = { height: 36 };
  if (reversed) {
    const [effect, cause] = reversed.map(({ name }) => `“${name}”`);
    const text = `It lists ${effect} before its cause, ${cause}.`;
    const short = `It lists ${effect} before its cause.`;
    return [history, message("verdict", { ...size, sign: "failure", wrong: true, text, short })];
  }
  if (sorted.length < count) return [history, sign("verdict", size)];
  const text = "Any laptop that learns of these events sorts them like this.";
  return [history, message("verdict", { ...size, sign: "success", text, short: "Every laptop sorts them like this." })];
}

/** Draws two histories that the same timestamps allow. */
function rivalHistories(one: readonly NamedEvent[], other: readonly NamedEvent[], count: number): readonly Mark[] {
  const misplaced = one.filter((event, at) => event !== other[at]);
  return [
    historyRow("history", "One laptop may sort the history like this", one, misplaced, count),
    historyRow("other history", "And another like this", other, misplaced, count),
  ];
}

/** Draws the album as the boss sees it if its changes are applied in this order. */
function albumAfter(history: readonly NamedEvent[]): Mark {
  const first = history.find(({ shortName }) => shortName === "private" || shortName === "photo");
  return bossView(!first ? "public" : first.shortName === "private" ? "private" : "exposed");
}

interface History {
  readonly marks: readonly Mark[];
  readonly album: Mark;
  readonly description: string;
}

/** `count` is the number of events in the finished story. */
function historyOf(plotted: readonly PlottedEvent[], count: number, view: ClocksView): History {
  const events = plotted.map((event) => withNames(event, view));
  const order = totalOrderOf(view);
  const isBefore = (a: NamedEvent, b: NamedEvent): boolean => precedes(order, a.stamp, b.stamp);
  const byTimestamp = (a: NamedEvent, b: NamedEvent): number => Number(isBefore(b, a)) - Number(isBefore(a, b));
  const sorted = events.toSorted(byTimestamp);
  // The sort is stable, so this settles every tie the other way.
  const resorted = events.toReversed().toSorted(byTimestamp);
  const description = `Sorted by timestamp: ${describeHistory(sorted)}.`;
  const album = albumAfter(sorted);
  if (view.rules.IR1 && view.rules["tie-break"]) return { marks: agreedHistory(sorted, count), album, description };
  return {
    marks: rivalHistories(sorted, resorted, count),
    album,
    description: `${description} Or else: ${describeHistory(resorted)}.`,
  };
}
