// A short paper that relies on several well-known ideas, and mentions others only in passing.
import { makePdf } from "./make-pdf";
import { type Block, journal, setPaper } from "./set-paper";

export const text = (words: string): Block => ({ kind: "text", text: words });
export const heading = (words: string): Block => ({ kind: "heading", text: words });
/** About a tenth of a page. */
export const filler = text(
  [
    "The old owner keeps serving each client while its successor loads the data from disk.",
    "The server forwards every message in order, so the latency of a write does not change.",
    "A node that falls behind buffers the rest in memory, and throughput recovers later.",
  ]
    .join(" ")
    .concat(" ")
    .repeat(3)
    .trim(),
);
export const fillers = (count: number): readonly Block[] => Array<Block>(count).fill(filler);

export const paperOf = (title: string, blocks: readonly Block[]): Buffer =>
  makePdf(setPaper([{ kind: "title", text: title }, ...blocks], journal));

export const relayPdf = (): Buffer =>
  paperOf("Relay: Moving Data Without Pausing Writes", [
    heading("Abstract"),
    text("We present Relay, which moves data between Raft groups without refusing a write or losing its leader."),
    heading("1 Introduction"),
    text("Older stores use techniques such as chain replication, and they pause while the data moves."),
    text("Each range is a Raft group [1], so the seal is just one more entry in the log of its leader."),
    filler,
    text("The old owner holds a lease on the range, and serves reads locally until it expires."),
    text("A range that has voted in a two-phase commit cannot simply forget its vote when it moves."),
    ...fillers(12),
    heading("2 Design"),
    text("The seal gives up the lease early, and the new leader of the Raft group then acquires its own lease."),
    text("Prepared transactions are relayed, so two-phase commit can finish at the new owner of the range."),
    filler,
    text("The owner stores each range in a column store, which keeps the data small."),
    text("The column store is rebuilt in the background once the move has finished."),
    { kind: "figure", height: 60 },
    { kind: "caption", text: "Figure 1: The Bloom filter of each range is copied first. The Bloom filter is small." },
    ...fillers(11),
    heading("3 Related Work"),
    text("Chain replication passes each write along a line of servers, and chain replication is simple."),
    text("Paxos orders the commands of a replica in a log. Several stores have used Paxos to move their data."),
    heading("4 Conclusion"),
    text("A range can move without a pause."),
    heading("References"),
    text("[1] D. Ongaro and J. Ousterhout. In search of an understandable consensus algorithm. In USENIX ATC, 2014."),
    text("[2] F. Author. A vector clock is all that a store needs to order the writes. 2019."),
    text("[3] S. Author. The vector clock is more than a store needs to order the writes. 2021."),
  ]);
