// Ann writes through S2, and Ben reads through S3.
import { cue, cutLink, healLink, type Moment, request, responds, type Scenario } from "../lab-kit";
import { annsServer, bensServer, type DataTypes, followers, leader, reconfiguration, treeAt } from "./state";

const write = (at: number, value: number) => request(at, annsServer, { type: "write", value } as const);
const ben = (at: number, type: "read" | "sync" | "create") => request(at, bensServer, { type });

const written: Moment<DataTypes> = { title: "Ann's write is complete", when: responds(annsServer) };
const bensServerLags = [cutLink(0, leader, bensServer), write(10, 1)];

/** Commits the leader's latest proposal, and applies it at both followers. */
const commitEverywhere = [
  ...followers.map((node) => cue.deliver("Propose", leader, node)),
  cue.deliver("Ack", bensServer, leader),
  ...followers.toReversed().map((node) => cue.deliver("Commit", leader, node)),
];

const forEachWrite = (type: DataTypes["message"]["type"], from: string, to: string) =>
  reconfiguration.map(() => cue.deliver(type, from, to));

export const scenarios: Readonly<Record<string, Scenario<DataTypes>>> = {
  write: {
    title: "Writes go through the leader",
    question: "Which requests need the leader?",
    premise: "Ann has written through S2, and Ben is about to read through S3.",
    poster: "written",
    watch: "Ann writes and Ben reads. Count the messages that each of them needs.",
    schedule: [write(0, 1), ben(300, "read")],
    moments: { written, read: { title: "Ben's read needs no message", when: responds(bensServer) } },
    claim: "The write went through the leader to a majority, whereas S3 answered the read by itself.",
    shows: ({ stateOf }) => stateOf(bensServer).result?.value === 1,
    tryNext: { text: "Let Ben's server fall behind", scenario: "sync" },
  },
  sync: {
    title: "A stale read, and sync",
    question: "Does Ben see a write that has already completed?",
    premise: "Ann's write is complete, but has not reached S3. Ben is about to read from S3.",
    opens: true,
    poster: "written",
    watch: "S3 is cut off from the leader for a while. Ben reads twice, the second time after a sync.",
    schedule: [...bensServerLags, ben(300, "read"), ben(400, "sync"), healLink(600, leader, bensServer)],
    moments: {
      written,
      stale: { title: "Ben reads the old value", when: responds(bensServer) },
      called: { title: "Ben calls sync", when: (step) => step.request?.type === "sync" },
      fresh: {
        title: "After sync, Ben reads the new value",
        when: ({ stateOf }) => stateOf(bensServer).result?.value === 1,
      },
    },
    claim: "Ben's first read missed a completed write. His sync waited until S3 had caught up with the leader.",
    shows: ({ operations }) => operations[1]?.output === null && operations[2]?.output === 1,
    tryNext: { text: "Let sync skip the leader", breakRule: "sync" },
  },
  ready: {
    title: "Stale, but never out of order",
    question: "Can a client that lags read a mixture of old and new settings?",
    watch: "Ben reads a, Ann changes both settings, and Ben reads b while S3 is still catching up.",
    settings: { znodes: "ready" },
    script: [
      cue.request(bensServer, { type: "readA" }),
      cue.request(annsServer, { type: "reconfigure" }),
      ...forEachWrite("Forward", annsServer, leader),
      ...followers.flatMap((node) => forEachWrite("Propose", leader, node)),
      ...followers.flatMap((node) => forEachWrite("Ack", node, leader)),
      ...forEachWrite("Commit", leader, annsServer),
      ...forEachWrite("Commit", leader, bensServer).toSpliced(2, 0, cue.request(bensServer, { type: "readB" })),
    ],
    moments: {
      notified: {
        title: "Ben's watch fires",
        meanwhile: "Ann's four writes are committed, in the order in which she sent them.",
        when: ({ stateOf }) => stateOf(bensServer).reading?.isNotified === true,
      },
      read: { title: "Ben asks for b", when: (step) => step.request?.type === "readB" },
    },
    claim: "Ben heard that ready had been deleted before he could read a changed setting, so he never used a mixture.",
    shows: ({ stateOf }) => stateOf(bensServer).reading?.hasRestarted === true,
    tryNext: { text: "Set no watch", breakRule: "watch" },
  },
  expired: {
    title: "A write from an expired session",
    question: "Can a deposed master still write to ZooKeeper?",
    premise: "Ann's session has expired, and Ben has taken over as master. Ann has not heard.",
    poster: "replaced",
    watch: "Ann's server is cut off, so she still believes that she owns /master, and writes.",
    schedule: [
      cutLink(0, leader, annsServer),
      request(100, leader, { type: "expire" }),
      ben(300, "create"),
      write(600, 1),
      healLink(700, leader, annsServer),
    ],
    moments: {
      replaced: { title: "Ben owns /master", when: ({ stateOf }) => treeAt(stateOf(bensServer)).master === "Ben" },
      refused: {
        title: "The leader refuses Ann's write",
        when: ({ stateOf }) => stateOf(leader).log[2]?.isError === true,
      },
    },
    claim: "Ann's write reached the leader after her session had expired, so it changed nothing.",
    shows: ({ stateOf }) => stateOf(annsServer).result?.isError === true && treeAt(stateOf(leader)).x === 0,
    tryNext: { text: "What does the new master read?", scenario: "takeover" },
  },
  "late-write": {
    title: "A write that was already in flight",
    question: "What if a write is overtaken by its session's expiry?",
    watch: "Ann writes while she owns /master, but the write is slow to reach the leader.",
    steps: 21,
    script: [
      cue.request(annsServer, { type: "write" }),
      cue.request(leader, { type: "expire" }),
      ...commitEverywhere,
      cue.request(bensServer, { type: "create" }),
      cue.deliver("Forward", bensServer, leader),
      ...commitEverywhere,
      cue.deliver("Forward", annsServer, leader),
      ...commitEverywhere,
    ],
    moments: {
      sent: { title: "Ann's session expires", when: (step) => step.request?.type === "expire" },
      replaced: {
        title: "Ben owns /master",
        meanwhile: "The expiry deletes Ann's /master, and Ben creates his own. Her write is still in flight.",
        when: ({ stateOf }) => treeAt(stateOf(bensServer)).master === "Ben",
      },
    },
    claim: "Ann owned /master when she sent the write, but the leader ordered it after her expiry, and refused it.",
    shows: ({ stateOf }) => stateOf(annsServer).result?.isError === true && treeAt(stateOf(leader)).x === 0,
  },
  takeover: {
    title: "A new master needs no sync",
    question: "Can the new master miss its predecessor's writes?",
    premise: "Ann's write has not reached S3, through which Ben is about to take over as master.",
    poster: "written",
    watch: "S3 has missed Ann's write. Ben creates /master through S3, and then reads without a sync.",
    schedule: [
      ...bensServerLags,
      request(300, leader, { type: "expire" }),
      ben(500, "create"),
      healLink(600, leader, bensServer),
      ben(610, "read"),
    ],
    moments: {
      written,
      asked: { title: "Ben asks to create /master", when: (step) => step.request?.type === "create" },
      read: { title: "Ben reads Ann's value", when: responds(bensServer) },
    },
    claim: "Ben's create was ordered after Ann's write, and S3 had to apply both before it served his next read.",
    shows: ({ stateOf }) => stateOf(bensServer).result?.value === 1 && treeAt(stateOf(bensServer)).master === "Ben",
  },
};
