// The rounds in which a model directs a run before it answers. It writes a script, our simulator plays it, and the
// model reads what happened. It may then repair the script, write its answer, or give the run up.
import { fencesIn } from "./reply-parser";
import { tagged } from "./request";
import type { SimulationOffer } from "./simulation-offers";
import type { Message } from "./task";

/** A run, as a `lab` fence. */
export interface FencedRun {
  readonly fence: string;
  readonly stepCount: number;
}

/** What a reply wants of the simulator. Without a script, that is a description. */
export interface Order {
  readonly reply: string;
  readonly lab: string | undefined;
  readonly script: string | undefined;
}

interface Round {
  readonly reply: string;
  readonly response: string;
  /** The simulation that the round was about. */
  readonly lab: string;
  readonly outcome: "described" | "failed" | FencedRun;
}

export interface Direction {
  readonly rounds?: readonly Round[] | undefined;
  /** Set until the simulator has responded to the last reply. */
  readonly order?: Order | undefined;
}

export interface Description {
  /** The language of scripts. */
  readonly rules: string;
  readonly text: string;
}

/** What a request says of the simulations. */
export interface SimulationParts {
  readonly offers: readonly SimulationOffer[];
  /** Of the offer that `isDescribed`. */
  readonly description?: Description | undefined;
  /** The run that the question is about. `step` is the one on screen. */
  readonly onScreen?: { readonly text: string; readonly stepCount: number; readonly step: number } | undefined;
}

const repairsMax = 2;
/** A script that plays may still miss the point, so there is room for one more than the repairs need. */
const scriptsMax = repairsMax + 2;
const descriptionsMax = 2;

const countOf = ({ rounds = [] }: Direction, ...outcomes: readonly string[]): number =>
  rounds.filter(({ outcome }) => outcomes.includes(typeof outcome === "string" ? outcome : "played")).length;

const mayScript = (direction: Direction): boolean =>
  countOf(direction, "failed") <= repairsMax && countOf(direction, "failed", "played") < scriptsMax;

export const isAllowed = (direction: Direction, { script }: Order): boolean =>
  script === undefined ? countOf(direction, "described") < descriptionsMax : mayScript(direction);

/** Returns the latest run that has played. */
const directedRun = ({ rounds = [] }: Direction): FencedRun | undefined =>
  rounds.flatMap(({ outcome }) => (typeof outcome === "string" ? [] : outcome)).at(-1);

/** Returns the directed run that an answer keeps. One that the model has since tried to replace must be cited. */
export function keptRun(direction: Direction, citesSteps: boolean): FencedRun | undefined {
  const run = directedRun(direction);
  return citesSteps || run === direction.rounds?.at(-1)?.outcome ? run : undefined;
}

const choiceLine = /^\W*Simulation\W*:\W*([\w-]+)\W*$/im;
const scriptStart = /^\s*(?:```|~~~) ?run\b/im;
/** Only for a reply that is nothing but a listing, whose language the model has not named. */
const firstCommand = /^(?:set \w+ ?=|(?:off|on|from|request|crash|isolate|split|hold|drop|timeout) \S)/;

/** Whether a reply, which may be unfinished, is for the simulator and not for the reader. */
export const isOrder = (source: string): boolean => scriptStart.test(source) || /^\W*Simulation\W*:/i.test(source);

/** `source` is a whole reply, without its reasoning. */
export function orderIn(source: string, offers: readonly SimulationOffer[]): Order | undefined {
  const named = choiceLine.exec(source)?.[1]?.toLowerCase();
  const lab = offers.find((offer) => offer.lab.toLowerCase() === named)?.lab;
  const fences = fencesIn(source);
  const bare = fences.length === 1 && /^```[^]*```$/.test(source) ? fences[0]?.content : source;
  const script =
    fences.findLast(({ info }) => /^run\b/i.test(info.trim()))?.content ??
    (bare !== undefined && firstCommand.test(bare) && /^(?:deliver|play)\b/m.test(bare) ? bare : undefined);
  const isChoice = lab !== undefined && source.length < 400;
  return offers.length > 0 && (script !== undefined || isChoice) ? { reply: source, lab, script } : undefined;
}

const givingUp = /(?:^|(?<=[.}] ))[ *_]*Run[*_]*:[ *_]*none\W*?$/im;

export const givesUp = (source: string): boolean => givingUp.test(source);
export const withoutGivingUp = (source: string): string => source.replace(givingUp, "").trimEnd();

/** Returns the simulation that an order is for, and whether the model has been told about it. */
export function subjectOf({ order, rounds = [] }: Direction, { offers, description }: SimulationParts) {
  const known = [...(description ? offers.slice(0, 1) : []), ...rounds].map(({ lab }) => lab);
  const lab = order?.lab ?? known.at(-1) ?? offers[0]?.lab;
  return { offer: offers.find((each) => each.lab === lab), isKnown: lab !== undefined && known.includes(lab) };
}

const whenToDirect = `Our simulator can play a run beside your answer. It executes the real protocol, and the reader can step through the run and take it over. Use it whenever the reader asks to see a run or an example, or asks what would happen if something failed, raced, came late or were switched off, unless a rule on the menu is exactly what they ask about. A question that words answer well needs no run.`;

const howToDirect = `To direct a run, reply with nothing but a script in a \`\`\`run block. You will be told what happened, step by step, and will write your answer then. If the simulation lacks something that the question depends on, such as a mechanism, a kind of fault or that many nodes, write no script, and never pass another run off as the one asked for. Begin your answer by saying that the simulation cannot show this, and why, and then answer in words.`;

const plainNotice = `This is a related protocol, and not the paper's design. The paper may owe nothing to it. If you use it, say so, and say what the paper does differently.`;

const citingSteps = `Straight after a clause that reports what happens in the run, cite its step in double braces, as in: B refuses the older request {{step 7}}, so A tries again {{steps 9–11}}. The clause becomes a link to that step, so cite the very step at which it happens. Say nothing about the run that its steps and states do not bear out, and use its names.`;

const describing = ({ lab, isPlain }: SimulationOffer, { text }: Description): readonly string[] => [
  tagged("simulation", `${lab}: ${text}`),
  ...(isPlain ? [plainNotice] : []),
];

/** Returns the paragraphs that offer the simulations. */
export function offerText({ offers, description }: SimulationParts): readonly string[] {
  const [first] = offers;
  if (!first) return [];
  const others = offers.slice(description ? 1 : 0);
  const list = others.map(({ lab, topics }) => (topics ? `${lab} — ${topics}` : lab)).join("\n");
  const choosing = `To use one of ${description ? "these other" : "these"} simulations, reply with nothing but "Simulation: ID", and it will be described to you.`;
  return [
    whenToDirect,
    ...(description ? [howToDirect, description.rules, ...describing(first, description)] : []),
    ...(others.length > 0 ? [choosing, tagged("simulations", list)] : []),
  ];
}

/** Returns the paragraphs on the run that the question is about. */
export function onScreenText({ onScreen, description }: SimulationParts): readonly string[] {
  if (!onScreen) return [];
  const { text, step } = onScreen;
  const continuing = `To show what would happen from here, direct a run whose first line is "from step ${step}", or an earlier step if things are to go differently from there on. Do not guess at steps that have not been played.`;
  return [
    tagged("run", text),
    `That run is on the reader's screen, just after step ${step}, which is what they mean by "here" and "now". It stays beside your answer if you cite its steps, so a question on what has happened in it needs no script. ${citingSteps}${description ? ` ${continuing}` : ""}`,
  ];
}

const withRound = ({ rounds = [] }: Direction, round: Round): Direction => ({
  rounds: [...rounds, round],
  order: undefined,
});

/** Without a `description`, the simulation could not be loaded. */
export function withDescription(
  direction: Direction,
  offer: SimulationOffer,
  description: Description | undefined,
): Direction {
  const response = description
    ? [howToDirect, description.rules, ...describing(offer, description)].join("\n\n")
    : "That simulation is not available. Answer in words, in the form given at first.";
  return withRound(direction, { reply: direction.order?.reply ?? "", response, lab: offer.lab, outcome: "described" });
}

/** `report` is the simulator's. Without a `run`, it says why the script failed. */
export function withReport(direction: Direction, lab: string, report: string, run: FencedRun | undefined): Direction {
  const round = { reply: direction.order?.reply ?? "", response: "", lab, outcome: run ?? "failed" } as const;
  const canRetry = mayScript(withRound(direction, round));
  const words = `write your answer, in the form given at first`;
  const instructions = run
    ? [
        `That is what your script did. Check it against the question: every condition that the reader set, and the outcome that they wanted to see.`,
        `- If it shows them all, ${words}. The run is shown below it with a caption on every step, so do not retell it: answer in one or two short paragraphs, and point to the few steps that matter. ${citingSteps} If the outcome is not the one that the reader expected, say so.`,
        canRetry
          ? `- If it misses any of them, or stops before the outcome, reply with nothing but a better script, in full.`
          : `- If it shows only part, say which part it misses. You cannot send another script.`,
        `- If it cannot show what was asked, say so, answer in words without citing steps, and end with the line "Run: none".`,
      ]
    : [
        canRetry
          ? `That script failed. Reply with nothing but a repaired script, in full. If the simulation cannot play what was asked, ${words}, and begin by saying so.`
          : `That script failed, and you cannot send another. Now ${words}, and say that you could not get the simulator to show it.`,
        directedRun(direction)
          ? `Your last run that played is then shown only if you cite its steps.`
          : `Do not cite or describe the steps of a script that failed.`,
      ];
  return withRound(direction, { ...round, response: `${tagged("simulator", report)}\n\n${instructions.join("\n")}` });
}

export const roundMessages = ({ rounds = [] }: Direction): readonly Message[] =>
  rounds.flatMap(({ reply, response }): readonly Message[] => [
    { role: "assistant", text: reply },
    { role: "user", text: response },
  ]);

/** Returns what to tell a reader who must take the latest response to their chat. */
export function followUpHeading({ rounds = [] }: Direction): string | undefined {
  const outcome = rounds.at(-1)?.outcome;
  if (outcome === undefined) return undefined;
  if (outcome === "described") return "The chat wants to use a simulation";
  return outcome === "failed"
    ? "The chat’s run could not be played"
    : "The run has played, and the chat must now see it";
}
