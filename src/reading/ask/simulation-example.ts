// The reply that a request for a simulation gives as its example. Its paper is invented. A test checks that it passes.

export const examplePaper = `2 Normal operation. A client sends its request to the server that it believes to be the primary. The primary records the sale and sends a copy to the backup. It confirms a sale to the client only after the backup has acknowledged the copy. A client that hears nothing tries again.

3 Failover. If the primary's heartbeats stop, the backup takes over and announces itself to the clients. A timeout cannot distinguish a crashed primary from a slow one. Once it has taken over, the backup refuses every copy from the old primary. A primary whose copy is refused steps down.`;

const handlers = `import { type Context, cue, draw, type Notice, protocol, receives, type Step } from "./lab-kit";

interface Tandem {
  state: {
    readonly role: "primary" | "backup" | "retired" | "client";
    /** At a server: who has the last seat. */
    readonly owner: string | null;
    /** At a client: the server that it believes to be the primary, and what it has been told. */
    readonly server: string;
    readonly told: "nothing" | "waiting" | "booked" | "sold out" | "failed";
  };
  message:
    | { readonly type: "Book" | "Announce" }
    | { readonly type: "Copy" | "Ack" | "Refuse"; readonly buyer: string }
    | { readonly type: "Reply"; readonly result: "booked" | "sold out" | "failed" };
  request: { readonly type: "book" };
  rule: "waitForBackup" | "refuseOld";
}
type State = Tandem["state"];

const clients = ["Ann", "Bob"];
const news = { booked: "has the seat", "sold out": "finds it sold out", failed: "gets an error" };
const isDoubleBooked = (stateOf: (node: string) => State) => clients.every((name) => stateOf(name).told === "booked");

function sell(server: State, buyer: string, here: Context<Tandem>): State {
  // After a failover there is no backup to wait for.
  if (here.self === "S2") here.send(buyer, { type: "Reply", result: "booked" });
  else {
    here.send("S2", { type: "Copy", buyer });
    if (here.rules.waitForBackup) here.explain("The backup has no copy yet.", { rule: "waitForBackup" });
    else here.send(buyer, { type: "Reply", result: "booked" });
  }
  return { ...server, owner: buyer };
}

/** A phone shows only what its owner has been told. */
function screenOf({ told }: State, wrong: boolean): Notice {
  if (told === "nothing") return { text: "1 seat left" };
  if (told === "waiting") return { text: "Booking…", sign: "waiting" };
  if (told === "booked") return { text: "It's yours", sign: "success", wrong };
  return { text: told === "failed" ? "Error" : "Sold out", sign: "failure" };
}

const books = (client: string, server: string) => [cue.request(client, { type: "book" }), cue.deliver("Book", client, server)];
const failover = [cue.timer("S2"), cue.deliver("Announce", "S2", "Bob"), ...books("Bob", "S2"), cue.deliver("Reply", "S2", "Bob")];
const takesOver = (step: Step<Tandem>) => step.stateOf("S2").role === "primary";`;

const definition = `export default protocol<Tandem>({
  title: "Tandem",
  summary: "Ann and Bob both want the last seat, while the backup takes over from a primary that has crashed or is slow.",
  paper: "“Tandem: Selling Each Seat Once”",
  simplifications: [
    "Left out: clients' retries, so a client whose server crashes keeps waiting. It affects only speed or progress.",
    "Differs from the paper: no heartbeats are sent, and the backup may time out at any moment. It affects only speed or progress.",
    "The paper is silent: a primary that steps down tells its waiting client that the booking failed. It affects only speed or progress.",
    "Left out: the servers' disks. A server that restarts still knows whom it has sold the seat to. Safety depends on it (amnesia).",
  ],
  nodes: ["Ann", "Bob", "S1", "S2"],
  channels: "any",
  faults: { crashes: 1 },
  smallest: { crashes: 1 },
  crashable: ["S1"],
  rules: {
    waitForBackup: {
      title: "The primary waits for the backup",
      statement: "The primary confirms a sale only after the backup has acknowledged its copy.",
      withoutIt: "it confirms as soon as it has sent the copy.",
      section: "§2",
      inPaper: { phrase: "only after the backup has acknowledged", clause: "only after the backup" },
      protects: "once",
    },
    refuseOld: {
      title: "The new primary refuses the old one",
      statement: "Once it has taken over, the backup refuses every copy from the old primary.",
      withoutIt: "it stores and acknowledges the copy.",
      section: "§3",
      inPaper: { phrase: "the backup refuses every copy from" },
      protects: "once",
    },
  },

  init: (self) => ({ role: self === "S1" ? "primary" : self === "S2" ? "backup" : "client", owner: null, server: "S1", told: "nothing" }),
  onStart: (_, here) => {
    if (here.self === "S2") here.setTimer("silence", 2000);
  },
  requests: ({ role, told }) => (role === "client" && told === "nothing" ? [{ type: "book" }] : []),
  onRequest: (client, _, here) => {
    here.invoke("write", "book", "seat");
    here.send(client.server, { type: "Book" });
    return { ...client, told: "waiting" };
  },
  onTimer: (backup, _, here) => {
    for (const client of clients) here.send(client, { type: "Announce" });
    return { ...backup, role: "primary" };
  },
  onMessage: {
    Book: (server, _, buyer, here) => {
      if (server.role === "primary" && server.owner === null) return sell(server, buyer, here);
      here.send(buyer, { type: "Reply", result: server.role === "primary" ? "sold out" : "failed" });
    },
    Copy: (server, { buyer }, from, here) => {
      if (here.rules.refuseOld && server.role === "primary") {
        here.explain("It has taken over, so S1 is no longer the primary.", { rule: "refuseOld" });
        return here.send(from, { type: "Refuse", buyer });
      }
      here.send(from, { type: "Ack", buyer });
      return { ...server, owner: buyer };
    },
    Ack: (_, { buyer }, __, here) => {
      if (here.rules.waitForBackup) here.send(buyer, { type: "Reply", result: "booked" });
    },
    Refuse: (server, { buyer }, _, here) => {
      here.send(buyer, { type: "Reply", result: "failed" });
      return { ...server, role: "retired" };
    },
    Announce: (client, _, from) => ({ ...client, server: from }),
    Reply: (client, { result }, _, here) => {
      if (client.told !== "waiting") return;
      here.respond(result);
      return { ...client, told: result };
    },
  },

  invariants: {
    once: {
      title: "The seat is sold at most once",
      history: (events) => events.filter((event) => event.type === "answer" && event.output === "booked").length <= 1,
      violated: "Ann and Bob have both been sold the last seat.",
    },
  },
  reachable: {
    failover: {
      title: "The backup sells the seat after a crash",
      holds: (_, { stateOf, down }) => down.includes("S1") && stateOf("Bob").told === "booked" && stateOf("Bob").server === "S2",
    },
  },
  ending: {
    observe: ({ stateOf }) =>
      clients.map((who) => {
        const { told } = stateOf(who);
        const text = told === "nothing" ? "has not tried" : told === "waiting" ? "has no answer" : news[told];
        return { who, face: who === "Ann" ? "bun" : "glasses", text, isWrong: who === "Bob" && isDoubleBooked(stateOf) };
      }),
  },

  tints: clients,
  legend: { colour: "buyer" },
  picture: (_, { stateOf }) => {
    const { board, cell, column, phone, row, server, space } = draw;
    // The same marks are drawn at every step, so that nothing moves.
    const machine = (id: string) => {
      const { role, owner } = stateOf(id);
      const seat = cell(id + " seat", owner ? { text: owner + "'s seat", tint: owner } : { text: "seat free", state: "empty" });
      return server(id, { role, leads: role === "primary", holds: seat });
    };
    const client = (id: string, face: "bun" | "glasses") =>
      phone(id, { name: id, face, screen: screenOf(stateOf(id), isDoubleBooked(stateOf)) });
    const description = ["S1", "S2"].map((id) => id + " has the seat down for " + (stateOf(id).owner ?? "nobody") + ".").join(" ");
    const people = row([client("Ann", "bun"), space(), client("Bob", "glasses")]);
    return board(column([people, space(), row([machine("S1"), space(), machine("S2")])]), { description });
  },
  label: (message) => {
    if (message.type === "Copy") return { says: "sold to " + message.buyer, tint: message.buyer };
    if (message.type === "Reply") return { says: message.result };
    return { says: { Book: "book it", Announce: "ask me now", Ack: "copied", Refuse: "refused" }[message.type] };
  },
  narration: {
    sending: () => "",
    request: (_, self) => ({ command: "Book the last seat", event: self + " asks for the last seat." }),
    timeout: () => ({ command: "Let S2 give up on S1", event: "S2 hears nothing from S1, and takes over." }),
    delivered: {
      Book: (_, from, { self, before, after }) =>
        after.owner !== before.owner ? self + " records the sale to " + from + "." : self + " turns " + from + " down.",
      Copy: ({ buyer }, _, { sent }) =>
        "S2 " + (sent[0]?.message.type === "Ack" ? "stores" : "refuses") + " the copy of " + buyer + "'s sale.",
      Ack: ({ buyer }) => "S1 learns that S2 has " + buyer + "'s sale.",
      Refuse: () => "S1 learns that it has been replaced, and steps down.",
      Announce: (_, from, { self }) => self + " learns that " + from + " is the primary.",
      Reply: ({ result }, _, { self, before }) => self + " " + (before.told === "waiting" ? news[result] : "ignores a second reply") + ".",
    },
  },

  scenarios: {
    sale: {
      title: "Ann books the last seat",
      watch: "Both servers hold the sale before Ann hears of it.",
      script: [...books("Ann", "S1"), cue.deliver("Copy", "S1", "S2"), cue.deliver("Ack", "S2", "S1"), cue.deliver("Reply", "S1", "Ann")],
      steps: 5,
      moments: {
        recorded: { title: "S1 records the sale", when: receives("Book", "S1") },
        copied: { title: "S2 has a copy", when: receives("Copy") },
        told: { title: "Ann has the seat", when: receives("Reply", "Ann") },
      },
    },
    crash: {
      title: "The primary crashes in mid-sale",
      watch: "Ann's sale is lost, but nobody had confirmed it.",
      script: [...books("Ann", "S1"), cue.crash("S1"), ...failover],
      steps: 8,
      moments: {
        recorded: { title: "Only S1 has the sale", when: receives("Book", "S1") },
        crashed: { title: "S1 crashes", when: (step) => step.kind === "crash" },
        promoted: { title: "S2 takes over", when: takesOver },
        resold: { title: "Bob has the seat", when: receives("Reply", "Bob") },
      },
    },
    slow: {
      title: "The primary is only slow",
      watch: "For a while there are two primaries, but only one can confirm a sale.",
      script: [...books("Ann", "S1"), ...failover, cue.deliver("Copy", "S1", "S2"), cue.deliver("Refuse", "S2", "S1"), cue.deliver("Reply", "S1", "Ann")],
      moments: {
        promoted: { title: "S2 takes over", when: takesOver },
        resold: { title: "Bob has the seat", when: receives("Reply", "Bob") },
        refused: { title: "S2 refuses the copy", when: receives("Copy") },
        told: { title: "Ann gets an error", when: receives("Reply", "Ann") },
      },
    },
  },
});`;

export const exampleReply = `Story: The primary fails in the middle of a sale and the backup takes over, yet no seat is sold twice. That needs two servers, two buyers, a crash and a timeout that may be wrong.
Scope: two buyers, one seat and one failover
Omissions: retries, and recruiting a new backup

\`\`\`ts
${handlers}

${definition}
\`\`\`

Remark 1: What happens in an ordinary sale?
Passage: A client sends its request to the server … sends a copy to the backup
Scenario: sale
Keep: copied, told
The primary decides who gets the seat, and the backup only stores that decision. The copy matters because the backup takes over if the heartbeats stop {{If the primary's heartbeats stop, the backup takes over}}, and must then know what has been sold.
1. Ann asks S1, the primary, which [records the sale](step:recorded).
2. S2, the backup, [stores a copy](step:copied) and acknowledges it.
3. Only then [is Ann told that the seat is hers](step:told).

Remark 2: Why not confirm the sale at once?
Passage: It confirms a sale to the client ~~only after the backup has acknowledged the copy~~
Scenario: crash
Rule: waitForBackup
With it: Only Bob is sold the seat
Without it: Ann and Bob are both sold the seat
Cause: S1 confirmed Ann's sale, and crashed before S2 had a copy.
Departures: 1, 4
Because a crash can destroy a sale that only the primary knows about. Losing it is harmless as long as the buyer has been promised nothing, so the promise waits until the sale would survive a failover.
1. S1 [records Ann's sale](step:recorded), but does not confirm it yet.
2. S1 [crashes](step:crashed), before its copy has arrived.
3. S2 [takes over](step:promoted), and sees a free seat.
4. [Bob gets it](step:resold). Ann was never told that it was hers.

Remark 3: What stops a primary that is still alive?
Passage: Once it has taken over, ~~the backup refuses every copy from the old primary~~ … is refused steps down
Scenario: slow
Rule: refuseOld
With it: Ann gets an error
Without it: Ann is sold Bob's seat
Cause: S2 acknowledged the old primary's copy after it had sold the seat itself.
Departures: 2, 3
The backup does. A timeout cannot tell a crashed primary from a slow one {{A timeout cannot distinguish a crashed primary from a slow one}}, so two servers may both act as primary. The old one still needs the backup's acknowledgment to confirm a sale, and will never get it.
1. S1 has recorded Ann's sale, but its copy is delayed, and S2 [takes over](step:promoted).
2. S2 [sells the seat to Bob](step:resold).
3. The copy arrives at last, and [S2 refuses it](step:refused).
4. S1 steps down, and [Ann gets an error](step:told) instead of Bob's seat.

End of reply`;
