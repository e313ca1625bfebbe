// The inputs and results that all the protocols share, so that they can be compared.

/** The two published descriptions of Snowflake and Snowball. */
export const snowVersions = { "2018": "2018 paper", later: "Later descriptions" } as const;
export type SnowVersion = keyof typeof snowVersions;

export const protocolTitles = {
  snowball: "Snowball",
  snowflake: "Snowflake",
  slush: "Slush",
  voter: "Voter model",
  averaging: "Gossip averaging",
  gossip: "Push-pull gossip",
  paxos: "Multi-Paxos with a standing leader",
} as const;
export type ProtocolId = keyof typeof protocolTitles;

/** A one-sentence description of each protocol. */
export const protocolDescriptions: Readonly<Record<ProtocolId, string>> = {
  snowball: "Repeatedly sample a few peers, and prefer the value that has won the most rounds.",
  snowflake: "Repeatedly sample a few peers, and decide after enough consecutive rounds with the same result.",
  slush: "Repeatedly sample a few peers, and adopt the majority value.",
  voter: "Each node copies the value of a random node.",
  averaging: "Pairs of nodes average their values, and each node rounds its final value.",
  gossip: "Pairs of nodes exchange proposals, and both keep the newer one.",
  paxos: "A leader sends its proposal to all nodes, and announces the decision once a majority has accepted.",
};

export interface TrialSetup {
  readonly method: ProtocolId;
  readonly version: SnowVersion;
  readonly k: number;
  readonly alpha: number;
  readonly beta: number;
  /** Each node's initial value, 0 or 1. */
  readonly colours: readonly number[];
  /** The Byzantine nodes, which give the most harmful answer. `away` holds the crashed nodes. */
  readonly liars: ReadonlySet<number>;
  readonly away: ReadonlySet<number>;
  /** The message loss rate, in per cent. */
  readonly lost: number;
  /** Whether both nodes adopt the average, rather than only the caller. */
  readonly conserves: boolean;
}

export interface TrialResult {
  /** Round trips until every node has decided or the round limit is reached. */
  readonly rounds: number;
  /** Messages sent, by node. */
  readonly sent: Float64Array;
  /** The decision of each correct node; undefined if it has not decided. */
  readonly decided: readonly (number | undefined)[];
  /** For averaging: the distance between the agreed value and the true mean. */
  readonly off?: number;
}
