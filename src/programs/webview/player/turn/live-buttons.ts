// Lists a turn's requests. A picture may draw a place for a request's button. All others go in the row below it.
import { moveLabel, moveOf } from "#simulator/lab-kit/moves/moves";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { clientAt } from "#simulator/lab-kit/play/clients";
import { act, settle, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import type { Diagram } from "#simulator/views/diagram/diagram";
import { columnOf } from "#simulator/views/diagram/live/berths";
import { hueOf } from "#simulator/views/diagram/shape-marks";
import { inflateRect, type Rect } from "#simulator/views/draw/geometry";
import type { Presenter } from "#simulator/views/presenter";
import { type MoveSource, movesFor } from "../clicks";
import { diagramAt } from "./live-diagram";
import { shortLabel } from "./touch";

export interface Offer {
  readonly text: string;
  /** The move's full name. */
  readonly name: string;
  /** Undefined while the request is not possible. */
  readonly move: Move | undefined;
}

export interface LiveButton extends Offer {
  readonly owner: string;
  readonly rect: Rect;
  /** The hue of a filled button. */
  readonly hue: string | undefined;
}

export interface Owner {
  readonly key: string;
  readonly name: string;
  /** Its place in the picture. */
  readonly anchor?: Rect;
  /** The column of the picture that the owner heads. */
  readonly column?: Rect | undefined;
  readonly offers: readonly Offer[];
}

/** If more nodes than this take requests, the row has only the one that took the latest. */
const OWNERS_MAX = 6;

export const drawnButtons = (source: MoveSource, { targets }: Diagram, { palette }: Presenter): readonly LiveButton[] =>
  targets.flatMap(({ rect, prompt: text, inPlace, ...target }) => {
    if (text === undefined || inPlace === undefined) return [];
    const [move] = movesFor(source, { kind: "target", target });
    const hue = inPlace === "plain" ? undefined : palette ? hueOf(inPlace, palette) : "bright";
    return { owner: target.key, text, name: hue ? text : target.label, move, hue, rect: inflateRect(rect, -2) };
  });

/** A client that the picture draws takes the nodes' requests. */
const hasClients = ({ targets }: Diagram): boolean => targets.some(({ prompt }) => prompt !== undefined);

const clientsIn = (source: MoveSource, diagram: Diagram, presenter: Presenter): readonly Owner[] =>
  diagram.targets.flatMap(({ rect, prompt: text, inPlace, ...target }) => {
    if (text === undefined || inPlace !== undefined) return [];
    const [move] = movesFor(source, { kind: "target", target });
    const [action] = target.actions;
    // A client without a name of its own goes by the node that it asks.
    const id = /^\p{Lu}/u.test(target.key) || action?.type !== "input" ? target.key : action.node;
    const isSole = diagram.targets.filter(({ prompt }) => prompt !== undefined).length === 1;
    return {
      key: target.key,
      name: isSole ? "" : presenter.word(id),
      anchor: rect,
      column: columnOf(rect, diagram),
      offers: [{ text, name: target.label, move }],
    };
  });

const PROBE_STEPS = 40;

/** Returns a request that each node has taken before, or will take once a first one has played out, but no move. */
function placeholdersOf(turn: Turn, presenter: Presenter): ReadonlyMap<string, Offer> {
  const first = allMoves(turn).find(({ kind }) => kind === "request");
  const later = first ? settle(act(turn, first), PROBE_STEPS) : turn;
  const entryOf = (at: MoveSource, move: Move | undefined): readonly (readonly [string, Offer])[] =>
    move?.kind === "request"
      ? [[move.node, { move: undefined, name: moveLabel(at, move, presenter), text: shortLabel(at, move, presenter) }]]
      : [];
  const past = turn.run.steps
    .slice(0, turn.cursor)
    .flatMap(({ action }, cursor) =>
      action.type === "input" ? entryOf({ ...turn, cursor }, moveOf({ ...turn, cursor }, [action])) : [],
    );
  return new Map([
    ...past,
    ...allMoves(later)
      .toReversed()
      .flatMap((move) => entryOf(later, move)),
  ]);
}

/** A system that is not a network has no node, link or message to click, so its row has every move. */
export function soleOwnerAt(source: MoveSource, presenter: Presenter): Owner {
  const offers = allMoves(source)
    .filter((move) => source.accepts?.(move) !== false)
    .map((move) => {
      const name = moveLabel(source, move, presenter);
      return { move, name, text: name };
    });
  return { key: "", name: "", offers };
}

/** Regroups the requests that the simulation places under other nodes, and omits the rest. */
function byRecipient(
  senders: readonly Owner[],
  { lab }: MoveSource,
  { nodes, size }: Diagram,
  presenter: Presenter,
): readonly Owner[] {
  return nodes.flatMap(({ node, anchor }) => {
    const name = presenter.word(node);
    const offers = senders
      .flatMap((sender) => sender.offers)
      .flatMap((offer) => {
        const button = offer.move?.kind === "request" ? lab.play.button?.(offer.move.request) : undefined;
        return button?.under === node ? { ...offer, text: button.text } : [];
      });
    const column = { ...anchor, width: Math.max(anchor.width, size.width / nodes.length) };
    return offers.length > 0 ? { key: `to ${node}`, name: `To ${name}`, anchor, column, offers } : [];
  });
}

/** A placeholder reserves the place of a node that takes no request at the moment. */
function askersIn(
  source: MoveSource,
  diagram: Diagram,
  presenter: Presenter,
  placeholders: ReadonlyMap<string, Offer>,
): readonly Owner[] {
  const all = diagram.nodes.flatMap(({ node, anchor, up }) => {
    const possible = movesFor(source, { kind: "node", node })
      .filter(({ kind }) => kind === "request")
      .map((move) => ({ move, name: moveLabel(source, move, presenter), text: shortLabel(source, move, presenter) }));
    const placeholder = placeholders.get(node);
    const offers = possible.length === 0 && placeholder ? [placeholder] : possible;
    // A client could turn to another node, so a crashed node's buttons bear its own name.
    const name = presenter.word((up && clientAt(source.lab, node)) || node);
    return offers.length > 0 ? { key: node, name, anchor, column: columnOf(anchor, diagram), offers } : [];
  });
  if (all.length <= OWNERS_MAX) return all;
  const action = source.run.steps.findLast((step, at) => at < source.cursor && step.action.type === "input")?.action;
  const latest = all.find(({ key }) => action?.type === "input" && key === action.node) ?? all[0];
  return latest ? [{ ...latest, key: "", column: undefined }] : [];
}

const USUAL_SIZE = { width: 480, height: 370 };

/**
 * Returns the function that lists the owners in a turn's row, or undefined if the picture draws every button. The
 * turn's first state decides, so that the picture keeps its size.
 */
export function ownerListerOf(turn: Turn, presenter: Presenter): typeof clientsIn | undefined {
  if (presenter.alone) return (source) => [soleOwnerAt(source, presenter)];
  const first = diagramAt(turn, turn.from, { size: USUAL_SIZE, presenter, showsLegend: false });
  if (hasClients(first)) return clientsIn(turn, first, presenter).length > 0 ? clientsIn : undefined;
  const placeholders = placeholdersOf(turn, presenter);
  const askers: typeof clientsIn = (...position) => askersIn(...position, placeholders);
  const recipients: typeof clientsIn = (...position) => byRecipient(askers(...position), ...position);
  return recipients(turn, first, presenter).length > 0 ? recipients : askers;
}
