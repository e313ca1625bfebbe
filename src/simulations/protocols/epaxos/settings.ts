// The settings of EPaxos, and the five data centres of the paper's evaluation (§7), with latencies from our own table.
import { type Definition, type NodeId, regionalLatency } from "../lab-kit";
import { type EPaxos, type Here, sharedKeys } from "./state";

const sites = { A: "California", B: "Virginia", C: "Ireland", D: "Oregon", E: "Tokyo" } as const;
export const replicas = Object.keys(sites);
const siteByNode: Readonly<Record<NodeId, string>> = sites;
export const siteOf = (replica: NodeId): string => siteByNode[replica] ?? "";

export const siteLatencies = regionalLatency(sites);

const oneWay = (from: NodeId, to: NodeId): number => siteLatencies.between[siteOf(from)]?.[siteOf(to)] ?? 0;
export const roundTrip = (a: NodeId, b: NodeId): number => oneWay(a, b) + oneWay(b, a);

const byDistance = new Map<NodeId, readonly NodeId[]>(
  replicas.map((self) => [self, replicas.toSorted((a, b) => roundTrip(self, a) - roundTrip(self, b))]),
);

/** The other replicas, the nearest first. */
export const peersByDistance = ({ self, peers }: Here): readonly NodeId[] =>
  byDistance.get(self)?.filter((id) => peers.includes(id)) ?? [];

export const settings: Required<Definition<EPaxos>>["settings"] = {
  quorum: {
    title: "Fast quorum",
    initial: "small",
    help: "How many replicas must agree on a command's dependencies for the fast path. With five replicas, a failed site's commands can be recovered only with the larger quorum.",
    options: { small: "The optimised quorum of §4.4", large: "All replicas but one" },
  },
  things: {
    title: "Keys",
    help: "How many keys commands can write. Commands on different keys need no order.",
    min: 1,
    max: sharedKeys.length,
    initial: 2,
  },
  leaders: {
    title: "Replicas with clients",
    help: "How many replicas, starting with A, accept commands from clients.",
    min: 1,
    max: replicas.length,
    initial: replicas.length,
    most: (settings) => Number(settings["replicas"]),
  },
  commands: {
    title: "Commands per replica",
    help: "The most commands that each replica may lead.",
    min: 1,
    max: 99,
    initial: 9,
  },
  unasked: {
    title: "Automatic commands",
    help: "How many commands each site's clients send automatically, 20 to 200 ms apart.",
    min: 0,
    max: 9,
    initial: 0,
    most: (settings) => settings.commands,
  },
  conflicts: {
    title: "Conflicting commands",
    min: 0,
    max: 100,
    initial: 0,
    unit: "%",
    help: "The share of automatic commands that write x. Each of the others writes a key that no other command uses.",
  },
  ballotMax: {
    title: "Highest ballot",
    help: "The highest ballot number that a recovery may use.",
    min: 0,
    max: 9999,
    initial: 20,
  },
  patient: {
    title: "Recover stalled commands",
    initial: true,
    help: "A replica that has waited 500 to 1,000 ms for a command to commit starts to recover it.",
  },
  widens: {
    title: "Ask the other replicas",
    initial: true,
    help: "A leader whose nearest replicas do not reply in time asks the rest, and finishes on the slow path.",
    applies: ({ patient }) => patient,
  },
};
