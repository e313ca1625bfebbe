// Dims the people who take no part in a run. One picture serves all of a simulation's scenarios, so it often has some.
import { memoize } from "#base/maps";
import { deepEqual } from "#simulator/kernel/canonical";
import type { Board, Mark, NodeMark, PhoneMark } from "#simulator/views/diagram/board/contract";
import { allMarks, mapMarks } from "#simulator/views/diagram/board/tree";
import { diagramSourceOf } from "./diagram-of-run";
import type { Story } from "./story";

const isPerson = (mark: Mark): mark is NodeMark | PhoneMark => mark.kind === "person" || mark.kind === "phone";

function peopleAt(story: Story, cursor: number): readonly (NodeMark | PhoneMark)[] {
  const { picture } = diagramSourceOf({ ...story, cursor });
  return picture ? allMarks(picture.root).filter(isPerson) : [];
}

/** A person need not be a node, so a bystander must also look the same at both ends of the run. */
const bystandersOf = memoize((story: Story): readonly Mark[] => {
  const { events, length } = story.run;
  const participants = new Set(
    events.flatMap(({ node, sent, recorded = [] }) => [
      node,
      ...sent.map(({ to }) => to),
      ...recorded.map(({ client }) => client),
    ]),
  );
  const first = peopleAt(story, 0);
  const last = peopleAt(story, length);
  const idle = first.filter((mark) => !participants.has(mark.id) && last.some((other) => deepEqual(mark, other)));
  // If no person is active in the run, the people are only labels.
  return idle.length < first.length ? idle : [];
});

/** Leaves a person alone if the picture sets `faint` itself, or draws an arrow to or from them. */
export function withBystandersDimmed(board: Board, story: Story): Board {
  const ends = (board.arrows ?? []).flatMap((arrow) => (arrow ? [arrow.from, arrow.to].flat() : []));
  const root = mapMarks(board.root, (mark) =>
    isPerson(mark) && !ends.includes(mark.id) && bystandersOf(story).some((other) => deepEqual(mark, other))
      ? { ...mark, faint: mark.faint ?? true }
      : mark,
  );
  return { ...board, root };
}
