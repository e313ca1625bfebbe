// The headline of each finding's chart. A headline function returns false if its claim does not hold for the user's
// settings.
import { blue, type HeadlineWriter, type Hue, orange, rich, spellNumber, styled, tieClause } from "../chart-kit";
import { contenderHues } from "./bench";
import type { Settings } from "./settings";

const random = { strategy: "uniform" } as const;
const learned = { strategy: "annealing" } as const;
const curious = { strategy: "epsilon-5" } as const;
const authors = { reward: "authors" } as const;
const steady = { incident: "none" } as const;
const busy = { incident: "busy" } as const;
const moving = { incident: "moving" } as const;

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

/** The regions that take turns at the head of the host list. */
export const listHeads = ["Canada", "Virginia", "Sydney", "Ireland"];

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
  regionsApart: ({ value, differs, print }) =>
    !differs({ whose: "Ohio" }, { whose: "Virginia" }) &&
    value({ whose: "Sydney" }) > value({ whose: "Virginia" }) &&
    rich`There is no measurable difference between ${blue("Virginia", { x: "Virginia" })}, at ${print({ whose: "Virginia" })}, and ${blue("Ohio", { x: "Ohio" })}. A write from ${orange("Sydney", { x: "Sydney" })} takes ${print({ whose: "Sydney" })}.`,
  firstInList: ({ differs, print, settings: { whose } }) => {
    const others = listHeads.filter((first) => first !== whose);
    const count = others.filter((first) => differs({ first }, { first: whose })).length;
    const verdict =
      count === 0
        ? "Another order makes no measurable difference"
        : `The difference is measurable for ${spellNumber(count)} of the ${spellNumber(others.length)} other orders`;
    return rich`Writes from ${whose} take ${print({ first: whose })} if it is ${orange("first in the host list", { x: whose })}. ${verdict}.`;
  },
  idleStart: ({ differs, print, setting, settings: { idle } }) => {
    const canada = { whose: "Canada" };
    const atOnce = { ...canada, idle: 0 };
    const opening = rich`If clients start at once, writes from ${orange("Canada", { series: "Canada" })} take ${print(atOnce)}`;
    return idle === 0
      ? rich`${opening}.`
      : rich`${opening}. After ${setting("idle")} without writes, they take ${print(canada)}${tieClause(differs(canada, atOnce))}.`;
  },
  randomTies: ({ differs, print, settings: { whose } }) =>
    rich`Writes from ${whose} take ${print({ ties: "first" })} if ties go to ${orange("the first host in the list", { x: "first" })}, and ${print({ ties: "random" })} if they are ${blue("broken at random", { x: "random" })}${tieClause(differs({ ties: "first" }, { ties: "random" }))}.`,
  oneReplica: ({ value, difference }) => {
    const gain = (replicas: number): number => value({ replicas, ...random }) - value({ replicas, ...learned });
    const saving = (replicas: number) => difference({ replicas, ...random }, { replicas, ...learned });
    return (
      gain(1) > 0 &&
      gain(1) < gain(3) &&
      rich`Compared with ${asRandom("random peers", { series: "uniform" })}, ${blue("learning", { series: "annealing" })} saves ${saving(3)} with three replicas per region, but only ${saving(1)} with one.`
    );
  },
  unevenLoad: ({ differs, print, settings: { where } }) => {
    const learner = { ...busy, ...learned };
    const baseline = { ...busy, ...random };
    return rich`If only ${where} is busy during learning, a later write takes ${print(learner)} with ${blue("learned peers", { series: "annealing" })} and ${print(baseline)} with ${asRandom("random ones", { series: "uniform" })}${tieClause(differs(learner, baseline))}.`;
  },
  busyClient: ({ value, differs, print, settings: { where } }) => {
    const heavy = { ...busy, ...learned };
    const curbed = { ...busy, ...curious };
    const remedy = value(curbed) < value(heavy) && differs(curbed, heavy) ? "curb that" : "do not measurably curb that";
    return (
      value(heavy) > value({ ...steady, ...learned }) &&
      rich`As ${orange("the only busy region", { series: "busy" })}, ${where} gets ${print(heavy)} of the calls instead of ${styled(print({ ...steady, ...learned }), { colour: "teal", subject: { series: "none" } })}. More random calls ${remedy}.`
    );
  },
  keepingUp: ({ value, print }) =>
    value({ ...moving, ...curious }) < value({ ...moving, ...learned }) &&
    rich`Once ${orange("the load evens out", { series: "moving" })}, a write takes ${print({ ...moving, ...learned })} with annealing, and ${print({ ...moving, ...curious })} if half the calls are random.`,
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
  together: ({ differs, print }) =>
    rich`Related objects arrive ${print({ reward: "pairs" })} apart with ${orange("a reward for pairs", { x: "pairs" })}, and ${print(authors)} apart ${blue("without it", { x: "authors" })}${tieClause(differs({ reward: "pairs" }, authors))}.`,
  shapes: ({ value, print }) =>
    value({ topology: "star" }) < value({ topology: "all" }) &&
    rich`A write spreads through ${blue("a star", { x: "star" })} in ${print({ topology: "star" })}, but needs ${print({ topology: "all" })} in ${orange("a full mesh", { x: "all" })}.`,
  hubLost: ({ value, print, settings: { incident, where } }) =>
    incident === "cut" &&
    value({ topology: "star" }) < 0.5 * value({ topology: "all" }) &&
    rich`When ${where}, the hub of ${orange("the star", { x: "star" })}, is cut off, a write reaches ${print({ topology: "star" })} of the other replicas. In ${blue("a full mesh", { x: "all" })}, it reaches ${print({ topology: "all" })}.`,
  lostSessions: ({ differs, print, setting, settings: { lost } }) =>
    rich`With ${lost === 0 ? "no" : `${setting("lost")} of`} sessions lost, a write spreads in ${print(learned)} with ${blue("learned peers", { series: "annealing" })}, and in ${print(random)} with ${asRandom("random ones", { series: "uniform" })}${tieClause(differs(learned, random))}.`,
  cutOff: ({ value, print, settings: { incident, where } }) =>
    incident === "cut" &&
    value(learned) < value(random) &&
    rich`Every call to disconnected ${where} ends in a timeout, so a write takes ${print(random)} with ${asRandom("random peers", { x: "uniform" })}, and ${print(learned)} with ${blue("learned ones", { x: "annealing" })}.`,
  eager: ({ differs, print, settings: { where, whose } }) =>
    where === whose &&
    rich`Writes from ${where} spread in ${print({ incident: "eager" })} if it ${blue("pauses a quarter as long", { x: "eager" })}, and in ${print(steady)} with the usual pause${tieClause(differs({ incident: "eager" }, steady))}.`,
  connection: ({ value, print, setting }) =>
    value() > value({ dial: 0 }) &&
    rich`If opening a connection costs ${setting("dial")}, a write takes ${print()} to spread. If connections were free, it would take ${print({ dial: 0 })}.`,
} satisfies Record<string, HeadlineWriter<Settings>>;
