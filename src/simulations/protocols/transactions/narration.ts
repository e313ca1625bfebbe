// A caption for each step, in terms of the concurrency control in use.
import { joinList, type Narration, phrase, type Phrase, type Step, sum, valueRef } from "../lab-kit";
import { isDeadlocked, showsVersions } from "./protocol";
import {
  type Config,
  currentValues,
  database,
  type Event,
  isActive,
  newestVersions,
  other,
  type Request,
  runSerially,
  serialOrders,
  type State,
  type TransactionTypes,
  valuesOf,
  type Who,
  workloadOf,
} from "./state";

const pronouns = { Ann: ["she", "her"], Ben: ["he", "his"] } as const;

export const rowNames = (rows: readonly number[], run: Config): string =>
  joinList(workloadOf(run).names.filter((_, row) => rows.includes(row)));

interface Turn extends Event {
  readonly before: State;
  readonly after: State;
  /** What the statement did, without its subject. */
  readonly action: string;
  /** The names of `rows`. */
  readonly named: string;
  /** One of `rows` that has a newer version than the one that the transaction read. */
  readonly outdated: number | undefined;
}

function withLocks({ who, did, before, after, action, named }: Turn, run: Config): string {
  const [she, her] = pronouns[who];
  if (did === "abort")
    return `The database breaks the deadlock by aborting ${who}, which undoes ${her} work and frees ${named}.`;
  if (isDeadlocked(after, run)) return `${who} waits for ${named}. Each holds what the other needs: a deadlock.`;
  if (did === "wait")
    return `${who} needs ${named}, which ${other(who)} has locked, so ${she} waits and releases nothing.`;
  if (!run.rules.hold) return `${who} ${action}. No lock is kept afterwards.`;
  if (did === "commit") return `${who} ${action}, and only now releases all ${her} locks.`;
  if (before[who].status === "waiting") return `${who} now gets the lock on ${named}, then ${action}.`;
  return named ? `${who} locks ${named}, then ${action}.` : `${who} ${action}.`;
}

function withoutControl({ who, did, before, action, named, outdated }: Turn): string {
  const rival = other(who);
  if (did === "commit" && outdated !== undefined) return `${who} ${action}, which overwrites ${rival}'s change.`;
  if (!isActive(before[rival])) {
    const isFirst = before.ordersShown > 0 && before[who].status === "idle" && before[rival].status === "idle";
    return `${isFirst ? "Now the transactions run for real, and may overlap. " : ""}${who} ${action}.`;
  }
  return did === "commit" && named
    ? `${who} ${action}. Nothing tells ${rival} about it.`
    : `Before ${rival} has finished, ${who} ${action}.`;
}

function committedFromSnapshot({ who, before, after, action, named }: Turn, run: Config): string {
  if (showsVersions(run)) {
    if (named) return `${who} ${action} without waiting. Each row gains a new version, and keeps the old one.`;
    const mixed = (after[who].read[0]?.value ?? 0) + (currentValues(before)[1] ?? 0);
    if (mixed !== sum(currentValues(before)))
      return `${who} ${action}, which is correct. Mixing old and new versions would have given £${mixed}.`;
  }
  if (!named) return `${who} ${action}.`;
  return run.settings.control === "optimistic" && run.rules.validate
    ? `${who} ${action} after a check, called validation: no row that ${pronouns[who][0]} read has changed.`
    : `${who} ${action}. ${other(who)} has not changed the same row since the snapshot, so there is no conflict.`;
}

function withSnapshots(turn: Turn, run: Config): string {
  const { who, did, rows, after, action, named, outdated } = turn;
  const [she, her] = pronouns[who];
  if (did === "commit") return committedFromSnapshot(turn, run);
  if (did === "abort")
    return `${who} tries to commit, but ${named} ${rows.length > 1 ? "have" : "has"} changed since ${she} began, so ${she} is aborted.`;
  if (did === "write") return `${who} ${action}.${named && ` The change is private until ${she} commits.`}`;
  if (outdated !== undefined) {
    const newer = workloadOf(run).format(currentValues(after)[outdated] ?? 0);
    return `${who} ${action}. The newer ${newer} is not in ${her} snapshot.`;
  }
  if (run.settings.control === "optimistic")
    return `${who} ${action}, and notes which version ${she} saw. Nothing is locked.`;
  return after[who].next === 1 ? `${who} takes a snapshot of the database and ${action}.` : `${who} ${action}.`;
}

function describeOrder(nth: number, run: Config): string {
  const [result] = runSerially(serialOrders[nth] ?? [], workloadOf(run)).at(-1)?.after ?? [];
  return nth === 0
    ? `If the transactions run one at a time, Ann's deposit followed by Ben's interest leaves £${result}.`
    : `The other order leaves £${result}. Both results count as correct.`;
}

export function caption({ previous, stateOf, request }: Step<TransactionTypes>, run: Config): string | undefined {
  const before = previous.stateOf(database);
  const after = stateOf(database);
  if (request?.type === "collect") return "No snapshot needs the old versions any more, so they are discarded.";
  if (request?.type === "show order") return describeOrder(before.ordersShown, run);
  if (!request || !after.last) return undefined;
  const { who, rows } = after.last;
  const { read, next } = after[who];
  const newest = newestVersions(before);
  const turn: Turn = {
    ...after.last,
    before,
    after,
    action: workloadOf(run)[who].statements[next - 1]?.says(valuesOf(read)) ?? "",
    named: rowNames(rows, run).replace(`${who}'s`, pronouns[who][1]),
    outdated: rows.find((row) => read[row] && read[row].at !== newest[row]?.at),
  };
  const { control } = run.settings;
  return (control === "locking" ? withLocks : control === "none" ? withoutControl : withSnapshots)(turn, run);
}

/** Gives each name the colour that it has in the picture. */
const tinted = (text: string): Phrase =>
  text.split(/(Ann|Ben)/).flatMap((part, at) => phrase`${at % 2 ? valueRef(part, part) : part}`);

const outcomes: Readonly<Record<Event["did"], string>> = {
  read: "reads",
  write: "writes",
  commit: "commits",
  wait: "waits for a lock",
  abort: "is aborted",
};

const statementText = (who: Who) => ({ command: `Run ${who}'s next statement`, event: `${who} continues.` });
const houseworkText = {
  "break deadlock": { command: "Break the deadlock", event: "The database breaks the deadlock." },
  collect: { command: "Discard the old versions", event: "The database discards the old versions." },
  "show order": { command: "Show a serial order", event: "A serial order is shown for comparison." },
};
const requestText = (request: Request) =>
  request.type === "statement" ? statementText(request.who) : houseworkText[request.type];

export const narration: Narration<TransactionTypes> = {
  request: requestText,
  requested: (request, { after: { last } }) =>
    last ? `${last.who} ${outcomes[last.did]}.` : requestText(request).event,
  summary: (step, run) => {
    const text = caption(step, run);
    return text === undefined ? undefined : { sentence: tinted(text) };
  },
};
