// In a turn, a callout answers the latest move. One that was already up before that move has had its say.
import type { BoardFocus } from "#simulator/views/diagram/board/contract";
import { calloutOf } from "#simulator/views/diagram/board/masking";
import type { DiagramSource } from "#simulator/views/diagram/diagram";
import { diagramSourceOf } from "../story/diagram-of-run";
import { violationCallout } from "../story/violations";
import { movesOf, type Turn } from "./turn";
import { showsWin } from "./win";

const ownCallout = ({ picture }: DiagramSource): BoardFocus | undefined => picture && calloutOf(picture);

const isRepeated = (now: BoardFocus, before: BoardFocus | undefined): boolean =>
  now.title === before?.title && now.text === before.text;

/**
 * Removes the old callouts from the source of a turn's diagram. A state that still violates an invariant keeps its
 * rings. A wrong answer does not, because the marks that showed it go on to show later answers.
 */
export function withFreshCallouts(source: DiagramSource, turn: Turn): DiagramSource {
  const latest = movesOf(turn).at(-1);
  if (!latest || showsWin(turn)) return source;
  const earlier = { ...turn, cursor: latest.before };
  const own = ownCallout(source);
  const hidesCallout =
    source.hidesCallout || (own !== undefined && isRepeated(own, ownCallout(diagramSourceOf(earlier, { live: true }))));
  const { violation } = source;
  const old = violation && violationCallout(earlier);
  if (!violation || violation.title !== old?.title) return { ...source, hidesCallout };
  const isAboutAnswer = turn.run.model.properties.some(({ id, checkHistory }) => id === old.invariant && checkHistory);
  return { ...source, hidesCallout, violation: isAboutAnswer ? undefined : { ...violation, title: "" } };
}
