// The words of a turn open with the fault that the user has just injected, for as long as it is in force.
import { nodeRef, phrase, termRef } from "#simulator/kernel/phrase";
import { cutOn, nodeStatus } from "#simulator/kernel/world";
import { formatPhrase, type Presenter } from "#simulator/views/presenter";
import type { Move } from "../contract/contract";
import { reportsOn, STOPPED } from "../story/describe-state";
import { splitSentences } from "../story/poster";
import { heldIds } from "../moves/flights";
import { worldAt } from "../lab-play";
import { asPictured } from "../moves/moves";
import { type MoveEntry, movesOf, type Turn } from "./turn";

interface Fault {
  readonly sentence: string;
  /** Other words report the fault if one of their clauses matches `pattern` and names one of `nodes`. */
  readonly wording?: { readonly pattern: RegExp; readonly nodes: readonly string[] };
}

const CUT = /\b(?:cut|isolated|offline|cannot reach)\b/;

function linkFault(turn: Turn, { links, oneWay }: Extract<Move, { links: unknown }>, presenter: Presenter) {
  const cut = links.filter((link) => cutOn(worldAt(turn), link));
  const [from, to] = cut[0]?.map((node) => presenter.word(node)) ?? [];
  if (from === undefined) return undefined;
  const ends = oneWay ? `from ${from} to ${to}` : `between ${from} and ${to}`;
  const sentence = cut.length > 1 ? `${cut.length} links are cut.` : `The link ${ends} is cut.`;
  return { sentence, wording: { pattern: CUT, nodes: cut.flat() } };
}

function messageFault(turn: Turn, { before }: MoveEntry, id: number, fate: string, presenter: Presenter) {
  const packet = worldAt({ run: turn.run, cursor: before }).packets.find((one) => one.id === id);
  if (!packet) return undefined;
  const { term } = asPictured(presenter).message(packet.message);
  return {
    sentence: `${formatPhrase(phrase`The ${termRef(term)} message to ${nodeRef(packet.to)}`, presenter)} is ${fate}.`,
    wording: { pattern: new RegExp(`\\b${fate}\\b`), nodes: [packet.from, packet.to] },
  };
}

function faultOf(turn: Turn, latest: MoveEntry, presenter: Presenter): Fault | undefined {
  const { move } = latest;
  const nodeFault = (node: string, status: string, pattern: RegExp): Fault => ({
    sentence: formatPhrase(phrase`${nodeRef(node)} is ${status}.`, presenter),
    wording: { pattern, nodes: [node] },
  });
  switch (move.kind) {
    case "crash":
    case "pause": {
      const status = nodeStatus(worldAt(turn), move.node);
      return status === "down" || status === "paused" ? nodeFault(move.node, status, STOPPED) : undefined;
    }
    case "isolate":
      return nodeFault(move.node, "cut off", CUT);
    case "cut":
      return linkFault(turn, move, presenter);
    case "hold":
      return heldIds(turn.run, turn.cursor).includes(move.id)
        ? messageFault(turn, latest, move.id, "held", presenter)
        : undefined;
    case "drop":
      return messageFault(turn, latest, move.id, "lost", presenter);
    case "request": {
      const sentence = turn.lab.play.describeFault?.(turn, move.node, move.request);
      return sentence === undefined ? undefined : { sentence };
    }
    default:
      return undefined;
  }
}

export const withoutSentence = (words: string, sentence: string): string =>
  splitSentences(words)
    .filter((each) => each.trim() !== sentence)
    .join(" ");

/**
 * Returns a sentence for the fault that the latest move injected: “B is down.” It is empty if no such fault is in
 * force, or if `words` report it in some other way.
 */
export function latestFault(turn: Turn, presenter: Presenter, words = ""): string {
  const latest = movesOf(turn).at(-1);
  const fault = latest && faultOf(turn, latest, presenter);
  if (!fault) return "";
  const { sentence, wording } = fault;
  const others = withoutSentence(words, sentence);
  return wording?.nodes.some((node) => reportsOn(others, node, wording.pattern, presenter)) ? "" : sentence;
}
