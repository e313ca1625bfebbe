// Rumour mongering from Demers et al., “Epidemic Algorithms for Replicated Database Maintenance” (PODC 1987), §1.4. A
// site spreads an update until it loses interest, so some sites may never receive it.
import {
  blue,
  formatCount,
  orange,
  rich,
  choiceOptions,
  defineStudy,
  parseGuide,
  type StudyMeasure,
} from "../chart-kit";
import { rumoursCsvHeaders } from "../csv-headers";
import { exchangeModes, type Settings, spreadRumour, stoppingRules } from "./epidemic";
import { epidemicPicture } from "./picture";
import { publishedTables } from "./published";

const column = { residue: 0, traffic: 1, last: 2 } as const;

const measure = (
  of: keyof typeof column,
  title: string,
  unit: string,
  scale: "linear" | "log" = "linear",
): StudyMeasure<Settings> => ({
  title,
  unit,
  scale,
  of: (settings, choose) => spreadRumour(settings, choose)[of],
  paper: {
    figure: "three tables for 1,000 sites",
    source: "Tables 1 to 3",
    value: ({ way, tires, k, sites }) =>
      sites === 1000 ? publishedTables[`${way} ${tires}`]?.rows[k - 1]?.[column[of]] : undefined,
  },
});

export default defineStudy<Settings>({
  id: "rumours",
  csvHeaders: rumoursCsvHeaders,
  title: "Rumour mongering",
  session: "s5",
  paper: "Demers et al., “Epidemic Algorithms for Replicated Database Maintenance”, PODC 1987",
  summary:
    "An update spreads like gossip until the sites that know it stop passing it on. How many sites never receive it?",
  simplifications: [
    "Sites make their calls in synchronous cycles, one call each. A site can receive any number of calls.",
  ],
  parameters: {
    way: {
      kind: "choice",
      title: "Direction",
      help: "Whether updates are pushed or pulled.",
      initial: "push",
      options: choiceOptions(exchangeModes),
    },
    tires: {
      kind: "choice",
      title: "Stopping rule",
      help: "When a site stops passing the update on.",
      initial: "counter",
      options: choiceOptions(stoppingRules),
    },
    k: {
      kind: "integer",
      title: "Persistence k",
      help: "A larger k makes sites pass the update on for longer.",
      min: 1,
      max: 5,
      initial: 1,
    },
    sites: { kind: "integer", title: "Sites", help: "Number of sites.", min: 10, max: 2000, initial: 1000 },
  },
  measures: {
    residue: measure("residue", "Sites that never receive the update", "share of all", "log"),
    traffic: measure("traffic", "Update messages", "per site"),
    last: measure("last", "Time until the last site receives the update", "cycles"),
  },
  findings: {
    spread: {
      title: "One rumour among 1,000 sites",
      question: "Does a rumour reach everybody?",
      claim:
        "Sites stop passing a rumour on once they meet others who know it, so it dies out before everyone has heard.",
      picture: epidemicPicture,
      controls: ["k", "way"],
      holds: (of) => of("residue") > 0.1 && of("residue") < 0.25,
    },
    patience: {
      title: "Sites that miss the update",
      claim:
        "If sites stop after one useless call (k = 1), one site in six never receives the update. Each increase in k " +
        "cuts that residue by about two thirds or more.",
      over: { parameter: "k", measure: "residue" },
      controls: ["way"],
      chart: { y: { scale: "linear" } },
      headline: ({ value, print, settings: { k, tires } }) => {
        const other = k === 1 ? 2 : 1;
        return (
          tires === "counter" &&
          value() !== value({ k: other }) &&
          rich`If sites stop after ${formatCount(k, "useless call")}, ${print()} never get the update. If they stop after ${String(other)}, ${print({ k: other })} miss it.`
        );
      },
      holds: (of) => Math.abs(of("residue") - 1 / 6) < 0.02 && of("residue", { k: 2 }) < of("residue") / 3,
    },
    pull: {
      title: "Push or pull",
      claim:
        "Pull leaves only a fifth as many sites without the update as push does, but sites have to keep calling even when there is nothing new.",
      at: { way: "pull" },
      over: { parameter: "way", measure: "residue" },
      controls: ["k", "tires"],
      headline: ({ value, print }) =>
        value({ way: "pull" }) < value({ way: "push" }) &&
        rich`${orange("Push", { x: "push" })} leaves ${print({ way: "push" })} of the sites without the update, and ${blue("pull", { x: "pull" })} only ${print({ way: "pull" })}.`,
      holds: (of) => Math.abs(of("residue") / of("residue", { way: "push" }) - 0.2) < 0.03,
    },
    coin: {
      title: "Stopping at random",
      claim:
        "If sites stop at random, whether or not their calls were useful, far more sites miss the update at the same k.",
      at: { tires: "coin", k: 2 },
      over: { parameter: "tires", measure: "residue" },
      controls: ["k", "way"],
      headline: ({ value, print }) =>
        value({ tires: "coin" }) > value({ tires: "counter" }) &&
        rich`If sites ${orange("stop at random", { x: "coin" })}, ${print({ tires: "coin" })} miss the update. If they ${blue("count their useless calls", { x: "counter" })}, only ${print({ tires: "counter" })} do.`,
      holds: (of) => of("residue") > 4 * of("residue", { tires: "counter" }),
    },
  },
  guide: parseGuide(`
# Losing interest
A site with a new update passes it to one random site per cycle, and stops after too many calls to sites that already
have it. [Some sites therefore never receive it](spread), and anti-entropy has to repair them later. The longer sites
persist, [the fewer are missed](patience).

[Pull](pull) leaves fewer sites behind than push, and stopping on feedback works better than [stopping at random](coin).
`),
});
