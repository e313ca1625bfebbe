// The chart's parameters, and their translation into an experiment.
import { choiceOptions, cloudRegions, type StudySpec } from "../chart-kit";
import {
  type RewardId,
  rewardOptions,
  strategies,
  type Strategy,
  strategyDescriptions,
} from "../../protocols/anti-entropy/bandit";
import { hostRegions, topologies, type Topology } from "../../protocols/anti-entropy/state";
import { type Experiment, type Incident, incidents } from "./experiment";

export type Settings = Readonly<{
  strategy: Strategy;
  reward: RewardId;
  memory: "average" | "steady";
  ties: "first" | "random";
  first: string;
  idle: number;
  topology: Topology;
  regions: number;
  replicas: number;
  dial: number;
  lost: number;
  incident: Incident;
  where: string;
  whose: string;
  pause: number;
  learning: number;
  watched: number;
}>;

const regionOptions = hostRegions.map((value) => ({ value, title: value }));
const integer = (title: string, help: string, min: number, initial: number, max: number, unit?: string) =>
  ({ kind: "integer", title, help, min, initial, max, ...(unit !== undefined && { unit }) }) as const;

export const parameters: StudySpec<Settings>["parameters"] = {
  strategy: {
    kind: "choice",
    title: "Peer selection",
    help: "How a replica chooses the peer for its next session.",
    initial: "annealing",
    options: choiceOptions(strategies, strategyDescriptions),
  },
  reward: {
    kind: "choice",
    title: "Reward for a call",
    help: "The signal from which a replica learns.",
    initial: "authors",
    options: choiceOptions(rewardOptions),
  },
  memory: {
    kind: "choice",
    title: "Estimated value of a peer",
    help: "How strongly one session changes the estimate.",
    initial: "average",
    options: choiceOptions({ average: "Average of all sessions", steady: "Moving average (weight 0.1)" }),
  },
  ties: {
    kind: "choice",
    title: "Tie-breaking",
    help: "Which peer a replica chooses when several have the same estimate.",
    initial: "first",
    options: choiceOptions({ first: "First in the list", random: "Random" }),
  },
  first: {
    kind: "choice",
    title: "First region in the list",
    help: "The region whose replicas come first in every replica's list.",
    initial: "Canada",
    options: regionOptions,
  },
  idle: integer(
    "Idle time before the first write",
    "How long replicas hold sessions before any client writes.",
    0,
    15,
    60,
    "seconds",
  ),
  topology: {
    kind: "choice",
    title: "Network topology",
    help: "Which replicas can connect to each other.",
    initial: "all",
    options: choiceOptions(topologies),
  },
  regions: integer("Regions", "Number of regions that take part.", 2, 15, 15),
  replicas: integer("Replicas per region", "Number of replicas in each region.", 1, 3, 3),
  dial: {
    kind: "number",
    title: "Connection setup time",
    help: "Every session opens a new connection first.",
    unit: "round trips",
    min: 0,
    max: 3,
    step: 0.1,
    initial: 1.2,
  },
  lost: integer("Lost sessions", "Share of sessions that cannot connect.", 0, 0, 50, "%"),
  incident: {
    kind: "choice",
    title: "Incident",
    help: "A disruption that affects one region.",
    initial: "none",
    options: choiceOptions(incidents),
  },
  where: {
    kind: "choice",
    title: "Affected region",
    help: "The region where the incident happens.",
    initial: "Canada",
    options: regionOptions,
  },
  whose: {
    kind: "choice",
    title: "Region of the writes",
    help: "Writes from this region are also measured separately.",
    initial: "Canada",
    options: regionOptions,
  },
  pause: integer(
    "Pause between sessions",
    "From the end of a session to the beginning of the next.",
    25,
    125,
    2000,
    "ms",
  ),
  learning: integer("Learning time", "Clients write without pause before the measurement starts.", 1, 4, 12, "minutes"),
  watched: integer(
    "Measurement time",
    "During the measurement, each region writes every four seconds.",
    1,
    1,
    10,
    "minutes",
  ),
};

/** Returns a region's index in `cloudRegions`. */
export const regionIndex = (name: string): number => cloudRegions.findIndex((region) => region.name === name);

/** Returns the participating regions in host order. Regions that the settings name are chosen first. */
function participants({ first, incident, where, whose, regions: count }: Settings): readonly string[] {
  const list = [first, ...hostRegions.filter((host) => host !== first)];
  const named = [first, ...(incident === "none" ? [] : [where]), whose].filter((host) => list.includes(host));
  const chosen = [...new Set([...named, ...list])].slice(0, count);
  return list.filter((host) => chosen.includes(host));
}

export function toExperiment(settings: Settings): Experiment {
  const { strategy, reward, topology, replicas, dial, incident, pause } = settings;
  const order = participants(settings).map(regionIndex);
  return {
    strategy,
    reward,
    topology,
    replicas,
    dial,
    incident,
    pause,
    order,
    randomTies: settings.ties === "random",
    lost: settings.lost / 100,
    ...(settings.memory === "steady" && { step: 0.1 }),
    where: regionIndex(settings.where),
    phases: { idle: 1000 * settings.idle, learning: 60_000 * settings.learning, watched: 60_000 * settings.watched },
  };
}
