// Percolator's transactions: Peng and Dabek, OSDI 2010, §2.2 and §2.3. The accounts are those of Figure 4.
import { type Context, cue, draw, type Notice, protocol, type Step } from "./lab-kit";

/** One version of a balance: its data, its lock and its write record. */
interface Version {
  readonly start: number;
  readonly value: number;
  readonly isLocked: boolean;
  readonly commit: number | null;
}

interface Percolator {
  state: {
    /** At a row. */
    readonly versions: readonly Version[];
    /** At the oracle. */
    readonly next: number;
    /** The rest is at a client. */
    readonly phase: "idle" | "reading" | "cleaning" | "writing" | "done" | "aborted";
    readonly start: number;
    readonly commit: number;
    readonly read: readonly number[];
    /** The start timestamp of the lock that a read has met. */
    readonly met: number;
  };
  message:
    | { readonly type: "GetTimestamp" | "Prewritten" | "Cleaned" }
    | { readonly type: "Timestamp" | "Get" | "Locked" | "CheckPrimary"; readonly ts: number }
    | { readonly type: "Value"; readonly value: number }
    | { readonly type: "Prewrite"; readonly start: number; readonly value: number }
    | { readonly type: "Commit" | "CleanUp"; readonly start: number; readonly commit: number | null }
    | { readonly type: "Committed" | "Fate"; readonly commit: number | null };
  request: { readonly type: "begin" };
  rule: "waitForLock" | "askPrimary" | "stillLocked" | "finishAll";
}
type State = Percolator["state"];
type Here = Context<Percolator>;

const primary = "Bob";
const rows = [primary, "Joe"];

const total = ({ read }: State) => read.reduce((sum, value) => sum + value, 0);
const sumOf = (ada: State) => `$${ada.read.join(" + $")} = $${total(ada)}`;
const lockOf = ({ versions }: State) => versions.find(({ isLocked }) => isLocked);
const commitOf = ({ versions }: State) => versions[1]?.commit ?? null;
const balanceAt = ({ versions }: State, ts: number) =>
  versions.findLast(({ commit }) => commit !== null && commit <= ts)?.value ?? 0;
const rowInHand = ({ read }: State) => rows[read.length] ?? primary;

/** Replaces a lock with a write record or, without a commit timestamp, erases it. */
const unlock = (row: State, start: number, commit: number | null): State => ({
  ...row,
  versions: row.versions.map((v) => (v.start === start && v.commit === null ? { ...v, isLocked: false, commit } : v)),
});

function get(client: State, here: Here): State {
  here.send(rowInHand(client), { type: "Get", ts: client.start });
  return { ...client, phase: "reading" };
}

function prewrite({ start, read }: State, row: string, here: Here): void {
  here.send(row, { type: "Prewrite", start, value: (read[rows.indexOf(row)] ?? 0) + (row === primary ? -7 : 7) });
}

/** A phone shows only what its owner has been told. */
function screenOf(client: State, name: string): Notice {
  if (client.phase === "idle") return { text: name === "Tess" ? "Pay Joe $7" : "Add up" };
  if (client.phase === "aborted") return { text: "Not paid", sign: "failure" };
  if (client.phase !== "done") return { text: name === "Tess" ? "Paying…" : "Adding…", sign: "waiting" };
  if (name === "Tess") return { text: "Paid $7", sign: "success" };
  const wrong = total(client) !== 12;
  return { text: sumOf(client), sign: wrong ? "failure" : "success", wrong };
}

// A script dictates the first steps of a scenario, so that the unlucky ordering happens every time.
const trip = (ask: string, answer: string, client: string, server: string) => [
  cue.deliver(ask, client, server),
  cue.deliver(answer, server, client),
];
const stamps = (client: string) => trip("GetTimestamp", "Timestamp", client, "Oracle");
const begins = (client: string) => [cue.request(client, { type: "begin" }), ...stamps(client)];
const tessLocks = [
  ...begins("Tess"),
  ...rows.flatMap((row) => trip("Get", "Value", "Tess", row)),
  ...rows.flatMap((row) => trip("Prewrite", "Prewritten", "Tess", row)),
  ...stamps("Tess"),
];
const tessCommits = trip("Commit", "Committed", "Tess", "Bob");
const adaMeetsJoesLock = [
  ...begins("Ada"),
  ...trip("Get", "Value", "Ada", "Bob"),
  ...trip("Get", "Locked", "Ada", "Joe"),
];
const isBlocked = ({ message }: Step<Percolator>) => message?.type === "Locked";
const hasCounted = ({ stateOf }: Step<Percolator>) => stateOf("Ada").phase === "done";

export default protocol<Percolator>({
  title: "Percolator",
  summary: "A client commits a transfer across two rows, and whoever meets its locks finishes or undoes it.",
  paper: "Peng, Dabek, “Large-scale Incremental Processing Using Distributed Transactions and Notifications”, 2010",
  simplifications: [
    "Only one transaction writes, so there are no write conflicts. Rows and the oracle never fail.",
    "A reader cleans up after one wait. The real system first consults Chubby and the lock's wall time.",
    "An aborted transaction is not retried. Observers (§2.4) are left out.",
  ],
  nodes: ["Tess", "Ada", "Oracle", "Bob", "Joe"],
  faults: { crashes: 1 },
  smallest: { crashes: 1 },
  crashable: ["Tess"],
  rules: {
    waitForLock: {
      title: "A read waits for an earlier lock",
      statement: "A read waits for any lock that is older than its snapshot.",
      withoutIt: "it reads the last committed value.",
      section: "§2.2",
      inPaper: { phrase: "must wait until the lock is released", clause: "so the reading" },
      protects: "snapshot",
    },
    askPrimary: {
      title: "Cleanup asks the primary first",
      statement: "A stranded lock is erased only if its primary shows no commit.",
      withoutIt: "a reader erases the lock that it met.",
      section: "§2.2",
      inPaper: { phrase: "must check the primary to ensure" },
      protects: "snapshot",
    },
    stillLocked: {
      title: "A commit needs the primary lock",
      statement: "A commit succeeds only while the primary lock is in place.",
      withoutIt: "it writes the record regardless.",
      section: "§2.2",
      inPaper: { phrase: "must check that it still holds", clause: "check that", before: "replace it" },
      protects: "snapshot",
    },
    finishAll: {
      title: "Who commits the secondaries",
      statement: "After the commit point, the client replaces each secondary lock with a write record.",
      section: "§2.2",
      protects: "snapshot",
      proposal: {
        text: "Couldn't the client stop once the primary is committed, and leave its other locks where they are?",
        instead: "The client commits only the primary.",
        verdict: "works",
        reason: "That looks like a crash after the commit point, so the next reader rolls each lock forward (§2.2).",
        unlike: ["askPrimary"],
      },
    },
  },

  init: (self) => {
    const opening = { start: 5, value: self === "Bob" ? 10 : 2, isLocked: false, commit: 6 };
    return {
      versions: rows.includes(self) ? [opening] : [],
      next: 7,
      phase: "idle",
      start: 0,
      commit: 0,
      read: [],
      met: 0,
    };
  },
  requests: ({ phase }, self) => (phase === "idle" && ["Tess", "Ada"].includes(self) ? [{ type: "begin" }] : []),
  onRequest: (client, _, here) => {
    if (here.self === "Ada") here.invoke("read", null, "total");
    here.send("Oracle", { type: "GetTimestamp" });
    return { ...client, phase: "reading" };
  },
  onMessage: {
    GetTimestamp: (oracle, _, from, here) => {
      here.send(from, { type: "Timestamp", ts: oracle.next });
      return { ...oracle, next: oracle.next + 1 };
    },
    Timestamp: (client, { ts }, _, here) => {
      if (client.phase === "reading") return get({ ...client, start: ts }, here);
      here.send(primary, { type: "Commit", start: client.start, commit: ts });
      return { ...client, commit: ts };
    },
    Get: (row, { ts }, from, here) => {
      const lock = lockOf(row);
      // A read waits for any lock that is older than its snapshot.
      if (here.rules.waitForLock && lock && lock.start <= ts) {
        here.explain(`The lock's owner may commit before ${ts}.`, { rule: "waitForLock" });
        return here.send(from, { type: "Locked", ts: lock.start });
      }
      here.send(from, { type: "Value", value: balanceAt(row, ts) });
    },
    Value: (client, { value }, _, here) => {
      const next = { ...client, read: [...client.read, value] };
      if (next.read.length < rows.length) return get(next, here);
      if (here.self === "Ada") {
        here.respond(total(next));
        return { ...next, phase: "done" };
      }
      prewrite(next, primary, here);
      return { ...next, phase: "writing" };
    },
    Prewrite: (row, { start, value }, from, here) => {
      here.send(from, { type: "Prewritten" });
      return { ...row, versions: [...row.versions, { start, value, isLocked: true, commit: null }] };
    },
    Prewritten: (client, _, from, here) =>
      from === primary ? prewrite(client, "Joe", here) : here.send("Oracle", { type: "GetTimestamp" }),
    Commit: (row, { start, commit }, from, here) => {
      if (here.self !== primary) return unlock(row, start, commit);
      // A transaction commits only if it still holds its primary lock.
      if (here.rules.stillLocked && lockOf(row)?.start !== start) {
        here.explain("The primary lock is gone.", { rule: "stillLocked" });
        return here.send(from, { type: "Committed", commit: null });
      }
      here.send(from, { type: "Committed", commit });
      return unlock(row, start, commit);
    },
    Committed: (client, { commit }, _, here) => {
      if (commit === null) return { ...client, phase: "aborted" };
      if (here.rules.finishAll) here.send("Joe", { type: "Commit", start: client.start, commit });
      return { ...client, phase: "done" };
    },
    Locked: (client, { ts }, _, here) => {
      here.setTimer("patience", 400);
      return { ...client, phase: "cleaning", met: ts };
    },
    CheckPrimary: (row, { ts }, from, here) => {
      here.send(from, { type: "Fate", commit: commitOf(row) });
      return unlock(row, ts, null);
    },
    Fate: (client, { commit }, from, here) => {
      if (from === rowInHand(client)) return get(client, here);
      here.send(rowInHand(client), { type: "CleanUp", start: client.met, commit });
    },
    CleanUp: (row, { start, commit }, from, here) => {
      here.send(from, { type: "Cleaned" });
      return unlock(row, start, commit);
    },
    Cleaned: (client, _, __, here) => get(client, here),
  },
  onTimer: (client, _, here) => {
    // Only the primary knows whether the lock's owner has committed.
    if (here.rules.askPrimary) {
      here.cite("askPrimary");
      return here.send(primary, { type: "CheckPrimary", ts: client.met });
    }
    here.send(rowInHand(client), { type: "CleanUp", start: client.met, commit: null });
  },

  invariants: {
    snapshot: {
      title: "Every audit finds $12",
      history: (events) => events.every((event) => event.type === "call" || event.output === 12),
      violated: (_, { stateOf }) => `Ada counts $${total(stateOf("Ada"))}, but the bank has always held $12.`,
    },
  },
  reachable: { paid: { title: "Joe is paid", holds: (_, { stateOf }) => commitOf(stateOf("Joe")) !== null } },
  eventually: {
    answered: {
      title: "An audit that starts also ends",
      recurrence: "eventually always",
      holds: (_, { stateOf }) => ["idle", "done"].includes(stateOf("Ada").phase),
    },
  },
  ending: {
    observe: ({ stateOf }) => {
      const ada = stateOf("Ada");
      const text = ada.phase === "done" ? `counts ${sumOf(ada)}` : "is still counting";
      return [
        { who: "The bank", text: "should hold $12" },
        { who: "Ada", face: "glasses", text, isWrong: ada.phase === "done" && total(ada) !== 12 },
      ];
    },
    followUp: ({ stateOf }) =>
      stateOf("Ada").phase === "idle" ? { kind: "request", node: "Ada", request: { type: "begin" } } : undefined,
    // These names label the strip under the guide's handle.
    outcome: ({ stateOf }) => {
      const ada = stateOf("Ada");
      if (ada.phase !== "done") return undefined;
      const because = (name: string, cause: string) => ({ name, sentence: `${cause} Ada counts ${sumOf(ada)}.` });
      if (total(ada) !== 12) return because("wrong total", "Only half of the transfer is visible.");
      if (ada.met === 0) return because("no locks", "There is no lock to clean up.");
      return commitOf(stateOf("Bob"))
        ? because("rolled forward", "The primary has a write record, so Joe is paid.")
        : because("rolled back", "The primary has no write record, so the locks are erased.");
    },
  },

  tints: ["Tess", "Ada"],
  legend: { colour: "transaction", dashed: "written, but not committed" },
  picture: (_, { stateOf }) => {
    const { board, cell, column, grid, label, phone, row, server, space } = draw;
    // Every cell is there from the start, so that nothing moves.
    const version = (name: string, slot: number) => {
      const v = stateOf(name).versions[slot];
      const tint = slot === 0 ? undefined : "Tess";
      const unpublished = v?.isLocked ? "pending" : "discarded";
      const contents = [
        v && ({ text: `$${v.value}`, state: v.commit ? "final" : unpublished } as const),
        v?.isLocked ? { text: name === primary ? "primary" : `→ ${primary}` } : undefined,
        v?.commit ? { text: `from ${v.commit}` } : undefined,
      ];
      const cells = contents.map((content, at) =>
        cell(`${name} ${slot} ${at}`, { size: "small", ...(content ? { ...content, tint } : { state: "empty" }) }),
      );
      return { cells };
    };
    const account = (name: string) => {
      const heads = { cells: ["data", "lock", "write"].map((text) => label(`${name} ${text}`, text)) };
      return server(name, { name: `${name}'s row`, holds: grid([heads, version(name, 1), version(name, 0)]) });
    };
    const client = (name: string, face: "bun" | "glasses") => {
      const { start } = stateOf(name);
      const status = { text: start ? `start ${start}` : "" };
      return phone(name, { name, face, tint: name, screen: screenOf(stateOf(name), name), status });
    };
    const description = rows
      .map((name) => `${name} has $${balanceAt(stateOf(name), Infinity)}${lockOf(stateOf(name)) ? " and a lock" : ""}.`)
      .join(" ");
    const oracle = server("Oracle", { holds: label("next", `next: ${stateOf("Oracle").next}`), nameAt: "beside" });
    const bank = column([account("Bob"), oracle, account("Joe")], { gap: "tight" });
    return board(row([client("Tess", "bun"), space(), bank, space(), client("Ada", "glasses")]), { description });
  },
  label: (message) => {
    if (message.type === "GetTimestamp") return { says: "the time?" };
    if (message.type === "Prewrite") return { says: `write $${message.value}` };
    if (message.type === "Prewritten") return { says: "locked" };
    if (message.type === "CheckPrimary") return { says: "committed?" };
    if (message.type === "Timestamp") return { says: `time ${message.ts}` };
    if (message.type === "Get") return { says: `read at ${message.ts}` };
    if (message.type === "Value") return { says: `$${message.value}` };
    if (message.type === "Locked") return { says: "wait" };
    if (message.type === "Commit") return { says: "commit" };
    if (message.type === "Committed") return { says: message.commit === null ? "refused" : "done" };
    if (message.type === "Fate") return { says: message.commit === null ? "no" : "yes" };
    return { says: message.type === "CleanUp" ? "clean up" : "cleaned" };
  },
  narration: {
    sending: () => "",
    request: (_, self) =>
      self === "Tess"
        ? { command: "Move $7 from Bob to Joe", event: "Tess sets out to move $7 from Bob to Joe." }
        : { command: "Add up both accounts", event: "Ada sets out to add up both accounts." },
    timeout: (_, self) => ({ command: `Let ${self} lose patience`, event: `${self} stops waiting for the lock.` }),
    delivered: {
      GetTimestamp: (_, from, { before }) => `The oracle gives ${from} timestamp ${before.next}.`,
      Timestamp: ({ ts }, _, { self, after }) => `${self} will ${after.commit ? "commit" : "read the rows"} at ${ts}.`,
      Get: (_, from, { self, sent }) =>
        sent[0]?.message.type === "Locked" ? `${from} finds a lock on ${self}'s row.` : `${from} reads ${self}'s row.`,
      Value: ({ value }, from, { self, after }) =>
        after.phase === "done" ? `Ada counts ${sumOf(after)}.` : `${self} sees that ${from} has $${value}.`,
      Prewrite: ({ value }, from, { self }) => `${from} writes $${value} into ${self}'s row, and locks it.`,
      Prewritten: (_, from, { self }) => `${self} holds the lock on ${from}'s row.`,
      Commit: (_, from, { self, after }) =>
        commitOf(after) ? `${self}'s row gets a write record at ${commitOf(after)}.` : `${self}'s row refuses ${from}.`,
      Committed: ({ commit }, _, { self }) => (commit ? `${self} learns that she has committed.` : `${self} aborts.`),
      Locked: (_, from, { self }) => `${self} waits for the lock on ${from}'s row.`,
      CheckPrimary: (_, from, { self, after }) =>
        `${from} finds ${commitOf(after) ? "a" : "no"} write record in ${self}'s row${commitOf(after) ? "" : ", and leaves it unlocked"}.`,
      Fate: ({ commit }, _, { self }) => `${self} knows that Tess ${commit ? "has committed" : "can never commit"}.`,
      CleanUp: ({ commit }, from, { self }) => `${from} rolls ${self}'s row ${commit ? "forward" : "back"}.`,
      Cleaned: (_, from, { self }) => `${self} tries ${from}'s row again.`,
    },
  },
  situation: ({ stateOf }) => {
    if (stateOf("Ada").phase === "done") return { headline: `Ada counts $${total(stateOf("Ada"))}.` };
    if (commitOf(stateOf("Joe"))) return { headline: "Both rows show the transfer.", tone: "good" };
    if (commitOf(stateOf("Bob"))) return { headline: "The transfer has committed, but Joe's row does not show it." };
    return { headline: "The transfer has not committed." };
  },

  scenarios: {
    transfer: {
      title: "Bob pays Joe $7",
      watch: "The transfer commits when Bob's lock becomes a write record.",
      poster: "point",
      script: [...tessLocks, ...tessCommits, cue.deliver("Commit", "Tess", "Joe")],
      moments: {
        read: { title: "Tess has read both rows", when: ({ stateOf }) => stateOf("Tess").read.length === 2 },
        locked: { title: "Both rows are locked", when: ({ stateOf }) => lockOf(stateOf("Joe")) !== undefined },
        point: { title: "The commit point", when: ({ stateOf }) => commitOf(stateOf("Bob")) !== null },
      },
    },
    stranded: {
      title: "Tess crashes after the commit point",
      watch: "Ada meets a lock whose owner will never return.",
      script: [...tessLocks, cue.deliver("Commit", "Tess", "Bob"), cue.crash("Tess"), ...adaMeetsJoesLock],
      moments: {
        crashed: { title: "Tess crashes", when: ({ kind }) => kind === "crash" },
        blocked: { title: "Ada meets a lock", when: isBlocked },
        counted: { title: "Ada has her total", when: hasCounted },
      },
    },
    slow: {
      title: "Tess is only slow",
      watch: "Ada rolls back a transaction whose owner is alive.",
      script: [
        ...tessLocks,
        ...begins("Ada"),
        ...trip("Get", "Locked", "Ada", "Bob"),
        cue.timer("Ada"),
        ...trip("CheckPrimary", "Fate", "Ada", "Bob"),
        ...trip("Get", "Value", "Ada", "Bob"),
        ...tessCommits,
      ],
      moments: {
        blocked: { title: "Ada meets a lock", when: isBlocked },
        erased: { title: "Ada has read Bob's old balance", when: ({ stateOf }) => stateOf("Ada").read.length === 1 },
        aborted: { title: "Tess aborts", when: ({ stateOf }) => stateOf("Tess").phase === "aborted" },
        counted: { title: "Ada has her total", when: hasCounted, meanwhile: "Ada deals with Joe's lock." },
      },
    },
  },
  play: {
    from: "transfer#0",
    faults: (node) => (node === "Tess" ? ["crash", "pause"] : []),
    challenges: {
      undo: {
        title: "Make Ada undo a transfer",
        hint: "Crash Tess while she holds a lock but before her commit leaves, and then start Ada's audit.",
        opening: [{ kind: "request", node: "Tess", request: { type: "begin" } }],
        pausesAt: ({ stateOf, down }) =>
          down.length === 0 && stateOf("Bob").versions.length > stateOf("Joe").versions.length,
        reached: ({ stateOf }) => stateOf("Bob").versions.some(({ isLocked, commit }) => !isLocked && commit === null),
        won: () => ({ title: "Rolled back", text: "Ada erased the primary lock, so Tess can never commit." }),
        showMe: [
          ({ stateOf }) => (lockOf(stateOf("Bob")) ? { kind: "crash", node: "Tess" } : undefined),
          { kind: "request", node: "Ada", request: { type: "begin" } },
        ],
      },
    },
  },
});
