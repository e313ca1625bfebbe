// The ways in which a drafted simulation departs from its paper, and who says whether each matters. The checker's
// verdict is given wherever it has one, and the model's is always labelled as its opinion.
import { joinList } from "#base/text";
import type { Variation, VariedSearch } from "./drafted-lab-report";

export const departureLabels = {
  "left out": "Left out:",
  silent: "The paper is silent:",
  differs: "Differs from the paper:",
} as const;

/** The words by which a model gives each opinion, and the clause in which the reader is told of it. */
const opinions = [
  { claim: String.raw`safety (?:\w+ )?depends(?: on it)?`, clause: "safety depends on it", isGrave: true },
  {
    claim: "only the real protocol needs it",
    clause: "this story never needs it, but the real protocol does",
    isGrave: false,
  },
  { claim: "it affects only speed or progress", clause: "it affects only speed or progress", isGrave: false },
  // This is a claim about one property in one story.
  {
    claim: String.raw`safety (?:\w+ )?(?:does not|doesn['’]t) depend(?: on it)?`,
    clause: "this story does not depend on it, though the real protocol may",
    isGrave: false,
  },
] as const;

const attribution = "model thinks that";

type Opinion = (typeof opinions)[number];

export const opinionIn = (text: string): Opinion | undefined =>
  opinions.find(({ claim }) => new RegExp(claim, "i").test(text));

/** Removes the last sentence if it only gives the opinion, and perhaps names its variations. */
const withoutOpinion = (text: string, { claim }: Opinion): string =>
  text.replace(new RegExp(String.raw`(?<=\p{STerm}[”’)]?) *${claim}(?: \([a-z, ]+\))?\.?\s*$`, "iu"), "");

/** A model names a variation in brackets after its opinion, but often describes one without naming it. */
const descriptions: Readonly<Record<Variation, RegExp>> = {
  reordering: /reorder|\bFIFO\b|\b(?:arriv|deliver)\w* (?:in|out of) (?:\w+ ){0,2}order\b(?! to)/i,
  duplicates: /duplicat/i,
  loss: /message loss|lost messages|messages? (?:is|are) (?:never |not |ever )?(?:lost|dropped)|reliable (?:channel|network)/i,
  crashes: /\bonly (?:[\w,]+ ){1,4}?crash|never crash|\bno (?:\w+ )?crash|^Left out: crashes/i,
  amnesia: /amnesia|(?:keeps?|retains?) (?:all )?(?:of )?(?:its|their) (?:whole )?state/i,
};

/** Returns the decided searches that withdrew an assumption which a departure admits. */
function searchesOf(text: string, searches: readonly VariedSearch[]): readonly VariedSearch[] {
  const named = /\(([a-z, ]+)\)\.?$/.exec(text)?.[1]?.split(/\W+/) ?? [];
  return searches.filter(
    ({ variation, verdict }) =>
      verdict !== "undecided" && (named.includes(variation) || descriptions[variation].test(text)),
  );
}

const predicates = { fails: "fails if", holds: "still holds if" } as const;

/** Returns clauses such as "fails if a message is lost", with the failures first. */
export const verdictClauses = (searches: readonly VariedSearch[]): readonly string[] =>
  (["fails", "holds"] as const).flatMap((verdict) => {
    const conditions = conditionsOf(searches, verdict);
    return conditions === "" ? [] : `${predicates[verdict]} ${conditions}`;
  });

/** Each condition was searched by itself, so they are joined by "or". */
export const conditionsOf = (searches: readonly VariedSearch[], wanted: VariedSearch["verdict"]): string =>
  joinList(
    searches
      .filter(({ verdict }) => verdict === wanted)
      .map(({ condition }, at) => (at > 0 ? `if ${condition}` : condition)),
    "or",
  );

const finding = "The checker found that the property";

/** Returns what the checker has found, as a sentence, if that contradicts a departure's opinion. */
export function contradictionOf(text: string, searches: readonly VariedSearch[]): string | undefined {
  const own = searchesOf(text, searches);
  const opinion = opinionIn(text);
  const isRefuted = own.length > 0 && opinion?.isGrave === own.every(({ verdict }) => verdict === "holds");
  return isRefuted ? `${finding} ${verdictClauses(own).join(", and ")}.` : undefined;
}

/** Returns a departure as the reader sees it. One that has no opinion is returned as it is. */
export function judgedDeparture(text: string, searches: readonly VariedSearch[]): string {
  const opinion = opinionIn(text);
  if (!opinion) return text;
  const clauses = verdictClauses(searchesOf(text, searches));
  const body = withoutOpinion(text, opinion);
  const view = `${attribution} ${opinion.clause}.`;
  if (clauses.length === 0) return `${body} The ${view}`;
  const verdict = `${body} ${finding} ${clauses.join(", and ")}`;
  if (contradictionOf(text, searches) !== undefined) return `${verdict}, although the ${view}`;
  // A search that holds says nothing of the real protocol, so the opinion still has something to add.
  return opinion.isGrave ? `${verdict}.` : `${verdict}. The ${view}`;
}

/** Labels the opinion in a departure that nothing has tested, unless it is labelled already. */
export const withAttributedOpinion = (text: string): string =>
  text.includes(attribution) || text.includes(finding) ? text : judgedDeparture(text, []);

/** Whether a judged departure is harmless in this story: by the checker's verdict or, failing that, by the model's. */
export const isMinorDeparture = (judged: string): boolean =>
  !judged.includes(`${finding} ${predicates.fails}`) &&
  (judged.includes(finding) || opinions.some(({ clause, isGrave }) => !isGrave && judged.endsWith(`${clause}.`)));
