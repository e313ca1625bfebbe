// Samples Spanner transactions across regions: their latency, and whether a later transaction can get an earlier
// timestamp. Times are in milliseconds.
import { type Choose, cloudRegions, exp, normalQuantile, roundTripsMs } from "../chart-kit";

export const deployments = {
  near: { title: "Neighbouring datacentres", regions: [] },
  america: {
    title: "Five regions in North America",
    regions: cloudRegions.flatMap(({ continent }, at) => (continent === "North America" ? [at] : [])),
  },
  world: { title: "Fifteen regions worldwide", regions: cloudRegions.map((_, at) => at) },
} as const;

export const commitWaitOptions = { yes: "With commit wait", no: "Without commit wait" } as const;

export interface Settings {
  readonly [key: string]: number | boolean | string;
  readonly epsilon: number;
  readonly where: keyof typeof deployments;
  readonly participants: number;
  readonly wait: keyof typeof commitWaitOptions;
  readonly overlap: boolean;
  readonly call: number;
}

export interface TransactionSample {
  /** From the client's request to its reply. */
  readonly latency: number;
  /** How long the row stays locked. */
  readonly locked: number;
  /**
   * Whether a friend's transaction, started after a phone call that follows this one, fails to get a later timestamp.
   */
  readonly turned: boolean;
}

/**
 * A Paxos write between neighbouring datacentres takes 9.4 ms (Table 3, without commit wait). The log-normal spread of
 * about 25% is an assumption.
 */
const paxosLatency = 9.4;
const sigma = 0.25;
/** The coordinator's cost per participant, fitted to Table 4. */
const costPerParticipant = 0.4;
/** The round trip between neighbouring datacentres. The paper says less than 1 ms (§5.1). */
const localRoundTrip = 0.5;

const quantiles = Array.from({ length: 1000 }, (_, at) => (at + 0.5) / 1000);
const paxosLatencies = quantiles.map(
  (share) => paxosLatency * exp(sigma * normalQuantile(share) - (sigma * sigma) / 2),
);

/** For each placement, the round trips from each region to all its regions, in ascending order. */
const roundTripsByPlacement = new Map(
  Object.values(deployments).map(
    ({ regions: all }) =>
      [all, all.map((from) => all.map((to) => roundTripsMs[from]?.[to] ?? 0).sort((a, b) => a - b))] as const,
  ),
);

export function sampleTransactions(
  { epsilon, where, participants, wait, overlap, call }: Settings,
  count: number,
  choose: Choose,
): readonly TransactionSample[] {
  const all: readonly number[] = deployments[where].regions;
  const roundTrips = roundTripsByPlacement.get(deployments[where].regions) ?? [];
  const anywhere = all.length === 0 ? [0] : all.map((_, at) => at);
  const between = (from: number, to: number): number =>
    all.length === 0 ? localRoundTrip : (roundTripsMs[all[from] ?? 0]?.[all[to] ?? 0] ?? 0);
  /** A leader has a majority once the median replica has replied, counting itself as the nearest. */
  const agree = (leader: number): number =>
    choose(paxosLatencies) + (roundTrips[leader]?.[Math.floor(all.length / 2)] ?? 0);
  const error = (): number => epsilon * (2 * choose(quantiles) - 1);
  return Array.from({ length: count }, () => {
    const client = choose(anywhere);
    const leader = choose(anywhere);
    let prepared = 0;
    for (let nth = 1; nth < participants; nth++) {
      const other = choose(anywhere);
      prepared = Math.max(prepared, between(leader, other) + agree(other));
    }
    const agreed = prepared + (participants > 1 ? costPerParticipant * participants : 0) + agree(leader);
    const clock = error();
    // The Start rule: TT.now().latest when the request arrives. By the same clock, that time has passed 2ε later.
    const timestamp = clock + epsilon;
    const repliedAt = wait === "no" ? agreed : overlap ? Math.max(agreed, 2 * epsilon) : agreed + 2 * epsilon;
    const clientRoundTrip = client === leader ? 0 : between(client, leader);
    return {
      latency: clientRoundTrip + repliedAt,
      locked: repliedAt,
      // The reply must reach the client before the call starts. The friend's leader is assumed to be local, which is
      // the worst case.
      turned: repliedAt + clientRoundTrip / 2 + call + error() + epsilon <= timestamp,
    };
  });
}
