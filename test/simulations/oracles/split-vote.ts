// One election without a retry, as a simulation and in Promela. If both nodes time out before either hears from the
// other, no leader is ever elected.
import type { Lab } from "#simulator/lab-kit/lab";
import { builtInLab } from "#simulator/lab-kit/public/built-in";

interface Server {
  readonly role: "follower" | "candidate" | "voter" | "leader";
}
type Message = { readonly type: "Ask" } | { readonly type: "Vote" };

export const splitVote = builtInLab<{ state: Server; message: Message }>("split-vote", {
  title: "One election, no retry",
  nodes: ["A", "B"],
  copies: "unlimited",
  init: () => ({ role: "follower" }),
  onStart: (_, here) => here.setTimer("election", 150),
  onTimer(_, __, here) {
    here.broadcast({ type: "Ask" });
    return { role: "candidate" };
  },
  onMessage: {
    Ask(server, _, from, here) {
      if (server.role !== "follower") return server;
      here.clearTimer("election");
      here.send(from, { type: "Vote" });
      return { role: "voter" };
    },
    Vote: () => ({ role: "leader" }),
  },
  invariants: {},
  eventually: { elected: { title: "Somebody leads", holds: (up) => up.some(({ role }) => role === "leader") } },
  scenarios: { first: { title: "Both time out" } },
}) as Lab;

export const splitVotePromela = `byte role[2]; byte ask[2]; byte vote[2]; /* 0 follower 1 candidate 2 voter 3 leader */
#define I (_pid%2)
active [2] proctype t() { atomic { role[I]==0 -> role[I]=1; ask[1-I]++ } }
active [2] proctype a() { atomic { ask[I]>0 -> ask[I]--; if :: role[I]==0 -> role[I]=2; vote[1-I]++ :: else fi } }
active [2] proctype v() { atomic { vote[I]>0 -> vote[I]--; role[I]=3 } }
ltl goal { <> (role[0]==3 || role[1]==3) }
`;
