// Converts the lessons ("stops") of a session's `route` into scenes, which are shown above its text.
import { withCurlyQuotes } from "../markdown/escape";
import { plainQuestion } from "../path/answer-notes";
import { numberOptions, type StopStep } from "../path/steps";
import type { LabPlace, RouteStop } from "../route/route";
import type { Prediction, Scene, Switch } from "./scene";

const plain = (markdown: string): string => withCurlyQuotes(plainQuestion(markdown));

export const sentencesOf = (text: string): readonly string[] => text.split(/(?<=[.!?]["”)]?)\s+/u);

function stopTitle(stop: RouteStop): string {
  if (stop.title !== undefined) return plain(stop.title);
  if (stop.options || stop.kind === "predict") return "What happens next?";
  const titles = { inject: "Cause a fault", solve: "Your turn", break: "Cross out a rule", finding: "Try it yourself" };
  return Object.entries(titles).find(([kind]) => kind === stop.kind)?.[1] ?? "Watch a run";
}

/** The first sentence of a result is a headline if it has this many characters. A shorter one is only a "Yes." */
const HEADLINE_LENGTH_MIN = 12;
const HEADLINE_LENGTH_MAX = 70;

function outcomeTitle(stop: RouteStop): string {
  const [first = ""] = sentencesOf(plain(stop.result ?? ""));
  const isHeadline = first.length >= HEADLINE_LENGTH_MIN && first.length <= HEADLINE_LENGTH_MAX;
  return isHeadline ? first.replace(/\.$/, "") : stopTitle(stop);
}

/** Borrows the sentence of the text's own switch for the rule, if it has one. */
function switchFor(lab: string, id: string, inText: readonly Scene[]): Switch {
  const stated = inText.flatMap(({ switches }) => switches).find((each) => each.lab === lab && each.id === id);
  const sentence = stated && /^\P{Ll}.*[.!]$/u.test(stated.sentence) ? stated.sentence : `Follow the rule “${id}”.`;
  return { lab, id, sentence };
}

/** Returns the id of the scene that shows how a stop turns out. */
export const outcomeId = (id: string): string => `${id} outcome`;

/** Returns one scene or, for a stop that waits for the reader, the scenes before and after. */
export function scenesOfStop({ id, stop, reading }: StopStep, inText: readonly Scene[]): readonly Scene[] {
  const { lab, scenario, moment, step } = stop.target;
  const run = (target: LabPlace): Scene => ({
    id,
    cue: { kind: "run", target },
    headline: stopTitle(stop),
    switches: [],
    ...(reading && { reading }),
  });
  const place = moment ?? step?.toString();
  const whole = { lab, scenario };
  const paused = place === undefined ? { ...stop.target, step: 0 } : stop.target;
  const until = stop.until === undefined ? {} : { until: stop.until };
  const answers = numberOptions(stop.options ?? []).map(({ choice, text, why = "", isRight }) => ({
    choice,
    text: plain(text),
    feedback: plain(why),
    isRight,
  }));
  const prediction: Prediction = { id, question: plain(stop.text), answers };
  const outcome = (target: LabPlace): Scene => ({ ...run(target), id: outcomeId(id), headline: outcomeTitle(stop) });
  switch (stop.kind) {
    case "watch":
      return [{ ...run(whole), from: place ?? "0", ...until }];
    case "predict":
      return place !== undefined && stop.options
        ? [
            { ...run(paused), prediction },
            { ...outcome(whole), from: place, ...until },
          ]
        : [
            { ...run(paused), prediction, ownQuestion: "asked" },
            { ...outcome(paused), ownQuestion: "answered", ...until },
          ];
    case "inject": {
      const { fault: type, node, message } = stop;
      const fault = { type, ...(node && { node }), ...(message && { message }) };
      return [
        { ...run(paused), prediction },
        { ...outcome(paused), fault, ...until },
      ];
    }
    case "break":
      return [{ ...run(whole), switches: [switchFor(lab, stop.rule, inText)] }];
    case "solve":
      return [{ ...run(whole), cue: { kind: "turn", lab, challenge: `goal:${scenario}` } }];
    case "finding":
      return stop.options ? [{ ...run(stop.target), prediction }, outcome(stop.target)] : [run(stop.target)];
    case "conclude":
    case "write":
      return [];
  }
}
