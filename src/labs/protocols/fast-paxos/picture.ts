// Fast Paxos from top to bottom: the clients, a column for each acceptor with a row for each round, and the votes that
// Lead has heard. A run with one client and one round is drawn as a comparison instead (`comparison.ts`).
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type BoardMessage,
  clamp,
  draw,
  type GridRow,
  type MarkList,
  type NodeId,
  type NodeMark,
  type View,
  type World,
} from "../lab-kit";
import { comparison } from "./comparison";
import {
  clients,
  type Config,
  coordinator,
  type FastPaxos,
  type FastPaxosNode,
  isFastRound,
  type Message,
  nameOf,
  proposalOf,
  quorumSize,
} from "./state";
import {
  guessIn,
  hasSplit,
  type Heard,
  heardByLead,
  lessonOf,
  quorumId,
  talliesIn,
  type Tally,
  voteId,
  winnerOf,
} from "./tallies";
import { learnedValue } from "./votes";

const ROUND_ROWS_MAX = 3;

const rowCount = (states: World<FastPaxos>["states"]): number => talliesIn(states).length;

export function picture(states: World<FastPaxos>["states"], view: View<FastPaxos>): Board<Message> {
  const { nodes } = view;
  const count = clamp(view.peak(rowCount), 1, ROUND_ROWS_MAX);
  const all = talliesIn(states);
  const isChosen = (tally: Tally): boolean => winnerOf(tally, view) !== undefined;
  const kept = all
    .toReversed()
    .toSorted((a, b) => Number(isChosen(b)) - Number(isChosen(a)))
    .slice(0, count);
  const tallies = all.filter((tally) => kept.includes(tally));
  const heard = heardByLead(view);
  const lesson = lessonOf(tallies, heard, view);
  if (!view.live && view.settings.clients === 1 && count === 1) return comparison(tallies[0], heard, lesson, view);
  const rows = Array.from({ length: count }, (_, at): GridRow => {
    const tally = tallies[at];
    return tally ? roundRow(tally, view) : { size: "medium", cells: [] };
  });
  const proposers = clients.filter((id) => id in states);
  const top = proposers.map((id) => clientOf(id, view.stateOf(id)));
  const guess = guessIn(tallies, heard, view);
  const lead = leadOf(heard, guess, view);
  // Lead stands between two rounds, because what it hears of the first decides the second.
  const root = draw.column(
    [
      view.live && draw.space(1),
      draw.row([draw.space(), ...top]),
      draw.grid(count === 2 ? [rows[0], draw.space(0), lead, draw.space(0), rows[1]] : rows, {
        heads: nodes.map((id) => draw.server(id, { role: "voter" })),
      }),
      count !== 2 && draw.space(1.4),
      count !== 2 && lead,
      draw.callout(lesson),
    ],
    { gap: "tight" },
  );
  const last = tallies.at(-1);
  const hasVoted = (id: NodeId, value: string | null): boolean => all[0]?.votes.get(id) === value;
  return draw.board(root, {
    description: tallies.map((tally) => `Round ${tally.round}: ${outcomeOf(tally, view)}.`).join(" "),
    capsules: tallies.map((tally) => {
      const value = winnerOf(tally, view);
      const voters = nodes.filter((id) => tally.votes.get(id) === value);
      return value !== undefined && { id: quorumId(tally), cells: voters.map((id) => voteId(tally, id)), tint: value };
    }),
    arrows: [
      ...proposers.map((id): BoardArrow | false => {
        const client = view.stateOf(id);
        const value = client.role === "client" ? client.proposed : null;
        const to = nodes.filter((acceptor) => hasVoted(acceptor, value));
        return (
          isFastRound(1, view) &&
          value !== null &&
          to.length > 0 && { id: `proposal ${id}`, from: id, to, tint: value, route: "flow" }
        );
      }),
      ...leadArrows(count === 2 ? tallies : tallies.slice(-1), heard, guess, view),
    ],
    message: (message, from, to) => routeOf(message, from, to, last, lesson, view.violation !== undefined),
  });
}

/** Follows the votes of these rounds into Lead, and a guess out to the votes that it won. */
function leadArrows(
  tallies: readonly Tally[],
  heard: Heard,
  guess: string | undefined,
  run: Config,
): MarkList<BoardArrow> {
  const reports = [...heard].map(([id, vote]): BoardArrow | undefined => {
    const source = tallies.findLast(({ round }) => round === vote?.round);
    return (
      source && { id: `report ${id}`, from: voteId(source, id), to: `heard ${id}`, tint: vote?.value, route: "flow" }
    );
  });
  const won = tallies.find((tally) => guess !== undefined && winnerOf(tally, run) === guess);
  const to = won && [...won.votes.keys()].map((id) => voteId(won, id));
  return [...reports, to && { id: "guess", from: coordinator, to, route: "fan", tint: guess }];
}

function clientOf(id: NodeId, state: FastPaxosNode): NodeMark {
  const value = state.role === "client" ? state.proposed : null;
  const click = { label: `Let ${id} propose`, prompt: "Propose", node: id, requests: [proposalOf(id)] };
  return draw.person(
    id,
    value === null ? { role: "client", click } : { role: `proposes ${nameOf(value)}`, tint: value },
  );
}

function outcomeOf(tally: Tally, run: Config): string {
  const winner = winnerOf(tally, run);
  if (winner !== undefined) return `${nameOf(winner)} is chosen`;
  if (hasSplit(tally, run)) return "collision";
  return `${isFastRound(tally.round, run) ? "fast" : "classic"}, needs\u00a0${quorumSize(tally.round, run)}`;
}

function roundRow(tally: Tally, run: Config): GridRow {
  const winner = winnerOf(tally, run);
  return {
    head: draw.label(`round ${tally.id}`, `Round ${tally.round}`, { detail: outcomeOf(tally, run), tint: winner }),
    size: "medium",
    cells: run.nodes.map((id) => {
      const value = tally.votes.get(id);
      const [state, detail] = [value === winner ? "final" : "pending", tally.isRepeat ? "again" : "voted"] as const;
      return draw.cell(
        voteId(tally, id),
        value === undefined ? { state: "empty" } : { text: nameOf(value), tint: value, detail, state },
      );
    }),
  };
}

/** Lead has a place under each acceptor for what it has heard from it. */
function leadOf(heard: Heard, guess: string | undefined, view: View<FastPaxos>): NodeMark {
  const learned = learnedValue(view) ?? undefined;
  const slots = view.nodes.map((id) => {
    const vote = heard.get(id);
    const look = vote
      ? ({
          text: `${id}: ${nameOf(vote.value)}`,
          short: nameOf(vote.value),
          tint: vote.value,
          state: vote.value === learned ? "final" : "context",
        } as const)
      : ({
          text: vote === null ? `${id}: –` : guess ? `${id}: not heard` : "",
          short: vote === null ? "–" : guess && "?",
          state: "empty",
        } as const);
    return draw.cell(`heard ${id}`, { ...look, size: "small", shape: "pill" });
  });
  const role = guess ? `guesses ${nameOf(guess)}` : "counts";
  return draw.server(coordinator, {
    role: view.down.includes(coordinator) ? "down" : role,
    leads: true,
    icon: "crown",
    tint: learned,
    holds: draw.row(slots, { gap: "tight" }),
  });
}

function routeOf(
  message: Message,
  from: NodeId,
  to: NodeId,
  last: Tally | undefined,
  lesson: BoardFocus | undefined,
  isViolated: boolean,
): BoardMessage | undefined {
  // Messages start and end in the latest round's row, so that they cross no votes.
  const portOf = (acceptor: NodeId): string => (last ? voteId(last, acceptor) : acceptor);
  if ("round" in message && message.round !== last?.round) return { quiet: true };
  switch (message.type) {
    case "Propose":
      return to === coordinator
        ? { route: "around", text: nameOf(message.value) }
        : { route: "flow", text: nameOf(message.value) };
    case "Chosen":
      return { route: "around" };
    case "Vote":
      if (isViolated) return { hidden: true };
      if (to !== coordinator) return { quiet: true };
      return {
        from: portOf(from),
        to: `heard ${from}`,
        route: "flow",
        text: nameOf(message.value),
        quiet: lesson !== undefined,
      };
    case "Accept":
    case "Prepare":
      return {
        to: portOf(to),
        route: "flow",
        text: message.type === "Accept" ? `${nameOf(message.value)}?` : "join?",
      };
    case "Promise":
      return { from: portOf(from), to: `heard ${from}`, route: "flow", text: nameOf(message.vote?.value ?? "none") };
  }
}
