// What each cast adds to the grid of ballots: nothing for the paper's priests, a bank above its servers, or islanders.
import {
  type BoardMessage,
  type CellMark,
  draw,
  type GridMark,
  type GridRow,
  type Mark,
  type MarkList,
  type NodeId,
  type NodeMark,
  type View,
} from "../lab-kit";
import { type Attempt, isPoll, type Poll, voteId } from "./attempts";
import { columnsOf } from "./ballot-rows";
import { bankAndSites } from "./bank";
import { boat, order, seat, type Voyage } from "./island";
import { chosenDecrees, priestViews, recordedDecrees } from "./properties";
import { castOf, casts, type Message, type Synod, voteOf } from "./state";

export interface Look {
  /** Sets the rows in their story. `foldedCount` of them are for earlier ballots. */
  root(rows: MarkList<GridRow | Mark>, columns: Pick<GridMark, "heads" | "lit">, foldedCount: number): Mark;
  /** Returns a drawing that replaces a priest's cell in a folded row. */
  voteMark?(poll: Poll, priest: NodeId): Mark | undefined;
  /** Returns how a message is drawn, if that differs from its usual route. */
  message?(message: Message, from: NodeId, to: NodeId, ballots: readonly Attempt[]): BoardMessage | undefined;
}

export function lookOf(view: View<Synod>): Look {
  const cast = castOf(view.settings);
  if (cast === casts.paper) return { root: (rows, columns) => draw.grid(rows, columns) };
  if (cast === casts.bank) return bankLook(view);
  return view.live ? islandLook(view) : { ...islandLook(view), ...boatsLook(view) };
}

const bankLook = (view: View<Synod>): Look => ({
  root(rows, columns) {
    const grid = draw.grid(
      [...rows, ...footRows(view)].map((row) => row && widened(row)),
      columns,
    );
    return draw.column([bankAndSites([...new Set(chosenDecrees(priestViews(view)))]), grid], { gap: "tight" });
  },
});

const islandLook = (view: View<Synod>): Look => ({
  root(rows, columns, foldedCount) {
    const foot = footRows(view);
    return draw.grid([islanderRow(foldedCount + foot.length > 1, view), ...rows, ...foot], columns);
  },
});

/** The islanders' story shows a late request as the boat that carries it. */
const boatsLook = (view: View<Synod>): Omit<Look, "root"> => ({
  voteMark(poll, priest) {
    const voyage = voyageOf(poll, priest, view);
    return voyage && boat(voteId(poll, priest), poll.ballot.decree, voyage);
  },
  message(message, from, to, ballots) {
    const pollOf = (president: NodeId): Attempt | undefined =>
      ballots.find(
        (one) => isPoll(one) && "ballot" in message && one.number === message.ballot && one.president === president,
      );
    const latest = ballots.at(-1);
    if (message.type === "NextBallot") return { text: `voted before ${message.ballot}?` };
    if (message.type === "BeginBallot") return pollOf(from) && pollOf(from) !== latest ? { hidden: true } : undefined;
    // A reply that passed through a crashed priest's column would seem to come from there.
    const isAwaited = message.type === "LastVote" && !pollOf(to) && !latest?.heard.includes(from);
    return isAwaited && view.down.includes(columnsOf(view)[1] ?? "") ? {} : undefined;
  },
});

/** Lets a row's cells fill their columns. The row has a fixed size, so this does not change the layout. */
function widened(row: GridRow | Mark): GridRow | Mark {
  if ("kind" in row) return row;
  return { ...row, cells: row.cells.map((cell) => (cell && cell.kind === "cell" ? { ...cell, width: 3.2 } : cell)) };
}

/** Returns what has become of a request for a priest's vote, unless it led to a vote or never had to travel. */
function voyageOf({ number, president, ballot }: Poll, priest: NodeId, view: View<Synod>): Voyage | undefined {
  if (priest === president || ballot.voters.includes(priest)) return undefined;
  const ending = view.steps.find(
    ({ kind, envelope }) =>
      (kind === "deliver" || kind === "drop") &&
      envelope?.from === president &&
      envelope.to === priest &&
      envelope.message.type === "BeginBallot" &&
      envelope.message.ballot === number,
  );
  if (!ending) return "at sea";
  return ending.kind === "drop" ? "sunk" : undefined;
}

/** Returns whether a priest restarts at some point of a story, which is then about what its disk holds. */
const restarts = (priest: NodeId, { live, whole }: View<Synod>): boolean =>
  !live && whole.steps.some(({ kind, node }) => kind === "restart" && node === priest);

function conditionOf(priest: NodeId, view: View<Synod>) {
  if (view.down.includes(priest)) return restarts(priest, view) ? "struck" : "away";
  return view.steps.some(({ kind, node }) => kind === "restart" && node === priest) ? "bandaged" : "present";
}

/** The pots are the drinks that have been chosen. An islander's cup is the result that it has recorded. */
function islanderRow(isCrowded: boolean, view: View<Synod>): GridRow {
  const height = isCrowded ? 62 : 80;
  const priests = priestViews(view);
  const ordered = [...new Set(chosenDecrees(priests))];
  const isBroken = new Set([...ordered, ...recordedDecrees(priests)]).size > 1;
  const cells = columnsOf(view).map((priest, nth) => {
    const drink = view.stateOf(priest).ledger.outcome ?? undefined;
    const served = isBroken ? "shocked" : "glad";
    return seat(`seat ${priest}`, {
      nth,
      mood: drink === undefined ? "calm" : served,
      condition: conditionOf(priest, view),
      drink,
      description: drink === undefined ? "" : `${priest} is served ${drink}.`,
    });
  });
  return { head: { ...order("order", ordered), height }, cells: cells.map((one) => ({ ...one, height })) };
}

function diskCell(priest: NodeId, { stateOf, rules }: View<Synod>): CellMark {
  const vote = rules.ledger && rules.durableVote ? voteOf(stateOf(priest)) : null;
  const { nextBal, prevBal } = stateOf(priest).ledger;
  const detail = rules.ledger && rules.durablePromise && nextBal > 0 ? `promised ${nextBal}` : undefined;
  const content = vote
    ? ({
        text: `voted ${prevBal}: ${vote.decree}`,
        short: `${prevBal}: ${vote.decree}`,
        tint: vote.decree,
        state: "context",
      } as const)
    : ({ text: rules.ledger ? "no vote" : "blank", state: "empty" } as const);
  return draw.cell(`disk ${priest}`, { shape: "cylinder", detail, ...content });
}

/** Returns the disks, in a story that depends on them. */
function footRows(view: View<Synod>): readonly GridRow[] {
  if (!view.nodes.some((priest) => restarts(priest, view))) return [];
  const head = draw.label("disks", "On disk", { detail: "" });
  return [{ head, size: "medium", cells: columnsOf(view).map((priest) => diskCell(priest, view)) }];
}

export function priestHead(id: NodeId, latest: Attempt | undefined, view: View<Synod>): NodeMark {
  const { stateOf, down } = view;
  const { ledger, slip } = stateOf(id);
  const tint = ledger.outcome ?? undefined;
  const isSuccessor = down.some((other) => stateOf(other).ledger.lastTried > 0);
  const hasLed = ledger.lastTried > 0;
  if (down.includes(id)) return draw.server(id, { role: "crashed" });
  if (id === latest?.president && (slip.status !== "idle" || tint !== undefined))
    return draw.server(id, { role: isSuccessor ? "new leader" : "leader", leads: true, icon: "crown", tint });
  if (tint !== undefined) return draw.server(id, { role: `result: ${tint}`, tint });
  if (slip.status !== "idle") return draw.server(id, { role: "rival leader", icon: "crown" });
  // An islander shows this with a bandage.
  if (castOf(view.settings) === casts.bank && conditionOf(id, view) === "bandaged")
    return draw.server(id, { role: "restarted" });
  return draw.server(id, { role: hasLed ? "old leader" : "voter" });
}
