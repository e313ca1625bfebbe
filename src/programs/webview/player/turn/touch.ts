// What a touch does in a turn. Each thing has one move that a click makes. Hovering shows the next most common ones.
import { moveLabel } from "#simulator/lab-kit/moves/moves";
import { nodeMoves, toleratedFaults } from "#simulator/lab-kit/moves/offers";
import { challengeOf, isManual, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import type { Presenter } from "#simulator/views/presenter";
import type { SelectionTarget } from "#simulator/views/selection";
import { type MoveSource, movesFor } from "../clicks";
import { cuttableLinks, drawsWires } from "./live-diagram";

export interface Verb {
  readonly text: string;
  readonly move: Move;
}

/** Omits the node's name, for a button next to the node: “Ask Oslo to pass tea” becomes “Pass tea”. */
export function shortLabel(source: MoveSource, move: Move, presenter: Presenter): string {
  const label = moveLabel(source, move, presenter);
  if (!("node" in move)) return label;
  const name = presenter.word(move.node).replaceAll(/[^\p{L}\d ]/gu, ".");
  const short = label
    .replace(new RegExp(`^((Let|Ask|Have|Make) )?${name} (to )?`), "")
    .replace(new RegExp(`( (at|in|to|on|of|for|from|through|via))? ${name}$`), "");
  return short.charAt(0).toUpperCase() + short.slice(1);
}

/** Where the user orders the messages, the clock stands still, so there is nothing to hold them back from. */
const deliversByHand = (turn: Turn): boolean => isManual(turn) || challengeOf(turn)?.route !== undefined;

const messageVerbs: Partial<Record<Move["kind"], string>> = { hold: "Hold", deliver: "Deliver", drop: "Drop" };

/** Returns the commonest moves on a part of the picture. A click makes the first. */
export function verbsOf(
  turn: Turn,
  source: MoveSource,
  subject: SelectionTarget,
  presenter: Presenter,
): readonly Verb[] {
  const moves = movesFor(source, subject);
  const ofKinds = (...kinds: readonly Move["kind"][]): readonly Move[] =>
    kinds.flatMap((kind) => moves.filter((move) => move.kind === kind));
  const verbs = (chosen: readonly Move[]): readonly Verb[] =>
    chosen.map((move) => ({ move, text: messageVerbs[move.kind] ?? shortLabel(source, move, presenter) }));
  switch (subject.kind) {
    case "node": {
      const namedTimers = ofKinds("timer").filter((move) => turn.lab.play.label(move) !== undefined);
      const faults = [...ofKinds("reconnect", "isolate"), ...namedTimers, ...ofKinds("pause")];
      // A node that cannot crash, such as a client, is there to make requests.
      const rest =
        ofKinds("crash").length > 0 ? [...faults, ...ofKinds("request")] : [...ofKinds("request"), ...faults];
      return verbs([...ofKinds("restart", "resume", "crash"), ...rest]);
    }
    case "link":
      return verbs(ofKinds("heal", "cut").slice(0, 1));
    case "packet": {
      const hold = deliversByHand(turn) ? [] : ofKinds("hold");
      const deliver = ofKinds("deliver");
      // A click must not drop a message merely because it cannot be delivered yet.
      return hold.length + deliver.length === 0 ? [] : verbs([...hold, ...deliver, ...ofKinds("drop")]);
    }
    case "target":
      return moves.map((move) => ({ move, text: moveLabel(source, move, presenter) }));
    case "event":
    case "tint":
    case "rule":
      return [];
  }
}

/** Returns what a click does. A node's requests have buttons, so a click on the node itself never picks one. */
export function clickVerb(verbs: readonly Verb[], subject: SelectionTarget): Verb | undefined {
  return subject.kind === "node" && verbs[0]?.move.kind === "request" ? undefined : verbs[0];
}

/** More gestures than this would not fit on one line. */
const GESTURES_MAX = 3;

/** Returns what a click does to each kind of thing. Within a text, it omits those that the goal does not need. */
export function gesturesOf(
  turn: Turn,
  source: MoveSource,
): readonly { readonly thing: string; readonly verb: string }[] {
  if (turn.lab.presenter.alone) return [];
  const kinds = turn.run.model.nodes.flatMap((node) => nodeMoves(source, node)).map(({ kind }) => kind);
  const holds = !deliversByHand(turn) && toleratedFaults(turn).includes("delay");
  const isUseful = (...uses: readonly Move["kind"][]): boolean =>
    !source.accepts || !source.needed || source.needed.some((kind) => uses.includes(kind));
  const crashes = (kinds.includes("crash") || kinds.includes("restart")) && isUseful("crash", "restart");
  const cuts = drawsWires(source) && cuttableLinks(source).length > 0 && isUseful("cut", "isolate");
  const catches = isUseful("hold", "deliver", "drop", "delay");
  return [
    ...(turn.lab.play.gesture ? [turn.lab.play.gesture] : []),
    ...(crashes ? [{ thing: "a node", verb: "crash" }] : []),
    ...(catches ? [{ thing: "a message", verb: holds ? "hold" : "deliver" }] : []),
    ...(cuts ? [{ thing: "a line", verb: "cut" }] : []),
  ].slice(0, GESTURES_MAX);
}
