// The parliament's free play and challenges.
import type { FreePlay } from "../lab-kit";
import { majoritiesIn } from "./majorities";
import { addAt, presidentsIn } from "./situation";
import type { Parliament } from "./state";

export const play: FreePlay<Parliament> = {
  values: { ballotMax: 9999, writes: 999, reads: 999 },
  settings: ["priests", "reading", "site", "detection"],
  losesMessages: true,
  suspectsAfter: 100,
  challenges: {
    inherited: {
      title: "Make one leader finish another's work",
      hint: "Add an item, and crash the leader before the votes come back.",
      lesson: "An election also collects the votes on unfinished entries, so the new leader knows what to complete.",
      reached: ({ played }) =>
        majoritiesIn({ steps: played }).passages.some(
          ({ decree, president }) => decree.set?.startsWith(president) === false,
        ),
      failed: ({ recent }) =>
        majoritiesIn({ steps: recent }).election?.reports.every(({ votes }) => votes.length === 0)
          ? "The new leader was told of no unfinished entry, so it had nothing to complete."
          : undefined,
      showMe: [(view) => addAt("A", view), () => ({ kind: "crash", node: "A" })],
    },
    twoLeaders: {
      title: "Get two leaders at once",
      hint: "The others cannot tell a silent leader from a dead one.",
      lesson: "Two servers may both believe that they lead, but only the higher ballot can still win a majority.",
      reached: (view) => presidentsIn(view).length > 1,
      failed: ({ recent: [move] }) =>
        move?.kind === "crash" && move.before[move.node ?? ""]?.reign?.answered === null
          ? "The crash made the leader forget that it led. It has to keep running, out of the others' reach."
          : undefined,
      showMe: [{ kind: "isolate", node: "A" }],
    },
    staleRead: {
      title: "Read an out-of-date list",
      hint: "This challenge lets any server answer reads from its own log.",
      lesson: "Paxos keeps logs from contradicting each other, but any one of them may be behind.",
      settings: { reading: "any" },
      reached: ({ violated }) => violated.includes("linearizable"),
      failed: ({ recent: [move], played }) =>
        move?.request?.type === "read" && played.some(({ request }) => request?.type === "pass")
          ? "That server's log had every entry that had been confirmed, so its answer was up to date."
          : undefined,
      showMe: [
        { kind: "isolate", node: "C" },
        (view) => addAt("A", view),
        ({ operations }) =>
          operations.at(-1)?.returned === undefined
            ? undefined
            : { kind: "request", node: "C", request: { type: "read" } },
      ],
    },
  },
};
