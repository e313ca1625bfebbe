// A column for each process and a row for each phase, with arrows for the messages that mattered. A
// strip below shows whether the configuration is 0-valent, bivalent or 1-valent.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type CellMark,
  clamp,
  draw,
  type Envelope,
  formatCount,
  type GridRow,
  type NodeId,
  type View,
  type World,
} from "../lab-kit";
import { futuresPicture } from "./futures-picture";
import { idOf, stageOf, type Stand, standingOf, standsIn } from "./stands";
import {
  binaryValues,
  type Config,
  type FlpTypes,
  type FlpWorld,
  isStaleMessage,
  type Message,
  type Value,
  valueName,
  waitsForBothPeers,
} from "./state";
import { nextChoices, possibleDecisions } from "./valency";

/** Returns a message in flight whose delivery would leave `value` as the only possible decision. */
const decisiveMessage = (world: FlpWorld, config: Config, value: Value): Envelope<FlpTypes> | undefined =>
  world.inFlight.find(({ id, to, message }) => {
    const receiver = world.states[to];
    if (!receiver || world.down.includes(to) || isStaleMessage(receiver, message)) return false;
    return possibleDecisions(world, config, id).join() === `${value}`;
  });

const { board, callout, cell, column, grid, label, row, server, space } = draw;

const CELL_WIDTH = 1.6;
const PILL = { size: "small", shape: "pill", width: 2.5 } as const;

type Facts = View<FlpTypes>;

const stageCount = (states: World<FlpTypes>["states"]): number =>
  1 +
  Math.max(
    ...Object.values(states).map(({ round, phase, decision }) =>
      decision === null ? stageOf(round, phase) : 2 * round,
    ),
  );

/** Returns the stands of the previous stage that a process knew when it took this one. */
const knownAt = (stand: Stand, stands: readonly Stand[]): readonly Stand[] =>
  stands.filter(({ node, stage }) => stage === stand.stage - 1 && [stand.node, ...stand.heard].includes(node));

/** Returns whether a vote is for a value that no other process preferred. */
const isUnbacked = ({ kind, node, stage, value }: Stand, stands: readonly Stand[]): boolean =>
  kind === "Vote" &&
  value !== null &&
  !stands.some((one) => one.stage === stage - 1 && one.node !== node && one.value === value);

/** A process that has heard no vote tosses a coin or, without one, falls back on the default value. */
function verbOf(stand: Stand, stands: readonly Stand[], hasCoin: boolean): string {
  if (stand.kind === "Vote") return "votes";
  if (stand.kind === "Decision") return stand.toldBy === undefined ? "decides" : "is told:";
  if (stand.stage === 0) return "prefers";
  const hasSeenVote = knownAt(stand, stands).some(({ value }) => value !== null);
  if (hasCoin && !hasSeenVote) return "coin:";
  const before = stands.find(({ node, stage }) => node === stand.node && stage === stand.stage - 2);
  if (before?.value === stand.value) return "prefers";
  return hasSeenVote ? "adopts" : "defaults to";
}

/** Returns whether the others have finished a round without exchanging a message with this process (Lemma 2). */
const isSilent = (id: NodeId, { live, steps, states }: Facts): boolean =>
  !live && stageCount(states) > 2 && !steps.some(({ node, envelope }) => node === id || envelope?.from === id);

/** An empty place in the table that somebody is waiting to see filled. */
interface Gap extends Pick<CellMark, "id" | "text" | "short" | "icon"> {
  /** The cells from which it awaits a message. */
  readonly awaits: readonly { readonly from: string; readonly tint?: string }[];
}

/** Before the first step, each process has two messages racing towards it. */
const openingRaces = (stands: readonly Stand[]): readonly Gap[] =>
  stands.map(({ node }) => ({
    id: idOf({ node, stage: 1 }),
    text: "which first?",
    short: "?",
    awaits: stands.filter((one) => one.node !== node).map((one) => ({ from: idOf(one), tint: `${one.value}` })),
  }));

/** Shows the message that a crashed process never sent, and who still waits for it. */
function missingMessage(dead: NodeId, stands: readonly Stand[], { nodes, down, steps }: Facts): readonly Gap[] {
  const latestOf = (id: NodeId): Stand | undefined => stands.findLast(({ node }) => node === id);
  const last = latestOf(dead);
  if (!last || last.kind === "Decision") return [];
  const stage = last.stage + 1;
  const id = idOf({ node: dead, stage });
  const waiting = nodes.filter(
    (node) => !down.includes(node) && latestOf(node)?.stage === stage && latestOf(node)?.kind !== "Decision",
  );
  const hasTimedOut = steps.some(({ kind }) => kind === "timer");
  return [
    {
      id,
      awaits: [],
      ...(hasTimedOut ? { text: "timed out", short: "late", icon: "clock" } : { text: "never sent", short: "none" }),
    },
    ...waiting.map((node) => ({
      id: idOf({ node, stage: stage + 1 }),
      text: `waits for ${dead}`,
      short: "waits",
      awaits: [{ from: id }],
    })),
  ];
}

function gapsIn(stands: readonly Stand[], view: Facts): readonly Gap[] {
  const [dead] = view.down;
  if (view.live) return [];
  if (waitsForBothPeers(view.settings)) return dead === undefined ? [] : missingMessage(dead, stands, view);
  return view.steps.length === 0 ? openingRaces(stands) : [];
}

function standCell(stand: Stand, stands: readonly Stand[], size: "small" | "medium", view: Facts): CellMark {
  if (isSilent(stand.node, view))
    return cell(idOf(stand), { text: "tea or coffee?", short: "?", state: "empty", size, width: CELL_WIDTH });
  const { rules, settings } = view;
  const { kind, value } = stand;
  const hasDetail = size === "medium" && kind === "Vote" && rules.equal && !waitsForBothPeers(settings);
  const heard = knownAt(stand, stands).find(({ node }) => node !== stand.node)?.value ?? null;
  const detail = hasDetail && heard !== null ? `heard “${valueName(heard)}” first` : undefined;
  if (value === null)
    return cell(idOf(stand), {
      text: "abstains",
      width: CELL_WIDTH,
      state: "empty",
      detail,
      size,
    });
  const verb = verbOf(stand, stands, settings.assumptions === "coin");
  return cell(idOf(stand), {
    text: `${verb} ${valueName(value)}`,
    icon: verb === "coin:" ? "coin" : undefined,
    width: CELL_WIDTH,
    short: valueName(value),
    tint: `${value}`,
    state: isUnbacked(stand, stands)
      ? "wrong"
      : kind === "Decision"
        ? "final"
        : kind === "Vote"
          ? "pending"
          : "context",
    detail,
    size,
  });
}

/** Names a round, or says what is wrong with its votes. */
function headOf(stage: number, stands: readonly Stand[]) {
  const id = `stage ${stage}`;
  const own = stands.filter((one) => one.stage === stage);
  if (own.some(({ kind }) => kind === "Preference")) return label(id, `Round ${stage / 2 + 1}`, { tone: "strong" });
  const lone = own.find((one) => isUnbacked(one, stands));
  return lone ? label(id, `${lone.node} should not vote`, { short: "", tone: "bad" }) : label(id, "");
}

/** Sums up a round that everyone has left with too few votes. */
function tallyOf(stage: number, stands: readonly Stand[], { nodes, rules }: Facts) {
  const own = stands.filter((one) => one.stage === stage && one.kind === "Vote");
  const next = stands.filter((one) => one.stage === stage + 1 && one.kind === "Preference");
  const votes = own.filter(({ value }) => value !== null).length;
  const isShort = rules.two && next.length === nodes.length && votes < 2;
  const text = isShort ? `No decision: ${formatCount(votes, "vote")}, 2 needed` : "";
  return label("tally", text, { short: "Too few votes", tone: isShort ? "bad" : undefined });
}

const hasArrived = ({ node, stage }: Stand, to: NodeId, { steps }: Facts): boolean =>
  steps.some(
    ({ envelope, message }) =>
      envelope?.from === node &&
      envelope.to === to &&
      message?.type === "Preference" &&
      stageOf(message.round, message.type) === stage,
  );

/** Draws the two messages that raced to a process, and the votes behind a decision or a change of mind. */
function arrowsTo(stand: Stand, stands: readonly Stand[], view: Facts): readonly BoardArrow[] {
  const { rules, live } = view;
  const earlier = stands.filter(({ stage }) => stage === stand.stage - 1);
  const arrowFrom = (source: Stand): BoardArrow => ({
    id: `${idOf(source)} to ${stand.node}`,
    from: idOf(source),
    to: idOf(stand),
    tint: `${source.value}`,
    route: "straight",
  });
  if (stand.kind === "Vote") {
    const missedBy = ({ node, value }: Stand): readonly Stand[] => {
      const own = earlier.find((one) => one.node === node);
      return earlier.filter(
        (one) => value === null && one !== own && one.value === own?.value && hasArrived(one, node, view),
      );
    };
    // One race a round is enough. It would distract from a lone vote or a coin, and in play it looks like messages.
    const shown = stands
      .toSorted((a, b) => a.node.localeCompare(b.node))
      .findLast((one) => one.stage === stand.stage && missedBy(one).length > 0);
    if (stand !== shown || !rules.two || live || view.settings.assumptions === "coin") return [];
    const heard = knownAt(stand, stands).filter(({ node }) => node !== stand.node);
    return [
      ...heard.map((one) => ({ ...arrowFrom(one), text: "arrives first" })),
      ...missedBy(stand).map((one): BoardArrow => ({
        ...arrowFrom(one),
        state: "pending",
        icon: "clock",
        text: "too late",
      })),
    ];
  }
  if (stand.toldBy !== undefined)
    return stands
      .filter(({ node, kind, stage }) => node === stand.toldBy && kind === "Decision" && stage < stand.stage)
      .map((one) => ({ ...arrowFrom(one), route: "fan" }));
  const before = stands.find(({ node, stage }) => node === stand.node && stage === stand.stage - 2);
  if (stand.kind === "Preference" && before?.value === stand.value) {
    const [vote, second] = earlier.filter(({ value }) => value !== null);
    const isUnseen = stands.every(({ stage, heard }) => stage !== stand.stage || !heard.includes(stand.node));
    return vote?.node === stand.node && !second && isUnseen && !live
      ? [{ ...arrowFrom(vote), text: "only 1 vote" }]
      : [];
  }
  return knownAt(stand, stands)
    .filter(({ value }) => value === stand.value)
    .map(arrowFrom);
}

/** Lights the decisions that remain possible, and names a message that would leave only one. */
function valencyCells(possible: readonly Value[], risks: readonly Risk[]): readonly CellMark[] {
  const side = (value: Value): CellMark => {
    const risk = risks.find((one) => one.value === value);
    const state = possible.join() === `${value}` ? "final" : risk ? "pending" : "empty";
    const text = risk ? `${valueName(value)} wins ${risk.text}` : `Must end in ${valueName(value)}`;
    return cell(`risk ${value}`, {
      text,
      short: risk ? `Risk of ${valueName(value)}` : `Only ${valueName(value)}`,
      tint: state === "empty" ? undefined : `${value}`,
      faint: state === "empty",
      state,
      ...PILL,
    });
  };
  const isOpen = possible.length > 1;
  const open = { text: "Either can win", short: "Open", state: isOpen ? "selected" : "empty", faint: !isOpen } as const;
  return [side(0), cell("open", { ...open, ...PILL }), side(1)];
}

function ruleLabel({ rules: { equal, two }, settings, live, states }: Facts) {
  // A lesson asks whether one vote should decide, so the label waits until one has.
  if (equal && !two && (!live || Object.values(states).some(({ decision }) => decision !== null)))
    return label("rule", "Rule turned off: a decision needs two votes", { short: "One vote decides", tone: "strong" });
  if (equal && settings.assumptions === "timeouts")
    return label("rule", "Rule: wait for every live peer, then follow the majority", {
      short: "Wait for every live peer",
      tone: "strong",
    });
  if (equal && waitsForBothPeers(settings))
    return label("rule", "Rule: wait for both peers, then follow the majority", {
      short: "Wait for both peers",
      tone: "strong",
    });
  return label("rule", `${equal ? "Rule" : "Rule turned off"}: vote only if the first message agrees with you`, {
    detail: `${two ? "Two votes decide. " : ""}With no vote, ${settings.assumptions === "coin" ? "toss a coin" : "fall back on tea"}`,
    short: equal ? "Vote only on hearing a match" : "Voting needs no match",
    tone: "strong",
  });
}

interface Risk {
  readonly value: Value;
  readonly text: string;
}

export function picture(states: World<FlpTypes>["states"], view: Facts): Board<Message> {
  if (view.settings.shows === "futures" && view.settings.assumptions === "paper") return futuresPicture(view);
  // In play, an empty row awaits the next deliveries.
  const spare = view.live && Object.values(states).every(({ decision }) => decision === null) ? 1 : 0;
  const count = clamp(view.peak(stageCount) + spare, 3, 5);
  const first = Math.max(stageCount(states) + spare - count, 0);
  const all = standsIn(view);
  const stands = all.filter(({ stage }) => stage >= first);
  const size = count > 3 ? "small" : "medium";
  const gaps = first === 0 ? gapsIn(stands, view) : [];
  const emptyCell = (id: string): CellMark => {
    const { text, short, icon } = gaps.find((gap) => gap.id === id) ?? {};
    return cell(id, { text, short, icon, state: text ? "empty" : "unused", size, width: CELL_WIDTH });
  };
  const awaited = gaps.flatMap(({ id, awaits }) =>
    awaits.map((source): BoardArrow => ({
      ...source,
      id: `${id} awaits ${source.from}`,
      to: id,
      state: "pending",
      route: "straight",
    })),
  );
  const rows = Array.from({ length: count }, (_, at): GridRow => {
    const stage = first + at;
    const own = stands.filter((one) => one.stage === stage);
    return {
      head: headOf(stage, all),
      cells: view.nodes.map(
        (id) =>
          own.filter(({ node }) => node === id).map((one) => standCell(one, all, size, view))[0] ??
          emptyCell(idOf({ node: id, stage })),
      ),
    };
  });
  const decisions = binaryValues.flatMap(
    (value) => stands.find((one) => one.kind === "Decision" && one.value === value) ?? [],
  );
  const possible = possibleDecisions(view, view);
  const loop = loopIn(stands, view);
  const choices = nextChoices(view);
  const risks = binaryValues.flatMap((value) => {
    const message = possible.length > 1 && decisions.length === 0 && !loop && decisiveMessage(view, view, value);
    return message ? [{ value, text: `if ${message.to} hears ${message.from}` }] : [];
  });
  const gapAbove = (at: number) => (count > 3 ? space(0.1) : at === 1 ? space(1.2) : tallyOf(first + 1, all, view));
  const table = grid(
    rows.flatMap((one, at) => (at === 0 ? [one] : [view.live && count === 3 ? space(2) : gapAbove(at), one])),
    {
      heads: view.nodes.map((id) =>
        server(id, { name: isSilent(id, view) ? `${id}: silent` : id, faint: isSilent(id, view) }),
      ),
    },
  );
  // With a rule off, one decision does not bind the other processes. A protocol that blocks may reach none.
  const hasValency = view.rules.equal && view.rules.two && (view.live || !waitsForBothPeers(view.settings));
  const strip = hasValency && row(valencyCells(possible, risks), { gap: "tight" });
  return board(
    column([ruleLabel(view), space(view.live ? 0 : 0.5), table, callout(focusOf(loop)), strip], { gap: "tight" }),
    {
      arrows: [...stands.flatMap((stand) => arrowsTo(stand, stands, view)), ...awaited, loopArrow(stands, view)],
      capsules:
        loop?.map((stage) => ({ id: `start ${stage}`, cells: view.nodes.map((node) => idOf({ node, stage })) })) ?? [],
      message: (message, from, to, id) => {
        const stage = message.type === "Decision" ? undefined : stageOf(message.round, message.type);
        // The user picks the next message for one process at a time, so each points at the cell that it would fill.
        if (view.live && !choices.includes(id)) return { hidden: true };
        if (view.live && stage !== undefined && stage >= first)
          return {
            from: idOf({ node: from, stage }),
            to: idOf({ node: to, stage: Math.min(stage + 1, first + count - 1) }),
            route: "straight",
          };
        // A message that comes too late to count is routine traffic.
        return {
          route: "arch",
          hidden: decisions.length > 1 || view.steps.length === 0,
          quiet: message.type !== "Decision" && message.round < view.stateOf(to).round,
        };
      },
      description: `${view.nodes.map((id) => `${id} ${standingOf(view.stateOf(id))}`).join(", ")}. Possible decisions: ${possible.map(valueName).join(" and ") || "none"}.`,
    },
  );
}

/** Returns the first stages of the last two rounds, if all but `absent` processes began both alike. */
function loopIn(stands: readonly Stand[], { nodes, states }: Facts, absent = 0): readonly [number, number] | undefined {
  const last = stageCount(states) - 1;
  const preferenceAt = (id: string, at: number) =>
    stands.find(({ node, stage, kind }) => node === id && stage === at && kind === "Preference")?.value;
  const begun = nodes.filter((id) => preferenceAt(id, last) !== undefined);
  const repeats =
    begun.length + absent >= nodes.length && begun.every((id) => preferenceAt(id, last) === preferenceAt(id, last - 2));
  return repeats ? [last - 2, last] : undefined;
}

/** Leads to a round that repeats the one before, tentatively while one process has yet to begin the new round. */
function loopArrow(stands: readonly Stand[], view: Facts): BoardArrow | undefined {
  const loop = stands.some(({ kind }) => kind === "Decision") ? undefined : loopIn(stands, view, 1);
  const look = loopIn(stands, view)
    ? ({ text: "repeats", weight: "thick" } as const)
    : ({ text: "try again", state: "pending" } as const);
  return loop && { id: "loop", from: `stage ${loop[0]}`, to: `stage ${loop[1]}`, ...look };
}

function focusOf(loop: readonly [number, number] | undefined): BoardFocus | undefined {
  return (
    loop && {
      on: [`start ${loop[1]}`],
      title: "Unlucky delays can prevent a decision for ever",
      text: "The round ends just as it began, and can repeat.",
    }
  );
}
