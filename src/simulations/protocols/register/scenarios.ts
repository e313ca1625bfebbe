// The register's scenarios.
import { cue, request, responds, type Scenario, sends } from "../lab-kit";
import type { RegisterTypes } from "./state";

const query = (from: string, to: string) => [cue.deliver("Ask", from, to), cue.deliver("Version", to, from)];
const store = (from: string, to: string) => [cue.deliver("Store", from, to), cue.deliver("Stored", to, from)];

const readMoment = {
  title: "The read is complete",
  meanwhile: "R2 stores “apple” on a quorum, so that no later read can miss it.",
  when: responds("R2"),
};

export const scenarios: Readonly<Record<string, Scenario<RegisterTypes>>> = {
  "write-then-read": {
    title: "A read finds what was written",
    question: "Can a read find the latest write without a leader?",
    premise: "Ann's write counted once two replicas had it. Now Ben asks any two of the three.",
    watch:
      "R1 writes a value, and then R2 reads it. Watch each operation make two round trips, with no leader and no clock.",
    schedule: [request(0, "R1", { type: "write", value: "R1.1" }), request(200, "R2", { type: "read" })],
    moments: {
      written: { title: "The write is complete", when: responds("R1") },
      read: readMoment,
    },
    predictions: {
      found: {
        ask: "R2 has found the newest value in its quorum. Does it reply to Ben now?",
        when: ({ node, message, stateOf }) =>
          node === "R2" && message?.type === "Version" && stateOf("R2").operation?.phase !== 1,
        answers: [
          { text: "Yes. There cannot be a later value.", holds: responds("R2") },
          {
            text: "No. It first writes the value back to a quorum.",
            reason: "The write may still be in progress. Without the write-back, the next read could miss the value.",
            holds: sends("Store"),
          },
        ],
      },
    },
    claim:
      "R2 read what R1 wrote, without a leader. Any two majorities overlap, so a read always meets the latest completed write.",
    tryNext: { text: "Lose the write on its way to R2", scenario: "missed-write" },
    shows: ({ operations }) => operations[1]?.output === "R1.1",
  },
  "half-written": {
    title: "Two reads during a slow write",
    question: "What must a reader do with a write that is only half done?",
    watch: "Ann's write has reached only R1. Cleo reads from R3 and R1, and then Ben from R2 and R3.",
    steps: 13,
    script: [
      cue.request("R1", { type: "write" }),
      ...query("R1", "R2"),
      cue.request("R3", { type: "read" }),
      ...query("R3", "R1"),
      ...store("R3", "R1"),
      cue.request("R2", { type: "read" }),
      ...query("R2", "R3"),
      ...store("R2", "R3"),
    ],
    moments: {
      begun: {
        title: "Only R1 has the new value",
        meanwhile: "Ann starts to write “apple” through R1. Its messages to the others are slow.",
        when: sends("Store"),
      },
      seen: {
        title: "R1 reports the new value to R3",
        when: ({ node, envelope }) => node === "R1" && envelope?.from === "R3",
      },
      found: { title: "Ben's read is complete", when: responds("R2") },
    },
    claim: "Cleo's read copied the value to R3 before it returned, so Ben's read could not miss it.",
    tryNext: { text: "Skip the write-back", breakRule: "writeBack" },
    shows: ({ operations }) => operations[0]?.returned === undefined && operations[2]?.output === "R1.1",
  },
  "missed-write": {
    title: "The reader has missed the write",
    question: "How does a reader find a write that its replica missed?",
    premise: "Ann's write is done, although it never reached R2. The next reader is about to ask R2.",
    spotlight: { on: "R2 value", text: "The next read starts here" },
    opens: true,
    poster: "written",
    watch:
      "Every operation involves a quorum, a majority of the three replicas, and Ann's write will miss R2. Watch R2's read find the value anyway.",
    steps: 30,
    script: [
      cue.request("R1", { type: "write" }),
      cue.deliver("Ask", "R1", "R3"),
      cue.deliver("Ask", "R1", "R2"),
      cue.deliver("Version", "R3", "R1"),
      cue.deliver("Version", "R2", "R1"),
      cue.drop("Store", "R1", "R2"),
      cue.deliver("Store", "R1", "R3"),
      cue.deliver("Stored", "R3", "R1"),
      cue.request("R2", { type: "read" }),
      cue.deliver("Ask", "R2", "R1"),
      cue.deliver("Version", "R1", "R2"),
    ],
    moments: {
      written: {
        title: "The write is complete without R2",
        meanwhile:
          "Ann writes “apple” through R1, which asks around to pick a higher timestamp, then sends the value. R2's copy is lost.",
        when: responds("R1"),
        subjects: { shapes: ["R2"] },
      },
      found: {
        title: "R1 is in both quorums, so R2 finds the value",
        when: ({ stateOf }) => stateOf("R2").operation?.phase === 2,
      },
      read: readMoment,
    },
    claim: "The write never reached R2, but R1 was in both quorums, so R2's read found the value anyway.",
    tryNext: { text: "Skip the write-back", breakRule: "writeBack" },
    shows: ({ operations }) => operations[1]?.output === "R1.1",
  },
  "back-in-time": {
    title: "Can a read go back in time?",
    watch: "Here readers do not write back. Let a write reach only one replica, and read twice.",
    settings: { operations: 2, clients: 2, crashes: 0, drops: 0 },
    without: ["writeBack"],
    claim: "Nothing has been written yet. The next step is yours.",
    shows: ({ steps }) => steps.length === 0,
    goal: {
      title: "Make a read return an older value than the read before it.",
      property: "linearizable",
      hint: "Let R2 write. Before its Store messages arrive, let R1 read from R2 and then from R3.",
    },
  },
};
