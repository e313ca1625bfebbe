// The free play and challenges of EPaxos.
import type { FreePlay } from "../lab-kit";
import { blockedAt, writeAt } from "./situation";
import { type EPaxos, leaderOf } from "./state";

export const play: FreePlay<EPaxos> = {
  values: { commands: 99, ballotMax: 9999 },
  settings: ["replicas", "quorum", "patient"],
  losesMessages: true,
  challenges: {
    waiting: {
      title: "Make a committed write wait",
      hint: "Write the same key at two replicas, in quick succession.",
      lesson: "A commit fixes only a write's dependencies, from which each replica then works out the order.",
      from: "no-leader#0",
      reached: (view) => view.nodes.some((id) => blockedAt(id, view) !== undefined),
      showMe: [writeAt("A"), () => writeAt("C")],
    },
    recovered: {
      title: "Commit a write after its replica has crashed",
      hint: "Crash it mid-write, then write the same key at another replica.",
      lesson: "There is no leader to replace, so the survivors recover just the unfinished write.",
      from: "no-leader#0",
      reached: ({ played }) =>
        played.some(({ sent, down }) =>
          sent.some(
            ({ message }) => message.type === "Commit" && message.on !== null && down.includes(leaderOf(message.name)),
          ),
        ),
      showMe: [writeAt("A"), () => ({ kind: "crash", node: "A" }), writeAt("C")],
    },
  },
};
