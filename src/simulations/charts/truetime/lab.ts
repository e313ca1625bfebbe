// Where TrueTime's ε comes from, how it grows between polls, and what other timekeeping software assumes.
import { blue, orange, rich, atMostParameter, defineStudy, parseGuide, type PublishedStudyValue } from "../chart-kit";
import { truetimeCsvHeaders } from "../csv-headers";
import { assumedDriftTable, epsilonAt, timeSyncImplementations } from "./error-bound";
import { localClockProbe } from "./local-clock";
import { sawtoothPicture } from "./picture";
import { combiners, containsTrueTime, pollMasters, type Settings } from "./polls";

const polls = 100;

/** Returns a figure from the paper, which applies only with the paper's own settings. */
const publishedValue = (figure: string, value: number): PublishedStudyValue<Settings> => ({
  figure,
  source: "Spanner, §3",
  value: ({ poll, keeper, way }) => (poll === 30 && keeper === "truetime" && way === 1 ? value : undefined),
});

const options = <T>(all: Readonly<Record<string, T>>, title: (one: T) => string) =>
  Object.entries(all).map(([value, one]) => ({ value, title: title(one) }));

export default defineStudy<Settings>({
  id: "truetime",
  csvHeaders: truetimeCsvHeaders,
  title: "TrueTime",
  session: "s4",
  paper: "Corbett et al., “Spanner: Google’s Globally-Distributed Database”, OSDI 2012",
  summary:
    "How tightly can a machine bound its clock error by polling time masters? The uncertainty grows between " +
    "polls, and some masters may be faulty.",
  simplifications: [
    "The network adds the same uncertainty to every answer.",
    "Between two polls, the clock drifts at a constant rate that is drawn at random from within the assumed worst case.",
    "Faulty masters are all 50 ms off in the same direction.",
    "The paper uses a variant of Marzullo's algorithm. This simulation uses the original, which takes the interval common to most answers.",
  ],
  parameters: {
    since: {
      kind: "integer",
      title: "Time since the last poll",
      unit: "s",
      help: "The moment at which a program reads the clock.",
      min: 0,
      max: 1000,
      most: atMostParameter("poll"),
      initial: 15,
    },
    poll: {
      kind: "integer",
      title: "Polling interval",
      unit: "s",
      help: "How often the machine polls the time masters.",
      min: 1,
      max: 1000,
      initial: 30,
    },
    keeper: {
      kind: "choice",
      title: "Assumed clock drift",
      help: "The worst drift that the software assumes, not the real drift.",
      initial: "truetime",
      options: options(timeSyncImplementations, ({ title }) => title),
    },
    way: {
      kind: "number",
      title: "Network uncertainty",
      unit: "ms",
      help: "The uncertainty of an answer when it arrives.",
      min: 0.1,
      max: 100,
      step: 0.1,
      initial: 1,
    },
    masters: {
      kind: "integer",
      title: "Time masters polled",
      help: "How many answers the machine compares.",
      min: 1,
      max: 9,
      initial: 5,
    },
    liars: {
      kind: "integer",
      title: "Faulty masters",
      help: "All faulty masters are 50 ms off in the same direction.",
      min: 0,
      max: 9,
      most: atMostParameter("masters"),
      initial: 0,
    },
    believe: {
      kind: "choice",
      title: "Combination method",
      help: "How the machine computes one interval from several answers.",
      initial: "agreement",
      options: options(combiners, (title) => title),
    },
  },
  measures: {
    epsilon: {
      title: "Clock uncertainty ε",
      unit: "ms",
      exact: true,
      of: (settings) => epsilonAt(settings, settings.since),
      paper: {
        figure: "1 ms after a poll, 7 ms before the next",
        source: "Spanner, §3",
        value: ({ since, keeper, way }) => (keeper === "truetime" && way === 1 ? { 0: 1, 30: 7 }[since] : undefined),
      },
    },
    greatest: {
      title: "ε just before a poll",
      unit: "ms",
      exact: true,
      of: (settings) => epsilonAt(settings, settings.poll),
      paper: publishedValue("7 ms", 7),
    },
    least: {
      title: "ε just after a poll",
      unit: "ms",
      exact: true,
      of: (settings) => epsilonAt(settings, 0),
      paper: publishedValue("1 ms", 1),
    },
    missed: {
      title: "Polls whose interval misses the true time",
      unit: "%",
      of: (settings, choose) => {
        let missed = 0;
        for (let nth = 0; nth < polls; nth++) if (!containsTrueTime(pollMasters(settings, choose).result)) missed++;
        return (100 * missed) / polls;
      },
    },
  },
  exhibits: () => [assumedDriftTable],
  real: localClockProbe,
  findings: {
    sawtooth: {
      title: "Uncertainty between two polls",
      question: "How wrong can a clock be?",
      claim:
        "The clock uncertainty ε grows from 1 ms to 7 ms over the 30 seconds between polls, and each poll resets it.",
      at: { liars: 1 },
      picture: sawtoothPicture,
      controls: ["poll", "liars"],
      over: { parameter: "since", measure: "epsilon", values: [0, 5, 10, 15, 20, 25, 30] },
      holds: (of) => Math.abs(of("least") - 1) < 1e-9 && Math.abs(of("greatest") - 7) < 1e-9,
    },
    liar: {
      title: "One faulty master",
      claim:
        "The other four masters outvote a faulty one. Averaging all five answers would give a wrong interval every time.",
      at: { liars: 1 },
      over: { parameter: "liars", measure: "missed", by: "believe", values: [0, 1, 2, 3, 4, 5] },
      controls: ["masters"],
      headline: ({ value, print, settings: { liars, masters } }) =>
        value({ believe: "agreement" }) === 0 &&
        liars > 0 &&
        rich`With ${String(liars)} of ${String(masters)} masters faulty, ${orange("their mean", { series: "mean" })} misses the true time in ${print({ believe: "mean" })} of polls. ${blue("The majority’s interval", { series: "agreement" })} never does.`,
      holds: (of) => of("missed") === 0 && of("missed", { believe: "mean" }) > 99,
    },
    conspiracy: {
      title: "A faulty majority",
      claim:
        "If three of the five masters report the same wrong time, the machine accepts it and cannot detect the error.",
      at: { liars: 3 },
      picture: sawtoothPicture,
      controls: ["liars", "believe"],
      over: { parameter: "liars", measure: "missed", by: "believe", values: [0, 1, 2, 3, 4, 5] },
      holds: (of) => of("missed") === 100,
    },
    "far-master": {
      title: "A distant source of time",
      question: "What if the source of time is far away?",
      claim:
        "With time masters in the datacentre, ε peaks at 7 ms. If the same server's time source is uncertain by 30 ms, it peaks at 36 ms.",
      at: { way: 30 },
      over: { parameter: "way", measure: "greatest", values: [1, 3, 10, 30, 100] },
      controls: ["way", "poll"],
      headline: ({ print, setting }) =>
        rich`With a source that is uncertain by ${setting("way")}, ε peaks at ${orange(print())}. Time masters nearby, good to 1 ms, keep it to ${blue(print({ way: 1 }))}.`,
      holds: (of) => Math.abs(of("greatest") - 36) < 1e-9 && Math.abs(of("greatest", { way: 1 }) - 7) < 1e-9,
    },
    keepers: {
      title: "Drift assumed by other software",
      claim:
        "With the drift that the Linux kernel assumes, ε would grow to 16 ms in 30 seconds. With the value that chrony uses, it hardly grows.",
      at: { keeper: "linux" },
      over: { parameter: "keeper", measure: "greatest" },
      controls: ["poll"],
      headline: ({ print, setting }) =>
        rich`${setting("poll")} after a poll, ${orange("Linux", { x: "linux" })} would allow for an error of ${print({ keeper: "linux" })}, and ${blue("chrony", { x: "chrony" })} for only ${print({ keeper: "chrony" })}.`,
      holds: (of) => Math.abs(of("greatest") - 16) < 1e-9 && of("greatest", { keeper: "chrony" }) < 1.04,
    },
  },
  guide: parseGuide(`
# A clock with an error bound
Each machine polls its time masters every 30 seconds. Between polls it assumes worst-case drift, so its error bound
[follows a sawtooth](sawtooth). A [distant source of time](far-master) raises the whole curve.

# Faulty masters
A machine polls several masters and takes the interval on which most of them agree. That rejects [one faulty
master](liar), but not [a majority that is wrong in the same way](conspiracy).

# Other assumptions about drift
All timekeeping software assumes [some worst-case drift](keepers), ranging from about 1 to 500 microseconds per second.

# Your own clock
If your computer runs chrony, the desktop extension can read its current error bound and plot it against the model's.
`),
});
