// The Synod as it is drawn beside the paper, in the paper's names. A short run shows the notes in each ledger above the
// messages that change them, and a run of many ballots is a table like Figure 1.
import { type Board, draw, type MarkList, type NodeId, type NodeMark, type Pin, type Stroke } from "../lab-kit";
import type { View, Watch, Watches, World } from "../lab-kit";
import { messageRows, type MessageRow } from "./message-rows";
import { attemptsIn } from "./attempts";
import { picture as usualPicture } from "./picture";
import { allBallots, chosenDecrees, isSuccessful, priestViews } from "./properties";
import { ballotText, castOf, casts, type Message, type Priest, type Synod, voteOf, voteText } from "./state";

/** The notes in the back of a ledger (§2.3), and the decree in its front. */
const entries: Readonly<Record<string, (priest: Priest) => { text: string; tint?: string | undefined }>> = {
  lastTried: ({ ledger }) => ({ text: ballotText(ledger.lastTried) }),
  nextBal: ({ ledger }) => ({ text: ballotText(ledger.nextBal) }),
  prevVote: (priest) => ({ text: voteText(voteOf(priest)), tint: priest.ledger.prevDec ?? undefined }),
  outcome: ({ ledger }) => ({ text: ledger.outcome ?? "blank", tint: ledger.outcome ?? undefined }),
};

const setText = (ids: readonly NodeId[]): string => (ids.length === 0 ? "∅" : `{${ids.join(",")}}`);

/** Writes a variable as the paper does, such as nextBal[B]. */
const variable = (name: string, priest: NodeId, value: string): Watch => ({ text: `${name}[${priest}]\n= ${value}` });

/** Names the values of the highest ballot. Its initiator is p, and q is the first other priest that has answered. */
function watchesOf(view: View<Synod>): Watches {
  const attempt = attemptsIn(view).at(-1);
  if (!attempt) return {};
  const { number, president: p, replies, heard, ballot } = attempt;
  const { ledger, slip } = view.stateOf(p);
  const written = view.nodes.filter((id) => view.stateOf(id).ledger.outcome !== null);
  const chosen = chosenDecrees(priestViews(view));
  const ofBallot = slip.status === "polling" && {
    quorum: variable("quorum", p, setText(slip.quorum)),
    voters: variable("voters", p, setText(slip.voters)),
    decree: variable("decree", p, slip.decree ?? ""),
  };
  const ofAnswer = (q: NodeId): Watches => {
    const priest = view.stateOf(q);
    const prevVote = variable("prevVote", q, voteText(voteOf(priest)));
    return {
      v: { text: `q = ${q}\nv = ${voteText(replies.get(q) ?? null)}` },
      qLastTried: variable("lastTried", q, ballotText(priest.ledger.lastTried)),
      qNextBal: variable("nextBal", q, ballotText(priest.ledger.nextBal)),
      prevVote,
      qPrevVote: prevVote,
      qPrevBal: variable("prevBal", q, ballotText(priest.ledger.prevBal)),
    };
  };
  const q = view.nodes.find((id) => id !== p && replies.has(id));
  return {
    b: { text: `p = ${p}\nb = ${number}` },
    d: ballot && { text: `Q = ${setText(ballot.opened)}\nd = ${ballot.decree}` },
    votes: ballot && { text: `voted:\n${setText(ballot.voters)}`, tone: isSuccessful(ballot) ? "good" : undefined },
    ledgers: { text: `in ${written.length} of ${view.nodes.length}\nledgers` },
    chosen: { text: `chosen:\n${chosen.join(" and ") || "none"}`, tone: chosen.length > 1 ? "bad" : undefined },
    outcome: variable("outcome", p, ledger.outcome ?? "blank"),
    lastTried: variable("lastTried", p, ballotText(ledger.lastTried)),
    prevBal: variable("prevBal", p, ballotText(ledger.prevBal)),
    prevDec: variable("prevDec", p, ledger.prevDec ?? "blank"),
    nextBal: variable("nextBal", p, ballotText(ledger.nextBal)),
    status: variable("status", p, slip.status),
    prevVotes: slip.status === "idle" ? undefined : { text: `prevVotes\nof ${setText(heard.toSorted())}` },
    ...ofBallot,
    ...(q !== undefined && ofAnswer(q)),
  };
}

function priestHead(id: NodeId, { down, stateOf }: View<Synod>): NodeMark {
  const { lastTried, outcome } = stateOf(id).ledger;
  const role = down.includes(id) ? "away" : lastTried > 0 ? "starts ballots" : "priest";
  return draw.server(id, { role, tint: outcome ?? undefined });
}

function ballotsBoard(view: View<Synod>): Pick<Board, "root" | "description" | "capsules"> {
  const attempts = attemptsIn(view);
  const polls = attempts.flatMap(({ id, ballot }) => (ballot ? [{ id, ballot }] : []));
  const rows = Array.from({ length: view.peak(ballotCount) }, (_, at) => {
    const poll = polls[at];
    if (!poll) return { size: "medium", cells: [] } as const;
    const { number, decree, opened, voters } = poll.ballot;
    const isWon = isSuccessful(poll.ballot);
    return {
      head: draw.label(`ballot ${poll.id}`, `Ballot ${number}`, {
        short: `#${number}`,
        tint: decree,
        detail: isWon ? "successful" : `for ${decree}`,
      }),
      size: "medium",
      cells: view.nodes.map((priest) => {
        const promised = attempts.find((later) => later.number > number && later.replies.has(priest));
        const look = voters.includes(priest)
          ? ({ text: decree, detail: "voted", tint: decree, state: isWon ? "final" : "context" } as const)
          : ({ text: promised ? `promised ${promised.number}` : "no vote", short: "–", state: "empty" } as const);
        return opened.includes(priest) && draw.cell(`vote ${poll.id} ${priest}`, { ...look, width: 1.3 });
      }),
    } as const;
  });
  return {
    root: draw.grid(rows, { heads: view.nodes.map((id) => priestHead(id, view)) }),
    description:
      polls
        .map(
          ({ ballot }) => `Ballot ${ballot.number} is for ${ballot.decree}, with votes from ${setText(ballot.voters)}.`,
        )
        .join(" ") || "No ballot has begun.",
    capsules: polls.map(({ id, ballot }) => ({
      id: `quorum ${id}`,
      cells: ballot.opened.map((priest) => `vote ${id} ${priest}`),
      tint: ballot.decree,
      pending: !isSuccessful(ballot),
    })),
  };
}

const ballotCount = (states: World<Synod>["states"]): number => allBallots(priestViews({ states })).length;

// The ledgers' plot has a unit of x for each priest, and a unit of y for each line of a ledger.
const MESSAGE_ROWS = 5;
const MESSAGE_PITCH = 1.3;
/** A message slopes down by this much, so that those from one sender fan out. */
const MESSAGE_DROP = 0.36;
const LEDGER_BOTTOM = 5.2;
const BOTTOM = LEDGER_BOTTOM + MESSAGE_ROWS * MESSAGE_PITCH + 0.3;

function ledgerPins(priest: NodeId, column: number, view: View<Synod>): readonly (Pin | Stroke)[] {
  const across = [column - 0.46, column + 0.46] as const;
  const before = view.step?.before[priest];
  const lifeline = [LEDGER_BOTTOM, BOTTOM].map((y) => [column, y] as const);
  const name = draw.cell(priest, { text: priest, size: "small", shape: "pill", state: "context" });
  return [
    draw.stroke(`lifeline ${priest}`, lifeline, { style: "faint" }),
    draw.pin([column - 0.3, column + 0.3], [0.05, 0.95], name),
    ...Object.entries(entries).map(([entry, read], nth) => {
      const { text, tint } = read(view.stateOf(priest));
      const isNew = before !== undefined && read(before).text !== text;
      const isBlank = ["−∞", "null", "blank"].includes(text);
      const state = isNew ? (tint ? "final" : "selected") : isBlank ? "empty" : "context";
      const cell = draw.cell(`${entry} ${priest}`, { text, tint, state, size: "small", faint: isBlank });
      return draw.pin(across, [nth + 1.2, nth + 2.1], cell);
    }),
  ];
}

function messagePins({ key, arrows }: MessageRow, nth: number, { nodes }: View<Synod>): MarkList<Pin | Stroke> {
  const y = LEDGER_BOTTOM + (nth + 1) * MESSAGE_PITCH - MESSAGE_DROP;
  const texts = [...new Set(arrows.map(({ text }) => text))];
  return [
    ...arrows.map(({ from, to, tint, fate }) =>
      draw.stroke(
        `${key} ${from} ${to}`,
        [
          [nodes.indexOf(from), y],
          [nodes.indexOf(to), y + MESSAGE_DROP],
        ],
        { tint, arrow: true, style: ({ sent: "dashed", delivered: "strong", ignored: "wrong" } as const)[fate] },
      ),
    ),
    ...[...new Set(arrows.map(({ from }) => from))].map((sender) => {
      const x = nodes.indexOf(sender);
      const dot = draw.cell(`${key} from ${sender}`, { shape: "disc", size: "tiny", state: "selected" });
      return draw.pin([x - 0.08, x + 0.08], [y - 0.15, y + 0.15], dot);
    }),
    ...texts.map((text) => {
      const own = arrows.filter((arrow) => arrow.text === text);
      const columns = own.flatMap(({ from, to }) => [nodes.indexOf(from), nodes.indexOf(to)]);
      const [left, right] = [Math.min(...columns), Math.max(...columns)];
      const words = own.some(({ fate }) => fate === "ignored") ? `${text}: ignored` : text;
      // Replies that meet at one priest have a label on either side of him.
      const meeting = nodes.indexOf(own[0]?.to ?? "");
      const align = texts.length === 1 ? "middle" : left < meeting ? "end" : "start";
      const x = (
        { middle: [left - 0.5, right + 0.5], end: [-1, right - 0.1], start: [left + 0.1, nodes.length - 0.5] } as const
      )[align];
      const label = draw.label(`${key} ${text}`, words, { tone: "strong", align });
      return draw.pin(x, y - 0.46, label);
    }),
  ];
}

function ledgersBoard(view: View<Synod>): Pick<Board, "root" | "description"> {
  const { nodes, stateOf } = view;
  const left = -0.5 - nodes.length * 0.26;
  const names = Object.keys(entries);
  const pins = [
    ...names.map((name, nth) =>
      draw.pin([left, -0.55], nth + 1.65, draw.label(name, name, { tone: "strong", align: "end" })),
    ),
    ...nodes.flatMap((priest, column) => ledgerPins(priest, column, view)),
    ...messageRows(view)
      .slice(-MESSAGE_ROWS)
      .flatMap((row, nth) => messagePins(row, nth, view)),
  ];
  const describe = (id: NodeId): string =>
    `${id} has ${Object.entries(entries)
      .map(([name, read]) => `${name} ${read(stateOf(id)).text}`)
      .join("; ")}.`;
  return {
    root: draw.plot("ledgers", pins, { x: [left, nodes.length - 0.5], y: [0, BOTTOM], width: 600, height: 440 }),
    description: nodes.map(describe).join(" "),
  };
}

/** Draws the paper's own picture where its story is being told, and the usual one elsewhere. */
export function picture(states: World<Synod>["states"], view: View<Synod>): Board<Message> {
  if (view.telling !== "paper" || castOf(view.settings) !== casts.paper) return usualPicture(states, view);
  const isLong =
    view.peak(ballotCount) > 2 || view.whole.steps.some(({ kind }) => kind === "timer" || kind === "crash");
  const { root, ...rest } = isLong ? ballotsBoard(view) : ledgersBoard(view);
  return draw.board(root, { ...rest, watches: watchesOf(view), message: () => ({ hidden: true }) });
}
