// The parliament as it is drawn beside the paper: each legislator's ledger is a column, and the decrees are numbered as
// in the story of §3.1.
import { type Board, type CellMark, draw, type GridRow, type Mark, type NodeId } from "../lab-kit";
import type { Envelope, NodeMark, View, Watches, World } from "../lab-kit";
import { cellId, CITIZEN, highestNumber, majoritiesIn, picture as usualPicture } from "./picture";
import { latinise } from "./settings";
import { type Decree, decreeText, lawName, lawOf, type Message, missedLaw, type Parliament } from "./state";

/** Every ledger is taken to be complete through this decree when a run starts. */
const EARLIER_DECREES = 124;

const wordOf = (decree: Decree): string => decreeText(decree).replace("no-op", "olive day");

function ledgerCell(id: NodeId, number: number, { stateOf }: View<Parliament>): CellMark {
  const { ledger } = stateOf(id);
  const passed = ledger.passed.find((one) => one.number === number);
  const entry = passed ?? ledger.votes.find((one) => one.number === number);
  if (!entry) return draw.cell(cellId(id, number), { state: "empty", faint: true });
  const text = wordOf(entry.decree);
  const state = passed ? "final" : "pending";
  const short = text.split(" ")[0];
  return draw.cell(cellId(id, number), { text, short, tint: text, state, detail: passed ? undefined : "voted" });
}

function legislatorHead(id: NodeId, { stateOf, down }: View<Parliament>): NodeMark {
  const name = latinise(id);
  if (down.includes(id)) return draw.server(id, { name, role: "away" });
  const presides = stateOf(id).reign !== null;
  return draw.server(id, { name, ...(presides && { role: "president", leads: true }) });
}

/** Shows the answer to the latest inquiry, in a run that has one. */
function citizenOf({ operations, whole }: View<Parliament>): Mark | false {
  if (!whole.operations.some(({ kind }) => kind === "read")) return false;
  const read = operations.findLast(({ kind, returned }) => kind === "read" && returned !== undefined);
  const law = lawOf(read);
  const wrong = read !== undefined && missedLaw(read, operations) !== undefined;
  const [legislator = ""] = read?.process.split(".") ?? [];
  const text = law ? `${latinise(legislator)}: “The latest law is ${lawName(law)}”` : "No answer yet";
  return draw.message(CITIZEN, { name: "Citizen", face: "short hair", width: 340, height: 56, text, wrong });
}

/** Returns the messages of steps 3 to 5 for the highest decree. */
function exchangeOf({ states, steps }: View<Parliament>): readonly Envelope<Parliament>[] {
  const latest = highestNumber(states);
  return steps
    .flatMap(({ sent }) => sent)
    .filter(({ message }) =>
      message.type === "Success"
        ? message.passed.some(({ number }) => number === latest)
        : "number" in message && message.number === latest,
    );
}

/** Counts that exchange, with an envelope for each message under the legislator that is not the president. */
function exchangeRows(view: View<Parliament>): readonly GridRow[] {
  const exchange = exchangeOf(view);
  return (["BeginBallot", "Voted", "Success"] as const).map((type) => {
    const others = exchange.flatMap(({ message, from, to }) =>
      message.type !== type ? [] : type === "Voted" ? from : to,
    );
    return {
      head: draw.label(type, type),
      size: "small",
      cells: view.nodes.map(
        (id) =>
          others.includes(id) && draw.cell(`${type} ${id}`, { icon: "envelope", size: "small", state: "context" }),
      ),
    };
  });
}

/** Returns the latest NextBallot, unless its sender has left. */
function openingIn({ steps, down }: View<Parliament>) {
  const envelope = steps.flatMap(({ sent }) => sent).findLast(({ message }) => message.type === "NextBallot");
  if (envelope?.message.type !== "NextBallot" || down.includes(envelope.from)) return undefined;
  return { ballot: envelope.message.ballot, after: envelope.message.after + EARLIER_DECREES };
}

function openingLabel(view: View<Parliament>): Mark {
  const opening = openingIn(view);
  const covered = opening && [1, 2, 3].map((more) => opening.after + more).join(", ");
  const text = opening ? `NextBallot(${opening.ballot}, ${opening.after}) covers ${covered}, …` : "";
  return draw.label("opening", text, { tone: "strong", width: 3 });
}

function watchesOf(view: View<Parliament>): Watches {
  const opening = openingIn(view);
  const reported = view.steps
    .flatMap(({ sent }) => sent)
    .flatMap(({ message }) => (message.type === "LastVotes" && message.ballot === opening?.ballot ? message.votes : []))
    .map(({ number }) => number + EARLIER_DECREES);
  const exchange = exchangeOf(view);
  const count = (type: Message["type"]): number => exchange.filter(({ message }) => message.type === type).length;
  const { election } = majoritiesIn(view);
  const president = election && view.stateOf(election.president);
  return {
    opening: opening && { text: `b = ${opening.ballot}\nn = ${opening.after}` },
    reported: reported.length > 0 ? { text: `reported\nvote: ${[...new Set(reported)].join(", ")}` } : undefined,
    applied: president && { text: `law as of\n${(president.executed.at(-1) ?? 0) + EARLIER_DECREES}` },
    begun: { text: `BeginBallot\n${count("BeginBallot")} sent` },
    voted: { text: `${count("Voted")} Voted\nmessages` },
    announced: { text: `${count("Success")} Success\nmessages` },
    messages: { text: `N = ${view.nodes.length}: ${exchange.length}\nmessages` },
  };
}

/** Draws the paper's own picture where its story is being told, and the usual one elsewhere. */
export function picture(states: World<Parliament>["states"], view: View<Parliament>): Board<Message> {
  if (view.telling !== "paper") return usualPicture(states, view);
  const { nodes, stateOf } = view;
  const note = (name: string, textOf: (id: NodeId) => string): GridRow => ({
    head: draw.label(name, name),
    size: "small",
    cells: nodes.map((id) => draw.cell(`${name} ${id}`, { text: textOf(id), size: "small", state: "empty", width: 2 })),
  });
  const decrees = Array.from({ length: Math.max(view.peak(highestNumber), 1) }, (_, at): GridRow => ({
    head: draw.label(`decree ${at + 1}`, `${at + 1 + EARLIER_DECREES}`, { tone: "strong" }),
    size: "medium",
    cells: nodes.map((id) => ({ ...ledgerCell(id, at + 1, view), width: 2 })),
  }));
  const citizen = citizenOf(view);
  // Behind closed doors (§3.2.2), nothing happens but the passing of decrees.
  const isSteady = !citizen && view.whole.steps.every(({ kind }) => kind === "deliver" || kind === "request");
  const applied = note("law as of", (id) => `${(stateOf(id).executed.at(-1) ?? 0) + EARLIER_DECREES}`);
  const promised = note("nextBal", (id) => `${stateOf(id).ledger.nextBal || "−∞"}`);
  const rows = isSteady
    ? [...exchangeRows(view), ...decrees.slice(-1)]
    : citizen
      ? [...decrees, applied]
      : [promised, ...decrees];
  const grid = draw.grid(rows, { heads: nodes.map((id) => legislatorHead(id, view)) });
  const describe = (id: NodeId): string =>
    stateOf(id)
      .ledger.passed.map(({ number, decree }) => `${number + EARLIER_DECREES}: ${wordOf(decree)}`)
      .join(", ") || "no new decree";
  return draw.board(draw.column([citizen, grid, !citizen && !isSteady && openingLabel(view)], { gap: "tight" }), {
    description: nodes.map((id) => `${latinise(id)}'s ledger has ${describe(id)}.`).join(" "),
    watches: watchesOf(view),
    message(message, _from, to, id) {
      const isFresh = view.step?.sent.some((envelope) => envelope.id === id) && !view.down.includes(to);
      if (isSteady || !isFresh || message.type === "Absent") return { hidden: true };
      if (message.type !== "NextBallot") return { text: message.type === "LastVotes" ? "LastVote" : message.type };
      return { text: `NextBallot(${message.ballot}, ${message.after + EARLIER_DECREES})` };
    },
  });
}
