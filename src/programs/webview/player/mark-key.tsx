// A line below a picture that names each kind of mark when it first appears. The newest comes first.
import type { JSX } from "preact";
import type { Presenter } from "#simulator/views/presenter";
import type { Diagram } from "#simulator/views/diagram/diagram";

interface MarkKind {
  readonly id: string;
  readonly name: string;
  readonly isIn: (diagram: Diagram) => boolean;
}

/** Colours mean something else in each protocol, so they are named only if the protocol says what. */
const markKinds = ({ colour, dashed }: Presenter["legend"] = {}): readonly MarkKind[] => [
  { id: "timer", name: "Thin ring: a timer", isIn: ({ nodes }) => nodes.some(({ timer, up }) => timer && up) },
  { id: "leader", name: "Heavy rim: the leader", isIn: ({ nodes }) => nodes.some(({ leads, up }) => leads && up) },
  {
    id: "votes",
    name: "Dots: votes needed",
    isIn: ({ bodies }) => bodies.some(({ key }) => key.endsWith(" votes")),
  },
  {
    id: "inbox",
    name: "Envelope: waiting messages",
    isIn: ({ bodies }) => bodies.some(({ key }) => key.endsWith(" inbox")),
  },
  {
    id: "pending",
    name: dashed === undefined ? "Dashed: pending; solid: final" : `Dashed: ${dashed}`,
    // A picture with a legend of its own needs no second one, and a dashed tally of votes is not an entry.
    isIn: ({ bodies }) =>
      bodies.some((shape) => shape.kind === "box" && shape.paint === "dashed" && !shape.key.includes(" votes")) &&
      !bodies.some(({ key }) => key.startsWith("legend ")),
  },
  {
    id: "tint",
    name: `One colour for each ${colour}`,
    isIn: ({ bodies }) => colour !== undefined && new Set(bodies.flatMap(({ tint }) => tint ?? [])).size > 1,
  },
];

export const marksIn = (diagram: Diagram, { legend }: Presenter): readonly MarkKind[] =>
  markKinds(legend).filter(({ isIn }) => isIn(diagram));

interface MarkKeyProps {
  readonly diagram: Diagram | undefined;
  readonly presenter: Presenter;
  /** Names just one kind of mark. */
  readonly only?: "pending";
}

/** Screen readers need no key, because the picture's description uses words. */
export function MarkKey({ diagram, presenter, only }: MarkKeyProps): JSX.Element {
  const marks = diagram ? marksIn(diagram, presenter).filter(({ id }) => id === (only ?? id)) : [];
  return (
    <p class="mark-key" aria-hidden="true">
      {marks.toReversed().map(({ id, name }) => (
        <span key={id} class={`is-${id}`}>
          {name}
        </span>
      ))}
    </p>
  );
}
