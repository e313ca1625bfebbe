// Extra data for recognising papers, beyond the guides' reading lists: nicknames, other URLs, and papers that a guide
// discusses without listing them.
import type { KnownPaper } from "./known-paper";

/**
 * By the reading's id. `links` adds to the guide's own link; the other fields replace what the guide implies. A name or
 * link here decides where readers' work is stored, so further ones for a released paper belong in `guideAliases`.
 */
export const aliases: Readonly<Record<string, Partial<Omit<KnownPaper, "id" | "guide" | "hasGuide">>>> = {
  "bender-stochastic-parrots": {
    names: ["Stochastic Parrots"],
    authors: ["Bender", "Gebru"],
    links: ["10.1145/3442188.3445922"],
    labs: ["parrots", "training-data"],
  },
  "lamport-parliament": {
    names: ["Paxos"],
    links: ["pubs/lamport-paxos.pdf", "10.1145/279227.279229"],
    labs: ["paxos", "multi-paxos", "consistency"],
  },
  "muralidhar-f4": {
    names: ["f4"],
    authors: ["Muralidhar", "Lloyd"],
    links: ["osdi14-paper-muralidhar"],
    labs: ["f4", "durability", "placement"],
  },
  "lu-existential": {
    names: ["Existential Consistency"],
    authors: ["Lu", "Veeraraghavan"],
    links: ["printable/240-lu.pdf", "10.1145/2815400.2815426"],
    labs: ["existential", "trace-checking"],
  },
  "santry-elephant": { labs: ["elephant", "cleaner"] },
  "lamport-clocks": {
    names: ["Time, Clocks", "Lamport clocks", "Logical clocks"],
    links: ["pubs/time-clocks.pdf", "10.1145/359545.359563"],
    labs: ["clocks", "physical-clocks"],
  },
  "corbett-spanner": {
    names: ["Spanner", "Google Spanner"],
    authors: ["Corbett", "Dean"],
    links: ["archive/spanner-osdi2012.pdf", "osdi12-final-16"],
    labs: ["spanner", "truetime", "commit-wait"],
  },
  "bengfort-bandits": { names: ["Anti-Entropy Bandits"], links: ["ieeexplore.ieee.org/document/8416408"] },
  "grpc-what-is": { names: ["gRPC"] },
  "ongaro-raft": {
    names: ["Raft", "Raft consensus", "Raft consensus algorithm", "The Raft consensus algorithm"],
    links: ["atc14-paper-ongaro", "papers/raft-atc14", "atc14/technical-sessions/presentation/ongaro"],
  },
  "gray-lamport-commit": {
    names: ["Two-phase commit", "Paxos Commit", "2PC"],
    links: ["consensus-on-transaction-commit", "10.1145/1132863.1132867"],
  },
  "decandia-dynamo": {
    names: ["Dynamo", "Amazon Dynamo", "Amazon's Dynamo"],
    authors: ["DeCandia", "Vogels"],
    links: ["amazon-dynamo-sosp2007", "10.1145/1294261.1294281"],
  },
  "castro-liskov-pbft": { names: ["PBFT"], links: ["castro/osdi99", "osdi-99/practical-byzantine-fault-tolerance"] },
  "shapiro-study": { names: ["A comprehensive study of CRDTs"], links: ["inria-00555588"] },
  "shapiro-crdts": { names: ["CRDT", "CRDTs"], links: ["inria-00609399", "10.1007/978-3-642-24550-3_29"] },
  "chandy-lamport": {
    names: ["Distributed Snapshots", "Chandy-Lamport", "Chandy-Lamport snapshots"],
    links: ["pubs/chandy.pdf", "10.1145/214451.214456"],
  },
  "chain-replication-paper": {
    names: ["Chain Replication"],
    links: ["osdi04/tech/full_papers/renesse", "osdi04/tech/renesse"],
  },
  "junqueira-zab": {
    names: ["Zab", "ZooKeeper Atomic Broadcast"],
    links: ["papers/zab.pdf", "10.1109/dsn.2011.5958223"],
  },
  "hunt-zookeeper": {
    names: ["ZooKeeper", "Apache ZooKeeper"],
    links: ["atc10/tech/full_papers/hunt.pdf"],
  },
  "flp-impossibility": { names: ["FLP", "FLP impossibility"], links: ["lynch/jacm85.pdf", "10.1145/3149.214121"] },
  "chord-journal": {
    names: ["Chord", "Chord: A Scalable Peer-to-peer Lookup Protocol"],
    links: ["ton:chord/paper-ton.pdf", "10.1109/tnet.2002.808407"],
  },
  "chord-conference": { links: ["sigcomm01/chord_sigcomm.pdf", "10.1145/383059.383071"] },
  mapreduce: { names: ["MapReduce"], links: ["mapreduce-osdi04.pdf"] },
  gfs: { names: ["GFS", "Google File System"], links: ["gfs-sosp2003.pdf", "10.1145/945445.945450"] },
  memcache: {
    names: ["Memcache", "Memcached", "Memcache at Facebook", "Scaling Memcache"],
    links: ["nsdi13-final170"],
  },
  chubby: { names: ["Chubby", "The Chubby lock service"], links: ["chubby-osdi06.pdf"], labs: ["locks"] },
  kafka: { names: ["Kafka", "Apache Kafka"], links: ["netdb11-final12.pdf", "2017/09/kafka.pdf"] },
  bitcoin: { names: ["Bitcoin", "Bitcoin whitepaper", "Bitcoin white paper"] },
  spark: { names: ["Spark", "RDDs", "Resilient Distributed Datasets"], links: ["nsdi12-final138.pdf"] },
  cops: { names: ["COPS", "Don't Settle for Eventual"], links: ["cops-sosp2011.pdf"] },
  "lamport-paxos-simple": { links: ["pubs/paxos-simple.pdf"] },
  "chandra-paxos-live": { names: ["Paxos Made Live"], links: ["paxos_made_live.pdf", "10.1145/1281100.1281103"] },
  "herlihy-wing-linearizability": { names: ["Linearizability"], links: ["p463-herlihy.pdf", "10.1145/78969.78972"] },
  "gilbert-lynch-cap": {
    names: ["CAP", "CAP theorem", "The CAP theorem", "Brewer's Conjecture"],
    links: ["brewersconjecture-sigact.pdf", "10.1145/564585.564601"],
  },
  bayou: { names: ["Bayou", "Managing Update Conflicts in Bayou"], links: ["10.1145/224056.224070"] },
  "vmware-ft": {
    names: ["VMware FT", "Fault-Tolerant Virtual Machines"],
    links: ["10.1145/1899928.1899932", "/vm-ft.pdf"],
  },
  bigtable: { names: ["Bigtable", "Google Bigtable"], links: ["bigtable-osdi06.pdf"] },
};

/** Names and links that lead to a paper's guide, but leave a reading's id as it is. */
export const guideAliases: Readonly<Record<string, Partial<Pick<KnownPaper, "names" | "links">>>> = {
  "ongaro-raft": { names: ["Raft extended", "Extended Raft"], links: ["/raft-extended.pdf"] },
  "castro-liskov-pbft": { names: ["Practical BFT"], links: ["castro-practicalbft.pdf"] },
  "chain-replication-paper": { links: ["/cr-osdi04.pdf"] },
  memcache: { names: ["Memcached at Facebook"], links: ["/memcache-fb.pdf"] },
  "lamport-paxos-simple": { links: ["/paxos-simple.pdf"] },
  "vmware-ft": { names: ["VM-FT"] },
};

const summerGuide = (session: string): KnownPaper["guide"] => ({ season: "summer-2021", session });

export const unlistedPapers: readonly Omit<KnownPaper, "hasGuide">[] = [
  {
    id: "lamport-fast-paxos",
    title: "Fast Paxos",
    names: [],
    authors: ["Lamport"],
    year: 2006,
    links: [],
    labs: ["fast-paxos"],
    guide: summerGuide("s2"),
  },
  {
    id: "moraru-epaxos",
    title: "There Is More Consensus in Egalitarian Parliaments",
    names: ["EPaxos", "Egalitarian Paxos"],
    authors: ["Moraru", "Andersen", "Kaminsky"],
    year: 2013,
    links: ["10.1145/2517349.2517350"],
    labs: ["epaxos"],
    guide: summerGuide("s2"),
  },
  {
    id: "santry-deciding",
    title: "Deciding when to forget in the Elephant file system",
    names: ["Elephant file system"],
    authors: ["Santry", "Feeley"],
    year: 1999,
    links: ["10.1145/319151.319159"],
    labs: ["elephant", "cleaner"],
    guide: summerGuide("s3"),
  },
  {
    id: "demers-epidemic",
    title: "Epidemic Algorithms for Replicated Database Maintenance",
    names: [],
    authors: ["Demers", "Greene"],
    year: 1987,
    links: ["10.1145/41840.41841"],
    labs: ["rumours", "anti-entropy"],
    guide: summerGuide("s5"),
  },
];
