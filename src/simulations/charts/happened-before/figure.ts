// The events and messages of Figure 1 of Lamport's "Time, Clocks", and the happened-before relation among them.

export const processes = ["P", "Q", "R"] as const;

export interface FigureEvent {
  /** Such as "p1". */
  readonly id: string;
  /** Such as "p₁". */
  readonly name: string;
  readonly process: number;
  /** How far along its process the figure draws the event. */
  readonly time: number;
}

const times = [
  [0, 2, 4, 6],
  [0, 1, 2, 3, 4, 5, 6],
  [0, 2, 4, 6],
] as const;

export const events: readonly FigureEvent[] = processes.flatMap((name, process) =>
  (times[process] ?? []).map((time, nth) => {
    const letter = name.toLowerCase();
    return { id: `${letter}${nth + 1}`, name: `${letter}${"₁₂₃₄₅₆₇"[nth]}`, process, time };
  }),
);

/** A step from an event to the next one in its process, or to the receipt of its message. */
export type Link = readonly [from: FigureEvent, to: FigureEvent];

/** `all` lists each process's events in order. A message is two ids, such as "p1 q2". */
export const linksOf = (all: readonly FigureEvent[], messages: readonly string[]): readonly Link[] =>
  all.flatMap((from, at) =>
    all
      .filter(
        (to, next) => (next === at + 1 && to.process === from.process) || messages.includes(`${from.id} ${to.id}`),
      )
      .map((to) => [from, to] as const),
  );

export const links = linksOf(events, ["p1 q2", "q1 p2", "q1 r4", "q4 r3", "q5 p4", "r2 q7"]);

const happenedBefore = (a: string, b: string, along: readonly Link[]): boolean =>
  along.some(([from, to]) => from.id === a && (to.id === b || happenedBefore(to.id, b, along)));

export type Relation = "before" | "after" | "concurrent" | "selected";

export function relationOf(event: string, selected: string, along = links): Relation {
  if (event === selected) return "selected";
  if (happenedBefore(event, selected, along)) return "before";
  return happenedBefore(selected, event, along) ? "after" : "concurrent";
}

export const related = (relation: Relation, selected: string): readonly FigureEvent[] =>
  events.filter(({ id }) => relationOf(id, selected) === relation);
