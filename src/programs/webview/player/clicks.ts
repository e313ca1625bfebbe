// Decides what a click in the picture does, in every mode: make the only move, answer a question, or open a menu.
import { getOrInsert } from "#base/maps";
import { canonicalJson } from "#simulator/kernel/canonical";
import { type LabChallenge, worldAt } from "#simulator/lab-kit/lab-play";
import { isPossible, moveLabel, moveOf } from "#simulator/lab-kit/moves/moves";
import {
  clockMoves,
  extraMoves,
  holdMoves,
  linkMoves,
  messageMoves,
  nodeMoves,
  type OfferPosition,
  toleratedFaults,
} from "#simulator/lab-kit/moves/offers";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { challengeOf, movesOf, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import type { Presenter } from "#simulator/views/presenter";
import type { AvailableActions } from "#simulator/views/diagram/hit-targets-view.tsx";
import type { SelectionTarget } from "#simulator/views/selection";
import { answersByNode, questionAt } from "./asking/asking";
import { isTurn, type PlayerState, recordingOf } from "./state/player-state";
import { picturedState } from "./story/story";

/** The position at which the user may move. If `accepts` is given, only those moves are offered. */
export interface MoveSource extends OfferPosition {
  readonly accepts?: (move: Move) => boolean;
  /** The kinds of move that are known to lead to the user's goal. */
  readonly needed?: readonly Move["kind"][] | undefined;
}

/** The moves that every turn offers. In a brief one, any other is offered only if the solution makes it. */
const basicKinds: ReadonlySet<Move["kind"]> = new Set([
  "request",
  "crash",
  "restart",
  "resume",
  "cut",
  "heal",
  "reconnect",
  "hold",
  "deliver",
  "drop",
]);
const solutionKinds = new WeakMap<LabChallenge, readonly Move["kind"][]>();

const kindsNeededBy = (challenge: LabChallenge, { lab }: Turn): readonly Move["kind"][] =>
  getOrInsert(solutionKinds, challenge, () =>
    (challenge.route ?? movesOf(demonstrate(startDemonstration(lab, challenge.id)))).flatMap(
      ({ move }) => move?.kind ?? [],
    ),
  );

/** `isBrief` is for a turn within a text, which offers only what its challenge needs. */
export function turnSource(turn: Turn, isBrief = false): MoveSource {
  const challenge = challengeOf(turn);
  if (!challenge) return turn;
  const accepts = ({ kind }: Move): boolean => basicKinds.has(kind) || kindsNeededBy(challenge, turn).includes(kind);
  return {
    ...turn,
    ...((challenge.manual || challenge.route) && { faults: toleratedFaults(turn, challenge.waives) }),
    ...(challenge.route && { needed: kindsNeededBy(challenge, turn) }),
    ...(isBrief && challenge.property === undefined && { accepts, needed: kindsNeededBy(challenge, turn) }),
  };
}

export function moveSourceOf(state: PlayerState): MoveSource {
  if (isTurn(state)) return turnSource(state.mode.turn);
  const { lab, setup, cursor } = picturedState(state);
  return { lab, setup, cursor, run: recordingOf(state), from: cursor };
}

function movesOn(at: MoveSource, subject: SelectionTarget): readonly Move[] {
  switch (subject.kind) {
    case "node":
      return [
        ...nodeMoves(at, subject.node),
        ...extraMoves(at).filter((move) => !("node" in move) || move.node === subject.node),
        ...clockMoves(at, subject.node),
      ];
    case "link":
      return linkMoves(at, subject.link);
    case "packet":
      return worldAt(at).packets.flatMap((one) =>
        one.id === subject.packet ? [...holdMoves(at, one), ...messageMoves(at, one)] : [],
      );
    case "target":
      return subject.target.actions.flatMap((one) => moveOf(at, [one]) ?? []).filter((move) => isPossible(at, move));
    case "event":
    case "tint":
    case "rule":
      return [];
  }
}

/** Returns the moves that a node, a link, a message or another part of the picture offers. */
export function movesFor(at: MoveSource, subject: SelectionTarget): readonly Move[] {
  const moves = movesOn(at, subject).filter((move) => at.accepts?.(move) !== false);
  return [...new Map(moves.map((move) => [canonicalJson(move), move])).values()];
}

type DirectAction =
  | { readonly kind: "move"; readonly text: string; readonly move: Move }
  | { readonly kind: "answer"; readonly text: string; readonly answer: number };

interface ClickActions extends AvailableActions {
  direct(subject: SelectionTarget): DirectAction | undefined;
}

/** A part of the picture that has only one move makes it at once. */
export function clickActionsOf(state: PlayerState, presenter: Presenter): ClickActions {
  const at = moveSourceOf(state);
  const prediction = questionAt(picturedState(state), at.run)?.prediction;
  const answers = prediction && answersByNode(prediction, at.run.model.nodes);
  const hasActions = (subject: SelectionTarget): boolean => movesFor(at, subject).length > 0;
  return {
    hasActions,
    isAnswer: (node) => answers?.has(node) === true,
    direct: (subject) => {
      const answer = subject.kind === "node" ? answers?.get(subject.node) : undefined;
      if (answer !== undefined) return { kind: "answer", text: `Answer: ${prediction?.answers[answer]?.text}`, answer };
      const [move, another] = subject.kind === "target" ? movesFor(at, subject) : [];
      return move && !another ? { kind: "move", text: moveLabel(at, move, presenter), move } : undefined;
    },
  };
}
