// Turns the step at which a rule decides into a question. Its answers are what the step does with it and without.
import { upperFirst } from "#base/text";
import { asPictured } from "../moves/moves";
import { divergenceOf } from "../story/divergence";
import type { Pair } from "../story/pair";
import { moveAt } from "./lesson-part";
import { sentences, stepWords } from "./narrator";
import { type Question, questionsIn } from "./walkthrough";

const OPTION_LENGTH_MAX = 80;
/** The end of a caption, or the start of its next sentence or clause. */
const CLAUSE_BREAK = /^(?:$|\. |, (?:and|but) | and (?=\p{Ll}+s\b))/u;
const SUBJECT = /(?:^|\. )([^.]+?) \p{Ll}+s\b[^.]*$/u;

/** Splits two captions into the clauses with which both begin, and the rest of each. */
export function contrastCaptions(captions: readonly [string, string]) {
  const [one = "", other = ""] = captions.map((caption) => caption.replace(/\.$/, ""));
  let end = 0;
  for (let at = 1; at <= one.length && one[at - 1] === other[at - 1]; at++)
    if (one[at - 1] !== "," && [one, other].every((caption) => CLAUSE_BREAK.test(caption.slice(at)))) end = at;
  const stem = one.slice(0, end);
  const subject = SUBJECT.exec(stem)?.[1];
  const rests = [one, other].map((caption) => {
    const rest = caption.slice(end).replace(CLAUSE_BREAK, "");
    const lacksSubject = end > 0 && subject !== undefined && /^(?:\p{Ll}+s|cannot)\b/u.test(rest);
    return rest === "" ? "Nothing more" : upperFirst(lacksSubject ? `${subject} ${rest}` : rest);
  });
  return { stem, rests };
}

/** Says which message a step is about to deliver, if any. */
function arrivalAt({ lab, run }: Pair["broken"], index: number): string {
  const { action, packet } = run.events[index] ?? {};
  if (action?.type !== "deliver" || !packet) return "";
  const { presenter } = lab;
  const { term } = asPictured(presenter).message(packet.message);
  return `The ${term} message from ${presenter.word(packet.from)} is about to reach ${presenter.word(packet.to)}`;
}

/** Returns undefined unless both sides are alike until they take the same step, whose outcomes read differently. */
export function decisionQuestion({ kept, broken }: Pair): Question | undefined {
  const index = kept.decidedAt - 1;
  const own = kept.run.events[index];
  const other = broken.run.events[index];
  const isSameStep = own?.action.type === other?.action.type && own?.node === other?.node;
  if (broken.decidedAt !== kept.decidedAt || !isSameStep || !moveAt(broken, index)) return undefined;
  if (divergenceOf(kept, broken) !== kept.decidedAt) return undefined;
  const reply = "Let us see where that leads.";
  const { stem, rests } = contrastCaptions([stepWords(kept, index).what, stepWords(broken, index).what]);
  const [answer = "", shortcut = ""] = rests;
  const written = questionsIn(kept).get(index);
  const otherwise = questionsIn(broken).get(index)?.answer;
  if (written && otherwise !== undefined && otherwise !== written.answer) {
    const replyTo = (label: string): string => (label === otherwise ? reply : "The protocol does something else.");
    return { ...written, options: written.options.map(({ label }) => ({ label, reply: replyTo(label) })) };
  }
  if (answer === shortcut || rests.some(({ length }) => length > OPTION_LENGTH_MAX)) return undefined;
  const lead = stem ? `*Next:* ${stem}` : arrivalAt(broken, index);
  return {
    ask: sentences(lead, `What should happen ${lead ? "then" : "next"}?`),
    // In alphabetical order, so that its place does not give the answer away.
    options: rests.toSorted().map((label) => ({ label, reply })),
    answer,
  };
}
