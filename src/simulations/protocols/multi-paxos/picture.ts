// The parliament: each priest's ledger is a column, with its promise on top and a row for each decree. The picture
// uses today's words, so that it can be read before the paper.
import {
  allRulesOn,
  type Board,
  type BoardArrow,
  type BoardCapsule,
  type BoardFocus,
  type CellMark,
  clamp,
  draw,
  formatCount,
  type GridRow,
  majority,
  type Mark,
  type MarkList,
  type MessageMark,
  type NodeId,
  type NodeMark,
  type Notice,
  type Operation,
  type Pin,
  type PlotMark,
  sends,
  type Stroke,
  type View,
  type World,
} from "../lab-kit";
import { findConflict, findDoubleChoice, findGap } from "./properties";
import { latenciesWithPresidentAt, latinise, roundTrip } from "./settings";
import {
  decreeText,
  lawName,
  lawOf,
  type Message,
  type Parliament,
  type PassedDecree,
  type Presidency,
  wordFor,
} from "./state";

const DECREE_ROWS_MAX = 3;

export const highestNumber = (states: World<Parliament>["states"]): number =>
  Math.max(
    0,
    ...Object.values(states).flatMap(({ ledger }) => [...ledger.votes, ...ledger.passed].map(({ number }) => number)),
  );

/** A decree becomes history once a later one exists and every priest that voted on it has recorded it. */
const isActive = (number: number, { states, down }: View<Parliament>): boolean =>
  number === highestNumber(states) ||
  Object.entries(states).some(
    ([id, { ledger }]) => !down.includes(id) && ledger.votes.some((vote) => vote.number === number),
  );

/** Whether a majority has voted for a decree in one ballot, but its president left before counting the votes. */
function isChosenUnseen(number: number, election: Election | undefined, view: View<Parliament>): boolean {
  if (!election || !view.down.includes(election.president)) return false;
  const hasVoted = (id: NodeId): boolean =>
    view.stateOf(id).ledger.votes.some((vote) => vote.number === number && vote.ballot === election.ballot);
  return view.nodes.filter(hasVoted).length >= majority(view.nodes);
}

/** Whether no live priest knows of this decree, although one knows of a later decree. */
function isGap(number: number, { nodes, down, stateOf }: View<Parliament>): boolean {
  const ledgers = nodes.filter((id) => !down.includes(id)).map((id) => stateOf(id).ledger);
  const known = ledgers.flatMap(({ votes, passed }) => [...votes, ...passed].map((one) => one.number));
  return !known.includes(number) && known.some((other) => other > number);
}

export function picture(states: World<Parliament>["states"], view: View<Parliament>): Board<Message> {
  const { nodes, stateOf } = view;
  const { election, passages } = majoritiesIn(view);
  const callout = calloutOf(election, passages, view);
  const isSteady = isSteadyRun(view);
  const size = isSteady ? "small" : "medium";
  const count = clamp(view.peak(highestNumber), 1, DECREE_ROWS_MAX);
  const first = clamp(highestNumber(states) - count + 1, 1, callout?.decree ?? Infinity);
  const numbers = Array.from({ length: count }, (_, at) => first + at);
  const reign = election && stateOf(election.president).reign;
  const polls = reign?.ballot === election?.ballot ? (reign?.polls ?? []) : [];
  const decreeRow = (number: number): GridRow => {
    const passage = passages.findLast((one) => one.number === number);
    const poll = polls.find((one) => one.number === number);
    const tally = poll ? `counted ${poll.voters.length}\u00a0of\u00a0${majority(nodes)}` : "";
    const status = isChosenUnseen(number, election, view) ? "already chosen" : isGap(number, view) ? "the gap" : tally;
    const isOverwritten = number === callout?.overwritten?.number;
    const look =
      passage && !poll
        ? { detail: isOverwritten ? "replaced" : "agreed", tint: tintOf(passage.ballot) }
        : { detail: status };
    const title = number > highestNumber(states) ? "" : `Entry ${number}`;
    return {
      head: draw.label(`decree ${number}`, title, isSteady ? {} : look),
      size,
      cells: nodes.map((id) => ({ ...decreeCell(id, number, passages, view), size, width: 2 })),
    };
  };
  const rows: MarkList<GridRow | Mark> = [
    distanceRow(election, view),
    !view.rules.latestVote && overwrittenRow(callout?.overwritten, view),
    !isSteady && electionRow(election, callout, view),
    !isSteady && draw.space(0),
    ...numbers.map(decreeRow),
  ];
  const grid = draw.grid(rows, { heads: nodes.map((id) => priestHead(id, view)), lit: callout?.shared });
  const quorumOf = (number: number): BoardCapsule | undefined => {
    const poll = polls.find((one) => one.number === number);
    const passage = passages.findLast((one) => one.number === number);
    const voters = poll ? poll.voters : passage?.voters;
    const ballot = poll ? election?.ballot : passage?.ballot;
    const cells = voters?.map((id) => cellId(id, number));
    return cells && { id: `majority ${number}`, cells, tint: tintOf(ballot ?? 0), pending: poll !== undefined };
  };
  const electors = election?.reports.map(({ from }) => `promise ${from}`);
  const isBacked = election?.reports.every(({ from }) => stateOf(from).ledger.nextBal === election.ballot);
  const tint = tintOf(election?.ballot ?? 0);
  const majorities = [
    !isSteady && isBacked && electors && { id: "electors", cells: electors, tint },
    ...numbers.filter((number) => isActive(number, view)).map(quorumOf),
  ];
  const firstChoice = callout?.overwritten && {
    id: "first choice",
    cells: callout.overwritten.voters.map(earlierVoteId),
    tint: tintOf(callout.overwritten.ballot),
  };
  // The client never hears about an entry that a new president inherits, whatever becomes of it.
  const top = draw.row([view.switched !== "latestVote" && customerOf(election, view), draw.callout(callout?.focus)]);
  const parts = isSteady
    ? [roundTrips(election !== undefined, passages, tint), top, draw.space(0.2)]
    : [view.live && draw.space(1), top, draw.space(0.6)];
  return draw.board(draw.column([...parts, grid], { gap: "tight" }), {
    description: nodes
      .map((id) => `${latinise(id)} has recorded ${stateOf(id).ledger.passed.length} of the entries.`)
      .join(" "),
    // A callout's subject is easier to find without the majorities' outlines.
    capsules: view.violation || (callout && !callout.arrows) ? [firstChoice] : majorities,
    arrows: callout?.arrows ?? [],
  });
}

/** Shows each priest's promise or, if a decree was overwritten, the report that the new president ignored. */
function electionRow(election: Election | undefined, callout: Callout | undefined, view: View<Parliament>): GridRow {
  const { overwritten, reporter } = callout ?? {};
  const cellOf = (id: NodeId): CellMark => {
    const cell = promiseCell(id, view);
    if (!overwritten || reporter === undefined) return cell;
    const word = wordFor(overwritten.decree);
    const tint = tintOf(overwritten.ballot);
    if (id === reporter) return { ...cell, text: `“I voted ${word}”`, short: word, tint, state: "context" };
    return id === election?.president ? { ...cell, text: "ignores it", short: "no", state: "wrong" } : cell;
  };
  const detail = overwritten && election ? `${latinise(election.president)} takes over` : "";
  return { head: draw.label("promises", "Election", { detail }), size: "small", cells: view.nodes.map(cellOf) };
}

/** The votes that passed a decree before a new president overwrote it. */
function overwrittenRow(passage: Passage | undefined, { nodes, switched }: View<Parliament>): GridRow {
  if (!passage) return { size: "medium", cells: [] };
  const text = wordFor(passage.decree);
  const tint = tintOf(passage.ballot);
  return {
    head: draw.label("overwritten", `Entry ${passage.number}`, {
      detail: switched ? "chosen" : `agreed under ${latinise(passage.president)}`,
      tint,
    }),
    size: "medium",
    cells: nodes.map(
      (id) => passage.voters.includes(id) && draw.cell(earlierVoteId(id), { text, tint, detail: "voted" }),
    ),
  };
}

function priestHead(id: NodeId, { stateOf, down, nodes, settings }: View<Parliament>): NodeMark {
  const name = latinise(id);
  if (down.includes(id)) return draw.server(id, { name, role: "crashed" });
  const { reign } = stateOf(id);
  const city = settings.site === "chamber" ? undefined : latenciesWithPresidentAt(settings.site, nodes).home[id];
  if (reign?.answered === null) return draw.server(id, { name, role: city ?? "leader", leads: true, icon: "crown" });
  return draw.server(id, { name, role: reign ? "candidate" : (city ?? "voter") });
}

/** Shows each server's round trip to the leader, if the servers are in different cities. */
function distanceRow(election: Election | undefined, { nodes, settings }: View<Parliament>): GridRow | false {
  if (settings.site === "chamber") return false;
  const latencies = latenciesWithPresidentAt(settings.site, nodes);
  const leader = election?.president ?? "A";
  const cells = nodes.map((id) => {
    const short = `${Math.round(roundTrip(leader, id, latencies))}`;
    return id !== leader && draw.label(`distance ${id}`, `${short} ms`, { short, tone: "strong" });
  });
  return { head: draw.label("distances", "Round trip", { detail: `from ${latinise(leader)}` }), size: "small", cells };
}

function orderOf(operation: Operation): string {
  const law = lawOf(operation);
  return law === undefined ? "nothing" : lawName(law);
}

const receiptFor = (order: Operation): string => `“Your ${orderOf(order)} is ordered”`;

/** Returns the customer's latest answer. One to a read stands above the receipt that came before it. */
function latestNotice({ operations, violation }: View<Parliament>): Notice {
  const latest = operations.at(-1);
  if (!latest) return { text: "No order yet" };
  const isRead = latest.kind === "read";
  if (latest.returned === undefined)
    return { sign: "waiting", text: isRead ? "What is the latest order?" : `No word yet about “${orderOf(latest)}”` };
  if (!isRead) return { sign: "success", text: receiptFor(latest) };
  const [server = ""] = latest.process.split(".");
  const order = operations.findLast(({ kind, returned = Infinity }) => kind !== "read" && returned < latest.invoked);
  return {
    text: `${latinise(server)}: “The latest order is ${orderOf(latest)}”`,
    detail: order && `Earlier: ${receiptFor(order)}`,
    sign: violation ? "failure" : "success",
    wrong: violation !== undefined,
  };
}

/** Draws the citizen as a customer, whose button asks the latest president. */
function customerOf(election: Election | undefined, view: View<Parliament>): MessageMark {
  const node = election?.president ?? view.nodes[0] ?? "";
  const requests = [{ type: "pass", law: `${node}${view.stateOf(node).asked + 1}` }, { type: "read" }];
  const click = view.live ? { label: "Ask the leader", prompt: "Add", node, requests } : undefined;
  const notice = latestNotice(view);
  const usual = notice.sign === "success" ? "glad" : "calm";
  const mood = notice.wrong ? "shocked" : usual;
  return draw.message(CITIZEN, { name: "Client", face: "short hair", mood, width: 300, height: 62, click, ...notice });
}

function promiseCell(id: NodeId, { stateOf, now, steps }: View<Parliament>): CellMark {
  const { nextBal, lease } = stateOf(id).ledger;
  if (nextBal === 0) return draw.cell(`promise ${id}`, { state: "empty", size: "small" });
  const hasLease = lease !== null && now < lease.until;
  const candidate = steps.find(({ sent }) =>
    sent.some(({ message }) => message.type === "NextBallot" && message.ballot === nextBal),
  )?.node;
  const look = hasLease
    ? ({ icon: "clock", text: `to ${Math.round(lease.until)}`, short: `${Math.round(lease.until)}` } as const)
    : { text: `backs ${latinise(candidate ?? id)}`, short: latinise(candidate ?? id) };
  return draw.cell(`promise ${id}`, {
    ...look,
    tint: tintOf(nextBal),
    size: "small",
    shape: "pill",
    width: 2,
  });
}

function decreeCell(id: NodeId, number: number, passages: readonly Passage[], view: View<Parliament>): CellMark {
  const key = cellId(id, number);
  const priest = view.stateOf(id);
  const passed = priest.ledger.passed.find((one) => one.number === number);
  if (passed) {
    const text = decreeText(passed.decree);
    const passage = passages.find((one) => one.number === number && decreeText(one.decree) === text);
    const position = priest.done.findIndex((decree) => decreeText(decree) === text) + 1;
    const detail = view.rules.order
      ? text === "no-op"
        ? "a no-op"
        : undefined
      : `ran ${["1st", "2nd", "3rd"][position - 1] ?? "later"}`;
    return draw.cell(key, {
      text: wordFor(passed.decree),
      detail,
      tint: passage && tintOf(passage.ballot),
      state: "context",
    });
  }
  const vote = priest.ledger.votes.find((one) => one.number === number);
  if (!vote) {
    const isCutOff = passages.some((one) => one.number === number && !view.connected(id, one.president));
    const isMissing = !view.down.includes(id) && (isCutOff || isGap(number, view));
    return draw.cell(key, isMissing ? { text: "missing", short: "?", state: "empty" } : { state: "unused" });
  }
  return draw.cell(key, {
    text: wordFor(vote.decree),
    detail: "voted",
    tint: tintOf(vote.ballot),
    state: "pending",
  });
}

// The majorities that presidents have counted in a run, for the picture.

/** A decree for which a president has counted a majority. */
interface Passage extends PassedDecree {
  readonly ballot: number;
  readonly president: NodeId;
  readonly voters: readonly NodeId[];
}

/** The latest president to take office, and the promises that elected it. */
interface Election {
  readonly president: NodeId;
  readonly ballot: number;
  readonly reports: NonNullable<Presidency["answered"]>;
}

/** Reads the majorities from the steps, because presidents discard them. */
export function majoritiesIn({ steps }: Pick<View<Parliament>, "steps">): {
  election: Election | undefined;
  passages: readonly Passage[];
} {
  let election: Election | undefined;
  const passages: Passage[] = [];
  for (const { node: president = "", message, envelope, before, states } of steps) {
    const old = before[president]?.reign;
    const reign = states[president]?.reign;
    if (!old || !reign || !envelope) continue;
    const { ballot } = reign;
    if (message?.type === "LastVotes" && old.answered && !reign.answered && ballot > (election?.ballot ?? 0))
      election = { president, ballot, reports: [...old.answered, { ...message, from: envelope.from }] };
    const poll = old.polls.find(({ number }) => !reign.polls.some((one) => one.number === number));
    if (poll) passages.push({ ...poll, ballot, president, voters: [...poll.voters, envelope.from] });
  }
  return { election, passages };
}

// Chooses what the picture points out: the evidence for a violation, what a new president has to finish, or why decrees
// are cheap.

export const CITIZEN = "Citizen";
export const cellId = (priest: NodeId, number: number): string => `${priest} decree ${number}`;
const earlierVoteId = (priest: NodeId): string => `${priest} earlier vote`;
const tintOf = (ballot: number): string => `ballot ${ballot}`;

interface Callout {
  readonly focus?: BoardFocus;
  /** The lowest decree that must stay in the picture. */
  readonly decree?: number;
  /** The priests whose columns are lit. */
  readonly shared?: readonly NodeId[];
  /** A decree that had passed before a new president replaced it. */
  readonly overwritten?: Passage | undefined;
  /** The priest that told the new president of its vote for that decree. */
  readonly reporter?: NodeId | undefined;
  readonly arrows?: MarkList<BoardArrow> | undefined;
}

function calloutOf(
  election: Election | undefined,
  passages: readonly Passage[],
  view: View<Parliament>,
): Callout | undefined {
  switch (view.violation?.invariant) {
    case undefined:
      return election && (recovery(election, view) ?? steadyState(election, passages, view));
    case "agree":
      return conflictIn(election, passages, view);
    case "chosen":
      return doubleChoiceIn(election, view);
    case "gaps":
      return { decree: findGap(view.states)?.empty ?? 1 };
    case "linearizable":
      return { shared: view.violation.on.filter((id) => view.nodes.includes(id)) };
    default:
      return {};
  }
}

function conflictIn(
  election: Election | undefined,
  passages: readonly Passage[],
  view: View<Parliament>,
): Callout | undefined {
  const conflict = findConflict(view.states);
  if (!conflict) return undefined;
  const decree = conflict.one.number;
  const overwritten = view.rules.latestVote ? undefined : passages.find(({ number }) => number === decree);
  return overwriting(decree, overwritten, election);
}

/** The first choice is read from the votes, because its president may never have counted them. */
function doubleChoiceIn(election: Election | undefined, view: View<Parliament>): Callout {
  const first = findDoubleChoice(Object.values(view.states))?.one;
  if (!first || view.rules.latestVote) return {};
  const voters = view.nodes.filter((id) =>
    view.stateOf(id).cast.some(({ number, ballot }) => number === first.number && ballot === first.ballot),
  );
  const president = view.steps.find(({ sent }) =>
    sent.some(({ message }) => message.type === "BeginBallot" && message.ballot === first.ballot),
  )?.node;
  if (president === undefined) return {};
  // An arrow to the entry would cross the entries above it.
  return { ...overwriting(first.number, { ...first, president, voters }, election), arrows: undefined };
}

function overwriting(decree: number, overwritten: Passage | undefined, election: Election | undefined): Callout {
  const report = election?.reports.find(({ votes }) => votes.some(({ number }) => number === decree));
  const reporter = overwritten?.voters.find((id) => id === report?.from);
  const arrow = (from: string, to: string, ballot: number): BoardArrow => ({
    id: `to ${to}`,
    from,
    to,
    tint: tintOf(ballot),
    weight: "thick",
  });
  return {
    decree,
    overwritten,
    reporter,
    arrows: election &&
      overwritten && [
        reporter !== undefined && arrow(earlierVoteId(reporter), `promise ${reporter}`, overwritten.ballot),
        arrow(`promise ${election.president}`, cellId(election.president, decree), election.ballot),
      ],
  };
}

/** A new president is still finishing its predecessor's decrees. */
function recovery({ president, reports }: Election, view: View<Parliament>): Callout | undefined {
  const { reign } = view.stateOf(president);
  const open = reign?.polls.filter(({ number }) => number <= reign.from) ?? [];
  // The callout can point only at the rows that are drawn.
  const decree = Math.min(...open.map(({ number }) => number));
  const inherited = open.filter(({ number }) => number < decree + DECREE_ROWS_MAX);
  const reporterOf = (number: number): NodeId | undefined =>
    reports.findLast(({ votes }) => votes.some((vote) => vote.number === number))?.from;
  const found = inherited.find(({ number }) => reporterOf(number) !== undefined);
  const gap = inherited.find(({ number }) => reporterOf(number) === undefined);
  const reporter = found && reporterOf(found.number);
  const on = [gap, found].flatMap((poll) => (poll ? [cellId(president, poll.number)] : []));
  if (on.length === 0) return undefined;
  const isKept = view.rules.latestVote;
  const sentences = [
    found &&
      `It ${isKept ? "repeats" : "ignores"} ${reporter === president ? "its own" : `${reporter}'s`} vote on entry ${found.number}.`,
    gap && `It fills the gap at ${gap.number} with a blank.`,
  ];
  const arrow: BoardArrow | undefined =
    found && reporter !== undefined && reporter !== president
      ? {
          id: "report",
          from: cellId(reporter, found.number),
          to: cellId(president, found.number),
          weight: "thick",
          state: isKept ? undefined : "lost",
        }
      : undefined;
  return {
    decree,
    focus: {
      on,
      title: `${latinise(president)} finishes the open entries`,
      text: latinise(sentences.filter(Boolean).join(" ")),
    },
    shared: reporter === undefined ? [] : [reporter],
    arrows: arrow && [arrow],
  };
}

/** A president has passed a second decree, or is about to, on the strength of its first promises. */
function steadyState(
  { president, ballot }: Election,
  passages: readonly Passage[],
  view: View<Parliament>,
): Callout | undefined {
  const { reign } = view.stateOf(president);
  const own = [...passages.filter((one) => one.ballot === ballot), ...(reign?.polls ?? [])];
  const isBusy = own.filter(({ number }) => number > (reign?.from ?? Infinity)).length > 1;
  const isPlain = !view.live && view.settings.reading === "decree" && !view.settings.preVote && view.down.length === 0;
  if (!isBusy || !isPlain || own.length === reign?.polls.length) return undefined;
  return {
    focus: { on: [president], title: "Elect a leader once", text: "Each entry then takes one round trip, not two." },
  };
}

// Sets a standing president's round trips beside those that a separate Synod for each decree would have needed.

const DECREES_MAX = 3;
const ELECTION = "elect";

/** Whether one president passes all of the run's decrees, and they are few enough to be drawn. */
function isSteadyRun({ whole, settings, rules, live }: View<Parliament>): boolean {
  if (live || settings.site !== "chamber") return false;
  const { passages } = majoritiesIn(whole);
  const isPlain = settings.reading === "decree" && !settings.preVote && allRulesOn(rules);
  const isUnopposed = whole.steps.filter(sends("NextBallot")).length === 1;
  return isPlain && isUnopposed && passages.length > 1 && passages.length <= DECREES_MAX;
}

/** Draws each round trip as an arrow from the leader down to the voters and back. */
function lane(name: string, trips: readonly string[], top: number, tint?: string): readonly (Pin | Stroke)[] {
  const title = `${name}: ${formatCount(trips.length, "round trip")}`;
  return [
    draw.pin([-1, 4], top, draw.label(name, title, { tone: "strong", align: "start" })),
    draw.pin(-0.55, top + 1, draw.label(`${name} leader`, "leader")),
    draw.pin(-0.55, top + 2.3, draw.label(`${name} voters`, "voters")),
    draw.stroke(
      `${name} line`,
      [
        [0, top + 2.4],
        [2 * DECREES_MAX, top + 2.4],
      ],
      { style: "faint" },
    ),
    ...trips.flatMap((text, at) => {
      const look = text === ELECTION ? ({ tint: ELECTION, state: "context" } as const) : { tint };
      return [
        draw.pin([at + 0.04, at + 0.96], top + 1, draw.cell(`${name} ${at}`, { text, size: "small", ...look })),
        draw.stroke(
          `${name} trip ${at}`,
          [
            [at + 0.2, top + 1.5],
            [at + 0.5, top + 2.4],
            [at + 0.8, top + 1.55],
          ],
          { tint: look.tint, arrow: true },
        ),
      ];
    }),
  ];
}

function roundTrips(isElected: boolean, passages: readonly Passage[], tint: string): PlotMark {
  const entries = passages.map(({ decree }) => decreeText(decree));
  const own = isElected ? [ELECTION, ...entries] : [];
  const separate = entries.length > 0 ? entries.flatMap((entry) => [ELECTION, entry]) : own;
  const saved = separate.length - own.length;
  return draw.plot(
    "round trips",
    [
      ...lane("Plain Paxos", separate, 0, tint),
      ...lane("Multi-Paxos", own, 3.4, tint),
      saved > 0 && draw.pin(own.length + 0.9, 4.4, draw.label("saved", `${saved} saved`, { tone: "good" })),
    ],
    { x: [-1, 2 * DECREES_MAX], y: [-0.4, 6.2], height: 190 },
  );
}
