// The headline of each finding's chart. A headline function returns false if its claim does not hold for the user's
// settings.
import { blue, type HeadlineWriter, type Hue, orange, rich, styled } from "../chart-kit";
import { contenderHues } from "./bench";
import type { Settings } from "./settings";

const random = { strategy: "uniform" } as const;
const learned = { strategy: "annealing" } as const;
const authors = { reward: "authors" } as const;

/** A strategy has the same colour in every chart. Random and learned peers keep theirs in the closing experiment. */
export const strategyHues: Readonly<Record<Settings["strategy"], Hue>> = {
  uniform: contenderHues.random,
  distance: "pink",
  annealing: contenderHues.learner,
  "epsilon-1": contenderHues.learner,
  "epsilon-2": contenderHues.learner,
  "epsilon-5": contenderHues.learner,
  thompson: contenderHues.learner,
  ucb: contenderHues.learner,
};

const asRandom: typeof blue = (text, subject) =>
  styled(text, { colour: strategyHues.uniform, ...(subject && { subject }) });

export const headlines = {
  strategies: ({ value, print }) =>
    value(learned) < 0.95 * value(random) &&
    value({ strategy: "distance" }) < value(learned) &&
    rich`${blue("Learning", { x: "annealing" })} cuts the time for a write to spread from ${print(random)} to ${print(learned)}. A 1987 rule that knows the distances needs ${print({ strategy: "distance" })}.`,
  rewardTerms: ({ value, print }) =>
    value({ reward: "any-speed" }) > 1.2 * value(authors) &&
    rich`${orange("Without the reward for speed", { x: "any-speed" })}, a write takes ${print({ reward: "any-speed" })} to spread. ${blue("With it", { x: "authors" })}, it takes ${print(authors)}.`,
  goals: ({ value, print }) =>
    value({ reward: "speed-only" }) > 2 * value({ reward: "items" }) &&
    rich`${blue("Reward only speed", { x: "speed-only" })}, and ${print({ reward: "speed-only" })} of sessions stay within a region. ${orange("Reward every item", { x: "items" })}, and ${print({ reward: "items" })} do.`,
  hubs: ({ value, print }) =>
    value({ reward: "items" }) > 1.2 * value(authors) &&
    rich`${orange("A reward for every item", { x: "items" })} creates a hub, which gets ${print({ reward: "items" })} the average number of calls. With ${blue("the authors’ reward", { x: "authors" })}, the top replica gets ${print(authors)}.`,
  regionsApart: ({ value, print }) =>
    value({ whose: "Sydney" }) > 1.05 * value({ whose: "Virginia" }) &&
    rich`A write from ${orange("Sydney", { x: "Sydney" })} takes ${print({ whose: "Sydney" })} to reach everyone. One from ${blue("Virginia", { x: "Virginia" })} takes ${print({ whose: "Virginia" })}.`,
  firstInList: ({ value, print, settings: { whose } }) =>
    value({ first: whose }) > 1.04 * value({ first: "Virginia" }) &&
    rich`Writes from ${whose} take ${print({ first: whose })} if it is ${orange("first in the host list", { x: whose })}, but ${print({ first: "Virginia" })} if ${blue("Virginia is", { x: "Virginia" })}.`,
  idleStart: ({ value, print, setting, settings: { first } }) =>
    first === "Canada" &&
    value({ whose: "Canada" }) > 1.04 * value({ whose: "Canada", idle: 0 }) &&
    rich`After ${setting("idle")} without writes, replicas have learned to avoid ${orange("Canada", { series: "Canada" })}, the first host in their list. Its writes take ${print({ whose: "Canada" })} instead of ${print({ whose: "Canada", idle: 0 })}.`,
  randomTies: ({ value, print, settings: { whose } }) =>
    value({ ties: "random" }) < 0.97 * value({ ties: "first" }) &&
    rich`Writes from ${whose} take ${print({ ties: "first" })} if ties go to ${orange("the first host in the list", { x: "first" })}, and ${print({ ties: "random" })} if they are ${blue("broken at random", { x: "random" })}.`,
  oneReplica: ({ value, difference }) => {
    const gain = (replicas: number): number => value({ replicas, ...random }) - value({ replicas, ...learned });
    const saving = (replicas: number) => difference({ replicas, ...random }, { replicas, ...learned });
    return (
      gain(1) > 0 &&
      gain(1) < gain(3) &&
      rich`Compared with ${asRandom("random peers", { series: "uniform" })}, ${blue("learning", { series: "annealing" })} saves ${saving(3)} with three replicas per region, but only ${saving(1)} with one.`
    );
  },
  busyClient: ({ value, print, settings: { incident, where } }) => {
    const other = where === "Canada" ? "Virginia" : "Canada";
    return (
      incident === "busy" &&
      value({ whose: where }) < value({ whose: other }) &&
      rich`If only ${blue(where, { x: where })} writes while the replicas learn, its writes later spread in ${print({ whose: where })}. Those from ${orange(other, { x: other })} take ${print({ whose: other })}.`
    );
  },
  movingClient: ({ value, print, settings: { incident } }) =>
    incident === "moving" &&
    value({ where: "Virginia" }) > 1.3 &&
    value({ where: "Sydney" }) < 1.25 &&
    rich`When the busy client moves to ${blue("Virginia", { x: "Virginia" })}, other regions soon call there ${print({ where: "Virginia" })} as often. They do not follow it to distant ${orange("Sydney", { x: "Sydney" })}.`,
  forgetting: ({ value, print }) =>
    value({ memory: "steady" }) > 1.05 * value({ memory: "average" }) &&
    rich`Replicas that ${orange("favour recent sessions", { x: "steady" })} forget their good peers, so a write takes ${print({ memory: "steady" })} to spread instead of ${blue(print({ memory: "average" }), { x: "average" })}.`,
  money: ({ value, print }) =>
    value({ reward: "money" }) < 0.9 * value(authors) &&
    rich`${blue("A lower reward for crossing continents", { x: "money" })} cuts such sessions from ${print(authors)} to ${print({ reward: "money" })}.`,
  staleReads: ({ value, print }) =>
    value({ reward: "fresh" }) < 0.98 * value(authors) &&
    rich`${blue("A higher reward for recent writes", { x: "fresh" })} reduces stale reads from ${print(authors)} to ${print({ reward: "fresh" })}.`,
  together: ({ value, print }) =>
    Math.abs(value({ reward: "pairs" }) / value(authors) - 1) < 0.15 &&
    rich`${orange("A reward for pairs of objects", { x: "pairs" })} hardly helps. They arrive ${print({ reward: "pairs" })} apart with it, and ${print(authors)} apart ${blue("without it", { x: "authors" })}.`,
  shapes: ({ value, print }) =>
    value({ topology: "star" }) < value({ topology: "all" }) &&
    rich`A write spreads through ${blue("a star", { x: "star" })} in ${print({ topology: "star" })}, but needs ${print({ topology: "all" })} in ${orange("a full mesh", { x: "all" })}.`,
  hubLost: ({ value, print, settings: { incident, where } }) =>
    incident === "cut" &&
    value({ topology: "star" }) < 0.5 * value({ topology: "all" }) &&
    rich`When ${where}, the hub of ${orange("the star", { x: "star" })}, is cut off, a write reaches ${print({ topology: "star" })} of the other replicas. In ${blue("a full mesh", { x: "all" })}, it reaches ${print({ topology: "all" })}.`,
  lostSessions: ({ value, print, setting, settings: { lost } }) =>
    value(learned) < value(random) &&
    rich`With ${lost === 0 ? "no" : `${setting("lost")} of`} sessions lost, a write spreads in ${print(learned)} with ${blue("learned peers", { series: "annealing" })}, and in ${print(random)} with ${asRandom("random ones", { series: "uniform" })}.`,
  cutOff: ({ value, print, settings: { incident, where } }) =>
    incident === "cut" &&
    value(learned) < value(random) &&
    rich`Every call to disconnected ${where} ends in a timeout, so a write takes ${print(random)} with ${asRandom("random peers", { x: "uniform" })}, and ${print(learned)} with ${blue("learned ones", { x: "annealing" })}.`,
  eager: ({ value, print, settings: { where, whose } }) => {
    const eager = { incident: "eager" } as const;
    const usual = { incident: "none" } as const;
    const ratio = value(eager) / value(usual);
    return (
      where === whose &&
      ratio < 1.05 &&
      rich`${where} gains ${ratio < 0.95 ? "something" : "almost nothing"} by ${blue("pausing a quarter as long", { x: "eager" })}. Its writes spread in ${print(eager)}, against ${print(usual)} with the usual pause.`
    );
  },
  connection: ({ value, print, setting }) =>
    value() > value({ dial: 0 }) &&
    rich`If opening a connection costs ${setting("dial")}, a write takes ${print()} to spread. If connections were free, it would take ${print({ dial: 0 })}.`,
} satisfies Record<string, HeadlineWriter<Settings>>;
