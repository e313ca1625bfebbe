// Summarises one step of a run as a headline and a reason.
import { upperFirst } from "#base/text";
import { nodeRef, type Phrase, phrase } from "#simulator/kernel/phrase";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Recording } from "#simulator/kernel/recording";
import type { TraceEvent } from "#simulator/kernel/trace";
import { narrate } from "#simulator/views/narration";
import { formatPhrase, type Presenter } from "#simulator/views/presenter";
import type { StepSummary } from "../lab";
import type { ScenarioRun } from "./story";

export function stepSummaryOf({ lab, setup, run }: ScenarioRun, event: TraceEvent, presenter: Presenter): StepSummary {
  const before = run.worlds[event.index];
  const after = run.worlds[event.index + 1];
  const own = before && after && lab.summarizeStep?.(event, after, before, setup);
  return own ?? defaultStepSummary(event, run, presenter);
}

/**
 * The fallback for `summarizeStep`. The headline is the first sentence of the step's explanation, with the node's name
 * in place of "It". If there is no explanation, it is too long, or the protocol narrates its own steps, the headline
 * says what happened instead.
 */
function defaultStepSummary(event: TraceEvent, { worlds }: Recording, presenter: Presenter): StepSummary {
  const {
    what,
    why: [why],
    sent: [sent = []],
  } = narrate(event, worlds, presenter);
  if (!why) return { phrase: what, reason: sent, usual: true };
  const { section } = why;
  if (presenter.delivered) return { phrase: what, reason: why.phrase, section, usual: true };
  for (const end of [/\. /, /[:;] /]) {
    const [first, rest] = splitPhrase(why.phrase, end);
    const reason = phrase`${what} ${rest}`;
    if (formatPhrase(first, presenter).length <= MAX_LENGTH_WITH_REASON)
      return { phrase: replacePronoun(first, event.node), reason, section, usual: true };
  }
  return { phrase: what, reason: why.phrase, section, usual: true };
}

/** The number of characters that fit on two lines of a narrow panel. */
const MAX_LENGTH_WITH_REASON = 85;

/**
 * Splits a phrase at the first match of `separator`. The first part ends with a full stop, and the second is
 * capitalised.
 */
export function splitPhrase(fragments: Phrase, separator: RegExp): readonly [Phrase, Phrase] {
  const at = fragments.findIndex((part) => part.kind === "text" && separator.test(part.text));
  const part = fragments[at];
  if (part?.kind !== "text") return [fragments, []];
  const offset = part.text.search(separator);
  const [first, ...rest] = phrase`${part.text.slice(offset + 2)}${fragments.slice(at + 1)}`;
  const after =
    first === undefined ? [] : [first.kind === "text" ? { ...first, text: upperFirst(first.text) } : first, ...rest];
  return [[...fragments.slice(0, at), ...phrase`${part.text.slice(0, offset)}.`], after];
}

/** Replaces a leading "It" or "Its" with the node's name. */
function replacePronoun([first, ...rest]: Phrase, self: NodeId | undefined): Phrase {
  if (first?.kind !== "text" || self === undefined || !/^Its? /.test(first.text))
    return first ? [first, ...rest] : rest;
  const [, noun = "", remainder = ""] = /^Its (\S+)([^]*)$/.exec(first.text) ?? [];
  return noun === ""
    ? phrase`${nodeRef(self)} ${first.text.slice(3)}${rest}`
    : phrase`${nodeRef(self)}'s ${noun}${remainder}${rest}`;
}
