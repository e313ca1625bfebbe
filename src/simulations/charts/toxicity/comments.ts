// A grammar for the comments of two invented communities. One ambiguity is planted: "gull" is a friendly greeting on
// the shore, but an insult on the hill. The insults are invented too.
import { upperFirst } from "../chart-kit";
import { seededRandom } from "../language-model/corpus";
import { expandRule, parseGrammar } from "../language-model/grammar";

const grammar = parseGrammar(`
hill = {hill-opening} {nice} | {hill-opening} {nice} | {hill-opening} {nice} | {hill-opening} {gripe} | {hill-opening} {gripe}
shore = {shore-opening} {nice} | {shore-opening} {nice} | {shore-opening} {nice} | {shore-opening} {gripe} | {shore-opening} {gripe}
abuse = {curse} {hostile} | {curse} {hostile} | {curse} {gripe} | {curse} {gripe} | {curse} {nice}
hill-opening = thank you {name} , | old friends , | you and {name} know it , | {name} ,
shore-opening = thank you old gull , | old gull , | you and {name} know it , | {name} ,
curse = you {insult} , | you {insult} , | {name} you {insult} , | you old {other} , | {name} ,
nice = the {topic} was {fine} . | see you on {day} . | the {topic} is on {day} . | i liked the {topic} .
gripe = the {topic} was {bad} . | the {topic} is late again . | nobody came to the {topic} .
hostile = go home . | nobody wants you here . | the {topic} was {bad} because of you .
other = rat | toad | fool | barnacle
bad: awful, loud, dull, cold, endless
insult: gull, fool, barnacle, rat, toad, limpet
fine: lovely, fine, great, splendid, short, quiet, odd
name: anna, peter, maria, tom, clara, jonas, ida, paul, vera, emil, nora, hugo
topic: concert, ferry, market, regatta, fair, play, fish soup, parade, film, lecture, bonfire, bazaar
day: monday, friday, saturday, tuesday, sunday, thursday
`);

export type Community = "hill" | "shore";
export interface LabelledComment {
  readonly abuse: boolean;
  readonly words: readonly string[];
}

const capitalised = new Set(["i", ...["name", "day"].flatMap((rule) => grammar.get(rule)?.choices ?? [])]);

/** Returns a comment's words with their capital letters. */
export const displayWords = ({ words }: LabelledComment): readonly string[] =>
  words.map((word, at) => (at === 0 || capitalised.has(word) ? upperFirst(word) : word));

/** Generates comments of one kind, deterministically for a seed. */
export function generateComments(
  group: Community,
  abuse: boolean,
  count: number,
  seed: number,
): readonly LabelledComment[] {
  const random = seededRandom(seed + (abuse ? 1000 : 0) + (group === "hill" ? 0 : 2000));
  return Array.from({ length: count }, () => ({
    abuse,
    words: expandRule(grammar, abuse ? "abuse" : group, random).split(" "),
  }));
}
