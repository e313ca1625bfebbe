// A lane for each replica shows which value it held when. A write enters a replica from its writer's lane, and a read
// carries a replica's value to the reader's.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type CellState,
  type ConsistencyModel,
  draw,
  type Face,
  findAnomaly,
  formatCount,
  type LabelMark,
  listPhrase,
  type Mark,
  type NodeId,
  nodeList,
  type Operation,
  type Phrase,
  phrase,
  type Pin,
  type Step,
  type StepSummary,
  type Stroke,
  sum,
  type Trace,
  valueRef,
  type View,
} from "../lab-kit";
import { isConverging } from "./properties";
import {
  completedScreenText,
  laterVersion,
  type Message,
  replicas,
  shortText,
  type StoreNode,
  type StoreTypes,
  type StoreWorld,
  stories,
  type Story,
  toDisplayText,
  type Version,
} from "./state";

/** A version passes from one lane to another. */
export interface VersionTransfer {
  readonly kind: "write" | "copy" | "answer";
  readonly from: NodeId;
  readonly to: NodeId;
  readonly version: Version;
  /** The step at which the replica acted, which determines the position on the axis. */
  readonly step: number;
  /** The step that completed the transfer. */
  readonly completed: number;
  /** The step that sent a copy. */
  readonly sent?: number | undefined;
}

const copyOf = (state: StoreNode | undefined): Version | undefined =>
  state?.role === "replica" ? state.copy : undefined;

/** Returns the transfers of these steps, ordered by position. */
function transfersIn(steps: readonly Step<StoreTypes>[]): readonly VersionTransfer[] {
  const sentAt = new Map<number, number>();
  const heard = new Map<string, VersionTransfer>();
  const transfers: VersionTransfer[] = [];
  for (const { index, node, envelope, sent, recorded, before: earlierStates, states } of steps) {
    for (const { id } of sent) sentAt.set(id, index);
    if (node === undefined || !envelope) continue;
    const { from, to, message } = envelope;
    const before = copyOf(earlierStates[to]);
    const version = copyOf(states[to]);
    const origin = sentAt.get(envelope.id);
    if (version && (before?.number !== version.number || before.writer !== version.writer)) {
      // A read through the log also creates a version, but no client wrote it: the replica copies its own value.
      const isDecree = message.type === "Decide" && message.wish.type === "read";
      const kind = message.type === "Copy" || isDecree ? "copy" : "write";
      transfers.push({ kind, from: isDecree ? to : from, to, version, step: index, completed: index, sent: origin });
    }
    const recipient = earlierStates[to];
    if (message.type !== "Answer" || recipient?.role !== "person" || origin === undefined) continue;
    if (recipient.open?.kind !== "read" && !message.refused) continue;
    // A quorum read returns the latest of its answers.
    const operation = `${to} ${message.nth}`;
    const earlier = heard.get(operation);
    const latest: VersionTransfer =
      earlier && earlier.version.number >= message.version.number
        ? earlier
        : { kind: "answer", from, to, version: message.version, step: origin, completed: index };
    heard.set(operation, latest);
    if (recorded.some(({ type }) => type === "answer")) transfers.push({ ...latest, completed: index });
  }
  return transfers.toSorted((a, b) => a.step - b.step);
}

/** Returns each pair of consecutive answers to one person in which the value goes back to an older one. */
export function versionRegressions(
  transfers: readonly VersionTransfer[],
): readonly (readonly [VersionTransfer, VersionTransfer])[] {
  const answers = transfers.filter(({ kind }) => kind === "answer");
  return answers.flatMap((answer, at) => {
    const previous = answers.slice(0, at).findLast(({ to }) => to === answer.to);
    return previous &&
      previous.version.number > answer.version.number &&
      previous.version.value !== answer.version.value
      ? [[previous, answer] as const]
      : [];
  });
}

/** How many steps the picture looks back. */
export const LOOKBACK = 150;
/** The length of the time axis, on which each read and write takes one unit. */
const WINDOW = 5;

export const markOf = ({ kind, completed }: VersionTransfer): string => `${kind} ${completed}`;

/** Places the recent transfers on the picture's time axis, and selects the visible ones. */
export function timeWindow(trace: Trace<StoreTypes>) {
  const steps = trace.steps.slice(-LOOKBACK);
  const transfers = transfersIn(steps);
  const xOf = (step: number): number =>
    sum(transfers.map((one) => (one.step > step ? 0 : one.kind === "copy" ? 0.25 : 1)));
  const now = xOf(Infinity) + 0.6;
  const end = Math.max(now + 0.2, WINDOW);
  const start = end - WINDOW;
  const visible = transfers.filter(({ step, from, to }) => from !== to && xOf(step) - 0.47 >= start);
  return { steps, transfers, xOf, now, start, end, visible };
}

const { board, callout, cell, column, label, lanes, person, pin, row, server, stroke } = draw;

export const faces: Readonly<Record<NodeId, Face>> = { Ann: "long hair", Ben: "short hair", Cleo: "curls" };

type StoreView = View<StoreTypes>;

export const versionTint = ({ value }: Version): string | undefined => (value === null ? undefined : `value ${value}`);
const lookOf = (version: Version) => ({ text: shortText(version.value), tint: versionTint(version) });

export function picture(states: Readonly<Record<NodeId, StoreNode>>, view: StoreView): Board<Message> {
  const { nodes, stateOf } = view;
  const people = nodes.filter((id) => stateOf(id).role === "person");
  const above = Math.ceil(people.length / 2);
  const order = [...people.slice(0, above), ...replicas, ...people.slice(above)];
  const isCrowded = people.length > 3;
  const { steps, transfers, xOf, now, start, end, visible } = timeWindow(view);

  const heads = order.map((id) => headOf(id, isCrowded, view));
  const bands = replicas.flatMap((id) => {
    const first = copyOf((steps[0]?.before ?? states)[id]);
    const changes = transfers.filter(({ kind, to }) => kind !== "answer" && to === id);
    const spans = [
      ...(first ? [{ version: first, from: start }] : []),
      ...changes.map(({ version, step }) => ({ version, from: Math.max(xOf(step), start) })),
    ];
    return spans.map(({ version, from }, nth) => {
      const to = spans[nth + 1]?.from ?? end;
      const band = cell(`band ${id} ${version.number} ${version.writer}`, {
        ...lookOf(version),
        state: version.value === null ? "empty" : "context",
        size: "small",
      });
      return to > from + (version.value === null ? 0.4 : 0) && pin([from, to], order.indexOf(id), band);
    });
  });
  const drawn = visible.map((transfer) => drawTransfer(transfer, xOf, start, order, view));
  const backlogs = isCrowded ? [] : replicas.map((id) => backlogOf(id, stateOf(id), end, order.indexOf(id)));
  const focus = focusOf(view);
  const status = convergence(view, view.violation !== undefined);
  const diagram = lanes("lanes", [...bands, ...drawn.flatMap(({ items }) => items), ...backlogs], {
    heads,
    time: [start, end],
    now,
    cards: !isCrowded,
    height: 420,
  });
  return board(
    column(
      [row([view.live ? draw.space() : label("time", "time →", { width: 0.6 }), status]), diagram, callout(focus)],
      { gap: "tight" },
    ),
    {
      arrows: drawn.map(({ arrow }) => arrow),
      message: (message, _from, _to, id) => {
        // A delivered value travels along the arrow that now stands for it.
        const arrival = steps.findLast(({ envelope }) => envelope?.id === id)?.index;
        const { from, to } = drawn[visible.findIndex(({ completed }) => completed === arrival)]?.arrow ?? {};
        const text =
          "version" in message
            ? shortText(message.version.value)
            : message.type === "Read" && message.after > 0
              ? `I saw version ${message.after}`
              : undefined;
        return { from, to, text: view.live ? undefined : text, quiet: isCrowded || message.type === "Copied" };
      },
      description: [
        ...replicas.map((id) => `${id} has ${shortText(copyOf(states[id])?.value ?? null)}.`),
        ...visible
          .filter(({ kind }) => kind === "answer")
          .map(({ from, to, version }) => `${from} told ${to}: ${shortText(version.value)}.`),
        `${status.text}.`,
      ].join(" "),
    },
  );
}

function headOf(id: NodeId, isCrowded: boolean, { stateOf, rules }: StoreView): Mark {
  const state = stateOf(id);
  if (isCrowded)
    return cell(id, {
      text: id,
      size: "small",
      state: "context",
      icon: state.role === "replica" ? "server" : "person",
    });
  if (state.role === "person") {
    const isHeld = replicas
      .map(stateOf)
      .some((one) => one.role === "replica" && one.early.some(({ client }) => client === id));
    const activity = isHeld ? `awaits v${state.seen}` : state.open?.kind === "read" ? "reads" : "writes";
    return person(id, { face: faces[id], role: state.open ? activity : "" });
  }
  const leads = rules.oneLeader && id === replicas[0];
  return server(id, { leads, role: leads ? "leader" : rules.oneLeader ? "follower" : "replica" });
}

function backlogOf(id: NodeId, state: StoreNode, x: number, lane: number): Pin | false {
  const queued = state.role === "replica" ? state.queue.length : 0;
  return (
    queued > 0 &&
    pin(
      x,
      lane - 0.48,
      label(`backlog ${id}`, `${id} has ${formatCount(queued, "update")} queued`, { align: "end", width: 1.5 }),
    )
  );
}

function convergence({ states, inFlight }: StoreView, isAfterFault: boolean): LabelMark {
  const hasConverged = new Set(replicas.map((id) => JSON.stringify(copyOf(states[id])))).size === 1;
  const hasDiverged = inFlight.length === 0 && !isConverging(Object.values(states));
  const verdict = hasConverged
    ? `The replicas agree${isAfterFault ? " again, but too late" : ""}`
    : hasDiverged
      ? "The replicas have diverged"
      : "The replicas have not converged yet";
  return label("convergence", verdict, {
    tone: hasConverged ? (isAfterFault ? undefined : "good") : hasDiverged ? "bad" : undefined,
    align: "end",
    width: 3,
  });
}

function drawTransfer(
  transfer: VersionTransfer,
  xOf: (step: number) => number,
  start: number,
  order: readonly NodeId[],
  { stateOf }: StoreView,
): { readonly items: readonly (Pin | Stroke)[]; readonly arrow: BoardArrow & { readonly to: string } } {
  const { kind, version, step, sent = step } = transfer;
  const id = markOf(transfer);
  const x = xOf(step);
  const tint = versionTint(version);
  const from = order.indexOf(transfer.from);
  const to = order.indexOf(transfer.to);
  const rim = Math.sign(to - from) * 0.15;
  const source = `${id} source`;
  const target = `${id} target`;
  const arrow = { id: `${id} arrow`, from: kind === "write" ? id : source, to: kind === "answer" ? id : target, tint };
  const entry = stroke(target, [[x, to - rim]]);
  if (kind === "copy")
    return {
      items: [stroke(source, [[Math.max(xOf(sent), start), from + rim]]), entry],
      arrow: { ...arrow, weight: "thin" },
    };
  const value = (lane: number, state: CellState): Pin =>
    pin(
      [x - 0.44, x + 0.44],
      lane,
      cell(id, {
        ...lookOf(version),
        detail: `version ${version.number}`,
        state,
        size: order.length > 6 ? "small" : "medium",
      }),
    );
  if (kind === "answer") {
    const dot = stroke(
      source,
      [
        [x - 0.02, from + rim],
        [x + 0.02, from + rim],
      ],
      { style: "thick", tint },
    );
    return { items: [dot, value(to, "final")], arrow };
  }
  const writer = stateOf(transfer.from);
  const isPending = writer.role === "person" && writer.open !== null && writer.seen < version.number;
  return { items: [entry, value(from, isPending ? "pending" : "final")], arrow };
}

function focusOf({ stateOf }: StoreView): BoardFocus | undefined {
  for (const id of replicas) {
    const state = stateOf(id);
    const [read] = state.role === "replica" ? state.early : [];
    if (read)
      return {
        on: [id],
        title: `${id} holds back its reply`,
        text: `${read.client} knows of version ${read.after}, so ${id} must catch up first.`,
      };
  }
  return undefined;
}

export const screenText = (story: Story, operation: Operation): string =>
  operation.returned !== undefined
    ? toDisplayText(completedScreenText(story, operation))
    : operation.kind === "read"
      ? "One moment …"
      : "Sending …";
const screenTextFor = (story: Story, held: string | null): string => toDisplayText(story.says(held));

/** Finds a story by its object's name in the history. */
export const findStory = (object: string): Story =>
  Object.values(stories).find((story) => story.object === object) ?? stories.law;

/** Returns whether an operation's result still matches the latest version. */
export const isTrue = ({ kind, input, output }: Operation, truth: string | null): boolean =>
  kind === "read"
    ? output === truth
    : output === false
      ? truth !== null
      : (kind === "cas" ? (input as readonly string[])[1] : input) === truth;

const latest = (all: readonly StoreNode[]) =>
  all.flatMap((state) => (state.role === "replica" ? [state.copy] : [])).reduce(laterVersion);

export const truthIn = ({ states }: Pick<StoreWorld, "states">): string | null => latest(Object.values(states)).value;

/** Returns the headline for a step that starts or completes an operation. */
export function stepHeadline(after: Step<StoreTypes>): StepSummary | undefined {
  const { recorded, sent } = after;
  const [event] = recorded;
  const operation = event && after.operations.findLast(({ process }) => process === event.client);
  if (!event || !operation) return undefined;
  const client = event.client;
  const story = findStory(operation.object);
  if (event.type === "answer") {
    const truth = truthIn(after);
    return {
      sentence: phrase`${client}'s screen says: “${screenText(story, operation)}”`,
      usual: true,
      reason: isTrue(operation, truth) ? [] : phrase`The latest version says: “${screenTextFor(story, truth)}”`,
    };
  }
  const { kind, input } = operation;
  return {
    sentence:
      kind === "read"
        ? phrase`${client} checks ${operation.object}.`
        : kind === "cas"
          ? phrase`${client} tries to get ${operation.object}.`
          : phrase`${client} enters: ${valueRef(toDisplayText(String(input)))}.`,
    reason: phrase`The request goes to ${nodeList(sent.map(({ to }) => to))}.`,
    usual: true,
  };
}

/** Lists the screens that a consistency model cannot reconcile. */
export function describeContradiction(model: ConsistencyModel, world: StoreWorld): Phrase {
  const screens = findAnomaly(world.operations, model).map(
    (operation) =>
      phrase`${operation.process}'s “${screenText(findStory(operation.object), operation).replace(/\.$/, "")}”`,
  );
  return screens.length === 0 ? [] : phrase`No order of the changes explains ${listPhrase(screens)}.`;
}
