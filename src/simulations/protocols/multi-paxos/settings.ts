// The parliament's settings, and the five data centres that can host its priests.
import { type Definition, type NodeId, type RegionalLatency, regionalLatency } from "../lab-kit";
import type { Parliament } from "./state";

export const priestNames = { paper: ["A", "B", "Γ", "Δ", "E"], plain: ["A", "B", "C", "D", "E"] } as const;
/** Saved runs may record the paper's Greek letters, but the user always sees Latin ones. */
export const displayNames = { Γ: "C", Δ: "D" } as const;
export const latinise = (text: string): string => text.replaceAll("Γ", displayNames.Γ).replaceAll("Δ", displayNames.Δ);

const sites = ["California", "Virginia", "Ireland", "Oregon", "Tokyo"] as const;

/** Returns the latencies with A at `site` and the other priests at the remaining sites. */
export const latenciesWithPresidentAt = (site: string, priests: readonly NodeId[]): RegionalLatency => {
  const order = [site, ...sites.filter((other) => other !== site)];
  return regionalLatency(Object.fromEntries(priests.map((priest, at) => [priest, order[at] ?? site])));
};

export function roundTrip(a: NodeId, b: NodeId, { home, between }: RegionalLatency): number {
  const oneWay = (from: NodeId, to: NodeId): number => between[home[from] ?? ""]?.[home[to] ?? ""] ?? 0;
  return oneWay(a, b) + oneWay(b, a);
}

export const priests = priestNames.paper;

export const settings: Required<Definition<Parliament>>["settings"] = {
  presidents: {
    title: "Possible leaders",
    help: "How many servers, starting with A, can become leader.",
    min: 1,
    max: priests.length,
    initial: priests.length,
    most: (settings) => Number(settings["priests"]),
  },
  ballotMax: {
    title: "Highest ballot",
    help: "The highest ballot number that a leader may use.",
    min: 1,
    max: 9999,
    initial: 20,
  },
  writes: {
    title: "Writes per leader",
    help: "How many writes each leader can be asked to pass.",
    min: 0,
    max: 999,
    initial: 9,
  },
  reads: {
    title: "Reads per server",
    help: "How many times each server can be asked for the latest entry.",
    min: 0,
    max: 999,
    initial: 9,
  },
  reading: {
    title: "Reads",
    initial: "decree",
    help: "What a server does when a client asks for the latest entry.",
    options: { decree: "Through the log", lease: "From the leader's ledger, with a lease", any: "From any ledger" },
  },
  riding: {
    title: "Send Success with the next entry",
    initial: false,
    help: "Announce a passed entry in the next BeginBallot instead of a separate message.",
  },
  site: {
    title: "Location of A",
    initial: "chamber",
    help: "Within one region a message takes 1 to 11 ms. Otherwise each server is in a different city.",
    options: { chamber: "One region", ...Object.fromEntries(sites.map((site) => [site, site])) },
  },
  preVote: {
    title: "Pre-Vote",
    initial: false,
    help: "Before opening a ballot, a server checks that a majority has also lost contact with the leader. This extension comes from Raft (Ongaro's thesis, §9.6).",
  },
  takeover: {
    title: "Automatic takeover",
    initial: true,
    help: "A server that is left with an unfinished entry for 400 to 800 ms stands for election.",
  },
  detection: {
    title: "Failure detection",
    initial: true,
    help: "Servers notice when the leader crashes, so they take over even if no entry is unfinished.",
  },
  names: {
    title: "IDs in saved runs",
    initial: "paper",
    cosmetic: true,
    help: "How saved runs and scripts identify the servers, which are always shown as A to E.",
    options: { paper: "The paper's: A, B, Γ, Δ, E", plain: "A, B, C, D, E" },
  },
};
