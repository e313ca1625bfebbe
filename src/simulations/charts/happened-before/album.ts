// Ann, Ben and Cleo's changes to a photo album, as events that move in time but keep their causal order.
import { clamp } from "../chart-kit";
import { type FigureEvent, type Link, linksOf } from "./figure";

export interface Story {
  readonly people: readonly string[];
  readonly events: readonly FigureEvent[];
  readonly links: readonly Link[];
  /** The least time between an event and its direct effect. */
  readonly gap: number;
  /** Events lie at whole times from 0 to this one. */
  readonly end: number;
}

function storyOf(events: readonly FigureEvent[], messages: readonly string[], gap: number, end: number): Story {
  const people = ["Ann", "Ben", "Cleo"].filter((_, at) => events.some(({ process }) => process === at));
  return { people, events, links: linksOf(events, messages), gap, end };
}

export const twoChanges = storyOf(
  [
    { id: "private", name: "makes it private", process: 0, time: 2 },
    { id: "photo", name: "adds the photo", process: 1, time: 6 },
  ],
  ["private photo"],
  1,
  16,
);

export const sixEvents = storyOf(
  [
    { id: "title", name: "renames it", process: 0, time: 1 },
    { id: "private", name: "makes it private", process: 0, time: 6 },
    { id: "hears", name: "hears of that", process: 1, time: 11 },
    { id: "photo", name: "adds the photo", process: 1, time: 17 },
    { id: "caption", name: "writes a caption", process: 2, time: 9 },
    { id: "sees", name: "sees the photo", process: 2, time: 22 },
  ],
  ["private hears", "photo sees"],
  3,
  24,
);

/** The true time at which `twoChanges` begins, and each person's clock error, in milliseconds. */
export const startTime = 98;
export const clockErrors = [4, -4] as const;

export const clockReading = ({ time, process }: FigureEvent): number => startTime + time + (clockErrors[process] ?? 0);

/** Returns the number of links in the longest path between two events, or -Infinity if there is none. */
const pathLength = (story: Story, from: string, to: string): number =>
  from === to
    ? 0
    : Math.max(...story.links.map(([a, b]) => (a.id === from ? 1 + pathLength(story, b.id, to) : -Infinity)));

/** Returns an event's Lamport timestamp, which is one more than the largest among its causes. */
export const timestampOf = (story: Story, id: string): number =>
  1 + Math.max(...story.events.map((cause) => pathLength(story, cause.id, id)));

/** Returns the times at which an event leaves room for its causes and its effects. */
export function possibleTimes(story: Story, id: string): readonly number[] {
  const first = story.gap * (timestampOf(story, id) - 1);
  const last = story.end - story.gap * Math.max(...story.events.map((effect) => pathLength(story, id, effect.id)));
  return Array.from({ length: last - first + 1 }, (_, nth) => first + nth);
}

/** Moves an event to one of its possible times, pushing its causes earlier or its effects later as far as needed. */
export const withEventAt = (
  story: Story,
  events: readonly FigureEvent[],
  id: string,
  time: number,
): readonly FigureEvent[] =>
  events.map((event) => ({
    ...event,
    time: clamp(
      event.time,
      time + story.gap * pathLength(story, id, event.id),
      time - story.gap * pathLength(story, event.id, id),
    ),
  }));
