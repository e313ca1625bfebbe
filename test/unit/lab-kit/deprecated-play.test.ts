// A user's file that was written for the scripted player.
import { expect, it } from "vitest";
import { isWaitingForUser } from "../../../src/lab-kit/play/opening";
import { startChallenge } from "../../../src/lab-kit/play/start";
import { act, challengeOf, settle, type Turn } from "../../../src/lab-kit/play/turn";
import { labFrom } from "../../own-lab";

/** A pings B, and gives up if its timer expires first. */
const define = (patient: boolean) =>
  labFrom({
    "ping.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({
  title: "Ping",
  nodes: ["A", "B"],
  init: () => ({ sent: false, got: false, gaveUp: false }),
  requests: ({ sent }, self) => (self === "A" && !sent ? [{ type: "ping" }] : []),
  onRequest: (state, _, here) => (here.send("B", { type: "Ping" }), here.setTimer("wait", 500), { ...state, sent: true }),
  onMessage: { Ping: (state) => ({ ...state, got: true }) },
  onTimer: (state) => ({ ...state, gaveUp: true }),
  invariants: { any: { title: "Anything goes", holds: () => true } },
  scenarios: { idle: { title: "Idle", steps: 0 } },
  play: {
    patient: ${patient},
    challenges: {
      lose: {
        title: "Lose the ping",
        hint: "Drop it.",
        opening: [{ kind: "request", node: "A", request: { type: "ping" } }],
        nudge: ({ arriving }) => (arriving.length > 0 ? { text: "It is on its way.", waits: true, restart: false } : undefined),
        failed: ({ stateOf }) => (stateOf("B").got ? "It has arrived." : undefined),
        reached: ({ stateOf }) => stateOf("A").gaveUp && !stateOf("B").got,
        showMe: ({ inFlight: [ping] }) => ping && { kind: "drop", id: ping.id },
      },
    },
  },
});`,
  });

const meddle = (turn: Turn, kind: "hold" | "drop"): Turn =>
  settle(act(turn, { kind, id: turn.run.last.packets[0]!.id }));

it("pauses where its nudge waits, and can be won from there", () => {
  const start = startChallenge(define(true), "lose");
  expect([start.cursor, isWaitingForUser(start)]).toEqual([1, true]);
  expect(meddle(start, "drop").won).toEqual(["lose"]);
});

it("offers the texts of its nudge and of its failure as advice", () => {
  const start = startChallenge(define(true), "lose");
  expect([challengeOf(start)!.advice!(start), challengeOf(start)!.failure!(settle(start), true)]).toEqual([
    "It is on its way.",
    "It has arrived.",
  ]);
});

it("stops its timers during a hold only if it is patient", () => {
  const wins = [true, false].map((patient) => meddle(startChallenge(define(patient), "lose"), "hold").won);
  expect(wins).toEqual([[], ["lose"]]);
});
