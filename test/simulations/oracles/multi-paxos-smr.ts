// Multi-Paxos as specified in TLA+ by G. Hu (tlaplus/Examples, MultiPaxos-SMR): replicas with a log of slots, client
// events and a grow-only set of messages. The specification's pending commands are derived from the events, so they are
// not a part here. The simulation follows the paper instead: each message is delivered once, a new president fills gaps
// with olive-day (no-op) decrees, and priests may leave.
import type { PartsModel, PartsRule } from "#simulator/kernel/parts";

interface Vote {
  readonly ballot: number;
  readonly command: string | null;
}
interface Slot {
  readonly status: "empty" | "preparing" | "accepting" | "committed";
  readonly command: string | null;
  readonly voted: Vote;
}
interface Replica {
  readonly leader: number | null;
  readonly value: string | null;
  readonly committed: number;
  readonly prepared: number;
  readonly ballot: number;
  readonly slots: readonly Slot[];
}
interface Promise {
  readonly from: number;
  readonly votes: readonly Vote[];
}
/**
 * A replica; a ballot's Prepare sender or Accept command; a set of replies; the client events; or a replica's
 * termination flag.
 */
type Value = Replica | number | string | null | boolean | readonly Promise[] | readonly number[] | readonly string[];

export function multiPaxosSmr(replicas: number, writes: number, reads: number, ballotMax: number): PartsModel<Value> {
  const commands = [...range(writes).map((w) => `w${w}`), ...range(reads).map((r) => `r${r}`)];
  const ballots = range(ballotMax + 1).slice(1);
  const slots = range(commands.length);
  const majority = Math.floor(replicas / 2) + 1;
  return {
    parts: [
      { name: "events", init: [] },
      { name: "notices", init: [] },
      ...range(replicas).flatMap((r) => [
        { name: `node${r}`, init: firstState(slots) },
        { name: `ended${r}`, init: false },
      ]),
      ...ballots.flatMap((b) => [
        { name: `prepare${b}`, init: null },
        { name: `promises${b}`, init: [] },
        ...slots.flatMap((s) => [
          { name: `accept${b}.${s}`, init: null },
          { name: `accepted${b}.${s}`, init: [] },
        ]),
      ]),
    ],
    rules: range(replicas).flatMap((r) => {
      const rule = rulesOf(r, commands);
      return [
        {
          name: `End(${r})`,
          parts: ["events", `ended${r}`],
          next: ([events = []]) => (hasEnded(events, commands) ? [[events, true]] : []),
        },
        ...ballots.flatMap((b) => [
          ...phaseOne(rule, r, b, slots, majority),
          ...slots.flatMap((s) => phaseTwo(rule, r, b, s, { commands, majority })),
        ]),
        rule("HandleCommitNotice", ["notices"], (node, [notices = []], events) =>
          node.leader !== r &&
          node.slots[node.committed]?.status === "accepting" &&
          list<number>(notices).includes(node.committed)
            ? [[events, applied(node, node.committed), notices]]
            : [],
        ),
      ];
    }),
    properties: [
      {
        id: "agreement",
        title: "Replicas commit the same commands",
        kind: "always",
        parts: range(replicas).map((r) => `node${r}`),
        holds: (nodes) =>
          slots.every(
            (s) =>
              new Set(
                nodes.flatMap((node) => {
                  const { committed, slots: log } = node as Replica;
                  return s < committed ? [log[s]?.command] : [];
                }),
              ).size <= 1,
          ),
      },
    ],
  };
}

type Next = (node: Replica, parts: readonly Value[], events: readonly string[]) => readonly (readonly Value[])[];
type Rule = (name: string, parts: readonly string[], next: Next) => PartsRule<Value>;

/** Builds a replica's rules, which are all disabled once every command is acknowledged. */
const rulesOf =
  (r: number, commands: readonly string[]): Rule =>
  (name, parts, next) => ({
    name: `${name}(${r})`,
    parts: ["events", `node${r}`, ...parts],
    next: ([events = [], state, ...rest]) =>
      hasEnded(events, commands) ? [] : next(state as Replica, rest, events as readonly string[]),
  });

const phaseOne = (
  rule: Rule,
  r: number,
  b: number,
  slots: readonly number[],
  majority: number,
): readonly PartsRule<Value>[] => [
  rule("BecomeLeader", [`prepare${b}`, `promises${b}`], (node, [by, promises], events) =>
    node.leader === r || b <= node.ballot || by !== null
      ? []
      : [
          [
            events,
            { ...joined(node, r, b), prepared: 0 },
            r,
            add(list<Promise>(promises), { from: r, votes: votesOf(node) }),
          ],
        ],
  ),
  rule("HandlePrepare", [`prepare${b}`, `promises${b}`], (node, [by = null, promises], events) =>
    by === null || b <= node.ballot
      ? []
      : [[events, joined(node, Number(by), b), by, add(list<Promise>(promises), { from: r, votes: votesOf(node) })]],
  ),
  rule(
    "HandlePrepareReplies",
    [`promises${b}`, ...slots.map((s) => `accept${b}.${s}`)],
    (node, [promises = [], ...asked], events) => {
      if (node.leader !== r || node.prepared !== 0 || node.ballot !== b || list(promises).length < majority) return [];
      const after = node.slots.map((slot, s): Slot => {
        const command = latest(list<Promise>(promises).flatMap(({ votes }) => votes[s] ?? []));
        return {
          ...slot,
          command,
          status:
            slot.status === "preparing" || (slot.status === "empty" && command !== null) ? "accepting" : slot.status,
        };
      });
      return [
        [
          events,
          { ...node, prepared: b, slots: after },
          promises,
          ...after.map(({ status, command }, s) => (status === "accepting" ? command : (asked[s] ?? null))),
        ],
      ];
    },
  ),
];

interface Log {
  readonly commands: readonly string[];
  readonly majority: number;
}

const phaseTwo = (
  rule: Rule,
  r: number,
  b: number,
  s: number,
  { commands, majority }: Log,
): readonly PartsRule<Value>[] => [
  rule("TakeNewRequest", [`accept${b}.${s}`, `accepted${b}.${s}`], (node, [, accepted], events) => {
    const isNext = node.slots.findIndex(({ status }) => status === "empty") === s;
    const command = commands.find(
      (one) => !node.slots.some((slot) => slot.command === one) && !isAcknowledged(events, one),
    );
    if (!leads(node, r, b) || !isNext || command === undefined) return [];
    const slot: Slot = { status: "accepting", command, voted: { ballot: b, command } };
    return [
      [
        observe(events, `req ${command}`),
        { ...node, slots: node.slots.with(s, slot) },
        command,
        add(list<number>(accepted), r),
      ],
    ];
  }),
  rule(
    "HandleAccept",
    [`prepare${b}`, `accept${b}.${s}`, `accepted${b}.${s}`],
    (node, [by = null, asked = null, accepted], events) => {
      if (asked === null || b < node.ballot || b <= (node.slots[s]?.voted.ballot ?? 0)) return [];
      const slot: Slot = { status: "accepting", command: String(asked), voted: { ballot: b, command: String(asked) } };
      return [
        [
          events,
          { ...node, leader: Number(by), ballot: b, slots: node.slots.with(s, slot) },
          by,
          asked,
          add(list<number>(accepted), r),
        ],
      ];
    },
  ),
  rule("HandleAcceptReplies", [`accepted${b}.${s}`, "notices"], (node, [accepted = [], notices], events) => {
    const { status, command } = node.slots[s] as Slot;
    if (!leads(node, r, b) || node.committed !== s || status !== "accepting" || list(accepted).length < majority)
      return [];
    return [
      [
        observe(events, `ack ${command ?? ""} ${node.value ?? ""}`),
        applied(node, s),
        accepted,
        add(list<number>(notices), s),
      ],
    ];
  }),
];

const range = (size: number): readonly number[] => Array.from({ length: size }, (_, index) => index);
const firstState = (slots: readonly number[]): Replica => ({
  leader: null,
  value: null,
  committed: 0,
  prepared: 0,
  ballot: 0,
  slots: slots.map((): Slot => ({ status: "empty", command: null, voted: { ballot: 0, command: null } })),
});
const isAcknowledged = (events: readonly string[], command: string): boolean =>
  events.some((event) => event.startsWith(`ack ${command}`));
const hasEnded = (events: Value, commands: readonly string[]): boolean =>
  commands.every((one) => isAcknowledged(list<string>(events), one));
const leads = (node: Replica, r: number, b: number): boolean =>
  node.leader === r && node.ballot === b && node.prepared === b;
const list = <T>(value: Value | undefined): readonly T[] => (Array.isArray(value) ? (value as readonly T[]) : []);
const votesOf = ({ slots }: Replica): readonly Vote[] => slots.map(({ voted }) => voted);
const observe = (events: readonly string[], event: string): readonly string[] =>
  events.includes(event) ? events : [...events, event];

/** Adds to a sorted set of replies or slots, with at most one entry per replica or slot. */
function add<T extends number | Promise>(to: readonly T[], one: T): readonly T[] & Value {
  const key = (of: T): number => (typeof of === "number" ? of : of.from);
  return [...to.filter((other) => key(other) !== key(one)), one].sort((a, b) => key(a) - key(b)) as readonly T[] &
    Value;
}

/** Makes a replica follow `leader` in a higher ballot. Slots that were being accepted must be prepared again. */
const joined = (node: Replica, leader: number, ballot: number): Replica => ({
  ...node,
  leader,
  ballot,
  slots: node.slots.map((slot) => (slot.status === "accepting" ? { ...slot, status: "preparing" } : slot)),
});

const latest = (votes: readonly Vote[]): string | null =>
  votes.reduce((best, vote) => (vote.ballot > best.ballot ? vote : best), { ballot: 0, command: null }).command;

function applied(node: Replica, s: number): Replica {
  const slot = node.slots[s] as Slot;
  const value = slot.command?.startsWith("w") ? slot.command : node.value;
  return { ...node, committed: s + 1, value, slots: node.slots.with(s, { ...slot, status: "committed" }) };
}
